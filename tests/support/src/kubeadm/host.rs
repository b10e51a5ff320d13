//! One host of the cluster.

use std::process::{Command, Output};

use super::Kubeadm;
use crate::wait::{DEFAULT_TIMEOUT, wait_for};

/// A host with its own systemd, disk and address.
pub struct Host<'a> {
    cluster: &'a Kubeadm,
    name: String,
}

impl<'a> Host<'a> {
    pub(super) fn new(cluster: &'a Kubeadm, name: &str) -> Self {
        Self {
            cluster,
            name: name.to_owned(),
        }
    }

    /// The name of the host and of its node: `cp1`.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The address in the network of the hosts.
    pub fn address(&self) -> String {
        format!("10.77.0.{}", self.name.replace("cp", "1").replace('w', "2"))
    }

    /// Runs a command on the host as root.
    pub fn exec(&self, command: &[&str]) -> Output {
        self.command(command).output().unwrap_or_else(|e| panic!("{e}"))
    }

    /// The same as a `Command`, for example to write to its stdin.
    pub fn command(&self, command: &[&str]) -> Command {
        let mut exec = self.cluster.script("host.sh", &["exec", &self.name]);
        exec.args(command);
        exec
    }

    /// Runs a command on the host, and returns its stdout.
    #[track_caller]
    pub fn read(&self, command: &[&str]) -> String {
        let output = self.exec(command);
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        assert!(
            output.status.success(),
            "{command:?} on {}: {}: {}{}",
            self.name,
            output.status,
            text(&output.stdout),
            text(&output.stderr)
        );
        text(&output.stdout)
    }

    /// Copies a program of the test bed to `/usr/local/bin`.
    pub fn install(&self, program: &str) {
        let file = std::fs::File::open(crate::program(program).unwrap()).unwrap();
        let mut copy = self.command(&["install", "/dev/stdin", &format!("/usr/local/bin/{program}")]);
        assert!(copy.stdin(file).status().unwrap().success());
    }

    /// Cuts the power: all processes, mounts and links of the host end at once. Its disk stays.
    pub fn power_off(&self) {
        self.act("off");
    }

    /// Boots a host that is off. Returns when commands can run on it, and does not wait for its services.
    pub fn power_on(&self) {
        self.act("on");
    }

    /// Restarts the host with `systemctl reboot`. Returns like [`Host::power_on`].
    pub fn reboot(&self) {
        let before = self.boot_id();
        self.read(&["systemctl", "reboot"]);
        wait_for(format!("the next boot of {}", self.name), DEFAULT_TIMEOUT, || {
            self.boot_id().filter(|id| Some(id) != before.as_ref())
        });
    }

    /// Whether the power is on, also between two boots. After `poweroff` on the host, it is off.
    pub fn is_on(&self) -> bool {
        let folder = self.cluster.dir().join("hosts").join(&self.name);
        folder.join("power").exists()
    }

    /// The ID of the current boot, as in the status of the node. A host that is off or restarts has none.
    pub fn boot_id(&self) -> Option<String> {
        let output = self.exec(&["cat", "/proc/sys/kernel/random/boot_id"]);
        let id = String::from_utf8_lossy(&output.stdout).trim().to_owned();
        output.status.success().then_some(id)
    }

    fn act(&self, action: &str) {
        // `output()` would wait, because the started processes keep the pipe open.
        let status = self.cluster.script("host.sh", &[action, &self.name]).status();
        assert!(
            status.is_ok_and(|status| status.success()),
            "failed to power {} {action}",
            self.name
        );
    }
}

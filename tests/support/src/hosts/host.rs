//! One host and its faults.

use std::fs;
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;

use anyhow::{Context as _, Result};

use super::Bed;
use crate::binaries;
use crate::live::Live;
use crate::ran::Ran;
use crate::wait::DEFAULT_TIMEOUT;

/// A folder of the test bed.
const OLD_CONTAINERD: &str = "containerd-1.6";

/// A host of [`Hosts`](super::Hosts). Its sshd uses the ports 22 and 2222.
pub struct TestHost {
    /// `cp1`.
    pub name: String,
    /// Its address.
    pub ip: Ipv4Addr,
    bed: Arc<Bed>,
}

impl TestHost {
    pub(super) fn new(bed: &Arc<Bed>, number: usize) -> Result<Self> {
        let ip = format!("{}.{}", bed.net, 10 + number);
        Ok(Self {
            name: format!("cp{number}"),
            ip: ip.parse().with_context(|| format!("the address {ip}"))?,
            bed: Arc::clone(bed),
        })
    }

    /// Runs a command on the host as root, without SSH. This also works while the host is frozen or disconnected.
    pub fn exec(&self, command: &[&str]) -> Ran {
        Ran::to_the_end(self.command(command), DEFAULT_TIMEOUT)
    }

    /// The same as a `Command`, for example to write to its stdin.
    pub fn command(&self, command: &[&str]) -> Command {
        let mut exec = self.bed.script("exec", &self.name);
        exec.args(command);
        exec
    }

    /// Links a program of the test bed: `install("cni-bridge", "/opt/cni/bin/bridge")`.
    pub fn install(&self, program: &str, path: &str) {
        binaries::find(program).unwrap_or_else(|e| panic!("{e:#}"));
        let link = r#"mkdir -p "${1%/*}" && ln -sf "/srv/testbed/bin/$0" "$1""#;
        self.exec(&["sh", "-c", link, program, path]).expect(0);
    }

    /// Installs containerd 1.6, the oldest release with the API that kubelets need. [`TestHost::start_containerd`] and
    /// [`Kubelet`](crate::Kubelet) then use it on this host. If the test bed lacks it, this prints so, and returns false.
    pub fn use_old_containerd(&self) -> bool {
        if let Err(reason) = binaries::find(OLD_CONTAINERD) {
            crate::skipped(&format!("cannot use containerd 1.6: {reason:#}"));
            return false;
        }
        for name in ["containerd", "containerd-shim-runc-v2", "ctr"] {
            // This folder comes first in PATH.
            let path = format!("/usr/local/sbin/{name}");
            self.install(&format!("{OLD_CONTAINERD}/{name}"), &path);
        }
        true
    }

    /// Starts containerd, and waits until it is ready. It ends with the host.
    pub fn start_containerd(&self) -> Live {
        for program in ["containerd", "crictl"] {
            self.install(program, &format!("/usr/local/bin/{program}"));
        }
        let mut containerd = Live::start(self.command(&["containerd"]));
        containerd.wait_for("containerd successfully booted");
        containerd
    }

    /// The root folder of the host, as this machine sees it. It stays while the host is powered off.
    pub fn root(&self) -> PathBuf {
        let bed = self.bed.dir.strip_prefix("/").unwrap_or(&self.bed.dir);
        let outer = Path::new("/proc").join(&self.bed.seat).join("root");
        outer.join(bed).join("hosts").join(&self.name)
    }

    /// Stops all processes (SIGSTOP). The kernel still accepts connections, but sshd does not answer.
    pub fn freeze(&self) {
        self.act("freeze", &[]);
    }

    /// Continues all processes.
    pub fn thaw(&self) {
        self.act("thaw", &[]);
    }

    /// Cuts the power. The disk stays, but all processes end, and connections get no answer.
    pub fn kill(&self) {
        self.act("off", &[]);
    }

    /// Boots the host after [`TestHost::kill`]. Returns when it accepts connections.
    pub fn start_again(&self) {
        self.act("on", &[]);
    }

    /// Disconnects the network: packets get lost, and no error returns.
    pub fn cut(&self) {
        self.act("cut", &[]);
    }

    /// Ends [`TestHost::cut`] and [`TestHost::slow_link`].
    pub fn reconnect(&self) {
        self.act("reconnect", &[]);
    }

    /// Limits the network to this number of bytes per second in each direction.
    pub fn slow_link(&self, bytes_per_second: u32) {
        self.act("slow", &[&bytes_per_second.to_string()]);
    }

    /// Makes the disk full. Empty files can still be created.
    pub fn fill_disk(&self) {
        self.act("fill", &[]);
    }

    /// Ends [`TestHost::fill_disk`].
    pub fn empty_disk(&self) {
        self.act("empty", &[]);
    }

    /// Makes `/etc` read-only until the next boot.
    pub fn read_only_etc(&self) {
        self.act("read-only-etc", &[]);
    }

    /// Replaces the host key, as a new installation does. `known_hosts` keeps the old one.
    pub fn change_host_key(&self) {
        self.act("new-key", &[]);
    }

    /// From now on, sudo asks the user `admin` for a password. It is `testbed`.
    pub fn sudo_with_password(&self) {
        self.act("sudo", &["password"]);
    }

    /// From now on, the user `admin` cannot become root.
    pub fn sudo_denied(&self) {
        self.act("sudo", &["none"]);
    }

    /// The command lines of all processes, sorted, except those that always run. The process of a closed connection ends
    /// a moment later.
    pub fn processes(&self) -> Vec<String> {
        let line = |pid: u32| {
            let words = fs::read(format!("/proc/{pid}/cmdline")).unwrap_or_default();
            String::from_utf8_lossy(&words).replace('\0', " ").trim().to_owned()
        };
        let mut lines: Vec<String> = self.pids().into_iter().map(line).collect();
        // A process that has just ended has no command line. The first process starts sshd, and has it in its own.
        lines.retain(|line| !line.is_empty() && !line.contains("/usr/sbin/sshd -D"));
        lines.sort();
        lines
    }

    /// The IDs that the processes of the host have on this machine, for example to read `/proc/ID/environ`.
    pub fn pids(&self) -> Vec<u32> {
        let file = self.bed.dir.join("run").join(&self.name);
        // The file is missing while the host is powered off.
        let text = fs::read_to_string(file).unwrap_or_default();
        let Some(namespace) = text.split_whitespace().nth(1) else {
            return Vec::new();
        };
        let all = fs::read_dir("/proc").unwrap_or_else(|e| panic!("/proc: {e}"));
        let ids = all.filter_map(|entry| entry.ok()?.file_name().to_str()?.parse::<u32>().ok());
        let is_here = |pid: &u32| {
            fs::read_link(format!("/proc/{pid}/ns/pid")).is_ok_and(|link| link.as_path() == Path::new(namespace))
        };
        ids.filter(is_here).collect()
    }

    #[track_caller]
    fn act(&self, action: &str, args: &[&str]) {
        let mut command = self.bed.script(action, &self.name);
        let output = command.args(args).output().unwrap_or_else(|e| panic!("{e}"));
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success(), "host.sh {action} {}: {said}", self.name);
    }
}

//! Light hosts for tests with SSH. Each has its own network, processes, users, disk and sshd, but the programs of this
//! machine. They have no systemd and no kubelet; for these there is [`Kubeadm`](crate::Kubeadm).
//!
//! The hosts are namespaces of this machine; `tests/testbed/hosts` creates them. This machine reaches them directly, so
//! that a plugin can connect to a [`Cluster`](crate::Cluster) and to them. They end with the program that started them,
//! even if that is killed.

mod breaking;
mod host;

use std::io::{BufRead as _, BufReader};
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::Arc;

use anyhow::{Context as _, Result, bail};

pub use self::host::TestHost;
use crate::binaries::on_path;
use crate::guardian::Guardian;
use crate::process::{is_root, spawn};

/// The tools that must be installed.
const TOOLS: [&str; 9] = [
    "ip",
    "tc",
    "nsenter",
    "unshare",
    "setpriv",
    "ssh",
    "ssh-keygen",
    "sshd",
    "sudo",
];

/// Running hosts: `cp1`, `cp2` and so on. Dropping this stops them, and deletes their disks.
pub struct Hosts {
    /// The hosts end when its stdin closes.
    bed: Child,
    hosts: Vec<TestHost>,
    dir: PathBuf,
    /// Deletes the folder.
    _guardian: Guardian,
}

/// What the scripts need to find the hosts.
struct Bed {
    /// The ID of the first process in the outer namespaces.
    seat: String,
    dir: PathBuf,
    /// The first three numbers of all addresses.
    net: String,
}

impl Hosts {
    /// Whether this machine can start hosts. If not, it prints the reason, and that the test is skipped.
    pub fn can_run() -> bool {
        Self::can_run_with(&[])
    }

    /// The same for tests that run more tools of this machine on the hosts.
    pub fn can_run_with(tools: &[&str]) -> bool {
        let reason = Self::obstacle(tools);
        if let Some(reason) = &reason {
            crate::skipped(&format!("cannot start hosts: {reason}"));
        }
        reason.is_none()
    }

    /// Why this machine cannot start hosts with these tools.
    pub(crate) fn obstacle(tools: &[&str]) -> Option<String> {
        if !is_root() {
            return Some("they need root".to_owned());
        }
        if let Some(tool) = TOOLS.iter().chain(tools).find(|tool| on_path(tool).is_none()) {
            return Some(format!("{tool} is not installed"));
        }
        // Containers can forbid this, even for root.
        let allowed = Command::new("unshare")
            .args(["--mount", "--net", "--pid", "--fork", "true"])
            .output()
            .is_ok_and(|output| output.status.success());
        (!allowed).then(|| "this machine does not allow new namespaces".to_owned())
    }

    /// Starts up to 200 hosts. Returns when all accept connections.
    pub fn start(count: usize) -> Self {
        Self::try_start(count).unwrap_or_else(|e| panic!("failed to start {count} hosts: {e:#}"))
    }

    fn try_start(count: usize) -> Result<Self> {
        crate::pace::watch();
        let dir = tempfile::Builder::new().prefix("upkeep-hosts-").tempdir()?.keep();
        let dir = dir.canonicalize()?;
        let guardian = Guardian::over(&dir)?;
        let mut command = Command::new(scripts().join("bed.sh"));
        command.arg(&dir).arg(count.to_string());
        command.stdin(Stdio::piped()).stdout(Stdio::piped());
        // Ctrl-C in a terminal must reach only this program, and the hosts end with it.
        command.process_group(0);
        let mut bed = spawn(command).context("failed to start bed.sh")?;
        let mut line = String::new();
        BufReader::new(bed.stdout.take().context("its output")?).read_line(&mut line)?;
        let words: Vec<&str> = line.split_whitespace().collect();
        let ["ready", seat, net] = words[..] else {
            let _ = bed.wait();
            bail!("see the output above");
        };
        let shared = Arc::new(Bed {
            seat: seat.to_owned(),
            dir: dir.clone(),
            net: net.to_owned(),
        });
        let hosts = (1..=count).map(|number| TestHost::new(&shared, number));
        Ok(Self {
            bed,
            hosts: hosts.collect::<Result<_>>()?,
            dir,
            _guardian: guardian,
        })
    }

    /// Host `n`. The first is 1.
    pub fn host(&self, n: usize) -> &TestHost {
        &self.hosts[n - 1]
    }

    /// All hosts.
    pub fn iter(&self) -> std::slice::Iter<'_, TestHost> {
        self.hosts.iter()
    }

    /// The number of hosts, including those that are powered off.
    pub fn len(&self) -> usize {
        self.hosts.len()
    }

    /// Whether there are no hosts.
    pub fn is_empty(&self) -> bool {
        self.hosts.is_empty()
    }

    /// The flags with which a plugin logs in as root.
    pub fn flags(&self) -> Vec<String> {
        self.flags_for("root")
    }

    /// The same for the user `admin`, who becomes root with sudo.
    pub fn sudo_flags(&self) -> Vec<String> {
        let mut flags = self.flags_for("admin");
        flags.push("--sudo".to_owned());
        flags
    }

    fn flags_for(&self, user: &str) -> Vec<String> {
        vec![
            format!("--ssh-user={user}"),
            format!("--ssh-identity={}", self.dir.join("id").display()),
            format!("--ssh-option=UserKnownHostsFile={}", self.known_hosts().display()),
        ]
    }

    /// The flags with the names and addresses of all hosts: `--ssh-host=cp1=198.19.0.11`.
    pub fn addresses(&self) -> Vec<String> {
        let flag = |host: &TestHost| format!("--ssh-host={}={}", host.name, host.ip);
        self.iter().map(flag).collect()
    }

    /// The host keys at the start.
    pub fn known_hosts(&self) -> PathBuf {
        self.dir.join("known_hosts")
    }

    /// An `ssh_config` in which the hosts have their names: `ssh -F CONFIG cp1`.
    pub fn config(&self) -> PathBuf {
        self.dir.join("config")
    }

    /// The real ssh with this configuration, without questions.
    pub fn ssh(&self, args: &[&str]) -> Command {
        let mut command = Command::new("ssh");
        command.arg("-F").arg(self.config());
        command.args(["-o", "BatchMode=yes"]).args(args).stdin(Stdio::null());
        command
    }
}

impl Drop for Hosts {
    fn drop(&mut self) {
        drop(self.bed.stdin.take());
        let _ = self.bed.wait();
    }
}

impl Bed {
    /// Runs `host.sh` inside the outer namespaces.
    fn script(&self, action: &str, host: &str) -> Command {
        let mut command = Command::new("nsenter");
        command.args(["--target", &self.seat, "--mount", "--net", "--pid", "--"]);
        command.arg(scripts().join("host.sh")).args([action, host]);
        command.env("BED", &self.dir).env("NET", &self.net);
        command.stdin(Stdio::null());
        command
    }
}

fn scripts() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../testbed/hosts")
}

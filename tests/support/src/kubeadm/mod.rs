//! A cluster created by the real kubeadm: three stacked control planes and an optional worker, with systemd, containerd
//! and kubelets.
//!
//! The hosts are namespaces of this machine; `tests/testbed/kubeadm` creates them. One more namespace is around them,
//! for the operator. The hosts can be reached only from its network, and all processes end with it. It ends with the
//! program that started it, even if that is killed.

mod host;
mod networks;
mod operator;
mod users;

use std::io::{BufRead as _, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};

use anyhow::{Context as _, Result, bail};

pub use self::host::Host;
use crate::binaries::{self, on_path};
use crate::guardian::{Marked, marked_on_panic};
use crate::process::{is_root, spawn};

/// The tools that must be installed. `make testbed` builds the rest.
const TOOLS: [&str; 5] = ["ip", "nsenter", "unshare", "setpriv", "pgrep"];

/// A running cluster. Dropping it stops its processes, and deletes its folder unless a test fails.
pub struct Kubeadm {
    /// The cluster ends when its stdin closes.
    bed: Child,
    /// The first process of the outer namespaces.
    seat: u32,
    dir: PathBuf,
    /// Environment variables for the scripts on the hosts.
    names: [(&'static str, String); 3],
    worker: bool,
    _marked: Marked,
}

impl Kubeadm {
    /// Whether this machine can start such a cluster. The error is the reason.
    pub fn available() -> Result<(), String> {
        if !is_root() {
            return Err("hosts in namespaces need root".to_owned());
        }

        if let Some(tool) = TOOLS.into_iter().find(|tool| on_path(tool).is_none()) {
            return Err(format!("{tool} is not installed"));
        }
        match image() {
            image if image.is_dir() => Ok(()),
            image => Err(format!("{} is missing: run 'make test-kubeadm'", image.display())),
        }
    }

    /// The same for tests: prints the reason, and the test returns.
    pub fn is_available() -> bool {
        let available = Self::available();
        if let Err(reason) = &available {
            crate::skipped(&format!("cannot start a kubeadm cluster: {reason}"));
        }
        available.is_ok()
    }

    /// Starts three control planes: `cp1`, `cp2`, `cp3`. Returns when all nodes and pods are Ready.
    pub fn up() -> Self {
        Self::start(None, "").unwrap_or_else(|e| panic!("failed to start a kubeadm cluster: {e:#}"))
    }

    /// The same with a worker, `w1`.
    pub fn with_worker() -> Self {
        Self::start(Some("worker"), "").unwrap_or_else(|e| panic!("failed to start a kubeadm cluster: {e:#}"))
    }

    /// Three control planes with the server and the tools of etcd 3.5.
    pub fn with_etcd_3_5() -> Self {
        let image = binaries::find("etcd-3.5.tar").unwrap_or_else(|e| panic!("{e:#}"));
        let cluster = Self::start(None, &image.to_string_lossy())
            .unwrap_or_else(|e| panic!("failed to start a kubeadm cluster: {e:#}"));
        assert!(
            cluster
                .host(3)
                .read(&["sh", "-c", "/proc/$(pgrep -x etcd)/exe --version"])
                .contains("Version: 3.5.")
        );
        cluster
    }

    fn start(shape: Option<&str>, old_etcd: &str) -> Result<Self> {
        let mut command = Command::new(scripts().join("bed.sh"));
        command.env("OLD_ETCD", old_etcd).arg("run").args(shape);
        command.stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut bed = spawn(command).context("failed to start bed.sh")?;
        let mut line = String::new();
        BufReader::new(bed.stdout.take().context("its output")?).read_line(&mut line)?;
        let words: Vec<&str> = line.split_whitespace().collect();
        let ["ready", seat, dir, cgroup, image] = words[..] else {
            let _ = bed.wait();
            bail!("kubeadm did not create the cluster; see the output above");
        };
        let dir = PathBuf::from(dir);
        Ok(Self {
            bed,
            seat: seat.parse()?,
            names: [
                ("BED", dir.display().to_string()),
                ("CGROUP", cgroup.to_owned()),
                ("IMAGE", image.to_owned()),
            ],
            worker: shape.is_some(),
            _marked: marked_on_panic(&dir),
            dir,
        })
    }

    /// The kubeconfig of the administrator. Its address leads to an API server that is ready. If there is none, it
    /// closes connections.
    pub fn kubeconfig(&self) -> PathBuf {
        self.dir.join("admin.kubeconfig")
    }

    /// The same for the API server of one control plane, 1 to 3.
    pub fn kubeconfig_of(&self, number: usize) -> PathBuf {
        assert!((1..=3).contains(&number), "there is no cp{number}");
        self.dir.join(format!("admin-cp{number}.kubeconfig"))
    }

    /// The ssh key for root on all hosts.
    pub fn ssh_key(&self) -> PathBuf {
        image().join("ssh-key")
    }

    /// The folder of the cluster: kubeconfigs, and the logs of the hosts.
    pub fn dir(&self) -> &Path {
        &self.dir
    }

    /// Control plane `number`, 1 to 3.
    pub fn host(&self, number: usize) -> Host<'_> {
        assert!((1..=3).contains(&number), "there is no cp{number}");
        Host::new(self, format!("cp{number}"), 10 + number)
    }

    /// The worker of [`Kubeadm::with_worker`].
    pub fn worker(&self) -> Host<'_> {
        assert!(self.worker, "started without a worker");
        Host::new(self, "w1".to_owned(), 21)
    }

    /// A program on this machine, but in the network of the hosts. It ends with the thread that starts it.
    pub fn command(&self, program: impl AsRef<std::ffi::OsStr>) -> Command {
        // An absolute path, because a test can clear the environment.
        let mut command = Command::new(on_path("setpriv").unwrap_or_else(|| "setpriv".into()));
        command.args(["--pdeathsig", "KILL", "--"]);
        command.arg(on_path("nsenter").unwrap_or_else(|| "nsenter".into()));
        command.arg(format!("--net=/proc/{}/ns/net", self.seat));
        command.arg("--").arg(program);
        command
    }

    /// Runs the real kubectl as administrator.
    pub fn kubectl(&self, args: &[&str]) -> Output {
        self.kubectl_command(args).output().unwrap_or_else(|e| panic!("{e}"))
    }

    /// The same as a `Command`.
    pub fn kubectl_command(&self, args: &[&str]) -> Command {
        let kubectl = binaries::find("kubectl").unwrap_or_else(|e| panic!("{e:#}"));
        let mut command = self.command(kubectl);
        command.arg("--kubeconfig").arg(self.kubeconfig()).args(args);
        command
    }

    /// Runs `host.sh` inside the outer namespaces.
    fn script(&self, action: &str, host: &str) -> Command {
        let mut command = Command::new("nsenter");
        command.args(["--target", &self.seat.to_string(), "--mount", "--net", "--pid", "--"]);
        command.arg(scripts().join("host.sh")).args([action, host]);
        command.envs(self.names.iter().map(|(name, value)| (name, value)));
        command
    }
}

impl Drop for Kubeadm {
    fn drop(&mut self) {
        drop(self.bed.stdin.take());
        let _ = self.bed.wait();
    }
}

fn scripts() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../testbed/kubeadm")
}

fn image() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../target/testbed/kubeadm-host")
}

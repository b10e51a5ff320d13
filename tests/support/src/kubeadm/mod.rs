//! A cluster created by the real kubeadm, with systemd, a container runtime and kubelets.
//!
//! The hosts are namespaces of this machine; `tests/testbed/kubeadm` creates them. One more namespace is around them,
//! for the operator. The hosts can be reached only from its network, and all processes end with it. It ends with the
//! program that started it, even if that is killed.

mod host;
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
    /// The cluster ends when its stdin closes. Nothing if another program has started it.
    bed: Option<(Child, Marked)>,
    /// The first process of the outer namespaces.
    seat: u32,
    dir: PathBuf,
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
        binaries::find("host-new")
            .map(drop)
            .map_err(|_| "run 'tests/testbed/build.sh new' first".to_owned())
    }

    /// The same for tests: prints the reason, and the test returns.
    pub fn is_available() -> bool {
        let available = Self::available();
        if let Err(reason) = &available {
            crate::skipped(&format!("cannot start a kubeadm cluster: {reason}"));
        }
        available.is_ok()
    }

    /// The arguments are those of `bed.sh run`. Returns when all nodes and pods are Ready.
    pub fn start(age: &str, shape: &str) -> Result<Self> {
        let mut command = Command::new(scripts().join("bed.sh"));
        command.args(["run", age, shape]);
        command.stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut bed = spawn(command).context("failed to start bed.sh")?;
        let mut line = String::new();
        BufReader::new(bed.stdout.take().context("its output")?).read_line(&mut line)?;
        let words: Vec<&str> = line.split_whitespace().collect();
        let ["ready", seat, dir] = words[..] else {
            let _ = bed.wait();
            bail!("kubeadm did not create the cluster; see the output above");
        };
        Ok(Self {
            bed: Some((bed, marked_on_panic(Path::new(dir)))),
            seat: seat.parse()?,
            dir: dir.into(),
        })
    }

    /// A cluster that already runs, by what `bed.sh` has printed.
    pub fn attach(seat: u32, dir: PathBuf) -> Result<Self> {
        // With another process, commands would run in the network of this machine.
        let line = std::fs::read(format!("/proc/{seat}/cmdline")).unwrap_or_default();
        anyhow::ensure!(
            line.ends_with(b"bed.sh\0inside\0") && dir.join("inside").exists(),
            "that cluster does not run"
        );
        Ok(Self { bed: None, seat, dir })
    }

    /// The first process of the outer namespaces.
    pub fn seat(&self) -> u32 {
        self.seat
    }

    /// A variable of `bed.sh`: `CLUSTER`, `SHAPE`, `HOSTS`, `IMAGE`.
    pub fn setting(&self, name: &str) -> String {
        let text = std::fs::read_to_string(self.dir.join("settings")).unwrap();
        text.split_once(&format!(" {name}=\""))
            .unwrap()
            .1
            .split('"')
            .next()
            .unwrap()
            .to_owned()
    }

    /// Whether k3s has created it instead of kubeadm.
    pub fn is_k3s(&self) -> bool {
        self.setting("CLUSTER") == "k3s"
    }

    /// The kubeconfig of the administrator. Its address leads to an API server that is ready. If there is none, it
    /// closes connections.
    pub fn kubeconfig(&self) -> PathBuf {
        self.dir.join("admin.kubeconfig")
    }

    /// The ssh key for the user `ops` on all hosts, who has sudo.
    pub fn ssh_key(&self) -> PathBuf {
        Path::new(&self.setting("IMAGE")).join("ssh-key")
    }

    /// The folder of the cluster: kubeconfigs, and the logs of the hosts.
    pub fn dir(&self) -> &Path {
        &self.dir
    }

    /// `cp1`, `w1`.
    pub fn host(&self, name: &str) -> Host<'_> {
        Host::new(self, name)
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
        let mut command = self.command(self.setting("IMAGE") + "/root/usr/bin/kubectl");
        command.arg("--kubeconfig").arg(self.kubeconfig()).args(args);
        command
    }

    /// Runs a script inside the outer namespaces. The path begins in the folder of `bed.sh`.
    pub fn script(&self, path: &str, args: &[&str]) -> Command {
        let mut command = Command::new("nsenter");
        command.args(["--target", &self.seat.to_string(), "--mount", "--net", "--pid", "--"]);
        command.arg(scripts().join(path)).args(args).env("BED", &self.dir);
        command
    }
}

impl Drop for Kubeadm {
    fn drop(&mut self) {
        if let Some((bed, _)) = &mut self.bed {
            drop(bed.stdin.take());
            let _ = bed.wait();
        }
    }
}

fn scripts() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../testbed/kubeadm")
}

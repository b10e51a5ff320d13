//! Work on machines. Reboots and resets run on clusters of kubeadm, as a user with only the published roles.
#![allow(clippy::print_stderr)]

mod cuts;
mod images;
mod input;
mod reboot;
mod reset;

use std::{
    path::PathBuf,
    process::{Command, Stdio},
    time::Duration,
};

use serde_json::Value;
use tempfile::TempDir;
use testsupport::{Host, Kubeadm, Live, Ran, killed_at_each_step};

const ROLES: [&str; 10] = [
    "node-pods",
    "evacuate-look",
    "evacuate-empty",
    "evacuate-lock",
    "evacuate-delete",
    "evacuate-dead-node",
    "evacuate-reset",
    "evacuate-rejoin",
    "etcd-status-look",
    "etcd-status-exec",
];

struct Site {
    cluster: Kubeadm,
    kubeconfig: PathBuf,
    /// The backups.
    state: TempDir,
}

impl Site {
    fn start() -> Option<Self> {
        let cluster = Kubeadm::is_available().then(Kubeadm::with_worker)?;
        let kubeconfig = cluster.user_with_roles("operator", &ROLES);
        cluster.run_web();
        Some(Self {
            cluster,
            kubeconfig,
            state: tempfile::tempdir().unwrap(),
        })
    }

    /// `line` has the arguments as for a shell.
    fn without_ssh(&self, line: &str) -> Command {
        let mut command = self.cluster.command("/bin/sh");
        command
            .env_clear()
            .env("PATH", std::env::var_os("PATH").unwrap())
            .env("XDG_STATE_HOME", self.state.path())
            .env("KUBECONFIG", &self.kubeconfig);
        command
            .args([
                "-c",
                &format!("exec \"$0\" --step-timeout=3m {line} \"$@\""),
                env!("CARGO_BIN_EXE_kubectl-evacuate"),
            ])
            .stdin(Stdio::null());
        command
    }

    fn command(&self, line: &str) -> Command {
        let mut command = self.without_ssh(line);
        command.args(self.cluster.ssh_flags());
        command
    }

    fn run(&self, line: &str) -> Ran {
        let ran = Live::start(self.command(line)).finish();
        eprintln!("== {line}, {:?}\n{}", ran.took, ran.text());
        ran
    }

    #[track_caller]
    fn refuses(&self, line: &str, why: &str) -> Ran {
        let ran = self.run(&format!("{line} --yes")).expect(3);
        assert_eq!(ran.says(why).stdout, "");
        ran
    }

    fn with_kills(&self, line: &str, last: &str) -> Vec<String> {
        killed_at_each_step(|| self.command(line), last, |_| {})
    }

    /// Ends its connections to the host and the API server shortly after each new result line.
    /// Only then may a run fail.
    fn with_cuts(&self, line: &str, host: &Host<'_>) {
        let mut known: Vec<String> = Vec::new();
        loop {
            let (mut live, before) = (Live::start(self.command(line)), known.len());
            while live.is_running() {
                let said = live.said();
                let new: Vec<String> = said
                    .lines()
                    .take_while(|line| *line != "--- stderr")
                    .map(str::to_owned)
                    .filter(|line| !known.contains(line))
                    .collect();
                std::thread::sleep(Duration::from_millis(300));
                if !new.is_empty() {
                    self.cut(host);
                }
                known.extend(new);
            }
            let ran = live.finish();
            eprintln!("== with cuts: {line}, {:?}\n{}", ran.took, ran.text());
            if ran.code == Some(0) || known.len() == before {
                ran.expect(0);
                return;
            }
        }
    }

    /// Only the plugin connects to these ports from this network namespace.
    fn cut(&self, host: &Host<'_>) {
        let filter = format!("dst {}:22 or dst 10.77.0.1:6443", host.address());
        let output = self.cluster.command("ss").args(["-tK", &filter]).output().unwrap();
        assert!(output.status.success(), "{output:?}");
        // Not all kernels can close sockets.
        host.exec(&["pkill", "-f", "^sshd(-session)?: root"]);
    }

    #[track_caller]
    fn kubectl(&self, line: &str) {
        let output = self.cluster.kubectl(&line.split(' ').collect::<Vec<&str>>());
        assert!(output.status.success(), "{output:?}");
    }

    fn node(&self, name: &str) -> Value {
        self.cluster.get(&format!("node/{name}"))
    }

    #[track_caller]
    fn assert_serves(&self, name: &str) {
        let node = self.node(name);
        assert!(
            testsupport::condition(&node, "Ready") == Some("True") && node["spec"]["unschedulable"].is_null(),
            "{node:#}"
        );
    }
}

fn sh(host: &Host<'_>, command: &str) -> String {
    host.read(&["sh", "-ec", command])
}

/// Runs the hint of a refusal.
fn follow_hint(host: &Host<'_>, ran: &Ran) {
    sh(
        host,
        ran.stderr
            .split_once("as root: '")
            .unwrap()
            .1
            .split('\'')
            .next()
            .unwrap(),
    );
}

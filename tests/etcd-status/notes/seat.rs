//! The plugin and its operator, in the network of a cluster.

use std::{
    env,
    process::{Command, Stdio},
    time::Duration,
};

use serde_json::Value;
use tempfile::TempDir;
use testsupport::{DEFAULT_TIMEOUT, Kubeadm, Ran, wait_for};

use crate::kit::findings;

/// The time limit of a run. The API server, the logins and the members each get the time of `--timeout`.
const PATIENCE: Duration = Duration::from_secs(300);
/// The certificates of etcd on a node.
pub const PKI: &str = "/etc/kubernetes/pki/etcd";
const MANIFESTS: &str = "/etc/kubernetes/manifests";
const ASIDE: &str = "/etc/kubernetes/manifests-20230310";
/// Sets the variables that etcdctl needs on a node.
const ETCDCTL: [&str; 5] = [
    "env",
    "ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt",
    "ETCDCTL_CERT=/etc/kubernetes/pki/etcd/healthcheck-client.crt",
    "ETCDCTL_KEY=/etc/kubernetes/pki/etcd/healthcheck-client.key",
    "ETCDCTL_COMMAND_TIMEOUT=60s",
];
/// Otherwise, the kubelet takes up to 20 s to notice that the folder of its manifests was renamed.
const FAST_KUBELET: &str = "cd /var/lib/kubelet && sed -i '/^fileCheckFrequency:/d' config.yaml && \
    echo 'fileCheckFrequency: 1s' >>config.yaml && systemctl restart kubelet";

pub struct Seat<'a> {
    pub cluster: &'a Kubeadm,
    /// The known hosts, and the nodes that earlier runs have seen.
    pub folder: TempDir,
    nodes: Vec<String>,
    /// Lines of the keys that the plugin reads.
    secrets: Vec<String>,
}

impl<'a> Seat<'a> {
    pub fn new(cluster: &'a Kubeadm) -> Self {
        let mut nodes = vec!["--request-timeout=3s".to_owned()];
        let mut secrets = Vec::new();
        for number in 1..=3 {
            let host = cluster.host(number);
            host.read(&["sh", "-c", FAST_KUBELET]);
            nodes.push(format!("--ssh-host={}={}", host.name(), host.address()));
            let key = host.read(&["cat", &format!("{PKI}/healthcheck-client.key")]);
            // The last line can be short, and then be part of other texts.
            secrets.extend(key.lines().filter(|line| line.len() == 64).map(str::to_owned));
        }
        assert!(secrets.len() >= 3);
        Self {
            cluster,
            folder: tempfile::tempdir().unwrap(),
            nodes,
            secrets,
        }
    }

    /// The flags for the time when no API server works: the names and addresses of all nodes.
    pub fn by_name(&self) -> Vec<&str> {
        self.nodes.iter().map(String::as_str).collect()
    }

    pub fn has_secret(&self, text: &str) -> bool {
        self.secrets.iter().any(|secret| text.contains(secret))
    }

    /// Runs the plugin, as root on all nodes.
    pub fn look(&self, args: &[&str]) -> Ran {
        let ran = Ran::to_the_end(self.command(args), PATIENCE);
        assert!(!self.has_secret(&ran.text()), "a key is printed");
        ran
    }

    /// The same, not started yet.
    pub fn command(&self, args: &[&str]) -> Command {
        let mut command = self.cluster.command(env!("CARGO_BIN_EXE_kubectl-etcd_status"));
        command.env_clear().env("XDG_STATE_HOME", self.folder.path());
        // Where ssh is.
        command.env("PATH", env::var_os("PATH").unwrap()).stdin(Stdio::null());
        // Three control planes on one machine are slow.
        command.args(["--ssh", "--ssh-user=root", "--timeout=10s"]);
        command.arg("--kubeconfig").arg(self.cluster.kubeconfig());
        command.arg("--ssh-identity").arg(self.cluster.ssh_key());
        let known_hosts = self.folder.path().join("known_hosts");
        command.arg("--ssh-option=StrictHostKeyChecking=accept-new");
        command.arg(format!("--ssh-option=UserKnownHostsFile={}", known_hosts.display()));
        command.args(args);
        command
    }

    /// Looks again until the status is as wanted.
    pub fn look_until(&self, what: &str, args: &[&str], is_wanted: impl Fn(&Value) -> bool) -> Value {
        wait_for(what, DEFAULT_TIMEOUT, || {
            let seen = self.look(&[args, &["-o", "json"]].concat()).json();
            if is_wanted(&seen) {
                return Some(seen);
            }
            eprintln!("not {what}: {seen:#}");
            None
        })
    }

    /// Runs a command as root on a node, and returns its stdout.
    pub fn shell(&self, number: usize, command: &str) -> String {
        let host = self.cluster.host(number);
        host.read(&[&ETCDCTL[..], &["sh", "-c", command]].concat())
    }

    /// Stops the control plane of a node, as people do.
    pub fn move_aside(&self, number: usize) {
        let host = self.cluster.host(number);
        host.read(&["mv", MANIFESTS, ASIDE]);
        wait_for(format!("the end of etcd on {}", host.name()), DEFAULT_TIMEOUT, || {
            let is_running = host.exec(&["pgrep", "-x", "etcd"]).status.success();
            (!is_running).then_some(())
        });
    }
}

/// The command that starts the control plane of a node again, from the hint of M12.
#[track_caller]
pub fn command_to_start(seen: &Value, number: usize) -> &str {
    let evidence =
        format!("etcd does not run on node cp{number}: its static pod manifest is not in {MANIFESTS}, but in {ASIDE}");
    let hint = hint_of(seen, "M12", &evidence);
    assert_eq!(hint, format!("on node cp{number}, as root: 'mv {ASIDE} {MANIFESTS}'"));
    command_in(hint)
}

pub fn verdict(wanted: &'static str) -> impl Fn(&Value) -> bool {
    move |seen: &Value| seen["verdict"] == wanted
}

/// The hint of the finding whose evidence begins like this.
#[track_caller]
pub fn hint_of<'a>(seen: &'a Value, id: &str, evidence: &str) -> &'a str {
    let is_it = |finding: &&Value| finding["evidence"].as_str().unwrap().starts_with(evidence);
    let Some(found) = findings(seen, id).into_iter().find(is_it) else {
        panic!("no {id} with {evidence:?}: {seen:#}");
    };
    found["hint"].as_str().unwrap()
}

/// The first command in a hint.
#[track_caller]
pub fn command_in(hint: &str) -> &str {
    let Some(command) = hint.split('\'').nth(1) else {
        panic!("no command in {hint:?}");
    };
    command
}

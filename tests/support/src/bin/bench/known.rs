//! Measures a repair beside a script that already knows the cause, on a kubeadm cluster.

use std::{env, path::Path, process::Command, time::Duration};

use tempfile::TempDir;
use testsupport::{Kubeadm, Live};

use super::etcd::median;

/// `on 21 LINES` runs them as root on 10.77.0.21. `$0` is the key.
const ON: &str = r#"on() { number=$1; shift; ssh -i "$0" -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=error ops@10.77.0.$number "sudo sh -ec '$*'"; }"#;

/// `new_pod` returns when a new pod runs on w1.
const NEW_POD: &str = r#"new_pod() {
    image=$("$KUBECTL" get deployment/web -o 'jsonpath={.spec.template.spec.containers[0].image}')
    "$KUBECTL" run new --image="$image" --overrides='{"spec": {"nodeName": "w1"}}'
    "$KUBECTL" wait --for=condition=Ready pod/new --timeout=3m
}"#;

/// The plugin of this version, and that of another one.
pub type Versions<'a> = (&'a Path, Option<&'a Path>);

pub struct Incident {
    pub title: &'static str,
    /// Lines of a shell. They return when the cluster shows the fault.
    pub fault: &'static str,
    /// The arguments of the plugin.
    pub command: &'static str,
    /// Lines of a shell. They return when the cluster works again.
    pub script: &'static str,
}

pub struct Operator {
    pub cluster: Kubeadm,
    home: TempDir,
}

impl Operator {
    /// Says why if this machine cannot start the cluster.
    pub fn of(shape: &str) -> Option<Self> {
        Kubeadm::available()
            .inspect_err(|reason| println!("no cluster: {reason}"))
            .ok()?;
        Some(Self {
            cluster: Kubeadm::start("new", shape).expect("a cluster"),
            home: tempfile::tempdir().expect("a folder"),
        })
    }

    fn command(&self, program: &Path) -> Command {
        let mut command: Command = self.cluster.command(program);
        command
            .env("KUBECONFIG", self.cluster.kubeconfig())
            .env("HOME", self.home.path())
            .env("KUBECTL", testsupport::program("kubectl").expect("kubectl"));
        command
    }

    pub fn shell(&self, lines: &str) -> Command {
        let mut command: Command = self.command(Path::new("/bin/sh"));
        command
            .args(["-ec", &format!("{ON}\n{NEW_POD}\n{lines}")])
            .arg(self.cluster.ssh_key());
        command
    }

    /// The time of the plugin, or without one that of the script.
    fn round(&self, incident: &Incident, plugin: Option<&Path>) -> Duration {
        Live::start(self.shell(incident.fault)).finish().expect(0);
        let command: Command = match plugin {
            Some(plugin) => {
                let mut command: Command = self.command(plugin);
                command.args(incident.command.split(' ')).args(self.cluster.ssh_flags());
                command
            }
            None => self.shell(incident.script),
        };
        Live::start(command).finish().expect(0).took
    }

    pub fn compare(&self, incident: &Incident, (now, before): Versions) {
        let mut tools: Vec<(&str, Option<&Path>)> = vec![(incident.command, Some(now)), ("script", None)];
        tools.extend(before.map(|plugin| ("before", Some(plugin))));
        let times: Option<usize> = env::var("UPKEEP_TIMES").ok().and_then(|times| times.parse().ok());
        let rounds: Vec<Vec<Duration>> = (0..times.unwrap_or(super::TIMES))
            .map(|_| tools.iter().map(|(_, plugin)| self.round(incident, *plugin)).collect())
            .collect();
        println!("\n| {} | seconds | each run |\n|---|---|---|", incident.title);
        for (tool, (name, _)) in tools.iter().enumerate() {
            let each: Vec<f64> = rounds.iter().map(|round| round[tool].as_secs_f64()).collect();
            let middle: Duration = median(rounds.iter().map(|round| round[tool]));
            println!("| {name} | {:.1} | {each:.1?} |", middle.as_secs_f64());
        }
    }
}

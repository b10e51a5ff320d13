//! Compares `recover` with a script that knows the cause, and counts the programs that one diagnosis starts.

use std::{path::Path, process::Command, time::Duration};

use testsupport::{Kubeadm, Live};

use super::etcd::median;

/// `$0` is the key.
const ON: &str = r#"on() { number=$1; shift; ssh -i "$0" -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=error ops@10.77.0.$number "sudo sh -ec '$*'"; }
is_ready() { "$KUBECTL" --server=https://10.77.0.13:6443 --request-timeout=4s get --raw /readyz; }"#;

/// cp3 gets all certificates of cp1, and its servers start with them.
const COPY: &str = "on 11 tar -cC /etc/kubernetes/pki . | on 13 tar -xC /etc/kubernetes/pki
on 13 'systemctl stop kubelet; pkill -KILL -x \"etcd|kube-apiserver\"; systemctl start kubelet; until pgrep -x etcd; do sleep 0.5; done'";

/// The steps of `recover`, without a diagnosis, a backup or a comparison of the data.
const SCRIPT: &str = r#"on 13 'cd /etc/kubernetes/pki; rm apiserver.crt apiserver.key etcd/peer.* etcd/server.*
    version=--kubernetes-version=$(kubeadm version -o short)
    kubeadm init phase certs apiserver --control-plane-endpoint=10.77.0.1:6443 --service-cidr=10.96.0.0/16 $version
    for name in etcd-peer etcd-server; do kubeadm init phase certs $name $version; done
    until curl -fsm 3 --noproxy 127.0.0.1 http://127.0.0.1:2381/readyz; do sleep 0.5; done
    systemctl stop kubelet; pkill -KILL -x kube-apiserver || :; systemctl start kubelet'
until is_ready; do sleep 0.5; done
"$KUBECTL" label --overwrite namespace default written=$$"#;

/// `$1` is the plugin, and the other arguments are its flags.
const COUNT: &str = r#"plugin=$1; shift; log=$HOME/programs
strace -f -qq -z -e trace=execve -e signal=none -o $log $(pgrep -f '^sshd.*listener' | sed 's/^/-p /') & sleep 1
"$plugin" cp1 --repair --dry-run=client "$@" >&2; kill $!; wait; grep -c 'execve(' $log"#;

/// Each pair has the plugin of this version, and that of another one.
pub fn recover(etcd_status: (&Path, Option<&Path>), evacuate: (&Path, Option<&Path>)) {
    if let Err(reason) = Kubeadm::available() {
        return println!("no recover: {reason}");
    }
    let (cluster, state) = (
        Kubeadm::start("new", "three").expect("a cluster"),
        tempfile::tempdir().expect("a folder"),
    );
    let prepared = |program: &Path| {
        let mut command: Command = cluster.command(program);
        command
            .env("KUBECONFIG", cluster.kubeconfig())
            .env("HOME", state.path())
            .env("KUBECTL", testsupport::program("kubectl").expect("kubectl"));
        command
    };
    let shell = |lines: &str| {
        let mut command: Command = prepared(Path::new("/bin/sh"));
        command.args(["-ec", &format!("{ON}\n{lines}")]).arg(cluster.ssh_key());
        command
    };
    println!("| one diagnosis of a control plane node | programs |\n|---|---|");
    for (name, plugin) in [("now", Some(evacuate.0)), ("before", evacuate.1)] {
        if let Some(plugin) = plugin.filter(|_| Command::new("strace").arg("-V").output().is_ok()) {
            let mut command: Command = shell(COUNT);
            command.arg(plugin).args(cluster.ssh_flags());
            println!("| {name} | {} |", Live::start(command).finish().expect(0).stdout.trim());
        }
    }
    let round = |plugin: Option<&Path>| {
        Live::start(shell(COPY)).finish().expect(0);
        let mut command: Command = plugin.map_or_else(|| shell(SCRIPT), prepared);
        command.args(plugin.map(|_| ["recover", "--yes"]).into_iter().flatten());
        command.args(cluster.ssh_flags());
        Live::start(command).finish().expect(0).took
    };
    let mut tools: Vec<(&str, Option<&Path>)> = vec![("`recover`", Some(etcd_status.0)), ("script", None)];
    tools.extend(etcd_status.1.map(|plugin| ("`recover` before", Some(plugin))));
    let times = std::env::var("UPKEEP_TIMES").ok().and_then(|times| times.parse().ok());
    let rounds: Vec<Vec<Duration>> = (0..times.unwrap_or(super::TIMES))
        .map(|_| tools.iter().map(|(_, plugin)| round(*plugin)).collect())
        .collect();
    println!("\n| copied certificates on one of three nodes | seconds | each run |\n|---|---|---|");
    for (tool, (name, _)) in tools.iter().enumerate() {
        let each: Vec<u64> = rounds.iter().map(|round| round[tool].as_secs()).collect();
        let middle: Duration = median(rounds.iter().map(|round| round[tool]));
        println!("| {name} | {:.0} | {each:?} |", middle.as_secs_f64());
    }
}

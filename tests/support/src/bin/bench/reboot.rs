//! Compares a rolling reboot of a kubeadm cluster with a shell loop, which is the sum of drains and boots.

use std::{path::Path, time::Duration};

use testsupport::{Kubeadm, Live};

use super::etcd::median;

/// It waits for the same as `--reboot`, but checks nothing before, and never asks etcd.
const LOOP: &str = r#"
get() { "$KUBECTL" get "$@" --request-timeout=5s; }
for host in w1:21 cp1:11 cp2:12 cp3:13; do
    node=${host%:*}
    "$KUBECTL" drain $node --ignore-daemonsets
    since=$(date -u +%FT%TZ)
    ssh -i "$0" -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null ops@10.77.0.${host#*:} sudo systemctl reboot || :
    until get pods -A --field-selector=spec.nodeName=$node \
        -o jsonpath='{range .items[*].status.containerStatuses[*]}{.ready} {.state.running.startedAt}{"\n"}{end}' |
        awk -v since=$since '$1 != "true" || $2 < since { late = 1 } END { exit late || !NR }'; do sleep 0.5; done
    "$KUBECTL" wait --for=condition=Ready node/$node
    "$KUBECTL" uncordon $node
done"#;

pub fn reboot(plugin: &Path) {
    if let Err(reason) = Kubeadm::available() {
        return println!("no rolling reboot: {reason}");
    }
    let cluster = Kubeadm::start("new", "three").expect("a cluster");
    cluster.run_web();
    let state = tempfile::tempdir().expect("a folder");
    let round = |tool: usize| {
        let mut command = cluster.command([plugin, Path::new("/bin/sh")][tool]);
        match tool {
            0 => command
                .args(["-l", "kubernetes.io/os=linux", "--reboot", "--yes"])
                .args(cluster.ssh_flags()),
            _ => command
                .args(["-ec", LOOP])
                .arg(cluster.ssh_key())
                .env("KUBECTL", testsupport::program("kubectl").expect("kubectl")),
        };
        command
            .env("KUBECONFIG", cluster.kubeconfig())
            .env("HOME", state.path());
        cluster.wait_web();
        Live::start(command).finish().expect(0).took
    };
    let times = std::env::var("UPKEEP_TIMES")
        .ok()
        .and_then(|times| times.parse().ok())
        .unwrap_or(super::TIMES);
    let rounds: Vec<[Duration; 2]> = (0..times).map(|_| [0, 1].map(round)).collect();
    println!("| rolling reboot of 4 nodes | seconds | each run |\n|---|---|---|");
    for (tool, name) in ["`kubectl evacuate --reboot`", "shell loop"].iter().enumerate() {
        let each: Vec<u64> = rounds.iter().map(|round| round[tool].as_secs()).collect();
        println!(
            "| {name} | {:.0} | {each:?} |",
            median(rounds.iter().map(|round| round[tool])).as_secs_f64()
        );
    }
}

//! Compares `kubectl cni-purge doctor --probe` with `list`, on hosts with real kubelets and bridges.

use std::{path::Path, process::Command, time::Duration};

use serde_json::json;
use testsupport::{CNI_TOOLS, Cluster, DEFAULT_TIMEOUT, Hosts, Kubelet, Options, Ran, wait_for};

pub const HOSTS: usize = 20;
const TIMES: usize = 5;
/// C15 reports the missing kube-proxy, and C32 the missing DNS.
const COMMANDS: [&str; 3] = ["list", "doctor --skip=C15,C32", "doctor --skip=C15,C32 --probe"];

/// There is no kube-proxy and no DNS. One rule leads the Service to the sshd of the host.
fn connect(hosts: &Hosts) {
    for (number, host) in hosts.iter().enumerate() {
        let ipam = json!({"type": "host-local", "subnet": format!("10.99.{number}.0/24")});
        let config =
            json!({"cniVersion": "1.0.0", "name": "pods", "type": "bridge", "isDefaultGateway": true, "ipam": ipam});
        let others = hosts.iter().enumerate().filter(|(other, _)| *other != number);
        let routes: String = others
            .map(|(other, host)| format!("ip route add 10.99.{other}.0/24 via {}\n", host.ip))
            .collect();
        let rule = "iptables -t nat -A PREROUTING -d 10.96.0.1 -p tcp -j REDIRECT --to-ports 22";
        host.install("cni-bridge", "/opt/cni/bin/bridge");
        host.exec(&[
            "sh",
            "-ec",
            &format!("{routes}{rule}; mkdir -p /etc/cni/net.d; echo '{config}' >/etc/cni/net.d/10-pods.conf"),
        ])
        .expect(0);
    }
}

/// Measures on [`HOSTS`] nodes with three pods each, if this machine can run them.
pub fn on_hosts(measure: impl FnOnce(&Cluster, &Hosts)) {
    if !Kubelet::can_run_with(&CNI_TOOLS) {
        return;
    }
    let (hosts, cluster) = (
        Hosts::start(HOSTS),
        Cluster::start(Options {
            kwok: false,
            ..Options::default()
        }),
    );
    connect(&hosts);
    let _kubelets = Kubelet::start_all(&cluster, &hosts);
    for host in hosts.iter().cycle().take(HOSTS * 3) {
        cluster.create(json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"generateName": "app-", "namespace": "default"},
            "spec": {"nodeName": host.name, "containers": [{"name": "app", "image": "pause", "imagePullPolicy": "Never"}]}}));
    }
    wait_for("the pods", DEFAULT_TIMEOUT, || {
        cluster
            .list("v1/Pod", "default", "")
            .iter()
            .all(|pod| pod["status"]["phase"] == "Running")
            .then_some(())
    });
    measure(&cluster, &hosts);
}

pub fn probe(plugin: &Path) {
    on_hosts(|cluster, hosts| compare(plugin, cluster, hosts));
}

fn compare(plugin: &Path, cluster: &Cluster, hosts: &Hosts) {
    let run = |line: &str| {
        let mut command = Command::new(plugin);
        command
            .env_clear()
            .envs(cluster.env())
            .args(line.split(' '))
            .args(hosts.flags());
        let ran = Ran::to_the_end(command, DEFAULT_TIMEOUT).expect(0);
        assert!(
            !line.contains("probe") || ran.stdout.matches(" ok").count() == HOSTS * 3,
            "{}",
            ran.text()
        );
        ran.took
    };
    let mut rounds: Vec<[Duration; 3]> = (0..TIMES).map(|_| COMMANDS.map(run)).collect();
    let medians = [0, 1, 2].map(|at| {
        rounds.sort_by_key(|round| round[at]);
        rounds[TIMES / 2][at].as_secs_f64()
    });
    println!("| {HOSTS} hosts with 3 pods each | seconds | x list |\n|---|---|---|");
    for (line, took) in COMMANDS.iter().zip(medians) {
        println!("| `{line}` | {took:.2} | {:.2} |", took / medians[0]);
    }
}

//! `--nodes-only` for other CNIs, and for other ways to run Calico. Scripts create what the agents leave, with the tools that
//! the agents use as well.

use std::thread;

use serde_json::json;
use testsupport::{CNI_TOOLS, Cluster, Hosts, Live, Options, TestHost};

use crate::{
    kit::{Writer, plain},
    state::{assert_state, state},
};

/// The argument is the function that creates what a CNI leaves.
const SCRIPT: &str = concat!(
    "cat >/run/bpf.pl <<'PERL'\n",
    include_str!("scenarios/bpf.pl"),
    "PERL\n",
    include_str!("site.sh"),
    include_str!("scenarios/node.sh"),
    include_str!("scenarios/site.sh"),
    include_str!("scenarios/flannel.sh"),
    include_str!("scenarios/calico.sh"),
    include_str!("scenarios/cilium.sh"),
    "\"$0\"\n",
);

/// The CNI that each host has had, and its function.
const SCENARIOS: [(&str, &str); 6] = [
    ("flannel", "vxlan"),
    ("flannel", "host_gw"),
    ("canal", "canal"),
    ("calico", "ebpf"),
    ("calico", "nftables"),
    ("cilium", "cilium"),
];

/// At the end, all hosts are like the last one, which never had a CNI.
#[test]
fn other_cnis_leave_nothing() {
    if !Hosts::can_run_with(&[&CNI_TOOLS[..], &["perl"]].concat()) {
        return;
    }
    let bed = Hosts::start(SCENARIOS.len() + 1);
    let twin = bed.host(bed.len());
    let cluster = Cluster::start(Options {
        controller_manager: false,
        scheduler: false,
        kwok: false,
        ..Options::default()
    });
    for (host, number) in bed.iter().zip(1..) {
        add_node(&cluster, host, number);
    }
    let _runtimes: Vec<Live> = thread::scope(|scope| {
        let hosts = bed.iter().zip(SCENARIOS);
        let hosts = hosts.map(|(host, (_, scenario))| {
            scope.spawn(move || {
                create(host, scenario);
                // Nodes whose pods are unknown refuse.
                host.start_containerd()
            })
        });
        let hosts: Vec<_> = hosts.collect();
        create(twin, "true");
        hosts.into_iter().map(|host| host.join().unwrap()).collect()
    });
    let wanted = state(twin);

    let writers: Vec<Writer<'_>> = bed.iter().take(SCENARIOS.len()).map(Writer::start).collect();
    // Each command removes one CNI, and all run at the same time.
    let purges = ["flannel", "canal", "calico", "cilium"].map(|cni| {
        let hosts = bed.iter().zip(SCENARIOS).filter(|(_, (had, _))| *had == cni);
        let nodes: Vec<&str> = hosts.map(|(host, _)| host.name.as_str()).collect();
        let mut command = plain(&[cni, "--nodes-only", "--yes", "--node", &nodes.join(",")]);
        command.envs(cluster.env()).args(bed.flags()).args(bed.addresses());
        (nodes, Live::start(command))
    });
    for (nodes, purge) in purges {
        let seen = purge.finish().expect(0);
        for node in nodes {
            seen.says(&format!("node/{node} cleaned"));
        }
    }
    writers.into_iter().for_each(Writer::stop);
    for host in bed.iter() {
        assert_state(host, &wanted);
    }
}

/// The range of its pods is the one that the scripts use.
fn add_node(cluster: &Cluster, host: &TestHost, number: u8) {
    let range = format!("10.244.{number}.0/24");
    cluster.create(json!({
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": host.name},
        "spec": {"podCIDR": range, "podCIDRs": [range]},
        "status": {"addresses": [{"type": "InternalIP", "address": host.ip}]},
    }));
}

fn create(host: &TestHost, scenario: &str) {
    host.exec(&["sh", "-c", SCRIPT, scenario]).expect(0);
}

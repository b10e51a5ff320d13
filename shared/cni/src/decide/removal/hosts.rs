//! Hosts that the test bed cannot run, as facts.
#![allow(clippy::unwrap_used)]

use super::*;
use crate::{
    decide::uninstall::shared_agents,
    facts::{
        Backend, File, Route,
        samples::{agent, link, local, node, sandbox, table, with_calico, with_flannel},
    },
};

fn removing<T>(cni: &str, cluster: &Cluster, decide: impl Fn(&Removal<'_>) -> T) -> T {
    let catalogue = &Catalogue::built_in().unwrap();
    decide(&Removal {
        catalogue,
        cluster,
        target: &Target::new(catalogue, cni).unwrap(),
        mode: Mode::Rescue,
    })
}

/// Asserts that the commands for a node, or its refusals, contain a text.
#[track_caller]
fn plans(cni: &str, cluster: &Cluster, local: &Local, wanted: &str) {
    let plan = removing(cni, cluster, |removal| removal.on("node1", local));
    let commands: String = plan
        .batches()
        .map(|batch| String::from_utf8_lossy(&batch.input))
        .collect();
    let text = format!("{commands}{:?}", plan.refusals);
    assert!(text.contains(wanted), "{text}");
}

#[test]
fn docker_gets_time_to_read_the_stand_in() {
    let mut local = with_calico();
    (local.runtime.version, local.runtime.sandboxes) = ("docker 20.10.7".to_owned(), vec![sandbox("a")]);
    plans("calico", &Cluster::default(), &local, "/etc/cni/net.d\n\n6\na\n");
}

#[test]
fn the_tunnel_of_the_kernel_gets_its_name_back() {
    let mut local = local();
    local.links.push(link("cilium_tunl", "ipip", &[]));
    plans(
        "cilium",
        &Cluster::default(),
        &local,
        "link set dev cilium_tunl name tunl0",
    );
}

#[test]
fn the_blackhole_route_of_flannel() {
    let (mut local, mut node) = (with_flannel(), node("node1", "10.0.0.1"));
    node.pod_ranges.push("10.244.1.0/24".to_owned());
    let [kind, destination, protocol, table] = ["blackhole", "10.244.1.0/24", "boot", "main"].map(str::to_owned);
    local.routes.push(Route {
        kind,
        destination,
        protocol,
        table,
        ..Route::default()
    });
    plans(
        "flannel",
        &Cluster {
            nodes: vec![node],
            ..Cluster::default()
        },
        &local,
        "route del blackhole 10.244.1.0/24",
    );
}

#[test]
fn an_unread_part_stops_what_depends_on_it() {
    let (mut local, cluster) = (local(), Cluster::default());
    local
        .pins
        .push("/sys/fs/bpf/tc/globals/cilium_lb4_reverse_sk".to_owned());
    plans("cilium", &cluster, &local, "only bpftool can detach");
    local
        .unread
        .insert("tc filter show".to_owned(), "it failed for eth0".to_owned());
    plans("cilium", &cluster, &local, "cannot read the BPF programs");
    local.tables.push(table(Backend::Nft, "filter", &[]));
    local.unread.insert(
        "iptables-legacy-save".to_owned(),
        "iptables-legacy-save is not installed".to_owned(),
    );
    plans(
        "cilium",
        &cluster,
        &local,
        "cannot read its state: iptables-legacy-save",
    );
}

#[test]
fn beside_another_cni() {
    let with = |names: [&str; 2]| Cluster {
        agents: names.map(agent).to_vec(),
        ..Cluster::default()
    };
    let mut local = local();
    local.files.insert(
        "/etc/cni/net.d/10-calico.conflist.cilium_bak".to_owned(),
        File::default(),
    );
    plans("calico", &with(["calico-node", "cilium"]), &local, ".cilium_bak\0");
    assert_eq!(removing("calico", &with(["calico-node", "cilium"]), shared_agents), []);
    for cni in ["canal", "flannel"] {
        assert_eq!(
            removing(cni, &with(["canal", "kube-flannel-ds"]), shared_agents).len(),
            1
        );
    }
}

//! The cost of a drain depends on the node, not on the cluster, and no check is dropped for that.

use serde_json::{Value, json};
use testsupport::{Cluster, Node, Ns, Options, Shape};

use crate::kit;

const ZONE: &str = "topology.kubernetes.io/zone";

/// Drains a node with three workloads, and counts the pods in the responses to the same lists.
fn pods_read(crowd: &Ns<'_>, name: &str) -> usize {
    let cluster: &Cluster = crowd.cluster();
    let node: String = crowd.node(Node::new(name).label(ZONE, "zone-0"));
    let names = ["web", "api", "cache"].map(|app| format!("{name}-{app}"));
    for name in &names {
        crowd.spread_workload(name, &node, crowd, Shape::new());
    }
    names.iter().for_each(|name| crowd.wait_pdb_allows(name, 1));
    let mark = cluster.audit().mark();
    kit::evacuate(cluster, &[&node]).expect(0);
    assert_eq!(crowd.pods_on(&node), [""; 0]);
    let requests = cluster.audit().since(mark, "kubectl-evacuate");
    let lists = requests
        .iter()
        .filter(|one| one.resource == "pods" && one.verb == "list");
    lists.map(|list| cluster.items(&list.uri).len()).sum()
}

#[test]
fn a_drain_reads_hardly_more_pods_in_a_cluster_that_is_ten_times_as_large() {
    let cluster = Cluster::start(Options::default());
    let crowd: Ns<'_> = cluster.namespace("crowd");
    crowd.crowd(0..10, 10);
    let small: usize = pods_read(&crowd, "first");
    crowd.crowd(10..100, 10);
    let large: usize = pods_read(&crowd, "second");
    assert!(small > 0 && large * 4 <= small * 5, "{small} pods, and then {large}");
}

/// What the preview says about the room for the only pod of the node.
fn room(node: &str) -> String {
    let ran = kit::evacuate(
        Cluster::shared(),
        &[node, "--dry-run=client", "--allow-outage", "-o", "json"],
    )
    .expect(0);
    let shown: Value = serde_json::from_str(&ran.stdout).unwrap();
    shown["plan"]["pods"][0]["room"].as_str().unwrap().to_owned()
}

/// A node with one pod that needs a CPU, and twelve other nodes with these labels and two CPUs.
fn scene(ns: &Ns<'_>, labelled: impl Fn(Node) -> Node) -> (String, Vec<String>) {
    let node: String = ns.node(Node::new(format!("{}-drained", ns.name())));
    ns.deployment("web", 1, &Shape::new().requests("1", "1Gi"));
    ns.wait_pods_ready(1);
    let others = (10..22).map(|i| Node::new(format!("{}-{i}", ns.name())).size("2", "8Gi", 10));
    (node, others.map(|other| ns.node(labelled(other))).collect())
}

#[test]
fn more_nodes_are_read_only_while_none_has_room() {
    let ns = Cluster::shared().namespace("sample-room");
    let (node, others) = scene(&ns, |node| node);
    assert_eq!(room(&node), "fits on 8 nodes or more");
    let fill = |other: &String| drop(ns.pod(other, &Shape::new().requests("2", "1Gi").on(other)));
    others[..11].iter().for_each(fill);
    assert_eq!(room(&node), "fits on 1 node");
    fill(&others[11]);
    let room: String = room(&node);
    assert!(
        room.starts_with("proven impossible: ") && room.contains(" insufficient cpu"),
        "{room}"
    );
}

#[test]
fn the_anti_affinity_of_a_pod_outside_of_the_sample_counts() {
    let ns = Cluster::shared().namespace("sample-apart");
    let (node, others) = scene(&ns, |node| node.label("example.com/rack", "apart"));
    let term = json!({"labelSelector": {"matchLabels": {"app": "web"}}, "topologyKey": "example.com/rack"});
    let apart = json!({"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}});
    ns.pod("alone", &Shape::new().spec(apart).on(&others[11]));
    let room: String = room(&node);
    assert!(
        room.starts_with("proven impossible: ") && room.contains("12 pod anti-affinity"),
        "{room}"
    );
}

#[test]
fn many_unknown_nodes_need_no_request_each() {
    let cluster: &Cluster = Cluster::shared();
    let names: Vec<String> = (0..10_000).map(|i| format!("unknown-{i}")).collect();
    let mark = cluster.audit().mark();
    let ran = kit::evacuate(cluster, &names.iter().map(String::as_str).collect::<Vec<&str>>()).expect(1);
    assert_eq!(ran.stderr.matches("not found").count(), 5, "{}", ran.stderr);
    let requests = cluster.audit().since(mark, "kubectl-evacuate");
    assert_eq!(
        requests.iter().filter(|one| one.name.starts_with("unknown-")).count(),
        1
    );
}

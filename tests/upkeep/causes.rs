//! One fault is one problem.

use std::time::Duration;

use serde_json::Value;
use testsupport::{Cluster, DEFAULT_TIMEOUT, ETCD, Etcd, Options, Ran, Shape, Stacked, wait_for};

use crate::kit::{ids, last_line, status, upkeep, wait_finding};

fn impatient() -> Cluster {
    Cluster::start(Options {
        node_monitor_grace: Duration::from_secs(12),
        node_lease: Duration::from_secs(12),
        ..Options::default()
    })
}

#[test]
fn a_dead_node_explains_its_pods() {
    let cluster = impatient();
    let ns = cluster.namespace("shop");
    let [dead, _] = ns.nodes(["a", "b"]);
    ns.deployment("web", 1, &Shape::new().only(&dead));
    ns.wait_pods_ready(1);
    cluster.kill_node(&dead);
    let seen: Value = wait_finding(&cluster, "pods-on-broken-node<node-silent");
    assert_eq!(ids(&seen).len(), 2, "{seen:#}");
    assert_eq!(
        [status(&seen, "nodes"), status(&seen, "workloads")],
        ["failed", "affected"]
    );

    let ran: Ran = upkeep(&cluster, "--context=testbed").expect(1);
    ran.says("has 1 problem")
        .says("node shop-a: the kubelet has stopped reporting");
    assert_eq!(last_line(&ran), "kubectl upkeep --context=testbed --sudo");
}

#[test]
fn stuck_deletions_lead_to_finalize_unless_a_node_explains_them() {
    let cluster = impatient();
    let ns = cluster.namespace("shop");
    let [dead, _] = ns.nodes(["a", "b"]);
    ns.pod("held", &Shape::new().only(&dead).grace(1));
    ns.wait_pods_ready(1);
    cluster.kill_node(&dead);
    cluster.delete("v1/Namespace", "", ns.name());
    cluster.strand_namespace();
    assert!(!ids(&upkeep(&cluster, "-o json").json()).contains(&"terminating".to_owned()));

    wait_finding(&cluster, "terminating");
    let seen: Value = wait_finding(&cluster, "terminating<node-silent");
    assert_eq!(ids(&seen), ["node-silent", "terminating", "terminating<node-silent"]);
    let line: &str = seen["findings"][1]["hints"][0]["command"].as_str().unwrap();
    assert_eq!(line, "kubectl finalize namespace/legacy");
    cluster
        .paste(&format!("{line} --dry-run=client"))
        .says("shop.example.com/cleanup");
}

#[test]
fn a_failed_member_of_etcd_is_one_problem() {
    let stacked = Stacked::over(Etcd::start(&[ETCD; 3]));
    stacked.etcd.wait_healthy();
    upkeep(&stacked.cluster, "").says("3 of 3 members are healthy; 1 may fail");
    stacked.etcd.member(3).server.kill();
    stacked.etcd.wait_leader();
    let ran: Ran = wait_for("the risk", DEFAULT_TIMEOUT, || {
        Some(upkeep(&stacked.cluster, "")).filter(|ran| ran.code == Some(1))
    });
    ran.says("has 1 problem")
        .says("2 of 3 members are healthy; none may fail");
    assert_eq!(last_line(&ran), "kubectl upkeep --sudo");
}

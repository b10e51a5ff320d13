#![allow(clippy::unwrap_used)]

use std::collections::BTreeMap;

use serde_json::json;
use upkeep::{finding::Severity, report::Seen};

use super::*;
use crate::{
    facts::Meta,
    rules::testkit::{facts, names, node, told, unseen},
};

#[test]
fn what_a_node_says_about_its_owners() {
    let taint = |key: &str| json!({"spec": {"taints": [{"key": key, "effect": "NoSchedule"}]}});
    let owner = |kind: &str| json!({"metadata": {"ownerReferences": [{"apiVersion": "x/v1", "kind": kind, "name": "m-1", "uid": "u"}]}});
    let ready = |status: &str| json!({"status": {"conditions": [{"type": "Ready", "status": status}]}});
    let table = [
        (json!({}), None),
        (
            json!({"metadata": {"deletionTimestamp": "2027-01-01T00:00:00Z"}}),
            Some(("node-deleting", "deletion of 1 node has already started")),
        ),
        (
            ready("False"),
            Some(("node-not-ready", "the kubelet reports 1 node as not Ready")),
        ),
        (
            taint("ToBeDeletedByClusterAutoscaler"),
            Some((
                "autoscaler-removing",
                "the cluster autoscaler is removing 1 node (taint ToBeDeletedByClusterAutoscaler)",
            )),
        ),
        (taint("DeletionCandidateOfClusterAutoscaler"), None),
        (
            taint("karpenter.sh/disrupted"),
            Some((
                "karpenter-removing",
                "Karpenter is replacing 1 node (taint karpenter.sh/disrupted)",
            )),
        ),
        (
            json!({"metadata": {"annotations": {"cluster.x-k8s.io/machine": "md-7"}}}),
            Some(("managed-by-cluster-api", "Cluster API manages 1 node (machine md-7)")),
        ),
        (
            owner("Machine"),
            Some(("managed-by-cluster-api", "Cluster API manages 1 node (machine m-1)")),
        ),
        (
            json!({"metadata": {"labels": {"karpenter.sh/nodepool": "spot"}}}),
            Some(("managed-by-karpenter", "Karpenter manages 1 node (node pool spot)")),
        ),
        (
            owner("NodeClaim"),
            Some(("managed-by-karpenter", "Karpenter manages 1 node (node claim m-1)")),
        ),
        (owner("Other"), None),
        (
            json!({"metadata": {"annotations": {"weave.works/kured-reboot-in-progress": "x"}}}),
            Some(("kured-reboot", "kured is about to reboot 1 node")),
        ),
    ];
    for (patch, expected) in table {
        let text = patch.to_string();
        let facts = facts(1, vec![node("t", patch), node("a", json!({}))], vec![]);
        let found = other_managers(&facts);
        assert_eq!(told(&found), expected.into_iter().collect::<Vec<_>>(), "{text}");
        assert!(
            found
                .iter()
                .all(|f| f.severity == Severity::Warning && !f.hints.is_empty())
        );
    }
}

#[test]
fn only_the_nodes_of_the_run_count_and_are_put_together() {
    let spot = json!({"metadata": {"labels": {"karpenter.sh/nodepool": "spot"}}});
    let nodes = vec![
        node("t", spot.clone()),
        node("u", spot.clone()),
        node("a", spot.clone()),
    ];
    let found = other_managers(&facts(2, nodes, vec![]));
    assert_eq!(
        told(&found),
        [("managed-by-karpenter", "Karpenter manages 2 nodes (node pool spot)")]
    );
    assert_eq!(names(&found[0]), ["t", "u"]);
    assert_eq!(
        other_managers(&facts(1, vec![node("t", json!({})), node("a", spot)], vec![])),
        []
    );
}

#[test]
fn locks_of_kured() {
    let now = 1_800_000_000;
    let table = [
        (r#"{"nodeID":"t","created":"2020-01-01T00:00:00Z","TTL":0}"#, true),
        (r#"{"nodeID":"other","TTL":0}"#, false),
        (
            r#"{"nodeID":"t","created":"2020-01-01T00:00:00Z","TTL":3600000000000}"#,
            false,
        ),
        (
            r#"{"nodeID":"t","created":"2027-01-15T07:59:00Z","TTL":3600000000000}"#,
            true,
        ),
        (
            r#"{"maxOwners":2,"locks":[{"nodeID":"a","TTL":0},{"nodeID":"t","TTL":0}]}"#,
            true,
        ),
        (r#"{"maxOwners":2,"locks":[{"nodeID":"a","TTL":0}]}"#, false),
        ("garbage", false),
    ];
    for (lock, expected) in table {
        assert_eq!(kured_holds(lock, "t", now), expected, "{lock}");
        let mut facts = facts(1, vec![node("t", json!({}))], vec![]);
        assert_eq!(facts.now.as_second(), now);
        facts.daemon_sets = Seen::Known(vec![Meta {
            uid: "k".into(),
            namespace: "kube-system".into(),
            name: "kured".into(),
            annotations: BTreeMap::from([(KURED_LOCK.into(), lock.into())]),
        }]);
        let told_of = [(
            "kured-lock",
            "kured has locked 1 node for a reboot (daemonset kube-system/kured)",
        )];
        assert_eq!(
            told(&other_managers(&facts)),
            if expected { &told_of[..] } else { &[] },
            "{lock}"
        );
        facts.daemon_sets = unseen();
        assert_eq!(other_managers(&facts), []);
    }
}

#[test]
fn operators_at_work() {
    let mut facts = facts(1, vec![node("t", json!({})), node("a", json!({}))], vec![]);
    facts.maintenances = BTreeMap::from([("a".into(), "m-a".into())]);
    facts.leases = BTreeMap::from([("a".into(), "x".into())]);
    assert_eq!(other_managers(&facts), []);
    facts.maintenances.insert("t".into(), "m-t".into());
    facts.leases.insert("t".into(), "self-node-remediation".into());
    assert_eq!(
        told(&other_managers(&facts)),
        [
            (
                "node-maintenance",
                "the node maintenance operator is maintaining 1 node (nodemaintenance m-t)"
            ),
            (
                "remediation-lease",
                "a remediation or maintenance lease holds 1 node (holder self-node-remediation)"
            ),
        ]
    );
}

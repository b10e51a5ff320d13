#![allow(clippy::unwrap_used)]

use std::collections::BTreeMap;

use serde_json::{Value, json};
use upkeep::report::Seen;

use super::*;
use crate::{
    facts::{Volume, Volumes},
    rules::testkit::{facts, merge, node, on_targets, pod, told},
};

/// Findings for these pods; nodes `t` and `u` are to be emptied.
fn ask(pods: Vec<Pod>) -> Vec<Finding> {
    let facts = facts(
        2,
        vec![node("t", json!({})), node("u", json!({})), node("a", json!({}))],
        pods,
    );
    critical(&facts, &on_targets(&facts), &BTreeSet::new())
}

fn one(patch: Value) -> Vec<Finding> {
    // A second Ready replica elsewhere keeps the replica rules quiet.
    ask(vec![pod("p", "t", "web", patch), pod("x", "a", "web", json!({}))])
}

fn unready() -> Value {
    json!({"status": {"conditions": []}})
}

#[test]
fn cluster_dns() {
    let labels = |key: &str, value: &str| json!({"metadata": {"labels": {key: value}}});
    let dns = |name: &str, node: &str| pod(name, node, "coredns", labels("k8s-app", "kube-dns"));
    let last = [("dns-down", "this run evicts the last Ready replica of cluster DNS")];
    assert_eq!(told(&ask(vec![dns("p", "t")])), last);
    assert_eq!(
        told(&ask(vec![dns("p", "t"), dns("q", "u")])),
        [("dns-down", "this run evicts all 2 Ready replicas of cluster DNS")]
    );
    assert_eq!(told(&ask(vec![dns("p", "t"), dns("q", "a")])), []);
    let mut sick = labels("k8s-app", "kube-dns");
    merge(&mut sick, unready());
    assert_eq!(told(&ask(vec![dns("p", "t"), pod("q", "a", "coredns", sick)])), last);
    assert_eq!(
        told(&ask(vec![pod(
            "p",
            "t",
            "dns",
            labels("app.kubernetes.io/name", "coredns")
        )])),
        last
    );
    assert_eq!(ask(vec![dns("p", "t")])[0].severity, Severity::Warning);
}

#[test]
fn finalizers_hold_pods() {
    let with = |list: Value| json!({"metadata": {"finalizers": list}});
    assert_eq!(
        told(&one(with(json!(["x.io/a"])))),
        [("pod-finalizers", "1 pod has finalizer x.io/a (owner unknown)")]
    );
    assert_eq!(told(&one(with(json!(["batch.kubernetes.io/job-tracking"])))), []);
    let mut done = with(json!(["x.io/a"]));
    merge(&mut done, json!({"status": {"phase": "Succeeded"}}));
    assert_eq!(
        told(&one(done)),
        [("pod-finalizers", "1 pod has finalizer x.io/a (owner unknown)")]
    );
    let pods = vec![
        pod("p", "t", "web", with(json!(["x.io/b", "x.io/a"]))),
        pod("q", "t", "web", with(json!(["x.io/a"]))),
        pod("x", "a", "web", json!({})),
    ];
    assert_eq!(
        told(&ask(pods)),
        [(
            "pod-finalizers",
            "2 pods have finalizers x.io/a (owner unknown), x.io/b (owner unknown)"
        )]
    );
}

#[test]
fn pods_that_come_back() {
    let tolerant = json!({"spec": {"tolerations": [{"operator": "Exists"}]}});
    assert_eq!(
        told(&one(tolerant.clone())),
        [(
            "cordon-tolerated",
            "1 pod tolerates the cordon and may return to the node"
        )]
    );
    assert_eq!(
        told(&one(
            json!({"spec": {"tolerations": [{"key": "x", "operator": "Exists"}]}})
        )),
        []
    );
    assert_eq!(told(&ask(vec![pod("p", "t", "", tolerant.clone())])), []);
    let mut orphaned = facts(
        1,
        vec![node("t", json!({}))],
        vec![pod("p", "t", "web", tolerant), pod("x", "a", "web", json!({}))],
    );
    orphaned
        .controllers
        .insert("ReplicaSet", Seen::Known(["other".to_owned()].into()));
    assert_eq!(told(&critical(&orphaned, &on_targets(&orphaned), &BTreeSet::new())), []);
}

#[test]
fn data_that_stay() {
    let host = json!({"spec": {"volumes": [{"name": "v", "hostPath": {"path": "/data"}}]}});
    assert_eq!(
        told(&one(host)),
        [("host-path", "1 pod uses hostPath volumes, whose data stays on the node")]
    );
    assert_eq!(
        told(&one(json!({"spec": {"volumes": [{"name": "v", "emptyDir": {}}]}}))),
        []
    );
    for local in [true, false] {
        let claimed = json!({"spec": {"volumes": [{"name": "v", "persistentVolumeClaim": {"claimName": "c"}}]}});
        let pods = vec![pod("p", "t", "web", claimed), pod("x", "a", "web", json!({}))];
        let mut facts = facts(1, vec![node("t", json!({}))], pods);
        let volume = Volume {
            is_shared: false,
            driver: None,
            name: "v".into(),
            node_affinity: None,
            labels: BTreeMap::new(),
            local,
        };
        facts.volumes = Seen::Known(Volumes {
            claims: BTreeMap::from([(("default".into(), "c".into()), "v".into())]),
            volumes: BTreeMap::from([("v".into(), volume)]),
        });
        let expected: &[_] = if local {
            &[("local-volume", "1 pod has data on local volumes of the node")]
        } else {
            &[]
        };
        assert_eq!(told(&critical(&facts, &on_targets(&facts), &BTreeSet::new())), expected);
    }
}

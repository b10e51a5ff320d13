use serde_json::json;

use super::*;
use crate::rules::testkit::{pod, unseen};

#[test]
fn what_nobody_starts_again_is_irreplaceable() {
    let rules = Rules {
        chosen: None,
        allowed: Allowed::default(),
        daemon_sets: Seen::Known(BTreeSet::from(["agent".to_owned()])),
        gone: BTreeSet::from(["lost".to_owned()]),
        losses: Losses::default(),
    };
    let owned = |kind: &str, owner: &str| {
        let mut pod = pod("p", "n", owner, json!({}));
        pod.owner.iter_mut().for_each(|o| o.kind = kind.into());
        pod
    };
    let table = [
        (pod("p", "n", "", json!({})), true),
        (owned("ReplicaSet", "web"), false),
        (owned("ReplicaSet", "lost"), true),
        (owned("DaemonSet", "agent"), false),
        (owned("DaemonSet", "other"), true),
        (pod("p", "n", "", json!({"status": {"phase": "Succeeded"}})), false),
    ];
    for (pod, expected) in &table {
        assert_eq!(rules.is_irreplaceable(pod), *expected, "{:?}", pod.owner);
    }
    // What could not be seen is not taken for gone.
    let blind = Rules {
        daemon_sets: unseen(),
        ..rules
    };
    assert!(!blind.is_irreplaceable(&table[4].0));
}

#[test]
fn the_caller_decides_about_daemon_sets_but_not_about_data() {
    let filter: PodFilter = |pod| match pod.host_network {
        true => PodChoice::Leave {
            id: "host-network",
            why: "ignoring Pods on the host network",
        },
        false => PodChoice::Evict,
    };
    let rules = Rules {
        chosen: None,
        allowed: Allowed {
            filter: Some(filter),
            ..Allowed::default()
        },
        daemon_sets: Seen::Known(BTreeSet::from(["agent".to_owned()])),
        gone: BTreeSet::new(),
        losses: Losses::default(),
    };
    let of_daemon_set = |owner: &str, spec: serde_json::Value| {
        let mut pod = pod("p", "n", owner, json!({ "spec": spec }));
        pod.owner.iter_mut().for_each(|o| o.kind = "DaemonSet".into());
        pod
    };
    let table = [
        (
            of_daemon_set("agent", json!({"hostNetwork": true})),
            false,
            "host-network",
        ),
        (of_daemon_set("agent", json!({})), true, ""),
        (of_daemon_set("other", json!({})), true, "daemonset-missing"),
        (
            of_daemon_set("agent", json!({"volumes": [{"name": "v", "emptyDir": {}}]})),
            true,
            "local-data",
        ),
    ];
    for (pod, goes, id) in &table {
        let verdict = judge(pod, &rules, Timestamp::UNIX_EPOCH);
        let ids: Vec<&str> = verdict.reasons.iter().map(|reason| reason.id).collect();
        assert_eq!((verdict.goes, ids.concat().as_str()), (*goes, *id), "{pod:?}");
    }
}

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

//! Checks whether a run of this user made the changes that the annotations of a node claim.
//!
//! A node can write its own annotations, and so could end a quarantine. So `--uncordon` asks about nodes that no run of
//! this user is known to have changed, if it restores several at once. A user who names a single node has confirmed to
//! undo its cordon, but not its out-of-service taint.

use k8s_openapi::{api::core::v1 as core, jiff::SignedDuration};
use kube::ResourceExt as _;

use crate::{
    drive::{
        runs::{NodeChange, Runs},
        undo::{Back, Cordon, EXCLUDED, TAINT},
    },
    facts::{CORDONED, OUT_OF_SERVICE, UNSCHEDULABLE_TAINT},
};

/// How long after the cordon the control plane may taint the node, including differences between clocks.
const LATE: SignedDuration = SignedDuration::from_secs(60);

/// The changes that would be undone although no run of this user is known to have made them, if any. `alone`: the user
/// has named only this node.
pub fn unproven(node: &core::Node, back: &Back, runs: &Runs, alone: bool) -> Option<String> {
    let uid = node.metadata.uid.as_deref().unwrap_or_default();
    let by = |key: &str| node.annotations().get(key).map(String::as_str).unwrap_or_default();
    let did = |key: &str, act: NodeChange| runs.did(by(key), uid, act);
    // Another user may have uncordoned and cordoned the node: the annotation of the first cordon stays.
    let taints = node.spec.iter().flat_map(|s| s.taints.iter().flatten());
    let cordoned = taints
        .filter(|taint| taint.key == UNSCHEDULABLE_TAINT)
        .filter_map(|taint| Some(taint.time_added.as_ref()?.0))
        .max();
    let known = |key: &str, act: NodeChange| match (did(key, act), act, cordoned) {
        (Some(at), NodeChange::Cordon, Some(cordoned)) => cordoned.duration_since(at) <= LATE,
        (at, ..) => at.is_some(),
    };
    let doubts = [
        (
            !alone && back.cordon == Cordon::Ours && !known(CORDONED, NodeChange::Cordon),
            format!("its cordon (of run {})", by(CORDONED)),
        ),
        (
            back.removed.contains(&TAINT) && !known(OUT_OF_SERVICE, NodeChange::OutOfService),
            format!("its taint out-of-service (of run {})", by(OUT_OF_SERVICE)),
        ),
        (
            !alone && back.removed.contains(&EXCLUDED) && !runs.did_any(uid, NodeChange::ExcludeLb),
            "its label exclude-from-external-load-balancers".to_owned(),
        ),
    ];
    let doubts = doubts.into_iter().filter_map(|(doubt, text)| doubt.then_some(text));
    let doubts: Vec<String> = doubts.collect();
    (!doubts.is_empty()).then(|| {
        format!(
            "annotations say that an evacuation has set {}, but this machine has no record that you did this",
            doubts.join(" and ")
        )
    })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::drive::undo::back;

    #[test]
    fn r47_what_a_node_says_of_itself_is_no_proof() {
        let node: core::Node = serde_json::from_value(json!({
            "metadata": {"name": "n", "uid": "u1", "annotations": {CORDONED: "3f", OUT_OF_SERVICE: "3f"}},
            "spec": {"unschedulable": true, "taints": [
                {"key": "node.kubernetes.io/out-of-service", "value": "nodeshutdown", "effect": "NoExecute"},
            ]},
        }))
        .unwrap();
        let doubt = |lines: &str| unproven(&node, &back(&node), &Runs::read(lines), false);
        let line = |node: &str, run: &str, did: &str| {
            format!("{{\"run\":\"{run}\",\"node\":\"{node}\",\"did\":\"{did}\",\"at\":\"2026-01-01T00:00:00Z\"}}\n")
        };
        let both = doubt("").unwrap();
        assert!(both.contains("cordon (of run 3f) and its taint"), "{both}");
        // Another node's, another run's, or only one of the two.
        for lines in [
            line("u2", "3f", "cordon"),
            line("u1", "4f", "cordon"),
            line("u1", "3f", "cordon"),
        ] {
            assert!(doubt(&lines).unwrap().contains("taint"), "{lines}");
        }
        assert!(!doubt(&line("u1", "3f", "cordon")).unwrap().contains("its cordon"));
        let all = line("u1", "3f", "cordon") + &line("u1", "3f", "out-of-service");
        assert_eq!(doubt(&all), None);
        // A cordon that was set long after that is another one.
        let mut again = node.clone();
        let taint = json!({"key": UNSCHEDULABLE_TAINT, "effect": "NoSchedule", "timeAdded": "2026-01-02T00:00:00Z"});
        again
            .spec
            .as_mut()
            .unwrap()
            .taints
            .as_mut()
            .unwrap()
            .push(serde_json::from_value(taint).unwrap());
        let doubt = unproven(&again, &back(&again), &Runs::read(&all), false).unwrap();
        assert!(
            doubt.contains("its cordon (of run 3f)") && !doubt.contains("taint"),
            "{doubt}"
        );
        let untouched = core::Node::default();
        assert_eq!(unproven(&untouched, &back(&untouched), &Runs::default(), false), None);
        // A single named node is asked about only for its taint.
        let alone = |runs: &Runs| unproven(&node, &back(&node), runs, true);
        let taint = alone(&Runs::default()).unwrap();
        assert!(
            taint.contains("set its taint out-of-service (of run 3f), but"),
            "{taint}"
        );
        assert_eq!(alone(&Runs::read(&line("u1", "3f", "out-of-service"))), None);
    }
}

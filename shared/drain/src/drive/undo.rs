//! Finds out from the node itself what an evacuation did to it, and builds the patches that undo it.

use k8s_openapi::api::core::v1 as core;
use kube::ResourceExt;
use serde_json::{Map, Value, json};
use upkeep::lock::{LOCK, is_run_id};

use super::{fence::without_taint, publish::without_conditions};
use crate::facts::{
    CORDONED, OUT_OF_SERVICE, UNSCHEDULABLE_TAINT,
    evacuation::{CONDITIONS, EVACUATION, EXCLUDE_LB, Evacuation},
};

/// Who cordoned the node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cordon {
    /// An evacuation: the cordon is undone.
    Ours,
    /// Others: the cordon stays.
    Theirs,
    /// The node is not cordoned.
    None,
}

#[derive(Debug)]
pub struct Back {
    /// Who cordoned the node.
    pub cordon: Cordon,
    /// Whether an annotation says that an evacuation cordoned it, now or earlier.
    pub was_ours: bool,
    /// Descriptions of what else is removed.
    pub removed: Vec<&'static str>,
    /// Whether the out-of-service taint of others stays, which evicts every pod.
    pub tainted: bool,
    /// Whether the label of others stays, which excludes the node from load balancers.
    pub labelled: bool,
    /// The patch of `status`.
    pub conditions: Option<Value>,
    /// The patch of everything else, with UID and resourceVersion as preconditions.
    pub patch: Option<Value>,
}

/// Describes the taint of an evacuation for a powered-off node.
pub const TAINT: &str = "taint node.kubernetes.io/out-of-service";
/// Describes the label [`EXCLUDE_LB`].
pub const EXCLUDED: &str = "label node.kubernetes.io/exclude-from-external-load-balancers";

pub fn is_cordoned(node: &core::Node) -> bool {
    node.spec.as_ref().and_then(|s| s.unschedulable) == Some(true)
}

/// `kubectl uncordon` leaves our annotation on the node. An evacuation writes it together with its cordon, so a cordon
/// with another field manager is a later one. Forged `managedFields` can only keep a node cordoned.
pub fn is_cordoned_again(node: &core::Node) -> bool {
    let fields = node
        .managed_fields()
        .iter()
        .filter_map(|entry| Some(&entry.fields_v1.as_ref()?.0));
    let mut cordons = fields
        .filter(|fields| !fields["f:spec"]["f:unschedulable"].is_null())
        .peekable();
    let annotation = format!("f:{CORDONED}");
    cordons.peek().is_some() && cordons.all(|fields| fields["f:metadata"]["f:annotations"][&annotation].is_null())
}

/// Builds the patches from the annotations of the node, which record everything that an evacuation did.
pub fn back(node: &core::Node) -> Back {
    let evacuation = Evacuation::of(node);
    let has = |key: &str| node.annotations().contains_key(key);
    let by_run = |key: &str| node.annotations().get(key).is_some_and(|run| is_run_id(run));
    let cordon = match (is_cordoned(node), by_run(CORDONED) && !is_cordoned_again(node)) {
        (true, true) => Cordon::Ours,
        (true, false) => Cordon::Theirs,
        (false, _) => Cordon::None,
    };
    // Another program that uses this annotation still has to remove its own taint.
    let annotations: Map<String, Value> = [LOCK, CORDONED, EVACUATION, OUT_OF_SERVICE]
        .into_iter()
        .filter(|key| has(key) && (*key != OUT_OF_SERVICE || by_run(key)))
        .map(|key| (key.to_owned(), Value::Null))
        .collect();
    let labelled = evacuation.as_ref().is_some_and(|e| e.excluded_lb) && node.labels().contains_key(EXCLUDE_LB);
    // On a schedulable node these conditions are outdated, even if others removed the cordon and annotations. But a drain
    // that is in progress may belong to others.
    let mut told = node.status.iter().flat_map(|s| s.conditions.iter().flatten());
    let draining = told.any(|c| c.type_ == CONDITIONS[0] && c.status == "True");
    let over = cordon == Cordon::None && !draining;
    let conditions = (evacuation.is_some() || over)
        .then(|| without_conditions(node))
        .flatten();
    let fenced = by_run(OUT_OF_SERVICE);
    let taints = node.spec.iter().flat_map(|s| s.taints.iter().flatten());
    let tainted = without_taint(node).len() < taints.count();
    let removed = [
        labelled.then_some(EXCLUDED),
        (fenced && tainted).then_some(TAINT),
        conditions.is_some().then_some("conditions DrainInProgress, Drained"),
    ];
    let changes = labelled || !annotations.is_empty();
    let patch = changes.then(|| {
        let mut patch = json!({"metadata": {
            "uid": node.metadata.uid,
            "resourceVersion": node.metadata.resource_version,
            "annotations": annotations,
        }});
        if labelled {
            patch["metadata"]["labels"] = json!({ EXCLUDE_LB: null });
        }
        let mut spec = json!({});
        if cordon == Cordon::Ours {
            spec["unschedulable"] = json!(false);
        }
        if fenced {
            spec["taints"] = json!(without_taint(node));
        }
        if spec != json!({}) {
            patch["spec"] = spec;
        }
        patch
    });
    Back {
        cordon,
        was_ours: by_run(CORDONED),
        removed: removed.into_iter().flatten().collect(),
        tainted: tainted && !fenced,
        labelled: node.labels().contains_key(EXCLUDE_LB) && !labelled,
        conditions,
        patch,
    }
}

/// The raw node without the changes of an evacuation.
pub fn undone(node: &core::Node, raw: &Value) -> Value {
    let Back { cordon, patch, .. } = back(node);
    let mut whole = raw.clone();
    if let Some(patch) = patch {
        json_patch::merge(&mut whole, &patch);
    }
    // The node controller sets this taint on cordoned nodes, and removes it itself.
    let taints = whole.pointer_mut("/spec/taints").and_then(Value::as_array_mut);
    if let Some(taints) = taints.filter(|_| cordon == Cordon::Ours) {
        taints.retain(|taint| taint["key"] != UNSCHEDULABLE_TAINT);
    }
    whole
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn node(value: Value) -> core::Node {
        serde_json::from_value(value).unwrap()
    }

    #[test]
    fn only_what_an_evacuation_did_is_undone() {
        let evacuation = |excluded: bool| {
            // With the fields of version 0.1.0.
            json!({"run": "r", "user": "u", "host": "h", "since": "2026-01-01T00:00:00Z", "excludedLb": excluded})
                .to_string()
        };
        let whole = node(json!({
            "metadata": {"name": "n", "uid": "u1", "resourceVersion": "7", "labels": {EXCLUDE_LB: "", "a": "b"},
                "annotations": {CORDONED: "r", EVACUATION: evacuation(true), "other": "x"}},
            "spec": {"unschedulable": true},
            "status": {"conditions": [{"type": "Ready", "status": "True"}, {"type": "Drained", "status": "True"}]},
        }));
        let undone = back(&whole);
        assert_eq!(undone.cordon, Cordon::Ours);
        let patch = undone.patch.unwrap();
        assert_eq!(patch["metadata"]["resourceVersion"], "7");
        assert_eq!(
            patch["metadata"]["annotations"],
            json!({CORDONED: null, EVACUATION: null})
        );
        assert_eq!(patch["metadata"]["labels"], json!({EXCLUDE_LB: null}));
        assert_eq!(patch["spec"], json!({"unschedulable": false}));
        let conditions = undone.conditions.unwrap();
        assert_eq!(
            conditions["status"]["conditions"],
            json!([{"type": "Drained", "$patch": "delete"}])
        );

        // With the taint of a machine that was off goes the annotation; other taints stay.
        let fenced = node(json!({
            "metadata": {"name": "n", "uid": "u1", "annotations": {OUT_OF_SERVICE: "r"}},
            "spec": {"taints": [
                {"key": "node.kubernetes.io/unreachable", "effect": "NoExecute"},
                {"key": "node.kubernetes.io/out-of-service", "value": "nodeshutdown", "effect": "NoExecute"},
            ]},
        }));
        let patch = back(&fenced).patch.unwrap();
        assert_eq!(patch["metadata"]["annotations"], json!({ OUT_OF_SERVICE: null }));
        assert_eq!(
            patch["spec"],
            json!({"taints": [{"key": "node.kubernetes.io/unreachable", "effect": "NoExecute"}]})
        );

        // kubectl finalize takes its taint back by its own annotation.
        let theirs = node(json!({
            "metadata": {"name": "n", "uid": "u1", "annotations": {OUT_OF_SERVICE: "finalize namespaces/x", CORDONED: "r"}},
            "spec": {"unschedulable": true,
                "taints": [{"key": "node.kubernetes.io/out-of-service", "value": "nodeshutdown", "effect": "NoExecute"}]},
        }));
        let undone = back(&theirs);
        let patch = undone.patch.unwrap();
        assert_eq!(patch["metadata"]["annotations"], json!({ CORDONED: null }));
        assert!(undone.tainted && patch["spec"]["taints"].is_null(), "{patch}");

        // The cordon, label and conditions of another user or controller stay.
        let foreign = node(json!({
            "metadata": {"name": "n", "uid": "u1", "labels": {EXCLUDE_LB: ""}, "annotations": {EVACUATION: evacuation(false)}},
            "spec": {"unschedulable": true},
        }));
        let undone = back(&foreign);
        assert_eq!(undone.cordon, Cordon::Theirs);
        let forged = node(json!({"metadata": {"annotations": {CORDONED: "a run\n"}}, "spec": {"unschedulable": true}}));
        assert_eq!(back(&forged).cordon, Cordon::Theirs, "no run has such a name");
        let patch = undone.patch.unwrap();
        assert!(
            patch.get("spec").is_none() && patch["metadata"].get("labels").is_none(),
            "{patch}"
        );
        let untouched = node(json!({
            "metadata": {"name": "n", "labels": {EXCLUDE_LB: ""}},
            "status": {"conditions": [{"type": "DrainInProgress", "status": "True"}]},
        }));
        let undone = back(&untouched);
        assert!(undone.patch.is_none() && undone.conditions.is_none() && undone.cordon == Cordon::None);
        // Cordoned without annotations, emptied, and uncordoned by kubectl.
        let emptied = node(json!({
            "metadata": {"name": "n"},
            "status": {"conditions": [
                {"type": "DrainInProgress", "status": "False"}, {"type": "Drained", "status": "True"}]},
        }));
        let undone = back(&emptied);
        assert!(undone.patch.is_none() && undone.conditions.is_some());
    }
}

//! Converts an object to a manifest that `kubectl apply` restores.

use std::collections::BTreeMap;

use serde_json::{Value, value::RawValue};

/// Fields that the server sets, and fields that would block the restored object: finalizers, and owners that may no
/// longer exist.
const SERVER: [&str; 9] = [
    "uid",
    "resourceVersion",
    "generation",
    "creationTimestamp",
    "deletionTimestamp",
    "deletionGracePeriodSeconds",
    "managedFields",
    "finalizers",
    "ownerReferences",
];

/// Fields of a pod that must not be restored: the node, which may be drained or deleted; values that the server derives
/// from the classes of the pod; containers that were added to the running pod.
const POD: [&str; 5] = [
    "nodeName",
    "priority",
    "preemptionPolicy",
    "overhead",
    "ephemeralContainers",
];

/// The pod addresses of a node: a re-created node gets new ones.
const NODE: [&str; 2] = ["podCIDR", "podCIDRs"];

/// Labels that bind pods to their Job by its UID: a re-created Job gets new ones.
const JOB: [&str; 4] = [
    "controller-uid",
    "job-name",
    "batch.kubernetes.io/controller-uid",
    "batch.kubernetes.io/job-name",
];

/// Like [`restorable`], for an object that is nested too deeply to parse. The result is JSON, which is valid YAML.
pub(crate) fn restorable_text(text: &str) -> serde_json::Result<String> {
    let mut whole: BTreeMap<String, &RawValue> = serde_json::from_str(text)?;
    whole.remove("status");
    let mut meta: BTreeMap<String, &RawValue> = match whole.get("metadata") {
        Some(meta) => serde_json::from_str(meta.get())?,
        None => BTreeMap::new(),
    };
    meta.retain(|field, _| !SERVER.contains(&field.as_str()));
    let meta = serde_json::value::to_raw_value(&meta)?;
    whole.insert("metadata".to_owned(), &meta);
    serde_json::to_string(&whole)
}

/// The object without fields that only the server sets, and without finalizers and owners.
pub fn restorable(object: &Value) -> Value {
    let mut object = object.clone();
    remove(&mut object, "", &["status"]);
    remove(&mut object, "/metadata", &SERVER);
    match (object["apiVersion"].as_str(), object["kind"].as_str()) {
        (Some("v1"), Some("Pod")) => {
            remove(&mut object, "/spec", &POD);
            unpin(&mut object);
        }
        (Some("v1"), Some("Node")) => remove(&mut object, "/spec", &NODE),
        // A Job selects its pods by its own UID, unless the user wrote the selector.
        (Some("batch/v1"), Some("Job")) if object["spec"]["manualSelector"] != true => {
            remove(&mut object, "/spec", &["selector"]);
            remove(&mut object, "/metadata/labels", &JOB);
            remove(&mut object, "/spec/template/metadata/labels", &JOB);
        }
        _ => {}
    }
    object
}

/// Removes fields of the object at this JSON pointer.
fn remove(object: &mut Value, at: &str, fields: &[&str]) {
    if let Some(object) = object.pointer_mut(at).and_then(Value::as_object_mut) {
        object.retain(|field, _| !fields.contains(&field.as_str()));
    }
}

/// A DaemonSet binds each pod to its node with a node affinity.
fn unpin(pod: &mut Value) {
    const AFFINITY: &str = "/spec/affinity/nodeAffinity";
    const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
    let terms = pod.pointer_mut(&format!("{AFFINITY}/{REQUIRED}/nodeSelectorTerms"));
    let Some(terms) = terms.and_then(Value::as_array_mut) else {
        return;
    };
    for term in terms.iter_mut().filter_map(Value::as_object_mut) {
        term.remove("matchFields");
    }
    // An empty term matches no node.
    terms.retain(|term| term.as_object().is_some_and(|term| !term.is_empty()));
    if terms.is_empty() {
        remove(pod, AFFINITY, &[REQUIRED]);
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn what_the_server_writes_is_left_out() {
        let object = json!({"kind": "ConfigMap", "metadata": {"name": "a", "uid": "u", "finalizers": ["x"], "labels": {"l": "1"}},
            "data": {"k": "on"}, "status": {"x": 1}});
        let expected =
            json!({"kind": "ConfigMap", "metadata": {"name": "a", "labels": {"l": "1"}}, "data": {"k": "on"}});
        assert_eq!(restorable(&object), expected);
    }

    #[test]
    fn a_pod_is_as_it_may_be_made() {
        let object = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}, "spec": {"nodeName": "n", "containers": [], "priority": 7,
            "preemptionPolicy": "Never", "overhead": {"cpu": "1"}, "ephemeralContainers": [{"name": "debugger"}]}});
        let expected =
            json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}, "spec": {"containers": []}});
        assert_eq!(restorable(&object), expected);
    }

    #[test]
    fn a_pod_of_a_daemon_set_is_bound_to_no_node() {
        let name = json!([{"key": "metadata.name", "operator": "In", "values": ["n"]}]);
        let zone = json!([{"key": "zone", "operator": "In", "values": ["a"]}]);
        let required = "requiredDuringSchedulingIgnoredDuringExecution";
        let pod = |terms: Value| {
            let affinity = json!({"nodeAffinity": {required: {"nodeSelectorTerms": terms}}});
            json!({"apiVersion": "v1", "kind": "Pod", "spec": {"affinity": affinity}})
        };
        let of = |pod: &Value| restorable(pod)["spec"]["affinity"]["nodeAffinity"].clone();
        assert_eq!(of(&pod(json!([{"matchFields": name}]))), json!({}));
        let both = pod(json!([{"matchFields": name, "matchExpressions": zone}]));
        assert_eq!(of(&both), of(&pod(json!([{"matchExpressions": zone}]))));
        assert_eq!(
            of(&both)[required]["nodeSelectorTerms"][0],
            json!({"matchExpressions": zone})
        );
    }

    #[test]
    fn a_job_gets_a_selector_of_its_own() {
        let job = |manual: bool| {
            json!({"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "j"}, "spec": {
                "manualSelector": manual,
                "selector": {"matchLabels": {"batch.kubernetes.io/controller-uid": "u"}},
                "template": {"metadata": {"labels": {"app": "j", "job-name": "j", "batch.kubernetes.io/controller-uid": "u"}}},
            }})
        };
        let restored = restorable(&job(false));
        assert_eq!(restored["spec"]["selector"], Value::Null);
        assert_eq!(restored["spec"]["template"]["metadata"]["labels"], json!({"app": "j"}));
        assert_eq!(restorable(&job(true)), job(true));
    }

    #[test]
    fn what_nests_too_deep_is_restorable_as_text() {
        let deep = format!("{}{}", "[".repeat(100_000), "]".repeat(100_000));
        let text = format!(
            r#"{{"kind":"Well","metadata":{{"name":"w","uid":"u","finalizers":["x"]}},"spec":{deep},"status":1}}"#
        );
        let wanted = format!(r#"{{"kind":"Well","metadata":{{"name":"w"}},"spec":{deep}}}"#);
        assert_eq!(restorable_text(&text).ok(), Some(wanted));
        assert!(restorable_text("[]").is_err());
    }

    #[test]
    fn a_node_has_no_addresses_for_pods_yet() {
        let node = json!({"apiVersion": "v1", "kind": "Node", "spec": {"podCIDR": "10.0.0.0/24", "podCIDRs": ["10.0.0.0/24"],
            "providerID": "x"}});
        assert_eq!(restorable(&node)["spec"], json!({"providerID": "x"}));
    }
}

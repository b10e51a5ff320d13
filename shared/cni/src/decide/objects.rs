//! In which order the objects of a removed CNI are deleted, and the JSON patches for what stays: nodes, and custom resources
//! whose finalizers nobody removes any more. Pure.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use crate::facts::{NodeResidue, Object};

/// The condition that keeps pods away from a node. Nothing else clears it after the CNI was removed.
const UNAVAILABLE: &str = "NetworkUnavailable";

/// Its reason while an agent runs, by the domain of the annotations of that CNI.
const RUNNING: [(&str, &str); 2] = [
    ("projectcalico.org/", "CalicoIsUp"),
    ("flannel.alpha.coreos.com/", "FlannelIsUp"),
];

/// The steps of the deletion, in their order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Step {
    /// Webhooks and admission policies: without their servers, they reject the other changes.
    Admission,
    /// Without its server, an APIService blocks the deletion of namespaces.
    Apis,
    /// Controllers can create other objects again.
    Workloads,
    /// Services, configuration, and everything else.
    Settings,
    /// With all custom resources.
    Definitions,
    /// Controllers need their permissions until they have ended.
    Access,
    /// The records of a Helm release show a second run its other objects.
    Records,
    /// Permissions that name their release show a second run its records.
    OwnedAccess,
}

impl Step {
    /// The step in which an object is deleted.
    pub fn of(object: &Object) -> Self {
        match (&*object.right.group, &*object.right.resource) {
            ("admissionregistration.k8s.io", _) => Self::Admission,
            ("apiregistration.k8s.io", _) => Self::Apis,
            ("apps" | "batch", _) => Self::Workloads,
            ("apiextensions.k8s.io", _) => Self::Definitions,
            ("", "secrets") if object.reference.name.starts_with("sh.helm.release.") => Self::Records,
            ("rbac.authorization.k8s.io", _) | ("", "serviceaccounts") if object.owner.is_some() => Self::OwnedAccess,
            ("rbac.authorization.k8s.io", _) | ("", "serviceaccounts") => Self::Access,
            _ => Self::Settings,
        }
    }
}

/// The objects of each step.
pub fn steps(objects: &[Object]) -> BTreeMap<Step, Vec<&Object>> {
    let mut steps: BTreeMap<Step, Vec<&Object>> = BTreeMap::new();
    for object in objects {
        steps.entry(Step::of(object)).or_default().push(object);
    }
    steps
}

/// Namespaces that probably only the CNI has used. They stay, because a deletion would also delete objects of others.
pub fn namespaces(objects: &[Object]) -> BTreeSet<&str> {
    let used = objects
        .iter()
        .filter_map(|object| object.reference.namespace.as_deref());
    used.filter(|namespace| *namespace != "kube-system").collect()
}

/// The path of the custom resources of a definition, in the version in which they are stored, if it is served.
pub fn custom_resources(definition: &Value) -> Option<String> {
    let spec = &definition["spec"];
    let served = || {
        let versions = spec["versions"].as_array().into_iter().flatten();
        versions.filter(|version| version["served"] == true)
    };
    let version = served()
        .find(|version| version["storage"] == true)
        .or_else(|| served().next())?;
    let (group, name) = (spec["group"].as_str()?, version["name"].as_str()?);
    Some(format!("/apis/{group}/{name}/{}", spec["names"]["plural"].as_str()?))
}

/// The same path in the namespace of an object, if it has one.
pub(crate) fn path_of(object: &Value, all: &str) -> String {
    match (object["metadata"]["namespace"].as_str(), all.rsplit_once('/')) {
        (Some(namespace), Some((version, plural))) => format!("{version}/namespaces/{namespace}/{plural}"),
        _ => all.to_owned(),
    }
}

/// The finalizers of an object that are not in this list. Only another controller may remove them.
pub(crate) fn other_finalizers<'a>(object: &'a Value, own: &[String]) -> Vec<&'a str> {
    let all = finalizers(object).map(|(_, finalizer)| finalizer);
    all.filter(|finalizer| !own.iter().any(|own| own == finalizer))
        .collect()
}

/// The JSON patch that removes exactly these finalizers from an object that is being deleted. Empty for others.
pub fn without_finalizers(object: &Value, own: &[String]) -> Vec<Value> {
    if object["metadata"]["deletionTimestamp"].is_null() {
        return Vec::new();
    }
    let found = finalizers(object).filter(|(_, finalizer)| own.iter().any(|own| own == finalizer));
    let found: Vec<(usize, &str)> = found.collect();
    // From the last one, so that the places of the others stay the same.
    let patches = found.into_iter().rev();
    patches
        .flat_map(|(at, finalizer)| removal(&format!("/metadata/finalizers/{at}"), &json!(finalizer)))
        .collect()
}

fn finalizers(object: &Value) -> impl Iterator<Item = (usize, &str)> {
    let all = object["metadata"]["finalizers"].as_array().into_iter().flatten();
    all.enumerate()
        .filter_map(|(at, finalizer)| Some((at, finalizer.as_str()?)))
}

/// Removes an element of a list, if it is still there.
fn removal(path: &str, value: &Value) -> [Value; 2] {
    [
        json!({"op": "test", "path": path, "value": value}),
        json!({"op": "remove", "path": path}),
    ]
}

/// The JSON patch that removes the annotations and taints of a CNI from a node.
pub(crate) fn node_patch(node: &Value, residue: &NodeResidue) -> Vec<Value> {
    let annotations = residue.annotations.iter();
    let annotations = annotations.filter(|name| !node["metadata"]["annotations"][name.as_str()].is_null());
    let mut patch: Vec<Value> = annotations
        .map(|name| {
            let name = name.replace('~', "~0").replace('/', "~1");
            json!({"op": "remove", "path": format!("/metadata/annotations/{name}")})
        })
        .collect();
    let taints = node["spec"]["taints"].as_array().map(Vec::as_slice).unwrap_or_default();
    for (at, taint) in taints.iter().enumerate().rev() {
        if residue.taints.iter().any(|key| taint["key"] == key.as_str()) {
            patch.extend(removal(&format!("/spec/taints/{at}"), taint));
        }
    }
    patch
}

/// Removes the condition with which the agent has said that it runs.
fn without_running(node: &Value, residue: &NodeResidue) -> Vec<Value> {
    let is_own = |condition: &Value| {
        RUNNING.iter().any(|(domain, reason)| {
            condition["reason"] == *reason && residue.annotations.iter().any(|name| name.starts_with(domain))
        })
    };
    let mut conditions = node["status"]["conditions"]
        .as_array()
        .into_iter()
        .flatten()
        .enumerate();
    conditions
        .find(|(_, condition)| is_own(condition))
        .into_iter()
        .flat_map(|(at, condition)| removal(&format!("/status/conditions/{at}"), condition))
        .collect()
}

/// The JSON patch for the status of a node that clears `NetworkUnavailable`, if the CNI has set it. The controller manager
/// then removes the taint that belongs to it.
pub(crate) fn status_patch(node: &Value, residue: &NodeResidue, now: &str) -> Vec<Value> {
    let Some(reason) = &residue.unavailable else {
        return without_running(node, residue);
    };
    let mut conditions = node["status"]["conditions"].as_array().into_iter().flatten();
    let is_own = |condition: &Value| {
        condition["type"] == UNAVAILABLE && condition["status"] == "True" && condition["reason"] == reason.as_str()
    };
    let Some(at) = conditions.position(is_own) else {
        return Vec::new();
    };
    let path = format!("/status/conditions/{at}");
    let cleared = json!({
        "type": UNAVAILABLE,
        "status": "False",
        "reason": "CniPurged",
        "message": "kubectl cni-purge has removed the CNI that reported a problem",
        "lastHeartbeatTime": now,
        "lastTransitionTime": now,
    });
    vec![
        json!({"op": "test", "path": format!("{path}/type"), "value": UNAVAILABLE}),
        json!({"op": "test", "path": format!("{path}/reason"), "value": reason}),
        json!({"op": "replace", "path": path, "value": cleared}),
    ]
}

#[cfg(test)]
mod tests;

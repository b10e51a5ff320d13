#![allow(clippy::unwrap_used)]

use upkeep::{access::Right, report::ObjRef};

use super::*;

fn object(group: &'static str, resource: &'static str, namespace: Option<&str>) -> Object {
    Object {
        reference: ObjRef {
            kind: resource.to_owned(),
            namespace: namespace.map(str::to_owned),
            name: "x".to_owned(),
            uid: "u".to_owned(),
        },
        path: String::new(),
        right: Right::new("delete", group, resource, ""),
        owner: None,
    }
}

#[test]
fn what_blocks_others_is_deleted_first_and_permissions_last() {
    let objects = [
        object("rbac.authorization.k8s.io", "clusterroles", None),
        object("", "serviceaccounts", Some("kube-system")),
        object("apiextensions.k8s.io", "customresourcedefinitions", None),
        object("", "configmaps", Some("kube-flannel")),
        object("policy", "poddisruptionbudgets", Some("kube-system")),
        object("apps", "deployments", Some("kube-system")),
        object("apiregistration.k8s.io", "apiservices", None),
        object("admissionregistration.k8s.io", "validatingwebhookconfigurations", None),
    ];
    let order: Vec<Vec<String>> = steps(&objects)
        .into_values()
        .map(|step| step.iter().map(|object| object.reference.kind.clone()).collect())
        .collect();
    assert_eq!(
        order,
        [
            vec!["validatingwebhookconfigurations"],
            vec!["apiservices"],
            vec!["deployments"],
            vec!["configmaps", "poddisruptionbudgets"],
            vec!["customresourcedefinitions"],
            vec!["clusterroles", "serviceaccounts"],
        ]
    );
    assert_eq!(namespaces(&objects), BTreeSet::from(["kube-flannel"]));
}

#[test]
fn custom_resources_are_read_in_the_stored_version() {
    let definition = |versions: Value| {
        let names = json!({"plural": "ippools"});
        json!({"spec": {"group": "crd.projectcalico.org", "names": names, "versions": versions}})
    };
    let version = |name: &str, served: bool, storage: bool| json!({"name": name, "served": served, "storage": storage});
    let both = definition(json!([version("v2", true, false), version("v1", true, true)]));
    let path = custom_resources(&both).unwrap();
    assert_eq!(path, "/apis/crd.projectcalico.org/v1/ippools");
    let one = definition(json!([version("v1", false, true), version("v2", true, false)]));
    assert_eq!(
        custom_resources(&one).as_deref(),
        Some("/apis/crd.projectcalico.org/v2/ippools")
    );
    assert_eq!(custom_resources(&definition(json!([version("v1", false, true)]))), None);

    assert_eq!(path_of(&json!({"metadata": {"name": "a"}}), &path), path);
    let namespaced = json!({"metadata": {"name": "a", "namespace": "shop"}});
    assert_eq!(
        path_of(&namespaced, &path),
        "/apis/crd.projectcalico.org/v1/namespaces/shop/ippools"
    );
}

#[test]
fn only_known_finalizers_of_deleted_objects_are_removed() {
    let own = ["a/1".to_owned(), "a/2".to_owned()];
    let pool = |deleted: Option<&str>| {
        let finalizers = ["a/1", "other", "a/2"];
        json!({"metadata": {"name": "pool", "finalizers": finalizers, "deletionTimestamp": deleted}})
    };
    assert_eq!(without_finalizers(&pool(None), &own), Vec::<Value>::new());
    let mut stuck = pool(Some("2026-01-01T00:00:00Z"));
    assert_eq!(other_finalizers(&stuck, &own), ["other"]);
    let patch = without_finalizers(&stuck, &own);
    apply(&mut stuck, patch);
    assert_eq!(stuck["metadata"]["finalizers"], json!(["other"]));
    assert_eq!(without_finalizers(&stuck, &own), Vec::<Value>::new());
}

/// As the API server does.
fn apply(object: &mut Value, patch: Vec<Value>) {
    let patch: json_patch::Patch = serde_json::from_value(Value::Array(patch)).unwrap();
    json_patch::patch(object, &patch).unwrap();
}

fn node() -> Value {
    json!({
        "metadata": {"name": "a", "annotations": {"projectcalico.org/IPv4Address": "10.0.0.1/24", "note": "1"}},
        "spec": {"taints": [
            {"key": "node.cilium.io/agent-not-ready", "effect": "NoSchedule"},
            {"key": "dedicated", "value": "db", "effect": "NoSchedule"},
            {"key": "node.cilium.io/agent-not-ready", "effect": "NoExecute"}]},
        "status": {"conditions": [
            {"type": "Ready", "status": "True", "reason": "KubeletReady"},
            {"type": "NetworkUnavailable", "status": "True", "reason": "CalicoIsDown"}]},
    })
}

fn residue() -> NodeResidue {
    NodeResidue {
        node: "a".to_owned(),
        annotations: vec![
            "projectcalico.org/IPv4Address".to_owned(),
            "projectcalico.org/gone".to_owned(),
        ],
        taints: vec!["node.cilium.io/agent-not-ready".to_owned()],
        unavailable: Some("CalicoIsDown".to_owned()),
    }
}

#[test]
fn a_node_keeps_everything_else() {
    let (mut node, residue) = (node(), residue());
    let patch = node_patch(&node, &residue);
    apply(&mut node, patch);
    assert_eq!(node["metadata"]["annotations"], json!({"note": "1"}));
    assert_eq!(
        node["spec"]["taints"],
        json!([{"key": "dedicated", "value": "db", "effect": "NoSchedule"}])
    );
    assert_eq!(node_patch(&node, &residue), Vec::<Value>::new());
}

#[test]
fn the_condition_of_the_cni_is_cleared() {
    let (mut node, residue) = (node(), residue());
    let now = "2026-01-01T00:00:00Z";
    let patch = status_patch(&node, &residue, now);
    apply(&mut node, patch);
    let condition = &node["status"]["conditions"][1];
    assert_eq!(condition["status"], "False");
    assert_eq!(condition["reason"], "CniPurged");
    assert_eq!(condition["lastTransitionTime"], now);
    assert_eq!(node["status"]["conditions"][0]["reason"], "KubeletReady");
    assert_eq!(status_patch(&node, &residue, now), Vec::<Value>::new());
}

#[test]
fn a_condition_of_another_program_stays() {
    let mut node = node();
    node["status"]["conditions"][1]["reason"] = json!("NoRouteCreated");
    assert_eq!(status_patch(&node, &residue(), "now"), Vec::<Value>::new());
}

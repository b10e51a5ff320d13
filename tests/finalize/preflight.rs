//! `preflight`: what would hold a namespace if it were deleted now.

use serde_json::{Value, json};
use testsupport::{DEFAULT_TIMEOUT, wait_for};

use crate::{
    custom::{KIND, define, version},
    kit::finalize,
    scene::Scene,
};

#[test]
fn preflight_of_a_namespace_that_nothing_holds() {
    let scene = Scene::new("pre-free");
    scene.config_map("a", &[]);
    assert_run!(finalize(scene.cluster, &["preflight", "ns", "pre-free"]).expect(0), @"
    nothing would hold namespace/pre-free if you deleted it now
    --- stderr
    --- exit Some(0)
    ");
    assert_run!(finalize(scene.cluster, &["preflight", "ns", "nowhere"]).expect(1), @"
    --- stderr
    error: namespace nowhere does not exist
    --- exit Some(1)
    ");
}

#[test]
fn preflight_names_what_would_hold_it() {
    let scene = Scene::new("pre-held");
    scene.config_map("a", &["example.com/cleanup"]);
    scene.cluster.create(
        json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration",
        "metadata": {"name": "pre-held"}, "webhooks": [{"name": "inside.example.com", "sideEffects": "None",
            "admissionReviewVersions": ["v1"], "failurePolicy": "Fail", "rules": [],
            "clientConfig": {"service": {"namespace": "pre-held", "name": "guard"}}}]}),
    );
    let name = define(&scene, "gauges", &[version("v1", true), version("v2", false)]);
    let conversion = json!({"strategy": "Webhook", "webhook": {"conversionReviewVersions": ["v1"],
        "clientConfig": {"service": {"namespace": "pre-held", "name": "convert"}}}});
    let patch = json!({"spec": {"conversion": conversion}});
    scene.cluster.patch(KIND, "", &name, patch);
    scene
        .cluster
        .create(json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "pre-held-node"}}));
    scene.create(
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "stranded"}, "spec": {"nodeName": "pre-held-node",
        "containers": [{"name": "c", "image": "i"}]}}),
    );
    assert_run!(finalize(scene.cluster, &["preflight", "ns/pre-held"]).expect(1), @"
    2 causes would hold namespace/pre-held if you deleted it now
    Warning: the backend of webhook inside.example.com of validatingwebhookconfiguration/pre-held is in this namespace: after its pods are deleted, the API server refuses every request that the webhook has to review
    Warning: the conversion webhook of customresourcedefinition/gauges.pre-held.example.com is in this namespace: after its pods are deleted, objects of this kind cannot be read, and while any exist, no namespace can be deleted
    * configmap pre-held/a waits for an unknown controller to remove its finalizer example.com/cleanup
        finalizer owner unknown
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (--force-up-to=strip)
    * the kubelet of node/pre-held-node has not confirmed that its pods have stopped
        the kubelet of node/pre-held-node: dead (it has never reported, it has no Lease)
        blocks the deletion of pod pre-held/stranded
        possible steps:
          by hand     repair node/pre-held-node, so that its kubelet reports again
          repair      [loses data] taint node/pre-held-node as out of service until the run ends, which force-deletes its 1 pod in 1 namespace (pre-held) and detaches its volumes; only if its machine is confirmed to be powered off (--powered-off=pre-held-node)
    --- stderr
    --- exit Some(1)
    ");
    scene.cluster.delete(KIND, "", &name);
    wait_for("the definition to be gone", DEFAULT_TIMEOUT, || {
        scene.cluster.get(KIND, "", &name).is_none().then_some(())
    });
    let ran = finalize(scene.cluster, &["preflight", "ns/pre-held", "-o", "json"]).expect(1);
    let document: Value = serde_json::from_str(&ran.stdout).unwrap();
    let inside = document["findings"].as_array().unwrap().iter();
    assert_eq!(
        inside.filter(|f| f["id"] == "served-from-inside").count(),
        1,
        "{document}"
    );
    assert_eq!(
        (&document["state"], &document["exitCode"]),
        (&json!("active"), &json!(1))
    );
    let namespace = scene.cluster.get("v1/Namespace", "", "pre-held").unwrap();
    assert!(namespace["metadata"]["deletionTimestamp"].is_null());
}

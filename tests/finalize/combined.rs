//! Several causes at the same time, and many objects.

use futures::StreamExt as _;
use serde_json::json;
use testsupport::{DEFAULT_TIMEOUT, wait_for};

use crate::{
    kit::{diagnosed, finalize, kubectl},
    scene::{Scene, alone},
};

/// finalize names each cause, and fixes each with its own level of force.
#[test]
fn three_causes_at_once() {
    let scene = Scene::new("three");
    scene.config_map("held", &["example.com/cleanup"]);
    scene.create(json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "guarded"}}));
    scene.create(json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "lb",
        "finalizers": ["service.kubernetes.io/load-balancer-cleanup"]}, "spec": {"type": "LoadBalancer", "ports": [{"port": 80}]}}));
    let kind = "admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration";
    scene.cluster.create(json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration",
        "metadata": {"name": "three"}, "webhooks": [{"name": "three.example.com", "sideEffects": "None",
            "admissionReviewVersions": ["v1"], "failurePolicy": "Fail",
            "clientConfig": {"service": {"namespace": "default", "name": "nope"}},
            "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "three"}},
            "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["DELETE"], "resources": ["secrets"]}]}]}));
    let before = scene.cluster.get(kind, "", "three").unwrap()["webhooks"].clone();
    scene.delete();
    assert_run!(scene.diagnosed("webhook-down"), @r#"
    --- stderr
    namespace/three has been Terminating for TIME: 3 causes hold it
    * configmap three/held waits for an unknown controller to remove its finalizer example.com/cleanup
        finalizer owner unknown
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (--force-up-to=strip)
    * service three/lb waits for service controller in cloud-controller-manager to remove its finalizer service.kubernetes.io/load-balancer-cleanup
        service controller in cloud-controller-manager: state unknown (Lease kube-system/cloud-controller-manager does not exist)
        the finalizer ensures that the load balancer in the cloud is deleted before the Service
        possible steps:
          by hand     start the controller
          by hand     if the controller no longer exists: delete by hand what you no longer need, then remove the finalizer
          strip       [leaves resources outside of the cluster] remove this finalizer; the load balancer can stay in the cloud and be billed (--force-up-to=strip)
    * webhook three.example.com of validatingwebhookconfiguration/three does not respond, so the API server refuses DELETE
        service default/nope: dead (it does not exist)
        Post "https://nope.default.svc:443/?timeout=TIME": service "nope" not found
        blocks the deletion of secret three/guarded
        possible steps:
          by hand     restore service default/nope and its pods
          neutralise  bypass webhook three.example.com in namespace three until the run ends, only for you and the controllers that delete objects
      hint: try the steps marked 'by hand' above first
      hint: to fix all these causes in one run, re-run with --force-up-to=strip: this leaves resources outside of the cluster
    --- exit Some(0)
    "#);
    // The change with less force comes first.
    assert_steps!(scene.mended_as_hinted(), @"
    namespace/three is deleted
    --- stderr
    taking step neutralise: bypass webhook three.example.com in namespace three until the run ends, only for you and the controllers that delete objects
    taking step strip: configmap three/held: remove example.com/cleanup
    taking step strip: service three/lb: remove service.kubernetes.io/load-balancer-cleanup
    validatingwebhookconfiguration.admissionregistration.k8s.io/three restored
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
    assert_eq!(scene.cluster.get(kind, "", "three").unwrap()["webhooks"], before);
}

/// Five thousand objects, of which a hundred are stuck.
#[test]
fn five_thousand_objects() {
    let scene = Scene::new("many");
    let client = scene.cluster.client();
    let made = futures::stream::iter(0..5_000).for_each_concurrent(32, |i| {
        let client = client.clone();
        let finalizers: &[&str] = if i % 50 == 0 { &["example.com/cleanup"] } else { &[] };
        let object = json!({"metadata": {"name": format!("o-{i}"), "finalizers": finalizers}});
        let request = http::Request::post("/api/v1/namespaces/many/configmaps")
            .header("content-type", "application/json")
            .body(object.to_string().into_bytes())
            .unwrap();
        async move { drop(client.request::<serde_json::Value>(request).await.unwrap()) }
    });
    scene.cluster.block_on(made);
    scene.delete();
    wait_for("the others to be gone", DEFAULT_TIMEOUT * 3, || {
        (scene.cluster.list("v1/ConfigMap", "many", "").len() == 100).then_some(())
    });
    assert_run!(scene.finalize(&["--dry-run=client"]).expect(0), @"
    --- stderr
    namespace/many has been Terminating for TIME: 1 cause holds it
    * 100 objects wait for an unknown controller to remove their finalizer example.com/cleanup: configmap many/o-0, configmap many/o-100, configmap many/o-1000, configmap many/o-1050, configmap many/o-1100 and 95 more
        finalizer owner unknown
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (for each object) (--force-up-to=strip)
      hint: as a last resort, re-run with --force-up-to=strip: this can leave objects behind
    --- exit Some(0)
    ");
    scene.mended_as_hinted();
}

/// Three hundred kinds. One object of one kind is stuck.
#[test]
fn three_hundred_definitions() {
    let cluster = alone();
    let schema = json!({"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}});
    let client = cluster.client();
    let made = futures::stream::iter(0..300).for_each_concurrent(8, |i| {
        let (client, plural, kind) = (client.clone(), format!("kind{i}s"), format!("Kind{i}"));
        let versions = json!([{"name": "v1", "served": true, "storage": true, "schema": schema}]);
        let definition = json!({"metadata": {"name": format!("{plural}.many.example.com")}, "spec": {
            "group": "many.example.com", "scope": "Namespaced", "versions": versions,
            "names": {"plural": plural, "kind": kind, "listKind": format!("{kind}List")}}});
        let request = http::Request::post("/apis/apiextensions.k8s.io/v1/customresourcedefinitions")
            .header("content-type", "application/json")
            .body(definition.to_string().into_bytes())
            .unwrap();
        async move { drop(client.request::<serde_json::Value>(request).await.unwrap()) }
    });
    cluster.block_on(made);
    let ns = cluster.namespace("kinds");
    let held = json!({"apiVersion": "many.example.com/v1", "kind": "Kind299", "metadata": {"name": "held",
        "finalizers": ["example.com/cleanup"]}});
    wait_for("the last kind to be served", DEFAULT_TIMEOUT * 3, || {
        let served = kubectl(&cluster, &["get", "--raw", "/apis/many.example.com/v1"]);
        served.contains("kind299s").then_some(())
    });
    ns.create(held);
    kubectl(&cluster, &["delete", "namespace", "kinds", "--wait=false"]);
    diagnosed(&cluster, &["ns", "kinds"], "finalizer").says("kind299.many.example.com kinds/held");
    finalize(&cluster, &["ns", "kinds", "--force-up-to=strip"]).expect(0);
    assert!(cluster.get("v1/Namespace", "", "kinds").is_none());
}

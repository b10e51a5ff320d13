//! Webhooks that run but do not review, and messages about other kinds and volumes.

use serde_json::{Value, json};
use testsupport::Https;

use super::gates::{ALL, VALIDATING, client, entries, refused, webhook, writes};
use crate::{
    kit::{finalize, kubectl},
    scene::Scene,
};

/// The webhook runs but returns a 404, a 500 or a web page: only its owner can fix that. An expired certificate affects
/// every request.
#[test]
fn r31_webhooks_that_are_up_and_do_not_review() {
    let scene = Scene::new("r31-up");
    scene.config_map("a", &["example.com/cleanup"]);
    kubectl(scene.cluster, &["delete", "cm", "a", "-n", "r31-up", "--wait=false"]);
    let target = ["cm/a", "-n", "r31-up"];
    let answer = std::sync::Arc::new(std::sync::Mutex::new(Value::Null));
    let says = answer.clone();
    let backend = Https::start(move |_| Some(says.lock().unwrap().clone()));
    let name = webhook(&scene, VALIDATING, &client(&backend), &["UPDATE"], "", "configmaps");
    let before = entries(&scene, VALIDATING, &name);
    let mut told = Vec::new();
    // The messages of the API server.
    for (said, words) in [
        (json!({"code": 404}), "the server could not find the requested resource"),
        (json!({"code": 500}), "has prevented the request from succeeding"),
        (
            json!("<html><title>Welcome</title></html>"),
            "couldn't get version/kind",
        ),
        (json!({"kind": "Other", "apiVersion": "v1"}), "Other"),
    ] {
        *answer.lock().unwrap() = said;
        refused(&scene, &["cm", "a"], "failed calling webhook");
        let mark = scene.cluster.audit().mark();
        let ran = finalize(scene.cluster, &[&target[..], &ALL].concat()).expect(4);
        ran.says(words).says_nothing_of("neutralise");
        assert!(writes(&scene, mark).is_empty());
        told.push(crate::snapshot::steps(&ran));
    }
    assert_text!(told[0], @"
    configmap r31-up/a has been Terminating for TIME: 1 cause holds it
    * webhook r31-up.example.com of validatingwebhookconfiguration/r31-up-webhook returns an invalid response, so the API server refuses UPDATE
        https://127.0.0.1:PORT: state unknown (the API server calls it by URL)
        the server could not find the requested resource
        blocks the deletion of configmap r31-up/a
        possible steps:
          by hand     find out why https://127.0.0.1:PORT returns this response; it is up, so finalize does not bypass it
      after that: configmap r31-up/a waits for an unknown controller to remove its finalizer example.com/cleanup
    --- stderr
    error: configmap r31-up/a is still held; nothing was changed
      hint: only the steps marked 'by hand' above help
    --- exit Some(4)
    ");
    assert_eq!(entries(&scene, VALIDATING, &name), before);
    scene.cluster.delete(VALIDATING, "", &name);
    let expired = Https::expired(|asked| Some(asked.patched(&json!([]))));
    let name = webhook(&scene, VALIDATING, &client(&expired), &["UPDATE"], "", "configmaps");
    let before = entries(&scene, VALIDATING, &name);
    refused(&scene, &["cm", "a"], "certificate has expired");
    assert_run!(finalize(scene.cluster, &[&target[..], &["--dry-run=client"]].concat()).expect(0), @r#"
    --- stderr
    configmap r31-up/a has been Terminating for TIME: 1 cause holds it
    * webhook r31-up.example.com of validatingwebhookconfiguration/r31-up-webhook has a certificate that the API server does not trust, so the API server refuses UPDATE
        https://127.0.0.1:PORT: dead (the API server calls it by URL)
        Post "https://127.0.0.1:PORT/?timeout=TIME": tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time DATE is after DATE
        blocks the deletion of configmap r31-up/a
        possible steps:
          by hand     renew the certificate of https://127.0.0.1:PORT, or correct the caBundle of the webhook
          neutralise  bypass webhook r31-up.example.com in namespace r31-up until the run ends, only for you and the controllers that delete objects
      after that: configmap r31-up/a waits for an unknown controller to remove its finalizer example.com/cleanup
      hint: try the steps marked 'by hand' above first
      hint: to fix all these causes in one run, re-run with --force-up-to=strip --namespace=r31-up: this can leave objects behind
    --- exit Some(0)
    "#);
    let ran = finalize(scene.cluster, &[&target[..], &["--force-up-to=strip"]].concat());
    assert_steps!(ran.expect(0), @"
    configmap r31-up/a is deleted
    --- stderr
    taking step neutralise: bypass webhook r31-up.example.com in namespace r31-up until the run ends, only for you and the controllers that delete objects
    taking step strip: configmap r31-up/a: remove example.com/cleanup
    validatingwebhookconfiguration.admissionregistration.k8s.io/r31-up-webhook restored
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
    assert_eq!(entries(&scene, VALIDATING, &name), before);
    scene.cluster.delete(VALIDATING, "", &name);
}

/// finalize lists every kind to find what a foreground deletion waits for, but not the deprecated version of
/// EndpointSlices.
#[test]
fn r31_no_warning_of_a_version_that_is_not_needed() {
    let scene = Scene::new("r31-kinds");
    scene.config_map("owner", &[]);
    let owner = scene.cluster.get("v1/ConfigMap", "r31-kinds", "owner").unwrap();
    let reference = json!({"apiVersion": "v1", "kind": "ConfigMap", "name": "owner", "uid": owner["metadata"]["uid"],
        "blockOwnerDeletion": true});
    scene.create(
        json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "owned",
        "ownerReferences": [reference], "finalizers": ["example.com/cleanup"]}}),
    );
    let delete = [
        "delete",
        "cm",
        "owner",
        "-n",
        "r31-kinds",
        "--cascade=foreground",
        "--wait=false",
    ];
    kubectl(scene.cluster, &delete);
    assert_run!(finalize(scene.cluster, &["cm/owner", "-n", "r31-kinds", "--dry-run=client"]).expect(0), @"
    --- stderr
    configmap r31-kinds/owner has been Terminating for TIME: 1 cause holds it
    * configmap r31-kinds/owned waits for an unknown controller to remove its finalizer example.com/cleanup
        finalizer owner unknown
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (--force-up-to=strip)
      after that: configmap r31-kinds/owner is deleted in the foreground and waits for configmap r31-kinds/owned
      hint: as a last resort, re-run with --force-up-to=strip --namespace=r31-kinds: this can leave objects behind
    --- exit Some(0)
    ");
    finalize(scene.cluster, &["cm/owner", "-n", "r31-kinds", "--force-up-to=strip"]).expect(0);
}

/// A volume of the cluster is not "outside of the cluster".
#[test]
fn r31_what_stays_in_the_cluster() {
    let scene = Scene::new("r31-stays");
    scene.create(
        json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": {
        "volumeName": "r31-volume", "storageClassName": "none", "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": "1Gi"}}}}),
    );
    for name in ["user", "reader"] {
        scene.create(json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": {"nodeName": "live-0",
            "containers": [{"name": "c", "image": "i"}], "volumes": [{"name": "d", "persistentVolumeClaim": {"claimName": "data"}}]}}));
    }
    kubectl(
        scene.cluster,
        &["delete", "pvc", "data", "-n", "r31-stays", "--wait=false"],
    );
    assert_run!(finalize(scene.cluster, &["pvc/data", "-n", "r31-stays", "--dry-run=client"]).expect(0), @"
    --- stderr
    persistentvolumeclaim r31-stays/data has been Terminating for TIME: 2 causes hold it
    * pod r31-stays/reader uses persistentvolumeclaim r31-stays/data
        blocks the deletion of persistentvolumeclaim r31-stays/data
        has to be fixed before 1 other cause
        possible steps:
          evict-user  evict pod r31-stays/reader; no controller re-creates it, so finalize saves it first
    * pod r31-stays/user uses persistentvolumeclaim r31-stays/data
        blocks the deletion of persistentvolumeclaim r31-stays/data
        has to be fixed before 1 other cause
        possible steps:
          evict-user  evict pod r31-stays/user; no controller re-creates it, so finalize saves it first
      after that: persistentvolumeclaim r31-stays/data is in use by pod reader, pod user
      hint: the next step is 'evict-user': re-run with --force-up-to=evict-user --namespace=r31-stays to allow it
    --- exit Some(0)
    ");
}

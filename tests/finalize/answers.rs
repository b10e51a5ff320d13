//! Webhooks and APIs that answer: with a denial, never, or after a few seconds.

use std::sync::{
    Arc,
    atomic::{AtomicBool, Ordering},
};

use serde_json::{Value, json};
use testsupport::{Asked, Cluster, DEFAULT_TIMEOUT, Https, wait_for};

use crate::{
    custom::{KIND, define, version},
    kit::{command, diagnosed, emptied, finalize, kubectl, run},
    scene::{Scene, alone},
};

const WEBHOOKS: &str = "admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration";
const APIS: &str = "apiregistration.k8s.io/v1/APIService";

/// The response of a webhook that allows or denies deletions.
fn review(asked: &Asked, allowed: bool) -> Value {
    let uid = &asked.body["request"]["uid"];
    json!({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "response": {"uid": uid, "allowed": allowed,
        "status": {"message": "Bewahrt wird, was wir brauchen", "code": 403}}})
}

/// Configures the webhook for deletions of ConfigMaps in this namespace.
fn guard(scene: &Scene, backend: &Https) -> String {
    let name = format!("{}-answers", scene.name);
    scene.cluster.create(json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration",
        "metadata": {"name": name}, "webhooks": [{"name": "guard.example.com", "sideEffects": "None",
            "admissionReviewVersions": ["v1"], "failurePolicy": "Fail",
            "clientConfig": {"url": backend.url(), "caBundle": backend.ca_bundle()},
            "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": scene.name}},
            "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["DELETE"], "resources": ["configmaps"]}]}]}));
    name
}

fn entries(scene: &Scene, name: &str) -> Value {
    scene.cluster.get(WEBHOOKS, "", name).unwrap()["webhooks"].clone()
}

/// A denial is a decision, not a fault.
#[test]
fn a_webhook_that_says_no_is_kept() {
    let scene = Scene::new("denied");
    scene.config_map("wanted", &[]);
    let allowed = Arc::new(AtomicBool::new(false));
    let says = allowed.clone();
    let backend = Https::start(move |asked| Some(review(asked, says.load(Ordering::SeqCst))));
    let name = guard(&scene, &backend);
    let before = entries(&scene, &name);
    wait_for("the webhook", DEFAULT_TIMEOUT, || {
        let refused = finalize(scene.cluster, &["cm/wanted", "-n", "denied", "--dry-run=client"]);
        refused.text().contains("Bewahrt wird").then_some(())
    });
    scene.delete();
    let args = ["--force-up-to=finalize", "--timeout=60s"];
    assert_steps!(scene.finalize(&args).expect(4), @"
    namespace/denied has been Terminating for TIME: 1 cause holds it
    * DELETE is denied by webhook guard.example.com
        webhook guard.example.com: alive (it responds: the denial is intentional)
        its message: Bewahrt wird, was wir brauchen
        blocks the deletion of configmap denied/kube-root-ca.crt, configmap denied/wanted
        possible steps:
          by hand     ask the owner of the webhook or policy to change it; finalize never bypasses it
    --- stderr
    error: namespace/denied is still held; nothing was changed
      hint: only the steps marked 'by hand' above help
    --- exit Some(4)
    ");
    assert_eq!(entries(&scene, &name), before);
    assert!(scene.cluster.get("v1/ConfigMap", "denied", "wanted").is_some());
    // Now the webhook allows the deletion.
    allowed.store(true, Ordering::SeqCst);
    scene.mended(&["--force-up-to=finalize"]).says_nothing_of("neutralise:");
    assert_eq!(entries(&scene, &name), before);
}

/// The text of a denial does not matter, even if the API server uses the same words for a webhook that does not answer.
#[test]
fn a_webhook_that_says_no_in_the_words_of_the_server() {
    let scene = Scene::new("worded");
    scene.config_map("wanted", &[]);
    let backend = Https::start(|asked| {
        let mut says = review(asked, false);
        says["response"]["status"]["message"] =
            json!("upstream: failed calling webhook \"guard.example.com\": it is down");
        Some(says)
    });
    let name = guard(&scene, &backend);
    let before = entries(&scene, &name);
    wait_for("the webhook", DEFAULT_TIMEOUT, || {
        let refused = finalize(scene.cluster, &["cm/wanted", "-n", "worded", "--dry-run=client"]);
        refused.text().contains("it is down").then_some(())
    });
    scene.delete();
    assert_steps!(scene.finalize(&["--force-up-to=neutralise"]).expect(4), @r#"
    namespace/worded has been Terminating for TIME: 1 cause holds it
    * DELETE is denied by webhook guard.example.com
        webhook guard.example.com: alive (it responds: the denial is intentional)
        its message: upstream: failed calling webhook "guard.example.com": it is down
        blocks the deletion of configmap worded/kube-root-ca.crt, configmap worded/wanted
        possible steps:
          by hand     ask the owner of the webhook or policy to change it; finalize never bypasses it
    --- stderr
    error: namespace/worded is still held; nothing was changed
      hint: only the steps marked 'by hand' above help
    --- exit Some(4)
    "#);
    assert_eq!(entries(&scene, &name), before);
    scene.cluster.delete(WEBHOOKS, "", &name);
    scene.finalize(&[]).expect(0);
}

/// A conversion webhook that denies is not bypassed.
#[test]
fn a_conversion_webhook_that_says_no() {
    let scene = Scene::apart("refused");
    let name = define(&scene, "bills", &[version("v1", true), version("v2", false)]);
    scene.create(json!({"apiVersion": "refused.example.com/v1", "kind": "Kindbills", "metadata": {"name": "b"}}));
    let backend = Https::start(|asked| {
        let uid = &asked.body["request"]["uid"];
        let result = json!({"status": "Failed", "message": "bill b has no price, refusing to convert"});
        Some(
            json!({"apiVersion": "apiextensions.k8s.io/v1", "kind": "ConversionReview",
            "response": {"uid": uid, "convertedObjects": [], "result": result}}),
        )
    });
    let client = json!({"url": backend.url(), "caBundle": backend.ca_bundle()});
    let conversion =
        json!({"strategy": "Webhook", "webhook": {"conversionReviewVersions": ["v1"], "clientConfig": client}});
    let versions = json!([version("v1", false), version("v2", true)]);
    let spec = json!({"spec": {"conversion": conversion, "versions": versions}});
    scene.cluster.patch(KIND, "", &name, spec);
    let before = scene.cluster.get(KIND, "", &name).unwrap()["spec"]["conversion"].clone();
    wait_for("the conversion", DEFAULT_TIMEOUT, || {
        let ran = finalize(
            scene.cluster,
            &[name.as_str(), "b", "-n", "refused", "--dry-run=client"],
        );
        ran.text().contains("bill b has no price").then_some(())
    });
    kubectl(scene.cluster, &["delete", "namespace", "refused", "--wait=false"]);
    emptied(scene.cluster, "refused");
    assert_run!(scene.diagnosed("denied"), @"
    --- stderr
    namespace/refused has been Terminating for TIME: 1 cause holds it
    Warning: the API server refuses DELETE of bill.refused.example.com refused/b: conversion webhook for refused.example.com/v1, Kind=Kindbills failed: bill b has no price, refusing to convert
    * the conversion webhook of bills.refused.example.com returns an error
        conversion webhook for refused.example.com/v1, Kind=Kindbills failed: bill b has no price, refusing to convert
        blocks the deletion of namespace/refused
        possible steps:
          by hand     repair the conversion webhook
      hint: only the steps marked 'by hand' above help
    --- exit Some(0)
    ");
    scene.finalize(&["--force-up-to=neutralise", "--timeout=60s"]);
    assert_eq!(
        scene.cluster.get(KIND, "", &name).unwrap()["spec"]["conversion"],
        before
    );
    scene.cluster.patch(
        KIND,
        "",
        &name,
        json!({"spec": {"conversion": {"strategy": "None", "webhook": null}}}),
    );
    scene.finalize(&["--force-up-to=narrow"]).expect(0);
    scene.cluster.delete(KIND, "", &name);
}

/// The webhook restarts during the deletion of the namespace.
#[test]
fn a_webhook_that_is_away_for_seconds() {
    let scene = Scene::new("away");
    scene.config_map("a", &[]);
    let backend = Https::start(|asked| Some(review(asked, true)));
    let name = guard(&scene, &backend);
    let before = entries(&scene, &name);
    backend.down(true);
    // The API server sees a closed connection or none, which are different findings.
    diagnosed(scene.cluster, &["cm/a", "-n", "away"], "webhook-down").says("guard.example.com");
    // finalize is patient only in the first seconds of a deletion, and a busy namespace controller can use them up.
    kubectl(scene.cluster, &["delete", "namespace", "away", "--wait=false"]);
    let going = command(scene.cluster, &["ns", "away", "--force-up-to=finalize"]);
    let going = std::thread::spawn(move || run(going));
    std::thread::sleep(std::time::Duration::from_secs(5));
    backend.down(false);
    let ran = going.join().unwrap().expect(0);
    ran.says_nothing_of("neutralise:");
    assert!(scene.is_gone());
    assert_eq!(entries(&scene, &name), before);
}

const GROUP: &str = "answered.example.io";

/// An aggregated API with one kind and no objects. It does not answer lists while `silent` is true.
fn api(silent: Arc<AtomicBool>) -> Https {
    Https::start(move |asked| {
        let path = asked.path.split('?').next().unwrap_or_default();
        if path == format!("/apis/{GROUP}/v1") {
            return Some(
                json!({"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": format!("{GROUP}/v1"),
                "resources": [{"name": "things", "singularName": "thing", "namespaced": true, "kind": "Thing",
                    "verbs": ["list", "get", "delete", "deletecollection"]}]}),
            );
        }
        if path.ends_with("/things") {
            let list = json!({"kind": "PartialObjectMetadataList", "apiVersion": "meta.k8s.io/v1", "metadata": {}, "items": []});
            return (!silent.load(Ordering::SeqCst)).then_some(list);
        }
        Some(
            json!({"kind": "Status", "apiVersion": "v1", "status": "Failure", "code": 404, "reason": "NotFound",
            "message": "there is no such path"}),
        )
    })
}

fn is_available(cluster: &Cluster, wanted: &str) {
    wait_for("the API's condition", DEFAULT_TIMEOUT * 2, || {
        let api = cluster.get(APIS, "", &format!("v1.{GROUP}"))?;
        let conditions = api["status"]["conditions"].as_array()?.clone();
        let is = |c: &Value| c["type"] == "Available" && c["status"] == wanted;
        conditions.iter().any(is).then_some(())
    });
}

#[test]
fn an_api_that_is_away_for_seconds_and_one_that_hangs() {
    let cluster = alone();
    let silent = Arc::new(AtomicBool::new(false));
    let backend = api(silent.clone());
    let behind = cluster.namespace("behind");
    behind.create(
        json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "api"},
        "spec": {"type": "ExternalName", "externalName": "localhost", "ports": [{"port": backend.port()}]}}),
    );
    let spec = json!({"group": GROUP, "version": "v1", "groupPriorityMinimum": 100, "versionPriority": 100,
        "insecureSkipTLSVerify": true, "service": {"namespace": "behind", "name": "api", "port": backend.port()}});
    let meta = json!({"name": format!("v1.{GROUP}")});
    cluster.create(
        json!({"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService", "metadata": meta, "spec": spec}),
    );
    is_available(&cluster, "True");
    for name in ["short", "hung"] {
        cluster.namespace(name);
    }

    backend.down(true);
    is_available(&cluster, "False");
    kubectl(&cluster, &["delete", "namespace", "short", "--wait=false"]);
    let going = command(
        &cluster,
        &[
            "ns",
            "short",
            "--force-up-to=finalize",
            "--leave-behind=things.answered.example.io",
        ],
    );
    let going = std::thread::spawn(move || run(going));
    std::thread::sleep(std::time::Duration::from_secs(5));
    backend.down(false);
    // The aggregator checks less and less often. A change of the APIService makes it check at once.
    let touched = json!({"metadata": {"annotations": {"example.com/touched": "yes"}}});
    cluster.patch(APIS, "", &format!("v1.{GROUP}"), touched);
    let ran = going.join().unwrap().expect(0);
    ran.says_nothing_of("finalize:").says_nothing_of("neutralise:");
    assert!(cluster.get("v1/Namespace", "", "short").is_none());
    assert!(cluster.get(APIS, "", &format!("v1.{GROUP}")).is_some());

    is_available(&cluster, "True");
    silent.store(true, Ordering::SeqCst);
    kubectl(&cluster, &["delete", "namespace", "hung", "--wait=false"]);
    let args = [
        "ns",
        "hung",
        "--force-up-to=strip",
        "--request-timeout=3s",
        "--timeout=30s",
    ];
    let mut ran = finalize(&cluster, &args).expect(5);
    // Other lines depend on the order in which the namespace controller deletes the kinds.
    let mut of_it = ran.stdout.lines().collect::<Vec<_>>();
    of_it.retain(|line| line.contains(GROUP) || line.starts_with("namespace/"));
    ran.stdout = of_it.join("\n") + "\n";
    assert_steps!(ran, @"
    namespace/hung has been Terminating for TIME: no cause found
    Warning: cannot list things.answered.example.io: Unable to connect to the server: no response within TIME (GET /apis/answered.example.io/v1/namespaces/hung/things)
    --- stderr
    error: namespace/hung still exists after TIME; nothing was changed
    --- exit Some(5)
    ");
    silent.store(false, Ordering::SeqCst);
    // The namespace controller needs time, because it waited for the same API.
    finalize(&cluster, &["ns", "hung", "--timeout=200s"]).expect(0);
}

/// The warning appears once, even if the run then fails because the server lacks an API.
#[test]
fn a_server_that_was_not_tested_is_named_once() {
    let server = Https::start(|asked| {
        let version = json!({"major": "1", "minor": "18+", "gitVersion": "v1.18.7-eks-1"});
        let none = json!({"kind": "Status", "apiVersion": "v1", "status": "Failure", "code": 404, "reason": "NotFound",
            "message": "there is no such path"});
        Some(if asked.path == "/version" { version } else { none })
    });
    let address = format!("--server=https://127.0.0.1:{}", server.port());
    let cluster = crate::scene::whole();
    let args = ["scan", &address, "--insecure-skip-tls-verify", "--token=none"];
    assert_run!(finalize(cluster, &args), @"
    --- stderr
    Warning: the server runs Kubernetes v1.18.7-eks-1, but kubectl-finalize is only tested with 1.20 to 1.37
    Error from server (NotFound): there is no such path
    --- exit Some(1)
    ");
    let silent = Https::start(|_| None);
    let address = format!("--server={}", silent.url());
    let args = [
        "scan",
        &address,
        "--insecure-skip-tls-verify",
        "--token=none",
        "--timeout=2s",
    ];
    assert_run!(finalize(cluster, &args).expect(5), @"
    --- stderr
    error: the API server did not respond in time; nothing was changed
    --- exit Some(5)
    ");
    assert_run!(finalize(cluster, &["explain", "example.com/x"]), @r#"
    --- stderr
    error: unknown finalizer "example.com/x"
      hint: to find its owner, run finalize with --dry-run=client on an object that has it
      hint: or describe the finalizer in a file, and add --knowledge=FILE
    --- exit Some(1)
    "#);
}

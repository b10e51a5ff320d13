//! Servers that stop during a run, other writers, and large objects.

use serde_json::{Value, json};
use testsupport::{DEFAULT_TIMEOUT, Live, wait_for};

use crate::{
    custom::{KIND, define, version},
    kit::{Ran, command, diagnosed, finalize, found, kubectl, kubectl_in, run, saved},
    scene::{Scene, alone},
};

/// The API server restarts while a webhook is bypassed. The run continues, and restores the webhook.
#[test]
fn the_server_is_restarted_in_the_middle() {
    let cluster = alone();
    let ns = cluster.namespace("restarted");
    ns.create(json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "guarded"}}));
    let held = json!({"name": "held", "finalizers": ["example.com/cleanup"]});
    ns.create(json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": held}));
    let kind = "admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration";
    cluster.create(json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration",
        "metadata": {"name": "guard"}, "webhooks": [{"name": "guard.example.com", "sideEffects": "None",
            "admissionReviewVersions": ["v1"], "failurePolicy": "Fail",
            "clientConfig": {"service": {"namespace": "default", "name": "nope"}},
            "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["DELETE"], "resources": ["secrets"]}]}]}));
    let entries = || cluster.get(kind, "", "guard").unwrap()["webhooks"].clone();
    let before = entries();
    kubectl(&cluster, &["delete", "namespace", "restarted", "--wait=false"]);
    diagnosed(&cluster, &["ns", "restarted"], "webhook-down");
    // The run continues until the finalizer of the ConfigMap is removed.
    let mut running = command(
        &cluster,
        &["ns", "restarted", "--force-up-to=neutralise", "--even-if-alive"],
    );
    let running = running
        .stdout(std::process::Stdio::piped())
        .stderr(std::process::Stdio::piped())
        .spawn()
        .unwrap();
    wait_for("the webhook to be out of the way", DEFAULT_TIMEOUT, || {
        (entries() != before).then_some(())
    });
    cluster.apiserver().kill();
    std::thread::sleep(std::time::Duration::from_secs(2));
    cluster.apiserver().restart();
    let free = r#"{"metadata": {"finalizers": null}}"#;
    kubectl(
        &cluster,
        &["patch", "cm", "held", "-n", "restarted", "--type=merge", "-p", free],
    );
    let ended = running.wait_with_output().unwrap();
    let text = String::from_utf8_lossy(&ended.stderr).into_owned();
    assert_eq!(entries(), before, "{text}");
    if ended.status.code() != Some(0) {
        // The run may have ended before the ConfigMap was released, because the flags allow no other change.
        assert_eq!(ended.status.code(), Some(4), "{text}");
        finalize(&cluster, &["ns", "restarted", "--force-up-to=neutralise"]).expect(0);
    }
    assert_eq!(entries(), before, "{text}");
    assert!(cluster.get("v1/Namespace", "", "restarted").is_none());
}

/// Two users run finalize at the same time.
#[test]
fn two_runs_at_once() {
    let scene = Scene::new("twice");
    for i in 0..20 {
        scene.config_map(&format!("c{i}"), &["example.com/one", "example.com/two"]);
    }
    scene.delete();
    let start = || {
        let command = command(scene.cluster, &["ns", "twice", "--force-up-to=strip"]);
        std::thread::spawn(move || run(command))
    };
    let (first, second) = (start(), start());
    let ends: Vec<Ran> = [first, second].into_iter().map(|t| t.join().unwrap()).collect();
    for ran in ends {
        ran.expect(0);
    }
    assert!(scene.is_gone());
}

/// Another user changes the object all the time. Changes of other fields are not a conflict.
#[test]
fn somebody_writes_to_the_object_meanwhile() {
    let scene = Scene::new("busy");
    scene.config_map("a", &["example.com/keep", "example.com/cleanup"]);
    scene.delete();
    let running = std::sync::atomic::AtomicBool::new(true);
    std::thread::scope(|scope| {
        scope.spawn(|| {
            let mut number = 0;
            while running.load(std::sync::atomic::Ordering::Relaxed) {
                number += 1;
                let patch = json!({"metadata": {"annotations": {"busy": number.to_string()}}});
                let written = scene.cluster.try_patch("v1/ConfigMap", "busy", "a", patch);
                if matches!(written, Err(kube::Error::Api(status)) if status.code == 404) {
                    break;
                }
            }
        });
        let ran = scene.finalize(&["--force-up-to=strip"]);
        running.store(false, std::sync::atomic::Ordering::Relaxed);
        ran.expect(0);
    });
    assert!(scene.is_gone());
}

/// finalize names a kind that it cannot list, and does not assume that there are no objects.
#[test]
fn a_kind_that_may_not_be_listed() {
    let scene = Scene::new("unlistable");
    scene.create(
        json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s", "finalizers": ["example.com/cleanup"]}}),
    );
    scene.delete();
    let rules = [
        testsupport::Rule::allow(
            "get,list,watch",
            "namespaces,configmaps,pods,leases.coordination.k8s.io",
        ),
        testsupport::Rule::allow("get,list", "nodes"),
    ];
    let user = scene.cluster.user_kubeconfig("unlistable", &rules);
    let blind = |args: &[&str]| {
        let mut command = command(
            scene.cluster,
            &[&["ns", "unlistable", "--dry-run=client"], args].concat(),
        );
        command.env("KUBECONFIG", &user);
        run(command).expect(0)
    };
    wait_for("the namespace controller to have had its time", DEFAULT_TIMEOUT, || {
        found(&blind(&["-o", "json"]))
            .iter()
            .any(|id| id == "unread")
            .then_some(())
    });
    assert_run!(blind(&[]), @"
    --- stderr
    namespace/unlistable has been Terminating for TIME: 1 cause holds it
    Warning: you are not allowed to list MANY kinds (ask for the ClusterRole kubectl-finalize-look): A, B, C, D, E and MORE more
    * you are not allowed to see what holds the namespace
        the namespace controller reports: Some resources are remaining: secrets. has 1 resource instances
        the namespace controller reports: Some content in the namespace has finalizers remaining: example.com/cleanup in 1 resource instances
        possible steps:
          by hand     ask for the ClusterRole kubectl-finalize-look, then re-run; or ask a user who has it to run the same command
      hint: only the steps marked 'by hand' above help
    --- exit Some(0)
    ");
    scene.finalize(&["--force-up-to=strip"]).expect(0);
}

/// An object of the largest size that the API server accepts.
#[test]
fn a_large_object_is_saved_and_freed() {
    let scene = Scene::new("large");
    let object = json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "big", "namespace": "large",
        "finalizers": ["example.com/cleanup"]}, "data": {"k": "v".repeat(1_040_000)}});
    kubectl_in(scene.cluster, &["create", "-f", "-"], &object.to_string());
    scene.delete();
    let ran = scene.finalize(&["--force-up-to=strip"]).expect(0);
    let folder = std::path::Path::new(&saved(&ran)).join("raw");
    let saved = std::fs::read_dir(folder).unwrap().filter_map(Result::ok);
    let saved = saved
        .map(|f| f.path())
        .find(|p| p.extension().is_some_and(|e| e == "json"))
        .unwrap();
    let saved: Value = serde_json::from_str(&std::fs::read_to_string(saved).unwrap()).unwrap();
    assert_eq!(saved["data"]["k"].as_str().unwrap().len(), 1_040_000);
}

/// A list of 100 MiB. finalize reads only the metadata.
#[test]
fn a_list_of_a_hundred_megabytes() {
    let scene = Scene::new("heavy");
    let filled = "x".repeat(1_000_000);
    std::thread::scope(|scope| {
        for part in 0..4 {
            let (scene, filled) = (&scene, &filled);
            scope.spawn(move || {
                for i in 0..25 {
                    let meta = json!({"name": format!("c{part}-{i}"), "finalizers": ["example.com/cleanup"]});
                    scene.create(
                        json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": {"all": filled}}),
                    );
                }
            });
        }
    });
    scene.delete();
    let document = scene.finalize(&["--dry-run=client", "-o", "json"]).expect(0).json();
    assert_eq!(document["causes"].as_array().unwrap().len(), 100);
    scene.finalize(&["--force-up-to=strip"]).expect(0);
    assert!(scene.is_gone());
}

/// A Role can have any name, so its messages can contain any character.
#[test]
fn names_with_control_characters() {
    let scene = Scene::new("named");
    let name = "a b?c#d\u{1b}[31m,e=f";
    let meta = json!({"name": name, "finalizers": ["example.com/cleanup"]});
    scene.create(json!({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": meta, "rules": []}));
    // This name is a prefix of the other.
    let meta = json!({"name": "a b", "finalizers": ["example.com/cleanup"]});
    scene.create(json!({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": meta, "rules": []}));
    kubectl(scene.cluster, &["delete", "role", name, "-n", "named", "--wait=false"]);
    let ran = finalize(scene.cluster, &["role", name, "-n", "named", "--dry-run=client"]).expect(0);
    assert_run!(ran.says_nothing_of("\u{1b}"), @"
    --- stderr
    role.rbac.authorization.k8s.io named/a b?c#d^[[31m,e=f has been Terminating for TIME: 1 cause holds it
    * role.rbac.authorization.k8s.io named/a b?c#d^[[31m,e=f waits for an unknown controller to remove its finalizer example.com/cleanup
        finalizer owner unknown
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (--force-up-to=strip)
      hint: as a last resort, re-run with --force-up-to=strip --namespace=named: this can leave objects behind
    --- exit Some(0)
    ");
    let ran = finalize(scene.cluster, &["role", name, "-n", "named", "--force-up-to=strip"]).expect(0);
    assert_steps!(ran.says_nothing_of("\u{1b}"), @"
    role.rbac.authorization.k8s.io named/a b?c#d^[[31m,e=f is deleted
    --- stderr
    taking step strip: role.rbac.authorization.k8s.io named/a b?c#d^[[31m,e=f: remove example.com/cleanup
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
    let other = kubectl(scene.cluster, &["get", "role", "a b", "-n", "named", "-o", "json"]);
    let other: Value = serde_json::from_str(&other).unwrap();
    assert_eq!(other["metadata"]["finalizers"], json!(["example.com/cleanup"]));
    assert!(other["metadata"]["deletionTimestamp"].is_null());
    scene.delete();
    scene.finalize(&["--force-up-to=strip"]).expect(0);
}

/// Another user releases the object and creates one with the same name. finalize does not change the new one.
#[test]
fn another_object_under_the_same_name() {
    let scene = Scene::new("renamed");
    scene.config_map("a", &["example.com/cleanup"]);
    kubectl(scene.cluster, &["delete", "cm", "a", "-n", "renamed", "--wait=false"]);
    let mut going = Live::start(command(
        scene.cluster,
        &["cm/a", "-n", "renamed", "--timeout=60s", "--watch"],
    ));
    going.wait_for("example.com/cleanup");
    let free = r#"{"metadata": {"finalizers": null}}"#;
    kubectl(
        scene.cluster,
        &["patch", "cm", "a", "-n", "renamed", "--type=merge", "-p", free],
    );
    scene.config_map("a", &["example.com/cleanup"]);
    assert_steps!(going.finish().expect(0), @"
    configmap renamed/a is deleted
    --- stderr
    --- exit Some(0)
    ");
    let other = scene.cluster.get("v1/ConfigMap", "renamed", "a").unwrap();
    assert_eq!(other["metadata"]["finalizers"], json!(["example.com/cleanup"]));
}

/// The objects of a kind that is not served any more still exist.
#[test]
fn a_kind_that_is_not_served_any_more() {
    // Lists of all kinds fail while one of them is not served.
    let scene = Scene::apart("unserved");
    let name = define(&scene, "orders", &[version("v1", true)]);
    scene.create(
        json!({"apiVersion": "unserved.example.com/v1", "kind": "Kindorders", "metadata": {"name": "o",
        "finalizers": ["example.com/cleanup"]}}),
    );
    let orders = "orders.unserved.example.com";
    kubectl(
        scene.cluster,
        &["delete", orders, "o", "-n", "unserved", "--wait=false"],
    );
    let mut going = Live::start(command(
        scene.cluster,
        &[orders, "o", "-n", "unserved", "--watch", "--timeout=25s"],
    ));
    going.wait_for("example.com/cleanup");
    let mut unserved = version("v1", true);
    unserved["served"] = json!(false);
    scene
        .cluster
        .patch(KIND, "", &name, json!({"spec": {"versions": [unserved]}}));
    assert_steps!(going.finish(), @"
    order.unserved.example.com unserved/o has been Terminating for TIME: 1 cause holds it
    * order.unserved.example.com unserved/o waits for an unknown controller to remove its finalizer example.com/cleanup
        finalizer owner unknown
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (--force-up-to=strip)
    --- stderr
    Warning: the API server does not respond; retrying: the API server no longer serves orders.unserved.example.com
    error: order.unserved.example.com unserved/o still exists after TIME; nothing was changed
      hint: as a last resort, re-run with --force-up-to=strip --namespace=unserved: this can leave objects behind
    --- exit Some(5)
    ");
    scene
        .cluster
        .patch(KIND, "", &name, json!({"spec": {"versions": [version("v1", true)]}}));
    wait_for("the kind to be served", DEFAULT_TIMEOUT, || {
        let ran = finalize(scene.cluster, &[orders, "o", "-n", "unserved", "--force-up-to=strip"]);
        (ran.code == Some(0)).then_some(())
    });
    scene.cluster.delete(KIND, "", &name);
}

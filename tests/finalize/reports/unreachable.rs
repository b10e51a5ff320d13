//! Dead webhooks for updates, not for deletions.

use serde_json::json;
use testsupport::{DEFAULT_TIMEOUT, wait_for};

use super::gates::{VALIDATING, entries, nobody, refused, webhook};
use crate::{
    custom::{KIND as DEFINITION, define, version},
    scene::Scene,
};

/// The webhook blocks the removal of the finalizer, and the kind has no subresource `status` to avoid it.
#[test]
fn r23_a_dead_webhook_that_is_asked_about_updates() {
    let scene = Scene::new("r23");
    let kind = define(&scene, "orders", &[version("v1", true)]);
    scene.config_map("a", &["example.com/cleanup"]);
    scene.create(
        json!({"apiVersion": "r23.example.com/v1", "kind": "Kindorders", "metadata": {"name": "o",
        "finalizers": ["example.com/cleanup"]}}),
    );
    let name = webhook(&scene, VALIDATING, &nobody(), &["UPDATE"], "*", "*");
    let before = entries(&scene, VALIDATING, &name);
    refused(&scene, &["cm", "a"], "failed calling webhook");
    scene.delete();
    assert_run!(scene.diagnosed("webhook-down"), @r#"
    --- stderr
    namespace/r23 has been Terminating for TIME: 1 cause holds it
    * webhook r23.example.com of validatingwebhookconfiguration/r23-webhook does not respond, so the API server refuses UPDATE
        service default/nope: dead (it does not exist)
        Post "https://nope.default.svc:443/?timeout=TIME": service "nope" not found
        blocks the deletion of configmap r23/a, order.r23.example.com r23/o
        possible steps:
          by hand     restore service default/nope and its pods
          neutralise  bypass webhook r23.example.com in namespace r23 until the run ends, only for you and the controllers that delete objects
      after that: configmap r23/a waits for an unknown controller to remove its finalizer example.com/cleanup
      after that: order.r23.example.com r23/o waits for an unknown controller to remove its finalizer example.com/cleanup
      hint: try the steps marked 'by hand' above first
      hint: to fix all these causes in one run, re-run with --force-up-to=strip: this can leave objects behind
    --- exit Some(0)
    "#);
    assert_steps!(scene.mended(&["--force-up-to=strip"]), @"
    namespace/r23 is deleted
    --- stderr
    taking step neutralise: bypass webhook r23.example.com in namespace r23 until the run ends, only for you and the controllers that delete objects
    taking step strip: configmap r23/a: remove example.com/cleanup
    taking step strip: order.r23.example.com r23/o: remove example.com/cleanup
    validatingwebhookconfiguration.admissionregistration.k8s.io/r23-webhook restored
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
    assert_eq!(entries(&scene, VALIDATING, &name), before);
    scene.cluster.delete(VALIDATING, "", &name);
    scene.cluster.delete(DEFINITION, "", &kind);
}

/// The controller is alive, but its own updates fail. The bypass of the webhook is enough.
#[test]
fn r23_a_dead_webhook_before_a_living_controller() {
    let scene = Scene::new("r23-alive");
    let cluster = scene.cluster;
    let kind = define(&scene, "invoices", &[version("v1", true)]);
    let ops = cluster.namespace("r23-ops");
    // finalize finds the controller because its ServiceAccount can change the finalizers of the kind.
    let resources = "invoices.r23-alive.example.com,invoices.r23-alive.example.com/finalizers";
    let rules = [testsupport::Rule::allow("get,list,update,patch", resources)];
    let config = cluster.token_kubeconfig("r23-ops", "keeper", std::time::Duration::from_secs(900), &rules);
    ops.create(
        json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "keeper"}, "spec": {"replicas": 1,
        "selector": {"matchLabels": {"app": "keeper"}}, "template": {"metadata": {"labels": {"app": "keeper"}},
            "spec": {"serviceAccountName": "keeper", "containers": [{"name": "c", "image": "i"}]}}}}),
    );
    wait_for("the controller to be Ready", DEFAULT_TIMEOUT, || {
        let deployment = cluster.get("apps/v1/Deployment", "r23-ops", "keeper")?;
        (deployment["status"]["readyReplicas"] == 1).then_some(())
    });
    scene.create(
        json!({"apiVersion": "r23-alive.example.com/v1", "kind": "Kindinvoices", "metadata": {"name": "i",
        "finalizers": ["example.com/cleanup"]}}),
    );
    let name = webhook(
        &scene,
        VALIDATING,
        &nobody(),
        &["UPDATE"],
        "r23-alive.example.com",
        "invoices",
    );
    let before = entries(&scene, VALIDATING, &name);
    refused(&scene, &["invoices", "i"], "failed calling webhook");
    scene.delete();
    assert_run!(scene.diagnosed("webhook-down"), @r#"
    --- stderr
    namespace/r23-alive has been Terminating for TIME: 1 cause holds it
    * webhook r23-alive.example.com of validatingwebhookconfiguration/r23-alive-webhook does not respond, so the API server refuses UPDATE
        service default/nope: dead (it does not exist)
        Post "https://nope.default.svc:443/?timeout=TIME": service "nope" not found
        blocks the deletion of invoice.r23-alive.example.com r23-alive/i
        possible steps:
          by hand     restore service default/nope and its pods
          neutralise  bypass webhook r23-alive.example.com in namespace r23-alive until the run ends, only for you, system:serviceaccount:r23-ops:keeper and the controllers that delete objects
      after that: invoice.r23-alive.example.com r23-alive/i waits for keeper to remove its finalizer example.com/cleanup
      hint: the next step is 'neutralise': re-run with --force-up-to=neutralise to allow it
    --- exit Some(0)
    "#);
    // An operator tries again and again.
    let ends = std::sync::atomic::AtomicBool::new(false);
    std::thread::scope(|scope| {
        scope.spawn(|| {
            while !ends.load(std::sync::atomic::Ordering::Relaxed) {
                let mut keeper = assert_cmd::Command::new(cluster.kubectl());
                keeper
                    .env("KUBECONFIG", &config)
                    .args(["patch", "invoices", "i", "-n", "r23-alive", "--type=merge"]);
                let _ = keeper.args(["-p", r#"{"metadata": {"finalizers": null}}"#]).output();
                std::thread::sleep(std::time::Duration::from_millis(500));
            }
        });
        let ran = scene.finalize(&["--force-up-to=neutralise"]);
        ends.store(true, std::sync::atomic::Ordering::Relaxed);
        assert_steps!(ran.expect(0), @"
        namespace/r23-alive is deleted
        --- stderr
        taking step neutralise: bypass webhook r23-alive.example.com in namespace r23-alive until the run ends, only for you, system:serviceaccount:r23-ops:keeper and the controllers that delete objects
        validatingwebhookconfiguration.admissionregistration.k8s.io/r23-alive-webhook restored
        changed objects are saved; to restore them: kubectl finalize restore SAVED
        --- exit Some(0)
        ");
    });
    assert_eq!(entries(&scene, VALIDATING, &name), before);
    scene.cluster.delete(VALIDATING, "", &name);
    scene.cluster.delete(DEFINITION, "", &kind);
}

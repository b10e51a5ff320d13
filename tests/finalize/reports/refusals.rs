//! Webhooks, rules and writers that make the removal of a finalizer invalid, or undo it.

use serde_json::{Value, json};
use testsupport::{DEFAULT_TIMEOUT, Https, wait_for};

use super::gates::{ALL, MUTATING, VALIDATING, client, entries, nobody, refused, removal, webhook, writes};
use crate::{
    custom::{KIND as DEFINITION, define, version},
    kit::{diagnosed, finalize, kubectl},
    scene::Scene,
};

/// Creates a definition with a field that must be a small number.
fn strict(scene: &Scene, plural: &str, more: Value) -> String {
    let mut only = version("v1", true);
    only["schema"]["openAPIV3Schema"] = json!({"type": "object", "properties": {
        "spec": {"type": "object", "properties": {"size": {"type": "integer", "maximum": 3}}}}});
    testsupport::merge(&mut only["schema"]["openAPIV3Schema"], more);
    define(scene, plural, &[only])
}

/// The webhook answers, but its changes make every object invalid.
#[test]
fn r29_a_mutating_webhook_that_makes_every_change_invalid() {
    let scene = Scene::new("r29-change");
    let kind = strict(&scene, "boxes", json!({}));
    let object = json!({"apiVersion": "r29-change.example.com/v1", "kind": "Kindboxes", "metadata": {"name": "b",
        "finalizers": ["example.com/cleanup"]}, "spec": {"size": 1}});
    scene.create(object);
    let backend = Https::start(|asked| {
        let patch = json!([{"op": "replace", "path": "/spec/size", "value": 4}]);
        Some(asked.patched(&patch))
    });
    let name = webhook(
        &scene,
        MUTATING,
        &client(&backend),
        &["UPDATE"],
        "r29-change.example.com",
        "boxes",
    );
    let before = entries(&scene, MUTATING, &name);
    refused(&scene, &["boxes", "b"], "spec.size");
    scene.delete();
    let mark = scene.cluster.audit().mark();
    assert_steps!(scene.finalize(&ALL).expect(4), @r#"
    namespace/r29-change has been Terminating for TIME: 1 cause holds it
    * cannot change boxe.r29-change.example.com r29-change/b: the result would be invalid
        Kindboxes.r29-change.example.com "b" is invalid: spec.size: Invalid value: 4: spec.size in body should be less than or equal to 3
        webhook r29-change.example.com of mutatingwebhookconfiguration/r29-change-webhook can change the object before its validation
        possible steps:
          by hand     ask the owner of mutatingwebhookconfiguration/r29-change-webhook to correct webhook r29-change.example.com, or to exclude namespace r29-change from it
      after that: boxe.r29-change.example.com r29-change/b waits for an unknown controller to remove its finalizer example.com/cleanup
    --- stderr
    error: namespace/r29-change is still held; nothing was changed
      hint: only the steps marked 'by hand' above help
    --- exit Some(4)
    "#);
    let to_it = writes(&scene, mark)
        .into_iter()
        .filter(|r| r.resource == "boxes")
        .count();
    assert_eq!(to_it, 0);
    assert_eq!(entries(&scene, MUTATING, &name), before);
    scene.cluster.delete(MUTATING, "", &name);
    wait_for("it to be out of force", DEFAULT_TIMEOUT, || {
        removal(&scene, &["boxes", "b"]).is_empty().then_some(())
    });
    scene.mended_as_hinted();
    scene.cluster.delete(DEFINITION, "", &kind);
}

/// The API server accepts the dry run, but the finalizer is still there afterwards.
#[test]
fn r29_a_mutating_webhook_that_writes_the_finalizer_back() {
    let scene = Scene::new("r29-back");
    scene.config_map("a", &["example.com/cleanup"]);
    let backend = Https::start(|asked| {
        let patch = json!([{"op": "add", "path": "/metadata/finalizers", "value": ["example.com/cleanup"]}]);
        Some(asked.patched(&patch))
    });
    let name = webhook(&scene, MUTATING, &client(&backend), &["UPDATE"], "", "configmaps");
    kubectl(scene.cluster, &["delete", "cm", "a", "-n", "r29-back", "--wait=false"]);
    let target = ["cm/a", "-n", "r29-back"];
    diagnosed(scene.cluster, &target, "change-refused");
    let mark = scene.cluster.audit().mark();
    assert_steps!(finalize(scene.cluster, &[&target[..], &ALL].concat()).expect(4), @"
    configmap r29-back/a has been Terminating for TIME: 1 cause holds it
    * a webhook or policy restores finalizer example.com/cleanup of configmap r29-back/a when it is removed
        possible source: webhook r29-back.example.com of mutatingwebhookconfiguration/r29-back-webhook
        possible steps:
          by hand     ask the owner of the webhook or policy to change it; finalize never bypasses it
      after that: configmap r29-back/a waits for an unknown controller to remove its finalizer example.com/cleanup
    --- stderr
    error: configmap r29-back/a is still held; nothing was changed
      hint: only the steps marked 'by hand' above help
    --- exit Some(4)
    ");
    assert!(writes(&scene, mark).is_empty());
    scene.cluster.delete(MUTATING, "", &name);
}

/// A validation rule that no object satisfies.
#[test]
fn r29_a_rule_that_refuses_every_change() {
    let scene = Scene::new("r29-rule");
    let kind = strict(&scene, "crates", json!({}));
    scene.create(
        json!({"apiVersion": "r29-rule.example.com/v1", "kind": "Kindcrates", "metadata": {"name": "c",
        "finalizers": ["example.com/cleanup"]}, "spec": {"size": 1}}),
    );
    let mut frozen = scene.cluster.get(DEFINITION, "", &kind).unwrap()["spec"]["versions"].clone();
    frozen[0]["schema"]["openAPIV3Schema"]["x-kubernetes-validations"] =
        json!([{"rule": "!has(self.spec) || self.spec.size > 9", "message": "crates are frozen"}]);
    scene
        .cluster
        .patch(DEFINITION, "", &kind, json!({"spec": {"versions": frozen}}));
    refused(&scene, &["crates", "c"], "crates are frozen");
    scene.delete();
    assert_steps!(scene.finalize(&ALL).expect(4), @r#"
    namespace/r29-rule has been Terminating for TIME: 1 cause holds it
    * cannot change crate.r29-rule.example.com r29-rule/c: the result would be invalid
        Kindcrates.r29-rule.example.com "c" is invalid: <nil>: Invalid value: crates are frozen
        the object violates the rule "!has(self.spec) || self.spec.size > 9" in the schema of customresourcedefinition/crates.r29-rule.example.com
        possible steps:
          by hand     ask the owner of customresourcedefinition/crates.r29-rule.example.com to correct or remove this rule (x-kubernetes-validations)
      after that: crate.r29-rule.example.com r29-rule/c waits for an unknown controller to remove its finalizer example.com/cleanup
    --- stderr
    error: namespace/r29-rule is still held; nothing was changed
      hint: only the steps marked 'by hand' above help
    --- exit Some(4)
    "#);
    let open = json!([{"rule": "true"}]);
    frozen[0]["schema"]["openAPIV3Schema"]["x-kubernetes-validations"] = open;
    scene
        .cluster
        .patch(DEFINITION, "", &kind, json!({"spec": {"versions": frozen}}));
    wait_for("the rule to be out of force", DEFAULT_TIMEOUT, || {
        removal(&scene, &["crates", "c"]).is_empty().then_some(())
    });
    scene.mended_as_hinted();
    scene.cluster.delete(DEFINITION, "", &kind);
}

/// A GitOps controller restores the webhook configuration within a second.
#[test]
fn r29_a_configuration_that_is_written_back() {
    let scene = Scene::new("r29-gitops");
    scene.config_map("a", &[]);
    // So many that the namespace controller cannot delete all before the configuration is written back.
    for number in 0..600 {
        scene.config_map(&format!("b-{number}"), &[]);
    }
    let name = webhook(&scene, VALIDATING, &nobody(), &["DELETE"], "", "configmaps");
    // As if Argo CD had applied it from Git.
    let manager = "--field-manager=argocd-controller";
    let mut made = scene.cluster.get(VALIDATING, "", &name).unwrap();
    scene.cluster.delete(VALIDATING, "", &name);
    made["metadata"] = json!({"name": name});
    crate::kit::kubectl_in(scene.cluster, &["create", manager, "-f", "-"], &made.to_string());
    let before = entries(&scene, VALIDATING, &name);
    wait_for("the webhook", DEFAULT_TIMEOUT, || {
        let ran = finalize(scene.cluster, &["cm/a", "-n", "r29-gitops", "--dry-run=client"]);
        ran.text().contains("r29-gitops.example.com").then_some(())
    });
    scene.delete();
    let ends = std::sync::atomic::AtomicBool::new(false);
    std::thread::scope(|scope| {
        scope.spawn(|| {
            while !ends.load(std::sync::atomic::Ordering::Relaxed) {
                if entries(&scene, VALIDATING, &name) != before {
                    let back = json!({"webhooks": before}).to_string();
                    let kind = "validatingwebhookconfiguration";
                    kubectl(
                        scene.cluster,
                        &["patch", kind, &name, "--type=merge", manager, "-p", &back],
                    );
                }
                std::thread::sleep(std::time::Duration::from_millis(100));
            }
        });
        let ran = scene.finalize(&["--force-up-to=neutralise"]);
        ends.store(true, std::sync::atomic::Ordering::Relaxed);
        let mut ran = ran.expect(4);
        // The number of objects that were deleted during the bypass differs.
        let of_it = ran.stdout.lines().filter(|line| line.contains(&name));
        ran.stdout = of_it.map(|line| format!("{line}\n")).collect();
        assert_steps!(ran, @"
        * webhook r29-gitops.example.com of validatingwebhookconfiguration/r29-gitops-webhook does not respond, so the API server refuses DELETE
            this run bypassed the webhook, but another user or controller has restored validatingwebhookconfiguration/r29-gitops-webhook (according to its managedFields: argocd-controller)
              by hand     suspend the GitOps controller or operator that restores validatingwebhookconfiguration/r29-gitops-webhook, then re-run
        --- stderr
        taking step neutralise: bypass webhook r29-gitops.example.com in namespace r29-gitops until the run ends, only for you and the controllers that delete objects
        validatingwebhookconfiguration.admissionregistration.k8s.io/r29-gitops-webhook not restored: another user or controller has changed matchConditions of r29-gitops.example.com since (according to its managedFields: argocd-controller)
        changed objects are saved; to restore them: kubectl finalize restore SAVED
        error: namespace/r29-gitops is still held
          hint: only the steps marked 'by hand' above help
        --- exit Some(4)
        ");
    });
    assert_eq!(entries(&scene, VALIDATING, &name), before);
    scene.cluster.delete(VALIDATING, "", &name);
    scene.finalize(&[]).expect(0);
}

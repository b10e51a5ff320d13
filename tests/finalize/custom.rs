//! Custom resources: conversion, removed versions, policies.

use serde_json::{Value, json};
use testsupport::{DEFAULT_TIMEOUT, wait_for};

use crate::{
    kit::{diagnosed, finalize, kubectl},
    scene::Scene,
};

pub const KIND: &str = "apiextensions.k8s.io/v1/CustomResourceDefinition";

pub fn version(name: &str, stored: bool) -> Value {
    json!({"name": name, "served": true, "storage": stored,
        "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}})
}

/// Creates a definition with these versions, and waits until the API server serves it.
pub fn define(scene: &Scene, plural: &str, versions: &[Value]) -> String {
    let group = format!("{}.example.com", scene.name);
    let name = format!("{plural}.{group}");
    let kind = format!("Kind{plural}");
    scene.cluster.create(json!({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
        "metadata": {"name": name}, "spec": {"group": group, "scope": "Namespaced", "versions": versions,
        "names": {"plural": plural, "singular": plural.trim_end_matches('s'), "kind": kind, "listKind": format!("{kind}List")}}}));
    wait_for("the definition", DEFAULT_TIMEOUT, || {
        let conditions = scene.cluster.get(KIND, "", &name)?["status"]["conditions"].clone();
        let established = |c: &Value| c["type"] == "Established" && c["status"] == "True";
        conditions.as_array()?.iter().any(established).then_some(())
    });
    name
}

#[test]
fn s07_a_conversion_webhook_that_is_gone() {
    let scene = Scene::apart("s07");
    let name = define(&scene, "gizmos", &[version("v1", true), version("v2", false)]);
    scene.create(json!({"apiVersion": "s07.example.com/v1", "kind": "Kindgizmos", "metadata": {"name": "g"}}));
    let conversion = json!({"spec": {"conversion": {"strategy": "Webhook", "webhook": {"conversionReviewVersions": ["v1"],
        "clientConfig": {"service": {"namespace": "default", "name": "nope"}}}}}});
    scene.cluster.patch(KIND, "", &name, conversion);
    let before = scene.cluster.get(KIND, "", &name).unwrap()["spec"].clone();
    scene.delete();
    assert_run!(scene.diagnosed("conversion-down"), @r#"
    --- stderr
    namespace/s07 has been Terminating for TIME: 1 cause holds it
    Warning: the API server refuses DELETE of gizmo.s07.example.com s07/g: conversion webhook for s07.example.com/v1, Kind=Kindgizmos failed: Post "https://nope.default.svc:443/?timeout=TIME": service "nope" not found
    * the conversion webhook of gizmos.s07.example.com does not respond
        conversion webhook for s07.example.com/v1, Kind=Kindgizmos failed: Post "https://nope.default.svc:443/?timeout=TIME": service "nope" not found
        blocks the deletion of namespace/s07
        possible steps:
          by hand     repair the conversion webhook
          narrow      delete gizmo.s07.example.com g through version v1, which needs no conversion
          neutralise  [loses data] set the conversion strategy of gizmos.s07.example.com to None until the run ends; until then, all clients read and write its objects without conversion
      hint: the next step is 'narrow': re-run with --force-up-to=narrow to allow it
    --- exit Some(0)
    "#);
    assert_steps!(scene.mended_as_hinted(), @"
    namespace/s07 is deleted
    --- stderr
    taking step narrow: delete gizmo.s07.example.com g through version v1, which needs no conversion
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
    assert_eq!(scene.cluster.get(KIND, "", &name).unwrap()["spec"], before);
    scene.cluster.delete(KIND, "", &name);
}

#[test]
fn s28_a_stored_version_that_is_not_there_any_more() {
    let scene = Scene::apart("s28");
    let name = define(&scene, "relics", &[version("v1alpha1", true), version("v1", false)]);
    scene.create(json!({"apiVersion": "s28.example.com/v1alpha1", "kind": "Kindrelics", "metadata": {"name": "r"}}));
    scene.cluster.patch(
        KIND,
        "",
        &name,
        json!({"spec": {"versions": [version("v1alpha1", false), version("v1", true)]}}),
    );
    scene
        .cluster
        .patch_status(KIND, "", &name, json!({"status": {"storedVersions": ["v1"]}}));
    scene
        .cluster
        .patch(KIND, "", &name, json!({"spec": {"versions": [version("v1", true)]}}));
    scene.delete();
    assert_run!(scene.diagnosed("version-gone"), @"
    --- stderr
    namespace/s28 has been Terminating for TIME: 1 cause holds it
    * objects of relics.s28.example.com are stored in version v1alpha1, which its definition lacks: no namespace can be deleted
        request to convert CR from an invalid group/version: s28.example.com/v1alpha1
        blocks the deletion of namespace/s28
        possible steps:
          repair      add version v1alpha1 to relics.s28.example.com again, with storage: false
          finalize    [can leave objects behind] remove the namespace although its relics.s28.example.com cannot be listed; any that exist stay in etcd (--leave-behind=relics.s28.example.com)
      hint: the next step is 'repair': re-run with --force-up-to=repair to allow it
    --- exit Some(0)
    ");
    assert_steps!(scene.mended_as_hinted(), @"
    namespace/s28 is deleted
    --- stderr
    taking step repair: add version v1alpha1 to relics.s28.example.com again, with storage: false
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
    scene.cluster.delete(KIND, "", &name);
}

#[test]
fn s19_a_policy_that_somebody_has_made_is_kept() {
    let scene = Scene::new("s19");
    scene.config_map("a", &[]);
    let policy = "admissionregistration.k8s.io/v1";
    scene.cluster.create(json!({"apiVersion": policy, "kind": "ValidatingAdmissionPolicy", "metadata": {"name": "s19-no-delete"},
        "spec": {"failurePolicy": "Fail", "validations": [{"expression": "false", "message": "kept"}], "matchConstraints": {
            "resourceRules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["DELETE"], "resources": ["configmaps"]}]}}}));
    scene.cluster.create(
        json!({"apiVersion": policy, "kind": "ValidatingAdmissionPolicyBinding", "metadata": {"name": "s19-binding"},
        "spec": {"policyName": "s19-no-delete", "validationActions": ["Deny"], "matchResources": {
            "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "s19"}}}}}),
    );
    wait_for("the policy", DEFAULT_TIMEOUT, || {
        let ran = crate::kit::finalize(scene.cluster, &["cm/a", "-n", "s19", "--dry-run=client"]);
        ran.text().contains("s19-no-delete").then_some(())
    });
    scene.delete();
    assert_run!(scene.diagnosed("denied"), @"
    --- stderr
    namespace/s19 has been Terminating for TIME: 1 cause holds it
    * DELETE is denied by ValidatingAdmissionPolicy s19-no-delete (binding s19-binding)
        ValidatingAdmissionPolicy s19-no-delete (binding s19-binding): alive (it responds: the denial is intentional)
        its message: kept
        blocks the deletion of configmap s19/a, configmap s19/kube-root-ca.crt
        possible steps:
          by hand     ask the owner of the webhook or policy to change it; finalize never bypasses it
      hint: only the steps marked 'by hand' above help
    --- exit Some(0)
    ");
    // With any level of force.
    scene
        .finalize(&["--force-up-to=finalize", "--timeout=3s"])
        .says("s19-no-delete");
    assert!(!scene.is_gone());
    kubectl(
        scene.cluster,
        &["delete", "validatingadmissionpolicybinding", "s19-binding"],
    );
    wait_for("the namespace to go by itself", DEFAULT_TIMEOUT * 3, || {
        scene.is_gone().then_some(())
    });
}

fn is_deleting(scene: &Scene, kind: &str, name: &str) {
    wait_for("the object to be deleted", DEFAULT_TIMEOUT, || {
        let object = scene.cluster.get(kind, &scene.name, name)?;
        object["metadata"]["deletionTimestamp"].is_string().then_some(())
    });
}

/// The definition waits for its objects. Without its finalizer they would stay in etcd (S8b).
#[test]
fn s08_a_definition_that_waits_for_its_objects() {
    let scene = Scene::new("s08");
    let name = define(&scene, "widgets", &[version("v1", true)]);
    scene.create(
        json!({"apiVersion": "s08.example.com/v1", "kind": "Kindwidgets", "metadata": {"name": "w",
        "finalizers": ["example.com/cleanup"]}}),
    );
    kubectl(scene.cluster, &["delete", "crd", &name, "--wait=false"]);
    is_deleting(&scene, "s08.example.com/v1/Kindwidgets", "w");
    let crd = format!("crd/{name}");
    assert_run!(finalize(scene.cluster, &[&crd, "--dry-run=client"]).expect(0), @"
    --- stderr
    customresourcedefinition.apiextensions.k8s.io/widgets.s08.example.com has been Terminating for TIME: 1 cause holds it
    * widget.s08.example.com s08/w waits for an unknown controller to remove its finalizer example.com/cleanup
        finalizer owner unknown
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (--force-up-to=strip)
      after that: customresourcedefinition.apiextensions.k8s.io/widgets.s08.example.com waits until its objects are deleted: widget.s08.example.com s08/w
      hint: as a last resort, re-run with --force-up-to=strip: this can leave objects behind
    --- exit Some(0)
    ");
    finalize(scene.cluster, &[&crd]).expect(4);
    finalize(scene.cluster, &[&crd, "--force-up-to=strip"]).expect(0);
    assert!(scene.cluster.get(KIND, "", &name).is_none());
}

/// The API server cannot list its objects.
#[test]
fn s08c_a_definition_whose_objects_cannot_be_converted() {
    let scene = Scene::apart("s08c");
    let name = define(&scene, "gears", &[version("v1", true), version("v2", false)]);
    scene.create(
        json!({"apiVersion": "s08c.example.com/v1", "kind": "Kindgears", "metadata": {"name": "g",
        "finalizers": ["example.com/cleanup"]}}),
    );
    let broken = json!({"spec": {"versions": [version("v1", false), version("v2", true)], "conversion": {"strategy": "Webhook",
        "webhook": {"conversionReviewVersions": ["v1"],
            "clientConfig": {"service": {"namespace": "default", "name": "nope"}}}}}});
    scene.cluster.patch(KIND, "", &name, broken);
    kubectl(scene.cluster, &["delete", "crd", &name, "--wait=false"]);
    let crd = format!("crd/{name}");
    assert_run!(diagnosed(scene.cluster, &[&crd], "conversion-down"), @r#"
    --- stderr
    customresourcedefinition.apiextensions.k8s.io/gears.s08c.example.com has been Terminating for TIME: 2 causes hold it
    Warning: the API server refuses DELETE of gear.s08c.example.com s08c/g: conversion webhook for s08c.example.com/v1, Kind=Kindgears failed: Post "https://nope.default.svc:443/?timeout=TIME": service "nope" not found
    * customresourcedefinition.apiextensions.k8s.io/gears.s08c.example.com waits until its objects are deleted: gear.s08c.example.com s08c/g
        the API server: alive (it deletes these objects)
        without its finalizer, they stay in etcd and reappear when the definition is created again
    * the conversion webhook of gears.s08c.example.com does not respond
        conversion webhook for s08c.example.com/v1, Kind=Kindgears failed: Post "https://nope.default.svc:443/?timeout=TIME": service "nope" not found
        possible steps:
          by hand     repair the conversion webhook
          neutralise  [loses data] set the conversion strategy of gears.s08c.example.com to None until the run ends; until then, all clients read and write its objects without conversion
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=neutralise: this loses data
    --- exit Some(0)
    "#);
    assert_steps!(finalize(scene.cluster, &[&crd, "--force-up-to=strip"]).expect(0), @"
    customresourcedefinition.apiextensions.k8s.io/gears.s08c.example.com is deleted
    --- stderr
    taking step neutralise: set the conversion strategy of gears.s08c.example.com to None until the run ends; until then, all clients read and write its objects without conversion
    taking step strip: gear.s08c.example.com s08c/g: remove example.com/cleanup
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
    assert!(scene.cluster.get(KIND, "", &name).is_none());
}

/// The schema became stricter, so the API server refuses every change, also that of the finalizers.
#[test]
fn s27_an_object_that_its_schema_does_not_allow() {
    let scene = Scene::new("s27");
    let name = define(&scene, "stricts", &[version("v1", true)]);
    scene.create(
        json!({"apiVersion": "s27.example.com/v1", "kind": "Kindstricts", "metadata": {"name": "nospec",
        "finalizers": ["example.com/cleanup"]}}),
    );
    let mut stricter = version("v1", true);
    stricter["schema"]["openAPIV3Schema"] = json!({"type": "object", "required": ["spec"], "properties": {
        "spec": {"type": "object", "required": ["size", "mode"], "properties": {
            "size": {"type": "integer", "minimum": 1}, "mode": {"type": "string", "enum": ["fast", "slow"]}}}}});
    scene
        .cluster
        .patch(KIND, "", &name, json!({"spec": {"versions": [stricter]}}));
    wait_for("the schema", DEFAULT_TIMEOUT, || {
        let mut touch = assert_cmd::Command::new(scene.cluster.kubectl());
        touch.env("KUBECONFIG", scene.cluster.kubeconfig());
        let touch = touch.args(["-n", "s27", "annotate", "--overwrite", &name, "nospec", "touched=yes"]);
        let said = touch.output().unwrap();
        String::from_utf8_lossy(&said.stderr)
            .contains("Required value")
            .then_some(())
    });
    scene.delete();
    assert_run!(scene.finalize(&["--dry-run=client"]).expect(0), @"
    --- stderr
    namespace/s27 has been Terminating for TIME: 1 cause holds it
    * strict.s27.example.com s27/nospec waits for an unknown controller to remove its finalizer example.com/cleanup
        finalizer owner unknown
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (--force-up-to=strip)
      hint: as a last resort, re-run with --force-up-to=strip: this can leave objects behind
    --- exit Some(0)
    ");
    scene.mended_as_hinted();
    scene.cluster.delete(KIND, "", &name);
}

//! Namespaces.

use serde_json::json;
use testsupport::{DEFAULT_TIMEOUT, wait_for};

use crate::{
    kit::{finalize, kubectl, kubectl_in},
    scene::Scene,
};

#[test]
fn s01_one_object_with_an_unknown_finalizer() {
    let scene = Scene::new("s01");
    scene.config_map("a", &["example.com/cleanup"]);
    scene.config_map("b", &[]);
    scene.delete();
    assert_run!(scene.finalize(&["--dry-run=client"]).expect(0), @"
    --- stderr
    namespace/s01 has been Terminating for TIME: 1 cause holds it
    * configmap s01/a waits for an unknown controller to remove its finalizer example.com/cleanup
        finalizer owner unknown
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (--force-up-to=strip)
      hint: as a last resort, re-run with --force-up-to=strip: this can leave objects behind
    --- exit Some(0)
    ");
    let ran = scene.finalize(&["--timeout=20s"]).expect(4);
    assert!(!scene.is_gone(), "{}", ran.text());
    assert_steps!(scene.mended_as_hinted(), @"
    namespace/s01 is deleted
    --- stderr
    taking step strip: configmap s01/a: remove example.com/cleanup
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
}

#[test]
fn s13_a_foreign_finalizer_on_the_namespace() {
    let scene = Scene::new("s13");
    scene.cluster.patch(
        "v1/Namespace",
        "",
        &scene.name,
        json!({"metadata": {"finalizers": ["controller.cattle.io/namespace-auth"]}}),
    );
    scene.delete();
    assert_run!(scene.finalize(&["--dry-run=client"]).expect(0), @"
    --- stderr
    namespace/s13 has been Terminating for TIME: 1 cause holds it
    * namespace/s13 waits for Rancher server, through its cluster agent to remove its finalizer controller.cattle.io/namespace-auth
        Rancher server, through its cluster agent: state unknown (no workload has its usual name: it is uninstalled, or does not run in a pod)
        the finalizer ensures that Rancher notices the deletion, and then removes the namespace from the cluster roles of its project
        possible steps:
          by hand     start the controller
          strip       remove this finalizer; the cluster roles of its project can still name the deleted namespace (--force-up-to=strip)
      hint: the next step is 'strip': re-run with --force-up-to=strip to allow it
    --- exit Some(0)
    ");
    scene.mended_as_hinted();
}

#[test]
fn s03_pods_go_first() {
    testsupport::needs!(33, "namespaces that delete their pods first");
    let scene = Scene::new("s03");
    scene.create(
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p", "finalizers": ["example.com/pod"]},
        "spec": {"schedulerName": "nobody", "containers": [{"name": "c", "image": "i"}]}}),
    );
    scene.config_map("untouched", &["example.com/later"]);
    scene.delete();
    // All its conditions report success, but the deletion of the other objects has not started.
    assert_run!(scene.finalize(&["--dry-run=client"]).expect(0), @"
    --- stderr
    namespace/s03 has been Terminating for TIME: 1 cause holds it
    * pod s03/p waits for an unknown controller to remove its finalizer example.com/pod
        finalizer owner unknown
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (--force-up-to=strip)
    still to be deleted by the namespace controller: SOME objects
      hint: as a last resort, re-run with --force-up-to=strip: this can leave objects behind
    --- exit Some(0)
    ");
    assert_steps!(scene.mended_as_hinted(), @"
    namespace/s03 is deleted
    --- stderr
    taking step strip: pod s03/p: remove example.com/pod
    taking step strip: configmap s03/untouched: remove example.com/later
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
}

#[test]
fn s12_the_deepest_dependent_is_the_one_that_holds() {
    let scene = Scene::new("s12");
    let owner = scene.config_map("owner", &[]);
    let child = scene.create(
        json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "child",
        "finalizers": ["example.com/child"], "ownerReferences": [{"apiVersion": "v1", "kind": "ConfigMap",
        "name": "owner", "uid": owner["metadata"]["uid"], "blockOwnerDeletion": true}]}}),
    );
    assert!(child["metadata"]["uid"].is_string());
    kubectl(
        scene.cluster,
        &[
            "delete",
            "cm",
            "owner",
            "-n",
            "s12",
            "--cascade=foreground",
            "--wait=false",
        ],
    );
    wait_for("the dependent to be deleted", DEFAULT_TIMEOUT, || {
        let child = scene.cluster.get("v1/ConfigMap", "s12", "child")?;
        child["metadata"]["deletionTimestamp"].is_string().then_some(())
    });
    assert_run!(finalize(scene.cluster, &["cm/owner", "-n", "s12", "--dry-run=client"]).expect(0), @"
    --- stderr
    configmap s12/owner has been Terminating for TIME: 1 cause holds it
    * configmap s12/child waits for an unknown controller to remove its finalizer example.com/child
        finalizer owner unknown
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (--force-up-to=strip)
      after that: configmap s12/owner is deleted in the foreground and waits for configmap s12/child
      hint: as a last resort, re-run with --force-up-to=strip --namespace=s12: this can leave objects behind
    --- exit Some(0)
    ");
    finalize(scene.cluster, &["cm/owner", "-n", "s12", "--force-up-to=strip"]).expect(0);
    assert!(scene.cluster.get("v1/ConfigMap", "s12", "child").is_none());
}

#[test]
fn s14_a_finalizer_in_the_spec_of_the_namespace() {
    let cluster = crate::scene::whole();
    cluster.create(
        json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "s14", "labels": {"keep": "me"}},
        "spec": {"finalizers": ["kubernetes", "example.com/origin"]}}),
    );
    let scene = Scene::of(cluster, "s14".into());
    scene.delete();
    assert_run!(scene.finalize(&["--dry-run=client"]).expect(0), @"
    --- stderr
    namespace/s14 has been Terminating for TIME: 1 cause holds it
    * spec.finalizers of the namespace contains example.com/origin, which the namespace controller does not remove
        possible steps:
          strip       [can leave objects behind] remove example.com/origin from spec.finalizers (--force-up-to=strip)
      hint: as a last resort, re-run with --force-up-to=strip: this can leave objects behind
    --- exit Some(0)
    ");
    assert_steps!(scene.mended_as_hinted(), @"
    namespace/s14 is deleted
    --- stderr
    taking step strip: remove example.com/origin from spec.finalizers
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
}

#[test]
fn s15_a_zombie_is_deleted_once_more() {
    let scene = Scene::new("s15");
    scene.config_map("live", &[]);
    let mut namespace = scene.cluster.get("v1/Namespace", "", "s15").unwrap();
    namespace["spec"]["finalizers"] = json!([]);
    kubectl_in(
        scene.cluster,
        &["replace", "--raw", "/api/v1/namespaces/s15/finalize", "-f", "-"],
        &namespace.to_string(),
    );
    assert_run!(scene.finalize(&["--dry-run=client"]).expect(0), @"
    --- stderr
    namespace/s15 is not being deleted
    Warning: spec.finalizers of this namespace is empty: if you delete the namespace now, its content stays in etcd without a namespace
    --- exit Some(0)
    ");
    kubectl(scene.cluster, &["delete", "namespace", "s15", "--wait=false"]);
    assert_run!(scene.finalize(&["--dry-run=client"]).expect(0), @"
    --- stderr
    namespace/s15 has been Terminating for TIME: 1 cause holds it
    * the namespace has no finalizers left, so the namespace controller ignores it
        it still contains 3 objects, which no controller deletes
        possible steps:
          narrow      delete configmap kube-root-ca.crt, because the namespace controller does not
          narrow      delete configmap live, because the namespace controller does not
          narrow      delete serviceaccount default, because the namespace controller does not
    still to be deleted by the namespace controller: SOME objects
      hint: the next step is 'narrow': re-run with --force-up-to=narrow to allow it
    --- exit Some(0)
    ");
    assert_steps!(scene.mended_as_hinted(), @"
    namespace/s15 is deleted
    --- stderr
    taking step narrow: delete configmap kube-root-ca.crt, because the namespace controller does not
    taking step narrow: delete configmap live, because the namespace controller does not
    taking step narrow: delete serviceaccount default, because the namespace controller does not
    taking step narrow: delete the namespace again: the API server then removes it immediately
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
    assert!(scene.cluster.list("v1/ConfigMap", "s15", "").is_empty());
}

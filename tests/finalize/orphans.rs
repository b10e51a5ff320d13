//! Objects whose namespace was removed by force.

use serde_json::{Value, json};
use testsupport::{DEFAULT_TIMEOUT, wait_for};

use crate::{
    asked::typed,
    kit::{disarm, finalize, kubectl},
    scene::Scene,
};

/// Deletes the namespace and empties its finalizers at once, as many guides suggest.
fn forced(scene: &Scene) {
    kubectl(scene.cluster, &["delete", "namespace", &scene.name, "--wait=false"]);
    disarm(scene.cluster, &scene.name);
    wait_for("the namespace to be gone", DEFAULT_TIMEOUT, || {
        scene.is_gone().then_some(())
    });
}

#[test]
fn s16_an_orphan_that_is_being_deleted() {
    let scene = Scene::new("s16");
    scene.config_map("a", &["example.com/cleanup"]);
    scene.delete();
    disarm(scene.cluster, "s16");
    wait_for("the namespace to be gone", DEFAULT_TIMEOUT, || {
        scene.is_gone().then_some(())
    });
    assert_run!(finalize(scene.cluster, &["orphans", "s16"]).expect(1), @"
    1 object in namespace s16, which does not exist: configmap s16/a
    --- stderr
    --- exit Some(1)
    ");
    let ran = finalize(scene.cluster, &["orphans", "s16", "-o", "json"]).expect(1);
    let document: Value = serde_json::from_str(&ran.stdout).unwrap();
    assert_eq!(document["kind"], "Orphans");
    assert!(
        document["namespaces"]["s16"]
            .as_array()
            .unwrap()
            .iter()
            .any(|o| o["name"] == "a")
    );
    assert_run!(finalize(scene.cluster, &["orphans", "s16", "--clean"]).expect(3), @"
    --- stderr
    1 object in namespace s16, which does not exist: configmap s16/a
    error: --clean needs a confirmation; nothing was changed
      hint: re-run with --yes to confirm without a terminal
    --- exit Some(3)
    ");
    let dry = ["orphans", "s16", "--clean", "--dry-run=client"];
    assert_run!(finalize(scene.cluster, &dry).expect(0), @"
    1 object in namespace s16, which does not exist: configmap s16/a
    --- stderr
    --clean would re-create each of these namespaces, and delete it with its content
    --- exit Some(0)
    ");
    let clean = ["orphans", "s16", "--clean"];
    assert_run!(typed(&scene, &clean, &["n"]).expect(3), @"
    --- stderr
    1 object in namespace s16, which does not exist: configmap s16/a
    Delete 1 object with all dependents? (y/N): n
    error: cancelled; nothing was changed
    --- exit Some(3)
    ");
    assert!(scene.is_gone());
    let before = crate::digest::of(scene.cluster, "s16");
    let ran = finalize(
        scene.cluster,
        &["orphans", "s16", "--clean", "--yes", "--force-up-to=strip"],
    )
    .expect(0);
    assert_steps!(ran, @"
    namespace/s16 is deleted
    --- stderr
    1 object in namespace s16, which does not exist: configmap s16/a
    namespace/s16 re-created; deleting it
    taking step strip: configmap s16/a: remove example.com/cleanup
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
    assert!(scene.is_gone());
    assert_eq!(before, crate::digest::of(scene.cluster, "s16"));
    assert_run!(finalize(scene.cluster, &["orphans", "s16"]).expect(0), @"
    found no orphans of namespace s16
    --- stderr
    --- exit Some(0)
    ");
}

/// The pods still run, but nothing manages them.
#[test]
fn s16b_a_deployment_whose_namespace_is_gone() {
    let scene = Scene::new("s16b");
    let labels = json!({"app": "web"});
    scene.create(
        json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": {"replicas": 1,
        "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels},
            "spec": {"containers": [{"name": "c", "image": "i"}]}}}}),
    );
    wait_for("the pod", DEFAULT_TIMEOUT, || {
        let pods = scene.cluster.list("v1/Pod", "s16b", "");
        pods.first().filter(|p| p["status"]["phase"] == "Running").map(drop)
    });
    disarm(scene.cluster, "s16b");
    forced(&scene);
    finalize(scene.cluster, &["orphans", "s16b"])
        .expect(1)
        .says("deployment.apps s16b/web");
    finalize(scene.cluster, &["orphans", "s16b", "--clean", "--yes"]).expect(0);
    assert!(scene.is_gone());
    assert!(scene.cluster.list("v1/Pod", "s16b", "").is_empty());
    assert!(scene.cluster.list("apps/v1/Deployment", "s16b", "").is_empty());
}

/// A namespace that is still held does not stop the clean-up of the next one.
#[test]
fn one_of_two_that_is_still_held() {
    let (held, free) = (Scene::new("two-held"), Scene::new("two-later"));
    held.config_map("a", &["example.com/cleanup"]);
    free.config_map("a", &[]);
    for scene in [&held, &free] {
        disarm(scene.cluster, &scene.name);
        forced(scene);
    }
    let args = ["orphans", "two-held", "two-later", "--clean", "--yes"];
    assert_steps!(finalize(held.cluster, &args).expect(4), @"
    namespace/two-held has been Terminating for TIME: 1 cause holds it
    * configmap two-held/a waits for an unknown controller to remove its finalizer example.com/cleanup
        finalizer owner unknown
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (--force-up-to=strip)
    namespace/two-later is deleted
    --- stderr
    3 objects in namespace two-held, which does not exist: configmap two-held/a, configmap two-held/kube-root-ca.crt, serviceaccount two-held/default
    3 objects in namespace two-later, which does not exist: configmap two-later/a, configmap two-later/kube-root-ca.crt, serviceaccount two-later/default
    namespace/two-held re-created; deleting it
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    error: namespace/two-held is still held
      hint: as a last resort, re-run with --force-up-to=strip: this can leave objects behind
    namespace/two-later re-created; deleting it
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(4)
    ");
    assert!(free.is_gone() && !held.is_gone());
    held.finalize(&["--force-up-to=strip"]).expect(0);
}

/// An earlier run re-created the namespace, but did not delete it.
#[test]
fn a_clean_up_that_was_cut_off_goes_on() {
    let scene = Scene::new("halfway");
    scene.config_map("a", &["example.com/cleanup"]);
    forced(&scene);
    assert_run!(finalize(scene.cluster, &["ns", "halfway"]).expect(4), @"
    namespace/halfway does not exist: nothing to do
    --- stderr
    Warning: 3 objects in namespace halfway, which does not exist: configmap halfway/a, configmap halfway/kube-root-ca.crt, serviceaccount halfway/default
      hint: to delete them:
          kubectl finalize orphans halfway --clean
    --- exit Some(4)
    ");
    let meta = json!({"name": "halfway", "labels": {"kubectl-upkeep/orphans": "1"}});
    scene
        .cluster
        .create(json!({"apiVersion": "v1", "kind": "Namespace", "metadata": meta}));
    assert_run!(finalize(scene.cluster, &["orphans", "halfway"]).expect(1), @"
    --- stderr
    error: namespace/halfway was re-created to delete its orphans, and still exists
      hint: to continue:
          kubectl finalize orphans halfway --clean
      hint: to see what holds it:
          kubectl finalize ns halfway
    --- exit Some(1)
    ");
    assert_run!(finalize(scene.cluster, &["orphans", "halfway", "--clean"]).expect(3), @"
    --- stderr
    error: --clean needs a confirmation; nothing was changed
      hint: re-run with --yes to confirm without a terminal
    --- exit Some(3)
    ");
    let clean = ["orphans", "halfway", "--clean"];
    assert_run!(typed(&scene, &clean, &["n"]).expect(3), @"
    --- stderr
    Delete namespace/halfway and everything in it? (y/N): n
    error: cancelled; nothing was changed
    --- exit Some(3)
    ");
    let args = ["orphans", "halfway", "--clean", "--yes", "--force-up-to=strip"];
    finalize(scene.cluster, &args).expect(0);
    assert!(scene.is_gone());
    // A namespace that a user created stays.
    let args = ["orphans", "bystander", "--clean", "--yes"];
    assert_run!(finalize(scene.cluster, &args).expect(0), @"
    namespace/bystander exists, so its objects are not orphans
    --- stderr
    --- exit Some(0)
    ");
}

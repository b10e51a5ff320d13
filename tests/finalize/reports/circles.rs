//! Objects that own each other.

use serde_json::{Value, json};
use testsupport::{Cluster, DEFAULT_TIMEOUT, wait_for};

use crate::{
    custom::{KIND, define, version},
    kit::{finalize, kubectl},
    scene::{Scene, alone},
};

fn map(cluster: &Cluster, namespace: &str, name: &str) -> Value {
    cluster.create(json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name, "namespace": namespace}}))
}

/// Adds an ownerReference with `blockOwnerDeletion`, so that a foreground deletion of the owner waits for the
/// dependent.
fn own(cluster: &Cluster, dependent: &Value, owner: &Value) {
    let text = |object: &Value, field: &str| object["metadata"][field].as_str().unwrap_or_default().to_owned();
    let version = |object: &Value| object["apiVersion"].as_str().unwrap().to_owned();
    let kind = format!("{}/{}", version(dependent), dependent["kind"].as_str().unwrap());
    let reference = json!({"apiVersion": version(owner), "kind": owner["kind"], "name": text(owner, "name"),
        "uid": text(owner, "uid"), "blockOwnerDeletion": true});
    let patch = json!({"metadata": {"ownerReferences": [reference]}});
    cluster.patch(&kind, &text(dependent, "namespace"), &text(dependent, "name"), patch);
}

/// Makes each object the owner of the next, and the last one the owner of the first.
fn circle(cluster: &Cluster, members: &[Value]) {
    let before = members.iter().cycle().skip(members.len() - 1);
    members
        .iter()
        .zip(before)
        .for_each(|(member, owner)| own(cluster, member, owner));
}

fn delete_in_the_foreground(cluster: &Cluster, namespace: &str, kind: &str, names: &[&str]) {
    let args = ["delete", kind, "-n", namespace, "--cascade=foreground", "--wait=false"];
    kubectl(cluster, &[&args[..], names].concat());
}

fn held(cluster: &Cluster, namespace: &str, name: &str) -> bool {
    let object = cluster.get("v1/ConfigMap", namespace, name);
    object.is_some_and(|o| o["metadata"]["finalizers"] == json!(["foregroundDeletion"]))
}

#[test]
fn r21_an_object_that_owns_itself() {
    let scene = Scene::new("r21");
    let cluster = scene.cluster;
    circle(cluster, &[map(cluster, "r21", "self")]);
    delete_in_the_foreground(cluster, "r21", "cm", &["self"]);
    wait_for("the finalizer", DEFAULT_TIMEOUT, || {
        held(cluster, "r21", "self").then_some(())
    });
    assert_run!(finalize(cluster, &["cm/self", "-n", "r21", "--dry-run=client"]).expect(0), @"
    --- stderr
    configmap r21/self has been Terminating for TIME: 1 cause holds it
    * configmap r21/self owns itself and is deleted in the foreground, so it waits for its own deletion
        possible steps:
          narrow      set blockOwnerDeletion to false in the ownerReference of configmap r21/self to configmap r21/self, so that the garbage collector can continue
      after that: configmap r21/self is deleted in the foreground and waits for configmap r21/self
      hint: the next step is 'narrow': re-run with --force-up-to=narrow --namespace=r21 to allow it
    --- exit Some(0)
    ");
    // A diagnosis of the whole namespace works too, because its pod blocks the deletion of everything else.
    scene.create(
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p", "finalizers": ["example.com/cleanup"]},
        "spec": {"schedulerName": "nobody", "containers": [{"name": "c", "image": "i"}]}}),
    );
    scene.delete();
    assert_run!(scene.finalize(&["--dry-run=client"]).expect(0), @"
    --- stderr
    namespace/r21 has been Terminating for TIME: 2 causes hold it
    * pod r21/p waits for an unknown controller to remove its finalizer example.com/cleanup
        finalizer owner unknown
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        possible steps:
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (--force-up-to=strip)
    * configmap r21/self owns itself and is deleted in the foreground, so it waits for its own deletion
        has to be fixed before 1 other cause
        possible steps:
          narrow      set blockOwnerDeletion to false in the ownerReference of configmap r21/self to configmap r21/self, so that the garbage collector can continue
      after that: configmap r21/self is deleted in the foreground and waits for configmap r21/self
    still to be deleted by the namespace controller: SOME objects
      hint: to fix all these causes in one run, re-run with --force-up-to=strip: this can leave objects behind
    --- exit Some(0)
    ");
    // `repair` is not enough, but `narrow` is: the ownerReference and all finalizers stay.
    let less = finalize(cluster, &["cm/self", "-n", "r21", "--force-up-to=repair"]);
    assert_steps!(less.expect(4), @"
    configmap r21/self has been Terminating for TIME: 1 cause holds it
    * configmap r21/self owns itself and is deleted in the foreground, so it waits for its own deletion
        possible steps:
          narrow      set blockOwnerDeletion to false in the ownerReference of configmap r21/self to configmap r21/self, so that the garbage collector can continue
      after that: configmap r21/self is deleted in the foreground and waits for configmap r21/self
    --- stderr
    error: configmap r21/self is still held; nothing was changed
      hint: the next step is 'narrow': re-run with --force-up-to=narrow --namespace=r21 to allow it
    --- exit Some(4)
    ");
    let enough = finalize(cluster, &["cm/self", "-n", "r21", "--force-up-to=strip"]);
    assert_steps!(enough.expect(0), @"
    configmap r21/self is deleted
    --- stderr
    taking step narrow: set blockOwnerDeletion to false in the ownerReference of configmap r21/self to configmap r21/self, so that the garbage collector can continue
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
    assert!(cluster.get("v1/ConfigMap", "r21", "self").is_none());
    scene.mended_as_hinted();
}

/// A variant: many objects of several kinds, and one of them waits for another object.
#[test]
fn r21_a_circle_across_kinds() {
    let scene = Scene::apart("r21-kinds");
    let cluster = scene.cluster;
    let ns = scene.name.as_str();
    let name = define(&scene, "orders", &[version("v1", true)]);
    let group = format!("{ns}.example.com/v1");
    let order = scene.create(json!({"apiVersion": group, "kind": "Kindorders", "metadata": {"name": "o"}}));
    let secret = scene.create(json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}}));
    let members = [
        map(cluster, ns, "a"),
        order,
        map(cluster, ns, "b"),
        secret,
        map(cluster, ns, "c"),
    ];
    circle(cluster, &members);
    // The circle owns this object, and its finalizer holds it.
    let leaf = scene.config_map("leaf", &["example.com/cleanup"]);
    own(cluster, &leaf, &members[0]);
    let kinds = format!("cm,secret,orders.{ns}.example.com");
    // The garbage collector can break some circles itself, if its workers check two members at different times.
    cluster.controller_manager().stop();
    let all = [
        "delete",
        &kinds,
        "--all",
        "-n",
        ns,
        "--cascade=foreground",
        "--wait=false",
    ];
    kubectl(cluster, &all);
    let target = ["cm/a", "-n", ns];
    assert_run!(finalize(cluster, &[&target[..], &["--dry-run=client"]].concat()).expect(0), @"
    --- stderr
    configmap r21-kinds/a has been Terminating for TIME: 3 causes hold it
    * 5 objects own each other in a circle, and each waits for the next to be deleted: configmap r21-kinds/a -> order.r21-kinds.example.com r21-kinds/o -> configmap r21-kinds/b -> secret r21-kinds/s -> configmap r21-kinds/c -> configmap r21-kinds/a
        blocks the deletion of configmap r21-kinds/b, configmap r21-kinds/c, order.r21-kinds.example.com r21-kinds/o, secret r21-kinds/s
        has to be fixed before 5 other causes
        possible steps:
          narrow      set blockOwnerDeletion to false in the ownerReference of order.r21-kinds.example.com r21-kinds/o to configmap r21-kinds/a, so that the garbage collector can continue
    * configmap r21-kinds/leaf waits for an unknown controller to remove its finalizer example.com/cleanup
        finalizer owner unknown
        hint: according to managedFields, testbed added the finalizer TIME ago
        hint: no workload or Lease is named testbed
        has to be fixed before 1 other cause
        possible steps:
          strip       [can leave objects behind] remove this finalizer; its purpose is unknown (--force-up-to=strip)
    * configmap r21-kinds/leaf waits for garbage collector in kube-controller-manager to remove its finalizer foregroundDeletion
        garbage collector in kube-controller-manager: alive (Lease kube-system/kube-controller-manager was last renewed TIME ago)
        the finalizer ensures that dependents with blockOwnerDeletion are deleted before their owner
        has to be fixed before 1 other cause
        possible steps:
          by hand     fix what holds its dependents with blockOwnerDeletion: a finalizer, a webhook, or a lost node
          strip       [can leave objects behind] remove this finalizer; its dependents can stay Terminating, if their controller needs the owner (--force-up-to=strip --even-if-alive)
      after that: configmap r21-kinds/a is deleted in the foreground and waits for configmap r21-kinds/leaf, order.r21-kinds.example.com r21-kinds/o
      after that: configmap r21-kinds/b is deleted in the foreground and waits for secret r21-kinds/s
      after that: configmap r21-kinds/c is deleted in the foreground and waits for configmap r21-kinds/a
      after that: order.r21-kinds.example.com r21-kinds/o is deleted in the foreground and waits for configmap r21-kinds/b
      after that: secret r21-kinds/s is deleted in the foreground and waits for configmap r21-kinds/c
      hint: try the steps marked 'by hand' above first
      hint: to fix all these causes in one run, re-run with --force-up-to=strip --namespace=r21-kinds: this can leave objects behind
    --- exit Some(0)
    ");
    cluster.controller_manager().cont();
    let ran = finalize(cluster, &[&target[..], &["--force-up-to=strip"]].concat()).expect(0);
    // The garbage collector runs again. Sometimes it breaks the circle before finalize does.
    let steps = crate::snapshot::steps(&ran);
    let steps: Vec<&str> = steps
        .lines()
        .filter(|line| !line.starts_with("taking step narrow: "))
        .collect();
    assert_text!(steps.join("\n"), @"
    configmap r21-kinds/a is deleted
    --- stderr
    taking step strip: configmap r21-kinds/leaf: remove example.com/cleanup
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
    // The garbage collector does the rest.
    wait_for("the circle to be deleted", DEFAULT_TIMEOUT, || {
        let maps = ["a", "b", "c", "leaf"]
            .iter()
            .all(|name| cluster.get("v1/ConfigMap", ns, name).is_none());
        (maps && cluster.get("v1/Secret", ns, "s").is_none()).then_some(())
    });
    cluster.delete(KIND, "", &name);
}

/// The garbage collector does not run, so breaking the circle does not help. finalize reports that first, and then
/// removes the finalizers one by one.
#[test]
fn r21_a_circle_without_a_garbage_collector() {
    let cluster = alone();
    cluster.namespace("r21");
    wait_for("the Lease", DEFAULT_TIMEOUT, || {
        cluster.get("coordination.k8s.io/v1/Lease", "kube-system", "kube-controller-manager")
    });
    cluster.controller_manager().kill();
    let names: Vec<String> = (0..40).map(|i| format!("m{i:02}")).collect();
    let members: Vec<Value> = names.iter().map(|name| map(&cluster, "r21", name)).collect();
    circle(&cluster, &members);
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    delete_in_the_foreground(&cluster, "r21", "cm", &names);
    let args = ["cm/m07", "-n", "r21", "--dry-run=client"];
    wait_for("the Lease to run out", DEFAULT_TIMEOUT * 3, || {
        let document = finalize(&cluster, &[&args[..], &["-o", "json"]].concat())
            .expect(0)
            .json();
        (document["causes"][0]["actor"]["life"] == "dead").then_some(())
    });
    assert_run!(finalize(&cluster, &args).expect(0), @"
    --- stderr
    configmap r21/m07 has been Terminating for TIME: 1 cause holds it
    * 40 objects own each other in a circle, and each waits for the next to be deleted: configmap r21/m07 -> configmap r21/m08 -> configmap r21/m09 -> configmap r21/m10 -> configmap r21/m11 -> 35 more -> configmap r21/m07
        garbage collector in kube-controller-manager: dead (Lease kube-system/kube-controller-manager was last renewed TIME ago)
        blocks the deletion of configmap r21/m01, configmap r21/m02, configmap r21/m03, configmap r21/m04, configmap r21/m05 and 34 more
        possible steps:
          by hand     start kube-controller-manager, whose garbage collector has to delete the objects
          strip       [can leave objects behind] remove finalizer foregroundDeletion of configmap r21/m07; its dependents can stay Terminating, if their controller needs the owner (--force-up-to=strip)
      after that: configmap r21/m00 is deleted in the foreground and waits for configmap r21/m01
      after that: configmap r21/m01 is deleted in the foreground and waits for configmap r21/m02
      after that: configmap r21/m02 is deleted in the foreground and waits for configmap r21/m03
      after that: configmap r21/m03 is deleted in the foreground and waits for configmap r21/m04
      after that: configmap r21/m04 is deleted in the foreground and waits for configmap r21/m05
      after that: 35 more
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=strip --namespace=r21: this can leave objects behind
    --- exit Some(0)
    ");
    finalize(&cluster, &["cm/m07", "-n", "r21", "--force-up-to=narrow"]).expect(4);
    finalize(&cluster, &["cm/m07", "-n", "r21", "--force-up-to=strip"]).expect(0);
    assert!(cluster.get("v1/ConfigMap", "r21", "m07").is_none());
    assert!(
        cluster.get("v1/ConfigMap", "r21", "m08").is_some(),
        "only what was named"
    );
}

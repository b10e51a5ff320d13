//! finalize waits for the grace period of a pod. After it, the cause is the node whose kubelet has stopped reporting.

use std::time::Duration;

use serde_json::{Value, json};
use testsupport::{DEFAULT_TIMEOUT, Node, wait_for};

use super::silence::{pod, removed, silent, tainted};
use crate::{
    kit::{finalize, kubectl},
    scene::Scene,
};

fn claim(scene: &Scene) {
    scene.create(
        json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": {
        "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}),
    );
}

fn uses_it() -> Value {
    json!({"spec": {"volumes": [{"name": "v", "persistentVolumeClaim": {"claimName": "data"}}]}})
}

/// An evicted pod gets its whole grace period.
#[test]
fn r25_a_pod_that_needs_most_of_its_grace_period() {
    let scene = Scene::new("r25");
    let cluster = scene.cluster;
    cluster.node(&Node::new("r25-node"));
    claim(&scene);
    let mut user = uses_it();
    user["metadata"]["annotations"] = json!({"pod-delete.stage.kwok.x-k8s.io/delay": "19s"});
    scene.create(pod("r25", "user", "r25-node", 25, user));
    wait_for("the pod to run", DEFAULT_TIMEOUT, || {
        (cluster.get("v1/Pod", "r25", "user")?["status"]["phase"] == "Running").then_some(())
    });
    kubectl(cluster, &["delete", "pvc", "data", "-n", "r25", "--wait=false"]);
    let ran = finalize(cluster, &["pvc/data", "-n", "r25", "--force-up-to=evict-user"]).expect(0);
    assert!(cluster.get("v1/PersistentVolumeClaim", "r25", "data").is_none());
    assert!(ran.took > Duration::from_secs(17), "{}", ran.text());
    cluster.delete("v1/Node", "", "r25-node");
}

/// After the grace period the cause is the node, also if the target is a claim.
#[test]
fn r25_past_its_grace_on_a_node_that_has_stopped_reporting() {
    let scene = Scene::new("r25-off");
    let cluster = scene.cluster;
    silent(cluster, "r25-off-node", 600);
    claim(&scene);
    scene.create(pod("r25-off", "user", "r25-off-node", 3, uses_it()));
    kubectl(cluster, &["delete", "pvc", "data", "-n", "r25-off", "--wait=false"]);
    let of_claim = |args: &[&str]| finalize(cluster, &[&["pvc/data", "-n", "r25-off"], args].concat());
    assert_steps!(of_claim(&["--force-up-to=evict-user"]).expect(4), @"
    persistentvolumeclaim r25-off/data has been Terminating for TIME: 1 cause holds it
    * the kubelet of node/r25-off-node has not confirmed that its pods have stopped
        the kubelet of node/r25-off-node: dead (Ready is Unknown for TIME, its Lease was last renewed TIME ago)
        blocks the deletion of pod r25-off/user
        possible steps:
          by hand     repair node/r25-off-node, so that its kubelet reports again
          repair      [loses data] taint node/r25-off-node as out of service until the run ends, which force-deletes its 1 pod in 1 namespace (r25-off) and detaches its volumes; finalize first saves 1 pod that no controller re-creates (r25-off/user); only if its machine is confirmed to be powered off (--powered-off=r25-off-node)
      after that: persistentvolumeclaim r25-off/data is in use by pod user
      after that: pod r25-off/user is Terminating, but still uses persistentvolumeclaim r25-off/data
    --- stderr
    taking step evict-user: evict pod r25-off/user; no controller re-creates it, so finalize saves it first
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    error: persistentvolumeclaim r25-off/data is still held
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=repair --powered-off=r25-off-node --namespace=r25-off: this loses data
    --- exit Some(4)
    ");
    let off = of_claim(&["--force-up-to=evict-user", "--powered-off=r25-off-node"]);
    assert_steps!(off.expect(0), @"
    persistentvolumeclaim r25-off/data is deleted
    --- stderr
    waiting TIME to see whether the kubelet of node/r25-off-node renews its Lease
    taking step repair: taint node/r25-off-node as out of service until the run ends, which force-deletes its 1 pod in 1 namespace (r25-off) and detaches its volumes; finalize first saves 1 pod that no controller re-creates (r25-off/user); only if its machine is confirmed to be powered off (--powered-off=r25-off-node)
    node/r25-off-node untainted
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
    assert!(cluster.get("v1/PersistentVolumeClaim", "r25-off", "data").is_none());
    assert!(!tainted(cluster, "r25-off-node"));
    removed(cluster, &["r25-off-node"]);
}

//! When finalize accepts that a node is powered off.

use std::time::Duration;

use serde_json::json;
use testsupport::{DEFAULT_TIMEOUT, Live, Node, wait_for};

use super::silence::{Renewing, ago, past_its_grace, pod, removed, renew, silent, tainted, written};
use crate::{
    kit::{command, diagnosed, finalize, kubectl, saved},
    scene::{Scene, alone, furnished},
};

/// Ready is Unknown, but the kubelet renews its Lease. So the machine runs, whatever `--powered-off` says.
#[test]
fn r22_a_lease_that_is_renewed() {
    let scene = Scene::new("r22");
    let cluster = scene.cluster;
    silent(cluster, "r22-node", 0);
    let renewing = Renewing::start(cluster, "r22-node", 0);
    scene.create(pod("r22", "stranded", "r22-node", 1, json!({})));
    scene.delete();
    assert_run!(past_its_grace(&scene, "r22-node"), @"
    --- stderr
    namespace/r22 has been Terminating for TIME: 1 cause holds it
    * the kubelet of node/r22-node has not confirmed that its pods have stopped
        the kubelet of node/r22-node: alive (Ready is Unknown, but its kubelet renewed its Lease TIME ago)
        blocks the deletion of pod r22/stranded
        possible steps:
          by hand     check the kubelet log on node/r22-node: the kubelet is reporting, but has not confirmed that the pod has stopped
    still to be deleted by the namespace controller: SOME objects
      hint: only the steps marked 'by hand' above help
    --- exit Some(0)
    ");
    let mark = cluster.audit().mark();
    let off = ["--force-up-to=finalize", "--powered-off=r22-node"];
    assert_steps!(scene.finalize(&off).expect(3), @"
    --- stderr
    error: node/r22-node is not powered off: its kubelet is reporting (Ready is Unknown, but its kubelet renewed its Lease TIME ago); nothing was changed
      hint: Kubernetes takes up to a minute to notice that a machine is powered off: re-run then, or without --powered-off
    --- exit Some(3)
    ");
    // A dry run has the same exit code, and its JSON names the reason.
    let ran = scene
        .finalize(&[&off[..], &["--dry-run=client", "-o", "json"]].concat())
        .expect(3);
    assert_eq!(ran.json()["findings"][0]["id"], "not-off", "{}", ran.text());
    assert!(!tainted(cluster, "r22-node") && !written(cluster, mark, "r22-node"));
    drop(renewing);
    kubectl(
        cluster,
        &["delete", "pod", "stranded", "-n", "r22", "--grace-period=0", "--force"],
    );
    removed(cluster, &["r22-node"]);
}

/// The renewal of the Lease looks one hour old, because the clock of the node is slow.
#[test]
fn r22_a_kubelet_whose_clock_is_behind() {
    let scene = Scene::new("r22-clock");
    let cluster = scene.cluster;
    silent(cluster, "r22-clock-node", 3_600);
    let renewing = Renewing::start(cluster, "r22-clock-node", 3_600);
    scene.create(pod("r22-clock", "stranded", "r22-clock-node", 1, json!({})));
    scene.delete();
    past_its_grace(&scene, "r22-clock-node");
    let mark = cluster.audit().mark();
    let ran = scene.finalize(&["--force-up-to=repair", "--powered-off=r22-clock-node", "--timeout=30s"]);
    assert_steps!(ran.expect(4), @"
    namespace/r22-clock has been Terminating for TIME: 1 cause holds it
    * the kubelet of node/r22-clock-node has not confirmed that its pods have stopped
        the kubelet of node/r22-clock-node: dead (Ready is Unknown for TIME, its Lease was last renewed TIME ago)
        blocks the deletion of pod r22-clock/stranded
        possible steps:
          by hand     repair node/r22-clock-node, so that its kubelet reports again
          repair      [loses data] taint node/r22-clock-node as out of service until the run ends, which force-deletes its 1 pod in 1 namespace (r22-clock) and detaches its volumes; only if its machine is confirmed to be powered off (--powered-off=r22-clock-node)
    still to be deleted by the namespace controller: SOME objects
    --- stderr
    waiting TIME to see whether the kubelet of node/r22-clock-node renews its Lease
    taking step repair: taint node/r22-clock-node as out of service until the run ends, which force-deletes its 1 pod in 1 namespace (r22-clock) and detaches its volumes; only if its machine is confirmed to be powered off (--powered-off=r22-clock-node)
    Warning: cannot taint node/r22-clock-node as out of service: its kubelet is reporting again (its Lease has changed): the machine is not powered off
    error: namespace/r22-clock is still held; nothing was changed
      hint: only the steps marked 'by hand' above help
    --- exit Some(4)
    ");
    assert!(!tainted(cluster, "r22-clock-node") && !written(cluster, mark, "r22-clock-node"));
    drop(renewing);
    kubectl(
        cluster,
        &[
            "delete",
            "pod",
            "stranded",
            "-n",
            "r22-clock",
            "--grace-period=0",
            "--force",
        ],
    );
    removed(cluster, &["r22-clock-node"]);
}

/// The taint would remove all pods from a machine that runs again. So finalize removes the taint before the run ends.
#[test]
fn r22_the_taint_is_removed_when_the_kubelet_is_back() {
    let scene = Scene::new("r22-back");
    let cluster = scene.cluster;
    silent(cluster, "r22-back-node", 600);
    // Its finalizer keeps the pod object, so that the run continues.
    let held = json!({"metadata": {"finalizers": ["example.com/cleanup"]}});
    scene.create(pod("r22-back", "held", "r22-back-node", 1, held));
    scene.delete();
    past_its_grace(&scene, "r22-back-node");
    let mut args = vec!["ns", "r22-back", "--force-up-to=repair", "--powered-off=r22-back-node"];
    args.push("--timeout=100s");
    let mut live = Live::start(command(cluster, &args));
    wait_for("the taint", DEFAULT_TIMEOUT, || {
        tainted(cluster, "r22-back-node").then_some(())
    });
    renew(cluster, "r22-back-node", 0);
    wait_for("the taint to be removed", Duration::from_secs(10), || {
        (!tainted(cluster, "r22-back-node")).then_some(())
    });
    live.wait_for("Warning: node/r22-back-node");
    let free = r#"{"metadata": {"finalizers": null}}"#;
    kubectl(
        cluster,
        &["patch", "pod", "held", "-n", "r22-back", "--type=merge", "-p", free],
    );
    // The kubelet that is back does this, unless the taint has removed the pod before.
    let gone = ["--grace-period=0", "--force", "--ignore-not-found"];
    kubectl(
        cluster,
        &[&["delete", "pod", "held", "-n", "r22-back"][..], &gone].concat(),
    );
    assert_steps!(live.finish().expect(0), @"
    namespace/r22-back is deleted
    --- stderr
    waiting TIME to see whether the kubelet of node/r22-back-node renews its Lease
    taking step repair: taint node/r22-back-node as out of service until the run ends, which force-deletes its 1 pod in 1 namespace (r22-back) and detaches its volumes; only if its machine is confirmed to be powered off (--powered-off=r22-back-node)
    Warning: node/r22-back-node untainted: its kubelet is reporting again (its Lease has changed): the machine is not powered off
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
    removed(cluster, &["r22-back-node"]);
}

/// There is no node to taint. finalize names the controller that deletes the pod.
#[test]
fn r22_a_node_that_does_not_exist() {
    let scene = Scene::new("r22-ghost");
    let cluster = scene.cluster;
    cluster.node(&Node::new("r22-ghost-node").dead());
    scene.create(pod("r22-ghost", "stranded", "r22-ghost-node", 1, json!({})));
    scene.delete();
    past_its_grace(&scene, "r22-ghost-node");
    cluster.delete("v1/Node", "", "r22-ghost-node");
    let ran = scene
        .finalize(&["--force-up-to=repair", "--powered-off=r22-ghost-node"])
        .expect(3);
    assert_steps!(ran, @"
    --- stderr
    error: cannot taint node/r22-ghost-node as out of service: it does not exist; nothing was changed
      hint: re-run without --powered-off: the pod garbage collector of kube-controller-manager force-deletes the pods of a missing node within about a minute
    --- exit Some(3)
    ");
    let ran = scene.finalize(&["--dry-run=client"]).expect(0);
    // The namespace controller reports the remaining objects after its next attempt.
    let lines = ran.stderr.lines().filter(|line| !line.starts_with("Warning: "));
    assert_text!(lines.collect::<Vec<_>>().join("\n"), @"
    namespace/r22-ghost has been Terminating for TIME: its deletion is in progress
    in progress: pod r22-ghost/stranded: its node does not exist, so the pod garbage collector deletes it
    still to be deleted by the namespace controller: SOME objects
    ");
    kubectl(
        cluster,
        &[
            "delete",
            "pod",
            "stranded",
            "-n",
            "r22-ghost",
            "--grace-period=0",
            "--force",
        ],
    );
}

/// If many nodes stop reporting, the network of the control plane may be the cause.
#[test]
fn r22_more_than_a_third_of_the_nodes() {
    let cluster = alone();
    let ready = |name: &str, status: &str| {
        let condition = json!({"type": "Ready", "status": status, "lastTransitionTime": ago(300)});
        cluster.patch_status("v1/Node", "", name, json!({"status": {"conditions": [condition]}}));
    };
    // The last one has never reported.
    for (name, status) in [("off-a", "Unknown"), ("on-a", "True"), ("off-b", "")] {
        cluster.create(json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}}));
        if !status.is_empty() {
            ready(name, status);
        }
    }
    let ns = cluster.namespace("many");
    ns.create(pod("many", "stranded", "off-a", 1, json!({})));
    furnished(&cluster, "many");
    kubectl(&cluster, &["delete", "namespace", "many", "--wait=false"]);
    let args = ["ns", "many", "--force-up-to=finalize", "--powered-off=off-a"];
    let mark = cluster.audit().mark();
    assert_steps!(finalize(&cluster, &args).expect(3), @"
    --- stderr
    error: cannot taint node/off-a as out of service: 2 of 3 nodes have stopped reporting: the control plane may be cut off, and not the nodes; nothing was changed
      hint: check the control plane and its network first, or re-run without --powered-off; if you have checked that off-a, off-b are powered off, and not only unreachable:
          kubectl finalize ns many --force-up-to=finalize --timeout=TIME --powered-off=off-a,off-b --confirm-off=off-a,off-b
    --- exit Some(3)
    ");
    assert!(!written(&cluster, mark, "off-a"));
    assert_run!(diagnosed(&cluster, &["ns", "many"], "silent-kubelet"), @"
    --- stderr
    namespace/many has been Terminating for TIME: 1 cause holds it
    * the kubelet of node/off-a has not confirmed that its pods have stopped
        the kubelet of node/off-a: state unknown (Ready is Unknown for TIME, it has no Lease)
        blocks the deletion of pod many/stranded
        possible steps:
          by hand     repair node/off-a, so that its kubelet reports again
          by hand     cannot taint node/off-a as out of service: 2 of 3 nodes have stopped reporting: the control plane may be cut off, and not the nodes; if you have checked that off-a, off-b are powered off, and not only unreachable:
              kubectl finalize ns many --dry-run=client --timeout=TIME --powered-off=off-a,off-b --confirm-off=off-a,off-b
    still to be deleted by the namespace controller: SOME objects
      hint: only the steps marked 'by hand' above help
    --- exit Some(0)
    ");
    ready("off-b", "True");
    finalize(&cluster, &args).expect(0);
    assert!(!tainted(&cluster, "off-a"));
}

/// A tenant can put pods on any node with `spec.nodeName`. finalize taints only the nodes of `--powered-off`.
#[test]
fn r40_only_the_nodes_that_are_named() {
    let scene = Scene::new("r40");
    let cluster = scene.cluster;
    for node in ["r40-a", "r40-b"] {
        silent(cluster, node, 600);
        scene.create(pod("r40", &format!("on-{node}"), node, 1, json!({})));
    }
    silent(cluster, "r40-fresh", 0);
    let other = cluster.namespace("r40-other");
    other.create(pod("r40-other", "neighbour", "r40-a", 1, json!({})));
    let stays = json!({"spec": {"tolerations": [{"operator": "Exists"}]}});
    other.create(pod("r40-other", "agent", "r40-a", 1, stays));
    scene.delete();
    past_its_grace(&scene, "r40-a");
    // The diagnosis names the affected namespaces before the change.
    assert_run!(past_its_grace(&scene, "r40-b"), @"
    --- stderr
    namespace/r40 has been Terminating for TIME: 2 causes hold it
    * the kubelet of node/r40-a has not confirmed that its pods have stopped
        the kubelet of node/r40-a: dead (Ready is Unknown for TIME, its Lease was last renewed TIME ago)
        blocks the deletion of pod r40/on-r40-a
        possible steps:
          by hand     repair node/r40-a, so that its kubelet reports again
          repair      [loses data] taint node/r40-a as out of service until the run ends, which force-deletes its 2 pods in 2 namespaces (r40, r40-other) and detaches its volumes; finalize first saves 1 pod that no controller re-creates (r40-other/neighbour); only if its machine is confirmed to be powered off (--powered-off=r40-a)
    * the kubelet of node/r40-b has not confirmed that its pods have stopped
        the kubelet of node/r40-b: dead (Ready is Unknown for TIME, its Lease was last renewed TIME ago)
        blocks the deletion of pod r40/on-r40-b
        possible steps:
          by hand     repair node/r40-b, so that its kubelet reports again
          repair      [loses data] taint node/r40-b as out of service until the run ends, which force-deletes its 1 pod in 1 namespace (r40) and detaches its volumes; only if its machine is confirmed to be powered off (--powered-off=r40-b)
    still to be deleted by the namespace controller: SOME objects
      hint: try the steps marked 'by hand' above first
      hint: as a last resort, re-run with --force-up-to=repair --powered-off=r40-a,r40-b: this loses data
    --- exit Some(0)
    ");
    let mark = cluster.audit().mark();
    // If one node is not powered off, finalize taints none of them.
    renew(cluster, "r40-fresh", 0);
    let ran = scene.finalize(&["--force-up-to=repair", "--powered-off=r40-a,r40-fresh"]);
    assert_steps!(ran.expect(3), @"
    --- stderr
    error: node/r40-fresh is not powered off: its kubelet is reporting (Ready is Unknown, but its kubelet renewed its Lease TIME ago); nothing was changed
      hint: Kubernetes takes up to a minute to notice that a machine is powered off: re-run then, or without --powered-off
    --- exit Some(3)
    ");
    assert!(!written(cluster, mark, "r40-a") && !written(cluster, mark, "r40-fresh"));
    let args = [
        "ns",
        "r40",
        "--force-up-to=finalize",
        "--powered-off=r40-a",
        "--timeout=100s",
    ];
    let live = Live::start(command(cluster, &args));
    wait_for("the pod of the named node to go", DEFAULT_TIMEOUT * 2, || {
        cluster.get("v1/Pod", "r40", "on-r40-a").is_none().then_some(())
    });
    assert!(cluster.get("v1/Pod", "r40", "on-r40-b").is_some());
    assert!(other.get("v1/Pod", "agent").is_some());
    kubectl(
        cluster,
        &["delete", "pod", "on-r40-b", "-n", "r40", "--grace-period=0", "--force"],
    );
    let ran = live.finish().expect(0);
    // `restore` re-creates the pod of the other namespace, but not the objects that the user deleted.
    assert!(other.get("v1/Pod", "neighbour").is_none());
    assert_run!(finalize(cluster, &["restore", &saved(&ran), "--yes"]).expect(0), @"
    pod r40-other/neighbour created
    --- stderr
    node/r40-a unchanged
    --- exit Some(0)
    ");
    assert!(other.get("v1/Pod", "neighbour").is_some());
    assert!(!tainted(cluster, "r40-a") && !written(cluster, mark, "r40-b") && !written(cluster, mark, "r40-fresh"));
    removed(cluster, &["r40-a", "r40-b", "r40-fresh"]);
    cluster.delete("v1/Namespace", "", "r40-other");
}

#[test]
fn r40_nodes_that_have_stopped_reporting_are_offered() {
    let scene = Scene::new("r40-tab");
    let cluster = scene.cluster;
    silent(cluster, "r40-tab-off", 600);
    let offered = |word: &str| crate::completion::offered(&scene, &["ns", "r40-tab", word]);
    assert_eq!(offered("--powered-off=r40-tab"), ["r40-tab-off", ":4"]);
    assert_eq!(offered("--powered-off=live-"), [":4"]);
    removed(cluster, &["r40-tab-off"]);
}

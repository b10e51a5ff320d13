//! When evacuate refuses to force the removal of pods.

use serde_json::json;
use testsupport::{DEFAULT_TIMEOUT, Live, Node, Shape, wait_for};

use super::kit::*;
use crate::{
    kit::{command, evacuate},
    place::Place,
    scene,
};

#[test]
fn b17_nothing_is_forced_that_nobody_has_confirmed() {
    let dead = Dead::new("b17q");
    let mark = dead.ns.cluster().audit().mark();
    let ran = dead.evacuate(&[]).expect(3);
    assert_run!(ran, @"
    --- stderr
    Warning: node/b17q-a is unreachable (Ready is Unknown for TIME, it has no Lease): once you confirm that its machine is powered off, evacuate uses the taint node.kubernetes.io/out-of-service to remove 1 pod, and then removes the taint; disruption budgets do not apply
    Warning: 1 pod will not be re-created: its controller ReplicaSet b17q/gone no longer exists (b17q/stuck)
      hint: evacuate saves it first, and then shows how to restore it
    error: refused to evacuate b17q-a, because it may still run its pods; nothing was changed
      cause: node/b17q-a is unreachable: Ready is Unknown for TIME, it has no Lease
      hint: if its machine is on, to see why:
          kubectl evacuate node/b17q-a --repair --sudo
      hint: if its machine is definitely powered off, re-run with --powered-off
      hint: if the machine may still run, re-run with --powered-off=false to only evict the pods: they stay Terminating until the kubelet reports again
    --- exit Some(3)
    ");
    // `--yes` does not confirm that the machine is powered off.
    let yes = dead.evacuate(&["--yes", "-o", "name"]).expect(3);
    // Without digits, because the ages differ.
    let words = |text: &str| text.replace(|c: char| c.is_ascii_digit(), "");
    assert_eq!((yes.stdout.as_str(), words(&yes.stderr)), ("", words(&ran.stderr)));
    assert_eq!(scene::writes(&dead.ns, mark), [""; 0]);
    assert!(!scene::is_cordoned(dead.ns.cluster(), &dead.node));
    // The flags of drain still work.
    let ran = dead.evacuate(&["--grace-period=0", "--force"]).expect(0);
    assert_run!(ran, @"
    node/b17q-a cordoned
    evicting pod b17q/stuck
    pod/stuck evicted
    node/b17q-a drained
    --- stderr
    Warning: node/b17q-a is unreachable (Ready is Unknown for TIME, it has no Lease): its pods cannot finish terminating
      hint: if its machine is definitely powered off, re-run with --powered-off
    Warning: 1 pod will not be re-created: its controller ReplicaSet b17q/gone no longer exists (b17q/stuck)
      hint: evacuate saves it first, and then shows how to restore it
    Warning: --grace-period=0 removes 1 pod from the API at once, without waiting for the kubelet: a pod may still run when its replacement starts
    b17q-a: drained in TIME; 1 pod removed: 1 without a replacement
      hint: after the maintenance:
          kubectl evacuate b17q-a --uncordon
    Note: the backup has 1 deleted object: b17q/stuck
      hint: to restore it:
          kubectl apply -f SAVED
    --- exit Some(0)
    ");
}

#[test]
fn b17_what_a_dry_run_shows() {
    let dead = Dead::new("b17d");
    let ran = dead.evacuate(&["--dry-run=client"]).expect(0);
    assert_run!(ran, @"
    node/b17d-a cordoned (dry run)
    evicting pod b17d/stuck (dry run)
    node/b17d-a drained (dry run)
    --- stderr
    node/b17d-a: 1 pod leaves
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    b17d   stuck   force   30s   not replaced: its ReplicaSet no longer exists
    Warning: node/b17d-a is unreachable (Ready is Unknown for TIME, it has no Lease): once you confirm that its machine is powered off, evacuate uses the taint node.kubernetes.io/out-of-service to remove 1 pod, and then removes the taint; disruption budgets do not apply
    Warning: 1 pod will not be re-created: its controller ReplicaSet b17d/gone no longer exists (b17d/stuck)
      hint: evacuate saves it first, and then shows how to restore it
    Note: the run first asks whether the machine of node/b17d-a is powered off; --powered-off confirms it
    --- exit Some(0)
    ");
    let ran = dead.evacuate(&["--dry-run=server", "--powered-off=false"]).expect(0);
    assert_run!(ran, @"
    node/b17d-a cordoned (server dry run)
    evicting pod b17d/stuck (server dry run)
    --- stderr
    node/b17d-a: 1 pod leaves
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    b17d   stuck   evict   30s   not replaced: its ReplicaSet no longer exists
    Warning: node/b17d-a is unreachable (Ready is Unknown for TIME, it has no Lease): its pods cannot finish terminating
      hint: if its machine is definitely powered off, re-run with --powered-off
    Warning: 1 pod will not be re-created: its controller ReplicaSet b17d/gone no longer exists (b17d/stuck)
      hint: evacuate saves it first, and then shows how to restore it
    Note: the run can take longer than 30s (the longest grace period, of pod b17d/stuck), because a kubelet has stopped reporting
    Note: node/b17d-a would wait until its kubelet reports again
    --- exit Some(0)
    ");
}

#[test]
fn b18_a_kubelet_that_reports_is_not_off() {
    let place = Place::new("b18");
    place.ns.replicaset("web", 1, &Shape::new().prefers(&place.node));
    scene::wait_all_on(&place.ns, &place.node, 1);
    let refused = place.evacuate(&["--powered-off"]).expect(3);
    assert_run!(refused, @"
    --- stderr
    error: refused to evacuate b18-a; nothing was changed
      cause: node/b18-a is not powered off: its kubelet is reporting (Ready is True for TIME)
      hint: Kubernetes takes up to a minute to notice that a machine is powered off; until then, evacuate evicts its pods as usual
    --- exit Some(3)
    ");
    place.assert_untouched();
    // A kubelet that reports NotReady still stops its pods.
    let alive = Dead::new("b18f");
    set_ready(alive.ns.cluster(), &alive.node, "False");
    let mut live = Live::start(command(alive.ns.cluster(), &[&alive.node]));
    live.wait_for("evicting pod b18f/stuck");
    alive.collect();
    let ran = live.finish().expect(0);
    assert_run!(ran, @"
    node/b18f-a cordoned
    evicting pod b18f/stuck
    pod/stuck evicted
    node/b18f-a drained
    --- stderr
    Warning: the kubelet reports 1 node as not Ready: b18f-a
      hint: pods there can still terminate gracefully, but may take longer
    Warning: 1 pod will not be re-created: its controller ReplicaSet b18f/gone no longer exists (b18f/stuck)
      hint: evacuate saves it first, and then shows how to restore it
    b18f-a: drained in TIME; 1 pod removed: 1 without a replacement
      hint: after the maintenance:
          kubectl evacuate b18f-a --uncordon
    Note: the backup has 1 deleted object: b18f/stuck
      hint: to restore it:
          kubectl apply -f SAVED
    --- exit Some(0)
    ");
}

#[test]
fn b17_too_many_silent_nodes_speak_against_the_control_plane() {
    let cluster = without_controllers(3);
    let ns = cluster.namespace("many");
    let a = ns.node(Node::new("many-a").dead());
    ns.node(Node::new("many-b").dead());
    ns.pod("stuck", &Shape::new().on(&a));
    let ran = evacuate(&cluster, &[&a, "--powered-off", "--force"]).expect(3);
    assert_run!(ran, @"
    --- stderr
    error: refused to evacuate many-a; nothing was changed
      cause: 2 of 5 nodes have stopped reporting: the control plane may be cut off, and not the nodes
      hint: check the control plane and its network first, or re-run with --powered-off=false to only evict the pods: they stay Terminating until the kubelet reports again; if you have checked that many-a, many-b are powered off, and not only unreachable:
          kubectl evacuate many-a --force --powered-off --confirm-off=many-a,many-b
    --- exit Some(3)
    ");
    assert!(!scene::is_cordoned(&cluster, &a));
}

/// A kubelet that is back renews its Lease before it reports Ready.
#[test]
fn b17_a_lease_that_was_renewed_lately() {
    let dead = Dead::new("b17l");
    dead.renew_lease(5);
    let ran = dead.evacuate(&["--powered-off"]).expect(3);
    assert_run!(ran, @"
    --- stderr
    error: refused to evacuate b17l-a; nothing was changed
      cause: node/b17l-a may not be powered off: Ready is Unknown, but its Lease was renewed TIME ago
      hint: re-run when the last renewal is 40 seconds old
    --- exit Some(3)
    ");
    assert!(!scene::is_cordoned(dead.ns.cluster(), &dead.node));
}

/// Without a terminal for the question evacuate refuses, in every output format.
#[test]
fn b17_a_refusal_is_a_document_too() {
    let dead = Dead::new("b17j");
    let ran = dead.evacuate(&["-o", "json"]).expect(3);
    assert_eq!(ran.json()["outcome"], "refused");
    let ran = dead.evacuate(&["--delete", "--powered-off", "-o", "json"]).expect(3);
    assert_eq!(ran.json()["exitCode"], 3);
}

/// evacuate does not delete the node of a machine that may run, because that would remove all its remaining pods by
/// force.
#[test]
fn b17_a_silent_node_is_not_removed() {
    let dead = Dead::new("b17r");
    dead.ns.delete("v1/Pod", "stuck");
    let at_once = kube::api::DeleteParams::default().grace_period(0);
    dead.ns.cluster().delete_with("v1/Pod", "b17r", "stuck", &at_once);
    let ran = dead.evacuate(&["--delete", "--yes"]).expect(3);
    assert_run!(ran, @"
    --- stderr
    Warning: node/b17r-a is unreachable (Ready is Unknown for TIME, it has no Lease): once you confirm that its machine is powered off, evacuate uses the taint node.kubernetes.io/out-of-service to remove 0 pods, and then removes the taint; disruption budgets do not apply
    error: refused to evacuate b17r-a, because it may still run its pods; nothing was changed
      cause: node/b17r-a is unreachable: Ready is Unknown for TIME, it has no Lease
      hint: if its machine is on, to see why:
          kubectl evacuate node/b17r-a --repair --sudo
      hint: if its machine is definitely powered off, re-run with --powered-off
    --- exit Some(3)
    ");
    let ran = dead.evacuate(&["--delete", "--yes", "--powered-off=false"]).expect(3);
    assert_run!(ran, @"
    --- stderr
    error: refused to evacuate b17r-a; nothing was changed
      cause: node/b17r-a is unreachable: deleting it would force-delete pods that may still run there
      hint: if its machine is definitely powered off, re-run with --powered-off; if it is on, to see why:
          kubectl evacuate node/b17r-a --repair --sudo
    --- exit Some(3)
    ");
    dead.evacuate(&["--delete", "--yes", "--powered-off"]).expect(0);
}

/// The machine fails during the run. The hint names the next command.
#[test]
fn b18_a_node_that_falls_silent_meanwhile() {
    let place = Place::new("b18s");
    let shape = Shape::new().prefers(&place.node).stops_in("60s").grace(90);
    place.ns.deployment("web", 1, &shape);
    place.ns.wait_pods_ready(1);
    let mut live = place.start(&["--timeout=30s"]);
    wait_for("the eviction", DEFAULT_TIMEOUT, || {
        place.asked().iter().any(|r| r.subresource == "eviction").then_some(())
    });
    let unheard = json!({"status": {"conditions": [{"type": "Ready", "status": "Unknown"}]}});
    place.cluster().patch_status("v1/Node", "", &place.node, unheard);
    live.wait_for("--powered-off");
    live.signal("INT");
    let ran = live.finish().expect(130);
    assert_run!(ran, @"
    node/b18s-a cordoned
    evicting pod b18s/web-HASH
    --- stderr
    Note: Deployment b18s/web has only one replica, so it is down until its replacement is Ready: b18s/web-HASH
    Warning: the kubelet of node/b18s-a has stopped reporting, so its pods cannot finish terminating; if the machine is powered off, re-run with --powered-off
    b18s-a: not drained in TIME; 0 pods removed; 1 pod remaining
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate b18s-a --uncordon
    NODE   REMAINING POD   STATE   REASON
    b18s-a   b18s/web-HASH   Terminating   TIME of grace left
    error: interrupted
    --- exit Some(130)
    ");
}

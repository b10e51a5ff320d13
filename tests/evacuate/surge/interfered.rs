//! Other users remove what a surge needs: permissions, its record, its autoscaler, the node.

use std::{
    sync::atomic::{AtomicBool, Ordering},
    time::Duration,
};

use kube::api::DeleteParams;
use serde_json::{Value, json};
use testsupport::{Cluster, DEFAULT_TIMEOUT, Live, Shape, stretched, timed, wait_for};

use crate::{
    gate::Gate,
    kit::command_with,
    place::Place,
    rights::user,
    scene::{self, text},
};

use super::kit::*;

/// Without permission to read the Deployment evacuate cannot undo the surge. It evicts nothing and says so.
#[test]
fn surge_whose_rights_are_taken_away_is_not_called_done() {
    let stage = Stage::new("surge-taken", 1, |s| s.ready_after("6s"));
    let place = &stage.place;
    let cluster = place.cluster();
    let who = user(cluster, "surge-taken", &["look", "empty", "surge"]);
    let live = wait_for("the rights", DEFAULT_TIMEOUT, || {
        let mut live = Live::start(command_with(cluster, &who, &[&place.node, "--surge"]));
        let begun = wait_for("the surge, or the end", DEFAULT_TIMEOUT, || {
            let scaled = replicas_of(&place.ns) == 2;
            (scaled || !live.is_running()).then_some(scaled)
        });
        begun.then_some(live)
    });
    let binding = "rbac.authorization.k8s.io/v1/ClusterRoleBinding";
    cluster.delete(binding, "", "surge-taken-evacuate-surge");
    let ran = live.finish().expect(4);
    // The Deployment, its pods and its autoscalers are read at the same time, and any of them can be refused first.
    let refusal = regex::Regex::new(r#"\S+ (?:"web" )?is forbidden: .* in the namespace "surge-taken""#).unwrap();
    assert_text!(refusal.replace_all(&without_progress(&ran), "REFUSAL"), @r#"
    node/surge-taken-a cordoned
    deployment.apps/web scaled to 2
    --- stderr
    Warning: this run cannot write a Lease in namespace kube-public (not allowed), so it locks the node with an annotation; the Role kubectl-evacuate-lock gives this permission
    error: cannot evict pod surge-taken/web-HASH: evacuate stopped the surge of deployment.apps surge-taken/web: cannot read it, its pods and its autoscalers: REFUSAL
    error: unable to drain node "surge-taken-a": 1 pod remains on it
    surge-taken-a: not drained in TIME; 0 pods removed; 1 pod remaining
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate surge-taken-a --uncordon
    Warning: deployment.apps surge-taken/web may still be scaled up; re-run with --surge to continue, or with --uncordon to undo it
    NODE   REMAINING POD   STATE   REASON
    surge-taken-a   surge-taken/web-HASH   Failed   evacuate stopped the surge of deployment.apps surge-taken/web: cannot read it, its pods and its autoscalers: REFUSAL
    --- exit Some(4)
    "#);
    assert_eq!(asked_to_go(place), [""; 0], "{}", ran.text());
    // The next run has the permission.
    let ran = place.evacuate(&["--surge"]).expect(0);
    stage.moved(&ran);
}

/// The run remembers its changes, so it can undo them without the record.
#[test]
fn surge_whose_record_is_spoilt_is_undone() {
    let stage = Stage::new("surge-spoilt", 1, |s| s.ready_after("6s"));
    let live = stage.place.start(&["--surge"]);
    scaled_to(&stage.place.ns, 2);
    let garbage = json!({"metadata": {"annotations": {RECORD: "garbage"}}});
    stage.place.ns.patch("apps/v1/Deployment", "web", garbage);
    let ran = live.finish().expect(4);
    assert_text!(without_progress(&ran), @r#"
    node/surge-spoilt-a cordoned
    deployment.apps/web scaled to 2
    deployment.apps/web scaled to 1
    --- stderr
    Warning: evacuate stopped the surge of deployment.apps surge-spoilt/web: another user or controller made its surge annotation invalid
    error: cannot evict pod surge-spoilt/web-HASH: budget web can never allow its eviction: the budget has minAvailable 1 and selects only one pod; its surge was given up
    error: unable to drain node "surge-spoilt-a": 1 pod remains on it
    surge-spoilt-a: not drained in TIME; 0 pods removed; 1 pod remaining
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate surge-spoilt-a --uncordon
    NODE   REMAINING POD   STATE   REASON
    surge-spoilt-a   surge-spoilt/web-HASH   Failed   budget web can never allow its eviction: the budget has minAvailable 1 and selects only one pod; its surge was given up
    --- exit Some(4)
    "#);
    assert_eq!(asked_to_go(&stage.place), [""; 0], "{}", ran.text());
    stage.undone(&ran);
}

/// The ReplicaSet stays and has one pod too many. It would replace an evicted pod.
#[test]
fn surge_whose_deployment_is_deleted_without_its_pods_evicts_none() {
    let stage = Stage::new("surge-orphaned", 1, |s| s.ready_after("30s"));
    let ns = &stage.place.ns;
    let live = stage.place.start(&["--surge"]);
    wait_for("the new pod", DEFAULT_TIMEOUT, || (ns.pods().len() == 2).then_some(()));
    let orphan = DeleteParams::orphan();
    stage
        .place
        .cluster()
        .delete_with("apps/v1/Deployment", ns.name(), "web", &orphan);
    let ran = live.finish().expect(4);
    assert_text!(without_progress(&ran), @r#"
    node/surge-orphaned-a cordoned
    deployment.apps/web scaled to 2
    --- stderr
    error: cannot evict pod surge-orphaned/web-HASH: deployment.apps surge-orphaned/web was deleted during its surge, but its pods were not: their ReplicaSet may still run too many; scale it down, remove the annotation kubectl-upkeep/surge-mark from its pods, and re-run
    error: unable to drain node "surge-orphaned-a": 1 pod remains on it
    surge-orphaned-a: not drained in TIME; 0 pods removed; 1 pod remaining
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate surge-orphaned-a --uncordon
    NODE   REMAINING POD   STATE   REASON
    surge-orphaned-a   surge-orphaned/web-HASH   Failed   deployment.apps surge-orphaned/web was deleted during its surge, but its pods were not: their ReplicaSet may still run too many; scale it down, remove the annotation kubectl-upkeep/surge-mark from its pods, and re-run
    --- exit Some(4)
    "#);
    assert_eq!(asked_to_go(&stage.place), [""; 0], "{}", ran.text());
    assert_eq!(scene::living(ns).len(), 2);
}

/// The same between two reads: the run has read the Deployment, and then its ReplicaSet has no owner.
#[test]
fn surge_whose_deployment_is_deleted_between_two_reads_evicts_none() {
    const NAME: &str = "surge-between";
    let deletes = |head: &str| {
        static DELETED: AtomicBool = AtomicBool::new(false);
        let cluster = Cluster::shared();
        let deployment = || cluster.get("apps/v1/Deployment", NAME, "web");
        let reads_sets = head.starts_with(&format!("GET /apis/apps/v1/namespaces/{NAME}/replicasets"));
        let surged = reads_sets && deployment().is_some_and(|found| found["status"]["replicas"] == 2);
        if surged && !DELETED.swap(true, Ordering::Relaxed) {
            cluster.delete_with("apps/v1/Deployment", NAME, "web", &DeleteParams::orphan());
            wait_for("the Deployment to be gone", DEFAULT_TIMEOUT, || {
                deployment().is_none().then_some(())
            });
        }
        false
    };
    let stage = Stage::new(NAME, 1, |s| s.ready_after("30s"));
    let gate = Gate::before(stage.place.cluster(), 0, deletes, "", "", "");
    let ran = gate.run(&[&stage.place.node, "--surge"]).expect(4);
    assert_text!(without_progress(&ran), @r#"
    node/surge-between-a cordoned
    deployment.apps/web scaled to 2
    --- stderr
    error: cannot evict pod surge-between/web-HASH: deployment.apps surge-between/web was deleted during its surge, but its pods were not: their ReplicaSet may still run too many; scale it down, remove the annotation kubectl-upkeep/surge-mark from its pods, and re-run
    error: unable to drain node "surge-between-a": 1 pod remains on it
    surge-between-a: not drained in TIME; 0 pods removed; 1 pod remaining
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate surge-between-a --uncordon
    NODE   REMAINING POD   STATE   REASON
    surge-between-a   surge-between/web-HASH   Failed   deployment.apps surge-between/web was deleted during its surge, but its pods were not: their ReplicaSet may still run too many; scale it down, remove the annotation kubectl-upkeep/surge-mark from its pods, and re-run
    --- exit Some(4)
    "#);
    assert_eq!(asked_to_go(&stage.place), [""; 0], "{}", ran.text());
    assert_eq!(scene::living(&stage.place.ns).len(), 2);
}

/// Each node has its own surge of the same Deployment, one after another.
#[test]
fn surge_on_many_nodes_of_one_deployment() {
    let place = Place::new("surge-nodes");
    let ns = &place.ns;
    let nodes = ns.nodes(["c", "d", "e"]);
    let all: Vec<&str> = [place.node.as_str(), "surge-nodes-b"]
        .into_iter()
        .chain(nodes.iter().map(String::as_str))
        .collect();
    // One pod on each node, so that every node has a pod to move.
    let shape = Shape::new().spec(
        json!({"topologySpreadConstraints": [{"maxSkew": 1, "labelSelector": {"matchLabels": {"app": "web"}},
        "topologyKey": "kubernetes.io/hostname", "whenUnsatisfiable": "ScheduleAnyway"}]}),
    );
    let replicas = json!({"spec": {"replicas": all.len()}});
    ns.workload("apps/v1/Deployment", "web", &shape, replicas);
    ns.wait_pods_ready(all.len());
    assert!(all.iter().all(|node| ns.pods_on(node).len() == 1));
    ns.pdb("web", json!({"minAvailable": all.len()}));
    wait_settled(ns, 5);
    let mut args: Vec<&str> = all[..4].to_vec();
    args.push("--surge");
    let ran = crate::kit::evacuate(place.cluster(), &args).expect(0);
    for node in &all[..4] {
        assert_eq!(ns.pods_on(node), [""; 0], "{}", ran.text());
    }
    assert_eq!(asked_to_go(&place), [""; 0]);
    nothing_left(ns);
}

/// The run marks and unmarks a hundred pods in time.
#[test]
fn surge_of_many_pods_is_undone_in_time() {
    let stage = Stage::new("surge-hundred", 60, |s| s.ready_after("90s"));
    let ran = stage.place.evacuate(&["--surge", "--timeout=40s"]).expect(5);
    assert!(
        ran.took < Duration::from_secs(40) + stretched(Duration::from_secs(2)),
        "{:?}",
        ran.took
    );
    // On a busy machine the deadline comes first, and a second run finishes the undo.
    let deployment = stage.place.ns.get("apps/v1/Deployment", "web").unwrap();
    let rest = match deployment["metadata"]["annotations"][RECORD].is_null() {
        true => Duration::ZERO,
        false => stage.place.evacuate(&["--uncordon"]).expect(0).took,
    };
    timed(rest, Duration::from_nanos(1));
    stage.undone(&ran);
}

/// evacuate restores the limits of an autoscaler, even if there is another one now, or if it scales another workload.
#[test]
fn surge_puts_back_the_autoscaler_that_it_has_raised() {
    let stage = Stage::new("surge-raised", 1, |s| s.ready_after("5s"));
    let ns = &stage.place.ns;
    let autoscaler = |name: &str, target: &str| -> Value {
        json!({"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": name}, "spec":
            {"minReplicas": 1, "maxReplicas": 1, "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": target}}})
    };
    ns.create(autoscaler("web", "web"));
    let live = stage.place.start(&["--surge"]);
    scaled_to(ns, 2);
    let other = json!({"spec": {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "other"}}});
    ns.patch("autoscaling/v2/HorizontalPodAutoscaler", "web", other);
    let ran = live.finish();
    let after = ns.get("autoscaling/v2/HorizontalPodAutoscaler", "web").unwrap();
    assert_eq!(
        (&after["spec"]["minReplicas"], &after["spec"]["maxReplicas"]),
        (&json!(1), &json!(1)),
        "{}",
        ran.text()
    );
    assert!(after["metadata"]["annotations"][RECORD].is_null(), "{after}");
}

/// A run was frozen, and another run has taken over the node. The first run leaves the node as it is.
#[test]
fn surge_or_not_a_run_that_was_frozen_does_not_bring_the_node_back() {
    let place = Place::new("frozen");
    let shape = Shape::new().prefers(&place.node).stops_in("6s").grace(30);
    place.ns.deployment("web", 1, &shape);
    place.ns.wait_pods_ready(1);
    let first = place.start(&["--uncordon-on-abort"]);
    let pod = scene::living(&place.ns).into_keys().next().unwrap();
    place.wait_terminating(&pod);
    first.signal("STOP");
    // A user deletes its lock, as if one minute had passed.
    scene::unlock(place.cluster(), &place.node);
    place.evacuate(&[]).expect(0);
    let before = place.cluster().get("v1/Node", "", &place.node).unwrap();
    first.signal("CONT");
    let ran = first.finish();
    let after = place.cluster().get("v1/Node", "", &place.node).unwrap();
    assert_eq!(after["spec"]["unschedulable"], json!(true), "{}", ran.text());
    let drained = |node: &Value| {
        let conditions = node["status"]["conditions"].as_array().unwrap().clone();
        let drained = conditions.iter().find(|c| c["type"] == "Drained");
        drained.map(|c| text(&c["status"]))
    };
    assert_eq!(drained(&before).as_deref(), Some("True"));
    assert_eq!(drained(&after).as_deref(), Some("True"), "{}", ran.text());
}

//! R1: budgets and pods that an operator manages. The test plays the operator.

use std::time::{Duration, Instant};

use serde_json::{Value, json};
use testsupport::{DEFAULT_TIMEOUT, Live, Shape, wait_for};

use crate::{
    kit,
    place::{Place, unasked},
    rights,
    scene::{self, is_cordoned},
};

/// Creates a custom resource, and returns an ownerReference to it.
fn custom_resource(place: &Place, name: &str) -> Value {
    let cluster = place.cluster();
    scene::define(cluster, "r01.example.com", "v1", "Cluster");
    let made = wait_for("the kind", DEFAULT_TIMEOUT, || {
        let object = json!({"apiVersion": "r01.example.com/v1", "kind": "Cluster",
            "metadata": {"name": name, "namespace": place.ns.name()}});
        cluster.try_create(object).ok()
    });
    json!({"apiVersion": "r01.example.com/v1", "kind": "Cluster", "name": name, "uid": made["metadata"]["uid"],
        "controller": true, "blockOwnerDeletion": true})
}

/// Creates a budget `name` for `role: <role>`. The operator owns it, and it needs all its pods.
fn budget(place: &Place, name: &str, role: &str, owner: &Value) {
    place.ns.pdb(
        name,
        json!({"minAvailable": 1, "selector": {"matchLabels": {"role": role}}}),
    );
    let owned = json!({"metadata": {"ownerReferences": [owner]}});
    place.ns.patch("policy/v1/PodDisruptionBudget", name, owned);
}

/// Creates three pods of one custom resource: the primary on the node to evacuate, and its replicas on other nodes.
fn postgres(id: &str) -> (Place, Value) {
    let place = Place::new(id);
    let owner = custom_resource(&place, "pg");
    for (pod, node, role) in [
        ("pg-1", &place.node, "primary"),
        ("pg-2", &place.other, "replica"),
        ("pg-3", &place.other, "replica"),
    ] {
        let shape = Shape::new().on(node).owner(owner.clone()).label("role", role);
        place.ns.pod(pod, &shape);
    }
    place.ns.wait_pods_ready(3);
    budget(&place, "pg-primary", "primary", &owner);
    (place, owner)
}

fn role(place: &Place, pod: &str, role: &str) {
    place
        .ns
        .patch("v1/Pod", pod, json!({"metadata": {"labels": {"role": role}}}));
}

/// Waits for the cordon and three more seconds, like a slow operator.
fn after_the_cordon(live: &mut Live, place: &Place) {
    live.wait_for(&format!("node/{} cordoned", place.node));
    std::thread::sleep(Duration::from_secs(3));
}

/// Asserts that the run ends shortly after the change of the operator, and evicted only one pod.
#[track_caller]
fn ends_at_once(live: Live, place: &Place, acted: Instant) -> kit::Ran {
    let ran = live.finish().expect(0);
    let took = acted.elapsed();
    testsupport::timed(took, Duration::from_secs(3));
    let moves: Vec<String> = place.moves().into_iter().filter(|m| !m.ends_with("429")).collect();
    assert_eq!(moves, ["evict pg-1 201"], "{}", ran.text());
    ran
}

#[test]
fn r01_an_operator_moves_its_primary_after_the_cordon() {
    let (place, _) = postgres("r01");
    let mut live = place.start(&[]);
    after_the_cordon(&mut live, &place);
    role(&place, "pg-2", "primary");
    role(&place, "pg-1", "replica");
    let ran = ends_at_once(live, &place, Instant::now());
    assert_run!(ran, @"
    node/r01-a cordoned
    evicting pod r01/pg-1
    pod/pg-1 evicted
    node/r01-a drained
    --- stderr
    Warning: budget r01/pg-primary (minAvailable 1) does not allow the eviction of this pod now: the budget has minAvailable 1 and selects only one pod; the operator of Cluster pg (r01.example.com) can change that (r01/pg-1)
      hint: evacuate cordons the node and waits for the operator; --timeout limits the wait, and --on-blocked=fail refuses instead
    r01-a: drained in TIME; 1 pod removed: 1 without a replacement
      hint: after the maintenance:
          kubectl evacuate r01-a --uncordon
    --- exit Some(0)
    ");
}

/// Like Longhorn when the instance manager is not needed any more.
#[test]
fn r01_an_operator_deletes_its_budget_after_the_cordon() {
    let (place, _) = postgres("r01-delete");
    let mut live = place.start(&[]);
    after_the_cordon(&mut live, &place);
    place
        .cluster()
        .delete("policy/v1/PodDisruptionBudget", place.ns.name(), "pg-primary");
    ends_at_once(live, &place, Instant::now());
}

/// Like Rook: for a moment two budgets select the pod, which the eviction API does not support.
#[test]
fn r01_an_operator_swaps_budgets_after_the_cordon() {
    let (place, owner) = postgres("r01-swap");
    let mut live = place.start(&[]);
    live.wait_for("cordoned");
    budget(&place, "pg-all", "primary", &owner);
    live.wait_for("pg-all");
    std::thread::sleep(Duration::from_secs(1));
    for name in ["pg-primary", "pg-all"] {
        place
            .cluster()
            .delete("policy/v1/PodDisruptionBudget", place.ns.name(), name);
    }
    ends_at_once(live, &place, Instant::now());

    // Before the run, two budgets of an operator are not a refusal either. Two budgets of a user are.
    let (place, owner) = postgres("r01-both");
    budget(&place, "pg-all", "primary", &owner);
    let ran = place.evacuate(&["--on-blocked=fail"]).expect(3);
    assert_run!(ran, @"
    --- stderr
    error: refused to evacuate r01-both-a; nothing was changed
      cause: 2 budgets (pg-all, pg-primary) match the same pods, which the eviction API does not support; the operator of Cluster pg (r01.example.com) can change that: r01-both/pg-1
      hint: re-run without --on-blocked=fail to cordon the node and wait for the operator; otherwise make their selectors disjoint, or delete one of them
    --- exit Some(3)
    ");
    let shown = place.evacuate(&["--dry-run=client"]).expect(0);
    assert_run!(shown, @"
    node/r01-both-a cordoned (dry run)
    --- stderr
    node/r01-both-a: 1 pod cannot leave now
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    r01-both   pg-1   blocked   30s   fits on 1 node
    Warning: 2 budgets (pg-all, pg-primary) match the same pods, which the eviction API does not support; the operator of Cluster pg (r01.example.com) can change that: r01-both/pg-1
      hint: evacuate cordons the node and waits for the operator; --timeout limits the wait, and --on-blocked=fail refuses instead; otherwise make their selectors disjoint, or delete one of them
    Note: the run can take longer than 30s (the longest grace period, of pod r01-both/pg-1), because a blocked pod may never be allowed to leave
    Note: node/r01-both-a would wait: 1 pod would stay on it until its budget allows the eviction
    --- exit Some(0)
    ");
    place.evacuate(&["--timeout=2s"]).expect(5);
}

/// A Deployment of an operator (an OSD of Rook) that is pinned to its node, with a budget of the user. The caller has
/// only the published roles.
#[test]
fn r01_pods_of_an_operator_that_are_pinned_to_a_host() {
    let place = Place::new("r01-pinned");
    let owner = custom_resource(&place, "rook");
    place.ns.deployment("osd", 1, &Shape::new().only(&place.node));
    let owned = json!({"metadata": {"ownerReferences": [owner]}});
    place.ns.patch("apps/v1/Deployment", "osd", owned);
    place.ns.wait_pods_ready(1);
    place.ns.pdb("osd", json!({"minAvailable": 1}));
    let user = rights::user(place.cluster(), "r01-pinned", &["look", "empty", "lock"]);
    let evacuate = |args: &[&str]| kit::run(place.command(&user, args));

    let refused = evacuate(&["--on-blocked=fail"]).expect(3);
    assert_run!(refused, @"
    --- stderr
    error: refused to evacuate r01-pinned-a; nothing was changed
      cause: the last Ready replica of Deployment r01-pinned/osd fits on no other node: its nodeSelector kubernetes.io/hostname=r01-pinned-a excludes r01-pinned-b (r01-pinned/osd-HASH)
      cause: budget r01-pinned/osd (minAvailable 1) does not allow the eviction of this pod now: the budget has minAvailable 1 and selects only one pod; the operator of Cluster rook (r01.example.com) can change that; its node selector kubernetes.io/hostname pins it to the node, so its replacement stays Pending until the node is back (r01-pinned/osd-HASH)
      hint: remove the host name from its nodeSelector
      hint: re-run without --on-blocked=fail to cordon the node and wait for the operator
      hint: to accept the outage, re-run with --allow-outage
    --- exit Some(3)
    ");
    place.assert_untouched();

    // A dry run shows it, and does not report the node as drained.
    let shown = evacuate(&["--dry-run=client", "--allow-outage"]).expect(0);
    assert_run!(shown, @"
    node/r01-pinned-a cordoned (dry run)
    --- stderr
    node/r01-pinned-a: 1 pod cannot leave now
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    r01-pinned   osd-HASH   blocked   osd   30s   fits on no other node
    Warning: the last Ready replica of Deployment r01-pinned/osd fits on no other node: its nodeSelector kubernetes.io/hostname=r01-pinned-a excludes r01-pinned-b (r01-pinned/osd-HASH)
      hint: remove the host name from its nodeSelector
    Warning: budget r01-pinned/osd (minAvailable 1) does not allow the eviction of this pod now: the budget has minAvailable 1 and selects only one pod; the operator of Cluster rook (r01.example.com) can change that; its node selector kubernetes.io/hostname pins it to the node, so its replacement stays Pending until the node is back (r01-pinned/osd-HASH)
      hint: evacuate cordons the node and waits for the operator; --timeout limits the wait, and --on-blocked=fail refuses instead
    Note: the run can take longer than 30s (the longest grace period, of pod r01-pinned/osd-HASH), because a blocked pod may never be allowed to leave
    Note: node/r01-pinned-a would wait: 1 pod would stay on it until its budget allows the eviction
    --- exit Some(0)
    ");

    // While nothing happens, the run prints how long the pod has been blocked.
    let mut live = Live::start(place.command(&user, &["--allow-outage"]));
    live.wait_for("20s");
    // The operator stops the daemon.
    place.ns.scale("apps/v1/Deployment", "osd", 0);
    let ran = live.finish().expect(0);
    assert_run!(unasked(&ran), @"
    node/r01-pinned-a cordoned
    node/r01-pinned-a drained
    --- stderr
    Warning: the last Ready replica of Deployment r01-pinned/osd fits on no other node: its nodeSelector kubernetes.io/hostname=r01-pinned-a excludes r01-pinned-b (r01-pinned/osd-HASH)
      hint: remove the host name from its nodeSelector
    Warning: budget r01-pinned/osd (minAvailable 1) does not allow the eviction of this pod now: the budget has minAvailable 1 and selects only one pod; the operator of Cluster rook (r01.example.com) can change that; its node selector kubernetes.io/hostname pins it to the node, so its replacement stays Pending until the node is back (r01-pinned/osd-HASH)
      hint: evacuate cordons the node and waits for the operator; --timeout limits the wait, and --on-blocked=fail refuses instead
    budget r01-pinned/osd has blocked the eviction of r01-pinned/osd-HASH for 20s
    r01-pinned-a: drained in TIME; 1 pod removed
      hint: after the maintenance:
          kubectl evacuate r01-pinned-a --uncordon
    --- exit Some(0)
    ");
    assert!(is_cordoned(place.cluster(), &place.node));
}

/// A tenant has forged the ownerReference. It makes the run wait, and has no other effect.
#[test]
fn r01_an_owner_that_was_made_up_only_makes_the_run_wait() {
    let place = Place::new("r01-forged");
    place.ns.statefulset("db", 1, &Shape::new().prefers(&place.node));
    place.ns.wait_pods_ready(1);
    place.ns.pdb("db", json!({"maxUnavailable": 0}));
    let forged = json!([{"apiVersion": "evil.example/v1", "kind": "$(id)", "name": "x;reboot\u{9b}", "uid": "0", "controller": true}]);
    let owned = json!({"metadata": {"ownerReferences": forged}});
    place.ns.patch("policy/v1/PodDisruptionBudget", "db", owned);
    let ran = place.evacuate(&["--timeout=3s", "--surge=force", "--yes"]).expect(5);
    assert!(!ran.stderr.contains('\u{9b}'), "{}", ran.text());
    let moves: Vec<String> = place.moves().into_iter().filter(|m| !m.ends_with("429")).collect();
    assert_eq!(moves, Vec::<String>::new(), "{}", ran.text());
    assert_eq!(place.ns.pods_on(&place.node), ["db-0"]);
}

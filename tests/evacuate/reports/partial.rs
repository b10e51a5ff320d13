//! Runs that leave pods behind on purpose, pods with finalizers or a long grace period, and messages about pods that
//! cannot leave now.

use serde_json::{Value, json};
use testsupport::{Cluster, Shape, condition};

use crate::{
    kit::Ran,
    place::{Place, in_any_order, transcript, wherever},
};

/// Status, reason and message of the condition Drained.
fn drained(place: &Place) -> (String, String, String) {
    let node = place.cluster().get("v1/Node", "", &place.node).unwrap();
    assert_eq!(condition(&node, "DrainInProgress"), Some("False"));
    let mut conditions = node["status"]["conditions"].as_array().unwrap().iter();
    let drained = conditions.find(|c| c["type"] == "Drained").unwrap();
    let text = |field: &str| drained[field].as_str().unwrap().to_owned();
    (text("status"), text("reason"), text("message"))
}

/// Asserts that the node is not drained, that the JSON lists the pod, and that the exit code is kubectl's. Returns the
/// message of the condition.
#[track_caller]
fn assert_partial(place: &Place, ran: &Ran, pod: &str, state: &str) -> String {
    let document = ran.json();
    let node = &document["nodes"][0];
    assert_eq!(
        (&document["outcome"], &document["exitCode"]),
        (&json!("done"), &json!(0))
    );
    assert_eq!(
        (&node["state"], &node["left"]),
        (&json!("PartlyDrained"), &json!(1)),
        "{}",
        ran.text()
    );
    let left: Vec<(&Value, &Value)> = document["remaining"]
        .as_array()
        .unwrap()
        .iter()
        .map(|row| (&row["name"], &row["state"]))
        .collect();
    assert_eq!(left, [(&json!(pod), &json!(state))], "{}", ran.text());
    let (status, reason, message) = drained(place);
    assert_eq!((status.as_str(), reason.as_str()), ("False", "PodsLeft"), "{message}");
    place.evacuate(&["--uncordon"]).expect(0);
    message
}

#[test]
fn r08_what_the_selector_leaves_out_is_left() {
    let place = Place::new("r08");
    let shape = Shape::new().prefers(&place.node);
    place.ns.statefulset("db", 1, &shape);
    place.ns.statefulset("web", 1, &shape);
    place.ns.daemonset("ds", &Shape::new());
    place.ns.wait_pods_ready(4);
    let ran = place.evacuate(&["--pod-selector=app=db", "-o", "json"]).expect(0);
    assert_text!(assert_partial(&place, &ran, "web-0", "NotStarted"), @"1 pod removed; still on it: 1 pod left out by --pod-selector (run RUN)");

    // kubectl's line stays, and the report names the pod.
    let ran = place.evacuate(&["--pod-selector=app=db"]).expect(0);
    assert_run!(ran, @"
    node/r08-a cordoned
    node/r08-a drained
    --- stderr
    r08-a: partly drained in TIME; 0 pods removed; still on it: 1 pod left out by --pod-selector
    NODE   REMAINING POD   STATE   REASON
    r08-a   r08/web-0   NotStarted   left out by --pod-selector
      hint: after the maintenance:
          kubectl evacuate r08-a --uncordon
    --- exit Some(0)
    ");
    let names = place.evacuate(&["--pod-selector=app=db", "-o", "name"]).expect(0);
    assert_eq!(names.stdout, "");

    // When the pod has left, the node is drained, with or without a selector.
    place.evacuate(&["--pod-selector=app in (db, web)"]).expect(0);
    assert_eq!(drained(&place).0, "True");
}

#[test]
fn r08_what_is_passed_over_is_left() {
    let place = Place::new("r08skip");
    place
        .ns
        .statefulset("db", 1, &Shape::new().prefers(&place.node).never_stops().grace(1));
    place.ns.wait_pods_ready(1);
    place.ns.delete("v1/Pod", "db-0");
    // The run waits until the pod has been Terminating long enough.
    let flags = ["--skip-wait-for-delete-timeout=1", "-o", "json"];
    let ran = place.evacuate(&flags).expect(0);
    assert_text!(assert_partial(&place, &ran, "db-0", "NotStarted"), @"0 pods removed; still on it: 1 pod Terminating for longer than --skip-wait-for-delete-timeout (run RUN)");
    let ran = place.evacuate(&flags).expect(0);
    assert_partial(&place, &ran, "db-0", "NotStarted");
}

/// A pod that came back is not left on purpose.
#[test]
fn r08_what_came_back_is_left() {
    let place = Place::new("r08back");
    let shape = Shape::new().only(&place.node).tolerates_all().stops_in("2s");
    place.ns.replicaset("rs", 1, &shape);
    place.ns.wait_pods_ready(1);
    let document = place.evacuate(&["-o", "json"]).expect(4).json();
    assert_eq!(
        (&document["nodes"][0]["state"], &document["remaining"][0]["state"]),
        (&json!("NotDrained"), &json!("Returned"))
    );
    assert_eq!(drained(&place).0, "False");
}

#[test]
fn r12_a_finalizer_that_holds_a_pod_is_named_after_its_grace() {
    let mut said = String::new();
    for (id, finalizer) in [("r12", "example.com/hold"), ("r12k", "kueue.x-k8s.io/managed")] {
        let place = Place::new(id);
        let shape = Shape::new().prefers(&place.node).finalizer(finalizer).grace(1);
        place.ns.statefulset("db", 1, &shape);
        place.ns.wait_pods_ready(1);
        said += &place.evacuate(&["--timeout=6s"]).expect(5).text();
        place
            .ns
            .patch("v1/Pod", "db-0", json!({"metadata": {"finalizers": null}}));
    }
    assert_text!(said, @"
    node/r12-a cordoned
    evicting pod r12/db-0
    --- stderr
    Warning: 1 pod has finalizer example.com/hold (owner unknown): r12/db-0
      hint: it stays Terminating until the finalizers are removed; after the eviction, to see who should remove them:
          kubectl finalize pod db-0 -n r12 --dry-run=client
    Note: StatefulSet r12/db has only one replica, so it is down until its replacement is Ready: r12/db-0
    Warning: pod r12/db-0 is still Terminating after its grace period, held by finalizer example.com/hold (owner unknown)
      hint: to see what to do:
          kubectl finalize pod db-0 -n r12
    r12-a: not drained in TIME; 0 pods removed; 1 pod remaining
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate r12-a --uncordon
    NODE   REMAINING POD   STATE   REASON
    r12-a   r12/db-0   Terminating   finalizer example.com/hold (owner unknown)
    error: --timeout expired
    --- exit Some(5)
    node/r12k-a cordoned
    evicting pod r12k/db-0
    --- stderr
    Warning: 1 pod has finalizer kueue.x-k8s.io/managed (removed by kueue-controller-manager): r12k/db-0
      hint: it stays Terminating until the finalizers are removed; after the eviction, to see who should remove them:
          kubectl finalize pod db-0 -n r12k --dry-run=client
    Note: StatefulSet r12k/db has only one replica, so it is down until its replacement is Ready: r12k/db-0
    Warning: pod r12k/db-0 is still Terminating after its grace period, held by finalizer kueue.x-k8s.io/managed (removed by kueue-controller-manager)
      hint: to see what to do:
          kubectl finalize pod db-0 -n r12k
    r12k-a: not drained in TIME; 0 pods removed; 1 pod remaining
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate r12k-a --uncordon
    NODE   REMAINING POD   STATE   REASON
    r12k-a   r12k/db-0   Terminating   finalizer kueue.x-k8s.io/managed (removed by kueue-controller-manager)
    error: --timeout expired
    --- exit Some(5)
    ");
}

#[test]
fn r12_the_longest_grace_period_is_said_before_and_durations_are_human() {
    let place = Place::new("r12g");
    let week = Shape::new().prefers(&place.node).never_stops().grace(604_800);
    place.ns.statefulset("slow", 1, &week);
    place.ns.statefulset("db", 1, &Shape::new().prefers(&place.node));
    place.ns.wait_pods_ready(2);
    let ran = place.evacuate(&["--dry-run=client"]).expect(0);
    assert_run!(ran, @"
    node/r12g-a cordoned (dry run)
    evicting pod r12g/db-0 (dry run)
    evicting pod r12g/slow-0 (dry run)
    node/r12g-a drained (dry run)
    --- stderr
    node/r12g-a: 2 pods leave
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    r12g   db-0   evict   30s   fits on 1 node
    r12g   slow-0   evict   7d   fits on 1 node
    Warning: the run takes at most 7d (the longest grace period, of pod r12g/slow-0)
      hint: use --grace-period to give pods less time to stop, or --timeout to limit the run
    Note: 2 workloads have only one replica, so each is down until its replacement is Ready: r12g/db-0, r12g/slow-0
    --- exit Some(0)
    ");
    let ran = place.evacuate(&["--timeout=2s"]).expect(5);
    ran.says("6d23h");
    assert_run!(in_any_order(&wherever(&ran)), @"
    evicting pod r12g/db-0
    evicting pod r12g/slow-0
    node/r12g-a cordoned
    pod/db-0 evicted
    --- stderr
    Warning: the run takes at most 7d (the longest grace period, of pod r12g/slow-0); --timeout ends it after TIME
      hint: use --grace-period to give pods less time to stop, or --timeout to limit the run
    Note: 2 workloads have only one replica, so each is down until its replacement is Ready: r12g/db-0, r12g/slow-0
    r12g-a: not drained in TIME; 1 pod removed: WHERE; 1 pod remaining
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate r12g-a --uncordon
    NODE   REMAINING POD   STATE   REASON
    r12g-a   r12g/slow-0   Terminating   TIME of grace left
    error: --timeout expired
    --- exit Some(5)
    ");
    // One shorter grace period for all pods.
    let ran = place.evacuate(&["--dry-run=client", "--grace-period=40"]).expect(0);
    assert_run!(ran, @"
    node/r12g-a already cordoned (dry run)
    evicting pod r12g/slow-0 (dry run)
    node/r12g-a drained (dry run)
    --- stderr
    node/r12g-a: 1 pod leaves
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    r12g   slow-0   evict   40s   fits on 1 node
    Warning: the run takes at most 6d23h (the longest grace period, of pod r12g/slow-0)
      hint: use --grace-period to give pods less time to stop, or --timeout to limit the run
    --- exit Some(0)
    ");
}

/// A budget allows the evictions only one after another, so the total duration is unknown.
#[test]
fn r12_rounds_of_a_budget_take_longer() {
    let place = Place::new("r12w");
    place.ns.statefulset("web", 3, &Shape::new().prefers(&place.node));
    place.ns.wait_pods_ready(3);
    place.ns.pdb("web", json!({"maxUnavailable": 1}));
    place.ns.wait_pdb_allows("web", 1);
    let ran = place.evacuate(&["--dry-run=client"]).expect(0);
    assert_run!(ran, @"
    node/r12w-a cordoned (dry run)
    evicting pod r12w/web-0 (dry run)
    evicting pod r12w/web-1 (dry run)
    evicting pod r12w/web-2 (dry run)
    node/r12w-a drained (dry run)
    --- stderr
    node/r12w-a: 3 pods leave
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    r12w   web-0   evict   web   30s   fits on 1 node
    r12w   web-1   evict later   web   30s   fits on 1 node
    r12w   web-2   evict later   web   30s   fits on 1 node
    Note: budget r12w/web (maxUnavailable 1) allows 1 eviction now, so these 3 pods need at least 3 rounds: r12w/web-0, r12w/web-1, r12w/web-2
    Note: the run can take longer than 30s (the longest grace period, of pod r12w/web-0), because budgets allow only some evictions at a time
    --- exit Some(0)
    ");
}

#[test]
fn r13_pods_that_cannot_leave_now_are_counted_once() {
    let place = Place::new("r13");
    place.ns.pod("alone", &Shape::new().on(&place.node));
    place.ns.wait_pods_ready(1);
    let ran = place.evacuate(&["--dry-run=client"]).expect(3);
    assert_run!(ran, @"
    --- stderr
    node/r13-a: 1 pod cannot leave now
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    r13   alone   refused   30s   not replaced: it has no controller
    Refused: cannot delete Pods that declare no controller (use --force to override): r13/alone
    Note: the run takes at most 30s (the longest grace period, of pod r13/alone)
    error: refused to evacuate r13-a; nothing was changed
    --- exit Some(3)
    ");
    place.ns.statefulset("db", 1, &Shape::new().prefers(&place.node));
    place.ns.wait_pods_ready(2);
    let ran = place.evacuate(&["--dry-run=client"]).expect(3);
    assert_run!(ran, @"
    --- stderr
    node/r13-a: 1 pod leaves, 1 cannot leave now
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    r13   alone   refused   30s   not replaced: it has no controller
    r13   db-0   evict   30s   fits on 1 node
    Refused: cannot delete Pods that declare no controller (use --force to override): r13/alone
    Note: StatefulSet r13/db has only one replica, so it is down until its replacement is Ready: r13/db-0
    Note: the run takes at most 30s (the longest grace period, of pod r13/alone)
    error: refused to evacuate r13-a; nothing was changed
    --- exit Some(3)
    ");
}

/// A budget that never allows an eviction, and two budgets for one pod. evacuate prints each fact once, however long it
/// waits.
#[test]
fn r13_what_was_said_before_the_run_is_not_said_again() {
    let place = Place::new("r13w");
    let shape = Shape::new().prefers(&place.node);
    place.ns.statefulset("db", 1, &shape);
    place.ns.statefulset("web", 1, &shape);
    place.ns.wait_pods_ready(2);
    place.ns.pdb("db", json!({"maxUnavailable": 0}));
    for name in ["one", "two"] {
        let selector = json!({"matchLabels": {"app": "web"}});
        place.ns.pdb(name, json!({"maxUnavailable": 1, "selector": selector}));
    }
    let ran = place.evacuate(&["--on-blocked=wait", "--timeout=6s"]).expect(5);
    assert_text!(&ran.stderr, @"
    Warning: 2 budgets (one, two) match the same pods, which the eviction API does not support: r13w/web-0
      hint: make their selectors disjoint, or delete one of them
    Warning: budget r13w/db (maxUnavailable 0) can never allow the eviction of this pod: maxUnavailable 0 allows no eviction at all (r13w/db-0)
      hint: evacuate waits until you change the budget
    Note: 2 workloads have only one replica, so each is down until its replacement is Ready: r13w/db-0, r13w/web-0
    r13w-a: not drained in TIME; 0 pods removed; 2 pods remaining
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate r13w-a --uncordon
    NODE   REMAINING POD   STATE   REASON
    r13w-a   r13w/db-0   Blocked   healthy pods 1, required 1: budget db
    r13w-a   r13w/web-0   Blocked   more than one budget matches it (one and two), which the eviction API does not support
    error: --timeout expired
    ");
}

/// A suggestion corrects a mistyped flag. It never names a flag with another meaning.
#[test]
fn r13_no_tip_leads_to_another_flag() {
    let lines: [&[&str]; 8] = [
        &["n", "--ignore-errors"],
        &["n", "--delete-some-data"],
        &["n", "--wait"],
        &["n", "--force-all"],
        &["n", "--ignore-pods"],
        &["n", "--ignore-daemonset"],
        &["n", "--dryrun"],
        &["n", "--dlete"],
    ];
    assert_text!(transcript(Cluster::shared(), &lines), @"
    $ kubectl evacuate n --ignore-errors
    --- stderr
    error: unexpected argument '--ignore-errors' found

    Usage: kubectl evacuate NODE... [flags]
           kubectl evacuate -l SELECTOR [flags]

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --delete-some-data
    --- stderr
    error: unexpected argument '--delete-some-data' found

    Usage: kubectl evacuate NODE... [flags]
           kubectl evacuate -l SELECTOR [flags]

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --wait
    --- stderr
    error: unexpected argument '--wait' found

    Usage: kubectl evacuate NODE... [flags]
           kubectl evacuate -l SELECTOR [flags]

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --force-all
    --- stderr
    error: unexpected argument '--force-all' found

    Usage: kubectl evacuate NODE... [flags]
           kubectl evacuate -l SELECTOR [flags]

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --ignore-pods
    --- stderr
    error: unexpected argument '--ignore-pods' found

    Usage: kubectl evacuate NODE... [flags]
           kubectl evacuate -l SELECTOR [flags]

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --ignore-daemonset
    --- stderr
    error: unexpected argument '--ignore-daemonset' found

      tip: a similar argument exists: '--ignore-daemonsets'

    Usage: kubectl evacuate NODE... [flags]
           kubectl evacuate -l SELECTOR [flags]

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --dryrun
    --- stderr
    error: unexpected argument '--dryrun' found

      tip: a similar argument exists: '--dry-run'

    Usage: kubectl evacuate NODE... [flags]
           kubectl evacuate -l SELECTOR [flags]

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --dlete
    --- stderr
    error: unexpected argument '--dlete' found

      tip: a similar argument exists: '--delete'

    Usage: kubectl evacuate NODE... [flags]
           kubectl evacuate -l SELECTOR [flags]

    For more information, try '--help'.
    --- exit Some(2)
    ");
}

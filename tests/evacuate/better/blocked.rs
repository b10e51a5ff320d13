//! Evictions that the API server does not allow at once.

use serde_json::json;
use testsupport::{Cluster, Live, Shape, wait_for};

use crate::{
    kit::{command, command_with, evacuate, run},
    place::{in_any_order, wherever},
    scene::{evictions, is_cordoned, lift, living, policy, rights, would_evict, writes},
};

#[test]
fn b02_a_pod_that_moved_by_itself_is_done_and_its_successor_is_not_touched() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("b02");
    let [a, b] = ns.nodes(["a", "b"]);
    ns.statefulset("db", 1, &Shape::new().prefers(&a));
    ns.pdb("db", json!({"maxUnavailable": 0}));
    ns.wait_pods_ready(1);
    let mut live = Live::start(command(cluster, &[&a, "--on-blocked=wait"]));
    live.wait_for("evicting pod b02/db-0");
    let mark = cluster.audit().mark();
    cluster.delete_with(
        "v1/Pod",
        ns.name(),
        "db-0",
        &kube::api::DeleteParams::default().grace_period(0),
    );
    let ran = live.finish().expect(0);
    assert!(ran.stdout.ends_with("node/b02-a drained\n"), "{}", ran.text());
    let successor = ns.wait_pods_ready(1).remove(0);
    assert_eq!(successor["spec"]["nodeName"], b);
    let sent = evictions(&ns, mark);
    // 404: the pod was deleted just before the last attempt.
    let refused = |code: &u16| [404, 409, 429].contains(code);
    assert!(sent.values().flatten().all(refused), "{sent:?}");
    std::thread::sleep(std::time::Duration::from_millis(500));
    assert_eq!(
        ns.wait_pods_ready(1)[0]["metadata"]["uid"],
        successor["metadata"]["uid"]
    );
}

#[test]
fn b04_names_the_blocking_budget() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("b04");
    let [a, b] = ns.nodes(["a", "b"]);
    ns.statefulset("web", 2, &Shape::new().prefers(&a).label("tier", "web"));
    ns.wait_pods_ready(2);
    ns.statefulset("late", 1, &Shape::new().only(&b).never_ready().label("tier", "web"));
    ns.pdb(
        "web",
        json!({"minAvailable": 2, "selector": {"matchLabels": {"tier": "web"}}}),
    );
    ns.wait_phase("late-0", "Running");
    ns.wait_pdb_allows("web", 0);
    let mark = cluster.audit().mark();
    let live = Live::start(command(cluster, &[&a]));
    wait_for("the reminder", testsupport::DEFAULT_TIMEOUT, || {
        live.said().contains("b04/web has blocked the eviction").then_some(())
    });
    assert_eq!(
        live.said().matches("late-0").count(),
        1,
        "the wait repeats the cause: {}",
        live.said()
    );
    assert!(
        evictions(&ns, mark).len() <= 1,
        "a shut budget is asked at most by one pod at a time"
    );
    // One more healthy pod for each eviction. If the new web-0 exists before the disruption controller has seen the
    // old one go, the budget counts it as evicted for two minutes.
    ns.scale("apps/v1/StatefulSet", "web", 4);
    let mut ran = live.finish().expect(0);
    // What the rest of the wait reports depends on the speed of the server.
    let later = regex::Regex::new("(?m)^(Warning: )?budget b04/web (blocks|has blocked) .*\n").unwrap();
    ran.stderr = later.replace_all(&ran.stderr, "").into_owned();
    assert_run!(in_any_order(&wherever(&ran)), @"
    evicting pod b04/web-0
    evicting pod b04/web-1
    node/b04-a cordoned
    node/b04-a drained
    pod/web-0 evicted
    pod/web-1 evicted
    --- stderr
    Warning: budget b04/web (minAvailable 2) does not allow the eviction of these 2 pods now: it needs 2 healthy pods and has 2; not Ready: late-0 (b04/web-0, b04/web-1)
      hint: evacuate waits until the budget allows it
    b04-a: drained in TIME; 2 pods removed: WHERE
      hint: after the maintenance:
          kubectl evacuate b04-a --uncordon
    --- exit Some(0)
    ");
    assert_eq!(ns.pods_on(&a), [""; 0]);
}

#[test]
fn b04_without_the_right_to_read_budgets_the_server_names_them() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("b04s");
    let [a, _b] = ns.nodes(["a", "b"]);
    ns.statefulset("web", 1, &Shape::new().prefers(&a));
    ns.pdb("web", json!({"minAvailable": 1}));
    ns.wait_pods_ready(1);
    let config = cluster.user_kubeconfig("b04s", &rights(&["list poddisruptionbudgets.policy"]));
    let ran = run(command_with(cluster, &config, &[&a, "--timeout=3s"])).expect(5);
    assert_run!(ran, @"
    node/b04s-a cordoned
    evicting pod b04s/web-0
    --- stderr
    Warning: cannot list poddisruptionbudgets.policy, so evacuate learns what budgets allow only from the server's responses: not allowed
    Note: StatefulSet b04s/web has only one replica, so it is down until its replacement is Ready: b04s/web-0
    Warning: the eviction of b04s/web-0 is blocked: The disruption budget web needs 1 healthy pods and has 1 currently
    b04s-a: not drained in TIME; 0 pods removed; 1 pod remaining
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate b04s-a --uncordon
    NODE   REMAINING POD   STATE   REASON
    b04s-a   b04s/web-0   Blocked   The disruption budget web needs 1 healthy pods and has 1 currently
    error: --timeout expired
    --- exit Some(5)
    ");
}

#[test]
fn b07_two_budgets_on_one_pod_are_explained_and_the_others_go_on() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("b07");
    let [a, _b] = ns.nodes(["a", "b"]);
    for name in ["web", "free"] {
        ns.statefulset(name, 1, &Shape::new().prefers(&a));
    }
    ns.pdb("web", json!({"maxUnavailable": 1}));
    ns.pdb(
        "tier",
        json!({"maxUnavailable": 1, "selector": {"matchLabels": {"app": "web"}}}),
    );
    ns.wait_pods_ready(2);
    let (before, mark) = (living(&ns), cluster.audit().mark());
    let ran = evacuate(cluster, &[&a]).expect(3);
    assert_run!(ran, @"
    --- stderr
    error: refused to evacuate b07-a; nothing was changed
      cause: 2 budgets (tier, web) match the same pods, which the eviction API does not support: b07/web-0
      hint: make their selectors disjoint, or delete one of them
    --- exit Some(3)
    ");
    assert_eq!(
        (writes(&ns, mark), living(&ns), is_cordoned(cluster, &a)),
        (vec![], before, false)
    );

    let ran = evacuate(cluster, &[&a, "--on-blocked=wait", "--timeout=4s"]).expect(5);
    assert_run!(ran, @"
    node/b07-a cordoned
    evicting pod b07/free-0
    pod/free-0 evicted
    --- stderr
    Warning: 2 budgets (tier, web) match the same pods, which the eviction API does not support: b07/web-0
      hint: make their selectors disjoint, or delete one of them
    Note: 2 workloads have only one replica, so each is down until its replacement is Ready: b07/free-0, b07/web-0
    b07-a: not drained in TIME; 1 pod removed: 1 to b07-b; 1 pod remaining
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate b07-a --uncordon
    NODE   REMAINING POD   STATE   REASON
    b07-a   b07/web-0   Blocked   more than one budget matches it (tier and web), which the eviction API does not support
    error: --timeout expired
    --- exit Some(5)
    ");
    assert_eq!(ns.pods_on(&a), ["web-0"]);
}

#[test]
fn b08_a_denied_eviction_is_tried_again_until_the_deadline() {
    testsupport::needs!(30, "admission policies");
    let cluster = Cluster::shared();
    let ns = cluster.namespace("b08");
    let [a, _b] = ns.nodes(["a", "b"]);
    ns.statefulset("db", 1, &Shape::new().prefers(&a));
    ns.wait_pods_ready(1);
    policy(
        cluster,
        "b08",
        "CREATE",
        "pods/eviction",
        "request.namespace == 'b08'",
        "false",
    );
    wait_for("the policy", testsupport::DEFAULT_TIMEOUT, || {
        would_evict(&ns, "db-0").err()
    });

    let mark = cluster.audit().mark();
    let ran = evacuate(cluster, &[&a, "--timeout=4s"]).expect(5);
    assert_run!(ran, @r#"
    node/b08-a cordoned
    evicting pod b08/db-0
    --- stderr
    Note: StatefulSet b08/db has only one replica, so it is down until its replacement is Ready: b08/db-0
    Warning: pod b08/db-0: pods "db-0" is forbidden: ValidatingAdmissionPolicy 'b08' with binding 'b08' denied request: b08 says no
    b08-a: not drained in TIME; 0 pods removed; 1 pod remaining
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate b08-a --uncordon
    NODE   REMAINING POD   STATE   REASON
    b08-a   b08/db-0   Retrying   pods "db-0" is forbidden: ValidatingAdmissionPolicy 'b08' with binding 'b08' denied request: b08 says no
    error: --timeout expired
    --- exit Some(5)
    "#);
    let tries = evictions(&ns, mark)["db-0"].len();
    assert!((2..=6).contains(&tries), "{tries} tries in 4 s");

    let mut live = Live::start(command(cluster, &[&a]));
    live.wait_for("Warning: pod b08/db-0: ");
    lift(cluster, "b08");
    live.finish().expect(0);
    assert_eq!(ns.pods_on(&a), [""; 0]);
}

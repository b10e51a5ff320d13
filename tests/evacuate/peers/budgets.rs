//! P3 to P5: budgets.

use serde_json::json;
use testsupport::Shape;

use crate::place::{Place, unasked};

/// The budget allows one disruption for two pods. evacuate evicts the second pod when the replacement of the first is
/// Ready, and sends no other eviction.
#[test]
fn p03_budget_that_allows() {
    let place = Place::new("p03");
    place
        .ns
        .statefulset("db", 2, &Shape::new().prefers(&place.node).stops_in("500ms"));
    place.ns.wait_pods_ready(2);
    place.ns.pdb("db", json!({"minAvailable": 1}));
    place.ns.wait_pdb_allows("db", 1);
    let ran = place.evacuate(&[]).expect(0);
    // After one second evacuate tries a blocking budget once, because the watch can be late. The API server may refuse.
    let moves: Vec<String> = place.moves().into_iter().filter(|m| !m.ends_with("429")).collect();
    assert_eq!(moves, ["evict db-0 201", "evict db-1 201"], "{}", ran.text());
    assert_eq!(place.ns.pods_on(&place.node), Vec::<String>::new());
}

#[test]
fn p04_budget_that_blocks_is_named() {
    let place = Place::new("p04");
    place.ns.statefulset("db", 1, &Shape::new().prefers(&place.node));
    place.ns.wait_pods_ready(1);
    place.ns.pdb("db", json!({"maxUnavailable": 0}));
    let ran = place.evacuate(&[]).expect(3);
    assert_run!(ran, @"
    --- stderr
    error: refused to evacuate p04-a; nothing was changed
      cause: budget p04/db (maxUnavailable 0) can never allow the eviction of this pod: maxUnavailable 0 allows no eviction at all (p04/db-0)
      hint: change the budget, or re-run with --on-blocked=wait or --on-blocked=delete-after=10m
    --- exit Some(3)
    ");
    place.assert_untouched();

    let ran = place.evacuate(&["--on-blocked=wait", "--timeout=2s"]).expect(5);
    assert_run!(unasked(&ran), @"
    node/p04-a cordoned
    --- stderr
    Warning: budget p04/db (maxUnavailable 0) can never allow the eviction of this pod: maxUnavailable 0 allows no eviction at all (p04/db-0)
      hint: evacuate waits until you change the budget
    Note: StatefulSet p04/db has only one replica, so it is down until its replacement is Ready: p04/db-0
    p04-a: not drained in TIME; 0 pods removed; 1 pod remaining
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate p04-a --uncordon
    NODE   REMAINING POD   STATE   REASON
    p04-a   p04/db-0   Blocked   healthy pods 1, required 1: budget db
    error: --timeout expired
    --- exit Some(5)
    ");
    assert_eq!(place.ns.pods_on(&place.node), ["db-0"]);
}

#[test]
fn p05_two_budgets_are_explained() {
    let place = Place::new("p05");
    place.ns.statefulset("db", 2, &Shape::new().prefers(&place.node));
    place.ns.statefulset("web", 1, &Shape::new().prefers(&place.node));
    place.ns.wait_pods_ready(3);
    for name in ["one", "two"] {
        place.ns.pdb(
            name,
            json!({"maxUnavailable": 1, "selector": {"matchLabels": {"app": "db"}}}),
        );
        place.ns.wait_pdb_allows(name, 1);
    }
    let ran = place.evacuate(&[]).expect(3);
    assert_run!(ran, @"
    --- stderr
    error: refused to evacuate p05-a; nothing was changed
      cause: 2 budgets (one, two) match the same pods, which the eviction API does not support: p05/db-0, p05/db-1
      hint: make their selectors disjoint, or delete one of them
    --- exit Some(3)
    ");
    place.assert_untouched();

    // evacuate evicts the other pods, and names the remaining one at the end.
    let ran = place.evacuate(&["--on-blocked=wait", "--timeout=3s"]).expect(5);
    assert_run!(ran, @"
    node/p05-a cordoned
    evicting pod p05/web-0
    pod/web-0 evicted
    --- stderr
    Warning: 2 budgets (one, two) match the same pods, which the eviction API does not support: p05/db-0, p05/db-1
      hint: make their selectors disjoint, or delete one of them
    Note: StatefulSet p05/web has only one replica, so it is down until its replacement is Ready: p05/web-0
    p05-a: not drained in TIME; 1 pod removed: 1 to p05-b; 2 pods remaining
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate p05-a --uncordon
    NODE   REMAINING POD   STATE   REASON
    p05-a   p05/db-0   Blocked   more than one budget matches it (one and two), which the eviction API does not support
    p05-a   p05/db-1   Blocked   more than one budget matches it (one and two), which the eviction API does not support
    error: --timeout expired
    --- exit Some(5)
    ");
    assert_eq!(place.moves(), ["evict web-0 201"]);
}

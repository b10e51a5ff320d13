//! Findings about budgets. The test writes their status instead of the disruption controller.

use serde_json::{Value, json};
use testsupport::{Cluster, Ns, Shape};

use super::{node, pods, shown, spare};
use crate::{kit::evacuate, scene::sorted};

/// Creates a budget. `counted` is its status: the healthy, needed and expected pods.
fn budget(ns: &Ns<'_>, name: &str, spec: Value, counted: Option<[i32; 3]>, more: Value) {
    let made = ns.pdb(name, spec);
    let Some([healthy, needed, expected]) = counted else {
        return;
    };
    let mut status = json!({"observedGeneration": made["metadata"]["generation"], "currentHealthy": healthy,
        "desiredHealthy": needed, "expectedPods": expected, "disruptionsAllowed": (healthy - needed).max(0)});
    testsupport::merge(&mut status, more);
    let cluster = ns.cluster();
    cluster.patch_status(
        "policy/v1/PodDisruptionBudget",
        ns.name(),
        name,
        json!({"status": status}),
    );
}

/// The condition of a budget whose pods cannot be counted.
fn uncounted(message: &str) -> Value {
    json!({"conditions": [{"type": "DisruptionAllowed", "status": "False", "reason": "SyncFailed", "message": message,
        "lastTransitionTime": "2026-01-01T00:00:00Z"}]})
}

pub fn budgets(cluster: &Cluster) {
    testsupport::needs!(21, "conditions of budgets");
    let ns = cluster.namespace("pdb");
    spare(&ns);
    node(cluster, "pdb-a", json!({}));
    let none = || json!({});
    let selects = |label: &str| json!({"maxUnavailable": 1, "selector": {"matchLabels": {label: "x"}}});
    for set in ["stale", "more", "failed"] {
        pods(&ns, "pdb-a", set, 1, &Shape::new());
    }
    budget(&ns, "stale", json!({"minAvailable": 1}), None, none());
    budget(&ns, "more", json!({"minAvailable": 5}), Some([1, 5, 1]), none());
    budget(
        &ns,
        "failed",
        json!({"minAvailable": "50%"}),
        Some([0, 0, 0]),
        uncounted("it went wrong"),
    );
    // The budget selects one of three pods.
    pods(&ns, "pdb-a", "part", 3, &Shape::new());
    ns.patch("v1/Pod", "part-0", json!({"metadata": {"labels": {"part": "x"}}}));
    ns.patch("apps/v1/StatefulSet", "part", json!({"spec": {"replicas": 3}}));
    budget(&ns, "part", selects("part"), Some([1, 2, 3]), none());
    // The owner of its pod does not exist.
    let owner = json!({"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "lost", "uid": "0", "controller": true});
    ns.pod("lost", &Shape::new().on("pdb-a").owner(owner).label("lost", "x"));
    let message = "found no controllers for pod \"lost\"";
    budget(&ns, "lost", selects("lost"), Some([0, 0, 0]), uncounted(message));
    // Budgets are sorted by their UIDs.
    assert_text!(sorted(&shown(cluster, &["pdb-a"]).stderr).join("\n"), @"
      hint: evacuate saves it first, and then shows how to restore it
      hint: narrow its selector to pods of Deployments, ReplicaSets or StatefulSets; or re-run with --on-blocked=wait to wait until that is done
      hint: run more replicas, change the budget, or re-run with --on-blocked=wait or --on-blocked=delete-after=10m
      hint: widen its selector to all pods of these controllers, or set minAvailable to a number; or re-run with --on-blocked=wait to wait until that is done
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    Note: 3 workloads have only one replica, so each is down until its replacement is Ready: pdb/failed-0, pdb/more-0, pdb/stale-0
    Note: budget pdb/stale (minAvailable 1) has changed, and the disruption controller has not processed it yet: pdb/stale-0
    Note: the run can take longer than 30s (the longest grace period, of pod pdb/failed-0), because budgets allow only some evictions at a time and a blocked pod may never be allowed to leave
    Note: this run evicts all Ready replicas of StatefulSet pdb/part, and the last one waits for a Ready replacement: pdb/part-0, pdb/part-1, pdb/part-2
    Refused: budget pdb/failed (minAvailable 50%) can never allow the eviction of this pod: the disruption controller cannot count its pods: it went wrong (pdb/failed-0)
    Refused: budget pdb/more (minAvailable 5) can never allow the eviction of this pod: minAvailable 5 needs more pods than the 1 that the budget selects (pdb/more-0)
    Refused: budget pdb/part (maxUnavailable 1) can never allow the eviction of this pod: maxUnavailable 1 is calculated from the 3 replicas of its controllers, but the budget selects only 1 (pdb/part-0)
    Warning: 1 pod will not be re-created: its controller ReplicaSet pdb/lost no longer exists (pdb/lost)
    error: refused to evacuate pdb-a; nothing was changed
    node/pdb-a: 4 pods leave, 3 cannot leave now
    pdb   failed-0   blocked   failed   30s   fits on 1 node
    pdb   lost   evict   30s   not replaced: its ReplicaSet no longer exists
    pdb   more-0   blocked   more   30s   fits on 1 node
    pdb   part-0   blocked   part   30s   fits on 1 node
    pdb   part-1   evict   30s   fits on 1 node
    pdb   part-2   evict   30s   fits on 1 node
    pdb   stale-0   evict later   stale   30s   fits on 1 node
    ");

    testsupport::needs!(27, "unhealthyPodEvictionPolicy");
    // A budget that can recover: of three pods one is missing, and one is not Ready.
    let ns = cluster.namespace("pdb-short");
    spare(&ns);
    node(cluster, "short-a", json!({}));
    pods(&ns, "short-a", "short", 1, &Shape::new());
    let set = &ns.get("v1/Pod", "short-0").unwrap()["metadata"]["ownerReferences"][0];
    ns.pod(
        "short-1",
        &Shape::new().on("short-a").owner(set.clone()).label("app", "short"),
    );
    let running = json!({"status": {"phase": "Running"}});
    cluster.patch_status("v1/Pod", ns.name(), "short-1", running);
    ns.patch("apps/v1/StatefulSet", "short", json!({"spec": {"replicas": 3}}));
    budget(&ns, "short", json!({"minAvailable": 2}), Some([1, 2, 3]), none());
    let said = ["fail", "wait", "delete-after=5m"].map(|policy| {
        let policy = format!("--on-blocked={policy}");
        evacuate(cluster, &["short-a", &policy, "--dry-run=client"]).text()
    });
    assert_text!(said.concat(), @"
    --- stderr
    node/short-a: 2 pods cannot leave now
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    pdb-short   short-0   blocked   short   30s   fits on 1 node
    pdb-short   short-1   blocked   short   30s   fits on 1 node
    Refused: budget pdb-short/short (minAvailable 2) does not allow the eviction of these 2 pods now: it needs 2 healthy pods and has 1; not Ready: short-1; StatefulSet short has 2 of 3 pods (short-2 is missing) (pdb-short/short-0, pdb-short/short-1)
      hint: re-run without --on-blocked=fail to wait until the budget allows it; set its unhealthyPodEvictionPolicy to AlwaysAllow to evict pods that are not Ready at once
    Note: the run can take longer than 30s (the longest grace period, of pod pdb-short/short-0), because a blocked pod may never be allowed to leave
    error: refused to evacuate short-a; nothing was changed
    --- exit Some(3)
    node/short-a cordoned (dry run)
    --- stderr
    node/short-a: 2 pods cannot leave now
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    pdb-short   short-0   blocked   short   30s   fits on 1 node
    pdb-short   short-1   blocked   short   30s   fits on 1 node
    Warning: budget pdb-short/short (minAvailable 2) does not allow the eviction of these 2 pods now: it needs 2 healthy pods and has 1; not Ready: short-1; StatefulSet short has 2 of 3 pods (short-2 is missing) (pdb-short/short-0, pdb-short/short-1)
      hint: evacuate waits until the budget allows it; set its unhealthyPodEvictionPolicy to AlwaysAllow to evict pods that are not Ready at once
    Note: the run can take longer than 30s (the longest grace period, of pod pdb-short/short-0), because a blocked pod may never be allowed to leave
    Note: node/short-a would wait: 2 pods would stay on it until their budgets allow the eviction
    --- exit Some(0)
    node/short-a cordoned (dry run)
    deleting pod pdb-short/short-0 (dry run)
    deleting pod pdb-short/short-1 (dry run)
    node/short-a drained (dry run)
    --- stderr
    node/short-a: 2 pods cannot leave now
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    pdb-short   short-0   blocked   short   30s   fits on 1 node
    pdb-short   short-1   blocked   short   30s   fits on 1 node
    Warning: budget pdb-short/short (minAvailable 2) does not allow the eviction of these 2 pods now: it needs 2 healthy pods and has 1; not Ready: short-1; StatefulSet short has 2 of 3 pods (short-2 is missing) (pdb-short/short-0, pdb-short/short-1)
      hint: evacuate deletes pods blocked for 5m (sooner if --timeout is close), bypassing the budget; set its unhealthyPodEvictionPolicy to AlwaysAllow to evict pods that are not Ready at once
    Note: the run can take longer than 30s (the longest grace period, of pod pdb-short/short-0), because a blocked pod may never be allowed to leave
    Note: --on-blocked=delete-after first asks for confirmation; --yes confirms
    --- exit Some(0)
    ");
}

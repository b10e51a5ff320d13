//! R2 to R4: budgets that recover, budgets that never do, and why.

use std::path::Path;

use serde_json::{Value, json};
use testsupport::{DEFAULT_TIMEOUT, Ns, Shape, wait_for};

use crate::{
    kit::{self, Ran},
    place::{Place, unasked},
    scene::{cordon, living},
};

/// Creates a StatefulSet `db` with three pods and a budget that needs two. Two pods are on the node to evacuate.
fn database(id: &str, stops_in: &str) -> Place {
    let place = Place::new(id);
    let shape = Shape::new().prefers(&place.node).stops_in(stops_in);
    place.ns.statefulset("db", 2, &shape);
    place.ns.wait_pods_ready(2);
    cordon(place.cluster(), &place.node, true);
    place.ns.scale("apps/v1/StatefulSet", "db", 3);
    place.ns.wait_pods_ready(3);
    cordon(place.cluster(), &place.node, false);
    place.ns.pdb("db", json!({"minAvailable": 2}));
    place.ns.wait_pdb_allows("db", 1);
    assert_eq!(place.ns.pods_on(&place.node), ["db-0", "db-1"]);
    place
}

/// The first warning and its hint. Later warnings depend on the timing.
fn first_finding(ran: &Ran) -> String {
    let lines: Vec<&str> = ran.stderr.lines().take(2).collect();
    lines.join("\n")
}

#[test]
fn r02_a_pod_of_the_set_elsewhere_is_still_terminating() {
    let place = database("r02", "4s");
    place.cluster().delete("v1/Pod", "r02", "db-2");
    place.ns.wait_pdb_allows("db", 0);
    let ran = place.evacuate(&[]).expect(0);
    assert_text!(first_finding(&ran), @"
    Warning: budget r02/db (minAvailable 2) does not allow the eviction of these 2 pods now: it needs 2 healthy pods and has 2; StatefulSet db has 2 of 3 pods (db-2 is Terminating on r02-b) (r02/db-0, r02/db-1)
      hint: evacuate waits until the budget allows it
    ");
    assert_eq!(place.ns.pods_on(&place.node), [""; 0]);
}

#[test]
fn r02_the_same_command_goes_on_after_ctrl_c() {
    let place = database("r02-again", "5s");
    let mut live = place.start(&[]);
    live.wait_for("evicting pod r02-again/db-0");
    place.wait_terminating("db-0");
    live.signal("INT");
    live.finish().expect(130);
    let ran = place.evacuate(&[]).expect(0);
    assert_text!(first_finding(&ran), @"
    Warning: budget r02-again/db (minAvailable 2) does not allow the eviction of this pod now: it needs 2 healthy pods and has 2; StatefulSet db has 2 of 3 pods (db-0 is Terminating on r02-again-a) (r02-again/db-1)
      hint: evacuate waits until the budget allows it
    ");
    assert_eq!(place.ns.pods_on(&place.node), [""; 0]);
}

/// A quota blocks the fourth pod of the Deployment.
#[test]
fn r02_a_deployment_has_fewer_pods_than_it_wants() {
    let place = Place::new("r02-quota");
    place.ns.deployment("web", 3, &Shape::new().prefers(&place.node));
    place.ns.wait_pods_ready(3);
    place.ns.pdb("web", json!({"minAvailable": 3}));
    // All pods are healthy, so the budget can never allow it.
    let refused = place.evacuate(&[]).expect(3);
    assert_run!(refused, @"
    --- stderr
    error: refused to evacuate r02-quota-a; nothing was changed
      cause: budget r02-quota/web (minAvailable 3) can never allow the eviction of these 3 pods: minAvailable 3 needs all 3 pods that the budget selects (r02-quota/web-HASH, r02-quota/web-HASH, r02-quota/web-HASH)
      hint: re-run with --surge to scale Deployments up temporarily; or run more replicas, change the budget, or re-run with --on-blocked=wait or --on-blocked=delete-after=10m
    --- exit Some(3)
    ");
    place.assert_untouched();

    place
        .ns
        .create(json!({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "few"}, "spec": {"hard": {"pods": "3"}}}));
    wait_for("the quota", DEFAULT_TIMEOUT, || {
        let quota = place.ns.get("v1/ResourceQuota", "few")?;
        (quota["status"]["used"]["pods"] == "3").then_some(())
    });
    place.ns.scale("apps/v1/Deployment", "web", 4);
    wait_for("the Deployment to say why", DEFAULT_TIMEOUT, || {
        let web = place.ns.get("apps/v1/Deployment", "web")?;
        testsupport::condition(&web, "ReplicaFailure").map(drop)
    });
    let shown = place.evacuate(&["--dry-run=client"]).expect(0);
    assert_run!(shown, @r#"
    node/r02-quota-a cordoned (dry run)
    --- stderr
    node/r02-quota-a: 3 pods cannot leave now
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    r02-quota   web-HASH   blocked   web   30s   fits on 1 node
    r02-quota   web-HASH   blocked   web   30s   fits on 1 node
    r02-quota   web-HASH   blocked   web   30s   fits on 1 node
    Warning: budget r02-quota/web (minAvailable 3) does not allow the eviction of these 3 pods now: it needs 3 healthy pods and has 3; Deployment web has 3 of 4 pods; it cannot create more: pods "web-HASH" is forbidden: exceeded quota: few, requested: pods=1, used: pods=3, limited: pods=3 (r02-quota/web-HASH, r02-quota/web-HASH, r02-quota/web-HASH)
      hint: evacuate waits until the budget allows it
    Note: the run can take longer than 30s (the longest grace period, of pod r02-quota/web-HASH), because a blocked pod may never be allowed to leave
    Note: node/r02-quota-a would wait: 3 pods would stay on it until their budgets allow the eviction
    --- exit Some(0)
    "#);
    let live = place.start(&[]);
    wait_for("the cordon", DEFAULT_TIMEOUT, || place.is_cordoned().then_some(()));
    place.cluster().delete("v1/ResourceQuota", "r02-quota", "few");
    // Its controller would try again itself, but after longer and longer pauses.
    for set in place.ns.list("apps/v1/ReplicaSet") {
        let name = set["metadata"]["name"].as_str().unwrap().to_owned();
        place.ns.patch(
            "apps/v1/ReplicaSet",
            &name,
            json!({"metadata": {"annotations": {"touched": "1"}}}),
        );
    }
    live.finish().expect(0);
    assert_eq!(place.ns.pods_on(&place.node), [""; 0]);
}

/// Runs `kubectl evacuate NODE ARGS` with a separate folder for backups.
fn evacuate(place: &Place, state: &Path, args: &[&str]) -> Ran {
    let mut command = place.command(place.cluster().kubeconfig(), args);
    command.env("XDG_STATE_HOME", state);
    kit::run(command)
}

/// Creates three pods without a controller on the node, with a budget.
fn bare(id: &str, spec: Value) -> Place {
    let place = Place::new(id);
    for name in ["one", "two", "three"] {
        place.ns.pod(name, &Shape::new().on(&place.node).label("app", "bare"));
    }
    place.ns.wait_pods_ready(3);
    place.ns.pdb("bare", spec);
    wait_for("the budget to see its pods", DEFAULT_TIMEOUT, || {
        let budget = place.ns.get("policy/v1/PodDisruptionBudget", "bare")?;
        (budget["status"]["currentHealthy"] == 3).then_some(())
    });
    place
}

/// The backup files of all runs below a folder, without the record of the runs of this user.
fn files(folder: &Path) -> Vec<String> {
    let Ok(entries) = std::fs::read_dir(folder) else {
        return Vec::new();
    };
    let paths = entries.map(|entry| entry.unwrap().path());
    let paths = paths.filter(|path| !path.ends_with("nodes.jsonl"));
    let found = paths.flat_map(|path| {
        if path.is_dir() {
            files(&path)
        } else {
            vec![path.display().to_string()]
        }
    });
    found.collect()
}

#[test]
fn r03_bare_pods_that_a_budget_cannot_count() {
    let mut said = String::new();
    for (id, spec) in [
        ("r03-max", json!({"maxUnavailable": 1})),
        ("r03-percent", json!({"minAvailable": "50%"})),
    ] {
        let place = bare(id, spec);
        let state = tempfile::tempdir().unwrap();
        said += &evacuate(&place, state.path(), &["--force"]).expect(3).text();
        let shown = ["--dry-run=client", "--dry-run=server"].map(|dry| {
            let document = evacuate(&place, state.path(), &["--force", dry, "-o", "json"]);
            let document = document.expect(3).json();
            assert_eq!(document["exitCode"], 3);
            assert_eq!(document["plan"]["budgets"][0]["class"], "never");
            evacuate(&place, state.path(), &["--force", dry]).expect(3).text()
        });
        assert_eq!(shown[0], shown[1]);
        place.assert_untouched();

        // With `--on-blocked=wait` the run waits. Pods that still run are not reported as saved, and need no backup.
        let wait = ["--force", "--on-blocked=wait", "--timeout=3s"];
        let would = evacuate(&place, state.path(), &[&wait[..], &["--dry-run=client"]].concat()).expect(5);
        let ran = evacuate(&place, state.path(), &wait).expect(5);
        assert_eq!(place.ns.pods_on(&place.node).len(), 3);
        assert_eq!(files(state.path()), Vec::<String>::new());
        if id == "r03-max" {
            said += &[&shown[0], &would.text(), &unasked(&ran).text()]
                .map(String::as_str)
                .concat();
        }
    }
    assert_text!(said, @"
    --- stderr
    error: refused to evacuate r03-max-a; nothing was changed
      cause: budget r03-max/bare (maxUnavailable 1) can never allow the eviction of these 3 pods: maxUnavailable 1 is calculated from the replicas of controllers, and its 3 pods have none (r03-max/one, r03-max/three, r03-max/two)
      hint: set minAvailable to a number, which needs no controllers; or re-run with --on-blocked=wait to wait until that is done
    --- exit Some(3)
    --- stderr
    node/r03-max-a: 3 pods cannot leave now
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    r03-max   one   blocked   bare   30s   not replaced: it has no controller
    r03-max   three   blocked   bare   30s   not replaced: it has no controller
    r03-max   two   blocked   bare   30s   not replaced: it has no controller
    Refused: budget r03-max/bare (maxUnavailable 1) can never allow the eviction of these 3 pods: maxUnavailable 1 is calculated from the replicas of controllers, and its 3 pods have none (r03-max/one, r03-max/three, r03-max/two)
      hint: set minAvailable to a number, which needs no controllers; or re-run with --on-blocked=wait to wait until that is done
    Warning: deleting Pods that declare no controller: r03-max/one, r03-max/three, r03-max/two
    Note: the run can take longer than 30s (the longest grace period, of pod r03-max/one), because a blocked pod may never be allowed to leave
    error: refused to evacuate r03-max-a; nothing was changed
    --- exit Some(3)
    node/r03-max-a cordoned (dry run)
    --- stderr
    node/r03-max-a: 3 pods cannot leave now
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    r03-max   one   blocked   bare   30s   not replaced: it has no controller
    r03-max   three   blocked   bare   30s   not replaced: it has no controller
    r03-max   two   blocked   bare   30s   not replaced: it has no controller
    Warning: deleting Pods that declare no controller: r03-max/one, r03-max/three, r03-max/two
    Warning: budget r03-max/bare (maxUnavailable 1) can never allow the eviction of these 3 pods: maxUnavailable 1 is calculated from the replicas of controllers, and its 3 pods have none (r03-max/one, r03-max/three, r03-max/two)
      hint: evacuate waits until you set minAvailable to a number, which needs no controllers
    Note: the run can take longer than 30s (the longest grace period, of pod r03-max/one), because a blocked pod may never be allowed to leave; --timeout ends it after TIME
    Note: node/r03-max-a would wait: 3 pods would stay on it until their budgets allow the eviction
    --- exit Some(5)
    node/r03-max-a cordoned
    --- stderr
    Warning: deleting Pods that declare no controller: r03-max/one, r03-max/three, r03-max/two
    Warning: budget r03-max/bare (maxUnavailable 1) can never allow the eviction of these 3 pods: maxUnavailable 1 is calculated from the replicas of controllers, and its 3 pods have none (r03-max/one, r03-max/three, r03-max/two)
      hint: evacuate waits until you set minAvailable to a number, which needs no controllers
    r03-max-a: not drained in TIME; 0 pods removed; 3 pods remaining
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate r03-max-a --uncordon
    NODE   REMAINING POD   STATE   REASON
    r03-max-a   r03-max/one   Blocked   budget bare cannot tell how many pods there should be
    r03-max-a   r03-max/three   Blocked   budget bare cannot tell how many pods there should be
    r03-max-a   r03-max/two   Blocked   budget bare cannot tell how many pods there should be
    error: --timeout expired
    --- exit Some(5)
    --- stderr
    error: refused to evacuate r03-percent-a; nothing was changed
      cause: budget r03-percent/bare (minAvailable 50%) can never allow the eviction of these 3 pods: minAvailable 50% is calculated from the replicas of controllers, and its 3 pods have none (r03-percent/one, r03-percent/three, r03-percent/two)
      hint: set minAvailable to a number, which needs no controllers; or re-run with --on-blocked=wait to wait until that is done
    --- exit Some(3)
    ");
}

/// The suggestion of the refusal works, and the deleted pod is reported as saved.
#[test]
fn r03_a_number_is_counted_without_controllers() {
    let place = bare("r03-number", json!({"maxUnavailable": 1}));
    let state = tempfile::tempdir().unwrap();
    place.ns.patch(
        "policy/v1/PodDisruptionBudget",
        "bare",
        json!({"spec": {"maxUnavailable": null, "minAvailable": 2}}),
    );
    place.ns.wait_pdb_allows("bare", 1);
    let ran = evacuate(&place, state.path(), &["--force"]).expect(4);
    // One pod was evicted and has no replacement, so the budget blocks the others.
    assert_eq!(living(&place.ns).len(), 2, "{}", ran.text());
    assert_run!(ran, @r#"
    node/r03-number-a cordoned
    evicting pod r03-number/one
    pod/one evicted
    --- stderr
    Warning: deleting Pods that declare no controller: r03-number/one, r03-number/three, r03-number/two
    Warning: budget r03-number/bare (minAvailable 2) allows 1 eviction, then waits for a replacement that no controller creates: r03-number/three, r03-number/two
      hint: re-create the pods, change the budget, or re-run with --on-blocked=delete-after=10m
    error: cannot evict pod r03-number/three: budget bare can never allow its eviction: minAvailable 2 needs all 2 pods that the budget selects
    error: unable to drain node "r03-number-a": 2 pods remain on it
    r03-number-a: not drained in TIME; 1 pod removed: 1 without a replacement; 2 pods remaining
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate r03-number-a --uncordon
    NODE   REMAINING POD   STATE   REASON
    r03-number-a   r03-number/three   Failed   budget bare can never allow its eviction: minAvailable 2 needs all 2 pods that the budget selects
    r03-number-a   r03-number/two   Failed   budget bare can never allow its eviction: minAvailable 2 needs all 2 pods that the budget selects
    Note: the backup has 1 deleted object: r03-number/one
      hint: to restore it:
          kubectl apply -f SAVED
    --- exit Some(4)
    "#);
    let saved = files(state.path());
    assert_eq!(saved.len(), 2, "one pod, restorable and raw: {saved:?}");
}

#[test]
fn r03_a_pod_that_is_still_terminating_is_not_called_saved() {
    let place = Place::new("r03-slow");
    place
        .ns
        .pod("slow", &Shape::new().on(&place.node).never_stops().grace(600));
    place.ns.wait_pods_ready(1);
    let state = tempfile::tempdir().unwrap();
    let ran = evacuate(&place, state.path(), &["--force", "--timeout=2s"]).expect(5);
    assert_run!(ran, @"
    node/r03-slow-a cordoned
    evicting pod r03-slow/slow
    --- stderr
    Warning: deleting Pods that declare no controller: r03-slow/slow
    r03-slow-a: not drained in TIME; 0 pods removed; 1 pod remaining
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate r03-slow-a --uncordon
    NODE   REMAINING POD   STATE   REASON
    r03-slow-a   r03-slow/slow   Terminating   TIME of grace left
    error: --timeout expired
    Note: the backup has 1 Terminating object: r03-slow/slow
      hint: once it is deleted, to restore it:
          kubectl apply -f SAVED
    --- exit Some(5)
    ");
    assert_eq!(files(state.path()).len(), 2);
}

/// Waits until the disruption controller cannot count the pods.
fn wait_uncounted(ns: &Ns<'_>, name: &str) {
    wait_for("SyncFailed", DEFAULT_TIMEOUT, || {
        let budget = ns.get("policy/v1/PodDisruptionBudget", name)?;
        let conditions = budget["status"]["conditions"].as_array()?.clone();
        conditions.iter().any(|c| c["reason"] == "SyncFailed").then_some(())
    });
}

#[test]
fn r04_a_budget_that_also_selects_a_finished_job() {
    let place = Place::new("r04");
    let shape = Shape::new().prefers(&place.node).label("tier", "app");
    place.ns.deployment("web", 2, &shape);
    place.ns.job("backup", 1, &shape.clone().ends("Succeeded", "0s"));
    place.ns.wait_pods_ready(2);
    wait_for("the Job to finish", DEFAULT_TIMEOUT, || {
        let pods = place.ns.pods();
        pods.iter().find(|p| p["status"]["phase"] == "Succeeded").map(drop)
    });
    let tier = json!({"maxUnavailable": 1, "selector": {"matchLabels": {"tier": "app"}}});
    place.ns.create(
        json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "tier"}, "spec": tier}),
    );
    wait_uncounted(&place.ns, "tier");
    let ran = place.evacuate(&[]).expect(3);
    assert_run!(ran, @"
    --- stderr
    error: refused to evacuate r04-a; nothing was changed
      cause: budget r04/tier (maxUnavailable 1) can never allow the eviction of these 2 pods: it also selects pods whose controller has no replica count: backup-HASH of Job backup, finished (jobs.batch does not implement the scale subresource) (r04/web-HASH, r04/web-HASH)
      hint: narrow its selector to exclude these pods, delete the finished Job backup, or set minAvailable to a number; or re-run with --on-blocked=wait to wait until that is done
    --- exit Some(3)
    ");
    place.assert_untouched();

    // The suggestion works, also during a run.
    let mut live = place.start(&["--on-blocked=wait"]);
    live.wait_for("node/r04-a cordoned");
    let background = kube::api::DeleteParams::background();
    place
        .cluster()
        .delete_with("batch/v1/Job", "r04", "backup", &background);
    live.finish().expect(0);
    assert_eq!(place.ns.pods_on(&place.node), [""; 0]);
}

#[test]
fn r04_a_budget_over_a_daemon_set_and_a_deployment() {
    let place = Place::new("r04agent");
    let shape = Shape::new().label("tier", "app");
    place.ns.deployment("web", 1, &shape.clone().prefers(&place.node));
    place.ns.daemonset("agent", &shape);
    place.ns.wait_pods_ready(3);
    let tier = json!({"maxUnavailable": "50%", "selector": {"matchLabels": {"tier": "app"}}});
    place.ns.create(
        json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "tier"}, "spec": tier}),
    );
    wait_uncounted(&place.ns, "tier");
    let ran = place.evacuate(&[]).expect(3);
    assert_run!(ran, @"
    --- stderr
    error: refused to evacuate r04agent-a; nothing was changed
      cause: budget r04agent/tier (maxUnavailable 50%) can never allow the eviction of this pod: it also selects pods whose controller has no replica count: agent-HASH, agent-HASH of DaemonSet agent (daemonsets.apps does not implement the scale subresource) (r04agent/web-HASH)
      hint: narrow its selector to exclude these pods, or set minAvailable to a number; or re-run with --on-blocked=wait to wait until that is done
    --- exit Some(3)
    ");
    place.assert_untouched();
}

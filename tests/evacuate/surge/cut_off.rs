//! Surges whose run was killed.

use testsupport::{DEFAULT_TIMEOUT, wait_for};

use crate::scene::text;

use super::kit::*;

/// The first run is killed after each of its changes. The second run finishes the work.
#[test]
fn surge_goes_on_after_a_kill_at_any_step() {
    for (step, verb, resource, subresource, times) in [
        ("record", "patch", "deployments", "", 1),
        ("mark", "patch", "pods", "", 1),
        ("scale", "update", "deployments", "scale", 1),
        ("back", "patch", "deployments", "", 2),
        ("down", "update", "deployments", "scale", 2),
    ] {
        // The old pod must still exist when the second run starts. Otherwise that run has nothing to do.
        let stops_in = if times == 1 { "3s" } else { "10s" };
        let stage = Stage::new(&format!("surge-kill-{step}"), 1, |s| {
            s.ready_after("1s").stops_in(stops_in)
        });
        let live = stage.place.start(&["--surge"]);
        wait_for("the step", DEFAULT_TIMEOUT, || {
            let asked = stage.place.asked().into_iter();
            let done = asked.filter(|r| {
                (r.verb.as_str(), r.resource.as_str(), r.subresource.as_str()) == (verb, resource, subresource)
                    && r.code < 300
            });
            (done.count() >= times).then_some(())
        });
        live.signal("KILL");
        drop(live.finish());
        let ran = stage.place.evacuate(&["--surge"]).expect(0);
        stage.moved(&ran);
    }
}

#[test]
fn surge_that_was_cut_off_is_not_taken_for_a_budget_that_has_opened() {
    let stage = Stage::new("surge-cut", 1, |s| s);
    let live = stage.place.start(&["--surge"]);
    scaled_to(&stage.place.ns, 2);
    live.signal("KILL");
    drop(live.finish());
    let refused = stage.place.evacuate(&[]).expect(3);
    assert_run!(refused, @"
    --- stderr
    error: refused to evacuate surge-cut-a; nothing was changed
      cause: a surge of deployment.apps surge-cut/web is unfinished: surge-cut/web-HASH
      hint: wait for the run that started it; if that run has ended, re-run with --surge to continue it, or with --uncordon to undo it
    --- exit Some(3)
    ");
    let shown = stage.place.evacuate(&["--surge", "--dry-run=client"]).expect(0);
    assert_run!(shown, @"
    node/surge-cut-a already cordoned (dry run)
    pod/web-HASH replaced (dry run)
    node/surge-cut-a drained (dry run)
    --- stderr
    node/surge-cut-a: 1 pod leaves
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    surge-cut   web-HASH   surge   web   30s   fits on 1 node
    Note: run RUN left the surge of deployment.apps surge-cut/web unfinished: evacuate continues it, then this pod is deleted (surge-cut/web-HASH)
    Note: the run can take longer than 30s (the longest grace period, of pod surge-cut/web-HASH), because replacements must be Ready first
    --- exit Some(0)
    ");
    let ran = stage.place.evacuate(&["--surge"]).expect(0);
    stage.moved(&ran);
}

#[test]
fn surge_that_was_cut_off_is_undone_on_the_way_back() {
    let stage = Stage::new("surge-back", 2, |s| s);
    let live = stage.place.start(&["--surge"]);
    scaled_to(&stage.place.ns, 4);
    live.signal("KILL");
    drop(live.finish());
    let shown = stage.place.evacuate(&["--uncordon", "--dry-run=client"]).expect(0);
    assert_run!(shown, @"
    node/surge-back-a uncordoned (dry run)
    --- stderr
    deployment.apps surge-back/web: its surge would be undone (dry run)
    node/surge-back-a: removed conditions DrainInProgress, Drained (dry run)
    --- exit Some(0)
    ");
    assert_eq!(replicas_of(&stage.place.ns), 4);
    let ran = stage.place.evacuate(&["--uncordon", "-o", "json"]).expect(0);
    assert_run!(ran, @r#"
    {
      "kind": "Uncordon",
      "version": 2,
      "time": "DATE",
      "verdict": "OK",
      "dryRun": "none",
      "nodes": [
        {
          "name": "surge-back-a",
          "uncordoned": true,
          "cordoned": false,
          "removed": [
            "conditions DrainInProgress, Drained"
          ]
        }
      ],
      "surges": [
        {
          "deployment": {
            "kind": "deployment.apps",
            "namespace": "surge-back",
            "name": "web",
            "uid": "UID"
          },
          "undone": true
        }
      ],
      "exitCode": 0
    }
    --- stderr
    deployment.apps surge-back/web: its surge is undone
    node/surge-back-a: removed conditions DrainInProgress, Drained
    --- exit Some(0)
    "#);
    let undone = &ran.json()["surges"][0];
    assert_eq!(
        (&undone["deployment"]["name"], &undone["undone"]),
        (&"web".into(), &true.into())
    );
    assert!(!stage.place.is_cordoned());
    stage.undone(&ran);
}

/// The run is killed during its undo, when the new pods have the marks. A run without `--surge` still evicts nothing.
#[test]
fn surge_that_was_cut_off_while_it_was_undone() {
    let stage = Stage::new("surge-twice", 1, |s| s.ready_after("30s"));
    let live = stage.place.start(&["--surge"]);
    surging(&stage.place.ns, 2);
    live.signal("INT");
    wait_for("the surge is being undone", DEFAULT_TIMEOUT, || {
        let record = text(&web(&stage.place.ns)["metadata"]["annotations"][RECORD]);
        record.contains("\"stage\":\"undo\"").then_some(())
    });
    live.signal("KILL");
    drop(live.finish());
    let refused = stage.place.evacuate(&[]).expect(3);
    refused.says("--uncordon");
    let ran = stage.place.evacuate(&["--uncordon"]).expect(0);
    assert!(!stage.place.is_cordoned());
    stage.undone(&ran);
}

/// A user who cannot undo everything undoes the harmless part. evacuate names the rest, and the record stays for a user
/// with more permissions.
#[test]
fn surge_that_was_cut_off_and_may_not_be_undone() {
    let stage = Stage::new("surge-may-not", 1, |s| s.ready_after("30s"));
    let live = stage.place.start(&["--surge"]);
    scaled_to(&stage.place.ns, 2);
    live.signal("KILL");
    drop(live.finish());
    let mut rules = crate::scene::rights(&[]);
    let more = [
        ("get,list,patch", "deployments.apps"),
        ("update", "deployments.apps/scale"),
        ("list", "horizontalpodautoscalers.autoscaling"),
    ];
    rules.extend(more.map(|(verbs, resource)| testsupport::Rule::allow(verbs, resource)));
    let user = stage.place.cluster().user_kubeconfig("surge-may-not", &rules);
    let ran = crate::kit::run(stage.place.command(&user, &["--uncordon", "-o", "json"])).expect(1);
    let said = ran.json();
    assert_eq!(
        (&said["exitCode"], &said["nodes"]),
        (&serde_json::json!(1), &serde_json::json!([]))
    );
    assert_eq!(said["surges"][0]["undone"], false, "{said}");
    assert_run!(ran, @r#"
    {
      "kind": "Uncordon",
      "version": 2,
      "time": "DATE",
      "verdict": "FAILED",
      "dryRun": "none",
      "nodes": [],
      "surges": [
        {
          "deployment": {
            "kind": "deployment.apps",
            "namespace": "surge-may-not",
            "name": "web",
            "uid": "UID"
          },
          "undone": false,
          "reason": "cannot remove annotations from its pods: pods \"web-HASH\" is forbidden: User \"surge-may-not\" cannot patch resource \"pods\" in API group \"\" in the namespace \"surge-may-not\""
        }
      ],
      "exitCode": 1
    }
    --- stderr
    Warning: pod surge-may-not/web-HASH has the annotation kubectl-upkeep/surge-mark from an earlier --surge, but the original number of replicas is unknown: check that its Deployment and autoscaler are not scaled up, then remove the annotation from the pod
    error: could not undo every surge; the nodes stay as they are
      cause: deployment.apps surge-may-not/web: cannot remove annotations from its pods: pods "web-HASH" is forbidden: User "surge-may-not" cannot patch resource "pods" in API group "" in the namespace "surge-may-not"
    --- exit Some(1)
    "#);
    assert_eq!(
        replicas_of(&stage.place.ns),
        2,
        "it is not scaled back while an old pod is marked"
    );
    assert!(stage.place.is_cordoned(), "{}", ran.text());
    let ran = stage.place.evacuate(&["--uncordon"]).expect(0);
    stage.undone(&ran);
}

//! The information for other users on a node, and how to restore it (`--reason`, `--exclude-lb`, `--uncordon`).

use serde_json::{Value, json};
use testsupport::{DEFAULT_TIMEOUT, Shape, condition, wait_for};

use crate::{
    kit::{self, Ran},
    place::{Place, in_any_order, transcript},
    scene::{self, cordon, is_cordoned, is_locked, rights},
};

const LABEL: &str = "node.kubernetes.io/exclude-from-external-load-balancers";

fn node(place: &Place, name: &str) -> Value {
    place.cluster().get("v1/Node", "", name).expect("the node exists")
}

fn evacuation(node: &Value) -> Option<Value> {
    let text = node["metadata"]["annotations"]["kubectl-upkeep/evacuation"].as_str()?;
    Some(serde_json::from_str(text).unwrap())
}

/// Reason and message of the Events about a node from this program.
fn events(place: &Place, name: &str) -> Vec<(String, String)> {
    let all = place.cluster().list("v1/Event", "default", "");
    let ours = all
        .iter()
        .filter(|e| e["involvedObject"]["name"] == name && e["reportingComponent"] == "kubectl-evacuate");
    ours.map(|e| (scene::text(&e["reason"]), scene::text(&e["message"])))
        .collect()
}

/// The conditions that this program sets on a node.
fn conditions(node: &Value) -> String {
    let all = node["status"]["conditions"].as_array().unwrap().iter();
    let ours = all.filter(|c| ["DrainInProgress", "Drained"].contains(&c["type"].as_str().unwrap()));
    let line = |c: &Value| format!("{}={} {}: {}\n", c["type"], c["status"], c["reason"], c["message"]);
    let mut lines: Vec<String> = ours.map(line).collect();
    lines.sort();
    lines.concat()
}

fn bring_back(place: &Place, args: &[&str]) -> Ran {
    let args: Vec<&str> = args.iter().copied().chain(["--uncordon"]).collect();
    place.evacuate(&args)
}

#[test]
fn others_are_told_and_the_way_back_removes_all_of_it() {
    let place = Place::new("told");
    place
        .ns
        .deployment("web", 1, &Shape::new().prefers(&place.node).stops_in("3s"));
    place.ns.wait_pods_ready(1);
    let before = node(&place, &place.node);
    let mut live = place.start(&["--reason", " disk swap ", "--exclude-lb"]);
    let during = wait_for("the condition", DEFAULT_TIMEOUT, || {
        let node = node(&place, &place.node);
        (condition(&node, "DrainInProgress") == Some("True")).then_some(node)
    });
    assert_eq!(condition(&during, "Drained"), Some("False"));
    assert_eq!(condition(&during, "Ready"), Some("True"));
    assert_text!(conditions(&during), @r#"
    "DrainInProgress"="True" "AdminRequested": "pods are being evicted (run RUN: disk swap)"
    "Drained"="False" "AdminRequested": "pods are being evicted (run RUN: disk swap)"
    "#);
    assert_eq!(during["metadata"]["labels"][LABEL], "");
    let said = evacuation(&during).unwrap();
    assert_eq!(
        (&said["reason"], &said["excludedLb"]),
        (&json!("disk swap"), &json!(true))
    );
    // r53: no data about the user or the machine.
    let fields: Vec<&String> = said.as_object().unwrap().keys().collect();
    assert_eq!(fields, ["excludedLb", "reason", "run", "since"], "{said}");
    assert!(live.is_running(), "{}", live.said());
    // While the run is active, no other run can uncordon the node.
    let refused = bring_back(&place, &[]).expect(3);
    assert_run!(refused, @"
    --- stderr
    error: refused to restore the nodes; nothing was changed
      cause: node/told-a: another run (run RUN, pid PID, started TIME ago, last seen TIME ago) is working on it; if that run has died, its lock expires in at most TIME
      hint: wait for that run to end, or stop it; if you are sure that it has ended, re-run with --take-over=RUN
    --- exit Some(3)
    ");
    live.finish().expect(0);

    let after = node(&place, &place.node);
    assert_eq!(condition(&after, "DrainInProgress"), Some("False"));
    assert_eq!(condition(&after, "Drained"), Some("True"));
    let events = events(&place, &place.node);
    assert_eq!(events.len(), 1, "{events:?}");
    assert_text!(format!("{events:?}"), @r#"[("Evacuated", "1 pod removed (run RUN: disk swap)")]"#);
    assert_text!(conditions(&after), @r#"
    "DrainInProgress"="False" "DrainCompleted": "1 pod removed (run RUN: disk swap)"
    "Drained"="True" "DrainCompleted": "1 pod removed (run RUN: disk swap)"
    "#);

    let shown = bring_back(&place, &["--dry-run=client"]).expect(0);
    assert_eq!(shown.stdout, "node/told-a uncordoned (dry run)\n");
    let asked = bring_back(&place, &["--dry-run=server"]).expect(0);
    assert_eq!(asked.stdout, "node/told-a uncordoned (server dry run)\n");
    assert!(is_cordoned(place.cluster(), &place.node), "a dry run changes nothing");

    let ran = bring_back(&place, &[]).expect(0);
    assert_run!(ran, @r"
    node/told-a uncordoned
    --- stderr
    node/told-a: removed label node.kubernetes.io/exclude-from-external-load-balancers; conditions DrainInProgress, Drained
    --- exit Some(0)
    ");
    let back = node(&place, &place.node);
    for part in ["labels", "annotations"] {
        assert_eq!(back["metadata"][part], before["metadata"][part], "{part}");
    }
    assert!(!is_cordoned(place.cluster(), &place.node) && !is_locked(place.cluster(), &place.node));
    assert_eq!(
        (condition(&back, "DrainInProgress"), condition(&back, "Drained")),
        (None, None)
    );
    assert_eq!(condition(&back, "Ready"), Some("True"));
    let again = bring_back(&place, &[]).expect(0);
    assert_eq!(
        (again.stdout.as_str(), again.stderr.as_str()),
        ("node/told-a already uncordoned\n", "")
    );
}

#[test]
fn what_somebody_else_did_stays() {
    let place = Place::new("told-else");
    let cluster = place.cluster();
    let label = json!({"metadata": {"labels": {LABEL: "theirs"}}});
    cluster.patch("v1/Node", "", &place.node, label);
    cordon(cluster, &place.node, true);
    place.evacuate(&["--exclude-lb"]).expect(0);
    let ran = bring_back(&place, &["-o", "json"]).expect(4);
    let said = &ran.json()["nodes"][0];
    assert_eq!((&said["uncordoned"], &said["cordoned"]), (&json!(false), &json!(true)));
    assert_run!(ran, @r#"
    {
      "kind": "Uncordon",
      "version": 2,
      "time": "DATE",
      "verdict": "INCOMPLETE",
      "dryRun": "none",
      "nodes": [
        {
          "name": "told-else-a",
          "uncordoned": false,
          "cordoned": true,
          "labelled": true,
          "removed": [
            "conditions DrainInProgress, Drained"
          ],
          "reason": "no annotation says that an evacuation cordoned it"
        }
      ],
      "exitCode": 4
    }
    --- stderr
    Warning: node/told-else-a stays cordoned, because no annotation says that an evacuation cordoned it
      hint: to uncordon it:
          kubectl uncordon told-else-a
    node/told-else-a: the label node.kubernetes.io/exclude-from-external-load-balancers stays, because no evacuation set it
    node/told-else-a: removed conditions DrainInProgress, Drained
    --- exit Some(4)
    "#);
    let node = node(&place, &place.node);
    assert_eq!(node["metadata"]["labels"][LABEL], "theirs");
    assert_eq!(evacuation(&node), None);
    assert!(is_cordoned(cluster, &place.node));
}

#[test]
fn a_second_run_keeps_what_the_first_has_to_take_back() {
    let place = Place::new("told-twice");
    place.evacuate(&["--exclude-lb", "--reason=first"]).expect(0);
    place.evacuate(&["--reason=second"]).expect(0);
    let between = node(&place, &place.node);
    let said = evacuation(&between).unwrap();
    assert_eq!((&said["reason"], &said["excludedLb"]), (&json!("second"), &json!(true)));
    // A run without a reason keeps the reason and the time of the previous one.
    place.evacuate(&[]).expect(0);
    let left = node(&place, &place.node);
    let third = evacuation(&left).unwrap();
    assert_eq!((&third["reason"], &third["since"]), (&said["reason"], &said["since"]));
    let all = left["status"]["conditions"].as_array().unwrap().iter();
    let drained: Vec<&Value> = all.filter(|c| c["type"] == "Drained").collect();
    assert!(scene::text(&drained[0]["message"]).contains("second"), "{drained:?}");
    let mut events = events(&place, &place.node);
    events.retain(|(_, message)| message.contains("second"));
    assert_eq!(events.len(), 2, "{events:?}");
    assert_eq!(
        bring_back(&place, &[]).expect(0).stdout,
        "node/told-twice-a uncordoned\n"
    );
    assert_eq!(node(&place, &place.node)["metadata"]["labels"].get(LABEL), None);
}

#[test]
fn a_run_that_stops_says_so() {
    let place = Place::new("told-stop");
    place.ns.deployment("web", 1, &Shape::new().prefers(&place.node));
    place.ns.pdb("web", json!({"minAvailable": 1}));
    place.ns.wait_pods_ready(1);
    place.evacuate(&["--on-blocked=wait", "--timeout=2s"]).expect(5);
    let stopped = node(&place, &place.node);
    assert_eq!(condition(&stopped, "DrainInProgress"), Some("False"));
    assert_eq!(condition(&stopped, "Drained"), Some("False"));
    let events = events(&place, &place.node);
    assert_eq!(events.len(), 1, "{events:?}");
    assert_text!(format!("{events:?}"), @r#"[("EvacuationStopped", "0 pods removed; --timeout expired (run RUN)")]"#);
    assert_text!(conditions(&stopped), @r#"
    "DrainInProgress"="False" "DrainStopped": "0 pods removed; --timeout expired (run RUN)"
    "Drained"="False" "DrainStopped": "0 pods removed; --timeout expired (run RUN)"
    "#);
    // When the run undoes its cordon, it also removes the conditions, the reason and the label.
    place
        .evacuate(&[
            "--on-blocked=wait",
            "--timeout=2s",
            "--uncordon-on-abort",
            "--exclude-lb",
        ])
        .expect(5);
    let stays = node(&place, &place.node);
    assert!(
        is_cordoned(place.cluster(), &place.node),
        "it was cordoned before that run"
    );
    assert!(evacuation(&stays).is_some());
    bring_back(&place, &[]).expect(0);
    place
        .evacuate(&[
            "--on-blocked=wait",
            "--timeout=2s",
            "--uncordon-on-abort",
            "--exclude-lb",
        ])
        .expect(5);
    let back = node(&place, &place.node);
    assert_eq!((evacuation(&back), back["metadata"]["labels"].get(LABEL)), (None, None));
    assert_eq!(condition(&back, "DrainInProgress"), None);
}

#[test]
fn missing_rights_to_tell_are_named_once() {
    let place = Place::new("told-rights");
    for name in ["one", "two"] {
        place.ns.pod(name, &Shape::new().on(&place.node));
    }
    place.ns.wait_pods_ready(2);
    let without = rights(&["patch nodes/status", "create events"]);
    let config = place.cluster().user_kubeconfig("told-rights", &without);
    let ran = kit::run(place.command(&config, &["--force"])).expect(0);
    assert_run!(in_any_order(&ran), @"
    evicting pod told-rights/one
    evicting pod told-rights/two
    node/told-rights-a cordoned
    node/told-rights-a drained
    pod/one evicted
    pod/two evicted
    --- stderr
    Warning: deleting Pods that declare no controller: told-rights/one, told-rights/two
    Warning: cannot set the node conditions DrainInProgress and Drained: not allowed
    Warning: cannot create Events: not allowed
    told-rights-a: drained in TIME; 2 pods removed: 2 without a replacement
      hint: after the maintenance:
          kubectl evacuate told-rights-a --uncordon
    Note: the backup has 2 deleted objects: told-rights/one, told-rights/two
      hint: to restore them:
          kubectl apply -f SAVED
    --- exit Some(0)
    ");
    let back = kit::run(place.command(&config, &["--uncordon"])).expect(0);
    assert_eq!(back.stdout, "node/told-rights-a uncordoned\n");
}

/// A lock that looks expired can belong to a machine with a wrong clock.
#[test]
fn claim_that_is_renewed_meanwhile_is_not_taken_back() {
    let place = Place::new("told-stale");
    let claim = |heartbeat: &str| {
        let claim = json!({
            "run": "0", "user": "eve", "host": "h", "pid": 1, "process": "1", "machine": "elsewhere",
            "started": "2020-01-01T00:00:00Z", "heartbeat": heartbeat,
        });
        let annotations = json!({"kubectl-upkeep/lock": claim.to_string()});
        let patch = json!({"metadata": {"annotations": annotations}});
        place.cluster().patch("v1/Node", "", &place.node, patch);
    };
    claim("2020-01-01T00:00:00Z");
    let mut live = place.start(&["--uncordon"]);
    live.wait_for("Warning: node/told-stale-a");
    claim("2020-01-01T00:00:05Z");
    let refused = live.finish().expect(3);
    assert_run!(refused, @"
    --- stderr
    Warning: node/told-stale-a: eve on h (run 0, pid PID, started TIME ago, last seen TIME ago) may still be working on it; waiting 25s to find out
    error: refused to restore the nodes; nothing was changed
      cause: node/told-stale-a: eve on h (run 0, pid PID, started TIME ago, last seen TIME ago) is working on it; if that run has died, its lock expires in at most TIME
      hint: wait for that run to end, or stop it; if you are sure that it has ended, re-run with --take-over=0
    --- exit Some(3)
    ");
    assert!(is_locked(place.cluster(), &place.node));
    // The lock is not renewed, so `--uncordon` removes it too.
    let mut late = place.start(&["--uncordon", "--timeout=2s"]);
    late.wait_for("Warning: node/told-stale-a");
    let late = late.finish().expect(5);
    assert_run!(late, @"
    --- stderr
    Warning: node/told-stale-a: eve on h (run 0, pid PID, started TIME ago, last seen TIME ago) may still be working on it; waiting 25s to find out
    error: --timeout expired before every node was restored; re-run to continue
    --- exit Some(5)
    ");
    place.evacuate(&["--uncordon"]).expect(0);
    assert!(!is_locked(place.cluster(), &place.node));
}

#[test]
fn bad_ways_back() {
    let place = Place::new("told-bad");
    let long = format!("--reason={}", "x".repeat(513));
    let lines: [&[&str]; 9] = [
        &["nowhere", "--uncordon"],
        &["n", "--reason="],
        &["n", "--reason=  "],
        &["n", &long],
        &["n", "--uncordon", "--reason=x"],
        &["n", "--uncordon", "--surge"],
        &["n", "--uncordon", "--force"],
        &["n", "--uncordon", "--grace-period=3"],
        &["n", "--surge", "force"],
    ];
    let said = transcript(place.cluster(), &lines).replace(&"x".repeat(513), "LONG");
    assert_text!(said, @r#"
    $ kubectl evacuate nowhere --uncordon
    --- stderr
    Error from server (NotFound): nodes "nowhere" not found
    --- exit Some(1)
    $ kubectl evacuate n --reason=
    --- stderr
    error: invalid value '' for '--reason <TEXT>': expected a text

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n '--reason=  '
    --- stderr
    error: invalid value '  ' for '--reason <TEXT>': expected a text

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --reason=LONG
    --- stderr
    error: invalid value 'LONG' for '--reason <TEXT>': expected at most 512 characters

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --uncordon --reason=x
    --- stderr
    error: the argument '--uncordon[=<BOOL>]' cannot be used with '--reason <TEXT>'

    Usage: kubectl evacuate NODE... [flags]
           kubectl evacuate -l SELECTOR [flags]

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --uncordon --surge
    --- stderr
    error: the argument '--uncordon[=<BOOL>]' cannot be used with '--surge[=<BOOL|force>]'

    Usage: kubectl evacuate NODE... [flags]
           kubectl evacuate -l SELECTOR [flags]

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --uncordon --force
    --- stderr
    error: the argument '--uncordon[=<BOOL>]' cannot be used with '--force[=<BOOL>]'

    Usage: kubectl evacuate NODE... [flags]
           kubectl evacuate -l SELECTOR [flags]

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --uncordon --grace-period=3
    --- stderr
    error: the argument '--uncordon[=<BOOL>]' cannot be used with '--grace-period <SECONDS>'

    Usage: kubectl evacuate NODE... [flags]
           kubectl evacuate -l SELECTOR [flags]

    For more information, try '--help'.
    --- exit Some(2)
    $ kubectl evacuate n --surge force
    --- stderr
    error: --surge takes its value after an equals sign: --surge=force
      hint: if a node has this name, write node/force
    --- exit Some(2)
    "#);
    let nobody = place.cluster().user_kubeconfig("told-bad", &rights(&["patch nodes"]));
    place.evacuate(&[]).expect(0);
    let ran = kit::run(place.command(&nobody, &["--uncordon"])).expect(1);
    assert_run!(ran, @r#"
    --- stderr
    error: could not restore every node
      cause: node/told-bad-a: Error from server (Forbidden): nodes "told-bad-a" is forbidden: User "told-bad" cannot patch resource "nodes" in API group "" at the cluster scope
    --- exit Some(1)
    "#);
    assert!(is_cordoned(place.cluster(), &place.node));
}

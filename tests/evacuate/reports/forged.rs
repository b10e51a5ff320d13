//! Records on nodes and Deployments that another user has forged.

use std::{
    sync::atomic::{AtomicBool, Ordering},
    time::Duration,
};

use serde_json::{Value, json};
use testsupport::{DEFAULT_TIMEOUT, Ns, Shape, stretched, wait_for};

use super::degraded::{annotate, node, warnings};
use super::locks::forged;
use crate::{
    fence::kit::whole,
    kit::{self, kubectl},
    place::Place,
    scene::{self, is_cordoned, lift, policy, text},
    surge::kit::{RECORD, Stage},
};

/// Writes the annotation of a Deployment again and again while `work` runs.
fn rewritten<T>(ns: &Ns<'_>, name: &str, record: &Value, work: impl FnOnce() -> T) -> T {
    let over = AtomicBool::new(false);
    let patch = json!({"metadata": {"annotations": {RECORD: record.to_string()}}});
    ns.patch("apps/v1/Deployment", name, patch.clone());
    std::thread::scope(|scope| {
        scope.spawn(|| {
            while !over.load(Ordering::Relaxed) {
                ns.patch("apps/v1/Deployment", name, patch.clone());
                std::thread::sleep(Duration::from_millis(50));
            }
        });
        let done = work();
        over.store(true, Ordering::Relaxed);
        done
    })
}

#[test]
fn r47_a_forged_surge_does_not_keep_a_node_from_coming_back() {
    testsupport::needs!(22, "the deletion cost");
    const TOLD: &str = "kubectl-upkeep/evacuation";
    // `--uncordon` reads this annotation.
    let stage = Stage::at(Place::on(whole(), "r47-surge"), 1, |s| s, json!({}));
    let Stage { place, witness, .. } = stage;
    let cluster = place.cluster();
    place.evacuate(&["--surge"]).expect(0);
    drop(witness.finish());
    let told = text(&node(cluster, &place.node)["metadata"]["annotations"][TOLD]);
    let evacuation: Value = serde_json::from_str(&told).unwrap();
    let run = text(&evacuation["run"]);
    let deployment = &crate::surge::kit::web(&place.ns)["metadata"]["uid"];
    assert_eq!(evacuation["surges"], json!([deployment]), "the node tells of it");
    let forger = cluster.namespace("r47-forger");
    forger.deployment("victim", 1, &Shape::new());
    let record = |replicas: i32| json!({"run": run, "stage": "out", "replicas": replicas, "target": 2, "pods": ["u"], "nodes": [place.node]});
    // Records with invalid values, and the values of the real run on a Deployment that it has not scaled.
    let mut said = String::new();
    for forged in [record(-1), record(1), json!("x")] {
        annotate(cluster, &place.node, &json!({TOLD: told}));
        let ran = rewritten(&forger, "victim", &forged, || place.evacuate(&["--uncordon"])).expect(0);
        assert!(!place.is_cordoned(), "{forged}\n{}", ran.text());
        assert!(ran.took < stretched(Duration::from_secs(20)), "{}", ran.text());
        assert_eq!(warnings(&ran, "r47-forger/victim").len(), 1, "{forged}\n{}", ran.text());
        said = ran.text();
        let victim = forger.get("apps/v1/Deployment", "victim").unwrap();
        assert_eq!(victim["spec"]["replicas"], 1);
        // The forged record does not block an evacuation either, with or without `--surge`.
        annotate(cluster, &place.node, &json!({TOLD: told}));
        rewritten(&forger, "victim", &forged, || place.evacuate(&[])).expect(0);
        rewritten(&forger, "victim", &forged, || place.evacuate(&["--surge"])).expect(0);
    }
    assert_text!(said, @"
    node/r47-surge-a uncordoned
    --- stderr
    Warning: ignoring the annotation kubectl-upkeep/surge of deployment.apps r47-forger/victim: it does not record an evacuation of these nodes; check the replicas, then remove the annotation
    node/r47-surge-a: removed conditions DrainInProgress, Drained
    --- exit Some(0)
    ");
}

#[test]
fn r47_a_forged_cordon_is_not_lifted_with_many_others() {
    let place = Place::new("r47-bulk");
    let cluster = place.cluster();
    let [quarantined] = place.ns.nodes(["q"]);
    place.evacuate(&[]).expect(0);
    kit::evacuate(cluster, &[&place.other]).expect(0);
    let run = place.cordoned_by().unwrap();
    // The kubelet writes the ID of a run that cordoned other nodes, as the field manager of the cordon.
    scene::cordon(cluster, &quarantined, true);
    let kubelet = cluster.kubelet_kubeconfig(&quarantined);
    let patch = json!({"metadata": {"annotations": {"kubectl-upkeep/cordoned-by": run}}}).to_string();
    kubectl(
        cluster,
        &kubelet,
        &["patch", "node", &quarantined, "-p", &patch, "--field-manager=testbed"],
    )
    .expect(0);
    let all = |args: &[&str]| {
        let nodes = [place.node.as_str(), &quarantined, &place.other, "--uncordon"];
        kit::evacuate(
            cluster,
            &nodes.into_iter().chain(args.iter().copied()).collect::<Vec<_>>(),
        )
    };
    let shown = all(&["--dry-run=client"]).expect(0);
    assert_run!(shown, @"
    node/r47-bulk-a uncordoned (dry run)
    node/r47-bulk-q uncordoned (dry run)
    node/r47-bulk-b uncordoned (dry run)
    --- stderr
    Note: node/r47-bulk-q: annotations say that an evacuation has set its cordon (of run RUN), but this machine has no record that you did this; --uncordon first asks for confirmation; --yes confirms
    node/r47-bulk-a: removed conditions DrainInProgress, Drained (dry run)
    node/r47-bulk-b: removed conditions DrainInProgress, Drained (dry run)
    --- exit Some(0)
    ");
    let ran = all(&["-o", "json"]).expect(4);
    ran.says(&run);
    assert_run!(ran, @r#"
    {
      "kind": "Uncordon",
      "version": 2,
      "time": "DATE",
      "verdict": "INCOMPLETE",
      "dryRun": "none",
      "nodes": [
        {
          "name": "r47-bulk-a",
          "uncordoned": true,
          "cordoned": false,
          "removed": [
            "conditions DrainInProgress, Drained"
          ]
        },
        {
          "name": "r47-bulk-b",
          "uncordoned": true,
          "cordoned": false,
          "removed": [
            "conditions DrainInProgress, Drained"
          ]
        },
        {
          "name": "r47-bulk-q",
          "uncordoned": false,
          "cordoned": true,
          "removed": [],
          "reason": "node/r47-bulk-q: annotations say that an evacuation has set its cordon (of run RUN), but this machine has no record that you did this"
        }
      ],
      "exitCode": 4
    }
    --- stderr
    node/r47-bulk-a: removed conditions DrainInProgress, Drained
    node/r47-bulk-b: removed conditions DrainInProgress, Drained
    error: could not restore every node
      cause: node/r47-bulk-q: annotations say that an evacuation has set its cordon (of run RUN), but this machine has no record that you did this
    --- exit Some(4)
    "#);
    let rows = ran.json()["nodes"].as_array().unwrap().clone();
    let row = rows.iter().find(|row| row["name"] == *quarantined).unwrap();
    assert_eq!((&row["uncordoned"], &row["cordoned"]), (&json!(false), &json!(true)));
    assert!(row["reason"].is_string(), "{row}");
    let cordoned = [&place.node, &quarantined, &place.other].map(|node| is_cordoned(cluster, node));
    assert_eq!(cordoned, [false, true, false], "{}", ran.text());
    // If nothing else is left to do, evacuate refuses. A selector also counts as many nodes.
    cluster.patch(
        "v1/Node",
        "",
        &quarantined,
        json!({"metadata": {"labels": {"r47": "bulk"}}}),
    );
    let refused = kit::evacuate(cluster, &["-l", "r47=bulk", "--uncordon"]).expect(3);
    assert_run!(refused, @"
    --- stderr
    error: refused to restore the nodes; nothing was changed
      cause: node/r47-bulk-q: annotations say that an evacuation has set its cordon (of run RUN), but this machine has no record that you did this
      hint: name only one node in each command, or restore them all anyway:
          kubectl evacuate --selector=r47=bulk --uncordon --yes
    --- exit Some(3)
    ");
    assert!(is_cordoned(cluster, &quarantined));
    all(&["--yes"]).expect(0);
    assert!(!is_cordoned(cluster, &quarantined));
}

/// With several nodes, evacuate asks before it uncordons those of another user or machine. A single named node needs no
/// question.
#[test]
fn r47_a_run_of_another_machine_is_asked_for_and_one_node_is_not() {
    let place = Place::new("r47-else");
    let cluster = place.cluster();
    let nodes = [place.node.as_str(), place.other.as_str()];
    kit::evacuate(cluster, &nodes).expect(0);
    let elsewhere = tempfile::tempdir().unwrap();
    let from = |args: &[&str]| {
        let mut command = kit::command(cluster, args);
        command.env("XDG_STATE_HOME", elsewhere.path());
        kit::run(command)
    };
    from(&[nodes[0], nodes[1], "--uncordon"]).expect(3);
    from(&[nodes[0], "--uncordon"]).expect(0);
    assert!(!place.is_cordoned() && is_cordoned(cluster, &place.other));
    kit::evacuate(cluster, &[nodes[0], nodes[1], "--uncordon"]).expect(0);
    assert!(!is_cordoned(cluster, &place.other));
}

#[test]
fn r47_what_fails_on_one_node_concerns_that_node_alone() {
    testsupport::needs!(30, "admission policies");
    let place = Place::new("r47-one");
    let cluster = place.cluster();
    let [locked] = place.ns.nodes(["l"]);
    let nodes = [place.node.as_str(), place.other.as_str(), locked.as_str()];
    kit::evacuate(cluster, &nodes).expect(0);
    let concerns = format!("request.name == '{}'", place.node);
    let expression = "has(object.spec.unschedulable) && object.spec.unschedulable";
    policy(cluster, "r47-stays", "UPDATE", "nodes", &concerns, expression);
    wait_for("the policy", DEFAULT_TIMEOUT, || {
        let patch = json!({"spec": {"unschedulable": false}}).to_string();
        let args = ["patch", "node", &place.node, "--dry-run=server", "-p", &patch];
        (kubectl(cluster, cluster.kubeconfig(), &args).code != Some(0)).then_some(())
    });
    annotate(cluster, &locked, &forged("5f"));
    let back = [&nodes[..], &["--uncordon"]].concat();
    let ran = kit::evacuate(cluster, &back).expect(4);
    lift(cluster, "r47-stays");
    let cordoned = nodes.map(|node| is_cordoned(cluster, node));
    assert_eq!(cordoned, [true, false, true], "{}", ran.text());
    assert_run!(ran, @r#"
    node/r47-one-b uncordoned
    --- stderr
    node/r47-one-b: removed conditions DrainInProgress, Drained
    error: could not restore every node
      cause: node/r47-one-l: root on elsewhere (run RUN, pid PID, started TIME ago, last seen TIME ago) is working on it; if that run has died, its lock expires in at most TIME
      cause: node/r47-one-a: The nodes "r47-one-a" is forbidden: ValidatingAdmissionPolicy 'r47-stays' with binding 'r47-stays' denied request: r47-stays says no
    --- exit Some(4)
    "#);
    wait_for("the policy is lifted", DEFAULT_TIMEOUT, || {
        let ran = kit::evacuate(cluster, &[&back[..], &["--take-over=5f"]].concat());
        (ran.code == Some(0)).then_some(())
    });
    assert_eq!(nodes.map(|node| is_cordoned(cluster, node)), [false; 3]);
}

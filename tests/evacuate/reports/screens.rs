//! Runs that go ahead say each cause once.

use serde_json::{Value, json};
use testsupport::{Cluster, DEFAULT_TIMEOUT, Live, Node, Ns, Options, Shape, assert_one_screen, wait_for};

use crate::{
    kit::{self, Ran},
    place::Place,
    scene,
};

const WORKLOADS: [&str; 5] = ["dns", "metrics", "storage", "ingress", "web"];

/// The refusal and the run that follows its hint each fit a screen, and name the cause once.
#[track_caller]
fn say_it_once(ns: &Ns<'_>, node: &str, shape: &Shape, cause: &str) {
    for name in WORKLOADS {
        ns.deployment(name, 1, shape);
    }
    ns.wait_pods_ready(WORKLOADS.len());
    let run = |flags: &[&str]| kit::evacuate(ns.cluster(), &[&[node], flags].concat());
    let refused: Ran = run(&[]).expect(3);
    assert_eq!(
        assert_one_screen(&refused.stderr).matches(cause).count(),
        1,
        "{}",
        refused.stderr
    );
    let drained: Ran = run(&[refused
        .stderr
        .split([' ', '\n'])
        .find(|word| word.starts_with("--allow-outage"))
        .unwrap()])
    .expect(0);
    let screen: String = assert_one_screen(&(drained.stdout + &drained.stderr));
    assert!(screen.matches("hint:").count() <= 3, "{screen}");
}

#[test]
fn the_only_node_is_one_cause() {
    let cluster = Cluster::start(Options::default());
    let ns: Ns<'_> = cluster.namespace("only");
    let node: String = ns.node(Node::new("only"));
    say_it_once(
        &ns,
        &node,
        &Shape::new(),
        "so these 5 workloads are down until you uncordon it",
    );
}

#[test]
fn a_cordoned_or_a_tainted_second_node_is_one_cause() {
    let cluster = Cluster::start(Options::default());
    let ns: Ns<'_> = cluster.namespace("cordoned");
    let [node, other] = ns.nodes(["a", "b"]);
    scene::cordon(&cluster, &other, true);
    say_it_once(&ns, &node, &Shape::new(), "no other node");

    let ns: Ns<'_> = cluster.namespace("tainted");
    let node: String = ns.node(Node::new("tainted-a"));
    ns.node(Node::new("tainted-b").taint("dedicated", "database", "NoSchedule"));
    say_it_once(&ns, &node, &Shape::new(), "no other node");
}

#[test]
fn each_workload_of_a_large_outage_is_named() {
    let cluster = Cluster::start(Options::default());
    let ns: Ns<'_> = cluster.namespace("large");
    let [node, other] = ns.nodes(["a", "b"]);
    scene::cordon(&cluster, &other, true);
    let names: Vec<&str> = [&WORKLOADS[..], &["queue", "zones"]].concat();
    for name in &names {
        ns.deployment(name, 1, &Shape::new());
    }
    ns.wait_pods_ready(names.len());
    let refused: Ran = kit::evacuate(&cluster, &[&node]).expect(3);
    let screen: String = assert_one_screen(&refused.stderr);
    for name in names {
        assert!(screen.contains(&format!("/{name}")), "{name} is missing in {screen}");
    }
}

/// Starts a run that the budget of an operator blocks, and pastes the command of its hint. Then the operator opens the budget.
#[track_caller]
fn follow_operator(place: &Place, labels: &[(&str, &str)], objects: &[Value], cause: &str) {
    let cluster: &Cluster = place.cluster();
    for object in objects {
        let (group, version) = object["apiVersion"].as_str().unwrap().split_once('/').unwrap();
        scene::define(cluster, group, version, object["kind"].as_str().unwrap());
        let mut object: Value = object.clone();
        object["metadata"]["namespace"] = json!(place.ns.name());
        wait_for("the kind", DEFAULT_TIMEOUT, || cluster.try_create(object.clone()).ok());
    }
    let shape: Shape = labels.iter().fold(Shape::new().on(&place.node), |shape, (key, value)| {
        shape.label(key, value)
    });
    place.ns.pod("kept", &shape.label("role", "kept"));
    place.ns.wait_pods_ready(1);
    place.ns.pdb(
        "kept",
        json!({"minAvailable": 1, "selector": {"matchLabels": {"role": "kept"}}}),
    );

    let mut live: Live = place.start(&["--force", "--yes"]);
    live.wait_for("cordoned");
    live.wait_for("kubectl patch");
    let step: String = testsupport::folding::commands(&live.said()).remove(0);
    cluster
        .paste(&step)
        .expect(0)
        .says("patched")
        .says_nothing_of("no change");
    cluster.delete("policy/v1/PodDisruptionBudget", place.ns.name(), "kept");
    let ran: Ran = live.finish().expect(0);
    let screen: String = assert_one_screen(&(ran.stdout + &ran.stderr));
    assert!(
        screen.matches(cause).count() == 1 && !screen.contains("the operator of"),
        "{screen}"
    );
}

#[test]
fn longhorn_waits_for_a_second_replica() {
    let place = Place::new("awaited-longhorn");
    let objects: [Value; 2] = [
        json!({"apiVersion": "longhorn.io/v1beta2", "kind": "Volume", "metadata": {"name": "pvc-1"}, "spec": {"numberOfReplicas": 1}}),
        json!({"apiVersion": "longhorn.io/v1beta2", "kind": "Replica", "metadata": {"name": "pvc-1-r"},
            "spec": {"volumeName": "pvc-1", "nodeID": place.node, "healthyAt": "2027-01-01T00:00:00Z", "failedAt": ""}}),
    ];
    follow_operator(
        &place,
        &[("longhorn.io/component", "instance-manager")],
        &objects,
        "the only replica of volume pvc-1",
    );
}

#[test]
fn a_database_waits_for_a_second_instance() {
    let database = |version: &str, kind: &str, spec: Value| {
        [json!({"apiVersion": version, "kind": kind, "metadata": {"name": "pg"}, "spec": spec})]
    };
    follow_operator(
        &Place::new("awaited-cnpg"),
        &[("cnpg.io/cluster", "pg"), ("cnpg.io/instanceRole", "primary")],
        &database("postgresql.cnpg.io/v1", "Cluster", json!({"instances": 1})),
        "has no replica to switch to",
    );
    follow_operator(
        &Place::new("awaited-zalando"),
        &[("application", "spilo"), ("cluster-name", "pg")],
        &database("acid.zalan.do/v1", "postgresql", json!({"numberOfInstances": 1})),
        "has no replica to switch to",
    );
}

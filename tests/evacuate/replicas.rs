//! Workloads without a budget: a run avoids each outage that it can avoid, and asks before any other.

use serde_json::json;
use testsupport::{DEFAULT_TIMEOUT, Shape, needs, wait_for};

use crate::{
    kit::{self, Ran},
    place::Place,
    questions::typed,
    scene::{self, text},
    volumes::exclusive_volume,
    witness::Witness,
};

/// Creates the Deployment `web`. Its first pods are Ready at once, whatever `shape` says.
fn deploy(place: &Place, replicas: u32, shape: &Shape) -> Witness {
    place.ns.deployment("web", replicas, shape);
    let pods = wait_for("the pods", DEFAULT_TIMEOUT, || {
        Some(place.ns.pods()).filter(|pods| pods.len() == replicas as usize)
    });
    for pod in pods {
        let at_once = json!({"metadata": {"annotations": {"pod-ready.stage.kwok.x-k8s.io/delay": "0s"}}});
        place.ns.patch("v1/Pod", &text(&pod["metadata"]["name"]), at_once);
    }
    place.ns.wait_pods_ready(replicas as usize);
    Witness::of(&place.ns, "app=web")
}

fn slow_on(node: &str) -> Shape {
    Shape::new().prefers(node).ready_after("4s")
}

/// Two replicas, of which one is on each node of the place, and a third node for the replacements.
fn spread(id: &str) -> (Place, Witness) {
    let place = Place::new(id);
    let apart = json!({"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "web"}}});
    let affinity = json!({"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [apart]}});
    let shape: Shape = Shape::new().ready_after("4s").spec(json!({"affinity": affinity}));
    let witness: Witness = deploy(&place, 2, &shape);
    place.ns.nodes(["c", "d"]);
    (place, witness)
}

#[test]
fn the_last_of_three_replicas_waits_for_a_replacement() {
    for (id, flags) in [("keeps-one", &[][..]), ("keeps-surge", &["--surge"])] {
        let place = Place::new(id);
        let witness: Witness = deploy(&place, 3, &slow_on(&place.node));
        if !flags.is_empty() {
            needs!(22, "the deletion cost");
        }
        let ran: Ran = place.evacuate(flags).expect(0);
        ran.says(&format!("waiting for another Ready pod of Deployment {id}/web"));
        assert_eq!(witness.finish().fewest_ready, 1, "{}", ran.text());
        assert_eq!(place.ns.pods_on(&place.node), [""; 0]);
    }
}

#[test]
fn two_nodes_in_one_run() {
    let (place, witness) = spread("keeps-both");
    let ran: Ran = place.evacuate(&[&place.other]).expect(0);
    assert_eq!(witness.finish().fewest_ready, 1, "{}", ran.text());
}

#[test]
fn two_nodes_one_after_the_other() {
    let (place, witness) = spread("keeps-next");
    place.evacuate(&[]).expect(0);
    let ran: Ran = kit::evacuate(place.cluster(), &[&place.other]).expect(0);
    assert_eq!(witness.finish().fewest_ready, 1, "{}", ran.text());
}

#[test]
fn the_last_ready_pod_stays_if_no_replacement_gets_ready() {
    let place = Place::new("keeps-sick");
    let witness: Witness = deploy(&place, 2, &Shape::new().prefers(&place.node).never_ready());
    place
        .evacuate(&["--wait-replacements=3s"])
        .expect(4)
        .says("it is the last Ready pod of Deployment keeps-sick/web");
    assert_eq!(witness.finish().fewest_ready, 1);
    place.evacuate(&["--allow-outage"]).expect(0);
    assert_eq!(place.ns.pods_on(&place.node), [""; 0]);
}

#[test]
fn a_foreseen_outage_needs_consent() {
    let place = Place::new("consent");
    deploy(&place, 1, &Shape::new().only(&place.node)).finish();
    for flags in [
        &[][..],
        &["--yes"],
        &["--force"],
        &["--require-room"],
        &["--dry-run=client"],
    ] {
        place
            .evacuate(flags)
            .expect(3)
            .says("Deployment consent/web")
            .says("--allow-outage");
    }
    let on_terminal = |flags: &[&str], answer: &str| typed(&place.command(place.cluster().kubeconfig(), flags), answer);
    let question: &str = "1 workload will be down. Do you accept this outage?";
    let declined: String = on_terminal(&["--yes"], "n\n");
    assert!(
        declined.contains(question) && declined.ends_with("Some(3)\n"),
        "{declined}"
    );
    let unasked: String = on_terminal(&["--require-room"], "y\n");
    assert!(
        !unasked.contains(question) && unasked.ends_with("Some(3)\n"),
        "{unasked}"
    );
    place.assert_untouched();
    let accepted: String = on_terminal(&[], "y\n");
    assert!(accepted.ends_with("Some(0)\n"), "{accepted}");
    assert_eq!(place.ns.pods_on(&place.node), [""; 0]);
}

#[test]
fn replicas_with_one_exclusive_volume_are_not_awaited() {
    let place = Place::new("one-volume");
    let shape: Shape = Shape::new().prefers(&place.node).volume(exclusive_volume(&place.ns));
    deploy(&place, 2, &shape).finish();
    let refused: Ran = place.evacuate(&[]).expect(3);
    refused.says("share a volume that only one node can use");
    place.assert_untouched();
    refused.follow(|flags| place.evacuate(flags)).expect(0);
}

#[test]
fn a_single_replica_is_announced_or_surged() {
    let place = Place::new("single");
    deploy(&place, 1, &slow_on(&place.node)).finish();
    place
        .evacuate(&[])
        .expect(0)
        .says("Deployment single/web has only one replica, so it is down until its replacement is Ready");

    needs!(22, "the deletion cost");
    let place = Place::new("single-surge");
    let witness: Witness = deploy(&place, 1, &slow_on(&place.node));
    let ran: Ran = place.evacuate(&["--surge"]).expect(0);
    assert_eq!(witness.finish().fewest_ready, 1, "{}", ran.text());
    assert_eq!(place.ns.pods_on(&place.node), [""; 0]);
}

#[test]
fn a_node_is_not_empty_if_a_pod_has_come_back() {
    let place = Place::new("returns");
    deploy(&place, 1, &Shape::new().prefers(&place.node).tolerates_all()).finish();
    place.evacuate(&["--delete", "--yes"]).expect(4).says("1 pod came back");
    assert!(scene::is_cordoned(place.cluster(), &place.node));
}

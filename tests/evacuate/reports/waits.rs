//! A wait names its root cause. kwok pulls no image and mounts no volume, so the tests write what a kubelet would report.

use std::time::Duration;

use serde_json::{Value, json};
use testsupport::{DEFAULT_TIMEOUT, Live, Shape, needs, wait_for};

use super::outages::restrict;
use crate::{
    kit::{Ran, command_with},
    place::Place,
    scene::{lift, policy, would_evict},
};

/// A budget lets one of the two pods of `web` leave at a time.
fn one_at_a_time(id: &str) -> Place {
    let place = Place::new(id);
    place.ns.replicaset("web", 2, &Shape::new().prefers(&place.node));
    place.ns.wait_pods_ready(2);
    place.ns.pdb("web", json!({"maxUnavailable": 1}));
    place.ns.wait_pdb_allows("web", 1);
    place
}

#[track_caller]
fn waits_for(place: &Place, cause: &str) {
    let ran: Ran = place.evacuate(&["--timeout=3s"]).expect(5);
    let line: Option<&str> = ran
        .stderr
        .lines()
        .find(|line| line.contains("/web waits for a Ready pod: "));
    assert!(line.is_some_and(|line| line.contains(cause)), "{}", ran.text());
    ran.says("fix the cause above");
}

#[test]
fn a_budget_leads_to_the_reason_of_its_replacement() {
    let place: Place = one_at_a_time("wait-why");
    let model: Value = place.ns.replicaset("model", 0, &Shape::new().never_starts());
    let mut metadata: Value = model["spec"]["template"]["metadata"].clone();
    metadata["labels"]["app"] = json!("web");
    place.ns.patch(
        "apps/v1/ReplicaSet",
        "web",
        json!({"spec": {"template": {"metadata": metadata}}}),
    );
    crate::scene::cordon(place.cluster(), &place.other, true);
    let ran: Ran = place.evacuate(&["--timeout=3s"]).expect(5);
    ran.says("wait-why-b is cordoned")
        .says_nothing_of("nodes are available");

    crate::scene::cordon(place.cluster(), &place.other, false);
    let name: String = wait_for("the replacement", DEFAULT_TIMEOUT, || {
        place.ns.pods_on(&place.other).pop()
    });
    let uid: Value = place.ns.get("v1/Pod", &name).unwrap()["metadata"]["uid"].take();
    place.ns.create(
        json!({"apiVersion": "v1", "kind": "Event", "metadata": {"name": "mount"}, "type": "Warning",
        "reason": "FailedAttachVolume", "message": "Multi-Attach error",
        "involvedObject": {"kind": "Pod", "namespace": "wait-why", "name": name, "uid": uid}}),
    );
    waits_for(&place, "FailedAttachVolume: Multi-Attach error");

    for (reason, cause) in [
        ("ImagePullBackOff", "cannot pull the image web:2 (ImagePullBackOff)"),
        ("CrashLoopBackOff", "crashes in its container app"),
    ] {
        let container: Value = json!({"name": "app", "image": "web:2", "imageID": "", "ready": false, "restartCount": 0,
            "state": {"waiting": {"reason": reason}}});
        place.cluster().patch_status(
            "v1/Pod",
            "wait-why",
            &name,
            json!({"status": {"containerStatuses": [container]}}),
        );
        waits_for(&place, cause);
    }
}

#[test]
fn a_budget_leads_to_the_denial_of_its_replacement() {
    needs!(23, "Pod Security");
    let place: Place = one_at_a_time("wait-denied");
    restrict(&place);
    waits_for(&place, "violates PodSecurity");
}

#[test]
fn a_slow_server_does_not_hide_the_cause() {
    needs!(23, "Pod Security");
    let place: Place = one_at_a_time("wait-slow");
    restrict(&place);
    let link = place.cluster().link();
    let args: [&str; 2] = [&place.node, "--timeout=8s"];
    let mut live = Live::start(command_with(place.cluster(), link.kubeconfig(), &args));
    live.wait_for(" evicted");
    link.delay(Duration::from_millis(300));
    live.finish().expect(5).says("/web waits for a Ready pod: ");
}

#[test]
fn a_denied_eviction_is_not_blamed_on_the_budget() {
    needs!(30, "admission policies");
    let place: Place = one_at_a_time("wait-policy");
    policy(
        place.cluster(),
        "wait-policy",
        "CREATE",
        "pods/eviction",
        "request.namespace == 'wait-policy'",
        "false",
    );
    wait_for("the policy", DEFAULT_TIMEOUT, || {
        would_evict(&place.ns, &place.ns.pods_on(&place.node)[0]).err()
    });
    let ran: Ran = place.evacuate(&["--timeout=3s"]).expect(5);
    let (_, table) = ran.stderr.split_once("REMAINING POD").unwrap();
    assert!(
        table.matches("says no").count() == 2 && !table.contains("budget"),
        "{table}"
    );
    lift(place.cluster(), "wait-policy");
}

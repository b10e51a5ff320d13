//! The last replicas of a workload leave, and the API server would deny their replacements.

use serde_json::json;
use testsupport::{DEFAULT_TIMEOUT, Rule, Shape, needs, wait_for};

use crate::{
    kit::{self, Ran},
    place::Place,
    scene::{lift, policy, rights},
};

/// Both replicas of `web` are on the node.
fn both_here(id: &str, kind: &str) -> Place {
    let place = Place::new(id);
    place.ns.workload(
        &format!("apps/v1/{kind}"),
        "web",
        &Shape::new().prefers(&place.node),
        json!({"spec": {"replicas": 2}}),
    );
    place.ns.wait_pods_ready(2);
    place
}

/// Waits until the server denies a pod of the administrator with these words.
fn denies(place: &Place, words: &str) {
    let args: [&str; 6] = ["run", "trial", "--image=app", "--dry-run=server", "-n", place.ns.name()];
    wait_for(words, DEFAULT_TIMEOUT, || {
        kit::kubectl(place.cluster(), place.cluster().kubeconfig(), &args)
            .stderr
            .contains(words)
            .then_some(())
    });
}

pub fn restrict(place: &Place) {
    place.cluster().patch(
        "v1/Namespace",
        "",
        place.ns.name(),
        json!({"metadata": {"labels": {"pod-security.kubernetes.io/enforce": "restricted"}}}),
    );
    denies(place, "violates PodSecurity");
}

fn with_right(place: &Place, right: Rule, args: &[&str]) -> Ran {
    let rules: Vec<Rule> = rights(&[]).into_iter().chain([right]).collect();
    kit::run(place.command(&place.cluster().user_kubeconfig(place.ns.name(), &rules), args))
}

#[test]
fn pod_security_refuses_the_run_until_the_outage_is_accepted() {
    needs!(23, "Pod Security");
    let place: Place = both_here("outage-psa", "Deployment");
    restrict(&place);
    place
        .evacuate(&["--dry-run=client"])
        .expect(3)
        .says("not replaced: denied")
        .says_nothing_of("fits on");
    assert_eq!(place.asked().iter().filter(|request| request.is_write()).count(), 1);
    let refused: Ran = place.evacuate(&[]).expect(3);
    refused.says("Deployment outage-psa/web would be left with no pod, because the API server denies a replacement: violates PodSecurity");
    place.assert_untouched();
    refused
        .follow(|flags| place.evacuate(flags))
        .expect(0)
        .says("Deployment outage-psa/web has no pod: ReplicaSet web-");
}

#[test]
fn without_the_right_to_ask_the_last_pod_stays_with_the_reason() {
    needs!(23, "Pod Security");
    let place: Place = both_here("outage-set", "StatefulSet");
    restrict(&place);
    place
        .evacuate(&[])
        .expect(3)
        .says("StatefulSet outage-set/web would be left");
    let ran: Ran = with_right(&place, Rule::allow("list", "events"), &["--wait-replacements=3s"]).expect(4);
    ran.says("it is the last Ready pod of StatefulSet outage-set/web")
        .says("violates PodSecurity");
    let line: String = ran.printed("kubectl describe");
    kit::kubectl(
        place.cluster(),
        place.cluster().kubeconfig(),
        &Vec::from_iter(line.split(' ').skip(1)),
    )
    .expect(0)
    .says("FailedCreate");
}

#[test]
fn a_quota_refuses_only_if_the_evictions_make_no_room() {
    let place: Place = both_here("outage-quota", "Deployment");
    place.ns.create(json!({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "few"}, "spec": {"hard": {"pods": "0"}}}));
    denies(&place, "limited: pods=0");
    place.evacuate(&[]).expect(3).says("exceeded quota: few");
    place
        .ns
        .patch("v1/ResourceQuota", "few", json!({"spec": {"hard": {"pods": "2"}}}));
    denies(&place, "limited: pods=2");
    place
        .evacuate(&["--wait-replacements=2m"])
        .expect(0)
        .says_nothing_of("quota: few");
}

#[test]
fn a_policy_refuses_only_if_it_hits_the_controller() {
    needs!(30, "admission policies");
    for (id, allowed, code) in [
        ("outage-people", "request.userInfo.username.contains('controller')", 0),
        ("outage-all", "false", 3),
    ] {
        let place: Place = both_here(id, "Deployment");
        policy(
            place.cluster(),
            id,
            "CREATE",
            "pods",
            &format!("request.namespace == '{id}'"),
            allowed,
        );
        denies(&place, "says no");
        with_right(&place, Rule::allow("create", "pods"), &["--dry-run=client"])
            .expect(0)
            .says("may allow it to the controller");
        place
            .evacuate(&["--dry-run=client", "--as=jane", "--as-group=system:masters"])
            .expect(0)
            .says("may allow it to the controller");
        assert_eq!(place.evacuate(&[]).expect(code).text().contains("says no"), code == 3);
        lift(place.cluster(), id);
    }
}

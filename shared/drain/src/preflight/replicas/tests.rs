#![allow(clippy::unwrap_used)]

use serde_json::{Value, json};
use upkeep::report::Seen;

use super::*;
use crate::{
    facts::{Volume, Volumes},
    rules::testkit::{cpu, facts, node, on_targets, pod, unseen},
};

/// The nodes `t` and `u` are drained, in this order, and `a` stays.
fn cluster(pods: Vec<Pod>) -> Facts {
    facts(2, ["t", "u", "a"].map(|name| node(name, json!({}))).into(), pods)
}

fn forecasts(facts: &Facts) -> Vec<(String, Forecast)> {
    let leaving: Vec<&Pod> = on_targets(facts);
    let fits = capacity::place(facts, &leaving, &BTreeSet::new());
    let all = forecast(facts, &leaving, &fits).into_iter();
    all.map(|one| (one.name.to_string(), one.forecast)).collect()
}

/// For a cluster with one workload on the drained nodes.
fn only(facts: &Facts) -> Forecast {
    let [(_, forecast)] = <[_; 1]>::try_from(forecasts(facts)).unwrap();
    forecast
}

fn web(name: &str, node: &str) -> Pod {
    pod(name, node, "web", json!({}))
}

fn pinned_to(node: &str) -> Value {
    json!({"spec": {"nodeSelector": {"kubernetes.io/hostname": node}}})
}

#[test]
fn the_last_of_several_replicas_waits() {
    assert_eq!(only(&cluster(vec![web("p", "t"), web("q", "t")])), Forecast::Waits);
    assert_eq!(only(&cluster(vec![web("p", "t"), web("q", "u")])), Forecast::Waits);
    assert_eq!(only(&cluster(vec![web("p", "t"), web("q", "a")])), Forecast::Unaffected);
    let starting = pod("q", "a", "web", json!({"status": {"conditions": []}}));
    assert_eq!(only(&cluster(vec![web("p", "t"), starting])), Forecast::Waits);
}

#[test]
fn a_pod_on_a_machine_that_is_off_is_not_ready() {
    let off = json!({"status": {"conditions": [{"type": "Ready", "status": "Unknown"}]}});
    let nodes = || vec![node("t", json!({})), node("off", off.clone()), node("a", json!({}))];
    let pods = || vec![web("p", "t"), web("q", "off")];
    assert_eq!(only(&facts(1, nodes(), pods())), Forecast::Waits);
    let mut nodes = nodes();
    nodes.swap(0, 1);
    assert_eq!(only(&facts(1, nodes, pods())), Forecast::Unaffected);
}

#[test]
fn the_replica_sets_of_a_deployment_count_together() {
    let revision = |name: &str, node: &str, hash: &str| {
        let labels = json!({"metadata": {"labels": {"pod-template-hash": hash}}});
        pod(name, node, &format!("web-{hash}"), labels)
    };
    assert_eq!(
        forecasts(&cluster(vec![revision("p", "t", "5d4f"), revision("q", "a", "77cc")])),
        [("Deployment default/web".to_owned(), Forecast::Unaffected)]
    );
}

#[test]
fn a_single_replica_has_a_gap_or_an_outage() {
    assert_eq!(only(&cluster(vec![web("p", "t")])), Forecast::Gap);
    let stuck = only(&cluster(vec![pod("p", "t", "web", pinned_to("t"))]));
    assert!(matches!(stuck, Forecast::Outage(Cause::NoRoom(_))), "{stuck:?}");
}

#[test]
fn several_replicas_need_room_for_one_only() {
    let large = |name: &str| pod(name, "t", "web", cpu("3"));
    assert_eq!(only(&cluster(vec![large("p"), large("q")])), Forecast::Waits);
    let stuck = only(&cluster(
        ["p", "q"].map(|name| pod(name, "t", "web", pinned_to("t"))).into(),
    ));
    assert!(matches!(stuck, Forecast::Outage(Cause::NoRoom(_))), "{stuck:?}");
}

#[test]
fn no_replacement_starts_beside_the_holder_of_a_shared_volume() {
    let ask = |claims: [&str; 2], is_shared: bool| {
        let claiming = |claim: &str| {
            let volume = json!({"name": "v", "persistentVolumeClaim": {"claimName": claim}});
            json!({"spec": {"volumes": [volume]}})
        };
        let [first, second] = claims.map(claiming);
        let mut facts = cluster(vec![pod("p", "t", "web", first), pod("q", "t", "web", second)]);
        let volume = |name: &str| Volume {
            is_shared,
            driver: None,
            name: name.into(),
            node_affinity: None,
            labels: BTreeMap::new(),
            local: false,
        };
        facts.volumes = Seen::Known(Volumes {
            claims: claims
                .map(|claim| (("default".into(), claim.into()), claim.into()))
                .into(),
            volumes: claims.map(|claim| (claim.into(), volume(claim))).into(),
        });
        only(&facts)
    };
    assert_eq!(ask(["data", "data"], false), Forecast::Outage(Cause::SharedVolume));
    assert_eq!(ask(["data", "data"], true), Forecast::Waits);
    assert_eq!(ask(["data-0", "data-1"], false), Forecast::Waits);
}

#[test]
fn a_replacement_that_cannot_be_seen_is_not_awaited() {
    let mut facts = cluster(vec![web("p", "t"), web("q", "t")]);
    facts.elsewhere = unseen();
    assert_eq!(only(&facts), Forecast::Outage(Cause::ReplacementsUnseen));
}

#[test]
fn jobs_and_pods_without_a_controller_are_not_replicas() {
    let job = json!({"metadata": {"ownerReferences":
        [{"apiVersion": "batch/v1", "kind": "Job", "name": "j", "uid": "j", "controller": true}]}});
    let pods = vec![pod("p", "t", "", job), pod("q", "t", "", json!({}))];
    assert_eq!(forecasts(&cluster(pods)), []);
}

//! The node has the last Ready backends of something that other pods need.

use std::sync::OnceLock;

use serde_json::{Value, json};
use testsupport::{Cluster, DEFAULT_TIMEOUT, Https, Ns, Options, Shape, condition, needs, wait_for};

use crate::{kit::evacuate, place::Place, scene::wait_all_on};

/// The findings of other tests would name these webhooks.
fn cluster() -> &'static Cluster {
    static CLUSTER: OnceLock<Cluster> = OnceLock::new();
    CLUSTER.get_or_init(|| Cluster::start(Options::default()))
}

/// Creates a Service for the pods of a workload, and returns its slice when so many are Ready.
fn expose(ns: &Ns<'_>, app: &str, ready: usize) -> Value {
    ns.create(json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": app},
        "spec": {"selector": {"app": app}, "ports": [{"port": 443}]}}));
    let selector = format!("kubernetes.io/service-name={app}");
    wait_for("the endpoints", DEFAULT_TIMEOUT, || {
        let slice: Value = ns
            .cluster()
            .list("discovery.k8s.io/v1/EndpointSlice", ns.name(), &selector)
            .pop()?;
        let found = slice["endpoints"]
            .as_array()?
            .iter()
            .filter(|one| one["conditions"]["ready"] == true);
        (found.count() == ready).then_some(slice)
    })
}

/// Two `web` pods, and a webhook for the new pods of these apps. All pods run on the first node.
///
/// Simulated pods cannot serve. So the API server calls this process, which fails while no `guard` pod is Ready.
fn guarded(id: &str, replicas: u32, apps: &[&str], shape: impl Fn(&str) -> Shape) -> Place {
    let place = Place::on(cluster(), id);
    let (ns, name) = (&place.ns, place.ns.name().to_owned());
    ns.deployment("guard", replicas, &shape(&place.node));
    ns.deployment("web", 2, &Shape::new().prefers(&place.node));
    wait_all_on(ns, &place.node, replicas as usize + 2);
    let server = Https::named(&format!("hook.{name}.svc"), move |asked| {
        let serves =
            |pod: &Value| condition(pod, "Ready") == Some("True") && pod["metadata"]["deletionTimestamp"].is_null();
        Some(match cluster().list("v1/Pod", &name, "app=guard").iter().any(serves) {
            true => asked.patched(&json!([{"op": "add", "path": "/metadata/labels/reviewed", "value": "yes"}])),
            false => json!({"code": 503}),
        })
    });
    ns.create(
        json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "hook"},
        "spec": {"type": "ExternalName", "externalName": "localhost"}}),
    );
    ns.create(
        json!({"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "addressType": "IPv4",
        "metadata": {"name": "hook", "labels": {"kubernetes.io/service-name": "hook"}},
        "endpoints": expose(ns, "guard", replicas as usize)["endpoints"]}),
    );
    let service = json!({"namespace": ns.name(), "name": "hook", "port": server.port()});
    cluster().create(
        json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "MutatingWebhookConfiguration",
        "metadata": {"name": id}, "webhooks": [{
            "name": "guard.example.com", "sideEffects": "None", "admissionReviewVersions": ["v1"],
            "clientConfig": {"service": service, "caBundle": server.ca_bundle()},
            "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": ns.name()}},
            "objectSelector": {"matchExpressions": [{"key": "app", "operator": "In", "values": apps}]},
            "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}]}]}),
    );
    wait_for("the webhook", DEFAULT_TIMEOUT, || admits_pods(ns).then_some(()));
    place
}

fn slow(node: &str) -> Shape {
    Shape::new().prefers(node).ready_after("2s")
}

fn admits_pods(ns: &Ns<'_>) -> bool {
    let line = format!(
        "kubectl run p --image=i -l app=web -n {} --dry-run=server -o yaml",
        ns.name()
    );
    ns.cluster().paste(&line).stdout.contains("reviewed")
}

/// All pods run on the other node, and no creation has failed meanwhile.
#[track_caller]
fn assert_moved(place: &Place, pods: usize) {
    assert!(admits_pods(&place.ns));
    wait_all_on(&place.ns, &place.other, pods);
    let events: Vec<Value> = place.ns.list("v1/Event");
    assert_eq!(events.iter().find(|event| event["reason"] == "FailedCreate"), None);
}

#[test]
fn a_webhook_that_admits_its_own_pod_needs_a_surge() {
    let place = guarded("own-hook", 1, &["guard", "web"], slow);
    for flag in ["--dry-run=client", "--force", "--disable-eviction"] {
        place
            .evacuate(&[flag])
            .expect(3)
            .says("last Ready backend of webhook guard.example.com, which cannot come back");
    }
    let refused = place.evacuate(&[]).expect(3);
    refused.says("--surge");
    place.assert_untouched();
    needs!(22, "the deletion cost");
    refused.follow(|flags| place.evacuate(flags)).expect(0);
    assert_moved(&place, 3);
}

#[test]
fn after_a_failed_surge_such_a_pod_stays() {
    needs!(22, "the deletion cost");
    let place = guarded("failed-hook", 1, &["guard", "web"], slow);
    // Only the server applies a quota with a scope.
    place.ns.create(
        json!({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "full"},
        "spec": {"hard": {"pods": "0"}, "scopes": ["BestEffort"]}}),
    );
    wait_for("the quota", DEFAULT_TIMEOUT, || (!admits_pods(&place.ns)).then_some(()));
    place
        .evacuate(&["--surge", "--allow-outage"])
        .expect(4)
        .says("its surge failed");
    assert!(place.ns.pods_on(&place.node)[0].starts_with("guard-"));
}

#[test]
fn two_pods_of_such_a_webhook_leave_one_after_the_other() {
    let place = guarded("two-hooks", 2, &["guard", "web"], slow);
    place.evacuate(&[]).expect(0).says("all 2 Ready backends");
    assert_moved(&place, 4);
}

#[test]
fn a_webhook_for_other_pods_moves_first_whatever_its_priority() {
    let place = guarded("first-hook", 1, &["web"], |node| {
        slow(node).priority_class("system-cluster-critical")
    });
    place.evacuate(&["--dry-run=client"]).expect(0).says("evict first");
    let ran = place.evacuate(&["--order=priority"]).expect(0);
    assert_moved(&place, 3);
    cluster().paste(&ran.printed("kubectl evacuate")).expect(0);
    assert!(!place.is_cordoned());
}

#[test]
fn the_other_pods_stay_if_its_replacement_is_not_ready() {
    let place = guarded("late-hook", 1, &["web"], |node| slow(node).ready_after("8s"));
    let ran = place.evacuate(&["--wait-replacements=1s"]).expect(4);
    ran.says("webhook guard.example.com is not Ready on another node after 1s");
    assert_eq!(place.ns.pods_on(&place.node).len(), 2);
    cluster()
        .paste(&ran.printed("kubectl get pods"))
        .expect(0)
        .says("guard-");
}

#[test]
fn a_webhook_without_room_leaves_last() {
    let place = guarded("last-hook", 1, &["web"], |node| Shape::new().only(node));
    place.evacuate(&["--dry-run=client"]).expect(3).says("evict last");
    place.evacuate(&["--order=priority", "--allow-outage"]).expect(0);
    wait_all_on(&place.ns, &place.other, 2);
}

#[test]
fn aggregated_apis_and_conversions_are_named() {
    let ns = cluster().namespace("extensions");
    let [node, _] = ns.nodes(["a", "b"]);
    ns.deployment("api", 1, &Shape::new().prefers(&node));
    expose(&ns, "api", 1);
    // The Service lacks this port, so the API server connects to nothing.
    let service = json!({"namespace": ns.name(), "name": "api", "port": 1});
    cluster().create(json!({"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService",
        "metadata": {"name": "v1.load.example.com"}, "spec": {"group": "load.example.com", "version": "v1",
        "groupPriorityMinimum": 1, "versionPriority": 1, "insecureSkipTLSVerify": true, "service": service}}));
    crate::scene::define(cluster(), "shop.example.com", "v1", "Order");
    let webhook = json!({"conversionReviewVersions": ["v1"], "clientConfig": {"service": service}});
    let conversion = json!({"spec": {"conversion": {"strategy": "Webhook", "webhook": webhook}}});
    cluster().patch(
        "apiextensions.k8s.io/v1/CustomResourceDefinition",
        "",
        "orders.shop.example.com",
        conversion,
    );
    let ran = evacuate(cluster(), &[&node, "--dry-run=client"]);
    cluster().delete("apiregistration.k8s.io/v1/APIService", "", "v1.load.example.com");
    ran.expect(0)
        .says("evict first")
        .says("of the API v1.load.example.com, the conversion webhook of orders.shop.example.com");
}

//! Webhooks that intercept evictions.

use serde_json::json;
use testsupport::{Cluster, Shape};

use super::{node, pods, shown, spare};

pub fn webhooks(cluster: &Cluster) {
    testsupport::needs!(21, "nodeName in EndpointSlices");
    let ns = cluster.namespace("hooks");
    spare(&ns);
    node(cluster, "hooks-a", json!({}));
    pods(&ns, "hooks-a", "web", 1, &Shape::new());
    ns.create(
        json!({"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "addressType": "IPv4",
        "metadata": {"name": "guard", "labels": {"kubernetes.io/service-name": "guard"}},
        "endpoints": [{"addresses": ["10.0.0.1"], "nodeName": "hooks-a", "conditions": {"ready": true}}]}),
    );
    let hook = |name: &str, service: &str, policy: &str| {
        json!({"name": name, "failurePolicy": policy, "sideEffects": "None", "admissionReviewVersions": ["v1"],
            "clientConfig": {"service": {"namespace": "hooks", "name": service}},
            "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods/eviction"]}]})
    };
    let group = "admissionregistration.k8s.io/v1";
    cluster.create(
        json!({"apiVersion": group, "kind": "ValidatingWebhookConfiguration", "metadata": {"name": "guards"},
        "webhooks": [
            hook("dead.example.com", "none", "Fail"),
            hook("here.example.com", "guard", "Fail"),
            hook("may.example.com", "guard", "Ignore"),
            hook("evictions.kubevirt.io", "guard", "Ignore"),
            hook("strimzi-drain-cleaner.strimzi.io", "guard", "Ignore"),
        ]}),
    );
    cluster.create(
        json!({"apiVersion": group, "kind": "MutatingWebhookConfiguration", "metadata": {"name": "changers"},
        "webhooks": [
            hook("may-change.example.com", "guard", "Ignore"),
            hook("mpodseviction.pod-graceful-drain.io", "guard", "Ignore"),
            hook("x.eviction-autoscaler.azure.com", "guard", "Ignore"),
        ]}),
    );
    assert_run!(shown(cluster, &["hooks-a"]), @"
    node/hooks-a cordoned (dry run)
    evicting pod hooks/web-0 (dry run)
    node/hooks-a drained (dry run)
    --- stderr
    node/hooks-a: 1 pod leaves
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    hooks   web-0   evict   30s   fits on 1 node
    Warning: webhook dead.example.com (failurePolicy Fail) has no ready backend in service hooks/none: guards
      hint: every eviction that it intercepts is rejected; fix the service, or set failurePolicy to Ignore
    Warning: the only ready backend of webhook here.example.com (service hooks/guard, failurePolicy Fail) runs on the node to be drained: guards
      hint: without a backend, every eviction that it intercepts is rejected; start one on another node first
    Note: webhook may.example.com intercepts evictions: it may deny them (guards)
    Note: webhook evictions.kubevirt.io intercepts evictions: KubeVirt denies evictions of virtual machines (429) and migrates them instead (guards)
    Note: webhook strimzi-drain-cleaner.strimzi.io intercepts evictions: the Strimzi drain cleaner denies evictions of Kafka pods and lets the operator roll them (guards)
    Note: webhook may-change.example.com intercepts evictions: it may change them (changers)
    Note: webhook mpodseviction.pod-graceful-drain.io intercepts evictions: pod-graceful-drain turns evictions into dry runs and deletes the pods later (changers)
    Note: webhook x.eviction-autoscaler.azure.com intercepts evictions: the eviction autoscaler scales up workloads that a budget blocks (changers)
      hint: evacuate retries an eviction that a webhook denies, as it does with budgets
    Note: StatefulSet hooks/web has only one replica, so it is down until its replacement is Ready: hooks/web-0
    Note: the run takes at most 30s (the longest grace period, of pod hooks/web-0)
    --- exit Some(0)
    ");
}

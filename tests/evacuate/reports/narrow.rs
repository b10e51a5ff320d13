//! Users with few permissions, and pods that cannot be decoded.

use std::path::Path;

use serde_json::json;
use testsupport::{Cluster, DEFAULT_TIMEOUT, Rule, Shape, wait_for};

use crate::{
    kit::{self, kubectl},
    place::Place,
    scene,
};

/// Sends a merge patch as this user. It is text, because the JSON parser of the test supports less nesting than the
/// server.
#[track_caller]
fn patch_as(cluster: &Cluster, kubeconfig: &Path, object: &[&str], patch: &str) {
    kubectl(
        cluster,
        kubeconfig,
        &[&["patch"], object, &["--type=merge", "-p", patch]].concat(),
    )
    .expect(0);
}

/// `managedFields` with this depth.
fn managed_fields(depth: usize, time: &str) -> String {
    let fields = format!("{}{{}}{}", "{\"f:a\":".repeat(depth), "}".repeat(depth));
    format!(
        r#"{{"metadata":{{"managedFields":[{{"manager":"tenant","operation":"Update","apiVersion":"v1",
            "fieldsType":"FieldsV1","time":"{time}","fieldsV1":{fields}}}]}}}}"#
    )
}

/// A date that the date library cannot represent.
const NEVER: &str = "9999-12-31T23:59:59Z";

#[test]
fn r44_managed_fields_of_a_tenant_end_no_list() {
    let place = Place::new("r44-fields");
    let (cluster, ns) = (place.cluster(), place.ns.name());
    place.ns.deployment("web", 2, &Shape::new().prefers(&place.node));
    place.ns.pod("elsewhere", &Shape::new().on(&place.other));
    place.ns.pdb("web", json!({"minAvailable": 1}));
    let pods = place.ns.wait_pods_ready(3);
    let rights = [
        Rule::allow("get,patch,delete", "pods").within(ns),
        Rule::allow("get,patch", "poddisruptionbudgets.policy").within(ns),
    ];
    let tenant = cluster.user_kubeconfig("r44-tenant", &rights);
    for pod in &pods {
        let name = pod["metadata"]["name"].as_str().unwrap();
        patch_as(cluster, &tenant, &["pod", name, "-n", ns], &managed_fields(400, NEVER));
        let read = kubectl(
            cluster,
            &tenant,
            &["get", "pod", name, "-n", ns, "-o", "json", "--show-managed-fields"],
        );
        assert_eq!(read.expect(0).stdout.matches("\"f:a\":").count(), 400);
    }
    let budget = ["poddisruptionbudget", "web", "-n", ns];
    patch_as(cluster, &tenant, &budget, &managed_fields(400, NEVER));
    let shown = place.evacuate(&["--dry-run=server"]).expect(0);
    assert_run!(shown, @"
    node/r44-fields-a cordoned (server dry run)
    evicting pod r44-fields/web-HASH (server dry run)
    evicting pod r44-fields/web-HASH (server dry run)
    node/r44-fields-a drained (server dry run)
    --- stderr
    node/r44-fields-a: 2 pods leave
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    r44-fields   web-HASH   evict   web   30s   fits on 1 node
    r44-fields   web-HASH   evict later   web   30s   fits on 1 node
    Note: budget r44-fields/web (minAvailable 1) allows 1 eviction now, so these 2 pods need at least 2 rounds: r44-fields/web-HASH, r44-fields/web-HASH
    Note: the run can take longer than 30s (the longest grace period, of pod r44-fields/web-HASH), because budgets allow only some evictions at a time
    Note: the API server would evict any one of these pods; their budgets allow 1 now and 1 later
    --- exit Some(0)
    ");
    let ran = place.evacuate(&[]).expect(0);
    ran.says_nothing_of("recursion");
    assert!(ran.stdout.ends_with("node/r44-fields-a drained\n"), "{}", ran.text());
    let evicted = place
        .moves()
        .into_iter()
        .filter(|m| m.starts_with("evict web-") && m.ends_with(" 201"));
    assert_eq!(evicted.count(), 2, "{}", ran.text());
    kubectl(
        cluster,
        &tenant,
        &["delete", "pod", "elsewhere", "-n", ns, "--wait=false"],
    )
    .expect(0);
    place.evacuate(&["--uncordon"]).expect(0);
}

/// A kubelet can write any date to its node and to the status of its pods.
#[test]
fn r44_what_a_kubelet_writes_does_not_keep_its_node() {
    let place = Place::new("r44-kubelet");
    let (cluster, ns) = (place.cluster(), place.ns.name());
    place.ns.deployment("web", 1, &Shape::new().prefers(&place.node));
    let pods = place.ns.wait_pods_ready(1);
    let pod = pods[0]["metadata"]["name"].as_str().unwrap();
    let kubelet = cluster.kubelet_kubeconfig(&place.node);
    // Too deep for a parser inside a list, but not for a single object.
    patch_as(
        cluster,
        &kubelet,
        &["node", &place.node],
        &managed_fields(122, "2026-01-01T00:00:00Z"),
    );
    place
        .ns
        .cluster()
        .patch_status("v1/Pod", ns, pod, json!({"status": {"startTime": NEVER}}));
    let conditions = cluster.get("v1/Node", "", &place.node).unwrap()["status"]["conditions"].clone();
    let mut conditions = conditions.as_array().unwrap().clone();
    conditions.push(json!({"type": "Vendor", "status": "True", "reason": "x", "message": "x", "lastHeartbeatTime": NEVER, "lastTransitionTime": NEVER}));
    let conditions = json!({"status": {"conditions": conditions}});
    cluster.patch_status("v1/Node", "", &place.node, conditions);
    let ran = place.evacuate(&["--reason=test"]).expect(0);
    ran.says_nothing_of("Warning");
    assert_eq!(place.ns.pods_on(&place.node), [""; 0], "{}", ran.text());
    place.evacuate(&["--uncordon"]).expect(0);
    assert!(!place.is_cordoned());
}

/// A tenant chooses the grace period. evacuate also accepts one that ends after the last possible date.
#[test]
fn r44_a_grace_period_beyond_the_calendar() {
    let place = Place::new("r44-grace");
    let shape = Shape::new().never_stops().grace(i64::MAX);
    place.ns.pod("eternal", &shape.on(&place.other));
    place.ns.deployment("web", 1, &Shape::new().prefers(&place.node));
    place.ns.wait_pods_ready(2);
    place.ns.delete("v1/Pod", "eternal");
    place.wait_terminating("eternal");
    place.evacuate(&[]).expect(0);
    place.evacuate(&["--uncordon"]).expect(0);
}

/// A tenant can create pods that compress well. One page of their list is larger than evacuate accepts.
#[test]
fn r53_large_pods_of_a_tenant_keep_no_node() {
    let cluster = crate::fence::kit::without_controllers(1);
    let _tenant = cluster.namespace("r53-large");
    let command = ["b".repeat(1_200_000)];
    for count in 0..60 {
        cluster.create(json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": format!("large-{count}"), "namespace": "r53-large"}, "spec": {
                "schedulingGates": [{"name": "example.com/never"}], "automountServiceAccountToken": false,
                "containers": [{"name": "c", "image": "i", "command": command}]}}));
    }
    let ran = kit::evacuate(&cluster, &["live-0"]).expect(0);
    assert_run!(ran, @"
    node/live-0 cordoned
    node/live-0 drained
    --- stderr
    live-0: drained in TIME; 0 pods removed
      hint: after the maintenance:
          kubectl evacuate live-0 --uncordon
    --- exit Some(0)
    ");
}

/// evacuate names an object that nests too deep, and uses the others of the list.
#[test]
fn r44_an_object_that_cannot_be_decoded_is_one_finding() {
    let place = Place::new("r44-deep");
    let (cluster, ns) = (place.cluster(), place.ns.name());
    place.ns.deployment("web", 1, &Shape::new().prefers(&place.node));
    place.ns.pdb("web", json!({"minAvailable": 1}));
    place.ns.wait_pods_ready(1);
    scene::define(cluster, "keda.sh", "v1alpha1", "ScaledObject");
    let scaled = |name: &str, more: &str| {
        format!(
            r#"{{"apiVersion":"keda.sh/v1alpha1","kind":"ScaledObject","metadata":{{"name":"{name}","namespace":"{ns}"}},
                "spec":{{"scaleTargetRef":{{"name":"web"}},"more":{more}}}}}"#
        )
    };
    let file = cluster.dir().join("r44-deep.json");
    std::fs::write(
        &file,
        scaled("deep", &format!("{}{}", "[".repeat(400), "]".repeat(400))),
    )
    .unwrap();
    wait_for("the kind", DEFAULT_TIMEOUT, || {
        let create = ["create", "-f", file.to_str().unwrap()];
        let created = kubectl(cluster, cluster.kubeconfig(), &create);
        (created.code == Some(0)).then_some(())
    });
    let ran = place.evacuate(&["--surge", "--dry-run=client"]).expect(0);
    assert_run!(ran, @"
    node/r44-deep-a cordoned (dry run)
    pod/web-HASH replaced (dry run)
    node/r44-deep-a drained (dry run)
    --- stderr
    node/r44-deep-a: 1 pod leaves
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    r44-deep   web-HASH   surge   web   30s   fits on 1 node
    Warning: cannot read the spec and the status of this scaledobject.keda.sh, so evacuate does not check it: recursion limit exceeded (r44-deep/deep)
    Note: --surge scales deployment.apps r44-deep/web up temporarily, from 1 pod to 2: once the replacement is Ready on another node, this pod is deleted without an eviction (r44-deep/web-HASH)
    Note: the run can take longer than 30s (the longest grace period, of pod r44-deep/web-HASH), because replacements must be Ready first
    --- exit Some(0)
    ");
    // evacuate still finds the other object of the list.
    cluster.create(serde_json::from_str(&scaled("web", "null")).unwrap());
    let refused = place.evacuate(&["--surge"]).expect(3);
    assert_run!(refused, @"
    --- stderr
    error: refused to evacuate r44-deep-a; nothing was changed
      cause: --surge cannot move deployment.apps r44-deep/web: KEDA scales it and would undo the surge (r44-deep/web-HASH)
      hint: run more replicas, change the budget, or re-run with --on-blocked=wait or --on-blocked=delete-after=10m
    --- exit Some(3)
    ");
    place.assert_untouched();
}

/// A node evacuates itself before it shuts down, with the credentials of its kubelet. It can list only its own pods.
#[test]
fn r11_a_node_empties_itself() {
    let place = Place::new("r11");
    let cluster = place.cluster();
    place
        .ns
        .deployment("web", 2, &Shape::new().prefers(&place.node).stops_in("1s"));
    place.ns.pdb("web", json!({"minAvailable": 1}));
    place.ns.wait_pods_ready(2);
    let kubelet = cluster.kubelet_kubeconfig(&place.node);
    kit::run(place.command(&kubelet, &[]))
        .expect(3)
        .says("you cannot list the pods of other nodes");
    let shown = kit::run(place.command(&kubelet, &["--dry-run=server", "--allow-outage"])).expect(0);
    assert_run!(shown, @r"
    node/r11-a cordoned (server dry run)
    evicting pod r11/web-HASH (server dry run)
    evicting pod r11/web-HASH (server dry run)
    node/r11-a drained (server dry run)
    --- stderr
    node/r11-a: 2 pods leave
    NAMESPACE   POD   ACTION   BUDGET   GRACE   ROOM
    r11   web-HASH   evict   30s   unknown: cannot list nodes
    r11   web-HASH   evict   30s   unknown: cannot list nodes
    Warning: the last Ready replicas of Deployment r11/web may be on these nodes, and you cannot list the pods of other nodes to wait for a replacement: r11/web-HASH, r11/web-HASH
      hint: ask for permission to list pods in all namespaces
    Warning: cannot list replicasets.apps, so evacuate assumes that their pods are re-created: not allowed
    Warning: cannot list nodes, pods of other nodes, so evacuate cannot determine whether the pods fit on other nodes: not allowed
    Warning: cannot list validatingwebhookconfigurations.admissionregistration.k8s.io, so evacuate does not check webhooks that review evictions or new pods: not allowed
    Warning: cannot list poddisruptionbudgets.policy, so evacuate learns what budgets allow only from the server's responses: not allowed
    Warning: cannot list endpointslices.discovery.k8s.io, so evacuate may evict the last backend of a webhook or an API: not allowed
    Note: the run takes at most 30s (the longest grace period, of pod r11/web-HASH)
    Warning: this run cannot write a Lease in namespace kube-public (not allowed), so it locks the node with an annotation; the Role kubectl-evacuate-lock gives this permission
    --- exit Some(0)
    ");
    assert!(!place.is_cordoned());
    let ran = kit::run(place.command(&kubelet, &["--allow-outage"])).expect(0);
    assert_eq!(place.ns.pods_on(&place.node), [""; 0], "{}", ran.text());
    for warning in shown.stderr.lines().filter(|line| line.starts_with("Warning: ")) {
        assert_eq!(ran.stderr.matches(warning).count(), 1, "{warning}\n{}", ran.text());
    }
    // The API server still respects the budget.
    let evictions: Vec<u16> = place.requests().iter().map(|r| r.code).collect();
    assert!(evictions.contains(&429) || evictions.len() == 2, "{evictions:?}");
    kit::run(place.command(&kubelet, &["--uncordon"])).expect(0);
    assert!(!place.is_cordoned());
}

/// A kubelet cannot evacuate another node. evacuate says so and changes nothing.
#[test]
fn r11_a_node_empties_no_other() {
    let place = Place::new("r11-other");
    let kubelet = place.cluster().kubelet_kubeconfig(&place.other);
    let ran = kit::run(place.command(&kubelet, &[])).expect(1);
    assert_run!(ran, @r#"
    --- stderr
    Error from server (Forbidden): nodes "r11-other-a" is forbidden: User "system:node:r11-other-b" cannot get resource "nodes" in API group "" at the cluster scope: node 'r11-other-b' cannot read 'r11-other-a', only its own Node object
    --- exit Some(1)
    "#);
    place.assert_untouched();
}

/// A user who can list the pods of one namespace does not see all pods of a node. evacuate names the missing
/// permission.
#[test]
fn r11_pods_of_one_namespace_are_too_few() {
    let place = Place::new("r11-ns");
    let (cluster, ns) = (place.cluster(), place.ns.name());
    place.ns.deployment("web", 1, &Shape::new().prefers(&place.node));
    place.ns.wait_pods_ready(1);
    let rules = [
        Rule::allow("get,list,watch,patch", "nodes"),
        Rule::allow("list,watch,delete", "pods").within(ns),
        Rule::allow("create", "pods/eviction").within(ns),
    ];
    let hour = std::time::Duration::from_secs(3600);
    let account = cluster.token_kubeconfig(ns, "drainer", hour, &rules);
    let ran = kit::run(place.command(&account, &[])).expect(1);
    assert_run!(ran, @r#"
    --- stderr
    Error from server (Forbidden): pods is forbidden: User "system:serviceaccount:r11-ns:drainer" cannot list resource "pods" in API group "" at the cluster scope
      hint: evacuate must list the pods of a node in all namespaces; to check that you can:
          kubectl auth can-i list pods -A
    --- exit Some(1)
    "#);
    place.assert_untouched();
}

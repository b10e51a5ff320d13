//! Pods that do not simply leave: they arrive late, come back, hang, or look like other pods.

use std::collections::BTreeMap;

use serde_json::json;
use testsupport::{Cluster, Live, Shape, incident, wait_for};

use crate::{
    kit::{command, evacuate},
    place::{in_any_order, wherever},
    scene::{evictions, is_cordoned, sorted, text, would_evict},
};

#[test]
fn b09_a_pod_that_is_bound_after_the_list_goes_too() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("b09");
    let [a] = ns.nodes(["a"]);
    ns.pod("early", &Shape::new().stops_in("2s"));
    ns.wait_pods_ready(1);
    let mut live = Live::start(command(cluster, &[&a, "--force"]));
    live.wait_for("evicting pod b09/early");
    ns.pod("late", &Shape::new().on(&a));
    let ran = live.finish().expect(0);
    let expected = [
        "evicting pod b09/early",
        "evicting pod b09/late",
        "node/b09-a cordoned",
        "node/b09-a drained",
        "pod/early evicted",
        "pod/late evicted",
    ];
    assert_eq!(sorted(&ran.stdout), expected, "{}", ran.text());
    assert_eq!(ns.pods_on(&a), [""; 0]);
}

#[test]
fn b09_a_late_pod_that_forbids_the_work_stays_and_the_rest_goes_on() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("b09r");
    let [a, b] = ns.nodes(["a", "b"]);
    ns.statefulset("web", 1, &Shape::new().prefers(&a).stops_in("2s"));
    ns.wait_pods_ready(1);
    let mut live = Live::start(command(cluster, &[&a]));
    live.wait_for("evicting pod b09r/web-0");
    ns.pod("bare", &Shape::new().on(&a));
    let ran = live.finish().expect(4);
    assert_run!(wherever(&ran), @r#"
    node/b09r-a cordoned
    evicting pod b09r/web-0
    pod/web-0 evicted
    --- stderr
    Note: StatefulSet b09r/web has only one replica, so it is down until its replacement is Ready: b09r/web-0
    error: cannot evict pod b09r/bare: it declares no controller (use --force to override)
    error: unable to drain node "b09r-a": 1 pod remains on it
    b09r-a: not drained in TIME; 1 pod removed: WHERE; 1 pod remaining
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate b09r-a --uncordon
    NODE   REMAINING POD   STATE   REASON
    b09r-a   b09r/bare   Failed   it declares no controller (use --force to override)
    --- exit Some(4)
    "#);
    assert_eq!(
        (ns.pods_on(&a), ns.pods_on(&b)),
        (vec!["bare".to_owned()], vec!["web-0".to_owned()])
    );
    assert!(is_cordoned(cluster, &a));
}

/// The pod is not scheduled: its ReplicaSet puts each replacement on the same node. Evicting all of them would never
/// end.
#[test]
fn b10_a_pod_that_is_pinned_to_the_node_comes_back_and_is_reported() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("b10p");
    let [a, _b] = ns.nodes(["a", "b"]);
    // The pod stops slowly, so that even a late replacement starts during the run.
    ns.replicaset("web", 1, &Shape::new().on(&a).stops_in("5s"));
    ns.wait_pods_ready(1);
    let mark = cluster.audit().mark();
    let ran = evacuate(cluster, &[&a, "--timeout=60s"]).expect(4);
    // The number of replacements depends on the timing.
    let warned = ran.stderr.lines().find(|line| line.starts_with("Warning: a pod of"));
    assert_text!(warned.unwrap_or_else(|| panic!("{}", ran.text())), @"Warning: a pod of ReplicaSet b10p/web came back to node/b10p-a although the node is cordoned: its template sets spec.nodeName; evacuate leaves it there");
    let asked = crate::scene::evictions(&ns, mark).len();
    // The API server stores times in whole seconds, so the number of evictions is not exact.
    assert!(asked < 60, "{asked}: {}", ran.text());
}

#[test]
fn b10_a_pod_that_tolerates_the_cordon_comes_back_and_is_reported_once() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("b10");
    let [a] = ns.nodes(["a"]);
    ns.replicaset("agent", 3, &Shape::new().tolerates_all().stops_in("5s"));
    let before = ns.wait_pods_ready(3);
    let mark = cluster.audit().mark();
    let ran = evacuate(cluster, &incident("evacuate NODE", &[&a])).expect(4);
    let sent = evictions(&ns, mark);
    let expected: BTreeMap<String, Vec<u16>> = before
        .iter()
        .map(|p| (text(&p["metadata"]["name"]), vec![201]))
        .collect();
    assert_eq!(sent, expected, "each is asked once, and none that came back");
    assert_run!(in_any_order(&ran), @r#"
    evicting pod b10/agent-HASH
    evicting pod b10/agent-HASH
    evicting pod b10/agent-HASH
    node/b10-a cordoned
    pod/agent-HASH evicted
    pod/agent-HASH evicted
    pod/agent-HASH evicted
    --- stderr
    Warning: 3 pods tolerate the cordon and may return to the node: b10/agent-HASH, b10/agent-HASH, b10/agent-HASH
      hint: the node may never be empty; remove the toleration, or scale down
    Warning: a pod of ReplicaSet b10/agent came back to node/b10-a because it tolerates node.kubernetes.io/unschedulable; evacuate leaves it there
    error: unable to drain node "b10-a": 3 pods came back to it; change the workload, or leave its pods out with --pod-selector
    b10-a: not drained in TIME; 3 pods removed: 3 to b10-a
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate b10-a --uncordon
    NODE   REMAINING POD   STATE   REASON
    b10-a   b10/agent-HASH   Returned   it came back
    b10-a   b10/agent-HASH   Returned   it came back
    b10-a   b10/agent-HASH   Returned   it came back
    --- exit Some(4)
    "#);
}

#[test]
fn b16_a_daemon_set_of_another_group_is_a_controller_like_any_other() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("b16");
    let [a] = ns.nodes(["a"]);
    let owner = |version: &str| {
        let uid = "00000000-0000-0000-0000-000000000001";
        json!({"apiVersion": version, "kind": "DaemonSet", "name": "agents", "uid": uid, "controller": true})
    };
    ns.pod("kruise", &Shape::new().on(&a).owner(owner("apps.kruise.io/v1alpha1")));
    let real = ns.daemonset("real", &Shape::new());
    assert_eq!(real["kind"], "DaemonSet");
    ns.wait_pods_ready(2);
    let ran = evacuate(cluster, &[&a]).expect(0);
    assert_run!(ran, @"
    node/b16-a cordoned
    evicting pod b16/kruise
    pod/kruise evicted
    node/b16-a drained
    --- stderr
    Warning: ignoring DaemonSet-managed Pods: b16/real-HASH
    Warning: DaemonSet b16/agents has no pod: its controller has created none yet
      hint: to see more:
          kubectl describe daemonset/agents -n b16
    b16-a: drained in TIME; 1 pod removed: 1 without a replacement
      hint: after the maintenance:
          kubectl evacuate b16-a --uncordon
    --- exit Some(0)
    ");
    let left = ns.pods_on(&a);
    assert!(left.len() == 1 && left[0].starts_with("real-"), "{left:?}");
}

/// Like pod-graceful-drain: it accepts the eviction as a dry run, and deletes the pod later.
#[test]
fn b20_accepted_but_not_terminating_yet() {
    testsupport::needs!(36, "mutating admission policies");
    let cluster = Cluster::shared();
    let ns = cluster.namespace("b20");
    let [a, _b] = ns.nodes(["a", "b"]);
    ns.statefulset("web", 1, &Shape::new().prefers(&a));
    ns.wait_pods_ready(1);
    let expression = "[JSONPatch{op: 'add', path: '/deleteOptions/dryRun', value: ['All']}]";
    cluster.apply_value(json!({
        "apiVersion": "admissionregistration.k8s.io/v1",
        "kind": "MutatingAdmissionPolicy",
        "metadata": {"name": "b20"},
        "spec": {
            "failurePolicy": "Fail",
            "reinvocationPolicy": "Never",
            "matchConstraints": {"resourceRules": [{
                "apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods/eviction"],
            }]},
            "matchConditions": [{"name": "ours", "expression": "request.namespace == 'b20'"}],
            "mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": expression}}],
        },
    }));
    cluster.apply_value(json!({
        "apiVersion": "admissionregistration.k8s.io/v1",
        "kind": "MutatingAdmissionPolicyBinding",
        "metadata": {"name": "b20"},
        "spec": {"policyName": "b20"},
    }));
    // Without delete options the patch of the policy fails. That error shows that the policy is active.
    wait_for("the policy", testsupport::DEFAULT_TIMEOUT, || {
        would_evict(&ns, "web-0").err()
    });
    let mark = cluster.audit().mark();
    let mut live = Live::start(command(cluster, &[&a]));
    live.wait_for("Warning: pod b20/web-0: ");
    for kind in ["MutatingAdmissionPolicyBinding", "MutatingAdmissionPolicy"] {
        cluster.delete(&format!("admissionregistration.k8s.io/v1/{kind}"), "", "b20");
    }
    ns.delete("v1/Pod", "web-0");
    let ran = live.finish().expect(0);
    assert_run!(wherever(&ran), @r"
    node/b20-a cordoned
    evicting pod b20/web-0
    pod/web-0 evicted
    node/b20-a drained
    --- stderr
    Note: StatefulSet b20/web has only one replica, so it is down until its replacement is Ready: b20/web-0
    Warning: pod b20/web-0: accepted, but not Terminating yet: an admission webhook may have intercepted the request
    b20-a: drained in TIME; 1 pod removed: WHERE
      hint: after the maintenance:
          kubectl evacuate b20-a --uncordon
    --- exit Some(0)
    ");
    assert_eq!(
        evictions(&ns, mark)["web-0"],
        [201],
        "an accepted eviction is not sent again"
    );
}

#[test]
fn b21_a_finalizer_on_a_pod_is_named() {
    let cluster = Cluster::shared();
    let ns = cluster.namespace("b21");
    let [a, _b] = ns.nodes(["a", "b"]);
    ns.statefulset(
        "web",
        1,
        &Shape::new().prefers(&a).finalizer("example.com/hold").grace(1),
    );
    ns.wait_pods_ready(1);
    let ran = evacuate(cluster, &[&a, "--timeout=5s"]).expect(5);
    assert_run!(ran, @"
    node/b21-a cordoned
    evicting pod b21/web-0
    --- stderr
    Warning: 1 pod has finalizer example.com/hold (owner unknown): b21/web-0
      hint: it stays Terminating until the finalizers are removed; after the eviction, to see who should remove them:
          kubectl finalize pod web-0 -n b21 --dry-run=client
    Note: StatefulSet b21/web has only one replica, so it is down until its replacement is Ready: b21/web-0
    Warning: pod b21/web-0 is still Terminating after its grace period, held by finalizer example.com/hold (owner unknown)
      hint: to see what to do:
          kubectl finalize pod web-0 -n b21
    b21-a: not drained in TIME; 0 pods removed; 1 pod remaining
      hint: it stays cordoned; re-run to continue, or restore it:
          kubectl evacuate b21-a --uncordon
    NODE   REMAINING POD   STATE   REASON
    b21-a   b21/web-0   Terminating   finalizer example.com/hold (owner unknown)
    error: --timeout expired
    --- exit Some(5)
    ");
    let ran = evacuate(cluster, &[&a, "--timeout=1s", "-o", "json"]).expect(5);
    let left = &ran.json()["remaining"][0];
    assert_eq!(left["state"], "Terminating", "{}", ran.text());
    assert!(text(&left["reason"]).contains("example.com/hold"), "{}", ran.text());
    let mut live = Live::start(command(cluster, &[&a]));
    live.wait_for("node/b21-a already cordoned");
    ns.patch("v1/Pod", "web-0", json!({"metadata": {"finalizers": null}}));
    live.finish().expect(0);
}

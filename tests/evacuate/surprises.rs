//! Ordinary cases in which a prediction must be true, and a refusal must have a way out.

use serde_json::json;
use testsupport::{Cluster, Options, Shape};

use crate::{kit::evacuate, place::Place, scene};

#[test]
fn a_small_cluster() {
    let cluster = Cluster::start(Options {
        controller_manager: false,
        scheduler: false,
        kwok: false,
        ..Options::default()
    });
    let node = |name: &str, role: &str, ready: &str| {
        let meta = json!({"name": name, "labels": {format!("node-role.kubernetes.io/{role}"): "true"}});
        cluster.create(json!({"apiVersion": "v1", "kind": "Node", "metadata": meta}));
        let conditions = json!([{"type": "Ready", "status": ready}]);
        cluster.patch_status("v1/Node", "", name, json!({"status": {"conditions": conditions}}));
    };
    node("a", "etcd", "True");
    node("w", "worker", "Unknown");
    let ns = cluster.namespace("shop");
    ns.pod("p", &Shape::new().on("w"));
    let ran = evacuate(&cluster, &["w", "--force", "--powered-off=false", "--dry-run=client"]).expect(0);
    ran.says("would wait until its kubelet reports again")
        .says_nothing_of("drained");
    cluster.delete_with(
        "v1/Pod",
        "shop",
        "p",
        &kube::api::DeleteParams::default().grace_period(0),
    );
    let off = ["w", "--delete", "--yes", "--powered-off"];
    let confirmed = |flag: &str| evacuate(&cluster, &[&off[..], &[flag, "-o", "name"]].concat());
    evacuate(&cluster, &off)
        .expect(3)
        .says("'kubectl evacuate w --delete --yes --powered-off --confirm-off=w'");
    confirmed("--confirm-off=a").expect(3);
    confirmed("--confirm-off=w").expect(0);
    assert!(cluster.get("v1/Node", "", "w").is_none());

    node("b", "etcd", "True");
    node("c", "etcd", "True");
    let ran = evacuate(&cluster, &["a", "b", "--delete", "--yes"]).expect(3);
    ran.says("node/b runs an etcd member").says_nothing_of("kubeadm");

    evacuate(&cluster, &["a", "b"]).expect(0);
    scene::cordon(&cluster, "c", true);
    evacuate(&cluster, &["--all"]).expect(2);
    evacuate(&cluster, &["--uncordon", "--all"]).expect(0);
    assert_eq!(
        ["a", "b", "c"].map(|name| scene::is_cordoned(&cluster, name)),
        [false, false, true]
    );
}

#[test]
fn the_last_node_of_a_workload_with_a_budget() {
    let place = Place::new("last-node");
    place.ns.deployment("web", 2, &Shape::new().only(&place.node));
    place.ns.wait_pods_ready(2);
    place.ns.pdb("web", json!({"minAvailable": 1}));
    place.ns.wait_pdb_allows("web", 1);
    let ran = place.evacuate(&["--dry-run=true"]).expect(0);
    ran.says("allows 1 eviction, then waits for a replacement that no other node can run")
        .says_nothing_of("drained");
    place.evacuate(&["--on-blocked=fail"]).expect(3);
    place.start(&[]).wait_for("a replacement has no node");
}

#[test]
fn known_operators_decide_whether_a_budget_can_recover() {
    let place = Place::new("known-operators");
    let (ns, here) = (&place.ns, Shape::new().prefers(&place.node));
    scene::define(place.cluster(), "argoproj.io", "v1alpha1", "Rollout");
    let rollout =
        ns.create(json!({"apiVersion": "argoproj.io/v1alpha1", "kind": "Rollout", "metadata": {"name": "web"}}));
    let owner = json!({"apiVersion": "argoproj.io/v1alpha1", "kind": "Rollout", "name": "web",
        "uid": rollout["metadata"]["uid"], "controller": true});
    ns.replicaset("web", 1, &here);
    ns.patch(
        "apps/v1/ReplicaSet",
        "web",
        json!({"metadata": {"ownerReferences": [owner]}}),
    );
    ns.wait_pods_ready(1);
    ns.pdb("web", json!({"minAvailable": 1}));
    ns.wait_pdb_allows("web", 0);
    place
        .evacuate(&["--dry-run=client"])
        .expect(3)
        .says("can never allow")
        .says_nothing_of("--surge");
    testsupport::needs!(22, "the deletion cost");
    place
        .evacuate(&["--dry-run=client", "--surge"])
        .expect(3)
        .says("--surge cannot move");

    let labels = json!({"application": "spilo", "cluster-name": "db"});
    ns.patch(
        "policy/v1/PodDisruptionBudget",
        "web",
        json!({"metadata": {"labels": labels}}),
    );
    place
        .evacuate(&["--dry-run=client", "--surge"])
        .expect(0)
        .says("Zalando")
        .says("--surge cannot move");
}

#[test]
fn a_failing_cni_plugin_is_shown() {
    let place = Place::new("failed-kill");
    let ns = &place.ns;
    let pod = ns.pod("p", &Shape::new().on(&place.node).never_stops().grace(1));
    ns.wait_pods_ready(1);
    ns.create(
        json!({"apiVersion": "v1", "kind": "Event", "metadata": {"name": "kill"}, "reason": "FailedKillPod",
        "message": "KillPodSandboxError: failed to destroy network for sandbox: plugin type=\"calico\" failed",
        "involvedObject": {"kind": "Pod", "name": "p", "namespace": ns.name(), "uid": pod["metadata"]["uid"]}}),
    );
    let doctor = format!("    kubectl cni-purge doctor --node={} --sudo", place.node);
    let mut live = place.start(&["--force"]);
    live.wait_for(&doctor);
    assert!(live.said().contains("Event FailedKillPod: KillPodSandboxError"));
}

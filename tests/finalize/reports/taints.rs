//! The out-of-service taint, while others change the taints of the node.

use std::time::Duration;

use serde_json::json;
use testsupport::{DEFAULT_TIMEOUT, Live, wait_for};

use super::silence::{past_its_grace, pod, removed, silent, tainted};
use crate::{
    kit::{command, kubectl},
    scene::Scene,
};

/// The node controller changes the taints when a machine comes back, so the position of the taint in the list can change between
/// the read and the patch.
#[test]
fn r22_the_taint_is_removed_after_a_conflict() {
    const NODE: &str = "r22-moved-node";
    let scene = Scene::new("r22-moved");
    let cluster = scene.cluster;
    silent(cluster, NODE, 600);
    // Its finalizer keeps the pod object, so that the run continues.
    let held = json!({"metadata": {"finalizers": ["example.com/cleanup"]}});
    scene.create(pod("r22-moved", "held", NODE, 1, held));
    scene.delete();
    past_its_grace(&scene, NODE);
    let (link, off) = (cluster.link(), format!("--powered-off={NODE}"));
    let mut run = command(cluster, &["ns", "r22-moved", "--force-up-to=repair", &off]);
    run.env("KUBECONFIG", link.kubeconfig());
    let live = Live::start(run);
    wait_for("the taint", DEFAULT_TIMEOUT, || tainted(cluster, NODE).then_some(()));
    link.delay(Duration::from_secs(2));
    let mark = cluster.audit().mark();
    live.signal("INT");
    let mut added = 0;
    wait_for("a patch to conflict", DEFAULT_TIMEOUT * 2, || {
        added += 1;
        let taint = json!({"key": format!("example.com/{added}"), "effect": "PreferNoSchedule"});
        let patch = json!([{"op": "add", "path": "/spec/taints/0", "value": taint}]).to_string();
        kubectl(cluster, &["patch", "node", NODE, "--type=json", "-p", &patch]);
        let requests = cluster.audit().since(mark, "kubectl-finalize");
        let conflicted = requests.iter().any(|r| r.name == NODE && r.code == 422);
        (conflicted || !tainted(cluster, NODE)).then_some(())
    });
    link.heal();
    let ran = live.finish().expect(130);
    assert!(!tainted(cluster, NODE), "{}", ran.text());
    assert!(ran.stderr.contains("node/r22-moved-node untainted"), "{}", ran.text());
    let free = json!({"metadata": {"finalizers": null}});
    cluster.patch("v1/Pod", "r22-moved", "held", free);
    removed(cluster, &[NODE]);
}

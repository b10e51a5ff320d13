//! What depends on the release of the server. `make test KUBE=1.20` runs the other branches.

use serde_json::json;
use testsupport::{Shape, kube_minor};

use crate::{fence::kit::Dead, place::Place, scene::wait_all_on};

fn with_one_pod(id: &str) -> Place {
    let place = Place::new(id);
    place.ns.deployment("web", 1, &Shape::new().prefers(&place.node));
    wait_all_on(&place.ns, &place.node, 1);
    place
}

#[test]
fn a_surge_works_or_is_refused() {
    let place = with_one_pod("old-surge");
    place.ns.pdb("web", json!({"minAvailable": 1}));
    let blocked = place.evacuate(&[]).expect(3);
    assert_eq!(
        blocked.says("can never allow").stderr.contains("--surge"),
        kube_minor() >= 22
    );
    let ran = place.evacuate(&["--surge"]);
    if kube_minor() < 22 {
        ran.expect(3).says("--surge needs Kubernetes 1.22");
        place.assert_untouched();
    } else {
        ran.expect(0).says("scaled to 2").says_nothing_of("Warning");
    }
}

#[test]
fn an_empty_selector_of_a_budget_means_what_it_means_to_the_server() {
    let place = with_one_pod("old-selector");
    place.ns.pdb("all", json!({"minAvailable": 1, "selector": {}}));
    place.evacuate(&[]).expect(if kube_minor() < 21 { 0 } else { 3 });
}

#[test]
fn the_slow_detach_of_a_dead_node_is_announced() {
    let dead = Dead::new("old-detach");
    let cluster = dead.ns.cluster();
    cluster.create(
        json!({"apiVersion": "storage.k8s.io/v1", "kind": "VolumeAttachment", "metadata": {"name": "old-detach"},
        "spec": {"attacher": "disk.example.com", "nodeName": dead.node, "source": {"persistentVolumeName": "disk"}}}),
    );
    let shown = dead
        .evacuate(&["--powered-off", "--force", "--dry-run=client"])
        .expect(0);
    assert_eq!(shown.stderr.contains("after six minutes"), kube_minor() < 28);
    if kube_minor() < 28 {
        let mut live =
            testsupport::Live::start(crate::kit::command(cluster, &[&dead.node, "--powered-off", "--force"]));
        live.wait_for("waiting: without the out-of-service taint");
        cluster.delete("storage.k8s.io/v1/VolumeAttachment", "", "old-detach");
        live.finish().expect(0);
    }
}

#[test]
fn empty_flags_for_files_are_omitted_flags_as_in_kubectl() {
    let empty = [
        "--kubeconfig=",
        "--certificate-authority=",
        "--client-certificate=",
        "--client-key=",
        "--cache-dir=",
    ];
    with_one_pod("empty-flags")
        .evacuate(&empty)
        .expect(0)
        .says_nothing_of("--kubeconfig");
}

#[test]
fn a_budget_that_selects_the_pod_of_a_job_is_hopeless() {
    let place = with_one_pod("old-count");
    place.ns.pdb("web", json!({"maxUnavailable": 1}));
    place.ns.wait_pdb_allows("web", 1);
    place
        .ns
        .job("import", 1, &Shape::new().label("app", "web").prefers(&place.other));
    place.ns.wait_pdb_allows("web", 0);
    place
        .evacuate(&["--dry-run=client"])
        .expect(3)
        .says("whose controller has no replica count");
}

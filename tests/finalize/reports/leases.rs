//! Only the whole time without a renewal of its Lease allows the taint of a node.

use std::{thread::sleep, time::Duration};

use serde_json::json;
use testsupport::{Cluster, Live, Options, kube_minor, needs};

use super::silence::{pod, removed, renew, silent, written};
use crate::{
    kit::{command, finalize},
    scene::Scene,
};

const OFF: [&str; 5] = [
    "pod",
    "p",
    "--force-up-to=repair",
    "--powered-off=d1",
    "--confirm-off=d1",
];

/// The kubelet of the node renews its Lease after `meanwhile`, which begins with the announced wait.
fn assert_spared(meanwhile: impl Fn(&testsupport::Link)) {
    let cluster = Cluster::start(Options {
        controller_manager: false,
        scheduler: false,
        kwok: false,
        ..Options::default()
    });
    silent(&cluster, "d1", 120);
    cluster.create(pod("default", "p", "d1", 1, json!({})));
    cluster.delete("v1/Pod", "default", "p");
    // Its new watch cache begins after the version of the Lease, as it does after some minutes.
    cluster.apiserver().restart();
    let (mark, link) = (cluster.audit().mark(), cluster.link());
    let mut run = command(&cluster, &OFF);
    run.env("KUBECONFIG", link.kubeconfig());
    let mut live = Live::start(run);
    live.wait_for("renews its Lease");
    meanwhile(&link);
    renew(&cluster, "d1", 0);
    assert!(!written(&cluster, mark, "d1"), "{}", live.said());
    live.wait_for("cannot taint node/d1 as out of service: its kubelet is reporting again");
    assert!(!written(&cluster, mark, "d1"), "{}", live.said());
}

#[test]
fn a_lease_that_has_left_the_watch_cache() {
    needs!(28, "the out-of-service taint");
    assert_spared(|_| sleep(Duration::from_secs(4)));
}

#[test]
fn the_time_without_an_api_server_does_not_count() {
    needs!(28, "the out-of-service taint");
    assert_spared(|link| {
        link.cut();
        sleep(Duration::from_secs(9));
        link.heal();
        sleep(Duration::from_secs(4));
    });
}

#[test]
fn without_the_taint_the_flag_is_refused_and_evacuate_does_the_job() {
    let scene = Scene::new("no-taint");
    let cluster = scene.cluster;
    silent(cluster, "no-taint-node", 600);
    scene.create(pod("no-taint", "p", "no-taint-node", 1, json!({})));
    cluster.delete("v1/Pod", "no-taint", "p");
    let mut ran = finalize(
        cluster,
        &["pod/p", "-n", "no-taint", "--force-up-to=repair", "--powered-off"],
    );
    if kube_minor() < 28 {
        ran = cluster.paste(&ran.expect(3).printed("kubectl evacuate"));
    }
    ran.expect(0);
    assert_eq!(cluster.get("v1/Pod", "no-taint", "p"), None);
    removed(cluster, &["no-taint-node"]);
}

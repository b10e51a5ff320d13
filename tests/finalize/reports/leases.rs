//! Only the whole time without a renewal of its Lease allows the taint of a node.

use std::{thread::sleep, time::Duration};

use serde_json::json;
use testsupport::{Cluster, Live, Options};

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
    assert_spared(|_| sleep(Duration::from_secs(4)));
}

#[test]
fn the_time_without_an_api_server_does_not_count() {
    assert_spared(|link| {
        link.cut();
        sleep(Duration::from_secs(9));
        link.heal();
        sleep(Duration::from_secs(4));
    });
}

#[test]
fn the_flag_also_works_on_a_server_without_the_taint() {
    let scene = Scene::new("no-taint");
    let cluster = scene.cluster;
    silent(cluster, "no-taint-node", 600);
    scene.create(pod("no-taint", "p", "no-taint-node", 1, json!({})));
    cluster.delete("v1/Pod", "no-taint", "p");
    let ran = finalize(
        cluster,
        &["pod/p", "-n", "no-taint", "--force-up-to=repair", "--powered-off"],
    );
    ran.expect(0);
    assert_eq!(cluster.get("v1/Pod", "no-taint", "p"), None);
    removed(cluster, &["no-taint-node"]);
}

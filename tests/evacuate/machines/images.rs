//! `--prune-images` with real runtimes.

use serde_json::json;
use testsupport::{Cluster, DEFAULT_TIMEOUT, Hosts, Kubelet, Options, Ran, add_images, wait_for};

use crate::kit::{command, run};

/// The runtime learns of a new name a moment later.
fn wait_listed(preview: impl Fn() -> Ran, count: usize) {
    wait_for("the images", DEFAULT_TIMEOUT, || {
        (preview().expect(0).stderr.matches("example.test/old").count() == count).then_some(())
    });
}

/// cp1 has crictl and containerd 1.6, which does not pin its pause image. cp2 has only curl.
#[test]
fn only_unused_images_that_can_be_pulled_are_removed() {
    if !Kubelet::can_run_with(&["curl"]) {
        return;
    }
    let hosts = Hosts::start(2);
    hosts.host(1).use_old_containerd();
    let cluster = Cluster::start(Options {
        kwok: false,
        ..Options::default()
    });
    let _kubelets = Kubelet::start_all(&cluster, &hosts);
    hosts.host(2).exec(&["rm", "/usr/local/bin/crictl"]).expect(0);
    for host in hosts.iter() {
        let digest = format!("docker.io/library/pause@sha256:{:064}", 0);
        host.exec(&[
            "ctr",
            "-n",
            "k8s.io",
            "images",
            "tag",
            "docker.io/library/pause:latest",
            &digest,
        ])
        .expect(0);
        add_images(|words| host.command(words), &["imported", "waiting", "wanted", "old"]);
        let container = json!({"name": "app", "image": "example.test/waiting:1", "imagePullPolicy": "Never"});
        cluster.create(
            json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": host.name, "namespace": "default"},
            "spec": {"nodeName": host.name, "containers": [container]}}),
        );
    }
    let prune = |flags: &[&str]| {
        let mut prune = command(
            &cluster,
            &[&["cp1", "cp2", "--prune-images", "--keep-image=want*"], flags].concat(),
        );
        prune
            .args(hosts.sudo_flags())
            .env("PATH", std::env::var_os("PATH").unwrap());
        run(prune)
    };
    wait_listed(|| prune(&["--dry-run=client"]), 2);
    prune(&[]).expect(3).says("--yes");
    prune(&["--yes", &format!("--ssh-host=cp1={}", hosts.host(2).ip)])
        .expect(3)
        .says("leads to the machine of node/cp2");

    let done = prune(&["--yes", "-o", "json"]).expect(0);
    done.says("keeps these images: 1 imported, 1 in-use, 1 keep-image, 1 pause")
        .says("node/cp2 pruned: 1 image of ")
        .says_nothing_of("cordoned");
    assert_eq!(done.json()["nodes"][0]["steps"][0]["done"], true);
    for host in hosts.iter() {
        host.exec(&["ctr", "-n", "k8s.io", "images", "ls", "-q"])
            .says_nothing_of("/old")
            .says("/imported:")
            .says("/waiting:")
            .says("/wanted:")
            .says("/pause:");
    }
    cluster.patch("v1/Node", "", "cp2", json!({"spec": {"unschedulable": true}}));
    prune(&["--yes"]).expect(3).says("it is cordoned");
}

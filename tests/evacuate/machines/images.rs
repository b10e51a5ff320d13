//! `--prune-images` with real runtimes. An image with the digest of a registry among its names stands for a pulled one.

use std::{
    fs::{self, File},
    process::Command,
};

use serde_json::json;
use testsupport::{Cluster, DEFAULT_TIMEOUT, Hosts, Kubelet, Live, Options, Ran, incident, wait_for};

use super::Site;
use crate::kit::{command, run};

const IMPORT: &str = r#"ctr -n k8s.io images import -
[ "$0" != imported ] || exit 0
digest=$(ctr -n k8s.io images ls | grep "^example.test/$0:" | grep -o 'sha256:[0-9a-f]*')
ctr -n k8s.io images tag "example.test/$0:1" "example.test/$0@$digest""#;

fn add_images(on_host: impl Fn(&[&str]) -> Command, names: &[&str]) {
    let folder = tempfile::tempdir().unwrap();
    let (root, archive) = (folder.path().join("root"), folder.path().join("image.tar"));
    for name in names {
        fs::create_dir_all(root.join(name)).unwrap();
        let mut pack = Command::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/testbed/archive.sh"));
        pack.args([&format!("example.test/{name}:1"), ""])
            .args([&root, &archive]);
        run(pack).expect(0);
        let mut import = on_host(&["sh", "-ec", IMPORT, name]);
        import.stdin(File::open(&archive).unwrap());
        run(import).expect(0);
    }
}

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

pub fn on_kubeadm(site: &Site) {
    let worker = site.cluster.worker();
    add_images(|words| worker.command(words), &["pinned", "old"]);
    super::sh(
        &worker,
        "ctr -n k8s.io images label example.test/pinned:1 io.cri-containerd.pinned=pinned",
    );
    wait_listed(|| site.run("w1 --prune-images --dry-run=client"), 1);
    site.run(&incident("evacuate NODE --prune-images", &["w1", "--yes"]).join(" "))
        .expect(0)
        .says("1 pinned")
        .says("pruned: 1 image of");

    add_images(|words| worker.command(words), &["older"]);
    wait_listed(|| site.run("w1 --prune-images --dry-run=client"), 1);
    run(site.without_ssh("w1 --reboot --yes --via=pod"))
        .expect(3)
        .says("can cut off the kubelet");
    run(site.without_ssh("w1 --prune-images --yes --via=pod"))
        .expect(0)
        .says("pruned: 1 image of");
    assert!(
        site.cluster
            .kubectl(&["get", "jobs,pods", "-A", "-l", "kubectl-upkeep/run"])
            .stdout
            .is_empty()
    );
}

/// After it has removed an image, crictl waits until the test deletes a file.
const PAUSING_CRICTL: &str = r#"path=/usr/local/bin/crictl; mv $path /root/crictl
echo '#!/bin/sh
/root/crictl "$@" || exit
case $* in *" rmi "*) ! mv /run/armed /run/paused || while [ -e /run/paused ]; do sleep 0.1; done; esac' |
    install /dev/stdin $path"#;

pub fn interrupted(site: &Site) {
    let (worker, line) = (site.cluster.worker(), "w1 --prune-images --yes");
    worker.install("crictl");
    super::sh(&worker, PAUSING_CRICTL);
    for is_killed in [true, false] {
        add_images(|words| worker.command(words), &["old", "older"]);
        wait_listed(|| site.run("w1 --prune-images --dry-run=client"), 2);
        super::sh(&worker, "touch /run/armed");
        let live = Live::start(site.command(line));
        wait_for("the first removal", DEFAULT_TIMEOUT, || {
            worker
                .exec(&["test", "-e", "/run/paused"])
                .status
                .success()
                .then_some(())
        });
        if is_killed {
            live.signal("KILL")
        } else {
            site.cut(&worker)
        }
        assert_eq!(live.finish().says_nothing_of("pruned").code, (!is_killed).then_some(4));
        super::sh(&worker, "rm /run/paused");
        site.run(line).expect(0);
        assert!(!super::sh(&worker, "ctr -n k8s.io images ls -q").contains("/old"));
    }
}

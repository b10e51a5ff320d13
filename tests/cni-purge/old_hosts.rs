//! Hosts with old or missing tools. Wrappers take from today's iproute2 what old releases lack; busybox is real.

use serde_json::json;
use testsupport::{CNI_TOOLS, Cluster, DEFAULT_TIMEOUT, Hosts, Kubelet, Options, Ran, wait_for};

use crate::{
    faults::RESIDUE,
    kit::{plain, run},
    leftovers::Machine,
    state::{assert_state, state},
};

fn wrap(machine: &Machine, program: &str, body: &str) {
    let install = r#"printf '#!/bin/sh\n%s\n' "$1" >"/usr/local/bin/$0" && chmod 755 "/usr/local/bin/$0""#;
    machine.host().exec(&["sh", "-c", install, program, body]).expect(0);
}

#[test]
fn ip_without_json() {
    const BLOCK: &str = "ip route add blackhole 10.244.1.0/26 proto 80";
    let Some(machine) = Machine::start() else { return };
    let clean = state(machine.host());
    let releases = [
        // CentOS 7, Ubuntu 18.04, and a package of Ubuntu 24.04.
        (r#"case " $* " in *" -j "*) exit 255; esac; exec /sbin/ip "$@""#, BLOCK),
        (
            r#"case "$*" in *"-j -d route"*) exec /sbin/ip $1 -d route show table all; esac; exec /sbin/ip "$@""#,
            BLOCK,
        ),
        (
            r#"case "$*" in *"-d addr" | *"-d link") exit 139; esac; exec /sbin/ip "$@""#,
            BLOCK,
        ),
        (r#"exec busybox ip "$@""#, ":"),
    ];
    for (release, more) in releases {
        machine.host().exec(&RESIDUE).expect(0);
        machine.sh(&format!(
            "{more}; ip link add cali0123456789a type veth peer name other"
        ));
        wrap(&machine, "ip", release);
        machine.purge("calico").expect(0).says("cleaned");
        machine.sh("rm /usr/local/bin/ip");
        assert_state(machine.host(), &clean);
    }
    // busybox does not show the protocol of a route.
    machine.sh(BLOCK);
    wrap(&machine, "ip", releases[3].0);
    machine.purge("calico").expect(4).says("install the package iproute2");
}

#[test]
fn what_cannot_be_read_is_not_clean() {
    let Some(machine) = Machine::start() else { return };
    machine.host().exec(&RESIDUE).expect(0);
    wrap(
        &machine,
        "ip",
        r#"case "$*" in *route*) exit 1; esac; exec /sbin/ip "$@""#,
    );
    machine.purge("calico").expect(3).says("route show table all");
    machine.sh("rm /usr/local/bin/ip; mount --bind /dev/null /usr/sbin/ipset");
    machine
        .purge("calico")
        .expect(4)
        .says("install the package ipset")
        .says_nothing_of("cleaned");
    wrap(
        &machine,
        "ipset",
        "echo 'settype hash:net with revision 7 not supported by userspace.' >&2; exit 1",
    );
    machine.purge("calico").expect(4).says("update ipset");
    machine.sh("rm /usr/local/bin/ipset; umount /usr/sbin/ipset");
    machine.purge("calico").expect(0).says("cleaned (1 set)");
}

#[test]
fn a_reset_machine_needs_no_cluster() {
    let Some(machine) = Machine::start() else { return };
    let clean = state(machine.host());
    machine.host().exec(&RESIDUE).expect(0);
    let home = tempfile::tempdir().unwrap();
    let purge = || {
        let mut command = plain(&["calico", "--nodes-only", "--no-cluster", "--yes"]);
        command
            .args(machine.0.flags())
            .args(machine.0.addresses())
            .env("HOME", home.path())
            .env("PATH", "/usr/bin");
        Ran::to_the_end(command, DEFAULT_TIMEOUT)
    };
    machine.sh("touch /etc/kubernetes/kubelet.conf");
    purge().expect(3).says("still belongs to a cluster");
    machine.sh("rm /etc/kubernetes/kubelet.conf");
    purge().expect(0).says("cleaned");
    assert_state(machine.host(), &clean);
}

#[test]
fn containerd_1_6_releases_a_pod_that_never_got_its_network() {
    if !Kubelet::can_run_with(&CNI_TOOLS) {
        return;
    }
    let hosts = Hosts::start(1);
    let host = hosts.host(1);
    if !host.use_old_containerd() {
        return;
    }
    host.exec(&RESIDUE).expect(0);
    let cluster = Cluster::start(Options {
        controller_manager: false,
        scheduler: false,
        kwok: false,
        ..Options::default()
    });
    let _kubelets = Kubelet::start_all(&cluster, &hosts);
    cluster.create(
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p", "namespace": "default"},
        "spec": {"nodeName": "cp1", "containers": [{"name": "app", "image": "pause", "imagePullPolicy": "Never"}]}}),
    );
    wait_for("the failed start", DEFAULT_TIMEOUT, || {
        cluster
            .list("v1/Event", "default", "")
            .into_iter()
            .find(|event| event["reason"] == "FailedCreatePodSandBox")
    });
    cluster.delete("v1/Pod", "default", "p");
    run(
        &cluster,
        &[hosts.flags(), hosts.addresses()].concat(),
        &["calico", "--rescue", "--yes"],
    )
    .expect(0)
    .says("cleaned (1 pod");
    assert_eq!(cluster.get("v1/Pod", "default", "p"), None);
}

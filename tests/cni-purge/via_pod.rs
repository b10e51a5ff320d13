//! `--via=pod`. The plugin has no `ssh` in these tests.

use testsupport::{DEFAULT_TIMEOUT, Live, wait_for};

use crate::{
    kit::{api_server, run},
    small::{Site, sh},
};

#[test]
fn flags_that_do_not_fit_start_nothing() {
    for (line, code, text) in [
        ("calico --via=pod", 3, "can cut off the kubelet"),
        ("list --via=pod --sudo", 2, "cannot be combined with SSH options"),
        ("list --probe", 2, "belong to doctor"),
        ("doctor --only=C30", 2, "add --probe"),
        ("doctor --fix --force", 2, "need the name of a CNI"),
        ("flannel --replace-with=cilium", 2, "only for calico"),
        ("calico --replace-with=weave", 2, "cilium"),
    ] {
        run(api_server(), &[], &line.split(' ').collect::<Vec<&str>>())
            .expect(code)
            .says(text);
    }
}

#[test]
#[ignore = "takes minutes: run make test-kubeadm"]
fn pods_see_what_ssh_sees_and_are_always_removed() {
    let Some(site) = Site::start(&[]) else { return };
    assert_eq!(
        site.run("list -o wide --via=pod").expect(0).stdout,
        site.run("list -o wide").expect(0).stdout
    );
    crate::fix::old_bridge(&site);
    site.cluster.run_dns();
    site.run("doctor --probe --via=pod").expect(0).says("no problem found");
    site.run("list --via=pod --node-image=localhost/missing:1")
        .expect(4)
        .says("lacks the image");
    site.run("list --via=pod -n default")
        .expect(4)
        .says("the Role kubectl-node-pods");
    assert_eq!(site.temporary_objects(), "");
    crate::probe::services_and_dns(&site);

    sh(
        &site.cluster.worker(),
        "printf '#!/bin/sh\ntouch /run/reading; sleep 4' >/usr/bin/ss",
    );
    for (signal, code) in [("INT", Some(130)), ("KILL", None)] {
        let live = Live::start(site.command("list --via=pod --timeout=10s"));
        wait_for("the script", DEFAULT_TIMEOUT, || {
            site.cluster
                .worker()
                .exec(&["rm", "/run/reading"])
                .status
                .success()
                .then_some(())
        });
        live.signal(signal);
        assert_eq!(
            (live.finish().code, site.temporary_objects().is_empty()),
            (code, code.is_some())
        );
    }
    wait_for("the deadline", DEFAULT_TIMEOUT, || {
        site.temporary_objects().is_empty().then_some(())
    });

    site.admin("kubectl label namespace kube-system pod-security.kubernetes.io/enforce=baseline");
    site.run("list --via=pod")
        .expect(4)
        .says("Pod Security forbids")
        .says("--namespace");
}

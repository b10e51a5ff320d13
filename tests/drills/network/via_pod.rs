//! `--via=pod`, and probes of Services and DNS.

use testsupport::Live;

use crate::site::{Site, until};

/// Pods see what SSH sees, and are always removed.
pub fn sees_the_same(site: &Site) {
    site.spend("");
    let by_pod = |args: &str| site.run(&format!("cni-purge {args} --via=pod"));
    assert_eq!(
        by_pod("list -o wide").expect(0).stdout,
        site.purge("list -o wide").expect(0).stdout
    );
    site.sh("w1", "ip link add cni0 type bridge; ip addr add 10.244.9.1/24 dev cni0");
    site.purge("doctor --probe --node=w1 --timeout=5s")
        .expect(1)
        .says("its temporary pod did not start");
    site.purge("doctor --fix --yes --probe --skip=C32")
        .expect(0)
        .says("C07 fixed");

    site.run_dns();
    by_pod("doctor --probe").expect(0).says("no problem found");
    by_pod("list --node-image=localhost/missing:1")
        .expect(4)
        .says("lacks the image");
    by_pod("list -n default").expect(4).says("the Role kubectl-node-pods");
    services_and_dns(site);
    assert_eq!(site.temporary_objects(), "");

    site.sh("w1", "printf '#!/bin/sh\ntouch /run/reading; sleep 4' >/usr/bin/ss");
    for (signal, code) in [("INT", Some(130)), ("KILL", None)] {
        let live = Live::start(site.command("cni-purge list --via=pod --timeout=10s"));
        until("the script", || site.try_sh("w1", "rm /run/reading").code == Some(0));
        live.signal(signal);
        assert_eq!(
            (live.finish().code, site.temporary_objects().is_empty()),
            (code, code.is_some())
        );
    }
    until("the deadline", || site.temporary_objects().is_empty());
    site.admin("kubectl label namespace kube-system pod-security.kubernetes.io/enforce=baseline");
    by_pod("list")
        .expect(4)
        .says("Pod Security forbids")
        .says("--namespace");
}

fn services_and_dns(site: &Site) {
    let probe = || site.purge("doctor --probe --only=C30,C31,C32");
    assert_eq!(probe().expect(0).stdout.matches(" ok").count(), 15);
    site.sh(
        "w1",
        "pkill -STOP kube-proxy; iptables-save -t nat >/run/rules; iptables -t nat -F KUBE-SERVICES",
    );
    let logs: String = probe()
        .expect(1)
        .says("node w1: kube-proxy has no rule for the Service 10.96.0.1:443")
        .hint("kubectl logs");
    assert_ne!(site.admin(&logs), "");
    site.sh(
        "w1",
        "ip link add kube-ipvs0 type bridge; ip addr add 10.96.0.1/32 dev kube-ipvs0",
    );
    // A kernel without IPVS has no table to read.
    let has_table: bool = site.try_sh("w1", "test -e /proc/net/ip_vs").code == Some(0);
    let ran = probe().expect(1);
    let names_ipvs: bool = ran
        .says_nothing_of("kube-proxy has no rule")
        .stdout
        .contains("node w1: IPVS has no real server for the Service 10.96.0.1:443");
    assert_eq!(names_ipvs, has_table);
    site.sh(
        "w1",
        "ip link del kube-ipvs0; iptables-restore </run/rules; pkill -CONT kube-proxy",
    );

    site.admin("kubectl -n kube-system delete deployment/coredns --cascade=foreground");
    let describe: String = probe()
        .expect(1)
        .says("DNS does not answer: none of its pods is Ready")
        .hint("kubectl describe pods");
    site.try_admin(&describe)
        .expect(0)
        .says("No resources found in kube-system");
    site.run_dns();
}

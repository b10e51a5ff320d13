//! `--nodes-only`, after Calico was deleted from the API server, but not from its nodes.

use testsupport::{CNI_TOOLS, Cluster, DEFAULT_TIMEOUT, Hosts, Live, Options, wait_for};

use crate::{
    calico::install,
    faults::{HOLD, fail, faults, release},
    kit::{SITE, Writer, plain, run},
    state::{assert_state, state},
};

/// From now on, the host accepts new SSH connections only because of a chain of Calico.
pub const LOCK: &str = "iptables-nft -I cali-INPUT -p tcp --dport 22 -j ACCEPT &&
    iptables-nft -A INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT && iptables-nft -P INPUT DROP";
pub const UNLOCK: &str =
    "iptables-nft -P INPUT ACCEPT && iptables-nft -D INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT";

/// `cp4` never had Calico. At the end, the others are like it.
#[test]
fn nodes_are_as_if_they_never_had_calico() {
    if !Hosts::can_run_with(&CNI_TOOLS) {
        return;
    }
    let bed = Hosts::start(4);
    let [first, second, locked, twin] = [1, 2, 3, 4].map(|number| bed.host(number));
    for host in bed.iter() {
        host.exec(&SITE).expect(0);
        // Other CNIs use it as well.
        host.install("cni-portmap", "/opt/cni/bin/portmap");
    }
    let cluster = Cluster::start(Options::default());
    let agents = install(&cluster, &bed, [(first, "NFT"), (second, "Legacy"), (locked, "NFT")]);
    agents[1].add_config(&cluster);
    drop(agents);
    cluster.delete_calico();
    cluster.delete("v1/Pod", "default", "web");
    wait_for("the end of all pods", DEFAULT_TIMEOUT, || {
        cluster.list("v1/Pod", "", "").is_empty().then_some(())
    });
    let wanted = state(twin);

    let login = [bed.flags(), bed.addresses()].concat();
    let purge = |args: &[&str]| {
        let all = ["calico", "--nodes-only", "--node=cp1,cp2,cp3"];
        run(&cluster, &login, &[&all[..], args].concat())
    };
    let before = [first, second, locked].map(state);
    let seen = purge(&["--dry-run=client"]).expect(0);
    for part in [
        "# node cp3",
        "# iptables-nft-restore --noflush",
        "# iptables-legacy-restore --noflush",
        "vxlan.calico",
        "/etc/cni/net.d/calico-kubeconfig",
    ] {
        seen.says(part);
    }
    // Nobody can confirm it.
    purge(&[]).expect(3);
    for (host, before) in [first, second, locked].into_iter().zip(&before) {
        assert_state(host, before);
    }

    // Killed after it has switched off the rules.
    fail(first, "ip", "*-force -batch -", "1", HOLD);
    let mut killed = plain(&["calico", "--nodes-only", "--node=cp1", "--yes"]);
    killed.envs(cluster.env()).args(&login);
    let mut killed = Live::start(killed);
    wait_for("the first change", DEFAULT_TIMEOUT, || {
        assert!(killed.is_running(), "{}", killed.said());
        (faults(first) == 1).then_some(())
    });
    assert_ne!(state(first), before[0]);
    drop(killed);
    release(first);

    // kube-proxy changes rules at the same time, and `cp3` must not lose its connection.
    locked.exec(&["sh", "-c", LOCK]).expect(0);
    let before = state(locked);
    let writers = [first, second].map(Writer::start);
    purge(&["--yes"])
        .expect(4)
        .says("node/cp1 cleaned")
        .says("node/cp2 cleaned")
        .says("the node has restored it");
    for (host, writer) in [first, second].into_iter().zip(writers) {
        writer.stop();
        assert_state(host, &wanted);
    }
    assert_state(locked, &before);

    locked.exec(&["sh", "-c", UNLOCK]).expect(0);
    purge(&["--yes"]).expect(0).says("node/cp3 cleaned");
    for host in [first, second, locked] {
        assert_state(host, &wanted);
    }
    purge(&["--yes"]).expect(0).says("nothing of Calico is left");
}

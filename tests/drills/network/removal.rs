//! The removal of Calico, or of Flannel on the old cluster.

use testsupport::{Live, condition, documented};

use crate::site::{Site, until};

/// Runs the command for the CNI of this cluster, and asserts that nothing of it is left.
#[track_caller]
fn remove(site: &Site, line: &str) {
    let (cni, pattern) = if site.is_old {
        ("flannel", "flannel|cni0|cbr0")
    } else {
        ("calico", "cali|bird")
    };
    site.run(&line.replace("calico", cni)).expect(0);
    for node in &site.nodes {
        let state: &str = "iptables-save; ip route; ls /sys/class/net /etc/cni/net.d /run /var/lib/cni/*; ps -eo comm";
        assert_eq!(
            site.try_sh(node, &format!("set +e; {{ {state}; }} | grep -iE '{pattern}'"))
                .stdout,
            "",
            "{node}"
        );
    }
    let objects: String =
        site.admin("kubectl get crds,clusterroles,daemonsets,deployments -A -o name; kubectl get nodes");
    assert!(
        !objects.contains(cni) && !objects.contains("SchedulingDisabled"),
        "{objects}"
    );
    until("the end of the old pods", || {
        !site.admin("kubectl get pods -A").contains("Terminating")
    });
}

/// Nodes say that they have no CNI, and the next one works.
fn install_again(site: &Site) {
    site.judge("network");
    until("nodes without a network", || {
        site.nodes
            .iter()
            .all(|node| condition(&site.node(node), "Ready") == Some("False"))
    });
    site.purge("doctor")
        .expect(1)
        .says("there is no CNI configuration")
        .says_nothing_of("start its DaemonSet");
    site.admin("kubectl apply --server-side -f network.yaml");
    site.cluster.wait_web();
}

pub fn installed(site: &Site) {
    remove(site, &documented("cni-purge calico --sudo", "--yes"));
    install_again(site);
}

pub fn deleted_first(site: &Site) {
    site.admin("kubectl delete -f network.yaml");
    for node in &site.nodes {
        until("the end of the agent", || {
            site.try_sh(node, "pgrep 'calico-node|flanneld|bird'").code == Some(1)
        });
    }
    // The plugin of Flannel works without its agent, until a boot deletes this file.
    site.sh("w1", "rm -f /run/flannel/subnet.env");
    site.broken("pods");
    site.admin("kubectl delete pods -l app=web --wait=false");
    remove(site, &documented("cni-purge calico --rescue --sudo", "--yes"));
    install_again(site);
}

pub fn one_of_two(site: &Site) {
    site.spend("");
    Live::start(site.cluster.script("bed.sh", &["bridges", "20-next", "10.99"]))
        .finish()
        .expect(0);
    site.incident("cni-purge doctor --sudo", "")
        .expect(1)
        .says("ignores 20-next.conflist");
    remove(site, &documented("cni-purge calico --sudo", "--yes"));
    site.cluster.wait_web();
    assert_eq!(
        site.admin("kubectl get pods -l app=web -o wide")
            .matches(" 10.99.")
            .count(),
        4
    );
}

//! The first error is an effect, or says too little. The cause has to come first, and its step has to work.

use crate::site::{Site, until};

/// The agents of Calico fail from their first start, so they have created no ClusterInformation.
pub fn unmatched_interface(site: &Site) {
    site.may_change("calico|flannel");
    let forms: &[&str] = if site.is_old {
        &["--iface=ens9", "--iface-regex=^bond"]
    } else {
        &["interface=ens.*", "cidr=172.31.0.0/16"]
    };
    for form in forms {
        site.admin(&match site.is_old {
            true => format!(
                r#"kubectl -n kube-flannel patch daemonset/kube-flannel-ds --type=json \
                -p '[{{op: replace, path: /spec/template/spec/containers/0/args, value: [--ip-masq, --kube-subnet-mgr, "{form}"]}}]'"#
            ),
            false => format!(
                "kubectl -n kube-system set env daemonset/calico-node -c calico-node 'IP_AUTODETECTION_METHOD={form}'
                kubectl annotate nodes --all projectcalico.org/IPv4Address-"
            ),
        });
        site.restart_pods(site.agent(), None);
        site.admin("kubectl delete clusterinformation/default || :");
        site.wait_finding("nodes cp1, w1, w2: ");
        site.wait_finding("its log: ");
        site.follow(&site.cause("", &format!("{form} matches no interface")));
        site.wait_healthy();
    }
}

/// Each node allows all that Kubernetes itself needs.
pub fn closed_by_policy(site: &Site) {
    let nodes: Vec<&str> = site.nodes.iter().map(String::as_str).collect();
    let rules: &str = "for rule in '-m conntrack --ctstate ESTABLISHED' '-i lo' '-p udp' '-p icmp' '-p tcp -m multiport --dports 22,1024:65535'; do
        iptables $verb INPUT $rule -j ACCEPT; done; iptables -P INPUT $policy";
    let of_iptables = (
        format!("verb=-A policy=DROP; {rules}"),
        "-P INPUT DROP",
        format!(
            "iptables -P INPUT ACCEPT; iptables -S INPUT | sed -n '/--dport 179/s/^-A/-D/p' | xargs -L1 iptables
            verb=-D policy=ACCEPT; {rules}"
        ),
    );
    let of_nftables = (
        "nft 'table inet wall { chain input { type filter hook input priority 5; policy drop; ct state established accept
            iif lo accept; meta l4proto != tcp accept; tcp dport { 22, 1024-65535 } accept; }; }'"
            .to_owned(),
        "inet wall input: policy drop",
        "nft delete table inet wall".to_owned(),
    );
    for (close, rule, undo) in [of_iptables, of_nftables] {
        site.on_each(&nodes, &close);
        site.restart_pods("calico-node", None);
        site.wait_finding("nodes cp1, w1, w2: a filter rule blocks TCP port 179");
        site.follow(&site.cause("", rule));
        site.wait_healthy();
        site.on_each(&nodes, &undo);
    }
}

pub fn dead_upstream(site: &Site) {
    const CAUSE: &str = "CoreDNS forwards other names to 10.77.0.53";
    let nodes: Vec<&str> = site.nodes.iter().map(String::as_str).collect();
    let restart = || {
        site.restart_pods("kube-dns", None);
        site.wait_rollout("deployment/coredns");
        site.wait_finding(CAUSE);
    };
    let resolves = || {
        until("the outside name", || {
            site.purge("doctor --probe --probe-to=outside.test:80").code == Some(0)
        })
    };
    site.edit_map(
        "kube-system coredns",
        "s|forward . /etc/resolv.conf|forward . 10.77.0.53|",
    );
    restart();
    site.follow(&site.cause("--probe", CAUSE));
    resolves();

    // No node resolves another name either.
    site.on_each(
        &nodes,
        "cp /etc/resolv.conf /opt/drill; echo nameserver 10.77.0.53 >/etc/resolv.conf",
    );
    restart();
    site.purge("doctor --probe").expect(0).says("isolated cluster");

    // The pod keeps the server from its start.
    site.on_each(&nodes, "cat /opt/drill/resolv.conf >/etc/resolv.conf");
    // CRI-O starts no process with this name.
    let for_each_pause = |line: &str| site.on_each(&nodes, &format!("for pid in $(pgrep -f ^/pause); do {line}; done"));
    for_each_pause("mount --bind /etc/hostname /proc/$pid/comm");
    site.cause("", CAUSE);
    for_each_pause("umount /proc/$pid/comm");
    site.follow(&site.cause("", CAUSE));
    resolves();
}

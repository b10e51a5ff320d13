//! Faults that `doctor` names, and a person repairs.

use testsupport::Ran;

use crate::site::{Site, until};

#[track_caller]
fn probe(site: &Site) -> Ran {
    site.incident("cni-purge doctor --probe --sudo", "").expect(1)
}

/// A rejection looks like a closed port. Another rule drops other packets all the time.
pub fn only_icmp(site: &Site) {
    site.sh(
        "w1",
        "iptables -t raw -A PREROUTING -d 127.0.0.7 -j DROP; systemd-run --unit=noise ping -q -i 0.01 127.0.0.7
        iptables -t mangle -A FORWARD ! -p icmp -j DROP",
    );
    site.broken("traffic");
    probe(site)
        .says("! -p icmp -j DROP")
        .says(if site.is_old { "UDP port 8472" } else { "TCP port 179" })
        .says_nothing_of("127.0.0.7");
    site.sh("w1", "iptables -t mangle -D FORWARD ! -p icmp -j DROP");
    // Calico moves its own rule to the top.
    let [add, delete] = match site.is_old {
        true => [
            "iptables -I FORWARD ! -p icmp -j REJECT",
            "iptables -D FORWARD ! -p icmp -j REJECT",
        ],
        false => [
            "nft 'table ip wall { chain pods { type filter hook forward priority -9; ip protocol != icmp reject; }; }'",
            "nft delete table ip wall",
        ],
    };
    site.sh("w1", add);
    probe(site)
        .says(if site.is_old {
            "-j REJECT"
        } else {
            "by ICMP, but not by TCP"
        })
        .says(" TCP ")
        .says_nothing_of("127.0.0.7");
    site.sh(
        "w1",
        &format!("{delete}; systemctl stop noise; iptables -t raw -D PREROUTING -d 127.0.0.7 -j DROP"),
    );
}

pub fn blocked_bgp(site: &Site) {
    site.sh(
        "w1",
        "iptables -I INPUT -p tcp -m multiport --ports 179 -j REJECT --reject-with tcp-reset",
    );
    site.admin("kubectl -n kube-system delete pods -l k8s-app=calico-node --field-selector=spec.nodeName=w1");
    site.sh("w1", "ip route flush proto bird");
    site.broken("traffic");
    site.follow(&site.cause("--probe", "node w1: a filter rule blocks TCP port 179"));
}

const SMALL_POOL: &str = "apiVersion: crd.projectcalico.org/v1
kind: IPPool
metadata: {name: small}
spec: {cidr: 10.89.0.0/31, blockSize: 31}";

pub fn full_pool(site: &Site) {
    let doctor = || site.incident("cni-purge doctor --sudo", "");
    if site.is_old {
        site.sh("w1", r#"cd /var/lib/cni/networks/cbr0; range=$(sed -n 's|^FLANNEL_SUBNET=\(.*\)\.1/24|\1|p' /run/flannel/subnet.env)
            for n in $(seq 2 254); do [ -e $range.$n ] || printf '%064d\r\neth0' $n >$range.$n; done; touch -d yesterday $range.*"#);
    } else {
        site.cluster.apply(SMALL_POOL);
        site.admin(r#"kubectl annotate namespace default judge 'cni.projectcalico.org/ipv4pools=["small"]'"#);
    }
    site.admin(r#"for n in 1 2 3; do kubectl run new$n -l new=yes --image=localhost/coredns:1 --overrides='{"spec": {"nodeName": "w1"}}' \
        --command -- sh -c 'trap exit TERM; sleep 1d & wait'; done"#);
    until("the full pool", || doctor().stdout.contains(" leaked"));
    site.broken("pods");
    let ran: Ran = doctor().expect(1);
    ran.says("effects:  pods get no sandbox (C34)");
    if site.is_old {
        site.paste(&(ran.says_nothing_of(" 0 leaked").hint("kubectl cni-purge") + " --yes"))
            .expect(0)
            .says("C09 fixed");
    } else {
        ran.says("2 used, 0 leaked");
        site.admin(
            "kubectl get ipamblock 10-89-0-0-31 -o json | sed '0,/\"new.\"/s//\"gone\"/' | kubectl replace -f -",
        );
        doctor().says("1 used, 1 leaked");
        site.admin("kubectl annotate namespace default judge cni.projectcalico.org/ipv4pools-");
    }
    site.admin("kubectl wait --for=condition=Ready --timeout=1m pods -l new");
    doctor().says_nothing_of("CRIT");
    site.admin(if site.is_old {
        "kubectl delete pods -l new"
    } else {
        "kubectl delete pods -l new; kubectl delete ippool/small; kubectl get blockaffinities,ipamblocks -o name | grep 10-89- | xargs -r kubectl delete"
    });
}

/// The cluster has no DNS.
pub fn dual_stack(site: &Site) {
    site.spend("");
    for (number, node) in site.nodes.iter().enumerate() {
        site.sh(node, &format!(r#"sysctl -w net.ipv6.conf.all.forwarding=1; ip addr add fd77::1{number}/64 dev eth0 nodad
            for n in 0 1 2; do [ $n = {number} ] || ip route add fd88:$n::/64 via fd77::1$n; done
            sed -i 's|}}]], "routes": \[|}}], [{{"subnet": "fd88:{number}::/64"}}]], "routes": [{{"dst": "::/0"}}, |' /etc/cni/net.d/*.conflist"#));
    }
    site.may_change("dns");
    site.admin("kubectl delete -f dns.yaml --ignore-not-found");
    site.purge("doctor --probe").expect(4).says("no Service for DNS");
    site.purge("doctor --probe --skip=C32 -o json")
        .expect(0)
        .says("fd88:2::");
    site.sh("w1", "ip6tables -I FORWARD -p udp -j DROP");
    probe(site)
        .says("IPv6: a filter rule")
        .says("ip6tables-nft")
        .says(" UDP ");
    site.sh("w1", "ip6tables -D FORWARD -p udp -j DROP");
    site.run_dns();
}

//! `doctor --probe` with planted faults.

use std::process::Command;

use serde_json::json;
use testsupport::{DEFAULT_TIMEOUT, Ran, wait_for};

use crate::installed::{Bed, with_calico};

/// Light hosts have no kube-proxy.
pub const PODS: [&str; 2] = ["--probe", "--only=C30"];
/// Defines `pod`, which runs a command in the network of a pod, its `$address`, and its `$link` on the node.
const FIND_POD: &str = r#"pod() { nsenter --net="$(ls -d /run/netns/* | head -n 1)" "$@"; }
address=$(pod ip -4 -o addr show eth0 | grep -oE '10\.244\.[0-9.]+' | head -n 1)
link=$(ip -o link | sed -n "s/^$(pod ip -o link show eth0 | sed 's/.*@if\([0-9]*\).*/\1/'): \([^@]*\).*/\1/p")"#;

/// The fault, what the probe says, and the repair. Without one, the hint has it.
const FAULTS: [(&str, &str, &str); 11] = [
    (
        "pod ip route del default",
        "has no default route",
        "pod ip route add default via 169.254.1.1",
    ),
    (
        "ip route del $address",
        "node cp2: it has no route to its pod",
        "ip route add $address dev $link",
    ),
    (
        "ip route save dev vxlan.calico >/run/routes; ip route flush dev vxlan.calico",
        "node cp2: it has no route to the pods of node cp1",
        "ip route restore </run/routes",
    ),
    ("sysctl -w net.ipv4.ip_forward=0", "node cp2: forwarding is off", ""),
    (
        "iptables-nft -I FORWARD -d 10.244.0.0/16 -j DROP",
        "iptables-nft -t filter -A FORWARD -d 10.244.0.0/16 -j DROP",
        "iptables-nft -D FORWARD 1",
    ),
    (
        "iptables-legacy -P FORWARD DROP",
        "iptables-legacy -t filter -P FORWARD DROP",
        "iptables-legacy -P FORWARD ACCEPT",
    ),
    (
        "nft 'table inet site { chain in { type filter hook input priority 0; udp dport 4789 counter drop; }; }'",
        "nftables inet site udp dport 4789 drop",
        "nft delete table inet site",
    ),
    (
        "sysctl -w net.ipv4.conf.$link.proxy_arp=0; pod ip neigh flush all",
        "node cp2: proxy_arp is off",
        "",
    ),
    (
        "ip addr add $address dev lo",
        "address conflict",
        "ip addr del $address/32 dev lo",
    ),
    (
        "ip link set $link down",
        "is down",
        "ip link set $link up; ip route add $address dev $link",
    ),
    // As a switch with a low MTU, which sends no error.
    (
        "nft 'table ip site { chain in { type filter hook prerouting priority -500; udp dport 4789 ip length > 1400 drop; }; }'",
        "not those of their full MTU",
        "nft delete table ip site",
    ),
];

pub fn wait_healthy(bed: &Bed<'_>) {
    let ran = wait_for("the routes of Calico", DEFAULT_TIMEOUT, || {
        Some(bed.doctor(&PODS)).filter(|ran| ran.code != Some(1))
    });
    assert_eq!(ran.expect(0).says("no problem found").stdout.matches(" ok").count(), 9);
}

#[test]
fn each_planted_cause_is_named() {
    with_calico(|bed| {
        wait_healthy(bed);
        let on_host = |command: &str| {
            bed.hosts
                .host(2)
                .exec(&["sh", "-ec", &format!("{FIND_POD}\n{command}")])
                .expect(0)
        };
        // It would repair most of them.
        on_host("pkill -STOP calico-felix");
        for (fault, text, repair) in FAULTS {
            on_host(fault);
            let ran = bed.doctor(&PODS).expect(1);
            assert_eq!(
                ran.says(text).stdout.matches("CRIT").count(),
                1 + usize::from(fault.contains("flush dev")),
                "{}",
                ran.text()
            );
            on_host(&if repair.is_empty() {
                ran.hint("sysctl")
            } else {
                repair.to_owned()
            });
            bed.doctor(&PODS).expect(0);
        }
        on_host("ip link set vxlan.calico down");
        let ran = bed.doctor(&PODS).expect(1);
        on_host(&ran.says("node cp2: the link vxlan.calico is down").hint("ip link set"));
        on_host("ip link show up | grep vxlan.calico");
        // It adds the routes of the link again.
        on_host("pkill -CONT calico-felix");
        wait_healthy(bed);

        on_host("pod ip route del default");
        let delete = bed.doctor(&PODS).expect(1).hint("kubectl delete");
        let mut shell = Command::new("sh");
        shell.envs(bed.cluster.env()).args(["-c", &delete]);
        Ran::to_the_end(shell, DEFAULT_TIMEOUT).expect(0);
        bed.wait_pods(6, "10.244.");
        wait_healthy(bed);

        // A policy is no fault.
        bed.cluster.create(json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "deny", "namespace": "default"}, "spec": {}}));
        bed.doctor(&[&PODS[..], &["-o", "json"]].concat())
            .expect(0)
            .says("kube-system/kubectl-upkeep-")
            .says_nothing_of("default/");
        assert!(bed.cluster.list("v1/Pod", "", "kubectl-upkeep/run").is_empty());
    });
}

//! Healthy nodes that differ from those of the drills, or whose tools fail.

use std::net::IpAddr;

use upkeep_node::health::methods::parse;

use super::{super::skipped, *};
use crate::facts::{Details, Port, Service};

fn found(cluster: &Cluster, facts: &Facts, local: &Local) -> Vec<Problem> {
    problems(cluster, facts, local)
}

fn failing(mut local: Local, command: &str) -> Local {
    local
        .unread
        .insert(command.to_owned(), "no response in 5 seconds".to_owned());
    local
}

/// As Kubespray names it.
fn with_dns(host: HostFacts) -> (Cluster, Facts) {
    let (cluster, mut facts) = flannel("vxlan", host);
    facts.services.push(Service {
        name: "kube-system/coredns".to_owned(),
        is_dns: true,
        addresses: vec![IpAddr::from([10, 233, 0, 3])],
        ports: vec![Port {
            name: "dns".to_owned(),
            protocol: "udp".to_owned(),
            number: 53,
            node_port: None,
        }],
        ..Service::default()
    });
    (cluster, facts)
}

#[test]
fn a_route_or_an_address_is_not_missing_if_ip_fails() {
    let (cluster, facts) = flannel("vxlan", HostFacts::default());
    let mut without_route: Local = local("flannel.1", "10.244.2.0");
    without_route.routes[0].destination = "fe80::/64".to_owned();
    let mut without_address: Local = local("flannel.1", "10.244.2.0");
    without_address.links[0].addresses.clear();
    for (local, command) in [
        (without_route, "ip -4 -o route show table all"),
        (without_address, "ip -o addr"),
    ] {
        assert_only(&found(&cluster, &facts, &local), Some("lacks"));
        assert_only(&found(&cluster, &facts, &failing(local, command)), None);
    }
}

#[test]
fn a_dns_cache_on_the_node_is_a_right_name_server() {
    let (cluster, facts) = with_dns(HostFacts {
        cluster_dns: Some(IpAddr::from([169, 254, 25, 10])),
        ..HostFacts::default()
    });
    let mut local: Local = local("flannel.1", "10.244.2.0");
    assert_only(&found(&cluster, &facts, &local), Some("the clusterDNS of its kubelet"));
    assert_only(&found(&cluster, &facts, &failing(local.clone(), "ip -o addr")), None);
    local.links.push(Link {
        name: "nodelocaldns".to_owned(),
        kind: "dummy".to_owned(),
        addresses: vec!["169.254.25.10/32".to_owned()],
        ..Link::default()
    });
    assert_only(&found(&cluster, &facts, &local), None);
}

#[test]
fn what_a_failed_tool_hides_is_named() {
    let (cluster, facts) = with_dns(HostFacts {
        failed: vec!["ufw status verbose".to_owned()],
        ..HostFacts::default()
    });
    let local: Local = local("flannel.1", "10.244.2.0");
    for (id, wanted) in [
        ("C41", "the clusterDNS of its kubelet"),
        ("C42", "the rules of its firewall"),
    ] {
        let gaps = with_scene(&cluster, &facts, &local, |scene| skipped(scene, |check| check == id));
        assert!(gaps.len() == 1 && gaps[0].evidence.contains(wanted), "{gaps:?}");
    }
}

#[test]
fn the_stub_of_resolved_is_no_loop_if_the_configuration_of_the_kubelet_is_unread() {
    let loops = |configuration: &str| {
        let (cluster, mut facts) = with_dns(HostFacts::default());
        facts.pods.push(Pod {
            is_ready: false,
            ..pod("n1", Component::Dns)
        });
        let flags = parse(
            "/etc/kubernetes/kubelet.env",
            "KUBELET_ARGS=\"--config=/etc/kubernetes/kubelet-config.yaml\"",
        );
        let details = Details {
            kubelet: [flags, parse("/etc/kubernetes/kubelet-config.yaml", configuration)].concat(),
            upstream: ("/etc/resolv.conf".to_owned(), vec![IpAddr::from([127, 0, 0, 53])]),
            ..Details::default()
        };
        facts.details.insert("n1".to_owned(), details);
        let all: Vec<Problem> = found(&cluster, &facts, &local("flannel.1", "10.244.2.0"));
        all.iter().any(|problem| problem.text.contains("in a loop"))
    };
    assert_eq!((loops("kind: KubeletConfiguration"), loops("")), (true, false));
}

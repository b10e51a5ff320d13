use super::*;
use crate::facts::{PolicyRule, Route};

/// From `10.244.1.0/26 via 10.0.0.2 dev eth0 proto bird`, or `blackhole 10.244.1.0/26 proto bird`. The table is `main`.
pub fn route(text: &str) -> Route {
    let (kind, text) = match text.strip_prefix("blackhole ") {
        Some(text) => ("blackhole", text),
        None => ("unicast", text),
    };
    let words: Vec<&str> = text.split(' ').collect();
    let value = |name: &str| {
        let at = words.iter().position(|word| *word == name)?;
        words.get(at + 1).map(|word| (*word).to_owned())
    };
    Route {
        kind: kind.to_owned(),
        destination: words[0].to_owned(),
        device: value("dev"),
        gateway: value("via"),
        protocol: value("proto").unwrap_or_else(|| "boot".to_owned()),
        table: value("table").unwrap_or_else(|| "main".to_owned()),
        ..Route::default()
    }
}

fn policy_rule(priority: u64, text: &str) -> PolicyRule {
    PolicyRule {
        family: Family::V4,
        priority,
        table: text.rsplit(' ').next().unwrap_or_default().to_owned(),
        text: text.to_owned(),
    }
}

fn of(links: &[Link], routes: &[&str], daemonsets: &[&str]) -> (Vec<String>, Vec<String>) {
    let local = Local {
        links: links.to_vec(),
        routes: routes.iter().map(|text| route(text)).collect(),
        ..Local::default()
    };
    sorted(&local, &cluster(daemonsets))
}

#[test]
fn a_protocol_alone_is_not_enough() {
    let routes = [
        "10.244.1.64/26 proto bird",
        "192.168.77.0/24 via 10.0.0.9 dev eth0 proto bird",
        "10.244.2.0/26 via 10.0.0.9 dev eth0 proto static",
        "default via 10.0.0.9 dev eth0 proto bird",
    ];
    let (claims, lookalikes) = of(&[], &routes, &["calico-node"]);
    assert_eq!(claims, ["calico: route 10.244.1.64/26"]);
    let wanted = "calico: 2 routes with the protocol bird, such as 192.168.77.0/24: \
                  no known range of pods contains the destination";
    assert_eq!(lookalikes, [wanted]);
    // Without Calico, another BIRD can serve the pods of another CNI.
    let (claims, lookalikes) = of(&[], &routes, &["cilium"]);
    assert!(claims.is_empty());
    let wanted = "calico: route 10.244.1.64/26: other programs can create it, and the node has nothing else of Calico";
    assert_eq!(lookalikes, [wanted]);
}

#[test]
fn routes_of_an_own_link_are_own() {
    let links = [link("cali0123456789a", "veth", &[]), link("calibre0", "bridge", &[])];
    let routes = [
        "10.9.0.5 dev cali0123456789a",
        "10.9.0.0/24 via 10.8.0.1 dev calibre0",
        // The kernel removes it with the link.
        "fe80::/64 dev cali0123456789a proto kernel",
    ];
    let (claims, _) = of(&links, &routes, &[]);
    assert_eq!(claims, ["calico: link cali0123456789a", "calico: route 10.9.0.5"]);
}

#[test]
fn a_route_to_another_node_is_exact() {
    let routes = [
        "10.244.2.0/24 via 10.0.0.2 dev eth0",
        // Not its range, another node, another protocol.
        "10.244.2.0/25 via 10.0.0.2 dev eth0",
        "10.244.2.0/24 via 10.0.0.1 dev eth0",
        "10.244.2.0/24 via 10.0.0.2 dev eth0 proto static",
    ];
    let (claims, lookalikes) = of(&[], &routes, &["kube-flannel-ds"]);
    assert_eq!(claims, ["flannel: route 10.244.2.0/24"]);
    assert!(lookalikes.is_empty());
    // Some clusters have such routes by hand.
    let (claims, lookalikes) = of(&[], &routes, &[]);
    assert!(claims.is_empty());
    assert_eq!(lookalikes.len(), 1);
}

#[test]
fn the_name_of_a_daemonset_is_not_enough() {
    let local = Local {
        routes: vec![route("10.244.2.0/24 via 10.0.0.2 dev eth0")],
        ..Local::default()
    };
    let mut cluster = cluster(&["kube-flannel-ds"]);
    assert_eq!(sorted(&local, &cluster).0, ["flannel: route 10.244.2.0/24"]);
    // That of another user.
    cluster.agents[0].is_on_host_network = false;
    assert!(sorted(&local, &cluster).0.is_empty());
}

#[test]
fn the_rule_for_local_addresses_stays() {
    let local = Local {
        policy_rules: vec![
            policy_rule(9, "from all fwmark 0x200/0xf00 lookup 2004"),
            policy_rule(100, "from all lookup local"),
            policy_rule(32766, "from all lookup main"),
        ],
        routes: vec![
            route("default dev lo proto kernel table 2004"),
            route("127.0.0.1 dev lo proto kernel table local"),
        ],
        ..Local::default()
    };
    let (claims, lookalikes) = sorted(&local, &cluster(&["cilium"]));
    let wanted = [
        "cilium: policy rule 9: from all fwmark 0x200/0xf00 lookup 2004",
        "cilium: route default",
    ];
    assert_eq!(claims, wanted);
    assert!(lookalikes.is_empty());
}

#[test]
fn a_shared_routing_table_stays() {
    let mut local = Local {
        policy_rules: vec![policy_rule(99, "not from all fwmark 0x100000/0x100000 lookup 7")],
        routes: vec![route("10.9.0.0/24 dev lo table 7")],
        ..Local::default()
    };
    let cluster = cluster(&["calico-node"]);
    assert_eq!(sorted(&local, &cluster).0.len(), 2);
    local.policy_rules.push(policy_rule(200, "from 10.9.0.0/24 lookup 7"));
    assert_eq!(sorted(&local, &cluster).0.len(), 1);
}

#[test]
fn the_rule_of_a_vpn_stays() {
    let local = Local {
        policy_rules: vec![policy_rule(500, "not from all fwmark 0x10000/0x10000 lookup 77")],
        routes: vec![route("192.0.2.0/24 dev eth0 table 77")],
        ..Local::default()
    };
    let (claims, lookalikes) = sorted(&local, &cluster(&["calico-node"]));
    assert_eq!((claims.len(), lookalikes.len()), (0, 1), "{claims:?} {lookalikes:?}");
}

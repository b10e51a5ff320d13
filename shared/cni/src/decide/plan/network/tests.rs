#![allow(clippy::unwrap_used)]

#[cfg(target_os = "linux")]
mod real;

use std::collections::BTreeMap;

use super::*;
use crate::{
    catalogue::Catalogue,
    decide::claim,
    facts::{Cluster, Local},
};

fn cilium() -> Local {
    let link = |name: &str, is_up, addresses: &[&str]| Link {
        name: name.to_owned(),
        kind: "veth".to_owned(),
        is_up,
        addresses: addresses.iter().map(|address| (*address).to_owned()).collect(),
        ..Link::default()
    };
    let host = ["10.0.1.5/32", "fd00::5/128", "fe80::1/64"];
    let on_host = |destination: &str, options: &[(&str, &str)]| {
        let device = [("dev", "cilium_host")];
        route(destination, &[&device[..], options].concat())
    };
    let metrics = ("metrics", r#"{"advmss":1400,"mtu":1450}"#);
    let source = ("prefsrc", "10.0.1.5");
    Local {
        links: vec![
            link("eth0", true, &["10.0.0.1/24", "fd01::1/64"]),
            link("cilium_host", true, &host),
            link("cilium_net", false, &[]),
        ],
        routes: vec![
            route("default", &[("gateway", "10.0.0.254"), ("dev", "eth0")]),
            route("10.0.0.0/24", &[("dev", "eth0"), ("protocol", "kernel")]),
            on_host(
                "10.0.2.0/24",
                &[("gateway", "10.0.1.5"), ("protocol", "kernel"), source, metrics],
            ),
            on_host("10.0.1.5", &[("protocol", "kernel"), ("scope", "link")]),
            on_host("10.0.3.1", &[("scope", "link")]),
            on_host("10.0.3.2", &[("protocol", "80"), ("scope", "link")]),
            on_host("10.0.1.5", &[("protocol", "kernel"), ("table", "local")]),
            route(
                "default",
                &[("type", "local"), ("dev", "lo"), ("table", "2004"), ("scope", "host")],
            ),
        ],
        policy_rules: [
            rules(
                Family::V4,
                &[
                    (9, "fwmark 0x200/0xf00 lookup 2004"),
                    (100, "lookup local"),
                    (32766, "lookup main"),
                ],
            ),
            rules(Family::V6, &[(0, "lookup local"), (32766, "lookup main")]),
        ]
        .concat(),
        ..Local::default()
    }
}

/// A route, from what `ip -j` prints.
fn route(destination: &str, options: &[(&str, &str)]) -> Route {
    let options = options
        .iter()
        .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
    let mut rest: BTreeMap<String, String> = options.collect();
    let mut take = |name: &str| rest.remove(name);
    Route {
        is_v6: destination.contains(':'),
        kind: take("type").unwrap_or_else(|| "unicast".to_owned()),
        destination: destination.to_owned(),
        device: take("dev"),
        gateway: take("gateway"),
        protocol: take("protocol").unwrap_or_else(|| "boot".to_owned()),
        table: take("table").unwrap_or_else(|| "main".to_owned()),
        rest,
    }
}

/// Policy rules, from their priority and what follows `from all`.
fn rules(family: Family, rules: &[(u64, &str)]) -> Vec<PolicyRule> {
    let rules = rules.iter().map(|(priority, text)| PolicyRule {
        family,
        priority: *priority,
        table: text.rsplit(' ').next().unwrap().to_owned(),
        text: format!("from all {text}"),
    });
    rules.collect()
}

/// Removes a CNI from a node.
fn without(cni: &str, local: &Local) -> Plan {
    let (cluster, catalogue) = (Cluster::default(), Catalogue::built_in().unwrap());
    let (mut claims, _) = claim::claims(local, &cluster, &catalogue);
    claims.retain(|claim| claim.cni == cni);
    let claims: Vec<&Claim> = claims.iter().collect();
    let context = Context::new(local, &cluster, &catalogue);
    let mut found = Plan::default();
    restore_local_rule(&context, &claims, &mut found);
    plan(&context, &claims, &mut found);
    found
}

fn family(tool: Tool) -> u8 {
    match tool {
        Tool::Ip(Family::V4) => 4,
        Tool::Ip(Family::V6) => 6,
        other => panic!("{other:?}"),
    }
}

/// The lines that tools read, with the family.
fn lines<'a>(inputs: impl IntoIterator<Item = (Tool, &'a Vec<u8>)>) -> Vec<String> {
    let mut found = Vec::new();
    for (tool, input) in inputs {
        let family = family(tool);
        let text = String::from_utf8(input.clone()).unwrap();
        found.extend(text.lines().map(|line| format!("{family} {line}")));
    }
    found
}

fn inputs(batches: &[Batch]) -> Vec<String> {
    lines(batches.iter().map(|batch| (batch.tool, &batch.input)))
}

/// In the order in which a node undoes it.
fn undo(batches: &[Batch]) -> Vec<String> {
    lines(batches.iter().rev().map(|batch| (batch.tool, &batch.undo)))
}

#[test]
fn everything_is_switched_off_and_then_removed() {
    let plan = without("cilium", &cilium());
    let wanted = [
        "4 rule add pref 0 from all lookup local",
        "4 rule del pref 100 from all lookup local",
        "4 rule del pref 9 from all fwmark 0x200/0xf00 lookup 2004",
        "4 route del unicast 10.0.2.0/24 via 10.0.1.5 dev cilium_host table main proto kernel src 10.0.1.5 mtu 1450",
        "4 route del unicast 10.0.3.2 dev cilium_host table main proto 80 scope link",
        "4 route del unicast 10.0.3.1 dev cilium_host table main proto boot scope link",
        "4 route del local default dev lo table 2004 proto boot scope host",
        "4 route del unicast 10.0.1.5 dev cilium_host table main proto kernel scope link",
        "6 addr del fd00::5/128 dev cilium_host nodad",
        "4 link set down dev cilium_host",
    ];
    assert_eq!(inputs(&plan.switch_off), wanted);
    let wanted = [
        "4 addr flush dev cilium_host",
        "4 addr flush dev cilium_net",
        "4 link del dev cilium_host",
        "4 link del dev cilium_net",
    ];
    assert_eq!(inputs(&plan.remove), wanted);
}

#[test]
fn links_come_back_before_their_routes() {
    let undo = undo(&without("cilium", &cilium()).switch_off);
    let commands = undo.iter().map(|line| line.split(" dev ").next().unwrap());
    let wanted = [
        "4 link set up",
        "6 addr add fd00::5/128",
        "4 route add unicast 10.0.3.2",
        "4 route add unicast 10.0.3.1",
        "4 route add local default",
        "4 route add unicast 10.0.1.5",
        "4 route add unicast 10.0.2.0/24 via 10.0.1.5",
        "4 rule add pref 9 from all fwmark 0x200/0xf00 lookup 2004",
        "4 rule add pref 100 from all lookup local",
    ];
    assert_eq!(commands.collect::<Vec<_>>(), wanted);
}

#[test]
fn the_rule_for_local_addresses_is_only_moved_back() {
    let mut local = cilium();
    local.routes.clear();
    let mut moves = |found: &[(u64, &str)]| {
        local.policy_rules = rules(Family::V4, found);
        let plan = without("cilium", &local);
        let mut lines = inputs(&plan.switch_off);
        lines.retain(|line| line.contains("rule"));
        lines
    };
    let (add, delete) = (
        "4 rule add pref 0 from all lookup local",
        "4 rule del pref 100 from all lookup local",
    );
    let main = (32766, "lookup main");
    assert_eq!(moves(&[(100, "lookup local"), main]), [add, delete]);
    assert_eq!(moves(&[(0, "lookup local"), (100, "lookup local"), main]), [delete]);
    assert_eq!(moves(&[main]), [add]);
    let nothing: [&str; 0] = [];
    assert_eq!(moves(&[(0, "lookup local"), main]), nothing);
    // The site can have moved it.
    assert_eq!(moves(&[(32765, "lookup local"), main]), nothing);
    // Nothing was read, for example because IPv6 is off.
    assert_eq!(moves(&[]), nothing);
}

#[test]
fn another_cni_keeps_the_rules_of_cilium() {
    let mut local = cilium();
    assert!(without("calico", &local).is_empty());
    // Cilium is removed.
    local.links.truncate(1);
    local.routes.truncate(2);
    local.policy_rules = rules(Family::V4, &[(0, "lookup local"), (32766, "lookup main")]);
    assert!(without("cilium", &local).is_empty());
}

#[test]
fn routes_have_all_that_identifies_them() {
    let text = |destination: &str, options: &[(&str, &str)]| describe(&route(destination, options));
    let hops = "nexthop via 10.0.0.2 dev eth0 weight 1 nexthop via 10.0.0.3 dev eth0 weight 1 onlink";
    assert_eq!(
        text(
            "10.1.0.0/24",
            &[("nexthops", hops), ("protocol", "bird"), ("scope", "global")]
        ),
        format!("unicast 10.1.0.0/24 table main proto bird scope global {hops}")
    );
    assert_eq!(
        text(
            "10.1.0.0/24",
            &[
                ("gateway", "fd00::2"),
                ("dev", "eth0"),
                ("flags", "onlink"),
                ("tos", "0x10")
            ]
        ),
        "unicast 10.1.0.0/24 via inet6 fd00::2 dev eth0 table main proto boot tos 0x10 onlink"
    );
    assert_eq!(
        text(
            "fd10::/64",
            &[
                ("type", "blackhole"),
                ("dev", "lo"),
                ("metric", "1024"),
                ("pref", "medium")
            ]
        ),
        "blackhole fd10::/64 dev lo table main proto boot metric 1024 pref medium"
    );
}

#[test]
fn a_line_that_ip_cannot_read_is_left_out() {
    let lines = [
        "dev a#b",
        "dev \"a",
        "dev a\\",
        "dev a\nlink del dev eth0",
        "from all iif x [detached] lookup 7",
    ];
    let lines = lines.map(str::to_owned).into_iter();
    assert_eq!(batch(Tool::Ip(Family::V4), "link del", lines.clone()), None);
    let found = batch(
        Tool::Ip(Family::V4),
        "link del",
        lines.chain(["dev calico.1_a-b".to_owned()]),
    );
    assert_eq!(found.unwrap().input, b"link del dev calico.1_a-b\n");
}

//! What the zones of firewalld allow.

use ipnet::IpNet;
use upkeep::hint::on_node;
use upkeep_node::health::methods::is_plain;

use super::{Allowed, Node, Scene, Verdict, has_other_nodes, uplink};
use crate::facts::traffic::{Need, Traffic, is_of_cluster, network};

/// The words of a line of a zone.
fn field<'a>(zone: &'a str, key: &'a str) -> impl Iterator<Item = &'a str> {
    zone.lines()
        .filter_map(move |line| line.trim().strip_prefix(key))
        .flat_map(str::split_whitespace)
}

/// The name and the text of each.
fn zones(text: &str) -> Vec<(&str, &str)> {
    let each = text.split("\n\n");
    each.filter_map(|zone| Some((zone.split_whitespace().next()?, zone)))
        .collect()
}

fn text_of_zones(node: &Node<'_>) -> String {
    node.host.firewalld.1.replace("\n\t\n", "\n")
}

/// The zone that gets the packets of other nodes. A source wins over an interface.
fn zone_of_nodes<'a>(scene: &Scene<'_>, node: &Node<'_>, zones: &[(&'a str, &'a str)]) -> Option<(&'a str, &'a str)> {
    let by_source = zones.iter().find(|(_, zone)| {
        let sources: Vec<IpNet> = field(zone, "sources:").filter_map(network).collect();
        !sources.is_empty() && has_other_nodes(&sources, scene, node)
    });
    by_source.copied().or_else(|| zone_of_uplink(node, zones))
}

fn zone_of_uplink<'a>(node: &Node<'_>, zones: &[(&'a str, &'a str)]) -> Option<(&'a str, &'a str)> {
    let uplink: &str = uplink(node)?;
    let by_interface = zones
        .iter()
        .find(|(_, zone)| field(zone, "interfaces:").any(|name| name == uplink));
    let by_default = zones.iter().find(|(name, _)| *name == node.host.firewalld.0);
    by_interface.or(by_default).copied()
}

/// The port or the protocol of a rich rule like those that the hint adds. `None`: the line has another form.
fn admitted(line: &str) -> Option<&str> {
    match line.trim().split('"').collect::<Vec<&str>>()[..] {
        [
            "rule family=",
            _,
            " source address=",
            _,
            " port port=",
            port,
            " protocol=",
            _,
            " accept",
        ] => Some(port),
        [
            "rule family=",
            _,
            " source address=",
            _,
            " protocol value=",
            protocol,
            " accept",
        ] => Some(protocol),
        _ => None,
    }
}

fn has_accepting_rule(zone: &str) -> bool {
    zone.lines()
        .any(|line| line.trim().starts_with("rule ") && line.contains(" accept") && admitted(line).is_none())
}

/// Such a rule can allow anything.
pub fn has_unread_rules(scene: &Scene<'_>, node: &Node<'_>) -> bool {
    zone_of_nodes(scene, node, &zones(&text_of_zones(node))).is_some_and(|(_, zone)| has_accepting_rule(zone))
}

pub(super) fn verdict(scene: &Scene<'_>, node: &Node<'_>, traffic: &Traffic) -> Option<Verdict> {
    let text: String = text_of_zones(node);
    let zones: Vec<(&str, &str)> = zones(&text);
    let is_open = |zone: &str| field(zone, "target:").any(|target| target == "ACCEPT");
    let (name, zone) = zone_of_nodes(scene, node, &zones)?;
    // An open zone of a source says nothing about the packets of pods.
    let allows_all: bool = zone_of_uplink(node, &zones).is_some_and(|(_, zone)| is_open(zone));
    if !is_plain(name) || allows_all || has_accepting_rule(zone) {
        return None;
    }
    let open = zones.iter().filter(|(_, zone)| is_open(zone));
    let sources: Vec<IpNet> = open
        .clone()
        .flat_map(|(_, zone)| field(zone, "sources:"))
        .filter_map(network)
        .collect();
    let has_pod_interfaces: bool = open.flat_map(|(_, zone)| field(zone, "interfaces:")).any(is_of_cluster);
    let allowed = Allowed {
        ports: ["ports:", "services:", "protocols:"]
            .into_iter()
            .flat_map(|key| field(zone, key))
            .chain(zone.lines().filter_map(admitted))
            .collect(),
        forwarded: if has_pod_interfaces {
            traffic.pod_cidrs.clone()
        } else {
            sources.clone()
        },
        sources,
    };
    let (problem, missing) = allowed.lacks(scene, node, traffic, &format!("firewalld (zone {name})"))?;
    let senders: Vec<IpNet> = super::senders(scene, node);
    let ports = missing.needs.iter().flat_map(|need| {
        let what: String = match need {
            Need::Ipip => "protocol value=4".to_owned(),
            Need::Port(protocol, port, _) => format!("port port={port} protocol={protocol}"),
        };
        let each = senders.iter();
        each.map(move |sender| format!("--zone={name} {}", upkeep_node::firewall::rich_rule(sender, &what)))
    });
    let all = ports.chain(
        missing
            .pod_cidrs
            .iter()
            .map(|cidr| format!("--zone=trusted --add-source={cidr}")),
    );
    // A reload could delete the rules of other programs.
    let lines: String = all.map(|flags| format!("firewall-cmd $p {flags}; ")).collect();
    let problem = problem.hint(on_node(node.name, format!("for p in \"\" --permanent; do {lines}done")));
    Some(Verdict { problem, missing })
}

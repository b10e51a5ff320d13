//! C42: after a symptom, the firewall that lacks what the pod network needs. No repair changes it.

use std::net::IpAddr;

use ipnet::IpNet;
use upkeep::health::methods::{has_port, is_plain, on_node};

use super::{Node, Scene};
use crate::{
    diagnosis::Problem,
    facts::{Rule, Table},
    topic::{Found, Topic},
    traffic::{BGP, Need, Traffic, internal_ip, is_of_cluster, network},
};

/// What a firewall allows.
#[derive(Default)]
struct Allowed<'a> {
    /// `8472/udp`, `8000-9000/tcp`, `179`, or the name of a service or a protocol.
    ports: Vec<&'a str>,
    /// From these, all that is for the node.
    sources: Vec<IpNet>,
    /// From these, all that the node forwards.
    forwarded: Vec<IpNet>,
}

pub fn closed(scene: &Scene<'_>, findings: &[Found]) -> Vec<Problem> {
    let has = |topics: &[Topic]| {
        findings
            .iter()
            .any(|found| topics.contains(&found.topic) && found.causes(findings).is_empty())
    };
    let has_loss: bool = has(&[
        Topic::Filter,
        Topic::Bgp,
        Topic::LostPackets,
        Topic::LostService,
        Topic::LostDns,
    ]);
    let each = scene.nodes.iter().filter_map(|node| {
        let traffic = Traffic::of(node.local, scene.cluster);
        let managed: Option<Problem> = has_loss
            .then(|| firewalld(scene, node, &traffic).or_else(|| ufw(scene, node, &traffic)))
            .flatten();
        managed.or_else(|| {
            has(&[Topic::Bgp, Topic::Agent])
                .then(|| bgp_rule(scene, node, &traffic))
                .flatten()
        })
    });
    each.collect()
}

impl Allowed<'_> {
    fn has(&self, need: &Need) -> bool {
        self.ports.iter().any(|entry| match need {
            Need::Ipip => ["4", "ipip", "ipencap", "ipv4"].contains(entry),
            Need::Port(protocol, port, user) => {
                let (ranges, own) = entry.split_once('/').unwrap_or((entry, protocol));
                entry.eq_ignore_ascii_case(user) || (own == *protocol && has_port(ranges, *port))
            }
        })
    }

    /// The problem without a hint, and what is missing.
    fn lacks(&self, scene: &Scene<'_>, node: &Node<'_>, traffic: &Traffic, name: &str) -> Option<(Problem, Traffic)> {
        let mut others = scene
            .cluster
            .nodes
            .iter()
            .filter(|other| other.name != node.name)
            .filter_map(internal_ip);
        let trusts_nodes: bool = others.all(|address| self.sources.iter().any(|source| source.contains(&address)));
        let missing = Traffic {
            needs: traffic
                .needs
                .iter()
                .filter(|need| !trusts_nodes && !self.has(need))
                .cloned()
                .collect(),
            pod_cidrs: traffic
                .pod_cidrs
                .iter()
                .filter(|cidr| !self.forwarded.iter().any(|source| source.contains(*cidr)))
                .copied()
                .collect(),
        };
        let parts: Vec<String> = missing
            .needs
            .iter()
            .map(Need::to_string)
            .chain(
                missing
                    .pod_cidrs
                    .iter()
                    .map(|cidr| format!("packets from the pods, {cidr}")),
            )
            .collect();
        (!parts.is_empty()).then(|| {
            (
                Problem::new(
                    "C42",
                    Topic::Firewall,
                    node.name,
                    format!("{name} does not allow {}", parts.join(" and ")),
                ),
                missing,
            )
        })
    }
}

/// The words of a line of a zone.
fn field<'a>(zone: &'a str, key: &'a str) -> impl Iterator<Item = &'a str> {
    zone.lines()
        .filter_map(move |line| line.trim().strip_prefix(key))
        .flat_map(str::split_whitespace)
}

fn firewalld(scene: &Scene<'_>, node: &Node<'_>, traffic: &Traffic) -> Option<Problem> {
    let (default, text) = &node.host.firewalld;
    let text: String = text.replace("\n\t\n", "\n");
    let zones: Vec<(&str, &str)> = text
        .split("\n\n")
        .filter_map(|zone| Some((zone.split_whitespace().next()?, zone)))
        .collect();
    let uplink: &str = &node.link_with(internal_ip(node.object?)?)?.name;
    let of_uplink = zones
        .iter()
        .find(|(_, zone)| field(zone, "interfaces:").any(|name| name == uplink));
    let is_open = |zone: &str| field(zone, "target:").any(|target| target == "ACCEPT");
    let (name, zone) = of_uplink
        .or(zones.iter().find(|(name, _)| name == default))
        .filter(|(name, zone)| is_plain(name) && !is_open(zone))?;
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
            .collect(),
        forwarded: if has_pod_interfaces {
            traffic.pod_cidrs.clone()
        } else {
            sources.clone()
        },
        sources,
    };
    let (problem, missing) = allowed.lacks(scene, node, traffic, &format!("firewalld (zone {name})"))?;
    let ports = missing.needs.iter().map(|need| match need {
        Need::Ipip => format!("--zone={name} --add-protocol=4"),
        Need::Port(protocol, port, _) => format!("--zone={name} --add-port={port}/{protocol}"),
    });
    let all = ports.chain(
        missing
            .pod_cidrs
            .iter()
            .map(|cidr| format!("--zone=trusted --add-source={cidr}")),
    );
    // A reload could delete the rules of other programs.
    let lines: String = all.map(|flags| format!("firewall-cmd $p {flags}; ")).collect();
    Some(problem.hint(on_node(
        node.name,
        &format!("for p in \"\" --permanent; do {lines}done"),
    )))
}

/// Flannel and Calico accept what they forward before the policy of ufw counts.
fn ufw(scene: &Scene<'_>, node: &Node<'_>, traffic: &Traffic) -> Option<Problem> {
    let status: &str = &node.host.ufw;
    (status.starts_with("Status: active") && !status.contains("allow (incoming)")).then_some(())?;
    let mut allowed = Allowed {
        forwarded: traffic.pod_cidrs.clone(),
        ..Allowed::default()
    };
    for (to, from) in status.lines().filter_map(|line| line.split_once("ALLOW IN")) {
        allowed.ports.extend(to.split_whitespace());
        allowed.sources.extend(
            from.split_whitespace()
                .filter(|_| to.trim() == "Anywhere")
                .filter_map(network),
        );
    }
    // Calico accepts IPIP from its nodes itself.
    allowed.ports.push("ipip");
    let (problem, missing) = allowed.lacks(scene, node, traffic, "ufw")?;
    let lines = missing.needs.iter().filter_map(|need| match need {
        Need::Ipip => None,
        Need::Port(protocol, port, _) => Some(format!("ufw allow {port}/{protocol}")),
    });
    Some(problem.hint(on_node(node.name, &Vec::from_iter(lines).join(" && "))))
}

/// The probe sends no BGP, so no counter shows this rule.
fn bgp_rule(scene: &Scene<'_>, node: &Node<'_>, traffic: &Traffic) -> Option<Problem> {
    let nodes: Vec<IpAddr> = scene.cluster.nodes.iter().filter_map(internal_ip).collect();
    let concerns_bgp = |rule: &&Rule| {
        let mut ports = ["--dport", "--dports", "--sport", "--sports", "--ports"]
            .into_iter()
            .filter_map(|option| rule.option(option));
        let mut ends = ["-s", "-d"]
            .into_iter()
            .filter_map(|option| network(&rule.option(option)?));
        !is_of_cluster(&rule.chain)
            && ports.any(|ports| has_port(&ports, BGP))
            && ends.all(|cidr| nodes.iter().any(|address| cidr.contains(address)))
            && !rule.args().any(|word| word == "!" || word == "udp")
    };
    let blocking = |table: &Table| {
        let first: &Rule = table
            .rules
            .iter()
            .find(concerns_bgp)
            .filter(|rule| matches!(rule.target().as_deref(), Some("DROP" | "REJECT")))?;
        Some(rule_text(table, first))
    };
    crate::traffic::speaks_bgp(node.local).then_some(())?;
    let rule: String = node.local.tables.iter().find_map(blocking)?;
    let hint: String = traffic.opening(node.name, &rule)?;
    Some(
        Problem::new(
            "C42",
            Topic::Firewall,
            node.name,
            format!("a filter rule blocks TCP port {BGP} (BGP): {rule}"),
        )
        .hint(hint),
    )
}

/// As the command that adds it.
pub(super) fn rule_text(table: &Table, rule: &Rule) -> String {
    format!(
        "{} -A {} {}",
        table.id.to_string().replace(' ', " -t "),
        rule.chain,
        String::from_utf8_lossy(&rule.spec)
    )
}

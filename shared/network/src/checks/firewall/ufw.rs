//! What `ufw status verbose` allows.

use ipnet::{IpNet, Ipv4Net};
use upkeep::hint::on_node;

use super::{Allowed, Node, Scene, Verdict, senders, uplink};
use crate::facts::traffic::{Need, Traffic, network};

/// Flannel and Calico accept what they forward before the policy of ufw counts.
pub(super) fn verdict(scene: &Scene<'_>, node: &Node<'_>, traffic: &Traffic) -> Option<Verdict> {
    let status: &str = &node.host.ufw;
    if !status.starts_with("Status: active") || status.contains("allow (incoming)") {
        return None;
    }
    let mut allowed = Allowed {
        forwarded: traffic.pod_cidrs.clone(),
        // Calico accepts its tunnels from its nodes itself.
        ports: vec!["ipip"],
        ..Allowed::default()
    };
    if !filters_beside_calico(node) {
        allowed.ports.extend(["vxlan.calico", "vxlan-v6.calico"]);
    }
    let rules = status
        .lines()
        .filter_map(|line| line.split_once("ALLOW IN").or(line.split_once("LIMIT IN")));
    for (to, from) in rules {
        let words: Vec<&str> = to.split_whitespace().collect();
        if words.iter().any(|word| is_port(word)) {
            allowed.ports.extend(words);
        } else if !is_for_other_interface(&words, node) {
            allowed.sources.extend(source(from));
        }
    }
    let (problem, missing) = allowed.lacks(scene, node, traffic, "ufw")?;
    let senders: Vec<IpNet> = senders(scene, node);
    let ports = missing.needs.iter().filter_map(|need| match need {
        Need::Ipip => None,
        Need::Port(protocol, port, _) => Some((protocol, port)),
    });
    let lines = ports.flat_map(|(protocol, port)| {
        let each = senders.iter();
        each.map(move |sender| format!("ufw allow proto {protocol} from {sender} to any port {port}"))
    });
    let problem = problem.hint(on_node(node.name, Vec::from_iter(lines).join(" && ")));
    Some(Verdict { problem, missing })
}

/// An accepted packet still passes the tables of the other back end, and those of nftables.
fn filters_beside_calico(node: &Node<'_>) -> bool {
    let complete = node.local.tables.iter().filter(|table| !table.is_incompatible);
    let mut names = complete.map(|table| Vec::from_iter(table.chains.iter().map(|chain| chain.name.as_str())));
    names.any(|chains| chains.contains(&"ufw-user-input") && !chains.contains(&"cali-INPUT"))
}

/// `8472/udp`, `80,443` or `8000:9000/tcp`.
fn is_port(word: &str) -> bool {
    let ranges: &str = word.split('/').next().unwrap_or_default();
    ranges.split([',', ':']).all(|number| number.parse::<u16>().is_ok())
}

/// `Anywhere on cni0`.
fn is_for_other_interface(words: &[&str], node: &Node<'_>) -> bool {
    let interface = words.iter().skip_while(|word| **word != "on").nth(1);
    interface
        .zip(uplink(node))
        .is_some_and(|(name, uplink)| *name != uplink)
}

/// `10.0.0.0/24`, also before a protocol; or `Anywhere`.
fn source(from: &str) -> Option<IpNet> {
    let word: &str = from.split_whitespace().next()?;
    if word.starts_with("Anywhere") && !from.contains("(v6)") {
        return Some(Ipv4Net::default().into());
    }
    network(word).or_else(|| network(word.rsplit_once('/')?.0))
}

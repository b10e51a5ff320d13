//! The rule or the policy of iptables or nftables that keeps a node from the others.

use std::net::IpAddr;

use upkeep::hint::{Hints, on_node};
use upkeep_node::firewall::{Block, Connection, End, Firewall, opening};

use super::{Node, Scene, uplink};
use crate::{
    facts::{
        Component, Table,
        traffic::{BGP, Need, internal_ip, is_of_cluster},
    },
    problem::Problem,
    topic::Topic,
};

/// With how many other nodes the connections of one are evaluated.
const PEERS: usize = 3;

/// As `iptables-save` prints it, without the rules of the cluster.
fn saved(table: &Table) -> String {
    let chains = table.chains.iter().filter(|chain| !is_of_cluster(&chain.name));
    let chains = chains.map(|chain| format!(":{} {}\n", chain.name, chain.policy.as_deref().unwrap_or("-")));
    let rules = table.rules.iter().filter(|rule| !is_of_cluster(&rule.chain));
    let rules = rules.map(|rule| format!("-A {} {}\n", rule.chain, String::from_utf8_lossy(&rule.spec)));
    format!("*{}\n{}COMMIT", table.id.name, String::from_iter(chains.chain(rules)))
}

fn firewall(scene: &Scene<'_>, node: &Node<'_>) -> Firewall {
    let mut firewall = Firewall::default();
    firewall.senders = super::senders(scene, node);
    for table in node.local.tables.iter().filter(|table| !table.is_incompatible) {
        let id: String = table.id.to_string();
        firewall.add_iptables(id.split(' ').next().unwrap_or_default(), &saved(table));
    }
    firewall.add_nftables(scene.facts.nftables.get(node.name).map_or("", String::as_str));
    firewall
}

fn address(node: &Node<'_>) -> Option<IpAddr> {
    internal_ip(node.object?)
}

pub fn blocking(scene: &Scene<'_>, node: &Node<'_>, need: &Need) -> Option<Problem> {
    let Need::Port(protocol, port, _) = *need else {
        return None;
    };
    // Calico accepts its tunnels itself.
    if protocol == "udp" && scene.pod(node.name, Component::Calico).is_some() {
        return None;
    }
    let (own, rules): (Option<IpAddr>, Firewall) = (address(node), firewall(scene, node));
    let mut others = scene
        .cluster
        .nodes
        .iter()
        .filter(|other| other.name != node.name)
        .take(PEERS);
    let blocks: Vec<Block> = others.find_map(|other| {
        let peer: Option<IpAddr> = internal_ip(other);
        let (inward, outward) = (
            Connection::new(protocol, peer, own, port),
            Connection::new(protocol, own, peer, port),
        );
        let [as_server, as_client] = [(inward, End::Server), (outward, End::Client)]
            .map(|(connection, end)| rules.blocks(&connection, end, uplink(node)));
        // Either end can open the session of BGP, so the other direction has to be closed too.
        let is_closed_there = |connection: &Connection, end: End| {
            let there = scene.nodes.iter().find(|there| there.name == other.name);
            there.is_none_or(|there| !firewall(scene, there).blocks(connection, end, uplink(there)).is_empty())
        };
        let has_other_way: bool = port == BGP
            && ((as_client.is_empty() && !is_closed_there(&outward, End::Server))
                || (as_server.is_empty() && !is_closed_there(&inward, End::Client)));
        let all: Vec<Block> = if need.is_typha() {
            as_server
        } else {
            [as_server, as_client].concat()
        };
        (!all.is_empty() && !has_other_way).then_some(all)
    })?;
    let text: String = format!("a filter rule blocks {need}: {}", blocks[0].rule);
    let hint: Hints = on_node(node.name, opening(&blocks)).prefixed("until its rules are loaded again");
    Some(Problem::new("C42", Topic::Firewall, node.name, text).hint(hint))
}

//! Turns the output of `probe.sh` into facts.

use std::{net::IpAddr, str::FromStr};

use upkeep::ssh::sections;

use super::facts::{Answer, Filters, Kind, Lack, Link, Node, Packet, Route, Sandbox, Stack, Targets};
use crate::facts::{Resolver, rules::Rules, traffic::network};

pub fn node(name: &str, output: &[u8], targets: &Targets) -> Node {
    let mut node = Node {
        name: name.to_owned(),
        ..Node::default()
    };
    for section in sections(output) {
        let text = String::from_utf8_lossy(section.content);
        match section.kind.as_str() {
            "node" => node.stack = stack(&text),
            "outside" => {
                node.outside = text
                    .split_whitespace()
                    .filter_map(|word| word.parse().ok())
                    .min_by_key(IpAddr::is_ipv6)
            }
            "failed" => node.is_outside_unread = true,
            "off" => node.off = text.lines().map(str::to_owned).collect(),
            _ => node.sandboxes.extend(sandboxes(&section.name, &text, targets)),
        }
    }
    node
}

/// Without the address of the pod, it is a new sandbox that the API server does not know yet.
fn sandboxes(process: &str, text: &str, targets: &Targets) -> Vec<Sandbox> {
    let pod = process
        .split_once(" pod")
        .and_then(|(_, uid)| targets.pods.get(&uid.replace('_', "-")));
    let each = pod.into_iter().flat_map(|pod| {
        pod.addresses.iter().map(|&address| Sandbox {
            pod: pod.clone(),
            address,
            process: process.to_owned(),
            stack: stack(text),
            resolver: Resolver::parse(if pod.uses_cluster_dns { text } else { "" }),
        })
    });
    each.filter(|one| one.stack.link_with(one.address).is_some()).collect()
}

/// The word after another one.
fn after<T: FromStr>(line: &str, key: &str) -> Option<T> {
    line.split_whitespace()
        .skip_while(|word| *word != key)
        .nth(1)?
        .parse()
        .ok()
}

pub fn stack(text: &str) -> Stack {
    let mut stack = Stack::default();
    for line in text
        .lines()
        .take_while(|line| !line.starts_with("nameserver") && !line.starts_with("search"))
    {
        if let Some(line) = line.strip_prefix("route ") {
            stack.routes.extend(route(line));
        } else if let (Some(address), Some(link)) = (
            after::<String>(line, "inet").or_else(|| after(line, "inet6")),
            stack.links.last_mut(),
        ) {
            link.addresses.extend(network(&address).map(|network| network.addr()));
        } else {
            stack.links.extend(link(line));
        }
    }
    stack
}

fn link(line: &str) -> Option<Link> {
    let (index, rest) = line.split_once(": ")?;
    let (name, rest) = rest.split_once(": <")?;
    let (name, peer) = name.split_once('@').unwrap_or((name, ""));
    Some(Link {
        index: index.parse().ok()?,
        name: name.to_owned(),
        peer: peer.strip_prefix("if").and_then(|index| index.parse().ok()),
        master: after(rest, "master"),
        is_up: rest.split([',', '>']).any(|flag| flag == "UP"),
        mtu: after(rest, "mtu")?,
        addresses: Vec::new(),
    })
}

fn route(line: &str) -> Option<Route> {
    let discards = ["blackhole ", "unreachable ", "prohibit "]
        .iter()
        .any(|kind| line.starts_with(kind));
    Some(Route {
        to: network(line.split(' ').nth(usize::from(discards))?)?,
        discards,
        gateway: after(line, "via"),
        mtu: after(line, "mtu"),
    })
}

pub fn filters(output: &[u8]) -> Filters {
    let mut filters = Filters::default();
    for section in sections(output) {
        let text = String::from_utf8_lossy(section.content);
        match section.kind.as_str() {
            "services" => filters.services.get_or_insert_default().push_str(&text),
            "failed" => drop(filters.failed.insert(section.name.clone(), Lack::Incomplete)),
            "absent" => drop(filters.failed.insert(section.name.clone(), Lack::NotInstalled)),
            "ipvs" => filters.ipvs = Some(Rules::of_ipvs(&text)),
            _ => {
                let mut place = section.name.clone();
                let mut chain: &str = "";
                for line in text.lines() {
                    let (line, handle) = line.rsplit_once(" # handle ").unwrap_or((line, ""));
                    if let Some(name) = line.strip_prefix("\tchain ") {
                        chain = name.trim_end_matches(" {");
                    } else if let Some(table) = line.strip_prefix('*') {
                        place = format!("{} -t {table}", section.name);
                    } else if let Some((rule, count)) = counted(line) {
                        if let Some(table) = place.strip_prefix("nftables ") {
                            filters.deletions.insert(
                                format!("{place} {rule}"),
                                format!("nft delete rule {table} {chain} handle {handle}"),
                            );
                        }
                        let sum = filters.drops.entry(format!("{place} {rule}")).or_default();
                        *sum = sum.saturating_add(count);
                    }
                }
            }
        }
    }
    filters
}

/// A rule without its counters, and its packets.
fn counted(line: &str) -> Option<(String, u64)> {
    let (rule, counters) = if let Some(policy) = line.strip_prefix(':') {
        policy
            .split_once(" [")
            .map(|(policy, counters)| (format!("-P {policy}"), counters))?
    } else if let Some(rule) = line.strip_prefix('[') {
        (rule.split_once("] ")?.1.to_owned(), rule)
    } else {
        let (matches, counters) = line.trim().split_once("counter packets ")?;
        (format!("{matches}{}", counters.splitn(4, ' ').nth(3)?), counters)
    };
    Some((rule, counters.split([':', ' ']).next()?.parse().ok()?))
}

/// How many packets of this kind have come to closed ports, by `/proc/net/snmp` and `snmp6` of the receiver.
pub fn arrivals(packet: &Packet<'_>, text: &str) -> Option<u64> {
    let (protocol, counter) = match packet.kind {
        Kind::Tcp => ("Tcp:", "OutRsts"),
        _ if packet.address.is_ipv6() => return after(text, "Udp6NoPorts"),
        _ => ("Udp:", "NoPorts"),
    };
    let mut lines = text
        .lines()
        .filter(|line| line.starts_with(protocol))
        .map(str::split_whitespace);
    lines
        .next()?
        .zip(lines.next()?)
        .find(|(name, _)| *name == counter)?
        .1
        .parse()
        .ok()
}

pub fn answer(packet: &Packet<'_>, code: &str, text: &str) -> Answer {
    match (code, packet.kind) {
        ("126" | "127", Kind::NodeToPod | Kind::PodToPod | Kind::FullSize | Kind::Source) => {
            Answer::Unknown("ping is not installed".to_owned())
        }
        ("126" | "127", _) => Answer::Unknown("bash is not installed".to_owned()),
        ("0", Kind::Dns | Kind::OutsideName) => dns_answer(packet, text),
        // The second half of an entry of conntrack is the reply.
        ("0", Kind::Source) => match text
            .split_whitespace()
            .filter_map(|word| word.strip_prefix("dst="))
            .nth(1)
        {
            Some(address) if address == packet.from.1.address.to_string() => Answer::Works,
            Some(address) => Answer::Wrong(address.to_owned()),
            None => Answer::Unknown("conntrack is not installed, or does not show it".to_owned()),
        },
        ("0", Kind::Tcp | Kind::Udp) if text != "open" => Answer::Sent,
        ("0", _) => Answer::Works,
        // The codes of ping and bash, and those of `timeout`.
        ("1" | "2" | "124" | "143", _) => Answer::Lost,
        ("slow", _) => Answer::Unknown("the node is too busy to send it in time".to_owned()),
        (code, _) => Answer::Unknown(format!("its program has exited with {code}")),
    }
}

/// Each of the four queries has a line, whose last number has the error code.
fn dns_answer(packet: &Packet<'_>, text: &str) -> Answer {
    let codes: Vec<u8> = text
        .lines()
        .filter_map(|line| Some(line.rsplit(' ').next()?.parse::<u8>().ok()? & 15))
        .collect();
    match codes.iter().max().filter(|_| codes.len() == 4) {
        None => Answer::Lost,
        Some(0) => Answer::Works,
        // A server can lack the reverse zone.
        Some(3) if packet.question().is_none() => Answer::Works,
        Some(2) => Answer::Wrong("SERVFAIL".to_owned()),
        Some(3) => Answer::Wrong("NXDOMAIN".to_owned()),
        Some(5) => Answer::Wrong("REFUSED".to_owned()),
        Some(code) => Answer::Wrong(format!("error {code}")),
    }
}

//! Turns the output of `probe.sh` into facts.

use std::{
    collections::BTreeSet,
    net::{IpAddr, Ipv4Addr, SocketAddr},
    str::FromStr,
};

use ipnet::IpNet;
use upkeep::ssh::sections;

use super::facts::{Answer, Filters, Kind, Link, Node, Packet, Route, Sandbox, Stack, Targets};

pub fn node(name: &str, output: &[u8], targets: &Targets) -> Node {
    let mut node = Node {
        name: name.to_owned(),
        ..Node::default()
    };
    for section in sections(output) {
        let text = String::from_utf8_lossy(section.content);
        match section.kind.as_str() {
            "node" => node.stack = stack(&text),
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

fn network(word: &str) -> Option<IpNet> {
    word.parse()
        .ok()
        .or_else(|| word.parse::<IpAddr>().ok().map(IpNet::from))
}

pub fn stack(text: &str) -> Stack {
    let mut stack = Stack::default();
    for line in text.lines() {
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
            "ipvs" => filters.ipvs = ipvs(&text),
            _ => {
                let mut place = section.name.clone();
                for line in text.lines() {
                    if let Some(table) = line.strip_prefix('*') {
                        place = format!("{} -t {table}", section.name);
                    } else if let Some((rule, count)) = counted(line) {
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

/// In `/proc/net/ip_vs`, the real servers follow their service: `TCP  0A600001:01BB rr`.
fn ipvs(text: &str) -> BTreeSet<SocketAddr> {
    let pairs = text.lines().zip(text.lines().skip(1));
    let served = pairs.filter(|(line, next)| !line.contains("->") && next.contains("->"));
    let address = |line: &str| {
        let (address, port) = line.split_whitespace().nth(1)?.rsplit_once(':')?;
        Some(SocketAddr::new(
            u32::from_str_radix(address, 16).map_or_else(
                |_| address.trim_matches(['[', ']']).parse().ok(),
                |number| Some(Ipv4Addr::from(number).into()),
            )?,
            u16::from_str_radix(port, 16).ok()?,
        ))
    };
    served.filter_map(|(line, _)| address(line)).collect()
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
        ("126" | "127", Kind::Service | Kind::Dns | Kind::Tcp | Kind::Udp) => {
            Answer::Unknown("bash is not installed".to_owned())
        }
        ("126" | "127", _) => Answer::Unknown("ping is not installed".to_owned()),
        // A server without the reverse zone answers NXDOMAIN.
        ("0", Kind::Dns) => match text.trim().parse::<u8>().map(|flags| flags & 15) {
            Ok(0 | 3) => Answer::Works,
            Ok(2) => Answer::Wrong("SERVFAIL".to_owned()),
            Ok(5) => Answer::Wrong("REFUSED".to_owned()),
            Ok(code) => Answer::Wrong(format!("error {code}")),
            Err(_) => Answer::Lost,
        },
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
        _ => Answer::Lost,
    }
}

//! Where the rules of kube-proxy send each Service, in each of its modes. Pure.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::{IpAddr, Ipv4Addr, SocketAddr},
};

use crate::{
    facts::{Rule, Table},
    traffic::network,
};

/// The address of a Service, and `tcp`, `udp` or `sctp`.
pub type Front = (SocketAddr, String);
/// The addresses of the endpoints of each.
pub type Rules = BTreeMap<Front, BTreeSet<IpAddr>>;

#[derive(Default)]
struct Chain {
    jumps: Vec<String>,
    endpoints: Vec<IpAddr>,
}

/// The chain of a Service has the endpoints, or jumps to a chain for each.
fn resolve(fronts: Vec<(Front, String)>, chains: &BTreeMap<&str, Chain>) -> Rules {
    let mut rules = Rules::new();
    for (front, name) in fronts {
        let first: Option<&Chain> = chains.get(name.as_str());
        let next = first
            .into_iter()
            .flat_map(|chain| &chain.jumps)
            .filter_map(|name| chains.get(name.as_str()));
        rules
            .entry(front)
            .or_default()
            .extend(first.into_iter().chain(next).flat_map(|chain| &chain.endpoints));
    }
    rules
}

pub fn of_iptables(nat: &Table) -> Rules {
    let front = |rule: &Rule| {
        let address = SocketAddr::new(
            network(&rule.option("-d")?)?.addr(),
            rule.option("--dport")?.parse().ok()?,
        );
        Some(((address, rule.option("-p")?.into_owned()), rule.target()?.into_owned()))
    };
    let mut chains: BTreeMap<&str, Chain> = BTreeMap::new();
    for rule in nat.rules.iter().filter(|rule| rule.chain.starts_with("KUBE-S")) {
        let chain: &mut Chain = chains.entry(&rule.chain).or_default();
        match rule.option("--to-destination") {
            Some(to) => chain.endpoints.extend(address(&to)),
            None => chain.jumps.extend(rule.target().map(String::from)),
        }
    }
    resolve(
        nat.rules
            .iter()
            .filter(|rule| rule.chain == "KUBE-SERVICES")
            .filter_map(front)
            .collect(),
        &chains,
    )
}

fn address(word: &str) -> Option<IpAddr> {
    word.parse()
        .ok()
        .or_else(|| Some(word.parse::<SocketAddr>().ok()?.ip()))
}

/// From `nft list table`.
pub fn of_nftables(text: &str) -> Rules {
    let (mut fronts, mut chains) = (Vec::new(), BTreeMap::<&str, Chain>::new());
    for block in text.split("\n\t}") {
        let words: Vec<&str> = block
            .split([' ', ',', '\n', '\t'])
            .filter(|word| !word.is_empty())
            .collect();
        if let ["chain", name, ..] = words[..] {
            let translations = block
                .lines()
                .filter_map(|line| line.split_once(" dnat "))
                .flat_map(|(_, to)| to.split(' '));
            let jumps = words
                .windows(2)
                .filter(|pair| pair[0] == "goto")
                .map(|pair| pair[1].to_owned());
            chains.insert(
                name,
                Chain {
                    jumps: jumps.collect(),
                    endpoints: translations.filter_map(address).collect(),
                },
            );
        } else if words.contains(&"service-ips") {
            fronts.extend(words.windows(8).filter_map(|element| {
                let [ip, ".", protocol, ".", port, ":", "goto", chain] = *element else {
                    return None;
                };
                Some((
                    (
                        SocketAddr::new(ip.parse().ok()?, port.parse().ok()?),
                        protocol_name(protocol).to_owned(),
                    ),
                    chain.to_owned(),
                ))
            }));
        }
    }
    resolve(fronts, &chains)
}

/// In `/proc/net/ip_vs`, the real servers follow their service. One with the weight 0 gets no new connection.
pub fn of_ipvs(text: &str) -> Rules {
    let address = |word: &str| {
        let (ip, port) = word.rsplit_once(':')?;
        let ip: IpAddr = match u32::from_str_radix(ip, 16) {
            Ok(number) => Ipv4Addr::from(number).into(),
            Err(_) => ip.trim_matches(['[', ']']).parse().ok()?,
        };
        Some(SocketAddr::new(ip, u16::from_str_radix(port, 16).ok()?))
    };
    let (mut rules, mut front) = (Rules::new(), None::<Front>);
    for line in text.lines() {
        match (&Vec::from_iter(line.split_whitespace())[..], &front) {
            (["->", server, _, weight, ..], Some(front)) if *weight != "0" => rules
                .entry(front.clone())
                .or_default()
                .extend(address(server).map(|server| server.ip())),
            ([protocol, service, ..], _) if *protocol != "->" => {
                front = address(service).map(|service| (service, protocol.to_ascii_lowercase()))
            }
            _ => {}
        }
    }
    rules
}

/// nft prints numbers on a host without `/etc/protocols`.
fn protocol_name(word: &str) -> &str {
    match word {
        "6" => "tcp",
        "17" => "udp",
        "132" => "sctp",
        name => name,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const WANTED: &str = r#"{(10.96.0.1:443, "tcp"): {10.77.0.11}}"#;

    #[test]
    fn an_ipvs_service_needs_a_real_server_with_a_weight() {
        let text: &str = "Prot LocalAddress:Port Scheduler Flags\n  -> RemoteAddress:Port Forward Weight ActiveConn InActConn\n\
            UDP  0A60000A:0035 rr \nTCP  0A600001:01BB rr \n  -> 0A4D000C:192B  Masq  0  1  0\n  -> 0A4D000B:192B  Masq  1  0  0";
        assert_eq!(format!("{:?}", of_ipvs(text)), WANTED);
    }

    #[test]
    fn nftables_has_endpoints_in_chains_or_in_a_map() {
        let map: &str =
            "table ip kube-proxy {\n\tmap service-ips {\nelements = { 10.96.0.1 . tcp . 443 : goto service-A }\n\t}";
        for rest in [
            "numgen random mod 1 vmap { 0 : goto endpoint-B }\n\t}\nchain endpoint-B {\nmeta l4proto tcp dnat to 10.77.0.11:6443",
            "ip daddr 10.96.0.1 jump masquerade\nmeta l4proto tcp dnat ip to numgen random mod 1 map { 0 : 10.77.0.11 . 6443 }",
        ] {
            let table: String = format!("{map}\nchain service-A {{\n{rest}\n\t}}");
            for text in [table.replace("tcp", "6"), table] {
                assert_eq!(format!("{:?}", of_nftables(&text)), WANTED);
            }
        }
    }
}

//! The table `kube-proxy` of nftables, from `nft list table`.

use std::{collections::BTreeMap, net::IpAddr};

use super::{Chain, Endpoints, Entry, Rules, endpoint, endpoints_behind, protocol};
use crate::facts::Family;

impl Rules {
    pub fn add_nftables(&mut self, text: &str) {
        let family: Family = if text.starts_with("table ip6 ") {
            Family::V6
        } else {
            Family::V4
        };
        let mut chains: BTreeMap<&str, Chain> = BTreeMap::new();
        let mut map: Option<&str> = None;
        for block in text.split("\n\t}") {
            match words(block)[..] {
                ["chain", name, ..] => drop(chains.insert(name, chain(block))),
                _ if block.contains("map service-ips {") => map = Some(block),
                _ => {}
            }
        }
        let Some(map) = map else {
            self.mark_unread(family);
            return;
        };
        let Some((_, elements)) = map.split_once("elements = {") else {
            return;
        };
        for element in elements.split(',') {
            match entry(element, &chains) {
                Some((address, entry)) => self.add(address, entry),
                None => self.mark_unread(family),
            }
        }
    }
}

fn words(text: &str) -> Vec<&str> {
    text.split([' ', ',', '\n', '\t'])
        .filter(|word| !word.is_empty())
        .collect()
}

fn jumps<'a>(words: &[&'a str]) -> Vec<&'a str> {
    words
        .windows(2)
        .filter(|pair| pair[0] == "goto")
        .map(|pair| pair[1])
        .collect()
}

/// `10.96.0.1 . tcp . 443 : goto service-A`.
fn entry(element: &str, chains: &BTreeMap<&str, Chain>) -> Option<(IpAddr, Entry)> {
    let words: Vec<&str> = words(element);
    let [address, ".", name, ".", port, ..] = words[..] else {
        return None;
    };
    let entry = Entry {
        protocol: protocol(name),
        port: port.parse().ok(),
        endpoints: jumps(&words)
            .first()
            .map_or_else(Endpoints::unread, |chain| endpoints_behind(chain, chains)),
    };
    Some((address.parse().ok()?, entry))
}

fn chain(block: &str) -> Chain {
    let rules: Vec<Vec<&str>> = block.trim().lines().skip(1).map(words).collect();
    let mut chain = Chain::default();
    for rule in &rules {
        chain.jumps.extend(jumps(rule).into_iter().map(str::to_owned));
        if let Some(at) = rule.iter().position(|word| *word == "dnat") {
            let addresses: Vec<IpAddr> = rule[at..].iter().copied().filter_map(endpoint).collect();
            chain.endpoints.has_unread |= addresses.is_empty();
            chain.endpoints.addresses.extend(addresses);
        }
    }
    // kube-proxy writes no such chain for a Service, so one of its rules means more than it shows.
    chain.endpoints.has_unread |= !rules.is_empty() && chain.jumps.is_empty() && chain.endpoints.are_none();
    chain
}

//! The table `nat` of iptables.

use std::collections::BTreeMap;

use super::{Chain, Endpoints, Entry, Rules, endpoint, endpoints_behind, protocol};
use crate::facts::{Table, traffic::network};

/// These targets choose no endpoint of a ClusterIP.
const ASIDE: [&str; 2] = ["KUBE-MARK-MASQ", "KUBE-NODEPORTS"];

impl Rules {
    pub fn add_iptables(&mut self, nat: &Table) {
        let chains: BTreeMap<&str, Chain> = chains(nat);
        for rule in nat.rules.iter().filter(|rule| rule.chain == "KUBE-SERVICES") {
            let endpoints: Endpoints = match rule.target() {
                Some(target) if ASIDE.contains(&&*target) => continue,
                Some(target) => endpoints_behind(&target, &chains),
                None => Endpoints::unread(),
            };
            let destination = rule.option("-d").and_then(|word| network(&word));
            let Some(address) = destination.filter(|cidr| cidr.prefix_len() == cidr.max_prefix_len()) else {
                self.mark_unread(nat.id.family);
                continue;
            };
            let entry = Entry {
                protocol: rule.option("-p").and_then(|word| protocol(&word)),
                port: rule.option("--dport").and_then(|word| word.parse().ok()),
                endpoints,
            };
            self.add(address.addr(), entry);
        }
    }
}

fn chains(nat: &Table) -> BTreeMap<&str, Chain> {
    let names = nat.chains.iter().map(|chain| chain.name.as_str());
    let mut chains: BTreeMap<&str, Chain> = names.map(|name| (name, Chain::default())).collect();
    for rule in &nat.rules {
        let chain: &mut Chain = chains.entry(&rule.chain).or_default();
        match rule.target().as_deref() {
            Some(target) if ASIDE.contains(&target) => {}
            Some("DNAT") => chain
                .endpoints
                .add(rule.option("--to-destination").and_then(|word| endpoint(&word))),
            Some(target) => chain.jumps.push(target.to_owned()),
            None => chain.endpoints.add(None),
        }
    }
    chains
}

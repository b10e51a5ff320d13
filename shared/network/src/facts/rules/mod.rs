//! Where the rules of kube-proxy send each Service, in each of its modes. Pure.
//!
//! The programs of a node can be older than those of kube-proxy, and then print its rules only in part. So each part of a
//! rule is either understood or unread, and an unread part can have any value.

mod iptables;
mod ipvs;
mod nftables;
#[cfg(test)]
mod tests;

use std::{
    collections::{BTreeMap, BTreeSet},
    net::{IpAddr, SocketAddr},
};

use serde::{Deserialize, Serialize};

use crate::facts::Family;

/// How many chains a packet passes at most, from that of its Service to that of an endpoint.
const DEPTH: usize = 3;

/// The rules of one mode.
#[derive(Debug, Default, Clone, Serialize, Deserialize)]
pub struct Rules {
    by_address: BTreeMap<IpAddr, Vec<Entry>>,
    /// These have rules whose Service address is unread.
    unread_families: BTreeSet<Family>,
}

/// A rule for the address of a Service. An `Option` is empty if that part is unread.
#[derive(Debug, Clone, Serialize, Deserialize)]
struct Entry {
    #[serde(deserialize_with = "upkeep::record::optional_word")]
    protocol: Option<upkeep::record::Word>,
    port: Option<u16>,
    endpoints: Endpoints,
}

#[derive(Debug, Default, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Endpoints {
    pub addresses: BTreeSet<IpAddr>,
    /// Whether there can be more.
    pub has_unread: bool,
}

/// What the rules show about one port of a Service.
#[derive(Debug, PartialEq, Eq)]
pub struct Targets {
    pub endpoints: Endpoints,
    /// Whether the endpoints can also be those of its other ports.
    pub is_port_unread: bool,
}

#[derive(Default)]
struct Chain {
    jumps: Vec<String>,
    endpoints: Endpoints,
}

impl Rules {
    pub fn is_empty(&self) -> bool {
        self.by_address.is_empty() && self.unread_families.is_empty()
    }

    pub fn mark_unread(&mut self, family: Family) {
        self.unread_families.insert(family);
    }

    /// `protocol` is `tcp`, `udp` or `sctp`.
    pub fn targets(&self, service: SocketAddr, protocol: &str) -> Targets {
        let is_certain = |entry: &&Entry| entry.protocol == Some(protocol) && entry.port == Some(service.port());
        let is_possible = |entry: &&Entry| {
            entry.protocol.is_none_or(|own| own == protocol) && entry.port.is_none_or(|own| own == service.port())
        };
        let all = self.by_address.get(&service.ip()).into_iter().flatten();
        let possible: Vec<&Entry> = all.filter(is_possible).collect();
        let mut endpoints = Endpoints::default();
        possible.iter().for_each(|entry| endpoints.join(&entry.endpoints));
        let family: Family = if service.is_ipv4() { Family::V4 } else { Family::V6 };
        endpoints.has_unread |= self.unread_families.contains(&family) && !possible.iter().any(is_certain);
        Targets {
            endpoints,
            is_port_unread: !possible.iter().all(is_certain),
        }
    }

    fn add(&mut self, address: IpAddr, entry: Entry) {
        self.by_address.entry(address).or_default().push(entry);
    }
}

impl Endpoints {
    fn unread() -> Self {
        Self {
            has_unread: true,
            ..Self::default()
        }
    }

    /// `None` stands for an endpoint whose address is unread.
    fn add(&mut self, address: Option<IpAddr>) {
        self.addresses.extend(address);
        self.has_unread |= address.is_none();
    }

    fn join(&mut self, other: &Self) {
        self.addresses.extend(&other.addresses);
        self.has_unread |= other.has_unread;
    }

    /// Whether the rules certainly lead nowhere.
    pub fn are_none(&self) -> bool {
        self.addresses.is_empty() && !self.has_unread
    }
}

/// The chain of a Service has the endpoints, or jumps to a chain for each.
fn endpoints_behind(first: &str, chains: &BTreeMap<&str, Chain>) -> Endpoints {
    let (mut endpoints, mut names) = (Endpoints::default(), BTreeSet::from([first]));
    for _ in 0..DEPTH {
        for name in std::mem::take(&mut names) {
            match chains.get(name) {
                Some(chain) => {
                    endpoints.join(&chain.endpoints);
                    names.extend(chain.jumps.iter().map(String::as_str));
                }
                None => endpoints.has_unread = true,
            }
        }
    }
    endpoints.has_unread |= !names.is_empty();
    endpoints
}

/// With or without a port. A program that misreads a newer format prints `0.0.0.0`.
fn endpoint(word: &str) -> Option<IpAddr> {
    let address: IpAddr = match word.parse::<SocketAddr>() {
        Ok(with_port) => with_port.ip(),
        Err(_) => word.trim_matches(['[', ']']).parse().ok()?,
    };
    Some(address).filter(|address| !address.is_unspecified())
}

/// Programs print numbers on a host without `/etc/protocols`.
fn protocol(word: &str) -> Option<&'static str> {
    match word {
        "6" | "tcp" | "TCP" => Some("tcp"),
        "17" | "udp" | "UDP" => Some("udp"),
        "132" | "sctp" | "SCTP" => Some("sctp"),
        _ => None,
    }
}

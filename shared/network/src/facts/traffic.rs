//! What the CNI of a node sends to other nodes, and the steps with which a firewall allows it. Pure.

use std::{collections::BTreeSet, fmt, net::IpAddr};

use ipnet::IpNet;
use upkeep::hint::{Hints, on_node};
use upkeep_node::health::methods::is_plain;

use crate::facts::{Cluster, ClusterNode, Link, Local, RangeSource};

pub use upkeep_node::firewall::is_of_cluster;

pub const BGP: u16 = 179;
/// The agents of Calico get all objects from it, if the cluster has it.
const TYPHA: &str = "Typha";
/// The annotations with the address of a node that Flannel and Calico use.
pub const FLANNEL_ADDRESS: &str = "flannel.alpha.coreos.com/public-ip";
pub const CALICO_ADDRESS: &str = "projectcalico.org/IPv4Address";

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Need {
    Ipip,
    /// The protocol, the port, and what uses it.
    Port(&'static str, u16, String),
}

#[derive(Debug, Default)]
pub struct Traffic {
    pub needs: BTreeSet<Need>,
    pub pod_cidrs: Vec<IpNet>,
}

/// An address or a CIDR, as a CIDR.
pub fn network(word: &str) -> Option<IpNet> {
    word.parse()
        .ok()
        .or_else(|| word.parse::<IpAddr>().ok().map(IpNet::from))
}

pub fn annotated(node: &ClusterNode, annotation: &str) -> Option<IpAddr> {
    Some(network(node.annotations.get(annotation)?)?.addr())
}

/// Of IPv4.
pub fn internal_ip(node: &ClusterNode) -> Option<IpAddr> {
    node.addresses
        .iter()
        .filter_map(|text| text.parse().ok())
        .find(IpAddr::is_ipv4)
}

pub fn cidrs(cluster: &Cluster, is_wanted: fn(&RangeSource) -> bool) -> Vec<IpNet> {
    let ranges = cluster.ranges.iter().filter(|range| is_wanted(&range.source));
    ranges.filter_map(|range| range.range.parse().ok()).collect()
}

/// Those of the CNI, else those of Kubernetes.
pub fn pod_cidrs(cluster: &Cluster) -> Vec<IpNet> {
    match cidrs(cluster, |source| {
        matches!(source, RangeSource::IpPool(_) | RangeSource::Flannel)
    }) {
        own if own.is_empty() => IpNet::aggregate(&cluster.pools.iter().filter_map(|text| text.parse().ok()).collect()),
        own => own,
    }
}

pub fn speaks_bgp(local: &Local) -> bool {
    let mut programs = local
        .listeners
        .iter()
        .filter(|listener| listener.port == BGP)
        .flat_map(|listener| &listener.process);
    programs.any(|name| ["bird", "bird6", "kube-router"].contains(&name.as_str()))
}

fn tunnel(link: &Link) -> Option<Need> {
    match link.kind.as_str() {
        "vxlan" | "geneve" => Some(Need::Port(
            "udp",
            link.settings.get("port")?.parse().ok()?,
            link.name.clone(),
        )),
        "ipip" if !link.addresses.is_empty() => Some(Need::Ipip),
        "wireguard" if is_of_cluster(link.name.trim_start_matches("wireguard.")) => {
            let port: u16 = if link.name.starts_with("cilium") {
                51_871
            } else {
                51_820
            };
            Some(Need::Port("udp", port, format!("the default of {}", link.name)))
        }
        _ => None,
    }
}

impl Traffic {
    pub fn of(local: &Local, cluster: &Cluster) -> Self {
        let tunnels = local.links.iter().filter(|link| link.is_up).filter_map(tunnel);
        let bgp: Option<Need> = speaks_bgp(local).then(|| Need::Port("tcp", BGP, "BGP".to_owned()));
        Self {
            needs: tunnels.chain(bgp).collect(),
            pod_cidrs: pod_cidrs(cluster),
        }
    }

    pub fn with_typha(mut self, port: Option<u16>) -> Self {
        self.needs
            .extend(port.map(|port| Need::Port("tcp", port, TYPHA.to_owned())));
        self
    }

    /// The step against a rule such as `iptables-nft -t filter -A INPUT -j DROP`. A rule for all packets stays, and so does a policy.
    pub fn opening(&self, node: &str, rule: &str) -> Option<Hints> {
        let words: Vec<&str> = rule.split(' ').collect();
        let [program, "-t", table, verb, chain, first, ..] = words[..] else {
            return None;
        };
        if is_of_cluster(chain) || !is_plain(&rule.replace(['"', '!'], "")) {
            return None;
        }
        if verb == "-A" && first != "-j" {
            return Some(on_node(node, rule.replacen(" -A ", " -D ", 1)).prefixed("to delete the rule"));
        }
        let cidrs = self
            .pod_cidrs
            .iter()
            .filter(|cidr| cidr.addr().is_ipv6() == program.starts_with("ip6"));
        let ports = self.needs.iter().filter(|_| chain != "FORWARD").map(|need| match need {
            Need::Ipip => "-p 4".to_owned(),
            Need::Port(protocol, port, _) => format!("-p {protocol} --dport {port}"),
        });
        let place: &str = if verb == "-P" { "-A" } else { "-I" };
        let matches = cidrs
            .flat_map(|cidr| [format!("-s {cidr}"), format!("-d {cidr}")])
            .chain(ports);
        let lines: Vec<String> = matches
            .map(|what| format!("{program} -t {table} {place} {chain} {what} -j ACCEPT"))
            .collect();
        (!lines.is_empty()).then(|| on_node(node, lines.join(" && ")).prefixed("until the next boot"))
    }
}

impl Need {
    pub fn is_typha(&self) -> bool {
        matches!(self, Self::Port(_, _, user) if user == TYPHA)
    }
}

impl fmt::Display for Need {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Ipip => out.write_str("IP protocol 4 (IPIP)"),
            Self::Port(protocol, port, user) => write!(out, "{} port {port} ({user})", protocol.to_ascii_uppercase()),
        }
    }
}

/// `IP protocol 4 (IPIP) and TCP port 179 (BGP)`.
impl fmt::Display for Traffic {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let has_tunnel: bool = self.needs.iter().any(|need| !matches!(need, Need::Port("tcp", ..)));
        let direct: Option<String> = (!has_tunnel).then(|| "packets with the addresses of pods".to_owned());
        out.write_str(&Vec::from_iter(self.needs.iter().map(Need::to_string).chain(direct)).join(" and "))
    }
}

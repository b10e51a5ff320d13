//! Which packets a probe sends. Each node sends the same few, whatever the size of the cluster. Pure.

use std::{
    collections::BTreeSet,
    net::{IpAddr, SocketAddr},
};

use super::{
    causes::Network,
    facts::{End, Kind, Node, Packet, Sandbox, Targets},
};

/// How many pods with a visible fault are tried on each node.
const SUSPECTS: usize = 3;
/// The port of `discard`, on which nothing listens.
pub const CLOSED: u16 = 9;

impl Targets {
    /// Whether a pod may talk to others: a policy would make a healthy network look broken.
    pub fn is_open(&self, sandbox: &Sandbox) -> bool {
        sandbox.pod.is_own || !self.guarded.contains(&sandbox.pod.namespace)
    }
}

/// Both neighbours in a ring, and the opposite node. Up to four nodes, these are all.
pub fn peers(at: usize, count: usize) -> BTreeSet<usize> {
    [1, count / 2, count - 1]
        .into_iter()
        .map(|step| (at + step) % count)
        .filter(|peer| *peer != at)
        .collect()
}

impl<'a> Network<'a> {
    /// The pod that stands for its node.
    fn sample(&self, node: &'a Node, is_v6: bool) -> Option<End<'a>> {
        let open = node
            .sandboxes
            .iter()
            .filter(|sandbox| self.targets.is_open(sandbox) && sandbox.address.is_ipv6() == is_v6)
            .map(|sandbox| (node, sandbox));
        open.min_by_key(|end| {
            (
                !end.1.pod.is_own,
                self.fault(*end).is_some(),
                !end.1.pod.uses_cluster_dns,
                end.1.pod.namespace != "kube-system",
            )
        })
    }

    /// That of the pod, unless a query would leave the cluster.
    pub fn name_server(&self, (node, sandbox): End<'a>) -> Option<SocketAddr> {
        let is_inside = |server: &&IpAddr| {
            let is_service: bool = self.targets.dns.iter().any(|dns| dns.ip() == **server)
                || self.targets.service_cidrs.iter().any(|cidr| cidr.contains(*server));
            is_service || (node.stack.link_with(**server).is_some() && !server.is_loopback())
        };
        sandbox
            .resolver
            .servers
            .first()
            .filter(is_inside)
            .map(|server| SocketAddr::new(*server, 53))
    }

    /// The packets of a node that go to no pod. `next` is its neighbour in the ring.
    fn to_servers(&self, from: End<'a>, next: &Node) -> Vec<Packet<'a>> {
        let Targets {
            service,
            dns,
            node_port,
            outside,
            ..
        } = self.targets;
        let is_own_family = |address: &SocketAddr| address.is_ipv6() == from.1.address.is_ipv6();
        let dns: Option<SocketAddr> = dns
            .iter()
            .copied()
            .find(is_own_family)
            .map(|usual| self.name_server(from).filter(is_own_family).unwrap_or(usual));
        let mut all: Vec<(Kind, Option<SocketAddr>)> = vec![
            (Kind::Service, service.iter().copied().find(is_own_family)),
            (Kind::Dns, dns),
        ];
        // Tenants can give a Service endpoints outside of the cluster.
        let has = |node: &Node, endpoint: &SocketAddr| node.sandboxes.iter().any(|one| one.address == endpoint.ip());
        if let Some(port) = node_port.as_ref().filter(|port| {
            port.endpoints
                .iter()
                .all(|endpoint| self.nodes.iter().any(|node| has(node, endpoint)))
        }) {
            all.push((
                Kind::NodePort,
                next.address.map(|address| SocketAddr::new(address, port.port)),
            ));
            all.extend(
                port.endpoints
                    .iter()
                    .filter(|endpoint| has(from.0, endpoint))
                    .map(|endpoint| (Kind::Endpoint, Some(*endpoint))),
            );
        }
        if let Some(server) = outside {
            let address: Option<SocketAddr> = server
                .address()
                .or(from.0.outside)
                .map(|address| SocketAddr::new(address, server.port));
            all.extend([
                (Kind::NodeToOutside, address),
                (Kind::Outside, address),
                (
                    Kind::OutsideName,
                    dns.filter(|_| server.address().is_none() && address.is_some()),
                ),
            ]);
        }
        let name: &str = outside.as_ref().map_or("", |server| &server.host);
        all.into_iter()
            .filter_map(|(kind, address)| {
                Some(Packet {
                    kind,
                    from,
                    to: None,
                    address: address.filter(is_own_family)?,
                    name,
                })
            })
            .collect()
    }

    pub fn packets(&self, kinds: &[Kind]) -> Vec<Packet<'a>> {
        [false, true].map(|is_v6| self.of_family(kinds, is_v6)).concat()
    }

    fn of_family(&self, kinds: &[Kind], is_v6: bool) -> Vec<Packet<'a>> {
        let samples: Vec<End<'a>> = self.nodes.iter().filter_map(|node| self.sample(node, is_v6)).collect();
        let between = |kind: Kind, from: End<'a>, to: End<'a>| Packet {
            kind,
            from,
            to: Some(to),
            name: "",
            address: SocketAddr::new(to.1.address, CLOSED),
        };
        let mut packets: Vec<Packet<'a>> = Vec::new();
        for (at, &from) in samples.iter().enumerate() {
            packets.push(between(Kind::NodeToPod, from, from));
            for peer in peers(at, samples.len()) {
                packets.extend(
                    [Kind::PodToPod, Kind::FullSize, Kind::Tcp, Kind::Udp, Kind::Source]
                        .map(|kind| between(kind, from, samples[peer])),
                );
            }
            packets.extend(self.to_servers(from, samples[(at + 1) % samples.len()].0));
            let others = from
                .0
                .sandboxes
                .iter()
                .filter(|other| other.process != from.1.process && other.address.is_ipv6() == is_v6)
                .map(|other| (from.0, other));
            for suspect in others.filter(|end| self.fault(*end).is_some()).take(SUSPECTS) {
                packets.push(between(Kind::NodeToPod, suspect, suspect));
                let peers = peers(at, samples.len())
                    .into_iter()
                    .filter(|_| self.targets.is_open(suspect.1));
                packets.extend(peers.map(|peer| between(Kind::PodToPod, suspect, samples[peer])));
            }
        }
        packets.retain(|packet| kinds.contains(&packet.kind));
        // Cilium itself masquerades all that enters its tunnel from another network.
        let enters_cilium = |Packet {
                                 from: (node, _),
                                 address,
                                 ..
                             }: &Packet<'a>| {
            let gateway = node
                .stack
                .route(address.ip())
                .and_then(|route| node.stack.link_with(route.gateway?));
            gateway.is_some_and(|link| link.name == "cilium_host")
        };
        packets.retain(|packet| packet.kind != Kind::Source || !enters_cilium(packet));
        packets
    }
}

impl Packet<'_> {
    /// For `send` of `probe.sh`.
    pub fn line(&self, number: usize) -> String {
        let headers: u32 = if self.address.is_ipv6() { 48 } else { 28 };
        let (address, sandbox) = (self.address.ip(), self.from.1);
        let (action, argument) = match self.kind {
            Kind::NodeToPod | Kind::PodToPod => ("ping", "56".to_owned()),
            Kind::FullSize => ("ping", (self.full_size() - headers).to_string()),
            Kind::Tcp => ("knock", self.address.port().to_string()),
            Kind::Udp => ("datagrams", self.address.port().to_string()),
            Kind::Source => ("source", sandbox.address.to_string()),
            Kind::NodePort => ("nodeport", self.address.port().to_string()),
            Kind::Service | Kind::Endpoint | Kind::NodeToOutside | Kind::Outside => {
                ("connect", self.address.port().to_string())
            }
            Kind::Dns | Kind::OutsideName => (
                "query",
                self.question()
                    .map_or_else(|| reverse_query(address), |name| query(&format!("{name}."), 1)),
            ),
        };
        let process = if self.kind.is_from_node() {
            "- -"
        } else {
            &sandbox.process
        };
        format!("{number} {process} {action} {address} {argument}\n")
    }
}

/// Asks the DNS server for its own name, which needs no cluster domain.
fn reverse_query(address: IpAddr) -> String {
    let name: String = match address {
        IpAddr::V4(address) => address
            .octets()
            .iter()
            .fold("in-addr.arpa.".to_owned(), |name, byte| format!("{byte}.{name}")),
        IpAddr::V6(address) => address.octets().iter().fold("ip6.arpa.".to_owned(), |name, byte| {
            format!("{:x}.{:x}.{name}", byte & 15, byte >> 4)
        }),
    };
    query(&name, 12)
}

/// As a format of printf. `record` is the number of its type.
fn query(name: &str, record: u8) -> String {
    let name: String = name
        .split('.')
        .map(|label| format!(r"\{:03o}{label}", label.len()))
        .collect();
    format!(r"up\1\0\0\1\0\0\0\0\0\0{name}\0\{record:o}\0\1")
}

//! Which packets a probe sends. Each node sends the same few, whatever the size of the cluster. Pure.

use std::{collections::BTreeSet, net::SocketAddrV4};

use super::{
    causes::Network,
    facts::{End, Kind, Node, Packet, Sandbox, Targets},
};

/// How many pods with a visible fault are tried on each node.
const SUSPECTS: usize = 3;
/// The port of `discard`, on which nothing listens.
const CLOSED: u16 = 9;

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
    fn sample(&self, node: &'a Node) -> Option<End<'a>> {
        let open = node
            .sandboxes
            .iter()
            .filter(|sandbox| self.targets.is_open(sandbox))
            .map(|sandbox| (node, sandbox));
        open.min_by_key(|end| {
            (
                !end.1.pod.is_own,
                self.fault(*end).is_some(),
                end.1.pod.namespace != "kube-system",
            )
        })
    }

    pub fn packets(&self, kinds: &[Kind]) -> Vec<Packet<'a>> {
        let samples: Vec<End<'a>> = self.nodes.iter().filter_map(|node| self.sample(node)).collect();
        let between = |kind: Kind, from: End<'a>, to: End<'a>| Packet {
            kind,
            from,
            to: Some(to),
            address: SocketAddrV4::new(to.1.pod.address, CLOSED),
        };
        let mut packets: Vec<Packet<'a>> = Vec::new();
        for (at, &from) in samples.iter().enumerate() {
            packets.push(between(Kind::NodeToPod, from, from));
            for peer in peers(at, samples.len()) {
                packets.extend(
                    [Kind::PodToPod, Kind::FullSize, Kind::Tcp, Kind::Source]
                        .map(|kind| between(kind, from, samples[peer])),
                );
            }
            for (kind, address) in [(Kind::Service, self.targets.service), (Kind::Dns, self.targets.dns)] {
                packets.extend(address.map(|address| Packet {
                    kind,
                    from,
                    to: None,
                    address,
                }));
            }
            let others = from
                .0
                .sandboxes
                .iter()
                .filter(|other| other.process != from.1.process)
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
                .route(*address.ip())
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
        const HEADERS: u32 = 28;
        let (address, sandbox) = (self.address.ip(), self.from.1);
        let (action, argument) = match self.kind {
            Kind::NodeToPod | Kind::PodToPod => ("ping", "56".to_owned()),
            Kind::FullSize => ("ping", (self.full_size() - HEADERS).to_string()),
            Kind::Tcp => ("knock", self.address.port().to_string()),
            Kind::Source => ("source", sandbox.pod.address.to_string()),
            Kind::Service => ("connect", self.address.port().to_string()),
            Kind::Dns => ("query", reverse_query(address.octets())),
        };
        let process = if self.kind == Kind::NodeToPod {
            "- -"
        } else {
            &sandbox.process
        };
        format!("{number} {process} {action} {address} {argument}\n")
    }
}

/// Asks the DNS server for its own name, which needs no cluster domain. As a format of printf.
fn reverse_query(address: [u8; 4]) -> String {
    let labels = address
        .iter()
        .rev()
        .map(u8::to_string)
        .chain(["in-addr", "arpa", ""].map(str::to_owned));
    let name: String = labels.map(|label| format!(r"\{:03o}{label}", label.len())).collect();
    format!(r"up\1\0\0\1\0\0\0\0\0\0{name}\0\14\0\1")
}

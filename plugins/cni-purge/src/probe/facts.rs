//! What a probe knows about pods and nodes, and its packets.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::{Ipv4Addr, SocketAddrV4},
};

use ipnet::Ipv4Net;
use serde::Serialize;

use crate::checks::PROBED;

/// What the API server knows.
#[derive(Debug, Default)]
pub struct Targets {
    /// The running pods on the pod network, by UID.
    pub pods: BTreeMap<String, Pod>,
    /// The Service `kubernetes`.
    pub service: Option<SocketAddrV4>,
    pub dns: Option<SocketAddrV4>,
    pub has_ready_dns: bool,
    /// The namespaces with network policies. An empty name stands for policies of the whole cluster.
    pub guarded: BTreeSet<String>,
}

#[derive(Debug, Clone)]
pub struct Pod {
    pub namespace: String,
    pub name: String,
    pub address: Ipv4Addr,
    /// Whether this run has created it.
    pub is_own: bool,
}

#[derive(Debug, Default)]
pub struct Node {
    pub name: String,
    pub stack: Stack,
    /// The settings of links that are 0: `eth0/forwarding`.
    pub off: BTreeSet<String>,
    pub sandboxes: Vec<Sandbox>,
    /// Only read after a packet was lost.
    pub filters: Option<Filters>,
}

#[derive(Debug)]
pub struct Sandbox {
    pub pod: Pod,
    /// How `probe.sh` finds it: the ID of a process, and a part of its cgroup.
    pub process: String,
    pub stack: Stack,
}

/// A network namespace.
#[derive(Debug, Default)]
pub struct Stack {
    pub links: Vec<Link>,
    /// Those of the main table.
    pub routes: Vec<Route>,
}

#[derive(Debug, Default)]
pub struct Link {
    pub index: u32,
    pub name: String,
    /// The index of its other end.
    pub peer: Option<u32>,
    pub master: Option<String>,
    pub is_up: bool,
    pub mtu: u32,
    pub addresses: Vec<Ipv4Addr>,
}

#[derive(Debug)]
pub struct Route {
    pub to: Ipv4Net,
    /// Such as a blackhole.
    pub discards: bool,
    pub gateway: Option<Ipv4Addr>,
    pub mtu: Option<u32>,
}

#[derive(Debug, Default)]
pub struct Filters {
    /// How many packets each rule has dropped.
    pub drops: BTreeMap<String, u64>,
    /// The rules with the addresses of the Services. Nothing if no rules could be read.
    pub services: Option<String>,
    /// The virtual services that have a real server.
    pub ipvs: BTreeSet<SocketAddrV4>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Kind {
    NodeToPod,
    PodToPod,
    FullSize,
    /// To a closed port, which answers with a reset.
    Tcp,
    /// Whether the node keeps the address of the sender.
    Source,
    Service,
    Dns,
}

/// A pod, and its node.
pub type End<'a> = (&'a Node, &'a Sandbox);

#[derive(Debug, Clone, Copy)]
pub struct Packet<'a> {
    pub kind: Kind,
    /// With [`Kind::NodeToPod`], its node sends.
    pub from: End<'a>,
    /// Nothing for a Service.
    pub to: Option<End<'a>>,
    pub address: SocketAddrV4,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Answer {
    Works,
    Lost,
    /// The error code of a DNS server, or the address that has replaced that of the sender.
    Wrong(String),
    /// Why it was not sent.
    Unknown(String),
}

impl Kind {
    pub const USUAL: [Self; 5] = [
        Self::NodeToPod,
        Self::PodToPod,
        Self::FullSize,
        Self::Service,
        Self::Dns,
    ];

    pub fn check(self) -> &'static str {
        match self {
            Self::Service => PROBED[1],
            Self::Dns => PROBED[2],
            _ => PROBED[0],
        }
    }
}

impl std::fmt::Display for Pod {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}/{}", self.namespace, self.name)
    }
}

impl Stack {
    /// The most specific one.
    pub fn route(&self, address: Ipv4Addr) -> Option<&Route> {
        self.routes
            .iter()
            .rev()
            .filter(|route| route.to.contains(&address))
            .max_by_key(|route| route.to.prefix_len())
    }

    /// Whether a route other than the default one leads to an address.
    pub fn knows(&self, address: Ipv4Addr) -> bool {
        self.route(address)
            .is_some_and(|route| !route.discards && route.to.prefix_len() > 0)
    }

    pub fn link_with(&self, address: Ipv4Addr) -> Option<&Link> {
        self.links.iter().find(|link| link.addresses.contains(&address))
    }

    pub fn link(&self, name: &str) -> Option<&Link> {
        self.links.iter().find(|link| link.name == name)
    }
}

impl Packet<'_> {
    /// The largest packet that both pods allow. Cilium limits it in the route.
    pub fn full_size(&self) -> u32 {
        let limits = [Some(self.from), self.to]
            .into_iter()
            .flatten()
            .flat_map(|(_, Sandbox { pod, stack, .. })| {
                [
                    stack.link_with(pod.address).map(|link| link.mtu),
                    stack.route(Ipv4Addr::UNSPECIFIED).and_then(|route| route.mtu),
                ]
            });
        limits.flatten().min().unwrap_or_default().clamp(576, 65_000)
    }
}

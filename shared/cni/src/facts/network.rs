//! Links, routes, policy rules and BPF programs of a node.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::Family;

/// A network link, from `ip -j -d addr`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Link {
    /// `cali0123456789a`.
    pub name: String,
    /// `info_kind`: `veth`, `vxlan`, `bridge`. Empty for a network card.
    pub kind: String,
    /// The bridge or bond to which it belongs.
    pub master: Option<String>,
    /// Whether it is up.
    pub is_up: bool,
    /// Whether its other end is in another network namespace, such as that of a pod.
    pub leads_to_pod: bool,
    /// The maximum size of a packet, in bytes.
    pub mtu: u64,
    /// Its addresses with their prefix length: `10.244.0.1/24`.
    pub addresses: Vec<String>,
    /// The settings of its kind, as text: `id` and `port` of a vxlan.
    pub settings: BTreeMap<String, String>,
}

impl Link {
    /// The key in `settings` for the file of a CNI that has one of its addresses.
    pub(crate) const ADDRESS_FILE: &str = "address_file";
}

/// A route, from `ip -j -d route show table all`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Route {
    /// `V6` if its destination is an IPv6 address.
    pub is_v6: bool,
    /// `unicast`, `blackhole`, `local`.
    pub kind: String,
    /// `10.244.1.0/24`, `default`.
    pub destination: String,
    /// The link.
    pub device: Option<String>,
    /// The next hop.
    pub gateway: Option<String>,
    /// `bird`, `80`, `kernel`, `boot`. Empty if `ip` does not show it.
    pub protocol: String,
    /// `main`, `local`, `2004`.
    pub table: String,
    /// The scope, the metric and everything else that `ip route del` needs to find exactly this route.
    pub rest: BTreeMap<String, String>,
}

/// A rule that selects a routing table, from `ip rule`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PolicyRule {
    /// The address family.
    pub family: Family,
    /// Its priority. Lower ones come first.
    pub priority: u64,
    /// The table: `local`, `2004`.
    pub table: String,
    /// Everything after the priority, as `ip rule` prints it: `from all fwmark 0x200/0xf00 lookup 2004`.
    pub text: String,
}

/// A BPF program on a link, from `tc filter` and `ip link`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BpfFilter {
    /// The link, or the folder of the cgroup.
    pub link: String,
    /// `ingress`, `egress`, `xdp` or `cgroup`.
    pub direction: String,
    /// `cil_from_netdev`.
    pub program: String,
    /// The priority and handle that `tc filter del` needs.
    pub selector: String,
}

/// A port on which the node receives packets or connections, from `ss -lntup`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Listener {
    /// `tcp` or `udp`.
    pub protocol: String,
    /// The port.
    pub port: u16,
    /// The name of the process. Nothing for the kernel, which receives the packets of tunnels itself.
    pub process: Option<String>,
}

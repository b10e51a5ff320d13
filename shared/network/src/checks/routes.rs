//! C38: the tunnels, routes and neighbours that both Flannel and Calico need.

use std::net::IpAddr;

use super::{Node, scene::has_address};
use crate::{
    facts::{HostFacts, Route},
    problem::Problem,
    topic::Topic,
};

/// How many peers with a fault are kept for a node.
pub const MOST: usize = 10;

pub fn problem(node: &Node<'_>, text: String) -> Problem {
    Problem::new("C38", Topic::Routes, node.name, text)
}

/// As `ip route` shows and reads it.
pub fn shown(route: &Route) -> String {
    let kind: Option<&str> = Some(route.kind.as_str()).filter(|kind| !["", "unicast"].contains(kind));
    let via = route.gateway.iter().flat_map(|gateway| ["via", gateway]);
    let device = route.device.iter().flat_map(|device| ["dev", device]);
    Vec::from_iter(
        kind.into_iter()
            .chain([route.destination.as_str()])
            .chain(via)
            .chain(device),
    )
    .join(" ")
}

pub fn gateway(route: &Route) -> Option<IpAddr> {
    route.gateway.as_ref()?.parse().ok()
}

pub fn tunnel_fault(node: &Node<'_>, name: &str, address: IpAddr) -> Option<String> {
    match node.link(name) {
        None => Some(format!("the interface {name} is missing")),
        Some(link) if !link.is_up => Some(format!("the interface {name} is down")),
        Some(link) => {
            (!has_address(link, address)).then(|| format!("the interface {name} lacks its address {address}"))
        }
    }
}

/// `whose` follows "to".
pub fn route_fault(route: Option<&Route>, whose: &str) -> String {
    match route {
        Some(route) => format!("it lacks the route to {whose}; packets take {}", shown(route)),
        None => format!("it lacks the route to {whose}"),
    }
}

/// VXLAN needs the MAC address of the gateway, and the node that has it. `mac` is nothing if the right one is unknown.
pub fn neighbour_fault(
    host: &HostFacts,
    gateway: IpAddr,
    mac: Option<&str>,
    (peer, address): (&str, IpAddr),
) -> Option<String> {
    let Some(known) = host
        .neighbours
        .as_ref()?
        .get(&gateway.to_string())
        .filter(|known| mac.is_none_or(|mac| mac == *known))
    else {
        return Some(format!(
            "its neighbour {gateway}, the tunnel of node {peer}, is missing or has another MAC address"
        ));
    };
    (host.fdb.as_ref()?.get(known) != Some(&address.to_string()))
        .then(|| format!("its FDB does not send {known}, the tunnel of node {peer}, to {address}"))
}

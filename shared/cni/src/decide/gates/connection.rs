//! Whether a node would lose its connections together with the links of the CNI.

use std::{cmp::Reverse, net::IpAddr};

use ipnet::IpNet;
use upkeep::ui::quoted;

use super::Refusal;
use crate::{
    decide::{
        Claim, Item,
        claim::{Context, range},
        target::Target,
    },
    facts::{Local, Route},
};

/// The kind of the links of Open vSwitch.
const SWITCH: &str = "openvswitch";

/// An address of the node is on a link that would not work any more.
pub fn address(context: &Context<'_>, node: &str, target: &Target<'_>, own: &[&Claim]) -> Option<Refusal> {
    let local = context.local;
    let nodes = context.cluster.nodes.iter().filter(|known| known.name == node);
    let internal: Vec<&String> = nodes.flat_map(|node| &node.addresses).collect();
    let is_internal = |address: &str| internal.iter().any(|known| *known == address);
    let is_needed = |address: &str| is_internal(address) || local.ssh_address.as_deref() == Some(address);

    let mut links = local
        .links
        .iter()
        .filter(|link| is_lost(local, target, own, &link.name));
    let (link, address) = links.find_map(|link| {
        let mut addresses = link.addresses.iter().filter_map(|address| address.split('/').next());
        Some((&link.name, addresses.find(|address| is_needed(address))?))
    })?;
    let hint = match is_internal(address) {
        true => "move the address to a network card first".to_owned(),
        false => {
            let option = quoted(&format!("--ssh-host={node}=ADDRESS"));
            format!("connect to another address of the node: {option}")
        }
    };
    let title = &target.entry.title;
    let reason = format!("it would be unreachable: its address {address} is on the link {link}, which {title} uses");
    Some(Refusal::new(reason, hint))
}

/// The packets to the client of this SSH connection leave the node on a link that would not work any more.
pub fn client(local: &Local, target: &Target<'_>, own: &[&Claim]) -> Option<Refusal> {
    let client = local.ssh_client.as_ref()?.parse().ok()?;
    let link = link_to(local, client).filter(|link| is_lost(local, target, own, link))?;
    let title = &target.entry.title;
    Some(Refusal::new(
        format!("this SSH connection needs the link {link}, which {title} uses"),
        "run the command on a machine outside of the pod network",
    ))
}

/// Whether the removal can interrupt a link: the CNI has created it, or it belongs to Open vSwitch, which the CNI
/// controls. OVN-Kubernetes moves the address of a node to `br-ex`, and Antrea can do the same with its own bridge.
fn is_lost(local: &Local, target: &Target<'_>, own: &[&Claim], name: &str) -> bool {
    let is_own = |claim: &&Claim| matches!(&claim.item, Item::Link(link) if link.name == name);
    let mut links = local.links.iter();
    let mut patterns = target.entries().flat_map(|entry| &entry.links);
    own.iter().any(is_own)
        || links.any(|link| link.name == name && link.kind == SWITCH) && patterns.any(|pattern| pattern.kind == SWITCH)
}

/// The link of the most specific route in the table main.
fn link_to(local: &Local, address: IpAddr) -> Option<&str> {
    let routes = local.routes.iter().filter(|route| route.table == "main");
    let routes = routes.filter_map(|route| Some((destination(route)?, route)));
    let matching = routes.filter(|(range, _)| range.contains(&address));
    let (_, route) = matching.max_by_key(|(range, route)| (range.prefix_len(), Reverse(metric(route))))?;
    route.device.as_deref()
}

fn destination(route: &Route) -> Option<IpNet> {
    range(match (route.destination.as_str(), route.is_v6) {
        ("default", false) => "0.0.0.0/0",
        ("default", true) => "::/0",
        (other, _) => other,
    })
}

/// The kernel prefers the lowest.
fn metric(route: &Route) -> u64 {
    let metric = route.rest.get("metric").and_then(|metric| metric.parse().ok());
    metric.unwrap_or_default()
}

//! The blocks of addresses that nodes have for their pods.
//!
//! After `kubectl delete -f calico.yaml`, its IPPools are gone. In some clusters, only the nodes still show which addresses
//! belong to pods. One of them can be hostile: what a node shows must not decide whose the routes of the others are.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::IpAddr,
    ops::Bound,
};

use ipnet::IpNet;

use super::{
    context::{Context, range},
    finds, links, sandboxes,
};
use crate::{
    catalogue::{Catalogue, Entry, Role},
    facts::{AddressRange, Cluster, Link, Local, Machine, RangeSource, Route},
};

/// The largest blocks of Calico are /20 and /116: they have 12 bits for addresses.
const BITS: u8 = 12;

/// The blocks of all nodes. What proves them disappears during a removal, so it needs them from before its first
/// change.
pub fn blocks(machines: &[Machine], cluster: &Cluster, catalogue: &Catalogue) -> Vec<AddressRange> {
    let read = machines
        .iter()
        .filter_map(|machine| Some((machine, machine.local.as_ref().ok()?)));
    // A hostile node can pass for another one. Then neither shows anything.
    let mut known = BTreeSet::new();
    let identities = read.clone().map(|(_, local)| identity(local));
    let copied: BTreeSet<_> = identities.filter(|identity| !known.insert(*identity)).collect();

    let machines = read.filter(|(_, local)| !copied.contains(&identity(local)));
    let ranges = machines.flat_map(|(machine, local)| {
        let blocks = of_node(&Context::new(local, cluster, catalogue)).into_iter();
        blocks.map(|block| AddressRange {
            range: block.to_string(),
            source: RangeSource::Node {
                machine_id: local.machine_id.clone(),
                ssh_address: local.ssh_address.clone(),
                address: machine.address.clone(),
            },
        })
    });
    ranges.collect()
}

/// What tells nodes apart, as in [`RangeSource::Node`].
fn identity(local: &Local) -> (&str, Option<&str>) {
    (&local.machine_id, local.ssh_address.as_deref())
}

/// The blocks of a node.
///
/// It has a blackhole route to each, so that packets to unused addresses do not leave it. That is enough if no other program
/// uses its protocol. Otherwise, the CNI also must have given an address in it to a pod or a tunnel of the node.
fn of_node(context: &Context<'_>) -> Vec<IpNet> {
    let of_pods: BTreeSet<(&str, IpAddr)> = addresses(context).into_iter().collect();
    let has_pod = |protocol: &str, block: IpNet| {
        let mut pods = of_pods.range((protocol, block.network())..=(protocol, block.broadcast()));
        pods.next().is_some()
    };
    let routes = context.local.routes.iter().filter(|route| route.kind == "blackhole");
    let blocks = routes.filter_map(|route| {
        let block = block(context, route)?;
        let is_own = match only_users(context, &route.protocol).first() {
            Some(entry) => entry.role == Role::Cni,
            None => has_pod(&route.protocol, block),
        };
        is_own.then_some(block)
    });
    let blocks: BTreeSet<IpNet> = blocks.collect();
    // Blocks do not overlap. A range with a block in it, which would be the next one here, is a route of the site.
    let is_single = |block: &&IpNet| {
        let mut later = blocks.range((Bound::Excluded(**block), Bound::Unbounded));
        later.next().is_none_or(|next| !block.contains(next))
    };
    blocks.iter().filter(is_single).copied().collect()
}

/// The CNI that has created a blackhole route to a block, if no other program uses its protocol.
pub fn owners<'a>(context: &Context<'a>, route: &Route) -> Vec<&'a Entry> {
    match route.kind == "blackhole" && block(context, route).is_some() {
        true => only_users(context, &route.protocol),
        false => Vec::new(),
    }
}

/// The entry that uses a protocol, if no other program does.
fn only_users<'a>(context: &Context<'a>, protocol: &str) -> Vec<&'a Entry> {
    context.owners(|entry| entry.own_protocols.iter().any(|own| own == protocol))
}

/// Whether the destination of a route can be a block.
pub(crate) fn is_to_block(context: &Context<'_>, route: &Route) -> bool {
    block(context, route).is_some()
}

/// The destination of a route, if it can be a block. It contains no address of a node. Calico creates no such route for a block
/// with a single address.
fn block(context: &Context<'_>, route: &Route) -> Option<IpNet> {
    if route.table != "main" {
        return None;
    }
    let block = range(&route.destination)?;
    let bits = block.max_prefix_len() - block.prefix_len();
    ((1..=BITS).contains(&bits) && !context.has_node(&block)).then_some(block)
}

/// The addresses of pods and tunnels on a node, each with the protocols that their CNI uses for routes.
fn addresses<'a>(context: &Context<'a>) -> Vec<(&'a str, IpAddr)> {
    let mut found: Vec<(&'a Entry, IpAddr)> = sandboxes::addresses(context);
    found.extend(shared_links(context));
    let pods = routes_to_pods(context.local);
    for link in &context.local.links {
        if let [owner] = links::owners(context, link).as_slice() {
            let addresses = link.addresses.iter().filter_map(|address| range(address));
            found.extend(addresses.map(|address| (*owner, address.addr())));
            let pods = pods.get(link.name.as_str()).into_iter().flatten();
            found.extend(pods.map(|address| (*owner, *address)));
        }
    }
    let of_cnis = found.into_iter().filter(|(entry, _)| entry.role == Role::Cni);
    let with_protocols = of_cnis.flat_map(|(entry, address)| {
        let protocols = entry.protocols.iter();
        protocols.map(move |protocol| (protocol.as_str(), address))
    });
    with_protocols.collect()
}

/// The addresses of links that other programs use as well, such as `tunl0`. They only count if the node has something
/// else that nobody but the CNI creates.
fn shared_links<'a>(context: &Context<'a>) -> Vec<(&'a Entry, IpAddr)> {
    let can_own = |entry: &Entry, link: &Link| {
        let mut patterns = entry.links.iter().filter(|pattern| pattern.needs_pod_address);
        patterns.any(|pattern| pattern.kind == link.kind && pattern.name.matches(&link.name))
    };
    let mut found: Vec<(&Entry, IpAddr)> = Vec::new();
    for link in &context.local.links {
        // Calico gives a tunnel no range.
        let addresses: Vec<IpAddr> = link.addresses.iter().filter_map(|address| single(address)).collect();
        let entries = context.cnis().filter(|entry| can_own(entry, link));
        if !addresses.is_empty() && links::owners(context, link).is_empty() {
            found.extend(entries.flat_map(|entry| addresses.iter().map(move |address| (entry, *address))));
        }
    }
    // Most nodes have no such link, and some have 50,000 rules.
    if !found.is_empty() {
        let exact = finds(context).exact();
        found.retain(|(entry, _)| exact.contains(entry.name.as_str()));
    }
    found
}

/// The single addresses to which a node has a route without a next hop, by link. On the link of a pod, it is that of the pod.
/// This also works if the saved result of the pod is damaged.
fn routes_to_pods(local: &Local) -> BTreeMap<&str, Vec<IpAddr>> {
    let mut found: BTreeMap<&str, Vec<IpAddr>> = BTreeMap::new();
    for route in local.routes.iter().filter(|route| route.gateway.is_none()) {
        if let (Some(device), Some(address)) = (&route.device, single(&route.destination)) {
            found.entry(device.as_str()).or_default().push(address);
        }
    }
    found
}

/// An address that is no range: `10.244.1.5` or `10.244.1.5/32`.
fn single(text: &str) -> Option<IpAddr> {
    let single = range(text).filter(|range| range.prefix_len() == range.max_prefix_len());
    single.map(|range| range.addr())
}

//! Whose routes and policy rules are on a node.
//!
//! The rule for the table `local` belongs to the kernel, also where Cilium has moved it from priority 0 to 100. Without
//! it, a node cannot reach its own addresses. So it is never a claim: a removal of Cilium restores it at 0 before
//! anything else.

use std::collections::BTreeMap;

use super::{
    blocks,
    context::{Context, any, range},
    finds::{Evidence, Finds},
    links,
};
use crate::{
    catalogue::{Entry, Role},
    decide::Item,
    facts::{Family, PolicyRule, Route, given_ranges},
};

/// The tables that always exist.
const SHARED: [&str; 3] = ["local", "main", "default"];

/// Finds the routes and policy rules of all entries. Other programs can create the same ones, so each needs something
/// else of the CNI on the node. Only the protocol of a blackhole route can be enough.
pub fn find<'a>(context: &Context<'a>, finds: &mut Finds<'a>) {
    let local = context.local;
    for rule in &local.policy_rules {
        let owners = rule_owners(context, rule);
        if owners.is_empty() && rule.table != "local" {
            for entry in context.cnis().filter(|entry| any(&entry.policy_rules, &rule.text)) {
                let (what, why) = (
                    format!("policy rule {}", rule.text),
                    "its table has routes of another program",
                );
                finds.lookalike(entry, Evidence::Common, what, why.to_owned());
            }
        }
        finds.add(owners, Evidence::Common, Item::PolicyRule(rule.clone()));
    }
    let tables = tables(context);
    let links = local.links.iter();
    let links = links.map(|link| (link.name.as_str(), links::owners(context, link)));
    let links: BTreeMap<&str, Vec<&'a Entry>> = links.collect();
    let mut outside: BTreeMap<(&str, &str), Vec<&str>> = BTreeMap::new();
    for route in &local.routes {
        let owners = blocks::owners(context, route);
        if !owners.is_empty() {
            finds.add(owners, Evidence::Exact, Item::Route(route.clone()));
            continue;
        }
        let own_table = tables.get(&(route.is_v6, route.table.as_str()));
        let own_link = route.device.as_deref().and_then(|device| links.get(device));
        let mut owners = own_table.cloned().unwrap_or_default();
        // The kernel adds these with an address, and removes them with it.
        if owners.is_empty() && (route.table == "local" || is_from_address(route)) {
            continue;
        }
        if owners.is_empty() {
            owners = own_link.cloned().unwrap_or_default();
        }
        if owners.is_empty() {
            owners = destination_owners(context, route);
        }
        if owners.is_empty() {
            let mut cnis = context.cnis();
            if let Some(entry) = cnis.find(|entry| entry.uses_protocol(&route.protocol)) {
                let routes = outside
                    .entry((entry.name.as_str(), route.protocol.as_str()))
                    .or_default();
                routes.push(&route.destination);
            }
        }
        finds.add(owners, Evidence::Common, Item::Route(route.clone()));
    }
    for ((name, protocol), destinations) in outside {
        // A router can have the routes of the whole Internet.
        let what = match destinations.as_slice() {
            [one] => format!("route {one} with the protocol {protocol}"),
            several => {
                let (count, first) = (several.len(), several[0]);
                format!("{count} routes with the protocol {protocol}, such as {first}")
            }
        };
        let why = "no known range of pods contains the destination".to_owned();
        if let Some(entry) = context.cnis().find(|entry| entry.name == name) {
            finds.lookalike(entry, Evidence::Common, what, why);
        }
    }
}

/// The entries that create a policy rule.
fn rule_owners<'a>(context: &Context<'a>, rule: &PolicyRule) -> Vec<&'a Entry> {
    match rule.table.as_str() {
        "local" => Vec::new(),
        _ => context.owners(|entry| any(&entry.policy_rules, &rule.text) && !leads_elsewhere(context, rule, entry)),
    }
}

/// Whether the table of a rule has a route that leads neither to pods nor through a link of the entry. VPNs have the same
/// rule as Calico with WireGuard.
fn leads_elsewhere(context: &Context<'_>, rule: &PolicyRule, entry: &Entry) -> bool {
    let is_own = |device: &str| {
        let link = context.local.links.iter().find(|link| link.name == device);
        let owners = link.map(|link| links::owners(context, link)).unwrap_or_default();
        device == "lo" || owners.iter().any(|owner| owner.name == entry.name)
    };
    let mut routes = context.local.routes.iter();
    entry.role != Role::Foreign
        && routes.any(|route| {
            let is_in_table = route.table == rule.table && route.is_v6 == (rule.family == Family::V6);
            is_in_table && !route.device.as_deref().is_none_or(is_own) && !context.leads_to_pods(route)
        })
}

/// The routing tables to which only rules of one entry lead, for IPv6 (true) and IPv4.
fn tables<'a>(context: &Context<'a>) -> BTreeMap<(bool, &'a str), Vec<&'a Entry>> {
    let mut tables: BTreeMap<(bool, &str), Vec<&Entry>> = BTreeMap::new();
    let rules = context.local.policy_rules.iter();
    for rule in rules.filter(|rule| !rule.table.is_empty() && !SHARED.contains(&rule.table.as_str())) {
        let owners = rule_owners(context, rule);
        let key = (rule.family == Family::V6, rule.table.as_str());
        let known = tables.entry(key).or_insert_with(|| owners.clone());
        known.retain(|entry| owners.iter().any(|owner| owner.name == entry.name));
    }
    tables
}

/// The entries that create a route to such a destination.
fn destination_owners<'a>(context: &Context<'a>, route: &Route) -> Vec<&'a Entry> {
    let is_for_pods = context.leads_to_pods(route);
    let is_to_block = blocks::is_to_block(context, route);
    let is_to_node = is_to_node(context, route);
    context.owners(|entry| {
        is_for_pods && entry.uses_protocol(&route.protocol)
            || is_to_block && entry.own_protocols.contains(&route.protocol)
            || is_to_node && entry.node_routes.as_ref() == Some(&route.protocol)
    })
}

/// Whether the destination is the range of a node, and the next hop is an address of that node.
fn is_to_node(context: &Context<'_>, route: &Route) -> bool {
    let Some(destination) = range(&route.destination) else {
        return false;
    };
    // With `--ip-blackhole-route`, Flannel drops packets to unused addresses of the node itself.
    let is_own = |address: &String| {
        context
            .local
            .links
            .iter()
            .flat_map(|link| &link.addresses)
            .any(|own| own.split('/').next() == Some(address))
    };
    let leads_to =
        |address: &String| route.gateway.as_ref() == Some(address) || route.kind == "blackhole" && is_own(address);
    let mut ranges = given_ranges(&context.cluster.nodes);
    ranges.any(|(node, text)| node.addresses.iter().any(leads_to) && range(text) == Some(destination))
}

/// busybox shows no protocol. Then the source address or the range tells.
fn is_from_address(route: &Route) -> bool {
    let looks_so = route.rest.contains_key("prefsrc") || route.destination.starts_with("fe80:");
    route.gateway.is_none() && (route.protocol == "kernel" || route.protocol.is_empty() && looks_so)
}

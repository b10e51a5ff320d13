//! Whose links are on a node.

use ipnet::IpNet;

use super::{
    context::{Context, range},
    files,
    finds::{Evidence, Finds},
    sandboxes,
    similar::is_similar,
};
use crate::{
    catalogue::{Entry, LinkPattern},
    decide::Item,
    facts::Link,
};

/// Finds the links of all entries.
pub fn find<'a>(context: &Context<'a>, finds: &mut Finds<'a>) {
    for link in &context.local.links {
        let owners = owners(context, link);
        if owners.is_empty() {
            lookalike(context, finds, link);
        }
        finds.add(owners, Evidence::Exact, Item::Link(link.clone()));
    }
}

/// The entries that create such a link.
pub fn owners<'a>(context: &Context<'a>, link: &Link) -> Vec<&'a Entry> {
    context.owners(|entry| {
        let mut patterns = entry.links.iter().filter(|pattern| pattern.name.matches(&link.name));
        patterns.any(|pattern| difference(context, entry, pattern, link).is_none())
    })
}

/// Why a link is none of an entry, although it has the right name.
fn difference(context: &Context<'_>, entry: &Entry, pattern: &LinkPattern, link: &Link) -> Option<String> {
    if pattern.kind != link.kind {
        return Some(match link.kind.as_str() {
            "" => "it is a network card".to_owned(),
            kind => format!("its kind is {kind}, not {}", pattern.kind),
        });
    }
    if pattern.master.is_some() && !has_master(context, entry, pattern, link) {
        return Some("it belongs to another bridge".to_owned());
    }
    let mut settings = pattern.settings.iter();
    if let Some((name, value)) = settings.find(|(name, value)| link.settings.get(*name) != Some(*value)) {
        return Some(format!("its {name} is not {value}"));
    }
    if !pattern.needs_pod_address {
        return None;
    }
    let mut addresses = link.addresses.iter().filter_map(|address| address.split('/').next());
    if !addresses.any(|address| context.is_for_pods(address)) && !has_former_address(context, entry, link) {
        return Some("none of its addresses is in a known range of pods".to_owned());
    }
    // A cluster can work with the plugin `bridge` alone.
    let mut configs = context.local.configs.iter();
    let user = configs.find(|config| {
        let mut plugins = config.plugins.iter();
        context.local.runtime.loaded.contains(&config.network)
            && plugins.any(|plugin| plugin.bridge.as_ref() == Some(&link.name))
            && !files::config_owners(context, config)
                .iter()
                .any(|owner| owner.name == entry.name)
    });
    if let Some(config) = user {
        return Some(format!("the CNI configuration {} uses it", config.path));
    }
    // Only containerd tells what it has loaded.
    let ranges: Vec<IpNet> = link.addresses.iter().filter_map(|address| range(address)).collect();
    sandboxes::are_for_others(context, entry, &ranges).then(|| "pods of another CNI use it".to_owned())
}

/// A new cluster can have another pod CIDR. Then only a file or the tunnel of the CNI shows which subnet the node had.
fn has_former_address(context: &Context<'_>, entry: &Entry, link: &Link) -> bool {
    let is_tunnel = |other: &&Link| {
        let mut patterns = entry
            .links
            .iter()
            .filter(|pattern| !pattern.needs_pod_address && pattern.master.is_none());
        patterns.any(|pattern| pattern.kind == other.kind && pattern.name.matches(&other.name))
    };
    let subnets: Vec<IpNet> = link.addresses.iter().filter_map(|address| range(address)).collect();
    let tunnels = context.local.links.iter().filter(is_tunnel);
    let mut of_tunnels = tunnels
        .flat_map(|tunnel| &tunnel.addresses)
        .filter_map(|address| range(address));
    link.settings
        .get(Link::ADDRESS_FILE)
        .is_some_and(|file| entry.needs.contains(file))
        || of_tunnels.any(|address| subnets.iter().any(|subnet| subnet.network() == address.addr()))
}

/// Whether a link belongs to the bridge that the pattern names, and that bridge to the same entry, if it lists it.
fn has_master(context: &Context<'_>, entry: &Entry, pattern: &LinkPattern, link: &Link) -> bool {
    let mut links = context.local.links.iter();
    let master = links.find(|master| link.master.as_ref() == Some(&master.name));
    master.is_some_and(|master| {
        let mut listed = entry.links.iter().filter(|other| other.name.matches(&master.name));
        // The pattern of a bridge has no master itself, so this ends.
        let is_own =
            |other: &LinkPattern| other.master.is_none() && difference(context, entry, other, master).is_none();
        pattern.master.as_ref() == Some(&master.name) && (listed.clone().next().is_none() || listed.any(is_own))
    })
}

/// Adds a link that only looks like one of a CNI.
fn lookalike(context: &Context<'_>, finds: &mut Finds<'_>, link: &Link) {
    for entry in context.cnis() {
        // Many programs use the names of links with a master.
        let mut patterns = entry.links.iter().filter(|pattern| pattern.master.is_none());
        let named = patterns.clone().find(|pattern| pattern.name.matches(&link.name));
        // The kernel creates such links with its modules.
        let is_unused = !link.is_up && link.addresses.is_empty();
        let why = match named {
            Some(pattern) if pattern.needs_pod_address && is_unused => None,
            Some(pattern) => difference(context, entry, pattern, link),
            None => {
                let is_similar = patterns.any(|pattern| is_similar(&pattern.name, &link.name));
                is_similar.then(|| unusual(entry, link))
            }
        };
        if let Some(why) = why {
            finds.lookalike(entry, Evidence::Exact, format!("link {}", link.name), why);
            return;
        }
    }
}

/// Why a link with a similar name is none of an entry.
fn unusual(entry: &Entry, link: &Link) -> String {
    let has_kind = entry.links.iter().any(|pattern| pattern.kind == link.kind);
    match link.kind.as_str() {
        "" => "it is a network card".to_owned(),
        kind if !has_kind => format!("{} creates no links of the kind {kind}", entry.title),
        _ => format!("{} does not use such names", entry.title),
    }
}

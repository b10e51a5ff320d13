//! Which CNI has connected which sandboxes.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::IpAddr,
};

use ipnet::IpNet;

use super::context::Context;
use crate::{
    catalogue::{Entry, Role},
    facts::{CachedResult, Local},
};

/// Programs that only run with a container runtime: the kubelet, and those that watch containers.
const CLIENTS: [&str; 3] = ["kubelet", "containerd-shim", "conmon"];

/// The IDs of the sandboxes that each CNI has connected, by the name of its entry. Nothing if the sandboxes of the
/// container runtime are unknown.
///
/// Some releases of containerd never delete the results of a removed sandbox, so only those of existing sandboxes
/// count.
pub fn sandboxes<'a>(context: &Context<'a>) -> Option<BTreeMap<&'a str, BTreeSet<&'a str>>> {
    let existing = existing(context)?;
    let mut connected: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    let results = context.local.cache.iter();
    for result in results.filter(|result| existing.contains(result.sandbox.as_str())) {
        if let Some(cni) = cni(context, result) {
            connected.entry(cni).or_default().insert(&result.sandbox);
        }
    }
    Some(connected)
}

/// The saved results of sandboxes that do not exist any more, each with the name of its entry. Empty if the sandboxes of
/// the container runtime are unknown.
pub fn old_results<'a>(context: &Context<'a>) -> Vec<(&'a str, &'a CachedResult)> {
    let Some(existing) = existing(context) else {
        return Vec::new();
    };
    // The name of a link can contain a `-`. Then `sandbox` is wrong, but the path still has the ID.
    let is_old =
        |result: &&CachedResult| !result.sandbox.is_empty() && !existing.iter().any(|id| result.path.contains(*id));
    let results = context.local.cache.iter().filter(is_old);
    results
        .filter_map(|result| Some((cni(context, result)?, result)))
        .collect()
}

/// The addresses of existing sandboxes, each with the CNI that has given it. Old results do not count: the site can use
/// their addresses for something else now.
pub fn addresses<'a>(context: &Context<'a>) -> Vec<(&'a Entry, IpAddr)> {
    let existing = existing(context).unwrap_or_default();
    let results = context.local.cache.iter();
    let results = results.filter(|result| existing.contains(result.sandbox.as_str()));
    let found = results.filter_map(|result| Some((writer(context, result)?, &result.addresses)));
    let found = found.flat_map(|(entry, addresses)| addresses.iter().map(move |address| (entry, *address)));
    found.collect()
}

/// Whether a sandbox that this CNI has not connected has an address in one of these ranges.
pub(crate) fn are_for_others(context: &Context<'_>, entry: &Entry, ranges: &[IpNet]) -> bool {
    let existing = existing(context).unwrap_or_default();
    let results = context.local.cache.iter();
    let results = results.filter(|result| existing.contains(result.sandbox.as_str()));
    let is_own = |result: &&CachedResult| writer(context, result).is_some_and(|writer| writer.name == entry.name);
    let (own, others): (Vec<&CachedResult>, Vec<&CachedResult>) = results.partition(is_own);
    // Multus saves the addresses of other CNIs again.
    let own: BTreeSet<&str> = own.into_iter().map(|result| result.sandbox.as_str()).collect();
    let others = others
        .into_iter()
        .filter(|result| !own.contains(result.sandbox.as_str()));
    let mut addresses = others.flat_map(|result| &result.addresses);
    addresses.any(|address| ranges.iter().any(|range| range.contains(address)))
}

/// Whether the runtime shows that a sandbox does not run.
pub(crate) fn has_stopped(context: &Context<'_>, id: &str) -> bool {
    let mut sandboxes = context.local.runtime.sandboxes.iter();
    existing(context).is_some() && !sandboxes.any(|sandbox| sandbox.is_ready && sandbox.id == id)
}

/// The IDs of all sandboxes. Nothing if they are unknown.
fn existing<'a>(context: &Context<'a>) -> Option<BTreeSet<&'a str>> {
    let local = context.local;
    let mut unread = local.unread.keys();
    let is_unread = unread.any(|what| what.starts_with("crictl pods") || what == "everything");
    let is_known = !local.runtime.version.is_empty() || has_no_runtime(local);
    let sandboxes = local.runtime.sandboxes.iter();
    (is_known && !is_unread).then(|| sandboxes.map(|sandbox| sandbox.id.as_str()).collect())
}

/// Whether the node has no container runtime, and so no sandboxes. A runtime that was stopped can have some.
fn has_no_runtime(local: &Local) -> bool {
    let mut processes = local.processes.iter();
    let has_client = processes.any(|process| CLIENTS.contains(&process.name.as_str()));
    local.is_root && local.runtime.socket.is_empty() && !has_client
}

/// The name under which the CNI is listed that has written a result.
fn cni<'a>(context: &Context<'a>, result: &CachedResult) -> Option<&'a str> {
    Some(&context.listed(writer(context, result)?).name)
}

/// The CNI that has written a result. The name of the network only decides if the plugins cannot: old releases of libcni
/// do not save them, and kube-router has none of its own. Others use the name of Calico with the plugin `ptp`.
fn writer<'a>(context: &Context<'a>, result: &CachedResult) -> Option<&'a Entry> {
    let callers = context.owners(|entry| result.plugins.iter().any(|plugin| entry.plugins.contains(plugin)));
    // The stand-in has the name of the network that it replaces.
    let is_unknown = result.plugins.first().is_none_or(|plugin| plugin == "loopback");
    let is_open = |entry: &Entry| is_unknown || entry.plugins.is_empty();
    let owners = match callers.is_empty() {
        true => context.owners(|entry| is_open(entry) && context.uses_network(entry, &result.network)),
        false => callers,
    };
    owners.into_iter().find(|entry| entry.role == Role::Cni)
}

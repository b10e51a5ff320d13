//! Removes the sandboxes that a deleted CNI has connected.
//!
//! Before a container runtime removes a sandbox, it calls the plugins of the first CNI configuration. The plugin of a
//! deleted CNI fails each time, because it needs API objects or an agent. So a stand-in comes first for a moment: a
//! configuration for the same network in which the plugin `loopback` replaces it. New pods cannot start with it.

pub(crate) mod multus;
mod stand_in;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use upkeep::machine::{DOCKERSHIM, runtime_of};

pub use self::stand_in::has_plugin;
use super::{Batch, Plan, Tool, files::paths};
use crate::{
    decide::{
        Claim, Item,
        claim::{self, Context},
        target::Target,
    },
    facts::{CachedResult, Config, HostPort, Local, Sandbox},
};

/// containerd connects every sandbox to this network, too.
const LOOPBACK: &str = "cni-loopback";
/// The network of the stand-in for sandboxes that their own plugin has already disconnected.
const STOPPED: &str = "stopped-pods";

/// The chain of the portmap plugin. The comments of its rules name their sandbox.
const HOST_PORTS: &str = "CNI-HOSTPORT-DNAT";

/// A sandbox that the CNI has connected.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Attached<'a> {
    /// The sandbox.
    pub sandbox: &'a Sandbox,
    /// The network to which it was added.
    pub network: &'a str,
    /// Whether it can only be removed with the stand-in.
    pub needs_stand_in: bool,
}

/// The sandboxes that a CNI has connected. `claims` are its own. Nothing if the sandboxes of the runtime are unknown.
///
/// A sandbox without a saved result is one of them only if it runs, and no other CNI can have connected it (see
/// [`unclear`]). If it does not run, its pod can have ended: then the plugin has already disconnected it, and the logs of
/// the pod would be lost.
pub fn attached<'a>(context: &Context<'a>, target: &Target<'_>, claims: &[&Claim]) -> Option<Vec<Attached<'a>>> {
    let local = context.local;
    let connected = claim::sandboxes(context)?;
    let by_target = connected.iter().filter(|(cni, _)| target.has(cni));
    let by_target: BTreeSet<&str> = by_target.flat_map(|(_, ids)| ids.iter().copied()).collect();

    let own = configs(claims);
    let is_own = |config: &Config| own.contains(&config.path.as_str());
    let stand_in = stand_in::path(local);
    let configs: Vec<&Config> = local.configs.iter().filter(|config| config.path != stand_in).collect();
    // If the first one is invalid, containerd uses none.
    let current = configs.first().copied().filter(|config| config.error.is_none());
    let is_alone = is_only_cni(local, claims) && connected.keys().all(|cni| target.has(cni));
    let has_successor = current.is_some_and(|config| !is_own(config) && !multus::calls(config, target));
    // Multus calls the same plugins as when the pod has started.
    let is_by_first = |result: &&CachedResult| current.is_some_and(|config| config.network == result.network);
    // The network of sandboxes without a saved result. Users can delete the configuration while pods are running.
    let lost = match current {
        Some(config) => Some(&config.network),
        None if leads_to_pods(claims)
            || !claims.is_empty() && local.runtime.sandboxes.iter().any(|one| never_started(local, one)) =>
        {
            let mut entries = context.cnis().filter(|entry| target.has(&entry.name));
            entries.find_map(|entry| entry.networks.first())
        }
        None => None,
    };

    let attached = local.runtime.sandboxes.iter().filter_map(|sandbox| {
        let results = local.cache.iter();
        let results = results.filter(|result| result.sandbox == sandbox.id && result.network != LOOPBACK);
        let results: Vec<&CachedResult> = results.collect();
        let network = if by_target.contains(sandbox.id.as_str()) {
            let own = results.iter().find(|result| is_result_of(target, result));
            own.or(results.first())?.network.as_str()
        } else {
            lost.filter(|_| is_alone && (has_lost_result(local, sandbox) || never_started(local, sandbox)))?
                .as_str()
        };
        Some(Attached {
            sandbox,
            network,
            // The plugin of the next CNI accepts them as well, and with a stand-in it could not disconnect its own pods.
            // But rules for host ports only disappear with the name of the old network.
            needs_stand_in: !has_successor || results.iter().any(is_by_first) || has_host_port(local, &sandbox.id),
        })
    });
    Some(attached.collect())
}

/// Running sandboxes that the CNI may have connected: they have no saved result, another CNI is there as well, and links
/// of this one still lead to pods. `claims` are its own.
pub fn unclear<'a>(context: &Context<'a>, target: &Target<'_>, claims: &[&Claim]) -> Vec<&'a Sandbox> {
    let local = context.local;
    let connected = claim::sandboxes(context).unwrap_or_default();
    let is_alone = is_only_cni(local, claims) && connected.keys().all(|cni| target.has(cni));
    if is_alone || !leads_to_pods(claims) {
        return Vec::new();
    }
    let sandboxes = local.runtime.sandboxes.iter();
    sandboxes.filter(|sandbox| has_lost_result(local, sandbox)).collect()
}

/// Whether a sandbox runs in a network of its own, but nothing tells who has connected it.
fn has_lost_result(local: &Local, sandbox: &Sandbox) -> bool {
    let is_running = sandbox.is_ready && sandbox.is_on_host_network == Some(false);
    let mut results = local.cache.iter().filter(|result| result.network != LOOPBACK);
    is_running && !results.any(|result| result.sandbox == sandbox.id)
}

/// containerd 1.6 keeps a sandbox that never got its network, and needs the plugin to remove it. It has no container, so no
/// logs are lost.
fn never_started(local: &Local, sandbox: &Sandbox) -> bool {
    let is_empty = local
        .runtime
        .with_containers
        .as_ref()
        .is_some_and(|ids| !ids.contains(&sandbox.id));
    is_empty && !sandbox.is_ready && sandbox.is_on_host_network == Some(false)
}

fn leads_to_pods(claims: &[&Claim]) -> bool {
    let mut claims = claims.iter();
    claims.any(|claim| matches!(&claim.item, Item::Link(link) if link.leads_to_pod))
}

/// Whether a node has no other CNI configuration than those in claims.
pub fn is_only_cni(local: &Local, claims: &[&Claim]) -> bool {
    let (own, stand_in) = (configs(claims), stand_in::path(local));
    let mut paths = local.configs.iter().map(|config| config.path.as_str());
    paths.all(|path| path == stand_in || own.contains(&path))
}

/// Deletes the CNI configurations in claims.
pub(crate) fn retire(claims: &[&Claim]) -> Option<Batch> {
    paths(Tool::Delete, configs(claims).into_iter())
}

/// dockershim and cri-dockerd keep their last configuration until they restart, and the node stays Ready.
pub fn unit_with_old_configuration(local: &Local) -> Option<&'static str> {
    let socket: &str = &local.runtime.socket;
    (runtime_of(socket) == Some("docker") && local.joined_by.is_some()).then_some(if socket == DOCKERSHIM {
        "kubelet"
    } else {
        "cri-docker"
    })
}

/// The CNI configurations in claims.
fn configs<'c>(claims: &[&'c Claim]) -> Vec<&'c str> {
    let configs = claims.iter().filter_map(|claim| match &claim.item {
        Item::Config(path) => Some(path.as_str()),
        _ => None,
    });
    configs.collect()
}

fn is_result_of(target: &Target<'_>, result: &CachedResult) -> bool {
    target.entries().any(|entry| {
        let mut plugins = result.plugins.iter();
        entry.networks.contains(&result.network) || plugins.any(|plugin| entry.plugins.contains(plugin))
    })
}

fn has_host_port(local: &Local, sandbox: &str) -> bool {
    let rules = local.tables.iter().flat_map(|table| &table.rules);
    let mut rules = rules.filter(|rule| rule.chain == HOST_PORTS);
    let mut in_nft = local.tables.iter().flat_map(|table| table.hidden.iter().flatten());
    rules.any(|rule| rule.comments().any(|comment| comment.contains(sandbox)))
        || in_nft.any(|rule| rule.comment.as_deref() == Some(sandbox))
}

/// Removes the sandboxes that a CNI has connected. `claims` are its own. Empty if there are none.
pub fn plan(local: &Local, attached: &[Attached<'_>], claims: &[&Claim]) -> Vec<Batch> {
    let mut networks: BTreeMap<&str, Vec<&Sandbox>> = BTreeMap::new();
    let mut others: Vec<&Sandbox> = Vec::new();
    for one in attached {
        match one.needs_stand_in {
            true => networks.entry(one.network).or_default().push(one.sandbox),
            false => others.push(one.sandbox),
        }
    }

    let mut batches = Vec::new();
    batches.extend(paths(Tool::Delete, obstacles(local, attached).into_iter()));
    if !others.is_empty() {
        batches.push(remove(&others));
    }
    for (network, sandboxes) in &networks {
        batches.extend([
            stand_in::write(local, network),
            stand_in::load(local, network),
            remove(sandboxes),
        ]);
    }
    if !networks.is_empty() {
        // The stand-in is last, so that the runtime never uses the configurations of the CNI again.
        let stand_in = stand_in::path(local);
        let files = configs(claims).into_iter().chain([stand_in.as_str()]);
        batches.extend(paths(Tool::Delete, files));
    }
    batches.extend(forget(local, attached));
    batches
}

/// Saved results that have to be deleted first: CRI-O calls the plugins that they name, and some releases of containerd
/// cannot remove a sandbox with a damaged one.
fn obstacles<'a>(local: &'a Local, attached: &[Attached<'_>]) -> Vec<&'a str> {
    let is_crio = local.runtime.version.to_ascii_lowercase().starts_with("cri-o");
    let results = local.cache.iter().filter(|result| {
        let mut ids = attached.iter().map(|one| &one.sandbox.id);
        (is_crio || result.is_damaged) && ids.any(|id| *id == result.sandbox)
    });
    results.map(|result| result.path.as_str()).collect()
}

/// Removes those of these sandboxes that have stopped. kubelet would do that within a minute, but needs a CNI for it.
pub(crate) fn remove_stopped(local: &Local, ids: &BTreeSet<String>) -> Vec<Batch> {
    let stopped: Vec<&Sandbox> = local
        .runtime
        .sandboxes
        .iter()
        .filter(|sandbox| !sandbox.is_ready && ids.contains(&sandbox.id))
        .collect();
    if stopped.is_empty() {
        return Vec::new();
    }
    let stand_in = stand_in::path(local);
    if local.configs.iter().any(|config| config.path != stand_in) {
        return vec![remove(&stopped)];
    }
    // An earlier round can have deleted the last configuration while kubelet was still stopping one of them.
    let batches = [
        stand_in::write(local, STOPPED),
        stand_in::load(local, STOPPED),
        remove(&stopped),
    ];
    batches
        .into_iter()
        .chain(paths(Tool::Delete, [stand_in.as_str()].into_iter()))
        .collect()
}

fn remove(sandboxes: &[&Sandbox]) -> Batch {
    let ids: String = sandboxes.iter().map(|sandbox| format!("{}\n", sandbox.id)).collect();
    Batch::new(Tool::Sandboxes, ids)
}

/// Deletes the connections to host ports of these sandboxes. The kernel would still send their packets to the old
/// addresses, also when another pod has the port. Without conntrack, they stay until they end.
fn forget(local: &Local, attached: &[Attached<'_>]) -> Option<Batch> {
    if !local.tools.contains("conntrack") {
        return None;
    }
    let results = local.cache.iter().filter(|result| {
        let mut ids = attached.iter().map(|one| &one.sandbox.id);
        // containerd also saves the ports for this network, which has the address 127.0.0.1.
        result.network != LOOPBACK && ids.any(|id| *id == result.sandbox)
    });
    let ports: BTreeSet<&HostPort> = results.flat_map(|result| &result.host_ports).collect();
    let filters = ports.into_iter().map(|to| {
        // Old releases need the family before the address.
        let family = if to.address.is_ipv6() { "ipv6" } else { "ipv4" };
        format!(
            "-f {family} -p {} --dport {} --dst-nat {}\n",
            to.protocol, to.port, to.address
        )
    });
    let filters: String = filters.collect();
    (!filters.is_empty()).then(|| Batch::new(Tool::Conntrack, filters))
}

/// The path of the stand-in, if it exists. After a run, it is only left if the node has lost its power meanwhile.
pub fn old_stand_in(local: &Local) -> Option<&str> {
    let stand_in = stand_in::path(local);
    let mut configs = local.configs.iter().map(|config| config.path.as_str());
    configs.find(|path| *path == stand_in)
}

/// Deletes the stand-in of an earlier run. No pod can start with it, so it is deleted whatever the command removes.
pub(crate) fn delete_stand_in(context: &Context<'_>, plan: &mut Plan) {
    let stand_in = old_stand_in(context.local);
    plan.remove.extend(paths(Tool::Delete, stand_in.into_iter()));
}

//! The checks of `doctor`. Each is a function that adds findings or none. `knowledge/checks.yaml` describes them by ID; IDs
//! do not change. A check is silent about nodes that were not read.

mod addresses;
mod backends;
mod bridges;
mod cluster;
mod commands;
mod configs;
mod context;
mod folders;
mod host_ports;
mod kernel;
mod leftovers;
mod login;
mod messages;
mod mtu;
mod needs;
mod ports;
mod ranges;
mod repair;
mod sandboxes;
mod services;
#[cfg(test)]
pub(super) mod testing;
#[cfg(test)]
mod tests;
mod token;
mod versions;

pub use self::{
    addresses::{has_method, take_internal_ip},
    kernel::KernelSetting,
    mtu::overhead,
    ranges::flannel_mismatch,
    repair::{Fix, Repair, Setting},
};

use self::context::Context;
use crate::{
    catalogue::Catalogue,
    facts::{Cluster, Machine},
};
use upkeep::finding::Finding;

type Check = fn(&Context<'_>, &mut Vec<Finding>);

/// In the order in which findings of one level are shown.
const ALL: &[Check] = &[
    configs::invalid,
    configs::foreign,
    configs::unnoticed,
    configs::several,
    versions::unsupported,
    folders::configurations,
    folders::plugins,
    folders::no_exec,
    needs::files,
    login::refused,
    token::expired,
    token::not_renewed,
    sandboxes::damaged,
    cluster::agents,
    cluster::unavailable_network,
    services::selector,
    services::rules,
    login::unreachable,
    ranges::overlaps,
    ranges::flannel,
    bridges::old_address,
    addresses::duplicate,
    addresses::other_link,
    backends::damaged,
    backends::mixed,
    backends::nftables,
    kernel::forwarding,
    kernel::forward_policy,
    kernel::firewalld,
    kernel::networkd,
    ports::tunnels,
    ports::other_process,
    mtu::tunnels,
    host_ports::dead,
    versions::different,
    leftovers::masquerade,
    leftovers::addresses,
    leftovers::items,
    leftovers::groups,
    cluster::apis,
    // What kubelets say, unless a check above has already found the same on the node.
    messages::errors,
    sandboxes::stuck,
    sandboxes::leaked,
];

/// Runs all checks, and returns the findings with their repairs. The worst findings come first. They are only about the
/// nodes with these names, or about all if there are none. `flags` are those of this run, for commands in hints.
pub fn examine(
    machines: &[Machine],
    cluster: &Cluster,
    catalogue: &Catalogue,
    nodes: &[&str],
    flags: &[String],
) -> (Vec<Finding>, Vec<Repair>) {
    let context = Context::new(machines, cluster, catalogue, nodes, flags);
    let mut findings = Vec::new();
    ALL.iter().for_each(|check| check(&context, &mut findings));
    // Stable: within a level, findings keep the order of the checks.
    findings.sort_by_key(|finding| std::cmp::Reverse(finding.level));
    (findings, context.repairs.take())
}

//! Compares what nodes have with what the objects of the cluster say. Pure.
//!
//! [`problems`] runs the checks that need a survey. For a symptom that they leave unexplained, [`firewall`] looks for a closed
//! port, and [`leads`] for what differs from a working node.

mod address;
mod calico;
mod cidrs;
mod dns;
pub mod failing;
pub mod firewall;
mod flannel;
mod gaps;
mod interface;
mod kernel;
pub mod leads;
mod modprobe;
mod pods;
mod routes;
mod rules;
mod runner;
mod runtime;
mod scene;
mod services;
mod steps;
mod symptoms;
#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests;
mod traits;
mod upstream;

use self::scene::Node;
pub use self::{gaps::skipped, scene::Scene};
use crate::{diagnosis::Problem, topic::Found};

const OF_CLUSTER: &[fn(&Scene<'_>) -> Vec<Problem>] = &[
    symptoms::nodes,
    symptoms::sandboxes,
    symptoms::system_pods,
    cidrs::flannel_network,
    cidrs::unassigned,
    failing::named_settings,
    dns::corefile,
];

/// It returns nothing if it does not apply to the node.
type NodeCheck = fn(&Scene<'_>, &Node<'_>) -> Option<Vec<Problem>>;

const OF_NODE: &[NodeCheck] = &[
    kernel::settings,
    kernel::interfaces,
    kernel::conntrack,
    address::unreachable,
    interface::unmatched,
    flannel::own,
    flannel::bridge,
    flannel::peers,
    calico::sessions,
    calico::own,
    calico::peers,
    pods::stray,
    pods::unplugged,
    services::connection,
    rules::outdated,
    dns::of_kubelet,
    dns::forwarding_loop,
    upstream::silent,
    runtime::http_proxy,
];

pub fn problems(scene: &Scene<'_>) -> Vec<Problem> {
    let of_nodes = scene
        .nodes
        .iter()
        .flat_map(|node| OF_NODE.iter().filter_map(|check| check(scene, node)));
    OF_CLUSTER
        .iter()
        .map(|check| check(scene))
        .chain(of_nodes)
        .flatten()
        .collect()
}

/// Adds what only a survey shows to a finding of the library.
pub fn amend(scene: &Scene<'_>, found: &mut Found) {
    failing::add_errors(scene, found);
    failing::blame_agent(scene, found);
    cidrs::add_new_pool(scene, found);
    steps::add_restart(scene, found);
}

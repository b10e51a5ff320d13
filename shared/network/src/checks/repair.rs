//! What `doctor --fix` can do about a finding.

use std::collections::BTreeSet;

use crate::{
    decide::plan::Batch,
    facts::{Agent, Backend},
};

/// One change, and the nodes whose problem it solves.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Repair {
    /// The check.
    pub id: &'static str,
    /// Their names.
    pub nodes: BTreeSet<String>,
    /// The change.
    pub fix: Fix,
}

/// A change.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Fix {
    /// On each node.
    OnNode {
        /// For the preview.
        text: String,
        /// The change.
        batches: Vec<Batch>,
        /// Its inverse.
        undo: Vec<Batch>,
    },
    /// Of Calico, for all its nodes.
    Set(Agent, Setting),
    /// Of the pods of an agent on these nodes.
    Restart(Agent),
}

impl Fix {
    /// Lower ones come first. An agent can need the repairs of its node, and a new setting restarts it anyway.
    pub fn rank(&self) -> u8 {
        match self {
            Self::OnNode { .. } => 0,
            Self::Set(_, Setting::InternalAddress) => 1,
            Self::Set(..) => 2,
            Self::Restart(_) => 3,
        }
    }
}

/// A setting of Calico.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Setting {
    /// It takes the InternalIP of each node.
    InternalAddress,
    /// It uses this implementation of iptables, and has no rules in the other one.
    Backend(Backend),
}

/// Nodes with the same change share a repair. Tenants can name a DaemonSet as they like, but not give it such access.
pub fn add(repairs: &mut Vec<Repair>, id: &'static str, node: &str, fix: Fix) {
    let is_trusted = |agent: &Agent| {
        let has_pods = !agent.ready_on.is_empty() || !agent.unready.is_empty();
        agent.is_on_host_network && (has_pods || agent.namespace == "kube-system")
    };
    if matches!(&fix, Fix::Set(agent, _) | Fix::Restart(agent) if !is_trusted(agent)) {
        return;
    }
    match repairs.iter_mut().find(|repair| repair.id == id && repair.fix == fix) {
        Some(repair) => drop(repair.nodes.insert(node.to_owned())),
        None => repairs.push(Repair {
            id,
            nodes: [node.to_owned()].into(),
            fix,
        }),
    }
}

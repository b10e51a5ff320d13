//! The CNI that a command removes.

use std::iter;

use crate::{
    catalogue::{Catalogue, Entry},
    facts::{Agent, Cluster, ClusterNode},
};

/// The CNI that a command removes.
#[derive(Debug, Clone)]
pub struct Target<'a> {
    /// Its entry.
    pub entry: &'a Entry,
    /// The entries that it consists of: Canal runs the agents of Calico and Flannel.
    pub parts: Vec<&'a Entry>,
}

/// What a command may remove.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    /// What the CNI has left on nodes. Pods that use it stay, and so does everything on their nodes.
    NodesOnly,
    /// Also the sandboxes that it has connected, and its API objects.
    Rescue,
    /// A CNI that is installed: first its pods leave and its agent is deleted, then as [`Self::Rescue`].
    Uninstall,
    /// The whole pod network of a machine that has left its cluster. Programs stay: a join needs them.
    Reset,
}

impl Mode {
    /// Its name in documents, and that of its flag if it has one.
    pub fn name(self) -> &'static str {
        match self {
            Self::NodesOnly => "nodes-only",
            Self::Rescue => "rescue",
            Self::Uninstall => "uninstall",
            Self::Reset => "reset",
        }
    }
}

impl<'a> Target<'a> {
    /// The CNI with this name. Nothing if the catalogue has none, or if it is another program.
    pub fn new(catalogue: &'a Catalogue, name: &str) -> Option<Self> {
        let entry = catalogue.cnis().find(|entry| entry.name == name)?;
        let parts = catalogue.cnis().filter(|part| entry.parts.contains(&part.name));
        Some(Self {
            entry,
            parts: parts.collect(),
        })
    }

    /// Whether something belongs to it, by the CNI in its claim. Without the DaemonSet and the configuration of Canal,
    /// its things are listed under Calico and Flannel.
    pub fn has(&self, cni: &str) -> bool {
        self.entries().any(|entry| entry.name == cni)
    }

    /// Whether it has set a condition or a taint that keeps pods away from a node.
    pub fn keeps_pods_from(&self, node: &ClusterNode) -> bool {
        let mut entries = self.entries();
        entries.any(|entry| {
            let mut reasons = node.network_unavailable.iter();
            let mut taints = node.taints.iter();
            reasons.any(|reason| entry.conditions.contains(reason)) || taints.any(|taint| entry.taints.contains(taint))
        })
    }

    /// Its DaemonSets.
    pub fn agents<'c>(&self, cluster: &'c Cluster) -> Vec<&'c Agent> {
        let is_own = |agent: &&Agent| {
            let mut names = self.entries().flat_map(|entry| &entry.daemonsets);
            cluster.is_cni(agent) && names.any(|name| name.matches(&agent.name))
        };
        cluster.agents.iter().filter(is_own).collect()
    }

    /// Its entry, and those of its parts.
    pub fn entries(&self) -> impl Iterator<Item = &'a Entry> {
        iter::once(self.entry).chain(self.parts.iter().copied())
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn canal_has_what_its_parts_have() {
        let catalogue = Catalogue::built_in().unwrap();
        let canal = Target::new(&catalogue, "canal").unwrap();
        let names: Vec<&str> = canal.entries().map(|entry| entry.name.as_str()).collect();
        assert_eq!(names, ["canal", "calico", "flannel"]);
        assert!(canal.has("canal") && canal.has("calico") && !canal.has("cilium"));
        let calico = Target::new(&catalogue, "calico").unwrap();
        assert!(calico.has("calico") && !calico.has("canal") && !calico.has("flannel"));
    }

    #[test]
    fn a_node_keeps_what_a_part_has_set() {
        let catalogue = Catalogue::built_in().unwrap();
        let node = ClusterNode {
            network_unavailable: Some("CalicoIsDown".to_owned()),
            ..ClusterNode::default()
        };
        let keeps = |cni: &str, node: &ClusterNode| Target::new(&catalogue, cni).unwrap().keeps_pods_from(node);
        assert!(keeps("calico", &node) && keeps("canal", &node) && !keeps("cilium", &node));
        assert!(!keeps("calico", &ClusterNode::default()));
        let node = ClusterNode {
            taints: vec!["node.cilium.io/agent-not-ready".to_owned()],
            ..ClusterNode::default()
        };
        assert!(keeps("cilium", &node) && !keeps("calico", &node));
    }

    #[test]
    fn other_programs_cannot_be_removed() {
        let catalogue = Catalogue::built_in().unwrap();
        for name in ["kube-proxy", "docker", "none", ""] {
            assert!(Target::new(&catalogue, name).is_none(), "{name}");
        }
    }
}

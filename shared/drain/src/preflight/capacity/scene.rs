//! The nodes and pods that the scheduler would find after the planned pods have left.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use upkeep::report::Seen;

use crate::facts::{Facts, Node, Pod, Ready, Uid, Volumes};

pub struct Scene<'a> {
    /// All nodes, including those to be drained: their labels still count.
    pub all: BTreeMap<&'a str, &'a Node>,
    /// Nodes that accept new pods, by name.
    pub open: Vec<&'a Node>,
    /// Why the other nodes accept none, one entry for each; without the nodes to be drained.
    pub closed: Vec<String>,
    /// Pods that stay, by namespace; without finished ones.
    pub staying: BTreeMap<&'a str, Vec<&'a Pod>>,
    /// Pods that may start on any open node: replacements of the planned ones, and pods without a node.
    pub floating: Vec<&'a Pod>,
    /// Names of the nodes to be drained.
    pub targets: BTreeSet<&'a str>,
    /// Labels of namespaces.
    pub namespaces: &'a Seen<BTreeMap<String, BTreeMap<String, String>>>,
    /// Maximum number of volumes, by node and CSI driver.
    pub limits: &'a Seen<BTreeMap<String, BTreeMap<String, i64>>>,
    pub volumes: &'a Seen<Volumes>,
    /// Resources that at least one node reports. Others may come from dynamic resource allocation or a scheduler extender, so
    /// their absence proves nothing.
    pub offered: BTreeSet<&'a str>,
    by_node: HashMap<&'a str, Vec<&'a Pod>>,
}

impl<'a> Scene<'a> {
    /// Pods in a surge stay where they are, and their replacements run in addition.
    pub fn new(facts: &'a Facts, nodes: &'a [Node], planned: &[&'a Pod], surging: &BTreeSet<Uid>) -> Self {
        let targets: BTreeSet<&str> = facts.targets.iter().map(|n| n.name.as_str()).collect();
        let going = planned.iter().map(|p| p.uid.as_str());
        let going: BTreeSet<&str> = going.filter(|uid| !surging.contains(*uid)).collect();
        let all = facts.targets.iter().chain(nodes).map(|n| (n.name.as_str(), n));
        let all: BTreeMap<&str, &Node> = all.collect();
        let others = || all.values().filter(|n| !targets.contains(n.name.as_str()));
        let resources = all.values().flat_map(|n| &n.allocatable.0);
        let offered = resources.filter(|(_, amount)| **amount > 0);
        let mut scene = Self {
            open: others().filter(|n| closed(n).is_none()).copied().collect(),
            closed: others().filter_map(|n| Some(closed(n)?.word().to_owned())).collect(),
            offered: offered.map(|(name, _)| name.as_str()).collect(),
            all,
            targets: targets.clone(),
            staying: BTreeMap::new(),
            floating: planned.to_vec(),
            namespaces: &facts.namespaces,
            limits: &facts.volume_limits,
            volumes: &facts.volumes,
            by_node: HashMap::new(),
        };
        let stays = |pod: &&Pod| !pod.finished() && !going.contains(pod.uid.as_str());
        for pod in facts.pods.iter().filter(stays) {
            if pod.node.is_empty() {
                scene.floating.push(pod);
            } else {
                scene.staying.entry(&pod.namespace).or_default().push(pod);
                scene.by_node.entry(&pod.node).or_default().push(pod);
            }
        }
        scene
    }

    pub fn on(&self, node: &str) -> &[&'a Pod] {
        self.by_node.get(node).map_or(&[], Vec::as_slice)
    }

    /// The label of the node that a pod runs on.
    pub fn label(&self, pod: &Pod, key: &str) -> Option<&'a str> {
        let node: &'a Node = self.all.get(pod.node.as_str())?;
        node.labels.get(key).map(String::as_str)
    }
}

/// Why a node accepts no new pods. The easiest to change comes last.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Closed {
    Deleting,
    NotReady,
    Cordoned,
}

impl Closed {
    pub fn word(self) -> &'static str {
        match self {
            Self::Deleting => "being deleted",
            Self::NotReady => "not ready",
            Self::Cordoned => "cordoned",
        }
    }
}

/// The scheduler checks taints, not the Ready condition, but the node controller sets the taint a moment after the
/// condition.
pub fn closed(node: &Node) -> Option<Closed> {
    if node.deleting {
        Some(Closed::Deleting)
    } else if node.unschedulable {
        Some(Closed::Cordoned)
    } else if node.ready != Ready::True {
        Some(Closed::NotReady)
    } else {
        None
    }
}

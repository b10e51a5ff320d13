//! One node with room proves that a pod fits, so only a sample of the nodes is read with all their pods.
//!
//! The anti-affinity of an unread pod can exclude a node of the sample, because both nodes can have the same value of
//! a topology label. That is ruled out if a pod like the new one already runs on a node with this value: the scheduler
//! would not have put it and the unread pod there together.

use std::collections::{BTreeSet, HashSet};

use super::{
    affinity, kinds,
    scene::{Scene, closed},
    volumes, without_looking,
    words::FilterResult,
};
use crate::facts::{Facts, Node, Pod};

/// The key and the value of a label of nodes.
type Domain<'a> = (&'a str, &'a str);

fn domains(node: &Node) -> impl Iterator<Item = Domain<'_>> {
    node.labels.iter().map(|(key, value)| (key.as_str(), value.as_str()))
}

/// If not, no pod on the node changes the answer.
fn has_right_labels(pod: &Pod, node: &Node, facts: &Facts) -> bool {
    !matches!(affinity::chosen(pod, node), FilterResult::No(_))
        && volumes::out_of_reach(pod, &facts.volumes, node).is_none()
}

/// The other nodes of which not all pods were read.
fn unread(facts: &Facts) -> impl Iterator<Item = &Node> {
    let is_unread = |name: &str| facts.sample.as_ref().is_some_and(|sample| !sample.contains(name));
    let nodes = facts.nodes.items().iter();
    nodes.filter(move |node| is_unread(&node.name) && !facts.is_target(&node.name))
}

/// The nodes to read next: for each kind of pod, the `count` open ones whose labels are most like those of its own node.
pub fn candidates<'a>(facts: &Facts, pods: impl Iterator<Item = &'a Pod>, count: usize) -> BTreeSet<String> {
    let pods: Vec<&Pod> = pods.filter(|pod| without_looking(facts, pod).is_none()).collect();
    let unread: Vec<&Node> = unread(facts).collect();
    let mut chosen: BTreeSet<String> = BTreeSet::new();
    for pod in kinds::alike(&pods).into_iter().map(|kind| kind.pod) {
        let own_node = facts.targets.iter().filter(|node| node.name == pod.node);
        let own: HashSet<Domain<'_>> = own_node.flat_map(domains).collect();
        let mut nodes: Vec<&Node> = unread.clone();
        nodes.retain(|node| has_right_labels(pod, node, facts));
        nodes.sort_by_cached_key(|node| {
            let rejects: bool = closed(node).is_some() || affinity::taints(pod, node) != FilterResult::Pass;
            (rejects, domains(node).filter(|domain| !own.contains(domain)).count())
        });
        chosen.extend(nodes.into_iter().take(count).map(|node| node.name.clone()));
    }
    chosen
}

/// What is unknown because of the unread pods.
pub struct Unread<'a> {
    facts: &'a Facts,
    nodes: HashSet<&'a str>,
    domains: HashSet<Domain<'a>>,
}

impl<'a> Unread<'a> {
    pub fn new(facts: &'a Facts) -> Self {
        Self {
            facts,
            nodes: unread(facts).map(|node| node.name.as_str()).collect(),
            domains: unread(facts).flat_map(domains).collect(),
        }
    }

    /// The nodes on which unread pods can change the answer for this pod.
    pub fn affects(&self, pod: &Pod, scene: &Scene<'a>) -> HashSet<&'a str> {
        if self.nodes.is_empty() {
            return HashSet::new();
        }
        let is_twin = |other: &&Pod| other.owner == pod.owner && other.labels == pod.labels && !other.finished();
        let twins = self.facts.pods.iter().filter(is_twin);
        let their_nodes = twins.filter_map(|twin| scene.all.get(twin.node.as_str()).copied());
        let allowed: HashSet<Domain<'_>> = their_nodes.flat_map(domains).collect();
        let is_open_question = |node: &Node| {
            self.nodes.contains(node.name.as_str())
                || domains(node).any(|domain| self.domains.contains(&domain) && !allowed.contains(&domain))
        };
        let others = scene
            .all
            .values()
            .filter(|node| !scene.targets.contains(node.name.as_str()));
        let affected = others.filter(|node| is_open_question(node) && has_right_labels(pod, node, self.facts));
        affected.map(|node| node.name.as_str()).collect()
    }
}

//! What a check gets, and how it reports the problems of nodes.

mod remedy;

use std::{
    cell::RefCell,
    collections::{BTreeMap, BTreeSet},
};

use upkeep::{
    finding::{Finding, Level},
    ui::list,
};
use upkeep_node::health::methods::on_nodes;

use super::{
    commands,
    repair::{self, Fix, Repair, Setting},
};
use crate::{
    catalogue::{Catalogue, Entry},
    decide::{
        Claim,
        claim::{self, claims},
        embedded::process_of,
        plan::sandboxes::attached,
        target::Target,
    },
    facts::{Agent, Cluster, ClusterNode, Config, Local, Machine, PodError},
};

/// How many nodes a finding names.
const SHOWN: usize = 5;

/// What a check gets.
pub struct Context<'a> {
    /// What the API server knows.
    pub cluster: &'a Cluster,
    /// What each CNI creates.
    pub catalogue: &'a Catalogue,
    /// The names of the nodes that findings are about. Empty: all.
    chosen: &'a [&'a str],
    /// The flags of this run for commands in hints.
    flags: &'a [String],
    nodes: Vec<Node<'a>>,
    /// The names of removed CNIs that pods still use. `--nodes-only` refuses their nodes.
    in_use: BTreeSet<&'a str>,
    /// What the checks have offered so far.
    pub repairs: RefCell<Vec<Repair>>,
}

/// A node that was read as root.
pub struct Node<'a> {
    /// Its name.
    pub name: &'a str,
    /// What it returned.
    pub local: &'a Local,
    /// What on it belongs to which CNI.
    pub claims: Vec<Claim>,
}

impl<'a> Context<'a> {
    /// Finds out what belongs to whom.
    pub fn new(
        machines: &'a [Machine],
        cluster: &'a Cluster,
        catalogue: &'a Catalogue,
        chosen: &'a [&'a str],
        flags: &'a [String],
    ) -> Self {
        let read = machines.iter().filter_map(|machine| {
            let local = machine.local.as_ref().ok().filter(|local| local.is_root)?;
            Some(Node {
                name: &machine.node,
                local,
                claims: claims(local, cluster, catalogue).0,
            })
        });
        let mut context = Self {
            cluster,
            catalogue,
            chosen,
            flags,
            nodes: read.collect(),
            in_use: BTreeSet::new(),
            repairs: RefCell::default(),
        };
        let in_use = context.nodes.iter().flat_map(|node| context.used_on(node));
        context.in_use = in_use.collect();
        context
    }

    /// The names of removed CNIs that pods on a node still use.
    fn used_on(&self, node: &Node<'a>) -> Vec<&'a str> {
        let catalogue = self.catalogue;
        let names: BTreeSet<&str> = node.claims.iter().map(|claim| claim.cni.as_str()).collect();
        let targets = names.into_iter().filter_map(|name| Target::new(catalogue, name));
        let used = targets.filter(|target| {
            let own: Vec<&Claim> = node.claims.iter().filter(|claim| target.has(&claim.cni)).collect();
            let pods = || attached(&claim::Context::new(node.local, self.cluster, catalogue), target, &own);
            self.is_removed(node, target.entry) && pods().is_some_and(|pods| !pods.is_empty())
        });
        used.map(|target| target.entry.name.as_str()).collect()
    }

    /// Runs a check on each node that was read as root, and adds the problems that it returns.
    pub(crate) fn each_node<P>(&self, id: &'static str, findings: &mut Vec<Finding>, problems: impl Fn(&Node<'a>) -> P)
    where
        P: IntoIterator<Item = Problem>,
    {
        let nodes = self.nodes.iter().filter(|node| self.is_chosen(node.name));
        let found = nodes.flat_map(|node| problems(node).into_iter().map(move |problem| (node.name, problem)));
        report(id, findings, found);
    }

    /// Notes how `--fix` can solve the problem that a check reports.
    pub fn offer(&self, id: &'static str, node: &str, fix: Fix) {
        repair::add(&mut self.repairs.borrow_mut(), id, node, fix);
    }

    /// The same for a setting that only Calico has.
    pub(crate) fn offer_setting(&self, id: &'static str, node: &str, title: &str, setting: Setting) {
        let calico = self.catalogue.entry("calico").filter(|entry| entry.title == title);
        if let Some(agent) = calico.and_then(|entry| self.agents(entry).next()) {
            self.offer(id, node, Fix::Set(agent.clone(), setting));
        }
    }

    /// Whether findings can be about a node.
    pub fn is_chosen(&self, node: &str) -> bool {
        self.chosen.is_empty() || self.chosen.contains(&node)
    }

    /// The Node objects that findings can be about.
    pub(crate) fn cluster_nodes(&self) -> impl Iterator<Item = &'a ClusterNode> {
        let nodes = self.cluster.nodes.iter();
        nodes.filter(move |node| self.is_chosen(&node.name))
    }

    /// What a node returned, if it was read as root.
    pub fn local(&self, node: &str) -> Option<&'a Local> {
        let mut nodes = self.nodes.iter();
        nodes.find(|known| known.name == node).map(|known| known.local)
    }

    /// The DaemonSets of a CNI.
    pub fn agents(&self, entry: &Entry) -> impl Iterator<Item = &'a Agent> {
        let agents = self.cluster.agents.iter();
        agents.filter(move |agent| entry.daemonsets.iter().any(|pattern| pattern.matches(&agent.name)))
    }

    /// Whether the cluster has a DaemonSet of a CNI. Nothing if DaemonSets could not be read.
    pub fn is_installed(&self, entry: &Entry) -> Option<bool> {
        let is_known = !self.cluster.unread.contains_key("daemonsets");
        is_known.then(|| self.agents(entry).next().is_some())
    }

    /// Whether nothing of a CNI runs any more, neither in the cluster nor as a process of the node.
    pub fn is_removed(&self, node: &Node<'_>, entry: &Entry) -> bool {
        self.is_installed(entry) == Some(false) && process_of(entry, node.local, self.cluster).is_none()
    }

    /// A removed CNI that pods still use.
    pub fn in_use(&self) -> Option<&'a Entry> {
        let name = self.in_use.first()?;
        self.catalogue.entry(name)
    }

    /// The errors of pods that findings can be about, and that are not over. The API server keeps Events for an hour, also
    /// those about deleted nodes.
    pub fn pod_errors(&self) -> impl Iterator<Item = &'a PodError> {
        let (nodes, errors) = (&self.cluster.nodes, self.cluster.pod_errors.iter());
        errors.filter(move |error| {
            // If the list of nodes could not be read, it is empty.
            let exists = nodes.is_empty() || nodes.iter().any(|node| node.name == error.node);
            exists && self.is_chosen(&error.node) && !self.has_stopped(error)
        })
    }

    /// Whether a pod that could not stop has stopped since then: its node has no sandbox of it.
    fn has_stopped(&self, error: &PodError) -> bool {
        let Some(local) = self.local(&error.node).filter(|_| error.is_stopping) else {
            return false;
        };
        let is_known = !local.runtime.version.is_empty() && !local.unread.keys().any(|what| what.starts_with("crictl"));
        let mut sandboxes = local.runtime.sandboxes.iter();
        is_known && !sandboxes.any(|sandbox| sandbox.namespace == error.namespace && sandbox.pod == error.pod)
    }

    /// Whether all CNIs that can have written a configuration are removed.
    pub(crate) fn is_leftover(&self, node: &Node<'_>, config: &Config) -> bool {
        let is_own = |entry: &&Entry| config.plugins.iter().any(|plugin| entry.plugins.contains(&plugin.kind));
        let mut owners = self.catalogue.cnis().filter(is_own).peekable();
        owners.peek().is_some() && owners.all(|entry| self.is_removed(node, entry))
    }
}

/// A problem of a node.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Problem {
    level: Level,
    text: String,
    hint: String,
}

impl Problem {
    /// The text follows the name of the node and a colon. `NODE` in the hint stands for that name.
    pub fn new(level: Level, text: impl Into<String>, hint: impl Into<String>) -> Self {
        Self {
            level,
            text: text.into(),
            hint: hint.into(),
        }
    }
}

/// Adds the problems of nodes. Nodes with the same problem share a finding.
pub fn report<'n>(
    id: &'static str,
    findings: &mut Vec<Finding>,
    problems: impl IntoIterator<Item = (&'n str, Problem)>,
) {
    let mut shared: BTreeMap<Problem, Vec<String>> = BTreeMap::new();
    for (node, problem) in problems {
        let nodes = shared.entry(problem).or_default();
        if !nodes.iter().any(|known| known == node) {
            nodes.push(node.to_owned());
        }
    }
    findings.extend(shared.into_iter().map(|(problem, nodes)| {
        let Problem { level, text, hint } = problem;
        let (word, hint) = match nodes.as_slice() {
            [node] => ("node", commands::for_node(&hint, node)),
            [first, ..] if is_the_same_on_each(&hint, first) => ("nodes", on_nodes(&hint, "NODE", &nodes)),
            [first, ..] if commands::for_node(&hint, first) != hint => (
                "nodes",
                format!(
                    "for {first}, and likewise for the others: {}",
                    commands::for_node(&hint, first)
                ),
            ),
            _ => ("nodes", hint),
        };
        Finding {
            id,
            level,
            evidence: format!("{word} {}: {text}", list(&nodes, SHOWN)),
            nodes,
            hint: Some(hint).filter(|hint| !hint.is_empty()),
        }
    }));
}

/// The first version in a text: `[1, 7, 27]` in `containerd v1.7.27-k3s1`.
pub fn version(text: &str) -> Option<[u64; 3]> {
    let start = text.find(|c: char| c.is_ascii_digit())?;
    let mut parts = text[start..].split('.').map(|part| {
        let digits: String = part.chars().take_while(char::is_ascii_digit).collect();
        digits.parse::<u64>().ok()
    });
    Some([
        parts.next()??,
        parts.next()??,
        parts.next().flatten().unwrap_or_default(),
    ])
}

/// Whether a hint names its node only as the place of its command.
fn is_the_same_on_each(hint: &str, node: &str) -> bool {
    let placed: String = on_nodes(hint, "NODE", &[node.to_owned()]);
    placed == commands::for_node(hint, node)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nodes_with_the_same_problem_share_a_finding() {
        let problem = |text: &str| Problem::new(Level::Warn, text, "kubectl get node NODE");
        let mut findings = Vec::new();
        report(
            "C01",
            &mut findings,
            [("a", problem("x")), ("b", problem("x")), ("c", problem("y"))],
        );
        let said: Vec<&str> = findings.iter().map(|finding| finding.evidence.as_str()).collect();
        assert_eq!(said, ["nodes a, b: x", "node c: y"]);
        assert_eq!(
            findings[0].hint.as_deref(),
            Some("for a, and likewise for the others: kubectl get node a")
        );
        assert_eq!(findings[1].hint.as_deref(), Some("kubectl get node c"));
        assert_eq!(findings[0].nodes, ["a", "b"]);
    }

    #[test]
    fn versions_are_found_in_texts() {
        assert_eq!(version("containerd v1.7.27-k3s1"), Some([1, 7, 27]));
        assert_eq!(version("v3.28"), Some([3, 28, 0]));
        assert_eq!((version("latest"), version("7")), (None, None));
    }
}

//! Required topology spread constraints (`PodTopologySpread` with `DoNotSchedule`).
//!
//! The spread changes during the run. To prove that a node is impossible, the counts favour the pod: as few pods as possible
//! in its own domain, as many as possible in the emptiest one. To promise a node, the counts are exact for one course of
//! events: all planned pods have left, and their replacements are placed one after another. As in the scheduler, domains that
//! accept no new pods still count, so a cordoned node that is being drained lowers the minimum.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::api::core::v1 as api;
use kube::core::{Expression, Selector, SelectorExt};

use super::{affinity, neighbours::with_keys, scene::Scene, words::FilterResult};
use crate::facts::{Node, Pod};

/// Why a node rejects a pod.
pub const SPREAD: &str = "topology spread";

pub struct Spread<'a> {
    rules: Vec<Rule<'a>>,
    /// Whether a constraint cannot be read.
    unread: bool,
}

struct Rule<'a> {
    key: &'a str,
    selector: Selector,
    namespace: &'a str,
    /// Names of the nodes that count.
    nodes: BTreeSet<&'a str>,
    /// By value of the topology label.
    domains: BTreeMap<&'a str, Domain>,
    /// The most matching pods that the emptiest domain can have.
    fewest: i64,
    /// 1 if the pod matches its own constraint, else 0.
    own: i64,
    max_skew: i64,
    min_domains: usize,
}

#[derive(Default)]
struct Domain {
    /// Matching pods that certainly stay: the pod cannot preempt them.
    least: i64,
    /// Matching pods that stay or may start here.
    most: i64,
    /// Matching pods that stay, and those placed so far.
    now: i64,
    /// Whether a node of the domain accepts new pods.
    open: bool,
}

impl<'a> Spread<'a> {
    pub fn of(pod: &'a Pod, scene: &Scene<'a>) -> Self {
        let constraints = &pod.scheduling.spread;
        let hard = constraints.iter().filter(|c| c.when_unsatisfiable == "DoNotSchedule");
        let hard: Vec<&api::TopologySpreadConstraint> = hard.collect();
        // Only nodes that have all keys make up domains.
        let has_all = |node: &&Node| hard.iter().all(|c| node.labels.contains_key(&c.topology_key));
        let keyed = scene.all.values().copied().filter(has_all);
        let keyed: Vec<&Node> = if hard.is_empty() { Vec::new() } else { keyed.collect() };
        let rules: Vec<Option<Rule>> = hard.iter().map(|c| rule(c, pod, scene, &keyed)).collect();
        Self {
            unread: rules.iter().any(Option::is_none),
            rules: rules.into_iter().flatten().collect(),
        }
    }

    /// The result for one node, regardless of the other planned pods.
    pub fn word(&self, node: &Node) -> FilterResult {
        let mut rules = self.rules.iter();
        let good = rules.all(|rule| rule.allows(node, |domain| domain.least, rule.fewest));
        let word = FilterResult::unless(good, SPREAD);
        if self.unread {
            word.and(FilterResult::Unsure("a topology spread constraint cannot be read"))
        } else {
            word
        }
    }

    /// The constraint that excludes the node for good, in words.
    pub fn violated(&self, node: &Node) -> Option<String> {
        let mut rules = self.rules.iter();
        let rule = rules.find(|rule| !rule.allows(node, |domain| domain.least, rule.fewest))?;
        Some(format!(
            "its topologySpreadConstraint (maxSkew {} by {})",
            rule.max_skew, rule.key
        ))
    }

    pub fn is_empty(&self) -> bool {
        self.rules.is_empty()
    }

    /// Whether the next pod may run on the node, given the pods placed so far.
    pub fn allows(&self, node: &Node) -> bool {
        self.rules.iter().all(|rule| {
            let fewest = emptiest(&rule.domains, rule.min_domains, |domain| domain.now);
            rule.allows(node, |domain| domain.now, fewest)
        })
    }

    /// Records that a pod was placed on the node.
    pub fn add(&mut self, pod: &Pod, node: &'a Node) {
        for rule in &mut self.rules {
            let counts = rule.namespace == pod.namespace
                && rule.selector.matches(&pod.labels)
                && rule.nodes.contains(node.name.as_str());
            if let Some(value) = node.labels.get(rule.key).filter(|_| counts) {
                rule.domains.entry(value).or_default().now += 1;
            }
        }
    }
}

impl Rule<'_> {
    /// Whether the node's domain may have one more pod if the emptiest one has `fewest`.
    fn allows(&self, node: &Node, pods: fn(&Domain) -> i64, fewest: i64) -> bool {
        node.labels.get(self.key).is_some_and(|value| {
            let here = self.domains.get(value.as_str()).map_or(0, pods);
            here + self.own - fewest <= self.max_skew
        })
    }
}

/// The number of pods in the emptiest domain; 0 if there are fewer domains than required.
fn emptiest(domains: &BTreeMap<&str, Domain>, min_domains: usize, pods: impl Fn(&Domain) -> i64) -> i64 {
    let fewest = domains.values().map(pods).min();
    fewest.filter(|_| domains.len() >= min_domains).unwrap_or(0)
}

/// Whether the constraint counts the node. A node to be drained is cordoned by then.
fn counts(constraint: &api::TopologySpreadConstraint, pod: &Pod, node: &Node, scene: &Scene<'_>) -> bool {
    let honors = |policy: &Option<String>, default| policy.as_deref().map_or(default, |policy| policy == "Honor");
    let cordoned = node.unschedulable || scene.targets.contains(node.name.as_str());
    (!honors(&constraint.node_affinity_policy, true) || !matches!(affinity::chosen(pod, node), FilterResult::No(_)))
        && (!honors(&constraint.node_taints_policy, false)
            || (affinity::taints(pod, node) == FilterResult::Pass && (!cordoned || pod.tolerates_cordon())))
}

/// `None` if the selector cannot be read.
fn rule<'a>(
    constraint: &'a api::TopologySpreadConstraint,
    pod: &'a Pod,
    scene: &Scene<'a>,
    keyed: &[&'a Node],
) -> Option<Rule<'a>> {
    let key = constraint.topology_key.as_str();
    let selector = Selector::try_from(constraint.label_selector.clone().unwrap_or_default()).ok()?;
    let selector = with_keys(selector, Expression::In, &constraint.match_label_keys, pod);
    // Without a selector, and with an empty one, it counts no pod at all (`countPodsMatchSelector`).
    let counts_none = selector.selects_all();
    let counted = keyed.iter().filter(|node| counts(constraint, pod, node, scene));
    let nodes: BTreeMap<&str, &Node> = counted.map(|node| (node.name.as_str(), *node)).collect();
    let matching = |other: &Pod| {
        !counts_none
            && other.uid != pod.uid
            && other.deletion.is_none()
            && other.namespace == pod.namespace
            && selector.matches(&other.labels)
    };
    let mut domains: BTreeMap<&str, Domain> = BTreeMap::new();
    for node in nodes.values() {
        domains.entry(node.labels.get(key)?).or_default();
    }
    for node in scene.open.iter().filter(|n| nodes.contains_key(n.name.as_str())) {
        domains.entry(node.labels.get(key)?).or_default().open = true;
    }
    let domain_of = |other: &Pod| nodes.get(other.node.as_str())?.labels.get(key);
    let staying = scene.staying.get(pod.namespace.as_str()).into_iter().flatten();
    for other in staying.filter(|other| matching(other)) {
        if let Some(domain) = domain_of(other).and_then(|value| domains.get_mut(value.as_str())) {
            domain.now += 1;
            domain.most += 1;
            domain.least += i64::from(other.priority >= pod.priority);
        }
    }
    let mut coming = 0;
    for other in scene.floating.iter().filter(|other| matching(other)) {
        coming += 1;
        let domain = domain_of(other).and_then(|value| domains.get_mut(value.as_str()));
        if let Some(domain) = domain.filter(|d| !d.open) {
            domain.most += 1;
        }
    }
    let min_domains = usize::try_from(constraint.min_domains.unwrap_or(1)).unwrap_or(1);
    let most = |d: &Domain| if d.open { d.most + coming } else { d.most };
    Some(Rule {
        key,
        fewest: emptiest(&domains, min_domains, most),
        own: i64::from(constraint.label_selector.is_some() && selector.matches(&pod.labels)),
        max_skew: i64::from(constraint.max_skew),
        min_domains,
        domains,
        nodes: nodes.into_keys().filter(|_| !counts_none).collect(),
        namespace: &pod.namespace,
        selector,
    })
}

//! Required pod affinity and anti-affinity, including the anti-affinity of existing pods (`InterPodAffinity`).
//!
//! A term that cannot be read, or that depends on unreadable labels of namespaces, excludes no node and promises none.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use k8s_openapi::api::core::v1 as api;
use kube::core::{Expression, Selector, SelectorExt};
use upkeep::report::Seen;

use super::{kinds::Kind, scene::Scene, words::FilterResult};
use crate::{
    facts::{Node, Pod},
    preflight::pinned::HOSTNAME,
};

/// Why a node rejects a pod.
const AFFINITY: &str = "pod affinity";
pub const ANTI_AFFINITY: &str = "pod anti-affinity";

/// The selector of a term has an operator of a later Kubernetes release.
const UNREADABLE: &str = "a term of pod affinity or anti-affinity cannot be read";

/// A parsed term. Without a selector it matches nothing.
#[derive(Clone)]
struct Term<'a> {
    /// The pod that has this term.
    holder: &'a Pod,
    key: &'a str,
    /// `None`: all namespaces.
    namespaces: Option<BTreeSet<&'a str>>,
    selector: Option<Selector>,
    /// Why it may match fewer pods than here.
    doubt: Option<&'static str>,
}

impl<'a> Term<'a> {
    fn read(term: &'a api::PodAffinityTerm, own: &'a Pod, scene: &Scene<'a>) -> Self {
        let mut doubt = None;
        let mut namespaces: BTreeSet<&str> = term.namespaces.iter().flatten().map(String::as_str).collect();
        let by_labels = term.namespace_selector.clone().map(Selector::try_from);
        let namespaces = match (by_labels, scene.namespaces) {
            (None, _) => {
                if namespaces.is_empty() {
                    namespaces.insert(&own.namespace);
                }
                Some(namespaces)
            }
            (Some(Ok(selector)), _) if selector.selects_all() => None,
            (Some(Ok(selector)), Seen::Known(all)) => {
                let chosen = all.iter().filter(|(_, labels)| selector.matches(labels));
                namespaces.extend(chosen.map(|(name, _)| name.as_str()));
                Some(namespaces)
            }
            (Some(Ok(_)), Seen::Unknown { .. }) => {
                doubt = Some("cannot read the labels of namespaces");
                None
            }
            (Some(Err(_)), _) => {
                doubt = Some(UNREADABLE);
                None
            }
        };
        let selector = term.label_selector.clone().map(Selector::try_from);
        let selector = selector.map(|read| match read {
            Ok(selector) => {
                let selector = with_keys(selector, Expression::In, &term.match_label_keys, own);
                with_keys(selector, Expression::NotIn, &term.mismatch_label_keys, own)
            }
            Err(_) => {
                doubt = Some(UNREADABLE);
                Selector::default()
            }
        });
        Self {
            holder: own,
            key: &term.topology_key,
            namespaces,
            selector,
            doubt,
        }
    }

    fn matches(&self, pod: &Pod) -> bool {
        self.is_in(&pod.namespace) && self.selector.as_ref().is_some_and(|s| s.matches(&pod.labels))
    }

    /// `app=web`, and the topology unless it is the node.
    fn in_words(&self) -> String {
        let pods: String = self.selector.as_ref().map(Selector::to_string).unwrap_or_default();
        let pods: &str = if pods.is_empty() { "any pod" } else { &pods };
        match self.key {
            HOSTNAME => pods.to_owned(),
            key => format!("{pods}, by {key}"),
        }
    }

    fn is_in(&self, namespace: &str) -> bool {
        self.namespaces.as_ref().is_none_or(|all| all.contains(namespace))
    }

    /// Matching pods among those that stay.
    fn found<'s>(&'s self, scene: &'s Scene<'a>) -> impl Iterator<Item = &'a Pod> + 's {
        let namespaces = scene.staying.iter().filter(|(namespace, _)| self.is_in(namespace));
        let pods = namespaces.flat_map(|(_, pods)| pods.iter().copied());
        pods.filter(|pod| self.matches(pod))
    }
}

/// The selector with the pod's own values of `matchLabelKeys` (`In`) and `mismatchLabelKeys` (`NotIn`). Since 1.31 the server
/// merges those of affinity terms when it creates the pod; a duplicate does not change the meaning.
pub fn with_keys(
    mut selector: Selector,
    operator: fn(String, BTreeSet<String>) -> Expression,
    keys: &Option<Vec<String>>,
    own: &Pod,
) -> Selector {
    let values = keys.iter().flatten().filter_map(|key| own.labels.get_key_value(key));
    let expressions = values.map(|(key, value)| operator(key.clone(), [value.clone()].into()));
    selector.extend(expressions);
    selector
}

/// Values of a topology label, with the highest priority of the pods there; `None` if all of them are Terminating.
type Places<'a> = BTreeMap<&'a str, Option<i32>>;

fn note<'a>(places: &mut Places<'a>, value: &'a str, pod: &Pod) {
    let lasts = pod.deletion.is_none().then_some(pod.priority);
    let place = places.entry(value).or_default();
    *place = (*place).max(lasts);
}

/// The anti-affinity terms of pods that stay, without duplicates of the same controller.
pub struct AntiAffinities<'a>(Vec<(Term<'a>, Places<'a>)>);

impl<'a> AntiAffinities<'a> {
    pub fn new(scene: &Scene<'a>) -> Self {
        let mut anti_affinities: Vec<(Term, Places)> = Vec::new();
        let mut known: HashMap<(&str, &str), Vec<(&api::PodAffinityTerm, usize)>> = HashMap::new();
        for pod in scene.staying.values().flatten().copied() {
            for raw in pod.scheduling.pod_anti_affinity() {
                let Some(value) = scene.label(pod, &raw.topology_key) else {
                    continue;
                };
                let owner = pod.owner.as_ref().map_or("", |o| o.uid.as_str());
                let same = known.entry((&pod.namespace, owner)).or_default();
                let index = match same.iter().find(|(other, _)| *other == raw) {
                    Some((_, index)) => *index,
                    None => {
                        let term = Term::read(raw, pod, scene);
                        same.push((raw, anti_affinities.len()));
                        anti_affinities.push((term, Places::new()));
                        anti_affinities.len() - 1
                    }
                };
                note(&mut anti_affinities[index].1, value, pod);
            }
        }
        Self(anti_affinities)
    }
}

/// Where the pods that stay exclude or require a new pod.
pub struct PodAffinity<'a> {
    pod: &'a Pod,
    /// The terms of other pods first.
    against: Vec<(Term<'a>, Places<'a>)>,
    /// The first term of its own affinity, in words.
    wanted: Option<String>,
    /// Topology keys of the pod's own affinity, each with the values where matching pods run and stay.
    beside: Vec<(&'a str, BTreeSet<&'a str>)>,
    /// The result where no such pods run.
    apart: FilterResult,
}

impl<'a> PodAffinity<'a> {
    pub fn of(pod: &'a Pod, scene: &Scene<'a>, anti_affinities: &AntiAffinities<'a>) -> Self {
        let kept_out = anti_affinities.0.iter().filter(|(term, _)| term.matches(pod));
        let kept_out = kept_out.cloned();
        let own = pod.scheduling.pod_anti_affinity().iter().map(|raw| {
            let term = Term::read(raw, pod, scene);
            let mut places = Places::new();
            for other in term.found(scene) {
                if let Some(value) = scene.label(other, term.key) {
                    note(&mut places, value, other);
                }
            }
            (term, places)
        });
        let (beside, apart) = beside(pod, scene);
        let first = pod.scheduling.pod_affinity().first();
        Self {
            pod,
            against: kept_out.chain(own).collect(),
            wanted: first.map(|raw| Term::read(raw, pod, scene).in_words()),
            beside,
            apart,
        }
    }

    pub fn word(&self, node: &Node) -> FilterResult {
        let conflicts = self.conflicts(node).map(|(_, result)| result);
        conflicts.fold(self.company(node), FilterResult::and)
    }

    /// Its affinity in words, if that excludes the node.
    pub fn missing(&self, node: &Node) -> Option<String> {
        let wanted: &String = self.wanted.as_ref()?;
        matches!(self.company(node), FilterResult::No(_)).then(|| format!("its podAffinity ({wanted})"))
    }

    /// The anti-affinity that excludes the node in words, and its topology key. That of the pod itself is preferred.
    pub fn rival(&self, node: &Node) -> Option<(String, String)> {
        let mut lasting = self.conflicts(node);
        let (term, _) = lasting.rfind(|(_, result)| matches!(result, FilterResult::No(_)))?;
        let text: String = match term.holder.uid == self.pod.uid {
            true => format!("its podAntiAffinity ({})", term.in_words()),
            false => format!("the podAntiAffinity of pod {}", term.holder.full_name()),
        };
        Some((text, term.key.to_owned()))
    }

    fn company(&self, node: &Node) -> FilterResult {
        let here = |key: &str| node.labels.get(key).map(String::as_str);
        let is_beside = |(key, values): &(&str, BTreeSet<&str>)| here(key).is_some_and(|value| values.contains(value));
        if self.beside.iter().any(|(key, _)| here(key).is_none()) {
            FilterResult::No(AFFINITY)
        } else if self.beside.iter().all(is_beside) {
            FilterResult::Pass
        } else {
            self.apart
        }
    }

    fn conflicts(&self, node: &Node) -> impl DoubleEndedIterator<Item = (&Term<'a>, FilterResult)> {
        self.against.iter().filter_map(move |(term, places)| {
            let holder: Option<i32> = *places.get(node.labels.get(term.key)?.as_str())?;
            let result = match (holder, term.doubt) {
                (_, Some(doubt)) => FilterResult::Unsure(doubt),
                (Some(priority), _) if priority >= self.pod.priority => FilterResult::No(ANTI_AFFINITY),
                _ => FilterResult::Later(ANTI_AFFINITY),
            };
            Some((term, result))
        })
    }
}

/// Where matching pods run, by the keys of the pod's own affinity, and the result for all other places. An existing pod
/// must match all terms, and share the place under each of their keys. Matching pods that are not placed yet may start
/// anywhere. The first pod of a group with affinity to itself may run anywhere.
fn beside<'a>(pod: &'a Pod, scene: &Scene<'a>) -> (Vec<(&'a str, BTreeSet<&'a str>)>, FilterResult) {
    let terms = pod.scheduling.pod_affinity().iter();
    let terms: Vec<Term> = terms.map(|term| Term::read(term, pod, scene)).collect();
    let all = |other: &Pod| terms.iter().all(|term| term.matches(other));
    let doubt = terms.iter().find_map(|term| term.doubt);
    // With a doubtful term, no place is certain.
    let first = terms.first().filter(|_| doubt.is_none());
    let company = first.into_iter().flat_map(|term| term.found(scene));
    let company: Vec<&Pod> = company.filter(|other| all(other)).collect();
    let is_coming = || scene.floating.iter().any(|other| other.uid != pod.uid && all(other));
    let apart = match doubt {
        Some(doubt) => FilterResult::Unsure(doubt),
        None if is_coming() => FilterResult::Unsure("it must run beside pods that are scheduled at the same time"),
        None if company.is_empty() && all(pod) => FilterResult::Pass,
        None => FilterResult::No(AFFINITY),
    };
    let places = terms.iter().map(|term| {
        let values = company.iter().filter_map(|other| scene.label(other, term.key));
        (term.key, values.collect())
    });
    (places.collect(), apart)
}

/// For each kind of planned pods, the kinds that cannot run beside it, each with the topology key.
pub fn rivals<'a>(kinds: &[Kind<'a>], scene: &Scene<'a>) -> Vec<BTreeSet<(usize, &'a str)>> {
    let mut rivals = vec![BTreeSet::new(); kinds.len()];
    for (a, kind) in kinds.iter().enumerate() {
        for raw in kind.pod.scheduling.pod_anti_affinity() {
            let term = Term::read(raw, kind.pod, scene);
            for (b, _) in kinds.iter().enumerate().filter(|(_, other)| term.matches(other.pod)) {
                rivals[a].insert((b, term.key));
                rivals[b].insert((a, term.key));
            }
        }
    }
    rivals
}

//! Which pods of other nodes matter for a drain, as a few label selectors. A large cluster has too many to read all.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::apimachinery::pkg::apis::meta::v1::LabelSelector;
use kube::core::{Expression, Selector, SelectorExt as _};

use crate::facts::{DNS_LABELS, Facts, Owner, Pod, Uid};

/// Beyond so many lists, one list of all pods is cheaper.
const MOST_LISTS: usize = 128;
/// Proxies commonly limit a request line to 8 KiB, and the encoding of a selector makes it longer.
const LONGEST_SELECTOR: usize = 4_000;

/// One list of pods. The default selects all pods of the cluster.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct PodQuery {
    /// `None` means all namespaces.
    pub namespace: Option<String>,
    pub labels: Selector,
}

impl PodQuery {
    pub fn selects_all(&self) -> bool {
        self.namespace.is_none() && self.labels.selects_all()
    }

    pub fn matches(&self, pod: &Pod) -> bool {
        self.namespace.as_ref().is_none_or(|own| *own == pod.namespace) && self.labels.matches(&pod.labels)
    }
}

/// The accepted values of each label.
type Values = BTreeMap<String, BTreeSet<String>>;

/// Selectors with the same namespace and the same label keys share one list, which can contain more pods than they match.
#[derive(Debug, Default)]
pub struct PodQueries(BTreeMap<(Option<String>, Vec<String>), Values>);

impl PodQueries {
    /// What the checks need besides the pods of whole nodes: other replicas, the pods that budgets count, those that
    /// restrict where a replacement can run, and cluster DNS.
    pub fn for_checks(facts: &Facts) -> Self {
        let mut queries = Self::default();
        let daemon_sets: Option<&Vec<_>> = facts.daemon_sets.known();
        let exists = |owner: &Owner| daemon_sets.is_none_or(|all| all.iter().any(|set| set.uid == owner.uid));
        let stays = |pod: &Pod| pod.mirror || pod.owner.as_ref().is_some_and(|o| o.is_daemon_set() && exists(o));
        for pod in facts.on_targets().filter(|pod| !stays(pod)) {
            if let Some(owner) = &pod.owner {
                queries.add_replicas(&pod.namespace, owner, &facts.selectors);
            }
            for selector in facts.budgets_of(pod).filter_map(|budget| budget.selector()) {
                queries.add(Some(&pod.namespace), selector.clone());
            }
            queries.add_constraints(pod);
            if pod.is_dns() {
                DNS_LABELS
                    .into_iter()
                    .for_each(|label| queries.add(None, Selector::from_iter([label])));
            }
        }
        queries
    }

    /// The pods of a controller. If its selector is unknown, they can be any pods of the namespace.
    pub fn add_replicas(&mut self, namespace: &str, owner: &Owner, selectors: &BTreeMap<Uid, Selector>) {
        if !owner.is_daemon_set() {
            self.add(Some(namespace), selectors.get(&owner.uid).cloned().unwrap_or_default());
        }
    }

    fn add_constraints(&mut self, pod: &Pod) {
        let read = |selector: &LabelSelector| Selector::try_from(selector.clone()).unwrap_or_default();
        let scheduling = &pod.scheduling;
        let required = scheduling
            .spread
            .iter()
            .filter(|c| c.when_unsatisfiable == "DoNotSchedule");
        for selector in required.filter_map(|constraint| constraint.label_selector.as_ref()) {
            self.add(Some(&pod.namespace), read(selector));
        }
        for term in scheduling.pod_affinity().iter().chain(scheduling.pod_anti_affinity()) {
            let Some(selector) = &term.label_selector else { continue };
            let is_local: bool = term.namespace_selector.is_none()
                && term.namespaces.iter().flatten().all(|name| *name == pod.namespace);
            self.add(is_local.then_some(&pod.namespace), read(selector));
        }
    }

    /// Keeps only the requirements for certain values, so the list is never narrower than the selector.
    fn add(&mut self, namespace: Option<&str>, selector: Selector) {
        let required = selector.into_iter().filter_map(|expression| match expression {
            Expression::Equal(key, value) => Some((key, BTreeSet::from([value]))),
            Expression::In(key, values) => Some((key, values)),
            _ => None,
        });
        let required: Values = required
            .filter(|(key, values)| is_plain(key) && values.iter().all(|value| is_plain(value)))
            .collect();
        let group = (namespace.map(str::to_owned), required.keys().cloned().collect());
        let merged: &mut Values = self.0.entry(group).or_default();
        for (key, values) in required {
            merged.entry(key).or_default().extend(values);
        }
    }

    pub fn into_lists(self) -> Vec<PodQuery> {
        let each = self.0.into_iter().map(|((namespace, _), values)| {
            let labels: Selector = values.into_iter().map(|(key, all)| Expression::In(key, all)).collect();
            let labels = Some(labels).filter(|labels| labels.to_string().len() <= LONGEST_SELECTOR);
            PodQuery {
                namespace,
                labels: labels.unwrap_or_default(),
            }
        });
        let mut lists: Vec<PodQuery> = each.collect();
        let whole = lists.iter().filter(|list| list.labels.selects_all());
        let whole: BTreeSet<Option<String>> = whole.map(|list| list.namespace.clone()).collect();
        lists.retain(|list| !whole.contains(&list.namespace));
        if whole.contains(&None) || lists.len() + whole.len() > MOST_LISTS {
            return vec![PodQuery::default()];
        }
        lists.extend(whole.into_iter().map(|namespace| PodQuery {
            namespace,
            labels: Selector::default(),
        }));
        lists
    }
}

/// Servers before Kubernetes 1.27 store selectors with any text, which could change the meaning of a query.
fn is_plain(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_ascii_alphanumeric() || "-_./".contains(c))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn lists(selectors: &[(Option<&str>, Value)]) -> Vec<String> {
        let mut queries = PodQueries::default();
        for (namespace, selector) in selectors {
            let selector: LabelSelector = serde_json::from_value(selector.clone()).unwrap();
            queries.add(*namespace, selector.try_into().unwrap());
        }
        let text = |list: PodQuery| format!("{}: {}", list.namespace.as_deref().unwrap_or("*"), list.labels);
        queries.into_lists().into_iter().map(text).collect()
    }

    fn app(name: &str) -> Value {
        json!({"matchLabels": {"app": name}})
    }

    #[test]
    fn selectors_with_the_same_keys_share_a_list() {
        let two = json!({"matchLabels": {"app": "db", "role": "main"}});
        assert_eq!(
            lists(&[
                (Some("a"), app("web")),
                (Some("a"), app("api")),
                (Some("a"), two),
                (Some("b"), app("web"))
            ]),
            [
                "a: app in (api,web)",
                "a: app in (db),role in (main)",
                "b: app in (web)"
            ]
        );
    }

    #[test]
    fn a_selector_that_cannot_be_sent_widens_its_list() {
        let exists = json!({"matchExpressions": [{"key": "app", "operator": "Exists"}]});
        for odd in [exists, app("x),b in (y"), app(""), app(&"x".repeat(5_000)), json!({})] {
            let found = lists(&[
                (Some("a"), app("web")),
                (Some("a"), odd.clone()),
                (Some("b"), app("web")),
            ]);
            assert_eq!(found, ["b: app in (web)", "a: "], "{odd}");
            assert_eq!(lists(&[(Some("a"), app("web")), (None, odd)]), ["*: "]);
        }
    }

    #[test]
    fn too_many_lists_become_one() {
        let names: Vec<String> = (0..=MOST_LISTS).map(|index| format!("n{index}")).collect();
        let all: Vec<_> = names.iter().map(|name| (Some(name.as_str()), app("web"))).collect();
        assert_eq!(lists(&all[1..]).len(), MOST_LISTS);
        assert_eq!(lists(&all), ["*: "]);
    }
}

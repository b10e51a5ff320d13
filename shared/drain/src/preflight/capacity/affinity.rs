//! Taints, node selectors and required node affinity (`TaintToleration`, `NodeAffinity`).

use k8s_openapi::api::core::v1 as api;
use upkeep::ui::list;

use super::words::FilterResult;
use crate::facts::{Node, Pod, tolerates};

/// Taints that controllers set and remove by themselves, as conditions change or a node becomes ready.
const PASSING: [&str; 4] = [
    "node.kubernetes.io/",
    "node.cloudprovider.kubernetes.io/",
    // The cluster autoscaler expects taints with these prefixes to disappear once a node is up.
    "startup-taint.cluster-autoscaler.kubernetes.io/",
    "ignore-taint.cluster-autoscaler.kubernetes.io/",
];

/// A requirement has an operator of a later Kubernetes release.
const OPERATOR: &str = "a toleration or node affinity has an operator that this version does not know";

/// Whether the pod tolerates the node's taints.
pub fn taints(pod: &Pod, node: &Node) -> FilterResult {
    let results = node.taints.iter().map(|one| taint(pod, one));
    results.fold(FilterResult::Pass, FilterResult::and)
}

/// `PreferNoSchedule` excludes no pod.
pub fn taint(pod: &Pod, taint: &api::Taint) -> FilterResult {
    if !matches!(taint.effect.as_str(), "NoSchedule" | "NoExecute") {
        return FilterResult::Pass;
    }
    let value = taint.value.as_deref().unwrap_or("");
    let tolerated = |t: &api::Toleration| tolerates(t, &taint.key, &taint.effect, value);
    let passing = PASSING.iter().any(|prefix| taint.key.starts_with(prefix));
    match decided(pod.tolerations.iter().map(tolerated), true) {
        Some(true) => FilterResult::Pass,
        None => FilterResult::Unsure(OPERATOR),
        Some(false) if passing || taint.key.ends_with("/agent-not-ready") => FilterResult::Later("taint"),
        Some(false) => FilterResult::No("taint"),
    }
}

/// `disk=ssd and zone In a, b, or gpu Exists`.
pub fn in_words(selector: &api::NodeSelector) -> String {
    let requirement =
        |one: &api::NodeSelectorRequirement| match (one.operator.as_str(), one.values.as_deref().unwrap_or_default()) {
            ("In", [value]) => format!("{}={value}", one.key),
            (operator, []) => format!("{} {operator}", one.key),
            (operator, values) => format!("{} {operator} {}", one.key, list(values, 3)),
        };
    let terms = selector.node_selector_terms.iter().take(3).map(|term| {
        let all = term.match_expressions.iter().chain(&term.match_fields).flatten();
        Vec::from_iter(all.take(3).map(requirement)).join(" and ")
    });
    Vec::from_iter(terms).join(", or ")
}

/// Whether the pod's node selector and required node affinity match the node.
pub fn chosen(pod: &Pod, node: &Node) -> FilterResult {
    let mut wanted = pod.scheduling.node_selector.iter();
    let plain = wanted.all(|(key, value)| node.labels.get(key) == Some(value));
    let affinity = pod.scheduling.node_affinity().filter(|_| plain);
    match affinity.map_or(Some(plain), |selector| judged(selector, node)) {
        Some(chosen) => FilterResult::unless(chosen, "node affinity"),
        None => FilterResult::Unsure(OPERATOR),
    }
}

/// Whether any term of a node selector matches. A term that cannot be evaluated counts as matching.
pub fn selects(selector: &api::NodeSelector, node: &Node) -> bool {
    judged(selector, node) != Some(false)
}

/// Whether any term matches; `None` if that cannot be determined. An empty term matches nothing.
fn judged(selector: &api::NodeSelector, node: &Node) -> Option<bool> {
    let terms = selector.node_selector_terms.iter().map(|term| {
        let labels = term.match_expressions.as_deref().unwrap_or_default();
        let fields = term.match_fields.as_deref().unwrap_or_default();
        if labels.is_empty() && fields.is_empty() {
            return Some(false);
        }
        let value = |key: &str| node.labels.get(key).map(String::as_str);
        let labels = labels.iter().map(|r| meets(r, value(&r.key)));
        let fields = fields.iter().map(|r| match r.key.as_str() {
            "metadata.name" => meets(r, Some(&node.name)),
            _ => None,
        });
        decided(labels.chain(fields), false)
    });
    decided(terms, true)
}

/// Three-valued "any" (`alone` is true) or "all" (`alone` is false): one value equal to `alone` decides, an unknown one
/// otherwise makes the result unknown.
fn decided(words: impl Iterator<Item = Option<bool>>, alone: bool) -> Option<bool> {
    let mut is_sure = true;
    for word in words {
        match word {
            Some(word) if word == alone => return Some(alone),
            Some(_) => {}
            None => is_sure = false,
        }
    }
    is_sure.then_some(!alone)
}

/// Whether the value meets the requirement; `None` if this build does not know the operator.
fn meets(requirement: &api::NodeSelectorRequirement, value: Option<&str>) -> Option<bool> {
    let values = requirement.values.as_deref().unwrap_or_default();
    let listed = value.is_some_and(|v| values.iter().any(|listed| listed == v));
    let numbers = || Some((value?.parse::<i64>().ok()?, values.first()?.parse::<i64>().ok()?));
    Some(match requirement.operator.as_str() {
        "In" => listed,
        "NotIn" => !listed,
        "Exists" => value.is_some(),
        "DoesNotExist" => value.is_none(),
        "Gt" => numbers().is_some_and(|(v, bound)| v > bound),
        "Lt" => numbers().is_some_and(|(v, bound)| v < bound),
        _ => return None,
    })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::rules::testkit::{node, pod};

    #[test]
    fn requirements_on_labels() {
        let node = node("n", json!({"metadata": {"labels": {"disk": "ssd", "gen": "7"}}}));
        let table = [
            (json!({"key": "disk", "operator": "In", "values": ["hdd", "ssd"]}), true),
            (json!({"key": "disk", "operator": "In", "values": ["hdd"]}), false),
            (json!({"key": "absent", "operator": "In", "values": [""]}), false),
            (json!({"key": "disk", "operator": "NotIn", "values": ["ssd"]}), false),
            (json!({"key": "absent", "operator": "NotIn", "values": ["ssd"]}), true),
            (json!({"key": "disk", "operator": "Exists"}), true),
            (json!({"key": "absent", "operator": "Exists"}), false),
            (json!({"key": "absent", "operator": "DoesNotExist"}), true),
            (json!({"key": "disk", "operator": "DoesNotExist"}), false),
            (json!({"key": "gen", "operator": "Gt", "values": ["6"]}), true),
            (json!({"key": "gen", "operator": "Gt", "values": ["7"]}), false),
            (json!({"key": "gen", "operator": "Lt", "values": ["8"]}), true),
            (json!({"key": "disk", "operator": "Lt", "values": ["8"]}), false),
            (json!({"key": "disk", "operator": "FromTheFuture"}), true),
        ];
        for (requirement, expected) in table {
            let text = requirement.to_string();
            let terms = json!({"nodeSelectorTerms": [{"matchExpressions": [requirement]}]});
            assert_eq!(
                selects(&serde_json::from_value(terms).unwrap(), &node),
                expected,
                "{text}"
            );
        }
    }

    #[test]
    fn terms_are_alternatives_and_an_empty_one_matches_nothing() {
        let node = node("n", json!({}));
        let field = |name: &str| json!({"matchFields": [{"key": "metadata.name", "operator": "In", "values": [name]}]});
        let table = [
            (json!([field("n")]), true),
            (json!([field("m")]), false),
            (json!([field("m"), field("n")]), true),
            (json!([{}]), false),
            (json!([]), false),
        ];
        for (terms, expected) in table {
            let text = terms.to_string();
            let selector = serde_json::from_value(json!({"nodeSelectorTerms": terms})).unwrap();
            assert_eq!(selects(&selector, &node), expected, "{text}");
        }
    }

    #[test]
    fn taints_and_tolerations() {
        let hard = json!([{"key": "dedicated", "value": "db", "effect": "NoSchedule"}]);
        let table = [
            (hard.clone(), json!([]), FilterResult::No("taint")),
            (
                hard.clone(),
                json!([{"key": "dedicated", "value": "db"}]),
                FilterResult::Pass,
            ),
            (
                hard.clone(),
                json!([{"key": "dedicated", "value": "web"}]),
                FilterResult::No("taint"),
            ),
            (
                hard.clone(),
                json!([{"key": "dedicated", "operator": "Exists", "effect": "NoExecute"}]),
                FilterResult::No("taint"),
            ),
            (hard.clone(), json!([{"operator": "Exists"}]), FilterResult::Pass),
            (
                hard,
                json!([{"key": "dedicated", "operator": "Gt", "value": "1"}]),
                FilterResult::Unsure(OPERATOR),
            ),
            (
                json!([{"key": "x", "effect": "PreferNoSchedule"}]),
                json!([]),
                FilterResult::Pass,
            ),
            (
                json!([{"key": "node.kubernetes.io/disk-pressure", "effect": "NoSchedule"}]),
                json!([]),
                FilterResult::Later("taint"),
            ),
            (
                json!([{"key": "node.cilium.io/agent-not-ready", "effect": "NoExecute"}]),
                json!([]),
                FilterResult::Later("taint"),
            ),
            (
                json!([{"key": "node.kubernetes.io/disk-pressure", "effect": "NoSchedule"}, {"key": "x", "effect": "NoExecute"}]),
                json!([]),
                FilterResult::No("taint"),
            ),
        ];
        for (taints_json, tolerations, expected) in table {
            let text = format!("{taints_json} {tolerations}");
            let node = node("n", json!({"spec": {"taints": taints_json}}));
            let pod = pod("p", "x", "web", json!({"spec": {"tolerations": tolerations}}));
            assert_eq!(taints(&pod, &node), expected, "{text}");
        }
    }
}

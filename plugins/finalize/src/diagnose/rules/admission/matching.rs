//! Whether a webhook reviews a request: its rules, its selectors, and what this run bypasses. Match conditions are CEL,
//! which is not evaluated here.

use k8s_openapi::api::core::v1 as core;
use serde_json::Value;
use upkeep::webhooks::{Labels, Match, covers, restricts, selects};

use crate::{
    diagnose::{Answered, Lookup},
    facts::{Item, Key, annotations::MATCH_CONDITION},
};

/// `entry` is a webhook of a configuration, or a policy in the same form.
pub fn matches(lookup: &Lookup<'_>, entry: &Value, item: Item<'_>, operation: &str) -> Answered<Match> {
    matches_part(lookup, entry, item, "", operation)
}

/// The same for a subresource.
pub fn matches_part(
    lookup: &Lookup<'_>,
    entry: &Value,
    item: Item<'_>,
    subresource: &str,
    operation: &str,
) -> Answered<Match> {
    let name = item.namespace.as_deref().unwrap_or(&item.name);
    if !covers(entry, item.kind, subresource, operation) || is_bypassed(entry, name) {
        return Ok(Match::No);
    }
    let mut sure = match entry["matchConditions"].as_array() {
        Some(all) if !all.is_empty() => Match::Maybe,
        _ => Match::Yes,
    };
    let of_namespace = match &item.namespace {
        Some(namespace) => Some(Key::of_namespace(namespace)),
        None => item.kind.is("", "Namespace").then(|| item.key()),
    };
    if let Some(namespace) = of_namespace.filter(|_| restricts(&entry["namespaceSelector"])) {
        let labels = match lookup.typed::<core::Namespace>(&namespace)? {
            Ok(namespace) => namespace.metadata.labels.unwrap_or_default(),
            Err(_) => return Ok(Match::Maybe),
        };
        sure = sure.min(selects(&entry["namespaceSelector"], &labels));
    }
    if subresource == "eviction" {
        // The object of the request is the Eviction, which has no labels.
        sure = sure.min(selects(&entry["objectSelector"], &Labels::new()));
    } else if restricts(&entry["objectSelector"]) {
        let Some(labels) = lookup.raw(&item.key())?.ok().and_then(labels) else {
            return Ok(Match::Maybe);
        };
        sure = sure.min(selects(&entry["objectSelector"], &labels));
    }
    Ok(sure)
}

/// Whether a run of this plugin bypasses the webhook for this namespace, or for the object of this name.
pub fn is_bypassed(entry: &Value, name: &str) -> bool {
    let mut conditions = entry["matchConditions"].as_array().into_iter().flatten();
    let quoted = Value::from(name).to_string();
    conditions.any(|c| c["name"] == MATCH_CONDITION && c["expression"].as_str().is_some_and(|e| e.contains(&quoted)))
}

/// Nothing if they cannot be read. That is not the same as no labels.
fn labels(object: &Value) -> Option<Labels> {
    match &object["metadata"]["labels"] {
        Value::Null => Some(Labels::new()),
        labels => serde_json::from_value(labels.clone()).ok(),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use serde_json::json;

    use super::*;
    use crate::diagnose::{
        Unanswered,
        testing::{Cluster, deleting, webhook},
    };

    #[test]
    fn what_a_run_bypasses_reviews_nothing() {
        let condition = |name: &str| json!({"name": name, "expression": r#"!(request.namespace == "s")"#});
        assert!(is_bypassed(
            &json!({"matchConditions": [condition(MATCH_CONDITION)]}),
            "s"
        ));
        assert!(!is_bypassed(
            &json!({"matchConditions": [condition(MATCH_CONDITION)]}),
            "t"
        ));
        assert!(!is_bypassed(&json!({"matchConditions": [condition("own")]}), "s"));
        assert!(!is_bypassed(&json!({}), "s"));
    }

    #[test]
    fn labels_that_cannot_be_read_are_not_none() {
        let of = |metadata: Value| labels(&json!({"metadata": metadata}));
        let one = Labels::from([("a".to_owned(), "1".to_owned())]);
        assert_eq!(of(json!({"labels": {"a": "1"}, "managedFields": 7})), Some(one));
        assert_eq!(of(json!({})), Some(Labels::new()));
        assert_eq!(of(json!({"labels": {"a": 1}})), None);
    }

    #[test]
    fn selectors_of_a_webhook() {
        let found = |entry: &Value, cluster: Cluster| {
            let found = cluster.settle(|lookup| {
                let (kind, object) = lookup.target_object().ok_or(Unanswered)?;
                matches(lookup, entry, Item::new(kind, &object), "DELETE")
            });
            found.unwrap()
        };
        let cluster = || {
            let namespace = json!({"metadata": {"name": "shop", "labels": {"team": "shop"}}});
            Cluster::of("configmaps", deleting("x", &[], json!({}))).with("namespaces", namespace)
        };
        let with = |selector: &str, team: &str| {
            let mut entry = webhook("w.example.com");
            entry[selector] = json!({"matchLabels": {"team": team}});
            entry
        };
        assert_eq!(found(&webhook("w.example.com"), cluster()), Match::Yes);
        assert_eq!(found(&with("namespaceSelector", "shop"), cluster()), Match::Yes);
        assert_eq!(found(&with("namespaceSelector", "other"), cluster()), Match::No);
        assert_eq!(found(&with("objectSelector", "shop"), cluster()), Match::No);
        let unreadable = cluster().forbids("get namespaces");
        assert_eq!(found(&with("namespaceSelector", "other"), unreadable), Match::Maybe);
    }
}

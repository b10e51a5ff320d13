//! The last resort for a namespace with content that can never be listed: the namespace is removed without that
//! content.
//!
//! This is only offered when everything that can be listed is deleted. Otherwise that would be left behind, too.

use std::collections::BTreeSet;

use k8s_openapi::api::core::v1 as core;
use upkeep::{finding::Finding, report::ObjRef};

use super::{content::Content, finalizers::KUBERNETES, reference, spec_finalizers};
use crate::{
    diagnose::{Answered, Draft, Lookup, lookup::Fetched, rules::UNREADABLE},
    facts::{Object, Query},
    knowledge::Risk,
    remedy::{Fix, Force, Remedy},
};

/// API groups whose objects are computed for each request.
const METRICS: [&str; 3] = ["metrics.k8s.io", "custom.metrics.k8s.io", "external.metrics.k8s.io"];

/// Adds the remedy to the causes that keep content from being listed.
pub fn offer_to_abandon(lookup: &Lookup<'_>, draft: &mut Draft, namespace: &core::Namespace, content: &Content<'_>) {
    let is_held = spec_finalizers(namespace).contains(&KUBERNETES);
    let Ok(unlisted) = unlisted(lookup, draft) else { return };
    if !is_held || !content.items.is_empty() || unlisted.is_empty() {
        return;
    }
    let unlisted: Vec<String> = unlisted.into_iter().collect();
    let stored: Vec<&String> = unlisted
        .iter()
        .filter(|group| !METRICS.contains(&group.as_str()))
        .collect();
    let is_aggregated = |group: &&String| lookup.discovery().dark.iter().any(|api| api.group == **group);
    let place = if stored.iter().any(is_aggregated) {
        "the storage of their API"
    } else {
        "etcd"
    };
    let (stays, risk) = match stored.len() {
        0 => ("metrics are not stored, so nothing stays".to_owned(), Risk::Bookkeeping),
        all if all == unlisted.len() => (format!("any that exist stay in {place}"), Risk::Orphans),
        some => (
            format!("any {} stay in {place}", upkeep::ui::list(stored, some)),
            Risk::Orphans,
        ),
    };
    let text = format!(
        "remove the namespace although its {} cannot be listed; {stays} (--leave-behind={})",
        unlisted.join(", "),
        unlisted.join(",")
    );
    let ObjRef { name, uid, .. } = reference(namespace);
    let fix = Fix::AbandonContent {
        namespace: name,
        uid,
        unlisted,
    };
    let remedy = Remedy::fix(Force::Finalize, text, fix).risk(risk);
    for cause in draft.causes.values_mut() {
        if ["apiservice-down", "conversion-down", "version-gone", UNREADABLE].contains(&cause.key.id) {
            cause.remedies.push(remedy.clone());
        }
    }
}

/// Refuses names in `--leave-behind` that have no effect: they can be listed, or do not exist.
pub fn leave_behind(lookup: &Lookup<'_>, draft: &mut Draft) {
    let target = lookup.target();
    let is_namespace = target.is_namespace();
    let named = &lookup.facts.leave_behind;
    if named.is_empty() {
        return;
    }
    let Ok(unlisted) = unlisted(lookup, draft) else { return };
    // Without these lists it is unknown which kinds exist.
    if is_namespace && registered(lookup).iter().any(|list| matches!(list, Ok(Err(_)))) {
        return;
    }
    let group = |resource: &str| resource.split_once('.').map(|(_, group)| group.to_owned());
    let is_unlisted = |named: &str| {
        let mut unlisted = unlisted.iter();
        unlisted
            .any(|u| u == named || group(u).as_deref() == Some(named) || group(named).as_deref() == Some(u.as_str()))
    };
    let names: Vec<&str> = unlisted.iter().map(String::as_str).collect();
    for named in named.iter().filter(|named| !is_namespace || !is_unlisted(named)) {
        let mut kinds = lookup.discovery().kinds.iter();
        let is_served = kinds.any(|kind| kind.resource() == *named || kind.group == *named);
        let why = match (is_namespace, is_served) {
            (false, _) => "it only applies to namespaces",
            (true, true) => "these objects can be listed",
            (true, false) => "there is no such resource or API group",
        };
        let hint: String = match names.as_slice() {
            _ if !is_namespace => "omit the flag".into(),
            [] => "everything can be listed: omit the flag".into(),
            names => format!("these cannot be listed: {}", names.join(", ")),
        };
        draft.notes.push(
            Finding::refusal(
                "leave-behind-unused",
                format!("--leave-behind={named} has no effect: {why}"),
            )
            .about([ObjRef::cluster("namespace", &target.name, "")])
            .hint(hint),
        );
    }
}

/// Group and plural of the two kinds that register others.
const REGISTRIES: [(&str, &str); 2] = [
    ("apiregistration.k8s.io", "apiservices"),
    ("apiextensions.k8s.io", "customresourcedefinitions"),
];

fn registered<'a>(lookup: &Lookup<'a>) -> [Fetched<'a, &'a [Object]>; 2] {
    REGISTRIES.map(|(group, plural)| lookup.metadata(&Query::metadata_in(None, group, plural, None)))
}

/// Resources and groups that may have objects that were not listed: APIs that are unavailable, kinds that cannot be
/// listed, and what is registered but not served.
fn unlisted(lookup: &Lookup<'_>, draft: &Draft) -> Answered<BTreeSet<String>> {
    let discovery = lookup.discovery();
    let mut unlisted = draft.unlisted.clone();
    unlisted.extend(discovery.dark.iter().map(|api| api.group.clone()));
    // Queried together.
    let [services, definitions] = registered(lookup);
    // Without these lists it is unknown which kinds exist.
    let (Ok(services), Ok(definitions)) = (services?, definitions?) else {
        return Ok(BTreeSet::new());
    };
    for service in services {
        let (_, group) = service.name.split_once('.').unwrap_or_default();
        let is_served = discovery.kinds.iter().any(|k| k.group == group);
        if !group.is_empty() && !is_served {
            unlisted.insert(group.to_owned());
        }
    }
    for definition in definitions {
        let (plural, group) = definition.name.split_once('.').unwrap_or_default();
        if discovery.versions(group, plural).next().is_none() {
            unlisted.insert(definition.name.clone());
        }
    }
    Ok(unlisted)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::diagnose::testing::{Cluster, check, deleting, lease};

    #[test]
    fn namespaces_with_content_that_cannot_be_listed() {
        let cluster = || {
            let target = deleting("shop", &[], json!({"spec": {"finalizers": ["kubernetes"]}}));
            Cluster::of("namespaces", target)
                .with("leases", lease("kube-controller-manager", 1))
                .refuses("list orders", 500, "unexpected EOF")
        };
        let left = |named: &str| {
            let mut cluster = cluster();
            cluster.facts.leave_behind = vec![named.to_owned()];
            cluster
        };
        let object = json!({"metadata": {"name": "x"}});
        check([
            ("the rest is deleted", cluster(), &["unreadable: AbandonContent"]),
            ("there is more", cluster().with("configmaps", object), &["unreadable"]),
            ("unreadable", cluster().forbids("list apiservices"), &["unreadable"]),
            (
                "it may stay",
                left("orders.shop.example.com"),
                &["unreadable: AbandonContent"],
            ),
            (
                "another one may stay",
                left("pods"),
                &["unreadable: AbandonContent", "note leave-behind-unused"],
            ),
        ]);
    }
}

//! Namespaces that would be removed without their content, and objects whose namespace was.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::api::core::v1 as core;
use upkeep::{
    finding::Finding,
    hint::run,
    report::ObjRef,
    ui::{command, plural},
};

use super::everything;
use crate::{
    diagnose::{Lookup, disarmed},
    facts::{Item, Key, Query, is_content},
};

/// Namespaces with empty `spec.finalizers` that are not being deleted.
pub fn without_finalizers(lookup: &Lookup<'_>) -> Vec<Finding> {
    let namespaces = namespaces(lookup).unwrap_or_default();
    let living = namespaces.iter().filter(|n| n.metadata.deletion_timestamp.is_none());
    let findings = living.filter_map(|namespace| {
        let name = namespace.metadata.name.as_deref().unwrap_or_default();
        disarmed(namespace, &format!("namespace/{name}"))
    });
    findings.collect()
}

/// Objects by the namespace that does not exist.
pub type Groups = BTreeMap<String, Vec<(Key, ObjRef)>>;

#[derive(Debug, Default, PartialEq)]
pub struct Orphans {
    pub groups: Groups,
    /// Kinds that cannot be listed. They may have more.
    pub unlisted: Vec<Finding>,
}

impl Orphans {
    pub fn is_empty(&self) -> bool {
        self.groups.is_empty() && self.unlisted.is_empty()
    }
}

/// Every object whose namespace does not exist.
pub fn orphans(lookup: &Lookup<'_>) -> Orphans {
    let (content, unlisted) = everything(lookup, |kind| kind.namespaced);
    let groups = content.map(|items| groups(lookup, &items)).unwrap_or_default();
    Orphans { groups, unlisted }
}

/// The objects in `items` whose namespace does not exist.
pub fn groups(lookup: &Lookup<'_>, items: &[Item<'_>]) -> Groups {
    let mut groups = Groups::new();
    let Some(namespaces) = namespaces(lookup) else {
        return groups;
    };
    let names: BTreeSet<String> = namespaces.into_iter().filter_map(|n| n.metadata.name).collect();
    for item in items {
        if let Some(namespace) = item.namespace.as_ref().filter(|name| !names.contains(*name)) {
            let group = groups.entry(namespace.clone()).or_default();
            group.push((item.key(), item.reference()));
        }
    }
    // Events only report about the others.
    for objects in groups.values_mut() {
        objects.sort_by_key(|(key, _)| (key.plural == "events", key.group.is_empty()));
    }
    // Objects that were deleted with their namespace meanwhile are no orphans.
    groups.retain(|_, objects| {
        objects
            .first()
            .is_some_and(|(key, _)| matches!(lookup.raw(key), Ok(Ok(_))))
    });
    groups
}

/// What is left of a namespace that was just removed without its content.
pub fn left_in(lookup: &Lookup<'_>, namespace: &str) -> Option<Finding> {
    let kinds = lookup.discovery().preferred();
    let kinds = kinds.filter(|kind| kind.namespaced && is_content(kind));
    let left = kinds.flat_map(|kind| {
        let objects = lookup.metadata(&Query::metadata(kind, Some(namespace)));
        let objects = objects.ok().and_then(Result::ok).unwrap_or_default().iter();
        objects.map(move |object| Item::new(kind, object).reference())
    });
    let left: Vec<ObjRef> = left.collect();
    (!left.is_empty()).then(|| finding(namespace, left))
}

pub fn findings(groups: Groups) -> Vec<Finding> {
    let findings = groups.into_iter().map(|(namespace, objects)| {
        let objects = objects.into_iter().map(|(_, reference)| reference);
        finding(&namespace, objects.collect())
    });
    findings.collect()
}

fn finding(namespace: &str, subjects: Vec<ObjRef>) -> Finding {
    let clean = command("kubectl finalize orphans", [namespace, "--clean"]);
    let objects = plural(subjects.len(), "object");
    Finding::warning(
        "orphans",
        format!("{objects} in namespace {namespace}, which does not exist"),
    )
    .about(subjects)
    .hint(run("to delete them", clean))
}

/// Queried after everything else was listed, so that the namespaces of new objects are among them.
fn namespaces(lookup: &Lookup<'_>) -> Option<Vec<core::Namespace>> {
    let namespaces = lookup.all::<core::Namespace>(&Query::list("", "namespaces", None));
    namespaces.ok()?.ok()
}

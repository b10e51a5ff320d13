//! What stays Terminating. `kubectl finalize` finds out why.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use upkeep::{
    finding::Finding,
    hint::{Hints, run},
    ui::{command_on, human_duration, list, plural},
};

use super::{Area, Draft, NAMED, draft::Cause, pods::PATIENCE};
use crate::facts::Deletion;

const RESOURCES: [&str; 5] = [
    "namespaces",
    "pods",
    "persistentvolumeclaims",
    "persistentvolumes",
    "customresourcedefinitions",
];

/// Whether the objects are other than namespaces, which come first; their cause; and their finalizers.
type Group<'a> = (bool, Option<Cause>, &'a [String]);

pub fn check(draft: &mut Draft<'_>) {
    let Some(objects) = draft.objects(Area::Deletions, &RESOURCES) else {
        return;
    };
    let (stuck, running): (Vec<&Deletion>, Vec<&Deletion>) = objects
        .deletions
        .iter()
        .partition(|one| draft.facts.age(one.since) > PATIENCE);
    // A namespace has to wait for the grace periods of its pods.
    let busy: BTreeSet<&str> = running
        .iter()
        .filter_map(|one| one.object.namespace.as_deref())
        .collect();
    let is_namespace = |one: &Deletion| one.object.kind == "namespace";
    let namespaces: BTreeSet<&str> = stuck
        .iter()
        .filter(|one| is_namespace(one))
        .map(|one| one.object.name.as_str())
        .collect();
    let of_node = |one: &Deletion| draft.broken.get(&one.node).copied();
    let held: BTreeMap<&str, Cause> = stuck
        .iter()
        .filter_map(|one| one.object.namespace.as_deref().zip(of_node(one)))
        .collect();

    let mut groups: BTreeMap<Group<'_>, Vec<&Deletion>> = BTreeMap::new();
    for one in stuck {
        let (name, namespace): (&str, Option<&str>) = (&one.object.name, one.object.namespace.as_deref());
        let cause: Option<Cause> = match is_namespace(one) {
            true if busy.contains(name) => continue,
            true => held.get(name).copied(),
            // One command frees a namespace and all that it contains.
            false if namespace.is_some_and(|name| namespaces.contains(name)) => continue,
            false => of_node(one),
        };
        groups
            .entry((!is_namespace(one), cause, &one.finalizers))
            .or_default()
            .push(one);
    }
    let summary: String = match groups.values().map(Vec::len).sum() {
        0 => "no namespace, pod, workload or volume is stuck".to_owned(),
        count => format!("{} cannot be deleted", plural(count, "object")),
    };
    draft.summarize(Area::Deletions, summary);
    for ((_, cause, _), mut group) in groups {
        group.sort_by_key(|one| one.since);
        let finding: Finding = finding(&group, draft.facts.age(group[0].since));
        draft.add(Area::Deletions, Finding { cause, ..finding }, Hints::default());
    }
}

/// `age` is that of the first deletion, in seconds.
fn finding(group: &[&Deletion], age: i64) -> Finding {
    let Deletion { object, finalizers, .. } = group[0];
    let objects = group.iter().map(|one| &one.object);
    let time: String = human_duration(Duration::from_secs(age.unsigned_abs()));
    let verb: &str = if group.len() > 1 {
        "have been Terminating for up to"
    } else {
        "has been Terminating for"
    };
    let finalize: String = command_on(
        "kubectl finalize",
        &object.kind,
        &object.name,
        object.namespace.as_deref(),
        &[],
    );
    let mut finding = Finding::warning("terminating", format!("{} {verb} {time}", list(objects.clone(), NAMED)));
    finding
        .details
        .extend((!finalizers.is_empty()).then(|| format!("finalizers: {}", list(finalizers, NAMED))));
    finding
        .about(objects.cloned())
        .hint(run("to see why, and fix it with the least force", finalize))
}

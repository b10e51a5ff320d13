//! Pods whose controller no longer exists: nothing re-creates them.

use std::collections::BTreeSet;

use upkeep::{finding::Finding, report::Seen};

use crate::{
    facts::{Facts, Owner, Pod, Uid},
    rules::named,
};

/// Kinds that re-create their pods from the same template.
const BUILT_IN: [(&str, &str); 4] = [
    ("apps/v1", "ReplicaSet"),
    ("apps/v1", "StatefulSet"),
    ("batch/v1", "Job"),
    ("v1", "ReplicationController"),
];

/// So many controllers are named; the rest is counted.
const NAMED: usize = 3;

/// Kinds of the same name in other API groups do not count.
pub fn built_in(owner: &Owner) -> bool {
    BUILT_IN.contains(&(owner.api_version.as_str(), owner.kind.as_str()))
}

/// Whether the controller of a pod on the nodes to be drained certainly does not exist.
pub fn gone(facts: &Facts, owner: &Owner) -> bool {
    let listed = facts.controllers.get(owner.kind.as_str()).and_then(Seen::known);
    built_in(owner) && listed.is_some_and(|uids| !uids.contains(&owner.uid))
}

/// UIDs of the controllers that certainly do not exist.
pub fn all_gone(facts: &Facts) -> BTreeSet<Uid> {
    let owners = facts.on_targets().filter_map(|pod| pod.owner.as_ref());
    let gone = owners.filter(|owner| gone(facts, owner));
    gone.map(|owner| owner.uid.clone()).collect()
}

/// Planned pods whose controller no longer exists. kubectl evicts them without a warning: its drain package checks only
/// DaemonSets, and treats any other ownerReference as a controller.
pub fn orphans(facts: &Facts, planned: &[&Pod]) -> Option<Finding> {
    let (mut pods, mut owners) = (Vec::new(), BTreeSet::new());
    for pod in planned.iter().filter(|pod| !pod.finished()) {
        if let Some(owner) = pod.owner.as_ref().filter(|owner| gone(facts, owner)) {
            pods.push(pod.reference());
            owners.insert(format!("{} {}/{}", owner.kind, pod.namespace, owner.name));
        }
    }
    let count = owners.len();
    let owners = named(owners, NAMED);
    let evidence = match (pods.len(), count) {
        (0, _) => return None,
        (1, _) => format!("1 pod will not be re-created: its controller {owners} no longer exists"),
        (n, 1) => format!("{n} pods will not be re-created: their controller {owners} no longer exists"),
        (n, _) => format!("{n} pods will not be re-created: their controllers no longer exist ({owners})"),
    };
    let them = if pods.len() == 1 { "it" } else { "them" };
    let hint = format!("evacuate saves {them} first, and then shows how to restore {them}");
    Some(Finding::warning("orphan", evidence).about(pods).hint(hint))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::rules::testkit::{facts, names, node, on_targets, pod, told, unseen};

    fn case(owners: &[&str]) -> Facts {
        let pods = owners
            .iter()
            .enumerate()
            .map(|(i, owner)| pod(&format!("p{i}"), "t", owner, json!({})))
            .collect();
        let mut facts = facts(1, vec![node("t", json!({}))], pods);
        facts
            .controllers
            .insert("ReplicaSet", Seen::Known(["alive".to_owned()].into()));
        facts
    }

    #[test]
    fn says_which_controllers_are_gone() {
        let table: [(&[&str], Option<&str>); 5] = [
            (&["alive", ""], None),
            (
                &["alive", "x"],
                Some("1 pod will not be re-created: its controller ReplicaSet default/x no longer exists"),
            ),
            (
                &["x", "x"],
                Some("2 pods will not be re-created: their controller ReplicaSet default/x no longer exists"),
            ),
            (
                &["x", "y"],
                Some(
                    "2 pods will not be re-created: their controllers no longer exist \
                     (ReplicaSet default/x, ReplicaSet default/y)",
                ),
            ),
            (
                &["v", "w", "x", "y"],
                Some(
                    "4 pods will not be re-created: their controllers no longer exist \
                     (ReplicaSet default/v, ReplicaSet default/w, ReplicaSet default/x, 1 more)",
                ),
            ),
        ];
        for (owners, expected) in table {
            let facts = case(owners);
            let found: Vec<Finding> = orphans(&facts, &on_targets(&facts)).into_iter().collect();
            assert_eq!(
                told(&found),
                expected.map(|e| ("orphan", e)).into_iter().collect::<Vec<_>>(),
                "{owners:?}"
            );
        }
        let facts = case(&["alive", "x"]);
        assert_eq!(names(&orphans(&facts, &on_targets(&facts)).unwrap()), ["p1"]);
    }

    #[test]
    fn says_nothing_where_it_cannot_know() {
        let mut unlisted = case(&["x"]);
        unlisted.controllers.clear();
        let mut forbidden = case(&["x"]);
        forbidden.controllers.insert("ReplicaSet", unseen());
        let mut foreign = case(&["x"]);
        foreign.pods[0].owner.as_mut().unwrap().api_version = "apps.kruise.io/v1".into();
        let mut finished = case(&["x"]);
        finished.pods[0].phase = crate::facts::Phase::Succeeded;
        for facts in [unlisted, forbidden, foreign, finished] {
            assert_eq!(orphans(&facts, &on_targets(&facts)), None);
        }
    }
}

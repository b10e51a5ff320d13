//! Pairs each pod that left with its replacement.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::api::core::v1 as core;

use crate::{
    engine::event::Departed,
    facts::{Pod, Uid},
};

/// A pod that may be a replacement. It has only these fields, because there may be thousands.
pub struct Candidate {
    uid: Uid,
    owner: Option<Uid>,
    going: bool,
    /// Whether it runs, or nothing says that it will not.
    pub is_sound: bool,
    successor: Successor,
}

impl From<core::Pod> for Candidate {
    fn from(object: core::Pod) -> Self {
        let pod = Pod::from(object);
        Self {
            is_sound: pod.is_living() && (pod.ready || pod.obstacle.is_none()),
            uid: pod.uid,
            owner: pod.owner.map(|owner| owner.uid),
            going: pod.deletion.is_some(),
            successor: Successor {
                name: pod.name,
                node: pod.node,
                ready: pod.ready,
            },
        }
    }
}

impl Candidate {
    pub fn has_node(&self) -> bool {
        !self.successor.node.is_empty()
    }
}

/// The UIDs of the controllers that have such a pod.
pub fn owners(pods: &[Candidate], counts: impl Fn(&Candidate) -> bool) -> BTreeSet<&Uid> {
    pods.iter()
        .filter(|pod| !pod.going && counts(pod))
        .filter_map(|pod| pod.owner.as_ref())
        .collect()
}

/// A pod that left, and its replacement.
#[derive(Debug, Clone)]
pub struct Move<'a> {
    pub departed: &'a Departed,
    pub successor: Option<Successor>,
}

#[derive(Debug, Clone, serde::Serialize)]
pub struct Successor {
    pub name: String,
    /// Empty until it is scheduled.
    pub node: String,
    pub ready: bool,
}

/// Pairs pods that left with new pods of the same controller: by name for StatefulSets, in any order for others.
pub fn moves<'a>(departed: &'a [Departed], before: &BTreeSet<String>, after: Vec<Candidate>) -> Vec<Move<'a>> {
    let mut fresh = BTreeMap::<Uid, Vec<Successor>>::new();
    let mut seen: BTreeSet<Uid> = BTreeSet::new();
    for pod in after.into_iter().filter(|p| !p.going && !before.contains(&p.uid)) {
        // Several lists can contain the same pod.
        if let Some(owner) = pod.owner.filter(|_| seen.insert(pod.uid)) {
            fresh.entry(owner).or_default().push(pod.successor);
        }
    }
    // Scheduled and Ready pods are used first.
    for pods in fresh.values_mut() {
        pods.sort_by_key(|p| (p.node.is_empty(), !p.ready, p.name.clone()));
        pods.reverse();
    }
    let pairs = departed.iter().map(|gone| {
        // The pod of a virtual machine finishes when KubeVirt has migrated the machine to a new pod.
        let owner = gone
            .owner
            .as_ref()
            .filter(|owner| !gone.finished || owner.kind == "VirtualMachineInstance");
        let candidates = owner.and_then(|o| fresh.get_mut(&o.uid));
        let successor = candidates.and_then(|pods| {
            let same = pods.iter().position(|p| p.name == gone.pod.name);
            same.map(|index| pods.remove(index)).or_else(|| pods.pop())
        });
        Move {
            departed: gone,
            successor,
        }
    });
    pairs.collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::json;
    use upkeep::report::ObjRef;

    use super::*;
    use crate::facts::Owner;

    fn pod(name: &str, uid: &str, owner: &str, node: &str) -> Candidate {
        serde_json::from_value::<core::Pod>(json!({
            "metadata": {"namespace": "ns", "name": name, "uid": uid,
                "ownerReferences": [{"apiVersion": "apps/v1", "kind": "X", "name": owner, "uid": owner, "controller": true}]},
            "spec": {"containers": [], "nodeName": node},
        }))
        .unwrap()
        .into()
    }

    fn gone(name: &str, owner: &str) -> Departed {
        Departed {
            pod: ObjRef::namespaced("pod", "ns", name, name),
            node: "n1".into(),
            owner: Some(Owner {
                api_version: "apps/v1".into(),
                kind: "X".into(),
                name: owner.into(),
                uid: owner.into(),
            }),
            workload: None,
            tolerates_cordon: false,
            finished: false,
            verb: None,
            at: 0,
        }
    }

    #[test]
    fn of_finished_pods_only_that_of_a_migrated_machine_has_a_successor() {
        for (kind, has_one) in [("VirtualMachineInstance", true), ("Job", false)] {
            let mut departed = [Departed {
                finished: true,
                ..gone("old", "vm")
            }];
            departed[0].owner.as_mut().unwrap().kind = kind.into();
            let found = moves(&departed, &BTreeSet::new(), vec![pod("new", "new", "vm", "n2")]);
            assert_eq!(found[0].successor.is_some(), has_one);
        }
    }

    #[test]
    fn successors_are_paired_by_owner_and_by_name_where_it_stays() {
        let departed = [
            gone("set-0", "set"),
            gone("set-1", "set"),
            gone("rs-a", "rs"),
            gone("lost", "none"),
        ];
        let after = vec![
            pod("set-1", "new1", "set", "n3"),
            pod("set-0", "new0", "set", "n2"),
            pod("rs-old", "old", "rs", "n9"),
            pod("rs-b", "newb", "rs", ""),
        ];
        let before = BTreeSet::from(["old".to_owned()]);
        let found = moves(&departed, &before, after);
        let nodes: Vec<Option<&str>> = found
            .iter()
            .map(|m| m.successor.as_ref().map(|s| s.node.as_str()))
            .collect();
        assert_eq!(nodes, [Some("n2"), Some("n3"), Some(""), None]);
    }
}

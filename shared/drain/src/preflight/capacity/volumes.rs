//! Which nodes can reach the volumes of a pod (`VolumeBinding` for bound claims, `VolumeZone`).
//!
//! A volume in use (ReadWriteOnce, ReadWriteOncePod) is no obstacle, because the old pod leaves first. The limits of CSI
//! drivers are checked as in the scheduler (`NodeVolumeLimits`).

use std::collections::{BTreeMap, HashSet};

use upkeep::report::Seen;

use super::{affinity, scene::Scene, words::FilterResult};
use crate::facts::{Claim, Node, Pod, Volume, Volumes};

/// Zone and region labels of older volumes, each with the present name of the label on nodes.
const PLACES: [(&str, &str); 4] = [
    ("failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone"),
    (
        "failure-domain.beta.kubernetes.io/region",
        "topology.kubernetes.io/region",
    ),
    ("topology.kubernetes.io/zone", "topology.kubernetes.io/zone"),
    ("topology.kubernetes.io/region", "topology.kubernetes.io/region"),
];

/// The volumes that the replacement needs as well.
pub struct Bound<'a>(Vec<&'a Volume>);

impl<'a> Bound<'a> {
    /// Volumes of claims that outlive the pod. Unbound claims do not restrict the node.
    pub fn of(pod: &Pod, volumes: &'a Seen<Volumes>) -> Self {
        let bound = lasting(pod).filter_map(|claim| volumes.known()?.get(pod, claim));
        Self(bound.collect())
    }

    /// Whether all of them can be reached from the node.
    pub fn word(&self, node: &Node, scene: &Scene<'_>) -> FilterResult {
        let blind = scene.limits.known().is_none() && self.0.iter().any(|volume| volume.driver.is_some());
        let first = if blind {
            FilterResult::Unsure("cannot read the volume limits of nodes")
        } else {
            FilterResult::Pass
        };
        self.0.iter().fold(first, |word, volume| {
            let affinity = volume.node_affinity.as_ref();
            let is_reached = affinity.is_none_or(|selector| affinity::selects(selector, node));
            let is_in_zone = zone_agrees(&volume.labels, &node.labels);
            word.and(FilterResult::unless(is_reached, "volume node affinity"))
                .and(FilterResult::unless(is_in_zone, "volume zone"))
        })
    }
}

/// The first claim of the pod whose volume the node cannot reach.
pub fn out_of_reach<'a>(pod: &'a Pod, volumes: &'a Seen<Volumes>, node: &Node) -> Option<(&'a Claim, &'a Volume)> {
    let mut bound = lasting(pod).filter_map(|claim| Some((claim, volumes.known()?.get(pod, claim)?)));
    bound.find(|(_, volume)| {
        let mut terms = volume.node_affinity.iter();
        terms.any(|terms| !affinity::selects(terms, node)) || !zone_agrees(&volume.labels, &node.labels)
    })
}

/// The labels that a node needs for the volume.
pub fn place(volume: &Volume) -> String {
    let of_labels = || {
        let mut keys = PLACES.iter();
        keys.find_map(|(key, _)| Some(format!("{key}={}", volume.labels.get(*key)?)))
    };
    let terms = volume.node_affinity.as_ref();
    terms.map(affinity::in_words).or_else(of_labels).unwrap_or_default()
}

/// The volumes on a node, including those of pods placed so far: each CSI driver that has a limit, the limit, and the
/// names of its volumes.
pub struct Attached<'a>(Vec<(&'a str, i64, HashSet<&'a str>)>);

impl<'a> Attached<'a> {
    /// Volumes of pods that stay.
    pub fn new(node: &Node, scene: &Scene<'a>) -> Self {
        let limits = scene.limits.known().and_then(|all| all.get(&node.name));
        let attached = limits.into_iter().flatten().map(|(driver, limit)| {
            let pods = scene.on(&node.name).iter();
            let volumes = pods.filter_map(|pod| Some(scene.volumes.known()?.of(pod)));
            (driver.as_str(), *limit, names(volumes.flatten(), driver).collect())
        });
        Self(attached.collect())
    }

    /// Whether the node can attach these volumes as well.
    pub fn allows(&self, bound: &Bound<'_>) -> bool {
        self.0.iter().all(|(driver, limit, there)| {
            let volumes = names(bound.0.iter().copied(), driver);
            let more = volumes.filter(|name| !there.contains(*name)).count();
            more == 0 || i64::try_from(there.len() + more).is_ok_and(|all| all <= *limit)
        })
    }

    /// Records that the volumes are attached to the node.
    pub fn add(&mut self, bound: &Bound<'a>) {
        for (driver, _, there) in &mut self.0 {
            there.extend(names(bound.0.iter().copied(), driver));
        }
    }
}

/// Names of those volumes that belong to a CSI driver.
fn names<'a>(volumes: impl Iterator<Item = &'a Volume>, driver: &str) -> impl Iterator<Item = &'a str> {
    let of_driver = volumes.filter(move |volume| volume.driver.as_deref() == Some(driver));
    of_driver.map(|volume| volume.name.as_str())
}

/// Why the location of the pod's volumes is unknown: one is created or bound only when the pod is scheduled.
pub fn unbound(pod: &Pod, volumes: &Seen<Volumes>) -> Option<String> {
    if let Some(claim) = pod.claims.iter().find(|claim| claim.ephemeral) {
        return Some(format!(
            "claim {} gets a new volume when the pod is scheduled",
            claim.name
        ));
    }
    let known = volumes.known()?;
    let waiting = |claim: &&Claim| known.name(pod, claim).is_none_or(String::is_empty);
    let claim = lasting(pod).find(waiting)?;
    Some(format!("claim {} is not bound to a volume", claim.name))
}

/// Whether the pod has volumes that could not be read.
pub fn unseen(pod: &Pod, volumes: &Seen<Volumes>) -> bool {
    let Seen::Known(volumes) = volumes else {
        return lasting(pod).next().is_some();
    };
    let is_unseen = |name: &String| !name.is_empty() && !volumes.volumes.contains_key(name);
    lasting(pod).any(|claim| volumes.name(pod, claim).is_some_and(is_unseen))
}

/// Claims that outlive the pod. The claim of an ephemeral volume is deleted with the pod, and the next one can be bound
/// elsewhere.
fn lasting(pod: &Pod) -> impl Iterator<Item = &Claim> {
    pod.claims.iter().filter(|claim| !claim.ephemeral)
}

/// A node without any such label belongs to a cluster without zones. `__` separates several zones of one volume.
fn zone_agrees(volume: &BTreeMap<String, String>, node: &BTreeMap<String, String>) -> bool {
    let zoned = PLACES.iter().any(|(key, _)| node.contains_key(*key));
    let required = PLACES
        .iter()
        .filter_map(|(key, today)| Some((key, today, volume.get(*key)?)));
    !zoned
        || required
            .filter(|(.., zones)| zones.split("__").all(|z| !z.trim().is_empty()))
            .all(|(key, today, zones)| {
                let here = node.get(*key).or_else(|| node.get(*today));
                here.is_some_and(|here| zones.split("__").any(|zone| zone.trim() == here))
            })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn zones_of_volumes_and_nodes() {
        const OLD: &str = "failure-domain.beta.kubernetes.io/zone";
        const NEW: &str = "topology.kubernetes.io/zone";
        let labels = |pairs: &[(&str, &str)]| pairs.iter().map(|(k, v)| ((*k).into(), (*v).into())).collect();
        let table: [(&[_], &[_], bool); 8] = [
            (&[(NEW, "a")], &[(NEW, "a")], true),
            (&[(NEW, "a")], &[(NEW, "b")], false),
            (&[(OLD, "a")], &[(NEW, "a")], true),
            (&[(OLD, "a")], &[(NEW, "b")], false),
            (&[(NEW, "a__b")], &[(NEW, "b")], true),
            (&[(NEW, "a__b")], &[(NEW, "c")], false),
            (&[(NEW, "a")], &[], true),
            (&[], &[(NEW, "b")], true),
        ];
        for (volume, node, expected) in table {
            assert_eq!(
                zone_agrees(&labels(volume), &labels(node)),
                expected,
                "{volume:?} {node:?}"
            );
        }
    }
}

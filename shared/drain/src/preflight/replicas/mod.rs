//! What the run does to each workload: it keeps a Ready pod, it is down for a moment, or it has an outage.

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use super::{
    capacity::{self, Fit, Obstacle},
    owners,
};
use crate::{
    engine::replicas::Guarded,
    facts::{Facts, Pod, Uid, WorkloadName},
};

/// Why a workload would have no Ready pod for longer than a new pod needs to start.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cause {
    /// No other node can run a replacement.
    NoRoom(Obstacle),
    /// Other pods take the room that a replacement needs.
    TightRoom(Obstacle),
    /// Its replicas share a volume that only one node can use.
    SharedVolume,
    /// The pods of other nodes cannot be read, so no replacement would be seen to be Ready.
    ReplacementsUnseen,
    /// The API server denies new pods, with this message.
    Denied(String),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Forecast {
    /// No Ready pod leaves, or one stays.
    Unaffected,
    /// All its Ready pods leave, and the last one waits for a replacement.
    Waits,
    /// Its only replica can move, and is down until the replacement is Ready.
    Gap,
    Outage(Cause),
}

/// A workload with pods on the nodes to be drained.
#[derive(Debug, Clone)]
pub struct Replicas<'a> {
    pub name: WorkloadName,
    /// Its Ready pods on all nodes, in the order in which they leave.
    pub ready: Vec<&'a Pod>,
    /// Its other pods that have not finished, and are not Terminating.
    unready: Vec<&'a Pod>,
    /// `spec.replicas`, or the number of its pods if that was not read.
    wanted: usize,
    pub forecast: Forecast,
    /// Its pods that are [`Fit::Unread`] while its last Ready pod still runs.
    pub unplaced: Vec<&'a Pod>,
}

/// The workloads of the pods that leave. `fits` has the room for their replacements once all of them have left.
pub fn forecast<'a>(facts: &'a Facts, leaving: &[&'a Pod], fits: &BTreeMap<Uid, Fit>) -> Vec<Replicas<'a>> {
    let mut all: Vec<Replicas<'a>> = group(facts, leaving, fits);
    let uids: BTreeSet<&Uid> = leaving.iter().map(|pod| &pod.uid).collect();
    let loses_all = |one: &Replicas<'a>| !one.ready.is_empty() && one.ready.iter().all(|pod| uids.contains(&pod.uid));
    let at_risk = all.iter().filter(|one| one.has_several() && loses_all(one));
    let early_fits: BTreeMap<Uid, Fit> = place_beside_last(facts, leaving, at_risk.collect());
    for one in all.iter_mut().filter(|one| loses_all(one)) {
        one.forecast = one.predict(facts, fits, &early_fits);
        let pods = one.ready.iter().chain(&one.unready).copied();
        one.unplaced = pods
            .filter(|pod| early_fits.get(&pod.uid) == Some(&Fit::Unread))
            .collect();
    }
    all
}

fn group<'a>(facts: &'a Facts, leaving: &[&'a Pod], fits: &BTreeMap<Uid, Fit>) -> Vec<Replicas<'a>> {
    let has_controller = |pod: &&&Pod| pod.owner.as_ref().is_some_and(|owner| !owners::gone(facts, owner));
    let names = leaving.iter().filter(has_controller).filter_map(|pod| pod.workload());
    let mut groups: BTreeMap<WorkloadName, Vec<&Pod>> = names.map(|name| (name, Vec::new())).collect();
    let namespaces: BTreeSet<&String> = leaving.iter().map(|pod| &pod.namespace).collect();
    for pod in facts.pods.iter().filter(|pod| namespaces.contains(&pod.namespace)) {
        if let Some(pods) = pod.workload().and_then(|name| groups.get_mut(&name)) {
            pods.extend(pod.is_living().then_some(pod));
        }
    }
    let down: BTreeSet<&str> = facts.down_nodes();
    let turn = |pod: &Pod| facts.targets.iter().position(|node| node.name == pod.node);
    let each = groups.into_iter().map(|(name, pods)| {
        let templates = pods
            .iter()
            .filter_map(|pod| facts.templates.get(&pod.owner.as_ref()?.uid));
        let wanted: usize = templates.map(|template| template.replicas).max().unwrap_or(pods.len());
        let is_ready = |pod: &&Pod| pod.ready && !down.contains(pod.node.as_str());
        let (mut ready, unready): (Vec<&Pod>, Vec<&Pod>) = pods.into_iter().partition(is_ready);
        // On each node, a pod that cannot move leaves after those whose replacements can take over.
        ready.sort_by_cached_key(|pod| (turn(pod), no_room(fits.get(&pod.uid)).is_some(), &pod.name));
        Replicas {
            name,
            wanted: wanted.max(ready.len()),
            ready,
            unready,
            forecast: Forecast::Unaffected,
            unplaced: Vec::new(),
        }
    });
    each.collect()
}

/// The room for the other replicas of these workloads, including Pending ones, while each last Ready pod still runs.
fn place_beside_last(facts: &Facts, leaving: &[&Pod], at_risk: Vec<&Replicas<'_>>) -> BTreeMap<Uid, Fit> {
    if at_risk.is_empty() {
        return BTreeMap::new();
    }
    let last: BTreeSet<&Uid> = at_risk.iter().filter_map(|one| Some(&one.last()?.uid)).collect();
    let earlier = leaving.iter().filter(|pod| !last.contains(&pod.uid));
    let unready = at_risk.iter().flat_map(|one| &one.unready);
    let unscheduled = unready.filter(|pod| pod.node.is_empty());
    let planned: Vec<&Pod> = earlier.chain(unscheduled).copied().collect();
    capacity::place(facts, &planned, &BTreeSet::new())
}

/// `None`: there is room, or that is unknown.
fn no_room(fit: Option<&Fit>) -> Option<Cause> {
    match fit? {
        Fit::Impossible { obstacle, .. } => Some(Cause::NoRoom(obstacle.clone())),
        Fit::Tight { obstacle, .. } => Some(Cause::TightRoom(obstacle.clone())),
        Fit::Fits { .. } | Fit::Unread | Fit::Unknown { .. } | Fit::NotReplaced { .. } => None,
    }
}

/// Whether both pods use a volume that only one node can mount (ReadWriteOnce).
fn share_exclusive_volume(facts: &Facts, one: &Pod, other: &Pod) -> bool {
    let Some(volumes) = facts.volumes.known() else {
        return false;
    };
    let shared = one
        .claims
        .iter()
        .filter(|claim| !claim.ephemeral && other.claims.contains(claim));
    shared
        .filter_map(|claim| volumes.get(one, claim))
        .any(|volume| !volume.is_shared)
}

impl<'a> Replicas<'a> {
    pub fn has_several(&self) -> bool {
        self.wanted > 1
    }

    /// The Ready pod that leaves last.
    pub fn last(&self) -> Option<&'a Pod> {
        self.ready.last().copied()
    }

    /// What the engine needs to know about it.
    pub fn guarded(&self) -> Guarded {
        let is_built_in = |pod: &Pod| pod.owner.as_ref().is_some_and(owners::built_in);
        let mut guarded = Guarded::new(&self.ready);
        guarded.has_several = self.has_several();
        guarded.is_expected_back = self.last().is_some_and(is_built_in);
        guarded.last = self.last().map(|pod| pod.uid.clone());
        guarded
    }

    /// For a workload all of whose Ready pods leave.
    fn predict(&self, facts: &Facts, fits: &BTreeMap<Uid, Fit>, early_fits: &BTreeMap<Uid, Fit>) -> Forecast {
        let Some((last, earlier)) = self.ready.split_last() else {
            return Forecast::Unaffected;
        };
        if facts.elsewhere.known().is_none() {
            return match earlier {
                [] => Forecast::Gap,
                _ => Forecast::Outage(Cause::ReplacementsUnseen),
            };
        }
        if !self.has_several() {
            return no_room(fits.get(&last.uid)).map_or(Forecast::Gap, Forecast::Outage);
        }
        let obstacle = |pod: &Pod, fits: &BTreeMap<Uid, Fit>| {
            let shares: bool = share_exclusive_volume(facts, pod, last);
            no_room(fits.get(&pod.uid)).or(shares.then_some(Cause::SharedVolume))
        };
        let others = earlier.iter().chain(&self.unready);
        let mut obstacles: Vec<Option<Cause>> = others.map(|pod| obstacle(pod, early_fits)).collect();
        if obstacles.is_empty() && self.name.kind != "StatefulSet" {
            // The missing replicas do not exist yet. Except in a StatefulSet, they will be like this one.
            obstacles.push(obstacle(last, fits));
        }
        // One replica without an obstacle is enough, and `None` is the smallest.
        let cause: Option<Cause> = obstacles.into_iter().min().flatten();
        cause.map_or(Forecast::Waits, Forecast::Outage)
    }
}

//! Whether other nodes can run the replacements of the planned pods: the filters of the scheduler, applied to what was read.
//!
//! There are four answers:
//!
//! * *Fits*: every filter passes for certain. All pods of the run are placed one after another (first fit, largest first),
//!   so no room is promised twice.
//! * *Proven impossible*: no node passes, even without the other planned pods, without Terminating pods and without pods
//!   that the new one could preempt. Doubtful filters count as passing.
//! * *Unknown*: the answer depends on a doubtful filter; the reason is given.
//! * *Tight*: everything else.
//!
//! Preemption, scoring and nodes that an autoscaler would add are not simulated.
//!
//! `scene` is the state that the scheduler would find. `kinds` groups identical pods. `affinity`, `volumes`, `spread` and
//! `neighbours` check a node regardless of the other planned pods, and `fit` checks its free resources. `obstacle`
//! explains a failure. `sample` tells which nodes were read well enough; if none of them fits, the caller reads more.

mod affinity;
mod fit;
mod kinds;
mod neighbours;
mod obstacle;
mod sample;
mod scene;
mod spread;
#[cfg(test)]
mod tests;
mod volumes;
mod words;

use std::{
    cell::OnceCell,
    collections::{BTreeMap, BTreeSet, HashMap, HashSet},
};

use upkeep::report::Seen;

use self::{
    fit::Room,
    kinds::Kind,
    neighbours::{ANTI_AFFINITY, AntiAffinities, PodAffinity},
    obstacle::Filters,
    sample::Unread,
    scene::Scene,
    spread::{SPREAD, Spread},
    volumes::Bound,
    words::{FilterResult, counted},
};
use super::owners;
use crate::facts::{Facts, Pod, Resources, Uid};

pub use self::{affinity::selects, obstacle::Obstacle, sample::candidates, words::Fit};

/// Finds a node for the replacement of each planned pod. Pods in a surge stay until their replacements are Ready.
pub fn place(facts: &Facts, planned: &[&Pod], surging: &BTreeSet<Uid>) -> BTreeMap<Uid, Fit> {
    let mut fits = BTreeMap::new();
    let mut asked = Vec::new();
    for pod in planned {
        match without_looking(facts, pod) {
            Some(fit) => drop(fits.insert(pod.uid.clone(), fit)),
            None => asked.push(*pod),
        }
    }
    let (Seen::Known(nodes), Seen::Known(())) = (&facts.nodes, &facts.elsewhere) else {
        let what = facts.nodes.known().map_or("nodes", |_| "pods of other nodes");
        let unknown = Fit::Unknown {
            why: format!("cannot list {what}"),
        };
        fits.extend(asked.iter().map(|pod| (pod.uid.clone(), unknown.clone())));
        return fits;
    };
    let scene = Scene::new(facts, nodes, planned, surging);
    let kinds = kinds::alike(&asked);
    let anti_affinities = AntiAffinities::new(&scene);
    let rooms = scene.open.iter().map(|node| Room::new(node, &scene));
    let mut rooms: Vec<Room> = rooms.collect();
    let unread = Unread::new(facts);
    let chances = kinds
        .iter()
        .map(|kind| Chances::of(kind.pod, &scene, &anti_affinities, &rooms, &unread));
    let mut chances: Vec<Chances> = chances.collect();
    let others: OnceCell<Vec<Room>> = OnceCell::new();
    let rivals = neighbours::rivals(&kinds, &scene);
    let mixed = owners_of_mixed(facts);
    for (kind, pod) in largest_first(&kinds, &scene) {
        let (fit, place) = chances[kind].next(&scene, &rooms, &others);
        if let Some(index) = place {
            let node = rooms[index].node;
            rooms[index].take(pod);
            rooms[index].attached.add(&chances[kind].bound);
            for &(other, key) in &rivals[kind] {
                if let Some(value) = node.labels.get(key) {
                    chances[other].shut.entry(key).or_default().insert(value);
                }
            }
            chances.iter_mut().for_each(|other| other.spread.add(pod, node));
        }
        fits.insert(pod.uid.clone(), in_doubt(fit, pod, &scene, &mixed));
    }
    fits
}

/// The pods for which more nodes have to be read.
pub fn unread(fits: &BTreeMap<Uid, Fit>) -> impl Iterator<Item = Uid> {
    let unread = fits.iter().filter(|(_, fit)| **fit == Fit::Unread);
    unread.map(|(uid, _)| uid.clone())
}

/// Owners whose pods have different resource requests: some were resized in place, or a rollout is running. The requests of
/// the next pod are then unknown.
fn owners_of_mixed(facts: &Facts) -> BTreeSet<&str> {
    let mut first: HashMap<&str, &Resources> = HashMap::new();
    let mut mixed = BTreeSet::new();
    for pod in facts.pods.iter().filter(|pod| !pod.finished()) {
        let Some(owner) = pod.owner.as_ref().filter(|owner| owners::built_in(owner)) else {
            continue;
        };
        let requests = &pod.scheduling.requests;
        if *first.entry(&owner.uid).or_insert(requests) != requests {
            mixed.insert(owner.uid.as_str());
        }
    }
    mixed
}

/// The answer, if it does not depend on any node.
fn without_looking(facts: &Facts, pod: &Pod) -> Option<Fit> {
    let not_replaced = |why: &str| Some(Fit::NotReplaced { why: why.into() });
    let unknown = |why: String| Some(Fit::Unknown { why });
    let Some(owner) = &pod.owner else {
        return not_replaced("it has no controller");
    };
    match owner.kind.as_str() {
        _ if pod.mirror => not_replaced("it is a static pod"),
        _ if pod.finished() => not_replaced("it has finished"),
        _ if owner.is_daemon_set() => not_replaced("its DaemonSet runs one pod per node"),
        kind if owners::gone(facts, owner) => not_replaced(&format!("its {kind} no longer exists")),
        // These two do not count Terminating pods.
        "ReplicaSet" | "ReplicationController" if pod.deletion.is_some() => {
            not_replaced("it is Terminating, and its replacement already exists")
        }
        _ => match (pod.scheduling.opaque, &pod.scheduling.other_scheduler) {
            (Some(why), _) => unknown(why.into()),
            (None, Some(name)) => unknown(format!("scheduler {name} places it")),
            (None, None) => None,
        },
    }
}

/// Turns the answer into "unknown" if it cannot be certain for this pod.
fn in_doubt(fit: Fit, pod: &Pod, scene: &Scene, mixed: &BTreeSet<&str>) -> Fit {
    if fit == Fit::Unread {
        return fit;
    }
    let fits = matches!(fit, Fit::Fits { .. });
    let impossible = matches!(fit, Fit::Impossible { .. });
    let doubt = if impossible { None } else { doubt(pod, scene, mixed) };
    let may_return = !fits && pod.tolerates_cordon();
    let returns = may_return.then(|| "it tolerates the cordon and may return to the node".to_owned());
    // Other controllers may create the next pod with another spec or another volume.
    let other = pod.owner.as_ref().filter(|o| impossible && !owners::built_in(o));
    let differs = other.map(|owner| format!("its {} may re-create it differently", owner.kind));
    doubt.or(returns).or(differs).map_or(fit, |why| Fit::Unknown { why })
}

/// Reasons for doubt that apply to all nodes.
fn doubt(pod: &Pod, scene: &Scene, mixed: &BTreeSet<&str>) -> Option<String> {
    if volumes::unseen(pod, scene.volumes) {
        return Some("cannot read its volumes".into());
    }
    if pod.scheduling.is_resizing {
        return Some("it is being resized in place".into());
    }
    if let Some(owner) = pod.owner.as_ref().filter(|owner| mixed.contains(owner.uid.as_str())) {
        return Some(format!("pods of its {} have different resource requests", owner.kind));
    }
    let asked = pod.scheduling.requests.0.iter().filter(|(_, amount)| **amount > 0);
    let mut unoffered = asked.filter(|(name, _)| !scene.offered.contains(name.as_str()));
    // Then dynamic resource allocation or a scheduler extender provides it, not the nodes.
    let unoffered = unoffered.next().map(|(name, _)| format!("no node reports {name}"));
    unoffered.or_else(|| volumes::unbound(pod, scene.volumes))
}

/// The order for first-fit-decreasing: by the largest share of any resource that the pod requests of the largest node.
fn largest_first<'a>(kinds: &[Kind<'a>], scene: &Scene) -> Vec<(usize, &'a Pod)> {
    let sizes: Vec<_> = kinds.iter().map(|kind| fit::share(kind.pod, &scene.open)).collect();
    let mut order: Vec<(usize, &Pod)> = kinds
        .iter()
        .enumerate()
        .flat_map(|(i, kind)| kind.members.iter().map(move |pod| (i, *pod)))
        .collect();
    order.sort_by(|(a, p), (b, q)| {
        (sizes[*b], p.priority, &p.namespace, &p.name).cmp(&(sizes[*a], q.priority, &q.namespace, &q.name))
    });
    order
}

/// What the nodes offer to one kind of pod, calculated once for all pods of that kind.
struct Chances<'a> {
    /// Any pod of the kind.
    pod: &'a Pod,
    /// The result for each room.
    words: Vec<FilterResult>,
    /// How many nodes would take the pod now if it were the only one.
    alone: usize,
    /// Whether unread pods can change the answer for some nodes.
    is_sample: bool,
    /// The reasons, if no node can ever take it.
    proof: Option<String>,
    /// Worked out when the first pod finds no node.
    obstacle: OnceCell<Obstacle>,
    neighbours: PodAffinity<'a>,
    /// Rooms before this one are full for this kind. Room only shrinks, except with spread constraints.
    cursor: usize,
    /// The reasons, once no node is left.
    full: Option<String>,
    spread: Spread<'a>,
    bound: Bound<'a>,
    /// Topology keys and values where anti-affinity to pods placed so far excludes it.
    shut: BTreeMap<&'a str, BTreeSet<&'a str>>,
}

impl<'a> Chances<'a> {
    fn of(
        pod: &'a Pod,
        scene: &Scene<'a>,
        anti_affinities: &AntiAffinities<'a>,
        rooms: &[Room],
        unread: &Unread<'a>,
    ) -> Self {
        let unknown: HashSet<&str> = unread.affects(pod, scene);
        let bound = Bound::of(pod, scene.volumes);
        let spread = Spread::of(pod, scene);
        let affinity = PodAffinity::of(pod, scene, anti_affinities);
        let words = rooms.iter().map(|room| {
            if unknown.contains(room.node.name.as_str()) {
                return FilterResult::Unsure("its pods were not read");
            }
            affinity::taints(pod, room.node)
                .and(affinity::chosen(pod, room.node))
                .and(bound.word(room.node, scene))
                .and(spread.word(room.node))
                .and(affinity.word(room.node))
                .and(room.word())
        });
        let words: Vec<FilterResult> = words.collect();
        let mut chances = Self {
            pod,
            is_sample: !unknown.is_empty(),
            proof: proof(pod, scene, rooms, &words),
            obstacle: OnceCell::new(),
            neighbours: affinity,
            words,
            alone: 0,
            cursor: 0,
            full: None,
            spread,
            bound,
            shut: BTreeMap::new(),
        };
        chances.alone = chances.free(0, scene, rooms).count();
        chances
    }

    /// Whether there is room for one more pod.
    fn takes(&self, room: &Room, scene: &Scene) -> bool {
        let here = |key: &str| room.node.labels.get(key).map(String::as_str);
        let mut shut = self.shut.iter();
        room.fits(self.pod, scene)
            && room.attached.allows(&self.bound)
            && self.spread.allows(room.node)
            && !shut.any(|(key, values)| here(key).is_some_and(|value| values.contains(value)))
    }

    /// Indices of the rooms that certainly take one more pod, from the given one on.
    fn free(&self, from: usize, scene: &Scene, rooms: &[Room]) -> impl Iterator<Item = usize> {
        let certain = (from..rooms.len()).filter(move |index| self.words[*index] == FilterResult::Pass);
        certain.filter(move |index| self.takes(&rooms[*index], scene))
    }

    /// The answer for the next pod of this kind, and the index of the room that takes it.
    fn next(&mut self, scene: &Scene<'a>, rooms: &[Room], others: &OnceCell<Vec<Room<'a>>>) -> (Fit, Option<usize>) {
        if let Some(reasons) = self.proof.clone().filter(|_| !self.is_sample) {
            let obstacle: Obstacle = self.obstacle(scene, others);
            return (Fit::Impossible { reasons, obstacle }, None);
        }
        let from = if self.spread.is_empty() { self.cursor } else { 0 };
        let certain = self.free(from, scene, rooms).next();
        if let Some(index) = certain {
            self.cursor = index;
            // `alone` can be 0 here: the pods placed since then may have satisfied a spread constraint.
            let nodes = self.alone.max(1);
            let or_more: bool = self.is_sample;
            return (Fit::Fits { nodes, or_more }, Some(index));
        }
        if self.is_sample {
            return (Fit::Unread, None);
        }
        let doubtful = self.words.iter().enumerate().find_map(|(index, word)| match word {
            FilterResult::Unsure(why) if self.takes(&rooms[index], scene) => Some((index, (*why).to_owned())),
            _ => None,
        });
        if let Some((index, why)) = doubtful {
            return (Fit::Unknown { why }, Some(index));
        }
        if self.spread.is_empty() {
            self.cursor = rooms.len();
        }
        let reasons = self.full.get_or_insert_with(|| {
            let mut reasons = scene.closed.clone();
            for (word, room) in self.words.iter().zip(rooms) {
                match word {
                    FilterResult::No(why) | FilterResult::Later(why) => reasons.push((*why).to_owned()),
                    FilterResult::Pass | FilterResult::Unsure(_) => match room.short_now(self.pod, scene) {
                        short if !short.is_empty() => reasons.extend(short),
                        _ if !self.spread.allows(room.node) => reasons.push(SPREAD.to_owned()),
                        _ if !room.attached.allows(&self.bound) => reasons.push("volume limit".to_owned()),
                        _ => reasons.push(ANTI_AFFINITY.to_owned()),
                    },
                }
            }
            counted(reasons)
        });
        let reasons = reasons.clone();
        let obstacle: Obstacle = self.obstacle(scene, others);
        (Fit::Tight { reasons, obstacle }, None)
    }

    fn obstacle(&self, scene: &Scene<'a>, others: &OnceCell<Vec<Room<'a>>>) -> Obstacle {
        let filters = Filters {
            pod: self.pod,
            scene,
            rooms: others.get_or_init(|| obstacle::other_rooms(scene)),
            spread: &self.spread,
            neighbours: &self.neighbours,
        };
        self.obstacle.get_or_init(|| filters.obstacle()).clone()
    }
}

/// The reasons of all nodes, if each has a lasting reason.
fn proof(pod: &Pod, scene: &Scene, rooms: &[Room], words: &[FilterResult]) -> Option<String> {
    let mut reasons = scene.closed.clone();
    for (word, room) in words.iter().zip(rooms) {
        let lasting = match word {
            FilterResult::No(why) => vec![(*why).to_owned()],
            _ => room.short_ever(pod, scene),
        };
        if lasting.is_empty() {
            return None;
        }
        reasons.extend(lasting);
    }
    Some(counted(reasons))
}

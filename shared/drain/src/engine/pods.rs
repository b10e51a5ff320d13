//! The pods of the nodes that are being drained, and the progress of each.

use std::{
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
};

use k8s_openapi::jiff::Timestamp;

use super::event::{Departed, Millis, RequestId};
use crate::{
    facts::{Pod, Uid},
    rules::options::Verb,
};

/// Identifies a pod. Sorted by node, so that the pods of a node are found without a full scan.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct PodKey {
    /// `spec.nodeName`, which never changes.
    pub node: String,
    pub namespace: String,
    pub name: String,
    /// A later pod can have the same name.
    pub uid: Uid,
}

/// Shared, because each response makes the engine look at all candidates, and a node can have thousands.
pub type Key = Rc<PodKey>;

pub fn key(pod: &Pod) -> Key {
    Rc::new(PodKey {
        node: pod.node.clone(),
        namespace: pod.namespace.clone(),
        name: pod.name.clone(),
        uid: pod.uid.clone(),
    })
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub enum Progress {
    /// It stays: a pod of a DaemonSet, a static pod, or one that a rule skips.
    Left,
    /// It has been Terminating for longer than `--skip-wait-for-delete-timeout`.
    PassedOver,
    /// It came back because it tolerates the cordon; evicting it again would never end.
    Returned,
    /// It is to be evicted; nothing was requested yet.
    #[default]
    Planned,
    /// It belongs to a Job, and may finish before it is evicted (`--wait-jobs`).
    WaitingForJob,
    /// It is to be evicted, but not before this time.
    Waiting { until: Millis },
    /// A request is in flight.
    InFlight,
    /// A response was lost: only a fresh list can tell whether the request took effect.
    Unknown,
    /// Its Deployment is scaled up temporarily, to replace it.
    Surging { since: Millis },
    /// Its eviction was accepted, or it was Terminating anyway.
    Terminating {
        /// Since when this run knows.
        since: Millis,
    },
    /// This run gave it up.
    GivenUp { why: String },
}

impl Progress {
    /// Whether the node is not empty while this pod exists, and this run still works on it.
    pub fn pending(&self) -> bool {
        !matches!(
            self,
            Self::Left | Self::PassedOver | Self::Returned | Self::GivenUp { .. }
        )
    }

    /// Whether its eviction can be requested now.
    pub fn sendable(&self, now: Millis) -> bool {
        match self {
            Self::Planned => true,
            Self::Waiting { until } => *until <= now,
            _ => false,
        }
    }
}

/// What blocks a pod, for the table and for `--on-blocked`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Blocked {
    pub since: Millis,
    /// UID of the budget, if a budget blocks it.
    pub budget: Option<Uid>,
    pub text: String,
}

/// What webhooks and policies say about the eviction of a pod. A deletion bypasses them as well as the budget.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Admission {
    /// No eviction of this pod has reached them yet.
    #[default]
    Unknown,
    /// None has denied the last eviction.
    NotDenied,
    Denied,
}

#[derive(Debug, Clone, Default)]
pub struct Entry {
    /// As last seen.
    pub pod: Pod,
    /// Whether none of its containers was running before it was deleted. Kubelet and garbage collector set the phase
    /// Failed or Succeeded before they remove any pod.
    pub finished: bool,
    pub progress: Progress,
    /// The last request before it was first seen: the response to an earlier list cannot prove it deleted.
    pub seen_after: RequestId,
    /// How its eviction was last requested.
    pub verb: Option<Verb>,
    /// Whether a request was ever accepted.
    pub accepted: bool,
    /// Failed tries since the last progress.
    pub tries: u32,
    pub blocked: Option<Blocked>,
    pub admission: Admission,
    /// The answer of a webhook or policy, if that has stopped its last eviction.
    pub denial: Option<String>,
    /// How many reminders were printed about it.
    pub reminders: u32,
    /// The last message about it.
    pub told: Option<String>,
    /// It should be Terminating, but no news says so. The last request before that was noticed.
    pub doubted: Option<RequestId>,
    /// Its machine is powered off, and no controller removes it: it is deleted at once.
    pub forced: bool,
    /// A later list confirms that it is not Terminating.
    pub confirmed: bool,
    /// The user was told that finalizers hold it.
    pub held_told: bool,
    /// Since when it stays because it is the last Ready pod of its workload.
    pub kept_since: Option<Millis>,
    /// The user was told about that wait.
    pub kept_told: bool,
}

/// What is known about an owner whose pods this run evicted from a node.
#[derive(Debug, Default)]
struct Moved {
    /// The server's time of the first eviction.
    asked: Option<Timestamp>,
    /// A pod that was created after that was evicted once more.
    again: bool,
}

/// What every event asks about every node.
#[derive(Debug, Default, Clone, Copy)]
struct Summary {
    /// A pod still has to leave.
    pending: bool,
    /// The eviction of a pod is still to be requested.
    unsent: bool,
}

/// All pods that are, or were, on the nodes of this run.
#[derive(Debug, Default)]
pub struct Pods {
    /// Private, because each change has to discard the summary of its node.
    entries: BTreeMap<Key, Entry>,
    /// By node. An event changes the pods of one node, so that the others are not searched again.
    summaries: BTreeMap<String, Summary>,
    /// Pods that have left, in order.
    pub departed: Vec<Departed>,
    gone: BTreeSet<Uid>,
    /// How often a pod was listed again after the server had reported it as deleted.
    revived: BTreeMap<Uid, u32>,
    /// Owners whose pods this run evicted, by node: if new pods of theirs appear there, they came back.
    moved: BTreeMap<(String, Uid), Moved>,
}

impl Pods {
    pub fn get(&self, key: &Key) -> Option<&Entry> {
        self.entries.get(key)
    }

    pub fn get_mut(&mut self, key: &Key) -> Option<&mut Entry> {
        self.summaries.remove(&key.node);
        self.entries.get_mut(key)
    }

    pub fn insert(&mut self, key: Key, entry: Entry) {
        self.summaries.remove(&key.node);
        self.entries.insert(key, entry);
    }

    /// The pods of all nodes.
    pub fn all(&self) -> impl Iterator<Item = (&Key, &Entry)> {
        self.entries.iter()
    }

    pub fn all_mut(&mut self) -> impl Iterator<Item = (&Key, &mut Entry)> {
        self.summaries.clear();
        self.entries.iter_mut()
    }

    /// Whether the pod was seen deleted. Late news of a watch must not bring it back.
    pub fn has_gone(&self, uid: &str) -> bool {
        self.gone.contains(uid)
    }

    /// A consistent list shows a pod that was reported as deleted. Returns how often this has happened.
    pub fn revive(&mut self, uid: &str) -> u32 {
        self.gone.remove(uid);
        self.departed.retain(|d| d.pod.uid != uid);
        let times = self.revived.entry(uid.to_owned()).or_default();
        *times = times.saturating_add(1);
        *times
    }

    /// The pod was deleted. Returns its entry, if it had one. If a request for it was in flight or its response was
    /// lost, the pod left because of that request.
    pub fn depart(&mut self, key: &Key, at: Millis) -> Option<Entry> {
        self.summaries.remove(&key.node);
        let mut entry = self.entries.remove(key)?;
        entry.accepted |= matches!(
            entry.progress,
            Progress::InFlight | Progress::Unknown | Progress::Surging { .. }
        );
        self.gone.insert(key.uid.clone());
        let moved = entry.accepted || entry.progress.pending();
        if moved {
            self.departed.push(Departed {
                pod: entry.pod.reference(),
                node: key.node.clone(),
                owner: entry.pod.owner.clone(),
                workload: entry.pod.workload(),
                tolerates_cordon: entry.pod.tolerates_cordon(),
                finished: entry.finished,
                verb: entry.verb.filter(|_| entry.accepted),
                at,
            });
        }
        Some(entry)
    }

    /// Remembers that a pod of this owner was evicted from this node.
    pub fn note_moved(&mut self, key: &Key) {
        if let Some(owner) = self.entries.get(key).and_then(|entry| entry.pod.owner.as_ref()) {
            self.moved.entry((key.node.clone(), owner.uid.clone())).or_default();
        }
    }

    /// Remembers the server's time of the first eviction of this owner's pods from this node.
    pub fn note_asked(&mut self, pod: &Pod) {
        if let Some((owner, asked)) = pod.owner.as_ref().zip(pod.asked)
            && let Some(moved) = self.moved.get_mut(&(pod.node.clone(), owner.uid.clone()))
        {
            moved.asked = Some(moved.asked.map_or(asked, |first| first.min(asked)));
        }
    }

    /// Whether a new pod on a node replaces one that was evicted from there, and why: it tolerates the cordon, or
    /// `spec.nodeName` in its template bypasses the scheduler. The first such pod may come from a scheduler that had
    /// not seen the cordon yet; it is evicted once more.
    pub fn came_back(&mut self, pod: &Pod) -> Option<&'static str> {
        let owner = pod.owner.as_ref()?;
        let moved = self.moved.get_mut(&(pod.node.clone(), owner.uid.clone()))?;
        if pod.tolerates_cordon() {
            return Some("because it tolerates node.kubernetes.io/unschedulable");
        }
        let times = moved.asked.zip(pod.created);
        let after = times.is_some_and(|(asked, created)| created > asked);
        if after && !moved.again {
            (moved.again, moved.asked) = (true, None);
            return None;
        }
        after.then_some("although the node is cordoned: its template sets spec.nodeName")
    }

    pub fn of<'a>(&'a self, node: &'a str) -> impl Iterator<Item = (&'a Key, &'a Entry)> {
        let all = self.entries.range(first_of(node)..);
        all.take_while(move |(key, _)| key.node == node)
    }

    pub fn of_mut<'a>(&'a mut self, node: &'a str) -> impl Iterator<Item = (&'a Key, &'a mut Entry)> {
        self.summaries.remove(node);
        let all = self.entries.range_mut(first_of(node)..);
        all.take_while(move |(key, _)| key.node == node)
    }

    /// Whether any pod on the node still has to leave.
    pub fn pending(&mut self, node: &str) -> bool {
        self.summary(node).pending
    }

    /// Whether the eviction of any pod on the node is still to be requested, now or later.
    pub fn unsent(&mut self, node: &str) -> bool {
        self.summary(node).unsent
    }

    fn summary(&mut self, node: &str) -> Summary {
        if let Some(known) = self.summaries.get(node) {
            return *known;
        }
        let mut found = Summary::default();
        for (_, entry) in self.of(node) {
            found.pending |= entry.progress.pending();
            found.unsent |= matches!(entry.progress, Progress::Planned | Progress::Waiting { .. });
            if found.unsent {
                // Such a pod is pending as well.
                break;
            }
        }
        self.summaries.insert(node.to_owned(), found);
        found
    }

    /// The lowest priority on the node: with `--order=priority` nothing above it is evicted. Pods that may finish first
    /// do not count, nor those that leave `last`.
    pub fn lowest_priority(&self, node: &str, last: &[Uid]) -> Option<i32> {
        self.of(node)
            .filter(|(_, e)| e.progress.pending() && e.progress != Progress::WaitingForJob)
            .filter(|(key, _)| !last.contains(&key.uid))
            .map(|(_, e)| e.pod.priority)
            .min()
    }
}

/// Sorts before all pods of a node.
fn first_of(node: &str) -> PodKey {
    PodKey {
        node: node.to_owned(),
        ..PodKey::default()
    }
}

//! The state for output: the rows of the live table and of the final report.

use upkeep::report::ObjRef;

use super::{
    OwnCordon, PendingRequest, State,
    backends::First,
    event::{Departed, Millis},
    nodes::Node,
    partial::{CAME_BACK, PASSED_OVER},
    pods::{Entry, Key, Progress},
    states::{NodeState, PodState},
};
use crate::{
    facts::{JOB, Owner},
    rules::options::Verb,
};

/// One pod that has not left. Documents show it as well.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
pub struct PodRow {
    #[serde(flatten)]
    pub pod: ObjRef,
    pub node: String,
    pub state: PodState,
    pub reason: String,
    /// Since when it is in this state, if known.
    #[serde(skip)]
    pub since: Option<Millis>,
    /// Whether its budget blocks it.
    #[serde(skip)]
    pub blocked: bool,
}

impl PodRow {
    /// A pod whose eviction was not requested.
    pub fn not_started(pod: &ObjRef, node: &str, reason: &str) -> Self {
        Self {
            pod: pod.clone(),
            node: node.to_owned(),
            state: PodState::NotStarted,
            reason: reason.to_owned(),
            since: None,
            blocked: false,
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeRow {
    pub name: String,
    pub state: NodeState,
    /// Pods that have left.
    pub gone: usize,
    /// Pods that still have to leave.
    pub left: usize,
    /// Pods that stay although a whole evacuation would evict them.
    pub staying: usize,
    /// Why evacuate gave it up.
    pub why: Option<String>,
    /// Volumes that are still attached.
    pub attached: Vec<String>,
    /// Its deletion was requested, and waits for finalizers.
    pub deleting: bool,
    pub own_cordon: OwnCordon,
    /// This evacuation or an earlier one cordoned it.
    pub cordoned_by_evacuation: bool,
    /// It is cordoned, by this run or from before.
    pub cordoned: bool,
    /// When work on it began.
    pub began: Option<Millis>,
    /// When it was empty, or evacuate gave it up.
    pub ended: Option<Millis>,
}

/// What happened to an object of this run, for its backup.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fate {
    /// It no longer exists.
    Left,
    /// Its deletion was requested, or may have been.
    Leaving,
    /// It exists, and its deletion was not requested.
    Stays,
}

impl State {
    /// What happened to a pod or a node of this run, or to a Job whose pods it evicts.
    pub fn fate(&self, object: &ObjRef) -> Fate {
        if object.kind == JOB {
            return self.fate_of_job(&object.uid);
        }
        let mut nodes = self.nodes.iter().enumerate();
        if let Some((index, node)) = nodes.find(|(_, n)| n.target.uid == object.uid) {
            // After a lost response it may have been deleted all the same.
            let doubtful = node.deleting || node.tries > 0 || self.is_pending(&PendingRequest::Follow(index));
            return match doubtful {
                _ if node.phase == NodeState::Deleted => Fate::Left,
                true => Fate::Leaving,
                false => Fate::Stays,
            };
        }
        match self.pods.all().find(|(key, _)| key.uid == object.uid) {
            None => Fate::Left,
            Some((_, entry)) if is_leaving(entry) => Fate::Leaving,
            Some(_) => Fate::Stays,
        }
    }

    /// A Job that still has all its pods has lost nothing.
    fn fate_of_job(&self, uid: &str) -> Fate {
        let owned = |owner: Option<&Owner>| owner.is_some_and(|owner| owner.uid == uid);
        let mut departed = self.pods.departed.iter();
        if departed.any(|d| owned(d.owner.as_ref()) && d.verb.is_some() && !d.finished) {
            return Fate::Left;
        }
        let mut entries = self.pods.all().filter(|(_, e)| owned(e.pod.owner.as_ref()));
        let leaving = entries.any(|(_, e)| is_leaving(e));
        if leaving { Fate::Leaving } else { Fate::Stays }
    }

    pub fn node_rows(&self) -> Vec<NodeRow> {
        let rows = self.nodes.iter().enumerate().map(|(index, node)| {
            let name = &node.target.name;
            let mut pending = self.pods.of(name).filter(|(_, e)| e.progress.pending());
            NodeRow {
                name: name.clone(),
                state: match node.phase {
                    NodeState::Draining if pending.all(|(_, e)| e.blocked.is_some()) => NodeState::Blocked,
                    NodeState::Drained if self.why_partial(index).is_some() => NodeState::PartlyDrained,
                    phase => phase,
                },
                gone: self.pods.departed.iter().filter(|d| d.node == *name).count(),
                left: if untouched(node) {
                    node.target.planned.len()
                } else {
                    self.pods.of(name).filter(|(_, e)| is_left(e)).count()
                },
                staying: self.staying_on(index).len(),
                why: match node.phase {
                    NodeState::Drained => self.why_partial(index),
                    NodeState::Cordoning => node.trouble.clone(),
                    _ => node.why.clone(),
                },
                attached: node.attached.iter().cloned().collect(),
                deleting: node.deleting,
                own_cordon: node.own_cordon,
                cordoned_by_evacuation: node.own_cordon == OwnCordon::Yes || node.target.evacuated,
                cordoned: node.own_cordon != OwnCordon::No || node.target.cordoned,
                began: node.began,
                ended: node.ended,
            }
        });
        rows.collect()
    }

    /// The pods that have not left, by namespace and name.
    pub fn pod_rows(&self) -> Vec<PodRow> {
        let mut left: Vec<(&Key, &Entry)> = self.pods.all().filter(|(_, e)| is_left(e)).collect();
        left.sort_by_key(|(key, _)| (&key.namespace, &key.name, &key.uid));
        left.into_iter().map(|(key, e)| self.row(key, e)).collect()
    }

    /// Pods of the nodes that were not started, as preflight saw them.
    pub fn untouched_rows(&self) -> Vec<PodRow> {
        let mut rows = Vec::new();
        for Node { target, .. } in self.nodes.iter().filter(|node| untouched(node)) {
            let row = |pod| PodRow::not_started(pod, &target.name, "evacuate has not started on its node");
            rows.extend(target.planned.iter().map(row));
        }
        rows
    }

    /// Pods that stay although a whole evacuation would evict them, by node.
    pub fn staying_rows(&self) -> Vec<PodRow> {
        (0..self.nodes.len()).flat_map(|index| self.staying_on(index)).collect()
    }

    /// Pods that have left, in order.
    pub fn departed(&self) -> &[Departed] {
        &self.pods.departed
    }

    pub fn started(&self) -> Millis {
        self.started
    }

    pub fn now(&self) -> Millis {
        self.now
    }

    pub(super) fn row(&self, key: &Key, entry: &Entry) -> PodRow {
        let told = entry.told.as_deref();
        let kept_for = entry.kept_since.and_then(|_| entry.pod.workload());
        let (state, reason) = match (&entry.progress, &entry.blocked) {
            (Progress::Planned | Progress::Waiting { .. }, _) if kept_for.is_some() => {
                let reason = kept_for.map(|name| self.replacement_awaited(&name));
                (PodState::NotStarted, reason.unwrap_or_default())
            }
            (Progress::Planned | Progress::Waiting { .. }, Some(blocked)) => (
                PodState::Blocked,
                entry.denial.as_ref().unwrap_or(&blocked.text).clone(),
            ),
            (Progress::Waiting { .. }, None) => (PodState::Retrying, told.unwrap_or_default().into()),
            // Not "Pending": that is a phase of a pod.
            (Progress::Planned, None) if self.paused_until > self.now => {
                let reason = "the API server is throttling requests (429)";
                (PodState::NotStarted, reason.into())
            }
            (Progress::Planned, None) => (
                PodState::NotStarted,
                self.backend_before(key).map(First::waiting).unwrap_or_default(),
            ),
            (Progress::InFlight, _) => match entry.verb {
                Some(Verb::Delete) => (PodState::Deleting, String::new()),
                _ => (PodState::Evicting, entry.denial.clone().unwrap_or_default()),
            },
            (Progress::Unknown, _) => (PodState::Checking, told.unwrap_or("the response was lost").into()),
            (Progress::Surging { .. }, _) => (PodState::Surging, self.surge_reason(key)),
            (Progress::Terminating { .. }, _) => (PodState::Terminating, self.termination(entry)),
            (Progress::GivenUp { why }, _) => (PodState::Failed, why.clone()),
            (Progress::PassedOver, _) => (PodState::NotStarted, PASSED_OVER.into()),
            (Progress::WaitingForJob, _) => (PodState::WaitingForJob, self.finish_reason(&entry.pod)),
            (Progress::Returned, _) => (PodState::Returned, CAME_BACK.into()),
            (Progress::Left, _) => (PodState::Skipped, String::new()),
        };
        let since = match entry.progress {
            Progress::Planned | Progress::Waiting { .. } => {
                entry.kept_since.or(entry.blocked.as_ref().map(|b| b.since))
            }
            Progress::Surging { since } | Progress::Terminating { since } => Some(since),
            Progress::WaitingForJob => Some(self.started),
            _ => None,
        };
        PodRow {
            pod: entry.pod.reference(),
            node: key.node.clone(),
            state,
            reason,
            since,
            blocked: entry.blocked.is_some(),
        }
    }
}

/// Its pods were not listed since preflight.
fn untouched(node: &Node) -> bool {
    !node.listed && !node.empty()
}

/// Its deletion was requested, or may have been.
pub(super) fn is_leaving(entry: &Entry) -> bool {
    let asked = matches!(
        entry.progress,
        Progress::InFlight | Progress::Unknown | Progress::Surging { .. } | Progress::Terminating { .. }
    );
    asked || entry.accepted || entry.pod.deletion.is_some()
}

fn is_left(entry: &Entry) -> bool {
    entry.progress.pending() || matches!(entry.progress, Progress::GivenUp { .. })
}

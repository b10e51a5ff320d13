//! The requests of a surge, each built from the state that was just read.

use super::{
    machine::{End, Machine, Next, PodGroups},
    snapshot::{Act, ActKind, Member, Snapshot},
};
use crate::facts::surge::{Autoscaler, HIGHEST, LOWEST, Mark, Raised, Record, Stage};

/// How many pods are marked at the same time.
const AT_ONCE: usize = 16;

impl Machine {
    /// Writes the record on the Deployment, or removes it. Once the server has refused that, the surge ends.
    pub(super) fn write(&self, snapshot: &Snapshot, record: Option<Record>) -> Next {
        match self.denied.get(&ActKind::Write) {
            Some(text) => Next::Over(End::Stopped(format!("cannot write its surge annotation: {text}"))),
            None => Next::Do(Act::Write {
                version: snapshot.version.clone(),
                record,
            }),
        }
    }

    /// Moves the record to another stage.
    pub(super) fn turn(&self, snapshot: &Snapshot, record: &Record, stage: Stage) -> Next {
        let record = record.clone();
        self.write(snapshot, Some(Record { stage, ..record }))
    }

    /// Removes the annotations of the pods, and then the record.
    pub(super) fn forget(&mut self, snapshot: &Snapshot, pods: &PodGroups, end: End) -> Next {
        if let Some(unmark) = together(pods.all().filter_map(|p| self.unmark(p))) {
            return Next::Do(unmark);
        }
        let end = self.end.take().filter(|_| end == End::Moved).unwrap_or(end);
        if !self.may(ActKind::Write) {
            return Next::Over(end);
        }
        self.end = Some(end);
        self.write(snapshot, None)
    }

    /// Gives a pod a deletion cost: with the lowest, a scale-down deletes it first, and with the highest, last. Its
    /// original cost is kept in the mark, also across several marks.
    pub(super) fn mark(&self, pod: &Member, cost: &'static str) -> Act {
        let previous = pod.mark.this().map_or(&pod.cost, |mark| &mark.previous).clone();
        let run = self.intent.run.clone();
        Act::Mark {
            pod: pod.subject(),
            cost,
            mark: Mark { run, previous },
        }
    }

    pub(super) fn unmark(&self, pod: &Member) -> Option<Act> {
        let mark = pod.mark.this().filter(|_| self.may(ActKind::Unmark))?;
        // If another user or controller has set a cost since, it stays.
        let ours = matches!(pod.cost.as_deref(), Some(LOWEST | HIGHEST));
        let cost = if ours { mark.previous.clone() } else { pod.cost.clone() };
        Some(Act::Unmark {
            pod: pod.subject(),
            cost,
        })
    }

    /// Otherwise the autoscaler would delete the new pods at its next sync.
    pub(super) fn raise(&self, autoscaler: &Autoscaler, target: i32) -> Option<Act> {
        if autoscaler.min >= target && autoscaler.max >= target {
            return None;
        }
        let before = autoscaler.raised.this().map(|r| (r.min, r.max));
        let (min, max) = before.unwrap_or((autoscaler.min, autoscaler.max));
        let raised = Raised {
            run: self.intent.run.clone(),
            min,
            max,
            raised_min: autoscaler.min.max(target),
            raised_max: autoscaler.max.max(target),
        };
        Some(Act::Raise {
            autoscaler: autoscaler.subject(),
            raised,
        })
    }

    pub(super) fn restore(&self, snapshot: &Snapshot) -> Option<Act> {
        let autoscaler = snapshot.autoscaler.as_ref().filter(|_| self.may(ActKind::Restore))?;
        let raised = autoscaler.raised.this()?;
        // If another user or controller has set a limit since, it stays.
        let min = (autoscaler.min == raised.raised_min).then_some(raised.min);
        let max = (autoscaler.max == raised.raised_max).then_some(raised.max);
        Some(Act::Restore {
            autoscaler: autoscaler.subject(),
            limits: (min, max),
        })
    }
}

impl Member {
    /// Whether it has the lowest deletion cost from a surge.
    pub fn marked(&self) -> bool {
        self.mark.this().is_some() && self.cost.as_deref() == Some(LOWEST)
    }

    /// Whether it has the highest deletion cost from a surge.
    pub fn guarded(&self) -> bool {
        self.mark.this().is_some() && self.cost.as_deref() == Some(HIGHEST)
    }
}

/// Sends up to [`AT_ONCE`] requests as one step. A Deployment may have hundreds of pods on a node.
pub(super) fn together(acts: impl Iterator<Item = Act>) -> Option<Act> {
    let mut acts: Vec<Act> = acts.take(AT_ONCE).collect();
    if acts.len() > 1 {
        return Some(Act::All(acts));
    }
    acts.pop()
}

pub(super) fn scale(snapshot: &Snapshot, replicas: i32) -> Next {
    Next::Do(Act::Scale {
        version: snapshot.version.clone(),
        replicas,
    })
}

impl Act {
    pub fn kind(&self) -> ActKind {
        match self {
            Self::Look => ActKind::Look,
            Self::Write { .. } => ActKind::Write,
            Self::Mark { .. } => ActKind::Mark,
            Self::Unmark { .. } => ActKind::Unmark,
            Self::Raise { .. } => ActKind::Raise,
            Self::Restore { .. } => ActKind::Restore,
            Self::Scale { .. } => ActKind::Scale,
            Self::Ask { .. } => ActKind::Ask,
            Self::ForgetCopy { .. } => ActKind::ForgetCopy,
            Self::All(acts) => acts.first().map_or(ActKind::Look, Self::kind),
        }
    }
}

impl ActKind {
    /// What the request does, to complete "cannot ...".
    pub fn words(self) -> &'static str {
        match self {
            Self::Look => "read it, its pods and its autoscalers",
            Self::Write => "annotate it",
            Self::Mark => "annotate its pods",
            Self::Unmark => "remove annotations from its pods",
            Self::Raise => "raise the limits of its autoscaler",
            Self::Restore => "restore the limits of its autoscaler",
            Self::Scale => "scale it",
            Self::Ask => "evict its pods",
            Self::ForgetCopy => "annotate its ReplicaSet",
        }
    }
}

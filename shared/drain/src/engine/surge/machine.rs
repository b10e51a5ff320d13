//! One surge: a Deployment is scaled up temporarily, so that its pods can leave the nodes without fewer of them being
//! Ready. No pod is evicted: a ReplicaSet does not count Terminating pods and would start one more for each. Instead,
//! the pods on the nodes get the lowest deletion cost, and the Deployment is scaled down again.
//!
//! Each step depends only on the state that was just read, so that a second run after a crash continues the same way.

use std::collections::{BTreeMap, BTreeSet};

use super::snapshot::{Act, ActKind, Member, Snapshot};
use crate::{
    engine::{
        event::{Millis, Reply},
        reconcile::{self, Reconcile},
        reply::Answer,
    },
    facts::{
        Uid,
        surge::{Record, Recorded, Stage},
    },
};

#[derive(Debug, Clone, Default)]
pub struct Intent {
    /// Id of this run.
    pub run: String,
    /// The pods that are to leave.
    pub old: BTreeSet<Uid>,
    /// The nodes that are being drained.
    pub nodes: BTreeSet<String>,
    /// Continue although the budget allows no disruption.
    pub force: bool,
    /// The dead run whose unfinished surge this one continues.
    pub takes_over: Option<String>,
}

pub type Next = reconcile::Next<Act, End>;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum End {
    /// The pods left through the scale-down, or by themselves.
    Moved,
    /// The Deployment is being deleted, together with its pods.
    Gone,
    /// Given up, and undone as far as possible.
    Stopped(String),
}

#[derive(Debug, Default)]
pub struct Machine {
    pub(super) intent: Intent,
    /// When the state was last read.
    pub(super) now: Millis,
    pub(super) ready: BTreeMap<Uid, Millis>,
    pub(super) marked: BTreeMap<Uid, Millis>,
    pub(super) consent: BTreeMap<Uid, Millis>,
    /// The last refusal of a dry run, and when to send the next one.
    pub(super) refusal: Option<(String, Millis)>,
    /// During an undo: since when the pods on the nodes are no longer the first to be deleted.
    pub(super) safe_since: Option<Millis>,
    /// Since when the Deployment has its original replicas, its controller has processed that, and surplus pods remain.
    pub(super) back_since: Option<Millis>,
    /// Since when it has its original replicas, but its controller has not processed that.
    pub(super) unheard_since: Option<Millis>,
    /// Since when it waits for new pods.
    pub(super) waiting_since: Option<Millis>,
    /// Its pods that are not Terminating, as last seen.
    pub(super) living: BTreeSet<Uid>,
    /// Its namespace is being deleted.
    terminating: bool,
    /// The Deployment was seen with the raised replicas.
    pub(super) reached: bool,
    /// It was scaled down; if it has more replicas again, another user or controller wants that.
    pub(super) scaled_back: bool,
    /// This run's own record, as last seen.
    pub(super) last: Option<Record>,
    pub(super) stop: Option<String>,
    pub(super) end: Option<End>,
    /// What the server does not let this run do, and why.
    pub(super) denied: BTreeMap<ActKind, String>,
    /// What it waits for, for the user.
    pub(super) waits_for: String,
}

/// The running pods of the Deployment: those that are to leave, and the others.
pub(super) struct PodGroups<'a> {
    pub old: Vec<&'a Member>,
    pub others: Vec<&'a Member>,
}

impl<'a> PodGroups<'a> {
    pub fn new(snapshot: &'a Snapshot, going: &BTreeSet<Uid>) -> Self {
        let living = snapshot.pods.iter().filter(|p| !p.deleting);
        let (old, others) = living.partition(|p| going.contains(&p.uid));
        Self { old, others }
    }

    pub fn count(&self) -> usize {
        self.old.len() + self.others.len()
    }

    /// How many more there are than this.
    pub fn surplus(&self, replicas: i32) -> usize {
        self.count().saturating_sub(usize::try_from(replicas).unwrap_or(0))
    }

    pub fn sets(&self) -> usize {
        self.all().map(|p| &p.set).collect::<BTreeSet<_>>().len()
    }

    pub fn all(&self) -> impl Iterator<Item = &'a Member> {
        self.old.iter().chain(&self.others).copied()
    }
}

impl Machine {
    pub fn new(intent: Intent) -> Self {
        Self {
            intent,
            ..Self::default()
        }
    }

    /// Gives up: the surge is undone, unless the pods are already leaving.
    pub fn stop(&mut self, why: &str) {
        self.stop.get_or_insert_with(|| why.to_owned());
    }

    /// Whether the server has refused no such request yet.
    pub(super) fn may(&self, kind: ActKind) -> bool {
        !self.denied.contains_key(&kind)
    }

    /// Whether it has changed anything, or has taken over a record to undo.
    pub fn has_worked(&self) -> bool {
        self.last.is_some()
    }

    /// What it waits for, for the user.
    pub fn waits_for(&self) -> &str {
        &self.waits_for
    }

    /// Notes since when pods are Ready, and marked.
    fn remember(&mut self, snapshot: &Snapshot) {
        let now = self.now;
        let live = || snapshot.pods.iter().filter(|p| !p.deleting);
        let since = |known: &BTreeMap<Uid, Millis>, wanted: fn(&Member) -> bool| -> BTreeMap<Uid, Millis> {
            let first = |p: &Member| (p.uid.clone(), *known.get(&p.uid).unwrap_or(&now));
            live().filter(|p| wanted(p)).map(first).collect()
        };
        self.ready = since(&self.ready, |pod| pod.ready);
        self.marked = since(&self.marked, Member::marked);
        self.living = live().map(|p| p.uid.clone()).collect();
    }

    fn unwritten(&mut self, snapshot: &Snapshot) -> Next {
        // A copy counts only together with the record on the Deployment: other users can write copies.
        if let Some(copy) = snapshot.copies.first().filter(|_| self.may(ActKind::ForgetCopy)) {
            let replica_set = copy.clone();
            return Next::Do(Act::ForgetCopy { replica_set });
        }
        if let Some(end) = self.end.clone() {
            return Next::Over(end);
        }
        if let Some(record) = self.last.clone() {
            // This run knows what it has done, and undoes it.
            self.stop("another user or controller removed its surge annotation");
            return self.turn(snapshot, &record, Stage::Rollback);
        }
        let pods = PodGroups::new(snapshot, &self.intent.old);
        if pods.old.is_empty() {
            return Next::Over(End::Moved);
        }
        if let Some(why) = &self.stop {
            return Next::Over(End::Stopped(why.clone()));
        }
        if let Some(why) = &snapshot.unsettled {
            let text = format!("it to settle: {why}");
            return self.wait(snapshot, text, Millis::MAX);
        }
        let extra = i32::try_from(pods.old.len()).unwrap_or(i32::MAX);
        self.waiting_since = None;
        let record = Record {
            run: self.intent.run.clone(),
            stage: Stage::ScaleUp,
            replicas: snapshot.replicas,
            target: snapshot.replicas.saturating_add(extra),
            pods: pods.old.iter().map(|p| p.uid.clone()).collect(),
            nodes: self.intent.nodes.clone(),
        };
        self.write(snapshot, Some(record))
    }

    /// The record of another run: continued if that run is dead, otherwise waited for.
    fn foreign(&mut self, snapshot: &Snapshot, record: &Record) -> Next {
        if self.intent.takes_over.as_ref() != Some(&record.run) {
            let stopped = self.stop.clone().map(End::Stopped);
            return match self.end.clone().or(stopped) {
                Some(end) => Next::Over(end),
                None => self.wait(snapshot, "another run to finish its surge".into(), Millis::MAX),
            };
        }
        let pods = PodGroups::new(snapshot, &record.pods);
        let raised = snapshot.autoscaler.as_ref().and_then(|a| a.raised.this()).is_some();
        if !pods.all().any(|p| p.mark.this().is_some()) && !raised && snapshot.replicas != record.target {
            // A rollback has restored an old copy, or the surge had ended except for its record.
            return self.write(snapshot, None);
        }
        let ours = pods.old.iter().all(|p| self.intent.old.contains(&p.uid));
        let stage = if ours { record.stage } else { Stage::Rollback };
        if stage == Stage::Rollback {
            // After that, the pods are judged again.
            self.end = Some(End::Moved);
        }
        let record = Record {
            run: self.intent.run.clone(),
            stage,
            ..record.clone()
        };
        self.write(snapshot, Some(record))
    }
}

impl Reconcile for Machine {
    type Act = Act;
    type Snapshot = Snapshot;
    type End = End;

    fn look(&self) -> Act {
        Act::Look
    }

    fn next(&mut self, snapshot: Option<&Snapshot>, now: Millis) -> Next {
        let Some(snapshot) = snapshot else {
            return Next::Over(End::Gone);
        };
        self.now = now;
        self.remember(snapshot);
        if self.terminating {
            return Next::Over(End::Gone);
        }
        match &snapshot.record {
            Recorded::Invalid => match self.last.clone() {
                // This run knows what it has done, and undoes it.
                Some(record) => {
                    self.stop("another user or controller made its surge annotation invalid");
                    self.turn(snapshot, &record, Stage::Rollback)
                }
                None => Next::Over(End::Stopped("its surge annotation is invalid".into())),
            },
            Recorded::Absent => self.unwritten(snapshot),
            Recorded::Valid(record) if record.run == self.intent.run => {
                self.last = Some(record.clone());
                self.reached |= snapshot.replicas == record.target;
                let pods = PodGroups::new(snapshot, &record.pods);
                match record.stage {
                    Stage::ScaleUp => self.out(snapshot, record, &pods),
                    Stage::ScaleDown => self.back(snapshot, record, &pods),
                    Stage::Rollback => self.undo(snapshot, record, &pods),
                }
            }
            Recorded::Valid(record) => self.foreign(snapshot, record),
        }
    }

    fn answered(&mut self, act: &Act, reply: &Reply, now: Millis) -> Option<End> {
        match (act, reply) {
            (Act::Ask { pod }, Reply::Accepted) => drop(self.consent.insert(pod.uid.clone(), now)),
            (Act::Ask { pod }, Reply::OverBudget { .. }) if self.intent.force => {
                self.consent.insert(pod.uid.clone(), now);
            }
            (Act::Ask { pod }, reply) if reply.protects_pod() => {
                let text = format!("the eviction of pod {} to be allowed: {}", pod.name, reply.text());
                self.refusal = Some((text, now.saturating_add(reply.pause().max(1_000))));
            }
            (Act::Scale { replicas, .. }, Reply::Accepted) => {
                self.scaled_back |= self.last.as_ref().is_some_and(|r| r.replicas == *replicas);
            }
            (_, Reply::NamespaceTerminating) => self.terminating = true,
            (act, reply) if reply.answer() == Answer::Refused => {
                let why = format!("cannot {}: {}", act.kind().words(), reply.text());
                if *act == Act::Look {
                    return Some(End::Stopped(why));
                }
                self.stop(&why);
                self.denied.insert(act.kind(), reply.text());
            }
            _ => {}
        }
        None
    }
}

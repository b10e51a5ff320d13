//! Surges: how pods leave whose budget can never allow an eviction.
//!
//! [`machine`] is one surge by itself, [`stages`] its three stages, [`requests`] its requests, [`snapshot`] the state
//! that it reads, and [`crate::facts::surge`] the annotations that it writes. This module connects surges to the run:
//! which pods leave through a surge, and when it is given up. [`glue`] decides about the pods when a surge ends.

mod glue;
pub mod machine;
mod requests;
#[cfg(test)]
pub mod sim;
pub mod snapshot;
mod stages;

use std::collections::BTreeSet;

use upkeep::report::ObjRef;

use self::machine::{Intent, Machine};
use super::{
    State,
    event::{Command, Millis, Note},
    pods::{Key, Progress},
    reconcile::ControlLoop,
    states::NodeState,
};
use crate::{
    facts::{Uid, surge::MARK},
    rules::options::Verb,
};

/// How many surges run at the same time.
const AT_ONCE: usize = 8;
/// How long it takes to undo a surge, in milliseconds. With a deadline the undo begins this much earlier.
const UNDO: Millis = 10_000;
/// The same for each pod: the new one is deleted, and the old one gets its deletion cost back, even on a busy server.
const UNDO_POD: Millis = 200;
/// How many surges a Deployment gets if its pods still exist after the first.
const TRIES: u32 = 3;

/// A Deployment whose pods may be replaced by a surge.
#[derive(Debug, Clone)]
pub struct Planned {
    pub deployment: ObjRef,
    /// Its pods that are to leave.
    pub pods: BTreeSet<Uid>,
    /// Continue although the budget allows no disruption.
    pub force: bool,
    /// An autoscaler scales it.
    pub autoscaled: bool,
    /// The run that left a surge unfinished: it is continued whatever the budget says.
    pub unfinished: Option<String>,
}

/// The surge of one Deployment.
#[derive(Debug)]
pub struct Surge {
    plan: Planned,
    control: Option<ControlLoop<Machine>>,
    tries: u32,
    /// Its pods are no longer replaced this way.
    failed: bool,
    /// `--timeout` leaves no time for it.
    late: bool,
    /// Given up, and not undone.
    left: bool,
    /// Its Deployment was deleted during the surge.
    orphaned: bool,
    told: String,
}

impl Surge {
    pub(super) fn new(plan: Planned) -> Self {
        Self {
            plan,
            control: None,
            tries: 0,
            failed: false,
            late: false,
            left: false,
            orphaned: false,
            told: String::new(),
        }
    }

    pub(super) fn active(&self) -> bool {
        self.control.is_some()
    }

    /// When to start undoing it, to finish before the deadline.
    fn late_at(&self, deadline: Option<Millis>) -> Option<Millis> {
        let pods = Millis::try_from(self.plan.pods.len()).unwrap_or(Millis::MAX);
        let takes = UNDO.saturating_add(pods.saturating_mul(UNDO_POD));
        deadline.map(|at| at.saturating_sub(takes))
    }
}

impl State {
    /// Whether a surge handles this pod.
    pub(super) fn surges(&mut self, key: &Key) -> bool {
        let Some(index) = self.surges.iter().position(|s| s.plan.pods.contains(&key.uid)) else {
            return false;
        };
        let surge = &self.surges[index];
        if surge.orphaned {
            let text = format!(
                "{} was deleted during its surge, but its pods were not: their ReplicaSet may still run too many; \
                 scale it down, remove the annotation {} from its pods, and re-run",
                surge.plan.deployment, MARK
            );
            self.hold(key, text);
            return true;
        }
        if surge.failed && !surge.late {
            return false;
        }
        if !surge.active() && !surge.late {
            if surge.tries >= TRIES {
                self.surges[index].failed = true;
                return false;
            }
            if self.surges.iter().filter(|s| s.active()).count() < AT_ONCE {
                self.begin_surge(index);
            }
        }
        if self.surges[index].late {
            self.mark_blocked(key, None, "--timeout leaves no time for its surge".into());
        }
        true
    }

    fn surge_of(&self, key: &Key) -> Option<&Surge> {
        self.surges.iter().find(|s| s.plan.pods.contains(&key.uid))
    }

    /// Whether a surge of the pod was tried and failed.
    pub(super) fn surge_failed(&self, key: &Key) -> bool {
        self.surge_of(key).is_some_and(|surge| surge.failed)
    }

    /// What the surge of a pod waits for.
    pub(super) fn surge_reason(&self, key: &Key) -> String {
        let machine = self.surge_of(key).and_then(Surge::machine);
        match machine.map_or("", Machine::waits_for) {
            "" => String::new(),
            text => format!("waiting for {text}"),
        }
    }

    fn begin_surge(&mut self, index: usize) {
        let late = self.surges[index].late_at(self.deadline);
        if late.is_some_and(|at| at <= self.now) {
            self.surges[index].late = true;
            return;
        }
        let draining = self.nodes.iter().filter(|n| n.phase == NodeState::Draining);
        let draining: BTreeSet<&str> = draining.map(|n| n.target.name.as_str()).collect();
        let mut old = BTreeSet::new();
        for (key, entry) in self.pods.all_mut() {
            let planned = self.surges[index].plan.pods.contains(&key.uid) && draining.contains(key.node.as_str());
            if planned && matches!(entry.progress, Progress::Planned | Progress::Waiting { .. }) {
                entry.progress = Progress::Surging { since: self.now };
                entry.verb = Some(Verb::Surge);
                entry.blocked = None;
                old.insert(key.uid.clone());
            }
        }
        let surge = &mut self.surges[index];
        let intent = Intent {
            run: self.settings.run.clone(),
            old,
            nodes: self.nodes.iter().map(|n| n.target.name.clone()).collect(),
            force: surge.plan.force,
            takes_over: surge.plan.unfinished.clone(),
        };
        surge.control = Some(ControlLoop::new(Machine::new(intent), self.jitter.fork()));
        surge.tries += 1;
        let deployment = surge.plan.deployment.clone();
        self.evicting_started = true;
        self.out.push(Command::WatchSurge { deployment });
    }

    /// Reads the state again where it is due; gives up surges whose pods do not have to leave any more.
    pub(super) fn walk_surges(&mut self) {
        let draining = self.ending.is_none() && self.nodes.iter().any(|n| n.listed && !n.over());
        for index in 0..self.surges.len() {
            let surge = &self.surges[index];
            let unfinished = surge.plan.unfinished.is_some() && self.no_pod_needs(surge);
            if draining && unfinished && !surge.active() && !surge.late {
                self.begin_surge(index);
            }
            let abandoned = self.is_abandoned(index);
            let late = self.surges[index].late_at(self.deadline);
            let surge = &mut self.surges[index];
            let Some(ControlLoop { machine, .. }) = &mut surge.control else {
                continue;
            };
            if abandoned {
                machine.stop("evacuate gave up its node");
            }
            match late {
                Some(at) if at <= self.now => {
                    surge.late = true;
                    machine.stop("--timeout is about to expire");
                }
                Some(at) => self.wake_at(at),
                None => {}
            }
            self.walk::<Machine>(index);
        }
    }

    /// Whether no pod is left that would begin this surge. The scale-down of an earlier run can take effect after
    /// preflight has planned to move the pods.
    fn no_pod_needs(&self, surge: &Surge) -> bool {
        let planned = &surge.plan.pods;
        let all_listed = self.nodes.iter().all(|n| n.listed || n.over());
        let mut pods = self.pods.all().filter(|(key, _)| planned.contains(&key.uid));
        planned.is_empty() || all_listed && pods.all(|(_, e)| matches!(e.progress, Progress::Terminating { .. }))
    }

    /// Whether evacuate has finished with all nodes that its pods are on.
    fn is_abandoned(&self, index: usize) -> bool {
        let Some(machine) = self.surges[index].machine() else {
            return false;
        };
        let pods = self.pods.all().filter(|(k, _)| machine.intent.old.contains(&k.uid));
        let mut nodes = pods.map(|(k, _)| &k.node).peekable();
        let wanted = |name: &String| self.nodes.iter().any(|n| n.target.name == *name && !n.over());
        nodes.peek().is_some() && !nodes.any(wanted)
    }

    /// The run ends: undoes the surges in progress.
    pub(super) fn end_surges(&mut self, why: &str) {
        for surge in &mut self.surges {
            if let Some(control) = &mut surge.control {
                control.machine.stop(why);
                control.look_by(self.now);
                let deployment = surge.plan.deployment.clone();
                self.out.push(Command::Tell(Note::Undoing { deployment }));
            }
        }
    }

    /// Deployments whose surge is unfinished.
    pub fn surging(&self) -> impl Iterator<Item = &ObjRef> {
        let open = self.surges.iter().filter(|s| s.active() || s.left);
        open.map(|s| &s.plan.deployment)
    }
}

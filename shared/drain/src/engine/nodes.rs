//! The phases of one node: cordoned, listed, drained, confirmed, detached, replaced.

use std::collections::BTreeSet;

use super::{
    State, Step, Target,
    event::{Command, Millis, Note, Outcome, Stage},
    fence::{SLOW_DETACH, machine::Machine},
    pods::{Entry, Progress},
    reconcile::ControlLoop,
    states::NodeState,
};

/// Whether a node has a cordon of this run.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum OwnCordon {
    #[default]
    No,
    /// The response to the request was lost.
    Maybe,
    Yes,
}

#[derive(Debug, Default)]
pub struct Node {
    /// What preflight found.
    pub target: Target,
    /// Never `Blocked` or `PartlyDrained`: [`State::node_rows`] determines these.
    pub phase: NodeState,
    /// Why evacuate gave it up, or what went wrong after it was empty.
    pub why: Option<String>,
    /// If evacuate gave it up: the outcome of the whole run, if nothing was evicted anywhere.
    pub outcome: Option<Outcome>,
    /// When to send the request of this phase again, or to stop waiting for replacements.
    pub due: Option<Millis>,
    pub own_cordon: OwnCordon,
    /// A fresh list is to be requested.
    pub wants_list: bool,
    /// When to list it next, if it cannot be watched.
    pub poll_at: Option<Millis>,
    /// Failed tries to cordon or uncordon it.
    pub tries: u32,
    /// When to retry the uncordon.
    pub undo_at: Option<Millis>,
    /// Why the last try to cordon it failed.
    pub trouble: Option<String>,
    /// It was seen cordoned after work on it began. Its watch may lag behind that of its pods.
    pub seen: bool,
    /// The first consistent list of its pods has arrived.
    pub listed: bool,
    /// When the last news about its pods arrived.
    pub last_seen: Millis,
    /// The user was told which Jobs it waits for.
    pub told_jobs: bool,
    /// Volumes that are still attached.
    pub attached: BTreeSet<String>,
    /// Its deletion was requested, and waits for finalizers.
    pub deleting: bool,
    /// Whether its kubelet was reporting when the node was last read.
    pub reports: bool,
    /// The fence of its machine, which is powered off, while it has something to do.
    pub fence: Option<ControlLoop<Machine>>,
    /// Nothing is left to fence.
    pub fence_over: bool,
    /// The next progress report, sent after the one in flight.
    pub to_publish: Option<Stage>,
    /// When work on it began.
    pub began: Option<Millis>,
    /// When it was empty, or evacuate gave it up.
    pub ended: Option<Millis>,
}

impl Node {
    /// Whether nothing more will be done with it.
    pub(super) fn over(&self) -> bool {
        self.phase.is_drained() || self.phase.has_failed()
    }

    /// The step that is running on it.
    pub(super) fn step(&self) -> Option<Step> {
        match self.phase {
            NodeState::RunningStep => Some(Step::Own),
            NodeState::Deleting => Some(Step::Delete),
            _ => None,
        }
    }

    /// Whether it is empty for good.
    pub(super) fn empty(&self) -> bool {
        self.step().is_some() || (self.over() && self.phase != NodeState::NotDrained)
    }

    /// Whether it is being drained.
    pub(super) fn active(&self) -> bool {
        !self.over() && !matches!(self.phase, NodeState::Queued | NodeState::Cordoning)
    }
}

impl State {
    /// Moves every node to its next phase where possible.
    pub(super) fn walk_nodes(&mut self) {
        self.skip_long_deleted();
        let all_cordoned = self.nodes.iter().all(|n| n.phase != NodeState::Cordoning);
        for index in 0..self.nodes.len() {
            let name = self.nodes[index].target.name.clone();
            let Node { phase, due, .. } = self.nodes[index];
            let is_due = due.is_some_and(|at| at <= self.now);
            match phase {
                NodeState::Cordoning if is_due => self.cordon(index),
                NodeState::Queued if all_cordoned && self.has_slot() => {
                    let node = &mut self.nodes[index];
                    node.phase = NodeState::Listing;
                    (node.began, node.last_seen) = (Some(self.now), self.now);
                    self.out.push(Command::Watch { node: name });
                    // A later node can begin hours after the checks. By then, what they read about its budgets is old.
                    if self.needs_budgets {
                        self.watch_budgets();
                    }
                    self.publish(index, Stage::Begun);
                }
                NodeState::Draining if self.moving_backend().is_some_and(|(_, node)| node == index) => {}
                NodeState::Draining if !self.pods.pending(&name) && !self.may_come_back(&name) => {
                    self.nodes[index].phase = NodeState::Confirming;
                    self.nodes[index].wants_list = true;
                }
                NodeState::Confirming if self.pods.pending(&name) => self.nodes[index].phase = NodeState::Draining,
                NodeState::Detaching if self.nodes[index].attached.is_empty() => self.detached(index),
                NodeState::Untainting => self.detached(index),
                NodeState::Replacing => self.replacing(index),
                NodeState::RunningStep if is_due => self.begin_step(index, Step::Own),
                NodeState::Deleting if is_due => self.begin_step(index, Step::Delete),
                _ => {}
            }
            if let Some(at) = self.nodes[index].due {
                self.wake_at(at);
            }
            if self.nodes[index].phase == NodeState::Draining {
                self.walk_jobs(index);
            }
            self.poll(index);
            self.break_silence(index);
        }
        self.send_lists();
    }

    fn has_slot(&self) -> bool {
        self.nodes.iter().filter(|n| n.active()).count() < self.settings.options.parallel.max(1)
    }

    /// Starts once the pods are known and the node was seen to be still cordoned: while it was queued, another user or
    /// controller may have uncordoned or re-created it.
    pub(super) fn begin_draining(&mut self, index: usize) {
        let unwatched = self.unwatched.contains("nodes");
        let node = &mut self.nodes[index];
        if node.phase == NodeState::Listing && node.listed && (node.seen || unwatched) {
            node.phase = NodeState::Draining;
        }
    }

    /// A requested list has arrived. It decides whether the node is empty.
    pub(super) fn list_arrived(&mut self, index: usize) {
        let node = &self.nodes[index];
        if node.phase != NodeState::Confirming || node.wants_list {
            return;
        }
        let name = node.target.name.clone();
        if self.pods.pending(&name) {
            self.nodes[index].phase = NodeState::Draining;
            return;
        }
        let given_up = |e: &Entry| matches!(e.progress, Progress::GivenUp { .. });
        let held = self.pods.of(&name).filter(|(_, e)| given_up(e)).count();
        if held > 0 {
            let pods = if held == 1 { "pod remains" } else { "pods remain" };
            self.give_up(index, format!("{held} {pods} on it"), Outcome::Incomplete);
            return;
        }
        if let Some(why) = self.why_returned(index) {
            self.give_up(index, why, Outcome::Incomplete);
            return;
        }
        self.nodes[index].attached = self.volumes_of(index);
        if self.settings.options.wait_detach && !self.nodes[index].attached.is_empty() {
            self.nodes[index].phase = NodeState::Detaching;
            if self.nodes[index]
                .target
                .fence
                .as_ref()
                .is_some_and(|fence| !fence.by_taint)
            {
                let (node, text) = (name.clone(), format!("waiting: {SLOW_DETACH}"));
                self.tell(Note::Waiting { node, text });
            }
            self.out.push(Command::WatchAttachments { node: name });
        } else {
            self.detached(index);
        }
    }

    /// The work on the node ends in this phase. Returns its name.
    pub(super) fn finish(&mut self, index: usize, phase: NodeState, why: Option<String>) -> String {
        let node = &mut self.nodes[index];
        (node.phase, node.why, node.due, node.ended) = (phase, why, None, Some(self.now));
        let node = node.target.name.clone();
        self.out.push(Command::Unwatch { node: node.clone() });
        node
    }

    pub(super) fn emptied(&mut self, index: usize) {
        let node = self.finish(index, NodeState::Drained, None);
        self.tell(Note::Drained { node });
        self.publish_drained(index);
        self.follow(index);
    }

    pub(super) fn give_up(&mut self, index: usize, why: String, outcome: Outcome) {
        self.stop_fence(index, &why);
        self.nodes[index].outcome = Some(outcome);
        let node = self.finish(index, NodeState::NotDrained, Some(why.clone()));
        let text = why.clone();
        self.tell(Note::NotDrained { node, text });
        self.publish_stopped(index, &why, outcome);
    }

    /// Gives up one node because of an event.
    pub(super) fn end_node(&mut self, index: usize, why: String) {
        if !self.nodes[index].over() {
            self.give_up(index, why, Outcome::Incomplete);
        }
    }

    /// Something that preflight could not know forbids the work on this node. Removes its cordon.
    pub(super) fn refuse_node(&mut self, index: usize, why: String) {
        if !self.nodes[index].over() {
            self.give_up(index, why, Outcome::Refused);
            self.uncordon(index);
        }
    }

    /// Another run has taken over the lock of the node, or the lock was removed.
    pub(super) fn lock_lost(&mut self, name: &str, holder: Option<String>) {
        let Some(index) = self.index(name) else { return };
        let node = &mut self.nodes[index];
        if node.over() && node.fence.is_none() {
            // Already reported: a run that was frozen catches up on many heartbeats.
            return;
        }
        let why = match holder {
            Some(holder) => {
                // The other run has taken over the taint as well.
                node.leave_fence();
                self.warn(format!(
                    "{holder} has taken over node/{name}; this run stops working on it"
                ));
                "another run has taken it over"
            }
            None => "another user or controller removed the lock of this run",
        };
        self.end_node(index, why.into());
    }

    pub(super) fn index(&self, name: &str) -> Option<usize> {
        self.nodes.iter().position(|n| n.target.name == name)
    }
}

//! The surges during a run: what it sends and tells for them, and what it decides about the pods when a surge ends.

use super::{
    Surge,
    machine::{End, Machine},
    snapshot::Act,
};
use crate::{
    engine::{
        PendingRequest, State,
        event::{Command, Millis, Note, RequestId},
        pods::Progress,
        reconcile::{Connected, ControlLoop},
    },
    facts::surge::Stage,
};

/// How long the pods of a deleted Deployment have until they are deleted, in milliseconds.
const COLLECTED: Millis = 5_000;
/// Shorter waits are not reported, in milliseconds.
const BRIEF: Millis = 2_000;

impl Connected for Machine {
    const PENDING: fn(usize) -> PendingRequest = PendingRequest::Surge;

    fn control(state: &mut State, index: usize) -> Option<&mut ControlLoop<Self>> {
        state.surges[index].control.as_mut()
    }

    fn command(state: &State, index: usize, call: RequestId, act: Act) -> Command {
        let deployment = state.surges[index].plan.deployment.clone();
        Command::Surge { call, deployment, act }
    }

    fn changed(state: &mut State, index: usize, act: &Act) {
        if let Act::Scale { replicas, .. } = *act {
            let deployment = state.surges[index].plan.deployment.clone();
            state.tell(Note::Scaling { deployment, replicas });
        }
    }

    fn waits(state: &mut State, index: usize, until: Millis) {
        let long = until.saturating_sub(state.now) > BRIEF;
        let surge = &mut state.surges[index];
        let text = surge.machine().map_or("", Self::waits_for).to_owned();
        let news = |text: &str| text.replace(|c: char| c.is_ascii_digit(), "");
        if long && news(&surge.told) != news(&text) {
            surge.told.clone_from(&text);
            let deployment = surge.plan.deployment.clone();
            state.tell(Note::Surge { deployment, text });
        }
    }

    fn over(state: &mut State, index: usize, end: End) {
        let surge = &mut state.surges[index];
        let deployment = surge.plan.deployment.clone();
        surge.plan.unfinished = None;
        let Some(ControlLoop { machine, .. }) = surge.control.take() else {
            return;
        };
        let gone = end == End::Gone;
        surge.failed |= end != End::Moved;
        surge.orphaned = gone && machine.has_worked();
        // If the surge is not fully undone, an eviction might start a surplus pod. Otherwise the budget decides.
        let stopped = matches!(end, End::Stopped(_));
        surge.left = stopped && (!machine.denied.is_empty() || machine.has_worked() && machine.end.is_none());
        // A Deployment can have pods on more nodes than a surge may fail.
        if !stopped && machine.intent.old.is_disjoint(&machine.living) {
            surge.tries = 0;
        }
        let stays = surge.left && state.ending.is_none();
        let is_undone = stopped && machine.has_worked() && !surge.left && state.ending.is_none();
        // Before the scale-down, pods leave by themselves: this run did not evict them.
        let moved = machine.last.is_some_and(|record| record.stage == Stage::ScaleDown);
        let mut living = Vec::new();
        for (key, entry) in state.pods.all_mut() {
            if !machine.intent.old.contains(&key.uid) || !matches!(entry.progress, Progress::Surging { .. }) {
                continue;
            }
            if machine.living.contains(&key.uid) {
                living.push(key.clone());
                entry.verb = None;
                // The garbage collector takes a moment, and a budget can still count the pods that an undo has deleted.
                let until = state.now.saturating_add(COLLECTED);
                entry.progress = if gone || is_undone {
                    Progress::Waiting { until }
                } else {
                    Progress::Planned
                };
            } else {
                entry.progress = Progress::Terminating { since: state.now };
                entry.accepted = moved;
                entry.verb = entry.verb.filter(|_| moved);
            }
        }
        if let End::Stopped(why) = end {
            let text = format!("evacuate stopped the surge of {deployment}: {why}");
            for key in living.iter().filter(|_| stays) {
                state.hold(key, text.clone());
            }
            state.warn(text);
        }
        state.out.push(Command::UnwatchSurge { deployment });
    }
}

impl Surge {
    pub(super) fn machine(&self) -> Option<&Machine> {
        self.control.as_ref().map(|control| &control.machine)
    }
}

impl State {
    pub(in crate::engine) fn surge_stirred(&mut self, deployment: &str) {
        let stirred = self.surges.iter_mut().filter(|s| s.plan.deployment.uid == deployment);
        for control in stirred.filter_map(|s| s.control.as_mut()) {
            control.stir(self.now);
        }
    }
}

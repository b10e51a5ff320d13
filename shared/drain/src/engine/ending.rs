//! The end of a run: it sends no new requests, removes its own cordons, and waits a short time for responses.

use super::{
    PendingRequest, State,
    event::{Command, Millis, Outcome},
    nodes::Node,
    surge::Surge,
};

#[derive(Debug, Clone, Copy)]
pub(super) struct Ending {
    pub outcome: Outcome,
    pub since: Millis,
    /// A second interrupt: wait for nothing.
    pub hurried: bool,
    /// Whether the run removes its own cordons.
    pub undo: bool,
}

/// How long the end of a run waits for its own cordons to be removed, in milliseconds.
const UNDO_PATIENCE: i64 = 10_000;
/// The same if `--timeout` has expired.
const UNDO_PATIENCE_AT_DEADLINE: i64 = 1_000;
/// How long it waits for responses to evictions, in milliseconds. Evictions that conflict at one budget retry every
/// half second.
const ANSWER_PATIENCE: i64 = 3_000;
/// The same if `--timeout` has expired.
const ANSWER_PATIENCE_AT_DEADLINE: i64 = 700;

impl State {
    /// Ends the run: sends no more evictions, and removes its own cordons if configured.
    pub(super) fn end(&mut self, outcome: Outcome) {
        if let Some(ending) = &mut self.ending {
            // A second interrupt while cordons are being removed: exit at once.
            (ending.outcome, ending.hurried) = (outcome, true);
            return;
        }
        let undo = match outcome {
            Outcome::Refused | Outcome::Failed => !self.evicting_started || self.settings.options.uncordon_on_abort,
            Outcome::Done => false,
            _ => self.settings.options.uncordon_on_abort,
        };
        self.ending = Some(Ending {
            outcome,
            since: self.now,
            hurried: false,
            undo,
        });
        self.settle_late();
        self.end_surges(outcome.why());
        for index in 0..self.nodes.len() {
            self.stop_fence(index, outcome.why());
            if !self.nodes[index].over() {
                self.publish_stopped(index, outcome.why(), outcome);
            }
        }
        for index in 0..self.nodes.len() {
            if undo && !self.nodes[index].empty() {
                self.uncordon(index);
            }
        }
    }

    /// Finishes once nothing is left to do.
    pub(super) fn conclude(&mut self) {
        let surging = self.surges.iter().any(Surge::active);
        let fencing = self.nodes.iter().any(|n| n.fence.is_some());
        if self.ending.is_none() && !surging && !fencing && self.nodes.iter().all(Node::over) {
            let outcome = if self.nodes.iter().all(|n| n.phase.is_drained()) {
                Outcome::Done
            } else if self.evicting_started || self.nodes.iter().any(Node::empty) {
                Outcome::Incomplete
            } else {
                self.nodes.iter().find_map(|n| n.outcome).unwrap_or(Outcome::Incomplete)
            };
            self.end(outcome);
        }
        let Some(ending) = self.ending else { return };
        let (undo_patience, answer_patience) = match ending.outcome {
            Outcome::Deadline => (UNDO_PATIENCE_AT_DEADLINE, ANSWER_PATIENCE_AT_DEADLINE),
            _ => (UNDO_PATIENCE, ANSWER_PATIENCE),
        };
        // A cordon request without a response yet must be undone as well. With a deadline, the undo of surges has begun
        // early (`Surge::late_at`).
        let undoing = self.calls.values().any(|asked| match asked {
            PendingRequest::Uncordon(_) => true,
            PendingRequest::Cordon(_) => ending.undo,
            _ => false,
        }) || self.nodes.iter().any(|n| n.undo_at.is_some());
        // An eviction whose connection is cut may be counted by its budget without taking effect: the budget then
        // allows one disruption less for two minutes.
        let telling = |asked: &PendingRequest| matches!(asked, PendingRequest::Publish(_) | PendingRequest::Follow(_));
        let answers = self.in_flight > 0 || self.calls.values().any(telling);
        for (waits, patience) in [
            // A busy API server needs more than a second, and the user has asked for this undo.
            (undoing && ending.undo, UNDO_PATIENCE),
            (undoing || fencing || surging, undo_patience),
            (answers, answer_patience),
        ] {
            let until = ending.since.saturating_add(patience);
            if waits && !ending.hurried && self.now < until {
                self.wake_at(until);
                return;
            }
        }
        self.keep_late(ending.outcome);
        self.tell_what_was_not_undone();
        self.finished = Some(ending.outcome);
        self.out.push(Command::Finish(ending.outcome));
    }

    fn tell_what_was_not_undone(&mut self) {
        for index in 0..self.nodes.len() {
            let node = &self.nodes[index];
            let why = match &node.trouble {
                Some(text) if node.undo_at.is_some() => text.as_str(),
                _ if self.is_pending(&PendingRequest::Uncordon(index)) => "the API server did not respond",
                _ => continue,
            };
            let text = format!("cannot uncordon node/{}: {why}", node.target.name);
            self.warn(text);
        }
    }
}

//! Where news about a node's pods comes from: a watch, or lists if the watch is forbidden or quiet.

use super::{
    State,
    event::{Command, Reply},
    reply::Answer,
    states::NodeState,
};

/// How often a node is listed that cannot be watched, in milliseconds.
const POLL_EVERY: i64 = 2_000;
/// How long a watch may be quiet before the pods are listed, in milliseconds.
const SILENCE: i64 = 30_000;
/// After how many failures in a row the user is told.
pub(super) const FAILURES_TO_TELL: u32 = 3;

impl State {
    /// Without the permission to watch, the pods are listed periodically.
    pub(super) fn poll_node(&mut self, name: &str) {
        if let Some(index) = self.index(name) {
            self.nodes[index].poll_at = Some(self.now);
            let seconds = POLL_EVERY / 1_000;
            self.cannot_watch("pods", &format!("evacuate lists them every {seconds}s"));
        }
    }

    /// A pod has a budget. A run without such pods does not need to watch budgets.
    pub(super) fn watch_budgets(&mut self) {
        if self.tracked_budgets.known && !self.tracked_budgets.watched {
            self.tracked_budgets.watched = true;
            self.out.push(Command::WatchBudgets);
        }
    }

    /// Reports once that a resource cannot be watched.
    pub(super) fn cannot_watch(&mut self, resource: &'static str, consequence: &str) {
        if self.unwatched.insert(resource) {
            self.warn(format!("cannot watch {resource}, so {consequence}"));
        }
        (0..self.nodes.len()).for_each(|index| self.begin_draining(index));
    }

    /// A watch may be quiet because nothing happens or because it is broken: a list tells.
    pub(super) fn break_silence(&mut self, index: usize) {
        let node = &mut self.nodes[index];
        if !matches!(node.phase, NodeState::Draining | NodeState::Confirming) {
            return;
        }
        if self.now >= node.last_seen.saturating_add(SILENCE) {
            (node.last_seen, node.wants_list) = (self.now, true);
        }
        let until = node.last_seen.saturating_add(SILENCE);
        self.wake_at(until);
    }

    pub(super) fn poll(&mut self, index: usize) {
        let node = &mut self.nodes[index];
        let Some(mut at) = node.poll_at.filter(|_| node.active()) else {
            return;
        };
        if at <= self.now {
            node.wants_list = true;
            at = self.now.saturating_add(POLL_EVERY);
            node.poll_at = Some(at);
        }
        self.wake_at(at);
    }

    pub(super) fn list_failed(&mut self, index: usize, reply: &Reply) {
        if reply.answer() == Answer::Refused {
            let why = format!("cannot list its pods any more: {}", reply.text());
            self.end_node(index, why);
            return;
        }
        self.nodes[index].wants_list = true;
        self.back_off(reply);
        if self.failures == FAILURES_TO_TELL {
            self.complain(&reply.text());
        }
    }
}

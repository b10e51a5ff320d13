//! The progress reports in the cluster: a node is being drained, is drained, or the work on it has ended.
//!
//! One report at a time per node, so that an older one never overwrites a newer one. Nothing depends on them: if one is
//! refused, the user is told once, and it is not retried.

use super::{
    OwnCordon, PendingRequest, State,
    event::{Command, Outcome, Reply, Stage},
    reply::Answer,
};

impl State {
    /// Sends a report, after the one in flight.
    pub(super) fn publish(&mut self, index: usize, stage: Stage) {
        self.nodes[index].to_publish = Some(stage);
        self.publish_next(index);
    }

    fn publish_next(&mut self, index: usize) {
        if self.is_pending(&PendingRequest::Publish(index)) {
            return;
        }
        let Some(stage) = self.nodes[index].to_publish.take() else {
            return;
        };
        let (call, node, uid) = self.call_for(index, PendingRequest::Publish);
        self.out.push(Command::Publish { call, node, uid, stage });
    }

    pub(super) fn published(&mut self, index: usize, reply: &Reply) {
        if reply.answer() == Answer::Refused {
            reply.text().lines().for_each(|line| self.warn(line));
        }
        self.publish_next(index);
    }

    /// All selected pods have left the node. If other pods stay, it must not be reported as empty.
    pub(super) fn publish_drained(&mut self, index: usize) {
        let text = format!("{} removed", self.gone_from(index));
        let stage = match self.why_partial(index) {
            None => Stage::Drained { text },
            Some(why) => Stage::Partial {
                text: format!("{text}; {why}"),
            },
        };
        self.publish(index, stage);
    }

    /// The work on a node ended before it was empty. A node that was not started has nothing to report.
    pub(super) fn publish_stopped(&mut self, index: usize, why: &str, outcome: Outcome) {
        let node = &self.nodes[index];
        if node.began.is_none() {
            return;
        }
        // If the cordon is removed, the conditions are removed with it.
        let undone =
            node.own_cordon == OwnCordon::Yes && (outcome == Outcome::Refused || self.ending.is_some_and(|e| e.undo));
        let text = format!("{} removed; {why}", self.gone_from(index));
        self.publish(index, Stage::Stopped { text, undone });
    }

    fn gone_from(&self, index: usize) -> String {
        let name = &self.nodes[index].target.name;
        let gone = self.pods.departed.iter().filter(|d| d.node == *name).count();
        upkeep::ui::plural(gone, "pod")
    }
}

//! The cordon of a node: set first, watched, and removed if this run set it and then had to refuse.

use super::{
    OwnCordon, PendingRequest, State,
    event::{Change, Command, Millis, Note, Outcome, Reply},
    observe::FAILURES_TO_TELL,
    reply::Answer,
    states::NodeState,
};
use crate::facts;

impl State {
    pub(super) fn cordon(&mut self, index: usize) {
        self.nodes[index].due = None;
        let (call, node, uid) = self.call_for(index, PendingRequest::Cordon);
        self.out.push(Command::Cordon { call, node, uid });
    }

    pub(super) fn uncordon(&mut self, index: usize) {
        let node = &mut self.nodes[index];
        node.undo_at = None;
        if node.own_cordon != OwnCordon::No && !self.is_pending(&PendingRequest::Uncordon(index)) {
            let (call, node, _) = self.call_for(index, PendingRequest::Uncordon);
            self.out.push(Command::Uncordon { call, node });
        }
    }

    /// When to send a request about a node again after one more failure.
    pub(super) fn retry_at(&mut self, index: usize, reply: &Reply) -> Millis {
        let at = self.jitter.again(reply, self.now, self.nodes[index].tries);
        self.nodes[index].tries += 1;
        at
    }

    pub(super) fn cordon_answered(&mut self, index: usize, reply: &Reply) {
        if self.nodes[index].over() {
            return;
        }
        match reply.answer() {
            Answer::Accepted => {
                let node = &mut self.nodes[index];
                let already = node.target.cordoned;
                node.phase = NodeState::Queued;
                node.own_cordon = if already { OwnCordon::No } else { OwnCordon::Yes };
                node.trouble = None;
                let node = node.target.name.clone();
                self.tell(Note::Cordoned { node, already });
            }
            Answer::Retry => {
                let retry = self.retry_at(index, reply);
                let node = &mut self.nodes[index];
                if !node.target.cordoned && reply.is_failure() {
                    node.own_cordon = OwnCordon::Maybe;
                }
                node.due = Some(retry);
                node.trouble = Some(reply.text());
                if node.tries == FAILURES_TO_TELL {
                    let text = format!("cannot cordon node/{} yet: {}", node.target.name, reply.text());
                    self.complain(&text);
                }
            }
            // The lock refuses: another run is working on the node.
            Answer::Conflict => self.abort(index, reply.text(), Outcome::Refused),
            Answer::Gone | Answer::Refused => {
                let text = format!("cannot cordon it: {}", reply.text());
                self.abort(index, text, Outcome::Failed);
            }
        }
        if self.ending.is_some_and(|ending| ending.undo) {
            self.uncordon(index);
        }
    }

    /// One node cannot be cordoned: the whole run stops before any pod is evicted.
    fn abort(&mut self, index: usize, why: String, outcome: Outcome) {
        self.give_up(index, why, outcome);
        if self.ending.is_none() {
            self.end(outcome);
        }
    }

    pub(super) fn uncordon_answered(&mut self, index: usize, reply: &Reply) {
        let certain = self.nodes[index].own_cordon == OwnCordon::Yes;
        let node = self.nodes[index].target.name.clone();
        match reply.answer() {
            Answer::Accepted => {
                self.cordon_is_gone(index);
                if certain {
                    self.tell(Note::Uncordoned { node });
                }
            }
            Answer::Gone => self.cordon_is_gone(index),
            // The cordon request never reached the server.
            Answer::Refused if !certain && matches!(reply, Reply::Rejected(_)) => self.cordon_is_gone(index),
            Answer::Retry => {
                self.nodes[index].undo_at = Some(self.retry_at(index, reply));
                self.nodes[index].trouble = Some(reply.text());
            }
            Answer::Conflict | Answer::Refused => {
                self.warn(format!("node/{node} stays cordoned: {}", reply.text()));
            }
        }
    }

    /// Retries to remove cordons after the server failed.
    pub(super) fn undo_again(&mut self) {
        for index in 0..self.nodes.len() {
            match self.nodes[index].undo_at {
                Some(at) if at <= self.now => self.uncordon(index),
                Some(at) => self.wake_at(at),
                None => {}
            }
        }
    }

    pub(super) fn node_changed(&mut self, change: Change<facts::Node>) {
        let (node, exists) = match change {
            Change::Listed(nodes) => return nodes.into_iter().for_each(|n| self.node_changed(Change::Applied(n))),
            Change::Applied(node) => (node, true),
            Change::Gone(node) => (node, false),
        };
        let Some(index) = self.index(&node.name) else { return };
        let known = &self.nodes[index];
        // This run is deleting it; the response to that request says how it went.
        if known.phase == NodeState::Deleted || known.step().is_some() || (exists && !known.active()) {
            return;
        }
        let why = if !exists {
            "the Node object was deleted"
        } else if node.uid != known.target.uid {
            "the Node object was deleted and re-created"
        } else if !node.unschedulable {
            // While the run ends, this may be its own uncordon.
            if self.ending.is_some() {
                return;
            }
            "another user or controller uncordoned it"
        } else {
            self.listen(index, node.ready);
            self.nodes[index].seen = true;
            self.begin_draining(index);
            return;
        };
        self.cordon_is_gone(index);
        self.end_node(index, why.into());
    }

    /// Records whether the kubelet is reporting: one that has stopped confirms no termination any more.
    fn listen(&mut self, index: usize, ready: facts::Ready) {
        let node = &mut self.nodes[index];
        let reports = ready != facts::Ready::Unknown;
        if let Some(fence) = node.fence.as_mut().filter(|_| reports) {
            // Two nodes may write to the same volume, so that no delay after a failure counts.
            fence.look_by(self.now);
        }
        let before = std::mem::replace(&mut node.reports, reports);
        if before && !reports && node.target.fence.is_none() {
            let text = format!(
                "the kubelet of node/{} has stopped reporting, so its pods cannot finish terminating; if the machine is \
                 powered off, re-run with --powered-off",
                node.target.name
            );
            self.warn(text);
        }
    }

    /// Another user or controller removed the cordon: there is nothing to undo.
    fn cordon_is_gone(&mut self, index: usize) {
        let node = &mut self.nodes[index];
        node.own_cordon = OwnCordon::No;
        node.target.cordoned = false;
    }
}

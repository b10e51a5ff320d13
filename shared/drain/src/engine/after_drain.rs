//! The steps on an empty node while this run still holds its lock: the caller's ([`crate::Then`]), then `--delete`.
//! Preflight has checked what a deletion would break; what may have changed since is checked again directly before it.

use super::{
    PendingRequest, State,
    event::{Command, Note, Outcome, Reply},
    reply::Answer,
    states::NodeState,
};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Step {
    /// The step of the caller.
    Own,
    /// Delete the Node object.
    Delete,
}

impl State {
    /// Starts the first step, if there is one.
    pub(super) fn follow(&mut self, index: usize) {
        if self.settings.has_step {
            self.begin_step(index, Step::Own);
        } else if self.settings.options.delete {
            self.begin_step(index, Step::Delete);
        }
    }

    pub(super) fn begin_step(&mut self, index: usize, step: Step) {
        let phase = match step {
            Step::Own => NodeState::RunningStep,
            Step::Delete => NodeState::Deleting,
        };
        (self.nodes[index].phase, self.nodes[index].due) = (phase, None);
        let (call, node, uid) = self.call_for(index, PendingRequest::Follow);
        self.out.push(Command::Follow { call, node, uid, step });
    }

    pub(super) fn step_answered(&mut self, index: usize, reply: &Reply) {
        let Some(step) = self.nodes[index].step() else { return };
        match reply.answer() {
            Answer::Accepted | Answer::Gone if step == Step::Own && self.settings.options.delete => {
                self.begin_step(index, Step::Delete);
            }
            Answer::Accepted | Answer::Gone => {
                let node = &mut self.nodes[index];
                node.phase = NodeState::Drained;
                if step == Step::Delete {
                    (node.phase, node.ended) = (NodeState::Deleted, Some(self.now));
                    let node = node.target.name.clone();
                    self.tell(Note::Deleted { node });
                }
            }
            Answer::Retry => {
                if reply.is_failure() {
                    self.complain(&reply.text());
                }
                self.nodes[index].due = Some(self.retry_at(index, reply));
            }
            Answer::Conflict | Answer::Refused => {
                self.nodes[index].deleting = matches!(reply, Reply::Underway(_));
                self.keep(index, step, &reply.text());
            }
        }
    }

    /// The node is empty, but the step failed.
    fn keep(&mut self, index: usize, step: Step, why: &str) {
        let node = &mut self.nodes[index];
        node.phase = match step {
            Step::Own => NodeState::StepFailed,
            Step::Delete => NodeState::NotDeleted,
        };
        node.why = Some(why.to_owned());
        if step == Step::Delete {
            node.ended = Some(self.now);
        }
        let (node, text) = (node.target.name.clone(), why.to_owned());
        self.tell(Note::StepFailed { node, step, text });
    }

    /// The run ends during a step.
    pub(super) fn keep_late(&mut self, outcome: Outcome) {
        for index in 0..self.nodes.len() {
            if let Some(step) = self.nodes[index].step() {
                self.keep(index, step, outcome.why());
            }
        }
    }
}

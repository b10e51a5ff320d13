//! The state in which an unfinished operation leaves a machine.

use super::Step;

/// How far the steps of one node have come.
#[derive(Debug, Clone, Copy, Default)]
pub struct Progress {
    /// The last step that has changed the machine or etcd, or may have.
    last: Option<(Step, Reached)>,
    /// Whether an earlier run has begun a reset or a reboot.
    is_continued: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reached {
    Start,
    End,
}

impl Progress {
    pub fn new(is_continued: bool) -> Self {
        Self {
            last: None,
            is_continued,
        }
    }

    pub fn note(&mut self, step: Step, reached: Reached) {
        if !matches!(step, Step::Save | Step::Snapshot | Step::Drain | Step::MoveLeader) {
            self.last = Some((step, reached));
        }
    }

    /// Whether an uncordon gives the user the node back as it was.
    pub fn is_untouched(self) -> bool {
        self.last.is_none() && !self.is_continued
    }

    /// It follows `node/NAME`.
    pub fn state(self) -> Option<&'static str> {
        Some(match self.last? {
            (Step::BeforeReboot, _) => "is still on; --before-reboot may have changed it",
            (Step::Reboot, Reached::Start) => "may be rebooting",
            (Step::Reboot, Reached::End) | (Step::AwaitBoot, Reached::Start) => {
                "was told to reboot, and has not passed the checks since"
            }
            (Step::Shutdown, _) | (Step::AwaitOff, Reached::Start) => "may be shutting down",
            (Step::RemoveMember, Reached::Start) => "is not reset, and may still be a member of etcd",
            (Step::RemoveMember, Reached::End) => "is not reset, but is no longer a member of etcd",
            (Step::Reset, Reached::Start) => "may be partly reset",
            (Step::Reset | Step::CleanNetwork | Step::MoveCopies, _) => "is reset, and runs no pods",
            // With `--powered-off`, no reset comes before it.
            (Step::DeleteNode, Reached::Start) => "may still be registered in the cluster",
            (Step::Join, Reached::Start) => "is reset, and has not joined the cluster",
            (Step::Join, Reached::End) | (Step::AwaitJoin, Reached::Start) => {
                "has joined, and has not passed the checks since"
            }
            _ => return None,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_machine_without_changes_can_simply_be_uncordoned() {
        let mut progress = Progress::new(false);
        progress.note(Step::Drain, Reached::End);
        assert_eq!((progress.is_untouched(), progress.state()), (true, None));
        progress.note(Step::Reset, Reached::Start);
        assert_eq!(
            (progress.is_untouched(), progress.state()),
            (false, Some("may be partly reset"))
        );
        assert!(!Progress::new(true).is_untouched());
    }

    #[test]
    fn a_finished_node_is_not_mentioned() {
        for step in [Step::Uncordon, Step::Finish, Step::DeleteNode, Step::AwaitOff] {
            let mut progress = Progress::new(false);
            progress.note(step, Reached::End);
            assert_eq!(progress.state(), None);
        }
    }
}

//! Which exit code a command ends with (docs/reference/common.md). Errors carry their own.

use upkeep::Exit;

/// How the run for one target ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum End {
    /// The target does not exist any more.
    Gone,
    /// The target is not being deleted.
    NotDeleted,
    /// A run that changes nothing has shown the diagnosis.
    Explained,
    /// `--dry-run=server`: the API server would refuse the next step.
    WouldFail,
    /// A flag is wrong about the cluster, or there is no terminal to confirm the changes of a plan.
    Refused,
    /// The user has answered no.
    Declined {
        /// Whether the run has changed something before.
        changed: bool,
    },
    /// No backup can be saved, so no further change is made.
    CannotSave {
        /// Whether the run has changed something before.
        changed: bool,
    },
    /// No step that is allowed would help.
    Stuck,
    /// `--timeout` is over.
    TimedOut,
    Signal(Exit),
}

impl End {
    /// Unless something else has failed.
    pub fn exit(self) -> Exit {
        match self {
            Self::Gone | Self::Explained => Exit::Done,
            Self::WouldFail => Exit::Failed,
            Self::NotDeleted
            | Self::Refused
            | Self::Declined { changed: false }
            | Self::CannotSave { changed: false } => Exit::Refused,
            Self::Declined { changed: true } | Self::CannotSave { changed: true } | Self::Stuck => Exit::Incomplete,
            Self::TimedOut => Exit::Deadline,
            Self::Signal(exit) => exit,
        }
    }
}

/// Of a run for one target. `orphans`: there are objects whose namespace did not exist before the run. `not_restored`:
/// a temporary change could not be undone.
pub fn of_run(end: End, orphans: bool, not_restored: bool) -> Exit {
    match (not_restored, orphans) {
        (true, _) => Exit::Failed,
        (false, true) => Exit::Incomplete,
        (false, false) => end.exit(),
    }
}

/// Of a command that only reads.
pub fn of_findings(any: bool) -> Exit {
    if any { Exit::Failed } else { Exit::Done }
}

pub fn is_signal(exit: Exit) -> bool {
    matches!(exit, Exit::Interrupted | Exit::Terminated)
}

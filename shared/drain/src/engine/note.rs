//! The progress that the engine reports.

use std::collections::BTreeMap;

use upkeep::report::ObjRef;

use super::{Step, event::Millis};
use crate::{
    facts::{Owner, WorkloadName},
    rules::options::Verb,
};

/// Progress on a node, as reported in the cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Stage {
    /// Its pods are being evicted.
    Begun,
    /// It is empty.
    Drained { text: String },
    /// All selected pods have left it, but pods remain that a whole evacuation would evict.
    Partial { text: String },
    /// The work ended before it was empty.
    Stopped {
        /// Progress, and why the work ended.
        text: String,
        /// The cordon is removed, and with it everything that was written on the node.
        undone: bool,
    },
}

/// Progress as data; `render` prints it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Note {
    Cordoned {
        node: String,
        /// It was already cordoned.
        already: bool,
    },
    /// This run removed its own cordon.
    Uncordoned { node: String },
    /// An eviction is about to be requested, or the deletion of a pod that its budget blocks.
    Going { pod: ObjRef, verb: Verb },
    /// A surge scales a Deployment.
    Scaling { deployment: ObjRef, replicas: i32 },
    /// The surge of a Deployment is being undone, because the run ends.
    Undoing { deployment: ObjRef },
    /// What the surge of a Deployment waits for.
    Surge { deployment: ObjRef, text: String },
    /// The node now has the out-of-service taint.
    Tainted { node: String },
    /// The out-of-service taint was removed.
    Untainted { node: String },
    /// The pod has left the node.
    Gone { pod: ObjRef, verb: Verb },
    /// The pod has been Terminating for longer than `--skip-wait-for-delete-timeout`.
    Skipped { pod: ObjRef },
    /// The node waits for Jobs to finish, or has stopped waiting for them.
    WaitingForJobs { node: String, text: String },
    /// The node waits for something that is not on it.
    Waiting { node: String, text: String },
    /// The grace period of a pod is over, but finalizers hold it.
    HeldByFinalizers {
        pod: ObjRef,
        /// The finalizers, and who removes each.
        text: String,
    },
    /// A budget allows no disruption now.
    Blocked {
        budget: Option<ObjRef>,
        /// One of the pods that wait.
        pod: ObjRef,
        text: String,
    },
    /// A budget has allowed no disruption for a while.
    StillBlocked {
        budget: Option<ObjRef>,
        /// One of the pods that wait.
        pod: ObjRef,
        /// For how long, in milliseconds.
        lasting: Millis,
    },
    /// A temporary problem with a pod; evacuate retries.
    Trouble { pod: ObjRef, text: String },
    /// A problem that affects the whole run.
    Warning(upkeep::hint::Remark),
    /// Evacuate gave the pod up.
    Failed { pod: ObjRef, text: String },
    /// The node is empty.
    Drained { node: String },
    /// The Node object was deleted.
    Deleted { node: String },
    /// The node is empty, but a step on it failed.
    StepFailed { node: String, step: Step, text: String },
    /// The node is empty, but replacements for its pods did not become Ready in time.
    ReplacementsNotReady {
        node: String,
        /// What is missing.
        text: String,
    },
    /// Evacuate gave the node up.
    NotDrained { node: String, text: String },
}

/// The causes that the user was told about, each with whether it was an error.
///
/// Many pods and many retries can have a cause in common. A run reports it once, and its final table has each remaining pod.
#[derive(Debug, Default)]
pub struct Told(BTreeMap<String, bool>);

impl Told {
    /// Whether the user has yet to see `note`, which then counts as seen. An error is news after a warning.
    pub fn is_news(&mut self, note: &Note) -> bool {
        let (cause, is_error): (&String, bool) = match note {
            Note::Failed { text, .. } => (text, true),
            Note::Warning(remark) => (&remark.text, false),
            Note::Trouble { text, .. } | Note::Blocked { budget: None, text, .. } => (text, false),
            _ => return true,
        };
        let is_news: bool = self.0.get(cause).is_none_or(|was_error| is_error && !was_error);
        if is_news {
            self.0.insert(cause.clone(), is_error);
        }
        is_news
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Outcome {
    /// Every node is empty.
    Done,
    /// Something remains; the report lists it.
    Incomplete,
    /// A safety rule refused after the cordon; the cordon was removed.
    Refused,
    /// A node could not be cordoned or read; nothing was evicted.
    Failed,
    /// `--timeout` has expired.
    Deadline,
    /// SIGINT or SIGTERM.
    Interrupted,
}

impl Outcome {
    /// Why unfinished work stops.
    pub fn why(self) -> &'static str {
        match self {
            Self::Deadline => "--timeout expired",
            Self::Interrupted => "interrupted",
            _ => "the run ended",
        }
    }
}

/// A pod that has left its node.
#[derive(Debug, Clone)]
pub struct Departed {
    pub pod: ObjRef,
    pub node: String,
    pub owner: Option<Owner>,
    pub workload: Option<WorkloadName>,
    /// The scheduler may place its replacement on the cordoned node.
    pub tolerates_cordon: bool,
    /// None of its containers was running: it needs no replacement.
    pub finished: bool,
    /// How it was evicted; `None` if it left by itself.
    pub verb: Option<Verb>,
    pub at: Millis,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_warning_does_not_silence_the_error_that_follows() {
        let (pod, text) = (ObjRef::namespaced("pod", "ns", "web", ""), String::from("denied"));
        let trouble = Note::Trouble {
            pod: pod.clone(),
            text: text.clone(),
        };
        let failed = Note::Failed { pod, text };
        let mut told = Told::default();
        let news: [bool; 5] = [&trouble, &trouble, &failed, &trouble, &failed].map(|note| told.is_news(note));
        assert_eq!(news, [true, false, true, false, false]);
    }
}

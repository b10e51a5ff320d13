//! The state that a surge reads before each step. No step relies on an earlier state.

use crate::{
    engine::event::Millis,
    facts::{
        Uid,
        surge::{Autoscaler, Mark, Raised, Record, Recorded},
    },
};

/// A Deployment and its pods.
#[derive(Debug, Clone, Default)]
pub struct Snapshot {
    /// `metadata.resourceVersion` of the Deployment: a precondition of the next write.
    pub version: String,
    /// `spec.replicas`.
    pub replicas: i32,
    /// The record of a surge.
    pub record: Recorded<Record>,
    /// Why no surge can start now: it is paused, or a rollout is in progress.
    pub unsettled: Option<String>,
    /// Whether its controller has processed its latest change (`status.observedGeneration`).
    pub observed: bool,
    /// Message of the condition `ReplicaFailure`: pods cannot be created.
    pub failure: Option<String>,
    /// `spec.minReadySeconds`, in milliseconds.
    pub min_ready: i64,
    /// `spec.progressDeadlineSeconds`, in milliseconds: how long a surge waits for new pods.
    pub patience: i64,
    /// Its pods, without finished ones.
    pub pods: Vec<Member>,
    /// The autoscaler that scales it.
    pub autoscaler: Option<Autoscaler>,
    /// ReplicaSets that carry a copy of a surge's record.
    pub copies: Vec<String>,
}

#[derive(Debug, Clone, Default)]
pub struct Member {
    /// `metadata.name`.
    pub name: String,
    /// `metadata.uid`.
    pub uid: Uid,
    /// `metadata.resourceVersion`.
    pub version: String,
    /// `spec.nodeName`; empty while unscheduled.
    pub node: String,
    /// The Ready condition.
    pub ready: bool,
    /// UID of its ReplicaSet.
    pub set: Uid,
    /// Whether it has a deletionTimestamp.
    pub deleting: bool,
    /// `metadata.creationTimestamp`.
    pub created: Millis,
    /// Its deletion cost, as written.
    pub cost: Option<String>,
    /// The mark of a surge.
    pub mark: Recorded<Mark>,
    /// Why it does not start.
    pub trouble: Option<String>,
}

/// One request of a surge. After each of them the state is read again.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Act {
    /// Read the state.
    Look,
    /// Write the record on the Deployment, or remove it.
    Write {
        /// `metadata.resourceVersion` of the Deployment.
        version: String,
        record: Option<Record>,
    },
    /// Set the deletion cost of a pod, so that it is deleted first, or last.
    Mark {
        pod: Subject,
        cost: &'static str,
        mark: Mark,
    },
    /// Remove the mark of a pod.
    Unmark {
        pod: Subject,
        /// The original cost; `None` removes it. If another user or controller has set a cost since, that one.
        cost: Option<String>,
    },
    /// Raise the limits of the autoscaler.
    Raise { autoscaler: Subject, raised: Raised },
    /// Restore the limits of the autoscaler.
    Restore {
        autoscaler: Subject,
        /// Minimum and maximum. `None`: another user or controller has changed it since, so it stays.
        limits: (Option<i32>, Option<i32>),
    },
    /// Set the number of replicas through the scale subresource.
    Scale {
        /// `metadata.resourceVersion` of the Deployment.
        version: String,
        replicas: i32,
    },
    /// Check with a dry run whether budget and webhooks allow the eviction.
    Ask { pod: Subject },
    /// Remove the copy of the record from a ReplicaSet.
    ForgetCopy { replica_set: String },
    /// Several requests of one kind, sent together.
    All(Vec<Act>),
}

/// What the server may refuse separately.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ActKind {
    Look,
    Write,
    Mark,
    Unmark,
    Raise,
    Restore,
    Scale,
    Ask,
    ForgetCopy,
}

/// The object of a request, with its preconditions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Subject {
    /// `metadata.name`.
    pub name: String,
    /// `metadata.uid`.
    pub uid: Uid,
    /// `metadata.resourceVersion`.
    pub version: String,
}

impl Subject {
    pub fn new(name: &str, uid: &str, version: &str) -> Self {
        Self {
            name: name.to_owned(),
            uid: uid.to_owned(),
            version: version.to_owned(),
        }
    }
}

impl Member {
    pub fn subject(&self) -> Subject {
        Subject::new(&self.name, &self.uid, &self.version)
    }
}

impl Autoscaler {
    pub fn subject(&self) -> Subject {
        Subject::new(&self.name, &self.uid, &self.version)
    }
}

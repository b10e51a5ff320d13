//! The events that the engine takes in, and the commands that it returns. The driver translates both and decides
//! nothing.

use upkeep::{hint::Remark, report::ObjRef};

use super::{
    Step,
    fence::machine as fence,
    surge::snapshot::{Act, Snapshot},
};
use crate::facts::{Budget, Node, Pod, Uid, Workloads};

pub use super::{
    note::{Departed, Note, Outcome, Stage},
    reply::Reply,
};

/// Milliseconds since the Unix epoch, on a clock that never jumps: the start of the run plus the time elapsed since.
pub type Millis = i64;

#[derive(Debug, Clone)]
pub struct Event {
    pub at: Millis,
    pub what: EventKind,
}

#[derive(Debug, Clone)]
pub enum EventKind {
    /// Time has passed: something may be due.
    Tick,
    /// News about pods that are (or were) bound to this node.
    Pods {
        node: String,
        change: Change<Pod>,
        /// The request, if this list is the response to a [`Command::List`].
        call: Option<RequestId>,
    },
    /// The pods of this node that `--pod-selector` leaves out, from a fresh list.
    LeftOut { node: String, pods: Vec<Pod> },
    /// The pods of this node cannot be watched: the engine lists them periodically instead.
    WatchUnavailable { node: String },
    /// You may not watch something else.
    Unwatchable {
        /// The resource, as RBAC spells it.
        resource: &'static str,
        /// What this means for the run.
        consequence: &'static str,
    },
    /// A watch has failed several times; it is retried.
    Unwell(String),
    /// News about budgets of the whole cluster.
    Budgets(Change<Budget>),
    /// News about one of our nodes.
    Node(Change<Node>),
    /// The VolumeAttachments of a node, by volume name. `None`: they are not readable.
    Attachments {
        node: String,
        /// Names of the attached PersistentVolumes.
        volumes: Option<Vec<String>>,
    },
    /// News about the pods of a namespace on all nodes.
    Elsewhere { namespace: String, change: Change<Pod> },
    /// The response to a command that carries a request id.
    Reply { call: RequestId, reply: Reply },
    /// All pods of a budget's namespace, freshly listed: the response to [`Command::Inspect`].
    BudgetPods {
        budget: Uid,
        /// The pods, and their controllers if requested. `None`: they are not readable.
        found: Option<(Vec<Pod>, Option<Workloads>)>,
    },
    /// Something of a Deployment with a surge has changed.
    Stirred { deployment: Uid },
    /// The state of a Deployment: the response to [`Command::Surge`]. `None`: it no longer exists.
    Snapshot {
        call: RequestId,
        snapshot: Option<Box<Snapshot>>,
    },
    /// The state of a node whose machine is powered off: the response to [`Command::Fence`]. `None`: it no longer
    /// exists.
    FenceSight {
        call: RequestId,
        snapshot: Option<fence::Snapshot>,
    },
    /// The watch of a node's pods keeps failing.
    WatchFailing { node: String },
    /// Another run has taken over the lock of the node, or another user or controller removed it.
    LockLost {
        node: String,
        /// The new holder; `None` if the lock was removed.
        holder: Option<String>,
    },
    /// Something that the user should know, and on which nothing depends.
    Warning(Remark),
    /// SIGINT or SIGTERM.
    Interrupt,
}

/// News from a list or watch.
#[derive(Debug, Clone)]
pub enum Change<T> {
    /// A complete and consistent list: objects that are not in it no longer exist.
    Listed(Vec<T>),
    /// Added or modified.
    Applied(T),
    /// Deleted.
    Gone(T),
}

/// Identifies a request; its reply carries the same id.
pub type RequestId = u64;

/// What the driver is to do.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Command {
    /// Cordon the node and lock it for this run.
    Cordon {
        call: RequestId,
        node: String,
        /// The UID that preflight saw: a re-created node of the same name is not touched.
        uid: Uid,
    },
    /// Remove this run's own cordon, if it still holds it.
    Uncordon { call: RequestId, node: String },
    /// Report the progress on a node in the cluster. Nothing depends on the response.
    Publish {
        call: RequestId,
        node: String,
        uid: Uid,
        stage: Stage,
    },
    /// Run a step on an empty node. The driver refuses to delete a node that has attached volumes or is no longer
    /// cordoned.
    Follow {
        call: RequestId,
        node: String,
        uid: Uid,
        step: Step,
    },
    /// Watch a node and its pods; the first event of each is a complete and consistent list.
    Watch { node: String },
    /// Stop that watch.
    Unwatch { node: String },
    /// List a node's pods, fresh and consistent. The response is [`EventKind::Pods`], after [`EventKind::LeftOut`] if
    /// pods are selected; a reply comes only on failure.
    List { call: RequestId, node: String },
    /// Evict one pod through the eviction subresource, with its UID as a precondition.
    Evict {
        call: RequestId,
        pod: ObjRef,
        /// What to back up first, because nothing would re-create it: the pod, or its Job.
        save: Option<ObjRef>,
    },
    /// Delete one pod, with its UID as a precondition. This bypasses disruption budgets.
    Delete {
        call: RequestId,
        pod: ObjRef,
        /// Seconds of grace, if the deadline leaves less than the pod's own grace period.
        grace: Option<i64>,
        /// What to back up first, because nothing would re-create it: the pod, or its Job.
        save: Option<ObjRef>,
    },
    /// List the pods of a budget's namespace.
    Inspect {
        namespace: String,
        budget: Uid,
        /// List their controllers, too.
        controllers: bool,
    },
    /// One request of a surge. The response to a read is [`EventKind::Snapshot`]; a reply comes only on failure.
    Surge {
        call: RequestId,
        deployment: ObjRef,
        act: Act,
    },
    /// Report changes of a Deployment and its pods.
    WatchSurge { deployment: ObjRef },
    /// Stop that.
    UnwatchSurge { deployment: ObjRef },
    /// One request of a fence. The response to a read is [`EventKind::FenceSight`]; a reply comes only on failure.
    Fence {
        call: RequestId,
        node: String,
        uid: Uid,
        act: fence::Act,
    },
    /// Report all disruption budgets.
    WatchBudgets,
    /// Report the VolumeAttachments of a node.
    WatchAttachments { node: String },
    /// Report the pods of a namespace on all nodes.
    WatchElsewhere { namespace: String },
    /// Progress that the user may want to see.
    Tell(Note),
    /// The run is over; no command follows.
    Finish(Outcome),
}

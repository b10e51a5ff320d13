//! Why an object is not deleted: a cause, the controller that has to act, and the remedies.

use serde::Serialize;
use upkeep::report::ObjRef;

use crate::{facts::Key, remedy::Remedy};

/// Identifies a cause. It is the same in every diagnosis of a run.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize)]
pub struct CauseKey {
    /// `finalizer`, `silent-kubelet`, `apiservice-down`.
    pub id: &'static str,
    pub subject: ObjRef,
    /// Which of several of the same subject: the name of a finalizer, of a webhook.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub detail: String,
}

impl CauseKey {
    pub fn new(id: &'static str, subject: ObjRef) -> Self {
        Self::with(id, subject, "")
    }

    pub fn with(id: &'static str, subject: ObjRef, detail: impl Into<String>) -> Self {
        Self {
            id,
            subject,
            detail: detail.into(),
        }
    }
}

/// `id`: a webhook or a policy responds, and denies the request.
pub const DENIED: &str = "denied";
/// `id`: the server refuses a change for another reason.
pub const REFUSED: &str = "change-refused";
/// `id`: a run has bypassed a webhook, and another user or controller has restored the configuration.
pub const WRITTEN_BACK: &str = "written-back";
/// `id` of the finding with a condition of a namespace.
pub const CONTROLLER_SAYS: &str = "controller-says";
/// The kind of the subject of a denial by a webhook.
pub const WEBHOOK: &str = "webhook";
/// The beginning of the evidence that says what a finalizer is for.
pub const ENSURES: &str = "the finalizer ensures";
/// The name of an unknown actor.
pub const UNKNOWN_CONTROLLER: &str = "an unknown controller";
/// The name of the actor if no program removes the finalizer.
pub const PERSON: &str = "an administrator";

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Cause {
    #[serde(flatten)]
    pub key: CauseKey,
    /// One sentence without a final period.
    #[serde(rename = "says")]
    pub summary: String,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub evidence: Vec<String>,
    /// Only `-o wide` and documents show these.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub details: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actor: Option<Actor>,
    /// Objects that wait for it directly.
    pub holds: Vec<ObjRef>,
    /// Causes that have to be resolved first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub behind: Vec<CauseKey>,
    /// The gentlest first.
    pub remedies: Vec<Remedy>,
}

impl Cause {
    pub fn new(key: CauseKey, holds: Vec<ObjRef>, summary: impl Into<String>) -> Self {
        Self {
            key,
            summary: summary.into(),
            evidence: Vec::new(),
            details: Vec::new(),
            actor: None,
            holds,
            behind: Vec::new(),
            remedies: Vec::new(),
        }
    }

    pub fn evidence(mut self, lines: impl IntoIterator<Item = String>) -> Self {
        self.evidence.extend(lines);
        self
    }

    pub fn details(mut self, lines: impl IntoIterator<Item = String>) -> Self {
        self.details.extend(lines);
        self
    }

    pub fn actor(mut self, actor: impl Into<Option<Actor>>) -> Self {
        self.actor = actor.into();
        self
    }

    pub fn behind(mut self, causes: impl IntoIterator<Item = CauseKey>) -> Self {
        self.behind.extend(causes);
        self
    }

    pub fn remedies(mut self, remedies: impl IntoIterator<Item = Remedy>) -> Self {
        self.remedies.extend(remedies);
        self
    }

    /// See [`Actor::closed_home`].
    pub fn closed_home(&self) -> Option<&str> {
        self.actor.as_ref()?.closed_home.as_deref()
    }

    /// Whether force against its actor needs `--even-if-alive`.
    pub fn may_be_alive(&self) -> bool {
        self.actor
            .as_ref()
            .is_some_and(|actor| !matches!(actor.liveness, Liveness::Dead | Liveness::Unknown))
    }

    /// Whether it needs nothing but time: its actor is alive, and has not denied it.
    pub fn takes_time(&self) -> bool {
        let alive = self
            .actor
            .as_ref()
            .is_some_and(|actor| actor.liveness == Liveness::Alive);
        alive && self.key.id != DENIED
    }

    /// Whether a webhook or a policy denies a change that this run would make. A denied deletion does not count: the
    /// namespace controller tries again, and the denial may wait for another object.
    pub fn denies_change(&self) -> bool {
        self.key.id == DENIED && !matches!(self.key.detail.as_str(), "DELETE" | "")
    }
}

/// Who has to act: a controller, a kubelet, a webhook.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Actor {
    /// `pvc-protection-controller in kube-controller-manager`.
    #[serde(rename = "who")]
    pub name: String,
    #[serde(rename = "life")]
    pub liveness: Liveness,
    #[serde(skip_serializing_if = "String::is_empty")]
    pub evidence: String,
    /// Its Deployment, StatefulSet or DaemonSet, if it has one.
    #[serde(skip)]
    pub workload: Option<Key>,
    /// Its namespace, if it does not run and that is Terminating: no pod can start there.
    #[serde(skip)]
    pub closed_home: Option<String>,
}

impl Actor {
    pub fn new(name: impl Into<String>, liveness: Liveness, evidence: impl Into<String>) -> Self {
        Self {
            name: name.into(),
            liveness,
            evidence: evidence.into(),
            workload: None,
            closed_home: None,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Liveness {
    Alive,
    /// It is alive, and does not act by itself: it is paused, lacks a right, or waits for what uses the object.
    Stalled,
    /// It does not exist, or does not work.
    Dead,
    /// Only a name indicates that it is alive, and others can write that name. So finalize starts nothing because of
    /// it, and removes no finalizer.
    #[serde(rename = "maybe-alive")]
    MaybeAlive,
    /// There is no evidence.
    Unknown,
    /// The evidence cannot be read. That never counts as dead.
    #[serde(rename = "unreadable")]
    Unreadable,
}

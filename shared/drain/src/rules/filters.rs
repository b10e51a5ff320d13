//! Which pods are evicted, which stay, and which prevent the run.
//!
//! Order and messages are those of kubectl's drain package, so that its users recognise them. There are two differences:
//! DaemonSet pods are ignored without a flag, and every reason is kept, not only the last one.

#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use k8s_openapi::jiff::Timestamp;
use upkeep::{
    finding::Severity,
    report::{ObjRef, Seen},
};

use super::{
    jobs::{Losses, may_finish},
    options::WaitJobs,
};
use crate::facts::{Owner, Pod, Uid};

/// What the caller allows to be done to single pods.
#[derive(Debug, Clone, Default)]
pub struct Allowed {
    /// `--force`: pods without a controller, or of a DaemonSet that no longer exists.
    pub force: bool,
    /// `--delete-emptydir-data`.
    pub delete_empty_dir: bool,
    /// `--skip-wait-for-delete-timeout`, in seconds; 0 is off.
    pub skip_deleted_after: i64,
    /// `--wait-jobs`.
    pub wait_jobs: WaitJobs,
}

/// Chooses the pods that leave, among those that exist when a plan is made.
pub type ChoosePods<'a> = &'a dyn Fn(&PlacedPod<'_>) -> bool;

/// A pod, as [`ChoosePods`] sees it.
#[derive(Debug, Clone, Copy)]
pub struct PlacedPod<'a> {
    /// `metadata.uid`.
    pub uid: &'a str,
    /// `spec.nodeName`.
    pub node: &'a str,
    /// `spec.hostNetwork`.
    pub host_network: bool,
}

/// Input of the rules besides the pod.
#[derive(Debug, Clone, Default)]
pub struct Rules {
    pub allowed: Allowed,
    /// UIDs of all DaemonSets, if preflight found pods of any. Unknown counts as "exists": the pod then stays, which
    /// does no harm.
    pub daemon_sets: Seen<BTreeSet<Uid>>,
    /// UIDs of other controllers that certainly do not exist.
    pub gone: BTreeSet<Uid>,
    /// Jobs that fail without their pods. Unknown counts as "does not fail", with a warning.
    pub losses: Losses,
    /// If the caller has chosen pods, all others stay: also those that appear during the run.
    pub chosen: Option<BTreeSet<Uid>>,
}

impl Rules {
    /// Whether nothing would re-create the pod: it has no controller, or one that no longer exists. Finished pods need no
    /// replacement.
    pub fn is_irreplaceable(&self, pod: &Pod) -> bool {
        let gone = |owner: &Owner| self.gone.contains(&owner.uid) || self.is_gone_daemon_set(owner);
        !pod.finished() && pod.owner.as_ref().is_none_or(gone)
    }

    /// What is saved before the pod is deleted: the pod if nothing would re-create it, or its Job if that fails.
    pub fn to_save(&self, pod: &Pod) -> Option<ObjRef> {
        if self.is_irreplaceable(pod) {
            return Some(pod.reference());
        }
        self.losses.of(pod).map(|(_, job)| job.reference())
    }

    /// Whether the pod may finish before it is evicted, however long that takes.
    pub fn leaves_to_finish(&self, pod: &Pod) -> bool {
        self.allowed.wait_jobs == WaitJobs::Forever && may_finish(pod)
    }

    /// Whether the pod is skipped only because of `--skip-wait-for-delete-timeout`.
    pub fn passes_over(&self, pod: &Pod, now: Timestamp) -> bool {
        long_past_deletion(pod, self.allowed.skip_deleted_after, now) && judge_present(pod, self).goes
    }

    fn is_gone_daemon_set(&self, owner: &Owner) -> bool {
        let known = self.daemon_sets.known();
        owner.is_daemon_set() && known.is_some_and(|known| !known.contains(&owner.uid))
    }
}

/// Why a pod is evicted, ignored or refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Reason {
    /// `id` of the finding.
    pub id: &'static str,
    pub severity: Severity,
    /// Which pods, or for `Info` the whole heading.
    pub text: &'static str,
    /// The flag that allows the eviction.
    flag: &'static str,
}

impl Reason {
    /// The pod is evicted if the flag is given, and prevents the run otherwise.
    fn needs(flag: &'static str, given: bool, id: &'static str, text: &'static str) -> Self {
        let severity = if given { Severity::Warning } else { Severity::Refusal };
        Self {
            id,
            severity,
            text,
            flag,
        }
    }

    /// The loss that the heading of kubectl does not name.
    pub fn hint(&self) -> Option<String> {
        (self.id == "local-data" && self.severity == Severity::Refusal)
            .then(|| format!("with {}, the data in their emptyDir volumes is lost", self.flag))
    }

    /// Heading of the list of pods, as in kubectl: `<heading>: ns/a, ns/b`.
    pub fn heading(&self) -> String {
        let Self { text, flag, .. } = self;
        match self.severity {
            Severity::Refusal => format!("cannot delete {text} (use {flag} to override)"),
            Severity::Warning | Severity::Critical => format!("deleting {text}"),
            Severity::Info => (*text).to_owned(),
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PodVerdict {
    /// Whether the pod is to be evicted.
    pub goes: bool,
    /// In the order of the rules.
    pub reasons: Vec<Reason>,
}

impl PodVerdict {
    /// The pod stays, for this reason.
    fn stays(id: &'static str, text: &'static str) -> Self {
        let reason = Reason {
            id,
            severity: Severity::Info,
            text,
            flag: "",
        };
        Self {
            goes: false,
            reasons: vec![reason],
        }
    }

    /// The first reason that prevents the run.
    pub fn refused(&self) -> Option<&Reason> {
        self.reasons.iter().find(|r| r.severity == Severity::Refusal)
    }
}

pub fn judge(pod: &Pod, rules: &Rules, now: Timestamp) -> PodVerdict {
    if long_past_deletion(pod, rules.allowed.skip_deleted_after, now) {
        let reasons = Vec::new();
        return PodVerdict { goes: false, reasons };
    }
    judge_present(pod, rules)
}

/// All rules but that about pods that are long past their deletion. The order is kubectl's, and the rule that kubectl
/// does not have comes last.
fn judge_present(pod: &Pod, rules: &Rules) -> PodVerdict {
    let allowed = &rules.allowed;
    if rules.chosen.as_ref().is_some_and(|chosen| !chosen.contains(&pod.uid)) {
        return PodVerdict {
            goes: false,
            reasons: Vec::new(),
        };
    }
    let finished = pod.finished();
    let mut reasons = Vec::new();
    if let Some(owner) = &pod.owner
        && owner.is_daemon_set()
        && !finished
    {
        if rules.is_gone_daemon_set(owner) {
            let text = "Pods of a DaemonSet that no longer exists";
            reasons.push(Reason::needs("--force", allowed.force, "daemonset-missing", text));
        } else {
            // The DaemonSet would re-create the pod at once, because its controller ignores cordons. So only finished
            // pods are evicted.
            return PodVerdict::stays("daemonset", "ignoring DaemonSet-managed Pods");
        }
    }
    if pod.mirror {
        return PodVerdict { goes: false, reasons };
    }
    // A pod that may finish first no longer needs its data.
    let may_finish_first = rules.leaves_to_finish(pod);
    if pod.empty_dir && !finished && !may_finish_first {
        let (flag, given) = ("--delete-emptydir-data", allowed.delete_empty_dir);
        reasons.push(Reason::needs(flag, given, "local-data", "Pods with local storage"));
    }
    if pod.owner.is_none() && !finished {
        let text = "Pods that declare no controller";
        reasons.push(Reason::needs("--force", allowed.force, "no-controller", text));
    }
    // Not in kubectl: the Job controller counts an evicted pod as failed, and the Job may have no retries left.
    if !may_finish_first && rules.losses.of(pod).is_some() {
        let text = "Pods whose Job fails without them";
        reasons.push(Reason::needs("--force", allowed.force, "job-fails", text));
    }
    PodVerdict { goes: true, reasons }
}

/// Whether the pod is still Terminating `limit_seconds` after its deletion timestamp. That is the time of the request
/// **plus** the grace period.
pub fn long_past_deletion(pod: &Pod, limit_seconds: i64, now: Timestamp) -> bool {
    let past = pod.deletion.map(|at| now.as_second() - at.as_second());
    limit_seconds > 0 && past.is_some_and(|past| past > limit_seconds)
}

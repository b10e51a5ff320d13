//! The fields of a Job that decide whether it survives the eviction of a pod.

use std::collections::BTreeMap;

use k8s_openapi::api::batch::v1 as api;
use upkeep::report::ObjRef;

use super::Uid;

/// Default of `spec.backoffLimit`. With `backoffLimitPerIndex` the API server sets the largest number instead.
const BACKOFF_LIMIT: i32 = 6;

/// `spec.managedBy` for the controller in kube-controller-manager.
const BUILT_IN: &str = "kubernetes.io/job-controller";

/// The kind of a Job in references.
pub const JOB: &str = "job.batch";

/// Conditions after which the Job creates no more pods.
const ENDED: [&str; 4] = ["Complete", "Failed", "FailureTarget", "SuccessCriteriaMet"];

#[derive(Debug, Clone)]
pub struct Job {
    /// `metadata.namespace`.
    pub namespace: String,
    /// `metadata.name`.
    pub name: String,
    /// `metadata.uid`.
    pub uid: Uid,
    /// `spec.backoffLimit`: so many pods may fail; one more fails the Job.
    pub backoff_limit: i64,
    /// `spec.backoffLimitPerIndex` of an indexed Job: so many pods of one index may fail; one more fails the index.
    pub per_index: Option<i64>,
    /// `status.failed`, plus failed pods in `status.uncountedTerminatedPods`.
    pub failed: i64,
    /// `spec.podFailurePolicy.rules`: the first one that matches a failed pod decides.
    pub rules: Vec<api::PodFailurePolicyRule>,
    /// Whether the Job re-creates pods: it has not ended, is not being deleted, and the built-in controller manages it.
    pub is_running: bool,
}

impl Job {
    pub fn reference(&self) -> ObjRef {
        ObjRef::namespaced(JOB, &self.namespace, &self.name, &self.uid)
    }
}

impl From<api::Job> for Job {
    fn from(job: api::Job) -> Self {
        let spec = job.spec.unwrap_or_default();
        let status = job.status.unwrap_or_default();
        let uncounted = status.uncounted_terminated_pods.and_then(|pods| pods.failed);
        let uncounted = uncounted.map_or(0, |pods| i64::try_from(pods.len()).unwrap_or(i64::MAX));
        let mut conditions = status.conditions.iter().flatten();
        let ended = conditions.any(|c| c.status == "True" && ENDED.contains(&c.type_.as_str()));
        let foreign = spec.managed_by.is_some_and(|manager| manager != BUILT_IN);
        Self {
            namespace: job.metadata.namespace.unwrap_or_default(),
            name: job.metadata.name.unwrap_or_default(),
            uid: job.metadata.uid.unwrap_or_default(),
            backoff_limit: spec.backoff_limit.unwrap_or(BACKOFF_LIMIT).into(),
            per_index: spec.backoff_limit_per_index.map(i64::from),
            failed: i64::from(status.failed.unwrap_or(0)).saturating_add(uncounted),
            rules: spec.pod_failure_policy.map(|policy| policy.rules).unwrap_or_default(),
            is_running: !ended && !foreign && job.metadata.deletion_timestamp.is_none(),
        }
    }
}

/// By UID.
pub type Jobs = BTreeMap<Uid, Job>;

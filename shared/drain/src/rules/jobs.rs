//! Jobs that fail when one of their pods is evicted.
//!
//! The Job controller counts an evicted pod as failed (`isPodFailed` in pkg/controller/job): at once, or, with
//! `podReplacementPolicy: Failed` (KEP-3939), when it has ended without success. One failed pod more than
//! `backoffLimit` fails the Job, one more than `backoffLimitPerIndex` fails an index (KEP-3850). A `podFailurePolicy`
//! (KEP-3329) may ignore evicted pods, or fail the Job at the first one. Restarts of containers in place
//! (`restartPolicy: OnFailure`) are counted separately and do not matter here.

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::api::batch::v1::PodFailurePolicyRule;
use upkeep::{
    finding::{Finding, Severity},
    hint::say,
    report::ObjRef,
};

use super::{named, options::Verb};
use crate::facts::{Job, Owner, Pod, Uid};

/// So many Jobs are named; the rest is counted.
const NAMED: usize = 5;
/// Exit codes of a container that a signal ended: SIGTERM, or SIGKILL after the grace period.
const SIGNALLED: [i32; 2] = [143, 137];
/// Pod annotation: the index of an indexed Job that the pod works on.
const INDEX: &str = "batch.kubernetes.io/job-completion-index";
/// Pod annotation: how many pods of the same index failed before.
const INDEX_FAILURES: &str = "batch.kubernetes.io/job-index-failure-count";

/// Whether the controller is a Job of batch/v1. Kinds of that name in other groups do not count.
pub fn is_job(owner: &Owner) -> bool {
    owner.api_version == "batch/v1" && owner.kind == "Job"
}

/// Whether the pod belongs to a Job and can still finish its work.
pub fn may_finish(pod: &Pod) -> bool {
    pod.owner.as_ref().is_some_and(is_job) && pod.is_living()
}

/// What fails when the pod is evicted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Loss {
    /// The Job: no retry is left.
    Retries,
    /// The Job: its podFailurePolicy has `FailJob` for an evicted pod.
    Policy,
    /// The index: it has no retry left, or the policy has `FailIndex`.
    Index,
}

/// What the Job controller does about one failed pod.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Action {
    Ignore,
    Count,
    FailIndex,
    FailJob,
}

/// The Jobs whose pods are to be evicted.
#[derive(Debug, Clone, Default)]
pub struct Losses {
    jobs: BTreeMap<Uid, Tracked>,
}

#[derive(Debug, Clone)]
struct Tracked {
    job: Job,
    /// What the policy does about an evicted pod.
    action: Action,
    /// How many of its pods the run evicts: each counts as failed.
    evicted: i64,
}

impl Losses {
    /// `leaving` are the pods that are evicted unless another rule keeps them. `verb` matters because only evicted pods get
    /// the condition DisruptionTarget, which policies match.
    pub fn new<'a>(jobs: impl IntoIterator<Item = &'a Job>, leaving: &[&Pod], verb: Verb) -> Self {
        let mut evicted = BTreeMap::<&str, i64>::new();
        for pod in leaving.iter().filter(|pod| may_finish(pod)) {
            if let Some(owner) = &pod.owner {
                *evicted.entry(owner.uid.as_str()).or_default() += 1;
            }
        }
        let tracked = jobs.into_iter().filter(|job| job.is_running).map(|job| {
            let tracked = Tracked {
                action: action(&job.rules, verb),
                // At least one: a pod that starts during the run counts as well.
                evicted: evicted.get(job.uid.as_str()).copied().unwrap_or(0).max(1),
                job: job.clone(),
            };
            (job.uid.clone(), tracked)
        });
        Self {
            jobs: tracked.collect(),
        }
    }

    fn evicted(&self, job: &Job) -> i64 {
        self.jobs.get(&job.uid).map_or(0, |tracked| tracked.evicted)
    }

    /// What fails when this pod is evicted, and its Job.
    pub fn of(&self, pod: &Pod) -> Option<(Loss, &Job)> {
        if !may_finish(pod) {
            return None;
        }
        let Tracked { job, action, evicted } = self.jobs.get(&pod.owner.as_ref()?.uid)?;
        let counted = *action != Action::Ignore;
        let loss = match job.per_index {
            _ if *action == Action::FailJob => Loss::Policy,
            _ if counted && job.failed.saturating_add(*evicted) > job.backoff_limit => Loss::Retries,
            Some(_) if *action == Action::FailIndex => Loss::Index,
            Some(limit) if counted && index_failures(pod) >= limit => Loss::Index,
            _ => return None,
        };
        Some((loss, job))
    }
}

/// What the policy does about an evicted pod: the first matching rule decides. A container that a signal ends has one of two
/// exit codes, so the more severe result counts.
fn action(rules: &[PodFailurePolicyRule], verb: Verb) -> Action {
    let of_code = |code: i32| {
        let first = rules.iter().find(|rule| matches(rule, code, verb));
        match first.map(|rule| rule.action.as_str()) {
            Some("Ignore") => Action::Ignore,
            Some("FailIndex") => Action::FailIndex,
            Some("FailJob") => Action::FailJob,
            _ => Action::Count,
        }
    };
    let [terminated, killed] = SIGNALLED.map(of_code);
    terminated.max(killed)
}

fn matches(rule: &PodFailurePolicyRule, code: i32, verb: Verb) -> bool {
    if let Some(codes) = &rule.on_exit_codes {
        let listed = codes.values.contains(&code);
        return match codes.operator.as_str() {
            "In" => listed,
            "NotIn" => !listed,
            _ => false,
        };
    }
    // The eviction API sets this condition before it deletes the pod; a plain deletion does not.
    let mut patterns = rule.on_pod_conditions.iter().flatten();
    verb != Verb::Delete && patterns.any(|p| p.type_ == "DisruptionTarget" && p.status == "True")
}

fn index_failures(pod: &Pod) -> i64 {
    let failures = pod.annotations.get(INDEX_FAILURES);
    failures.and_then(|text| text.parse().ok()).unwrap_or(0)
}

/// One finding per kind of loss, with the pods. `forced` is `--force`.
pub fn findings(planned: &[&Pod], losses: &Losses, forced: bool) -> Vec<Finding> {
    let mut groups = BTreeMap::<Loss, (BTreeSet<String>, Vec<ObjRef>)>::new();
    for pod in planned {
        if let Some((loss, job)) = losses.of(pod) {
            let (jobs, pods) = groups.entry(loss).or_default();
            jobs.insert(words(loss, job, losses.evicted(job), pod));
            pods.push(pod.reference());
        }
    }
    let (severity, deleting, flag) = match forced {
        true => (Severity::Warning, "deleting", ""),
        false => (Severity::Refusal, "cannot delete", " (use --force to override)"),
    };
    let findings = groups.into_iter().map(|(loss, (jobs, subjects))| {
        let fails = if loss == Loss::Index { "Job index" } else { "Job" };
        let jobs = named(jobs, NAMED);
        let evidence = format!("{deleting} Pods whose {fails} fails without them{flag}: {jobs}");
        Finding::new("job-fails", severity, evidence).about(subjects)
    });
    let mut findings: Vec<Finding> = findings.collect();
    // One hint for all of them.
    if let Some(last) = findings.last_mut() {
        last.hints = say(if forced {
            "evacuate saves each Job first, so that you can start it again"
        } else {
            "re-run with --wait-jobs (without a duration) to let them finish first; --force saves each Job first, so \
             that you can start it again"
        });
    }
    findings
}

/// `shop/import (backoffLimit 0, failed 0)`.
fn words(loss: Loss, job: &Job, evicted: i64, pod: &Pod) -> String {
    let index = pod.annotations.get(INDEX).map_or("?", String::as_str);
    let failures = index_failures(pod);
    let (retries, failed) = (job.backoff_limit, job.failed);
    let why = match (loss, job.per_index) {
        (Loss::Policy, _) => "podFailurePolicy FailJob".to_owned(),
        (Loss::Retries, _) if evicted > 1 => {
            format!("backoffLimit {retries}, failed {failed}, {evicted} pods evicted")
        }
        (Loss::Retries, _) => format!("backoffLimit {retries}, failed {failed}"),
        (Loss::Index, Some(limit)) if failures >= limit => {
            format!("index {index}: backoffLimitPerIndex {limit}, failed {failures}")
        }
        (Loss::Index, _) => format!("index {index}: podFailurePolicy FailIndex"),
    };
    format!("{}/{} ({why})", job.namespace, job.name)
}

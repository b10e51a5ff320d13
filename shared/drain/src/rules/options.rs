//! The options of a run, resolved from the command line. No other module sees the raw arguments.

use std::{collections::BTreeSet, time::Duration};

use upkeep::{
    Error, Result,
    args::{DryRun, is_subdomain},
    output::Format,
};

use super::filters::{Allowed, Rules};
use crate::facts::WorkloadName;

/// The options of a run. The defaults are those of the command line.
#[derive(Debug, Clone)]
#[allow(clippy::struct_excessive_bools)]
pub struct Options {
    /// Names of the nodes. Empty if `selector` is given.
    pub names: Vec<String>,
    /// `--selector`.
    pub selector: Option<String>,
    /// `--pod-selector`.
    pub pod_selector: Option<String>,
    /// Which pods may be evicted.
    pub allowed: Allowed,
    /// `--disable-eviction`.
    pub disable_eviction: bool,
    /// `--grace-period` in seconds. `None`: the grace period of the pod.
    pub grace: Option<i64>,
    /// `--timeout`, for the whole run.
    pub timeout: Option<Duration>,
    /// `--on-blocked`.
    pub on_blocked: OnBlocked,
    /// `--allow-outage` and `--require-room`.
    pub on_outage: OnOutage,
    /// The workloads whose outage the user has accepted at a question.
    pub accepted_outages: BTreeSet<WorkloadName>,
    /// Whether a node counts as empty although pods have come back to it.
    pub ignores_returned: bool,
    /// `--surge`.
    pub surge: SurgeMode,
    /// `--powered-off`.
    pub powered_off: PoweredOff,
    /// `--confirm-off`.
    pub confirmed_off: Vec<String>,
    /// `--order=priority`: pods of lower priority leave before others are evicted.
    pub by_priority: bool,
    /// `--parallel`: nodes that are drained at the same time.
    pub parallel: usize,
    /// `--concurrency`: requests in flight at the same time.
    pub concurrency: usize,
    /// `--wait-detach`.
    pub wait_detach: bool,
    /// `--wait-replacements`.
    pub wait_replacements: Option<Duration>,
    /// `--delete`: delete the Node object afterwards.
    pub delete: bool,
    /// `--uncordon-on-abort`.
    pub uncordon_on_abort: bool,
    /// `--uncordon`: restore nodes instead.
    pub uncordon: bool,
    /// `--all`: restore every node that an evacuation has changed.
    pub all: bool,
    /// `--exclude-lb`.
    pub exclude_lb: bool,
    /// `--reason`.
    pub reason: Option<String>,
    /// `--take-over`: runs that have ended, according to the user.
    pub take_over: Vec<String>,
    /// `--yes`.
    pub yes: bool,
    /// `--dry-run`.
    pub dry_run: DryRun,
    /// `--chunk-size`: objects per page of a list.
    pub chunk: u32,
    /// `--output`.
    pub format: Format,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            names: Vec::new(),
            selector: None,
            pod_selector: None,
            allowed: Allowed::default(),
            disable_eviction: false,
            grace: None,
            timeout: None,
            on_blocked: OnBlocked::Patient,
            on_outage: OnOutage::Ask,
            accepted_outages: BTreeSet::new(),
            ignores_returned: false,
            surge: SurgeMode::Off,
            powered_off: PoweredOff::Ask,
            confirmed_off: Vec::new(),
            by_priority: false,
            parallel: 1,
            concurrency: 32,
            wait_detach: true,
            wait_replacements: None,
            delete: false,
            uncordon_on_abort: false,
            uncordon: false,
            all: false,
            exclude_lb: false,
            reason: None,
            take_over: Vec::new(),
            yes: false,
            dry_run: DryRun::None,
            chunk: 500,
            format: Format::default(),
        }
    }
}

/// The options, and the rules that follow from them and from the cluster.
#[derive(Debug, Clone, Default)]
pub struct Settings {
    /// ID of the run, as in its annotations.
    pub run: String,
    pub options: Options,
    pub rules: Rules,
    /// Delete with `--disable-eviction`, or if the server has no eviction API.
    pub verb: Verb,
    /// Whether the caller runs a step of its own on drained nodes.
    pub has_step: bool,
    /// Whether the run is a part of a larger operation, which reports a failure and the next step itself.
    pub is_part: bool,
    /// Seed of the jitter.
    pub seed: u64,
}

impl Options {
    /// What the command line refuses, for other programs.
    pub(crate) fn check_nodes(&self) -> Result<()> {
        if !self.all
            && self
                .selector
                .as_ref()
                .is_some_and(|selector| selector.trim().is_empty())
        {
            return Err(Error::usage("an empty selector would select every node"));
        }
        if self.selector.is_some() && !self.names.is_empty() {
            return Err(Error::usage("cannot specify both a node name and a selector"));
        }
        match self.names.iter().find(|name| !is_subdomain(name)) {
            Some(name) => Err(Error::usage(format!("{name:?} is not the name of a node"))),
            None => Ok(()),
        }
    }

    pub(crate) fn accepts_outage(&self, workload: &WorkloadName) -> bool {
        self.on_outage == OnOutage::Allow || self.accepted_outages.contains(workload)
    }

    /// `--wait-jobs=DURATION`.
    pub fn wait_jobs_for(&self) -> Option<Duration> {
        match self.allowed.wait_jobs {
            WaitJobs::For(millis) => u64::try_from(millis).ok().map(Duration::from_millis),
            WaitJobs::No | WaitJobs::Forever => None,
        }
    }
}

/// How a pod is removed from its node.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Verb {
    /// Through the eviction subresource: budgets apply.
    #[default]
    Evict,
    /// By deletion: budgets do not apply.
    Delete,
    /// By scaling its Deployment up, and down again so that this pod is deleted.
    Surge,
}

/// A duration in milliseconds, as [`OnBlocked`], [`WaitJobs`] and the engine count.
pub fn millis(duration: Duration) -> i64 {
    i64::try_from(duration.as_millis()).unwrap_or(i64::MAX)
}

/// The reverse of [`millis`]. Negative durations count as 0.
pub fn duration(milliseconds: i64) -> Duration {
    Duration::from_millis(u64::try_from(milliseconds).unwrap_or(0))
}

/// What to do with pods whose budget allows no disruption.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OnBlocked {
    /// Wait for a budget that can recover; give up on one that can never allow an eviction.
    Patient,
    /// `wait`: always wait, as `kubectl drain` does.
    Wait,
    /// `fail`: give up unless the budget is only recovering from this run's own evictions.
    Fail,
    /// `delete-after`: delete, bypassing the budget, after this many milliseconds without progress.
    DeleteAfter(i64),
}

/// What to do if a workload would have no Ready pod for longer than a new pod needs to start.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OnOutage {
    /// Ask on a terminal, and refuse elsewhere.
    Ask,
    /// Refuse without a question.
    Refuse,
    /// `--require-room`: also refuse if the room cannot be read.
    RequireRoom,
    /// `--allow-outage`: evict, and keep no last Ready pod back.
    Allow,
}

/// `--wait-jobs`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum WaitJobs {
    /// Pods of Jobs are evicted like all others.
    #[default]
    No,
    /// They may finish until this many milliseconds after the start of the run, and are then evicted.
    For(i64),
    /// They may finish, however long that takes.
    Forever,
}

/// `--surge`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SurgeMode {
    /// No surge.
    Off,
    /// If the budget allows disruptions once more pods run.
    On,
    /// Even if it never does.
    Force,
}

/// `--powered-off`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PoweredOff {
    /// Not given: ask the user.
    Ask,
    /// The machines of unreachable nodes are powered off.
    Yes,
    /// They may be running: nothing is forced.
    No,
}

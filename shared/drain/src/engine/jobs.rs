//! Pods of Jobs that may finish their work before they are evicted (`--wait-jobs`).

use std::collections::BTreeSet;

use upkeep::ui::plural;

use super::{
    State,
    event::{Millis, Note},
    human,
    pods::{Entry, Progress},
};
use crate::{
    facts::Pod,
    rules::{jobs::may_finish, named, options::WaitJobs},
};

/// How many Jobs are named; the rest is counted.
const NAMED: usize = 5;

impl State {
    /// Until when pods of Jobs may finish. All nodes are cordoned when the run begins, so the time begins then for all.
    fn jobs_until(&self) -> Option<Millis> {
        let until = match self.settings.rules.allowed.wait_jobs {
            WaitJobs::No => None,
            WaitJobs::For(limit) => Some(self.started.saturating_add(limit)),
            WaitJobs::Forever => Some(Millis::MAX),
        };
        until.filter(|until| self.now < *until)
    }

    /// Whether the pod may finish first. On a machine that is powered off nothing finishes.
    pub(super) fn may_still_finish(&self, pod: &Pod) -> bool {
        may_finish(pod) && self.jobs_until().is_some() && !self.is_off(&pod.node)
    }

    /// Reports which Jobs a node waits for, and stops waiting when the time is up.
    pub(super) fn walk_jobs(&mut self, index: usize) {
        if self.settings.rules.allowed.wait_jobs == WaitJobs::No {
            return;
        }
        let name = self.nodes[index].target.name.clone();
        let here = self.pods.of(&name).map(|(_, entry)| entry);
        let waits: Vec<&Entry> = here.filter(|e| e.progress == Progress::WaitingForJob).collect();
        if waits.is_empty() {
            return;
        }
        let (count, jobs) = jobs(&waits);
        let until = self.jobs_until();
        if until.is_some() && self.nodes[index].told_jobs {
            self.wake_at(until.filter(|at| *at < Millis::MAX).unwrap_or(self.now));
            return;
        }
        let finish = |verb: &str| format!("waiting for {} to finish: {jobs}{verb}", plural(count, "Job"));
        let text = match until {
            Some(Millis::MAX) => finish(""),
            Some(until) => {
                self.wake_at(until);
                let left = rounded(until - self.now);
                finish(&format!("; pods that still run after {left} are evicted"))
            }
            None => {
                let here = self.pods.of_mut(&name).map(|(_, entry)| entry);
                let over = here.filter(|e| e.progress == Progress::WaitingForJob);
                over.for_each(|entry| entry.progress = Progress::Planned);
                let jobs_are = if count == 1 { "Job is" } else { "Jobs are" };
                let limit = rounded(self.now - self.started);
                format!(
                    "{count} {jobs_are} still running after {limit}, the limit of --wait-jobs: evicting the pods of {jobs}"
                )
            }
        };
        self.nodes[index].told_jobs = true;
        self.tell(Note::WaitingForJobs { node: name, text });
    }

    /// The reason in the table for a pod that may finish first.
    pub(super) fn finish_reason(&self, pod: &Pod) -> String {
        let job = pod.owner.as_ref().map(|owner| owner.name.as_str()).unwrap_or_default();
        let running = format!("Job {}/{job} is running", pod.namespace);
        match self.jobs_until() {
            Some(until) if until < Millis::MAX => {
                let left = rounded(until - self.now);
                format!("{running}; evicted in {left} if it has not finished")
            }
            _ => running,
        }
    }
}

/// The number of Jobs that the pods belong to, and the first of their names.
fn jobs(pods: &[&Entry]) -> (usize, String) {
    let names = pods.iter().filter_map(|entry| {
        let owner = entry.pod.owner.as_ref()?;
        Some(format!("{}/{}", entry.pod.namespace, owner.name))
    });
    let names: BTreeSet<String> = names.collect();
    (names.len(), named(names, NAMED))
}

/// Rounded, because the clock is a few milliseconds past the limit.
fn rounded(milliseconds: Millis) -> String {
    human(milliseconds.saturating_add(500))
}

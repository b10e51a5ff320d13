//! News about pods, from lists and watches, compared with what is known.
//!
//! A list proves a pod deleted only if the pod was known before the list was requested. A watch that lags must not
//! bring back a pod that a fresh list has shown to be deleted.

use std::collections::BTreeSet;

use k8s_openapi::jiff::Timestamp;

use super::{
    PendingRequest, State,
    event::{Change, Command, Note, RequestId},
    pods::{Entry, Key, Progress, key},
    states::NodeState,
};
use crate::{
    facts::Pod,
    rules::filters::{Reason, judge, long_past_deletion},
};

impl State {
    pub(super) fn pods_changed(&mut self, node: &str, change: Change<Pod>, call: Option<RequestId>) {
        let Some(index) = self.index(node) else { return };
        match change {
            Change::Listed(pods) => {
                if call.is_some_and(|call| self.calls.remove(&call).is_none()) {
                    return;
                }
                self.listed(index, node, pods, call);
                if call.is_some() {
                    self.failures = 0;
                    self.list_arrived(index);
                }
            }
            Change::Applied(pod) => {
                if !self.pods.has_gone(&pod.uid) {
                    self.see(index, pod, false);
                }
            }
            Change::Gone(pod) => {
                self.pods.note_asked(&pod);
                self.depart(&key(&pod));
            }
        }
        self.nodes[index].last_seen = self.now;
    }

    fn listed(&mut self, index: usize, node: &str, pods: Vec<Pod>, call: Option<RequestId>) {
        // A restarted watch may be older than a requested list: it proves no deletion.
        let proves = |seen_after: RequestId| call.is_some_and(|call| call > seen_after);
        let first = self.nodes[index].phase == NodeState::Listing;
        let listed: BTreeSet<Key> = pods.iter().map(key).collect();
        let absent = self.pods.of(node).filter(|(k, _)| !listed.contains(*k));
        let absent: Vec<(Key, bool)> = absent.map(|(k, e)| (k.clone(), proves(e.seen_after))).collect();
        for (key, has_gone) in absent {
            if has_gone {
                self.depart(&key);
            }
            self.nodes[index].wants_list |= call.is_none();
        }
        for pod in pods {
            let key = key(&pod);
            let doubtful = self.pods.has_gone(&pod.uid);
            self.see(index, pod, first);
            if doubtful {
                // Either the list is older than the deletion, or the news of the deletion was wrong. Only a later list
                // can tell.
                let times = self.pods.revive(&key.uid);
                self.nodes[index].wants_list = true;
                if let Some(entry) = self.pods.get_mut(&key)
                    && entry.progress == Progress::Planned
                {
                    entry.progress = Progress::Unknown;
                    // Otherwise a server that contradicts itself would be asked as fast as it responds.
                    entry.tries = times;
                    entry.told = Some("the API server reports it as deleted, but still lists it".into());
                }
            }
        }
        self.terminations_due = self.now;
        for (_, entry) in self.pods.of_mut(node) {
            // The list shows it as running, but it should be Terminating.
            entry.confirmed |= entry.doubted.is_some_and(proves);
            if entry.progress == Progress::Unknown && proves(entry.seen_after) {
                // A successful list says nothing about evictions that keep failing.
                entry.progress = match entry.tries {
                    0 | 1 => Progress::Planned,
                    tries => Progress::Waiting {
                        until: self.jitter.retry(self.now, tries - 1),
                    },
                };
            }
        }
        let node = &mut self.nodes[index];
        node.listed = true;
        // From here on the pods themselves are known; there may be thousands.
        node.target.planned = Vec::new();
        self.begin_draining(index);
    }

    /// Takes in the current state of one pod. `first`: it is from the consistent list right after the cordon.
    fn see(&mut self, index: usize, pod: Pod, first: bool) {
        if pod.node != self.nodes[index].target.name {
            return;
        }
        let key = key(&pod);
        self.pods.note_asked(&pod);
        let may_finish = self.may_still_finish(&pod);
        if let Some(entry) = self.pods.get_mut(&key) {
            // Another budget may match now, or none.
            let waits = matches!(entry.progress, Progress::Waiting { .. }) && entry.blocked.is_some();
            let relabelled = waits && entry.pod.labels != pod.labels;
            if relabelled || (entry.progress == Progress::WaitingForJob && !may_finish) {
                entry.progress = Progress::Planned;
            }
            entry.pod = pod;
            if entry.pod.deletion.is_none() {
                entry.finished = entry.pod.finished();
            }
            // The request without a response took effect. A pod that is to be deleted at once was Terminating before.
            let asked = !entry.forced && matches!(entry.progress, Progress::Unknown | Progress::Surging { .. });
            entry.accepted |= asked && entry.pod.deletion.is_some();
        } else {
            let progress = match self.first_seen(index, &pod, first) {
                Progress::Planned if may_finish => Progress::WaitingForJob,
                progress => progress,
            };
            let entry = Entry {
                finished: pod.finished(),
                pod,
                progress,
                seen_after: self.last_call,
                ..Entry::default()
            };
            self.pods.insert(key.clone(), entry);
        }
        let Some(entry) = self.pods.get_mut(&key) else { return };
        let over = entry.pod.deletion.is_some() && !wants_shorter_grace(entry, self.settings.options.grace);
        let open = matches!(
            entry.progress,
            Progress::Planned | Progress::Waiting { .. } | Progress::Unknown | Progress::Surging { .. }
        );
        if over && open {
            entry.progress = Progress::Terminating { since: self.now };
            entry.blocked = None;
        }
    }

    /// What to do with a new pod.
    fn first_seen(&mut self, index: usize, pod: &Pod, first: bool) -> Progress {
        let verdict = judge(pod, &self.settings.rules, self.instant());
        let known = self.nodes.iter().any(|n| n.target.judged.contains(&pod.uid));
        // Preflight reads DaemonSets only if they have pods on the nodes. So this one may exist, and its pods stay.
        let unread = !known && verdict.reasons.iter().any(|r| r.id == "daemonset-missing");
        if !verdict.goes && self.settings.rules.passes_over(pod, self.instant()) {
            return Progress::PassedOver;
        }
        if !verdict.goes || unread {
            return Progress::Left;
        }
        if let Some(why) = self.pods.came_back(pod) {
            let workload: String = pod.workload().map_or_else(|| pod.full_name(), |name| name.to_string());
            let text: String = format!(
                "a pod of {workload} came back to node/{} {why}; evacuate leaves it there",
                pod.node
            );
            self.warn(text);
            return Progress::Returned;
        }
        let Some(reason) = verdict.refused() else {
            return Progress::Planned;
        };
        let why = refusal(reason).to_owned();
        if first && !known {
            let name = pod.full_name();
            self.refuse_node(index, format!("pod {name} arrived after the checks: {why}"));
        } else {
            let (pod, text) = (pod.reference(), why.clone());
            self.tell(Note::Failed { pod, text });
        }
        Progress::GivenUp { why }
    }

    /// The pod is no longer on its node.
    pub(super) fn depart(&mut self, key: &Key) {
        if let Some(entry) = self.pods.depart(key, self.now)
            && let (true, Some(verb)) = (entry.accepted, entry.verb)
        {
            let pod = entry.pod.reference();
            self.tell(Note::Gone { pod, verb });
        }
    }

    /// Stops waiting for pods that have been Terminating for longer than `--skip-wait-for-delete-timeout`.
    pub(super) fn skip_long_deleted(&mut self) {
        let limit = self.settings.rules.allowed.skip_deleted_after;
        if limit <= 0 {
            return;
        }
        let now = self.instant();
        let (mut skipped, mut due) = (Vec::new(), Vec::new());
        for (key, entry) in self.pods.all().filter(|(_, e)| e.progress.pending()) {
            if long_past_deletion(&entry.pod, limit, now) {
                skipped.push(key.clone());
            } else if let Some(at) = entry.pod.deletion {
                let seconds = at.as_second().saturating_add(limit).saturating_add(1);
                due.push(seconds.saturating_mul(1_000));
            }
        }
        due.into_iter().for_each(|at| self.wake_at(at));
        for key in skipped {
            if let Some(entry) = self.pods.get_mut(&key) {
                entry.progress = Progress::PassedOver;
                let pod = entry.pod.reference();
                self.tell(Note::Skipped { pod });
            }
        }
    }

    /// Requests a list of the node as soon as the server may be asked.
    pub(super) fn want_list(&mut self, node: &str) {
        if let Some(node) = self.nodes.iter_mut().find(|n| n.target.name == node) {
            node.wants_list = true;
        }
    }

    /// Sends the requested lists, one at a time per node.
    pub(super) fn send_lists(&mut self) {
        if self.now < self.paused_until {
            return;
        }
        for index in 0..self.nodes.len() {
            let node = &self.nodes[index];
            if node.wants_list && node.active() && !self.is_pending(&PendingRequest::List(index)) {
                self.nodes[index].wants_list = false;
                let (call, node, _) = self.call_for(index, PendingRequest::List);
                self.out.push(Command::List { call, node });
            }
        }
    }

    /// The run's clock as a timestamp, to compare with times in objects.
    pub(super) fn instant(&self) -> Timestamp {
        Timestamp::from_millisecond(self.now).unwrap_or_default()
    }
}

/// Why one pod is not evicted. [`Reason::heading`] is for many.
fn refusal(reason: &Reason) -> &'static str {
    match reason.id {
        "daemonset-missing" => "its DaemonSet no longer exists (use --force to override)",
        "local-data" => "it uses local storage (use --delete-emptydir-data to override)",
        "no-controller" => "it declares no controller (use --force to override)",
        "job-fails" => "its Job fails without it (use --force to override)",
        _ => reason.text,
    }
}

/// `--grace-period` also applies to a deletion that is already in progress: a second request shortens it. This is how
/// `--grace-period=0` removes a pod of a dead kubelet.
fn wants_shorter_grace(entry: &Entry, grace: Option<i64>) -> bool {
    (grace.is_some() || entry.forced) && !entry.accepted
}

//! Which pod is evicted next.
//!
//! A pod is evicted when its node's turn has come, no pod of a lower priority is left, a request slot is free, its
//! budget allows it, and its workload keeps another Ready pod.

use upkeep::report::ObjRef;

use super::{
    PendingRequest, State,
    event::{Command, Millis, Note},
    pods::{Admission, Key, Progress},
    states::NodeState,
};
use crate::{
    facts::{Budget, Pod, Uid},
    rules::{
        options::{OnBlocked, Verb},
        pdb,
    },
};

/// How long it may take to notice that a pod has ended, in milliseconds.
const CONFIRMATION: i64 = 1_000;

impl State {
    /// UIDs of the budgets that must allow the eviction of this pod, as far as this run knows. If there is more than
    /// one, the server rejects the eviction (500).
    fn budgets_to_ask(&self, pod: &Pod) -> Vec<Uid> {
        if self.settings.verb == Verb::Delete || pod.ignores_budgets() || !self.tracked_budgets.known {
            return Vec::new();
        }
        let budgets: Vec<&Budget> = self.tracked_budgets.matching(pod).collect();
        match budgets.as_slice() {
            [budget] if !pdb::needs_consent(pod, budget) => Vec::new(),
            budgets => budgets.iter().map(|budget| budget.uid.clone()).collect(),
        }
    }

    /// Sends all requests that may be sent now.
    pub(super) fn pump(&mut self) {
        self.mention_terminations();
        if self.now < self.paused_until {
            self.wake_at(self.paused_until);
            return;
        }
        // The next response leads back here.
        if self.in_flight >= self.settings.options.concurrency {
            return;
        }
        for index in 0..self.nodes.len() {
            let node = &self.nodes[index];
            if node.phase != NodeState::Draining || !self.pods.unsent(&node.target.name) || !self.may_force(index) {
                continue;
            }
            let name = self.nodes[index].target.name.clone();
            // Nothing runs on a machine that is powered off, so the order does not matter there.
            let ordered = self.settings.options.by_priority && !self.is_off(&name);
            let tier = ordered
                .then(|| self.pods.lowest_priority(&name, &self.order.last))
                .flatten();
            for key in self.candidates(&name, tier) {
                if self.in_flight >= self.settings.options.concurrency {
                    return;
                }
                self.consider(&key);
            }
        }
    }

    /// The pods of a node that may be evicted now. Schedules a wake-up for those that have to wait.
    fn candidates(&mut self, node: &str, tier: Option<i32>) -> Vec<Key> {
        let mut due = Vec::new();
        let mut later: Option<Millis> = None;
        for (key, entry) in self.pods.of(node) {
            if !self.has_turn(key, entry.pod.priority, tier) {
                continue;
            }
            if entry.progress.sendable(self.now) {
                due.push(((entry.pod.ready, self.guards.leaves_last(&entry.pod)), key.clone()));
            } else if let Progress::Waiting { until } = entry.progress {
                later = Some(later.map_or(until, |l| l.min(until)));
            }
        }
        if let Some(at) = later {
            self.wake_at(at);
        }
        // Pods that are not Ready come first: they cost no disruption, but only while the budget is healthy.
        due.sort_by_key(|(rank, _)| *rank);
        due.into_iter().map(|(_, key)| key).collect()
    }

    fn consider(&mut self, key: &Key) {
        // The surge of a pod considered before may include this one.
        let now = self.now;
        let Some(entry) = self.pods.get(key).filter(|e| e.progress.sendable(now)) else {
            return;
        };
        if self.is_off(&entry.pod.node) {
            self.force(key);
            return;
        }
        let (has_budget, budgets) = (!entry.pod.ignores_budgets(), self.budgets_to_ask(&entry.pod));
        // A pod that waits for its surge must not use the disruption that another surge has made possible under the
        // same budget.
        if has_budget && self.surges(key) {
            return;
        }
        if has_budget && self.order.only_by_surge.contains(&key.uid) {
            self.hold(
                key,
                "its surge failed, and without this webhook its replacement cannot start".into(),
            );
            return;
        }
        if !budgets.is_empty() {
            self.watch_budgets();
        }
        match budgets.as_slice() {
            [] => self.send(key, self.settings.verb, None, None),
            [budget] => self.evict_under(key, budget),
            _ => match self.deletion_due(key, None) {
                Some(grace) => self.bypass(key, None, grace),
                None => self.overlapping(key, &budgets),
            },
        }
    }

    /// Evicts the pod as soon as this budget allows it.
    fn evict_under(&mut self, key: &Key, budget: &str) {
        let Some(tracked) = self.tracked_budgets.get(budget) else {
            return;
        };
        if tracked.room() > 0 && self.now >= tracked.not_before {
            match tracked.busy_until(self.now) {
                Some(until) => self.wake_at(until),
                None => self.send(key, self.settings.verb, Some(budget.to_owned()), None),
            }
        } else if let Some(grace) = self.deletion_due(key, Some(budget)) {
            self.bypass(key, Some(budget), grace);
        } else if self.last_ready_of(key).is_none() && self.probe_due(budget) {
            self.send(key, Verb::Evict, Some(budget.to_owned()), None);
        } else {
            self.withhold(key, budget);
        }
    }

    /// Deletes a pod that budgets block. Under a budget without disruptions, only one of its pods is tried at a time. So
    /// this one may need an eviction first, which shows whether a webhook denies it.
    fn bypass(&mut self, key: &Key, budget: Option<&str>, grace: Option<i64>) {
        match self.pods.get(key).map(|entry| entry.admission) {
            Some(Admission::NotDenied) => self.send(key, Verb::Delete, None, grace),
            _ => self.send(key, Verb::Evict, budget.map(str::to_owned), None),
        }
    }

    /// Whether to try one eviction although the budget seems to allow none: the watch may lag, and then nothing would
    /// ever retry.
    fn probe_due(&mut self, budget: &str) -> bool {
        let Some(tracked) = self.tracked_budgets.get_mut(budget) else {
            return false;
        };
        if !tracked.flying.is_empty() || self.now < tracked.not_before {
            return false;
        }
        let shut = &mut tracked.shut;
        match shut.probe_at {
            Some(at) if at <= self.now => {
                shut.probe_at = None;
                true
            }
            Some(_) => false,
            None => {
                shut.probe_at = Some(self.jitter.backoff(self.now, 1_000, shut.misses));
                shut.misses = shut.misses.saturating_add(1);
                false
            }
        }
    }

    pub(super) fn send(&mut self, key: &Key, verb: Verb, budget: Option<Uid>, grace: Option<i64>) {
        if self.keeps_last_ready(key) {
            return;
        }
        let call = self.call(PendingRequest::Move {
            key: key.clone(),
            verb,
            budget: budget.clone(),
        });
        let Some(entry) = self.pods.get_mut(key) else { return };
        entry.progress = Progress::InFlight;
        let repeated = entry.verb.replace(verb) == Some(verb);
        let pod = entry.pod.reference();
        let save = self.settings.rules.to_save(&entry.pod);
        if let Some(tracked) = budget.as_deref().and_then(|uid| self.tracked_budgets.get_mut(uid)) {
            tracked.flying.insert(call, self.now);
            tracked.healthy_before.get_or_insert(tracked.budget.current);
        }
        // A replacement that tolerates the cordon may appear before the response.
        self.pods.note_moved(key);
        self.in_flight += 1;
        self.evicting_started = true;
        // kubectl prints nothing before a deletion that the user requested; here it replaces a blocked eviction.
        if !repeated && (verb == Verb::Evict || self.settings.verb == Verb::Evict) {
            self.tell(Note::Going { pod: pod.clone(), verb });
        }
        let grace = grace.or(self.settings.options.grace);
        self.out.push(match verb {
            Verb::Evict | Verb::Surge => Command::Evict { call, pod, save },
            Verb::Delete => Command::Delete { call, pod, grace, save },
        });
    }

    /// With `--on-blocked=delete-after`: whether to bypass the budget now, and with what grace period. With a deadline
    /// the deletion comes early enough for the full grace period. The grace is never 0, because that would give up the
    /// guarantee that at most one instance of the pod runs. Never if a webhook or policy has denied the eviction.
    fn deletion_due(&mut self, key: &Key, budget: Option<&str>) -> Option<Option<i64>> {
        let OnBlocked::DeleteAfter(patience) = self.settings.options.on_blocked else {
            return None;
        };
        let entry = self.pods.get(key).filter(|e| e.admission != Admission::Denied)?;
        let since = entry.blocked.as_ref()?.since;
        let tracked = budget.and_then(|b| self.tracked_budgets.get(b));
        let progress = tracked.and_then(|l| l.accepted_at).unwrap_or(Millis::MIN);
        let own_grace = self.settings.options.grace.unwrap_or(entry.pod.grace);
        let patient_until = since.max(progress).saturating_add(patience);
        let takes = own_grace.saturating_mul(1_000).saturating_add(CONFIRMATION);
        // However long the grace period, the budget has half of the run's time to allow the eviction.
        let latest = self.deadline.map(|deadline| {
            let half = deadline.saturating_sub(self.started) / 2;
            deadline.saturating_sub(takes.min(half))
        });
        let due = latest.map_or(patient_until, |l| l.min(patient_until));
        if self.now < due {
            self.wake_at(due);
            return None;
        }
        let left = self.deadline.map(|d| (d - self.now) / 1_000);
        Some(left.filter(|left| *left < own_grace).map(|left| left.max(1)))
    }

    pub(super) fn budget_reference(&self, uid: &str) -> Option<ObjRef> {
        self.tracked_budgets.get(uid).map(|l| l.budget.reference())
    }
}

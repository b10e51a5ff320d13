//! How many evictions each budget allows right now.
//!
//! An eviction that the server refuses is a wasted request, so no more are in flight than the budget allows. The server
//! decrements `disruptionsAllowed` with each accepted eviction; until the watch reports that, this count stands in.
//!
//! Each eviction writes the budget's status, and so does the disruption controller whenever a pod is deleted, created
//! or becomes Ready. An eviction that conflicts with such a write sleeps half a second on the server before its next
//! try (`EvictionsRetry` in the eviction registry). Under a busy budget most evictions in flight are asleep. If they
//! counted against the budget it would be underused, so one that a later eviction has overtaken does not count.

use std::collections::BTreeMap;

use super::event::{Millis, Reply, RequestId};
use crate::{
    facts::{Budget, Pod, Uid},
    rules::pdb,
};

/// How many evictions under one budget may be young at the same time, so that they do not conflict.
const YOUNG_AT_ONCE: usize = 2;
/// How long an eviction is young, in milliseconds. If one that was sent this much later has a response, it has
/// overtaken.
const YOUNG: i64 = 40;

/// A budget, and what this run knows about it.
#[derive(Debug, Default)]
pub struct TrackedBudget {
    /// As last seen.
    pub budget: Budget,
    /// Evictions without a response yet, and when each was sent.
    pub flying: BTreeMap<RequestId, Millis>,
    /// When the latest of the answered evictions was sent.
    answered: Millis,
    /// The most disruptions it has allowed in this run.
    most: usize,
    /// When this run's last eviction under it was accepted.
    pub accepted_at: Option<Millis>,
    /// `currentHealthy` when this run first evicted under it.
    pub healthy_before: Option<i32>,
    /// Living pods when the run began.
    pub baseline: Option<usize>,
    /// When its pods were last listed to find out why it blocks.
    pub inspected: Option<Millis>,
    /// The server's Retry-After: nothing is sent before.
    pub not_before: Millis,
    /// Whether to read the controllers of its pods as well: the pods alone do not tell enough.
    pub reads_controllers: bool,
    /// Whether it still exists.
    pub exists: bool,
    pub shut: Shut,
}

/// What is known about a budget while it allows nothing.
#[derive(Debug, Default)]
pub struct Shut {
    pub since: Option<Millis>,
    /// Why, from its pods.
    pub class: Option<pdb::Class>,
    /// Whether one of its pods has no node.
    pub lacks_room: bool,
    /// See `pdb::obstacle`.
    pub obstacle: String,
    /// When one eviction is tried although the budget seems to allow none: a guard against stale news.
    pub probe_at: Option<Millis>,
    /// Failed tries since the last accepted eviction.
    pub misses: u32,
    /// How many reminders were printed about it.
    pub reminders: u32,
    /// The last message about it.
    pub told: Option<String>,
}

impl TrackedBudget {
    /// How many more evictions may be sent. Evictions that sleep on the server do not count, but may be refused once
    /// awake. So the total in flight stays below twice the most that the budget has allowed: one for a budget of one.
    pub fn room(&self) -> usize {
        if !self.budget.observed {
            return 0;
        }
        let overtaken = |sent: &&Millis| sent.saturating_add(YOUNG) <= self.answered;
        let awake = self.flying.len() - self.flying.values().filter(overtaken).count();
        let bound = (2 * self.most).saturating_sub(1);
        self.allowed()
            .saturating_sub(awake)
            .min(bound.saturating_sub(self.flying.len()))
    }

    fn allowed(&self) -> usize {
        usize::try_from(self.budget.allowed).unwrap_or(0)
    }

    /// The response to an eviction under this budget has arrived.
    pub fn take_answer(&mut self, call: RequestId, reply: &Reply, now: Millis) {
        let sent = self.flying.remove(&call);
        if matches!(reply, Reply::Accepted | Reply::OverBudget { .. }) {
            self.answered = sent.map_or(self.answered, |sent| sent.max(self.answered));
        }
        if *reply == Reply::Accepted {
            self.budget.allowed = (self.budget.allowed - 1).max(0);
            self.accepted_at = Some(now);
            self.shut.since = None;
            (self.shut.reminders, self.shut.misses) = (0, 0);
        }
    }

    /// Until when the server is busy with evictions under this budget.
    pub fn busy_until(&self, now: Millis) -> Option<Millis> {
        let young = self.flying.values().map(|sent| sent.saturating_add(YOUNG));
        let young: Vec<Millis> = young.filter(|until| *until > now).collect();
        young.iter().min().copied().filter(|_| young.len() >= YOUNG_AT_ONCE)
    }

    /// Whether fewer pods are healthy than before, because replacements are starting.
    pub fn recovering(&self) -> bool {
        !self.flying.is_empty() || self.healthy_before.is_some_and(|before| self.budget.current < before)
    }
}

/// All budgets, by UID.
#[derive(Debug, Default)]
pub struct TrackedBudgets {
    by_uid: BTreeMap<Uid, TrackedBudget>,
    /// False if budgets are not readable: then only the server's responses tell.
    pub known: bool,
    /// Whether changes of budgets are reported.
    pub watched: bool,
}

impl TrackedBudgets {
    pub fn new(budgets: Option<Vec<Budget>>, baseline: &BTreeMap<Uid, usize>) -> Self {
        let mut tracked_budgets = Self {
            known: budgets.is_some(),
            ..Self::default()
        };
        for budget in budgets.into_iter().flatten() {
            let before = baseline.get(&budget.uid).copied();
            tracked_budgets.apply(budget).baseline = before;
        }
        tracked_budgets
    }

    pub fn apply(&mut self, budget: Budget) -> &mut TrackedBudget {
        let tracked = self.by_uid.entry(budget.uid.clone()).or_default();
        tracked.exists = true;
        if !tracked.budget.counts_as(&budget) {
            tracked.shut.class = None;
            tracked.inspected = None;
        }
        tracked.budget = budget;
        tracked.most = tracked.most.max(tracked.allowed());
        if tracked.room() > 0 {
            tracked.shut = Shut::default();
        }
        tracked
    }

    pub fn remove(&mut self, uid: &str) {
        if let Some(tracked) = self.by_uid.get_mut(uid) {
            tracked.exists = false;
        }
    }

    /// A complete list: budgets that are not in it no longer exist.
    pub fn replace(&mut self, budgets: Vec<Budget>) {
        self.known = true;
        self.by_uid.values_mut().for_each(|l| l.exists = false);
        for budget in budgets {
            self.apply(budget);
        }
    }

    pub fn get_mut(&mut self, uid: &str) -> Option<&mut TrackedBudget> {
        self.by_uid.get_mut(uid)
    }

    pub fn get(&self, uid: &str) -> Option<&TrackedBudget> {
        self.by_uid.get(uid)
    }

    /// All budgets that match this pod.
    pub fn matching(&self, pod: &Pod) -> impl Iterator<Item = &Budget> {
        let present = self.by_uid.values().filter(|tracked| tracked.exists);
        let budgets = present.map(|tracked| &tracked.budget);
        budgets.filter(move |budget| budget.matches(pod))
    }
}

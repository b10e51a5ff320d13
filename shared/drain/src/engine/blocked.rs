//! Budgets that allow no disruption now: which pods cause it, what to report, and when to give up.

use std::collections::BTreeSet;

use super::{
    State,
    event::{Command, Note},
    pods::{Entry, Key, Progress},
};
use crate::{
    facts::{Budget, Pod, Uid, Workloads},
    rules::{
        operators::{Operator, may_surge},
        options::OnBlocked,
        pdb::{self, Class},
    },
};

/// How often the pods of such a budget are listed again, in milliseconds.
const INSPECT_EVERY: i64 = 10_000;
/// When the run first reports how long it has been blocked, in milliseconds. The interval doubles each time.
const REMIND_AFTER: i64 = 20_000;

impl State {
    /// A pod waits for its budget: finds out why, and gives up if `--on-blocked` says so.
    pub(super) fn withhold(&mut self, key: &Key, uid: &str) {
        let now = self.now;
        let Some(tracked) = self.tracked_budgets.get_mut(uid) else {
            return;
        };
        let since = *tracked.shut.since.get_or_insert(now);
        let in_flight = !tracked.flying.is_empty();
        let lately = |at| now.saturating_sub(at) < INSPECT_EVERY;
        if !tracked.inspected.is_some_and(lately) && !in_flight {
            tracked.inspected = Some(now);
            self.out.push(Command::Inspect {
                namespace: tracked.budget.namespace.clone(),
                budget: uid.to_owned(),
                controllers: tracked.reads_controllers,
            });
        }
        let due = [since.saturating_add(INSPECT_EVERY), tracked.not_before];
        let due = due.into_iter().chain(tracked.shut.probe_at);
        let text = blocked_by(&tracked.budget);
        due.for_each(|at| self.wake_at(at));
        self.mark_blocked(key, Some(uid.to_owned()), text);
        let Some(tracked) = self.tracked_budgets.get(uid).filter(|_| !in_flight) else {
            return;
        };
        let (budget, recovering) = (&tracked.budget, tracked.recovering());
        let name = &budget.name;
        let why = match (&tracked.shut.class, self.settings.options.on_blocked) {
            (Some(Class::Never { why, .. }), OnBlocked::Patient | OnBlocked::Fail) => {
                let surge = self.surge_words(key);
                format!("budget {name} can never allow its eviction: {why}{surge}")
            }
            (Some(Class::Managed { why, .. }), OnBlocked::Fail) => {
                format!("budget {name} does not allow its eviction now: {why}")
            }
            (Some(Class::Shut { .. } | Class::Stale), OnBlocked::Fail) if !recovering => {
                let text = budget.needs_has() + &tracked.shut.obstacle;
                format!("budget {name} does not allow its eviction now: it {text}")
            }
            // Between two batches of our own evictions this is normal. Report it only if it lasts.
            (Some(Class::Shut { .. }), _) if recovering && lately(since) => return,
            (Some(class), _) => {
                let text: String = match tracked.shut.lacks_room && self.without_room.contains(uid) {
                    true => format!("it {}; a replacement has no node", budget.needs_has()),
                    false => sentence(budget, class) + &tracked.shut.obstacle,
                };
                self.say_blocked(key, Some(uid), &text);
                self.remind(key, Some(uid));
                return;
            }
            (None, _) => return,
        };
        self.hold(key, why);
    }

    /// Reports how long a budget has allowed nothing, or a pod is blocked, in growing intervals.
    fn remind(&mut self, key: &Key, uid: Option<&str>) {
        let budget = uid.and_then(|u| self.budget_reference(u));
        let Some(entry) = self.pods.get_mut(key) else { return };
        let pod = entry.pod.reference();
        let (since, reminders) = match uid.and_then(|u| self.tracked_budgets.get_mut(u)) {
            Some(tracked) => (tracked.shut.since, &mut tracked.shut.reminders),
            None => (entry.blocked.as_ref().map(|b| b.since), &mut entry.reminders),
        };
        let since = since.unwrap_or(self.now);
        let due = since.saturating_add(REMIND_AFTER << (*reminders).min(20));
        if self.now < due {
            self.wake_at(due);
            return;
        }
        *reminders = reminders.saturating_add(1);
        self.tell(Note::StillBlocked {
            budget,
            pod,
            lasting: self.now.saturating_sub(since),
        });
    }

    /// The hint about `--surge`, for a pod whose budget can never allow its eviction.
    fn surge_words(&self, key: &Key) -> &'static str {
        if self.surge_failed(key) {
            return "; its surge was given up";
        }
        if self.lacks_surge
            || !self
                .pods
                .get(key)
                .is_some_and(|entry| may_surge(&entry.pod, &self.workloads))
        {
            return "";
        }
        // Preflight expected the budget to recover, so it has not checked a surge.
        "; a second run shows whether a surge can move it"
    }

    /// The pods of a blocking budget, freshly listed, and their controllers if requested.
    pub(super) fn inspected(&mut self, uid: &str, found: Option<(Vec<Pod>, Option<Workloads>)>) {
        let waits = |entry: &Entry| entry.blocked.as_ref().is_some_and(|b| b.budget.as_deref() == Some(uid));
        let needed = self.pods.all().filter(|(_, e)| waits(e)).count();
        let Some(tracked) = self.tracked_budgets.get_mut(uid) else {
            return;
        };
        let nothing_known = Class::Shut {
            holders: Vec::new(),
            short: Vec::new(),
        };
        let Some((pods, controllers)) = found else {
            tracked.shut.class = Some(nothing_known);
            return;
        };
        tracked.shut.lacks_room = pods.iter().any(|pod| pdb::is_unscheduled(pod, &tracked.budget));
        tracked.shut.obstacle = pdb::obstacle(&tracked.budget, &pods);
        let known = controllers.as_ref();
        let class = pdb::classify(&tracked.budget, pods.iter(), needed.max(1), tracked.baseline, known);
        // The replicas that the controllers want decide whether it is "never", and show what is missing.
        let is_vague = class == nothing_known || matches!(class, Class::Never { .. });
        if is_vague && known.is_none() {
            tracked.reads_controllers = true;
            self.out.push(Command::Inspect {
                namespace: tracked.budget.namespace.clone(),
                budget: uid.to_owned(),
                controllers: true,
            });
            return;
        }
        tracked.shut.class = Some(class);
    }

    /// More than one budget matches the pod: the eviction API rejects it.
    pub(super) fn overlapping(&mut self, key: &Key, budgets: &[Uid]) {
        let tracked_budgets = budgets.iter().filter_map(|uid| self.tracked_budgets.get(uid));
        let names: BTreeSet<&str> = tracked_budgets.map(|tracked| tracked.budget.name.as_str()).collect();
        let names = names.into_iter().collect::<Vec<_>>().join(" and ");
        let text = format!("more than one budget matches it ({names}), which the eviction API does not support");
        self.mark_blocked(key, None, text.clone());
        if self.gives_up_overlap(key) {
            self.hold(key, text);
            return;
        }
        self.say_blocked(key, None, &text);
        // Changed budgets arrive as events; this only makes sure that the pod is considered again.
        self.wake_at(self.now.saturating_add(INSPECT_EVERY));
        self.remind(key, None);
    }

    /// Whether only the user can resolve that more than one budget matches. An operator may replace one budget by
    /// another, and both exist for a moment.
    pub(super) fn gives_up_overlap(&self, key: &Key) -> bool {
        let known = Some(&self.workloads);
        let managed = self.pods.get(key).is_some_and(|entry| {
            let mut budgets = self.tracked_budgets.matching(&entry.pod);
            Operator::of_pod(&entry.pod, known).is_some()
                || budgets.any(|budget| Operator::of_budget(budget, known).is_some())
        });
        match self.settings.options.on_blocked {
            OnBlocked::Patient => !managed,
            OnBlocked::Fail => true,
            OnBlocked::Wait | OnBlocked::DeleteAfter(_) => false,
        }
    }

    /// The budgets for which pods wait.
    pub fn blocking_budgets(&self) -> Vec<&Budget> {
        let waiting = self.pods.all().filter(|(_, entry)| entry.denial.is_none());
        let uids: BTreeSet<&Uid> = waiting
            .filter_map(|(_, entry)| entry.blocked.as_ref()?.budget.as_ref())
            .collect();
        uids.into_iter()
            .filter_map(|uid| Some(&self.tracked_budgets.get(uid)?.budget))
            .collect()
    }

    pub(super) fn budget_news(&mut self, budget: &Budget) {
        let known = self.tracked_budgets.get(&budget.uid);
        if known.is_none_or(|tracked| !tracked.exists || !tracked.budget.counts_as(budget)) {
            self.ask_now(&budget.namespace);
        }
    }

    /// Other budgets match, or they count differently: retries waiting pods now.
    pub(super) fn ask_now(&mut self, namespace: &str) {
        let waiting = self.pods.all_mut().filter(|(_, e)| e.blocked.is_some());
        for (_, entry) in waiting.filter(|(_, e)| e.pod.namespace == namespace) {
            if matches!(entry.progress, Progress::Waiting { .. }) {
                entry.progress = Progress::Planned;
            }
        }
    }

    /// Reports once per state of a budget (or per pod, if no budget is known) what the run waits for.
    pub(super) fn say_blocked(&mut self, key: &Key, uid: Option<&str>, text: &str) {
        // Preflight has just warned about what only the user or an operator can resolve. This suppresses only the first report.
        let tracked = uid.and_then(|u| self.tracked_budgets.get(u));
        let is_final = tracked
            .is_none_or(|tracked| matches!(tracked.shut.class, Some(Class::Never { .. } | Class::Managed { .. })));
        let is_unchanged: bool = uid
            .and_then(|uid| self.shut.remove(uid))
            .is_some_and(|reason| reason == text);
        let said_before = is_unchanged || is_final && self.warned.remove(uid.unwrap_or(&key.uid));
        let Some(entry) = self.pods.get_mut(key) else { return };
        let pod = entry.pod.reference();
        let told = match uid.and_then(|u| self.tracked_budgets.get_mut(u)) {
            Some(tracked) => &mut tracked.shut.told,
            None => &mut entry.told,
        };
        if told.as_deref() == Some(text) {
            return;
        }
        *told = Some(text.to_owned());
        if said_before {
            return;
        }
        let budget = uid.and_then(|u| self.budget_reference(u));
        self.tell(Note::Blocked {
            budget,
            pod,
            text: text.to_owned(),
        });
    }
}

/// The reason in the table: `healthy pods 1, required 2: budget web`.
fn blocked_by(budget: &Budget) -> String {
    let name = &budget.name;
    if budget.sync_failed.is_some() {
        return format!("budget {name} cannot be counted");
    }
    if budget.observed && budget.expected == 0 && budget.current > 0 {
        return format!("budget {name} cannot tell how many pods there should be");
    }
    format!(
        "healthy pods {}, required {}: budget {name}",
        budget.current, budget.desired
    )
}

/// What the run waits for.
fn sentence(budget: &Budget, class: &Class) -> String {
    let facts = budget.needs_has();
    match class {
        Class::Never { why, .. } => format!("it {facts}; it can never allow an eviction: {why}"),
        Class::Managed { operator, why, .. } => {
            format!("it {facts}; {why}; waiting for the operator of {operator}")
        }
        Class::Stale => "the disruption controller has not processed its latest change yet".into(),
        Class::Shut { holders, short } => match budget.disrupted.first() {
            // The server counted an eviction and was then cut off: the pod stays.
            Some(pod) if holders.is_empty() && short.is_empty() => format!(
                "it {facts}; it counts {pod} as evicted for up to two minutes, because its eviction was accepted but not \
                 carried out"
            ),
            _ => format!("it {facts}{}", pdb::held(holders, short)),
        },
        Class::Open | Class::Waves { .. } => format!("it {facts}"),
    }
}

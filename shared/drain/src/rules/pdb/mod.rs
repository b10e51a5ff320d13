//! Which planned evictions a budget will allow, calculated from the pods themselves.
//!
//! The status of a budget alone is misleading: `expectedPods` counts Terminating pods, so a budget that seems to allow
//! disruptions may never do so (seen: 3 expected, 1 healthy, 1 desired). So the replicas that the controllers want decide
//! ([`count`]).

mod count;
#[cfg(test)]
mod tests;
mod uncounted;

use upkeep::{report::ObjRef, ui::list};

use self::count::Count;
use super::operators::Operator;
use crate::facts::{Budget, Pod, Threshold, Unhealthy, Workloads};

pub use self::count::Short;

/// What to expect of one budget.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Class {
    /// It allows all planned evictions at once.
    Open,
    /// It allows some now, and the others when replacements are Ready.
    Waves {
        /// At least so many rounds.
        rounds: usize,
    },
    /// It allows none now, but can recover: pods are missing or not Ready.
    Shut {
        /// Matching pods that are not Ready.
        holders: Vec<ObjRef>,
        /// Controllers that have fewer pods than they want.
        short: Vec<Short>,
    },
    /// With the present pods it allows no eviction, and an operator can change that.
    Managed {
        operator: Operator,
        /// Why it allows none, as a sentence fragment.
        why: String,
        /// What helps if the operator does nothing.
        cure: Cure,
    },
    /// Even with every pod healthy it allows no eviction, and only the user can change that.
    Never {
        /// Why, as a sentence fragment.
        why: String,
        cure: Cure,
    },
    /// The disruption controller has not processed the present spec yet.
    Stale,
}

/// What makes a budget allow evictions again.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Cure {
    /// More replicas, or another threshold.
    MorePods,
    /// Another threshold; more replicas do not help.
    Threshold,
    /// Another change, in words.
    Words(String),
}

impl Class {
    pub fn word(&self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Waves { .. } => "waves",
            Self::Shut { .. } => "shut",
            Self::Managed { .. } => "managed",
            Self::Never { .. } => "never",
            Self::Stale => "stale",
        }
    }
}

/// `all` are at least the pods of the budget's namespace. `needed` is the number of planned pods whose eviction it must allow.
/// `baseline` is how many running pods it had before this run evicted any: if the controllers are unknown, a smaller number
/// means that replacements are still missing. `workloads` are the controllers of its namespace, if they were read.
pub fn classify<'a>(
    budget: &Budget,
    all: impl Iterator<Item = &'a Pod>,
    needed: usize,
    baseline: Option<usize>,
    workloads: Option<&Workloads>,
) -> Class {
    let pods: Vec<&Pod> = all.filter(|p| p.namespace == budget.namespace).collect();
    let mut count = Count::of(budget, &pods, workloads);
    let unready = count.living.iter().filter(|p| !p.ready);
    let holders: Vec<ObjRef> = unready.map(|p| p.reference()).collect();
    let (total, expected) = (count.living.len(), count.expected(budget));
    if !count.is_complete && expected > total && count.short.is_empty() {
        count.short.push(Short {
            who: "their controller".into(),
            has: total,
            wants: expected,
            lacks: Vec::new(),
            failure: None,
        });
    }
    let replaced = count.is_complete || baseline.is_none_or(|before| total >= before);
    let settled = holders.is_empty() && count.short.is_empty() && replaced;
    let allowed = usize::try_from(budget.allowed).unwrap_or(0);
    if let Some(message) = uncounted::failure(budget, &count.selected) {
        let (why, cure) = uncounted::explain(message, &count.selected, workloads);
        unless_managed(budget, &count, workloads, (why, Cure::Words(cure)))
    } else if !budget.observed && !is_hopeless(budget) {
        Class::Stale
    } else if let Some(never) = never(budget, &count, expected, settled) {
        unless_managed(budget, &count, workloads, never)
    } else if needed == 0 || allowed >= needed {
        Class::Open
    } else if allowed > 0 {
        Class::Waves {
            rounds: needed.div_ceil(allowed),
        }
    } else {
        Class::Shut {
            holders,
            short: count.short,
        }
    }
}

/// Why a budget blocks each drain, by its own status. `None`: it can allow an eviction, some of its pods are not Ready,
/// or an operator can open it.
pub fn blocks_each_drain(budget: k8s_openapi::api::policy::v1::PodDisruptionBudget) -> Option<String> {
    let budget = Budget::from(budget);
    let is_settled: bool = budget.observed && budget.expected > 0 && budget.current >= budget.expected;
    let needs_all: bool = budget.desired >= budget.current;
    (is_settled && needs_all && Operator::of_budget(&budget, None).is_none()).then(|| budget.needs_has())
}

/// `Never` only if no operator can change the budget.
fn unless_managed(
    budget: &Budget,
    count: &Count<'_>,
    workloads: Option<&Workloads>,
    (why, cure): (String, Cure),
) -> Class {
    let of_pods = || count.living.iter().find_map(|pod| Operator::of_pod(pod, workloads));
    match Operator::of_budget(budget, workloads).or_else(of_pods) {
        Some(operator) => Class::Managed { operator, why, cure },
        None => Class::Never { why, cure },
    }
}

/// `; not Ready: a, b; StatefulSet db has 2 of 3 pods (db-2 is Terminating on node-3)`.
pub fn held(holders: &[ObjRef], short: &[Short]) -> String {
    const SHOWN: usize = 3;
    let mut parts = Vec::new();
    if !holders.is_empty() {
        let names = holders.iter().map(|holder| &holder.name);
        parts.push(format!("not Ready: {}", list(names, SHOWN)));
    }
    parts.extend(short.iter().take(SHOWN).map(Short::text));
    match short.len().saturating_sub(SHOWN) {
        0 => {}
        more => parts.push(format!("{more} more controllers lack pods")),
    }
    parts.iter().map(|part| format!("; {part}")).collect()
}

/// `; web-1 cannot pull the image web:2 (ImagePullBackOff)`, for the first of its pods that says why it is not Ready.
pub fn obstacle(budget: &Budget, pods: &[Pod]) -> String {
    let mut unready = pods
        .iter()
        .filter(|pod| pod.is_living() && !pod.ready && budget.matches(pod));
    unready
        .find_map(|pod| Some(format!("; {} {}", pod.name, pod.obstacle.as_ref()?)))
        .unwrap_or_default()
}

/// Whether the budget would allow an eviction with `extra` more pods than now, if all of them were healthy.
pub fn opens_with<'a>(budget: &Budget, all: impl Iterator<Item = &'a Pod>, extra: usize) -> bool {
    let living = all.filter(|p| p.is_living() && budget.matches(p));
    let total = living.count().saturating_add(extra);
    budget.sync_failed.is_none() && total > desired_healthy(&budget.threshold, total)
}

/// How many pods must stay healthy if `total` are expected. Percentages round up on both sides, as in the disruption
/// controller (`GetScaledValueFromIntOrPercent(.., true)`).
fn desired_healthy(threshold: &Threshold, total: usize) -> usize {
    let scaled = |text: &str| match text.strip_suffix('%').map(str::parse::<usize>) {
        Some(percent) => percent.unwrap_or(0).saturating_mul(total).div_ceil(100),
        None => text.parse().unwrap_or(0),
    };
    match threshold {
        Threshold::MinAvailable(text) => scaled(text),
        Threshold::MaxUnavailable(text) => total.saturating_sub(scaled(text)),
    }
}

/// Whether it allows no eviction however many pods run.
pub fn is_hopeless(budget: &Budget) -> bool {
    match &budget.threshold {
        Threshold::MaxUnavailable(text) => matches!(text.as_str(), "0" | "0%"),
        Threshold::MinAvailable(text) => text
            .strip_suffix('%')
            .is_some_and(|p| p.parse().is_ok_and(|p: usize| p >= 100)),
    }
}

/// Why the budget can never allow an eviction. Some thresholds never do; for others, this is certain only if all replicas
/// exist and are healthy.
fn never(budget: &Budget, count: &Count<'_>, expected: usize, settled: bool) -> Option<(String, Cure)> {
    let stated = budget.stated();
    let total = count.living.len();
    if is_hopeless(budget) {
        return Some((format!("{stated} allows no eviction at all"), Cure::Threshold));
    }
    let bare = !count.selected.is_empty() && count.selected.iter().all(|p| p.owner.is_none());
    if bare && !budget.threshold.is_a_number() && budget.allowed <= 0 {
        let has_none = match total {
            1 => "its pod has none".to_owned(),
            total => format!("its {total} pods have none"),
        };
        let why = format!("{stated} is calculated from the replicas of controllers, and {has_none}");
        let cure = "set minAvailable to a number, which needs no controllers";
        return Some((why, Cure::Words(cure.into())));
    }
    let desired = desired_healthy(&budget.threshold, expected);
    (settled && total > 0 && total <= desired).then(|| match (total, desired) {
        _ if expected > total => (
            format!(
                "{stated} is calculated from the {expected} replicas of its controllers, but the budget selects only \
                 {total}"
            ),
            Cure::Words("widen its selector to all pods of these controllers, or set minAvailable to a number".into()),
        ),
        (1, 1) => (
            format!("the budget has {stated} and selects only one pod"),
            Cure::MorePods,
        ),
        (total, desired) if total == desired => (
            format!("{stated} needs all {total} pods that the budget selects"),
            Cure::MorePods,
        ),
        (total, _) => (
            format!("{stated} needs more pods than the {total} that the budget selects"),
            Cure::MorePods,
        ),
    })
}

/// Whether the budget must allow the eviction of this pod, as of now. If the pod is not Ready, its eviction may not count as
/// a disruption (KEP-3017).
pub fn needs_consent(pod: &Pod, budget: &Budget) -> bool {
    let is_healthy = budget.observed && budget.desired > 0 && budget.current >= budget.desired;
    let unready_is_free = is_healthy || budget.unhealthy == Unhealthy::AlwaysAllow;
    !pod.ignores_budgets() && (pod.ready || !unready_is_free)
}

/// Whether the budget waits for this pod to get a node.
pub fn is_unscheduled(pod: &Pod, budget: &Budget) -> bool {
    pod.node.is_empty() && pod.is_living() && budget.matches(pod)
}

//! Which evictions the budgets will allow, pod by pod. The server's dry run does not count earlier evictions: it would
//! allow all five pods of a budget that allows one disruption.

pub mod awaited;
mod finding;
mod room;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use upkeep::{
    finding::{Finding, Severity},
    report::ObjRef,
    ui::list,
};

pub use self::finding::why_shut;
use self::finding::{BudgetPods, waits_for};
use super::surge::Advice;
use crate::{
    facts::{Budget, Facts, Pod, Uid},
    rules::{
        operators::Operator,
        options::{OnBlocked, Options},
        pdb::{self, Class},
    },
};

/// When budgets allow a pod to be evicted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "lowercase")]
pub enum When {
    /// At once.
    Now,
    /// After others, when their replacements are Ready.
    Later,
    /// When its Job has finished, or the duration of `--wait-jobs` has passed.
    #[serde(rename = "afterJob")]
    AfterJob,
    /// Without an eviction: its Deployment is scaled up temporarily.
    Surge,
    /// Budgets do not apply: its machine is powered off.
    Forced,
    /// Not until something else changes.
    Blocked,
}

/// One budget that applies to planned evictions.
#[derive(Debug, Clone)]
pub struct BudgetPlan {
    pub budget: Budget,
    pub class: Class,
    /// Number of planned pods whose eviction it must allow.
    pub needed: usize,
}

#[derive(Debug, Default)]
pub struct Consent {
    /// Sorted by name.
    pub budgets: Vec<BudgetPlan>,
    /// When each pod can be evicted, and the budget that must allow it.
    pub pods: BTreeMap<Uid, (When, Option<ObjRef>)>,
    pub findings: Vec<Finding>,
    /// As `Outages::repeats`.
    pub repeats: Vec<(&'static str, Uid)>,
}

/// Plans over all nodes of the run together.
pub fn consent(facts: &Facts, planned: &[&Pod], options: &Options, advice: &Advice) -> Consent {
    let mut consent = Consent::default();
    let mut needing = BTreeMap::<&str, (&Budget, Vec<&Pod>)>::new();
    for pod in planned.iter().filter(|p| !p.ignores_budgets()) {
        let matching: Vec<&Budget> = facts.budgets_of(pod).collect();
        match matching.as_slice() {
            [] => {}
            [one] if !pdb::needs_consent(pod, one) => {}
            [one] => needing.entry(&one.uid).or_insert((one, Vec::new())).1.push(pod),
            several => {
                consent.pods.insert(pod.uid.clone(), (When::Blocked, None));
                consent.findings.push(overlap(facts, pod, several, options.on_blocked));
            }
        }
    }
    for (budget, pods) in needing.into_values() {
        let class = pdb::classify(budget, facts.pods.iter(), pods.len(), None, Some(&facts.workloads));
        let mut room = usize::try_from(budget.allowed).unwrap_or(0);
        for pod in &pods {
            let when = match class {
                Class::Never { .. } | Class::Managed { .. } | Class::Shut { .. } => When::Blocked,
                Class::Stale => When::Later,
                _ if room > 0 => When::Now,
                _ => When::Later,
            };
            room = room.saturating_sub(1);
            consent.pods.insert(pod.uid.clone(), (when, Some(budget.reference())));
        }
        let case = BudgetPods {
            facts,
            budget,
            pods: &pods,
            options,
            advice,
        };
        consent.findings.extend(case.finding(&class));
        if case.names_obstacle(&class) {
            consent
                .repeats
                .extend(pods.iter().map(|pod| ("no-room", pod.uid.clone())));
        }
        consent.budgets.push(BudgetPlan {
            budget: budget.clone(),
            class,
            needed: pods.len(),
        });
    }
    consent.budgets.sort_by_key(|plan| plan.budget.reference());
    consent
}

/// A budget that can never allow an eviction refuses the run, unless `--on-blocked` says to wait for it.
fn severity(on_blocked: OnBlocked, hopeless: bool) -> Severity {
    match (on_blocked, hopeless) {
        (OnBlocked::Patient, true) | (OnBlocked::Fail, _) => Severity::Refusal,
        _ => Severity::Warning,
    }
}

/// Operators such as Rook replace one budget by another; for a moment both exist.
fn overlap(facts: &Facts, pod: &Pod, budgets: &[&Budget], on_blocked: OnBlocked) -> Finding {
    let names = list(budgets.iter().map(|budget| &budget.name), budgets.len());
    let known = Some(&facts.workloads);
    let of_budgets = || budgets.iter().find_map(|b| Operator::of_budget(b, known));
    let operator = Operator::of_pod(pod, known).or_else(of_budgets);
    let count = budgets.len();
    let mut evidence =
        format!("{count} budgets ({names}) match the same pods, which the eviction API does not support");
    let mut hint = "make their selectors disjoint, or delete one of them".to_owned();
    if let Some(operator) = &operator {
        evidence += &format!("; the operator of {operator} can change that");
        hint = format!("{}; otherwise {hint}", waits_for(on_blocked));
    }
    let severity = severity(on_blocked, operator.is_none());
    let finding = Finding::new("budget-overlap", severity, evidence);
    finding.about([pod.reference()]).hint(hint)
}

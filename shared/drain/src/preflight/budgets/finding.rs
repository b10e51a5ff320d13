//! The finding about one budget: what it allows, why, and what the user can do about it.

use upkeep::{
    client::Feature,
    finding::{Finding, Severity},
    report::ObjRef,
    ui::plural,
};

use super::severity;
use crate::{
    engine::human,
    facts::{Budget, Facts, Pod, Unhealthy},
    preflight::{pinned::pinned, surge::Advice},
    rules::{
        options::{OnBlocked, Options},
        pdb::{self, Class, Cure, Short},
    },
};

/// Hint for a budget that an operator can change.
pub fn waits_for(on_blocked: OnBlocked) -> String {
    let waits: &str = "evacuate cordons the node and waits for the operator";
    match on_blocked {
        OnBlocked::Fail => "re-run without --on-blocked=fail to cordon the node and wait for the operator".to_owned(),
        OnBlocked::Patient | OnBlocked::Wait => {
            format!("{waits}; --timeout limits the wait, and --on-blocked=fail refuses instead")
        }
        OnBlocked::DeleteAfter(patience) => format!("{waits}; {}", deleted_after(patience)),
    }
}

/// Why a budget has no disruptions left.
pub fn why_shut(budget: &Budget, holders: &[ObjRef], short: &[Short], facts: &Facts) -> String {
    let (held, obstacle) = (pdb::held(holders, short), pdb::obstacle(budget, &facts.pods));
    format!("it {}{held}{obstacle}", budget.needs_has())
}

/// One budget with the planned pods that need it to allow their eviction.
pub struct BudgetPods<'a> {
    pub facts: &'a Facts,
    pub budget: &'a Budget,
    pub pods: &'a [&'a Pod],
    pub options: &'a Options,
    pub advice: &'a Advice,
}

impl BudgetPods<'_> {
    pub fn finding(&self, class: &Class) -> Option<Finding> {
        let (budget, on_blocked) = (self.budget, self.options.on_blocked);
        let what = match self.pods.len() {
            1 => "this pod".to_owned(),
            count => format!("these {count} pods"),
        };
        let name = format!("budget {}/{} ({})", budget.namespace, budget.name, budget.stated());
        let (id, severity, evidence, hint) = match class {
            Class::Open => return None,
            Class::Never { why, cure } => (
                "budget-never",
                severity(on_blocked, true),
                format!("{name} can never allow the eviction of {what}: {why}{}", self.unread()),
                Some(self.never_hint(cure)),
            ),
            Class::Managed { operator, why, cure } => (
                "budget-managed",
                severity(on_blocked, false),
                format!(
                    "{name} does not allow the eviction of {what} now: {why}; the operator of {operator} can change \
                     that{}",
                    self.pinned()
                ),
                Some(match cure {
                    Cure::Words(cure) => format!("{}; otherwise {cure}", waits_for(on_blocked)),
                    Cure::MorePods | Cure::Threshold => waits_for(on_blocked),
                }),
            ),
            Class::Shut { holders, short } => (
                "budget-shut",
                severity(on_blocked, false),
                format!(
                    "{name} does not allow the eviction of {what} now: {}",
                    why_shut(budget, holders, short, self.facts)
                ),
                Some(self.shut_hint()),
            ),
            Class::Waves { rounds } => (
                "budget-waves",
                Severity::Info,
                format!(
                    "{name} allows {} now, so {what} need at least {rounds} rounds",
                    plural(usize::try_from(budget.allowed).unwrap_or(0), "eviction")
                ),
                None,
            ),
            Class::Stale => (
                "budget-stale",
                Severity::Info,
                format!("{name} has changed, and the disruption controller has not processed it yet"),
                None,
            ),
        };
        let finding = Finding::new(id, severity, evidence).about(self.pods.iter().map(|p| p.reference()));
        Some(finding.hint(hint.unwrap_or_default()))
    }

    /// What could not be read before "never" was concluded: a refusal shows no other warnings.
    fn unread(&self) -> String {
        let unread: Vec<&str> = self.facts.workloads.unread.iter().map(|(r, _)| *r).collect();
        match unread.join(", ").as_str() {
            "" => String::new(),
            unread => format!("; you are not allowed to list {unread}, so missing pods and operators are unknown"),
        }
    }

    /// Why the replacements have to wait for the node itself.
    fn pinned(&self) -> String {
        let found = self.pods.iter().find_map(|p| pinned(p, &self.facts.volumes));
        found.map_or_else(String::new, |by| {
            format!("; {by} pins it to the node, so its replacement stays Pending until the node is back")
        })
    }

    /// Whether its hint says why no other node can run the pods.
    pub fn names_obstacle(&self, class: &Class) -> bool {
        matches!(
            class,
            Class::Never {
                cure: Cure::MorePods,
                ..
            }
        ) && matches!(self.options.on_blocked, OnBlocked::Patient | OnBlocked::Fail)
            && self.advice.obstacle(self.pods).is_some()
    }

    /// Why more replicas are no way out.
    fn why_single(&self) -> Option<String> {
        let on_one_disk = || {
            let ([pod], ..=1) = (self.pods, self.budget.expected) else {
                return None;
            };
            let volumes = self.facts.volumes.known()?;
            let mut claims = pod.claims.iter().filter(|claim| !claim.ephemeral);
            let claim = claims.find(|claim| volumes.get(pod, claim).is_some_and(|volume| !volume.is_shared))?;
            Some(format!("its volume claim {} can be used on one node only", claim.name))
        };
        let obstacle = self.advice.obstacle(self.pods).map(|obstacle| obstacle.text.clone());
        obstacle
            .or_else(|| self.advice.why_single(self.pods).cloned())
            .or_else(on_one_disk)
    }

    fn never_hint(&self, cure: &Cure) -> String {
        let on_blocked = self.options.on_blocked;
        let gives_up = matches!(on_blocked, OnBlocked::Patient | OnBlocked::Fail);
        // If only a certain change helps, a surge does not.
        let surge = self.advice.flag(self.pods).filter(|_| !matches!(cure, Cure::Words(_)));
        let single: Option<String> = self.why_single();
        if let (Cure::MorePods, true, Some(why)) = (cure, gives_up, &single) {
            return format!(
                "no replacement can start first: {why}; change the budget, or re-run with --on-blocked=delete-after=1s to accept the outage"
            );
        }
        let cure = match cure {
            Cure::MorePods if single.is_some() => "change the budget",
            Cure::MorePods if gives_up => "run more replicas, change the budget",
            Cure::MorePods => "run more replicas or change the budget",
            Cure::Threshold => "change the budget",
            Cure::Words(cure) if gives_up => {
                return format!("{cure}; or re-run with --on-blocked=wait to wait until that is done");
            }
            Cure::Words(cure) => cure,
        };
        let (or, hint) = match on_blocked {
            OnBlocked::Patient | OnBlocked::Fail => (
                "or",
                format!("{cure}, or re-run with --on-blocked=wait or --on-blocked=delete-after=10m"),
            ),
            OnBlocked::Wait => ("otherwise", format!("evacuate waits until you {cure}")),
            OnBlocked::DeleteAfter(patience) => ("otherwise", deleted_after(patience)),
        };
        match surge {
            Some(surge) => format!("re-run with {surge} to scale Deployments up temporarily; {or} {hint}"),
            None => hint,
        }
    }

    fn shut_hint(&self) -> String {
        let mut hint = match self.options.on_blocked {
            OnBlocked::Patient | OnBlocked::Wait => "evacuate waits until the budget allows it".to_owned(),
            OnBlocked::Fail => "re-run without --on-blocked=fail to wait until the budget allows it".to_owned(),
            OnBlocked::DeleteAfter(patience) => deleted_after(patience),
        };
        if !Feature::UnhealthyPodEviction.is_missing(self.facts.release)
            && self.budget.unhealthy != Unhealthy::AlwaysAllow
            && self.pods.iter().any(|p| !p.ready)
        {
            hint += "; set its unhealthyPodEvictionPolicy to AlwaysAllow to evict pods that are not Ready at once";
        }
        hint
    }
}

pub fn deleted_after(milliseconds: i64) -> String {
    let patience = human(milliseconds);
    format!("evacuate deletes pods blocked for {patience} (sooner if --timeout is close), bypassing the budget")
}

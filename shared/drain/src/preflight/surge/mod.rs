//! Pods whose budget can never allow an eviction, or whose workload would be down: which of them a surge can move, and why
//! not the others.

mod advice;
mod checks;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use upkeep::{
    client::Feature,
    finding::{Finding, Severity},
    hint::Hints,
    report::{ObjRef, Seen},
    ui::plural,
};

pub use self::advice::Advice;
use self::checks::{CHECKS, DeploymentPods, budget, volumes, way};
use super::{backends, capacity};
use crate::{
    engine::surge::Planned,
    facts::{
        Budget, Deployment, Facts, Pod, Scaling, Uid,
        surge::{MARK, Recorded},
    },
    rules::{
        options::{OnBlocked, SurgeMode},
        pdb::{self, Class},
    },
};

#[derive(Debug, Default)]
pub struct Surges {
    pub planned: Vec<Planned>,
    /// The pods that surges move, each with the budget that blocks it.
    pub pods: BTreeMap<Uid, Option<ObjRef>>,
    pub findings: Vec<Finding>,
    /// Budgets that can never allow an eviction and are bypassed.
    pub forced: Vec<ObjRef>,
    /// Pods beside which no replica can run on another node, with the reason.
    pub single: BTreeMap<Uid, String>,
    /// The pods that are [`capacity::Fit::Unread`] while the old ones still run.
    pub unplaced: BTreeSet<Uid>,
}

/// Why `--surge` cannot work in this run.
pub fn impossible(facts: &Facts, mode: SurgeMode) -> Option<Finding> {
    let (why, hint) = match facts.budgets.unknown() {
        _ if mode == SurgeMode::Off => return None,
        _ if Feature::DeletionCost.is_missing(facts.release) => (
            format!(
                "needs Kubernetes {}: on this server, a scale-down may delete the new pod and keep the old one",
                Feature::DeletionCost.since()
            ),
            "cordon the node, scale the Deployment up yourself, and re-run without --surge",
        ),

        Some((verb, resource, _)) => (
            format!("needs the budgets, but you cannot {verb} {resource}"),
            "ask for this permission, or re-run without --surge",
        ),
        None => return None,
    };
    Some(Finding::refusal("no-surge", format!("--surge {why}")).hint(hint))
}

/// Plans over all nodes of the run together. `last_ready` are pods whose workloads would be down without a surge.
pub fn surges(
    facts: &Facts,
    planned: &[&Pod],
    last_ready: &BTreeSet<&Uid>,
    mode: SurgeMode,
    on_blocked: OnBlocked,
) -> Surges {
    let Some(scaling) = facts.scaling.as_ref().filter(|_| mode != SurgeMode::Off) else {
        return Surges {
            findings: unfinished(facts, planned),
            ..Surges::default()
        };
    };
    let mut surges = Surges::default();
    let candidates = candidates(facts, planned, last_ready);
    let deployments = match &scaling.deployments {
        Seen::Known(deployments) => deployments,
        Seen::Unknown { verb, resource, reason } => {
            let reason = format!("Deployments cannot be listed: {reason}");
            let hint = format!("ask for permission to {verb} {resource}");
            let pods: Vec<&Pod> = candidates.iter().filter(|c| !c.has_other_way).map(|c| c.pod).collect();
            surges.refuse(None, &pods, &[reason], Some(hint.into()), on_blocked);
            return surges;
        }
    };
    let mut groups = BTreeMap::<&str, (&Deployment, Vec<Candidate>)>::new();
    let (mut others, mut optional) = (Vec::new(), Vec::new());
    for candidate in candidates {
        let uid = scaling.deployment_of(candidate.pod);
        match deployments.iter().find(|d| Some(&d.uid) == uid) {
            Some(deployment) => {
                let group = groups.entry(&deployment.uid).or_insert((deployment, Vec::new()));
                group.1.push(candidate);
            }
            None if candidate.has_other_way => optional.push(candidate.pod),
            None => others.push(candidate.pod),
        }
    }
    let reasons = ["only Deployments can be scaled up temporarily".to_owned()];
    surges.refuse(None, &others, &reasons, None, on_blocked);
    surges.refuse(None, &optional, &reasons, None, OnBlocked::Wait);
    let cut_off = cut_off(facts, scaling, deployments, &groups);
    let moved = groups.values().flat_map(|(_, group)| group);
    let fits = capacity::place(facts, planned, &moved.map(|c| c.pod.uid.clone()).collect());
    surges.unplaced.extend(capacity::unread(&fits));
    for (deployment, group) in groups.into_values() {
        let mut known = BTreeSet::new();
        let budgets = group.iter().filter_map(|c| c.budget).filter(|b| known.insert(&b.uid));
        let case = DeploymentPods {
            facts,
            scaling,
            deployment,
            pods: group.iter().map(|c| c.pod).collect(),
            budgets: budgets.collect(),
            fits: &fits,
            force: mode == SurgeMode::Force,
            avoids_outage: group.iter().all(|c| last_ready.contains(&c.pod.uid)),
        };
        let mut reasons: Vec<String> = CHECKS.iter().filter_map(|check| check(&case)).collect();
        // This one names a flag, which helps against no other.
        reasons.extend(budget(&case).filter(|_| reasons.is_empty()));
        if let Some(why) = volumes(&case) {
            surges
                .single
                .extend(case.pods.iter().map(|pod| (pod.uid.clone(), why.clone())));
        }
        if reasons.is_empty() {
            surges.add(&case);
        } else {
            let is_optional = group.iter().all(|c| c.has_other_way);
            let on_blocked = if is_optional { OnBlocked::Wait } else { on_blocked };
            surges.refuse(Some(deployment), &case.pods, &reasons, way(&case), on_blocked);
        }
    }
    surges.planned.extend(cut_off);
    surges
}

/// Unfinished surges for these nodes whose pods have all left: the run removes their annotations.
fn cut_off(
    facts: &Facts,
    scaling: &Scaling,
    deployments: &[Deployment],
    groups: &BTreeMap<&str, (&Deployment, Vec<Candidate>)>,
) -> Vec<Planned> {
    let ours = |node: &String| facts.is_target(node);
    let moves = |uid: &String| groups.values().flat_map(|(_, group)| group).any(|c| &c.pod.uid == uid);
    let left = deployments.iter().filter_map(|deployment| {
        let run = match &deployment.record {
            Recorded::Valid(record) => {
                let concerned = record.nodes.iter().any(ours) && !record.pods.iter().any(moves);
                let busy = record.nodes.iter().any(|n| !ours(n) && scaling.busy.contains(n));
                (concerned && !busy).then_some(&record.run)?
            }
            // If the run was killed at the very end, only the copy on the ReplicaSet is left.
            Recorded::Absent if !groups.contains_key(deployment.uid.as_str()) => scaling.copies.get(&deployment.uid)?,
            _ => return None,
        };
        Some(Planned {
            deployment: deployment.reference(),
            pods: BTreeSet::new(),
            force: false,
            autoscaled: false,
            unfinished: Some(run.clone()),
        })
    });
    left.collect()
}

/// A pod that a surge may have to move.
struct Candidate<'a> {
    pod: &'a Pod,
    budget: Option<&'a Budget>,
    /// Whether it can also be evicted: no budget blocks it, or an operator can change what its budget allows.
    has_other_way: bool,
}

/// Pods that only a surge can move, unless an operator does: their only budget allows no eviction with the present pods, or
/// they must admit their own replacement, or an earlier surge has already started to move them. Also `last_ready`.
fn candidates<'a>(facts: &'a Facts, planned: &[&'a Pod], last_ready: &BTreeSet<&Uid>) -> Vec<Candidate<'a>> {
    let marked = facts.marked();
    let backends = backends::to_surge(facts, &backends::needs(facts, planned));
    let mut classes = BTreeMap::<&str, Class>::new();
    let mut found = Vec::new();
    for pod in planned.iter().copied().filter(|p| !p.ignores_budgets()) {
        let mut matching = facts.budgets_of(pod);
        let (first, second) = (matching.next(), matching.next());
        let only = first.filter(|b| second.is_none() && pdb::needs_consent(pod, b));
        let class = only.map(|b| {
            &*classes
                .entry(&b.uid)
                .or_insert_with(|| pdb::classify(b, facts.pods.iter(), 1, None, Some(&facts.workloads)))
        });
        let managed = matches!(class, Some(Class::Managed { .. }));
        let budget = only.filter(|_| managed || matches!(class, Some(Class::Never { .. })));
        // The budget may allow evictions during a surge, but an eviction would start one pod too many.
        let is_unfinished: bool = marked.contains(&pod.uid) && surged(facts, pod).is_some();
        let is_needed: bool = budget.is_some() || backends.contains(&pod.uid) || is_unfinished;
        if is_needed || last_ready.contains(&pod.uid) {
            found.push(Candidate {
                pod,
                budget,
                has_other_way: managed || !is_needed,
            });
        }
    }
    found
}

/// The Deployment of the pod, if it has the record of a surge.
fn surged<'a>(facts: &'a Facts, pod: &Pod) -> Option<&'a Deployment> {
    let scaling = facts.scaling.as_ref()?;
    let uid = scaling.deployment_of(pod)?;
    let mut all = scaling.deployments.items().iter();
    all.find(|d| d.uid == *uid && d.record != Recorded::Absent)
}

impl Surges {
    fn add(&mut self, case: &DeploymentPods<'_>) {
        let deployment = case.deployment;
        let name = deployment.reference();
        let count = case.pods.len();
        let subjects: Vec<ObjRef> = case.pods.iter().map(|p| p.reference()).collect();
        let (these, ready) = match count {
            1 => (
                "this pod is deleted".to_owned(),
                "the replacement is Ready on another node".to_owned(),
            ),
            _ => (
                format!("these {count} pods are deleted"),
                format!("the {count} replacements are Ready on other nodes"),
            ),
        };
        let scaler = case.scalers().next();
        let evidence = match &case.unfinished() {
            Some(run) => {
                format!("run {run} left the surge of {name} unfinished: evacuate continues it, then {these}")
            }
            None => {
                let replicas = usize::try_from(deployment.replicas).unwrap_or(0);
                let target = replicas.saturating_add(count);
                let mut evidence = format!(
                    "--surge scales {name} up temporarily, from {} to {target}: once {ready}, {these} without an eviction",
                    plural(replicas, "pod")
                );
                if let Some(scaler) = scaler {
                    let scaler = &scaler.autoscaler.name;
                    evidence += &format!("; until then, its autoscaler {scaler} cannot scale below {target}");
                }
                evidence
            }
        };
        let finding = Finding::info("surge", evidence).about(subjects.clone());
        self.findings.push(finding);
        for budget in case.shut_budgets() {
            self.forced.push(budget.reference());
            let evidence = format!(
                "budget {}/{} ({}) can never allow an eviction, however many pods run: {these}, bypassing the budget",
                budget.namespace,
                budget.name,
                budget.stated()
            );
            let finding = Finding::warning("surge-forced", evidence).about(subjects.clone());
            self.findings.push(finding);
        }
        for pod in &case.pods {
            // The budget of an interrupted surge may allow evictions by now, so it is not among `budgets`.
            let all = case.facts.budgets.items();
            let budget = case.budgets.iter().copied().chain(all).find(|b| b.matches(pod));
            self.pods.insert(pod.uid.clone(), budget.map(Budget::reference));
        }
        self.planned.push(Planned {
            deployment: name,
            pods: case.pods.iter().map(|p| p.uid.clone()).collect(),
            force: case.force,
            autoscaled: scaler.is_some(),
            unfinished: case.unfinished(),
        });
    }

    /// `--surge` was given, but cannot move these pods.
    fn refuse(
        &mut self,
        deployment: Option<&Deployment>,
        pods: &[&Pod],
        reasons: &[String],
        hint: Option<Hints>,
        on_blocked: OnBlocked,
    ) {
        if pods.is_empty() {
            return;
        }
        let severity = match on_blocked {
            OnBlocked::Patient | OnBlocked::Fail => Severity::Refusal,
            OnBlocked::Wait | OnBlocked::DeleteAfter(_) => Severity::Warning,
        };
        let who = match deployment {
            Some(deployment) => deployment.reference().to_string(),
            None if pods.len() == 1 => "this pod".to_owned(),
            None => "these pods".to_owned(),
        };
        let evidence = format!("--surge cannot move {who}: {}", reasons.join("; "));
        let finding = Finding::new("no-surge", severity, evidence).about(pods.iter().map(|p| p.reference()));
        self.findings.push(finding.hint(hint.unwrap_or_default()));
    }
}

/// Interrupted surges, in a run without `--surge`. Evicting their pods now would start one pod too many.
fn unfinished(facts: &Facts, planned: &[&Pod]) -> Vec<Finding> {
    let deployments = facts.scaling.as_ref().map_or(&[][..], |s| s.deployments.items());
    let mut groups = BTreeMap::<String, BTreeSet<Uid>>::new();
    for deployment in deployments {
        let record = deployment.record.this();
        if let Some(record) = record.filter(|r| r.nodes.iter().any(|node| facts.is_target(node))) {
            groups.insert(deployment.reference().to_string(), record.pods.clone());
        }
    }
    let marked = facts.marked();
    let mut unproven = Vec::new();
    for pod in planned.iter().filter(|pod| marked.contains(&pod.uid)) {
        match surged(facts, pod) {
            Some(deployment) => {
                let group = groups.entry(deployment.reference().to_string()).or_default();
                group.insert(pod.uid.clone());
            }
            None => unproven.push(pod.reference()),
        }
    }
    let unproven = (!unproven.is_empty()).then(|| {
        let evidence = format!("the annotation {MARK} says that a surge of their Deployment is unfinished");
        Finding::warning("surge-unfinished", evidence)
            .about(unproven)
            .hint("the Deployment does not confirm it; check its replicas, then remove the annotation")
    });
    let findings = groups.into_iter().map(|(name, uids)| {
        let pods = planned.iter().filter(|pod| uids.contains(&pod.uid));
        Finding::refusal("surge-unfinished", format!("a surge of {name} is unfinished"))
            .about(pods.map(|pod| pod.reference()))
            .hint(
                "wait for the run that started it; if that run has ended, re-run with --surge to continue it, or with \
                 --uncordon to undo it",
            )
    });
    findings.chain(unproven).collect()
}

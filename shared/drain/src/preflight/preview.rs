//! Combines the rules into a preview: the user sees it before the run, and the engine starts from it.

use std::collections::{BTreeMap, BTreeSet};

use upkeep::{
    finding::{Finding, Severity},
    lock::is_run_id,
    report::ObjRef,
};

use super::{
    backends,
    budgets::{self, BudgetPlan, When},
    capacity::{self, Fit, unread},
    critical, duration,
    fence::{self, Fence},
    opt_outs, other_managers,
    outages::{self, Outages},
    owners, removal,
    replicas::{self, Forecast, Replicas},
    surge::{self, Surges},
    webhooks,
};
use crate::{
    engine::{backends::Order, replicas::Guarded, surge::Planned},
    facts::{Claimed, Facts, Node, Pod, Ready, Uid, WorkloadName},
    rules::{
        filters::{self, PodVerdict},
        jobs,
        options::{Settings, Verb, WaitJobs},
    },
};

/// One pod on a node to be drained.
#[derive(Debug, Clone)]
pub struct PodPlan {
    pub pod: ObjRef,
    /// What is saved before the pod is deleted, because nothing would re-create it.
    pub to_save: Option<ObjRef>,
    pub node: String,
    pub verdict: PodVerdict,
    pub verb: Verb,
    /// When its budget allows the eviction.
    pub when: When,
    pub budget: Option<ObjRef>,
    /// Whether another node can run its replacement.
    pub fit: Option<Fit>,
    /// Its grace period in seconds.
    pub grace: i64,
    /// Seconds that it may still take to stop; 0 if it has finished or its machine is powered off.
    pub stops_in: i64,
    /// `spec.priority`.
    pub priority: i32,
    /// Whether it has finalizers other than that of the Job controller.
    pub has_finalizers: bool,
    /// Whether it is among the last backends of a webhook, an API or DNS.
    pub is_backend: bool,
}

impl PodPlan {
    /// Whether it leaves the node: it is evicted or deleted, or its machine is powered off.
    pub fn is_removed(&self) -> bool {
        self.verdict.goes || self.when == When::Forced
    }
}

/// What a run will do.
#[derive(Debug, Default)]
pub struct Preview {
    /// The nodes to be drained, in order.
    pub nodes: Vec<String>,
    /// All pods on the nodes that `--pod-selector` selects, sorted by namespace and name.
    pub pods: Vec<PodPlan>,
    /// How many pods of each node `--pod-selector` excludes.
    pub left_out: BTreeMap<String, usize>,
    /// Budgets that apply to planned evictions.
    pub budgets: Vec<BudgetPlan>,
    /// Deployments that are scaled up temporarily.
    pub surges: Vec<Planned>,
    /// Budgets that can never allow an eviction and are bypassed.
    pub forced: Vec<ObjRef>,
    /// Unreachable nodes whose pods are force-deleted.
    pub fences: Vec<Fence>,
    /// Pods that leave before or after the others.
    pub order: Order,
    /// The workloads that the run would take down.
    pub outages: Outages,
    /// The workloads of the pods that leave.
    pub workloads: BTreeMap<WorkloadName, Guarded>,
    /// The pods that are [`Fit::Unread`]. The preview is valid only if there are none.
    pub unplaced: BTreeSet<Uid>,
    /// The most severe first.
    pub findings: Vec<Finding>,
}

impl Preview {
    /// Findings that prevent the run.
    pub fn refusals(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(|f| f.severity == Severity::Refusal)
    }

    /// Pods to be evicted or deleted.
    pub fn going(&self) -> impl Iterator<Item = &PodPlan> {
        self.pods.iter().filter(|p| p.verdict.goes)
    }
}

/// Decides everything that can be decided before the first change.
pub fn preview(facts: &Facts, settings: &Settings) -> Preview {
    let options = &settings.options;
    let rules = &settings.rules;
    let mut pods: Vec<&Pod> = facts.on_targets().filter(|pod| facts.is_selected(pod)).collect();
    pods.sort_by(|a, b| (&a.namespace, &a.name).cmp(&(&b.namespace, &b.name)));
    let judged = pods.into_iter().map(|pod| (pod, filters::judge(pod, rules, facts.now)));
    let judged: Vec<(&Pod, PodVerdict)> = judged.collect();
    let planned: Vec<&Pod> = judged.iter().filter(|(_, j)| j.goes).map(|(p, _)| *p).collect();

    let fences = fence::fences(facts, &planned, options.powered_off, options.delete);
    // Pods of powered-off machines do not run: budgets do not apply to them, and none of them stays.
    let fenced: BTreeSet<&str> = fences.planned.iter().map(|f| f.node.as_str()).collect();
    let off = |pod: &Pod| fenced.contains(pod.node.as_str());
    let mut findings = grouped(&judged, off);
    findings.extend(fences.findings);
    // Pods that finish first need neither a budget nor room on another node, and lose no work.
    let stays = |pod: &Pod| rules.leaves_to_finish(pod) && !off(pod);
    let moved: Vec<&Pod> = planned.iter().copied().filter(|p| !stays(p)).collect();
    let asked_to_go: Vec<&Pod> = moved.iter().copied().filter(|p| !off(p)).collect();
    let needs = backends::needs(facts, &asked_to_go);
    let mut fits = capacity::place(facts, &moved, &BTreeSet::new());
    let workloads: Vec<Replicas<'_>> = replicas::forecast(facts, &moved, &fits);
    let early = workloads.iter().flat_map(|one| &one.unplaced);
    let mut unplaced: BTreeSet<Uid> = early.map(|pod| pod.uid.clone()).chain(unread(&fits)).collect();
    let surges = match surge::impossible(facts, options.surge) {
        Some(refusal) => Surges {
            findings: vec![refusal],
            ..Surges::default()
        },
        None if settings.verb == Verb::Delete => Surges::default(),
        None => {
            let down = workloads
                .iter()
                .filter(|one| matches!(one.forecast, Forecast::Gap | Forecast::Outage(_)));
            let last_ready: BTreeSet<&Uid> = down.flat_map(|one| &one.ready).map(|pod| &pod.uid).collect();
            surge::surges(facts, &asked_to_go, &last_ready, options.surge, options.on_blocked)
        }
    };
    findings.extend(surges.findings);
    unplaced.extend(surges.unplaced);
    let surging: BTreeSet<Uid> = surges.pods.keys().cloned().collect();
    if !surging.is_empty() {
        fits = capacity::place(facts, &moved, &surging);
        unplaced.extend(unread(&fits));
    }
    let advice = surge::Advice::new(facts, &asked_to_go, settings).without_room(&fits);
    unplaced.extend(advice.unplaced.iter().cloned());
    let evicted: Vec<&Pod> = asked_to_go.into_iter().filter(|p| !surging.contains(&p.uid)).collect();
    // Without the pods of other nodes, what a budget allows cannot be calculated: only the server's responses tell.
    let mut consent = match facts.counted_budgets() {
        Some(_) if settings.verb != Verb::Delete => budgets::consent(facts, &evicted, options, &advice),
        _ => budgets::Consent::default(),
    };
    consent.check_room(facts, &evicted, &fits, options.on_blocked);
    let is_surged = |one: &&Replicas<'_>| one.ready.iter().any(|pod| surging.contains(&pod.uid));
    let not_surged: Vec<&Replicas<'_>> = workloads.iter().filter(|one| !is_surged(one)).collect();
    let mut outages = Outages::new(facts, settings, &not_surged, &evicted, &fits);
    outages.repeats.extend(consent.repeats);
    findings.extend(consent.findings);
    findings.extend(outages.without_room(&moved, &fits));
    let backends = backends::backends(facts, settings, &needs, &fits, &surging, &advice);
    findings.extend(backends.findings);
    findings.extend(backends::down(facts, &moved));
    findings.extend(facts.claimed.iter().map(claimed));
    findings.extend(other_managers::other_managers(facts));
    findings.extend(webhooks::eviction_webhooks(facts, &planned));
    findings.extend(critical::critical(facts, &planned, &(&surging | &backends.order.all)));
    findings.extend(outages::interruptions(
        facts,
        settings,
        &not_surged,
        &backends.order.all,
    ));
    findings.extend(owners::orphans(facts, &planned));
    findings.extend(jobs::findings(&moved, &rules.losses, rules.allowed.force));
    if options.delete {
        findings.extend(removal::removal(facts, &planned, &fenced));
    }
    findings.extend(opt_outs::opt_outs(&moved, &facts.targets));

    let waits = rules.allowed.wait_jobs != WaitJobs::No;
    let plans = judged.into_iter().map(|(pod, verdict)| {
        let surge = surges.pods.get(&pod.uid);
        let (when, budget) = match surge {
            _ if off(pod) && (verdict.goes || fence::is_removed(pod)) => (When::Forced, None),
            _ if waits && jobs::may_finish(pod) => (When::AfterJob, None),
            _ if backends.refused.contains(&pod.uid) => (When::Blocked, None),
            Some(budget) => (When::Surge, budget.clone()),
            None => consent.pods.get(&pod.uid).cloned().unwrap_or((When::Now, None)),
        };
        PodPlan {
            pod: pod.reference(),
            to_save: rules.to_save(pod).filter(|_| !rules.leaves_to_finish(pod)),
            node: pod.node.clone(),
            verdict,
            verb: surge.map_or(settings.verb, |_| Verb::Surge),
            when,
            budget,
            fit: fits.remove(&pod.uid),
            grace: options.grace.unwrap_or(pod.grace),
            stops_in: if off(pod) { 0 } else { stops_in(pod, settings, facts) },
            priority: pod.priority,
            has_finalizers: pod.has_finalizers(),
            is_backend: backends.order.all.contains(&pod.uid),
        }
    });
    let pods: Vec<PodPlan> = plans.collect();
    let is_silent = |node: &Node| node.ready == Ready::Unknown && !fenced.contains(node.name.as_str());
    let silent = facts.targets.iter().any(is_silent);
    findings.extend(duration::duration(&pods, options, silent));
    findings.sort_by_key(|f| std::cmp::Reverse(f.severity));
    let left_out = facts.targets.iter().map(|node| {
        let count = left_out_of(facts, settings, &node.name).count();
        (node.name.clone(), count)
    });
    Preview {
        nodes: facts.targets.iter().map(|node| node.name.clone()).collect(),
        left_out: left_out.filter(|(_, count)| *count > 0).collect(),
        pods,
        budgets: consent.budgets,
        surges: surges.planned,
        forced: surges.forced,
        fences: fences.planned,
        order: backends.order,
        outages,
        workloads: workloads.iter().map(|one| (one.name.clone(), one.guarded())).collect(),
        unplaced,
        findings,
    }
}

/// Seconds that the pod may still take to stop.
fn stops_in(pod: &Pod, settings: &Settings, facts: &Facts) -> i64 {
    match pod.deletion {
        _ if pod.finished() => 0,
        Some(at) => (at.as_second() - facts.now.as_second()).max(0),
        None => settings.options.grace.unwrap_or(pod.grace),
    }
}

/// Pods of a node that would be evicted if `--pod-selector` did not exclude them.
pub fn left_out_of<'a>(facts: &'a Facts, settings: &'a Settings, node: &'a str) -> impl Iterator<Item = &'a Pod> {
    let others = facts.pods.iter();
    let others = others.filter(move |pod| pod.node == node && !facts.is_selected(pod));
    others.filter(|pod| {
        let goes = filters::judge(pod, &settings.rules, facts.now).goes;
        goes || settings.rules.passes_over(pod, facts.now)
    })
}

/// One finding per reason of the filters, with all its pods. Nothing stays on machines that are powered off.
fn grouped(judged: &[(&Pod, PodVerdict)], off: impl Fn(&Pod) -> bool) -> Vec<Finding> {
    let mut groups = BTreeMap::<filters::Reason, Vec<ObjRef>>::new();
    for (pod, verdict) in judged {
        // `jobs::findings` reports Jobs, with details.
        let counts = |r: &&filters::Reason| r.id != "job-fails" && (r.severity != Severity::Info || !off(pod));
        for reason in verdict.reasons.iter().filter(counts) {
            groups.entry(*reason).or_default().push(pod.reference());
        }
    }
    let findings = groups.into_iter();
    let findings = findings.map(|(r, pods)| {
        Finding::new(r.id, r.severity, r.heading())
            .about(pods)
            .hint(r.hint().unwrap_or_default())
    });
    findings.collect()
}

/// Another run holds the lock of a node.
fn claimed(claimed: &Claimed) -> Finding {
    let run = Some(claimed.run.as_str()).filter(|run| is_run_id(run));
    let over = run.unwrap_or("RUN");
    let hint = if claimed.by_annotation {
        format!(
            "wait for that run to end; if no such run exists, re-run with --take-over={over}; the node itself can \
             write this lock (an annotation): if its run changes each time, re-run with --take-over=annotation"
        )
    } else {
        format!("wait for that run to end; if you are sure that it has ended, re-run with --take-over={over}")
    };
    Finding::refusal("claimed", format!("node/{}: {}", claimed.node, claimed.text)).hint(hint)
}

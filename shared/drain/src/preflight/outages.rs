//! Tells the user which workloads will be down, and decides whether that needs consent.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use upkeep::{
    client::Feature,
    finding::{Finding, Severity},
    hint::Hints,
    report::ObjRef,
    ui::{list, plural},
};

use super::{
    capacity::{Fit, Obstacle},
    pinned::pinned,
    preview::Preview,
    replicas::{Cause, Forecast, Replicas},
};
use crate::{
    facts::{Facts, Pod, Uid, WorkloadName},
    rules::options::{OnBlocked, OnOutage, Options, Settings, SurgeMode, Verb},
};

/// So many workloads are named in a finding. The user has to accept their outage, so this is more than of other objects.
const SHOWN: usize = 20;

/// A workload that will have no Ready pod for longer than a new pod needs to start.
#[derive(Debug, Clone)]
pub struct Outage {
    pub cause: Cause,
    /// Its Ready pods.
    pub pods: Vec<ObjRef>,
    /// Whether `--surge` would avoid it once the cluster has another node.
    pub may_surge: bool,
}

#[derive(Debug, Default)]
pub struct Outages {
    pub foreseen: BTreeMap<WorkloadName, Outage>,
    /// Those of the preview that are about `foreseen`.
    findings: Vec<Finding>,
    /// Single replicas whose room is unknown, with the reason.
    unknown: Vec<(ObjRef, String)>,
    /// Why no other node can run the pods of a controller, by its UID.
    pub obstacles: BTreeMap<Uid, Obstacle>,
    /// The IDs of findings, each with a pod about which another finding says more.
    pub repeats: BTreeSet<(&'static str, Uid)>,
}

impl Cause {
    fn is_last_node(&self) -> bool {
        matches!(self, Self::NoRoom(obstacle) if obstacle.is_last_node)
    }
}

/// Whether a budget keeps one of several replicas running, so that the run waits instead.
pub fn budget_keeps_one(facts: &Facts, settings: &Settings, replicas: &[&Pod]) -> bool {
    let is_bypassed: bool =
        settings.verb != Verb::Evict || matches!(settings.options.on_blocked, OnBlocked::DeleteAfter(_));
    let mut budgets = replicas.iter().take(1).flat_map(|pod| facts.budgets_of(pod));
    // A budget that allows nothing now can be opened by an operator.
    !is_bypassed
        && budgets
            .any(|budget| usize::try_from(budget.allowed).is_ok_and(|allowed| (1..replicas.len()).contains(&allowed)))
}

fn may_surge(facts: &Facts, settings: &Settings, workload: &Replicas<'_>) -> bool {
    let has_flag: bool =
        settings.options.surge == SurgeMode::Off && settings.verb == Verb::Evict && settings.rules.chosen.is_none();
    let can_run_twice = |pod: &&Pod| {
        let has_exclusive_volume: bool = facts
            .volumes
            .known()
            .is_some_and(|all| all.of(pod).any(|volume| !volume.is_shared));
        pinned(pod, &facts.volumes).is_none() && !has_exclusive_volume && pod.scheduling.host_ports.is_empty()
    };
    has_flag
        && !Feature::DeletionCost.is_missing(facts.release)
        && workload.name.kind == "Deployment"
        && workload.ready.iter().all(can_run_twice)
}

impl Outages {
    /// `evicted` and the pods of `workloads` leave without a surge.
    pub fn new(
        facts: &Facts,
        settings: &Settings,
        workloads: &[&Replicas<'_>],
        evicted: &[&Pod],
        fits: &BTreeMap<Uid, Fit>,
    ) -> Self {
        let mut outages = Self::default();
        for workload in workloads {
            match (&workload.forecast, workload.last()) {
                (Forecast::Outage(_), _) if budget_keeps_one(facts, settings, &workload.ready) => {}
                (Forecast::Outage(cause), _) => {
                    let outage = Outage {
                        cause: cause.clone(),
                        pods: workload.ready.iter().map(|pod| pod.reference()).collect(),
                        may_surge: may_surge(facts, settings, workload),
                    };
                    // That DNS or a webhook is down too follows from the outage of its workload.
                    for id in ["dns-down", "last-backend"]
                        .into_iter()
                        .filter(|_| cause.is_last_node())
                    {
                        outages
                            .repeats
                            .extend(workload.ready.iter().map(|pod| (id, pod.uid.clone())));
                    }
                    outages.foreseen.insert(workload.name.clone(), outage);
                }
                (Forecast::Gap, Some(pod)) => {
                    if let Some(Fit::Unknown { why }) = fits.get(&pod.uid) {
                        outages.unknown.push((pod.reference(), why.clone()));
                    }
                }
                _ => {}
            }
        }
        for pod in evicted {
            let (Some(owner), Some(obstacle)) = (&pod.owner, fits.get(&pod.uid).and_then(Fit::impossible)) else {
                continue;
            };
            outages.obstacles.insert(owner.uid.clone(), obstacle.clone());
            if pinned(pod, &facts.volumes).is_some() {
                outages.repeats.insert(("local-volume", pod.uid.clone()));
            }
        }
        outages
    }

    /// Adds an outage that was found later. It replaces what the other findings say about these pods.
    pub fn add(&mut self, name: WorkloadName, outage: Outage) {
        for id in ["only-replica", "system-replica", "all-replicas"] {
            self.repeats.extend(outage.pods.iter().map(|pod| (id, pod.uid.clone())));
        }
        self.foreseen.insert(name, outage);
    }

    /// Pods without room whose workloads keep another Ready pod: one finding for each obstacle.
    pub fn without_room(&self, moved: &[&Pod], fits: &BTreeMap<Uid, Fit>) -> Vec<Finding> {
        let mut groups: BTreeMap<&Obstacle, Vec<ObjRef>> = BTreeMap::new();
        for pod in moved {
            let has_outage = || pod.workload().is_some_and(|name| self.foreseen.contains_key(&name));
            if let Some(obstacle) = fits.get(&pod.uid).and_then(Fit::impossible).filter(|_| !has_outage()) {
                groups.entry(obstacle).or_default().push(pod.reference());
            }
        }
        let findings = groups.into_iter().map(|(obstacle, pods)| {
            let what: &str = match pods.len() {
                1 => "the replacement of this pod",
                _ => "the replacements of these pods",
            };
            Finding::warning("no-room", format!("no other node can run {what}: {}", obstacle.text))
                .about(pods)
                .hint(&obstacle.step)
        });
        findings.collect()
    }

    /// The outages that the user has yet to accept.
    pub fn unaccepted<'a>(&'a self, options: &'a Options) -> impl Iterator<Item = &'a WorkloadName> {
        self.foreseen.keys().filter(|name| !options.accepts_outage(name))
    }

    /// One finding for each cause.
    fn by_cause(&self, options: &Options) -> Vec<Finding> {
        let mut groups: BTreeMap<&Cause, Vec<(&WorkloadName, &Outage)>> = BTreeMap::new();
        for (name, outage) in &self.foreseen {
            groups.entry(&outage.cause).or_default().push((name, outage));
        }
        let findings = groups.into_iter().map(|(cause, group)| {
            let pods: Vec<ObjRef> = group.iter().flat_map(|(_, outage)| outage.pods.clone()).collect();
            let names: String = list(group.iter().map(|(name, _)| name.to_string()), SHOWN);
            let (id, evidence, mut hint) = describe(cause, &names, group.len(), pods.len());
            if matches!(cause, Cause::NoRoom(_) | Cause::TightRoom(_)) && group.iter().any(|(_, one)| one.may_surge) {
                hint = hint.and("if an autoscaler can add a node, re-run with --surge");
            }
            let is_refused: bool =
                options.on_outage != OnOutage::Ask && group.iter().any(|(name, _)| !options.accepts_outage(name));
            let severity = if is_refused {
                Severity::Refusal
            } else {
                Severity::Warning
            };
            Finding {
                names_owners: !cause.is_last_node(),
                ..Finding::new(id, severity, evidence).about(pods).hint(hint)
            }
        });
        findings.collect()
    }
}

/// The ID of the finding, its evidence, and the step that avoids the outage.
fn describe(cause: &Cause, names: &str, workloads: usize, pods: usize) -> (&'static str, String, Hints) {
    let (last, fit) = match pods {
        1 => (format!("the last Ready replica of {names}"), "fits"),
        _ => (format!("the last Ready replicas of {names}"), "fit"),
    };
    match cause {
        Cause::NoRoom(Obstacle {
            text,
            is_last_node: true,
            ..
        }) => {
            let these: String = match workloads {
                1 => "this workload is".to_owned(),
                count => format!("these {count} workloads are"),
            };
            let evidence: String = format!("{text}, so {these} down until you uncordon it");
            ("no-room", evidence, "to avoid that, add a node first".into())
        }
        Cause::NoRoom(Obstacle { text, step, .. }) => (
            "no-room",
            format!("{last} {fit} on no other node: {text}"),
            step.clone(),
        ),
        Cause::TightRoom(Obstacle { text, step, .. }) => (
            "tight-room",
            format!("{last} may fit on no other node: {text}"),
            step.clone(),
        ),
        Cause::SharedVolume => (
            "shared-volume",
            format!(
                "{last} must stop before a replacement can start: the replicas share a volume that only one node can use"
            ),
            "give each replica its own volume, or use one with the access mode ReadWriteMany".into(),
        ),
        Cause::ReplacementsUnseen => (
            "replacements-unseen",
            format!(
                "{last} may be on these nodes, and you cannot list the pods of other nodes to wait for a replacement"
            ),
            "ask for permission to list pods in all namespaces".into(),
        ),
        Cause::Denied(text) => (
            "replacement-denied",
            format!("{names} would be left with no pod, because the API server denies a replacement: {text}"),
            "change the workload or that rule first".into(),
        ),
    }
}

/// Workloads that lose all their Ready pods without an outage. `explained` are pods that have a finding of their own.
pub fn interruptions(
    facts: &Facts,
    settings: &Settings,
    workloads: &[&Replicas<'_>],
    explained: &BTreeSet<Uid>,
) -> Vec<Finding> {
    let mut groups: BTreeMap<&'static str, Vec<&Replicas<'_>>> = BTreeMap::new();
    for workload in workloads {
        let id: &str = match workload.forecast {
            _ if workload
                .ready
                .iter()
                .any(|pod| pod.is_dns() || explained.contains(&pod.uid)) =>
            {
                continue;
            }
            Forecast::Gap if workload.name.namespace == "kube-system" => "system-replica",
            Forecast::Gap => "only-replica",
            Forecast::Waits if workload.ready.iter().all(|pod| facts.budgets_of(pod).next().is_some()) => continue,
            Forecast::Waits => "all-replicas",
            Forecast::Unaffected | Forecast::Outage(_) => continue,
        };
        groups.entry(id).or_default().push(workload);
    }
    let findings = groups.into_iter().map(|(id, group)| {
        let (who, has, it) = match group.as_slice() {
            [one] => (one.name.to_string(), "has", "it"),
            _ => (plural(group.len(), "workload"), "have", "each"),
        };
        let evidence: String = match (id, settings.options.on_outage) {
            ("all-replicas", OnOutage::Allow) => {
                format!("this run evicts all Ready replicas of {who}, without waiting for a replacement")
            }
            ("all-replicas", _) => {
                format!("this run evicts all Ready replicas of {who}, and the last one waits for a Ready replacement")
            }
            _ => format!("{who} {has} only one replica, so {it} is down until its replacement is Ready"),
        };
        let severity = if id == "system-replica" {
            Severity::Warning
        } else {
            Severity::Info
        };
        let pods = group.iter().flat_map(|one| &one.ready).map(|pod| pod.reference());
        Finding::new(id, severity, evidence).about(pods)
    });
    findings.collect()
}

impl Preview {
    /// Brings the findings about outages up to date, and sorts all findings.
    pub fn judge_outages(&mut self, settings: &Settings) {
        self.findings.retain(|finding| !self.outages.findings.contains(finding));
        self.outages.findings = self.outages.by_cause(&settings.options);
        self.findings.splice(0..0, self.outages.findings.iter().cloned());
        // A lock of another run comes first: it matters more than everything that this run would do.
        self.findings
            .sort_by_key(|finding| (Reverse(finding.severity), finding.id != "claimed"));
    }

    /// What `--require-room` cannot check.
    pub fn unchecked_room(&self, facts: &Facts) -> Vec<Finding> {
        let unread = facts.nodes.unknown().or(facts.elsewhere.unknown());
        if let Some((verb, resource, _)) = unread {
            let text: String = format!("--require-room cannot check the room, because you cannot {verb} {resource}");
            let hint: &str = "ask for this permission, or re-run without --require-room";
            return vec![Finding::refusal("room-unknown", text).hint(hint)];
        }
        let each = self.outages.unknown.iter().map(|(pod, why)| {
            let text: String = format!("--require-room cannot tell whether this last Ready replica fits: {why}");
            Finding::warning("room-unknown", text).about([pod.clone()])
        });
        each.collect()
    }

    /// The findings for a person: each cause once. JSON and YAML output have all.
    pub fn shown(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(|finding| {
            let is_said = |pod: &ObjRef| self.outages.repeats.contains(&(finding.id, pod.uid.clone()));
            finding.severity == Severity::Refusal
                || finding.subjects.is_empty()
                || !finding.subjects.iter().all(is_said)
        })
    }
}

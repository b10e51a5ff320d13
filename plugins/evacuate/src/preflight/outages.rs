//! Pods whose replacements find no room, and the workloads that are down without them.

use std::collections::{BTreeMap, BTreeSet};

use upkeep::{
    report::{Finding, ObjRef, Severity},
    ui::list,
};

use super::{
    capacity::{Fit, Obstacle},
    pinned::pinned,
    preview::Preview,
};
use crate::{
    facts::{Facts, Pod, Uid},
    rules::jobs::is_job,
};

const NO_ROOM: &str = "no-room";
const TIGHT_ROOM: &str = "tight-room";
/// They say that the workload is down for a moment, which is less than [`NO_ROOM`] says.
const BRIEF_OUTAGES: [&str; 3] = ["only-replica", "system-replica", "all-replicas"];
/// So many workloads are named.
const SHOWN: usize = 3;

#[derive(Debug, Default)]
pub struct Outages {
    /// The last Ready replicas of workloads that get no replacement, or may get none.
    pods: BTreeSet<Uid>,
    /// The last Ready replicas for which that is unknown, with the reason.
    unknown: Vec<(ObjRef, String)>,
    /// By the UID of their controller.
    pub obstacles: BTreeMap<Uid, Obstacle>,
    /// The IDs of findings, each with a pod about which another finding says more.
    pub repeats: BTreeSet<(&'static str, Uid)>,
}

/// What would be down without the pod. The ReplicaSets of a Deployment count together.
fn workload(pod: &Pod) -> Option<String> {
    let owner = pod.owner.as_ref().filter(|owner| !is_job(owner))?;
    let hash: Option<String> = pod.labels.get("pod-template-hash").map(|hash| format!("-{hash}"));
    Some(match hash.and_then(|hash| owner.name.strip_suffix(&hash)) {
        Some(name) => format!("Deployment {}/{name}", pod.namespace),
        None => format!("{} {}/{}", owner.kind, pod.namespace, owner.name),
    })
}

fn serves(pod: &Pod) -> bool {
    pod.ready && pod.is_living()
}

impl Outages {
    /// `evicted` leave before their replacements are Ready.
    pub fn new(facts: &Facts, evicted: &[&Pod], fits: &BTreeMap<Uid, Fit>) -> Self {
        let mut outages = Self::default();
        let in_doubt = |pod: &&&Pod| !matches!(fits.get(&pod.uid), Some(Fit::Fits { .. } | Fit::NotReplaced { .. }));
        let doubtful: BTreeSet<&Uid> = evicted.iter().filter(in_doubt).map(|pod| &pod.uid).collect();
        let mut ready: BTreeMap<String, Vec<&Pod>> = BTreeMap::new();
        for pod in facts.pods.iter().filter(|pod| !doubtful.is_empty() && serves(pod)) {
            if let Some(name) = workload(pod) {
                ready.entry(name).or_default().push(pod);
            }
        }
        ready.retain(|_, pods| pods.iter().all(|pod| doubtful.contains(&pod.uid)));
        for pods in ready.into_values() {
            let unknown = pods.iter().find_map(|pod| match fits.get(&pod.uid)? {
                Fit::Unknown { why } => Some((pod.reference(), why.clone())),
                _ => None,
            });
            match unknown {
                Some(unknown) => outages.unknown.push(unknown),
                None => outages.pods.extend(pods.iter().map(|pod| pod.uid.clone())),
            }
        }
        for pod in evicted {
            if let Some(obstacle) = fits.get(&pod.uid).and_then(Fit::impossible) {
                outages.note(facts, pod, obstacle);
            }
        }
        outages
    }

    fn note(&mut self, facts: &Facts, pod: &Pod, obstacle: &Obstacle) {
        if let Some(owner) = &pod.owner {
            self.obstacles.insert(owner.uid.clone(), obstacle.clone());
        }
        let brief = BRIEF_OUTAGES.into_iter().filter(|_| self.pods.contains(&pod.uid));
        let local = pinned(pod, &facts.volumes).map(|_| "local-volume");
        self.repeats.extend(brief.chain(local).map(|id| (id, pod.uid.clone())));
    }

    /// One for each obstacle. Room that is only tight matters for the last replicas.
    pub fn findings(&self, moved: &[&Pod], fits: &BTreeMap<Uid, Fit>) -> Vec<Finding> {
        let mut groups: BTreeMap<(bool, &'static str, &Obstacle), Vec<&Pod>> = BTreeMap::new();
        for pod in moved {
            let is_last: bool = self.pods.contains(&pod.uid);
            let (id, obstacle) = match fits.get(&pod.uid) {
                Some(Fit::Impossible { obstacle, .. }) => (NO_ROOM, obstacle),
                Some(Fit::Tight { obstacle, .. }) if is_last => (TIGHT_ROOM, obstacle),
                _ => continue,
            };
            groups.entry((!is_last, id, obstacle)).or_default().push(pod);
        }
        let findings = groups.into_iter().map(|((has_others, id, obstacle), pods)| {
            let names: BTreeSet<String> = pods.iter().filter_map(|pod| workload(pod)).collect();
            let (replicas, fit) = if pods.len() == 1 {
                ("replica", "fits")
            } else {
                ("replicas", "fit")
            };
            let last: String = format!("the last Ready {replicas} of {}", list(names, SHOWN));
            let effect: String = match (has_others, id, pods.len()) {
                (true, _, 1) => "no other node can run the replacement of this pod".to_owned(),
                (true, ..) => "no other node can run the replacements of these pods".to_owned(),
                (false, NO_ROOM, _) => format!("{last} {fit} on no other node"),
                (false, ..) => format!("{last} may fit on no other node"),
            };
            Finding::warning(id, format!("{effect}: {}", obstacle.text))
                .about(pods.iter().map(|pod| pod.reference()))
                .hint(&obstacle.step)
        });
        findings.collect()
    }
}

impl Preview {
    /// Applies `--require-room`, or names it. Programs that use the library have no such flag.
    pub fn judge_outages(&mut self, facts: &Facts, requires_room: bool) {
        let is_outage = |finding: &&mut Finding| {
            let mut subjects = finding.subjects.iter();
            [NO_ROOM, TIGHT_ROOM].contains(&finding.id) && subjects.any(|pod| self.outages.pods.contains(&pod.uid))
        };
        for finding in self.findings.iter_mut().filter(is_outage) {
            let step: String = finding.hint.take().unwrap_or_default();
            if requires_room {
                finding.severity = Severity::Refusal;
                finding.hint = Some(format!("{step}; to accept the outage, re-run without --require-room"));
            } else {
                finding.hint = Some(format!("{step}; --require-room refuses such an outage"));
            }
        }
        if requires_room {
            self.findings.extend(self.unchecked(facts));
            self.findings
                .sort_by_key(|finding| (std::cmp::Reverse(finding.severity), finding.id != "claimed"));
        }
    }

    fn unchecked(&self, facts: &Facts) -> Vec<Finding> {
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

    /// The findings for a person: each cause once. Documents have all.
    pub fn shown(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(|finding| {
            let is_said = |pod: &ObjRef| self.outages.repeats.contains(&(finding.id, pod.uid.clone()));
            finding.severity == Severity::Refusal
                || finding.subjects.is_empty()
                || !finding.subjects.iter().all(is_said)
        })
    }
}

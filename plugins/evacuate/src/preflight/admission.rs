//! Workloads whose last Ready replicas leave, although the API server would admit no replacement.

use std::collections::BTreeSet;

use upkeep::report::{Finding, Severity};

use super::{
    budgets::When,
    capacity::Fit,
    preview::{PodPlan, Preview},
};
use crate::{
    facts::{Denial, Facts, Pod, Template, Uid, fits_quota},
    rules::options::{OnBlocked, Settings, Verb},
};

pub struct LastReplicas<'a> {
    pub namespace: &'a str,
    pub template: &'a Template,
    pods: Vec<&'a Pod>,
}

/// A surge keeps the old pods until new ones are Ready, and those of a machine that is off serve nobody.
pub fn last_replicas<'a>(facts: &'a Facts, preview: &Preview) -> Vec<LastReplicas<'a>> {
    let evicted = preview
        .going()
        .filter(|plan| !matches!(plan.when, When::Surge | When::Forced));
    let evicted: BTreeSet<&Uid> = evicted.map(|plan| &plan.pod.uid).collect();
    let each = facts.last_replicas(|pod| evicted.contains(&pod.uid)).into_iter();
    each.filter_map(|(uid, pods)| {
        Some(LastReplicas {
            namespace: &pods.first()?.namespace,
            template: facts.templates.get(uid)?,
            pods,
        })
    })
    .collect()
}

impl LastReplicas<'_> {
    /// Adds what the answer of the server means to the preview.
    pub fn judge(&self, denial: Denial, facts: &Facts, settings: &Settings, preview: &mut Preview) {
        let title: &str = &self.template.title;
        let neighbours = || {
            preview
                .going()
                .filter(|plan| plan.pod.namespace.as_deref() == Some(self.namespace))
                .count()
        };
        let doubt = |severity: Severity, why: String| {
            Finding::new(
                "replacement-unchecked",
                severity,
                format!("cannot tell whether {title} gets a new pod: {why}"),
            )
        };
        let finding: Finding = match denial {
            Denial::Unanswered(text) => doubt(Severity::Info, text),
            Denial::OfUser(text) => doubt(
                Severity::Warning,
                format!("the API server denies it to you, but may allow it to the controller: {text}"),
            ),
            Denial::Quota(text) if fits_quota(&text, self.pods.len()) => return,
            Denial::Quota(text) if neighbours() > self.pods.len() && fits_quota(&text, usize::MAX) => doubt(
                Severity::Warning,
                format!("it competes with other replacements: {text}"),
            ),
            Denial::Quota(text) | Denial::Certain(text) => {
                let finding: Finding = self.denied(&text, facts, settings);
                self.mark(&mut preview.pods, finding.severity);
                finding
            }
        };
        preview
            .findings
            .push(finding.about(self.pods.iter().map(|pod| pod.reference())));
    }

    fn denied(&self, text: &str, facts: &Facts, settings: &Settings) -> Finding {
        let (severity, effect, hint) = if self.is_protected(facts, settings) {
            (
                Severity::Warning,
                "cannot move",
                "its budget blocks the run until the workload or that rule is changed",
            )
        } else if settings.options.allowed.force {
            (
                Severity::Warning,
                "will be left with no pod",
                "it stays down until the workload or that rule is changed",
            )
        } else {
            (
                Severity::Refusal,
                "would be left with no pod",
                "change the workload or that rule first; to accept the outage, re-run with --force",
            )
        };
        let evidence: String = format!(
            "{} {effect}, because the API server denies a replacement: {text}",
            self.template.title
        );
        Finding::new("replacement-denied", severity, evidence).hint(hint)
    }

    /// Whether a budget keeps one of them running.
    fn is_protected(&self, facts: &Facts, settings: &Settings) -> bool {
        let obeys: bool =
            settings.verb == Verb::Evict && !matches!(settings.options.on_blocked, OnBlocked::DeleteAfter(_));
        let mut budgets = self.pods.iter().take(1).flat_map(|pod| facts.budgets_of(pod));
        // A budget that is closed now can be opened by an operator.
        obeys
            && budgets.any(|budget| {
                usize::try_from(budget.allowed).is_ok_and(|allowed| (1..self.pods.len()).contains(&allowed))
            })
    }

    fn mark(&self, plans: &mut [PodPlan], severity: Severity) {
        for plan in plans
            .iter_mut()
            .filter(|plan| self.pods.iter().any(|pod| pod.uid == plan.pod.uid))
        {
            plan.fit = Some(Fit::NotReplaced {
                why: "denied".to_owned(),
            });
            if severity == Severity::Refusal {
                plan.when = When::Blocked;
            }
        }
    }
}

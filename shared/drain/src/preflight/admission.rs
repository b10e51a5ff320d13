//! Workloads whose last Ready replicas leave, although the API server would admit no replacement.

use std::collections::BTreeSet;

use upkeep::finding::{Finding, Severity};

use super::{
    budgets::When,
    capacity::Fit,
    outages::{Outage, budget_keeps_one},
    preview::{PodPlan, Preview},
    replicas::Cause,
};
use crate::{
    facts::{Denial, Facts, Pod, Template, Uid, fits_quota},
    rules::options::Settings,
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
                self.mark(&mut preview.pods);
                if !budget_keeps_one(facts, settings, &self.pods) {
                    return self.foresee_outage(text, preview);
                }
                let evidence = format!("{title} cannot move, because the API server denies a replacement: {text}");
                Finding::warning("replacement-denied", evidence)
                    .hint("its budget blocks the run until the workload or that rule is changed")
            }
        };
        preview
            .findings
            .push(finding.about(self.pods.iter().map(|pod| pod.reference())));
    }

    fn foresee_outage(&self, denial: String, preview: &mut Preview) {
        let Some(name) = self.pods.first().and_then(|pod| pod.workload()) else {
            return;
        };
        let outage = Outage {
            cause: Cause::Denied(denial),
            pods: self.pods.iter().map(|pod| pod.reference()).collect(),
            may_surge: false,
        };
        preview.outages.add(name, outage);
    }

    fn mark(&self, plans: &mut [PodPlan]) {
        for plan in plans
            .iter_mut()
            .filter(|plan| self.pods.iter().any(|pod| pod.uid == plan.pod.uid))
        {
            plan.fit = Some(Fit::NotReplaced {
                why: "denied".to_owned(),
            });
        }
    }
}

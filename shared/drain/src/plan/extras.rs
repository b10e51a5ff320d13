//! What admission, operators, `--velero` and the work on machines add to a plan.

use std::collections::BTreeSet;

use kube::core::GroupVersionKind;
use serde_json::{Value, json};
use upkeep::{
    Error, Result,
    args::DryRun,
    client::Connection,
    finding::{Finding, Severity},
    ui::Ui,
    velero::VeleroArgs,
};

use super::Plan;
use crate::{
    confirm,
    facts::{Facts, WorkloadName},
    gather::{Lists, admission::denials},
    preflight::{admission::last_replicas, budgets::awaited::awaited, preview::Preview},
    render::{self, document},
    rules::{known, options::Settings},
    time::BACKUP,
};

/// Only the preview knows which workloads lose their last replicas.
pub(super) async fn check_admission(
    connection: &Connection,
    facts: &Facts,
    settings: &Settings,
    preview: &mut Preview,
) -> Result<()> {
    let workloads = last_replicas(facts, preview);
    let answers = denials(
        connection,
        workloads.iter().map(|last| (last.namespace, last.template)).collect(),
    )
    .await;
    for (last, denial) in workloads
        .iter()
        .zip(answers)
        .filter_map(|(last, answer)| Some((last, answer?)))
    {
        last.judge(denial, facts, settings, preview);
    }
    Ok(())
}

/// Replaces "the operator can change that" by what the operator waits for, if its objects show that.
pub(super) async fn follow_operators(lists: &Lists, facts: &Facts, preview: &mut Preview) -> Result<()> {
    for finding in preview
        .findings
        .iter_mut()
        .filter(|finding| finding.id == "budget-managed")
    {
        let is_subject = |uid: &String| finding.subjects.iter().any(|subject| subject.uid == *uid);
        let Some(pod) = facts.on_targets().find(|pod| is_subject(&pod.uid)) else {
            continue;
        };
        let (Some(operator), Some(budget)) = (known::reacting(&pod.labels), facts.budgets_of(pod).next()) else {
            continue;
        };
        for wait in &operator.waits {
            let kind = GroupVersionKind::gvk(&wait.reads.group, &wait.reads.version, &wait.reads.kind);
            let objects = lists.custom(&kind, &wait.reads.plural, Some(&pod.namespace)).await;
            let objects: Vec<Value> = objects.iter().map(|object| json!(object)).collect();
            if let Some((why, step)) = awaited(wait, pod, &objects) {
                let (namespace, name) = (&budget.namespace, &budget.name);
                finding.evidence = format!(
                    "{} keeps budget {namespace}/{name} closed, because {why}; blocked",
                    operator.name
                );
                finding.hints = step;
                break;
            }
        }
    }
    Ok(())
}

impl Plan {
    /// Removes the outages, for a plan of nodes that are not all cordoned at the same time.
    pub(crate) fn forget_outages(&mut self) {
        self.preview.outages.foreseen.clear();
        self.preview.judge_outages(&self.settings);
    }

    /// Adds the outages of the plan for a part of the nodes.
    pub(crate) fn take_outages(&mut self, part: Self) {
        self.preview.outages.foreseen.extend(part.preview.outages.foreseen);
        self.preview.judge_outages(&self.settings);
    }

    /// The workloads about whose outage the user has to be asked.
    pub fn unaccepted_outages(&self) -> BTreeSet<WorkloadName> {
        self.preview
            .outages
            .unaccepted(&self.settings.options)
            .cloned()
            .collect()
    }

    /// Drops findings whose cause the caller handles itself, and returns the warnings that are left.
    pub fn waive(&mut self, ids: &[&str]) -> Vec<String> {
        self.preview.findings.retain(|finding| !ids.contains(&finding.id));
        let warnings = self
            .preview
            .shown()
            .filter(|finding| finding.severity == Severity::Warning || finding.id == "only-replica");
        warnings.map(render::findings::sentence).collect()
    }

    /// Shows the dangers of the flags, for a caller that asks only one question.
    pub fn dangers(&self, ui: &Ui) -> Vec<String> {
        let options = &self.settings.options;
        confirm::warn(ui, options, &self.facts, &self.preview);
        confirm::questions(options, &self.preview)
            .filter(|(flag, _)| *flag != "--delete")
            .map(|(_, text)| text)
            .collect()
    }

    /// `--velero`: the backup follows the questions, and precedes the first change.
    pub async fn back_up(&mut self, velero: &VeleroArgs, ui: &Ui) -> Result<()> {
        if velero.velero.is_none() || self.check(ui).is_err() {
            return Ok(());
        }
        let options = &self.settings.options;
        let report = |error: &Error| {
            drop(
                document::of_preview(&self.preview, options.dry_run.name(), "failed", error.exit())
                    .print(ui, options.format),
            )
        };
        let planned = self
            .time
            .reading(velero.plan_drain(&self.driver.connection, &self.pods(), ui))
            .await
            .inspect_err(report)?;
        if let Some(backup) = planned.filter(|_| options.dry_run == DryRun::None) {
            self.confirm(ui).await?;
            let name = self.time.within(BACKUP, backup.run(ui)).await.inspect_err(report)?;
            self.preview.findings.push(Finding::info(
                "velero-backup",
                format!("backup.velero.io/{name} completed"),
            ));
        }
        Ok(())
    }
}

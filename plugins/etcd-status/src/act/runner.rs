//! The loop of an operation.

use std::{collections::BTreeSet, path::Path, time::Instant};

use upkeep::{
    Error, Exit, Result,
    args::DryRun,
    maintenance::{Lock, Maintenance, Permit, Question},
    ui::{Ui, escape},
};
use upkeep_etcd::Id;

use super::{
    lock::{Entries, Store, check_free},
    node, snapshot, steps,
};
use crate::{
    access::{Access, Look},
    decide::Level,
    options::Consent,
    plan::{Action, Cluster, Goal, History, Operation, Plan, Step, Task, plan},
    render::operation::{self as render, Report},
};

struct Runner<'a> {
    access: &'a Access,
    operation: &'a Operation,
    run: &'a Maintenance,
    /// Nothing if the caller has shown a preview and asked.
    consent: Option<&'a Consent>,
    ui: &'a Ui,
    look: Look,
    plan: Plan,
    history: History,
    confirmed: Vec<Step>,
    /// The members that have worked since the last step.
    working: BTreeSet<Id>,
    report: Report,
}

/// Shows the preview, asks, runs the steps, and verifies the result. Result lines go to the stdout of `ui`.
pub async fn operate(access: &Access, operation: &Operation, consent: &Consent, ui: &Ui) -> Report {
    let mut run = Maintenance::new(ui, consent.dry_run);
    (run.step_timeout, run.failure) = ((consent.wait, "--wait"), Exit::Failed);
    let mut runner = Runner::new(access, operation, &run, Some(consent), ui).await;
    let result = run.run(runner.run()).await;
    runner.into_report(result)
}

/// As [`operate`], for a step of another command. Its preview and its question have to cover the operation.
pub async fn operate_within(permit: Permit<'_>, access: &Access, operation: &Operation, ui: &Ui) -> Report {
    let mut runner = Runner::new(access, operation, &permit, None, ui).await;
    let result = Box::pin(runner.run()).await;
    runner.into_report(result)
}

/// The lock that all operations take, for other work on the control plane.
pub async fn control_plane_lock(access: &Access) -> impl Lock + use<> {
    Entries::of(&access.look().await)
}

impl<'a> Runner<'a> {
    async fn new(
        access: &'a Access,
        operation: &'a Operation,
        run: &'a Maintenance,
        consent: Option<&'a Consent>,
        ui: &'a Ui,
    ) -> Self {
        Self {
            access,
            operation,
            run,
            consent,
            ui,
            look: access.look().await,
            plan: Plan::default(),
            history: History::default(),
            confirmed: Vec::new(),
            working: BTreeSet::new(),
            report: Report::default(),
        }
    }

    fn dry_run(&self) -> DryRun {
        self.consent.map_or(DryRun::None, |consent| consent.dry_run)
    }

    fn cluster(&self) -> Cluster {
        Cluster::of(&self.look.facts, &self.look.diagnosis)
    }

    async fn run(&mut self) -> Result<()> {
        self.run.listen().await;
        let cluster = self.cluster();
        // This also shows whether the user may change etcd.
        let notes = match self.look.voter(None).filter(|_| cluster.has_list) {
            Some(link) => Store::Etcd(link).list().await?,
            None => Vec::new(),
        };
        let snapshot = match self.operation {
            Operation::Restore { from, .. }
                if cluster.find(from).is_err() && (Path::new(from).is_file() || from.contains('/')) =>
            {
                Some(snapshot::verify(Path::new(from), self.ui)?)
            }
            _ => None,
        };
        let size = snapshot.as_ref().map(|snapshot| snapshot.size);
        let goal = Goal::of(self.operation, &cluster, &notes, snapshot)?;
        let planned: Result<Plan> = plan(&goal, &cluster, &self.history);
        // The other run can be the reason for a refusal.
        if self.dry_run() == DryRun::None && !planned.as_ref().is_ok_and(|plan| plan.steps.is_empty()) {
            check_free(&notes, self.run)?;
        }
        self.plan = planned?;
        if let Some(step) = self
            .plan
            .steps
            .iter()
            .find(|step| matches!(step.action, Action::OnNode(Task::Restore(_))))
        {
            node::Target::of(&self.look, &cluster, &step.member, self.run.step_timeout.0)?
                .check_restore(size)
                .await?;
        }
        let Some(permit) = self.run.begin(self.preview()).await? else {
            for step in self.plan.steps.iter().filter(|step| step.is_change()) {
                self.ui
                    .data(&format!("{}{}", render::result(step), self.dry_run().suffix()));
            }
            return if self.confirmed.is_empty() {
                self.verify().await
            } else {
                Ok(())
            };
        };
        if self.plan.steps.is_empty() && self.consent.is_some() {
            // A run that was killed at its end has left entries.
            Entries::of(&self.look).release(permit).await;
        } else {
            permit.lock(Entries::of(&self.look)).await?;
            if let (Goal::Replace { note, .. }, Some(link)) = (&goal, self.look.voter(None))
                && !notes.contains(note)
            {
                Store::Etcd(link).add(permit, note).await?;
            }
            self.drive(permit, &goal).await?;
        }
        if let (Goal::Replace { note, .. }, Some(link)) = (&goal, self.look.voter(None)) {
            Store::Etcd(link).delete(permit, note).await;
        }
        self.verify().await
    }

    async fn drive(&mut self, permit: Permit<'_>, goal: &Goal) -> Result<()> {
        let (began, mut wait) = (Instant::now(), permit.waiting());
        let mut announced: Option<Step> = None;
        loop {
            self.history.elapsed = began.elapsed();
            let step: Step = match self.next_step(goal).await {
                Ok(Some(step)) => step,
                Ok(None) => return Ok(()),
                Err(error) => {
                    wait.retry("etcd", error).await?;
                    continue;
                }
            };
            if let Action::Wait { until, hints } = &step.action {
                if announced.replace(step.clone()).as_ref() != Some(&step) {
                    hints.iter().for_each(|hint| self.ui.hint(hint));
                }
                wait.pause(&format!("until {} {until}", step.member), "")
                    .await
                    .inspect_err(|_| self.show_findings())?;
            } else if let Some(question) = self.preview() {
                // The answer can take long, so another look follows.
                wait = permit.waiting();
                self.run.begin([question]).await?;
            } else if let Err(error) = self.try_step(permit, &step).await? {
                wait.retry("etcd", error).await?;
            } else {
                wait = permit.waiting();
            }
        }
    }

    async fn next_step(&mut self, goal: &Goal) -> Result<Option<Step>> {
        self.look = self.access.look().await;
        self.note_working();
        self.plan = plan(goal, &self.cluster(), &self.history)?;
        match self.plan.steps.iter().find(|step| step.exceeds(&self.confirmed)) {
            Some(step) => Err(Error::refused(format!(
                "the risk of a step has grown since the preview: {}",
                render::planned(step)
            ))
            .caused_by(render::verdict(&self.look.diagnosis))
            .hint("before you continue, see the new risk with --dry-run=client")),
            None => Ok(self.plan.steps.first().cloned()),
        }
    }

    /// Returns whether one is missing now.
    fn note_working(&mut self) -> bool {
        let now: BTreeSet<Id> = self
            .cluster()
            .voters()
            .filter(|peer| peer.works())
            .map(|peer| peer.id())
            .collect();
        self.working.extend(&now);
        self.working != now
    }

    /// The inner error can pass; the outer one ends the run.
    async fn try_step(&mut self, permit: Permit<'_>, step: &Step) -> Result<Result<()>> {
        if self.history.steps.iter().filter(|done| *done == step).count() > 1 {
            return Err(Error::failed(format!(
                "this step has no lasting effect: {}",
                render::planned(step)
            )));
        }
        match permit.lock(Entries::of(&self.look)).await {
            Err(error) if error.exit() != Exit::Refused => return Ok(Err(error)),
            held => held?,
        }
        let live = self.ui.live();
        live.set(&escape(&render::planned(step)));
        let result = steps::run(permit, step, &self.look, &self.cluster(), self.ui).await;
        drop(live);
        if result.is_err() && steps::is_repeated(step) {
            return Ok(result);
        }
        result?;
        if let Some(row) = self
            .look
            .diagnosis
            .rows
            .iter()
            .find(|row| step.action == Action::Remove(row.member.id))
        {
            self.access.forget(&row.address);
        }
        if step.action != Action::TestWrite {
            self.working.clear();
        }
        self.ui.data(&render::result(step));
        self.history.steps.push(self.plan.steps.remove(0));
        Ok(Ok(()))
    }

    /// Shows the plan if it has a change that the user has not seen, and returns the question for it.
    fn preview(&mut self) -> Option<Question> {
        let is_new = |step: &&Step| step.is_change() && !self.confirmed.iter().any(|known| known.is_like(step));
        let worst: &Step = self
            .plan
            .steps
            .iter()
            .filter(is_new)
            .min_by_key(|step| step.risk.is_none())?;
        let name: Option<&String> = worst.risk.as_ref().map(|_| match self.operation {
            Operation::Restore { from, .. } => from,
            _ => &worst.member,
        });
        self.confirmed.extend(self.plan.steps.iter().cloned());
        self.report.warnings.extend(self.plan.warnings.iter().cloned());
        let consent: &Consent = self.consent?;
        render::preview(self.ui, &self.look.diagnosis, &self.plan);
        Some(question(consent, self.operation.name(), name))
    }

    /// A member that has just worked gets the time of a step for its answer.
    async fn compare_data(&mut self) {
        let mut wait = self.run.waiting();
        self.note_working();
        loop {
            (self.look.facts, self.look.diagnosis) = self.access.diagnose().await;
            if !self.note_working()
                || wait
                    .pause("for all members to answer", &self.look.diagnosis.summary())
                    .await
                    .is_err()
            {
                return;
            }
        }
    }

    async fn verify(&mut self) -> Result<()> {
        if self.operation.compares_data() {
            self.compare_data().await;
        }
        let diagnosis = &self.look.diagnosis;
        let has_failed = self.operation.leaves_problems(diagnosis, &self.cluster());
        self.plan
            .notes
            .extend(self.operation.unchecked(&self.look.facts, diagnosis));
        if !self.run.has_begun() && !has_failed {
            self.ui.status("nothing to do");
        }
        self.ui.data(&render::verdict(diagnosis));
        if self.operation.is_recovery() || has_failed {
            self.show_findings();
        }
        self.plan.notes.iter().for_each(|note| self.ui.note(&escape(note)));
        match has_failed {
            true => Err(
                Error::new(Exit::Incomplete, "etcd has problems that this command does not repair")
                    .hint("follow the hints above"),
            ),
            false => Ok(()),
        }
    }

    fn show_findings(&self) {
        let findings = self
            .look
            .diagnosis
            .findings
            .iter()
            .filter(|finding| finding.level > Level::Info);
        findings.for_each(|finding| self.ui.paragraph(&self.ui.styles().finding(finding, 8)));
    }

    fn into_report(self, result: Result<()>) -> Report {
        let (dry_run, mut report) = (self.dry_run(), self.report);
        (report.operation, report.dry_run, report.notes) = (self.operation.name(), dry_run.name(), self.plan.notes);
        report.add_steps(&self.history.steps, true);
        report.add_steps(&self.plan.steps, false);
        report.set_status(&self.look.diagnosis);
        report.error = result.err();
        report
    }
}

/// `--yes` does not give a name.
fn question(consent: &Consent, what: &str, name: Option<&String>) -> Question {
    let text: String = name.map_or_else(
        || "Continue?".to_owned(),
        |name| format!("Type {} to continue", escape(name)),
    );
    let mut question = Question::new(what, text, consent.yes || consent.confirm.is_some());
    question.flag = Some(name.map_or_else(|| "--yes".to_owned(), |name| format!("--confirm={name}")));
    if let Some(name) = name {
        (question.name, question.answer) = (Some(name.clone()), consent.confirm.as_ref().map(|given| given == name));
    }
    question
}

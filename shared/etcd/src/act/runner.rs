//! The loop of an operation.

use std::{
    collections::BTreeSet,
    time::{Duration, Instant},
};

use futures::future::join_all;
use upkeep::{
    Error, Exit, Result,
    args::DryRun,
    endpoint::Clients,
    maintenance::{Lock, Maintenance, Permit, Question},
    ui::{Ui, escape},
};
use upkeep_node::health::{Depth, Fault, keep_record};

use super::{
    lock::{Entries, Store, check_free},
    steps,
};
use crate::{
    Id,
    access::{Access, Examination, Link, Observation},
    facts::{Databases, Spares},
    options::Consent,
    plan::{Action, Cluster, Goal, History, Issued, Operation, Plan, Source, Step, Task, await_unread, plan},
    report as render,
    report::Report,
};

const LONG_WAIT: Duration = Duration::from_secs(60);
/// The first step can use the diagnoses of the preview if the question and the lock have taken less.
const FRESH: Duration = Duration::from_secs(10);

pub(super) struct Runner<'a> {
    pub access: &'a Access,
    pub operation: &'a Operation,
    pub run: &'a Maintenance,
    /// Nothing if the caller has shown a preview and asked.
    pub consent: Option<&'a Consent>,
    pub ui: &'a Ui,
    pub observation: Observation,
    pub plan: Plan,
    pub history: History,
    pub confirmed: Vec<Step>,
    /// The members that have worked since the last step.
    pub working: BTreeSet<Id>,
    pub report: Report,
    pub clients: Clients,
    pub databases: Databases,
    pub spares: Spares,
    /// What steps have left to the user.
    pub left: Vec<String>,
    /// The nodes and the broken links that the first lines have shown.
    pub shown: Vec<(String, Fault)>,
    /// The nodes of `--powered-off`.
    pub powered_off: Vec<String>,
}

/// Shows the preview, asks, runs the steps, and verifies the result. Result lines go to the stdout of `ui`.
pub async fn operate(access: &Access, operation: &Operation, consent: &Consent, ui: &Ui) -> Report {
    let mut run = Maintenance::new(ui, consent.dry_run);
    (run.step_timeout, run.failure) = ((consent.step_timeout, "--step-timeout"), Exit::Failed);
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
    Entries::of(&access.observe().await)
}

impl<'a> Runner<'a> {
    async fn new(
        access: &'a Access,
        operation: &'a Operation,
        run: &'a Maintenance,
        consent: Option<&'a Consent>,
        ui: &'a Ui,
    ) -> Self {
        access.prepare_operation(operation);
        Self {
            access,
            operation,
            run,
            consent,
            ui,
            observation: access.look_with(examination(operation, Duration::ZERO)).await,
            plan: Plan::default(),
            history: History::default(),
            confirmed: Vec::new(),
            working: BTreeSet::new(),
            report: Report::default(),
            clients: Clients::default(),
            databases: Databases::new(),
            spares: Spares::new(),
            left: Vec::new(),
            shown: Vec::new(),
            powered_off: Vec::new(),
        }
    }

    fn dry_run(&self) -> DryRun {
        self.consent.map_or(DryRun::None, |consent| consent.dry_run)
    }

    pub fn cluster(&self) -> Cluster {
        Cluster {
            clients: self.clients.clone(),
            databases: self.databases.clone(),
            spares: self.spares.clone(),
            sends_snapshots: matches!(self.observation.source(), Some((_, Link::Client(..)))),
            ..Cluster::of(&self.observation.facts, &self.observation.diagnosis)
        }
    }

    async fn run(&mut self) -> Result<()> {
        let looked = Instant::now();
        self.run.listen().await;
        if matches!(self.operation, Operation::Remove(_) | Operation::Replace(..))
            && self.consent.is_some()
            && self.observation.facts.is_stacked()
        {
            self.clients = Clients::read(
                self.access.connection(),
                &Vec::from_iter(self.observation.hosts.values().cloned()),
            )
            .await;
        }
        self.read_databases().await;
        let cluster = self.cluster();
        self.powered_off = self.operation.powered_off(&cluster);
        // This also shows whether the user may change etcd.
        let notes = match self.observation.voter(None).filter(|_| cluster.has_list) {
            Some(link) => Store::Etcd(link).list().await?,
            None => Vec::new(),
        };
        let source: Source = self.source(&cluster).await?;
        let size = match &source {
            Source::Snapshot(snapshot) => Some(snapshot.size),
            Source::Survivor | Source::Database(_) => None,
        };
        let mut goal = Goal::of(self.operation, &cluster, &notes, source)?;
        let planned: Result<Plan> = plan(&goal, &cluster, &self.history);
        // The other run can be the reason for a refusal.
        if self.dry_run() == DryRun::None && !planned.as_ref().is_ok_and(|plan| plan.steps.is_empty()) {
            check_free(&notes, self.run)?;
        }
        self.plan = planned?;
        self.show_faults();
        self.choose_tool(&mut goal, &cluster, size).await?;
        let Some(permit) = self.run.begin(self.preview()).await? else {
            for line in self.plan.steps.iter().flat_map(render::results) {
                self.ui.data(&format!("{line}{}", self.dry_run().suffix()));
            }
            return if self.confirmed.is_empty() {
                self.verify().await
            } else {
                Ok(())
            };
        };
        if self.plan.steps.is_empty() && self.consent.is_some() {
            // A run that was killed at its end has left entries.
            Entries::of(&self.observation).release(permit).await;
        } else {
            permit.lock(Entries::of(&self.observation)).await?;
            if let (Goal::Replace { note, .. }, Some(link)) = (&goal, self.observation.voter(None))
                && !notes.contains(note)
            {
                Store::Etcd(link).add(permit, note).await?;
            }
            self.drive(permit, &goal, looked).await?;
        }
        if let (Goal::Replace { note, .. }, Some(link)) = (&goal, self.observation.voter(None)) {
            Store::Etcd(link).delete(permit, note).await;
        }
        self.verify()
            .await
            .map_err(|error| self.operation.after_last_step(error))?;
        if matches!(self.operation, Operation::Recover { .. }) && !self.history.steps.is_empty() {
            join_all(self.observation.hosts.values().map(|host| Box::pin(keep_record(host)))).await;
        }
        Ok(())
    }

    async fn drive(&mut self, permit: Permit<'_>, goal: &Goal, looked: Instant) -> Result<()> {
        let mut is_diagnosed: bool = matches!(self.operation, Operation::Recover { .. }) && looked.elapsed() < FRESH;
        let (mut began, mut wait) = (Instant::now(), permit.waiting());
        let mut announced: Option<Step> = None;
        loop {
            self.history.elapsed = began.elapsed();
            let step: Step = match self.next_step(goal, std::mem::take(&mut is_diagnosed)).await {
                Ok(Some(step)) => step,
                Ok(None) => return Ok(()),
                Err(error) if error.exit() == Exit::Incomplete && self.cluster().needs_user() => return Err(error),
                Err(error) => {
                    wait.retry("etcd", error).await?;
                    continue;
                }
            };
            if let Action::Wait { hints, .. } = &step.action {
                wait.is_for_user |= !hints.is_empty();
                if announced.replace(step.clone()).as_ref() != Some(&step) {
                    hints.iter().for_each(|hint| self.ui.hint(hint));
                }
                self.await_step(&mut wait, goal, &step).await.map_err(|error| {
                    self.show_findings();
                    self.with_broken_links(error)
                })?;
            } else if let Some(question) = self.preview() {
                // The answer can take long, so another observation follows.
                wait = permit.waiting();
                self.run.begin([question]).await?;
            } else if let Err(error) = self.try_step(permit, &step).await? {
                wait.retry("etcd", error).await?;
            } else {
                wait = permit.waiting();
                if !matches!(step.action, Action::TestWrite | Action::OnNode(Task::Finish)) {
                    began = Instant::now();
                }
                // The next observation explains a wait that has ended in vain.
                let _ = self.await_effect(&mut wait, goal).await;
            }
        }
    }

    /// It always reads etcd and the files of the nodes again.
    async fn next_step(&mut self, goal: &Goal, is_diagnosed: bool) -> Result<Option<Step>> {
        let examination: Examination<'_> = match self.history.steps.last() {
            None if is_diagnosed => Examination::Kept(&self.observation.facts),
            // It has changed no node, and was the last step.
            Some(step) if step.action == Action::TestWrite && self.plan.steps.is_empty() => {
                Examination::Kept(&self.observation.facts)
            }
            _ => examination(self.operation, self.history.elapsed),
        };
        self.observation = self.access.look_with(examination).await;
        self.note_working();
        let planned: Result<Plan> = plan(goal, &self.cluster(), &self.history);
        // The steps of a node that is unread now are missing, not done.
        if matches!(self.operation, Operation::Recover { .. })
            && !planned.as_ref().is_ok_and(|plan| !plan.steps.is_empty())
            && let Some(wait) = await_unread(&self.observation.facts.machines, &self.confirmed, self.history.elapsed)?
        {
            return Ok(Some(wait));
        }
        self.plan = planned?;
        match self.plan.steps.iter().find(|step| step.exceeds(&self.confirmed)) {
            Some(step) => Err(Error::refused(format!(
                "the risk of a step has grown since the preview: {}",
                render::planned(step)
            ))
            .caused_by(render::verdict(&self.observation.diagnosis))
            .hint("before you continue, see the new risk with --dry-run=client")),
            None => Ok(self.plan.steps.first().cloned()),
        }
    }

    /// The inner error can pass; the outer one ends the run.
    async fn try_step(&mut self, permit: Permit<'_>, step: &Step) -> Result<Result<()>> {
        if self
            .history
            .steps
            .iter()
            .filter(|done| done.member == step.member && done.action == step.action)
            .count()
            > 1
        {
            return Err(Error::failed(format!(
                "this step has no lasting effect: {}",
                render::planned(step)
            )));
        }
        match permit.lock(Entries::of(&self.observation)).await {
            Err(error) if error.exit() != Exit::Refused => return Ok(Err(error)),
            held => held?,
        }
        let live = self.ui.live();
        live.set(&escape(&render::planned(step)));
        if step.action == Action::OnNode(Task::RestartWatchers) {
            let left = self.restart_kubelets(permit, &step.member).await?;
            self.left.extend(left);
        }
        let mut made: Step = step.clone();
        let result = match &mut made.action {
            Action::OnNode(Task::Issue(all)) => self.issue(permit, &step.member, all).await,
            _ => steps::run(permit, step, &self.observation, &self.cluster(), self.ui).await,
        };
        drop(live);
        if result.is_err() && steps::is_repeated(step) {
            return Ok(result);
        }
        result?;
        if let Some(row) = self
            .observation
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
        render::results(&made).iter().for_each(|line| self.ui.data(line));
        self.history.steps.push(self.plan.steps.remove(0));
        Ok(Ok(()))
    }

    /// Leaves in `all` the certificates that the node has issued.
    async fn issue(&mut self, permit: Permit<'_>, node: &str, all: &mut Vec<Issued>) -> Result<()> {
        permit.step().await?;
        let failures = self.target(&self.cluster(), node)?.issue(permit, all).await?;
        for (name, why) in failures {
            all.retain(|one| one.leaf.name != name);
            self.left.push(format!("cannot issue {name} on node {node}: {why}"));
        }
        Ok(())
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
        render::preview(self.ui, &self.observation.diagnosis, &self.plan);
        Some(question(consent, self.operation.name(), name))
    }

    fn into_report(self, result: Result<()>) -> Report {
        let (dry_run, mut report) = (self.dry_run(), self.report);
        (report.operation, report.dry_run, report.notes) = (self.operation.name(), dry_run.name(), self.plan.notes);
        report.add_steps(&self.history.steps, true);
        report.add_steps(&self.plan.steps, false);
        report.set_status(&self.observation.diagnosis);
        report.error = result.err();
        report
    }
}

/// `elapsed` is the time since the last step.
fn examination(operation: &Operation, elapsed: Duration) -> Examination<'static> {
    match operation {
        // A restore stops static pods itself, so only a long wait is worth their diagnosis.
        Operation::Restore { .. } if elapsed <= LONG_WAIT => Examination::ProofsOr(Depth::Units),
        Operation::Recover { .. } | Operation::Restore { .. } => Examination::ProofsOr(Depth::Whole),
        _ => Examination::Units,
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

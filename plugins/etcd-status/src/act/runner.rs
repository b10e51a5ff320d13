//! The loop of an operation.

use std::{
    path::Path,
    time::{Duration, Instant},
};

use upkeep::{
    Error, Exit, Result,
    args::DryRun,
    signals::Signals,
    ui::{Ui, escape, human_duration, rerun},
};

use super::{
    lock::{Lock, RENEW, Store},
    node, snapshot, steps,
};
use crate::{
    access::{Access, Look},
    decide::Level,
    options::Consent,
    plan::{Action, Cluster, Goal, History, Operation, Plan, Step, Task, plan},
    render::operation::{self as render, Report},
};

/// Between two looks. etcd has no watch for its members.
const POLL: Duration = Duration::from_millis(500);
/// For so long, a refusal or an error can be the result of the last step: an election, an API server that restarts.
const SETTLING: Duration = Duration::from_secs(60);

struct Runner<'a> {
    access: &'a Access,
    operation: &'a Operation,
    consent: &'a Consent,
    ui: &'a Ui,
    look: Look,
    lock: Lock,
    plan: Plan,
    history: History,
    confirmed: Vec<Step>,
    /// A step that failed can still have changed something.
    has_begun: bool,
    report: Report,
}

/// Shows the preview, asks, runs the steps, and verifies the result. Result lines go to the stdout of `ui`.
pub async fn operate(access: &Access, operation: &Operation, consent: &Consent, ui: &Ui) -> Report {
    let look = access.look().await;
    let mut runner = Runner {
        access,
        operation,
        consent,
        ui,
        look,
        lock: Lock::new(),
        plan: Plan::default(),
        history: History::default(),
        confirmed: Vec::new(),
        has_begun: false,
        report: Report::default(),
    };
    let mut signals = Signals::new();
    let result = tokio::select! {
        result = Box::pin(runner.run()) => result,
        exit = signals.next() => Err(Error::new(exit, "interrupted")),
    };
    if runner.lock.renewed.is_some() || (result.is_ok() && consent.dry_run == DryRun::None) {
        runner.lock.release(&runner.look).await;
    }
    runner.into_report(result)
}

impl Runner<'_> {
    fn cluster(&self) -> Cluster {
        Cluster::of(&self.look.facts, &self.look.diagnosis)
    }

    async fn run(&mut self) -> Result<()> {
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
        self.plan = plan(&goal, &cluster, &self.history)?;
        if let Some(step) = self
            .plan
            .steps
            .iter()
            .find(|step| matches!(step.action, Action::OnNode(Task::Restore(_))))
        {
            node::Target::of(&self.look, &cluster, &step.member, self.consent.wait)?
                .check_restore(size)
                .await?;
        }
        if self.consent.dry_run != DryRun::None {
            if !self.plan.steps.iter().any(Step::is_change) {
                return self.verify().await;
            }
            self.preview();
            for step in self.plan.steps.iter().filter(|step| step.is_change()) {
                self.ui
                    .data(&format!("{}{}", render::result(step), self.consent.dry_run.suffix()));
            }
            return Ok(());
        }
        if !self.plan.steps.is_empty() {
            self.confirm().await?;
            self.lock.hold(&self.look, None).await?;
            if let (Goal::Replace { note, .. }, Some(link)) = (&goal, self.look.voter(None))
                && !notes.contains(note)
            {
                Store::Etcd(link).add(note).await?;
            }
            self.drive(&goal).await?;
        }
        if let (Goal::Replace { note, .. }, Some(link)) = (&goal, self.look.voter(None)) {
            Store::Etcd(link).delete(note).await;
        }
        self.verify().await
    }

    async fn drive(&mut self, goal: &Goal) -> Result<()> {
        let (began, mut last_step) = (Instant::now(), Instant::now());
        let mut failing: Option<Instant> = None;
        let mut announced: Option<Step> = None;
        loop {
            self.look = self.access.look().await;
            self.history.elapsed = began.elapsed();
            let result = match plan(goal, &self.cluster(), &self.history) {
                Err(error) if !self.has_begun => return Err(error),
                Err(error) => Err(error),
                Ok(plan) => {
                    self.plan = plan;
                    let Some(step) = self.plan.steps.first().cloned() else {
                        return Ok(());
                    };
                    if let Action::Wait { until, hints } = &step.action {
                        let what = format!("waiting until {} {until}", escape(&step.member));
                        if announced.replace(step.clone()).as_ref() != Some(&step) {
                            self.ui.paragraph(&what);
                            hints.iter().for_each(|hint| self.ui.hint(hint));
                        }
                        if last_step.elapsed() > self.consent.wait {
                            self.show_findings();
                            return Err(Error::new(
                                Exit::Deadline,
                                format!("gave up {what}, after {} (--wait)", human_duration(self.consent.wait)),
                            ));
                        }
                        Ok(())
                    } else if self.confirm().await? {
                        // The answer can have taken long.
                        continue;
                    } else if let Err(error) = self.try_step(&step).await? {
                        Err(error)
                    } else {
                        (last_step, failing) = (Instant::now(), None);
                        continue;
                    }
                }
            };
            match result {
                Ok(()) => failing = None,
                Err(error) if failing.is_some_and(|since| since.elapsed() > SETTLING.min(self.consent.wait)) => {
                    return Err(error);
                }
                Err(error) if failing.is_none() => {
                    self.ui.paragraph(&format!(
                        "trying again: {}",
                        escape(error.causes().first().unwrap_or(&error.to_string()))
                    ));
                    failing = Some(Instant::now());
                }
                Err(_) => {}
            }
            if self.lock.renewed.is_none_or(|at| at.elapsed() > RENEW) {
                // The next step needs the lock, and reports an error.
                drop(self.lock.hold(&self.look, None).await);
            }
            tokio::time::sleep(POLL).await;
        }
    }

    /// The inner error can pass; the outer one ends the run.
    async fn try_step(&mut self, step: &Step) -> Result<Result<()>> {
        if self.history.steps.iter().filter(|done| *done == step).count() > 1 {
            return Err(Error::failed(format!(
                "this step has no lasting effect: {}",
                render::planned(step)
            )));
        }
        let (busy, cluster) = (steps::busy(step), self.cluster());
        match self.lock.hold(&self.look, busy).await {
            Err(error) if error.exit() == Exit::Refused => return Err(error),
            Err(error) => return Ok(Err(error)),
            Ok(()) => self.has_begun = true,
        }
        let live = self.ui.live();
        live.set(&escape(&render::planned(step)));
        let renew = async {
            loop {
                tokio::time::sleep(RENEW).await;
                drop(self.lock.hold(&self.look, busy).await);
            }
        };
        let result = tokio::select! {
            result = steps::run(step, &self.look, &cluster, self.consent.wait, self.ui) => result,
            never = renew => never,
        };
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
        self.ui.data(&render::result(step));
        self.history.steps.push(self.plan.steps.remove(0));
        Ok(Ok(()))
    }

    fn preview(&mut self) {
        render::preview(self.ui, &self.look.diagnosis, &self.plan);
        self.report.warnings.extend(self.plan.warnings.iter().cloned());
    }

    /// Asks if the plan has a change or a risk that the user has not seen. Returns whether it had.
    async fn confirm(&mut self) -> Result<bool> {
        let is_known = |step: &Step| {
            self.confirmed
                .iter()
                .any(|known| known.is_like(step) && (known.risk.is_some() || step.risk.is_none()))
        };
        let new: Vec<&Step> = self
            .plan
            .steps
            .iter()
            .filter(|step| step.is_change() && !is_known(step))
            .collect();
        if new.is_empty() {
            return Ok(false);
        }
        let name = new
            .iter()
            .find(|step| step.risk.is_some())
            .map(|step| match self.operation {
                Operation::Restore { from, .. } => from.clone(),
                _ => step.member.clone(),
            });
        self.preview();
        let (ui, consent, what) = (self.ui.clone(), self.consent.clone(), self.operation.name());
        // On another thread, so that Ctrl-C works.
        let answer = tokio::task::spawn_blocking(move || ask(&ui, &consent, what, name.as_deref())).await;
        answer.map_err(|error| Error::failed("cannot read the answer").caused_by(error))??;
        self.confirmed.extend(self.plan.steps.iter().cloned());
        Ok(true)
    }

    async fn verify(&mut self) -> Result<()> {
        if self.operation.compares_data() {
            (self.look.facts, self.look.diagnosis) = self.access.diagnose().await;
        }
        let diagnosis = &self.look.diagnosis;
        let has_failed = self.operation.leaves_problems(diagnosis, &self.cluster());
        self.plan
            .notes
            .extend(self.operation.unchecked(&self.look.facts, diagnosis));
        if !self.has_begun && !has_failed {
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
        let mut report = self.report;
        (report.operation, report.dry_run, report.notes) =
            (self.operation.name(), self.consent.dry_run.name(), self.plan.notes);
        report.add_steps(&self.history.steps, true);
        report.add_steps(&self.plan.steps, false);
        report.set_status(&self.look.diagnosis);
        report.error = result.err().map(|error| {
            let error = match error.exit() {
                Exit::Refused if self.has_begun => error.with_exit(Exit::Incomplete),
                _ => error,
            };
            if self.has_begun {
                error.hint("the same command continues from here")
            } else {
                error
            }
        });
        report
    }
}

fn ask(ui: &Ui, consent: &Consent, what: &str, name: Option<&str>) -> Result<()> {
    let flag = name.map_or_else(|| "--yes".to_owned(), |name| format!("--confirm={name}"));
    let is_confirmed = match (name, consent.confirm.as_deref()) {
        (None, given) if consent.yes || given.is_some() => true,
        (Some(name), Some(given)) if name == given => true,
        (Some(name), None) if ui.is_stdin_tty() => {
            ui.confirm_by_name(&format!("Type {} to continue", escape(name)), name)?
        }
        (None, _) if ui.is_stdin_tty() => ui.confirm("Continue?")?,
        _ => {
            return Err(Error::refused(format!("{what} needs a confirmation with {flag}"))
                .hint(format!("run '{}'", rerun([flag.as_str()]))));
        }
    };
    if is_confirmed {
        Ok(())
    } else {
        Err(Error::refused("cancelled"))
    }
}

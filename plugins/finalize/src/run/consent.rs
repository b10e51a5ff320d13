//! What the run does next, within what the user allows on the command line and on the terminal.

use k8s_openapi::jiff::Timestamp;
use upkeep::args::DryRun;

use crate::{
    diagnose::Diagnosis,
    exit::End,
    ladder::{Attempt, Limits, Next, Outcome, Step, first, next, open, plan::Plan},
    options::Options,
    remedy::Force,
};

pub enum Decision {
    End(End),
    Wait,
    Apply(Vec<Step>),
    /// Says what would be done, and ends.
    Show(Vec<Step>),
    /// Has the API server try them, and ends.
    DryRun(Vec<Step>),
    /// Asks the user first.
    Confirm(Vec<Step>),
}

/// What was allowed beforehand.
#[derive(Clone, Copy)]
pub struct Consent<'a> {
    pub options: &'a Options,
    /// Only these changes may be made.
    pub plan: Option<&'a Plan>,
}

impl Consent<'_> {
    /// Whether the command line says how much may be done. Then the run does not ask for more.
    pub fn is_explicit(&self) -> bool {
        self.options.force_up_to.is_some() || self.options.yes
    }

    pub fn force(&self) -> Force {
        self.options.force_up_to.unwrap_or(Force::Wait)
    }

    /// Whether each change of a plan is confirmed, however much force is allowed: any user may have written the plan.
    fn confirms_each(&self) -> bool {
        self.plan.is_some() && !self.options.yes
    }

    pub fn limits(&self, force: Force) -> Limits {
        let planned = self
            .plan
            .map(|plan| plan.steps.iter().map(|step| step.fix.clone()).collect());
        Limits {
            force,
            even_if_alive: self.options.even_if_alive,
            powered_off: self.options.powered_off.clone(),
            leave_behind: self.options.leave_behind.clone(),
            consents: self.options.consents.clone(),
            planned,
        }
    }

    /// What a question may be about.
    fn askable(&self, diagnosis: &Diagnosis) -> Limits {
        let force = if self.is_explicit() {
            self.force()
        } else {
            Force::Finalize
        };
        Limits {
            consents: diagnosis.consents(),
            ..self.limits(force)
        }
    }

    /// Whether each cause of these declined steps has another one. If not, no other change can delete the target.
    pub fn has_alternative(
        &self,
        declined: &[Step],
        diagnosis: &Diagnosis,
        attempts: &[Attempt],
        now: Timestamp,
    ) -> bool {
        let others = open(diagnosis, attempts, &self.askable(diagnosis), now);
        declined
            .iter()
            .all(|step| others.iter().any(|other| other.cause == step.cause))
    }

    /// `can_ask`: there is a terminal.
    pub fn decide(&self, can_ask: bool, diagnosis: &Diagnosis, attempts: &[Attempt], now: Timestamp) -> Decision {
        let is_read_only = self.options.is_read_only();
        let limits = match can_ask && self.is_explicit() && !self.options.yes {
            true => self.askable(diagnosis),
            false => self.limits(self.force()),
        };
        // After a no, the user expects a question before anything else.
        let has_declined = attempts.iter().any(|attempt| attempt.outcome == Outcome::Declined);
        let lacks_flag = |step: &Step| {
            step.consent
                .as_ref()
                .is_some_and(|flag| !self.options.consents.contains(flag))
        };
        match next(diagnosis, attempts, &limits, now) {
            Next::Gone => Decision::End(End::Gone),
            _ if self.options.watch => Decision::Wait,
            Next::NotDeleted if is_read_only && !self.is_explicit() => Decision::End(End::Explained),
            Next::NotDeleted => Decision::End(End::NotDeleted),
            _ if self.options.plan_out.is_some() && !self.tries_on_server() => Decision::End(End::Explained),
            _ if is_read_only => self.dry_run(diagnosis, attempts, now),
            Next::Apply(steps) if self.confirms_each() && can_ask => Decision::Confirm(with_same_risk(steps)),
            Next::Apply(_) if self.confirms_each() => Decision::End(End::Refused),
            Next::Apply(steps) if has_declined || steps.iter().any(lacks_flag) => {
                Decision::Confirm(with_same_risk(steps))
            }
            Next::Apply(steps) => Decision::Apply(steps),
            other => {
                let is_stuck = other == Next::Stuck;
                match self.ask_for_more(diagnosis, attempts, is_stuck, now) {
                    Some(decision) if can_ask => decision,
                    _ if is_stuck => Decision::End(End::Stuck),
                    _ => Decision::Wait,
                }
            }
        }
    }

    /// `--dry-run=server`.
    fn tries_on_server(&self) -> bool {
        self.options.dry_run == DryRun::Server
    }

    /// The first steps, or all of a plan. With explicit force a dry run ends as the run would. Without, it explains.
    fn dry_run(&self, diagnosis: &Diagnosis, attempts: &[Attempt], now: Timestamp) -> Decision {
        let on_server = self.tries_on_server();
        let force = match (on_server || self.plan.is_some()) && !self.is_explicit() {
            true => Force::Finalize,
            false => self.force(),
        };
        let limits = self.limits(force);
        let steps = match self.plan {
            Some(_) if !on_server => open(diagnosis, attempts, &limits, now),
            _ => first(diagnosis, attempts, &limits, now),
        };
        if steps.is_empty() {
            let is_stuck = self.is_explicit() && next(diagnosis, attempts, &limits, now) == Next::Stuck;
            Decision::End(if is_stuck { End::Stuck } else { End::Explained })
        } else if on_server {
            Decision::DryRun(steps)
        } else {
            Decision::Show(steps)
        }
    }

    /// Asks about the gentlest steps that need more force than was allowed beforehand, or waits until it is time for them.
    fn ask_for_more(
        &self,
        diagnosis: &Diagnosis,
        attempts: &[Attempt],
        is_stuck: bool,
        now: Timestamp,
    ) -> Option<Decision> {
        if self.is_explicit() {
            return None;
        }
        let steps = match next(diagnosis, attempts, &self.askable(diagnosis), now) {
            Next::Apply(steps) => steps,
            Next::Wait => return Some(Decision::Wait),
            _ => return None,
        };
        let force = steps.first()?.force;
        if !is_stuck && attempts.last().is_none_or(|last| force > last.step.force) {
            return None;
        }
        Some(Decision::Confirm(with_same_risk(steps)))
    }
}

/// One answer is for one kind of loss.
fn with_same_risk(mut steps: Vec<Step>) -> Vec<Step> {
    let loss = |step: &Step| (step.warning().to_owned(), step.consent.clone());
    let first = steps.first().map(loss);
    steps.retain(|step| Some(loss(step)) == first);
    steps
}

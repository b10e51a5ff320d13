//! One run from the first diagnosis to its end: the decisions are those of the plugin, the API server is that of the test.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::jiff::{SignedDuration, Timestamp};
use proptest::{prelude::*, test_runner::TestCaseResult};
use upkeep::{Exit, about::Minor, ui::Styles};

use super::{
    Seen,
    admission::{Request, Review, Who},
    effects::{Failed, PAUSE, request},
    flags::{name_of, name_of_exit},
    known::KNOWLEDGE,
    rules::{everything, exits, offers},
    world::{Fault, World},
};
use crate::{
    diagnose::{Diagnosis, Lookup, State, diagnose},
    facts::{ApiFailure, Facts, Key, Query},
    ladder::{
        Attempt, History, Outcome, Step,
        plan::{Plan, plan},
    },
    options::Options,
    remedy::Fix,
    render::{self, document::Document},
    run::consent::{Consent, Decision},
};

/// How often the rules may ask before they count as endless.
const ROUNDS: usize = 24;
/// How many diagnoses a run may make, and how often it waits before its time limit ends it.
const LOOKS: usize = 120;
const WAITS: usize = 6;
/// How often one change may be sent: it may fail three times, and be made twice.
const TRIES: usize = 5;

pub struct Simulation<'s> {
    world: World,
    seen: &'s Seen,
    history: History,
    clock: i64,
    faults: usize,
    yes: usize,
    /// Objects of which a change was denied in a dry run.
    denied: BTreeSet<Key>,
    /// The index of the reviewer, the operation and the object of each denial that the run knows.
    denials: BTreeSet<(usize, String, Key)>,
    tries: BTreeMap<Fix, usize>,
    writes: usize,
}

impl<'s> Simulation<'s> {
    pub fn new(world: World, seen: &'s Seen) -> Self {
        Self {
            seen,
            yes: world.flags.terminal.unwrap_or_default(),
            world,
            history: History::default(),
            clock: 0,
            faults: 0,
            denied: BTreeSet::new(),
            denials: BTreeSet::new(),
            tries: BTreeMap::new(),
            writes: 0,
        }
    }

    fn saw(&self, what: &'static str) {
        *self.seen.borrow_mut().entry(what).or_default() += 1;
    }

    fn now(&self) -> Timestamp {
        Timestamp::UNIX_EPOCH + SignedDuration::from_secs(1_800_000_000 + self.clock)
    }

    fn look(&mut self, options: &Options) -> Result<(Facts, Diagnosis), TestCaseError> {
        let now = self.now();
        let mut facts = Facts {
            now,
            refused: self.history.refused().clone(),
            bypassed: self.history.bypassed(),
            powered_off: options.powered_off.clone(),
            leave_behind: options.leave_behind.clone(),
            release: self.world.match_conditions.then(|| Minor::of(1, 30)),
            ..Facts::of(&self.world.discovery(), self.world.target(), SignedDuration::ZERO)
        };
        for _ in 0..ROUNDS {
            let lookup = Lookup::new(&facts, &KNOWLEDGE);
            let diagnosis = diagnose(&lookup);
            let queries = lookup.into_queries();
            if queries.is_empty() {
                return Ok((facts, diagnosis));
            }
            for query in queries {
                let answer = self.world.answer(&query, now);
                if answer.as_ref().is_err_and(ApiFailure::is_denial) {
                    self.note_denial(&query);
                }
                facts.answers.insert(query, answer);
            }
        }
        Err(TestCaseError::fail("the diagnosis asks for ever"))
    }

    /// Of a dry run.
    fn note_denial(&mut self, query: &Query) {
        let (operation, key) = match query {
            Query::DryDelete(key) => ("DELETE", key),
            Query::DryTouch(key) | Query::DryStrip { key, .. } => ("UPDATE", key),
            _ => return,
        };
        let request = Request {
            who: Who::Us,
            operation,
            key,
            subresource: "",
            dry_run: true,
        };
        if let Review::Refused(_, Some(reviewer)) = self.world.review(&request) {
            self.denials.insert((reviewer, operation.to_owned(), key.clone()));
        }
    }

    pub fn run_to_the_end(mut self) -> TestCaseResult {
        let options = self.world.options();
        let (mut planned, mut waits) = (None::<Plan>, 0);
        for look in 0..LOOKS {
            let (facts, diagnosis) = self.look(&options)?;
            let (target, now) = (self.world.target(), self.now());
            let text = render::diagnosis::text(
                &diagnosis,
                &target,
                self.writes > 0,
                upkeep::output::Format::Table,
                &Styles::default(),
            );
            prop_assert!(text.len() < 100_000, "{} bytes", text.len());
            if matches!(diagnosis.state, State::Unreadable(_)) {
                return Ok(());
            }
            offers(&self.world, &facts, &diagnosis, self.history.attempts(), now)?;
            if look == 0 && diagnosis.is_refused() {
                return Ok(());
            }
            if look == 0 && self.world.flags.planned {
                planned = Some(plan(&diagnosis, &target, "u", &everything(), now));
            }
            let consent = Consent {
                options: &options,
                plan: planned.as_ref(),
            };
            let can_ask = self.world.flags.terminal.is_some();
            let denies = diagnosis.roots().any(|cause| cause.denies_change());
            if denies {
                self.saw("denied in a diagnosis");
            }
            let decision = consent.decide(can_ask, &diagnosis, self.history.attempts(), now);
            let goes_on = matches!(decision, Decision::Wait | Decision::End(_));
            prop_assert!(
                !denies || goes_on,
                "more is done although a change is denied: {:?}",
                diagnosis.causes
            );
            match decision {
                Decision::End(end) => return self.ends(&consent, &diagnosis, end.exit()),
                Decision::Show(chosen) | Decision::DryRun(chosen) => {
                    prop_assert!(options.is_read_only() && self.writes == 0 && !chosen.is_empty());
                    return Ok(());
                }
                Decision::Wait if waits >= WAITS => return self.ends(&consent, &diagnosis, Exit::Deadline),
                Decision::Wait => {
                    waits += 1;
                    self.wait()?;
                }
                Decision::Apply(chosen) => self.apply(&consent, chosen)?,
                Decision::Confirm(chosen) if self.yes > 0 => {
                    self.yes -= 1;
                    self.apply(&consent, chosen)?;
                }
                Decision::Confirm(chosen) => self.history.declined(chosen, self.now()),
            }
        }
        Err(TestCaseError::fail("it does not end"))
    }

    fn wait(&mut self) -> TestCaseResult {
        self.history.waited();
        self.clock += PAUSE;
        let is_bypassed: Vec<usize> = (0..self.world.reviewers.len())
            .filter(|i| self.world.reviewers[*i].is_bypassed)
            .collect();
        for key in self.world.pass_time() {
            let denials = |reviewer: &usize| self.denials.contains(&(*reviewer, "DELETE".to_owned(), key.clone()));
            prop_assert!(
                !is_bypassed.iter().any(denials),
                "{key} is deleted although the run knows of a denial"
            );
        }
        Ok(())
    }

    /// Tries all steps in a dry run, and makes them if none is denied.
    fn apply(&mut self, consent: &Consent<'_>, chosen: Vec<Step>) -> TestCaseResult {
        prop_assert!(!consent.options.is_read_only());
        let keys: BTreeSet<Key> = chosen.iter().map(|step| step.fix.key()).collect();
        prop_assert_eq!(keys.len(), chosen.len(), "one change at a time to each object");
        let mut tried = Vec::new();
        for chosen in chosen {
            let planned = consent
                .plan
                .is_none_or(|plan| plan.steps.iter().any(|step| step.fix == chosen.fix));
            prop_assert!(planned, "{:?} is not in the plan", chosen.fix);
            let tries = self.tries.entry(chosen.fix.clone()).or_default();
            *tries += 1;
            prop_assert!(*tries <= TRIES, "{:?} is tried again and again", chosen.fix);
            let fault = self.world.faults.get(self.faults).copied().unwrap_or(Fault::None);
            self.faults += 1;
            let dry = self.send(&chosen.fix, fault, true)?;
            tried.push((chosen, fault, dry));
        }
        let refusals = tried.iter().filter_map(|(_, _, dry)| dry.as_ref().err()?.as_ref());
        let denied = refusals.clone().any(ApiFailure::is_denial);
        let lets_make = History::may_proceed(refusals);
        prop_assert!(!denied || !lets_make, "changes are made although one of them is denied");
        for (chosen, fault, dry) in tried {
            let made = match dry {
                Ok(()) if !lets_make => continue,
                Ok(()) => self.send(&chosen.fix, fault, false)?,
                Err(failure) => Err(failure),
            };
            let at = self.now();
            let attempt = |outcome| Attempt::new(chosen, outcome, at);
            match made {
                Ok(()) => self.history.done(attempt(Outcome::Done)),
                Err(failure) => self.history.failed(attempt(Outcome::Failed("refused".into())), failure),
            }
        }
        Ok(())
    }

    /// One request, or its dry run. Checks that no object is written after a denial, and that no reviewer is bypassed that has denied it.
    fn send(
        &mut self,
        fix: &Fix,
        fault: Fault,
        dry_run: bool,
    ) -> Result<Result<(), Option<ApiFailure>>, TestCaseError> {
        let key = fix.key();
        prop_assert!(
            !self.denied.contains(&key),
            "{fix:?} after a denial of a change of that object"
        );
        let (operation, subresource) = request(fix);
        let direct = Request {
            who: Who::Us,
            operation,
            key: &key,
            subresource,
            dry_run: false,
        };
        let reviewers = self.world.reviewers.iter().enumerate();
        let asked_now = reviewers.filter(|(_, reviewer)| reviewer.reviews(&self.world, &direct));
        let asked_now: Vec<usize> = asked_now.map(|(index, _)| index).collect();
        match self.world.change(fix, fault, dry_run) {
            Ok(()) => {
                prop_assert!(!fault.denies(dry_run), "{fix:?} is made another way after a denial");
                if !dry_run {
                    self.writes += 1;
                    self.saw(name_of(fix));
                }
                let denials =
                    |reviewer: &&usize| self.denials.contains(&(**reviewer, operation.to_owned(), key.clone()));
                let past = asked_now.iter().find(denials);
                prop_assert!(dry_run || past.is_none(), "{fix:?} is made past a denial: {past:?}");
                Ok(Ok(()))
            }
            Err(Failed { failure, by }) => {
                if failure.as_ref().is_some_and(ApiFailure::is_denial) {
                    self.denied.insert(key.clone());
                    self.saw(if dry_run {
                        "denied in a dry run"
                    } else {
                        "denied after the dry run"
                    });
                }
                if let Some(reviewer) = by {
                    self.denials.insert((reviewer, operation.to_owned(), key));
                }
                Ok(Err(failure))
            }
        }
    }

    /// Checks the exit code.
    fn ends(&self, consent: &Consent<'_>, diagnosis: &Diagnosis, exit: Exit) -> TestCaseResult {
        let target = self.world.target();
        let document = Document::of(diagnosis, &target, self.history.attempts(), exit);
        prop_assert!(serde_json::to_string(&document).is_ok());
        let dry = consent.options.is_read_only();
        prop_assert!(!dry || self.writes == 0, "a dry run writes");
        self.saw(name_of_exit(exit));
        let expected = exits(consent, diagnosis, self.history.attempts(), self.now());
        prop_assert!(
            expected.contains(&exit),
            "{exit:?} where {expected:?} is right: {diagnosis:?}"
        );
        Ok(())
    }
}

//! What a run has tried, and what the API server has said to it.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::jiff::Timestamp;

use super::Step;
use crate::{
    facts::{ApiFailure, Key, Refusal},
    remedy::Fix,
};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Attempt {
    pub step: Step,
    pub outcome: Outcome,
    pub at: Timestamp,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Outcome {
    Done,
    Failed(String),
    /// The user has said no.
    Declined,
}

impl Attempt {
    pub fn new(step: Step, outcome: Outcome, at: Timestamp) -> Self {
        Self { step, outcome, at }
    }

    pub fn is_done(&self) -> bool {
        self.outcome == Outcome::Done
    }

    /// Whether the change was made within the last seconds.
    pub fn is_recent(&self, now: Timestamp, seconds: i64) -> bool {
        self.is_done() && now.duration_since(self.at).as_secs() < seconds
    }
}

/// The attempts of a run by their change, because there can be thousands.
pub(super) struct Tried<'a> {
    by_fix: BTreeMap<&'a Fix, Vec<&'a Attempt>>,
    /// The attempts to scale up each workload.
    scaled: BTreeMap<&'a Key, Vec<&'a Attempt>>,
    pub has_changed: bool,
}

impl<'a> Tried<'a> {
    pub fn new(attempts: &'a [Attempt]) -> Self {
        let mut tried = Self {
            by_fix: BTreeMap::new(),
            scaled: BTreeMap::new(),
            has_changed: attempts.iter().any(Attempt::is_done),
        };
        for attempt in attempts {
            tried.by_fix.entry(&attempt.step.fix).or_default().push(attempt);
            if let Fix::ScaleUp { key, .. } = &attempt.step.fix {
                tried.scaled.entry(key).or_default().push(attempt);
            }
        }
        tried
    }

    pub fn of(&self, fix: &Fix) -> &[&'a Attempt] {
        self.by_fix.get(fix).map_or(&[], Vec::as_slice)
    }

    pub fn to_scale_up(&self, workload: &Key) -> &[&'a Attempt] {
        self.scaled.get(workload).map_or(&[], Vec::as_slice)
    }
}

#[derive(Debug, Clone, Default)]
pub struct History {
    attempts: Vec<Attempt>,
    refused: BTreeMap<Key, ApiFailure>,
}

impl History {
    /// Whether changes are made that were tried together. `failures`: of some of the dry runs. If one is denied, none is made.
    pub fn may_proceed<'f>(failures: impl IntoIterator<Item = &'f ApiFailure>) -> bool {
        !failures.into_iter().any(ApiFailure::is_denial)
    }

    pub fn done(&mut self, attempt: Attempt) {
        let key = attempt.step.fix.key();
        if !self.is_denied(&key) {
            self.refused.remove(&key);
        }
        self.attempts.push(attempt);
    }

    /// `failure`: if the API server has answered.
    pub fn failed(&mut self, attempt: Attempt, failure: Option<ApiFailure>) {
        let key = attempt.step.fix.key();
        if let Some(failure) = failure.filter(|_| !self.is_denied(&key)) {
            self.refused.insert(key, failure);
        }
        self.attempts.push(attempt);
    }

    pub fn declined(&mut self, steps: Vec<Step>, at: Timestamp) {
        let attempts = steps.into_iter().map(|step| Attempt::new(step, Outcome::Declined, at));
        self.attempts.extend(attempts);
    }

    /// Time has passed, and a refused change may be possible now. A denial is final: its owner may change it, and then a later run
    /// finds that. A failed webhook stays a cause until one is bypassed.
    pub fn waited(&mut self) {
        let has_bypassed = !self.bypassed().is_empty();
        self.refused.retain(|_, failure| {
            failure.is_denial() || !has_bypassed && matches!(failure.refusal(), Refusal::WebhookFailed { .. })
        });
    }

    /// In order.
    pub fn attempts(&self) -> &[Attempt] {
        &self.attempts
    }

    /// Objects that could not be changed, and what the API server said.
    pub fn refused(&self) -> &BTreeMap<Key, ApiFailure> {
        &self.refused
    }

    /// Webhooks that were bypassed: the configuration, and the name of the webhook.
    pub fn bypassed(&self) -> BTreeSet<(Key, String)> {
        let done = self.attempts.iter().filter(|attempt| attempt.is_done());
        let bypassed = done.filter_map(|attempt| match &attempt.step.fix {
            Fix::BypassWebhook { key, webhook, .. } => Some((key.clone(), webhook.clone())),
            _ => None,
        });
        bypassed.collect()
    }

    fn is_denied(&self, key: &Key) -> bool {
        self.refused.get(key).is_some_and(ApiFailure::is_denial)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::remedy::Force;

    fn attempt(finalizer: &str, outcome: Outcome) -> Attempt {
        let fix = Fix::RemoveFinalizer {
            key: key(),
            uid: "u".into(),
            finalizer: finalizer.into(),
            via_status: false,
        };
        let step = Step {
            consent: None,
            cause: String::new(),
            force: Force::Strip,
            text: String::new(),
            risk: None,
            leaves: Vec::new(),
            fix,
        };
        Attempt::new(step, outcome, Timestamp::UNIX_EPOCH)
    }

    fn key() -> Key {
        Key::namespaced("", "configmaps", "shop", "a")
    }

    fn failure(message: &str) -> ApiFailure {
        ApiFailure::new(409, message)
    }

    fn failed(why: &str) -> Outcome {
        Outcome::Failed(why.to_owned())
    }

    const DENIED: &str = "admission webhook \"g.example.com\" denied the request: the object has been modified";

    /// Neither time nor another answer about the same object ends it.
    #[test]
    fn a_denial_stays() {
        let mut history = History::default();
        history.failed(attempt("f", failed("denied")), Some(failure(DENIED)));
        history.waited();
        let conflict = failure("the object has been modified");
        history.failed(attempt("g", failed("conflict")), Some(conflict));
        history.done(attempt("g", Outcome::Done));
        history.waited();
        assert_eq!(history.refused().get(&key()), Some(&failure(DENIED)));
        assert_eq!(history.attempts().len(), 3);
    }

    #[test]
    fn what_else_is_refused_may_be_possible_later() {
        let conflict = failure("the object has been modified");
        let mut history = History::default();
        history.failed(attempt("f", failed("conflict")), Some(conflict.clone()));
        assert_eq!(history.refused().get(&key()), Some(&conflict));
        history.waited();
        assert!(history.refused().is_empty());
        history.failed(attempt("f", failed("conflict")), Some(conflict));
        history.done(attempt("f", Outcome::Done));
        assert!(history.refused().is_empty());
    }

    #[test]
    fn one_denial_among_dry_runs_is_one_for_all() {
        let (conflict, denied) = (failure("the object has been modified"), failure(DENIED));
        assert!(History::may_proceed([]) && History::may_proceed([&conflict]));
        assert!(!History::may_proceed([&conflict, &denied]));
    }
}

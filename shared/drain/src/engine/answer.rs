//! What a response means for the pod that the request was about.

use super::{
    State,
    event::{Millis, Note, Reply, RequestId},
    human,
    pods::{Admission, Blocked, Key, Progress},
    reply::Answer,
};
use crate::{
    facts::Uid,
    rules::options::{OnBlocked, Verb},
};

/// A 403 within this time after a failure of the control plane does not mean missing permissions, in milliseconds.
const FAILURE_MEMORY: i64 = 30_000;

impl State {
    pub(super) fn move_answered(&mut self, call: RequestId, key: &Key, verb: Verb, budget: Option<Uid>, reply: &Reply) {
        self.in_flight = self.in_flight.saturating_sub(1);
        if let Some(tracked) = budget.as_deref().and_then(|b| self.tracked_budgets.get_mut(b)) {
            tracked.take_answer(call, reply, self.now);
        }
        // The watch may be faster than the response.
        if self.pods.get(key).is_none() || self.overrules(key, verb, reply) {
            return;
        }
        if verb != Verb::Delete {
            self.note_admission(key, reply);
        }
        let text = reply.text();
        match reply {
            // What protects the pod now may allow its eviction later.
            Reply::OverBudget { .. } => self.over_budget(key, budget, reply),
            Reply::Overlap(_) if self.gives_up_overlap(key) => self.hold(key, text),
            Reply::Overlap(_) => {
                self.watch_budgets();
                self.mark_blocked(key, None, text.clone());
                self.try_later(key, 1_000, Some(text));
            }
            Reply::Denied(_) => self.try_later(key, 1_000, Some(text)),
            Reply::NamespaceTerminating if self.pods.get(key).is_some_and(|e| e.pod.deletion.is_some()) => {
                self.set(key, Progress::Terminating { since: self.now });
            }
            Reply::NamespaceTerminating => {
                let text = "its namespace is Terminating; waiting for the pod's deletion";
                self.try_later(key, 1_000, Some(text.into()));
            }
            // Nothing happened, so no list has to tell.
            Reply::Contended(_) => self.try_later(key, 500, None),
            Reply::Throttled { .. } => self.throttled(key, reply),
            _ => match reply.answer() {
                Answer::Accepted => self.accepted(key),
                Answer::Gone => {
                    // It was deleted before the request arrived.
                    self.set(key, Progress::Planned);
                    self.depart(key);
                }
                Answer::Conflict | Answer::Retry => self.unknown(key, reply),
                Answer::Refused => self.hold(key, text),
            },
        }
    }

    fn note_admission(&mut self, key: &Key, reply: &Reply) {
        let Some(entry) = self.pods.get_mut(key) else { return };
        entry.denial = matches!(reply, Reply::Denied(_)).then(|| reply.text());
        entry.admission = match reply {
            _ if reply.is_denial() => Admission::Denied,
            // The server asks webhooks and policies before budgets.
            Reply::OverBudget { .. } | Reply::Overlap(_) => Admission::NotDenied,
            // A webhook that cannot be called denies nothing, but its earlier denial stays.
            Reply::Denied(_) if entry.admission == Admission::Unknown => Admission::NotDenied,
            _ => return,
        };
    }

    fn accepted(&mut self, key: &Key) {
        if let Some(entry) = self.pods.get_mut(key) {
            entry.progress = Progress::Terminating { since: self.now };
            entry.accepted = true;
            entry.tries = 0;
            entry.blocked = None;
            entry.told = None;
        }
    }

    /// It is unknown whether the request took effect: a fresh list must tell before anything is sent again.
    fn unknown(&mut self, key: &Key, reply: &Reply) {
        self.back_off(reply);
        let Some(entry) = self.pods.get_mut(key) else { return };
        if entry.pod.deletion.is_some() && !entry.forced {
            entry.progress = Progress::Terminating { since: self.now };
            entry.accepted = true;
            return;
        }
        entry.progress = Progress::Unknown;
        entry.tries = entry.tries.saturating_add(1);
        entry.told = Some(reply.text());
        let often = self.failures == 3 || entry.tries == 3;
        // The list must be requested after this response.
        entry.seen_after = self.last_call;
        self.want_list(&key.node);
        if often {
            self.complain(&reply.text());
        }
    }

    /// Says that the server is failing, but at most every 30 seconds.
    pub(super) fn complain(&mut self, text: &str) {
        if !self.is_lately(self.complained) {
            self.complained = Some(self.now);
            self.warn(format!("the API server is failing; retrying: {text}"));
        }
    }

    fn over_budget(&mut self, key: &Key, budget: Option<Uid>, reply: &Reply) {
        let not_before = self.now.saturating_add(reply.pause());
        let text = match reply.pause() {
            0 => reply.text(),
            pause => format!("{} (retry after {})", reply.text(), human(pause)),
        };
        let Some(uid) = budget else {
            // Its budget is new or not readable: for now, the server's message is all there is.
            self.watch_budgets();
            self.mark_blocked(key, None, text.clone());
            let asked_again = self.pods.get(key).is_some_and(|e| e.tries > 0);
            if self.settings.options.on_blocked == OnBlocked::Fail && (asked_again || !self.tracked_budgets.known) {
                self.hold(key, text);
                return;
            }
            self.say_blocked(key, None, &text);
            self.try_later(key, 1_000, None);
            if let Some(Progress::Waiting { until }) = self.pods.get_mut(key).map(|e| &mut e.progress) {
                *until = (*until).max(not_before);
            }
            return;
        };
        if let Some(tracked) = self.tracked_budgets.get_mut(&uid) {
            // The server knows better than the watch.
            tracked.budget.allowed = 0;
            tracked.not_before = tracked.not_before.max(not_before);
        }
        self.set(key, Progress::Planned);
        if not_before > self.now {
            self.say_blocked(key, Some(&uid), &text);
            self.wake_at(not_before);
        }
    }

    /// All requests wait.
    fn throttled(&mut self, key: &Key, reply: &Reply) {
        let until = self.jitter.again(reply, self.now, 0);
        if until > self.paused_until.saturating_add(1_000) {
            self.warn(format!(
                "the API server is throttling requests (429); retrying in {}s",
                reply.pause() / 1_000
            ));
        }
        self.paused_until = self.paused_until.max(until);
        self.set(key, Progress::Planned);
    }

    /// Retries after a delay that doubles. Reports each reason once.
    pub(super) fn try_later(&mut self, key: &Key, first: i64, text: Option<String>) {
        let Some(entry) = self.pods.get_mut(key) else { return };
        let until = self.jitter.backoff(self.now, first, entry.tries);
        entry.tries = entry.tries.saturating_add(1);
        entry.progress = Progress::Waiting { until };
        if let Some(text) = text.filter(|t| entry.told.as_ref() != Some(t)) {
            entry.told = Some(text.clone());
            let pod = entry.pod.reference();
            self.tell(Note::Trouble { pod, text });
        }
    }

    /// Gives the pod up.
    pub(super) fn hold(&mut self, key: &Key, why: String) {
        if let Some(entry) = self.pods.get_mut(key) {
            entry.progress = Progress::GivenUp { why: why.clone() };
            let pod = entry.pod.reference();
            self.tell(Note::Failed { pod, text: why });
        }
    }

    pub(super) fn set(&mut self, key: &Key, progress: Progress) {
        if let Some(entry) = self.pods.get_mut(key) {
            entry.progress = progress;
        }
    }

    pub(super) fn mark_blocked(&mut self, key: &Key, budget: Option<Uid>, text: String) {
        if let Some(entry) = self.pods.get_mut(key) {
            let since = entry.blocked.as_ref().map_or(self.now, |b| b.since);
            entry.blocked = Some(Blocked { since, budget, text });
            entry.kept_since = None;
        }
    }

    /// Whether a failure at this time may still have effects.
    pub(super) fn is_lately(&self, at: Option<Millis>) -> bool {
        at.is_some_and(|at| self.now.saturating_sub(at) < FAILURE_MEMORY)
    }
}

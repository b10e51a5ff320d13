//! Chooses the next step from what is seen now.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::jiff::Timestamp;
use upkeep::report::ObjRef;

use super::{
    Attempt, Limits, Outcome, Step,
    history::Tried,
    settling::{AWAITED, is_settling, may_still_help, splits_batch, too_early, treated_with},
};
use crate::{
    diagnose::{Cause, CauseKey, DENIED, Diagnosis, State, WRITTEN_BACK},
    remedy::{Fix, Force, Remedy},
};

/// How often one change is tried.
const TRIES: usize = 3;
/// How often something is bypassed again.
const AGAIN: usize = 2;

#[derive(Debug, Clone, PartialEq)]
pub enum Next {
    /// The target does not exist any more.
    Gone,
    /// Its deletion was not requested.
    NotDeleted,
    /// It needs nothing but time.
    Wait,
    /// With the same force, and each to an object of its own.
    Apply(Vec<Step>),
    /// Nothing that is allowed would help.
    Stuck,
}

/// A remedy, and the cause that it is for.
type Offer<'a> = (&'a Cause, &'a Remedy);

pub fn next(diagnosis: &Diagnosis, attempts: &[Attempt], limits: &Limits, now: Timestamp) -> Next {
    match diagnosis.state {
        State::Gone => return Next::Gone,
        State::NotDeleted => return Next::NotDeleted,
        State::Terminating(_) | State::Unknown | State::Unreadable(_) => {}
    }
    if let Some(waits) = denied(diagnosis, limits) {
        return if waits { Next::Wait } else { Next::Stuck };
    }
    let mut offers = offers(diagnosis, attempts, limits, now);
    let tried = Tried::new(attempts);
    let treated = diagnosis.roots();
    let treated = treated.filter_map(|cause| Some((&cause.key, treated_with(cause, &tried, now)?)));
    let treated: BTreeMap<&CauseKey, Force> = treated.collect();
    offers.retain(|(cause, remedy)| treated.get(&cause.key).is_none_or(|force| remedy.force <= *force));
    if let Some(force) = offers.iter().map(|(_, remedy)| remedy.force).min() {
        offers.retain(|(_, remedy)| remedy.force == force);
        let remedies: Vec<&Remedy> = offers.iter().map(|(_, remedy)| *remedy).collect();
        offers.retain(|(_, remedy)| !too_early(remedy, diagnosis, limits));
        if offers.is_empty() || splits_batch(&remedies, diagnosis, limits) || may_still_help(force, attempts, now) {
            return Next::Wait;
        }
        return Next::Apply(together(offers));
    }
    // What was written back does not get better by waiting.
    let written_back = diagnosis.roots().any(|cause| cause.key.id == WRITTEN_BACK);
    let waits = !treated.is_empty() || (!written_back && is_settling(diagnosis, attempts, now));
    if !waits && diagnosis.roots().any(|cause| !cause.takes_time()) {
        Next::Stuck
    } else {
        Next::Wait
    }
}

/// A denied change is final, whatever force is allowed: nothing else is changed, because the target cannot be deleted.
/// Says whether to wait: a controller that is alive may be allowed to do what this user is not.
fn denied(diagnosis: &Diagnosis, limits: &Limits) -> Option<bool> {
    let mut denials = diagnosis.roots().filter(|cause| cause.denies_change()).peekable();
    denials.peek()?;
    let takes_time = |held: &ObjRef| {
        let mut roots = diagnosis.roots();
        roots.any(|cause| cause.key.id != DENIED && cause.takes_time() && cause.holds.contains(held))
    };
    Some(!limits.even_if_alive && denials.all(|denial| denial.holds.iter().all(takes_time)))
}

/// Every step that may be made, whether it is time for it or not. The gentlest comes first.
pub fn open(diagnosis: &Diagnosis, attempts: &[Attempt], limits: &Limits, now: Timestamp) -> Vec<Step> {
    let offers = offers(diagnosis, attempts, limits, now).into_iter();
    offers.filter_map(|(cause, remedy)| Step::of(cause, remedy)).collect()
}

/// The first steps, whether it is time for them or not.
pub fn first(diagnosis: &Diagnosis, attempts: &[Attempt], limits: &Limits, now: Timestamp) -> Vec<Step> {
    let mut offers = offers(diagnosis, attempts, limits, now);
    let gentlest = offers.first().map(|(_, remedy)| remedy.force);
    offers.retain(|(_, remedy)| Some(remedy.force) == gentlest);
    together(offers)
}

fn offers<'a>(diagnosis: &'a Diagnosis, attempts: &[Attempt], limits: &Limits, now: Timestamp) -> Vec<Offer<'a>> {
    if denied(diagnosis, limits).is_some() {
        return Vec::new();
    }
    let (roots, tried) = (diagnosis.roots(), Tried::new(attempts));
    let all = roots.flat_map(|cause| cause.remedies.iter().map(move |remedy| (cause, remedy)));
    let possible = all.filter(|(cause, remedy)| match &remedy.fix {
        Some(fix) if remedy.missing.is_none() => {
            limits.allow(cause, remedy, fix, attempts) && !is_tried(&tried, fix, now)
        }
        _ => false,
    });
    let mut offers: Vec<Offer<'a>> = possible.collect();
    offers.sort_by_key(|(_, remedy)| remedy.force);
    offers
}

/// Those that can be made at the same time: each to an object of its own. What affects more than one object is made
/// alone, and its effect is seen before the next.
fn together(offers: Vec<Offer<'_>>) -> Vec<Step> {
    let mut chosen = Vec::new();
    let mut keys = BTreeSet::new();
    for (cause, remedy) in offers {
        let Some(step) = Step::of(cause, remedy) else { continue };
        let affects_one = matches!(
            step.fix,
            Fix::RemoveFinalizer { .. }
                | Fix::UnblockOwner { .. }
                | Fix::DeleteAgain { .. }
                | Fix::DeleteInVersion { .. }
                | Fix::Evict { .. }
        );
        if affects_one && keys.insert(step.fix.key()) {
            chosen.push(step);
        } else if !affects_one && chosen.is_empty() {
            return vec![step];
        }
    }
    chosen
}

/// Whether a change was made, declined, or failed too often.
fn is_tried(tried: &Tried<'_>, fix: &Fix, now: Timestamp) -> bool {
    let same = || tried.of(fix).iter();
    let done = same().filter(|attempt| attempt.is_done()).count();
    // Another run may have undone a temporary change.
    let is_in_force = match done {
        done if done >= AGAIN || !fix.is_temporary() => done > 0,
        _ => same().any(|attempt| attempt.is_recent(now, AWAITED)),
    };
    let failed = same().filter(|attempt| !attempt.is_done()).count();
    // What has failed may work after another change.
    let may_work = failed < TRIES && tried.has_changed;
    is_in_force || same().any(|attempt| attempt.outcome == Outcome::Declined) || (failed > 0 && !may_work)
}

//! The effect of a change takes time: controllers have to start, the garbage collector looks now and then, the namespace controller
//! tries again.

use k8s_openapi::jiff::Timestamp;

use super::{Attempt, Limits, history::Tried};
use crate::{
    diagnose::{Cause, Diagnosis, State},
    remedy::{Fix, Force, Remedy},
};

/// How long a repair has to take effect before more force is used, in seconds: the pod garbage collector looks every 20 s, and a
/// controller has to start and to be elected.
pub const AWAITED: i64 = 60;
/// How long controllers need to notice a deletion, in seconds: the namespace controller waits 5 s.
const SETTLES: i64 = 15;
/// Deletions at most this many seconds apart count as one: the namespace controller deletes one object after the other.
const TOGETHER: i64 = 10;

/// With how much force this cause was treated a moment ago. No more is used before that had the time to help.
pub(super) fn treated_with(cause: &Cause, tried: &Tried<'_>, now: Timestamp) -> Option<Force> {
    // A workload that was scaled up is not offered to be scaled up again.
    let workload = cause.actor.as_ref().and_then(|actor| actor.workload.as_ref());
    let started = workload.map(|workload| (Force::Repair, tried.to_scale_up(workload)));
    let remedies = cause.remedies.iter();
    let offered = remedies.filter_map(|remedy| Some((remedy.force, tried.of(remedy.fix.as_ref()?))));
    let recent = offered.chain(started).filter(|(force, attempts)| {
        let seconds: i64 = if *force == Force::Repair { AWAITED } else { SETTLES };
        attempts.iter().any(|attempt| attempt.is_recent(now, seconds))
    });
    recent.map(|(force, _)| force).max()
}

fn is_young(diagnosis: &Diagnosis) -> bool {
    matches!(diagnosis.state, State::Terminating(seconds) if seconds < SETTLES)
}

/// A webhook that does not answer may just be starting, and a controller may not have seen the deletion yet. A planned change has
/// waited.
pub fn too_early(remedy: &Remedy, diagnosis: &Diagnosis, limits: &Limits) -> bool {
    let is_young = is_young(diagnosis) || remedy.overdue.is_some_and(|seconds| seconds < SETTLES);
    // The garbage collector breaks most owner cycles itself.
    let can_wait = remedy.force >= Force::Neutralise || matches!(remedy.fix, Some(Fix::UnblockOwner { .. }));
    can_wait && is_young && limits.planned.is_none()
}

/// Whether it is too early for an object that was deleted together with the oldest one. Then all of them wait, so that the user is
/// asked once. Objects that are deleted later delay nothing.
pub fn splits_batch(remedies: &[&Remedy], diagnosis: &Diagnosis, limits: &Limits) -> bool {
    let oldest = remedies.iter().filter_map(|remedy| remedy.overdue).max();
    let mut early = remedies.iter().filter(|remedy| too_early(remedy, diagnosis, limits));
    early.any(|remedy| matches!((oldest, remedy.overdue), (Some(oldest), Some(age)) if oldest - age <= TOGETHER))
}

/// Whether a gentler change was made a moment ago. An evicted pod may come back at once, so the next pod is not evicted before that
/// shows.
pub fn may_still_help(force: Force, attempts: &[Attempt], now: Timestamp) -> bool {
    let same_counts = force == Force::EvictUser;
    attempts
        .iter()
        .filter(|attempt| attempt.step.force < force || (same_counts && attempt.step.force == force))
        .any(|attempt| attempt.is_recent(now, SETTLES))
}

/// Whether the target as a whole needs a moment: its deletion was just requested, or a change was just made.
pub fn is_settling(diagnosis: &Diagnosis, attempts: &[Attempt], now: Timestamp) -> bool {
    let seconds = |attempt: &Attempt| {
        let is_bypassed = attempt.step.fix.is_temporary() && diagnosis.not_started.count > 0;
        if is_bypassed { AWAITED } else { SETTLES }
    };
    is_young(diagnosis) || attempts.iter().any(|attempt| attempt.is_recent(now, seconds(attempt)))
}

//! The three stages of a surge: scale up, scale down, roll back.

use super::{
    machine::{End, Machine, Next, PodGroups},
    requests::{scale, together},
    snapshot::{Act, ActKind, Member, Snapshot},
};
use crate::{
    engine::{event::Millis, human},
    facts::surge::{HIGHEST, LOWEST, Record, Stage},
};

/// How old a mark must be before the Deployment is scaled down, in milliseconds: the ReplicaSet controller may not have
/// seen a younger one (kubernetes#126138, seen 0.6 s after marking).
const MARK_AGE: Millis = 2_000;
/// How long the result of a dry run is valid, in milliseconds for each pod: they run one after another.
const CONSENT_AGE: Millis = 10_000;
/// How long the ReplicaSet controller has to delete pods after a scale-down, in milliseconds.
const SCALE_BACK: Millis = 30_000;

impl Machine {
    /// Stage 1: new pods are starting.
    pub(super) fn out(&mut self, snapshot: &Snapshot, record: &Record, pods: &PodGroups) -> Next {
        if let Some(why) = self.cannot_go_on(snapshot, record, pods) {
            self.stop(&why);
        }
        if pods.old.is_empty() && self.stop.is_none() {
            // The pods left by themselves; only the replicas are restored.
            self.end = Some(End::Moved);
        }
        if pods.old.is_empty() || self.stop.is_some() {
            return self.turn(snapshot, record, Stage::Rollback);
        }
        let marks = pods.old.iter().filter(|p| !p.marked()).map(|p| self.mark(p, LOWEST));
        let raise = || snapshot.autoscaler.as_ref().and_then(|a| self.raise(a, record.target));
        if let Some(act) = together(marks).or_else(raise) {
            return Next::Do(act);
        }
        if snapshot.replicas == record.replicas {
            return scale(snapshot, record.target);
        }
        if let Some(next) = self.not_ready(snapshot, record, pods) {
            return next;
        }
        let count = Millis::try_from(pods.old.len()).unwrap_or(Millis::MAX);
        let good_for = CONSENT_AGE.saturating_mul(count);
        let asked = |p: &&&Member| {
            let at = self.consent.get(&p.uid);
            at.is_none_or(|at| self.now.saturating_sub(*at) > good_for)
        };
        if let Some(pod) = pods.old.iter().find(asked) {
            if let Some((refusal, until)) = self.refusal.clone() {
                let next = self.wait(snapshot, refusal, until);
                if self.now < until || self.stop.is_some() {
                    return next;
                }
                self.refusal = None;
            }
            return Next::Do(Act::Ask { pod: pod.subject() });
        }
        self.turn(snapshot, record, Stage::ScaleDown)
    }

    /// Stage 2: back to the original replicas; the marked pods are deleted.
    pub(super) fn back(&mut self, snapshot: &Snapshot, record: &Record, pods: &PodGroups) -> Next {
        let scaled_up = snapshot.replicas == record.target && !self.scaled_back;
        if scaled_up {
            let unready = self.not_ready(snapshot, record, pods);
            // An autoscaler with its original limits scales down by itself: there is no way back from here.
            let committed = snapshot.autoscaler.as_ref().is_some_and(|a| a.max < record.target);
            let broken = pods.old.is_empty() || pods.old.iter().any(|p| !p.marked()) || pods.sets() > 1;
            match unready {
                _ if self.stop.is_some() && !committed => return self.turn(snapshot, record, Stage::Rollback),
                Some(wait) if committed && !broken => return wait,
                None if !broken => {}
                _ => return self.turn(snapshot, record, Stage::ScaleUp),
            }
        }
        if let Some(restore) = self.restore(snapshot) {
            return Next::Do(restore);
        }
        if scaled_up {
            return scale(snapshot, record.replicas);
        }
        let why = match pods.old.first() {
            None => return self.forget(snapshot, pods, End::Moved),
            Some(Member { name, .. }) if snapshot.replicas == record.replicas => {
                format!("pod {name} still exists after the scale-down: other pods were deleted, or none")
            }
            Some(_) => changed(snapshot.replicas),
        };
        let waits = self.still_deleting(snapshot, record, pods, "the replaced pods to be deleted");
        waits.unwrap_or_else(|| self.forget(snapshot, pods, End::Stopped(why)))
    }

    /// Undo: back to the original replicas; the new pods are deleted.
    pub(super) fn undo(&mut self, snapshot: &Snapshot, record: &Record, pods: &PodGroups) -> Next {
        let scaled_up = snapshot.replicas == record.target && !self.scaled_back;
        let raised = snapshot.autoscaler.as_ref().is_some_and(|a| a.raised.this().is_some());
        let marked = pods.old.iter().any(|p| p.mark.this().is_some());
        // If this user may not undo something, the surge ends here. The record stays, for a user with more permissions.
        let left = [
            (ActKind::Unmark, marked),
            (ActKind::Restore, raised),
            (ActKind::Scale, scaled_up),
        ];
        for (kind, _) in left.into_iter().filter(|(_, left)| *left) {
            if let Some(text) = self.denied.get(&kind) {
                return Next::Over(End::Stopped(format!("cannot {}: {text}", kind.words())));
            }
        }
        // Any scale-down must delete the old pods last. Between two reads the autoscaler may scale up because of the
        // raised limits, and down again as soon as it has its original ones.
        let guards = (scaled_up || raised) && self.may(ActKind::Mark);
        let unsafe_yet = if guards {
            together(pods.old.iter().filter(|p| !p.guarded()).map(|p| self.mark(p, HIGHEST)))
        } else {
            together(pods.old.iter().filter(|p| p.marked()).filter_map(|p| self.unmark(p)))
        };
        if let Some(act) = unsafe_yet {
            self.safe_since = None;
            return Next::Do(act);
        }
        let safe = self.safe_since.get_or_insert(self.now).saturating_add(MARK_AGE);
        if scaled_up {
            let mut victims = pods.others.clone();
            victims.sort_by_key(|p| std::cmp::Reverse((p.created, p.name.clone())));
            victims.truncate(pods.surplus(record.replicas));
            let unmarked = victims.iter().filter(|p| !p.marked());
            let mark = together(unmarked.map(|p| self.mark(p, LOWEST)));
            if let Some(mark) = mark.filter(|_| self.may(ActKind::Mark)) {
                return Next::Do(mark);
            }
            if let Some(until) = self.young_mark(&victims) {
                self.waits_for = "its surplus pods to be deleted".into();
                return Next::Wait(until);
            }
        }
        if (scaled_up || raised) && safe > self.now {
            return Next::Wait(safe);
        }
        if let Some(restore) = self.restore(snapshot) {
            return Next::Do(restore);
        }
        if scaled_up {
            return scale(snapshot, record.replicas);
        }
        let end = self.stop.clone().map_or(End::Moved, End::Stopped);
        let waits = self.still_deleting(snapshot, record, pods, "its surplus pods to be deleted");
        waits.unwrap_or_else(|| self.forget(snapshot, pods, end))
    }

    /// The original replicas are restored, but surplus pods remain: the controllers have to act. Until they have
    /// processed the change, marks and record stay, even if this run stops waiting: a controller that comes back acts
    /// on them.
    fn still_deleting(&mut self, snapshot: &Snapshot, record: &Record, pods: &PodGroups, text: &str) -> Option<Next> {
        if snapshot.replicas != record.replicas || pods.surplus(record.replicas) == 0 {
            return None;
        }
        if snapshot.observed {
            self.unheard_since = None;
            let until = self.back_since.get_or_insert(self.now).saturating_add(SCALE_BACK);
            self.waits_for = text.to_owned();
            return (self.now < until).then_some(Next::Wait(until));
        }
        self.back_since = None;
        let patience = match self.stop {
            Some(_) => SCALE_BACK,
            None => SCALE_BACK.max(snapshot.patience),
        };
        let until = self.unheard_since.get_or_insert(self.now).saturating_add(patience);
        self.waits_for = "the Deployment controller to process the scale-down".into();
        Some(if self.now < until {
            Next::Wait(until)
        } else {
            let text = format!(
                "the Deployment controller has not processed the scale-down for {} seconds; check whether kube-controller-manager is running",
                patience / 1_000
            );
            Next::Over(End::Stopped(text))
        })
    }

    /// Why the surge must not continue.
    fn cannot_go_on(&self, snapshot: &Snapshot, record: &Record, pods: &PodGroups) -> Option<String> {
        if snapshot.replicas != record.target && snapshot.replicas != record.replicas {
            return Some(changed(snapshot.replicas));
        }
        if self.reached && snapshot.replicas == record.replicas {
            let text = "another user or controller reset its replicas, as GitOps tools do";
            return Some(text.into());
        }
        if pods.sets() > 1 {
            return Some("a rollout has started".into());
        }
        let autoscaler = snapshot.autoscaler.as_ref();
        let ours = autoscaler.and_then(|a| a.raised.this().filter(|r| r.run == self.intent.run).map(|r| (a, r)));
        if ours.is_some_and(|(a, r)| a.min != r.raised_min || a.max != r.raised_max) {
            return Some("another user or controller changed the limits of its autoscaler".into());
        }
        let failure = snapshot.failure.as_ref().filter(|_| self.reached);
        failure.map(|text| format!("its new pods cannot be created: {text}"))
    }

    /// What is still missing before the scale-down: all other pods must be Ready, and the marks old enough.
    fn not_ready(&mut self, snapshot: &Snapshot, record: &Record, pods: &PodGroups) -> Option<Next> {
        let now = self.now;
        let wanted = usize::try_from(record.replicas).unwrap_or(0);
        let due = |p: &Member| self.ready.get(&p.uid).map(|at| at.saturating_add(snapshot.min_ready));
        let is_ready = |p: &&&Member| due(p).is_some_and(|at| at <= now);
        let ready = pods.others.iter().filter(is_ready).count();
        let complete = usize::try_from(record.target).is_ok_and(|target| pods.count() == target);
        let is_away = |p: &&&Member| !self.intent.nodes.contains(&p.node);
        let away = pods.others.iter().filter(is_away).count();
        let moved = i32::try_from(away).is_ok_and(|away| away >= record.target - record.replicas);
        if ready < wanted || ready < pods.others.len() || !complete || !moved {
            let soonest = pods.others.iter().filter_map(|p| due(p)).filter(|at| *at > now).min();
            let trouble = pods.others.iter().find_map(|p| Some((&p.name, p.trouble.as_ref()?)));
            let trouble = trouble.map_or(String::new(), |(name, text)| format!("; {name}: {text}"));
            let long = match snapshot.min_ready / 1_000 {
                0 => String::new(),
                _ => format!(" for {}", human(snapshot.min_ready)),
            };
            let text = format!("its pods on other nodes to be Ready{long} ({ready}/{wanted}){trouble}");
            return Some(self.wait(snapshot, text, soonest.unwrap_or(Millis::MAX)));
        }
        let until = self.young_mark(&pods.old)?;
        self.waits_for = "the ReplicaSet controller to see the new deletion costs".into();
        Some(Next::Wait(until))
    }

    /// When the youngest of these marks is old enough.
    fn young_mark(&self, pods: &[&Member]) -> Option<Millis> {
        let youngest = pods.iter().filter_map(|p| self.marked.get(&p.uid)).max()?;
        Some(youngest.saturating_add(MARK_AGE)).filter(|at| *at > self.now)
    }

    /// Waits, but not longer than the progress deadline of the Deployment.
    pub(super) fn wait(&mut self, snapshot: &Snapshot, text: String, until: Millis) -> Next {
        let since = *self.waiting_since.get_or_insert(self.now);
        let limit = since.saturating_add(snapshot.patience);
        if self.now >= limit {
            self.stop(&format!("waited {} seconds for {text}", snapshot.patience / 1_000));
            self.waits_for = text;
            return Next::Wait(self.now);
        }
        self.waits_for = text;
        Next::Wait(until.min(limit))
    }
}

fn changed(replicas: i32) -> String {
    format!("another user or controller set its replicas to {replicas}")
}

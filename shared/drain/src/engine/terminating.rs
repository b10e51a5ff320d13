//! Pods that are Terminating: what each waits for, and what to report if it takes too long.

use k8s_openapi::jiff::Timestamp;
use upkeep::report::ObjRef;

use super::{
    State,
    event::Note,
    human,
    pods::{Entry, Progress},
};
use crate::facts::finalizers;

/// How long after its grace period the user is told, in milliseconds. Controllers need a moment to remove finalizers,
/// and kubelets to confirm.
const PATIENCE: i64 = 2_000;
/// How long an accepted pod may take to be Terminating before the user is told, in milliseconds.
const ACCEPTED_PATIENCE: i64 = 5_000;

impl State {
    /// The pods that wait for their kubelet, each with its node. `overdue`: only those past their grace period.
    pub fn stopping(&self, overdue: bool) -> Vec<(ObjRef, String)> {
        let is_due = |at: Timestamp| !overdue || self.now - at.as_millisecond() > PATIENCE;
        let pods = self
            .pods
            .all()
            .filter(|(_, entry)| matches!(entry.progress, Progress::Terminating { .. }));
        let pods = pods
            .map(|(_, entry)| &entry.pod)
            .filter(|pod| pod.deletion.is_some_and(is_due) && !self.is_off(&pod.node));
        pods.map(|pod| (pod.reference(), pod.node.clone())).collect()
    }

    /// What a Terminating pod waits for: its grace period, a finalizer, or its kubelet.
    pub(super) fn termination(&self, entry: &Entry) -> String {
        let Some(deletion) = entry.pod.deletion else {
            return entry.told.clone().unwrap_or_default();
        };
        if self.is_off(&entry.pod.node) && entry.pod.finalizers.is_empty() {
            return "machine is powered off: waiting for the pod garbage collector".into();
        }
        let overdue = self.now - deletion.as_millisecond();
        if overdue < 0 {
            // Rounded up, so that it never reads 0 too early.
            return format!("{} of grace left", human(999 - overdue));
        }
        if !entry.pod.finalizers.is_empty() {
            return finalizers::with_removers(&entry.pod.finalizers);
        }
        if overdue > PATIENCE {
            format!(
                "{} past its grace period: the kubelet has not confirmed termination",
                human(overdue)
            )
        } else {
            String::new()
        }
    }

    /// Reports once per pod which finalizer holds it after its grace period, and evictions that were accepted without
    /// effect: an admission webhook may turn them into dry runs. Then nothing happens, or another controller deletes
    /// the pod later.
    pub(super) fn mention_terminations(&mut self) {
        if self.now < self.terminations_due {
            self.wake_at(self.terminations_due);
            return;
        }
        let mut notes = Vec::new();
        let mut doubted = Vec::new();
        // Pods that terminate from now on are due later than all of these.
        let mut next = self.now.saturating_add(PATIENCE);
        for (key, entry) in self.pods.all_mut() {
            let Progress::Terminating { since } = entry.progress else {
                continue;
            };
            let held = !entry.pod.finalizers.is_empty() && !entry.held_told;
            let due = match entry.pod.deletion {
                Some(deletion) if held => deletion.as_millisecond().saturating_add(PATIENCE),
                None if entry.told.is_none() => since.saturating_add(ACCEPTED_PATIENCE),
                _ => continue,
            };
            if self.now < due {
                next = next.min(due);
            } else if entry.pod.deletion.is_some() {
                entry.held_told = true;
                notes.push(Note::HeldByFinalizers {
                    pod: entry.pod.reference(),
                    text: finalizers::with_removers(&entry.pod.finalizers),
                });
            } else if entry.doubted.is_none() {
                // The watch may be broken: a fresh list tells.
                entry.doubted = Some(self.last_call);
                doubted.push(key.node.clone());
            } else if entry.confirmed {
                let text = "accepted, but not Terminating yet: an admission webhook may have intercepted the request";
                entry.told = Some(text.into());
                notes.push(Note::Trouble {
                    pod: entry.pod.reference(),
                    text: text.into(),
                });
            }
        }
        self.terminations_due = next;
        self.wake_at(next);
        doubted.iter().for_each(|node| self.want_list(node));
        notes.into_iter().for_each(|note| self.tell(note));
    }
}

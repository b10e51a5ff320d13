//! A denial is final: no remedy repeats the request or bypasses the denial.

use std::collections::BTreeSet;

use upkeep::report::ObjRef;

use super::{DENIED, Draft, Lookup, WEBHOOK, rules};
use crate::{
    facts::{ApiFailure, Key, Query},
    remedy::{Fix, Remedy},
};

impl Draft {
    /// Removes every change of an object of which a change was denied, and every deletion of one of which the deletion
    /// was denied.
    pub fn remove_denied(&mut self, lookup: &Lookup<'_>) {
        let mut denied = Vec::new();
        for cause in self.causes.values_mut() {
            cause.remedies.retain(|remedy| {
                let Some(fix) = &remedy.fix else { return true };
                let verb = if fix.right().verb == "delete" {
                    "DELETE"
                } else {
                    "UPDATE"
                };
                let Some(failure) = denial(lookup, fix, verb) else {
                    return true;
                };
                denied.push((cause.key.clone(), subject(fix), verb, failure));
                false
            });
        }
        for (held, subject, verb, failure) in denied {
            let denial = rules::denied(lookup, self, subject, verb, &failure.message);
            if let (Some(cause), Some(denial)) = (self.causes.get_mut(&held), denial)
                && !cause.behind.contains(&denial)
            {
                cause.behind.push(denial);
            }
        }
        self.keep_answering();
    }

    /// A webhook that has just denied a request is up, even without a Ready endpoint: Terminating pods may still serve
    /// it. So it is not bypassed because another request got no response.
    fn keep_answering(&mut self) {
        let denials = self
            .causes
            .keys()
            .filter(|key| key.id == DENIED && key.subject.kind == WEBHOOK);
        let answer: BTreeSet<String> = denials.map(|key| key.subject.name.clone()).collect();
        let bypasses_one = |remedy: &Remedy| matches!(&remedy.fix, Some(Fix::BypassWebhook { webhook, .. }) if answer.contains(webhook));
        for cause in self.causes.values_mut() {
            let before = cause.remedies.len();
            cause.remedies.retain(|remedy| !bypasses_one(remedy));
            if cause.remedies.len() < before {
                let text = "it has just denied another request, so it is up, and finalize does not bypass it";
                cause.evidence.push(text.to_owned());
            }
        }
    }
}

/// The denial of a change of the object by this run, or of the dry run of its deletion or its taint.
fn denial<'a>(lookup: &Lookup<'a>, fix: &Fix, verb: &str) -> Option<&'a ApiFailure> {
    let key: Key = fix.key();
    let change = lookup.facts.refused.get(&key).filter(|failure| failure.is_denial());
    let trial: Query = match fix {
        Fix::TaintOutOfService { .. } => Query::DryTouch(key),
        _ if verb == "DELETE" => Query::DryDelete(key),
        _ => return change,
    };
    change.or_else(|| {
        lookup
            .facts
            .answers
            .get(&trial)?
            .as_ref()
            .err()
            .filter(|failure| failure.is_denial())
    })
}

fn subject(fix: &Fix) -> ObjRef {
    let key = fix.key();
    ObjRef {
        kind: match key.group.as_str() {
            "" => key.singular(),
            group => format!("{}.{group}", key.singular()),
        },
        namespace: key.namespace,
        name: key.name,
        uid: fix.uid().unwrap_or_default().to_owned(),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;
    use crate::{
        diagnose::{Cause, CauseKey},
        remedy::Force,
    };

    /// Of pods that are terminating some requests get an answer, and others none.
    #[test]
    fn a_webhook_that_has_just_denied_something_stays_in_force() {
        let kept = |denier: &str| {
            let fix = Fix::BypassWebhook {
                key: Key::cluster("admissionregistration.k8s.io", "validatingwebhookconfigurations", "c"),
                uid: "c".into(),
                webhook: "guard.example.com".into(),
                namespace: Some("shop".into()),
                object: None,
                users: None,
            };
            let remedies = [
                Remedy::by_hand(Force::Repair, "restore it"),
                Remedy::fix(Force::Neutralise, "bypass it", fix),
            ];
            let configuration = ObjRef::cluster("validatingwebhookconfiguration", "c", "c");
            let down = CauseKey::with("webhook-down", configuration, "guard.example.com");
            let denied = CauseKey::with(DENIED, ObjRef::cluster(WEBHOOK, denier, ""), "DELETE");
            let mut draft = Draft::default();
            let down = draft.add(Cause::new(down, Vec::new(), "").remedies(remedies));
            draft.add(Cause::new(denied, Vec::new(), ""));
            draft.keep_answering();
            let down = draft.causes.remove(&down).unwrap();
            (down.remedies.len(), down.evidence.len())
        };
        assert_eq!(kept("guard.example.com"), (1, 1));
        assert_eq!(kept("other.example.com"), (2, 0));
    }
}

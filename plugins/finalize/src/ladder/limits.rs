//! How far a run may go.

use std::collections::BTreeSet;

use super::Attempt;
use crate::{
    diagnose::Cause,
    facts::SYSTEM,
    remedy::{Fix, Force, Remedy},
};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Limits {
    pub force: Force,
    /// Also remove finalizers whose controller is alive.
    pub even_if_alive: bool,
    /// Nodes that a person has confirmed to be powered off.
    pub powered_off: Vec<String>,
    /// Resources and groups that a namespace may leave behind.
    pub leave_behind: Vec<String>,
    /// Flags that allow one named step.
    pub consents: Vec<String>,
    /// Only these, if there is a plan.
    pub planned: Option<BTreeSet<Fix>>,
}

impl Limits {
    /// `attempts`: of this run.
    pub fn allow(&self, cause: &Cause, remedy: &Remedy, fix: &Fix, attempts: &[Attempt]) -> bool {
        let is_gentle = remedy.force < Force::Neutralise;
        let is_confirmed = match fix {
            Fix::TaintOutOfService { node, .. } => {
                self.powered_off.contains(node) && !has_reported(attempts, fix, node)
            }
            Fix::AbandonContent { unlisted, .. } => unlisted.iter().all(|resource| self.leaves(resource)),
            Fix::BypassWebhook {
                namespace: Some(name), ..
            } => !SYSTEM.contains(&name.as_str()),
            _ => true,
        };
        remedy.force <= self.force
            && is_confirmed
            && self.planned.as_ref().is_none_or(|planned| fix.is_among(planned))
            && remedy.consent.as_ref().is_none_or(|flag| self.consents.contains(flag))
            && (!cause.may_be_alive() || is_gentle || self.even_if_alive)
    }

    /// Whether a resource may be left behind: the user has named it, or its group.
    fn leaves(&self, resource: &str) -> bool {
        let group = resource.split_once('.').map(|(_, group)| group);
        let mut named = self.leave_behind.iter();
        named.any(|named| named == resource || Some(named.as_str()) == group)
    }
}

/// Whether the kubelet of a node that this run has tainted has reported since. Then the machine was on, and the confirmation of the
/// user does not hold any more.
fn has_reported(attempts: &[Attempt], fix: &Fix, node: &str) -> bool {
    attempts.iter().any(|attempt| {
        let other = &attempt.step.fix;
        matches!(other, Fix::TaintOutOfService { node: tainted, .. } if tainted == node) && other != fix
    })
}

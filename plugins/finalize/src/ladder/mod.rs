//! Which step comes next: the gentlest that can help, with no more force than is allowed. Pure.

mod history;
mod limits;
mod next;
pub mod plan;
mod settling;
#[cfg(test)]
pub mod sim;
#[cfg(test)]
mod tests;

use crate::{
    diagnose::Cause,
    knowledge::Risk,
    remedy::{Fix, Force, Remedy, loss},
};

pub use self::{
    history::{Attempt, History, Outcome},
    limits::Limits,
    next::{Next, first, next, open},
};

/// A change that may be made, and what it is for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Step {
    /// The summary of the cause.
    pub cause: String,
    pub force: Force,
    pub text: String,
    pub risk: Option<Risk>,
    /// The flag that allows it without a question.
    pub consent: Option<String>,
    /// What it leaves outside of the cluster.
    pub leaves: Vec<String>,
    pub fix: Fix,
}

impl Step {
    /// Nothing if only a person can do it.
    fn of(cause: &Cause, remedy: &Remedy) -> Option<Self> {
        Some(Self {
            cause: cause.summary.clone(),
            force: remedy.force,
            // The diagnosis has shown its commands.
            text: match remedy.steps.has_command() {
                true => remedy.steps.without_commands().to_string(),
                false => remedy.text.clone(),
            },
            risk: remedy.risk,
            consent: remedy.consent.clone(),
            leaves: remedy.leaves.clone(),
            fix: remedy.fix.clone()?,
        })
    }

    /// What a question says about its risk.
    pub fn warning(&self) -> &str {
        self.risk.and_then(Risk::warning).unwrap_or(match self.fix {
            Fix::ScaleUp { .. } => "the controller resumes all its work",
            Fix::Evict { .. } | Fix::TaintOutOfService { .. } => "stops pods",
            Fix::BypassWebhook { .. } | Fix::BypassConversion { .. } => "requests pass without the webhook",
            Fix::ServeVersion { .. } => "clients can use this version again",
            Fix::DeleteAgain { .. } | Fix::DeleteInVersion { .. } | Fix::AbandonContent { .. } => "deletes the object",
            Fix::UnblockOwner { .. } => "the owner is deleted before its dependent",
            Fix::RemoveFinalizer { .. } | Fix::RemoveNamespaceFinalizer { .. } => {
                loss(&self.text).unwrap_or("skips the cleanup of its controller")
            }
        })
    }

    /// For messages and questions.
    pub fn title(&self) -> String {
        match &self.fix {
            Fix::RemoveFinalizer { key, finalizer, .. } => format!("{key}: remove {finalizer}"),
            _ => self.text.clone(),
        }
    }
}

//! A plan in a file: what one person has seen, and another may apply. It is bound to the UIDs of the objects and to the
//! values that the changes test, not to resourceVersions: the namespace controller writes the status at each attempt.
//!
//! Any user may have written the file, so it only narrows what a run may do. A change is made if the run's own
//! diagnosis offers it, the run's own flags allow it, and the file names it.

use std::collections::BTreeSet;

use k8s_openapi::jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::{Limits, open};
use crate::{diagnose::Diagnosis, facts::Key, remedy::Fix};

/// The `kind` of the file.
pub const KIND: &str = "FinalizePlan";

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Plan {
    pub kind: String,
    pub version: u8,
    pub target: Key,
    /// Of the target.
    pub uid: String,
    /// The gentlest first.
    pub steps: Vec<PlannedStep>,
}

/// Cause and text are for readers of the file. Who applies it is shown the words of a new diagnosis.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PlannedStep {
    pub cause: String,
    #[serde(rename = "what")]
    pub text: String,
    #[serde(rename = "change")]
    pub fix: Fix,
}

/// Every step that may be made. `now` is the time of the API server.
pub fn plan(diagnosis: &Diagnosis, target: &Key, uid: &str, limits: &Limits, now: Timestamp) -> Plan {
    // One change may help against several causes.
    let mut known: BTreeSet<Fix> = BTreeSet::new();
    let steps = open(diagnosis, &[], limits, now).into_iter();
    let steps = steps.filter(|step| known.insert(step.fix.clone()));
    let steps = steps.map(|step| PlannedStep {
        cause: step.cause,
        text: step.text,
        fix: step.fix,
    });
    Plan {
        kind: KIND.into(),
        version: 1,
        target: target.clone(),
        uid: uid.to_owned(),
        steps: steps.collect(),
    }
}

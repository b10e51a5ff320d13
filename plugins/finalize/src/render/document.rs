//! `-o json` and `-o yaml`: one stable document. Fields are only ever added.

use std::path::Path;

use serde::Serialize;
use upkeep::{
    Exit,
    finding::Finding,
    output::{Framed, framed},
    report::ObjRef,
};

use crate::{
    diagnose::{Cause, Diagnosis, State},
    facts::Key,
    ladder::{Attempt, Outcome},
    remedy::{Fix, Force},
};

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Document<'a> {
    target: &'a Key,
    /// `gone`, `active`, `terminating`, `unknown`.
    state: &'static str,
    /// Seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    terminating_for: Option<i64>,
    causes: &'a [Cause],
    #[serde(rename = "inProgress")]
    progressing: Vec<Progressing<'a>>,
    not_started: usize,
    findings: &'a [Finding],
    /// `none`, `client`, `server`.
    dry_run: &'static str,
    /// The steps of the run; in a dry run the first steps.
    steps: Vec<StepDocument<'a>>,
    /// The folder with the backup.
    #[serde(skip_serializing_if = "Option::is_none")]
    saved: Option<&'a Path>,
}

#[derive(Serialize)]
struct Progressing<'a> {
    object: &'a ObjRef,
    why: &'a str,
}

#[derive(Serialize)]
struct StepDocument<'a> {
    #[serde(rename = "rung")]
    force: Force,
    object: Key,
    #[serde(rename = "what")]
    text: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    finalizer: Option<&'a str>,
    /// Outside of the cluster.
    #[serde(skip_serializing_if = "<[String]>::is_empty")]
    leaves: &'a [String],
    #[serde(skip_serializing_if = "Option::is_none")]
    failed: Option<&'a str>,
}

impl<'a> Document<'a> {
    pub fn of_run(self, dry_run: &'static str, saved: Option<&'a Path>) -> Self {
        Self { dry_run, saved, ..self }
    }

    pub fn of(diagnosis: &'a Diagnosis, target: &'a Key, attempts: &'a [Attempt], exit: Exit) -> Framed<Self> {
        let (state, terminating_for) = match &diagnosis.state {
            State::Gone => ("gone", None),
            State::NotDeleted => ("active", None),
            State::Terminating(seconds) => ("terminating", Some(*seconds)),
            State::Unreadable(_) | State::Unknown => ("unknown", None),
        };
        let progressing = diagnosis
            .progressing
            .iter()
            .map(|(object, why)| Progressing { object, why });
        let content = Document {
            target,
            state,
            terminating_for,
            causes: &diagnosis.causes,
            progressing: progressing.collect(),
            not_started: diagnosis.not_started.count,
            findings: &diagnosis.notes,
            dry_run: "none",
            saved: None,
            steps: attempts.iter().map(StepDocument::of).collect(),
        };
        framed("Finalize", 2, exit, content)
    }
}

impl<'a> StepDocument<'a> {
    fn of(Attempt { step, outcome, .. }: &'a Attempt) -> Self {
        let (failed, leaves) = match outcome {
            Outcome::Done => (None, step.leaves.as_slice()),
            Outcome::Failed(why) => (Some(why.as_str()), step.leaves.as_slice()),
            Outcome::Declined => (Some("you answered no"), &[][..]),
        };
        Self {
            force: step.force,
            object: step.fix.key(),
            text: &step.text,
            finalizer: match &step.fix {
                Fix::RemoveFinalizer { finalizer, .. } | Fix::RemoveNamespaceFinalizer { finalizer, .. } => {
                    Some(finalizer)
                }
                _ => None,
            },
            leaves,
            failed,
        }
    }
}

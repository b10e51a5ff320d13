//! Diagnoses the target, and remembers what was seen before.

use std::{collections::BTreeSet, time::Duration};

use upkeep::{Error, Result, discovery::Discovery, signals::Signals, ui::escape};

use super::{Ended, Run, nothing_seen};
use crate::{
    diagnose::{Cause, Diagnosis, diagnose},
    exit::End,
    facts::{Facts, Query, Reply},
    gather::ApiReader,
    investigate::investigate,
    ladder::History,
};

/// How long the first look may take, whatever `--timeout` is.
const FIRST: Duration = Duration::from_secs(30);
/// The pause before an API server that does not answer is tried again.
const RETRY: Duration = Duration::from_secs(1);

pub enum Look {
    Seen(Box<Facts>, Diagnosis),
    CutOff(End),
}

#[derive(Default)]
pub struct Memory {
    /// Of the target.
    pub uid: Option<String>,
    pub last: Option<Diagnosis>,
    /// Queries that the API server did not answer the last time.
    unanswered: BTreeSet<Query>,
}

impl Memory {
    /// Ends the run with what was seen last.
    pub fn cut_off(self, end: End) -> Result<Ended> {
        let diagnosis = self.last.ok_or_else(|| nothing_seen(end))?;
        Ok(Ended {
            diagnosis,
            end,
            existed: self.uid.is_some(),
            dry_run: Vec::new(),
        })
    }
}

impl Run<'_> {
    /// After the first look a server that does not answer is waited for: it may only restart.
    pub async fn look(&self, memory: &mut Memory, history: &History, signals: &mut Signals) -> Result<Look> {
        let ui = self.context.ui;
        let mut is_told = false;
        loop {
            let left = self.context.time_left();
            let enough = if memory.last.is_none() { left.max(FIRST) } else { left };
            let looked = tokio::select! {
                looked = self.diagnose(history) => looked,
                exit = signals.next() => return Ok(Look::CutOff(End::Signal(exit))),
                () = tokio::time::sleep(enough) => return Ok(Look::CutOff(End::TimedOut)),
            };
            let why = match &looked {
                Err(error) => Some(error.headline().to_owned()),
                Ok((facts, diagnosis)) => match diagnosis.state.failure() {
                    Some(failure) => Some(failure.message.clone()),
                    None => facts.unreachable(&memory.unanswered).map(str::to_owned),
                },
            };
            if let Ok((facts, _)) = &looked {
                memory.unanswered = facts.unanswered();
            }
            let Some(why) = why.filter(|_| memory.last.is_some()) else {
                let (facts, diagnosis) = looked?;
                return self.identify(memory, facts, diagnosis);
            };
            if self.context.time_left().is_zero() {
                return Ok(Look::CutOff(End::TimedOut));
            }
            if !is_told {
                let why = escape(&why);
                ui.warning(&format!("the API server does not respond; retrying: {why}"));
                is_told = true;
            }
            tokio::select! {
                () = tokio::time::sleep(RETRY) => {}
                exit = signals.next() => return Ok(Look::CutOff(End::Signal(exit))),
            }
        }
    }

    /// An object with the same name and another UID is not the target: that is gone.
    fn identify(&self, memory: &mut Memory, facts: Facts, diagnosis: Diagnosis) -> Result<Look> {
        if let Some(failure) = diagnosis.state.failure() {
            return Err(Error::failed(format!("cannot read {}", self.target)).caused_by(&failure.message));
        }
        self.check_plan(&facts)?;
        let uid = self.uid(&facts).map(str::to_owned);
        let is_other = memory.uid.is_some() && uid.is_some() && uid != memory.uid;
        memory.uid = memory.uid.take().or(uid);
        let diagnosis = if is_other { Diagnosis::gone() } else { diagnosis };
        Ok(Look::Seen(Box::new(facts), diagnosis))
    }

    /// Of the target.
    pub fn uid<'f>(&self, facts: &'f Facts) -> Option<&'f str> {
        match facts.answers.get(&Query::Get(self.target.clone())) {
            Some(Ok(Reply::One(object))) => object["metadata"]["uid"].as_str(),
            _ => None,
        }
    }

    /// The finalizers that will hold the namespace once the known causes are fixed. They are only for the last hint.
    pub async fn foresee(&self, known: &Diagnosis) -> Vec<Cause> {
        if !known.not_started.has_finalizers {
            return Vec::new();
        }
        let context = self.context;
        let facts = Facts {
            foresees: true,
            preflight: true,
            ..context.facts(self.target.clone())
        };
        let reader = context.reader();
        let looked = tokio::time::timeout(FIRST, investigate(&reader, facts, &context.knowledge, diagnose)).await;
        let mut later = looked.map(|(_, all)| all.causes).unwrap_or_default();
        later.retain(|cause| cause.key.id == "finalizer" && known.causes.iter().all(|old| old.key != cause.key));
        later
    }

    /// What the API server serves may have changed since the last time.
    async fn diagnose(&self, history: &History) -> Result<(Facts, Diagnosis)> {
        let context = self.context;
        let discovery = Discovery::ask(&context.connection).await?;
        let facts = Facts {
            refused: history.refused().clone(),
            powered_off: context.options.powered_off.clone(),
            confirmed_off: context.options.confirmed_off.clone(),
            bypassed: history.bypassed(),
            release: context.release,
            version: context.version.clone(),
            leave_behind: context.options.leave_behind.clone(),
            ..Facts::of(&discovery, self.target.clone(), context.skew)
        };
        let reader = ApiReader::new(&context.connection, &discovery, context.options.chunk_size);
        Ok(investigate(&reader, facts, &context.knowledge, diagnose).await)
    }
}

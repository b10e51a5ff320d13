//! Makes many changes, a few at a time, and begins no further one once the run has to end.

use std::{collections::BTreeMap, time::Duration};

use futures::{StreamExt as _, stream::FuturesUnordered};
use tokio::time::{Instant, sleep_until};
use upkeep::{Error, signals::Signals};

use super::{
    Run,
    steps::{AT_ONCE, Tried},
};
use crate::{
    act::{ActionError, Actions},
    exit::End,
    ladder::Step,
};

/// How long the run waits for the answers to the changes that have begun, after a signal or the deadline.
const ANSWERS: Duration = Duration::from_secs(3);

pub struct Batch {
    /// The steps that have begun, in their order, with their results.
    pub made: Vec<(Step, Result<(), ActionError>)>,
    /// The signal or the deadline that has stopped it.
    pub end: Option<End>,
}

impl Run<'_> {
    pub(super) async fn make_all(&self, tried: Vec<Tried>, actions: &Actions<'_>, signals: &mut Signals) -> Batch {
        let (steps, originals): (Vec<Step>, Vec<_>) = tried.into_iter().unzip();
        let mut waiting = steps.iter().zip(originals).enumerate();
        let mut running = FuturesUnordered::new();
        let mut results: BTreeMap<usize, Result<(), ActionError>> = BTreeMap::new();
        let (mut end, mut can_save): (Option<End>, bool) = (None, true);
        // A year stands for no limit.
        let mut limit: Instant = Instant::now() + self.context.time_left().min(Duration::from_secs(31_536_000));
        loop {
            while running.len() < AT_ONCE
                && end.is_none()
                && can_save
                && let Some((index, (step, original))) = waiting.next()
            {
                // Without an answer, the change may have been made. The undo relies on this entry.
                let unanswered = Error::failed(format!("the API server has not answered: {}", step.title()));
                results.insert(index, Err(unanswered.into()));
                running.push(async move {
                    let made = async { actions.apply(&step.fix, &original?, &step.cause).await };
                    (index, made.await)
                });
            }
            let stop: End = tokio::select! {
                biased;
                exit = signals.next() => End::Signal(exit),
                () = sleep_until(limit) => End::TimedOut,
                done = running.next() => {
                    let Some((index, made)) = done else { break };
                    can_save &= !made.as_ref().is_err_and(|error| error.is_unsaved);
                    results.insert(index, made);
                    continue;
                }
            };
            if end.is_some() {
                break;
            }
            (end, limit) = (Some(stop), Instant::now() + ANSWERS);
        }
        drop(running);
        Batch {
            made: steps.into_iter().zip(results.into_values()).collect(),
            end,
        }
    }
}

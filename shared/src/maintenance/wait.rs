//! Waits that outlast a server which restarts, and say what they wait for.

use std::time::Duration;

use tokio::time::{Instant, sleep, timeout};

use super::Maintenance;
use crate::{
    Error, Exit, Result,
    ui::{Waiting, human_duration},
};

const POLL: Duration = Duration::from_millis(500);
/// For so long, an error can be the result of the last step: an election, an unmount, a load balancer.
const SETTLING: Duration = Duration::from_secs(60);

/// The time between two steps, with a live line.
pub struct Wait<'a> {
    run: &'a Maintenance,
    line: Waiting<'a>,
    began: Instant,
    failing: Option<Instant>,
    /// The user was asked to make a step, which can cause errors as one of this run does.
    pub is_for_user: bool,
}

impl Wait<'_> {
    /// Pauses before the next poll. `what` follows "waiting", and `why` can be empty.
    ///
    /// # Errors
    /// The time of a step is over.
    pub async fn pause(&mut self, what: &str, why: &str) -> Result<()> {
        if self.began.elapsed() > self.run.step_timeout.0 {
            return Err(self.run.gave_up(what).caused_by(why));
        }
        self.failing = None;
        self.line.say(what, why);
        sleep(POLL).await;
        Ok(())
    }

    /// Pauses before another try.
    ///
    /// # Errors
    /// This one, if no step can have caused it, or if it lasts.
    pub async fn retry(&mut self, subject: &str, error: Error) -> Result<()> {
        let since: Instant = *self.failing.get_or_insert_with(Instant::now);
        if !(self.run.has_begun() || self.is_for_user) || since.elapsed() > SETTLING.min(self.run.step_timeout.0) {
            return Err(error);
        }
        let cause: String = error
            .causes()
            .first()
            .map(|cause| format!(": {cause}"))
            .unwrap_or_default();
        self.line
            .say(&format!("to try {subject} again"), &format!("{error}{cause}"));
        sleep(POLL).await;
        Ok(())
    }
}

impl Maintenance {
    /// For a loop that decides itself what it waits for.
    pub fn waiting(&self) -> Wait<'_> {
        Wait {
            run: self,
            line: Waiting::new(&self.ui, ""),
            began: Instant::now(),
            failing: None,
            is_for_user: false,
        }
    }

    /// Polls until nothing is missing. Errors and slow answers count as missing.
    ///
    /// # Errors
    /// As [`Wait::pause`].
    pub async fn wait(&self, subject: &str, missing: impl AsyncFnMut() -> Result<Option<String>>) -> Result<()> {
        self.wait_at("", subject, missing).await
    }

    /// The same, with lines that begin with `position`: `step 3 of 4: `.
    ///
    /// # Errors
    /// As [`Wait::pause`].
    pub async fn wait_at(
        &self,
        position: &str,
        subject: &str,
        mut missing: impl AsyncFnMut() -> Result<Option<String>>,
    ) -> Result<()> {
        let (mut wait, mut patience) = (self.waiting(), self.heartbeat);
        position.clone_into(&mut wait.line.position);
        loop {
            let why: String = match timeout(patience, missing()).await {
                Ok(Ok(None)) => return Ok(()),
                Ok(Ok(Some(why))) => why,
                Ok(Err(error)) => error.to_string(),
                Err(_) => {
                    // A poll of many nodes can need longer.
                    patience = (patience * 2)
                        .min(self.step_timeout.0.saturating_sub(wait.began.elapsed()))
                        .max(self.heartbeat);
                    "no response".to_owned()
                }
            };
            wait.pause(&format!("for {subject}"), &why).await?;
        }
    }

    /// Repeats work that fails after the first step.
    ///
    /// # Errors
    /// As [`Wait::retry`].
    pub async fn patiently<T>(&self, subject: &str, mut work: impl AsyncFnMut() -> Result<T>) -> Result<T> {
        let mut wait: Wait<'_> = self.waiting();
        loop {
            match work().await {
                Ok(done) => return Ok(done),
                Err(error) => wait.retry(subject, error).await?,
            }
        }
    }

    /// The error after the time of a step. `what` follows "waiting".
    pub fn gave_up(&self, what: &str) -> Error {
        let (limit, flag) = self.step_timeout;
        Error::new(
            Exit::Deadline,
            format!("gave up waiting {what}, after {} ({flag})", human_duration(limit)),
        )
    }
}

//! `--timeout`: it counts from the start of the program, not from the first eviction.

use std::time::{Duration, Instant};

use k8s_openapi::jiff::Timestamp;
use upkeep::{Error, Exit, Result};

use crate::engine::event::Millis;

/// The end of a dry run, for the message about `--timeout`.
pub const DRY_RUN: &str = "the dry run ended; nothing was changed";
/// The same for `--velero`.
pub const BACKUP: &str = "the Velero backup completed; nothing else was changed";
/// The same for `--uncordon`.
pub const BACK: &str = "every node was restored; re-run to continue";

/// The start of a run, and its `--timeout`.
#[derive(Clone, Copy)]
pub struct Time {
    /// The start.
    pub began: Instant,
    /// The start, on the clock of the engine.
    pub base: Millis,
    limit: Option<Duration>,
}

impl Time {
    /// Starts now.
    pub fn new(limit: Option<Duration>) -> Self {
        Self {
            began: Instant::now(),
            base: Timestamp::now().as_millisecond(),
            limit,
        }
    }

    /// The time until the limit.
    pub fn left(&self) -> Duration {
        self.limit
            .map_or(Duration::MAX, |limit| limit.saturating_sub(self.began.elapsed()))
    }

    /// Limits work that comes before the first change. `what` completes "--timeout expired before ...".
    pub async fn within<T>(&self, what: &str, work: impl Future<Output = Result<T>>) -> Result<T> {
        let done = tokio::time::timeout(self.left(), work).await;
        done.map_err(|_| expired(what))?
    }

    /// The same for the phase before the preview.
    pub async fn reading<T>(&self, work: impl Future<Output = Result<T>>) -> Result<T> {
        let done = tokio::time::timeout(self.left(), work).await;
        done.map_err(|_| expired("the cluster was read").unchanged())?
    }
}

fn expired(before: &str) -> Error {
    Error::new(Exit::Deadline, format!("--timeout expired before {before}"))
}

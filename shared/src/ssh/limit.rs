//! When a script has taken too long.

use std::time::Duration;

use tokio::{sync::Notify, time::timeout};

use super::Script;

/// A script that keeps printing may take so many times its limit. A node must not hold a run for ever.
const LONGEST: u32 = 12;
/// For how many seconds longer than this program a node waits for the end of a script. It ends the script only if the
/// connection is dead, and sshd has not noticed.
const LATER: u64 = 5;

/// The time limits of one run of a script.
pub(super) struct Limit {
    silence: Duration,
    total: Duration,
    output: Notify,
}

/// Which limit has expired.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Expired {
    Silence(Duration),
    Total(Duration),
}

impl Limit {
    pub fn new(script: Script, limit: Duration) -> Self {
        Self {
            silence: limit,
            total: if script.is_reading {
                limit.saturating_mul(LONGEST)
            } else {
                limit
            },
            output: Notify::new(),
        }
    }

    /// After so many seconds, the node ends the script itself.
    pub fn on_node(&self) -> u64 {
        self.total.as_secs().saturating_add(LATER)
    }

    pub(crate) fn note_output(&self) {
        self.output.notify_one();
    }

    pub async fn expired(&self) -> Expired {
        let silence = async { while timeout(self.silence, self.output.notified()).await.is_ok() {} };
        match timeout(self.total, silence).await {
            Ok(()) if self.silence < self.total => Expired::Silence(self.silence),
            _ => Expired::Total(self.total),
        }
    }
}

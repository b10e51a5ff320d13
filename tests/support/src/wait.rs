//! Waits for a condition, with a time limit.

use std::fmt::Display;
use std::time::{Duration, Instant};

/// Long enough for a very busy machine: a test that waits longer has failed.
pub const DEFAULT_TIMEOUT: Duration = Duration::from_secs(180);

/// Calls `condition` until it returns `Some`, and returns the value. After `timeout` it panics and names `what`.
pub fn wait_for<T>(what: impl Display, timeout: Duration, mut condition: impl FnMut() -> Option<T>) -> T {
    let started = Instant::now();
    loop {
        if let Some(value) = condition() {
            return value;
        }
        assert!(
            started.elapsed() < timeout,
            "timed out after {timeout:?} waiting for {what}"
        );
        // Many conditions run a program. Without longer pauses, they take the cores from the servers that they wait for.
        std::thread::sleep((started.elapsed() / 8).clamp(Duration::from_millis(50), Duration::from_millis(500)));
    }
}

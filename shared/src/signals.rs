//! The signals that end a run, as exit codes.

#[cfg(unix)]
use std::time::{Duration, Instant};

#[cfg(not(unix))]
use tokio::signal::windows::{CtrlBreak, CtrlC, CtrlClose, ctrl_break, ctrl_c, ctrl_close};

use crate::Exit;

/// Waits for SIGINT, SIGTERM and SIGHUP, or their equivalents on Windows.
///
/// It listens from its creation on: a signal that arrives between two waits ends the second one.
pub struct Signals {
    #[cfg(unix)]
    interrupt: Option<tokio::signal::unix::Signal>,
    #[cfg(unix)]
    term: Option<tokio::signal::unix::Signal>,
    #[cfg(unix)]
    hangup: Option<tokio::signal::unix::Signal>,
    #[cfg(unix)]
    last: Option<Instant>,
    #[cfg(not(unix))]
    listeners: Option<(CtrlC, CtrlBreak, CtrlClose)>,
}

/// Signals within this time count as one: Ctrl-C reaches this process directly, and again through a wrapper that
/// forwards it.
#[cfg(unix)]
const ONE_WISH: Duration = Duration::from_millis(200);

#[cfg(unix)]
impl Signals {
    /// Starts to listen. A signal that cannot be handled keeps its default action.
    pub fn new() -> Self {
        use tokio::signal::unix::{SignalKind, signal};
        Self {
            interrupt: signal(SignalKind::interrupt()).ok(),
            term: signal(SignalKind::terminate()).ok(),
            // nohup ignores SIGHUP, and so must its child.
            hangup: (!hangup_is_ignored())
                .then(SignalKind::hangup)
                .and_then(|kind| signal(kind).ok()),
            last: None,
        }
    }

    /// The next one. Those that come together count as one.
    pub async fn next(&mut self) -> Exit {
        loop {
            let exit = self.any().await;
            if self.last.is_none_or(|at| at.elapsed() > ONE_WISH) {
                self.last = Some(Instant::now());
                return exit;
            }
        }
    }

    async fn any(&mut self) -> Exit {
        async fn of(signal: &mut Option<tokio::signal::unix::Signal>) {
            match signal {
                Some(signal) => drop(signal.recv().await),
                None => std::future::pending().await,
            }
        }
        tokio::select! {
            () = of(&mut self.interrupt) => Exit::Interrupted,
            () = of(&mut self.term) => Exit::Terminated,
            () = of(&mut self.hangup) => Exit::Terminated,
        }
    }
}

/// Whether this process was started with SIGHUP ignored, as with nohup. A child inherits that, and survives the signal.
#[cfg(unix)]
fn hangup_is_ignored() -> bool {
    let mut shell = std::process::Command::new("/bin/sh");
    shell
        .args(["-c", "kill -HUP $$"])
        .status()
        .is_ok_and(|status| status.success())
}

impl Default for Signals {
    fn default() -> Self {
        Self::new()
    }
}

/// Windows has no signals: Ctrl-C and Ctrl-Break interrupt, and closing the window terminates.
#[cfg(not(unix))]
impl Signals {
    /// Starts to listen.
    pub fn new() -> Self {
        let listen = || Some((ctrl_c().ok()?, ctrl_break().ok()?, ctrl_close().ok()?));
        Self { listeners: listen() }
    }

    /// The next one.
    pub async fn next(&mut self) -> Exit {
        let Some((interrupted, broken, closed)) = &mut self.listeners else {
            let _ = tokio::signal::ctrl_c().await;
            return Exit::Interrupted;
        };
        tokio::select! {
            _ = interrupted.recv() => Exit::Interrupted,
            _ = broken.recv() => Exit::Interrupted,
            _ = closed.recv() => Exit::Terminated,
        }
    }
}

#[cfg(all(test, unix))]
mod tests {
    use futures::FutureExt as _;
    use rustix::process::{Signal, getpid, kill_process};
    use tokio::signal::unix::{SignalKind, signal};

    use super::*;

    /// finalize does not wait for signals while it changes an object.
    #[tokio::test]
    async fn ctrl_c_between_two_waits_is_not_lost() -> std::io::Result<()> {
        let mut signals = Signals::new();
        assert_eq!(signals.next().now_or_never(), None);
        let mut arrived = signal(SignalKind::interrupt())?;
        kill_process(getpid(), Signal::INT)?;
        arrived.recv().await;
        // The runtime of another test can deliver it, to one listener after the other.
        let next = tokio::time::timeout(Duration::from_secs(30), signals.next()).await;
        assert_eq!(next, Ok(Exit::Interrupted));
        Ok(())
    }
}

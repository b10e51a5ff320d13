//! Waits that outlast an API server which restarts, and say what they wait for.

use std::time::Duration;

use upkeep::{
    Error, Exit, Result,
    ui::{Waiting, human_duration},
};

use super::Work;

const POLL: Duration = Duration::from_millis(500);
/// For so long, an error can be the result of the last step: an election, an unmount, a load balancer.
const SETTLING: Duration = Duration::from_secs(60);
/// A connection to a machine that has lost its power gives no error.
const SILENCE: Duration = Duration::from_secs(30);

impl Work<'_> {
    /// Until `missing` returns nothing. `goal` follows "did not": `return`.
    pub(super) async fn wait(
        &self,
        node: &str,
        goal: &str,
        missing: impl AsyncFn() -> Result<Option<String>>,
    ) -> Result<()> {
        let mut line = Waiting::new(&self.ui, node);
        loop {
            let why = match tokio::time::timeout(SILENCE, missing()).await {
                Ok(Ok(None)) => return Ok(()),
                Ok(Ok(Some(why))) => why,
                Ok(Err(error)) => error.to_string(),
                Err(_) => "no response".to_owned(),
            };
            if line.began.elapsed() > self.options.limit {
                let error = self.expired(&format!("node/{node} did not {goal}")).caused_by(why);
                return Err(error.hint("check its console, or 'journalctl -b -u kubelet' on it"));
            }
            line.show(&why);
            tokio::time::sleep(POLL).await;
        }
    }

    pub(super) fn expired(&self, what: &str) -> Error {
        Error::new(
            Exit::Deadline,
            format!("{what} within {} (--step-timeout)", human_duration(self.options.limit)),
        )
    }

    /// Repeats work that fails after the first change.
    pub(super) async fn patiently<T>(&self, node: &str, work: impl AsyncFn() -> Result<T>) -> Result<T> {
        let mut line = Waiting::new(&self.ui, node);
        loop {
            match work().await {
                Err(error) if self.has_begun.get() && line.began.elapsed() < SETTLING.min(self.options.limit) => {
                    line.show(&error.to_string())
                }
                result => return result,
            }
            tokio::time::sleep(POLL * 2).await;
        }
    }

    /// `--gate`. `done` are the nodes of the last batch.
    pub(super) async fn gate(&self, command: &str, done: &[String], next: &[String]) -> Result<()> {
        let (shell, flag) = if cfg!(windows) { ("cmd", "/C") } else { ("sh", "-c") };
        let mut program = tokio::process::Command::new(shell);
        program
            .args([flag, command])
            .env("UPKEEP_DONE", done.join(" "))
            .env("UPKEEP_NEXT", next.join(" "))
            .stdin(std::process::Stdio::null())
            .kill_on_drop(true);
        let (mut line, mut last) = (Waiting::new(&self.ui, "--gate"), "it is running".to_owned());
        let tries = async {
            loop {
                line.show(&last);
                let output = program
                    .output()
                    .await
                    .map_err(|error| Error::failed("cannot run --gate").caused_by(error))?;
                let said = [output.stdout, output.stderr].concat();
                last = String::from_utf8_lossy(&said)
                    .trim()
                    .lines()
                    .last()
                    .map_or_else(|| output.status.to_string(), str::to_owned);
                match output.status.code() {
                    Some(0) => return Ok(()),
                    Some(126 | 127) => return Err(Error::failed("cannot run --gate").caused_by(&last)),
                    _ => tokio::time::sleep(POLL * 4).await,
                }
            }
        };
        let ended = tokio::time::timeout(self.options.limit, tries).await;
        ended.map_err(|_| self.expired("--gate did not succeed").caused_by(last))?
    }
}

//! The steps on a node while the CNI is still installed.

use std::time::{Duration, Instant};

use upkeep::ssh::{Host, Script};

use super::{Cleaner, ROUNDS, STEP, node, reasons};
use crate::decide::{
    plan::sandboxes::remove_stopped,
    removal::{NodePlan, outcome::Reason},
};

/// Succeeds if no process has one of the names in the input.
const HAS_ENDED: Script = Script::new(r#"names=$(cat); ! cat /proc/[0-9]*/comm 2>/dev/null | grep -qxF "$names""#);
/// The usual grace period of a pod.
const ENDING: Duration = Duration::from_secs(30);

impl Cleaner<'_> {
    /// Makes a node that was evacuated stop using the CNI: removes the sandboxes that are left, such as those of
    /// DaemonSets, and the CNI configuration. `name` is the beginning of the names of its backup.
    ///
    /// # Errors
    /// The node still uses the CNI, or that is unknown.
    pub async fn detach(&self, host: &Host, earlier: &NodePlan, name: &str) -> Result<(), Reason> {
        let mut last = Reason::new("its agent writes the CNI configuration again");
        for round in 0..ROUNDS {
            node::idle(host, STEP, self.ui).await?;
            let (machine, output) = self.read(host).await;
            let local = machine.local?;
            let now = self.removal.on(host.node(), &local);
            if let Some(refusal) = now.refusals.into_iter().next() {
                return Err(refusal.into());
            }
            let stopped = remove_stopped(&local, &(&earlier.sandboxes - &now.sandboxes));
            let batches = [stopped, now.first, now.retire].concat();
            if batches.is_empty() {
                return Ok(());
            }
            if round == 0 {
                self.save(host, (&local, &output), &now.files, name).await?;
            }
            if self.is_interrupted() {
                return Err(super::interrupted());
            }
            last = match node::apply(self.permit, host, &batches, STEP).await {
                Ok(failures) => reasons(failures).pop().unwrap_or(last),
                Err(error) => error.into(),
            };
        }
        Err(last)
    }

    /// Waits for the processes of an agent whose DaemonSet was just deleted. If they stay, the node refuses afterwards.
    pub async fn agent_ended(&self, host: &Host) {
        let names: Vec<&str> = self
            .removal
            .target
            .entries()
            .flat_map(|entry| &entry.processes)
            .map(String::as_str)
            .collect();
        let (names, began) = (names.join("\n"), Instant::now());
        (self.at)(host.node(), "waiting for the end of the agent");
        while began.elapsed() < ENDING && !self.is_interrupted() {
            match host.run(HAS_ENDED, names.as_bytes(), self.limit).await {
                Ok(output) if output.code != 0 => tokio::time::sleep(Duration::from_millis(500)).await,
                _ => return,
            }
        }
    }
}

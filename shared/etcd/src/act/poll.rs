//! Waits for one step of a plan.
//!
//! An observation reads all members and nodes, which slows a control plane that is starting. So a wait only polls the
//! components of the one node that it waits for, and the runner observes everything again afterwards.

use std::time::{Duration, Instant};

use upkeep::{Result, maintenance::Wait};
use upkeep_node::health::{Depth, Fault, View, Watch};

use super::runner::Runner;
use crate::{
    facts::Local,
    gather::machines::health,
    plan::{Action, Goal, Operation, Step, plan},
};

/// A poll sees neither other failures nor causes, so an observation follows after this time at the latest.
const INTERVAL: Duration = Duration::from_secs(15);
/// A [`Wait`] pauses for a fixed time, and handles signals. Each poll adds so much more to that, up to [`LONGEST`].
const GROWTH: Duration = Duration::from_millis(250);
const LONGEST: Duration = Duration::from_millis(1_500);

impl Runner<'_> {
    /// Directly after a repair, a whole observation would only show that the node starts. So the planned wait comes first.
    pub(super) async fn await_effect(&mut self, wait: &mut Wait<'_>, goal: &Goal) -> Result<()> {
        let is_polled = |step: &&Step| matches!(step.action, Action::Wait { links: Some(_), .. });
        match self.plan.steps.first().filter(is_polled).cloned() {
            Some(step) if matches!(self.operation, Operation::Recover { .. }) => {
                self.poll(wait, goal, &step, None).await
            }
            _ => Ok(()),
        }
    }

    /// Returns when the condition of a waiting step holds, or a whole observation is due.
    pub(super) async fn await_step(&mut self, wait: &mut Wait<'_>, goal: &Goal, step: &Step) -> Result<()> {
        let fault: Option<Fault> = self
            .local(&step.member)
            .and_then(|local| local.control_plane.fault().cloned())
            .filter(|_| matches!(step.action, Action::Wait { links: Some(_), .. }));
        self.poll(wait, goal, step, fault).await
    }

    async fn poll(&mut self, wait: &mut Wait<'_>, goal: &Goal, step: &Step, fault: Option<Fault>) -> Result<()> {
        let Action::Wait { until, .. } = step.action else {
            return Ok(());
        };
        let (what, began) = (format!("until {} {until}", step.member), Instant::now());
        let mut reason: String = fault.as_ref().map(Fault::reason).unwrap_or_default();
        let (mut watch, mut pause): (Option<Watch>, Duration) = (self.watch(step), Duration::ZERO);
        while began.elapsed() < INTERVAL {
            wait.pause(&what, &reason).await?;
            tokio::time::sleep(pause).await;
            pause = LONGEST.min(pause + GROWTH);
            let Some(watch) = &mut watch else {
                match self.still_waits(goal, step).await {
                    true => continue,
                    false => break,
                }
            };
            let Ok(Some((link, symptom))) = watch.poll().await else {
                break;
            };
            // The last diagnosis also has the error behind this symptom.
            let known = fault.as_ref().filter(|fault| fault.link == link);
            reason = known.map_or(symptom, Fault::reason);
        }
        Ok(())
    }

    fn local(&self, node: &str) -> Option<&Local> {
        let machine = self
            .observation
            .facts
            .machines
            .iter()
            .find(|machine| machine.node == node)?;
        machine.local.as_ref().ok()
    }

    /// `None`: the step waits for members of etcd, or its node could not be read.
    fn watch(&self, step: &Step) -> Option<Watch> {
        let Action::Wait { links: Some(links), .. } = &step.action else {
            return None;
        };
        let (host, local) = (self.observation.hosts.get(&step.member)?, self.local(&step.member)?);
        let view = View {
            depth: Depth::Proofs,
            ..View::default()
        };
        let (view, pace): (View, u32) = (health::of_node(&view, local), local.control_plane.health.pace);
        Some(Watch::new(host.clone(), links.clone(), view, pace))
    }

    /// A restore waits for members, for which it needs no diagnosis of nodes. Other operations make none anyway.
    async fn still_waits(&mut self, goal: &Goal, step: &Step) -> bool {
        if !matches!(self.operation, Operation::Restore { .. }) {
            return false;
        }
        self.observation = self.access.observe().await;
        plan(goal, &self.cluster(), &self.history).is_ok_and(|plan| plan.steps.first() == Some(step))
    }
}

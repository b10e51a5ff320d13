//! The steps that remain of an operation, from the current state. Pure.
//!
//! Only the first step runs; then the plan is made again. So each step is checked directly before, a second run
//! continues, and an empty plan verifies the result.

mod certificates;
mod cluster;
mod cluster_reset;
mod control_plane;
mod copies;
mod goal;
mod manifests;
mod members;
mod recover;
mod renewal;
mod restarts;
mod restore;
mod restoring;
mod result;
mod servers;
mod service;
mod space;
mod step;
mod survivors;
#[cfg(test)]
mod tests;
mod unread;

use std::{ops::RangeInclusive, time::Duration};

use upkeep::{Error, Result, hint::Remark};
use upkeep_node::health::{Link, Repair, Swap};

pub use self::{
    cluster::{Cluster, Node},
    goal::{Goal, NewMember, Operation, Snapshot, Source},
    step::{Action, Issued, Step, Task},
    unread::await_unread,
};
use crate::decide::own_command;

/// What remains to be done.
#[derive(Debug, Clone, Default)]
pub struct Plan {
    pub steps: Vec<Step>,
    pub warnings: Vec<String>,
    /// For the end: why there was nothing to do, or what the user does next.
    pub notes: Vec<Remark>,
    /// What it cannot repair. Then the exit code is 4.
    pub left: Vec<String>,
}

/// What this run has done. The state does not show all of it.
#[derive(Debug, Clone, Default)]
pub struct History {
    pub steps: Vec<Step>,
    /// The time since the last repair, or since the beginning.
    pub elapsed: Duration,
}

impl History {
    fn has(&self, is_it: impl Fn(&Action) -> bool) -> bool {
        self.steps.iter().any(|step| is_it(&step.action))
    }
}

/// Each step changes `cluster`, so that the rules of the next one see its result.
struct Planner<'a> {
    cluster: Cluster,
    history: &'a History,
    plan: Plan,
}

/// # Errors
/// A refusal of any step.
pub fn plan(goal: &Goal, cluster: &Cluster, history: &History) -> Result<Plan> {
    let mut planner = Planner {
        cluster: cluster.clone(),
        history,
        plan: Plan::default(),
    };
    if !matches!(goal, Goal::Recover | Goal::Renew | Goal::Restore(_)) {
        cluster.check_quorum()?;
    }
    match goal {
        Goal::MoveLeader { from, to } => planner.move_leader(*from, *to)?,
        Goal::Remove(id) => planner.remove(*id)?,
        Goal::Add { new, learner } => planner.add(new, *learner)?,
        Goal::Promote(id) => planner.promote(*id)?,
        Goal::Update(id, url) => planner.update(*id, url)?,
        Goal::Replace { old, new, .. } => planner.replace(*old, new)?,
        Goal::Defrag(only) => planner.defrag(*only)?,
        Goal::Recover => planner.recover(false)?,
        Goal::Renew => planner.recover(true)?,
        Goal::Restore(restoring) => planner.restore(restoring)?,
    }
    Ok(planner.plan)
}

impl Planner<'_> {
    fn push(&mut self, member: &str, action: Action) -> &mut Step {
        let at = self.plan.steps.len();
        self.plan.steps.push(Step {
            member: member.to_owned(),
            action,
            after: None,
            risk: None,
            restarts_api_server: false,
        });
        &mut self.plan.steps[at]
    }

    fn wait(&mut self, member: &str, until: &'static str) {
        self.plan.steps.push(Step::wait(member, until));
    }

    fn await_links(&mut self, node: &str, until: &'static str, links: RangeInclusive<Link>) {
        let (hints, links) = (Vec::new(), Some(links));
        self.push(node, Action::Wait { until, hints, links });
    }

    /// Those that this run has made or planned on a node.
    fn tasks(&self, node: &Node) -> Vec<&Task> {
        let steps = self
            .history
            .steps
            .iter()
            .chain(&self.plan.steps)
            .filter(|step| step.member == node.name);
        steps
            .filter_map(|step| match &step.action {
                Action::OnNode(task) => Some(task),
                _ => None,
            })
            .collect()
    }

    /// If a repair has not helped, the end of the run shows why.
    fn once(&mut self, node: &Node, task: Task) {
        if !self.tasks(node).contains(&&task) {
            self.on(node, task);
        }
    }

    fn on(&mut self, node: &Node, task: Task) -> &mut Step {
        if task.starts_kubelet() && node.local.control_plane.health.swap == Swap::Removable {
            self.once(node, Task::Repair(Repair::SwapOff));
        }
        let restarts_api_server: bool = task.restarts_api_server(&node.local);
        let step: &mut Step = self.push(&node.name, Action::OnNode(task));
        step.restarts_api_server = restarts_api_server;
        step
    }
}

/// A refusal whose reason the status explains.
fn refusal(why: impl Into<String>) -> Error {
    Error::refused(why).hint(upkeep::hint::run("the status shows the reason", own_command(&[])))
}

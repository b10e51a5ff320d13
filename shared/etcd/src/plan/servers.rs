//! `recover` for the servers of k3s, whose one unit has etcd or SQLite, the control plane and the kubelet.

use upkeep::{Error, Exit, Result, installer::K3S};
use upkeep_node::health::{Fault, Link, Outlook, Repair};

use super::{Node, Planner, Task};
use crate::metrics::Alarm;

impl Planner<'_> {
    pub fn recover_servers(&mut self, renews: bool) -> Result<()> {
        let servers: Vec<Node> = self.cluster.control_plane().cloned().collect();
        if renews {
            let names: Vec<String> = servers.iter().map(|node| node.name.clone()).collect();
            return Err(Error::refused("k3s issues its certificates itself")
                .hint(upkeep::hint::on_nodes(&names, K3S.renewal(None)).prefixed("one after another"))
                .hint(format!(
                    "an agent gets new ones at each start of its unit {}",
                    K3S.agent_unit
                )));
        }
        let can_serve: bool = self.cluster.lacks_etcd || self.cluster.margin().has_quorum();
        // A server works only with a quorum, so all start before the first wait.
        for node in &servers {
            self.start_server(node);
        }
        for node in &servers {
            let before: usize = self.plan.steps.len();
            self.repair_host(node);
            // The next restart would end the quorum.
            if can_serve && self.plan.steps.len() > before {
                self.await_server(node);
            }
        }
        if can_serve && self.cluster.alarms.contains(&Alarm::NoSpace) {
            self.free_space()?;
        }
        let has_steps: bool = !self.plan.steps.is_empty();
        let lacks_servers: bool = !can_serve && !has_steps && servers.len() * 2 <= self.cluster.voters().count();
        for node in &servers {
            let is_hopeless: bool = lacks_servers || node.local.control_plane.fault().is_some_and(Fault::needs_user);
            if !is_hopeless && (has_steps || self.is_worth_a_wait(&node.local.control_plane)) {
                self.await_server(node);
            }
        }
        if !can_serve && self.plan.steps.is_empty() {
            return Err(self.without_quorum(&servers));
        }
        let has_changes: bool = self
            .history
            .steps
            .iter()
            .chain(&self.plan.steps)
            .any(|step| step.is_change());
        if has_changes && !self.cluster.lacks_etcd {
            self.test_write();
        }
        Ok(())
    }

    fn start_server(&mut self, node: &Node) {
        let start: Option<&Repair> = node.local.control_plane.fault().and_then(|fault| fault.repair.as_ref());
        if let Some(start @ Repair::Start(_)) = start {
            self.once(node, Task::Repair(start.clone()));
        }
    }

    fn await_server(&mut self, node: &Node) {
        let last = self.plan.steps.iter().rfind(|step| step.member == node.name);
        if last.is_none_or(|step| step.is_change()) {
            self.await_links(&node.name, "has a working control plane", Link::Kubelet..=Link::Node);
        }
    }

    /// A reset of etcd is no answer to a server that does not start.
    fn without_quorum(&self, servers: &[Node]) -> Error {
        let faults = servers
            .iter()
            .filter_map(|node| Some((&node.name, node.local.control_plane.fault()?)));
        let own: Vec<(&String, &Fault)> = faults.filter(|(_, fault)| is_own(fault)).collect();
        if own.is_empty() {
            return self.cluster.survivors();
        }
        let error = Error::new(
            Exit::Incomplete,
            "etcd has no quorum, and recover cannot start enough servers",
        );
        own.into_iter().fold(error, |error, (node, fault)| {
            error
                .caused_by(format!("node {node}: {}", fault.text()))
                .hint(&fault.hint)
        })
    }
}

/// Without a quorum, the controllers of a server lose their election, and it exits.
fn is_own(fault: &Fault) -> bool {
    let has_lost_election: bool = fault.evidence.iter().any(|line| line.contains("leaderelection lost"));
    fault.outlook == Outlook::Lasts || (fault.outlook == Outlook::Crashes && !has_lost_election)
}

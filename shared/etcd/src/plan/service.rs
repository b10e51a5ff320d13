//! Members that systemd runs, as with Kubespray.

use upkeep::installer::ETCD_SERVICE;
use upkeep_node::health::{Link, Repair};

use super::{Planner, Task, cluster::Peer, recover::STARTING};

impl Planner<'_> {
    /// Starts the stopped ones, and enables the disabled ones. Returns the nodes whose member is worth a wait.
    pub fn start_services(&mut self) -> Vec<String> {
        let nodes = self.cluster.nodes.iter().filter(|node| node.local.has_service());
        let mut starting: Vec<String> = Vec::new();
        for node in Vec::from_iter(nodes.cloned()) {
            let peer: Option<&Peer> = self
                .cluster
                .members
                .iter()
                .find(|peer| self.cluster.runs_on(peer, &node));
            let is_removed: bool = self.cluster.has_list && !peer.is_some_and(|peer| peer.member.is_started());
            let needs_user: bool = node.local.control_plane.lasting_fault(Link::Etcd).is_some();
            let works: bool = peer.is_some_and(Peer::works);
            if is_removed || needs_user {
                continue;
            }
            if let Some(why) = node.why_not_start() {
                let note = format!("etcd is not started on node {}: {why}", node.name);
                self.plan.notes.extend((!node.local.is_running).then_some(note.into()));
                continue;
            }
            let unit: String = ETCD_SERVICE.unit.to_owned();
            if node.local.control_plane.health.disabled.contains(&unit) {
                self.once(&node, Task::Repair(Repair::Enable(unit)));
            }
            if works {
                continue;
            }
            if !node.local.is_running {
                self.once(&node, Task::StartService);
            }
            if self.history.elapsed < STARTING || self.plan.steps.iter().any(|step| step.member == node.name) {
                starting.push(node.name);
            }
        }
        starting
    }
}

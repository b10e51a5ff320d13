//! What has to work besides etcd: the runtime, the kubelet, and the other static pods.

use std::time::Duration;

use upkeep::{Error, Result, hint::say, installer::ETCD_SERVICE};
use upkeep_node::health::{Link, Outlook, Repair, Serving, Swap};

use super::{Node, Planner, Task, restarts::with_old_certificates};
use crate::facts::control_plane::{API_SERVER, COMPONENTS, ControlPlane};

/// For so long after the last repair, a control plane can still be starting, and electing its leaders.
const STARTING: Duration = Duration::from_secs(120);
/// The same for a kubelet, and for a container that it starts at once. systemd pauses for 10 s.
pub const PROMPTLY: Duration = Duration::from_secs(15);

impl Planner<'_> {
    pub fn start_runtime(&mut self, node: &Node) {
        let plane: &ControlPlane = &node.local.control_plane;
        if plane.lasting_fault(Link::Runtime).is_none() {
            for unit in plane.health.stopped.iter().filter(|unit| *unit != "kubelet") {
                self.once(node, Task::Repair(Repair::Start(unit.clone())));
            }
        }
    }

    /// The repairs of the diagnosis that have no rule of their own here.
    pub fn repair_host(&mut self, node: &Node) {
        let plane: &ControlPlane = &node.local.control_plane;
        let of_fault: Option<Repair> = plane.fault().and_then(|fault| match fault.repair.as_ref()? {
            // It would end a member that runs.
            Repair::Restart(unit) if unit == "docker" && node.local.is_running => None,
            Repair::Restart(unit) if unit == fault.component => fault.repair.clone(),
            Repair::Resume(..) | Repair::RestoreCa | Repair::PruneImages(_) => fault.repair.clone(),
            _ => None,
        });
        // A boot starts an enabled unit, so that of etcd needs the checks of a start.
        let disabled = plane.health.disabled.iter().filter(|unit| *unit != ETCD_SERVICE.unit);
        for repair in of_fault.into_iter().chain(disabled.cloned().map(Repair::Enable)) {
            self.once(node, Task::Repair(repair));
        }
    }

    pub fn start_kubelet(&mut self, node: &Node) {
        self.start_runtime(node);
        // With swap on, it is active for a moment at each try.
        let is_down: bool = !["active", ""].contains(&node.local.kubelet.as_str())
            || (node.local.control_plane.health.swap != Swap::Harmless && !node.local.is_running);
        // systemd already tries again, and this run has changed nothing that could help.
        let is_in_vain: bool = self.tasks(node).is_empty()
            && node.local.control_plane.fault().is_some_and(|fault| {
                fault.link <= Link::Kubelet && fault.outlook == Outlook::Crashes && fault.repair.is_none()
            });
        if is_down
            && !is_in_vain
            && self.kubelet_obstacle(node).is_none()
            && !self.tasks(node).iter().any(|task| task.starts_kubelet())
        {
            self.on(node, Task::StartKubelet);
        }
    }

    pub fn check_kubelet(&self, node: &Node) -> Result<()> {
        self.kubelet_obstacle(node).map_or(Ok(()), |why| {
            Err(Error::refused(format!(
                "the kubelet of node {} would not start again: {why}",
                node.name
            ))
            .hint(
                node.local
                    .control_plane
                    .fault()
                    .map_or(say("correct that first"), |fault| fault.hint.clone()),
            ))
        })
    }

    /// After etcd. With `is_rewound`, its revision is lower than the one that they have seen.
    pub fn start_control_plane(&mut self, is_rewound: bool) {
        let will_have_etcd = |node: &&Node| match node.peer_url() {
            Some(url) => {
                self.cluster.at(url).is_some_and(|peer| peer.votes && peer.works())
                    || self
                        .plan
                        .steps
                        .iter()
                        .any(|step| step.member == node.name && !step.is_change())
            }
            None => !self.cluster.is_stacked,
        };
        let mut nodes: Vec<Node> = self.cluster.control_plane().filter(will_have_etcd).cloned().collect();
        // Those that are down lose nothing by a restart, so they wait for no other.
        nodes.sort_by_key(|node| node.local.control_plane.serves());
        for node in &nodes {
            let Some(names) = self.to_restart(node, is_rewound) else {
                continue;
            };
            let takes_turns: bool = node.local.control_plane.serves() && !names.is_empty();
            if takes_turns
                && !nodes
                    .iter()
                    .filter(|other| other.name != node.name)
                    .all(|other| self.await_api_server(other))
            {
                return self.plan.left.push(format!(
                    "the static pods of node {} are not restarted while another API server is down",
                    node.name
                ));
            }
            self.on(node, Task::Restart(names));
        }
        let has_steps: bool = !self.plan.steps.is_empty();
        for node in &nodes {
            if has_steps || self.is_worth_a_wait(&node.local.control_plane) {
                let first: Link = node
                    .local
                    .control_plane
                    .fault()
                    .map_or(Link::ApiServer, |fault| fault.link);
                self.await_links(&node.name, "has a working control plane", first..=Link::Node);
            }
        }
    }

    /// A node without a fault and without a proof was not examined.
    pub fn is_worth_a_wait(&self, plane: &ControlPlane) -> bool {
        let patience: Duration = plane
            .fault()
            .map_or(STARTING, |fault| fault.patience(!self.history.steps.is_empty()));
        !plane.works() && self.history.elapsed < patience
    }

    /// Returns false if its API server has had enough time.
    fn await_api_server(&mut self, node: &Node) -> bool {
        let has_just_changed: bool = self
            .plan
            .steps
            .iter()
            .rfind(|step| step.member == node.name)
            .is_some_and(|step| step.kind() == "restart");
        if !has_just_changed && node.local.control_plane.serves() {
            return true;
        }
        let can_start: bool = has_just_changed || self.history.elapsed < STARTING;
        if can_start {
            self.await_links(&node.name, "has a ready API server", Link::ApiServer..=Link::ApiServer);
        }
        can_start
    }

    /// The pods that hold old certificates or connections. An empty list ends the back-off of one that has crashed.
    fn to_restart(&self, node: &Node, is_rewound: bool) -> Option<Vec<String>> {
        let (plane, tasks) = (&node.local.control_plane, self.tasks(node));
        let has_waited: bool =
            self.plan.steps.is_empty() && (self.history.steps.is_empty() || self.history.elapsed > PROMPTLY);
        // After an outage of its member, it pauses for up to two minutes before it connects again.
        let misses_etcd: bool = has_waited
            && (self.cluster.is_stacked || node.local.has_service())
            && plane
                .started
                .get(COMPONENTS[0])
                .is_some_and(|started| plane.now - started > 60)
            && plane.health.serving == Serving::WithoutEtcd;
        let mut names: Vec<String> = with_old_certificates(&node.local, &tasks);
        for name in COMPONENTS {
            let has_old_view: bool = is_rewound || (misses_etcd && name == API_SERVER);
            if has_old_view && names.iter().all(|known| known != name) {
                names.push(name.to_owned());
            }
        }
        names.retain(|name| {
            !tasks
                .iter()
                .any(|task| matches!(task, Task::Restart(done) if done.contains(name)))
        });
        let is_late: bool = has_waited
            && plane.lasting_fault(Link::Node).is_none()
            && COMPONENTS
                .iter()
                .any(|name| plane.has(name) && !plane.started.contains_key(*name))
            && !tasks.contains(&&Task::Restart(Vec::new()));
        let can_restart: bool =
            self.kubelet_obstacle(node).is_none() && (plane.health.stopped.is_empty() || !self.plan.steps.is_empty());
        (can_restart && (is_late || !names.is_empty())).then_some(names)
    }
}

//! `recover`: the repairs that lose no data, the gentlest first.

use std::time::Duration;

use upkeep::{
    Error, Result,
    hint::{remark, run},
};
use upkeep_node::health::Link;

use super::{
    Action, Node, Planner, Task,
    cluster::{Life, Peer},
    control_plane::PROMPTLY,
    refusal,
};
use crate::{
    Id,
    decide::own_command,
    facts::{Manifest, RESTORE},
    metrics::Alarm,
};

/// A kubelet reads its manifests every 20 s. So a member can be about to start, because of an earlier run.
pub const STARTING: Duration = Duration::from_secs(45);
/// The longest pause of a kubelet before a start. It applies unless the log shows that etcd has crashed.
const BACK_OFF: Duration = Duration::from_secs(300);

/// kubeadm adds a member before it writes its manifest, which the kubelet reads every 20 seconds.
const JOINING: Duration = Duration::from_secs(60);
/// In seconds: a manifest of this age can belong to a join that still pulls the image of etcd.
const NEW_MANIFEST: i64 = 600;

impl Planner<'_> {
    /// `renews` is `--renew-certs`.
    pub fn recover(&mut self, renews: bool) -> Result<()> {
        if let Some((node, restore)) = self
            .cluster
            .nodes
            .iter()
            .find_map(|node| Some((node, node.local.restore.as_ref()?)))
        {
            let hint = upkeep::hint::run(
                "continue it",
                own_command(&["recover", &format!("--from={}", restore.from)]),
            );
            return Err(
                Error::refused(format!("a restore has not finished: node {} has {RESTORE}", node.name)).hint(hint),
            );
        }
        self.cluster.check_one_cluster()?;
        if self.cluster.alarms.contains(&Alarm::Corrupt) {
            return Err(refusal(
                "the alarm CORRUPT is active: only you can decide which data are right",
            ));
        }
        if self.cluster.nodes.iter().any(|node| node.local.is_k3s()) {
            return self.recover_servers(renews);
        }
        if renews
            && self
                .cluster
                .kubeadm_nodes()
                .chain(self.cluster.control_plane())
                .next()
                .is_none()
        {
            return Err(
                Error::refused("--renew-certs needs root on the nodes of a kubeadm cluster").hint("add --sudo"),
            );
        }
        self.repair_nodes(renews);
        if renews {
            self.name_unrenewed();
        }
        if self.cluster.margin().has_quorum() && self.cluster.has_list {
            self.remove_unstarted()?;
            if self.cluster.alarms.contains(&Alarm::NoSpace) {
                self.free_space()?;
            }
            self.name_failed();
        } else if self.plan.steps.is_empty() {
            // Without an earlier status, nothing shows that a single member is the only one.
            let is_alone: bool = matches!(&self.cluster.nodes[..], [node] if node.local.is_stopped() && node.local.has_member())
                && self.cluster.addresses.len() == 1;
            let error = if self.cluster.is_lost || is_alone {
                self.cluster.survivors()
            } else {
                self.cluster.no_access()
            };
            let error: Error = self.plan.left.iter().fold(error, Error::caused_by);
            let notes = self.plan.notes.iter();
            return Err(notes.fold(error, |error, note| error.caused_by(&note.text).hint(&note.hints)));
        }
        self.start_control_plane(false);
        if self
            .history
            .steps
            .iter()
            .chain(&self.plan.steps)
            .any(|step| step.is_change())
        {
            self.test_write();
        }
        self.name_live_data();
        Ok(())
    }

    pub fn test_write(&mut self) {
        if !self.history.has(|action| *action == Action::TestWrite) {
            self.push("", Action::TestWrite);
        }
    }

    /// All nodes are repaired before the first wait: a member works only with a quorum.
    fn repair_nodes(&mut self, renews: bool) {
        // Their etcd is external, or a service.
        for node in Vec::from_iter(
            self.cluster
                .control_plane()
                .filter(|node| !self.cluster.is_stacked && node.manifest().is_none())
                .cloned(),
        ) {
            self.repair(&node, renews);
        }
        let mut starting: Vec<String> = self.start_services();
        for node in self.cluster.kubeadm_nodes().cloned().collect::<Vec<Node>>() {
            let peer = node.peer_url().and_then(|url| self.cluster.at(url));
            let peer = peer
                .or(self.cluster.members.iter().find(|peer| peer.name == node.member()))
                .cloned();
            if self.cluster.has_list && !peer.as_ref().is_some_and(|peer| peer.member.is_started()) {
                continue;
            }
            // A kubelet that starts would start such a member.
            if !self.may_start(&node) {
                continue;
            }
            self.repair(&node, renews);
            if peer.as_ref().is_some_and(Peer::works) {
                continue;
            }
            let has_steps = self.plan.steps.iter().any(|step| step.member == node.name);
            if !has_steps && node.local.control_plane.lasting_fault(Link::Etcd).is_some() {
                continue;
            }
            let is_up = peer.is_some_and(|peer| peer.life == Life::Waits);
            // Enough members run: they are electing a leader.
            let running = self.cluster.voters().filter(|peer| peer.answers).count();
            let awaits_list = !self.cluster.has_list && self.history.elapsed < STARTING;
            let can_work = !is_up || awaits_list || running >= self.cluster.margin().need;

            let is_due = !node.local.is_running && node.local.kubelet == "active" && !node.local.has_crashed();
            let patience = match () {
                () if !node.local.control_plane.health.stopped.is_empty() || node.local.reports_damage() => PROMPTLY,
                () if is_due || (node.local.is_running && !self.tasks(&node).is_empty()) => BACK_OFF,
                () => STARTING,
            };
            // Its cause can be gone, while the kubelet still pauses.
            let is_repaired: bool = self.tasks(&node).iter().any(|task| matches!(task, Task::Issue(_)));
            let is_late: bool = !has_steps && self.tasks(&node).is_empty() && self.history.elapsed > PROMPTLY;
            if (is_repaired || is_late)
                && !node.local.is_running
                && patience != PROMPTLY
                && self.kubelet_obstacle(&node).is_none()
            {
                self.once(&node, Task::StartKubelet);
            }
            if can_work && (has_steps || self.history.elapsed < patience) {
                starting.push(node.name);
            }
        }
        for name in &starting {
            self.await_member(name);
        }
    }

    /// The diagnosis of a node has no probe for a service of etcd.
    pub fn await_member(&mut self, name: &str) {
        let is_pod: bool = self.cluster.kubeadm_nodes().any(|node| node.name == name);
        match is_pod {
            true => self.await_links(name, "is healthy", Link::Etcd..=Link::Etcd),
            false => self.wait(name, "is healthy"),
        }
    }

    fn repair(&mut self, node: &Node, renews: bool) {
        self.repair_host(node);
        self.issue_certificates(node, renews);
        self.put_back(node);
        self.start_kubelet(node);
    }

    fn may_start(&mut self, node: &Node) -> bool {
        if node.manifest().is_none() {
            return false;
        }
        if node.local.is_running && node.local.manifest().is_some() {
            return true;
        }
        if let Some(why) = node.why_not_start() {
            self.plan
                .notes
                .push(format!("etcd is not started on node {}: {why}", node.name).into());
            return false;
        }

        true
    }

    fn remove_unstarted(&mut self) -> Result<()> {
        let is_unstarted =
            |peer: &&Peer| !peer.member.is_started() && peer.life == Life::Failed && self.cluster.owner.is_none();
        for id in self
            .cluster
            .members
            .iter()
            .filter(is_unstarted)
            .map(Peer::id)
            .collect::<Vec<Id>>()
        {
            let urls: Vec<String> = self.peer(id)?.member.peer_urls.clone();
            if let Some(node) = self.joining_node(&urls) {
                self.plan.left.push(format!(
                    "member {id} has not started, and is kept because node {node} is joining"
                ));
                continue;
            }
            if self.history.elapsed < JOINING {
                self.wait(&id.to_string(), "has started, for a minute: its node may be joining");
            }
            self.plan
                .warnings
                .push(format!("member {id} ({}) never started", urls.join(", ")));
            self.remove(id)?;
        }
        Ok(())
    }

    /// The node at one of these peer URLs, if it has just received a manifest of etcd.
    fn joining_node(&self, peer_urls: &[String]) -> Option<String> {
        let is_new = |manifest: &Manifest| self.cluster.now.as_second() - manifest.modified < NEW_MANIFEST;
        let has_url = |manifest: &Manifest| {
            let mut flags = manifest.command.iter();
            flags.any(|flag| {
                flag.strip_prefix("--initial-advertise-peer-urls=")
                    .is_some_and(|url| peer_urls.iter().any(|own| own == url))
            })
        };
        let is_joining = |node: &&Node| node.local.manifest().is_some_and(|one| is_new(one) && has_url(one));
        self.cluster.nodes.iter().find(is_joining).map(|node| node.name.clone())
    }

    fn name_failed(&mut self) {
        for peer in self
            .cluster
            .voters()
            .filter(|peer| peer.life == Life::Failed && self.cluster.owner.is_none() && !self.cluster.is_unread(peer))
        {
            let command = own_command(&["replace", &peer.name, &peer.name]);
            self.plan.notes.push(remark(
                format!("the member {} has failed", peer.name),
                run("if it cannot start with its data, replace it", command),
            ));
        }
    }
}

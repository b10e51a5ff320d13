//! `recover`: the repairs that lose no data, the gentlest first.

use std::{cmp::Reverse, time::Duration};

use upkeep::{Error, Result};
use upkeep_etcd::{Id, metrics::Alarm};

use super::{
    Action, Cluster, Node, Planner, Task,
    cluster::{Life, Peer},
    refusal,
};
use crate::{
    decide::{advice, own_command},
    facts::{Layout, RESTORE},
};

/// A kubelet reads its manifests every 20 s. So a member can be about to start, because of an earlier run.
const STARTING: Duration = Duration::from_secs(45);
/// The longest pause of a kubelet before a start. It applies unless the log shows that etcd has crashed.
const BACK_OFF: Duration = Duration::from_secs(300);

impl Planner<'_> {
    pub fn recover(&mut self) -> Result<()> {
        if let Some((node, restore)) = self
            .cluster
            .nodes
            .iter()
            .find_map(|node| Some((node, node.local.restore.as_ref()?)))
        {
            let hint = format!(
                "continue it: '{}'",
                own_command(&["recover", &format!("--from={}", restore.from)])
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
        self.repair_nodes();
        if self.cluster.margin().has_quorum() && self.cluster.has_list {
            self.remove_unstarted()?;
            if self.cluster.alarms.contains(&Alarm::NoSpace) {
                self.free_space()?;
            }
            self.name_failed();
        } else if self.plan.steps.is_empty() {
            return Err(if self.cluster.is_lost {
                self.cluster.survivors()
            } else {
                self.cluster.no_access()
            });
        }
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
    fn repair_nodes(&mut self) {
        let mut starting: Vec<String> = Vec::new();
        for node in self.cluster.kubeadm_nodes().cloned().collect::<Vec<Node>>() {
            let peer = node.peer_url().and_then(|url| self.cluster.at(url));
            let peer = peer
                .or(self.cluster.members.iter().find(|peer| peer.name == node.member()))
                .cloned();
            if self.cluster.has_list && !peer.as_ref().is_some_and(|peer| peer.member.is_started()) {
                continue;
            }
            self.issue_certificates(&node);
            if peer.as_ref().is_some_and(Peer::works) || (!node.local.is_running && !self.start_again(&node)) {
                continue;
            }
            let is_repaired = self
                .history
                .steps
                .iter()
                .chain(&self.plan.steps)
                .any(|step| step.member == node.name);
            let is_up = peer.is_some_and(|peer| peer.life == Life::Waits);
            // Enough members run: they are electing a leader.
            let running = self.cluster.voters().filter(|peer| peer.answers).count();
            let awaits_list = !self.cluster.has_list && self.history.elapsed < STARTING;
            let can_work = !is_up || awaits_list || running >= self.cluster.margin().need;

            let is_due = !node.local.is_running && node.local.kubelet == "active" && !node.local.has_crashed();
            if can_work && (is_repaired || self.history.elapsed < if is_due { BACK_OFF } else { STARTING }) {
                starting.push(node.name);
            }
        }
        starting.iter().for_each(|name| self.wait(name, "is healthy"));
    }

    /// Whether the kubelet starts etcd afterwards.
    fn start_again(&mut self, node: &Node) -> bool {
        let Some(manifest) = node.manifest() else { return false };
        let danger = if node.flag("force-new-cluster").is_some_and(|value| value != "false") {
            Some("its manifest has --force-new-cluster")
        } else if manifest.has_mapped_data {
            Some("its manifest mounts another folder at --data-dir, which was not read")
        } else {
            (!node.local.has_data()).then_some("its data are missing, or their disk is not mounted")
        };
        if let Some(why) = danger {
            self.plan
                .notes
                .push(format!("etcd is not started on node {}: {why}", node.name));
            return false;
        }
        if node.local.manifest().is_none() {
            // etcd is last: while it is missing, a second run looks for the others.
            self.on(
                node,
                Task::PutBack([node.moved_with_it(), vec![manifest.path.clone()]].concat()),
            );
        }
        if node.local.kubelet == "inactive" {
            self.on(node, Task::StartKubelet);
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
            let urls = self.peer(id)?.member.peer_urls.join(", ");
            self.plan.warnings.push(format!(
                "member {id} ({urls}) never started; if its node is joining now, wait instead"
            ));
            self.remove(id)?;
        }
        Ok(())
    }

    fn name_failed(&mut self) {
        for peer in self
            .cluster
            .voters()
            .filter(|peer| peer.life == Life::Failed && self.cluster.owner.is_none())
        {
            let command = own_command(&["replace", &peer.name, &peer.name]);
            self.plan.notes.push(format!(
                "if {} cannot start with its data, replace it: '{command}'",
                peer.name
            ));
        }
    }
}

impl Cluster {
    /// The voters that answer, the latest data first. The term says nothing: a lonely member raises it.
    pub fn ranked(&self) -> Vec<&Peer> {
        let mut ranked: Vec<&Peer> = self.voters().filter(|peer| peer.answers).collect();
        ranked.sort_by_key(|peer| Reverse((peer.index, peer.revision)));
        ranked
    }

    fn survivors(&self) -> Error {
        let mut error = Error::refused("etcd has no quorum, and recover cannot start enough members");
        let ranked = self.ranked();
        for (place, peer) in ranked.iter().enumerate() {
            let (index, revision) = (peer.index.unwrap_or_default(), peer.revision.unwrap_or_default());
            error = error.caused_by(format!(
                "survivor {}: {}, with raft index {index} and revision {revision}",
                place + 1,
                peer.name
            ));
        }
        let silent: Vec<&Peer> = self.voters().filter(|peer| !peer.answers).collect();
        for peer in &silent {
            error = error.hint(format!(
                "no data are lost if it starts again: {}",
                advice::start(self.layout, peer.node.as_ref().unwrap_or(&peer.name))
            ));
        }
        error = error.hint(format!(
            "the status shows why members do not run: '{}'",
            own_command(&[])
        ));
        if self.layout != Layout::Kubeadm || self.nodes.is_empty() {
            return self.by_hand(error, ranked.first().copied());
        }
        if !self.has_list && !ranked.is_empty() {
            return error.hint("no survivor has returned the member list, which a restore needs: re-run");
        }
        let from = format!("--from={}", ranked.first().map_or("FILE", |peer| &peer.name));
        let unread = silent
            .iter()
            .filter(|peer| peer.member.is_started() && self.node_of(peer).is_none());
        let flags: Vec<String> = unread.map(|peer| format!("--powered-off={}", peer.name)).collect();
        let words: Vec<&str> = ["recover", &from]
            .into_iter()
            .chain(flags.iter().map(String::as_str))
            .collect();
        error.hint(format!(
            "only if the others are lost for good, and switched off: '{}'",
            own_command(&words)
        ))
    }

    /// Adds the commands of a restore that this run cannot make.
    pub fn by_hand(&self, mut error: Error, best: Option<&Peer>) -> Error {
        if best.is_some() {
            error = error.hint(format!(
                "save the data now: '{}'",
                own_command(&["snapshot", "save", "etcd.db"])
            ));
        }
        if matches!(self.layout, Layout::Kubeadm | Layout::Unknown) {
            error = error.hint("on kubeadm nodes, recover repairs and restores with --ssh --sudo, without --endpoints");
        }
        if self.layout == Layout::Kubeadm {
            return error;
        }
        let url = best
            .and_then(|peer| peer.member.peer_urls.first())
            .map_or("PEER-URL", String::as_str);
        let data = best.and_then(|peer| self.node_of(peer)).map(|node| node.local.data());
        let steps = advice::restore(self.layout, best.map_or("NAME", |peer| &peer.name), url, data);
        steps
            .into_iter()
            .fold(error.hint("only if too many members are lost for good:"), Error::hint)
    }

    pub fn node_of(&self, peer: &Peer) -> Option<&Node> {
        self.nodes
            .iter()
            .find(|node| match node.local.flag("initial-advertise-peer-urls") {
                Some(url) => peer.has_url(url),
                None => peer.has_host(&node.address),
            })
    }
}

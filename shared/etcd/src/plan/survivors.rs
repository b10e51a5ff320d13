//! What is left without a quorum: the causes, and the source for a restore if too many data are lost.

use std::cmp::Reverse;

use upkeep::{Error, Exit};
use upkeep_node::health::Link;

use super::{Cluster, Node, cluster::Peer, copies, restoring::old_members};
use crate::{
    decide::{advice, own_command},
    facts::Layout,
};

impl Cluster {
    /// The voters that answer, the latest data first. The term says nothing: a lonely member raises it.
    pub fn ranked(&self) -> Vec<&Peer> {
        let mut ranked: Vec<&Peer> = self.voters().filter(|peer| peer.answers).collect();
        ranked.sort_by_key(|peer| Reverse((peer.index, peer.revision)));
        ranked
    }

    /// Whether a known cause that only the user can end keeps a member from working.
    pub fn needs_user(&self) -> bool {
        self.nodes
            .iter()
            .any(|node| node.local.control_plane.lasting_fault(Link::Etcd).is_some())
    }

    pub fn survivors(&self) -> Error {
        let mut error = Error::refused("etcd has no quorum, and recover cannot start enough members");
        error = self
            .causes
            .iter()
            .fold(error, |error, (why, hint)| error.caused_by(why).hint(hint));
        if !self.is_lost {
            error =
                error.hint("if the cluster has more control plane nodes, first name all with --ssh-host=NODE=ADDRESS");
        }
        let voters: Vec<Peer> = if self.has_list {
            self.voters().cloned().collect()
        } else {
            old_members(self, &[])
        };
        let is_sound = |peer: &&Peer| {
            peer.answers
                || self
                    .node_of(peer)
                    .is_some_and(|node| node.local.has_data() && !node.local.reports_damage())
        };
        if voters.iter().filter(is_sound).count() * 2 > voters.len() {
            return error
                .with_exit(if self.needs_user() {
                    Exit::Incomplete
                } else {
                    Exit::Refused
                })
                .next_run("enough members have their data, so do not restore: correct the cause, and re-run");
        }
        let mut switched_on = self.unread.iter().filter(|machine| self.switched_on.contains(machine));
        if let Some((node, _)) = switched_on.next() {
            let error: Error = self
                .access
                .iter()
                .fold(error, |error, (why, hint)| error.caused_by(why).hint(hint));
            return error.next_run(format!(
                "do not restore: node {node} answers, and its data are unread; make SSH work there, and re-run"
            ));
        }
        let ranked = self.ranked();
        error = copies::lines(self).into_iter().fold(error, Error::caused_by);
        let silent: Vec<&Peer> = self.voters().filter(|peer| !peer.answers).collect();
        let unread = silent.iter().filter(|peer| self.node_of(peer).is_none());
        for node in self.node_names(unread.copied()) {
            error = error.hint(format!(
                "no data are lost if it starts again: {}",
                advice::start(self.layout, node)
            ));
        }
        if self.causes.is_empty() {
            error = error.hint(upkeep::hint::run(
                "the status shows why members do not run",
                own_command(&[]),
            ));
        }
        if self.layout != Layout::Kubeadm || self.nodes.is_empty() {
            return self.by_hand(error, ranked.first().copied(), None);
        }
        if !self.has_list && !ranked.is_empty() {
            return error.next_run("no survivor has returned the member list, which a restore needs: re-run");
        }
        let best: Option<copies::Survivor> = copies::ranked(self).into_iter().next();
        if best.is_none() {
            if let Some(error) = copies::with_spares(self, &error) {
                return error.finally();
            }
            error = copies::without_spares(self).into_iter().fold(error, Error::caused_by);
        }
        let from = format!("--from={}", best.as_ref().map_or("FILE", |best| &best.name));
        let unread = silent
            .iter()
            .filter(|peer| peer.member.is_started() && self.node_of(peer).is_none());
        let flags: Vec<String> = unread.map(|peer| format!("--powered-off={}", peer.name)).collect();
        let words: Vec<&str> = ["recover", &from]
            .into_iter()
            .chain(flags.iter().map(String::as_str))
            .collect();
        error.finally().hint(upkeep::hint::run(
            match best.and_then(|best| copies::gap(self, &best.name)) {
                _ if !flags.is_empty() => "only if the others are lost for good, and switched off",
                Some(_) => "if you have no later snapshot, restore that database",
                None => "to restore, which can lose the last writes",
            },
            own_command(&words),
        ))
    }

    /// Adds the commands of a restore that this run cannot make.
    pub fn by_hand(&self, mut error: Error, best: Option<&Peer>, snapshot: Option<&str>) -> Error {
        if best.is_some() {
            error = error.hint(upkeep::hint::run(
                "save the data now",
                own_command(&["snapshot", "save", "etcd.db"]),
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
        let steps: Vec<upkeep::hint::Hints> = match self.layout.distribution() {
            Some(bundle) => self.reset_steps(bundle, best, snapshot),
            None => advice::restore(self.layout, best.map_or("NAME", |peer| &peer.name), url, data),
        };
        steps
            .into_iter()
            .fold(error.hint("only if too many members are lost for good:"), Error::hint)
    }

    pub fn node_of(&self, peer: &Peer) -> Option<&Node> {
        self.nodes.iter().find(|node| self.runs_on(peer, node))
    }

    pub fn runs_on(&self, peer: &Peer, node: &Node) -> bool {
        match node.local.flag("initial-advertise-peer-urls") {
            Some(url) => peer.has_url(url),
            None => peer.has_host(&node.address),
        }
    }
}

//! What members report about each other, and the state of each member.

use std::collections::BTreeSet;

use super::{
    Row, State,
    alarms::{self, Alarms, may_hide_alarm},
    endpoint::{address, fault, member_of},
};
use crate::{
    Id, Member,
    client::Fault,
    decide::{
        clusters::{Cluster, Source},
        names::Names,
    },
    facts::{Facts, Sample},
    metrics::Metrics,
};

/// A lag of so many raft entries is normal, because two samples are never taken at the same instant.
const NORMAL_LAG: u64 = 10;

/// What members report about each other.
pub struct PeerView<'a> {
    main: &'a Cluster,
    names: &'a Names<'a>,
    /// The sample of the leader.
    leader: Option<&'a Sample>,
    /// Members that another member counts as connected. A frozen member stays connected.
    connected: BTreeSet<Id>,
    /// Members from which the leader received bytes between the two samples.
    received_from: BTreeSet<Id>,
    /// Whether there are two samples.
    has_window: bool,
    /// Whether there are two samples of the leader, which `received_from` needs.
    has_leader_window: bool,
    /// The commit index of the leader.
    commit: Option<u64>,
    /// The leader that healthy members follow. It can be one that this machine cannot query.
    followed: Option<Id>,
    has_quorum: bool,
    has_metrics: bool,
    pub alarms: Alarms,
}

impl<'a> PeerView<'a> {
    /// Of the main cluster.
    pub fn of(facts: &'a Facts, main: &'a Cluster, others: &[Cluster], names: &'a Names<'a>) -> Self {
        let mine = || {
            facts
                .samples
                .iter()
                .filter(|sample| member_of(sample, main, others, names).is_some())
        };
        // By metrics, which have no term, several can claim to lead. Followers answer the true leader alone.
        let rank = |sample: &&Sample| {
            (
                heard_from(sample).map_or(0, |heard| heard.len()),
                sample.status().is_some(),
            )
        };
        let leader = mine().filter(|sample| leads(sample, main)).rev().max_by_key(rank);
        let active = |metrics: &Metrics| -> Vec<Id> {
            let active = metrics.peers.iter().filter(|(_, peer)| peer.active == Some(true));
            active.map(|(id, _)| *id).collect()
        };
        let connected = mine().filter_map(Sample::metrics).flat_map(active).collect();
        let received_from = leader.and_then(heard_from);
        // The leader's raft index, else its count of committed proposals.
        let by_status = leader.and_then(Sample::status).map(|status| status.index);
        let commit = by_status.or_else(|| leader?.metrics()?.committed.map(|count| count as u64));
        // Metrics do not name the leader, but only its messages reach a follower.
        let follows = |sample: &Sample| match sample.status_later.as_ref().or(sample.status()) {
            Some(status) => status
                .leader
                .filter(|id| heard_from(sample).is_none_or(|heard| heard.contains(id))),
            None => heard_from(sample).filter(|heard| heard.len() == 1)?.pop_first(),
        };
        let healthy = || mine().filter(|sample| sample.is_healthy());
        Self {
            followed: healthy().filter(|_| leader.is_none()).find_map(follows),
            has_quorum: healthy().next().is_some(),
            has_metrics: mine().any(|sample| sample.metrics().is_some()),
            main,
            names,
            leader,
            connected,
            has_leader_window: received_from.is_some(),
            has_window: mine().any(|sample| sample.metrics_later.is_some()),
            received_from: received_from.unwrap_or_default(),
            commit,
            alarms: alarms::active(&mine().collect::<Vec<&Sample>>()),
        }
    }

    /// The row of a member.
    pub fn row(&self, member: &Member, samples: &[&Sample]) -> Row {
        let best = best(samples);
        let is_leader = self.followed == Some(member.id) || samples.iter().any(|sample| self.is_of_leader(sample));
        let status = best.and_then(Sample::status);
        let metrics = best.and_then(Sample::metrics);
        let votes = !member.is_learner && !best.is_some_and(is_hidden_learner);
        let (state, reason) = match self.state(member, best, is_leader) {
            (State::Healthy, _) if !votes => (
                State::Learner,
                "the member list shows a voter, but it does not vote".to_owned(),
            ),
            known => known,
        };
        let bytes = |by_status: Option<i64>, by_metrics: Option<f64>| {
            let by_status = by_status
                .and_then(|size| u64::try_from(size).ok())
                .filter(|size| *size > 0);
            // Sizes in bytes are below 2^53.
            by_status.or(by_metrics.filter(|size| *size >= 0.0).map(|size| size as u64))
        };
        // The count of committed proposals starts at zero with the cluster, as the raft index does.
        let count = |value: Option<f64>| value.filter(|value| *value >= 0.0).map(|value| value as u64);
        let index = status.map(|status| status.index).or_else(|| count(metrics?.committed));
        let matched = self.matched(member.id).or(index);
        // The leader knows how much of its log a failed member has, which says nothing about the time until it is in sync again.
        let lag = self
            .commit
            .zip(matched)
            .filter(|_| state.works() || matches!(state, State::Learner | State::Unhealthy))
            .map(|(commit, matched)| commit.saturating_sub(matched));
        Row {
            state,
            reason,
            address: best.map_or_else(|| first_address(member), |sample| sample.address.clone()),
            version: status.and_then(|s| s.version).or_else(|| metrics?.version),
            is_leader,
            term: status.map(|status| status.term),
            index,
            applied: status.map(|status| status.applied).or_else(|| count(metrics?.applied)),
            matched,
            lag: lag.map(|lag| if lag <= NORMAL_LAG { 0 } else { lag }),
            revision: status
                .map(|status| status.revision)
                .or_else(|| Some(metrics?.revision? as i64)),
            db_size: bytes(status.map(|s| s.db_size), metrics.and_then(|m| m.db_size)),
            db_in_use: bytes(status.map(|s| s.db_in_use), metrics.and_then(|m| m.db_in_use)),
            quota: bytes(status.and_then(|s| s.quota), metrics.and_then(|m| m.quota)),
            alarms: self
                .alarms
                .iter()
                .filter(|(id, _)| *id == member.id)
                .map(|(_, alarm)| *alarm)
                .collect(),
            is_heard: match self.has_leader_window {
                true => Some(is_leader || self.received_from.contains(&member.id)),
                false => {
                    (best.is_none() && self.has_quorum && self.has_metrics && !self.connected.contains(&member.id))
                        .then_some(false)
                }
            },
            errors: status.map(|status| status.errors.clone()).unwrap_or_default(),
            pod: self.names.pod(member.id).cloned(),
            member: member.clone(),
            votes,
        }
    }

    /// `match` in the raft progress of the leader.
    fn matched(&self, id: Id) -> Option<u64> {
        let raft = self.leader?.vars()?.raft.as_ref()?;
        raft.progress.get(&id).map(|follower| follower.matched)
    }

    fn state(&self, member: &Member, best: Option<&Sample>, is_leader: bool) -> (State, String) {
        let answers = best.is_some_and(Sample::answers);
        if !member.is_started() && !answers && self.main.source > Source::Metrics {
            let role = if member.is_learner { "learner" } else { "voter" };
            return (State::Unstarted, format!("added as a {role}, never started"));
        }
        if !answers && self.followed == Some(member.id) {
            let why = best.map_or_else(|| "not queried".to_owned(), fault);
            return (State::Alive, format!("{why}, but healthy members follow it"));
        }
        let is_alive = self.received_from.contains(&member.id);
        let Some(sample) = best else {
            return match is_alive {
                true => (
                    State::Alive,
                    "not queried, but the leader receives messages from it".to_owned(),
                ),
                false if self.main.source == Source::Metrics => (
                    State::Unknown,
                    "other members know it, but no etcd pod answers as this member".to_owned(),
                ),
                false => (State::Unknown, "none of its endpoints was queried".to_owned()),
            };
        };
        if answers {
            if sample.status().map_or(member.is_learner, |status| status.is_learner) {
                return (State::Learner, String::new());
            }
            return match &sample.read {
                Some(Ok(_)) => (State::Healthy, String::new()),
                Some(Err(fault)) => (State::Unhealthy, self.failed_read(sample, fault)),
                None => match by_metrics(sample) {
                    // Metrics have no certificate: any process can serve them on the port of a dead member.
                    (State::Healthy, _) if self.is_cut_off(member.id) && !is_leader => (
                        State::Unhealthy,
                        "it answers, but no other member is connected to it".to_owned(),
                    ),
                    by_metrics => by_metrics,
                },
            };
        }
        let why = fault(sample);
        if is_alive {
            return (State::Alive, format!("{why}, but the leader receives messages from it"));
        }
        // Only the leader exchanges messages with every member.
        let has_ended = match self.has_metrics {
            true => !self.connected.contains(&member.id),
            false => sample.fault() == Some(&Fault::ConnectionRefused),
        };
        if self.has_quorum && !self.has_leader_window && !has_ended {
            return (State::Unknown, why);
        }
        let is_frozen = matches!(sample.fault(), Some(Fault::Timeout | Fault::Other(_)))
            && self.connected.contains(&member.id)
            && self.has_window;
        // Through the API server, a timeout can also be that of the API server.
        if !self.has_window && sample.pod.is_some() && matches!(sample.fault(), Some(Fault::Timeout)) {
            return (State::Unknown, why);
        }
        match is_frozen {
            true => (
                State::Unresponsive,
                format!("{why}, but other members still count it as connected"),
            ),
            false => (State::Down, why),
        }
    }

    fn is_of_leader(&self, sample: &Sample) -> bool {
        self.leader.is_some_and(|leader| std::ptr::eq(leader, sample))
    }

    /// No other member counts it as connected, and the leader receives nothing from it.
    fn is_cut_off(&self, id: Id) -> bool {
        self.has_leader_window && !self.received_from.contains(&id) && !self.connected.contains(&id)
    }

    fn failed_read(&self, sample: &Sample, fault: &Fault) -> String {
        match sample.status().map(|status| status.leader) {
            Some(None) => "it has no leader".to_owned(),
            Some(Some(leader)) => {
                let name = self.main.title(leader);
                format!("it follows {name}, but a linearizable read fails: {fault}")
            }
            None => format!("a linearizable read fails: {fault}"),
        }
    }
}

/// The state by metrics and /health alone.
fn by_metrics(sample: &Sample) -> (State, String) {
    // Metrics come from memory; requests wait for the disk.
    if let Some(Err(fault @ Fault::Timeout)) = &sample.status {
        return (
            State::Unhealthy,
            format!("only its metrics answer, requests do not: {fault}"),
        );
    }
    if may_hide_alarm(sample) {
        return (
            State::Unknown,
            "it has a leader, but /health fails: an alarm may be active".to_owned(),
        );
    }
    match &sample.health {
        Some(Ok(health)) if health.is_healthy => return (State::Healthy, String::new()),
        Some(Ok(health)) => return (State::Unhealthy, health.reason.to_lowercase()),
        _ => {}
    }
    match sample.metrics().and_then(|metrics| metrics.has_leader) {
        Some(true) if sample.health.is_none() => (State::Healthy, String::new()),
        Some(true) => (
            State::Unhealthy,
            "it has a leader, but /health does not answer".to_owned(),
        ),
        Some(false) => (State::Unhealthy, "it has no leader".to_owned()),
        None => (
            State::Unknown,
            "its metrics do not show whether it has a leader".to_owned(),
        ),
    }
}

/// The most complete sample: a healthy one, then one with a status, then one with any answer, then the first.
fn best<'a>(samples: &[&'a Sample]) -> Option<&'a Sample> {
    let rank = |sample: &Sample| (sample.is_healthy(), sample.status().is_some(), sample.answers());
    samples.iter().rev().max_by_key(|sample| rank(sample)).copied()
}

/// The members from which it received bytes between its two samples.
fn heard_from(sample: &Sample) -> Option<BTreeSet<Id>> {
    let (first, later) = (sample.metrics()?, sample.metrics_later.as_deref()?);
    let grew = later.peers.iter().filter(|(id, peer)| {
        // A follower has no counter for another one before one of them leads.
        let before = first.peers.get(id).and_then(|peer| peer.received);
        peer.received.is_some_and(|now| now > before.unwrap_or_default())
    });
    Some(grew.map(|(id, _)| *id).collect())
}

/// Whether it reports itself as leader, and no member knows a later term.
fn leads(sample: &Sample, main: &Cluster) -> bool {
    match sample.status_later.as_ref().or_else(|| sample.status()) {
        Some(status) => status.leader == Some(status.id) && status.term >= main.term,
        // Metrics have no term. A stale leader fails every other query.
        None => {
            let metrics = sample.metrics_later.as_deref().or_else(|| sample.metrics());
            let claims = metrics.is_some_and(|metrics| metrics.is_leader == Some(true));
            claims && (sample.is_healthy() || sample.has_metrics_alone())
        }
    }
}

fn first_address(member: &Member) -> String {
    let urls = member.client_urls.iter().chain(&member.peer_urls);
    urls.filter_map(|url| address(url)).next().unwrap_or_default()
}

/// Whether a learner takes itself for a voter: after `member update`, its member list is wrong, but its metric is still
/// right (etcd pull request 21736).
fn is_hidden_learner(sample: &Sample) -> bool {
    let is_listed_as_voter = sample.status().is_some_and(|status| !status.is_learner);
    let metrics = sample.metrics().into_iter().chain(sample.metrics_later.as_deref());
    let mut metrics = metrics.map(|metrics| metrics.is_learner == Some(true)).peekable();
    is_listed_as_voter && metrics.peek().is_some() && metrics.all(|is_learner| is_learner)
}

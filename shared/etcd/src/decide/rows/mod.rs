//! One row for each member, by its ID: its state, the reason, and its most complete sample.

use std::collections::{BTreeMap, BTreeSet};

use crate::{Id, Member, Version, metrics::Alarm, quorum::Margin};

mod alarms;
mod endpoint;
mod peers;
mod stopped;

pub use self::{
    alarms::{Alarms, reveal_alarms},
    endpoint::{address, host, is_loopback},
};
use self::{
    endpoint::{member_of, other_endpoint, unidentified},
    peers::PeerView,
};
use super::{Verdict, clusters::Cluster, names::Names};
use crate::facts::{Facts, Pod, Sample};

/// The state of a member.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
pub enum State {
    /// A quorum confirms its reads.
    Healthy,
    /// It receives the data and does not vote.
    Learner,
    /// It answers, but no quorum confirms its reads.
    Unhealthy,
    /// This machine cannot query it, but the leader receives messages from it.
    Alive,
    /// It does not answer, but other members still count it as connected.
    Unresponsive,
    /// It does not answer.
    Down,
    /// It was added, but never started.
    Unstarted,
    /// This machine cannot query it, and other members do not show its state.
    Unknown,
}

impl State {
    /// `Unhealthy`.
    pub fn word(self) -> &'static str {
        match self {
            Self::Healthy => "Healthy",
            Self::Learner => "Learner",
            Self::Unhealthy => "Unhealthy",
            Self::Alive => "Alive",
            Self::Unresponsive => "Unresponsive",
            Self::Down => "Down",
            Self::Unstarted => "Unstarted",
            Self::Unknown => "Unknown",
        }
    }

    /// Whether it counts towards the quorum.
    pub fn works(self) -> bool {
        matches!(self, Self::Healthy | Self::Alive)
    }
}

/// One member.
#[derive(Debug, Clone, PartialEq)]
pub struct Row {
    /// Its entry in the member list.
    pub member: Member,
    /// Whether it votes. With a bug of etcd, the member list can show a learner as a voter (V2).
    pub votes: bool,
    /// Its state.
    pub state: State,
    /// Why it is not healthy.
    pub reason: String,
    /// The endpoint that was queried, or its client URL.
    pub address: String,
    /// Its pod.
    pub pod: Option<Pod>,
    /// The etcd version.
    pub version: Option<Version>,
    /// It is the leader that healthy members follow.
    pub is_leader: bool,
    /// Raft term.
    pub term: Option<u64>,
    /// Raft commit index.
    pub index: Option<u64>,
    /// Raft applied index.
    pub applied: Option<u64>,
    /// The last entry that its log is known to contain (`match` in the raft progress of the leader).
    pub matched: Option<u64>,
    /// Raft entries behind the leader.
    pub lag: Option<u64>,
    /// The current revision of its data.
    pub revision: Option<i64>,
    /// Size of the database file, in bytes.
    pub db_size: Option<u64>,
    /// The part of it that is in use, in bytes.
    pub db_in_use: Option<u64>,
    /// `--quota-backend-bytes`.
    pub quota: Option<u64>,
    /// Active alarms of this member.
    pub alarms: BTreeSet<Alarm>,
    /// `errors` of its status.
    pub errors: Vec<String>,
    /// Whether the leader received messages from it between two samples. Without any connection, it received none.
    pub is_heard: Option<bool>,
}

impl Row {
    /// Whether nothing shows that it works, and nothing that it has failed.
    pub fn is_unseen(&self) -> bool {
        self.state == State::Unknown && self.is_heard.is_none()
    }
}

/// The value of `--endpoints`, for commands that a person can copy: the URLs that a shell reads as they are.
pub fn endpoints<'a>(urls: impl Iterator<Item = &'a str>) -> String {
    let plain: Vec<&str> = urls.filter(|url| is_plain(url)).collect();
    match plain.is_empty() {
        true => "https://HOST:2379".to_owned(),
        false => plain.join(","),
    }
}

/// Whether a shell reads this text as it is.
pub fn is_plain(text: &str) -> bool {
    text.chars().all(|c| c.is_ascii_alphanumeric() || "._:/[]-".contains(c))
}

/// An endpoint that belongs to no member of the list.
#[derive(Debug, Clone, PartialEq)]
pub struct OtherEndpoint {
    /// `10.0.0.1:2379`.
    pub address: String,
    /// The member ID that it returns.
    pub id: Option<Id>,
    /// The cluster ID that it returns.
    pub cluster: Option<Id>,
    /// The revision of its data.
    pub revision: Option<i64>,
    /// Why it belongs to no member.
    pub reason: String,
}

/// All members and all other endpoints.
#[derive(Debug, Clone, PartialEq)]
pub struct Rows {
    /// Sorted by name. Members without a name are last.
    pub members: Vec<Row>,
    /// Endpoints that belong to no member.
    pub other_endpoints: Vec<OtherEndpoint>,
    /// At least one member is healthy, which proves that there is a quorum.
    pub has_quorum: bool,
    /// The quorum is lost, because etcd does not run on most nodes. Only if no member answers.
    pub stopped: Option<Margin>,
    /// All alarms, also those of removed members.
    pub alarms: Alarms,
}

impl Rows {
    /// Assigns each sample to its member.
    pub fn of(facts: &Facts, clusters: &[Cluster], names: &Names<'_>) -> Self {
        let Some((main, others)) = clusters.split_first() else {
            return Self {
                members: Vec::new(),
                other_endpoints: facts.samples.iter().map(unidentified).collect(),
                has_quorum: false,
                stopped: stopped::margin(facts),
                alarms: Alarms::new(),
            };
        };
        let mut of: BTreeMap<Id, Vec<&Sample>> = BTreeMap::new();
        let mut other_endpoints = Vec::new();
        for sample in &facts.samples {
            match member_of(sample, main, others, names) {
                Some(id) => of.entry(id).or_default().push(sample),
                None => other_endpoints.push(other_endpoint(sample, main)),
            }
        }
        let peers = PeerView::of(facts, main, others, names);
        let mut members: Vec<Row> = main
            .members
            .iter()
            .map(|member| peers.row(member, of.get(&member.id).map_or(&[][..], Vec::as_slice)))
            .collect();
        members.sort_by(|one, other| {
            let key = |row: &Row| (!row.member.is_started(), row.member.name.clone(), row.member.id);
            key(one).cmp(&key(other))
        });
        let has_quorum = of.values().flatten().any(|sample| sample.is_healthy());
        Self {
            members,
            other_endpoints,
            has_quorum,
            stopped: None,
            alarms: peers.alarms,
        }
    }

    /// Voters, quorum and healthy voters. With a quorum, at least that many voters are healthy, even if this machine cannot query them.
    pub fn margin(&self) -> Margin {
        if let Some(margin) = self.stopped {
            return margin;
        }
        let seen = self.seen();
        match self.is_partial() {
            true => Margin::new(seen.voters, seen.need),
            false => seen,
        }
    }

    /// Whether a member proves that there is a quorum, but this machine cannot query enough of the others.
    pub fn is_partial(&self) -> bool {
        self.has_quorum && !self.seen().has_quorum()
    }

    fn seen(&self) -> Margin {
        let healthy = self.voters().filter(|row| row.state.works());
        Margin::new(self.voters().count(), healthy.count())
    }

    /// Whether the current data may be outside of this cluster.
    pub fn is_disputed(&self, verdict: Verdict) -> bool {
        is_disputed(verdict, &self.members, &self.other_endpoints)
    }

    /// Members that vote.
    pub fn voters(&self) -> impl Iterator<Item = &Row> {
        self.members.iter().filter(|row| row.votes)
    }

    /// The leader.
    pub fn leader(&self) -> Option<&Row> {
        self.members.iter().find(|row| row.is_leader)
    }
}

/// See [`Rows::is_disputed`]. The member with the data has no leader if the others have formed a new cluster.
pub fn is_disputed(verdict: Verdict, members: &[Row], others: &[OtherEndpoint]) -> bool {
    let newest = members.iter().filter_map(|row| row.revision).max();
    verdict == Verdict::Split || (newest.is_some() && others.iter().any(|other| other.revision > newest))
}

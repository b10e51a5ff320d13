//! The etcd clusters that answer. There is normally one. A member that lost its data or bootstrapped again is a cluster of its own, with
//! another cluster ID or even with the same.

use std::collections::BTreeSet;

use super::names::Names;
use crate::{
    Id, Members,
    facts::{Facts, Sample},
};

/// Members that report the same cluster.
#[derive(Debug, Clone, PartialEq)]
pub struct Cluster {
    /// The cluster ID. Metrics do not contain it.
    pub id: Option<Id>,
    /// The member list.
    pub members: Members,
    /// Where the member list comes from.
    pub source: Source,
    /// The members that report this cluster.
    pub reported_by: BTreeSet<Id>,
    /// Leaders that healthy members follow.
    pub leaders: BTreeSet<Leader>,
    /// The highest revision.
    pub revision: Option<i64>,
    /// The latest term.
    pub term: u64,
}

/// Where a member list comes from, the best source last.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Source {
    /// The peers in the metrics of a member: IDs only.
    Metrics,
    /// The local list of a member.
    Local,
    /// A linearizable list, which a quorum confirmed.
    Quorum,
}

/// A leader that healthy members follow.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Leader {
    /// Its member ID.
    pub id: Id,
    /// The term in which it leads.
    pub term: u64,
}

impl Cluster {
    fn member_ids(&self) -> BTreeSet<Id> {
        self.members.iter().map(|member| member.id).collect()
    }

    /// Whether both are the same cluster. An outdated member list does not make another cluster.
    fn is_same(&self, other: &Self) -> bool {
        if self.id.zip(other.id).is_some_and(|(mine, theirs)| mine != theirs) {
            return false;
        }
        let (mine, theirs) = (self.member_ids(), other.member_ids());
        let overlap = !mine.is_disjoint(&theirs);
        // Both have a leader. A member that bootstrapped again has its old ID, and follows only itself.
        let both_lead = !self.leaders.is_empty() && !other.leaders.is_empty() && mine != theirs;
        let is_alone = |one: &Self, ids: &BTreeSet<Id>| {
            ids.len() == 1 && one.leaders.iter().all(|leader| ids.contains(&leader.id))
        };
        overlap && !(both_lead && (is_alone(self, &mine) || is_alone(other, &theirs)))
    }

    fn merge(&mut self, other: Self) {
        // Only the leader sends to a member that never started, so only its metrics have it.
        let rank = |cluster: &Self| {
            (
                cluster.source,
                cluster.term,
                cluster.source == Source::Metrics && !cluster.leaders.is_empty(),
            )
        };
        if rank(&other) > rank(self) {
            self.members = other.members;
            self.source = other.source;
        }
        self.id = self.id.or(other.id);
        self.reported_by.extend(other.reported_by);
        self.leaders.extend(other.leaders);
        self.revision = self.revision.max(other.revision);
        self.term = self.term.max(other.term);
    }

    /// The name of a member, else its ID.
    pub fn title(&self, id: Id) -> String {
        let member = self.members.get(id);
        member.map_or_else(|| id.to_string(), |member| member.title())
    }
}

/// All clusters. The first is the one that most members report, then the one with the latest term.
pub fn clusters(facts: &Facts, names: &Names<'_>) -> Vec<Cluster> {
    let mut found: Vec<Cluster> = Vec::new();
    let by_status = facts.samples.iter().filter_map(from_status);
    let by_metrics = facts.samples.iter().filter_map(|sample| from_metrics(sample, names));
    for reported in by_status.chain(by_metrics) {
        match found.iter_mut().find(|known| known.is_same(&reported)) {
            Some(known) => known.merge(reported),
            None => found.push(reported),
        }
    }
    found.sort_by_key(|cluster| {
        std::cmp::Reverse((
            cluster.reported_by.len(),
            !cluster.leaders.is_empty(),
            cluster.members.voters().count(),
            cluster.term,
        ))
    });
    found
}

fn from_status(sample: &Sample) -> Option<Cluster> {
    let status = sample.status()?;
    // 3.4 ignores `linearizable` and returns its local list.
    let has_linearizable = status.version.is_some_and(|version| version.minor() >= (3, 5));
    let quorum_list = sample.quorum_list.as_ref().filter(|_| has_linearizable);
    let quorum_list = quorum_list.and_then(|list| list.as_ref().ok());
    let members = quorum_list.or(sample.local_list())?.clone();
    let leader = status.leader.filter(|_| sample.is_healthy());
    Some(Cluster {
        revision: sample.revision(),
        id: Some(status.cluster),
        members,
        source: if quorum_list.is_some() {
            Source::Quorum
        } else {
            Source::Local
        },
        reported_by: BTreeSet::from([status.id]),
        leaders: leader.map(|id| Leader { id, term: status.term }).into_iter().collect(),
        term: status.term,
    })
}

/// Without a client certificate: the member itself and its peers.
fn from_metrics(sample: &Sample, names: &Names<'_>) -> Option<Cluster> {
    let metrics = sample.metrics().filter(|_| sample.status.is_none())?;
    let id = metrics.id?;
    let leads = metrics.is_leader == Some(true) && sample.is_healthy();
    let ids = || std::iter::once(id).chain(metrics.known());
    let list = sample.local_list();
    Some(Cluster {
        revision: sample.revision(),
        id: None,
        members: list
            .cloned()
            .unwrap_or_else(|| ids().map(|id| names.member(id)).collect()),
        source: if list.is_some() { Source::Local } else { Source::Metrics },
        reported_by: BTreeSet::from([id]),
        leaders: leads.then_some(Leader { id, term: 0 }).into_iter().collect(),
        term: 0,
    })
}

//! The current cluster, for `what-if`.

use upkeep_etcd::{
    EtcdDiagnosis, Facts, Id, Row, Sample, State, Verdict, Version,
    gate::{MAX_LEARNERS, Progress, Server},
    whatif::{Cluster, Liveness, MemberState},
};

/// Used if no member returns its version.
const USUAL: Version = Version::new(6, 16);

/// The members, their zones and their API servers.
#[derive(Debug, Clone)]
pub struct Topology {
    /// The members.
    pub cluster: Cluster,
    /// Their names.
    pub names: Vec<(Id, String)>,
    /// The zones of their nodes, if they are known.
    pub zones: Vec<(Id, String)>,
    /// Members with an API server on the same node, which uses only that member.
    pub stacked: Vec<Id>,
    /// An alarm is active, so etcd accepts no writes.
    pub is_read_only: bool,
    /// Voters whose state is unknown. The worst case is that they are frozen.
    pub unseen: Vec<Id>,
}

impl Topology {
    /// Builds it from a diagnosis.
    pub fn of(facts: &Facts, diagnosis: &EtcdDiagnosis) -> Self {
        let rows = &diagnosis.rows;
        let leader = rows.iter().find(|row| row.is_leader);
        let versions = rows.iter().filter_map(|row| row.version);
        let usual = leader.and_then(|row| row.version).or_else(|| versions.min());
        // Members that answer without a quorum are running, but miss the others. If there are enough of them for a
        // quorum, they cannot connect to each other.
        let lonely = rows.iter().filter(|row| row.votes && row.state == State::Unhealthy);
        let are_few = !diagnosis.margin.has_quorum() && lonely.count() < diagnosis.margin.need;
        let state = |row: &Row| {
            let mut member = row.member.clone();
            // The name of a started member can be unknown.
            if member.name.is_empty() && row.state != State::Unstarted {
                member.name = member.title();
            }
            let liveness = match row.state {
                _ if row.is_unseen() => Liveness::Frozen,
                State::Unhealthy if are_few => Liveness::Running,
                State::Unresponsive | State::Unhealthy => Liveness::Frozen,
                State::Learner => Liveness::Running,
                state if state.works() => Liveness::Running,
                _ => Liveness::Down,
            };
            let metrics = samples(facts, row).find_map(Sample::metrics);
            let active = |metrics: &upkeep_etcd::metrics::Metrics| {
                let peers = metrics.peers.iter().filter(|(_, peer)| peer.active == Some(true));
                peers.map(|(id, _)| *id).collect()
            };
            MemberState {
                member,
                votes: row.votes,
                liveness,
                server: server(facts, row, usual.unwrap_or(USUAL)),
                connected: metrics.map(active),
                progress: progress(row, leader, liveness),
            }
        };
        let zone = |row: &Row| Some((row.member.id, facts.zone(row.pod.as_ref()?)?));
        let stacked = rows.iter().filter(|row| row.pod.is_some());
        Self {
            cluster: Cluster {
                members: rows.iter().map(state).collect(),
                leader: leader.map(|row| row.member.id),
                downgrade: downgrade(facts),
            },
            names: rows.iter().map(|row| (row.member.id, row.member.title())).collect(),
            zones: rows.iter().filter_map(zone).collect(),
            stacked: stacked.map(|row| row.member.id).collect(),
            unseen: rows
                .iter()
                .filter(|row| row.votes && row.is_unseen())
                .map(|row| row.member.id)
                .collect(),
            is_read_only: diagnosis.verdict == Verdict::ReadOnly,
        }
    }

    /// The name of a member, else its ID.
    pub fn name(&self, id: Id) -> String {
        let known = self.names.iter().find(|(known, _)| *known == id);
        known.map_or_else(|| id.to_string(), |(_, name)| name.clone())
    }
}

fn samples<'a>(facts: &'a Facts, row: &Row) -> impl Iterator<Item = &'a Sample> {
    let id = row.member.id;
    facts.samples.iter().filter(move |sample| sample.id() == Some(id))
}

/// The release of an enabled downgrade, which every member reports since 3.6.
fn downgrade(facts: &Facts) -> Option<(u16, u16)> {
    let target = |sample: &Sample| sample.status()?.downgrade.as_ref()?.parse::<Version>().ok();
    facts.samples.iter().find_map(target).map(Version::minor)
}

/// Flags in a configuration file or in the environment are unknown. Then the defaults are used.
fn server(facts: &Facts, row: &Row, usual: Version) -> Server {
    let vars = samples(facts, row).find_map(Sample::vars);
    let learners = vars.and_then(|vars| vars.flag("max-learners")?.parse().ok());
    Server {
        version: row.version.unwrap_or(usual),
        strict: vars.and_then(|vars| vars.switch("strict-reconfig-check")) != Some(false),
        max_learners: learners.unwrap_or(MAX_LEARNERS),
    }
}

/// The raft progress from the leader. If it is unknown, a running member counts as in sync.
fn progress(row: &Row, leader: Option<&Row>, liveness: Liveness) -> Option<Progress> {
    let known = leader.and_then(|row| row.matched).zip(row.matched);
    match known {
        Some((leader, learner)) => Some(Progress { leader, learner }),
        None if row.state == State::Unstarted => Some(Progress::NOTHING),
        None => (liveness == Liveness::Running).then_some(Progress::IN_SYNC),
    }
}

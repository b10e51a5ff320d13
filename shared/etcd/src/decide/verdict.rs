//! The verdict: the first words of the output.

use std::fmt;

use serde::{Serialize, Serializer};

use super::{Row, clusters::Cluster, rows::Rows};
use crate::facts::{Facts, control_plane::ControlPlane};

/// The health of the whole cluster, the worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// Two clusters accept writes, each with its own leader.
    Split,
    /// etcd accepts no writes, because it has no quorum.
    Lost,
    /// etcd accepts no writes, because an alarm is active.
    ReadOnly,
    /// The next failure stops writes.
    AtRisk,
    /// Too few members could be queried.
    Unknown,
    /// etcd can lose a member, or has only one.
    Ok,
}

impl Verdict {
    /// The worst first.
    pub const ALL: [Self; 6] = [
        Self::Split,
        Self::Lost,
        Self::ReadOnly,
        Self::AtRisk,
        Self::Unknown,
        Self::Ok,
    ];
}

impl fmt::Display for Verdict {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str(match self {
            Self::Split => "SPLIT",
            Self::Lost => "LOST",
            Self::ReadOnly => "READ-ONLY",
            Self::AtRisk => "AT RISK",
            Self::Unknown => "UNKNOWN",
            Self::Ok => "OK",
        })
    }
}

impl Serialize for Verdict {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(self)
    }
}

/// Decides. A cluster that could not be queried is unknown, never without quorum.
pub fn verdict(facts: &Facts, clusters: &[Cluster], rows: &Rows) -> Verdict {
    if facts.lacks_etcd() {
        return of_servers(facts);
    }
    if clusters.iter().filter(|cluster| !cluster.leaders.is_empty()).count() > 1 {
        return Verdict::Split;
    }
    if rows.stopped.is_some() {
        return Verdict::Lost;
    }
    let margin = rows.margin();
    if margin.has_quorum() && !rows.alarms.is_empty() {
        return Verdict::ReadOnly;
    }
    if rows.members.is_empty() || rows.is_partial() {
        return Verdict::Unknown;
    }
    if !margin.has_quorum() {
        let answered = facts.samples.iter().any(|sample| sample.answers()) && !rows.voters().all(Row::is_unseen);
        return if answered { Verdict::Lost } else { Verdict::Unknown };
    }

    match (margin.voters, margin.can_lose()) {
        (0 | 1, _) => Verdict::Ok,
        (_, 0) if rows.voters().any(Row::is_unseen) => Verdict::Unknown,
        (_, 0) => Verdict::AtRisk,
        _ => Verdict::Ok,
    }
}

/// Without etcd, the database is as healthy as the servers that use it.
fn of_servers(facts: &Facts) -> Verdict {
    let healths = || {
        let locals = facts.machines.iter().map(|machine| machine.local.as_ref().ok());
        locals.map(|local| local.map(|local| &local.control_plane))
    };
    let is_down = |plane: &ControlPlane| !plane.health.stopped.is_empty();
    if !facts.machines.is_empty() && healths().all(|plane| plane.is_some_and(is_down)) {
        Verdict::Lost
    } else if facts.kubernetes.is_some() || healths().flatten().any(ControlPlane::serves) {
        Verdict::Ok
    } else {
        Verdict::Unknown
    }
}

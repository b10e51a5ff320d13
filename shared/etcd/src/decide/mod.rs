//! What the facts mean. Pure.

pub mod advice;
mod bearing;
mod changes;
mod checks;
mod clusters;
mod forged;
mod next;
mod unchecked;
use upkeep::finding;
pub mod hosts;
mod names;
pub mod outage;
mod platform;

mod rows;
mod verdict;

use self::rows::Rows;
pub use self::{
    bearing::Bearing,
    changes::{Change, changes},
    checks::ROLE,
    finding::{Finding, Severity},
    forged::remove_forged,
    next::{own_command, rejoin_command, ssh_command},
    platform::without_etcd,
    rows::{Alarms, OtherEndpoint, Row, State, host, is_disputed, is_loopback, is_plain, reveal_alarms},
    unchecked::Unchecked,
    verdict::Verdict,
};
use crate::{Id, facts::Facts, quorum::Margin};

/// The health of etcd.
#[derive(Debug, Clone, PartialEq)]
pub struct EtcdDiagnosis {
    /// The verdict of the first line.
    pub verdict: Verdict,
    /// Voters, quorum and healthy voters.
    pub margin: Margin,
    /// The cluster ID.
    pub cluster: Option<Id>,
    /// Every member of the member list.
    pub rows: Vec<Row>,
    /// Endpoints that belong to no member of the list.
    pub other_endpoints: Vec<OtherEndpoint>,
    /// The worst first.
    pub findings: Vec<Finding>,
    /// All alarms, also those of removed members.
    pub alarms: Alarms,
    /// What could not be read.
    pub unchecked: Vec<Unchecked>,
}

impl EtcdDiagnosis {
    /// Whether several clusters answer.
    pub fn is_disputed(&self) -> bool {
        is_disputed(self.verdict, &self.rows, &self.other_endpoints)
    }

    /// Whether the exit code is 1.
    pub fn is_bad(&self) -> bool {
        self.verdict != Verdict::Ok
            || self
                .findings
                .iter()
                .any(|finding| finding.severity >= Severity::Warning)
    }

    /// `3/3 (need 2), can lose 1`.
    pub fn summary(&self) -> String {
        let margin = self.margin;
        if margin.voters == 0 {
            // Only a cluster without etcd has another verdict.
            let text: &str = match self.verdict {
                Verdict::Ok => "k3s answers, and has no embedded etcd",
                Verdict::Lost => "k3s does not run, and has no embedded etcd",
                _ => "cannot query any member",
            };
            return text.to_owned();
        }
        if self.verdict == Verdict::Unknown {
            let answering = self.rows.iter().filter(|row| row.state.works()).count();
            if answering == 0 {
                return format!("the state of all {} voters is unknown", margin.voters);
            }
            return format!(
                "etcd has a quorum, but only {answering} of {} voters could be queried",
                margin.voters
            );
        }
        let summary = format!("{}/{} (need {})", margin.healthy, margin.voters, margin.need);
        // Those that run only wait for the others.
        let waits = |row: &&Row| row.votes && row.state == State::Unhealthy;
        match (margin.has_quorum(), self.verdict) {
            (false, _) => match self.rows.iter().filter(waits).count() {
                0 => summary,
                running => format!("{summary}, still running: {running}"),
            },
            (true, Verdict::Split) => format!("{summary} in the largest cluster"),
            (true, _) => format!("{summary}, can lose {}", margin.can_lose()),
        }
    }

    /// The findings for a screen: a broken link is the cause of a stopped member, and of what follows from that.
    pub fn causes_first(&self, facts: &Facts) -> Vec<&Finding> {
        let mut findings: Vec<&Finding> = self.findings.iter().filter(|one| !self.is_said_by_l1(one)).collect();
        let mut locals = facts.machines.iter().flat_map(|machine| &machine.local);
        if locals.any(|local| local.control_plane.fault().is_some()) {
            findings.sort_by_key(|finding| finding.severity == Severity::Info || !["N1", "L1"].contains(&finding.id));
        }
        findings
    }

    /// A stray manifest of etcd is both the broken link of a node, and the reason why its member does not run.
    fn is_said_by_l1(&self, link: &Finding) -> bool {
        let ("N1", Some(node)) = (link.id, link.nodes().next()) else {
            return false;
        };
        let is_of_node = |other: &&Finding| other.id == "L1" && other.is_on(node);
        self.findings
            .iter()
            .filter(is_of_node)
            .any(|other| other.hints == link.hints)
    }

    /// Keeps the findings of some checks. The verdict stays.
    pub fn filtered(mut self, only: &[String], skip: &[String]) -> Self {
        let names = |ids: &[String], finding: &Finding| ids.iter().any(|id| id == finding.id);
        self.findings
            .retain(|finding| (only.is_empty() || names(only, finding)) && !names(skip, finding));
        self
    }
}

/// Decides the verdict, the state of each member and the findings.
pub fn decide(facts: &Facts) -> EtcdDiagnosis {
    let names = names::Names::of(facts);
    let clusters = clusters::clusters(facts, &names);
    let rows = Rows::of(facts, &clusters, &names);
    let verdict = verdict::verdict(facts, &clusters, &rows);
    let mut findings = checks::all(facts, &clusters, &rows, verdict);
    // Stable: within a level, findings keep the order of the checks.
    findings.sort_by_key(|finding| std::cmp::Reverse(finding.severity));
    EtcdDiagnosis {
        verdict,
        margin: rows.margin(),
        unchecked: unchecked::all(facts, &rows.members),
        alarms: rows.alarms,
        cluster: clusters.first().and_then(|cluster| cluster.id),
        rows: rows.members,
        other_endpoints: rows.other_endpoints,
        findings,
    }
}

//! The checks. Each is a function that adds a finding or none. `knowledge/checks.yaml` describes them by ID; IDs do not change.

mod access;
mod advisories;
mod certificates;
mod client_certificate;
mod clocks;
mod context;
mod disks;
mod evidence;
mod flags;
mod hash;
mod health;
mod hints;
mod leader;
mod links;
mod lists;
mod logs;
mod manifests;
mod members;
mod node_certificates;
mod nodes;
mod performance;
mod quorum;
mod raft;
mod ssh;
mod storage;
#[cfg(test)]
#[allow(clippy::unwrap_used, clippy::panic)]
mod tests;
mod versions;

pub use self::{access::ROLE, context::Context};
use super::{clusters::Cluster, finding::Finding, rows::Rows, verdict::Verdict};
use crate::facts::Facts;

type Check = fn(&Context<'_>, &mut Vec<Finding>);

/// In the order in which findings of one level are shown.
const ALL: &[Check] = &[
    health::broken_links,
    access::denied,
    access::endpoints,
    access::no_pods,
    access::overrides,
    ssh::access,
    quorum::lost,
    manifests::missing,
    manifests::duplicates,
    logs::errors,
    quorum::split_brain,
    storage::alarms,
    hash::hashes,
    leader::leader,
    quorum::no_tolerance,
    quorum::unresponsive,
    quorum::size,
    quorum::stale_leader,
    members::unstarted,
    members::learners,
    lists::different,
    members::duplicates,
    members::loopback,
    members::ports,
    lists::peer_urls,
    members::not_listed,
    nodes::without_node,
    nodes::gone,
    nodes::without_member,
    manifests::empty,
    nodes::probes,
    lists::load_balancers,
    flags::bootstrap,
    client_certificate::dates,
    client_certificate::rejected,
    certificates::rejected,
    certificates::dates,
    certificates::names,
    certificates::copies,
    node_certificates::expired,
    node_certificates::copied,
    node_certificates::authorities,
    links::broken,
    leader::terms,
    raft::lag,
    leader::changes,
    performance::fsync,
    performance::commit,
    performance::overload,
    performance::descriptors,
    performance::round_trips,
    disks::space,
    storage::quota,
    storage::fragmentation,
    storage::spread,
    storage::compaction,
    disks::leftovers,
    flags::dangerous,
    flags::timing,
    clocks::difference,
    flags::unknown_next,
    versions::skew,
    versions::downgrade,
    advisories::hidden_learners,
    advisories::zombies,
    advisories::known,
    ssh::unnamed,
    evidence::unread,
    evidence::one_node,
    access::unseen,
];

/// Runs all checks.
pub fn all(facts: &Facts, clusters: &[Cluster], rows: &Rows, verdict: Verdict) -> Vec<Finding> {
    let context = Context {
        facts,
        clusters,
        rows,
        verdict,
    };
    let mut findings = Vec::new();
    ALL.iter().for_each(|check| check(&context, &mut findings));
    hints::take_no_sides(&context, &mut findings);
    findings
}

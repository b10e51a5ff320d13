//! The API server is down. The verdict is only about etcd, so it can be OK meanwhile.

use upkeep_node::health::Link;

use super::{Finding, Severity};
use crate::facts::Facts;

/// The checks of versions, of the number of voters, and of settings for later.
const ADVICE: [&str; 5] = ["V1", "V2", "Q3", "Q4", "F3"];

/// The sentence for it. A kubeconfig can also fail for its own reasons, so a node has to show a broken link.
pub fn of(facts: &Facts) -> Option<String> {
    if facts.kubernetes.is_some() || facts.access_errors.is_empty() {
        return None;
    }
    let (node, fault) = facts.machines.iter().find_map(|machine| {
        let fault = machine.local.as_ref().ok()?.control_plane.fault()?;
        (fault.link <= Link::Access).then_some((&machine.node, fault))
    })?;
    let scope: &str = if facts.lacks_etcd() {
        ""
    } else {
        ". The next line is only about etcd."
    };
    Some(format!(
        "the API server does not answer; on node {node}, {}{scope}",
        fault.summary
    ))
}

/// Whether a screen in an outage leaves it out.
pub fn can_wait(finding: &Finding) -> bool {
    // A bug that can happen now can be the cause.
    let can_be_cause: bool =
        finding.severity == Severity::Critical || (finding.id, finding.severity) == ("V2", Severity::Warning);
    ADVICE.contains(&finding.id) && !can_be_cause
}

//! R1 and R2: members that lag behind.

use super::{
    super::finding::{Finding, Severity},
    Context,
};

/// From this lag on a member may need a snapshot (`DefaultSnapshotCatchUpEntries`), in raft entries.
const SNAPSHOT: u64 = 5_000;
/// A lag above this is reported, in raft entries.
const REPORTED: u64 = 1_000;

/// R1: behind the leader. R2: the applied index is behind the commit index.
pub fn lag(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let severity = |lag: u64| {
        if lag >= SNAPSHOT {
            Severity::Critical
        } else {
            Severity::Warning
        }
    };
    for row in context.rows.voters() {
        let name = row.member.title();
        if let Some(lag) = row.lag.filter(|lag| *lag > REPORTED) {
            let evidence = format!("{name} is {lag} raft entries behind the leader");
            let hint = format!("check the disk (P1) and the network (P3, P4) of {name}");
            findings.push(Finding::new("R1", severity(lag), evidence).hint(hint));
        }
        let unapplied = row
            .index
            .zip(row.applied)
            .map(|(index, applied)| index.saturating_sub(applied));
        if let Some(lag) = unapplied.filter(|lag| *lag > REPORTED) {
            let evidence = format!("{name} has not applied {lag} committed raft entries yet");
            let hint = format!("check the disk (P2) and the CPU load of {name}");
            findings.push(Finding::new("R2", severity(lag), evidence).hint(hint));
        }
    }
}

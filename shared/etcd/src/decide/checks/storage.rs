//! A and D: the size of the database, compaction, and alarms.

use upkeep::{
    hint::{run, say},
    ui::{command, human_bytes as bytes},
};

use super::{
    super::{
        finding::{Finding, Severity},
        rows::Row,
    },
    Context,
};
use crate::{decide::own_command, metrics::Alarm};

/// A1: an active alarm.
pub fn alarms(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let rows = &context.rows.members;
    let quota: String = rows
        .iter()
        .filter_map(|row| row.quota)
        .min()
        .map(|quota| format!(" (now {})", bytes(quota)))
        .unwrap_or_default();
    for (id, alarm) in &context.rows.alarms {
        let name = match rows.iter().find(|row| row.member.id == *id) {
            Some(row) => row.member.title(),
            None if id.0 == 0 => "an unknown member".to_owned(),
            None => format!("the removed member {id}"),
        };
        let (evidence, hint) = match alarm {
            Alarm::NoSpace => (
                format!("alarm NOSPACE on {name}: its database reached the quota, so etcd accepts no writes"),
                run("free space, then disarm", own_command(&["recover"]))
                    .and(run("that frees no live data; to see them", own_command(&["usage"])))
                    .and(format!("delete objects, or raise --quota-backend-bytes{quota}")),
            ),
            Alarm::Corrupt => (
                format!("alarm CORRUPT on {name}: its data differ from the other members, so etcd accepts no writes"),
                "do not disarm the alarm; find the member with the different checksum (H1) and replace it".into(),
            ),
        };
        findings.push(Finding::critical("A1", evidence).hint(hint));
    }
}

/// D1 and D3: the database is close to its quota.
pub fn quota(context: &Context<'_>, findings: &mut Vec<Finding>) {
    // A1 has the hint for a database that reached its quota.
    let rows = context.rows.members.iter();
    for row in rows.filter(|row| !row.alarms.contains(&Alarm::NoSpace)) {
        let (Some(size), Some(quota)) = (row.db_size, row.quota.filter(|quota| *quota > 0)) else {
            continue;
        };
        let name = row.member.title();
        let percent = size.saturating_mul(100) / quota;
        let severity = match percent {
            85.. => Severity::Critical,
            75.. => Severity::Warning,
            65.. => Severity::Info,
            _ => continue,
        };
        let evidence = format!(
            "the database of {name} uses {percent} % of its quota ({} of {})",
            bytes(size),
            bytes(quota)
        );
        let in_use = row.db_in_use.unwrap_or(size).saturating_mul(100) / quota;
        findings.push(if in_use > 80 {
            let evidence = format!("{evidence}, and {in_use} % is live data: defragmentation does not help");
            let hint = say("delete data that you do not need, or raise --quota-backend-bytes")
                .and(run("to see the data", own_command(&["usage"])));
            Finding::new("D3", severity.max(Severity::Warning), evidence).hint(hint)
        } else {
            let hint = run("defragment one member at a time, the leader last", defrag(row));
            Finding::new("D1", severity, evidence).hint(hint)
        });
    }
}

fn defrag(row: &Row) -> String {
    own_command(&["defrag", &row.member.id.to_string()])
}

/// Smaller databases need no defragmentation, in bytes.
const SMALL: u64 = 100_000_000;

/// D2: free space that only a defragmentation returns to the disk.
pub fn fragmentation(context: &Context<'_>, findings: &mut Vec<Finding>) {
    for row in &context.rows.members {
        let (Some(size), Some(in_use)) = (row.db_size, row.db_in_use) else {
            continue;
        };
        let free = size.saturating_sub(in_use);
        if size < SMALL || free.saturating_mul(100) / size < 45 {
            continue;
        }
        let name = row.member.title();
        let evidence = format!(
            "{} of the {} database of {name} are free space",
            bytes(free),
            bytes(size)
        );
        let hint = run("to return it to the disk", defrag(row)).and(format!("{name} does not answer meanwhile"));
        findings.push(Finding::info("D2", evidence).hint(hint));
    }
}

/// D4: one database file is much larger than another. The difference is free space.
pub fn spread(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let sizes = || {
        let rows = context.rows.members.iter();
        rows.filter_map(|row| Some((row.db_size?, row)))
    };
    let by_size = |(size, _): &(u64, &Row)| *size;
    let (Some((least, small)), Some((most, large))) = (sizes().min_by_key(by_size), sizes().max_by_key(by_size)) else {
        return;
    };
    if most < SMALL || most <= least.saturating_mul(2) {
        return;
    }
    let evidence = format!(
        "the database has {} on {}, but {} on {}: the difference is free space, not other data",
        bytes(most),
        large.member.title(),
        bytes(least),
        small.member.title()
    );
    let hint = run("to shrink the larger one", defrag(large));
    findings.push(Finding::info("D4", evidence).hint(hint));
}

/// More revisions since the last compaction are reported.
const REVISIONS: f64 = 100_000.0;
/// More than a busy API server creates in ten minutes: compaction has stopped.
const STOPPED: f64 = 1_000_000.0;

/// D5: old revisions accumulate, or etcd authentication may prevent compaction.
pub fn compaction(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let kept = context.rows.members.iter().filter_map(|row| {
        let metrics = context.metrics(row.member.id)?;
        let compacted = metrics.compact_revision?.max(0.0);
        Some((metrics.revision? - compacted, compacted, row))
    });
    let most = kept.max_by(|one, other| one.0.total_cmp(&other.0));
    if let Some((kept, compacted, row)) = most.filter(|(kept, ..)| *kept > REVISIONS) {
        let severity = if kept > STOPPED {
            Severity::Warning
        } else {
            Severity::Info
        };
        let evidence = format!(
            "{} keeps {kept} old revisions: the last compaction was at revision {compacted}",
            row.member.title()
        );
        let logs = command("kubectl logs -n kube-system -l component=kube-apiserver --tail=-1", []);
        let hint = run("look for compaction errors", format!("{logs} | grep compact"));
        findings.push(Finding::new("D5", severity, evidence).hint(hint));
    }
    let denied = context
        .facts
        .samples
        .iter()
        .find_map(|sample| sample.auth_error.as_ref());
    if let Some(error) = denied {
        let evidence = format!("etcd authentication is enabled, and your certificate has no root role: {error}");
        let hint = say("an API server without the root role cannot compact")
            .and(run("", "etcdctl user grant-role USER root"))
            .and(run("or", "etcdctl auth disable"));
        findings.push(Finding::info("D5", evidence).hint(hint));
    }
}

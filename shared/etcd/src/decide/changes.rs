//! What has changed since the previous status, for `--watch`.

use std::collections::BTreeSet;

use super::{EtcdDiagnosis, Finding, Row, Severity};
use crate::Id;

/// One change.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Change {
    /// One line.
    pub text: String,
    /// The cluster was healthier before.
    pub is_worse: bool,
}

/// All changes, the verdict first. Sizes, indexes and lags always change and are left out.
pub fn changes(before: &EtcdDiagnosis, now: &EtcdDiagnosis) -> Vec<Change> {
    let mut found = Vec::new();
    let mut add = |text: String, is_worse: bool| found.push(Change { text, is_worse });
    if (before.verdict, before.margin) != (now.verdict, now.margin) {
        let is_worse = now.verdict < before.verdict || now.margin.can_lose() < before.margin.can_lose();
        add(
            format!(
                "{}: {} (was {}: {})",
                now.verdict,
                now.summary(),
                before.verdict,
                before.summary()
            ),
            is_worse,
        );
    }
    let of = |rows: &[Row], id: Id| rows.iter().find(|row| row.member.id == id).cloned();
    for row in &now.rows {
        let name = row.member.title();
        let Some(old) = of(&before.rows, row.member.id) else {
            add(
                format!("{name} was added to the member list: {}", row.state.word()),
                false,
            );
            continue;
        };
        if old.state != row.state {
            let reason = if row.reason.is_empty() {
                String::new()
            } else {
                format!(": {}", row.reason)
            };
            let is_worse = old.state.works() && !row.state.works();
            add(
                format!("{name} is {} (was {}){reason}", row.state.word(), old.state.word()),
                is_worse,
            );
        }
        if old.member.is_learner && !row.member.is_learner {
            add(format!("{name} was promoted to voter"), false);
        }
        if old.version != row.version
            && let (Some(old), Some(new)) = (old.version, row.version)
        {
            add(format!("{name} runs {new} (was {old})"), false);
        }
    }
    for row in before.rows.iter().filter(|row| of(&now.rows, row.member.id).is_none()) {
        add(
            format!("{} was removed from the member list", row.member.title()),
            false,
        );
    }
    let leader = |diagnosis: &EtcdDiagnosis| {
        diagnosis
            .rows
            .iter()
            .find(|row| row.is_leader)
            .map(|row| row.member.title())
    };
    match (leader(before), leader(now)) {
        (Some(old), Some(new)) if old != new => add(format!("{new} is the leader (was {old})"), false),
        (Some(old), None) => add(format!("no leader (was {old})"), true),
        (None, Some(new)) => add(format!("{new} is the leader"), false),
        _ => {}
    }
    // Evidence contains values that change: a finding is the same while its check reports the same level.
    let ids = |findings: &[Finding]| {
        findings
            .iter()
            .filter(|finding| finding.severity > Severity::Info)
            .map(|finding| (finding.id, finding.severity))
            .collect::<BTreeSet<_>>()
    };
    let (old, new) = (ids(&before.findings), ids(&now.findings));
    let is_new =
        |finding: &&Finding| finding.severity > Severity::Info && !old.contains(&(finding.id, finding.severity));
    for finding in now.findings.iter().filter(is_new) {
        add(
            format!("{} {}  {}", finding.severity.word(), finding.id, finding.evidence),
            true,
        );
    }
    // Without a quorum, many checks cannot find what they found before.
    if now.verdict >= before.verdict {
        for (id, severity) in old.difference(&new) {
            add(format!("{} {id} is resolved", severity.word()), false);
        }
    }
    found
}

//! Q5, R3 and R4: the leader. An election takes a moment, so both samples have to show the problem.

use super::{
    super::{
        finding::{Finding, Severity},
        rows::Row,
    },
    Context,
    quorum::names,
};
use crate::{Id, client::Status, quorum::Margin};

/// Leader changes per hour since the start that are too many.
const PER_HOUR: f64 = 4.0;
/// From this window on, in seconds, one leader change is too many.
const LONG: f64 = 5.0;

const MEASURE: &str = "look for slow disks (P1) and broken connections (P4): re-run with --window=10s";

/// Q5: no leader, or different leaders, in both samples.
pub fn leader(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let sampled: Vec<(&Row, &Status, &Status)> = context
        .rows
        .voters()
        .filter_map(|row| {
            let (first, later) = context.status(row.member.id)?;
            Some((row, first, later?))
        })
        .collect();
    let without: Vec<&Row> = sampled
        .iter()
        .filter(|(_, first, later)| first.leader.is_none() && later.leader.is_none())
        .map(|(row, ..)| *row)
        .collect();
    let voters = context.rows.voters().count();
    if without.len() == sampled.len() {
        // If too few answer, there cannot be a leader: that is Q1.
        if Margin::new(voters, without.len()).has_quorum() {
            let evidence = format!(
                "there is no leader, although {} of {voters} voters answer: elections keep failing",
                without.len()
            );
            findings.push(Finding::critical("Q5", evidence).hint(MEASURE));
        }
        return;
    }
    let Some(leader) = context.rows.leader() else { return };
    let name = leader.member.title();
    let term = leader.term.unwrap_or_default();
    // A member whose term is ahead is R3.
    let without: Vec<&Row> = without
        .into_iter()
        .filter(|row| term_ahead(context, row).is_none())
        .collect();
    if !without.is_empty() {
        let verb = if without.len() == 1 { "has" } else { "have" };
        let evidence = format!("{} {verb} no leader, but {name} leads in term {term}", names(without));
        findings.push(Finding::warning("Q5", evidence).hint(MEASURE));
    }
    for (row, first, later) in &sampled {
        let other = |status: &Status| status.leader.filter(|id| *id != leader.member.id);
        // A member that reports itself as leader of an older term is Q6.
        let Some(other) = other(first).filter(|id| other(later) == Some(*id) && *id != row.member.id) else {
            continue;
        };
        let severity = if later.term == term {
            Severity::Critical
        } else {
            Severity::Warning
        };
        let evidence = format!(
            "{} follows {} in term {}, but {name} leads in term {term}",
            row.member.title(),
            context.title(other),
            later.term
        );
        findings.push(Finding::new("Q5", severity, evidence).hint(MEASURE));
    }
}

/// The raft term of a member without a leader, if it is later than that of the leader. `Status` returns the term of the
/// last applied entry, so only `/debug/vars` shows this one.
fn term_ahead(context: &Context<'_>, row: &Row) -> Option<u64> {
    let newest = context.rows.leader()?.term?;
    let (first, later) = context.status(row.member.id)?;
    let is_without = first.leader.is_none() && later?.leader.is_none();
    let term = context.vars(row.member.id)?.raft.as_ref()?.term;
    (is_without && term > newest).then_some(term)
}

/// R3: a term ahead of the leader's.
pub fn terms(context: &Context<'_>, findings: &mut Vec<Finding>) {
    for row in &context.rows.members {
        let Some(term) = term_ahead(context, row) else { continue };
        let newest = context.rows.leader().and_then(|leader| leader.term).unwrap_or_default();
        let name = row.member.title();
        let evidence = format!(
            "{name} is in term {term}, but the leader is in term {newest}: when {name} reconnects, it forces an election"
        );
        let hint = format!("check the network between {name} and the other members");
        findings.push(Finding::warning("R3", evidence).hint(hint));
    }
}

/// R4: the leader changes often.
pub fn changes(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let ids = || context.rows.members.iter().map(|row| row.member.id);
    let in_window = |id: Id| {
        let window = context.window(id)?;
        Some((window.growth(|metrics| metrics.leader_changes)?, window.seconds))
    };
    let most = ids()
        .filter_map(in_window)
        .max_by(|one, other| one.0.total_cmp(&other.0));
    if let Some((changes, seconds)) = most
        && (changes >= 2.0 || (changes >= 1.0 && seconds >= LONG))
    {
        let times = if changes > 1.0 {
            format!("{changes} times")
        } else {
            "once".to_owned()
        };
        let evidence = format!("the leader changed {times} in {seconds:.0} s");
        findings.push(Finding::warning("R4", evidence).hint(MEASURE));
        return;
    }
    let now = context.facts.began.as_second() as f64;
    let since_start = |id: Id| {
        let metrics = context.metrics(id)?;
        // Every process sees at least one election.
        let (changes, hours) = (metrics.leader_changes?, (now - metrics.started?) / 3_600.0);
        (changes > PER_HOUR && changes > PER_HOUR * hours).then_some((id, changes, hours))
    };
    let most = ids()
        .filter_map(since_start)
        .max_by(|one, other| one.1.total_cmp(&other.1));
    if let Some((id, changes, hours)) = most {
        let evidence = format!(
            "{} has seen {changes} leader changes since it started {} ago",
            context.title(id),
            match hours {
                hours if hours < 1.0 => format!("{:.0} min", (hours * 60.0).max(1.0)),
                hours => format!("{hours:.0} h"),
            }
        );
        // A long window has already shown that the leader is stable.
        let hint = match context.facts.window {
            Some(window) if window.as_secs_f64() >= LONG => "the leader did not change now",
            _ => MEASURE,
        };
        findings.push(Finding::info("R4", evidence).hint(hint));
    }
}

//! Q and M8: whether etcd accepts writes, and what the next failure does.

use std::collections::BTreeSet;

use upkeep::hint::{Hints, run, say};

use super::{
    super::{
        finding::{Finding, Severity},
        rows::{Row, State},
        verdict::Verdict,
    },
    Context,
    nodes::is_gone,
};
use crate::quorum::{quorum, tolerance};

/// `cp1, cp2`.
pub fn names<'a>(rows: impl IntoIterator<Item = &'a Row>) -> String {
    let names: Vec<String> = rows.into_iter().map(|row| row.member.title()).collect();
    names.join(", ")
}

/// Q1: fewer healthy voters than the quorum.
pub fn lost(context: &Context<'_>, findings: &mut Vec<Finding>) {
    if context.verdict != Verdict::Lost || context.facts.lacks_etcd() {
        return;
    }
    let margin = context.rows.margin();
    let mut evidence = format!(
        "etcd accepts no writes: {} of {} voters are healthy, the quorum is {}",
        margin.healthy, margin.voters, margin.need
    );
    // Those that answer need no restart: they wait for the others. Those without a node cannot start.
    let silent = |row: &&Row| !row.state.works() && row.state != State::Unhealthy;
    let can_start = |row: &&Row| silent(row) && !is_gone(context, row);
    let down = names(context.rows.voters().filter(silent));
    let mut hint = say("do not add or remove members");
    if let Some(row) = context.answering().next() {
        let save = context.snapshot(&row.member.title());
        hint = hint.and(run("save a snapshot of each member that answers", save));
    }
    if !down.is_empty() {
        evidence += &format!("; not answering: {down}");
    }
    // Without a member list, the nodes are known.
    let stopped = context.stopped().filter(|(_, local)| local.has_member());
    let stopped: Vec<&str> = stopped.map(|(machine, _)| machine.node.as_str()).collect();
    if context.rows.members.is_empty() {
        hint = say(format!("start etcd on {}{}", stopped.join(", "), see(context))).and(hint);
    } else if context.rows.voters().any(|row| can_start(&row)) {
        let start = start(context.rows.voters().filter(can_start));
        hint = say(format!("{start}{}", see(context))).and(hint);
    }
    if context.facts.kubernetes.is_some() && context.facts.machines.is_empty() {
        hint = hint.and("to see why they do not run, re-run with --ssh --sudo");
    }
    findings.push(Finding::critical("Q1", evidence).hint(hint));
}

/// ` (see M12)`: the checks that have the commands for the nodes that SSH has read.
fn see(context: &Context<'_>) -> String {
    let stopped = context.stopped().filter(|(_, local)| local.has_member());
    let ids: BTreeSet<&str> = stopped
        .map(|(_, local)| {
            if local.is_broken_server() {
                "N1"
            } else if local.manifest().is_none() && local.layout().installer().is_none() {
                "M12"
            } else {
                "L1"
            }
        })
        .collect();
    match ids.is_empty() {
        true => String::new(),
        false => format!(" (see {})", ids.into_iter().collect::<Vec<_>>().join(" and ")),
    }
}

/// `start cp2; restart cp3`: a process that hangs has to be stopped first.
fn start<'a>(rows: impl Iterator<Item = &'a Row>) -> String {
    let (hanging, down): (Vec<&Row>, Vec<&Row>) = rows.partition(|row| row.state == State::Unresponsive);
    let steps = [("start", down), ("restart", hanging)];
    let steps = steps.into_iter().filter(|(_, rows)| !rows.is_empty());
    let steps: Vec<String> = steps.map(|(verb, rows)| format!("{verb} {}", names(rows))).collect();
    steps.join("; ")
}

fn if_lost() -> Hints {
    run(
        "if a machine is lost for good, read the steps",
        "kubectl etcd-status explain Q2",
    )
}

/// Q2: exactly as many healthy voters as the quorum.
pub fn no_tolerance(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let margin = context.rows.margin();
    if context.verdict == Verdict::Unknown || !margin.has_quorum() || margin.can_lose() > 0 || margin.voters < 3 {
        return;
    }
    let failed: Vec<&Row> = context.rows.voters().filter(|row| !row.state.works()).collect();
    let is_unstarted = failed.iter().any(|row| row.state == State::Unstarted);
    let severity = if is_unstarted {
        Severity::Critical
    } else {
        Severity::Warning
    };
    let evidence = format!(
        "the next failure stops all writes: {} of {} voters are healthy, the quorum is {}; not healthy: {}",
        margin.healthy,
        margin.voters,
        margin.need,
        names(failed.iter().copied())
    );
    let finding = Finding::new("Q2", severity, evidence);
    // M1 and Q7 have the hints for members that never started or hang. About those that were not queried there is nothing to say.
    let has_own_hint = |row: &&Row| matches!(row.state, State::Unstarted | State::Unresponsive | State::Unknown);
    let down: Vec<&Row> = failed
        .into_iter()
        .filter(|row| !has_own_hint(row) && !context.is_on_broken_server(row))
        .collect();
    findings.push(match down.as_slice() {
        [] => finding,
        rows if rows.iter().any(|row| context.is_unread(row)) => finding.hint(
            say(format!(
                "keep {} while its node cannot be read, and follow the hint of W4",
                names(rows.iter().copied())
            ))
            .and(if_lost()),
        ),
        rows if !rows.iter().all(|row| context.is_read(row)) => finding.hint(
            context.for_members(
                say(start(rows.iter().copied()))
                    .and("--sudo reads on the node why it is down")
                    .and(if_lost()),
            ),
        ),
        rows => {
            let id = match rows {
                [one] => context.id_to_remove(one),
                _ => "ID".to_owned(),
            };
            let start = start(rows.iter().copied());
            finding.hint(context.change(
                &format!("{start}, or remove the failed member before you add a new one"),
                &["remove", &id],
            ))
        }
    });
}

/// Q3 and Q4: a number of voters without a benefit.
pub fn size(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let voters = context.rows.voters().count();
    let unusual = match voters {
        1 => Some((
            Severity::Info,
            "etcd has one voter: if it fails, etcd is down".to_owned(),
            "use 3 voters to tolerate a failure",
        )),
        2 => Some((
            Severity::Warning,
            "etcd has 2 voters: if either fails, etcd accepts no writes".to_owned(),
            "add a third member",
        )),
        8.. => Some((
            Severity::Warning,
            format!(
                "etcd has {voters} voters: each write waits for {} of them",
                quorum(voters)
            ),
            "use 3 or 5 voters",
        )),
        _ => None,
    };
    if let Some((severity, evidence, hint)) = unusual {
        findings.push(Finding::new("Q4", severity, evidence).hint(hint));
    }
    // A failed member is the more urgent problem, and its removal makes the number odd.
    let all_work = context.rows.voters().all(|row| row.state.works());
    if voters > 2 && voters.is_multiple_of(2) && all_work {
        let evidence = format!(
            "{voters} voters can lose {}, the same as {} voters",
            tolerance(voters),
            voters - 1
        );
        findings.push(Finding::warning("Q3", evidence).hint("add or remove one member"));
    }
}

/// M8: several clusters have a leader.
pub fn split_brain(context: &Context<'_>, findings: &mut Vec<Finding>) {
    if context.verdict != Verdict::Split {
        return;
    }
    for cluster in context.clusters {
        let leaders = cluster.leaders.iter();
        let leaders: Vec<String> = leaders
            .map(|leader| format!("{} in term {}", cluster.title(leader.id), leader.term))
            .collect();
        let reported_by: Vec<String> = cluster.reported_by.iter().map(|id| cluster.title(*id)).collect();
        let revision = cluster
            .revision
            .map_or_else(|| "unknown".to_owned(), |revision| revision.to_string());
        let evidence = format!(
            "separate cluster {}: leader {}, reported by {}, members: {}, revision: {revision}",
            cluster.id.map_or_else(|| "without ID".to_owned(), |id| id.to_string()),
            if leaders.is_empty() {
                "none".to_owned()
            } else {
                leaders.join(", ")
            },
            reported_by.join(", "),
            cluster.members.len()
        );
        findings.push(Finding::critical("M8", evidence).hint(
            "find the cluster with the current data, usually the one with the highest revision; stop the API servers and etcd of the others, and keep their data directories",
        ));
    }
}

/// Q6: a member reports itself as leader, but the others follow a later one.
pub fn stale_leader(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let Some(leader) = context.rows.leader() else { return };
    let mut reported = BTreeSet::new();
    for sample in &context.facts.samples {
        let Some(id) = sample.id().filter(|_| sample.claims_to_lead() && !sample.is_healthy()) else {
            continue;
        };
        // Metrics have no term: they are all there is where requests hang.
        let term = sample.status().map(|status| status.term);
        let is_stale = term.zip(leader.term).is_none_or(|(term, newest)| term < newest);
        // A member can have two samples: its client port and its port for metrics.
        if id == leader.member.id || !is_stale || !reported.insert(id) {
            continue;
        }
        let name = context.title(id);
        let of_term = |term: Option<u64>| term.map_or_else(String::new, |term| format!(" of term {term}"));
        let evidence = format!(
            "{name} still reports itself as leader{}, but {} is leader{}: this is not a split brain",
            of_term(term),
            leader.member.title(),
            of_term(leader.term)
        );
        let hint = format!("check the disk and the network of {name}, then restart its etcd");
        findings.push(Finding::warning("Q6", evidence).hint(hint));
    }
}

/// Q7: a member does not answer, but the others count it as connected.
pub fn unresponsive(context: &Context<'_>, findings: &mut Vec<Finding>) {
    for row in context.rows.voters().filter(|row| row.state == State::Unresponsive) {
        let name = row.member.title();
        let evidence = format!(
            "{name} does not answer, but other members count it as connected: its process hangs, or the network drops its packets"
        );
        let hint = match context.verdict {
            Verdict::Lost => format!("restart {name}"),
            _ => format!(
                "restart {name} or stop it; do not add a member now, because etcd would accept it and could lose its quorum"
            ),
        };
        findings.push(Finding::critical("Q7", evidence).hint(hint));
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use crate::client::Fault;

    use crate::{
        decide::checks::tests::{
            nodes::{local, machine, manifest},
            three::Three,
        },
        facts::Local,
    };

    #[test]
    fn q1_names_the_check_with_the_commands() {
        let mut three = Three::default();
        three.stop(3);
        three.stop(2);
        three.sample(1).read = Some(Err(Fault::Timeout));
        let moved = |n: u64| Local {
            manifests: vec![manifest("/root/etcd.yaml")],
            ..local(n)
        };
        three.facts.machines = vec![machine(2, Ok(moved(2))), machine(3, Ok(moved(3)))];
        let diagnosis = three.diagnose();
        assert_eq!(diagnosis.summary(), "0/3 (need 2), still running: 1");
        let found = diagnosis.findings.iter().find(|finding| finding.id == "Q1").unwrap();
        let hint = found.hints.to_string();
        assert!(
            hint.starts_with("start cp2, cp3 (see M12); do not add or remove members; "),
            "{hint}"
        );
    }
}

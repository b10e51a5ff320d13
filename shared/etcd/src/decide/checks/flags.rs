//! F, T and M9: the command lines of running members. Settings from environment variables or a file are not visible.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    super::{
        finding::Finding,
        rows::{Row, address},
    },
    Context,
};
use crate::{Version, vars::Vars};

/// The largest quota that etcd's documentation suggests.
const LARGE: u64 = 8 << 30;

/// Members with a complete command line: with `--config-file` etcd ignores other flags.
fn with_flags<'a>(context: &'a Context<'_>) -> impl Iterator<Item = (&'a Row, &'a Vars)> {
    context.rows.members.iter().filter_map(|row| {
        let vars = context.vars(row.member.id)?;
        (!vars.cmdline.is_empty() && vars.flag("config-file").is_none()).then_some((row, vars))
    })
}

/// Whether a flag has a value that Go reads as true.
fn is_on(vars: &Vars, flag: &str) -> bool {
    vars.switch(flag) == Some(true)
}

fn is_off(vars: &Vars, flag: &str) -> bool {
    vars.switch(flag) == Some(false)
}

/// F1: flags that can lose data or the quorum.
pub fn dangerous(context: &Context<'_>, findings: &mut Vec<Finding>) {
    for (row, vars) in with_flags(context) {
        let name = row.member.title();
        let dangerous = [
            (
                is_on(vars, "force-new-cluster"),
                "--force-new-cluster: each start removes all other members",
            ),
            (
                is_on(vars, "unsafe-no-fsync"),
                "--unsafe-no-fsync: a power failure can lose data",
            ),
            (
                is_off(vars, "strict-reconfig-check"),
                "--strict-reconfig-check=false: etcd accepts member changes that lose the quorum",
            ),
        ];
        for (_, flag) in dangerous.into_iter().filter(|(is_set, _)| *is_set) {
            let hint = format!("remove the flag from {} of {name}", context.settings("the manifest"));
            findings.push(Finding::critical("F1", format!("{name} runs with {flag}")).hint(hint));
        }
    }
    let rows = context.rows.members.iter();
    for row in rows.filter(|row| row.quota.is_some_and(|quota| quota > LARGE)) {
        let evidence = format!(
            "the quota of {} is above 8 GiB, the recommended maximum",
            row.member.title()
        );
        findings.push(Finding::info("F1", evidence));
    }
}

/// F2: flags that 3.7 rejects.
pub fn unknown_next(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let mut of: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for (row, vars) in with_flags(context) {
        if row.version.is_some_and(|version| version >= Version::new(7, 0)) {
            continue;
        }
        let flags: BTreeSet<&str> = vars
            .cmdline
            .iter()
            .filter_map(|word| word.strip_prefix("--").or_else(|| word.strip_prefix('-')))
            .filter(|word| word.starts_with("experimental-"))
            .map(|word| word.split('=').next().unwrap_or(word))
            .collect();
        for flag in flags {
            of.entry(flag).or_default().push(row.member.title());
        }
    }
    if of.is_empty() {
        return;
    }
    let flags: Vec<String> = of
        .into_iter()
        .map(|(flag, names)| format!("--{flag} on {}", names.join(", ")))
        .collect();
    let evidence = format!("etcd 3.7 does not start with {}", flags.join("; "));
    let hint = "before the upgrade to 3.7, replace them with their new names or with --feature-gates";
    findings.push(Finding::info("F2", evidence).hint(hint));
}

/// T1: heartbeat intervals and election timeouts that differ or do not fit.
pub fn timing(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let mut of: BTreeMap<(u64, u64), Vec<String>> = BTreeMap::new();
    for (row, vars) in with_flags(context) {
        let number = |flag: &str, usual: u64| vars.flag(flag).map_or(Some(usual), |value| value.parse().ok());
        if let Some(pair) = number("heartbeat-interval", 100).zip(number("election-timeout", 1_000)) {
            of.entry(pair).or_default().push(row.member.title());
        }
    }
    for ((heartbeat, election), names) in &of {
        if *election < heartbeat.saturating_mul(5) {
            let evidence = format!(
                "the election timeout of {} ({election} ms) is less than 5 heartbeat intervals ({heartbeat} ms each)",
                names.join(", ")
            );
            let hint = format!("set --election-timeout={} on all members", heartbeat.saturating_mul(10));
            findings.push(Finding::warning("T1", evidence).hint(hint));
        }
    }
    if of.len() > 1 {
        let all: Vec<String> = of
            .iter()
            .map(|((heartbeat, election), names)| format!("{heartbeat}/{election} ms on {}", names.join(", ")))
            .collect();
        let evidence = format!("heartbeat interval and election timeout differ: {}", all.join("; "));
        let hint = "set the same --heartbeat-interval and --election-timeout on all members";
        findings.push(Finding::warning("T1", evidence).hint(hint));
    }
}

/// M9: a member that would bootstrap a new cluster if it lost its data.
pub fn bootstrap(context: &Context<'_>, findings: &mut Vec<Finding>) {
    // The change restarts the member, so it has to wait until all voters work.
    if context.rows.members.len() < 2 || context.rows.voters().any(|row| !row.state.works()) {
        return;
    }
    let is_alone = |(row, vars): &(&Row, &Vars)| {
        // If --initial-cluster names other members, etcd asks them first, and they refuse the bootstrap.
        let list = vars.flag("initial-cluster").unwrap_or_default();
        let own: BTreeSet<Option<String>> = row.member.peer_urls.iter().map(|url| address(url)).collect();
        let mut urls = list.split(',').filter_map(|entry| entry.split_once('='));
        let is_own = |(name, url): (&str, &str)| name == row.member.name || own.contains(&address(url));
        !list.is_empty() && vars.flag("initial-cluster-state") != Some("existing") && urls.all(is_own)
    };
    let alone = with_flags(context).filter(is_alone);
    let names: Vec<String> = alone.map(|(row, _)| row.member.title()).collect();
    if !names.is_empty() {
        let evidence = format!(
            "if {} loses its data directory, it bootstraps a new cluster: its --initial-cluster names no other member",
            names.join(", ")
        );
        let started = context.rows.members.iter().filter(|row| row.member.is_started());
        let list: Vec<String> = started
            .flat_map(|row| {
                row.member
                    .peer_urls
                    .iter()
                    .map(|url| format!("{}={url}", row.member.name))
            })
            .collect();
        let hint = format!(
            "set in {}: --initial-cluster-state=existing --initial-cluster={}",
            context.settings("its manifest"),
            list.join(",")
        );
        findings.push(Finding::info("M9", evidence).hint(hint));
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::super::super::finding::Severity;
    use super::*;
    use crate::decide::{Verdict, checks::tests::three::Three};

    /// kubeadm creates the first control plane node like this, so the finding must not change the exit code.
    #[test]
    fn m9_a_new_kubeadm_cluster_is_healthy() {
        let mut three = Three::default();
        let (first, others) = ("cp1=https://10.0.0.1:2380", "cp2=https://10.0.0.2:2380");
        for (n, list, state) in [
            (1, first.to_owned(), "new"),
            (2, format!("{first},{others}"), "existing"),
            (3, format!("{first},{others},cp3=https://10.0.0.3:2380"), "existing"),
        ] {
            let vars =
                format!(r#"{{"cmdline": ["etcd", "--initial-cluster={list}", "--initial-cluster-state={state}"]}}"#);
            three.sample(n).vars = Some(Ok(Vars::read(&vars).unwrap()));
        }
        let diagnosis = three.diagnose();
        let found: Vec<(&str, Severity)> = { diagnosis.findings.iter() }
            .map(|finding| (finding.id, finding.severity))
            .collect();
        assert_eq!(found, [("M9", Severity::Info)]);
        assert!(diagnosis.verdict == Verdict::Ok && !diagnosis.is_bad());
    }
}

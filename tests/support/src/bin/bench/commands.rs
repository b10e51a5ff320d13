//! Times the commands that need only the API server, so that a cost which grows with the cluster is noticed.

use std::{path::Path, process::Command};

use testsupport::Cluster;

use super::round::until_exit;

/// `NODE` has ordinary workloads, `TEAM` is one of their namespaces, and `CROWD` has all other pods.
const COMMANDS: [&str; 11] = [
    "kubectl get nodes,pods -A",
    "upkeep --timeout=2m",
    "evacuate NODE --dry-run=client",
    "evacuate NODE --dry-run=server",
    "evacuate NODE --uncordon",
    "finalize scan",
    "finalize orphans",
    "finalize preflight ns TEAM",
    "finalize preflight ns CROWD",
    "cni_purge list --no-ssh",
    "cni_purge doctor --no-ssh",
];

/// The values of `NODE`, `TEAM` and `CROWD`.
pub struct Names<'a> {
    pub node: &'a str,
    pub team: &'a str,
    pub crowd: &'a str,
}

pub const HEADER: &str = "| cluster | command | seconds | CPU s | peak MiB | exit code |\n|---|---|---|---|---|---|";

/// Returns a row with the median of each command.
pub fn rows(title: &str, cluster: &Cluster, kubeconfig: &Path, names: &Names<'_>, times: usize) -> Vec<String> {
    let run = |line: &str| {
        let line: String = line.replace("NODE", names.node).replace("TEAM", names.team);
        let line: String = line.replace("CROWD", names.crowd);
        let (program, args) = line.split_once(' ').expect("a program and its arguments");
        let mut command: Command = match program {
            "kubectl" => Command::new(cluster.kubectl()),
            plugin => Command::new(format!("target/release/kubectl-{plugin}")),
        };
        command.args(args.split(' ')).env_clear().envs(cluster.env());
        until_exit(command.env("KUBECONFIG", kubeconfig))
    };
    let row = |line: &str| {
        let mut runs: Vec<_> = (0..times).map(|_| run(line)).collect();
        runs.sort_by_key(|(took, ..)| *took);
        let (took, used, status) = runs.swap_remove(times / 2);
        format!(
            "| {title} | `{line}` | {:.2} | {:.2} | {:.0} | {} |",
            took.as_secs_f64(),
            used.cpu,
            used.peak_mib,
            status.code().expect("no signal")
        )
    };
    COMMANDS.into_iter().map(row).collect()
}

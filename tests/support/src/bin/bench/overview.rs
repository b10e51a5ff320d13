//! Compares `kubectl upkeep` with `kubectl get nodes,pods -A`, and times it with SSH.

use std::{process::Command, time::Duration};

use testsupport::{Cluster, Ns, Options};

use super::{known::Operator, probe, round::until_exit};

const PLUGIN: &str = "target/release/kubectl-upkeep";
const PODS_PER_NODE: usize = 30;
const TIMES: usize = 5;

pub fn overview() {
    println!("| cluster | command | seconds | CPU s | peak MiB | exit code |\n|---|---|---|---|---|---|");
    without_ssh();
    on_kubeadm();
    probe::on_hosts(|cluster, hosts| {
        let ours = || {
            let mut command = Command::new(PLUGIN);
            command.env_clear().envs(cluster.env()).args(hosts.flags());
            command
        };
        compare(&format!("{} hosts", probe::HOSTS), &[("upkeep --sudo", &ours)]);
    });
}

fn on_kubeadm() {
    let Some(operator) = Operator::of("single") else { return };
    operator.cluster.run_web();
    let with_ssh = || operator.shell(&format!("exec {PLUGIN} {}", operator.cluster.ssh_flags().join(" ")));
    let without = || operator.shell(&format!("exec {PLUGIN}"));
    let peer = || operator.shell(r#"exec "$KUBECTL" get nodes,pods -A"#);
    compare(
        "kubeadm, 3 nodes",
        &[
            ("kubectl get", &peer),
            ("upkeep", &without),
            ("upkeep --sudo", &with_ssh),
        ],
    );
}

fn without_ssh() {
    // With the usual Leases, the heartbeats of 1,000 nodes would keep a small machine busy.
    let cluster = Cluster::start(Options {
        node_lease: Duration::from_secs(1_200),
        node_monitor_grace: Duration::from_secs(3_600),
        ..Options::default()
    });
    let crowd: Ns<'_> = cluster.namespace("crowd");
    let command = |mut command: Command, args: &[&str]| {
        command.args(args).env_clear().envs(cluster.env());
        command
    };
    let peer = || command(Command::new(cluster.kubectl()), &["get", "nodes,pods", "-A"]);
    let ours = || command(Command::new(PLUGIN), &[]);
    for numbers in [0..3, 3..1_000] {
        crowd.crowd(numbers.clone(), PODS_PER_NODE);
        compare(
            &format!("{} simulated nodes", numbers.end),
            &[("kubectl get", &peer), ("upkeep", &ours)],
        );
    }
}

/// The commands run in turn, and each row has the median run.
fn compare(title: &str, commands: &[(&str, &dyn Fn() -> Command)]) {
    let mut runs: Vec<Vec<_>> = commands.iter().map(|_| Vec::new()).collect();
    for _ in 0..TIMES {
        for ((_, command), own) in commands.iter().zip(&mut runs) {
            own.push(until_exit(&mut command()));
        }
    }
    for ((name, _), mut own) in commands.iter().zip(runs) {
        own.sort_by_key(|(took, ..)| *took);
        let (took, used, status) = own.swap_remove(TIMES / 2);
        let (seconds, code) = (took.as_secs_f64(), status.code().expect("no signal"));
        println!(
            "| {title} | {name} | {seconds:.2} | {:.2} | {:.0} | {code} |",
            used.cpu, used.peak_mib
        );
    }
}

//! Compares, in one run:
//!
//! * `kubectl upkeep` with `kubectl get nodes,pods -A`
//! * `kubectl evacuate` with `kubectl drain` and a raw parallel eviction loop
//! * `kubectl finalize` with `kubectl get` of everything and a raw parallel loop over the same lists
//! * `kubectl etcd-status` with etcdctl, and its command `hosts` with `ssh` in a shell loop
//! * `kubectl cni-purge` with a shell loop that cleans one host after the other
//! * `--repair`, `recover` and `doctor --fix` with scripts that know the cause
//!
//! The raw loop is the lower limit: it checks nothing and sends all evictions at once, so it measures the servers. Our
//! tool and the loop run alternately, three times each, because the speed of a shared machine changes. The table has
//! the median. Drain mostly sleeps, so it runs once. Arguments select scenarios; without arguments all run.
//!
//! `UPKEEP_BEFORE` is a folder with the plugins of another version. They run in turn with the current ones, and drain
//! is left out. `UPKEEP_TIMES` changes the number of measurements. An argument like `110=15` changes it for one scenario
//! of `kubectl evacuate`.
// The output is for people, and a failure ends the program.
#![allow(clippy::print_stdout, clippy::print_stderr, clippy::expect_used)]

mod cni;
mod commands;
mod database;
mod etcd;
mod floor;
mod hosts;
mod known;
mod large;
mod overview;
mod plans;
mod probe;
mod reboot;
mod recover;
mod repair;
mod residue;
mod round;
mod stuck;
mod table;

use std::{
    path::{Path, PathBuf},
    process::Command,
    time::{Duration, Instant},
};

use testsupport::{Cluster, Options};

use self::round::{Load, Round, Tool};

/// How many pods kwok processes at the same time. With its default of 4, kwok would be the limit.
const KWOK_PARALLELISM: u32 = 32;
/// The number of measurements of our tool and the loop, without `UPKEEP_TIMES`.
const TIMES: usize = 3;
/// The scenarios that do not use the cluster of the others.
const SEPARATE: [&str; 13] = [
    "overview", "rules", "probe", "reboot", "recover", "repair", "cni", "defrag", "snapshot", "etcd", "hosts", "stuck",
    "plans",
];

fn main() {
    let chosen: Vec<String> = std::env::args().skip(1).collect();
    if let Some((floor::LOOP, args)) = chosen.split_first().map(|(first, args)| (first.as_str(), args)) {
        floor::empty(args);
        return;
    }
    let chosen: Vec<(&str, Option<usize>)> = chosen.iter().map(|argument| scenario(argument)).collect();
    let wanted = |name: &str| chosen.is_empty() || chosen.iter().any(|(c, _)| *c == name);
    let evacuate = PathBuf::from("target/release/kubectl-evacuate");
    let finalize = PathBuf::from("target/release/kubectl-finalize");
    let etcd_status = PathBuf::from("target/release/kubectl-etcd_status");
    let cni_purge = PathBuf::from("target/release/kubectl-cni_purge");
    for plugin in [&evacuate, &finalize, &etcd_status, &cni_purge] {
        assert!(plugin.exists(), "{} is missing: run 'make bench'", plugin.display());
    }
    let before = std::env::var_os("UPKEEP_BEFORE").filter(|folder| !folder.is_empty());
    let before = before.map(PathBuf::from);
    let before = |plugin: &Path| {
        let program = before.as_ref()?.join(plugin.file_name()?);
        program.exists().then_some(program)
    };
    println!("machine: {}", machine());
    println!("fixed calculation before: {} ms", fixed_loop().as_millis());
    if wanted("etcd") {
        etcd::etcd(&etcd_status, before(&etcd_status).as_deref());
        println!();
    }
    if wanted("snapshot") {
        database::snapshot(&etcd_status);
        println!();
    }
    if wanted("defrag") {
        database::defrag(&etcd_status);
        println!();
    }
    if wanted("hosts") {
        hosts::hosts(&etcd_status, before(&etcd_status).as_deref());
        println!();
    }
    if wanted("cni") || wanted("rules") {
        cni::cni(&cni_purge, before(&cni_purge).as_deref(), wanted("cni"));
        println!();
    }
    if wanted("probe") {
        probe::probe(&cni_purge);
        println!();
    }
    if wanted("reboot") {
        reboot::reboot(&evacuate);
        println!();
    }
    if wanted("recover") {
        recover::recover(
            (&etcd_status, before(&etcd_status).as_deref()),
            (&evacuate, before(&evacuate).as_deref()),
        );
        println!();
    }
    if wanted("repair") {
        repair::repair(
            (&evacuate, before(&evacuate).as_deref()),
            (&cni_purge, before(&cni_purge).as_deref()),
        );
        println!();
    }
    if wanted("stuck") {
        stuck::stuck(&finalize, before(&finalize).as_deref());
        println!();
    }
    if wanted("overview") {
        overview::overview();
        println!();
    }
    if wanted("plans") {
        plans::plans(&finalize);
        println!();
    }
    if !chosen.is_empty() && chosen.iter().all(|(c, _)| SEPARATE.contains(c)) {
        return;
    }
    let cluster = Cluster::start(Options {
        kwok_parallelism: KWOK_PARALLELISM,
        ..Options::default()
    });
    if wanted("start") {
        start(&[&evacuate, &cluster.kubectl()]);
    }
    println!("servers: Kubernetes v1.36.3, etcd, kwok with podPlayStageParallelism {KWOK_PARALLELISM}");
    println!();
    table::header();
    let asked = std::env::var("UPKEEP_TIMES").ok().filter(|times| !times.is_empty());
    let asked: Option<usize> = asked.map(|times| times.parse().expect("UPKEEP_TIMES is a number"));
    let bench = |name: &str, load: Load, tools: &[Tool]| {
        if !wanted(name) {
            return;
        }
        let run = |tool: Tool| Round::new(&cluster, name, &load).run(tool);
        let own = chosen.iter().find_map(|(c, times)| times.filter(|_| *c == name));
        let times = own
            .or(asked)
            .unwrap_or(if load.nodes * load.pods > 2_000 { 1 } else { TIMES });
        table::compare(load.title, (load.nodes * load.pods) as usize, tools, times, run);
    };
    let before = before(&evacuate);
    let now = Tool::Evacuate(&evacuate);
    let ours: Vec<Tool> = before.as_deref().map(Tool::Before).into_iter().chain([now]).collect();
    let all = match before {
        Some(_) => [&ours[..], &[Tool::Floor]].concat(),
        None => vec![Tool::Drain, now, Tool::Floor],
    };
    let load = |title, nodes, pods, budget: Option<&'static str>| Load {
        title,
        nodes,
        pods,
        workloads: 1,
        budget,
        in_flight: if budget.is_some() { 11 } else { floor::IN_FLIGHT },
    };
    bench("110", load("110 pods x 2 s", 1, 110, None), &all);
    bench(
        "workloads",
        Load {
            workloads: 110,
            ..load("110 Deployments of 1 pod x 2 s", 1, 110, None)
        },
        &all,
    );
    bench("500", load("500 pods x 2 s", 1, 500, None), &all);
    bench(
        "budget",
        load("110 pods x 2 s, maxUnavailable 10%", 1, 110, Some("10%")),
        &all,
    );
    bench(
        "nodes",
        load("10 nodes x 110 pods x 2 s, --parallel 10", 10, 110, None),
        &all,
    );
    bench("5000", load("5000 pods x 2 s on one node", 1, 5_000, None), &ours);
    // Without the loop: it has no limit for all nodes together, so it overloads the server, and requests time out.
    bench(
        "100-nodes",
        load("100 nodes x 110 pods x 2 s, --parallel 100", 100, 110, None),
        &ours,
    );
    if wanted("large") || wanted("commands") {
        drop(cluster);
        let mut tools: Vec<Tool> = [&[Tool::Drain], &ours[..], &[Tool::Floor]].concat();
        tools.retain(|_| wanted("large"));
        large::large(&tools, wanted("commands"), asked.unwrap_or(TIMES));
    }
    println!();
    println!("fixed calculation after: {} ms", fixed_loop().as_millis());
}

/// The name in an argument, and the number of measurements if it has one: `110` or `110=15`.
fn scenario(argument: &str) -> (&str, Option<usize>) {
    match argument.split_once('=') {
        Some((name, times)) => (name, Some(times.parse().expect("a number follows the ="))),
        None => (argument, None),
    }
}

/// The current speed of the machine: the duration of a fixed calculation.
fn fixed_loop() -> Duration {
    let began = Instant::now();
    let mut x = 1_u64;
    for _ in 0..300_000_000_u64 {
        x ^= x << 13;
        x ^= x >> 7;
        x ^= x << 17;
    }
    std::hint::black_box(x);
    began.elapsed()
}

/// Prints the start-up time and the size.
fn start(programs: &[&Path]) {
    for program in programs {
        let mut times: Vec<Duration> = (0..50)
            .map(|_| {
                let began = Instant::now();
                let out = Command::new(program).arg("--help").output().expect("it starts");
                assert!(out.status.success());
                began.elapsed()
            })
            .collect();
        times.sort();
        let size = std::fs::metadata(program).expect("it exists").len();
        println!(
            "{} --help: median of 50 {:.1} ms; {:.2} MiB",
            program.file_name().unwrap_or_default().to_string_lossy(),
            times[25].as_secs_f64() * 1_000.0,
            size as f64 / 1_048_576.0
        );
    }
}

fn machine() -> String {
    let cpu = std::fs::read_to_string("/proc/cpuinfo").unwrap_or_default();
    let model = cpu
        .lines()
        .find_map(|l| l.strip_prefix("model name"))
        .unwrap_or("unknown")
        .trim_start_matches(['\t', ' ', ':']);
    let cores = std::thread::available_parallelism().map_or(0, usize::from);
    let memory = std::fs::read_to_string("/proc/meminfo").unwrap_or_default();
    let kib: u64 = memory
        .lines()
        .find_map(|l| l.strip_prefix("MemTotal:")?.trim().strip_suffix(" kB")?.parse().ok())
        .unwrap_or(0);
    format!("{model}, {cores} cores, {} GiB, all servers on it", kib / 1_048_576)
}

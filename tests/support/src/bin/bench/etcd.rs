//! Compares `kubectl etcd-status` with the three etcdctl commands that show most of the same.

use std::{
    path::Path,
    process::{Command, Stdio},
    time::{Duration, Instant},
};

use testsupport::{ETCD, Etcd, Stacked};

use super::round::usage;

/// The number of measurements of each tool, alternately.
const TIMES: usize = 15;
/// The commands that people run, one after the other.
const ETCDCTL: [&[&str]; 3] = [
    &["endpoint", "status", "--cluster"],
    &["endpoint", "health", "--cluster"],
    &["member", "list"],
];

/// Prints a table row for each tool.
pub fn etcd(plugin: &Path, before: Option<&Path>) {
    super::start(&[plugin]);
    println!("| members | what | seconds | x ours | peak MiB |");
    println!("|---|---|---|---|---|");
    let three = Etcd::start(&[ETCD; 3]);
    three.wait_healthy();
    turns("3", plugin, before, &three);
    let seven = Etcd::start(&[ETCD; 7]);
    seven.wait_healthy();
    turns("7", plugin, before, &seven);
    drop(seven);
    let frozen = if three.wait_leader() == 1 { 2 } else { 1 };
    three.member(frozen).server.stop();
    turns("3, one frozen", plugin, before, &three);
    three.member(frozen).server.cont();
    three.wait_healthy();

    let stacked = Stacked::over(three);
    let look = || {
        let mut command = Command::new(plugin);
        command
            .env_clear()
            .arg("--kubeconfig")
            .arg(stacked.cluster.kubeconfig());
        command
    };
    row(
        "3",
        "kubectl etcd-status, with only a kubeconfig",
        median((0..TIMES).map(|_| took(look()))),
        None,
        Some(peak(look())),
    );
}

/// Runs our tool and etcdctl alternately, because the speed of a shared machine changes.
fn turns(members: &str, plugin: &Path, before: Option<&Path>, etcd: &Etcd) {
    let look = |plugin: &Path| {
        let mut command = Command::new(plugin);
        command.env_clear().args(etcd.flags());
        command
    };
    let ctl = || ETCDCTL.iter().map(|args| took(etcd.command(args))).sum::<Duration>();
    // etcdctl waits the same time for a frozen member in each run.
    let times = if ctl() > Duration::from_secs(2) { 3 } else { TIMES };
    let (mut all_ours, mut all_before, mut all_theirs) = (Vec::new(), Vec::new(), Vec::new());
    for _ in 0..times {
        all_before.extend(before.map(|before| took(look(before))));
        all_ours.push(took(look(plugin)));
        all_theirs.push(ctl());
    }
    let ours = median(all_ours.into_iter());
    let ratio = |other: Duration| Some(other.as_secs_f64() / ours.as_secs_f64());
    row(
        members,
        "kubectl etcd-status",
        ours,
        Some(1.0),
        Some(peak(look(plugin))),
    );
    if let Some(before) = before {
        let took = median(all_before.into_iter());
        row(members, "the same, before", took, ratio(took), Some(peak(look(before))));
    }
    let theirs = median(all_theirs.into_iter());
    let title = "etcdctl endpoint status, endpoint health, member list";
    row(
        members,
        title,
        theirs,
        ratio(theirs),
        Some(peak(etcd.command(ETCDCTL[0]))),
    );
}

fn row(members: &str, title: &str, took: Duration, ratio: Option<f64>, peak: Option<f64>) {
    println!(
        "| {members} | {title} | {:.3} | {} | {} |",
        took.as_secs_f64(),
        number(ratio, 2),
        number(peak, 1)
    );
}

/// A number in a table, or `-`.
pub fn number(number: Option<f64>, digits: usize) -> String {
    number.map_or("-".into(), |n| format!("{n:.digits$}"))
}

/// Verdicts other than OK count as a success.
fn took(mut command: Command) -> Duration {
    let began = Instant::now();
    let status = command.stdout(Stdio::null()).stderr(Stdio::null()).status();
    assert!(status.expect("it starts").code().is_some(), "{command:?} was killed");
    began.elapsed()
}

pub fn median(times: impl Iterator<Item = Duration>) -> Duration {
    let mut times: Vec<Duration> = times.collect();
    times.sort();
    times[times.len() / 2]
}

/// The peak of resident memory, in MiB. It polls without a pause, because the process ends soon.
pub fn peak(mut command: Command) -> f64 {
    let mut child = command
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn()
        .expect("it starts");
    let mut peak = 0.0;
    while child.try_wait().expect("it can be waited for").is_none() {
        peak = usage(child.id()).map_or(peak, |used| used.peak_mib);
    }
    peak
}

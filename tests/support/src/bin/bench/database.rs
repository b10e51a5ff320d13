//! Compares `snapshot save` and `defrag` with etcdctl.

use std::{
    fs,
    path::Path,
    process::{Command, Stdio},
    time::{Duration, Instant},
};

use testsupport::Etcd;
use upkeep::tls::{Tls, Trust, identity, roots};
use upkeep::{args::DryRun, maintenance::Maintenance, ui::Ui};
use upkeep_etcd::client::{Client, Handshakes, Request, Route};

use super::etcd::{median, peak};

/// The number of measurements of each tool, alternately.
const TIMES: usize = 3;
/// After this time, the writer tries the next member, as a client behind a load balancer of API servers does.
const FAILOVER: Duration = Duration::from_millis(250);

const HEADER: &str = "| what | seconds | longest stall, seconds | peak MiB |\n|---|---|---|---|";

fn filled(rounds: usize) -> Etcd {
    let etcd = Etcd::with(&["etcd"; 3], &["--quota-backend-bytes=8589934592"]);
    etcd.wait_healthy();
    write(&etcd, "live", rounds);
    etcd
}

fn ours(plugin: &Path, etcd: &Etcd, args: &[&str]) -> Command {
    let mut command = Command::new(plugin);
    command
        .env_clear()
        .args(args)
        .args(["--yes", "--timeout=20s"])
        .args(etcd.flags());
    command
}

/// Prints a table row for each tool, with 1 GiB of data.
pub fn snapshot(plugin: &Path) {
    let etcd = filled(700);
    let file = etcd.dir().join("snapshot.db").display().to_string();
    let save = |tool: usize| {
        drop(fs::remove_file(&file));
        let args = ["snapshot", "save", &file];
        if tool == 0 {
            ours(plugin, &etcd, &args)
        } else {
            etcd.command_at(1, &args)
        }
    };
    println!("{HEADER}");
    let saves: Vec<[Duration; 2]> = (0..TIMES).map(|_| [0, 1].map(|tool| took(save(tool)))).collect();
    let size = fs::metadata(&file).expect("the snapshot").len() >> 20;
    for (tool, name) in ["kubectl etcd-status", "etcdctl"].iter().enumerate() {
        let seconds = median(saves.iter().map(|round| round[tool])).as_secs_f64();
        println!(
            "| `{name} snapshot save`, {size} MiB | {seconds:.2} | - | {:.1} |",
            peak(save(tool))
        );
    }
}

/// The same with 150 MB of data: all members share one disk.
pub fn defrag(plugin: &Path) {
    let etcd = filled(100);
    println!("{HEADER}");
    let both = || {
        [
            ours(plugin, &etcd, &["defrag"]),
            etcd.command(&["defrag", "--cluster", "--command-timeout=10m"]),
        ]
    };
    let defrags: Vec<[(Duration, Duration); 2]> = (0..TIMES)
        .map(|_| both().map(|command| under_a_writer(&etcd, command)))
        .collect();
    for (tool, name) in ["kubectl etcd-status defrag", "etcdctl defrag --cluster"]
        .iter()
        .enumerate()
    {
        let seconds = median(defrags.iter().map(|round| round[tool].0)).as_secs_f64();
        let stall = median(defrags.iter().map(|round| round[tool].1)).as_secs_f64();
        println!("| `{name}` | {seconds:.2} | {stall:.2} | - |");
    }
}

/// Each round writes 1.5 MB.
fn write(etcd: &Etcd, prefix: &str, rounds: usize) {
    let value = "x".repeat(100_000);
    for round in 0..rounds {
        assert!(
            etcd.transact(
                &(0..15)
                    .map(|key| format!("put {prefix}/{round}/{key} {value}\n"))
                    .collect::<String>()
            )
        );
    }
}

fn took(mut command: Command) -> Duration {
    let began = Instant::now();
    let output = command.stdin(Stdio::null()).output().expect("it starts");
    assert!(
        output.status.success() && !String::from_utf8_lossy(&output.stderr).contains("needs no"),
        "{output:?}"
    );
    began.elapsed()
}

/// Creates free space. Returns the time of the command, and the longest time between two confirmed writes.
fn under_a_writer(etcd: &Etcd, command: Command) -> (Duration, Duration) {
    write(etcd, "free", 25);
    etcd.ctl(&["del", "--prefix", "free"]);
    let read = |name: &str| fs::read(etcd.pki().join(name)).expect("a certificate");
    let tls = Tls {
        trust: Trust::Roots(roots(&read("ca.crt")).expect("the CA")),
        identity: identity(&read("client.crt"), &read("client.key")).ok(),
    };
    let client = |number: usize, limit: Duration| {
        Client::new(
            Route::direct(&etcd.member(number).ip.to_string(), 2379),
            Handshakes::new(&tls).ok(),
            limit,
        )
        .patient(limit)
    };
    let put = Request::Put("writer".to_owned());
    tokio::runtime::Runtime::new().expect("a runtime").block_on(async {
        let run = Maintenance::new(&Ui::captured().0, DryRun::None);
        let permit = run.begin(None).await.expect("no question").expect("no dry run");
        for member in [1, 2, 3].map(|number| client(number, Duration::from_secs(120))) {
            member.change(permit, &put).await.expect("a write");
            let revision = member.read(true).await.expect("a read").revision;
            member
                .change(permit, &Request::Compact(revision))
                .await
                .expect("a compaction");
        }
        let members = [1, 2, 3].map(|number| client(number, FAILOVER));
        let run = std::thread::spawn(|| took(command));
        let (mut at, mut last, mut longest) = (0, Instant::now(), Duration::ZERO);
        while !run.is_finished() {
            let is_written = members[at % 3].change(permit, &put).await.is_ok();
            longest = longest.max(last.elapsed());
            if is_written {
                last = Instant::now()
            } else {
                at += 1
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        (run.join().expect("the command"), longest)
    })
}

//! Slow disks, disks that hang, and file descriptors.

use std::{
    os::unix::{fs::MetadataExt as _, process::CommandExt as _},
    process::Command,
    time::Duration,
};

use testsupport::{DEFAULT_TIMEOUT, Etcd, wait_for};

use crate::kit::{WRITES, document, evidence_of, findings, left_out, look, row, while_it_runs, writing};

/// Every write to the disk takes 160 ms longer.
#[test]
fn p1_p2_p5_a_slow_disk() {
    if !Etcd::can_slow() {
        return;
    }
    let etcd = Etcd::of(3);
    etcd.wait_healthy();
    let leader = etcd.wait_leader();
    let _disk = etcd.slow_disk(leader, Duration::from_millis(160));
    let seen = writing(&etcd, || look(&etcd, &["--window=4s", "-o", "json"]).json());
    let p1 = evidence_of(&seen, "P1");
    let (begins, ends) = ("WAL fsync takes 128-256 ms on cp", "); etcd recommends less than 10 ms");
    assert!(
        p1.starts_with(&format!("{begins}{leader} (median over ")) && p1.ends_with(ends),
        "{p1}"
    );
    let p2 = evidence_of(&seen, "P2");
    assert!(
        p2.starts_with("backend commit takes ") && p2.contains(&format!("on cp{leader}")),
        "{p2}"
    );
    assert_eq!(findings(&seen, "P1")[0]["severity"], "warning");
    assert_eq!(seen["verdict"], "OK", "slow is not dead");
}

/// One follower cannot write its log, and the other one cannot write its database.
#[test]
fn r1_r2_followers_that_lag_behind() {
    if !Etcd::can_slow() {
        return;
    }
    let etcd = Etcd::of(3);
    etcd.wait_healthy();
    let leader = etcd.wait_leader();
    let [one, other] = [1, 2].map(|n| (leader + n - 1) % 3 + 1);
    let _log = etcd.hung_file(one, "wal/0000000000000000-0000000000000000.wal");
    let _database = etcd.hung_file(other, "snap/db");
    let seen = while_it_runs(etcd.command_at(leader, &WRITES), || {
        wait_for("two members that lag behind", DEFAULT_TIMEOUT, || {
            let seen = document(&etcd);
            let both = ["R1", "R2"].iter().all(|id| !findings(&seen, id).is_empty());
            both.then_some(seen)
        })
    });
    for (id, begins, ends) in [
        ("R1", format!("cp{one} is "), " raft entries behind the leader"),
        (
            "R2",
            format!("cp{other} has not applied "),
            " committed raft entries yet",
        ),
    ] {
        let evidence = evidence_of(&seen, id);
        assert!(evidence.starts_with(&begins) && evidence.ends_with(ends), "{evidence}");
    }
}

/// The disk of the leader hangs: it still reports itself as leader of an old term.
#[test]
fn q6_stale_leader() {
    if !Etcd::can_slow() {
        return;
    }
    let etcd = Etcd::of(3);
    etcd.wait_healthy();
    // Another member may lead by the time that strace holds the process.
    let (leader, _disk) = wait_for("the disk of the leader to hang", DEFAULT_TIMEOUT, || {
        let leader = etcd.wait_leader();
        let disk = etcd.hung_disk(leader);
        etcd.member(leader).leads().then_some((leader, disk))
    });
    let seen = wait_for("another leader", DEFAULT_TIMEOUT, || {
        // A write detects the hung disk. A write that ends before strace holds all threads changes nothing.
        let _ = etcd.etcdctl(&["--command-timeout=1s", "put", "k", "v"]);
        let seen = document(&etcd);
        (!findings(&seen, "Q6").is_empty()).then_some(seen)
    });
    let evidence = evidence_of(&seen, "Q6");
    assert!(
        evidence.starts_with(&format!("cp{leader} still reports itself as leader")),
        "{evidence}"
    );
    assert!(evidence.ends_with("this is not a split brain"), "{evidence}");
    assert_eq!(
        (&seen["verdict"], &row(&seen, &format!("cp{leader}"))["isLeader"]),
        (&"AT RISK".into(), &false.into())
    );
    assert_eq!(findings(&seen, "M8").len(), 0);
}

#[test]
fn p6_file_descriptors() {
    let etcd = Etcd::of(1);
    etcd.wait_healthy();
    let pid = etcd.member(1).server.pid().unwrap().to_string();
    // As the user of that process, because root may lack the permission for other users.
    let process = std::fs::metadata(format!("/proc/{pid}")).unwrap();
    let most = std::fs::read_dir(format!("/proc/{pid}/fd")).unwrap().count() + 5;
    let mut limit = Command::new("prlimit");
    let limit = limit.uid(process.uid()).gid(process.gid()).args(["--pid", &pid]);
    let limit = limit.arg(format!("--nofile={most}:{most}")).status();
    if !limit.is_ok_and(|status| status.success()) {
        left_out("prlimit");
        return;
    }
    let seen = document(&etcd);
    let evidence = evidence_of(&seen, "P6");
    assert!(
        evidence.starts_with("cp1 uses ") && evidence.ends_with(&format!(" of {most} file descriptors")),
        "{evidence}"
    );
}

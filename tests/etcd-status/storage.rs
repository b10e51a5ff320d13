//! Database size, alarms and inconsistent data.

use std::{fs, time::Duration};

use crate::kit::{document, evidence_of, fill, findings, look, row};
use testsupport::{DEFAULT_TIMEOUT, Etcd, wait_for};

#[test]
fn a1_no_space_is_read_only() {
    let etcd = Etcd::with(&["etcd"], &["--quota-backend-bytes=16777216"]);
    fill(&etcd, 20);
    let ran = look(&etcd, &[]).expect(1);
    ran.says("READ-ONLY 1/1 (need 1), can lose 0")
        .says("CRIT A1  alarm NOSPACE on cp1: its database reached the quota");
    let seen = document(&etcd);
    assert_eq!(row(&seen, "cp1")["alarms"], serde_json::json!(["NOSPACE"]));
    assert_eq!(row(&seen, "cp1")["dbSizeQuota"], 16_777_216);
    let ran = look(&etcd, &["what-if", "restart", "cp1"]).expect(1);
    ran.says("an alarm is active, so etcd accepts no writes")
        .says_nothing_of("yes");
}

/// The database is close to its quota, first with live data, then with free space.
#[test]
fn d1_d3_near_the_quota() {
    let etcd = Etcd::with(&["etcd"], &["--quota-backend-bytes=201326592", "--unsafe-no-fsync"]);
    fill(&etcd, 100);
    let seen = wait_for("data near the quota", DEFAULT_TIMEOUT, || {
        let seen = document(&etcd);
        if findings(&seen, "D3").is_empty() {
            fill(&etcd, 1);
            return None;
        }
        Some(seen)
    });
    let evidence = evidence_of(&seen, "D3");
    assert!(
        evidence.contains(" is live data: defragmentation does not help"),
        "{evidence}"
    );
    let revision = row(&seen, "cp1")["revision"].to_string();
    etcd.ctl(&["compact", &revision, "--physical"]);
    // etcd updates the size in use at the next commit.
    let seen = wait_for("the space to be free", DEFAULT_TIMEOUT, || {
        etcd.put("k", "v");
        let seen = document(&etcd);
        assert_eq!(findings(&seen, "A1").len(), 0, "{seen:#}");
        (!findings(&seen, "D1").is_empty()).then_some(seen)
    });
    let evidence = evidence_of(&seen, "D1");
    assert!(evidence.starts_with("the database of cp1 uses "), "{evidence}");
    assert_eq!(findings(&seen, "D3").len(), 0);
}

/// One of three members is defragmented. Its file is smaller, but its data are the same.
#[test]
fn d2_d4_free_space() {
    let etcd = Etcd::with(&["etcd"; 3], &["--unsafe-no-fsync"]);
    etcd.wait_healthy();
    fill(&etcd, 70);
    let seen = document(&etcd);
    etcd.ctl(&["compact", &row(&seen, "cp1")["revision"].to_string(), "--physical"]);
    let seen = wait_for("the space to be free", DEFAULT_TIMEOUT, || {
        etcd.put("k", "v");
        let seen = document(&etcd);
        (findings(&seen, "D2").len() == 3).then_some(seen)
    });
    assert!(
        evidence_of(&seen, "D2").ends_with(" database of cp1 are free space"),
        "{seen:#}"
    );
    assert!(
        etcd.etcdctl_at(2, &["defrag", "--command-timeout=20s"])
            .status
            .success()
    );
    let seen = document(&etcd);
    let evidence = evidence_of(&seen, "D4");
    assert!(evidence.contains(" on cp2: "), "{evidence}");
    assert!(
        evidence.ends_with("the difference is free space, not other data"),
        "{evidence}"
    );
    assert_eq!((findings(&seen, "D2").len(), findings(&seen, "H1").len()), (2, 0));
}

/// With authentication, etcd denies `Status` to unknown users. Other answers contain the same values.
#[test]
fn d5_authentication_is_on() {
    for program in ["etcd-3.5", "etcd", "etcd-3.7"] {
        let etcd = Etcd::start(&[program; 3]);
        etcd.wait_healthy();
        etcd.ctl(&["user", "add", "root", "--new-user-password=topsecret"]);
        etcd.ctl(&["user", "grant-role", "root", "root"]);
        etcd.ctl(&["auth", "enable"]);
        let ran = look(&etcd, &[]).expect(0);
        ran.says("OK 3/3 (need 2), can lose 1")
            .says("INFO D5  etcd authentication is enabled, and your certificate has no root role: ")
            .says("H1 (inconsistent data) was not checked: ")
            .says_nothing_of("topsecret");
        let seen = document(&etcd);
        let leads = seen["members"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|row| row["isLeader"] == true);
        assert_eq!(leads.count(), 1, "{seen:#}");
        for name in ["cp1", "cp2", "cp3"] {
            let row = row(&seen, name);
            assert_eq!((&row["state"], &row["lag"]), (&"Healthy".into(), &0.into()), "{row:#}");
            assert!(
                row["dbSize"].as_u64().is_some() && row["version"].is_string(),
                "{row:#}"
            );
        }
    }
}

/// One value differs on one member. etcd starts with it and raises no alarm.
#[test]
fn h1_data_that_differ() {
    let etcd = Etcd::of(3);
    etcd.wait_healthy();
    etcd.ctl(&["put", "k", "the-right-value-of-this-key"]);
    look(&etcd, &[]).expect(0).says_nothing_of("H1");
    // etcd writes to the file shortly after the answer.
    std::thread::sleep(Duration::from_millis(400));
    etcd.member(3).server.kill();
    let file = etcd.member(3).data.join("data/member/snap/db");
    let mut bytes = fs::read(&file).unwrap();
    let (right, wrong) = (b"the-right-value-of-this-key", b"the-wrong-value-of-this-key");
    let at: Vec<usize> = (0..bytes.len() - right.len())
        .filter(|at| bytes[*at..].starts_with(right))
        .collect();
    assert!(!at.is_empty(), "the value is in the file");
    for at in at {
        bytes[at..at + wrong.len()].copy_from_slice(wrong);
    }
    fs::write(&file, bytes).unwrap();
    etcd.member(3).server.restart();
    etcd.wait_healthy();
    let ran = look(&etcd, &[]).expect(1);
    ran.says("CRIT H1  members store different data at revision 2: ")
        .says(" on cp1, cp2")
        .says(" on cp3")
        .says("before you change anything, save a snapshot of each member: 'kubectl etcd-status snapshot save");
    let health = etcd.etcdctl(&["endpoint", "health"]);
    assert!(health.status.success(), "etcdctl says that all is well");
}

/// During a compaction, checksums differ for a moment. This is not a finding.
#[test]
fn h1_is_quiet_while_members_compact() {
    let etcd = Etcd::of(3);
    etcd.wait_healthy();
    let mut revision = 1;
    for _ in 0..5 {
        for n in 0..8 {
            assert!(etcd.put(&format!("k{n}"), "v"));
            revision += 1;
        }
        let mut compact = etcd.command(&["compact", &revision.to_string()]);
        let compacting = compact.stdout(std::process::Stdio::null()).spawn();
        let seen = document(&etcd);
        assert_eq!(findings(&seen, "H1").len(), 0, "{seen:#}");
        assert!(compacting.unwrap().wait().unwrap().success());
    }
}

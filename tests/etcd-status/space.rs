//! `defrag`, `usage`, and `recover` of a full database.

use testsupport::{DEFAULT_TIMEOUT, Etcd, Live, Stacked, killed_at_each_step, wait_for};

use crate::{kit::*, kubernetes::through};

on_each_release!(
    history_fills_the_database,
    live_data_fill_the_database,
    the_leader_is_defragmented_last
);

const SMALL: &str = "--quota-backend-bytes=16777216";

/// Commits leave a few megabytes of free pages, which must not decide the share of live data.
const LARGER: &str = "--quota-backend-bytes=67108864";

pub fn full(programs: &[&str]) -> Etcd {
    let etcd = Etcd::with(programs, &[SMALL]);
    etcd.wait_healthy();
    fill(&etcd, 30);
    wait_for("the alarm", DEFAULT_TIMEOUT, || (!etcd.put("k", "v")).then_some(()));
    etcd
}

fn history_fills_the_database(release: &str) {
    let etcd = full(&[release; 3]);
    let mut other = Live::start(command(&etcd, &["add", "cp4", &etcd.peer_url(4), "--yes"]));
    other.wait_for("waiting until cp4");
    look(&etcd, &["recover", "--yes"])
        .expect(3)
        .says("another run is changing etcd");
    other.signal("INT");
    other.finish().expect(130);
    assert_eq!(etcd.ctl(&["role", "list"]), "");

    let lines = killed_at_each_step(|| command(&etcd, &["recover", "--yes"]), "etcd: OK 3/3", |_| {});
    assert_eq!(lines.iter().filter(|line| line.ends_with("defragmented")).count(), 3);
    assert!(etcd.put("k", "v") && etcd.ctl(&["get", "k7"]).len() > 100_000);
    assert_eq!(etcd.ctl(&["role", "list"]), "");
}

fn live_data_fill_the_database(release: &str) {
    let etcd = Etcd::with(&[release], &[LARGER]);
    assert!(etcd.put("/registry/minions/a", "node"));
    let value = "x".repeat(50_000);
    let puts = |round: usize| {
        (0..10)
            .map(|n| format!("put /registry/example.com/reports/ns/{round}-{n} {value}\n"))
            .collect::<String>()
    };
    assert!((0..200).any(|round| !etcd.transact(&puts(round))));
    let ran = look(&etcd, &["recover", "--yes"]).expect(4);
    ran.says("live data fill the database of cp1")
        .says("cause: reports.example.com: ");
    let usage = paste(&format!("{} -o json", hinted(&ran, "to see all resources")))
        .expect(0)
        .json();
    assert_eq!(
        (&usage["resources"][1]["name"], &usage["resources"][1]["bytes"]),
        (&"nodes".into(), &23.into())
    );
    assert_eq!(
        etcd.ctl(&["del", "--prefix", "/registry/example.com/"]).trim(),
        usage["resources"][0]["objects"].to_string()
    );
    look(&etcd, &["recover", "--yes"]).expect(0);
    assert!(etcd.put("k", "v"));
}

fn the_leader_is_defragmented_last(release: &str) {
    let etcd = Etcd::start(&[release; 3]);
    etcd.wait_healthy();
    etcd.lead(1);
    fill(&etcd, 8);
    etcd.ctl(&["compact", "--physical", "9"]);
    let are_below = |field: &str| {
        document(&etcd)["members"]
            .as_array()
            .unwrap()
            .iter()
            .all(|row| row[field].as_u64().unwrap() < 3_000_000)
    };
    wait_for("free space", DEFAULT_TIMEOUT, || {
        (etcd.put("k", "v") && are_below("dbSizeInUse")).then_some(())
    });
    etcd.member(3).server.kill();
    look(&etcd, &["defrag", "cp2", "--yes"])
        .expect(3)
        .says("would lose its quorum");
    look(&etcd, &["defrag", "cp3", "--yes"])
        .expect(3)
        .says("cannot defragment cp3");
    etcd.member(3).server.restart();
    etcd.wait_healthy();
    etcd.lead(1);
    look(&etcd, &["defrag", "cp2", "--yes"]).expect(0);
    let ran = look(&etcd, &["defrag", "--cluster", "--yes"]).expect(0);
    assert_eq!(
        ran.stdout,
        "member/cp3 defragmented\nmember/cp1 defragmented\netcd: OK 3/3 (need 2), can lose 1\n"
    );
    assert!(are_below("dbSize"));
    look(&etcd, &["defrag"]).expect(0).says("nothing to do");
}

#[test]
fn a_full_database_with_only_a_kubeconfig() {
    let stacked = Stacked::over(full(&["etcd"; 3]));
    assert_eq!(
        through(&stacked, &["usage", "-o", "json"]).expect(0).json()["resources"][0]["name"],
        "(other keys)"
    );
    through(&stacked, &["recover", "--yes"]).expect(0).says("etcd: OK 3/3");
    assert!(stacked.etcd.put("k", "v"));
}

#[test]
fn writes_resume_if_live_data_leave_some_room() {
    let etcd = Etcd::with(&["etcd"], &[LARGER]);
    let value = "x".repeat(50_000);
    let write = |round: usize| {
        etcd.transact(
            &(0..10)
                .map(|n| format!("put /registry/events/ns/{round}-{n} {value}\n"))
                .collect::<String>(),
        )
    };
    // 83 % of the quota, and then history.
    assert!((0..110).all(write) && !(0..100).all(|_| write(0)));
    look(&etcd, &["recover", "--yes"])
        .expect(4)
        .says("so the alarm will return")
        .says("cause: events: 55 MB in 1100 objects");
    assert!(etcd.put("k", "v"));
}

/// A crash during the defragmentation can damage the data of this release.
#[test]
fn an_old_release_is_defragmented_after_a_snapshot() {
    let etcd = full(&["etcd-3.5.5"]);
    let state = tempfile::tempdir().unwrap();
    let mut recover = command(&etcd, &["recover", "--yes"]);
    recover.env("XDG_STATE_HOME", state.path());
    let ran = run(recover).expect(0);
    let (saved, changed) = (ran.stdout.find("snapshot saved"), ran.stdout.find("defragmented"));
    assert!(saved.is_some() && saved < changed, "{}", ran.text());
    let file = ran.stderr.split_whitespace().find(|word| word.ends_with("/etcd.db"));
    run(plain(&["snapshot", "verify", file.unwrap()])).expect(0);
}

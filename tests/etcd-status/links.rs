//! Broken connections between members, elections, and different member lists.

use std::time::Duration;

use testsupport::{DEFAULT_TIMEOUT, ETCD, Etcd, wait_for};

use crate::kit::{document, evidence_of, findings, look, row};

/// The leader and two followers.
fn roles(etcd: &Etcd) -> (usize, [usize; 2]) {
    etcd.wait_healthy();
    let leader = etcd.wait_leader();
    (leader, [[2, 3], [1, 3], [1, 2]][leader - 1])
}

/// The leader and a follower are disconnected. Both still reach the third member.
#[test]
fn p4_a_follower_without_its_leader() {
    if !Etcd::can_cut() {
        return;
    }
    let etcd = Etcd::of(3);
    let (leader, [one, _]) = roles(&etcd);
    let _cut = etcd.cut(leader, one);
    let seen = wait_for("a broken link", DEFAULT_TIMEOUT, || {
        let seen = document(&etcd);
        (!findings(&seen, "P4").is_empty() && !findings(&seen, "Q5").is_empty()).then_some(seen)
    });
    assert!(evidence_of(&seen, "P4").starts_with(&format!("leader cp{leader} and cp{one} exchanged no messages in ")));
    assert_eq!(row(&seen, &format!("cp{one}"))["state"], "Unhealthy");
    assert!(evidence_of(&seen, "Q5").starts_with(&format!("cp{one} has no leader, but cp{leader} leads in term ")));
    assert_eq!(seen["verdict"], "AT RISK");
    // The metrics of etcd show all connections as active.
    let metrics = etcd.member(leader).page("/metrics").unwrap();
    let active = metrics
        .lines()
        .filter(|line| line.starts_with("etcd_network_active_peers"));
    assert!(active.clone().count() == 2 && active.into_iter().all(|line| line.ends_with(" 1")));
}

/// The network drops large packets, so only heartbeats arrive.
#[test]
fn p4_large_packets() {
    if !Etcd::can_cut() {
        return;
    }
    let etcd = Etcd::of(3);
    let (leader, [one, _]) = roles(&etcd);
    let _cut = etcd.cut_large(leader, one);
    // Through the leader: a follower would forward the write over the broken connection.
    for value in ["x".repeat(100_000), "v".to_owned(), "v".to_owned()] {
        assert!(etcd.etcdctl_at(leader, &["put", "k", &value]).status.success());
    }
    let seen = wait_for("a link that drops large packets", DEFAULT_TIMEOUT, || {
        let seen = document(&etcd);
        (!findings(&seen, "P4").is_empty()).then_some(seen)
    });
    let evidence = evidence_of(&seen, "P4");
    assert!(
        evidence.starts_with(&format!(
            "cp{one} receives heartbeats but no raft entries from leader cp{leader}: "
        )),
        "{evidence}"
    );
    assert_eq!(row(&seen, &format!("cp{one}"))["state"], "Unhealthy");
}

/// Only the connections that the leader opened are broken.
#[test]
fn p4_one_way() {
    if !Etcd::can_cut() {
        return;
    }
    let etcd = Etcd::of(3);
    let (leader, [one, _]) = roles(&etcd);
    let _cut = etcd.cut_one_way(leader, one);
    let seen = wait_for("a link of one direction", DEFAULT_TIMEOUT, || {
        let seen = document(&etcd);
        (!findings(&seen, "P4").is_empty()).then_some(seen)
    });
    let evidence = evidence_of(&seen, "P4");
    assert!(
        evidence.starts_with(&format!("leader cp{leader} received nothing from cp{one} in ")),
        "{evidence}"
    );
    assert!(
        evidence.contains(&format!("cp{one} receives messages from cp{leader}")),
        "{evidence}"
    );
}

/// After a restart, one follower cannot connect to the other. etcd works until the leader fails.
#[test]
fn p4_a_follower_that_cannot_dial() {
    if !Etcd::can_cut() {
        return;
    }
    let etcd = Etcd::of(3);
    let (_, [one, other]) = roles(&etcd);
    let _cut = etcd.cut(one, other);
    etcd.member(other).server.restart();
    let seen = wait_for("a link that is refused", DEFAULT_TIMEOUT, || {
        let seen = document(&etcd);
        (!findings(&seen, "P4").is_empty()).then_some(seen)
    });
    let evidence = evidence_of(&seen, "P4");
    assert!(
        evidence.contains(" cannot connect to cp") && evidence.ends_with("both are followers"),
        "{evidence}"
    );
    assert!(
        evidence.contains(&format!("cp{one}")) && evidence.contains(&format!("cp{other}")),
        "{evidence}"
    );
    assert_eq!((&seen["verdict"], findings(&seen, "M10").len()), (&"OK".into(), 0));
}

/// The network loses almost all packets.
#[test]
fn p4_loss() {
    if !Etcd::can_cut() {
        return;
    }
    let etcd = Etcd::of(3);
    let (leader, [one, _]) = roles(&etcd);
    let _cut = etcd.cut_some(leader, one, 97);
    let seen = wait_for("a link that loses packets", DEFAULT_TIMEOUT, || {
        let seen = document(&etcd);
        (!findings(&seen, "P4").is_empty()).then_some(seen)
    });
    assert!(evidence_of(&seen, "P4").contains(&format!("cp{one}")), "{seen:#}");
}

/// A member that hangs for a moment delays a round trip, as a slow network does.
#[test]
fn p3_a_long_round_trip() {
    let etcd = Etcd::of(3);
    let (_, [one, _]) = roles(&etcd);
    let seen = wait_for("a long round trip", DEFAULT_TIMEOUT, || {
        etcd.member(one).server.stop();
        // etcd measures round trips every four seconds.
        std::thread::sleep(Duration::from_secs(4));
        etcd.member(one).server.cont();
        etcd.wait_healthy();
        let seen = document(&etcd);
        (!findings(&seen, "P3").is_empty()).then_some(seen)
    });
    let evidence = evidence_of(&seen, "P3");
    assert!(
        evidence.starts_with("the round trip between cp") && evidence.contains(&format!("cp{one} ")),
        "{evidence}"
    );
}

/// Followers exchange only a heartbeat every 5/3 s, so a short window does not show a broken connection.
#[test]
fn p4_between_followers() {
    between_followers(ETCD);
}

/// The size of that heartbeat depends on the version.
#[test]
fn p4_between_followers_of_3_5() {
    between_followers("etcd-3.5");
}

#[test]
fn p4_between_followers_of_3_7() {
    between_followers("etcd-3.7");
}

fn between_followers(program: &str) {
    if !Etcd::can_cut() {
        return;
    }
    let etcd = Etcd::start(&[program; 3]);
    let (_, [one, other]) = roles(&etcd);
    let window = ["--window=8s", "-o", "json"];
    if program == ETCD {
        let whole = look(&etcd, &window).json();
        assert_eq!(findings(&whole, "P4").len(), 0, "{whole:#}");
    }
    let _cut = etcd.cut(one, other);
    look(&etcd, &[])
        .says("OK 3/3 (need 2), can lose 1")
        .says_nothing_of("P4");
    // On a very busy machine, heartbeats are late and prove nothing.
    let seen = wait_for("a link that carries nothing", DEFAULT_TIMEOUT, || {
        let ran = look(&etcd, &window);
        assert!(ran.took > Duration::from_secs(8), "{:?}", ran.took);
        let seen = ran.json();
        (!findings(&seen, "P4").is_empty()).then_some(seen)
    });
    let evidence = evidence_of(&seen, "P4");
    let begins = format!("followers cp{one} and cp{other} exchanged no messages in ");
    assert!(evidence.starts_with(&begins), "{evidence}");
    assert_eq!(seen["verdict"], "OK");
}

/// All members answer, but no two of them are connected.
#[test]
fn q5_an_election_that_does_not_end() {
    if !Etcd::can_cut() {
        return;
    }
    let etcd = Etcd::of(3);
    etcd.wait_healthy();
    let _cuts = [etcd.cut(1, 2), etcd.cut(1, 3), etcd.cut(2, 3)];
    let seen = wait_for("no leader", DEFAULT_TIMEOUT, || {
        let seen = document(&etcd);
        (!findings(&seen, "Q5").is_empty()).then_some(seen)
    });
    assert_eq!(
        evidence_of(&seen, "Q5"),
        "there is no leader, although 3 of 3 voters answer: elections keep failing"
    );
    assert_eq!(
        (&findings(&seen, "Q5")[0]["severity"], &seen["verdict"]),
        (&"critical".into(), &"LOST".into())
    );
}

/// A disconnected member keeps its old member list. Without --pre-vote, its term grows as well.
#[test]
fn m7_r3_cut_off() {
    if !Etcd::can_cut() {
        return;
    }
    let etcd = Etcd::with(&[ETCD; 3], &["--pre-vote=false"]);
    let (leader, [one, other]) = roles(&etcd);
    let _cuts = [etcd.cut(one, leader), etcd.cut(one, other)];
    let add = [
        "member",
        "add",
        "cp4",
        "--learner",
        &format!("--peer-urls={}", etcd.peer_url(4)),
    ];
    wait_for("etcd to take a learner", DEFAULT_TIMEOUT, || {
        etcd.etcdctl_at(leader, &add).status.success().then_some(())
    });
    let seen = wait_for("a term that runs ahead", DEFAULT_TIMEOUT, || {
        let seen = document(&etcd);
        (!findings(&seen, "R3").is_empty()).then_some(seen)
    });
    assert!(
        evidence_of(&seen, "R3").starts_with(&format!("cp{one} is in term ")),
        "{seen:#}"
    );
    let evidence = evidence_of(&seen, "M7");
    assert!(
        evidence.starts_with(&format!("the member list of cp{one} lacks ")),
        "{evidence}"
    );
    assert_eq!(findings(&seen, "Q5").len(), 0, "one finding is enough: {seen:#}");
}

#[test]
fn r4_leaders_that_change() {
    let etcd = Etcd::of(3);
    etcd.wait_healthy();
    let changed = std::thread::scope(|scope| {
        let looking = scope.spawn(|| look(&etcd, &["--window=5s", "-o", "json"]));
        std::thread::sleep(Duration::from_secs(2));
        lead(&etcd);
        looking.join().unwrap()
    });
    let seen = changed.json();
    let evidence = evidence_of(&seen, "R4");
    assert!(evidence.starts_with("the leader changed "), "{evidence}");
    assert_eq!(
        (&findings(&seen, "R4")[0]["severity"], &seen["exitCode"]),
        (&"warning".into(), &1.into())
    );
    // Four changes per hour are normal, but not in a minute.
    (0..4).for_each(|_| lead(&etcd));
    let seen = document(&etcd);
    let evidence = evidence_of(&seen, "R4");
    assert!(evidence.contains(" leader changes since it started "), "{evidence}");
    assert_eq!(
        (&findings(&seen, "R4")[0]["severity"], &seen["exitCode"]),
        (&"info".into(), &0.into())
    );
}

/// Moves the leader to the next member.
fn lead(etcd: &Etcd) {
    etcd.wait_healthy();
    etcd.lead(etcd.wait_leader() % etcd.len() + 1);
}

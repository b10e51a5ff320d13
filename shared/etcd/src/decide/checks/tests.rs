//! What no real server shows in a short time: old versions, years of revisions, members far apart.

pub mod nodes;
pub mod three;

use upkeep::ssh::{Evidence, HostError};
use upkeep_node::health::{self, Reading, View};

use self::{
    nodes::{folder, local, machine},
    three::Three,
};
use crate::{
    Id, Member, Version,
    client::Fault,
    decide::{Finding, Severity, Verdict},
    facts::{Disk, Facts, Local, Sample, Via},
    vars::Vars,
};

const NOW: Version = Version::new(6, 16);

#[test]
fn nothing_is_found_where_all_is_well() {
    assert_eq!(Three::of(NOW).diagnose().findings, []);
}

#[test]
fn an_unread_node_keeps_its_member() {
    let mut three = Three::default();
    for sample in &mut three.facts.samples {
        sample.local_list = Some(Ok(three.list.clone()));
    }
    let mut refused = Sample::new("10.0.0.3:2379".to_owned(), Via::Flag);
    refused.status = Some(Err(Fault::ConnectionRefused));
    *three.sample(3) = refused;
    let hint = |three: &Three| {
        let mut findings = crate::decide::decide(&three.facts).findings.into_iter();
        findings.find(|one| one.id == "Q2").unwrap().hints.to_string()
    };
    assert!(hint(&three).starts_with("start cp3; --sudo") && !hint(&three).contains("remove"));
    three.facts.machines = vec![machine(1, Ok(nodes::local(1)))];
    assert!(!hint(&three).contains("remove"));
    three.facts.machines = vec![machine(3, Ok(nodes::local(3)))];
    assert!(hint(&three).contains("remove"));
    three.facts.machines = vec![machine(3, Err(HostError::TimedOut(Evidence::default())))];
    assert!(hint(&three).starts_with("keep cp3") && !hint(&three).contains("remove"));
}

/// Programs take the first finding for the worst one.
#[test]
fn only_a_screen_has_the_cause_before_a_worse_finding() {
    let recorded: String = std::fs::read_to_string("../../tests/fuzz/inputs/health/invalid-setting.json").unwrap();
    let (own, others): (Reading, Vec<Reading>) = serde_json::from_str(&recorded).unwrap();
    let mut broken: Local = local(3);
    broken
        .manifests
        .push(nodes::manifest("/etc/kubernetes/manifests/etcd.yaml"));
    broken.control_plane.health = health::NodeDiagnosis::of(&own, &others, &View::default());
    let mut three = Three::default();
    three.stop(3);
    three.change(3, |member| member.name.clear());
    three.facts.machines = vec![machine(3, Ok(broken))];
    let facts = Facts {
        machines: three.facts.machines.clone(),
        ..Default::default()
    };
    let diagnosis = three.diagnose();
    assert!(
        diagnosis
            .findings
            .is_sorted_by(|one, next| one.severity >= next.severity)
    );
    assert_eq!(diagnosis.findings[0].severity, Severity::Critical);
    let first = diagnosis.causes_first(&facts)[0];
    assert_eq!((first.id, first.severity), ("L1", Severity::Warning));
}

#[test]
fn a_screen_names_a_stray_manifest_once_for_each_node() {
    let stray = |id: &'static str, node: &str| {
        Finding::critical(id, "etcd does not run")
            .about_nodes([node])
            .hint("move it")
    };
    let (link, stopped) = (|node: &str| stray("N1", node), stray("L1", "cp1"));
    let mut diagnosis = Three::default().diagnose();
    diagnosis.findings = vec![link("cp1"), link("cp2"), stopped.clone()];
    assert_eq!(diagnosis.causes_first(&Facts::default()), [&link("cp2"), &stopped]);
}

/// Its metrics answer from memory and call it leader; whatever needs the disk times out.
#[test]
fn q6_a_leader_whose_disk_hangs_is_not_healthy() {
    let mut three = Three::of(NOW);
    three.metrics(1, "etcd_server_is_leader 1\n", None);
    let first = three.sample(1);
    (first.status, first.read) = (Some(Err(Fault::Timeout)), None);
    for n in 2..=3 {
        let Some(Ok(status)) = &mut three.sample(n).status else {
            panic!("a status")
        };
        (status.leader, status.term) = (Some(Id(2)), 3);
    }
    let diagnosis = three.diagnose();
    assert_eq!((diagnosis.verdict, diagnosis.margin.healthy), (Verdict::AtRisk, 2));
    let found = diagnosis.findings.iter().find(|finding| finding.id == "Q6");
    assert_eq!(
        found.unwrap().evidence,
        "cp1 still reports itself as leader, but cp2 is leader of term 3: this is not a split brain"
    );
}

#[test]
fn v2_describes_the_worst_bugs_and_the_version_that_fixes_them() {
    let found = Three::of(Version::new(5, 2)).findings("V2");
    let [one] = &found[..] else { panic!("{found:?}") };
    assert_eq!(one.severity, Severity::Info);
    assert!(
        one.evidence
            .starts_with("3.5.2 on cp1, cp2, cp3 has known bugs: a crash under high load"),
        "{one:?}"
    );
    assert!(one.evidence.ends_with("; and 4 more"), "{one:?}");
    let hint: String = one.hints.to_string();
    assert!(hint.starts_with("upgrade to 3.5.33 or later; until then, keep a newer etcdutl"));
    assert_eq!(Three::of(NOW).findings("V2"), []);
}

#[test]
fn v2_warns_of_a_bug_that_can_happen_now() {
    let mut three = Three::of(Version::new(6, 5));
    three.list.insert(Member {
        id: Id(4),
        name: "cp4".to_owned(),
        is_learner: true,
        ..Member::default()
    });
    let found = three.findings("V2");
    let [learner, rest] = &found[..] else {
        panic!("{found:?}")
    };
    assert_eq!((learner.severity, rest.severity), (Severity::Warning, Severity::Info));
    assert!(
        learner
            .evidence
            .contains("has a bug that can happen now: after `member update` of a learner"),
        "{learner:?}"
    );
    assert_eq!(
        learner.hints.to_string(),
        "upgrade to 3.6.12 or later; see https://github.com/etcd-io/etcd/pull/21736"
    );
}

#[test]
fn d5_revisions_pile_up() {
    for (revision, compacted, severity) in [
        (90_000, -1, None),
        (200_000, 150_000, None),
        (200_000, -1, Some(Severity::Info)),
        (5_000_000, 1_000_000, Some(Severity::Warning)),
    ] {
        let mut three = Three::of(NOW);
        let text = format!(
            "etcd_debugging_mvcc_current_revision {revision}\netcd_debugging_mvcc_compact_revision {compacted}\n"
        );
        three.metrics(2, &text, None);
        let found = three.findings("D5");
        assert_eq!(
            found.first().map(|finding| finding.severity),
            severity,
            "{revision} {found:?}"
        );
    }
}

#[test]
fn m5_duplicate_names_and_loopback_urls() {
    let mut three = Three::of(NOW);
    three.change(3, |member| {
        member.name = "cp2".to_owned();
        member.client_urls = vec!["https://127.0.0.1:2379".to_owned()];
    });
    let found = three.findings("M5").into_iter().map(|finding| finding.evidence);
    assert_eq!(
        found.collect::<Vec<_>>(),
        [
            "several members have the name cp2: 2, 3",
            "cp2 advertises the client URL https://127.0.0.1:2379, which other machines cannot reach"
        ]
    );
}

#[test]
fn r1_r2_lag_of_followers() {
    for (id, expected) in [
        ("R1", (Severity::Warning, "cp2 is 2000 raft entries behind the leader")),
        (
            "R2",
            (
                Severity::Critical,
                "cp3 has not applied 6000 committed raft entries yet",
            ),
        ),
    ] {
        let mut three = Three::of(NOW);
        for (n, index, applied) in [(1, 10_000, 10_000), (2, 8_000, 8_000), (3, 10_000, 4_000)] {
            let status = three.sample(n).status.as_mut().unwrap().as_mut().unwrap();
            (status.index, status.applied) = (index, applied);
        }
        let found = three.findings(id);
        let found: Vec<_> = found
            .iter()
            .map(|finding| (finding.severity, finding.evidence.as_str()))
            .collect();
        assert_eq!(found, [expected]);
    }
}

#[test]
fn m10_one_peer_url_on_another_host() {
    let mut three = Three::of(NOW);
    three.change(3, |member| {
        member.peer_urls = vec!["https://10.0.0.100:2380".to_owned()]
    });
    let found = three.findings("M10");
    assert!(
        found[0]
            .evidence
            .starts_with("the peer URL https://10.0.0.100:2380 of cp3 is on another host"),
        "{found:?}"
    );
    // All members have a separate network for peers, or use host names there.
    let mut three = Three::of(NOW);
    for n in 1..=3 {
        three.change(n, |member| member.peer_urls = vec![format!("https://10.9.0.{n}:2380")]);
    }
    assert_eq!(three.findings("M10"), []);
    let mut three = Three::of(NOW);
    three.change(3, |member| {
        member.peer_urls = vec!["https://cp3.example:2380".to_owned()]
    });
    assert_eq!(three.findings("M10"), []);
}

/// A histogram of some observations in one bucket.
fn histogram(name: &str, labels: &str, count: f64, from: f64, to: f64) -> String {
    let line = |le: &str, count: f64| format!("{name}_bucket{{{labels}le=\"{le}\"}} {count}\n");
    let sum = format!("{name}_sum{{{labels}}} {}\n", to * count);
    line(&from.to_string(), 0.0) + &line(&to.to_string(), count) + &line("+Inf", count) + &sum
}

#[test]
fn p1_is_judged_by_the_window() {
    let fsync = |count: f64, from: f64, to: f64| histogram("etcd_disk_wal_fsync_duration_seconds", "", count, from, to);
    // Slow since the start.
    let mut three = Three::of(NOW);
    three.metrics(1, &fsync(200.0, 0.032, 0.064), None);
    three.metrics(2, &fsync(200.0, 0.064, 0.128), None);
    let found = three.findings("P1");
    let [one] = &found[..] else { panic!("{found:?}") };
    assert_eq!(
        (one.severity, one.evidence.as_str()),
        (
            Severity::Info,
            "WAL fsync takes 32-64 ms on cp1, 64-128 ms on cp2 (99th percentile since the start); etcd recommends less than 10 ms"
        )
    );
    // Slow now, and how bad that is.
    for (count, from, to, severity) in [
        (300.0, 0.032, 0.064, Some(Severity::Warning)),
        (300.0, 0.512, 1.024, Some(Severity::Critical)),
        (300.0, 0.008, 0.016, None),
        // Two writes are too few.
        (202.0, 0.512, 1.024, Some(Severity::Info)),
    ] {
        let mut three = Three::of(NOW);
        three.metrics(1, &fsync(200.0, from, to), Some(&fsync(count, from, to)));
        let found = three.findings("P1");
        assert_eq!(
            found.first().map(|finding| finding.severity),
            severity,
            "{count} {from} {found:?}"
        );
    }
}

#[test]
fn p1_names_only_slow_disks() {
    let mut three = Three::of(NOW);
    let slow = histogram("etcd_disk_wal_fsync_duration_seconds", "", 200.0, 0.064, 0.128);
    three.metrics(2, &slow, None);
    let node = |n: u64| {
        let mut wal = folder(&[]);
        wal.disk = Some(Disk {
            device: "/dev/vda1".to_owned(),
            ..Disk::default()
        });
        let mut local = local(n);
        local.folders.insert("/var/lib/etcd/member/wal".to_owned(), wal);
        machine(n, Ok(local))
    };
    three.facts.machines = (1..=3).map(node).collect();
    let found = three.findings("P1");
    assert_eq!(
        found[0].hints.to_string(),
        "measure the current speed: re-run with --window=10s; the WAL of cp2 is in /var/lib/etcd/member/wal on /dev/vda1"
    );
}

#[test]
fn p3_leaves_out_probes_that_failed() {
    let trips = |to: u64, from: f64, until: f64| {
        histogram(
            "etcd_network_peer_round_trip_time_seconds",
            &format!("To=\"{to}\","),
            20.0,
            from,
            until,
        )
    };
    let mut three = Three::of(NOW);
    three.metrics(1, &trips(2, 0.0512, 0.1024), None);
    three.metrics(2, &trips(1, 0.0512, 0.1024), None);
    three.metrics(
        3,
        "etcd_network_peer_round_trip_time_seconds_bucket{To=\"1\",le=\"+Inf\"} 9\n",
        None,
    );
    let found = three.findings("P3");
    let [one] = &found[..] else { panic!("{found:?}") };
    assert_eq!(
        one.evidence,
        "the round trip between cp1 and cp2 takes 51-102 ms (median since the start)"
    );
}

#[test]
fn p3_needs_more_than_a_slow_first_probe() {
    let name: &str = "etcd_network_peer_round_trip_time_seconds";
    let mut three = Three::of(NOW);
    three.metrics(1, &histogram(name, "To=\"2\",", 2.0, 0.0512, 0.1024), None);
    assert!(three.findings("P3").is_empty());
}

#[test]
fn p5_counts_what_grows_in_the_window() {
    let mut three = Three::of(NOW);
    let text = |late: u32, failed: u32, pending: u32| {
        format!(
            "etcd_server_heartbeat_send_failures_total {late}\netcd_server_proposals_failed_total {failed}\netcd_server_proposals_pending {pending}\n"
        )
    };
    three.metrics(1, &text(5, 7, 400), Some(&text(25, 9, 200)));
    let found = three.findings("P5");
    assert_eq!(
        found[0].evidence,
        "cp1 is busy: 20 late heartbeats in 10 s; 200 pending proposals"
    );
}

#[test]
fn f1_t1_flags_that_etcd_itself_would_not_start_with() {
    let mut three = Three::of(NOW);
    let vars =
        r#"{"cmdline": ["etcd", "--force-new-cluster", "--heartbeat-interval=300", "--election-timeout", "1000"]}"#;
    three.sample(2).vars = Some(Ok(Vars::read(vars).unwrap()));
    let facts = three.facts.clone();
    assert_eq!(three.findings("F1")[0].severity, Severity::Critical);
    let mut again = Three::of(NOW);
    again.facts = facts;
    assert!(
        again.findings("T1")[0]
            .evidence
            .starts_with("the election timeout of cp2 (1000 ms) is less than 5 heartbeat intervals")
    );
}

#[test]
fn v2_a_listed_member_that_raft_does_not_know() {
    let mut three = Three::of(NOW);
    let follower = serde_json::json!({"match": 9, "next": 10, "state": "StateReplicate"});
    let vars = serde_json::json!({"raft.status": {
        "id": "1", "term": 2, "lead": "1", "commit": 9, "applied": 9, "raftState": "StateLeader",
        "progress": {"1": follower, "2": follower},
    }});
    three.sample(1).vars = Some(Ok(serde_json::from_value(vars).unwrap()));
    three.stop(3);
    assert_eq!(
        three.findings("V2")[0].hints.to_string(),
        "remove it again: 'kubectl etcd-status remove 3'"
    );
}

#[test]
fn a1_the_health_of_3_4_13_hides_its_alarm() {
    for (size, verdict) in [(99, Verdict::ReadOnly), (10, Verdict::Unknown)] {
        let mut three = Three::of(NOW);
        let text = format!(
            "etcd_server_version{{server_version=\"3.4.13\"}} 1\netcd_server_quota_backend_bytes 100\netcd_mvcc_db_total_size_in_bytes {size}\n"
        );
        for n in 1..=3 {
            three.metrics(n, &text, Some(&text));
            let sample = three.sample(n);
            (sample.status, sample.read, sample.health) = (None, None, Some(Ok(Default::default())));
        }
        crate::decide::reveal_alarms(&mut three.facts);
        assert_eq!(three.diagnose().verdict, verdict);
    }
}

#[test]
fn an_unknown_installer_gets_no_advice_of_kubeadm() {
    let hint = |layout: crate::facts::Layout| {
        let mut three = Three::default();
        three.stop(3);
        three.facts.credentials.layout = layout;
        let mut local = nodes::local(3);
        (local.is_running, local.log) = (true, vec!["walpb: crc mismatch".to_owned()]);
        three.facts.machines.push(nodes::machine(3, Ok(local)));
        three.metrics(1, "etcd_server_is_leader 1\n", Some("etcd_server_is_leader 1\n"));
        three.findings("L1").remove(0).hints.to_string()
    };
    assert!(hint(crate::facts::Layout::Kubeadm).contains("etcd-status replace"));
    assert_eq!(
        hint(Default::default()),
        "keep its data, and read the log of etcd on that node"
    );
}

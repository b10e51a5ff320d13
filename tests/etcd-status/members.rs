//! The member list: members that never started, learners, versions.

use testsupport::{DEFAULT_TIMEOUT, ETCD, Etcd, program, wait_for};

use crate::kit::{command, document, evidence_of, findings, left_out, look, row};

/// A voter that never started: `etcdctl endpoint health --cluster` reports healthy, but the next failure stops writes.
#[test]
fn m1_a_voter_that_never_started() {
    let etcd = Etcd::of(3);
    etcd.wait_healthy();
    etcd_ready(&etcd);
    etcd.ctl(&["member", "add", "cp4", &format!("--peer-urls={}", etcd.peer_url(4))]);
    let ran = look(&etcd, &[]).expect(1);
    ran.says("AT RISK 3/4 (need 3), can lose 0")
        .says("CRIT Q2")
        .says("CRIT M1")
        .says("but never started: it counts as a failed voter")
        .says("kubectl etcd-status remove ")
        .says_nothing_of("etcdctl");
    let health = etcd.etcdctl(&["endpoint", "health", "--cluster"]);
    assert!(health.status.success(), "etcdctl says that all is well");
}

#[test]
fn m2_a_learner_does_not_count() {
    let mut etcd = Etcd::of(3);
    etcd.wait_healthy();
    etcd_ready(&etcd);
    etcd.ctl(&[
        "member",
        "add",
        "cp4",
        "--learner",
        &format!("--peer-urls={}", etcd.peer_url(4)),
    ]);
    let ran = look(&etcd, &[]).expect(1);
    ran.says("OK 3/3 (need 2), can lose 1")
        .says("WARN M1")
        .says("etcd accepts no other learner until it starts");
    etcd.join(ETCD);
    let seen = wait_for("the learner to have all data", DEFAULT_TIMEOUT, || {
        let seen = document(&etcd);
        let ready = findings(&seen, "M2").iter().any(|m2| m2["severity"] == "info");
        (ready && seen["exitCode"] == 0 && row_of(&seen, "cp4") == Some("Learner".to_owned())).then_some(seen)
    });
    assert_eq!(row(&seen, "cp4")["lag"], 0);
    assert_eq!((seen["voters"].as_u64(), seen["exitCode"].as_u64()), (Some(3), Some(0)));
}

/// The first member of an old kubeadm cluster: its URLs work only on its own machine, so no other member can join.
#[test]
fn m5_loopback_urls() {
    let etcd = Etcd::each(&[ETCD], &[&["--advertise-client-urls=https://127.0.0.1:2379"]]);
    look(&etcd, &[]).expect(0).says_nothing_of("M5");
    let id = id_of(&etcd, "cp1");
    etcd.ctl(&["member", "update", &id, "--peer-urls=https://127.0.0.1:2380"]);
    look(&etcd, &["what-if", "add", "cp2", "learner"])
        .says("cp2 cannot reach cp1 at https://127.0.0.1:2380: first run 'kubectl etcd-status update'");
    let url = format!("--peer-urls={}", etcd.peer_url(2));
    etcd.ctl(&["member", "add", "cp2", "--learner", &url]);
    look(&etcd, &[])
        .expect(1)
        .says("WARN M5  cp1 advertises the client URL https://127.0.0.1:2379, which other machines cannot reach")
        .says("WARN M5  cp1 advertises the peer URL https://127.0.0.1:2380, which other machines cannot reach");
}

#[test]
fn m5_two_members_with_the_same_name() {
    let mut etcd = Etcd::of(3);
    etcd.wait_healthy();
    etcd_ready(&etcd);
    let url = format!("--peer-urls={}", etcd.peer_url(4));
    etcd.ctl(&["member", "add", "cp4", "--learner", &url]);
    // A member finds itself in this list by its name, and the others by their URLs.
    let [one, two, three, four] = [1, 2, 3, 4].map(|n| etcd.peer_url(n));
    let cluster = format!("cp1={one},other={two},cp3={three},cp2={four}");
    etcd.join_listed(ETCD, &cluster, &["--name=cp2"]);
    let seen = wait_for("the new member to publish its name", DEFAULT_TIMEOUT, || {
        let seen = document(&etcd);
        (!findings(&seen, "M5").is_empty()).then_some(seen)
    });
    let evidence = evidence_of(&seen, "M5");
    assert!(
        evidence.starts_with("several members have the name cp2: "),
        "{evidence}"
    );
    assert_eq!(seen["members"].as_array().map(Vec::len), Some(4), "{seen:#}");
}

/// `kubeadm init` ran while the node had the virtual IP of the API servers.
#[test]
fn m10_a_virtual_ip_as_peer_url() {
    let etcd = Etcd::of(1);
    let virtual_ip = etcd.peer_url(99);
    let url = format!("--peer-urls={virtual_ip}");
    etcd.ctl(&["member", "update", &id_of(&etcd, "cp1"), &url]);
    look(&etcd, &[]).expect(1).says(&format!(
        "WARN M10  the peer URL {virtual_ip} of cp1 is on another host than its client URL "
    ));
}

#[test]
fn m6_client_port_in_a_peer_url() {
    let etcd = Etcd::of(3);
    etcd.wait_healthy();
    etcd_ready(&etcd);
    let wrong = etcd.peer_url(4).replace(":2380", ":2379");
    etcd.ctl(&["member", "add", "cp4", &format!("--peer-urls={wrong}")]);
    let ran = look(&etcd, &[]).expect(1);
    ran.says(&format!("the peer URL {wrong} of "));
    assert!(ran.hint("kubectl etcd-status update").contains(&etcd.peer_url(4)));
}

/// The ID of a started member.
fn id_of(etcd: &Etcd, name: &str) -> String {
    let list = etcd.ctl(&["member", "list"]);
    let line = list.lines().find(|line| line.split(", ").nth(2) == Some(name));
    line.and_then(|line| line.split(',').next()).unwrap().to_owned()
}

fn row_of(seen: &serde_json::Value, name: &str) -> Option<String> {
    let members = seen["members"].as_array()?;
    let member = members.iter().find(|member| member["name"] == name)?;
    member["state"].as_str().map(str::to_owned)
}

/// etcd accepts member changes from five seconds after all members are connected.
pub fn etcd_ready(etcd: &Etcd) {
    let probe = format!("https://127.0.0.1:{}", 1);
    wait_for("etcd to take a change of its members", DEFAULT_TIMEOUT, || {
        let out = etcd.etcdctl(&["member", "add", "probe", "--learner", &format!("--peer-urls={probe}")]);
        out.status.success().then_some(())
    });
    let list = etcd.ctl(&["member", "list"]);
    let id = list
        .lines()
        .find(|line| line.contains(&probe))
        .and_then(|line| line.split(',').next());
    etcd.ctl(&["member", "remove", id.unwrap()]);
}

/// Supported versions, and a cluster in the middle of an upgrade.
#[test]
fn v1_releases() {
    for program in ["etcd-3.5", ETCD, "etcd-3.7"] {
        let etcd = Etcd::start(&[program; 3]);
        etcd.wait_healthy();
        let ran = look(&etcd, &[]).expect(0);
        ran.says("OK 3/3 (need 2), can lose 1").says_nothing_of("V1");
    }
    let mixed = Etcd::start(&["etcd-3.5", "etcd-3.5", ETCD]);
    mixed.wait_healthy();
    look(&mixed, &[])
        .expect(1)
        .says("OK 3/3 (need 2), can lose 1")
        .says("WARN V1  members run different minor versions: 3.5.33 on cp1, cp2; 3.6.16 on cp3");
}

/// With this release, the member list shows a learner as a voter after `member update`. The cluster seems to have three
/// voters and can lose one, but it has two.
#[test]
fn v2_a_learner_in_the_list_as_a_voter() {
    const RELEASE: &str = "etcd-3.6.5";
    let mut etcd = Etcd::start(&[RELEASE; 2]);
    etcd.wait_healthy();
    etcd_ready(&etcd);
    let url = format!("--peer-urls={}", etcd.peer_url(3));
    etcd.ctl(&["member", "add", "cp3", "--learner", &url]);
    etcd.join(RELEASE);
    wait_for("the learner", DEFAULT_TIMEOUT, || {
        (row_of(&document(&etcd), "cp3")? == "Learner").then_some(())
    });
    look(&etcd, &[])
        .expect(1)
        .says("WARN V2  3.6.5 on cp1, cp2, cp3 has a bug that can happen now: after `member update` of a learner");
    let id = id_of(&etcd, "cp3");
    etcd.ctl(&["member", "update", &id, &url]);
    let list = etcd.ctl(&["member", "list"]);
    assert!(list.lines().all(|line| line.ends_with(", false")), "{list}");
    look(&etcd, &[])
        .expect(1)
        .says("AT RISK 2/2 (need 2), can lose 0")
        .says("WARN V2  cp3 is a learner and does not vote, but since `member update` the member list shows a voter");
    look(&etcd, &["what-if", "kill", "cp2"])
        .expect(1)
        .says("the cluster loses its quorum: writes stop");
    etcd.member(2).server.kill();
    let write = etcd.etcdctl(&["put", "k", "v", "--command-timeout=2s"]);
    assert!(!write.status.success(), "a write worked");
}

/// The oldest release that clusters still run has fewer fields and no confirmed member list.
#[test]
fn v1_3_4() {
    if program("etcd-3.4").is_err() {
        return left_out("etcd 3.4");
    }
    let etcd = Etcd::start(&["etcd-3.4"; 3]);
    etcd.wait_healthy();
    look(&etcd, &[]).expect(0).says("OK 3/3 (need 2), can lose 1");
    etcd.member(3).server.kill();
    let ran = wait_for("a leader that both follow", DEFAULT_TIMEOUT, || {
        let ran = look(&etcd, &[]);
        ran.text().contains("AT RISK 2/3 (need 2), can lose 0").then_some(ran)
    });
    ran.expect(1).says("connection refused").says("WARN Q2");
    etcd.member(2).server.kill();
    look(&etcd, &[]).expect(1).says("LOST 0/3 (need 2)").says("CRIT Q1");
}

/// A status request can crash a member at the moment of its removal.
#[test]
fn a_watch_sends_no_status_request() {
    let etcd = Etcd::start(&["etcd"; 3]);
    etcd.wait_healthy();
    let requests = || {
        let metrics: String = etcd.member(1).page("/metrics").unwrap();
        let mut lines = metrics
            .lines()
            .filter(|line| line.starts_with("grpc_server_started_total"));
        lines.find(|line| line.contains("\"Status\"")).map(str::to_owned)
    };
    let before: Option<String> = requests();
    let mut watch = testsupport::Live::start(command(&etcd, &["--watch"]));
    watch.wait_for("OK 3/3");
    etcd.member(3).server.kill();
    watch.wait_for("AT RISK");
    assert_eq!(requests(), before);
}

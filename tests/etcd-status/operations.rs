//! Changes of the leader and of the members.

use serde_json::{Value, json};
use testsupport::{DEFAULT_TIMEOUT, Etcd, Live, Ran, Stacked, killed_at_each_step, wait_for};

use crate::{
    kit::*,
    kubernetes::{as_user, three},
};

on_each_release!(
    a_cluster_shrinks_and_grows,
    a_frozen_member_is_removed_first,
    a_healthy_member_is_removed_last,
    nothing_changes_without_a_quorum
);

pub fn healthy(release: &str) -> Etcd {
    let etcd = Etcd::start(&[release; 3]);
    etcd.wait_healthy();
    etcd.lead(1);
    assert!(etcd.put("before", "kept"));
    etcd
}

fn actions(document: &Value) -> Vec<&str> {
    document["steps"]
        .as_array()
        .unwrap()
        .iter()
        .map(|step| step["action"].as_str().unwrap())
        .collect()
}

/// Starts the next member with the printed flags.
fn start_as_printed(etcd: &mut Etcd, release: &str, ran: &Ran) {
    etcd.join_listed(
        release,
        "",
        &hinted(ran, "and these flags").split(' ').collect::<Vec<&str>>(),
    );
}

fn assert_kept(etcd: &Etcd, member: usize) {
    assert_eq!(etcd.etcdctl_at(member, &["get", "before"]).stdout, b"before\nkept\n");
    let roles = etcd.etcdctl_at(member, &["role", "list"]);
    assert!(roles.status.success() && roles.stdout.is_empty(), "{roles:?}");
}

fn a_cluster_shrinks_and_grows(release: &str) {
    let mut etcd = healthy(release);
    look(&etcd, &["move-leader", "cp2", "--dry-run=client"])
        .expect(0)
        .says("member/cp2 made the leader (dry run)");
    let asked = look(&etcd, &["move-leader", "cp2"]).expect(3);
    assert_eq!(etcd.wait_leader(), 1);
    paste(&hinted(&asked, "hint: run")).expect(0);
    assert_eq!(etcd.wait_leader(), 2);
    look(&etcd, &["move-leader", "cp2"]).expect(0).says("nothing to do");

    look(&etcd, &["remove", "cp9"]).expect(2).says("members are: cp1 (");
    look(&etcd, &["remove", "cp2", "--confirm=cp3"]).expect(3);
    let id = row(&document(&etcd), "cp2")["id"].as_str().unwrap().to_owned();
    let asked = look(&etcd, &["remove", &id, "--yes"]).expect(3);
    asked.says("without cp2, the next failure stops all writes");
    paste(&hinted(&asked, "hint: run"))
        .expect(0)
        .says("made the leader\nmember/cp2 removed\netcd: AT RISK 2/2");
    look(&etcd, &["update", "cp3", &etcd.peer_url(9), "--confirm=cp3"])
        .expect(3)
        .says("would lose its quorum");
    // The only endpoint leaves.
    let mut only = plain(&[
        "remove",
        "cp3",
        "--confirm=cp3",
        "--endpoints",
        &etcd.member(3).client_url(),
    ]);
    only.args(&etcd.flags()[1..]);
    run(only).expect(0).says("etcd: OK 1/1");
    look(&etcd, &["remove", "cp1", "--confirm=cp1"])
        .expect(3)
        .says("cp1 is the last voter");
    look(&etcd, &["move-leader", "--yes"]).expect(3).says("no other voter");

    let url = etcd.peer_url(4);
    look(&etcd, &["add", "cp4", &url.replace(":2380", ":2379"), "--yes"])
        .expect(3)
        .says(&format!("use the peer port: {url}"));
    look(&etcd, &["add", "cp4", &etcd.peer_url(1), "--yes"])
        .expect(3)
        .says("member cp1 already has the peer URL");
    look(&etcd, &["add", "cp1", &url, "--yes"])
        .expect(3)
        .says("a member with the name cp1 exists");
    look(&etcd, &["add", "cp4", "localhost", "--yes"])
        .expect(3)
        .says("cannot reach https://localhost:2380");
    look(&etcd, &["update", "cp1", "localhost", "--yes"]).expect(3);
    let added = look(
        &etcd,
        &["member", "add", "cp4", "--peer-urls", &url, "--learner", "--yes"],
    )
    .expect(0);
    let id = row(&document(&etcd), "")["id"].as_str().unwrap().to_owned();
    look(&etcd, &["promote", &id, "--yes"])
        .expect(3)
        .says("it would count as a failed voter");
    look(&etcd, &["add", "cp5", &etcd.peer_url(5), "--yes"])
        .expect(3)
        .says("already has the learner");
    start_as_printed(&mut etcd, release, &added);
    wait_for("the learner", DEFAULT_TIMEOUT, || {
        (look(&etcd, &["promote", "cp4", "--dry-run=client"]).code == Some(0)).then_some(())
    });
    look(&etcd, &["move-leader", "cp4", "--yes"])
        .expect(3)
        .says("cp4 cannot lead");
    look(&etcd, &["promote", "cp4", "--yes"])
        .expect(3)
        .says("--confirm=cp4");
    let done = look(&etcd, &["promote", "cp4", "--confirm=cp4", "-o", "json"])
        .expect(0)
        .json();
    assert_eq!(
        (actions(&done), &done["steps"][0]["done"]),
        (vec!["promote"], &json!(true))
    );
    assert_kept(&etcd, 4);
}

/// An old `kubeadm join` adds a voter before it runs, which takes the quorum of a single member for a moment.
#[test]
fn the_wait_for_a_new_member_outlasts_a_lost_quorum() {
    let mut etcd: Etcd = healthy("etcd");
    let url: String = etcd.peer_url(4);
    let added: Ran = look(&etcd, &["add", "cp4", &url, "--learner", "--yes"]).expect(0);
    let mut live: Live = Live::start(command(&etcd, &["add", "cp4", &url, "--yes"]));
    live.wait_for("waiting until cp4 has started");
    (2..=3).for_each(|member| etcd.member(member).server.stop());
    live.wait_for("waiting to try etcd again");
    (2..=3).for_each(|member| etcd.member(member).server.cont());
    etcd.wait_leader();
    start_as_printed(&mut etcd, "etcd", &added);
    live.finish().expect(0).says("member/cp4 promoted");
}

/// etcd itself would accept each refused change.
fn a_frozen_member_is_removed_first(release: &str) {
    let mut etcd = healthy(release);
    etcd.member(3).server.stop();
    let url = etcd.peer_url(4);
    look(&etcd, &["add", "cp4", &url, "--yes"])
        .expect(3)
        .says("while cp3 does not work");
    look(&etcd, &["move-leader", "cp3", "--yes"])
        .expect(3)
        .says("cp3 cannot lead");
    look(&etcd, &["replace", "cp2", "cp4", &url, "--yes"]).expect(3);
    look(&etcd, &["replace", "cp9", "cp4", &url, "--yes"]).expect(2);
    let refused = look(&etcd, &["remove", "cp2", "--confirm=cp2", "-o", "json"]).expect(3);
    assert_eq!(
        refused.says("without cp2, etcd would lose its quorum").json()["exitCode"],
        3
    );
    let lines = replace_with_kills(&mut etcd, release, "cp3");
    assert_eq!(
        lines[..3],
        [
            "member/cp3 removed",
            "member/cp4 added as a learner",
            "member/cp4 promoted"
        ]
    );
}

fn a_healthy_member_is_removed_last(release: &str) {
    let mut etcd = healthy(release);
    look(&etcd, &["replace", "cp3", "cp2", "--confirm=cp3"])
        .expect(3)
        .says("cp2 is a voter already");
    let wrong = etcd.peer_url(3).replace(":2380", ":2390");
    look(&etcd, &["update", "cp3", &wrong, "--yes"])
        .expect(3)
        .says("--confirm=cp3");
    look(&etcd, &["update", "cp3", &etcd.peer_url(2), "--confirm=cp3"])
        .expect(3)
        .says("already has");
    for url in [wrong, etcd.peer_url(3)] {
        look(&etcd, &["update", "cp3", &url, "--confirm=cp3"]).expect(0);
        assert_eq!(row(&document(&etcd), "cp3")["peerURLs"], json!([url]));
    }
    let lines = replace_with_kills(&mut etcd, release, "cp1");
    assert_eq!(lines[..2], ["member/cp4 added as a learner", "member/cp4 promoted"]);
    assert!(
        lines[2].ends_with("made the leader") && lines[3] == "member/cp1 removed",
        "{lines:?}"
    );
}

fn replace_with_kills(etcd: &mut Etcd, release: &str, old: &str) -> Vec<String> {
    let (url, flags) = (etcd.peer_url(4), etcd.flags());
    let args: Vec<&str> = ["replace", old, "cp4", &url, "--yes"]
        .into_iter()
        .chain(flags.iter().map(String::as_str))
        .collect();
    let lines = killed_at_each_step(
        || plain(&args),
        "etcd: OK 3/3",
        |line| {
            if line.ends_with("added as a learner") {
                let waited = run(plain(&[&args[..], &["--step-timeout=1s"]].concat())).expect(5);
                start_as_printed(etcd, release, &waited);
            }
        },
    );
    assert_kept(etcd, 4);
    lines
}

fn nothing_changes_without_a_quorum(release: &str) {
    let etcd = healthy(release);
    etcd.add_unstarted();
    paste(&format!("{} --yes", line_after(&look(&etcd, &[]), "Next step")))
        .expect(0)
        .says("removed\ntest key written and deleted\netcd: OK 3/3");
    look(&etcd, &["recover"]).expect(0).says("nothing to do");
    etcd.member(3).server.kill();
    look(&etcd, &["recover"]).expect(4).says("replace cp3 cp3");
    etcd.member(2).server.kill();
    etcd.wait_no_leader();
    let refused = look(&etcd, &["remove", "cp3", "--yes"]).expect(3);
    paste(&hinted(&refused, "hint: run"))
        .expect(3)
        .says("survivor 1: cp1, with raft index")
        .says_nothing_of("mv ");
    look(&etcd, &["recover", "--from=cp1", "--confirm=cp1"])
        .expect(3)
        .says("needs root on the nodes");
}

#[test]
fn a_kubeconfig_with_the_published_roles_is_enough() {
    let Stacked { cluster, mut etcd } = three();
    let reader = cluster.user_with_roles("reader", &["etcd-status-look"]);
    let user = cluster.user_with_roles("operator", &["etcd-status-look", "etcd-status-exec"]);
    wait_for("the roles", DEFAULT_TIMEOUT, || {
        (as_user(&user, &["move-leader", "--dry-run=client"]).code == Some(0)).then_some(())
    });
    as_user(&reader, &["move-leader", "--yes"]).expect(1).says("pods/exec");
    let before = etcd.wait_leader();
    as_user(&user, &["move-leader", "--yes"]).expect(0);
    assert_ne!(etcd.wait_leader(), before);
    as_user(&user, &["snapshot", "save", etcd.dir().join("db").to_str().unwrap()])
        .expect(1)
        .says("add --ssh --sudo");
    etcd.lead(1);
    etcd.member(3).server.kill();
    as_user(&user, &["remove", "node/cp3", "--yes"])
        .expect(0)
        .says("member/cp3 removed");
    let added = as_user(&user, &["add", "cp4", &etcd.peer_url(4), "--learner", "--yes"]).expect(0);
    start_as_printed(&mut etcd, "etcd", &added);
    as_user(&user, &["add", "cp4", &etcd.peer_url(4), "--yes"])
        .expect(0)
        .says("etcd: OK 3/3");
}

/// The member freezes while the command waits for the learner.
#[test]
fn each_step_is_checked_again() {
    let mut etcd = healthy("etcd");
    let mut live = Live::start(command(&etcd, &["add", "cp4", &etcd.peer_url(4), "--yes"]));
    live.wait_for("waiting until cp4");
    etcd.member(3).server.stop();
    etcd.join("etcd");
    live.wait_for("if cp4 failed as a voter, etcd would lose its quorum");
    assert_eq!(document(&etcd)["voters"], 3);
    etcd.member(3).server.cont();
    live.finish().expect(0).says("etcd: OK 4/4");
}

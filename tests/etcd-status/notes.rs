//! Failures of control plane nodes: moved manifests, copied certificates, a lost quorum. With `--ssh`, the
//! plugin names the reason and the next command, also while no API server works. The tests run these commands.
//!
//! There is one test, because the cluster takes a minute to start. If it fails, its output names the case.

#[path = "notes/seat.rs"]
pub mod seat;

use std::{fs, os::unix::fs::MetadataExt as _, thread, time::Instant};

use serde_json::Value;
use testsupport::{DEFAULT_TIMEOUT, Kubeadm, wait_for};

use self::seat::{PKI, Seat, command_in, command_to_start, hint_of, verdict};
use crate::kit::{evidence_of, findings, row};

type Case = fn(&Seat<'_>);

#[test]
#[ignore = "takes minutes: run make test-kubeadm"]
fn n21_to_n27_failures_and_the_commands_that_help() {
    if !Kubeadm::is_available() {
        return;
    }
    let cluster = Kubeadm::up();
    let seat = Seat::new(&cluster);
    // The last two change the members for good.
    let cases: [(&str, Case); 7] = [
        ("a healthy cluster", a_healthy_cluster_and_its_secrets),
        ("2.1", n21_manifests_moved_aside_on_one_node),
        ("2.2", n22_manifests_moved_aside_on_two_and_on_all_nodes),
        ("2.3", n23_certificates_copied_from_another_node),
        ("2.7", n27_different_sizes_with_equal_data),
        ("2.6", n26_a_member_left_after_a_deleted_node),
        ("2.4", n24_a_join_while_the_quorum_is_lost),
    ];
    let began = Instant::now();
    for (name, case) in cases {
        eprintln!("{name}, after {:?}", began.elapsed());
        case(&seat);
    }
    eprintln!("the end, after {:?}", began.elapsed());
}

/// The command lines and environments of all processes of this machine, which include those of the nodes.
fn visible() -> String {
    let processes = fs::read_dir("/proc").unwrap().flatten().map(|entry| entry.path());
    let files = processes.flat_map(|process| ["cmdline", "environ"].map(|file| process.join(file)));
    // Processes end meanwhile, and not everything in /proc is a process.
    let texts = files.filter_map(|file| fs::read(file).ok());
    texts.map(|text| String::from_utf8_lossy(&text).into_owned()).collect()
}

/// The keys that the plugin reads are only in its memory.
fn a_healthy_cluster_and_its_secrets(seat: &Seat<'_>) {
    let (mut is_here, mut is_there) = (false, false);
    let ran = thread::scope(|scope| {
        // The disk is that of this machine.
        let run = scope.spawn(|| seat.look(&["--skip=D6"]));
        while !run.is_finished() {
            let seen = visible();
            assert!(!seat.has_secret(&seen), "a key is in a command line or an environment");
            is_here |= seen.contains("\0BatchMode=yes\0");
            is_there |= seen.contains("sh\0-c\0LC_ALL=C; ");
        }
        run.join().unwrap()
    });
    assert!(is_here && is_there, "ssh: {is_here}, the script on a node: {is_there}");
    // It would also say that H1 was not checked.
    ran.expect(0).says("OK 3/3 (need 2), can lose 1").says_nothing_of("H1");
    let state = seat.folder.path().join("kubectl-upkeep/etcd-status");
    let saved = fs::read_to_string(state.join("nodes.jsonl")).unwrap();
    assert!(
        saved.contains("\"cp3\":\"10.77.0.13\"") && !seat.has_secret(&saved),
        "{saved}"
    );
    assert_eq!(fs::metadata(state.join("nodes.jsonl")).unwrap().mode() & 0o777, 0o600);
    assert_eq!(fs::read_dir(state).unwrap().count(), 1);
}

fn n21_manifests_moved_aside_on_one_node(seat: &Seat<'_>) {
    seat.move_aside(2);
    let seen = seat.look_until("at risk", &[], verdict("AT RISK"));
    assert_eq!(row(&seen, "cp2")["state"], "Down");
    let evidence = "the next failure stops all writes: 2 of 3 voters are healthy, the quorum is 2; not healthy: cp2";
    assert!(hint_of(&seen, "Q2", evidence).starts_with("start cp2, or remove "));
    // The next case continues from here, and runs it.
    command_to_start(&seen, 2);
}

/// Without a quorum, no API server works.
fn n22_manifests_moved_aside_on_two_and_on_all_nodes(seat: &Seat<'_>) {
    const LOST: &str = "etcd accepts no writes: 0 of 3 voters are healthy, the quorum is 2";
    seat.move_aside(3);
    let seen = seat.look_until("lost on two", &seat.by_name(), verdict("LOST"));
    let hint = hint_of(&seen, "Q1", &format!("{LOST}; not answering: cp2, cp3"));
    assert!(
        hint.starts_with("start cp2, cp3 (see M12); do not add or remove members; "),
        "{hint}"
    );
    let file = "/var/lib/etcd/FILE";
    seat.shell(1, &format!("{} && test -s {file} && rm {file}", command_in(hint)));

    seat.move_aside(1);
    // The nodes of the first case.
    let seen = seat.look_until("lost on all", &["--request-timeout=3s"], verdict("LOST"));
    let hint = hint_of(&seen, "W1", "cannot list the etcd pods: ");
    assert!(hint.starts_with("the nodes cp1, cp2, cp3 were seen "), "{hint}");
    assert!(hint.contains(" ago; if one is missing, "), "{hint}");
    let seen = seat.look_until("lost on all", &seat.by_name(), verdict("LOST"));
    let hint = hint_of(&seen, "Q1", LOST);
    assert!(hint.starts_with("start etcd on cp1, cp2, cp3 (see M12); "), "{hint}");
    for number in 1..=3 {
        seat.shell(number, command_to_start(&seen, number));
    }
    seat.look_until("healthy again", &seat.by_name(), verdict("OK"));
}

fn n23_certificates_copied_from_another_node(seat: &Seat<'_>) {
    for name in ["peer.crt", "peer.key", "server.crt", "server.key"] {
        let path = format!("{PKI}/{name}");
        let text = seat.shell(1, &format!("cat {path}"));
        let host = seat.cluster.host(3);
        host.read(&["sh", "-c", r#"printf %s "$1" >"$2""#, "sh", &text, &path]);
    }
    // Open connections stay until etcd restarts.
    seat.shell(3, "pkill -x etcd");
    let seen = seat.look_until("at risk", &seat.by_name(), verdict("AT RISK"));
    assert_ne!(row(&seen, "cp3")["state"], "Healthy");
    let evidence = "the peer certificate of node cp3 was copied from node cp1: other members reject it";
    let hint = hint_of(&seen, "C4", evidence);
    let steps = "on node cp3, delete /etc/kubernetes/pki/etcd/peer.crt and peer.key, then run 'kubeadm ";
    assert!(hint.starts_with(steps), "{hint}");
    seat.shell(3, &format!("cd {PKI} && rm peer.crt peer.key && {}", command_in(hint)));

    // Now the member answers clients, with the other copy.
    let is_copied = |seen: &Value| !findings(seen, "C4").is_empty();
    let seen = seat.look_until("working with a copy", &seat.by_name(), |seen| {
        verdict("OK")(seen) && is_copied(seen)
    });
    let hint = hint_of(&seen, "C4", "cp1 and cp3 use the same certificate");
    assert!(
        hint.contains("/server.crt and server.key, then run 'kubeadm "),
        "{hint}"
    );
    seat.shell(
        3,
        &format!("cd {PKI} && rm server.crt server.key && {}", command_in(hint)),
    );
    seat.look_until("without copies", &seat.by_name(), |seen| {
        verdict("OK")(seen) && !is_copied(seen)
    });
}

/// Only checksums show whether data differ. The sizes differ by free space.
fn n27_different_sizes_with_equal_data(seat: &Seat<'_>) {
    // 112 MB in old revisions of one key.
    let write = "for i in $(seq 75); do head -c 1500000 /dev/zero | etcdctl put n27 >/dev/null; done";
    seat.shell(1, write);
    let seen = seat.look_until("healthy", &seat.by_name(), verdict("OK"));
    let revision = &row(&seen, "cp3")["revision"];
    seat.shell(
        3,
        &format!("etcdctl compaction {revision} --physical && etcdctl defrag"),
    );
    let differs = |seen: &Value| !findings(seen, "D4").is_empty();
    // The hint names one of the two large members.
    for _ in 0..2 {
        let seen = seat.look_until("different sizes", &seat.by_name(), |seen| {
            verdict("OK")(seen) && differs(seen)
        });
        assert!(findings(&seen, "H1").is_empty(), "{seen:#}");
        let evidence = evidence_of(&seen, "D4");
        assert!(
            evidence.ends_with(": the difference is free space, not other data"),
            "{evidence}"
        );
        seat.shell(1, command_in(hint_of(&seen, "D4", "the database has ")));
    }
    seat.look_until("equal sizes", &seat.by_name(), |seen| {
        verdict("OK")(seen) && !differs(seen)
    });
}

fn n26_a_member_left_after_a_deleted_node(seat: &Seat<'_>) {
    wait_for("the API server to delete a node", DEFAULT_TIMEOUT, || {
        let delete = ["delete", "node", "cp3", "--ignore-not-found", "--request-timeout=5s"];
        seat.cluster.kubectl(&delete).status.success().then_some(())
    });
    // Without the node, kubeadm does not remove the member.
    seat.shell(3, "kubeadm reset --force");
    let seen = seat.look_until("at risk", &seat.by_name(), verdict("AT RISK"));
    let evidence = "node cp3 has neither the data nor the manifest of member cp3: the node was reset, but its member \
        was not removed";
    let hint = hint_of(&seen, "M3", evidence);
    let id = row(&seen, "cp3")["id"].as_str().unwrap();
    assert_eq!(command_in(hint), format!("etcdctl member remove {id}"));
    seat.shell(1, command_in(hint));
}

fn n24_a_join_while_the_quorum_is_lost(seat: &Seat<'_>) {
    seat.move_aside(2);
    // kubeadm would try for five minutes.
    let join = "cd /root && echo 'timeouts: {discovery: 5s}' >>kubeadm.yaml && kubeadm join --config kubeadm.yaml";
    let join = seat.cluster.host(3).exec(&["sh", "-c", join]);
    let said = String::from_utf8_lossy(&join.stderr);
    assert!(!join.status.success() && said.contains("cluster-info"), "{said}");

    let seen = seat.look_until("lost", &seat.by_name(), verdict("LOST"));
    let evidence = "etcd accepts no writes: 0 of 2 voters are healthy, the quorum is 2; not answering: cp2";
    assert!(hint_of(&seen, "Q1", evidence).starts_with("start cp2 (see M12); do not add or remove members; "));
    let evidence = "control plane node cp3 has no etcd member: its join did not finish";
    assert_eq!(
        hint_of(&seen, "M4", evidence),
        "start the other members first, because a join needs a quorum; then run 'kubeadm reset' on that node, and join it \
         again"
    );
    command_to_start(&seen, 2);
}

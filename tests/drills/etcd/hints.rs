//! Failures of control plane nodes: moved manifests, copied certificates, a lost quorum. With `--ssh`, the
//! plugin names the reason and the next command, also while no API server works. The tests run these commands.

use serde_json::Value;

use super::{ASIDE, MANIFESTS, findings, row, verdict};
use crate::site::Site;

pub fn moved_manifests(site: &Site) {
    site.forget_crashes();
    // Later, the load balancer can send a request to a server that has stopped.
    site.run("etcd-status --sudo --timeout=10s").says("OK 3/3");
    site.move_aside(&["cp2"]);
    let seen = site.status_until(verdict("AT RISK"));
    assert_eq!(row(&seen, "cp2")["state"], "Down");
    let evidence = "the next failure stops all writes: 2 of 3 voters are healthy, the quorum is 2; not healthy: cp2";
    assert!(hint_of(&seen, "Q2", evidence).starts_with("start cp2, or remove "));
    command_to_start(&seen, 2);

    // Without a quorum, no API server works.
    const LOST: &str = "etcd accepts no writes: 0 of 3 voters are healthy, the quorum is 2";
    site.move_aside(&["cp3"]);
    let seen = site.status_until(verdict("LOST"));
    let hint = hint_of(&seen, "Q1", &format!("{LOST}; not answering: cp2, cp3"));
    assert!(
        hint.starts_with("start cp2, cp3 (see M12); do not add or remove members; "),
        "{hint}"
    );
    site.paste(command_in(hint)).expect(0).says("saved");

    site.move_aside(&["cp1"]);
    // The nodes of the first status.
    let seen = site
        .run("etcd-status --sudo --timeout=10s --request-timeout=3s -o json")
        .json();
    assert_eq!(seen["verdict"], "LOST");
    let hint = hint_of(&seen, "W1", "cannot list the etcd pods: ");
    assert!(hint.starts_with("the nodes cp1, cp2, cp3 were seen "), "{hint}");
    assert!(hint.contains(" ago; if one is missing, "), "{hint}");
    let seen = site.status_until(verdict("LOST"));
    let hint = hint_of(&seen, "Q1", LOST);
    assert!(hint.starts_with("start etcd on cp1, cp2, cp3 (see M12); "), "{hint}");
    follow(site, command_to_start(&seen, 1));
    site.status_until(verdict("OK"));
}

pub fn copied_certificates(site: &Site) {
    site.forget_crashes();
    site.copy_certificates("etcd/peer.* etcd/server.*", "etcd");
    let seen = site.status_until(verdict("AT RISK"));
    assert_ne!(row(&seen, "cp3")["state"], "Healthy");
    let evidence = "the peer certificate of node cp3 was copied from node cp1: other members reject it";
    let hint = hint_of(&seen, "C4", evidence);
    follow(site, command_in(hint));
    site.status_until(|seen| verdict("OK")(seen) && findings(seen, "C4").is_empty());
}

/// Only checksums show whether data differ. The sizes differ by free space.
pub fn different_sizes(site: &Site) {
    site.fragment(75);
    let differs = |seen: &Value| !findings(seen, "D4").is_empty();
    // The hint names one of the two large members.
    for _ in 0..2 {
        let seen = site.status_until(|seen| verdict("OK")(seen) && differs(seen));
        assert!(findings(&seen, "H1").is_empty(), "{seen:#}");
        let evidence = findings(&seen, "D4")[0]["evidence"].as_str().unwrap();
        assert!(
            evidence.ends_with(": the difference is free space, not other data"),
            "{evidence}"
        );
        follow(site, command_in(hint_of(&seen, "D4", "the database has ")));
    }
    site.status_until(|seen| verdict("OK")(seen) && !differs(seen));
}

/// The member of a deleted node is left, and its next join meets a lost quorum.
pub fn failed_join(site: &Site) {
    site.forget_crashes();
    site.admin("kubectl delete node cp3");
    // Without the node, kubeadm does not remove the member.
    site.sh("cp3", "kubeadm reset --force");
    let seen = site.status_until(verdict("AT RISK"));
    let evidence = "node cp3 has neither the data nor the manifest of member cp3: the node was reset, but its member \
        was not removed";
    let hint = hint_of(&seen, "M3", evidence);
    let id = row(&seen, "cp3")["id"].as_str().unwrap();
    assert!(command_in(hint).contains(&format!("remove {id}")));
    follow(site, command_in(hint));

    site.move_aside(&["cp2"]);
    // kubeadm would try for five minutes.
    let join =
        "cd /root; echo 'timeouts: {discovery: 5s}' | cat kubeadm.yaml - >short.yaml; kubeadm join --config short.yaml";
    site.try_sh("cp3", join).expect(1).says("cluster-info");

    let seen = site.status_until(verdict("LOST"));
    let evidence = "etcd accepts no writes: 0 of 2 voters are healthy, the quorum is 2; not answering: cp2";
    assert!(hint_of(&seen, "Q1", evidence).starts_with("start cp2 (see M12); do not add or remove members; "));
    let evidence = "control plane node cp3 has no etcd member: its join did not finish";
    let rejoin: &str = command_in(hint_of(&seen, "M4", evidence));
    follow(site, command_to_start(&seen, 2));
    site.judge("cp3");
    follow(site, &format!("{rejoin} --ignore-preflight-errors=SystemVerification"));
}

/// The command that starts the control plane of a node again, from the hint of M12.
#[track_caller]
fn command_to_start(seen: &Value, number: usize) -> &str {
    let evidence =
        format!("etcd does not run on node cp{number}: its static pod manifest is not in {MANIFESTS}, but in {ASIDE}");
    command_in(hint_of(seen, "M12", &evidence))
}

/// The hint of the finding whose evidence begins like this.
#[track_caller]
fn hint_of(seen: &Value, id: &str, evidence: &str) -> &'static str {
    let is_it = |finding: &&Value| finding["evidence"].as_str().unwrap().starts_with(evidence);
    let Some(found) = findings(seen, id).into_iter().find(is_it) else {
        panic!("no {id} with {evidence:?}: {seen:#}");
    };
    testsupport::hints_of(found).leak()
}

/// The first command in a hint.
#[track_caller]
fn command_in(hint: &str) -> &str {
    let Some(command) = hint.split('\'').nth(1) else {
        panic!("no command in {hint:?}");
    };
    command
}

#[track_caller]
fn follow(site: &Site, command: &str) {
    site.paste(&format!("{command} --yes")).expect(0);
}

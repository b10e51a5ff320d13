//! The status, with a kubeconfig alone and by SSH.

use std::{fs, os::unix::fs::MetadataExt as _, time::Duration};

use testsupport::{DEFAULT_TIMEOUT, Live, documented, stretched, wait_for};

use super::{PKI, findings, row};
use crate::site::{Site, until};

/// Those of the judge.
const CERTIFICATES: &str = "--cacert=ca.crt --cert=healthcheck-client.crt --key=healthcheck-client.key";

/// The command lines and environments of all processes of this machine, which include those of the nodes.
fn visible() -> String {
    let processes = fs::read_dir("/proc").unwrap().flatten().map(|entry| entry.path());
    let files = processes.flat_map(|process| ["cmdline", "environ"].map(|file| process.join(file)));
    // Processes end meanwhile, and not everything in /proc is a process.
    let texts = files.filter_map(|file| fs::read(file).ok());
    texts.map(|text| String::from_utf8_lossy(&text).into_owned()).collect()
}

pub fn healthy(site: &Site) {
    let verdict: &str = if site.control_plane().len() == 3 {
        "OK 3/3 (need 2), can lose 1"
    } else {
        "OK 1/1"
    };
    // A new cluster keeps this machine busy, and the status rightly reports slow members then.
    site.judge("");
    site.incident("etcd-status", "")
        .expect(0)
        .says(verdict)
        .says("leader")
        .says_nothing_of("WARN");
    for node in site.control_plane() {
        site.run(&format!(
            "etcd-status --server=https://{}:6443",
            site.cluster.host(node).address()
        ))
        .says(verdict)
        .says(node);
    }
    let seen = site
        .run(&format!("etcd-status {CERTIFICATES} -o json"))
        .says_nothing_of("was not checked")
        .json();
    // The first of several members bootstraps a new cluster if it loses its data.
    assert_eq!(findings(&seen, "M9").len(), site.control_plane().len() / 3);
    site.run("etcd-status usage").expect(0).says("clusterroles");
    site.run("etcd-status usage --timeout=20ms")
        .says("timeout")
        .says_nothing_of("permission");
    keys_stay_in_memory(site, verdict);
}

fn keys_stay_in_memory(site: &Site, verdict: &str) {
    let keys: String = site
        .control_plane()
        .iter()
        .map(|node| site.sh(node, &format!("cat {PKI}/healthcheck-client.key")))
        .collect();
    // The last line can be short, and then be part of other texts.
    let has_key = |text: &str| keys.lines().any(|line| line.len() == 64 && text.contains(line));
    let (mut live, mut seen) = (
        Live::start(site.command(&documented("etcd-status --sudo", ""))),
        (false, false),
    );
    while live.is_running() {
        let all: String = visible();
        assert!(!has_key(&all), "a key is in a command line or an environment");
        seen = (
            seen.0 || all.contains("\0BatchMode=yes\0"),
            seen.1 || all.contains("sh\0-c\0LC_ALL=C; "),
        );
    }
    assert_eq!(seen, (true, true), "ssh, and the script on a node");
    // It would also say that H1 was not checked.
    assert!(!has_key(&live.finish().says(verdict).says_nothing_of("H1").text()));

    let state = site.state.path().join("kubectl-upkeep/etcd-status");
    let saved: String = fs::read_to_string(state.join("nodes.jsonl")).unwrap();
    assert!(saved.contains("\"cp1\":\"10.77.0.11\"") && !has_key(&saved), "{saved}");
    assert_eq!(fs::metadata(state.join("nodes.jsonl")).unwrap().mode() & 0o777, 0o600);
    assert_eq!(fs::read_dir(state).unwrap().count(), 1);
}

pub fn power_failures(site: &Site) {
    site.forget_crashes();
    site.cluster
        .user_with_roles("viewer", &["etcd-status-look", "etcd-status-nodes"]);
    let status = |args: &str| site.run(&format!("etcd-status {args} --timeout=10s"));
    until("the roles", || {
        status("--kubeconfig=viewer.kubeconfig").stdout.contains("OK 3/3")
    });
    status("move-leader --yes --kubeconfig=viewer.kubeconfig")
        .expect(1)
        .says("permission to create pods/exec");

    site.cluster.host("cp3").power_off();
    let ran = wait_for("a leader that both follow", DEFAULT_TIMEOUT, || {
        Some(status("")).filter(|ran| ran.stdout.contains("AT RISK 2/3"))
    });
    assert!(ran.says("not healthy: cp3").says_nothing_of("M3").took < stretched(Duration::from_secs(12)));
    assert_ne!(row(&status("-o json").expect(1).json(), "cp3")["state"], "Healthy");
    // Without permission for pods/exec, the remaining pod shows the name.
    status("--kubeconfig=viewer.kubeconfig")
        .expect(1)
        .says("AT RISK 2/3")
        .says("cp3");
    status("what-if kill cp2").expect(1).says("0/3");

    // The API server then returns Forbidden or timeouts, but etcd itself still answers.
    site.cluster.host("cp2").power_off();
    let by_first = || status("--server=https://10.77.0.11:6443").expect(1).text();
    until("the API server to notice", || !by_first().contains("AT RISK"));
    let text: String = by_first();
    assert!(
        (text.contains("UNKNOWN") || text.contains("LOST")) && !text.contains("OK "),
        "{text}"
    );
    status(&format!("--endpoints=https://10.77.0.11:2379 {CERTIFICATES}"))
        .expect(1)
        .says("LOST 0/3 (need 2)")
        .says("cp2")
        .says("cp3")
        .says("CRIT Q1");
    site.power_on("cp2");
    site.power_on("cp3");
}

//! `--ssh` on light hosts, without an API server. Their etcd does not run, because its manifest was moved away.

use std::{fs, process::Stdio};

use serde_json::{Value, json};
use testsupport::Hosts;

use crate::kit::{evidence_of, findings, plain, run};

const MANIFEST: &str = "{spec: {containers: [{command: [etcd, --data-dir=/var/lib/etcd]}]}}";

#[test]
fn m12_stopped_nodes_with_and_without_sudo() {
    if !Hosts::can_run() {
        return;
    }
    let bed = Hosts::start(3);
    for host in bed.iter() {
        let folder = host.root().join("etc/kubernetes/old");
        fs::create_dir(&folder).unwrap();
        fs::write(folder.join("etcd.yaml"), MANIFEST).unwrap();
    }
    // The disk of cp3 is not mounted.
    for host in bed.iter().take(2) {
        fs::create_dir_all(host.root().join("var/lib/etcd/member")).unwrap();
    }
    let look = |login: &[String]| -> Value {
        // Nothing listens there.
        let mut command = plain(&["--server=https://127.0.0.1:1", "--timeout=15s", "-o", "json"]);
        command.args(["--ssh", "--ssh-option=ConnectTimeout=5"]);
        command.args(login).args(bed.addresses()).stdin(Stdio::null());
        // Where ssh is.
        command.env("PATH", std::env::var_os("PATH").unwrap());
        run(command).expect(1).json()
    };
    let is_lost = |seen: &Value| {
        let numbers = (&seen["verdict"], &seen["healthy"], &seen["voters"]);
        assert_eq!(numbers, (&json!("LOST"), &json!(0), &json!(3)), "{seen:#}");
    };
    let root = bed.sudo_flags();
    let seen = look(&root);
    is_lost(&seen);
    let stopped = findings(&seen, "M12");
    assert_eq!(stopped.len(), 3, "{seen:#}");
    let hint = testsupport::hints_of(stopped[0]);
    let command = "move it back: 'kubectl etcd-status recover";
    assert!(hint.starts_with(command) && hint.contains(" --timeout=15s"), "{hint}");
    let hint = testsupport::hints_of(stopped[2]);
    let command = "on node cp3, as root: 'findmnt -T /var/lib/etcd'";
    assert!(hint.contains(command), "{hint}");

    // Other users do not see everything, which proves nothing.
    let user: Vec<String> = root.iter().filter(|flag| *flag != "--sudo").cloned().collect();
    let seen = look(&user);
    assert_eq!((&seen["verdict"], findings(&seen, "M12").len()), (&json!("UNKNOWN"), 0));
    let evidence = "cannot read the files of etcd on node cp1: the login is not root";
    assert_eq!(evidence_of(&seen, "W4"), evidence);

    // Two of three are enough.
    bed.host(3).kill();
    let seen = look(&root);
    is_lost(&seen);
    assert!(
        evidence_of(&seen, "W4").starts_with("cannot connect to node cp3 by SSH"),
        "{seen:#}"
    );
}

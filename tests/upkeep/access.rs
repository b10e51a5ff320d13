//! Outages, missing permissions, and the variables for SSH.

use std::{
    fs::{self, Permissions},
    os::unix::fs::PermissionsExt as _,
    path::PathBuf,
    time::Duration,
};

use serde_json::{Value, json};
use testsupport::{Cluster, ETCD, Etcd, Options, Ran, Rule, Stacked, stretched, x509};

use crate::kit::{command, ids, last_line, run, status, upkeep, wait_finding};

#[test]
fn each_way_to_miss_the_api_server_has_its_own_finding() {
    let cluster: &Cluster = Cluster::shared();
    let key = x509::Key::p256();
    let expired: Vec<u8> = cluster.certify("old", "system:masters", &key, |spec| spec.hours = (-48, -24));
    let other_ca: Vec<u8> = x509::Spec::ca("other").sign(&key, &key);
    let folder = tempfile::tempdir().unwrap();
    let file = |name: &str, text: String| {
        fs::write(folder.path().join(name), text).unwrap();
        folder.path().join(name).display().to_string()
    };
    let login: String = format!(
        "--client-certificate={} --client-key={}",
        file("old.crt", x509::pem("CERTIFICATE", &expired)),
        file("old.key", key.pem())
    );
    let authority: String = format!(
        "--certificate-authority={}",
        file("ca.crt", x509::pem("CERTIFICATE", &other_ca))
    );
    let nobody: String = format!("--kubeconfig={}", file("empty", String::new()));
    for (args, id, words) in [
        ("-s https://no-such-host.invalid:6443", "api-name", "does not resolve"),
        ("-s https://127.0.0.1:1", "api-refused", "refuses the connection"),
        (&authority, "api-certificate", "unknown authority"),
        (
            "--client-certificate= --client-key= --token=s3cret",
            "login-rejected",
            "rejects your login",
        ),
        (&login, "login-expired", "which expired on"),
        (&nobody, "no-kubeconfig", "set KUBECONFIG"),
    ] {
        let seen: Value = upkeep(cluster, &format!("{args} -o json")).expect(1).json();
        assert_eq!(ids(&seen), [id]);
        assert!(
            seen["areas"].as_array().unwrap()[1..]
                .iter()
                .all(|row| row["status"] == "skipped"),
            "{seen:#}"
        );
        let ran: Ran = upkeep(cluster, args).expect(1);
        assert!(ran.says(words).says_nothing_of("s3cret").took < stretched(Duration::from_secs(3)));
    }
    let refused: Ran = upkeep(cluster, "-s https://127.0.0.1:1");
    assert_eq!(
        last_line(&refused),
        "kubectl upkeep --server=https://127.0.0.1:1 --sudo"
    );
    assert_eq!(
        upkeep(cluster, "--kubeconfig=missing -o json").expect(1).json()["kind"],
        "Failure"
    );
}

#[test]
fn a_slow_server_is_not_a_dead_one() {
    let cluster: &Cluster = Cluster::shared();
    let link = cluster.link();
    let args = |more: &str| format!("--kubeconfig={} -o json {more}", link.kubeconfig().display());
    link.delay(Duration::from_millis(700));
    let late: Value = upkeep(cluster, &args("--timeout=3s")).expect(4).json();
    assert_eq!((ids(&late).len(), status(&late, "pod-network")), (0, "skipped"));
    link.stall();
    let seen: Value = upkeep(cluster, &args("--request-timeout=1s")).expect(4).json();
    assert_eq!(
        (&seen["verdict"], status(&seen, "control-plane")),
        (&json!("INCOMPLETE"), "skipped")
    );
    assert!(seen["next"][0]["command"].as_str().unwrap().ends_with("--sudo"));
}

#[test]
fn a_run_with_sudo_does_not_ask_for_it_at_its_time_limit() {
    let stacked = Stacked::over(Etcd::start(&[ETCD]));
    let no_kubelet: Value = json!({"status": {"daemonEndpoints": {"kubeletEndpoint": {"Port": 1}}}});
    stacked.cluster.patch_status("v1/Node", "", "cp1", no_kubelet);
    let folder = tempfile::tempdir().unwrap();
    let ssh: PathBuf = folder.path().join("ssh");
    fs::write(&ssh, "#!/bin/sh\n[ \"$3\" = -V ] || exec /bin/sleep 20\n").unwrap();
    fs::set_permissions(&ssh, Permissions::from_mode(0o755)).unwrap();
    let mut command = command(&stacked.cluster, "--sudo --timeout=5s");
    command.env("PATH", folder.path());
    run(command)
        .expect(4)
        .says("--timeout=40s")
        .says_nothing_of("--ssh --sudo");
}

#[test]
fn an_api_server_without_its_etcd_is_not_waited_for() {
    let cluster = Cluster::start(Options::default());
    cluster.etcd().stop();
    wait_finding(&cluster, "api-unready");
    let ran: Ran = upkeep(&cluster, "").expect(1);
    assert!(ran.says("these checks fail: etcd").took < stretched(Duration::from_secs(5)));
}

#[test]
fn what_is_forbidden_is_skipped_and_never_ok() {
    let cluster: &Cluster = Cluster::shared();
    let user = cluster.user_kubeconfig("tenant", &[Rule::allow("list", "pods").within("default")]);
    let args: String = format!("--kubeconfig={}", user.display());
    let seen: Value = upkeep(cluster, &format!("{args} -o json")).expect(4).json();
    assert!(
        seen["areas"]
            .as_array()
            .unwrap()
            .iter()
            .all(|row| row["status"] == "skipped"),
        "{seen:#}"
    );
    upkeep(cluster, &args)
        .says("could not be checked completely")
        .says("docs/rbac/upkeep.yaml");
}

#[test]
fn variables_set_the_ssh_flags_of_all_plugins() {
    let cluster: &Cluster = Cluster::shared();
    let uses_ssh = |variable: &str, value: &str, args: &str| {
        let mut command = command(cluster, args);
        command.env(variable, value).env("PATH", "/none");
        run(command).stderr.contains("there is no ssh in PATH")
    };
    assert!(uses_ssh("KUBECTL_UPKEEP_SUDO", "true", ""));
    assert!(!uses_ssh("KUBECTL_UPKEEP_SUDO", "true", "--sudo=false"));
    assert!(!uses_ssh("KUBECTL_UPKEEP_SUDO", "", ""));
    assert!(!uses_ssh("KUBECTL_UPKEEP_SSH_USER", "ops", ""));
    assert!(uses_ssh("KUBECTL_UPKEEP_SSH_USER", "ops", "--ssh-port=2222"));

    let with_both = |line: &str| {
        cluster.paste(&format!(
            "KUBECTL_UPKEEP_SUDO=1 KUBECTL_UPKEEP_SSH_USER=ops kubectl {line}"
        ))
    };
    // They conflict with no flag.
    for line in [
        "evacuate no-such-node --dry-run=client",
        "cni-purge doctor --no-ssh",
        "cni-purge list --via=pod",
        "etcd-status --endpoints=http://127.0.0.1:1",
    ] {
        let ran: Ran = with_both(line);
        assert_ne!(ran.code, Some(2), "{}", ran.text());
    }
    with_both("etcd-status hosts --ssh-host=cp1=127.0.0.1 --ssh-port=1").says("cp1");
    with_both("cni-purge doctor --no-ssh --ssh-user=other").expect(2);
    cluster
        .paste("KUBECTL_UPKEEP_SUDO=maybe kubectl evacuate x")
        .expect(2)
        .says("the variable KUBECTL_UPKEEP_SUDO");
}

//! The hosts of a cluster created by kubeadm restart and power off as machines do. There is one test, because the
//! cluster takes a minute to start.

use std::process::Stdio;

use serde_json::Value;
use testsupport::{DEFAULT_TIMEOUT, Host, Kubeadm, Ran, condition, stretched, wait_for};

use crate::SOON;

#[test]
#[ignore = "takes minutes: run make test-kubeadm"]
fn kubeadm_hosts_restart_and_power_off_from_inside() {
    if !Kubeadm::is_available() {
        return;
    }
    let cluster = Kubeadm::up();
    // The proxy prefers the API server of this host.
    let host = cluster.host(1);
    let first = host.boot_id().expect("the host is on");
    assert_eq!(node(&cluster)["status"]["nodeInfo"]["bootID"], first.as_str());
    host.read(&["ip", "route", "add", "blackhole", "192.0.2.0/24"]);

    ssh(&cluster, &host, "systemctl reboot").expect(0);
    let second = wait_for("the next boot of cp1", DEFAULT_TIMEOUT, || {
        node(&cluster);
        host.boot_id().filter(|id| *id != first)
    });
    assert!(!host.read(&["ip", "route"]).contains("192.0.2.0"), "its network is new");
    wait_until_it_works(&cluster, &host, &second);

    ssh(&cluster, &host, "poweroff").expect(0);
    wait_for("the end of cp1", DEFAULT_TIMEOUT, || {
        node(&cluster);
        (!host.is_on()).then_some(())
    });
    ssh(&cluster, &host, "true").expect(255);
    node(&cluster);
    assert!(!host.is_on() && host.boot_id().is_none());

    host.power_on();
    let third = host.boot_id().expect("the host is on");
    assert_ne!(third, second);
    wait_until_it_works(&cluster, &host, &third);

    let other = cluster.host(2);
    let before = other.boot_id();
    // The end of a shutdown stops all processes for a moment. A command that runs then must not keep the host from ending.
    let mut running = other.command(&["sleep", "600"]).spawn().expect("nsenter starts");
    other.reboot();
    assert!(!running.wait().expect("it was started").success());
    assert!(other.is_on() && other.boot_id() != before);
}

/// The node of cp1. The API must answer soon, whatever happens to its servers.
fn node(cluster: &Kubeadm) -> Value {
    wait_for("an answer of the API", stretched(SOON), || {
        let command = cluster.kubectl_command(&["get", "--raw=/api/v1/nodes/cp1", "--request-timeout=3s"]);
        let ran = Ran::to_the_end(command, DEFAULT_TIMEOUT);
        (ran.code == Some(0)).then(|| ran.json())
    })
}

/// Waits until the kubelet has reported this boot, and the etcd member answers.
fn wait_until_it_works(cluster: &Kubeadm, host: &Host<'_>, boot: &str) {
    wait_for("cp1 to be Ready", DEFAULT_TIMEOUT, || {
        let node = node(cluster);
        let is_ready = condition(&node, "Ready") == Some("True");
        (is_ready && node["status"]["nodeInfo"]["bootID"] == boot).then_some(())
    });
    // This reads from etcd, which needs a leader that the member knows.
    let health = [
        "etcdctl",
        "--cacert=/etc/kubernetes/pki/etcd/ca.crt",
        "--cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt",
        "--key=/etc/kubernetes/pki/etcd/healthcheck-client.key",
        "--endpoints=https://127.0.0.1:2379",
        "endpoint",
        "health",
    ];
    wait_for("the etcd member of cp1", DEFAULT_TIMEOUT, || {
        node(cluster);
        host.exec(&health).status.success().then_some(())
    });
}

/// Runs a command on the host as an administrator does.
fn ssh(cluster: &Kubeadm, host: &Host<'_>, command: &str) -> Ran {
    let mut ssh = cluster.command("ssh");
    ssh.args(["-F", "none", "-o", "BatchMode=yes", "-o", "ConnectTimeout=20"]);
    ssh.args(["-o", "StrictHostKeyChecking=no", "-o", "UserKnownHostsFile=/dev/null"]);
    ssh.arg("-i").arg(cluster.ssh_key());
    ssh.arg(format!("root@{}", host.address())).arg(command);
    ssh.stdin(Stdio::null());
    Ran::to_the_end(ssh, SOON * 6)
}

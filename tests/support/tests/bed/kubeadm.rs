//! The hosts of a cluster created by kubeadm restart and power off as machines do. There is one test, because the
//! cluster takes a minute to start.

use std::{
    io::Read as _,
    path::Path,
    process::{Command, Stdio},
};

use serde_json::Value;
use testsupport::{DEFAULT_TIMEOUT, Host, Kubeadm, Ran, condition, stretched, wait_for};

use crate::SOON;

#[test]
#[ignore = "takes minutes: run make test-all"]
fn kubeadm_hosts_restart_and_power_off_from_inside() {
    if !Kubeadm::is_available() {
        return;
    }
    let cluster = Kubeadm::start("new", "three").unwrap();
    // The proxy prefers the API server of this host.
    let host = cluster.host("cp1");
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

    let other = cluster.host("cp2");
    let before = other.boot_id();
    // The end of a shutdown stops all processes for a moment. A command that runs then must not keep the host from ending.
    let mut running = other.command(&["sleep", "600"]).spawn().expect("nsenter starts");
    other.reboot();
    assert!(!running.wait().expect("it was started").success());
    assert!(other.is_on() && other.boot_id() != before);
    let dir = cluster.dir().to_owned();
    drop(cluster);
    // The logs stay when any test has failed.
    assert!(
        !dir.exists() || dir.join("keep").exists(),
        "{} is left behind",
        dir.display()
    );
    assert_eq!(left_behind(&dir), Vec::<String>::new());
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
    ssh.arg(format!("ops@{}", host.address())).arg("sudo").arg(command);
    ssh.stdin(Stdio::null());
    Ran::to_the_end(ssh, SOON * 6)
}

/// Processes, mounts, links and cgroups of this machine that name the cluster.
fn left_behind(dir: &Path) -> Vec<String> {
    let mut left = Vec::new();
    let bed = dir.to_str().unwrap();
    for process in std::fs::read_dir("/proc").unwrap().flatten() {
        let mut environment = Vec::new();
        let open = std::fs::File::open(process.path().join("environ"));
        if open.and_then(|mut file| file.read_to_end(&mut environment)).is_ok()
            && String::from_utf8_lossy(&environment).contains(bed)
        {
            left.push(format!("process {}", process.path().display()));
        }
    }
    let mounts = std::fs::read_to_string("/proc/mounts").unwrap();
    left.extend(
        mounts
            .lines()
            .filter(|line| line.contains(bed))
            .map(|line| format!("mount {line}")),
    );
    let links = Command::new("ip").args(["link", "show"]).output().unwrap();
    let links = String::from_utf8_lossy(&links.stdout).into_owned();
    left.extend(
        links
            .lines()
            .filter(|line| line.contains("v-cp"))
            .map(|line| format!("link {line}")),
    );
    let of_v1 = std::fs::read_dir("/sys/fs/cgroup")
        .unwrap()
        .flatten()
        .map(|entry| entry.path());
    for hierarchy in of_v1.chain(["/sys/fs/cgroup".into()]) {
        let below = std::fs::read_dir(hierarchy).into_iter().flatten().flatten();
        // Their names contain the ID of the process that deletes them.
        let ours = below.filter(|entry| {
            let name = entry.file_name().into_string().unwrap_or_default();
            let owner = name.strip_prefix("upkeep-kubeadm-");
            owner.is_some_and(|owner| !Path::new("/proc").join(owner).exists())
        });
        left.extend(ours.map(|entry| format!("cgroup {}", entry.path().display())));
    }
    left
}

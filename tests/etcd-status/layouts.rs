//! Installers other than kubeadm. etcd is real; the files and objects around it are modelled.

use std::{fs, process::Command};

use kube::api::DeleteParams;
use serde_json::json;
use testsupport::{DEFAULT_TIMEOUT, Etcd, Hosts, Live, Ran, TestHost, wait_for};

use crate::{
    kit::*,
    kubernetes::{three, through},
};

fn write(host: &TestHost, path: &str, content: impl AsRef<[u8]>) {
    let path = host.root().join(path.trim_start_matches('/'));
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, content).unwrap();
}

fn by_ssh(bed: &Hosts, args: &[&str]) -> Ran {
    let mut command = plain(args);
    command
        .args(["--server=https://127.0.0.1:1", "--timeout=15s", "--skip=W1,D6"])
        .args(bed.flags())
        .args(bed.addresses());
    command.env("PATH", std::env::var_os("PATH").unwrap());
    run(command)
}

/// Writes the certificates and the settings of a member, and returns the command that starts it.
fn install(host: &TestHost, layout: &str) -> String {
    let (tls, data) = match layout {
        "systemd" => ("/etc/ssl/etcd/ssl".to_owned(), "/var/lib/etcd".to_owned()),
        _ => (
            format!("/var/lib/rancher/{layout}/server/tls/etcd"),
            format!("/var/lib/rancher/{layout}/server/db/etcd"),
        ),
    };
    let issuer = Etcd::of(1);
    for file in [
        issuer.pki().join("ca.crt"),
        issuer.member(1).pki.join("server.crt"),
        issuer.member(1).pki.join("server.key"),
    ] {
        write(
            host,
            &format!("{tls}/{}", file.file_name().unwrap().display()),
            fs::read(&file).unwrap(),
        );
    }
    let (client, peer) = ("https://127.0.0.1:2379", format!("http://{}:2380", host.ip));
    let security = json!({"cert-file": format!("{tls}/server.crt"), "key-file": format!("{tls}/server.key"), "trusted-ca-file": format!("{tls}/ca.crt")});
    let mut settings = json!({
        "name": "etcd1", "data-dir": data, "listen-client-urls": client, "advertise-client-urls": client,
        "listen-peer-urls": peer, "initial-advertise-peer-urls": peer, "initial-cluster": format!("etcd1={peer}"),
    });
    let program = format!(
        "/usr/local/sbin/{}",
        if layout == "k3s" { "k3s-server" } else { "etcd" }
    );
    host.install("etcd", &program);
    if layout == "systemd" {
        let all = settings
            .as_object()
            .unwrap()
            .iter()
            .chain(security.as_object().unwrap());
        write(
            host,
            "/etc/etcd.env",
            all.map(|(name, value)| format!("ETCD_{}={value}\n", name.to_uppercase().replace('-', "_")))
                .collect::<String>(),
        );
        return format!("set -a; . /etc/etcd.env; exec {program}");
    }
    settings["client-transport-security"] = security;
    write(
        host,
        &format!("{data}/config"),
        serde_yaml::to_string(&settings).unwrap(),
    );
    format!("exec {program} --config-file={data}/config")
}

fn start(host: &TestHost, command: &str) -> Live {
    let mut live = Live::start(host.command(&["sh", "-c", &format!("echo $$ >/run/etcd.pid; {command}")]));
    live.wait_for("serving client traffic");
    live
}

fn stop(host: &TestHost, member: Live) {
    host.exec(&["sh", "-c", "kill $(cat /run/etcd.pid)"]).expect(0);
    member.finish();
}

#[test]
fn ssh_reads_k3s_and_rke2() {
    if !Hosts::can_run() {
        return;
    }
    for (layout, unit) in [("k3s", "k3s"), ("rke2", "rke2-server")] {
        let bed = Hosts::start(1);
        let member = start(bed.host(1), &install(bed.host(1), layout));
        assert_eq!(by_ssh(&bed, &["-o", "json"]).expect(0).json()["layout"], layout);
        by_ssh(&bed, &["remove", "etcd1", "--yes"])
            .expect(3)
            .says("manages the members")
            .says("'kubectl delete node/cp1 ");
        by_ssh(&bed, &["recover", "--from=etcd1"])
            .expect(3)
            .says(&format!("bin {layout} server --cluster-reset"));
        stop(bed.host(1), member);
        by_ssh(&bed, &[])
            .expect(1)
            .says(&format!("'systemctl start {unit}'"))
            .says_nothing_of("kubeadm");
    }
}

#[test]
fn the_printed_restore_of_a_systemd_unit_works() {
    if !Hosts::can_run() {
        return;
    }
    let bed = Hosts::start(1);
    let host = bed.host(1);
    let unit = install(host, "systemd");
    let member = start(host, &unit);
    by_ssh(
        &bed,
        &["snapshot", "save", host.root().join("root/FILE").to_str().unwrap()],
    )
    .expect(0);
    let refused = by_ssh(&bed, &["recover", "--from=etcd1"]).expect(3);
    stop(host, member);
    host.install("etcdutl", "/usr/local/sbin/etcdutl");
    // These hosts have no systemd.
    let steps = format!(
        "systemctl() {{ :; }}; cd /root; {} && {}",
        hinted(&refused, "in step 1, on all"),
        hinted(&refused, "in step 2, on the node")
    );
    host.exec(&["sh", "-c", &steps]).expect(0);
    let _member = start(host, &unit);
    let seen = by_ssh(&bed, &["-o", "json"]).expect(0).json();
    assert_eq!(
        (&seen["layout"], &row(&seen, "etcd1")["revision"]),
        (&json!("systemd"), &json!(1_000_000_000))
    );
}

#[test]
fn certificates_without_endpoints_on_a_node() {
    if !Hosts::can_run() {
        return;
    }
    let bed = Hosts::start(1);
    let host = bed.host(1);
    let _member = start(host, &install(host, "systemd"));
    let mut command = Command::new("nsenter");
    command
        .env_clear()
        .current_dir(host.root().join("etc/ssl/etcd/ssl"))
        .arg(format!("--net=/proc/{}/ns/net", host.pids()[0]));
    command.args([PLUGIN, "--cacert=ca.crt", "--cert=server.crt", "--key=server.key"]);
    run(command).expect(0).says("OK 1/1");
}

#[test]
fn m13_a_backup_beside_the_manifest() {
    if !Hosts::can_run() {
        return;
    }
    let bed = Hosts::start(1);
    for (file, name) in [
        ("etcd.yaml", "etcd"),
        ("etcd.yaml.backup", "etcd"),
        (".etcd.yaml.swp", "etcd"),
        ("etcd-events.yaml", "etcd-events"),
    ] {
        let pod = json!({"metadata": {"name": name}, "spec": {"containers": [{"command": ["etcd"]}]}});
        write(
            bed.host(1),
            &format!("/etc/kubernetes/manifests/{file}"),
            pod.to_string(),
        );
    }
    let command = hinted(&by_ssh(&bed, &[]), "WARN M13");
    bed.host(1).exec(&["sh", "-c", &command]).expect(0);
    by_ssh(&bed, &[]).says_nothing_of("M13");
}

/// Its pods have no flags, and a control plane node can be without etcd.
#[test]
fn a_sound_rke2_gets_no_advice() {
    let stacked = three();
    let (cluster, etcd) = (&stacked.cluster, &stacked.etcd);
    let server = etcd.dir().join("rke2/server");
    fs::create_dir_all(server.join("tls/etcd")).unwrap();
    for (from, to) in [
        ("ca.crt", "server-ca.crt"),
        ("client.crt", "server-client.crt"),
        ("client.key", "server-client.key"),
    ] {
        fs::copy(etcd.pki().join(from), server.join("tls/etcd").join(to)).unwrap();
    }
    for member in (1..=3).map(|number| etcd.member(number)) {
        let name = format!("etcd-{}", member.name);
        cluster.patch(
            "v1/Node",
            "",
            &member.name,
            json!({"metadata": {"labels": {"node-role.kubernetes.io/etcd": "true"}}}),
        );
        cluster.delete_with("v1/Pod", "kube-system", &name, &DeleteParams::default().grace_period(0));
        cluster.create(json!({
            "apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": name, "namespace": "kube-system", "labels": {"component": "etcd"}},
            "spec": {"nodeName": member.name, "containers": [{
                "name": "etcd", "image": "etcd", "args": [format!("--config-file={}/db/etcd/config", server.display())],
                "livenessProbe": {"httpGet": {"path": "/health?serializable=true", "port": 2381}},
            }]},
        }));
        stacked.pod_status(
            &member.name,
            json!({"phase": "Running", "podIP": member.ip, "podIPs": [{"ip": member.ip}]}),
        );
    }
    stacked.add_node("cp4", "127.9.9.9");
    through(&stacked, &[]).expect(0).says_nothing_of("kubeadm");
    through(&stacked, &["move-leader", "--yes"]).expect(0);
    etcd.member(3).server.kill();
    let ran = wait_for("a leader", DEFAULT_TIMEOUT, || {
        Some(through(&stacked, &[])).filter(|ran| ran.stdout.starts_with("AT RISK"))
    });
    ran.says("rke2 manages the members")
        .says_nothing_of("etcd-status remove");
}

/// Each machine also has the files of a kubeadm control plane.
#[test]
fn only_a_stacked_etcd_gets_advice_of_kubeadm() {
    if !Hosts::can_run() {
        return;
    }
    let bed = Hosts::start(2);
    let (host, other) = (bed.host(1), bed.host(2));
    let pod = json!({"spec": {"containers": [{"command": ["kube-apiserver", "--etcd-servers=https://etcd:2379"]}]}});
    for host in bed.iter() {
        write(host, "/etc/kubernetes/pki/ca.crt", "");
        write(host, "/etc/kubernetes/manifests/kube-apiserver.yaml", pod.to_string());
    }
    let has_no_wrong_advice = |text: &str| {
        let ran: Ran = by_ssh(&bed, &[]);
        for wrong in ["kubeadm", "--rejoin", "was reset", "static pod", "AllowTcpForwarding"] {
            ran.says(text).says_nothing_of(wrong);
        }
    };
    // Only the process shows its settings.
    let unit: String = install(host, "systemd").replace(
        ". /etc/etcd.env",
        "sed s/2379/4001/ /etc/etcd.env >/run/env; rm /etc/etcd.env; . /run/env",
    );
    write(host, "/etc/systemd/system/etcd.service", "[Service]");
    let member = start(host, &unit);
    has_no_wrong_advice("OK 1/1");
    stop(host, member);
    has_no_wrong_advice("'systemctl start etcd'");
    write(other, "/var/lib/rancher/rke2/server/db/etcd/name", "");
    has_no_wrong_advice("'systemctl start rke2-server'");
}

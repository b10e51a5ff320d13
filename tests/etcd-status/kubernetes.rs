//! Access through the API server, with only a kubeconfig.

use std::{io::Write as _, net::SocketAddr, path::Path, time::Duration};

use kube::api::DeleteParams;
use serde_json::json;
use testsupport::{Cluster, DEFAULT_TIMEOUT, ETCD, Etcd, Options, Ran, Rule, Stacked, program, stretched, wait_for};

use crate::{
    kit::{fill, findings, left_out, plain, row, run},
    proxy::{Proxy, request},
};

pub fn as_user(kubeconfig: &Path, args: &[&str]) -> Ran {
    let mut command = plain(args);
    command.arg("--kubeconfig").arg(kubeconfig);
    run(command)
}

pub fn through(stacked: &Stacked, args: &[&str]) -> Ran {
    as_user(stacked.cluster.kubeconfig(), args)
}

pub fn three() -> Stacked {
    let stacked = Stacked::over(Etcd::start(&[ETCD; 3]));
    stacked.etcd.wait_healthy();
    stacked
}

/// Without certificates: a healthy cluster, a failed member, no quorum.
#[test]
fn w_a_kubeconfig_is_enough() {
    let stacked = three();
    let ran = through(&stacked, &[]).expect(0);
    ran.says("OK 3/3 (need 2), can lose 1").says("leader").says("3.6.");
    ran.says("H1 (inconsistent data) was not checked: it needs --cacert, --cert and --key");
    // A flag that names a cluster is stronger than a variable.
    let mut command = plain(&[]);
    command.env("ETCDCTL_ENDPOINTS", "http://127.0.0.1:1");
    command.arg("--kubeconfig").arg(stacked.cluster.kubeconfig());
    run(command).expect(0).says("OK 3/3 (need 2), can lose 1");
    let seen = through(&stacked, &["-o", "json"]).expect(0).json();
    assert_eq!(findings(&seen, "M3").len() + findings(&seen, "M4").len(), 0);
    // Certificates add raft terms and checksums.
    let flags = stacked.etcd.flags();
    let certificates: Vec<&str> = flags.iter().skip(1).map(String::as_str).collect();
    let ran = through(&stacked, &certificates).expect(0);
    ran.says("OK 3/3 (need 2), can lose 1")
        .says("TERM")
        .says_nothing_of("H1");

    stacked.etcd.member(3).server.kill();
    stacked.etcd.wait_leader();
    let ran = wait_for("a leader that both follow", DEFAULT_TIMEOUT, || {
        let ran = through(&stacked, &[]);
        ran.text().contains("AT RISK 2/3").then_some(ran)
    });
    // One ID and one pod remain, so they belong together.
    ran.expect(1).says("connection refused").says("not healthy: cp3");

    stacked.etcd.member(2).server.kill();
    // etcdctl in a healthy pod returns the names. Without permission for that, two names remain possible.
    let ran = through(&stacked, &[]).expect(1);
    ran.says("LOST 0/3 (need 2)").says_nothing_of("cp2 or cp3");
    let look = [
        Rule::allow("list", "pods"),
        Rule::allow("create,get", "pods/portforward"),
    ];
    let look = stacked
        .cluster
        .user_kubeconfig("look", &look.map(|rule| rule.within("kube-system")));
    as_user(&look, &[])
        .expect(1)
        .says("LOST 0/3 (need 2)")
        .says("cp2 or cp3");
}

/// A voter that never started has no pod. etcdctl in another pod returns its entry.
#[test]
fn m1_unstarted_through_the_api_server() {
    let stacked = three();
    crate::members::etcd_ready(&stacked.etcd);
    let url = stacked.etcd.peer_url(4);
    stacked
        .etcd
        .ctl(&["member", "add", "cp4", &format!("--peer-urls={url}")]);
    let ran = through(&stacked, &[]).expect(1);
    ran.says("AT RISK 3/4 (need 3)")
        .says("Unstarted")
        .says(&format!("was added with peer URL {url}, but never started"));
    let server = format!("--server={}", stacked.cluster.server());
    let ran = through(&stacked, &[&server]).expect(1);
    assert!(ran.hint("kubectl etcd-status remove").contains(&server));
}

/// The kernel of a frozen member still accepts connections, but the run ends in time.
#[test]
fn q7_unresponsive_through_the_api_server() {
    let stacked = three();
    let frozen = if stacked.etcd.wait_leader() == 1 { 2 } else { 1 };
    stacked.etcd.member(frozen).server.stop();
    let ran = through(&stacked, &[]);
    stacked.etcd.member(frozen).server.cont();
    ran.says("AT RISK 2/3 (need 2), can lose 0").says("CRIT Q7");
    assert!(ran.took < stretched(Duration::from_secs(6)), "{:?}", ran.took);
}

/// Before 3.6, metrics contain neither the member list nor alarms.
#[test]
fn w_3_5_by_metrics_alone() {
    full_by_metrics_alone("etcd-3.5");
}

#[test]
fn w_3_4_by_metrics_alone() {
    if program("etcd-3.4").is_err() {
        return left_out("etcd 3.4");
    }
    full_by_metrics_alone("etcd-3.4");
}

/// The metrics of the followers do not have it.
#[test]
fn a_voter_that_never_started_is_found_by_metrics_alone() {
    let stacked = Stacked::over(Etcd::start(&["etcd-3.5"; 3]));
    stacked.etcd.wait_healthy();
    stacked.etcd.lead(2);
    let reader = stacked.cluster.user_with_roles("reader", &["etcd-status-look"]);
    stacked.etcd.add_unstarted();
    through(&stacked, &[])
        .expect(1)
        .says("AT RISK 3/4")
        .says_nothing_of("Unchecked: member list");
    as_user(&reader, &[])
        .expect(1)
        .says("3/4")
        .says("Unchecked: member list");
}

fn full_by_metrics_alone(release: &str) {
    let small = ["--quota-backend-bytes=16777216"];
    let stacked = Stacked::over(Etcd::with(&[release; 3], &small));
    stacked.etcd.wait_healthy();
    through(&stacked, &[]).expect(0).says("OK 3/3 (need 2), can lose 1");
    fill(&stacked.etcd, 30);
    through(&stacked, &[]).expect(1).says("READ-ONLY 3/3").says("CRIT A1");
}

/// The quota of one member is reached. Without a certificate, 3.5 does not report whose alarm it is.
#[test]
fn a1_names_the_full_member() {
    for release in [ETCD, "etcd-3.5"] {
        let (small, usual) = (["--quota-backend-bytes=16777216"], [].as_slice());
        let stacked = Stacked::over(Etcd::each(&[release; 3], &[usual, &small, usual]));
        stacked.etcd.wait_healthy();
        fill(&stacked.etcd, 30);
        let ran = through(&stacked, &[]).expect(1);
        ran.says("READ-ONLY 3/3")
            .says("CRIT A1  alarm NOSPACE on cp2")
            .says_nothing_of("NOSPACE on cp1")
            .says_nothing_of("NOSPACE on cp3");
        ran.says("'kubectl etcd-status usage");
    }
}

#[test]
fn m3_m4_f3_members_and_nodes() {
    let stacked = three();
    let Stacked { cluster, etcd } = &stacked;
    stacked.add_node("cp4", "127.9.9.9");
    let ran = through(&stacked, &[]).expect(1);
    ran.says("WARN M4  control plane node cp4 has no etcd member");
    cluster.delete("v1/Node", "", "cp4");

    // The node and its pod are deleted, but the member is not removed.
    etcd.member(3).server.kill();
    cluster.delete("v1/Node", "", "cp3");
    let now = DeleteParams::default().grace_period(0);
    cluster.delete_with("v1/Pod", "kube-system", "etcd-cp3", &now);
    let ran = wait_for("a leader that both follow", DEFAULT_TIMEOUT, || {
        let ran = through(&stacked, &[]);
        ran.text().contains("AT RISK 2/3").then_some(ran)
    });
    // etcdctl in a pod returns its name. Without permission for that, only the ID is known.
    ran.says("WARN M3  no node has the name or an address of member cp3")
        .says("kubectl etcd-status remove ");
    let look = cluster.user_with_roles("look", &["etcd-status-look", "etcd-status-nodes"]);
    let ran = wait_for("the roles to be in force", DEFAULT_TIMEOUT, || {
        let ran = as_user(&look, &[]);
        ran.text().contains("M3").then_some(ran)
    });
    ran.says("has no etcd pod: its node may be deleted")
        .says("kubectl etcd-status remove ");
    let flags = etcd.flags();
    let certificates: Vec<&str> = flags.iter().skip(1).map(String::as_str).collect();
    let seen = through(&stacked, &[&certificates[..], &["-o", "json"]].concat()).json();
    assert_eq!(row(&seen, "cp3")["state"], "Down");
    let m3 = findings(&seen, "M3");
    assert_eq!(m3[0]["evidence"], "no node has the name or an address of member cp3");

    let probe = json!({"metadata": {"name": "etcd-probe", "namespace": "kube-system", "labels": {"component": "etcd"}},
        "apiVersion": "v1", "kind": "Pod", "spec": {"nodeName": "cp1", "containers": [{"name": "etcd", "image": "etcd",
        "livenessProbe": {"httpGet": {"path": "/health?serializable=true", "port": 2381}}}]}});
    cluster.create(probe);
    through(&stacked, &[]).says("INFO F3  the liveness probe of etcd-probe uses /health");
}

#[test]
fn w1_missing_permissions() {
    let stacked = three();
    let look = stacked
        .cluster
        .user_with_roles("etcd-look", &["etcd-status-look", "etcd-status-nodes"]);
    let ran = wait_for("the roles to be in force", DEFAULT_TIMEOUT, || {
        let ran = as_user(&look, &[]);
        ran.text().contains("OK 3/3").then_some(ran)
    });
    ran.expect(0);
    let no_nodes = [
        Rule::allow("list", "pods"),
        Rule::allow("create,get", "pods/portforward"),
    ];
    let no_nodes = stacked
        .cluster
        .user_kubeconfig("no-nodes", &no_nodes.map(|rule| rule.within("kube-system")));
    as_user(&no_nodes, &[]).expect(0).says("OK 3/3");
    let no_forward = stacked
        .cluster
        .user_kubeconfig("no-forward", &[Rule::allow("list", "pods").within("kube-system")]);
    let ran = as_user(&no_forward, &[]).expect(1);
    ran.says("UNKNOWN")
        .says("WARN W1")
        .says("pods/portforward")
        .says("etcd-status-look")
        .says_nothing_of("LOST");
    let nobody = stacked.cluster.user_kubeconfig("nobody", &[]);
    let ran = as_user(&nobody, &[]).expect(1);
    ran.says("UNKNOWN")
        .says("cannot list resource \"pods\"")
        .says("etcd-status-look");
}

#[test]
fn w2_w3_other_control_planes() {
    let cluster = Cluster::start(Options {
        controller_manager: false,
        scheduler: false,
        kwok: false,
        ..Options::default()
    });
    let look = |args: &[&str]| as_user(cluster.kubeconfig(), args);
    look(&[])
        .expect(1)
        .says("UNKNOWN")
        .says("WARN W2  the control plane is managed by the provider, or runs outside of the nodes")
        .says("if etcd is yours: 'kubectl etcd-status --endpoints=");
    let server = |name: &str, flags: [&str; 2]| {
        let command = [&["kube-apiserver"][..], &flags].concat();
        json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": name, "namespace": "kube-system", "labels": {"component": "kube-apiserver"}},
            "spec": {"nodeName": "cp1", "containers": [{"name": "kube-apiserver", "image": "x", "command": command}]}})
    };
    let flags = [
        "--etcd-servers=https://10.0.0.5:2379,https://10.0.0.6:2379",
        "--etcd-servers-overrides=/events#https://10.0.0.7:4002;https://10.0.0.8:4002",
    ];
    cluster.create(server("kube-apiserver-cp1", flags));
    look(&[])
        .expect(1)
        .says("external etcd: https://10.0.0.5:2379,https://10.0.0.6:2379")
        .says("INFO W3")
        .says("--endpoints=https://10.0.0.7:4002,https://10.0.0.8:4002");
    // This does not affect etcd.
    cluster.apiserver().kill();
    look(&[])
        .expect(1)
        .says("UNKNOWN: cannot query any member")
        .says("WARN W1  cannot list the etcd pods: ")
        .says("add --ssh-host=NODE=ADDRESS for each control plane node")
        .says_nothing_of("LOST");
    let seen = look(&["-o", "json"]).expect(1).json();
    assert_eq!(seen["verdict"], "UNKNOWN");
}

/// Another process serves metrics on the port of a dead member. They have no certificate, and these are from before its death.
fn old_metrics_do_not_hide_a_death(was_leader: bool) {
    let stacked = three();
    let dead = { (1..=3).map(|n| stacked.etcd.member(n)) }.find(|member| member.leads() == was_leader);
    let dead = dead.unwrap();
    let (metrics, health) = (dead.page("/metrics").unwrap(), dead.page("/health").unwrap());
    dead.server.kill();
    let _old = Proxy::at(SocketAddr::from((dead.ip, 2381)), move |_, mut stream| {
        let is_metrics = request(&mut stream).starts_with("GET /metrics");
        let body = if is_metrics { &metrics } else { &health };
        let head = format!(
            "HTTP/1.1 200 OK\r\nContent-Length: {}\r\nConnection: close\r\n\r\n",
            body.len()
        );
        let _ = stream
            .write_all(head.as_bytes())
            .and_then(|()| stream.write_all(body.as_bytes()));
    });
    let ran = wait_for("the others to notice its death", DEFAULT_TIMEOUT, || {
        let ran = through(&stacked, &[]);
        ran.text().contains("AT RISK 2/3").then_some(ran)
    });
    ran.expect(1).says("it answers, but no other member is connected to it");
}

#[test]
fn q2_metrics_of_a_dead_follower() {
    old_metrics_do_not_hide_a_death(false);
}

#[test]
fn q2_metrics_of_a_dead_leader() {
    old_metrics_do_not_hide_a_death(true);
}

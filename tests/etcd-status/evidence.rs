//! `OK` and advice against a member need evidence.

use std::process::Command;

use serde_json::json;
use testsupport::{Cert, DEFAULT_TIMEOUT, ETCD, Etcd, Live, Stacked, program, wait_for};

use crate::{
    kit::*,
    kubernetes::{three, through},
    space::full,
};

#[test]
fn the_alarm_of_a_removed_member_counts() {
    let stacked = Stacked::over(Etcd::each(
        &[ETCD; 4],
        &[&[], &[], &[], &["--quota-backend-bytes=4194304"]],
    ));
    let etcd = &stacked.etcd;
    etcd.wait_healthy();
    etcd.lead(1);
    fill(etcd, 30);
    let id = row(&document(etcd), "cp4")["id"].as_str().unwrap().to_owned();
    wait_for("the removal", DEFAULT_TIMEOUT, || {
        etcd.etcdctl_at(1, &["member", "remove", &id])
            .status
            .success()
            .then_some(())
    });
    etcd.member(4).server.kill();
    for ran in [look(etcd, &[]), through(&stacked, &[])] {
        ran.expect(1)
            .says("READ-ONLY 3/3")
            .says(&format!("NOSPACE on the removed member {id}"));
    }
    look(etcd, &["recover", "--yes"]).expect(0).says_nothing_of("compact");
    through(&stacked, &[]).says("OK 3/3");
}

#[test]
fn without_metrics_a_prediction_is_unknown() {
    let etcd = Etcd::with(&["etcd-3.5"; 3], &["--listen-client-http-urls=https://127.0.0.1:0"]);
    etcd.wait_healthy();
    etcd.lead(1);
    let healthy = look(&etcd, &[]).expect(0);
    etcd.member(3).server.stop();
    let predicted = look(&etcd, &["what-if", "add", "-o", "json"]).expect(1).json();
    let step = &predicted["steps"][0];
    assert_eq!(
        (&step["etcdAnswers"], &step["isWritable"]),
        (&json!("unknown"), &json!(false))
    );
    healthy.says("Unchecked: metrics, quota, flags, peer certificates");
    look(&etcd, &[])
        .expect(1)
        .says("UNKNOWN")
        .says("hint: re-run on a machine")
        .says_nothing_of("member remove");
    look(&etcd, &["add", "cp4", &etcd.peer_url(4), "--yes"]).expect(3);
    look(&etcd, &["replace", "cp3", "cp4", &etcd.peer_url(4), "--yes"])
        .expect(3)
        .says("the state of cp3 is unknown");
}

#[test]
fn a_single_member_with_a_loopback_peer_url() {
    let etcd = Etcd::with(
        &[ETCD],
        &[
            "--initial-advertise-peer-urls=http://localhost:2380",
            "--initial-cluster=cp1=http://localhost:2380",
        ],
    );
    look(&etcd, &[])
        .expect(1)
        .says("WARN M5  cp1 advertises the peer URL http://localhost:2380");
    let refused = look(&etcd, &["add", "cp2", &etcd.peer_url(2), "--yes"]).expect(3);
    let update = hinted(&refused, "first run").replace("HOST", &etcd.member(1).ip.to_string());
    paste(&format!("{update} --yes")).expect(0);
    look(&etcd, &[]).expect(0);
}

#[test]
fn an_upgrade_that_brings_back_removed_members() {
    let etcd = Etcd::start(&["etcd-3.5.21"; 3]);
    etcd.wait_healthy();
    look(&etcd, &["what-if", "upgrade", "3.6"])
        .expect(1)
        .says("removed members can return with the upgrade to 3.6: upgrade to 3.5.26 or later first");
}

#[test]
fn a_leader_whose_kubelet_is_down_has_not_failed() {
    let stacked = three();
    stacked.etcd.lead(1);
    let cut = |node: &str| {
        stacked.cluster.patch_status(
            "v1/Node",
            "",
            node,
            json!({"status": {"daemonEndpoints": {"kubeletEndpoint": {"Port": 1}}}}),
        )
    };
    cut("cp1");
    let seen = through(&stacked, &["-o", "json"]).expect(0).json();
    assert_eq!(
        (&row(&seen, "cp1")["state"], &row(&seen, "cp1")["isLeader"]),
        (&json!("Alive"), &json!(true))
    );
    cut("cp2");
    through(&stacked, &[])
        .expect(1)
        .says("UNKNOWN")
        .says("re-run with --ssh --sudo")
        .says_nothing_of("restart");
    cut("cp3");
    through(&stacked, &[])
        .expect(1)
        .says("UNKNOWN")
        .says("re-run with --ssh --sudo");
}

#[test]
fn a_grpc_proxy_is_no_cluster() {
    let etcd = Etcd::of(3);
    etcd.wait_healthy();
    let address = format!("{}:23790", etcd.member(1).ip);
    let mut proxy = Command::new(program(ETCD).unwrap());
    proxy
        .args([
            "grpc-proxy",
            "start",
            "--listen-addr",
            &address,
            "--advertise-client-url",
            &address,
        ])
        .args(etcd.flags())
        .current_dir(etcd.pki());
    // It refuses a certificate with a common name.
    etcd.client(
        "",
        &Cert {
            names: &[],
            from: -1,
            until: 1,
        },
    );
    proxy.args(["--cert=.crt", "--key=.key"]);
    let mut proxy = Live::start(proxy);
    proxy.wait_for("started gRPC proxy");
    let flag = format!("--endpoints=http://{address}");
    run(plain(&[&flag, "--timeout=15s"]))
        .expect(1)
        .says("UNKNOWN")
        .says("it is a gRPC proxy")
        .says("hint: set --endpoints to a member");
    look(&etcd, &[&flag]).expect(0).says("OK 3/3");
}

#[test]
fn a_split_shows_the_revisions_and_takes_no_side() {
    let etcd = Etcd::apart(&[ETCD; 3]);
    assert!(etcd.etcdctl_at(3, &["put", "only", "here"]).status.success());
    look(&etcd, &[])
        .expect(1)
        .says_nothing_of("stop its etcd")
        .says("reported by cp3, members: 1, revision: 2");
    look(&etcd, &["recover", "--yes"])
        .expect(3)
        .says("several etcd clusters answer");
}

#[test]
fn the_hint_for_a_full_database_works() {
    let etcd = full(&[ETCD; 3]);
    let ran = look(&etcd, &[]).expect(1);
    paste(&format!("{} --yes", hinted(&ran, "free space, then disarm"))).expect(0);
    assert!(etcd.put("k", "v"));
    look(&etcd, &[]).expect(0);
}

#[test]
fn the_hint_for_a_probe_names_a_page_that_exists() {
    if program("etcd-3.4").is_err() {
        return left_out("etcd 3.4");
    }
    let stacked = Stacked::over(full(&["etcd-3.4"]));
    let container =
        json!({"name": "etcd", "image": "etcd", "livenessProbe": {"httpGet": {"path": "/health", "port": 2381}}});
    let metadata = json!({"name": "etcd-probe", "namespace": "kube-system", "labels": {"component": "etcd"}});
    stacked.cluster.create(json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"nodeName": "cp1", "containers": [container]}}));
    let ran = through(&stacked, &[]);
    let path = ran
        .stdout
        .split_once("the probe to ")
        .unwrap()
        .1
        .split(' ')
        .next()
        .unwrap();
    assert_eq!(stacked.etcd.member(1).page(path).unwrap(), r#"{"health":"true"}"#);
}

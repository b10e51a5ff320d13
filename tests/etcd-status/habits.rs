//! What users of etcdctl type.

use testsupport::Etcd;

use crate::kit::*;

#[test]
fn the_flags_of_etcdctl_work() {
    let etcd = Etcd::of(1);
    for line in [
        "-w table",
        "--cluster",
        "--write-out=table",
        "--command-timeout=9s",
        "endpoint status --cluster -w table",
        "member list",
    ] {
        look(&etcd, &line.split(' ').collect::<Vec<&str>>())
            .expect(0)
            .says("OK 1/1");
    }
    assert_eq!(look(&etcd, &["-w", "json"]).json()["verdict"], "OK");
    paste(&hinted(&look(&etcd, &["alarm", "disarm"]).expect(2), "hint: run")).expect(0);
    look(&etcd, &["replace", "cp1"])
        .expect(2)
        .says("replace OLD NEW [PEER-URL]");
    look(&etcd, &["remove", "cp1", "--from=x"])
        .expect(2)
        .says("--from belongs to recover");
}

#[test]
fn a_user_and_a_password() {
    let etcd = Etcd::with(&["etcd"; 3], &["--bcrypt-cost=4"]);
    etcd.wait_healthy();
    etcd.ctl(&["user", "add", "root", "--new-user-password=topsecret"]);
    etcd.ctl(&["user", "grant-role", "root", "root"]);
    etcd.ctl(&["auth", "enable"]);
    for login in [
        &["--user=root:topsecret"][..],
        &["--user", "root", "--password", "topsecret"],
    ] {
        look(&etcd, login).expect(0).says_nothing_of("D5").says_nothing_of("H1");
        look(&etcd, &[login, &["move-leader"]].concat())
            .expect(3)
            .says_nothing_of("topsecret");
        look(&etcd, &[login, &["move-leader", "--yes"]].concat()).expect(0);
    }
    look(&etcd, &["move-leader", "--yes"]).expect(1).says("add --etcd-user");
    look(&etcd, &[]).says_nothing_of("this is the metrics port");
    look(&etcd, &["--user=root:wrong"])
        .expect(1)
        .says("UNKNOWN")
        .says("check the user and the password");
    run(plain(&["--endpoints=http://etcd.invalid", "--user=root:topsecret"]))
        .expect(2)
        .says("without TLS");
    let kubeconfig = etcd.dir().join("kubeconfig");
    std::fs::write(
        &kubeconfig,
        "{clusters: [{name: c, cluster: {server: 'https://127.0.0.1:1'}}]}",
    )
    .unwrap();
    run(plain(&[
        "--kubeconfig",
        kubeconfig.to_str().unwrap(),
        "--cluster=c",
        "--user=root:topsecret",
    ]))
    .says("--etcd-user=root'")
    .says_nothing_of("topsecret");
}

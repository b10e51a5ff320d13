//! A CSI provisioner runs, but may not patch PersistentVolumes. Only a Deployment with its name stands for it.

use serde_json::json;
use testsupport::{Cluster, DEFAULT_TIMEOUT, wait_for};

use super::{
    alive::{allow, controller},
    listed::{one_screen, with_controllers},
};
use crate::kit::{Ran, finalize, kubectl};

const NAME: &str = "nfs-csi-controller";
const TARGET: &str = "pv/data";

fn look(more: &[&str]) -> Ran {
    finalize(with_controllers(), &[&[TARGET, "--dry-run=client"], more].concat()).expect(0)
}

fn run(line: &str) {
    kubectl(with_controllers(), &Vec::from_iter(line.split(' ')));
}

/// The first step lets the ServiceAccount patch volumes. It is then revoked.
#[track_caller]
fn grant_works(namespace: &str) {
    let lack: String = format!("its ServiceAccount {namespace}/{NAME} cannot patch persistentvolumes");
    let until = |is_lacking: bool| {
        wait_for(&lack, DEFAULT_TIMEOUT, || {
            (look(&[]).text().contains(&lack) == is_lacking).then_some(())
        });
    };
    until(true);
    let revoke: String = look(&["-o", "wide"]).printed("kubectl delete");
    let ran: Ran = look(&[]);
    ran.says_nothing_of("no workload")
        .says_nothing_of("start the")
        .says_nothing_of("*-csi");
    with_controllers().paste(&ran.printed("kubectl ")).expect(0);
    until(false);
    with_controllers().paste(&revoke).expect(0);
    until(true);
}

/// One test, because each workload with that name counts for all volumes.
#[test]
fn the_missing_right_comes_first() {
    let cluster: &Cluster = with_controllers();
    cluster.create(json!({"apiVersion": "v1", "kind": "PersistentVolume",
        "metadata": {"name": "data", "finalizers": ["external-provisioner.volume.kubernetes.io/finalizer"]},
        "spec": {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"],
            "csi": {"driver": "nfs.csi.k8s.io", "volumeHandle": "share-1"}}}));
    run("delete pv data --wait=false");
    wait_for("the other finalizer", DEFAULT_TIMEOUT, || {
        (!look(&[]).text().contains("pv-protection")).then_some(())
    });
    assert!(!one_screen(&[TARGET], 4).contains("*-csi"));
    look(&["-o", "wide"]).says("*-csi-*controller*");

    // Any tenant can choose the name.
    cluster.namespace("csi");
    controller(cluster, "csi", NAME);
    let screen: String = one_screen(&[TARGET], 4);
    assert!(screen.contains("cannot patch persistentvolumes") && !screen.contains("kubectl create"));

    // The role of an older release, without and with update.
    run("create clusterrole csi --verb=get,list,watch,create,delete --resource=persistentvolumes");
    run(&format!(
        "create clusterrolebinding csi --clusterrole=csi --serviceaccount=csi:{NAME}"
    ));
    grant_works("csi");
    assert!(one_screen(&[TARGET], 4).contains("alive, but cannot continue"));
    let update = json!([{"apiGroups": [""], "resources": ["persistentvolumes"], "verbs": ["get", "update"]}]);
    cluster.patch(
        "rbac.authorization.k8s.io/v1/ClusterRole",
        "",
        "csi",
        json!({"rules": update}),
    );
    grant_works("csi");

    // Its binding is lost.
    run(&format!("delete deployment {NAME} -n csi"));
    controller(cluster, "kube-system", NAME);
    grant_works("kube-system");
    one_screen(&[TARGET], 4);

    // A second driver has the right.
    controller(cluster, "csi", "ebs-csi-controller");
    allow(cluster, "csi", "ebs-csi-controller", &[""]);
    look(&[]).says("a second workload may be the controller");
    grant_works("kube-system");
}

//! Nodes that are emptied without SSH.

use testsupport::{Velero, program};

use crate::site::{Site, until};

fn web_on_worker(site: &Site) -> String {
    site.admin("kubectl get pods -l app=web --field-selector=spec.nodeName=w1 -o name")
}

/// An earlier drill can have moved all pods away.
fn fill_worker(site: &Site) {
    if web_on_worker(site).is_empty() {
        site.admin("kubectl delete pods -l app=web");
    }
    site.cluster.wait_web();
    assert_ne!(web_on_worker(site), "");
}

pub fn empty(site: &Site) {
    fill_worker(site);
    let ran = site.incident("evacuate NODE", "w1").expect(0);
    assert_eq!(web_on_worker(site), "");
    site.cluster.wait_web();
    site.admin(&ran.hint("kubectl evacuate"));
}

pub fn dead(site: &Site) {
    fill_worker(site);
    site.cluster.host("w1").power_off();
    site.wait_silent("w1");
    site.broken("nodes");
    let reset = || site.evacuate("w1 --reset --yes");
    site.upkeep_first("node w1: the kubelet has stopped reporting", "evacuate node/w1", reset)
        .expect(1)
        .says("re-run with --powered-off");
    site.incident("evacuate NODE --powered-off --delete", "w1 --yes")
        .expect(0)
        .says("node \"w1\" deleted");
    assert!(site.node("w1").is_null());
    site.cluster.wait_web();
    site.judge("w1");

    // The backup has its address.
    site.evacuate("w1 --rejoin --yes").expect(1).says("10.77.0.21");
    site.power_on("w1");
}

pub fn backup(site: &Site) {
    fill_worker(site);
    for name in ["velero", "gofakes3", "velero-aws"] {
        site.install("cp1", program(name).unwrap(), name);
    }
    site.admin("velero install --crds-only; kubectl create namespace velero; kubectl create configmap prices");
    site.cluster.apply(&Velero::location().to_string());
    site.cluster.user_with_roles("evacuator", &["velero-backup"]);
    site.sh("cp1", "mkdir /root/plugins; mv /usr/local/bin/velero-aws /root/plugins; cp /etc/kubernetes/admin.conf /root/velero.conf");
    site.sh("cp1", &format!("systemd-run --unit=velero sh -c '{}'", Velero::SERVERS));
    until("the bucket", || {
        site.cluster.get("-n velero backupstoragelocation/default")["status"]["phase"] == "Available"
    });

    let ran = site.incident("evacuate NODE --velero", "w1").expect(0);
    site.admin(&format!(
        "kubectl delete configmap prices; {} --wait; kubectl get configmap prices",
        ran.hint("velero restore")
    ));
    site.sh("cp1", "systemctl stop velero");
    site.run("evacuate w1 --uncordon").expect(0);
}

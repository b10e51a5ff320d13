//! The drill of the judge itself: each damage alone fails its check, which holds again after the undo.

use super::budget;
use crate::site::Site;

const OBJECTS: [&str; 4] = [
    "-n records networkpolicy.networking.k8s.io/closed",
    "deployment/web",
    "pdb/web",
    "-n kube-system configmap/kubeadm-config",
];

/// The check, the node, the damage, and its undo.
const ON_HOSTS: [[&str; 4]; 5] = [
    [
        "keys",
        "cp1",
        "mv /etc/kubernetes/pki/ca.key /root",
        "mv /root/ca.key /etc/kubernetes/pki",
    ],
    ["keys", "cp1", "chmod 644 $pki/peer.key", "chmod 600 $pki/peer.key"],
    ["keys", "cp1", "install -m 644 $pki/peer.key /tmp/copy", "rm /tmp/copy"],
    [
        "services",
        "w1",
        "systemctl disable kubelet",
        "systemctl enable kubelet",
    ],
    ["services", "w1", "systemctl stop ssh", "systemctl start ssh"],
];

/// The check, and the packets that w1 drops.
const DROPS: [[&str; 2]; 5] = [
    ["nodeports", "-p tcp --syn --dport 30000:32767"],
    ["outside", "-d 192.0.2.80"],
    ["apiservice", "-d 10.96.0.1 -p tcp --syn"],
    [
        "traffic",
        "-p tcp --syn --dport 80 -m statistic --mode random --probability 0.3",
    ],
    [
        "kubelets",
        "-d 10.77.0.21 -p tcp --syn -m statistic --mode random --probability 0.3",
    ],
];

fn fails_until(site: &Site, check: &str, undo: impl FnOnce() -> String) {
    site.broken(check);
    undo();
    site.ask(60, check, "").expect(0);
}

fn drops(site: &Site, check: &str, packets: &str) {
    let rule = |verb: &str| site.sh("w1", &format!("iptables -w -t raw {verb} PREROUTING {packets} -j DROP"));
    rule("-I");
    fails_until(site, check, || rule("-D"));
}

pub fn each_alone(site: &Site) {
    for object in OBJECTS {
        site.admin(&format!(
            "kubectl get {object} -o yaml >deleted.yaml; kubectl delete {object}"
        ));
        fails_until(site, "objects", || site.admin("kubectl create -f deleted.yaml"));
    }
    site.admin("kubectl scale deployment/web --replicas=5");
    fails_until(site, "objects", || {
        site.admin("kubectl scale deployment/web --replicas=4")
    });

    for [check, node, damage, undo] in ON_HOSTS {
        site.sh(node, damage);
        fails_until(site, check, || site.sh(node, undo));
    }
    for [check, packets] in DROPS {
        drops(site, check, packets);
    }
    let running: String = site.admin("kubectl get pods -l app=web -o jsonpath={.items[0].status.podIP}");
    drops(site, "running", &format!("-d {running}"));

    site.admin("kubectl -n judge patch configmap marker -p 'data: {key: earlier}'");
    site.broken("api");
    site.mark();

    let (_, breach) = budget::watched(site, || site.admin("kubectl delete pods -l app=web"));
    eprintln!("\nbroken: budget: {}", breach.expect("a breach of the budget"));

    site.sh("w1", "echo damaged >/etc/kubernetes/audit.yaml");
    site.cluster.host("w1").power_off();
    site.power_on("w1");
    fails_until(site, "foreign", || {
        site.sh("w1", "echo mine >/etc/kubernetes/audit.yaml")
    });
}

//! The operations on a cluster with the layout of Kubespray.

use testsupport::Ran;

use super::{KUBESPRAY, WORKS};
use crate::{etcd::recover::recover, site::Site};

/// The serial numbers of the certificates in the folder, and of the one that the API server shows.
const SERIALS: &str = "cd /etc/kubernetes/ssl
for file in $(find . -name '*.crt' ! -name '*ca.crt' | sort); do openssl x509 -noout -serial <$file; done
openssl s_client -connect 127.0.0.1:6443 </dev/null 2>/dev/null | openssl x509 -noout -serial";

pub fn operations(site: &Site) {
    site.spend("");
    let (with_static_etcd, unit) = KUBESPRAY.split_at(KUBESPRAY.len() - 1);
    with_static_etcd.iter().for_each(|one| site.differ(&[one.name]));
    site.holds(WORKS);
    site.accept_setup();
    if site.control_plane().len() == 1 {
        renewal(site).says("certificate etcd-peer issued");
    }
    site.differ(&[unit[0].name]);
    site.holds(WORKS);
    site.accept_setup();
    renewal(site).says("the certificates of etcd and its clients stay");
    stopped_etcd(site);
    repairs(site);
    refusals(site);
    site.incident("evacuate NODE --reboot --sudo", "w1 --yes").expect(0);
    site.incident("evacuate NODE --reboot --sudo", "cp1 --yes").expect(0);
}

#[track_caller]
fn renewal(site: &Site) -> Ran {
    let nodes: Vec<&str> = site.control_plane();
    let before: Vec<String> = site.on_each(&nodes, SERIALS);
    let ran: Ran = site.etcd("recover --renew-certs --yes").expect(0);
    site.works_at_once();
    for (old, new) in before.iter().zip(site.on_each(&nodes, SERIALS)) {
        assert!(
            old.lines().zip(new.lines()).all(|(old, new)| old != new),
            "{old}\n{new}"
        );
    }
    ran
}

/// On all nodes, so that the first one starts without a quorum.
fn stopped_etcd(site: &Site) {
    let nodes: Vec<&str> = site.control_plane();
    site.mark();
    site.on_each(&nodes, "systemctl disable --now etcd");
    site.broken("etcd");
    site.evacuate("cp1 --repair --yes --ssh-host=cp1=10.77.0.11")
        .expect(4)
        .says("etcd is stopped")
        .says("etcd-status recover");
    assert_eq!(recover(site).stdout.matches("etcd started").count(), nodes.len());
    site.on_each(&nodes, "systemctl is-enabled etcd");
}

fn repairs(site: &Site) {
    let repair = || site.incident("evacuate NODE --repair --sudo", "w1 --yes");
    site.sh("w1", "systemctl stop kubelet");
    repair().expect(0).says("kubelet started");
    site.sh("w1", "rm /etc/kubernetes/ssl/ca.crt; systemctl restart kubelet");
    repair().expect(0).says("ca.crt restored");
    site.sh(
        "w1",
        "rm /var/lib/kubelet/pki/kubelet-client-current.pem; systemctl restart kubelet",
    );
    repair().expect(0).says("certificate kubelet.conf issued");
    site.sh("w1", "grep -q localhost:6443 /etc/kubernetes/kubelet.conf");
    site.sh(
        "w1",
        "sed -i 's/mode: Webhook/mode: Webhok/' /etc/kubernetes/kubelet-config.yaml; systemctl restart kubelet",
    );
    site.follow_hint("w1", repair().expect(4).says("/etc/kubernetes/kubelet-config.yaml:"));
    repair().expect(0);
}

fn refusals(site: &Site) {
    site.sh("w1", "systemctl stop kubelet");
    let before: Vec<String> = site.state();
    site.evacuate("w1 --rejoin --yes")
        .expect(3)
        .says("scale.yml --limit=w1");
    site.evacuate("cp1 --reset --yes")
        .expect(3)
        .says("remove-node.yml -e node=cp1");
    site.etcd("recover --from=etcd1 --confirm=etcd1")
        .expect(3)
        .says("recover-control-plane.yml");
    assert_eq!(site.state(), before);
    site.evacuate("w1 --repair --yes").expect(0);
}

//! Repairs that lose no data.

use testsupport::Ran;

use super::{MANIFESTS, verdict};
use crate::site::Site;

const EXPIRE: &str = r"sed 's/^clusterName:/certificateValidityPeriod: 1s\n&/' /root/kubeadm.yaml >/root/short.yaml
for name in healthcheck-client server; do kubeadm certs renew etcd-$name --config /root/short.yaml; done";

#[track_caller]
pub fn recover(site: &Site) -> Ran {
    let ran: Ran = site
        .incident("etcd-status recover --sudo", &format!("--yes {}", site.addresses()))
        .expect(0);
    site.works_at_once();
    ran
}

/// The same, after `kubectl upkeep` has named the cause.
#[track_caller]
pub fn recover_from(site: &Site, cause: &str) -> Ran {
    site.upkeep_first(cause, "etcd-status recover", || recover(site))
}

/// On one node, then on two, then on all.
pub fn moved_manifests(site: &Site) {
    let nodes: Vec<&str> = site.control_plane();
    for count in 1..=nodes.len() {
        site.mark();
        site.move_aside(&nodes[..count]);
        site.broken("etcd");
        let ran: Ran = recover_from(site, "manifest");
        assert_eq!(ran.stdout.matches("manifests moved back").count(), count);
        assert_eq!(site.sh(nodes[count - 1], &format!("ls {MANIFESTS}")).lines().count(), 4);
    }
}

pub fn copied_certificates(site: &Site) {
    site.forget_crashes();
    site.copy_certificates("etcd/peer.* etcd/server.*", "etcd");
    site.status_until(verdict("AT RISK"));
    site.broken("etcd");
    recover_from(site, "certificate").says(" issued");
}

pub fn copied_pki(site: &Site) {
    site.copy_certificates(".", "etcd|kube-apiserver");
    site.status_until(verdict("AT RISK"));
    site.broken("api");
    recover_from(site, "certificate");
    site.try_sh(
        "cp3",
        "openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -ext subjectAltName",
    )
    .says("cp3")
    .says_nothing_of("cp1");
}

/// The same while the logins to that node have a tenth of a core, and with the default time limits.
pub fn slow_node(site: &Site) {
    site.forget_crashes();
    site.copy_certificates(".", "etcd|kube-apiserver");
    site.status_until(verdict("AT RISK"));
    site.sh("cp3", "systemctl set-property --runtime ssh CPUQuota=10%");
    recover(site).says_nothing_of("etcd-status remove");
    site.sh("cp3", "systemctl set-property --runtime ssh CPUQuota=");
}

pub fn interrupted(site: &Site) {
    let count = |args: &str, result: &str| {
        let lines: Vec<String> = site.with_kills(&site.etcd_line(args), "etcd: ");
        assert!(lines.last().unwrap().starts_with("etcd: OK 3/3"), "{lines:?}");
        lines.iter().filter(|line| line.ends_with(result)).count()
    };
    site.forget_crashes();
    site.copy_certificates("etcd/peer.* etcd/server.*", "etcd");
    site.sh("cp1", EXPIRE);
    assert_eq!(count("recover --yes", " issued"), 4);

    site.mark();
    site.damage("cp3");
    site.status_until(verdict("AT RISK"));
    assert_eq!(count("replace cp3 cp3 --yes", "member/cp3 removed"), 1);

    site.mark();
    site.move_aside(&site.control_plane());
    site.sh("cp2", "systemctl stop kubelet");
    assert_eq!(count("recover --yes", "manifests moved back"), 3);
}

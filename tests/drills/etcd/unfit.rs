//! Nodes of kubeadm on which a restore or a defragmentation refuses.

use testsupport::Live;

use super::verdict;
use crate::site::Site;

const RESTORE: &str = "recover --from=unfit.db --confirm=unfit.db";

pub fn nothing_is_changed(site: &Site) {
    let before: String = site.sh("cp1", "ls /var/lib/etcd");
    site.etcd("snapshot save unfit.db").expect(0);
    unusual_manifests(site);
    a_full_disk(site);
    a_quorum_that_returns(site);
    assert_eq!(site.sh("cp1", "ls /var/lib/etcd"), before);
}

fn unusual_manifests(site: &Site) {
    site.sh(
        "cp1",
        "systemctl stop kubelet; cp /etc/kubernetes/manifests/etcd.yaml /run/original",
    );
    for (change, refusal) in [
        (
            "sed -i 's|--snapshot-count=.*|--wal-dir=/wal|' etcd.yaml",
            "(--wal-dir)",
        ),
        (
            "sed -i 's| path: /var/lib/etcd| path: /srv|' etcd.yaml",
            "mounts another folder",
        ),
        (
            "sed -i 's|--data-dir=.*|--data-dir=/srv|' etcd.yaml",
            "another --data-dir",
        ),
        ("sed -i 's|image: .*|image: missing|' etcd.yaml", "has no etcdutl"),
        ("cp etcd.yaml etcd.yaml.backup", "a second manifest"),
    ] {
        site.sh("cp1", &format!("cd /etc/kubernetes/manifests && {change}"));
        site.etcd(RESTORE).expect(3).says(refusal);
        site.sh(
            "cp1",
            "cd /etc/kubernetes/manifests && rm etcd.* && cp /run/original etcd.yaml",
        );
    }
}

/// The container keeps its own mount of the real folder.
fn a_full_disk(site: &Site) {
    site.fragment(4);
    site.sh("cp1", "mount -t tmpfs -o size=64k small /var/lib/etcd");
    site.etcd("defrag cp1 --yes")
        .expect(3)
        .says("but a defragmentation writes");
    site.etcd(RESTORE).expect(3).says("/var/lib/etcd is full: 66 kB");
    site.sh("cp1", "mount -o remount,size=32m /var/lib/etcd");
    site.etcd(RESTORE).expect(3).says("of free space in /var/lib/etcd");
    site.sh("cp1", "umount /var/lib/etcd && systemctl start kubelet");
}

fn a_quorum_that_returns(site: &Site) {
    let on_others = |lines: &str| ["cp2", "cp3"].map(|node| site.sh(node, lines));
    let restore: &str = "recover --from=cp1 --confirm=cp1";
    on_others("systemctl stop kubelet; pkill -STOP -x etcd");
    site.status_until(verdict("LOST"));
    Live::start(site.command(&site.etcd_line(restore))).wait_for("restore recorded");
    on_others("pkill -CONT -x etcd; systemctl start kubelet");
    site.status_until(verdict("OK"));
    site.etcd(restore).expect(3).says("has its quorum again");
    site.etcd("recover").expect(3).says("a restore has not finished");
    for node in site.control_plane() {
        site.sh(node, "rm -f /etc/kubernetes/kubectl-upkeep/restore.json");
    }
}

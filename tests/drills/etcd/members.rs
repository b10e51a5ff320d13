//! Changes of members while etcd has a quorum.

use super::removal_by_hand;
use crate::site::Site;

pub fn different_sizes(site: &Site) {
    let size = |node: &str| {
        site.sh(node, "stat -c %s /var/lib/etcd/member/snap/db")
            .trim()
            .parse::<u64>()
            .unwrap()
    };
    site.fragment(10);
    let before: [u64; 2] = ["cp1", "cp2"].map(size);
    site.incident("etcd-status --sudo", "")
        .says("OK 3/3")
        .says_nothing_of("H1");
    site.incident("etcd-status defrag", "--yes")
        .expect(0)
        .says("member/cp1 defragmented")
        .says("member/cp2 defragmented");
    assert!(size("cp1") < before[0] && size("cp2") < before[1]);
}

pub fn moved_removed_and_added(site: &Site) {
    site.incident("etcd-status move-leader MEMBER", "cp2 --yes")
        .expect(0)
        .says("cp2 is the leader");
    site.sh(
        "cp2",
        "curl -s 127.0.0.1:2381/metrics | grep -x 'etcd_server_is_leader 1'",
    );
    site.run("etcd-status add cp4 https://10.77.0.14:2379 --yes").expect(3);
    site.incident("etcd-status remove MEMBER --sudo", "cp2 --confirm=cp2")
        .expect(0)
        .says("etcd: AT RISK 2/2");
    site.judge("cp2");
    site.broken("etcd");
    site.incident("etcd-status add NODE --sudo", "cp2 --yes")
        .expect(0)
        .says("etcd: OK 3/3");
}

pub fn dead(site: &Site) {
    site.damage("cp3");
    site.broken("etcd");
    let ran = site
        .incident("etcd-status replace OLD NEW --sudo", "cp3 cp3 --yes")
        .expect(0);
    assert!(ran.stdout.starts_with("member/cp3 removed"));
    assert_eq!(site.sh("cp3", "cat /var/lib/etcd/member-before-*/snap/db"), "damaged\n");
}

/// It has the client port as its peer URL. Each printed way removes it.
pub fn never_started(site: &Site) {
    let on_node = |tool: &str| {
        site.add_voter(2379);
        let lines: String = removal_by_hand(site.etcd("--server=https://10.77.0.1:1").says(tool));
        assert!(site.cluster.host("cp1").read(&["sh", "-c", &lines]).contains("removed"));
    };
    let on_all = |lines: &str| ["cp1", "cp2", "cp3"].map(|node| site.sh(node, lines));
    site.add_voter(2379);
    site.broken("etcd");
    site.admin(&removal_by_hand(&site.run("etcd-status --timeout=10s")));
    on_node("etcdctl");
    on_all("mv /usr/bin/etcdctl /root; ln -s /opt/drill/crictl /usr/bin");
    on_node("crictl exec");
    on_all("mv /root/etcdctl /usr/bin; rm /usr/bin/crictl");
    site.add_voter(2379);
    site.run("etcd-status recover --yes --timeout=10s")
        .expect(0)
        .says("removed")
        .says("etcd: OK 3/3");
}

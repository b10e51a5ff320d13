//! Changes of members while etcd has a quorum.

use testsupport::Live;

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
        .says("The hashes agree: 3 of 3");
    site.incident("etcd-status defrag --sudo", "--yes")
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
    site.mark();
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
    assert_eq!(
        ran.stdout.lines().find(|line| line.starts_with("member/")),
        Some("member/cp3 removed")
    );
    assert_eq!(site.sh("cp3", "cat /var/lib/etcd/member-before-*/snap/db"), "damaged\n");
}

/// It has the client port as its peer URL. Each printed way removes it.
pub fn never_started(site: &Site) {
    for access in ["", &format!("--sudo {} --server=https://10.77.0.1:1", site.addresses())] {
        site.add_voter(2379);
        site.broken("etcd");
        let hint: String = site
            .run(&format!("etcd-status --timeout=10s {access}"))
            .hint("kubectl etcd-status remove");
        site.paste(&format!("{hint} --yes")).expect(0);
    }
    site.add_voter(2379);
    site.run("etcd-status recover --yes --timeout=10s")
        .expect(0)
        .says("its node may be joining")
        .says("removed")
        .says("etcd: OK 3/3");
}

/// kubeadm adds the member itself.
pub fn new_node(site: &Site) {
    // What a repair leaves, and a copy by hand.
    site.sh("cp3", "cd /var/lib/etcd; rm -rf member-* /etc/kubernetes/kubectl-upkeep; mkdir -p member-before-1 /etc/kubernetes/kubectl-upkeep/1; cp member/snap/db .db");
    site.evacuate("cp3 --reset --yes")
        .expect(0)
        .says("the reset keeps /var/lib/etcd/.db,")
        .says("empty /var/lib/etcd");
    site.sh(
        "cp3",
        "cd /var/lib/etcd; mv .db /root; test -z \"$(ls -A)\"; test ! -e /etc/kubernetes/kubectl-upkeep/1",
    );
    site.admin("tar -tzf $XDG_STATE_HOME/*/evacuate/*/*/machines/cp3.copies.tar.gz | grep member-before-1");
    let mut live = Live::start(site.command("etcd-status add cp3 10.77.0.13 --yes --timeout=10s"));
    live.wait_for("waiting until cp3 has joined");
    let join: String = site.sh(
        "cp1",
        testsupport::folding::folded(&live.said()).split('\'').nth(1).unwrap(),
    );
    // The hosts have no registry, and lack the image of CoreDNS.
    site.sh(
        "cp3",
        &format!("{} --ignore-preflight-errors=SystemVerification,ImagePull", join.trim()),
    );
    live.finish().expect(0).says("etcd: OK 3/3").says_nothing_of("member/");
}

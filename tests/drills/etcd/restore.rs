//! `recover --from`.

use super::{row, verdict};
use crate::site::Site;

/// A voter that was added beside a dead one raises the quorum to three of four.
fn lose_quorum(site: &Site) {
    site.forget_crashes();
    site.add_voter(2380);
    site.damage("cp3");
    site.status_until(verdict("LOST"));
    site.broken("etcd");
}

/// Runs the restore that the documented command prints.
#[track_caller]
fn follow_ranking(site: &Site, wanted: &str) {
    let ranked = site.incident("etcd-status recover --sudo", &site.addresses()).expect(3);
    let line: String = ranked
        .says("survivor 1: cp")
        .hint("kubectl etcd-status recover --from=");
    let survivor: &str = &line.split_once("--from=").unwrap().1[..3];
    site.run(&format!("{} --confirm={survivor}", line.trim_start_matches("kubectl ")))
        .expect(0)
        .says(wanted);
}

pub fn lost_quorum(site: &Site) {
    lose_quorum(site);
    follow_ranking(site, "etcd: OK 3/3");
}

pub fn interrupted(site: &Site) {
    let revision = || {
        row(&site.status_until(verdict("OK")), "cp3")["revision"]
            .as_u64()
            .unwrap()
    };
    let before: u64 = revision();
    lose_quorum(site);
    site.with_kills(
        &site.etcd_line("recover --from=cp2 --confirm=cp2"),
        "node/cp2 restore finished",
    );
    assert!(revision() > before + 1_000_000_000);
}

/// All members lose their data.
pub fn snapshot(site: &Site) {
    site.forget_crashes();
    site.etcd("snapshot save etcd.db").expect(0);
    site.etcd("recover --from=cp1 --confirm=cp1")
        .expect(3)
        .says("has not lost its quorum");
    site.control_plane().iter().for_each(|node| site.damage(node));
    site.broken("etcd");
    if site.is_old {
        site.etcd("recover --from=etcd.db").expect(3).says("copy etcdutl");
        site.install("cp1", testsupport::program("etcdutl-3.5").unwrap(), "etcdutl");
    }
    site.etcd("recover --from=etcd.db --yes").expect(3).says("--confirm=");
    site.etcd("recover --from=etcd.db --confirm=etcd.db")
        .expect(0)
        .says("etcd: OK 3/3");
    assert_eq!(
        site.sh(
            "cp1",
            "rm -f /usr/local/bin/etcdutl; cat /var/lib/etcd/member-before-*/snap/db"
        ),
        "damaged\n"
    );
}

/// The survivor restarts, so it serves no clients.
pub fn lost_machines(site: &Site) {
    site.spend("cp2 cp3");
    site.cluster.host("cp2").power_off();
    site.cluster.host("cp3").power_off();
    site.sh("cp1", "pkill -KILL -x etcd");
    site.broken("etcd");
    site.etcd("recover")
        .expect(3)
        .says("survivor 1: cp1")
        .says("--powered-off=cp2 --powered-off=cp3");
    site.etcd("recover --from=cp1 --confirm=cp1")
        .expect(3)
        .says("cannot prove that cp2 is stopped");
    site.etcd("recover --from=cp1 --powered-off=cp1,cp2,cp3")
        .expect(3)
        .says("cp1 is not powered off");
    follow_ranking(site, "etcd: OK 1/1");
    // DNS can have run there.
    site.admin("until kubectl -n kube-system delete pod -l k8s-app=kube-dns --field-selector=spec.nodeName!=cp1 --wait=false; do sleep 1; done");
}

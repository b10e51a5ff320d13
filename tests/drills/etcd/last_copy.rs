//! The only member does not start with its database, and the user has no backup at hand.

use testsupport::Ran;

use super::{MANIFESTS, recover::recover};
use crate::site::Site;

const STOP: &str =
    "systemctl stop kubelet; pkill -KILL -x 'etcd|kube-apiserver' || :; sleep 1; cd /var/lib/etcd/member/snap";

fn refusal(site: &Site) -> Ran {
    site.sh("cp1", "systemctl start kubelet");
    site.broken("etcd");
    let ran: Ran = site.etcd("recover --yes");
    assert!(matches!(ran.code, Some(3 | 4)));
    ran
}

fn last_hint(ran: &Ran) -> &str {
    let line: &str = ran.stderr.lines().rfind(|line| line.contains("hint: ")).unwrap();
    line.split_once("hint: ").unwrap().1
}

pub fn old_or_damaged(site: &Site) {
    site.spend("");
    // A raft snapshot follows after so many writes.
    site.sh(
        "cp1",
        &format!("{STOP}; cp db /opt/drill/db; sed -i 's/--snapshot-count=.*/--snapshot-count=20/' {MANIFESTS}/etcd.yaml; systemctl start kubelet"),
    );
    site.sh(
        "cp1",
        &format!("for n in $(seq 50); do etcdctl put later $n; done; {STOP}; cp /opt/drill/db db"),
    );
    let line: String = refusal(site)
        .says("is older than its log: it has data from ")
        .hint("kubectl etcd-status recover --from=cp1");
    site.paste(&format!("{line} --confirm=cp1"))
        .expect(0)
        .says("a restore loses all later writes")
        .says_nothing_of("100 ms");
    site.works_at_once();

    // The last pages of its keys stay sound.
    let damage: String = format!(
        "{STOP}; rm -rf ../../member-before-* /opt/drill/db
        for page in $(grep -abo /registry/clusterroles/ db | cut -d : -f 1 | awk '{{ print int($1 / 4096) }}' | uniq); do
            dd if=/dev/zero of=db bs=4096 seek=$page count=1 conv=notrunc 2>/dev/null
        done"
    );
    site.sh(
        "cp1",
        &format!("mkdir -p /var/backups; etcdctl snapshot save /var/backups/nightly.db; {damage}"),
    );
    let ran: Ran = refusal(site);
    ran.says("database is damaged").says("/var/backups/nightly.db");
    site.admin(&format!(
        "{} --confirm=etcd-copy.db",
        last_hint(&ran).split('\'').nth(1).unwrap()
    ));
    site.works_at_once();

    // A copy of the file itself, which is not older than the last raft snapshot.
    site.sh("cp1", &format!("{STOP}; rm /var/backups/nightly.db; rm -rf ../../member-before-*; cp db /root/db.saved; truncate -s 20000 db"));
    let ran: Ran = refusal(site);
    ran.says("/root/db.saved");
    site.sh("cp1", last_hint(&ran).split('\'').nth(1).unwrap());
    recover(site);
}

//! Two faults on random control plane nodes, and an operator who only follows the printed commands.

use testsupport::Ran;

use super::{
    MANIFESTS,
    faults::{LOG, RESTART, RUNTIME, SIGN, SWAP},
};
use crate::site::Site;

type Fault = (&'static str, fn(&Site, &str));

const FAULTS: [Fault; 9] = [
    ("moved manifests", |site, node| {
        drop(site.sh(node, &format!("mv -T {MANIFESTS} $(mktemp -d {MANIFESTS}-XXX)")))
    }),
    ("one moved manifest", |site, node| {
        drop(site.try_sh(node, &format!("mv {MANIFESTS}/kube-apiserver.yaml /root")))
    }),
    ("expired certificates", |site, node| {
        restarted(site, node, &format!("days=-1; {SIGN}"))
    }),
    ("copied pki", |site, node| {
        let archive: String = site.sh(
            if node == "cp1" { "cp2" } else { "cp1" },
            "tar -czC /etc/kubernetes pki | base64",
        );
        restarted(
            site,
            node,
            &format!("echo '{archive}' | base64 -d | tar -xzC /etc/kubernetes"),
        );
    }),
    ("swap", |site, node| restarted(site, node, SWAP)),
    ("stopped runtime", |site, node| restarted(site, node, RUNTIME)),
    ("stopped kubelet", |site, node| {
        drop(site.sh(node, "systemctl stop kubelet; pkill -KILL -x etcd || :"))
    }),
    ("damaged log", |site, node| restarted(site, node, LOG)),
    ("damaged database", |site, node| {
        restarted(site, node, "cd /var/lib/etcd/member/snap; rm db; echo damaged >db")
    }),
];

fn restarted(site: &Site, node: &str, lines: &str) {
    site.sh(node, &format!("{lines}; {RESTART}"));
}

/// `SEED` has one or more numbers.
pub fn two_faults(site: &Site) {
    for seed in std::env::var("SEED").unwrap_or("1".to_owned()).split_whitespace() {
        let mut state: u64 = seed.parse().expect("SEED has numbers");
        let mut below = |limit: usize| {
            state = (state ^ (state >> 31))
                .wrapping_add(1)
                .wrapping_mul(0x9e37_79b9_7f4a_7c15);
            (state >> 33) as usize % limit
        };
        let mut faults: Vec<Fault> = FAULTS.into();
        site.mark();
        for _ in 0..2 {
            let ((name, cause), node) = (faults.remove(below(faults.len())), site.control_plane()[below(3)]);
            eprintln!("seed {seed}: {name} on {node}");
            cause(site, node);
        }
        site.broken("api");
        follow(site);
        site.judge("");
    }
}

fn follow(site: &Site) {
    for _ in 0..3 {
        let ran: Ran = site.etcd("recover --yes");
        if ran.code == Some(0) {
            return site.works_at_once();
        }
        let next: &str = if ran.text().contains("recover --from") {
            "recover --from"
        } else {
            "replace"
        };
        let asked: Ran = site.paste(&ran.hint(&format!("kubectl etcd-status {next}"))).expect(3);
        site.paste(asked.says("needs a confirmation").stderr.rsplit('\'').nth(1).unwrap());
    }
    panic!("the printed commands lead in a circle");
}

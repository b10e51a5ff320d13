//! C1, C3, C4 and C5 by SSH: certificates of nodes that no client sees, such as those for the other members.

use std::collections::{BTreeMap, BTreeSet};

use upkeep::{hint::Hints, tls::Shown, ui::list};

use super::{
    super::{advice, finding::Finding, rows::host},
    Context,
    certificates::date,
    hints::by_recover,
};
use crate::facts::{
    Local,
    control_plane::{KUBELET, LEAVES, SOON},
};

const FOLDER: &str = "/etc/kubernetes/pki/etcd";

/// The certificates in a file that a flag names.
fn file<'a>(local: &'a Local, flag: &str, usual: &str) -> &'a [Shown] {
    let usual = format!("{FOLDER}/{usual}");
    let found = local.certificates.get(local.flag(flag).unwrap_or(&usual));
    found.map_or(&[], Vec::as_slice)
}

/// The certificate that a member shows to the others.
fn peer(local: &Local) -> Option<&Shown> {
    file(local, "peer-cert-file", "peer.crt").first()
}

/// Who can issue a certificate again.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Issuer {
    Kubeadm,
    /// The tool that has installed etcd.
    OfEtcd,
    /// The site has put its own file in place of that of kubeadm.
    Site,
    /// It is a CA.
    Nobody,
}

/// The certificates of a control plane node, with their names.
fn in_use(local: &Local) -> impl Iterator<Item = (Issuer, &'static str, &Shown)> {
    let leaves = LEAVES.iter().filter_map(|leaf| {
        let issuer: Issuer = match local.foreign_file(leaf) {
            None => Issuer::Kubeadm,
            Some(_) if leaf.is_of_etcd() => Issuer::OfEtcd,
            Some(_) => Issuer::Site,
        };
        Some((issuer, leaf.name, local.certificate_in_use(leaf)?))
    });
    let authorities = LEAVES
        .iter()
        .filter_map(|leaf| Some((Issuer::Nobody, leaf.ca, local.certificate(leaf.ca)?)));
    leaves.chain(authorities)
}

/// C1 and C2: certificates of kubeadm that have expired, or soon will. Open connections continue until a restart.
pub fn expired(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let now = context.facts.began.as_second();
    type Due<'a> = (i64, &'a str, &'a str);
    let mut of: BTreeMap<(Issuer, bool), Vec<Due<'_>>> = BTreeMap::new();
    for (machine, local) in context.read() {
        for (issuer, name, own) in in_use(local) {
            // A kubelet renews its own before the last tenth of its life.
            let margin: i64 = match name {
                KUBELET => SOON.min((own.not_after - own.not_before).max(0) / 10),
                _ => SOON,
            };
            if own.not_after < now + margin {
                of.entry((issuer, own.not_after < now))
                    .or_default()
                    .push((own.not_after, name, &machine.node));
            }
        }
    }
    for ((issuer, has_expired), all) in of {
        let (names, nodes): (BTreeSet<&str>, BTreeSet<&str>) = all.iter().map(|(_, name, node)| (*name, *node)).unzip();
        let verb: &str = if has_expired { "have expired" } else { "expire" };
        let first: String = date(all.iter().map(|(end, ..)| *end).min().unwrap_or_default());
        let evidence = format!(
            "certificates {verb} on {}, the first on {first}: {}",
            list(&nodes, 7),
            list(names, LEAVES.len())
        );
        let hint: Hints = match issuer {
            Issuer::Kubeadm => by_recover(has_expired),
            Issuer::OfEtcd => advice::certificates_on(context.facts.layout(), &nodes),
            Issuer::Site => "renew the files in the flags of the API server with the tool that has issued them".into(),
            Issuer::Nobody => {
                "no command replaces a CA: follow https://kubernetes.io/docs/tasks/tls/manual-rotation-of-ca-certificates/".into()
            }
        };
        let finding: Finding = match has_expired {
            true => Finding::warning("C1", evidence),
            false => Finding::warning("C2", evidence),
        };
        findings.push(finding.hint(hint));
    }
}

/// C3 and C4: a certificate that other members reject, because it was copied, or is not valid for the address.
pub fn copied(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let nodes = context.read();
    let nodes: Vec<_> = nodes
        .filter_map(|(machine, local)| Some((machine, local, peer(local)?)))
        .collect();
    for (machine, local, certificate) in &nodes {
        let urls = local.flag("initial-advertise-peer-urls").unwrap_or_default().split(',');
        let wrong: Vec<String> = urls.filter_map(host).filter(|host| !certificate.is_for(host)).collect();
        if wrong.is_empty() {
            continue;
        }
        let node = &machine.node;
        let same = nodes
            .iter()
            .find(|(other, _, theirs)| other.node != *node && theirs.key == certificate.key);
        findings.push(match same {
            Some((other, ..)) => {
                let evidence = format!(
                    "the peer certificate of node {node} was copied from node {}: other members reject it",
                    other.node
                );
                Finding::warning("C4", evidence).hint(context.issue(true))
            }
            None => {
                let evidence = format!(
                    "the peer certificate of node {node} is not valid for {}: other members reject it",
                    wrong.join(", ")
                );
                Finding::warning("C3", evidence).hint(context.issue(true))
            }
        });
    }
}

/// C5: nodes trust different CAs.
pub fn authorities(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let mut groups: Vec<(BTreeSet<&[u8]>, Vec<&str>)> = Vec::new();
    for (machine, local) in context.read() {
        let own = file(local, "trusted-ca-file", "ca.crt").iter();
        let own: BTreeSet<&[u8]> = own.map(|authority| authority.der.as_slice()).collect();
        if own.is_empty() {
            continue;
        }
        // During a rotation, files contain the old CA and the new one.
        match groups.iter_mut().find(|(known, _)| !known.is_disjoint(&own)) {
            Some((known, nodes)) => {
                known.extend(own);
                nodes.push(&machine.node);
            }
            None => groups.push((own, vec![machine.node.as_str()])),
        }
    }
    groups.sort_by_key(|(_, nodes)| std::cmp::Reverse(nodes.len()));
    let names: Vec<String> = groups.iter().map(|(_, nodes)| nodes.join(", ")).collect();
    let [(_, most), (_, second), ..] = groups.as_slice() else {
        return;
    };
    let evidence = format!(
        "nodes have different CAs of etcd ({FOLDER}/ca.crt), so their members reject each other: {}",
        names.join(" / ")
    );
    let hint = match most.len() > second.len() {
        true => context.for_certificates(context.issue(false).prefixed(format!(
            "on {}, replace ca.crt and ca.key in {FOLDER} by those of {}, then",
            names[1..].join(", "),
            names[0]
        ))),
        false => "find the CA that signed the certificates of the members with the current data".into(),
    };
    findings.push(Finding::warning("C5", evidence).hint(hint));
}

#[cfg(all(test, unix))]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::net::IpAddr;

    use testsupport::x509::{Key, Spec};

    use super::*;
    use crate::decide::checks::tests::{
        nodes::{local, machine},
        three::Three,
    };

    /// A certificate for `10.0.0.N`.
    fn certificate(n: u8) -> Shown {
        let (key, authority) = (Key::p256(), Key::p256());
        let mut spec = Spec::server("etcd-ca");
        spec.addresses = vec![IpAddr::from([10, 0, 0, n])];
        Shown::read(&spec.sign(&key, &authority)).unwrap()
    }

    /// Nodes with this file, and what a check finds.
    fn found(id: &str, name: &str, files: &[&[Shown]]) -> Vec<Finding> {
        let mut three = Three::default();
        three.facts.machines = { (1..).zip(files) }
            .map(|(n, file)| {
                let mut local = local(n);
                local.certificates.insert(format!("{FOLDER}/{name}"), file.to_vec());
                let flag = format!("--initial-advertise-peer-urls=https://10.0.0.{n}:2380");
                local.pod.as_mut().unwrap().command.push(flag);
                machine(n, Ok(local))
            })
            .collect();
        three.findings(id)
    }

    #[test]
    fn c4_a_copied_peer_certificate() {
        let (first, second) = ([certificate(1)], [certificate(2)]);
        assert_eq!(found("C4", "peer.crt", &[&first, &second]), []);
        let copied = found("C4", "peer.crt", &[&first, &second, &first]);
        assert_eq!(copied.len(), 1, "{copied:?}");
        assert_eq!(
            copied[0].evidence,
            "the peer certificate of node cp3 was copied from node cp1: other members reject it"
        );
        assert!(copied[0].hints.to_string().contains("etcd-status recover --sudo"));
        // Its origin is unknown.
        let wrong = found("C3", "peer.crt", &[&second]);
        assert_eq!(
            wrong[0].evidence,
            "the peer certificate of node cp1 is not valid for 10.0.0.1: other members reject it"
        );
        assert_eq!(found("C3", "peer.crt", &[&[]]), []);
    }

    #[test]
    fn c5_different_authorities() {
        let (old, new, other) = (certificate(1), certificate(1), certificate(1));
        let both = [old.clone(), new.clone()];
        let (old, new, other) = ([old], [new], [other]);
        // A rotation.
        assert_eq!(found("C5", "ca.crt", &[&old, &both, &new]), []);
        let three = found("C5", "ca.crt", &[&old, &other, &old]);
        assert!(three[0].evidence.ends_with(": cp1, cp3 / cp2"), "{three:?}");
        assert!(
            three[0].hints.to_string().starts_with("on cp2, replace ca.crt"),
            "{three:?}"
        );
        let two = found("C5", "ca.crt", &[&old, &other]);
        assert!(two[0].hints.to_string().starts_with("find the CA"), "{two:?}");
        assert_eq!(found("C5", "ca.crt", &[&old, &[]]), []);
    }

    #[test]
    fn c1_an_expired_peer_certificate() {
        let valid = certificate(1);
        // The cluster is read in 2027.
        let (old, valid) = (
            [Shown {
                not_after: 1_700_000_000,
                ..valid.clone()
            }],
            [Shown {
                not_after: 1_900_000_000,
                ..valid
            }],
        );
        let expired = found("C1", "peer.crt", &[&old, &valid]);
        assert_eq!(
            expired[0].evidence,
            "certificates have expired on cp1, the first on 2023-11-14 22:13 UTC: etcd-peer"
        );
        assert_eq!(found("C1", "peer.crt", &[&valid]), []);
    }
}

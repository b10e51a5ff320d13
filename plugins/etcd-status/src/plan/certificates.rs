//! Certificates of kubeadm that have expired, or belong to another node.

use std::collections::BTreeSet;

use super::{Node, Planner, Task};
use crate::decide::{host, is_plain};

const PKI: &str = "/etc/kubernetes/pki";

/// The name in kubeadm, the path, and the flags of etcd with its file and its URLs.
type Kind = (&'static str, &'static str, Option<(&'static str, &'static str)>);

const KINDS: [Kind; 4] = [
    (
        "etcd-peer",
        "etcd/peer",
        Some(("peer-cert-file", "initial-advertise-peer-urls")),
    ),
    (
        "etcd-server",
        "etcd/server",
        Some(("cert-file", "advertise-client-urls")),
    ),
    ("etcd-healthcheck-client", "etcd/healthcheck-client", None),
    ("apiserver-etcd-client", "apiserver-etcd-client", None),
];

impl Planner<'_> {
    pub fn issue_certificates(&mut self, node: &Node) {
        let now = self.cluster.now.as_second();
        let tasks: Vec<Task> = KINDS.iter().filter_map(|kind| task(node, kind, now)).collect();
        if tasks.is_empty() {
            return;
        }
        let ca = node
            .local
            .certificates
            .get(&format!("{PKI}/etcd/ca.crt"))
            .and_then(|all| all.first());
        if !node.has_file(&format!("{PKI}/etcd"), "ca.key") || ca.is_none_or(|ca| ca.not_after < now) {
            self.plan.notes.push(format!(
                "cannot issue certificates on node {}: it needs a valid ca.crt and ca.key in {PKI}/etcd",
                node.name
            ));
            return;
        }
        if tasks
            .iter()
            .any(|task| matches!(task, Task::Issue { why, .. } if why == EXPIRED))
        {
            self.plan.warnings.push(format!(
                "other certificates on node {} may have expired too: 'kubeadm certs check-expiration' shows them",
                node.name
            ));
        }
        for task in tasks {
            self.on(node, task);
        }
    }
}

const EXPIRED: &str = "it has expired";

fn task(node: &Node, (name, stem, flags): &Kind, now: i64) -> Option<Task> {
    let path = format!("{PKI}/{stem}.crt");
    let certificate = node.local.certificates.get(&path)?.first()?;
    let mut hosts: BTreeSet<String> = BTreeSet::new();
    if let Some((file, urls)) = flags {
        node.flag(file).filter(|file| *file == path)?;
        hosts.extend(node.flag(urls)?.split(',').filter_map(host));
    }
    let why = match hosts.iter().find(|host| !certificate.is_for(host)) {
        Some(host) => format!("it is not valid for {host}"),
        None if certificate.not_after < now => {
            hosts.extend(certificate.names.iter().cloned());
            EXPIRED.to_owned()
        }
        None => return None,
    };
    hosts.retain(|host| is_plain(host.trim_start_matches("*.")));
    Some(Task::Issue {
        name,
        stem,
        why,
        hosts: hosts.into_iter().collect(),
    })
}

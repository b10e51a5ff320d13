//! Certificates of kubeadm that have expired, are missing, or belong to another node. No CA is ever replaced.

use std::collections::BTreeSet;

use upkeep_node::health::{Link, Swap};

use super::{Issued, Node, Planner, Task};
use crate::{
    decide::{host, is_plain},
    facts::control_plane::{API_SERVER, KUBELET, LEAVES, Leaf},
};

impl Planner<'_> {
    /// With `renews`, also those that are still valid.
    pub fn issue_certificates(&mut self, node: &Node, renews: bool) {
        let mut due: Vec<Issued> = LEAVES
            .iter()
            .filter(|leaf| !self.has_issued(node, leaf.name))
            .filter_map(|leaf| self.due(node, leaf, renews))
            .collect();
        for ca in BTreeSet::from_iter(due.iter().map(|one| one.leaf.ca)) {
            let Some(why) = self.defect_of_ca(node, ca) else {
                continue;
            };
            let names: Vec<&str> = due
                .extract_if(.., |one| one.leaf.ca == ca)
                .map(|one| one.leaf.name)
                .collect();
            self.plan.left.push(format!(
                "cannot issue {} on node {}: the CA {} {why}",
                names.join(", "),
                node.name,
                node.local.control_plane.path(ca)
            ));
        }
        if !due.is_empty() {
            self.on(node, Task::Issue(due));
        }
    }

    /// Why the CA in this file cannot sign.
    pub fn defect_of_ca(&self, node: &Node, ca: &str) -> Option<&'static str> {
        let key: String = node.local.control_plane.path(&ca.replace(".crt", ".key"));
        match (node.local.certificate(ca), key.rsplit_once('/')) {
            (None, _) => Some("is missing"),
            (Some(ca), _) if ca.not_after < self.cluster.now.as_second() => Some("has expired"),
            (_, Some((folder, name))) if node.has_file(folder, name) => None,
            _ => Some("is external: the node lacks its key"),
        }
    }

    pub fn has_issued(&self, node: &Node, name: &str) -> bool {
        self.tasks(node)
            .iter()
            .any(|task| matches!(task, Task::Issue(all) if all.iter().any(|one| one.leaf.name == name)))
    }

    /// Why its kubelet would not return from a restart.
    pub fn kubelet_obstacle<'n>(&self, node: &'n Node) -> Option<&'n str> {
        let plane = &node.local.control_plane;
        let is_renewed: bool = self.has_issued(node, KUBELET);
        let has_expired: bool = node.local.has_expired_kubelet() && !is_renewed;
        let has_swap: bool = plane.health.swap == Swap::TooLarge;
        // Disk pressure or a closed port does not keep a kubelet that works from a restart.
        let is_down: bool = !plane.health.stopped.is_empty() || !node.local.is_running;
        let fault = plane
            .lasting_fault(Link::Kubelet)
            .filter(|fault| is_down && !(is_renewed && fault.ends_with_join));
        has_expired
            .then_some("its client certificate has expired")
            .or(has_swap.then_some("swap is on, and its content does not fit into memory"))
            .or(fault.map(|fault| fault.summary.as_str()))
            .or(plane.unexamined.as_deref())
    }

    fn due(&self, node: &Node, leaf: &'static Leaf, renews: bool) -> Option<Issued> {
        let plane = &node.local.control_plane;
        let hosts_of = |flag: &str| {
            node.flag(flag)
                .unwrap_or_default()
                .split(',')
                .filter_map(host)
                .collect()
        };
        if node.local.foreign_file(leaf).is_some() {
            return None;
        }
        let mut hosts: BTreeSet<String> = match leaf.name {
            "etcd-peer" => node
                .flag("peer-cert-file")
                .map(|_| hosts_of("initial-advertise-peer-urls"))?,
            "etcd-server" => node.flag("cert-file").map(|_| hosts_of("advertise-client-urls"))?,
            "apiserver" => plane
                .flag(API_SERVER, "advertise-address")
                .map(str::to_owned)
                .into_iter()
                .collect(),
            _ => BTreeSet::new(),
        };
        let Some(certificate) = node.local.certificate(leaf.file) else {
            hosts.extend(host(&plane.endpoint).filter(|_| leaf.name == "apiserver"));
            return plane.lacks(leaf).then(|| Issued {
                leaf,
                why: if hosts.is_empty() {
                    "missing"
                } else {
                    "missing; names that were added by hand are lost"
                }
                .to_owned(),
                hosts: hosts.into_iter().filter(|host| is_plain(host)).collect(),
            });
        };
        let missing: Option<String> = hosts.iter().find(|host| !certificate.is_for(host)).cloned();
        let why: String = match &missing {
            Some(host) => format!("not valid for {host}"),
            None if certificate.not_after < self.cluster.now.as_second() => "expired".to_owned(),
            None if plane.lacks(leaf) => "its key is missing".to_owned(),
            None if renews && (leaf.name != KUBELET || self.kubelet_obstacle(node).is_none()) => {
                "--renew-certs".to_owned()
            }
            None => return None,
        };
        // A copy loses the names of its origin, unless that is the endpoint of the cluster.
        let is_foreign = |name: &String| {
            missing.is_some()
                && host(&plane.endpoint).as_ref() != Some(name)
                && self
                    .cluster
                    .addresses
                    .iter()
                    .any(|(other, address)| *other != node.name && (other == name || address == name))
        };
        hosts.extend(certificate.names.iter().filter(|name| !is_foreign(name)).cloned());
        hosts.retain(|host| is_plain(host.trim_start_matches("*.")));
        Some(Issued {
            leaf,
            why,
            hosts: hosts.into_iter().collect(),
        })
    }
}

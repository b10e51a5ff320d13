//! What `--renew-certs` leaves out. It names each certificate that is in use and gets no step.

use super::{Node, Planner};
use crate::{
    decide::advice,
    facts::control_plane::{KUBELET, LEAVES, Leaf, SOON},
};

impl Planner<'_> {
    /// After all steps are planned.
    pub fn name_unrenewed(&mut self) {
        let mut has_other_etcd: bool = false;
        for node in Vec::from_iter(self.cluster.control_plane().cloned()) {
            for leaf in LEAVES.iter().filter(|leaf| is_in_use(&node, leaf)) {
                if self.is_left_to_its_installer(&node, leaf) {
                    has_other_etcd = true;
                } else if let Some(why) = self.why_unrenewed(&node, leaf) {
                    let text: String = format!("cannot issue {} on node {}: {why}", leaf.name, node.name);
                    self.plan.left.push(text);
                }
            }
        }
        if has_other_etcd {
            self.plan.notes.push(upkeep::hint::remark(
                "the certificates of etcd and its clients stay, because kubeadm has not issued them; none expires within 30 days",
                advice::certificates(self.cluster.layout).prefixed("to renew them")
            ));
        }
    }

    /// An etcd that kubeadm does not manage has its own certificates. They are no part of a renewal, unless they need one.
    fn is_left_to_its_installer(&self, node: &Node, leaf: &Leaf) -> bool {
        let lasts: bool = node
            .local
            .certificate_in_use(leaf)
            .is_some_and(|own| own.not_after > self.cluster.now.as_second() + SOON);
        leaf.is_of_etcd() && node.manifest().is_none() && node.local.foreign_file(leaf).is_some() && lasts
    }

    /// Nothing if it has a step, or if its CA is already named.
    fn why_unrenewed(&self, node: &Node, leaf: &Leaf) -> Option<String> {
        if let Some(file) = node.local.foreign_file(leaf) {
            let next: String = match leaf.is_of_etcd() {
                true => advice::certificates(self.cluster.layout).to_string(),
                false => "renew that file with the tool that has issued it".to_owned(),
            };
            return Some(format!("the node uses {file}, not the file of kubeadm; {next}"));
        }
        if self.has_issued(node, leaf.name) {
            return None;
        }
        if node.local.certificate(leaf.file).is_none() {
            return Some(format!(
                "{} has no certificate",
                node.local.control_plane.path(leaf.file)
            ));
        }
        if self.defect_of_ca(node, leaf.ca).is_some() {
            return None;
        }
        if let Some(why) = self.kubelet_obstacle(node).filter(|_| leaf.name == KUBELET) {
            return Some(format!("the kubelet would not start again: {why}"));
        }
        Some(match node.manifest().and(node.why_not_start()) {
            Some(why) => format!("its etcd member must not start: {why}"),
            None => "recover leaves this node out, probably because it has no started etcd member".to_owned(),
        })
    }
}

/// No flag names a kubeconfig or the client of the health check, so their files count.
fn is_in_use(node: &Node, leaf: &Leaf) -> bool {
    let needs_flag: bool = matches!(leaf.name, "etcd-peer" | "etcd-server");
    node.local.file_in_use(leaf).is_some() || (!needs_flag && node.local.certificate(leaf.file).is_some())
}

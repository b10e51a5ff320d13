//! What remains of a deleted node: objects that nothing else deletes, and signs that its kubelet still runs.

use std::time::{Duration, Instant};

use futures::future::join_all;
use k8s_openapi::api::{
    coordination::v1::Lease,
    core::v1 as core,
    storage::v1::{CSINode, VolumeAttachment},
};
use kube::{
    Api, ResourceExt as _,
    api::{GroupVersionKind, ListParams},
};
use upkeep::{
    finding::Finding,
    hint::run,
    node::LEASE_NAMESPACE,
    report::ObjRef,
    ui::{command, plural},
};

use crate::{
    facts::{Attachment, Meta},
    gather::{Lists, on_node},
};

/// How long to wait for the garbage collector to delete what the Node owns.
const COLLECTED: Duration = Duration::from_secs(5);
/// Time between two checks.
const LOOKS: Duration = Duration::from_millis(250);

/// What remains of one node.
#[derive(Debug, Default)]
struct Left {
    /// Whether a Node object of this name exists again.
    back: bool,
    /// Its Lease, if it exists: whether a Node owns it, so that the garbage collector deletes it.
    lease: Option<bool>,
    csi_node: bool,
    /// Names of VolumeAttachments.
    attachments: Vec<String>,
    /// Pods that are still assigned to it: static pods and those of DaemonSets.
    pods: Vec<ObjRef>,
    /// Objects of the network plugin that belong to it.
    network: Vec<ObjRef>,
}

impl Left {
    /// Whether the garbage collector may still delete something.
    fn is_being_collected(&self) -> bool {
        !self.back && (self.lease == Some(true) || self.csi_node)
    }
}

/// Finds what remains of deleted nodes. What cannot be read is not reported.
pub async fn leftovers(lists: &Lists, nodes: &[String], patience: Duration) -> Vec<Finding> {
    if nodes.is_empty() {
        return Vec::new();
    }
    let each = nodes.iter().map(|node| look_until_collected(lists, node, patience));
    let mut each: Vec<Left> = join_all(each).await;
    // Only lists of the whole cluster show these objects, so they are read once for all nodes.
    let (attachments, cilium, calico) = futures::join!(
        lists.all::<VolumeAttachment, Attachment>(ListParams::default()),
        network(lists, "cilium.io", "v2", "CiliumNode", "ciliumnodes"),
        network(lists, "crd.projectcalico.org", "v1", "BlockAffinity", "blockaffinities"),
    );
    let attachments = attachments.unwrap_or_default();
    for (node, left) in nodes.iter().zip(&mut each) {
        let here = attachments.iter().filter(|attachment| attachment.node == *node);
        left.attachments = here.map(|attachment| attachment.name.clone()).collect();
        let objects = cilium.iter().chain(&calico);
        let about = objects.filter(|(object, of)| object.name == *node || of.as_ref() == Some(node));
        left.network = about.map(|(object, _)| object.clone()).collect();
    }
    let found = nodes.iter().zip(&each);
    found.flat_map(|(node, left)| findings(node, left)).collect()
}

async fn look_until_collected(lists: &Lists, node: &str, patience: Duration) -> Left {
    let until = Instant::now() + patience.min(COLLECTED);
    let mut left = look(lists, node).await;
    while left.is_being_collected() && Instant::now() < until {
        tokio::time::sleep(LOOKS).await;
        left = look(lists, node).await;
    }
    let pods = lists.all_metadata::<core::Pod, Meta>(on_node(node)).await;
    let reference = |pod: &Meta| ObjRef::namespaced("pod", &pod.namespace, &pod.name, &pod.uid);
    left.pods = pods.unwrap_or_default().iter().map(reference).collect();
    left
}

/// The objects named after the node, in three small requests.
async fn look(lists: &Lists, name: &str) -> Left {
    let nodes: Api<core::Node> = Api::all(lists.client());
    let leases: Api<Lease> = Api::namespaced(lists.client(), LEASE_NAMESPACE);
    let csi_nodes: Api<CSINode> = Api::all(lists.client());
    let (node, lease, csi_node) = futures::join!(nodes.get_opt(name), leases.get_opt(name), csi_nodes.get_opt(name));
    Left {
        back: matches!(node, Ok(Some(_))),
        lease: lease.ok().flatten().map(|l| !l.owner_references().is_empty()),
        csi_node: matches!(csi_node, Ok(Some(_))),
        ..Left::default()
    }
}

/// Objects of one kind of a network plugin, each with the node that it names.
async fn network(lists: &Lists, group: &str, version: &str, kind: &str, plural: &str) -> Vec<(ObjRef, Option<String>)> {
    let found = lists
        .custom(&GroupVersionKind::gvk(group, version, kind), plural, None)
        .await;
    let kind = format!("{}.{group}", kind.to_lowercase());
    let with_node = found.into_iter().map(|object| {
        let node = object.data.pointer("/spec/node").and_then(|node| node.as_str());
        let uid = object.uid().unwrap_or_default();
        let reference = ObjRef::cluster(&kind, &object.name_any(), &uid);
        (reference, node.map(str::to_owned))
    });
    with_node.collect()
}

fn findings(node: &str, left: &Left) -> Vec<Finding> {
    if left.back {
        let evidence = format!("node/{node} is back: its kubelet has registered it again, without a cordon");
        let hint = "stop the kubelet on the machine, then delete the node again";
        return vec![Finding::warning("node-back", evidence).hint(hint)];
    }
    let mut found = Vec::new();
    match left.lease {
        Some(false) => {
            let evidence = format!(
                "the kubelet of node/{node} still runs: it has re-created its Lease, which nothing deletes \
                 (lease kube-node-lease/{node})"
            );
            let hint = run(
                "stop the kubelet on the machine, then delete its Lease",
                command("kubectl delete lease -n kube-node-lease", [node]),
            )
            .and("if the kubelet starts again, the node is back");
            found.push(Finding::warning("lease-left", evidence).hint(hint));
        }
        Some(true) => found.push(collector(format!("lease kube-node-lease/{node}"))),
        None => {}
    }
    if left.csi_node {
        found.push(collector(format!("csinode {node}")));
    }
    if !left.attachments.is_empty() {
        let names = left.attachments.join(", ");
        let evidence =
            format!("volumes are still attached to node/{node}, which was deleted: volumeattachments {names}");
        let hint = "their driver may need help to detach them";
        found.push(Finding::warning("attachments-left", evidence).hint(hint));
    }
    if !left.pods.is_empty() {
        let (are, their) = match left.pods.len() {
            1 => ("is", "its"),
            _ => ("are", "their"),
        };
        let evidence = format!(
            "{} {are} still assigned to node/{node}, and {their} containers can run on even if the kubelet is stopped",
            plural(left.pods.len(), "pod")
        );
        let hint = "power the machine off, or run 'kubeadm reset' on it; the pod garbage collector deletes the Pod \
                    objects within a minute";
        let finding = Finding::warning("pods-left", evidence).about(left.pods.clone());
        found.push(finding.hint(hint));
    }
    if !left.network.is_empty() {
        let evidence = format!("the network plugin still has objects of node/{node}");
        let finding = Finding::info("network-left", evidence).about(left.network.clone());
        found.push(finding.hint("their controllers usually delete them within minutes"));
    }
    found
}

fn collector(what: String) -> Finding {
    let evidence = format!("the garbage collector has not deleted {what} yet");
    Finding::warning("not-collected", evidence).hint("check kube-controller-manager if this persists")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn b24_what_is_left_is_named() {
        let ids = |left: &Left| findings("n", left).iter().map(|f| f.id).collect::<Vec<_>>();
        assert_eq!(ids(&Left::default()), [""; 0]);
        let kubelet = Left {
            lease: Some(false),
            ..Left::default()
        };
        assert!(!kubelet.is_being_collected());
        assert_eq!(ids(&kubelet), ["lease-left"]);
        let slow = Left {
            lease: Some(true),
            csi_node: true,
            attachments: vec!["csi-1".into()],
            pods: vec![ObjRef::namespaced("pod", "kube-system", "proxy-1", "u1")],
            network: vec![ObjRef::cluster("ciliumnode.cilium.io", "n", "u")],
            ..Left::default()
        };
        assert!(slow.is_being_collected());
        assert_eq!(
            ids(&slow),
            [
                "not-collected",
                "not-collected",
                "attachments-left",
                "pods-left",
                "network-left"
            ]
        );
        let back = Left { back: true, ..slow };
        assert!(!back.is_being_collected());
        assert_eq!(ids(&back), ["node-back"]);
    }
}

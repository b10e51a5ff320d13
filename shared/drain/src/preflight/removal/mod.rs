//! `--delete`: what would be lost or left behind if the Node object is deleted.

pub mod etcd;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use upkeep::{
    finding::Finding,
    hint::on_node,
    installer::Bundle,
    report::{ObjRef, Seen},
};

use super::capacity::selects;
use crate::facts::{Facts, Node, Pod, Ready, Volume};

/// What prevents deleting the nodes, and warnings about it. `going` are the planned pods; `off` are the nodes whose
/// machines are powered off: nothing stays on them.
pub fn removal(facts: &Facts, going: &[&Pod], off: &BTreeSet<&str>) -> Vec<Finding> {
    let mut findings = Vec::new();
    findings.extend(last_control_plane(facts).or_else(|| etcd::unseen(facts)));
    for node in &facts.targets {
        findings.extend(etcd::member(facts, node));
        findings.extend(attached(facts, node, going, off));
        findings.extend(local_volumes(facts, node));
        findings.extend(alive(node));
        findings.extend(cut_off(facts, node).filter(|_| !off.contains(node.name.as_str())));
        findings.extend(finalizers(node));
    }
    findings
}

/// Without its Node, Felix no longer knows the address of the machine, and its eBPF programs drop the traffic, even SSH.
fn cut_off(facts: &Facts, node: &Node) -> Option<Finding> {
    let name: &str = &node.name;
    let evidence: String = match &facts.ebpf_nodes {
        Seen::Known(nodes) if !nodes.contains(name) => return None,
        Seen::Known(_) => {
            format!("Calico runs in its eBPF mode on node/{name}, so the deletion can cut its machine off")
        }
        Seen::Unknown { verb, resource, .. } => format!(
            "cannot tell whether the deletion of node/{name} cuts its machine off, as with Calico's eBPF mode: you cannot {verb} {resource}"
        ),
    };
    let hint: &str = "use --reset instead, or power the machine off and re-run with --powered-off";
    Some(
        Finding::refusal("calico-ebpf", evidence)
            .about([node.reference()])
            .hint(hint),
    )
}

/// The unit of k3s or RKE2 that runs its kubelet.
fn bundled_unit(node: &Node) -> Option<&'static str> {
    Bundle::ALL
        .iter()
        .find_map(|bundle| Some(bundle.unit(bundle.role(&node.annotations)?)))
}

fn finalizers(node: &Node) -> Option<Finding> {
    if node.finalizers == [Bundle::FINALIZER] && bundled_unit(node).is_some() {
        return None;
    }
    let evidence = format!(
        "node/{} stays Terminating until the owners of its finalizers remove them: {}",
        node.name,
        node.finalizers.join(", ")
    );
    let finding = Finding::warning("node-finalizers", evidence).about([node.reference()]);
    (!node.finalizers.is_empty()).then(|| finding.hint("its deletion cannot be undone"))
}

fn last_control_plane(facts: &Facts) -> Option<Finding> {
    let going = facts.targets.iter().filter(|node| node.is_control_plane());
    let going: Vec<&str> = going.map(|node| node.name.as_str()).collect();
    // A control plane node that is not Ready does not count.
    let serves = |node: &Node| node.is_control_plane() && node.ready == Ready::True && !node.deleting;
    let stays = |node: &Node| serves(node) && !facts.is_target(&node.name);
    (!going.is_empty() && !facts.nodes.items().iter().any(stays)).then(|| {
        let going = going.join(", ");
        let evidence = format!("without {going}, no Ready control plane node would be left");
        Finding::refusal("last-control-plane", evidence).hint("add another control plane node first")
    })
}

/// A refusal, because it is unknown whether there is a reason for one.
fn unknown(id: &'static str, whether: &str, node: &Node, verb: &str, resource: &str) -> Option<Finding> {
    let evidence = format!(
        "cannot determine whether {whether} node/{}: you are not allowed to {verb} {resource}",
        node.name
    );
    Some(Finding::refusal(id, evidence).hint("ask for this permission"))
}

/// Volumes that stay attached after the planned pods have left: without the node, nothing detaches them.
fn attached(facts: &Facts, node: &Node, going: &[&Pod], off: &BTreeSet<&str>) -> Option<Finding> {
    const ID: &str = "volumes-attached";
    if let Some((verb, resource, _)) = facts.attachments.unknown() {
        return unknown(ID, "volumes are attached to", node, verb, resource);
    }
    if off.contains(node.name.as_str()) {
        return None;
    }
    let volumes = facts.volumes.known();
    let (mut freed, mut kept) = (BTreeSet::new(), BTreeSet::new());
    for pod in facts.pods.iter().filter(|pod| pod.node == node.name) {
        let goes = going.iter().any(|planned| planned.uid == pod.uid);
        let used = if goes { &mut freed } else { &mut kept };
        used.extend(pod.claims.iter().filter_map(|claim| volumes?.name(pod, claim)));
    }
    let is_freed = |volume: &String| freed.contains(volume) && !kept.contains(volume);
    let here = facts.attachments.items().iter().filter(|a| a.node == node.name);
    let stays = here.filter(|a| !a.volume.as_ref().is_some_and(is_freed));
    let stays: Vec<&str> = stays.map(|a| a.volume.as_deref().unwrap_or(&a.name)).collect();
    (!stays.is_empty()).then(|| {
        let evidence = format!(
            "volumes stay attached to node/{} even after its pods leave: {}",
            node.name,
            stays.join(", ")
        );
        Finding::refusal(ID, evidence).hint("find out what uses them, or wait until they are detached")
    })
}

/// Claimed volumes whose data exists only on this node.
fn local_volumes(facts: &Facts, node: &Node) -> Option<Finding> {
    const ID: &str = "local-volumes";
    let volumes = match &facts.volumes {
        Seen::Known(volumes) => volumes,
        Seen::Unknown { verb, resource, .. } => return unknown(ID, "data exists only on", node, verb, resource),
    };
    let others = || facts.nodes.items().iter().filter(|node| !facts.is_target(&node.name));
    let claims = volumes.claims.iter().filter(|(_, name)| {
        volumes.volumes.get(*name).is_some_and(|volume| {
            let reached_from = |n: &Node| volume.node_affinity.as_ref().is_none_or(|s| selects(s, n));
            is_on_nodes(volume) && reached_from(node) && !others().any(reached_from)
        })
    });
    let claims = claims.map(|((ns, name), _)| ObjRef::namespaced("persistentvolumeclaim", ns, name, ""));
    let claims: Vec<ObjRef> = claims.collect();
    (!claims.is_empty()).then(|| {
        let (theirs, them) = if claims.len() == 1 {
            ("this claim", "claim")
        } else {
            ("these claims", "claims")
        };
        let evidence = format!(
            "the data of {theirs} exists only on node/{} and would be lost to the cluster",
            node.name
        );
        let finding = Finding::refusal(ID, evidence).about(claims);
        finding.hint(match node.ready {
Ready::Unknown => format!("to keep the data, bring the machine back; to give it up, evacuate the node without --delete, and delete the {them}"),
_ => format!("first copy the data elsewhere, then delete the {them}"),
})
    })
}

/// Whether a volume belongs to single nodes, and not to a zone or to the whole cluster.
fn is_on_nodes(volume: &Volume) -> bool {
    let terms = volume.node_affinity.iter().flat_map(|a| &a.node_selector_terms);
    let mut keys = terms.flat_map(|t| t.match_expressions.iter().chain(&t.match_fields).flatten());
    keys.any(|e| !e.key.ends_with("/zone") && !e.key.ends_with("/region"))
}

/// A kubelet does not notice that its Node was deleted.
fn alive(node: &Node) -> Option<Finding> {
    let evidence = format!(
        "the kubelet of node/{} is running: when it restarts, it registers the node again, without the cordon",
        node.name
    );
    let finding = Finding::warning("kubelet-running", evidence).about([node.reference()]);
    let unit: &str = bundled_unit(node).unwrap_or("kubelet");
    let hint = on_node(&node.name, format!("systemctl disable --now {unit}")).prefixed("after the deletion");
    (node.ready != Ready::Unknown).then(|| finding.hint(hint))
}

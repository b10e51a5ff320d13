//! N1: the first broken link of a control plane node.

use upkeep_node::health::{Fault, Link, Outlook};

use super::Context;
use crate::decide::{Finding, Severity};

pub fn broken_links(context: &Context<'_>, findings: &mut Vec<Finding>) {
    // The other checks know more about etcd, and about an API server whose member does not work.
    let adds_to_etcd = |fault: &&Fault| match fault.link {
        _ if fault.outlook == Outlook::Lasts => true,
        Link::Etcd => false,
        link => link < Link::Etcd || context.rows.margin().has_quorum() || !context.facts.is_stacked(),
    };
    for (machine, local) in context.read().filter(|(_, local)| !local.explains_stopped_etcd()) {
        let (node, plane) = (&machine.node, &local.control_plane);
        findings.extend(plane.fault().filter(adds_to_etcd).map(|fault| Finding {
            id: "N1",
            ..fault.finding(node)
        }));
        // A control plane works without new pods.
        let of_network = plane.health.fault.iter().filter(|fault| fault.link == Link::PodNetwork);
        findings.extend(of_network.map(|fault| Finding {
            id: "N1",
            severity: Severity::Warning,
            ..fault.finding(node)
        }));
        let notes = plane.health.notes.iter();
        findings.extend(notes.map(|note| Finding::info("N1", format!("node {node}: {}", note.text)).hint(&note.hints)));
        let unread: Option<&str> = plane.health.unread.filter(|_| local.kubelet == "active");
        if let Some(why) = plane.unexamined.as_deref().or(unread) {
            let evidence: String = format!("cannot examine the kubelet and the static pods of node {node}: {why}");
            findings.push(Finding::warning("N1", evidence));
        }
    }
}

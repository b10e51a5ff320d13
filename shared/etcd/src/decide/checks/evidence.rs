//! W4, too: how many of the control plane nodes a status by SSH comes from.

use std::collections::BTreeSet;

use upkeep::ui::list;

use super::{super::finding::Finding, Context};
use crate::facts::{Local, MAX_NODES, Machine};

/// There are more nodes than SSH connects to.
pub fn unread(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let nodes = &context.facts.unread;
    if nodes.is_empty() {
        return;
    }
    let evidence = format!(
        "SSH did not connect to {}: without --ssh-host, it connects to at most {MAX_NODES} nodes",
        list(nodes, 5)
    );
    let finding = Finding::info("W4", evidence);
    findings.push(
        finding
            .about_nodes(nodes)
            .hint("name the nodes that run etcd with --ssh-host=NODE=ADDRESS"),
    );
}

/// One node answered for all members. Its root user can forge each of these answers.
pub fn one_node(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let answers = context.facts.samples.iter().filter(|sample| sample.answers());
    // A member that was queried through the node of another one has no pod here.
    let pods: BTreeSet<&str> = answers.filter_map(|sample| sample.pod.as_deref()).collect();
    let is_only = |(_, local): &(&Machine, &Local)| {
        let pod = local.pod.as_ref();
        pods.len() == 1 && pod.is_some_and(|pod| pods.contains(pod.name.as_str()))
    };
    let working = context.rows.members.iter().filter(|row| row.state.works()).count();
    if let Some((machine, _)) = context.read().find(is_only).filter(|_| working > 1) {
        let evidence = format!(
            "only node {} answered: the state of all members comes from it",
            machine.node
        );
        let hint = "to confirm it, connect to the other control plane nodes as well: --ssh-host=NODE=ADDRESS";
        findings.push(Finding::info("W4", evidence).hint(hint));
    }
}

#[cfg(test)]
mod tests {
    use super::super::super::finding::Severity;
    use super::*;
    use crate::decide::checks::tests::{
        nodes::{local, machine},
        three::Three,
    };

    #[test]
    fn w4_more_nodes_than_the_limit() {
        let mut three = Three::default();
        three.facts.unread = (17..=23).map(|n| format!("cp{n}")).collect();
        let names = three.facts.unread.clone();
        let found = three.findings("W4");
        assert_eq!((found.len(), found[0].severity), (1, Severity::Info));
        assert_eq!(
            found[0].evidence,
            "SSH did not connect to cp17, cp18, cp19, cp20, cp21 and 2 more: without --ssh-host, it connects to at most \
             16 nodes"
        );
        assert_eq!(Vec::from_iter(found[0].nodes()), names);
    }

    #[test]
    fn w4_one_node_answers_for_all_members() {
        let found = |nodes: u64| -> Vec<String> {
            let mut three = Three::default();
            for (n, sample) in (1..=nodes).zip(&mut three.facts.samples) {
                sample.pod = Some(format!("etcd-cp{n}"));
            }
            let running = |n: u64| Local {
                is_running: true,
                ..local(n)
            };
            three.facts.machines = (1..=nodes).map(|n| machine(n, Ok(running(n)))).collect();
            let found = three.findings("W4").into_iter();
            found.map(|one| one.evidence).collect()
        };
        assert_eq!(
            found(1),
            ["only node cp1 answered: the state of all members comes from it"]
        );
        assert!(found(2).is_empty());
        assert!(found(0).is_empty());
    }
}

//! M12, M13, and M3 and M4 by SSH: nodes on which the kubelet cannot start etcd, because its manifest is missing.

use upkeep::{
    hint::{Hints, on_node, run, say},
    ui::command,
};
use upkeep_node::health::{Fault, Link};

use super::{
    super::{
        finding::Finding,
        rows::{Row, State},
        verdict::Verdict,
    },
    Context,
    disks::with_disk,
    nodes::remove,
};
use crate::{
    decide::{advice, own_command},
    facts::{Layout, Local, MANIFESTS, Machine, STATIC_PODS},
};

/// M12: etcd does not run, because its manifest was moved or deleted.
pub fn missing(context: &Context<'_>, findings: &mut Vec<Finding>) {
    for (machine, local) in context.stopped().filter(|(_, local)| local.manifest().is_none()) {
        let node = &machine.node;
        if local.is_broken_server() {
            continue;
        }
        if local.layout().installer().is_some() {
            let is_cause = |fault: &&Fault| fault.link == Link::Etcd && fault.id != "stopped";
            let reason: (String, Hints) = match local.control_plane.fault().filter(is_cause) {
                Some(fault) => (format!("node {node}: {}", fault.text()), fault.hint.clone()),
                None => (
                    format!("etcd does not run on node {node}"),
                    advice::start(local.layout(), node),
                ),
            };
            let (evidence, hint) = with_disk(context, machine, local, reason);
            findings.push(
                Finding::new("L1", context.severity_of_stopped(), evidence)
                    .about_nodes([node])
                    .hint(hint),
            );
            continue;
        }
        if let Some(restore) = &local.restore {
            let evidence = format!("etcd does not run on node {node}: a restore has not finished");
            let hint = run(
                "continue it",
                own_command(&["recover", &format!("--from={}", restore.from)]),
            );
            findings.push(
                Finding::new("M12", context.severity_of_stopped(), evidence)
                    .about_nodes([node])
                    .hint(hint),
            );
            continue;
        }
        let files = local.folders.get(MANIFESTS).map(|folder| &folder.entries);
        let (evidence, hint) = match local.manifests.first() {
            _ if files.is_some_and(|files| files.contains_key(STATIC_PODS[0])) => (
                format!("{MANIFESTS}/etcd.yaml is not a valid manifest"),
                say("correct it").and(on_node(node, "journalctl -u kubelet -n 50").prefixed("to see the error")),
            ),
            Some(copy) => (
                format!(
                    "its static pod manifest is not in {MANIFESTS}, but in {}",
                    copy.folder()
                ),
                match copy.is_outdated() {
                    true => say(format!(
                        "that copy is from before an upgrade: correct its image, and move it back on node {node}"
                    )),
                    false => run("move it back", own_command(&["recover"])),
                },
            ),
            None if local.has_data() && local.layout() != Layout::Kubeadm => (
                "it has data, but no manifest or service".to_owned(),
                advice::logs(local.layout()),
            ),
            None if local.has_data() => (
                "it has no static pod manifest".to_owned(),
                on_node(node, "kubeadm init phase etcd local")
                    .prefixed(format!("restore {MANIFESTS}/etcd.yaml from a backup, or create it")),
            ),
            None => continue,
        };
        let (evidence, hint) = with_disk(context, machine, local, (evidence, context.for_kubeadm(hint)));
        let evidence = format!("etcd does not run on node {node}: {evidence}");
        findings.push(
            Finding::new("M12", context.severity_of_stopped(), evidence)
                .about_nodes([node])
                .hint(hint),
        );
    }
}

/// M13: the kubelet reads every file in its folder, and runs only one of the pods with the same name.
pub fn duplicates(context: &Context<'_>, findings: &mut Vec<Finding>) {
    for (machine, local) in context.read() {
        for copy in local.duplicates() {
            let evidence = format!(
                "node {} has a second manifest of etcd, {}: the kubelet may run that one, and ignore changes of etcd.yaml",
                machine.node, copy.path
            );
            let hint = say("while all members work, because etcd restarts").and(on_node(
                &machine.node,
                command("mv -n", [copy.path.as_str(), "/etc/kubernetes/"]),
            ));
            findings.push(Finding::warning("M13", evidence).hint(context.for_kubeadm(hint)));
        }
    }
}

/// Nodes with neither the manifest nor the data of a member.
fn empty_nodes<'a>(context: &Context<'a>) -> impl Iterator<Item = (&'a Machine, &'a Local)> {
    // Other installers can have their files elsewhere.
    let is_kubeadm = context.facts.is_stacked();
    let is_empty = move |local: &Local| {
        is_kubeadm && local.installer == Layout::Unknown && local.manifests.is_empty() && !local.has_data()
    };
    context.stopped().filter(move |(_, local)| is_empty(local))
}

/// Whether [`empty`] reports the node of a member.
pub fn was_reset(context: &Context<'_>, row: &Row) -> bool {
    let member_on = |machine| context.member_on(machine).map(|row| row.member.id);
    !context.answers(row) && empty_nodes(context).any(|(machine, _)| member_on(machine) == Some(row.member.id))
}

/// M3 and M4: a node with neither the manifest nor the data of a member.
pub fn empty(context: &Context<'_>, findings: &mut Vec<Finding>) {
    for (machine, local) in empty_nodes(context) {
        let node = &machine.node;
        match context.member_on(machine) {
            Some(row) if row.state == State::Unstarted || row.state.works() || context.answers(row) => {}
            Some(row) => {
                let evidence = format!(
                    "node {node} has neither the data nor the manifest of member {}: the node was reset, but its member was not removed",
                    row.member.title()
                );
                let hint = match context.verdict {
                    Verdict::Lost => remove(context, row),
                    _ => context.change(
                        "if that node has its data in no other folder and on no unmounted disk, remove the member",
                        &["remove", &context.id_to_remove(row)],
                    ),
                };
                findings.push(Finding::warning("M3", evidence).hint(hint));
            }
            // With the API server, the other check of M4 compares all nodes.
            None if context.facts.kubernetes.is_none()
                && !context.rows.members.is_empty()
                && local.folders.contains_key("/etc/kubernetes/pki") =>
            {
                let evidence = format!("control plane node {node} has no etcd member: its join did not finish");
                let hint = match context.verdict {
                    Verdict::Lost => "start the other members first, because a join needs a quorum; then join it again",
                    _ => "join it again",
                };
                findings.push(Finding::warning("M4", evidence).hint(context.rejoin(hint, node)));
            }
            None => {}
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use crate::client::Fault;

    use super::*;
    use crate::decide::checks::tests::{
        nodes::{folder, local, machine, manifest},
        three::Three,
    };

    const ASIDE: &str = "/etc/kubernetes/manifests-20230310";

    fn moved() -> Local {
        Local {
            manifests: vec![manifest(&format!("{ASIDE}/etcd.yaml"))],
            ..local(2)
        }
    }

    fn hint(local: Local) -> String {
        let mut three = Three::default();
        three.facts.machines = vec![machine(2, Ok(local))];
        let found = three.findings("M12");
        assert_eq!(found.len(), 1, "{found:?}");
        found[0].hints.to_string()
    }

    #[test]
    fn m12_the_whole_folder_was_renamed() {
        let mut three = Three::default();
        three.facts.machines = vec![machine(2, Ok(moved()))];
        let found = three.findings("M12");
        assert_eq!(
            found[0].evidence,
            "etcd does not run on node cp2: its static pod manifest is not in /etc/kubernetes/manifests, but in \
             /etc/kubernetes/manifests-20230310"
        );
        assert_eq!(hint(moved()), "move it back: 'kubectl etcd-status recover'");
    }

    #[test]
    fn m12_the_disk_comes_before_the_manifest() {
        let mut local = moved();
        local
            .folders
            .insert("/var/lib/etcd".to_owned(), folder(&["lost+found"]));
        assert_eq!(
            hint(local.clone()),
            "to see the disk of the data directory, on node cp2, as root: 'findmnt -T /var/lib/etcd'; if it is the wrong one, \
             on node cp2, as root: 'mount -a'; then move it back: 'kubectl etcd-status recover'"
        );
        local.folders.insert("/var/lib/etcd".to_owned(), folder(&["member"]));
        assert_eq!(hint(local), hint(moved()));
    }

    #[test]
    fn m12_a_manifest_that_is_invalid() {
        let mut local = moved();
        local.folders.insert(MANIFESTS.to_owned(), folder(&["etcd.yaml"]));
        assert!(hint(local).starts_with("correct it; to see the error, on node cp2"));
    }

    #[test]
    fn m12_is_quiet_where_etcd_runs_or_cannot_be_seen() {
        let changes: [fn(&mut Local); 3] = [
            |local| local.is_running = true,
            |local| local.is_root = false,
            |local| local.manifests = vec![manifest("/etc/kubernetes/manifests/etcd.yaml")],
        ];
        for change in changes {
            let mut local = moved();
            change(&mut local);
            let mut three = Three::default();
            three.facts.machines = vec![machine(2, Ok(local))];
            assert_eq!(three.findings("M12"), []);
        }
    }

    #[test]
    fn m3_a_node_that_was_reset() {
        let mut three = Three::default();
        three.stop(3);
        three.facts.machines = vec![machine(3, Ok(local(3)))];
        let found = three.findings("M3");
        assert!(
            found[0]
                .evidence
                .starts_with("node cp3 has neither the data nor the manifest of member cp3")
        );
        assert!(found[0].hints.to_string().ends_with("'kubectl etcd-status remove 3'"));
    }

    #[test]
    fn m3_a_member_that_answers_has_data() {
        let mut three = Three::default();
        three.sample(3).read = Some(Err(Fault::Timeout));
        three.facts.machines = vec![machine(3, Ok(local(3)))];
        assert_eq!(three.findings("M3"), []);
    }

    #[test]
    fn m4_a_join_that_did_not_finish() {
        let mut joined = local(4);
        joined.folders.insert("/etc/kubernetes/pki".to_owned(), folder(&[]));
        let mut three = Three::default();
        three.facts.machines = vec![machine(4, Ok(joined)), machine(5, Ok(local(5)))];
        let found = three.findings("M4");
        assert_eq!(found.len(), 1, "{found:?}");
        assert_eq!(
            found[0].evidence,
            "control plane node cp4 has no etcd member: its join did not finish"
        );
    }
}

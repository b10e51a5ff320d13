//! What SSH has found: the first broken component of each node, and the certificates and disks that need care soon.

use std::collections::BTreeMap;

use upkeep::{
    finding::{Finding, Severity},
    hint::{Hints, on_node, run},
    ssh::{HostError, repair_command},
    ui::{command, list, plural, quoted},
};
use upkeep_cni::decide::unread::failed;
use upkeep_etcd::{Bearing, ssh_command};
use upkeep_node::health::{DiskUse, Expiry, Fault, Link, NodeDiagnosis, Outlook};

use super::{Area, Draft, NAMED};
use crate::facts::{Facts, Machine};

const DAY: i64 = 86_400;
/// In seconds: sshd starts before the kubelet, so this early in a boot no unit has to run yet.
const EARLY: i64 = 30;

/// Nodes with the same fault share a problem. Those of the control plane come first.
pub fn faults(draft: &mut Draft<'_>) {
    let facts: &Facts = draft.facts;
    let mut groups: BTreeMap<(bool, Link, &str), (&Fault, Vec<String>)> = BTreeMap::new();
    for (machine, diagnosis) in facts.diagnoses() {
        let Some(fault) = diagnosis
            .fault
            .as_ref()
            .filter(|fault| !is_explained(facts, machine, fault))
        else {
            continue;
        };
        if is_starting(draft, machine, diagnosis, fault) {
            draft.is_starting(area(fault));
            continue;
        }
        let key = (!machine.is_control_plane, fault.link, fault.summary.as_str());
        groups
            .entry(key)
            .or_insert((fault, Vec::new()))
            .1
            .push(machine.node.clone());
    }
    for ((is_worker, ..), (fault, nodes)) in groups {
        let is_on_server: bool = !is_worker && fault.link != Link::PodNetwork;
        let plugin: String = match is_on_server {
            true => ssh_command(&["recover"]),
            false => repair_command(&nodes[0]),
        };
        let mut finding: Finding = fault.finding(&nodes[0]).about_nodes(&nodes);
        if nodes.len() > 1 {
            finding.evidence = format!("nodes {}: {}", list(&nodes, NAMED), fault.summary);
        }
        if fault.repair.is_some() {
            finding.hints = run(super::nodes::REPAIR, &plugin);
        }
        // A worker cannot work without the API server.
        finding.cause = draft
            .of_control_plane
            .filter(|_| fault.link == Link::Access && facts.api_server.is_down() && is_worker);
        let cause = draft.add(
            area(fault),
            finding,
            run("to examine it further, and repair what a command can", plugin),
        );
        if is_on_server {
            draft.of_control_plane.get_or_insert(cause);
        }
        if !matches!(area(fault), Area::ControlPlane | Area::Etcd) {
            draft.broken.extend(nodes.into_iter().map(|node| (node, cause)));
        }
    }
}

fn area(fault: &Fault) -> Area {
    match fault.link {
        Link::Etcd => Area::Etcd,
        Link::ApiServer | Link::Controllers => Area::ControlPlane,
        Link::Host | Link::Runtime | Link::Kubelet | Link::Access | Link::Node | Link::PodNetwork => Area::Nodes,
    }
}

/// Whether the diagnosis of etcd or of the pod network knows more about it.
pub fn is_explained(facts: &Facts, machine: &Machine, fault: &Fault) -> bool {
    let node: &str = &machine.node;
    if fault.link == Link::PodNetwork {
        let ranked = facts.network.iter().map(|network| &network.outcome.findings);
        return ranked.flat_map(|ranked| &ranked.causes).any(|found| {
            let says_more: bool = !found.topic.is_symptom() || fault.outlook != Outlook::Lasts;
            found.severity >= Severity::Warning && says_more && (found.is_on(node) || found.subjects.is_empty())
        });
    }
    facts.etcd.iter().any(|etcd| {
        let is_member: bool = etcd.facts.machines.iter().any(|member| member.node == node);
        let mut findings = etcd.diagnosis.findings.iter();
        is_member && !findings.any(|finding| Bearing::of(finding) == Bearing::Node && finding.is_on(node))
    })
}

fn is_starting(draft: &Draft<'_>, machine: &Machine, diagnosis: &NodeDiagnosis, fault: &Fault) -> bool {
    match fault.outlook {
        _ if diagnosis.vitals.uptime.is_some_and(|seconds| seconds < EARLY) => true,
        Outlook::Settles => true,
        Outlook::Open => draft.starting.contains_key(&machine.node),
        Outlook::Lasts | Outlook::Crashes => false,
    }
}

/// The row of the machines.
pub fn vitals(draft: &mut Draft<'_>) {
    let facts: &Facts = draft.facts;
    let Some(machines) = &facts.machines else {
        return draft.skip(Area::Machines, "add --sudo to check disks and certificates by SSH");
    };
    let errors: Vec<&HostError> = machines
        .iter()
        .filter_map(|machine| machine.diagnosis.as_ref().err())
        .collect();
    // Only the time limit of the run leaves an error without a next step.
    let is_late = |error: &&HostError| matches!(error, HostError::TimedOut(evidence) if evidence.next.is_empty());
    let (late, others): (Vec<&HostError>, Vec<&HostError>) = errors.into_iter().partition(is_late);
    for unread in failed(late.into_iter()) {
        draft.miss(Area::Machines, unread.evidence, draft.wait_longer());
    }
    for unread in failed(others.into_iter()) {
        draft.miss(Area::Machines, unread.evidence, unread.hint);
    }
    let mut unexamined: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for (machine, diagnosis) in facts.diagnoses() {
        let lacks_vitals: bool = diagnosis.vitals.disks.is_empty() || diagnosis.vitals.certificates.is_empty();
        let why = lacks_vitals.then_some("its disks or its certificates could not be read");
        if let Some(why) = diagnosis
            .unread
            .or(why)
            .filter(|_| diagnosis.fault.is_none() && !facts.api_server.is_down())
        {
            unexamined.entry(why).or_default().push(&machine.node);
        }
    }
    for (why, nodes) in unexamined {
        draft.miss(
            Area::Machines,
            format!("cannot examine all of {}: {why}", list(nodes, NAMED)),
            "",
        );
    }
    let said: [Option<String>; 3] = [serving_certificates(draft), certificates(draft), disks(draft)];
    let said: Vec<String> = said.into_iter().flatten().collect();
    match said.is_empty() {
        true => draft.skip(Area::Machines, "no machine was read"),
        false => draft.summarize(Area::Machines, said.join("; ")),
    }
}

/// Returns the sentence for the row. `None`: no kubelet waits for the approval of its certificate.
fn serving_certificates(draft: &mut Draft<'_>) -> Option<String> {
    let waiting = draft.facts.diagnoses().filter(|(_, one)| one.vitals.awaits_approval);
    let mut nodes: Vec<&str> = waiting.map(|(machine, _)| machine.node.as_str()).collect();
    let sentence: Option<String> =
        (!nodes.is_empty()).then(|| format!("kubectl logs and exec do not work yet on {}", list(&nodes, NAMED)));
    // A controller that approves such requests needs a moment after the start of a node.
    if nodes.extract_if(.., |node| draft.starting.contains_key(*node)).count() > 0 {
        draft.is_starting(Area::Machines);
    }
    if let Some(first) = nodes.first() {
        draft.add(Area::Machines, unapproved(first, &nodes), Hints::default());
    }
    sentence
}

/// Its step is for `node`, because the user has to trust each one.
fn unapproved(node: &str, nodes: &[&str]) -> Finding {
    let evidence: String = format!(
        "kubectl logs and exec fail on {}, because the serving certificate of the kubelet is not approved",
        list(nodes, NAMED)
    );
    // The API server sets the user of a request, so nobody can forge it.
    let own: String = format!(r#"-o=jsonpath={{.items[?(@.spec.username=="system:node:{node}")].metadata.name}}"#);
    let requests: String = command(
        "kubectl get csr",
        ["--field-selector=spec.signerName=kubernetes.io/kubelet-serving", &own],
    );
    let approve: Hints = run(
        format!("if you trust node {node}, to approve its requests"),
        format!("{requests} | xargs {}", command("kubectl certificate approve", [])),
    );
    Finding::warning("serving-certificate", evidence)
        .about_nodes(nodes)
        .hint(approve)
}

/// Returns the sentence for the row. `None`: no certificate was read.
fn certificates(draft: &mut Draft<'_>) -> Option<String> {
    let each = draft.facts.diagnoses().flat_map(|(machine, diagnosis)| {
        diagnosis
            .vitals
            .certificates
            .iter()
            .map(|one| (machine.node.as_str(), one))
    });
    let mut all: Vec<(&str, &Expiry)> = each.collect();
    all.sort_by_key(|(_, one)| one.seconds_left);
    let when = |one: &Expiry| match usize::try_from(one.seconds_left.div_euclid(DAY)) {
        Ok(0) => "expires today".to_owned(),
        Ok(days) => format!("expires in {}", plural(days, "day")),
        Err(_) => "has expired".to_owned(),
    };
    // The diagnosis of etcd also knows who has issued those of the control plane.
    let is_reported: bool = ["C1", "C2", "expired-certificate"].into_iter().any(|id| draft.has(id));
    let due = all.iter().filter(|(_, one)| one.is_due && !is_reported);
    let mut nodes: Vec<String> = due.clone().map(|(node, _)| (*node).to_owned()).collect();
    nodes.sort();
    nodes.dedup();
    if let Some((node, first)) = due.into_iter().next() {
        let mut finding = Finding::warning(
            "certificate-expiry",
            format!("node {node}: {} {}", first.file, when(first)),
        );
        finding
            .details
            .extend((nodes.len() > 1).then(|| format!("certificates are due on {}", list(&nodes, NAMED))));
        draft.add(
            Area::Machines,
            finding.about_nodes(&nodes).hint(&first.renewal),
            Hints::default(),
        );
    }
    all.first()
        .map(|(_, first)| format!("the first certificate {}", when(first)))
}

/// Returns the sentence for the row. `None`: no disk was read.
fn disks(draft: &mut Draft<'_>) -> Option<String> {
    let each = draft
        .facts
        .diagnoses()
        .flat_map(|(machine, diagnosis)| diagnosis.vitals.disks.iter().map(|one| (machine.node.as_str(), one)));
    let mut all: Vec<(&str, &DiskUse)> = each.collect();
    all.sort_by_key(|(_, disk)| std::cmp::Reverse(disk.used));
    let fullness = |disk: &DiskUse| match disk.is_of_inodes {
        true => format!("has used {}% of its inodes", disk.used),
        false => format!("is {}% full", disk.used),
    };
    // The diagnosis of a broken node has already looked at its disks.
    let due: Vec<&(&str, &DiskUse)> = all
        .iter()
        .filter(|(node, disk)| disk.is_due && !draft.broken.contains_key(*node))
        .collect();
    if let Some((node, disk)) = due.first() {
        let limit: String = match disk.limit {
            100 => String::new(),
            limit => format!(", and the kubelet evicts pods at {limit}%"),
        };
        let evidence: String = format!("node {node}: the disk at {} {}{limit}", disk.mount, fullness(disk));
        let mut nodes: Vec<&str> = due.iter().map(|(node, _)| *node).collect();
        nodes.sort_unstable();
        nodes.dedup();
        let mut finding = Finding::warning("disk-space", evidence).about_nodes(&nodes);
        finding
            .details
            .extend((nodes.len() > 1).then(|| format!("disks are nearly full on {}", list(&nodes, NAMED))));
        let unit: &str = if disk.is_of_inodes { "--inodes" } else { "-h" };
        let largest: Hints = on_node(node, format!("du -xS {unit} {} | sort -h | tail", quoted(&disk.mount)));
        draft.add(
            Area::Machines,
            finding.hint(largest.prefixed("to find its largest folders")),
            Hints::default(),
        );
    }
    all.first()
        .map(|(node, disk)| format!("the fullest disk, on {node}, {}", fullness(disk)))
}

//! The findings of `etcd-status`, sorted into causes, effects and gaps.

use std::collections::BTreeSet;

use k8s_openapi::api::core::v1::Node;
use kube::ResourceExt as _;
use upkeep::{
    finding::{Finding, Severity},
    hint::{Hints, run},
};
use upkeep_etcd::{Bearing, EtcdDiagnosis, Verdict, own_command};

use super::{Area, Draft, draft::Cause, nodes::REPAIR, pods::MOMENT};
use crate::facts::{ApiServer, Etcd, Facts, is_control_plane};

pub fn check(draft: &mut Draft<'_>) {
    let facts: &Facts = draft.facts;
    let Some(etcd) = draft.read(Area::Etcd, &facts.etcd) else {
        return;
    };
    let Etcd { diagnosis, by_ssh, .. } = etcd;
    draft.read(Area::Etcd, by_ssh);
    let repair: Hints = diagnosis
        .next(&etcd.facts)
        .map(|line| run(REPAIR, line))
        .unwrap_or_default();
    let more: Hints = draft.on_machines(run("for all members and findings", own_command(&[])));
    let mut findings: Vec<&Finding> = diagnosis.causes_first(&etcd.facts);
    findings.retain(|finding| finding.severity > Severity::Info);
    findings.sort_by_key(|finding| Bearing::of(finding) != Bearing::Cause);
    let rebooted: BTreeSet<String> = rebooted_servers(draft);
    let mut down = diagnosis.rows.iter().filter(|row| !row.state.works());
    let is_starting: bool = !rebooted.is_empty()
        && down.all(|row| rebooted.contains(row.pod.as_ref().map_or(&row.member.name, |pod| &pod.node)));
    let mut first: Option<Cause> = draft.of_control_plane;
    for finding in findings {
        let (mut finding, bearing): (Finding, Bearing) = (finding.clone(), Bearing::of(finding));
        match bearing {
            Bearing::Node => {}
            // Without SSH, etcd is often hidden, and the API server answers for it.
            Bearing::Access if facts.machines.is_none() || finding.id == "W2" || facts.api_server.is_down() => {}
            // The time limit is the gap, and these hints would ask for SSH again.
            Bearing::Access if by_ssh.is_err() => {}
            Bearing::Access => draft.miss(Area::Etcd, finding.evidence, finding.hints),
            Bearing::Expiry => drop(draft.add(Area::Machines, finding, more.clone())),
            Bearing::Independent => drop(draft.add(Area::Etcd, finding, or(&repair, &more))),
            Bearing::Symptom if first.is_none() && is_starting => draft.is_starting(Area::Etcd),
            Bearing::Cause | Bearing::Symptom => {
                finding.cause = first;
                // The steps of a symptom only show more.
                if first.is_none() && (!repair.is_empty() || bearing == Bearing::Symptom) {
                    finding.hints = or(&repair, &more);
                }
                first = Some(draft.add(Area::Etcd, finding, more.clone()));
            }
        }
    }
    draft.of_control_plane = first;
    summarize(draft, diagnosis);
}

fn or(first: &Hints, second: &Hints) -> Hints {
    if first.is_empty() { second } else { first }.clone()
}

/// The nodes of the control plane that have just come back. A node that has only just joined is none of them.
pub fn rebooted_servers(draft: &Draft<'_>) -> BTreeSet<String> {
    let is_back = |node: &&Node| {
        let joined = node.creation_timestamp().map(|time| draft.facts.age(time.0));
        draft
            .starting
            .get(&node.name_any())
            .is_some_and(|seconds| joined > Some(seconds + MOMENT))
    };
    let nodes = draft.facts.objects.iter().flat_map(|objects| &objects.nodes);
    nodes
        .filter(|node| is_control_plane(node))
        .filter(is_back)
        .map(|node| node.name_any())
        .collect()
}

fn summarize(draft: &mut Draft<'_>, diagnosis: &EtcdDiagnosis) {
    let (facts, margin) = (draft.facts, diagnosis.margin);
    if margin.voters > 0 && diagnosis.verdict != Verdict::Unknown {
        let outlook: String = match margin.can_lose() {
            _ if !margin.has_quorum() => "it has no quorum".to_owned(),
            0 => "none may fail".to_owned(),
            count => format!("{count} may fail"),
        };
        let summary: String = match (margin.healthy, margin.voters) {
            (1, 1) => "its only member is healthy".to_owned(),
            (healthy, voters) => format!("{healthy} of {voters} members are healthy; {outlook}"),
        };
        return draft.summarize(Area::Etcd, summary);
    }
    let has_nodes: bool = facts
        .objects
        .iter()
        .flat_map(|objects| &objects.nodes)
        .any(is_control_plane);
    let lacks_etcd: bool = diagnosis
        .findings
        .iter()
        .any(|one| one.id == "W2" && one.severity == Severity::Info);
    let reason: &str = match (&facts.api_server, facts.machines.is_some()) {
        _ if lacks_etcd => "this cluster uses another database",
        (server, false) if server.is_down() => "it needs the API server, or --sudo",
        (ApiServer::Ready, _) if !has_nodes => "its members are hidden, but the API server reaches them",
        (ApiServer::Ready, false) => "the API server reaches it; add --sudo to check its members",
        _ => "its members could not be queried",
    };
    draft.skip(Area::Etcd, reason);
}

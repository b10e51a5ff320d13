//! What the user would miss: last replicas, data that stays on the node, pods that return or never leave.

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use upkeep::{
    report::{Finding, Seen, Severity},
    ui::command,
};

use super::owners;
use crate::{
    facts::{
        Facts, Owner, Pod, Uid,
        finalizers::{JOB_TRACKING, with_removers},
    },
    rules::{jobs::is_job, named},
};

/// So many workloads are named; the rest is counted.
const NAMED: usize = 5;

/// Labels of cluster DNS: `k8s-app` of kube-dns and CoreDNS as kubeadm and the clouds install it, and the name that the
/// Helm chart sets.
const DNS: [(&str, &str); 2] = [("k8s-app", "kube-dns"), ("app.kubernetes.io/name", "coredns")];

/// The most urgent first. Pods in a surge leave only when their replacements are Ready, so nobody misses them.
/// `surging` also has the backends that have a finding of their own.
pub fn critical(facts: &Facts, planned: &[&Pod], surging: &BTreeSet<Uid>) -> Vec<Finding> {
    let alive: Vec<&Pod> = planned.iter().filter(|p| !p.finished()).copied().collect();
    let missed: Vec<&Pod> = alive.iter().filter(|p| !surging.contains(&p.uid)).copied().collect();
    let mut found: Vec<Finding> = Vec::new();
    // Whether a pod is the last one is known only if the pods of other nodes were read.
    if facts.elsewhere.known().is_some() {
        found.extend(dns(facts, &missed));
        found.extend(replicas(facts, &missed));
    }
    found.extend(finalizers(planned));
    found.extend(warning(
        "cordon-tolerated",
        &alive,
        |pod| returns(facts, pod),
        ["tolerates", "tolerate"],
        "the cordon and may return to the node",
        "the node may never be empty; remove the toleration, or scale down",
    ));
    found.extend(warning(
        "host-path",
        &alive,
        |pod| pod.host_path && !pod.mirror,
        ["uses", "use"],
        "hostPath volumes, whose data stays on the node",
        "the replacement sees the directories of its new node",
    ));
    let volumes = facts.volumes.known();
    found.extend(warning(
        "local-volume",
        &alive,
        |pod| volumes.is_some_and(|all| all.of(pod).any(|volume| volume.local)),
        ["has", "have"],
        "data on local volumes of the node",
        "the data stays there, and the replacement stays Pending until the node is back",
    ));
    found
}

/// Warns about those of the pods that pass the test: `2 pods VERB TEXT`.
fn warning(
    id: &'static str,
    pods: &[&Pod],
    test: impl Fn(&Pod) -> bool,
    verbs: [&str; 2],
    text: &str,
    hint: &str,
) -> Option<Finding> {
    let found: Vec<&Pod> = pods.iter().filter(|pod| test(pod)).copied().collect();
    let evidence = match found.len() {
        1 => format!("1 pod {} {text}", verbs[0]),
        count => format!("{count} pods {} {text}", verbs[1]),
    };
    finding(id, Severity::Warning, &found, evidence, hint)
}

fn finding(id: &'static str, severity: Severity, pods: &[&Pod], evidence: String, hint: &str) -> Option<Finding> {
    (!pods.is_empty()).then(|| {
        Finding::new(id, severity, evidence)
            .about(pods.iter().map(|p| p.reference()))
            .hint(hint)
    })
}

pub fn is_dns(pod: &Pod) -> bool {
    DNS.iter()
        .any(|(key, value)| pod.labels.get(*key).is_some_and(|v| v == value))
}

fn dns(facts: &Facts, planned: &[&Pod]) -> Option<Finding> {
    let serving = |pod: &Pod| pod.ready && pod.deletion.is_none() && is_dns(pod);
    let going: Vec<&Pod> = planned.iter().filter(|p| serving(p)).copied().collect();
    if facts.pods.iter().filter(|p| serving(p)).count() > going.len() {
        return None;
    }
    let evidence = match going.len() {
        1 => "this run evicts the last Ready replica of cluster DNS".to_owned(),
        n => format!("this run evicts all {n} Ready replicas of cluster DNS"),
    };
    let hint = "scale it up first, so that a replica runs on another node";
    finding("dns-down", Severity::Warning, &going, evidence, hint)
}

/// A workload with those of its Ready pods that leave.
type Workload<'a> = (String, Vec<&'a Pod>);

/// Controllers that lose every Ready pod. Single replicas are common, so one finding covers them all, and only those in
/// `kube-system` are a warning. Several replicas under a budget are left out: the budget keeps some of them available.
fn replicas(facts: &Facts, planned: &[&Pod]) -> Vec<Finding> {
    let serves = |pod: &&Pod| pod.ready && pod.is_living() && !is_dns(pod);
    let mut ready: BTreeMap<&str, usize> = BTreeMap::new();
    for owner in facts.pods.iter().filter(serves).filter_map(|p| p.owner.as_ref()) {
        *ready.entry(&owner.uid).or_default() += 1;
    }
    let mut going: BTreeMap<&str, Workload> = BTreeMap::new();
    for pod in planned.iter().copied().filter(|p| serves(p) && !p.mirror) {
        let lasting = |owner: &&Owner| !owner.is_daemon_set() && !is_job(owner);
        if let Some(owner) = pod.owner.as_ref().filter(lasting) {
            let group = going.entry(&owner.uid);
            group.or_insert_with(|| (workload(pod, owner), Vec::new())).1.push(pod);
        }
    }
    going.retain(|uid, (_, pods)| ready.get(uid) == Some(&pods.len()));
    let (mut many, single): (Vec<Workload>, Vec<_>) = going.into_values().partition(|(_, pods)| pods.len() > 1);
    let has_budget = |pod: &&Pod| facts.budgets_of(pod).next().is_some();
    many.retain(|(_, pods)| !pods.iter().all(has_budget));
    let in_system = |(_, pods): &Workload| pods[0].namespace == "kube-system";
    let (system, single): (Vec<Workload>, Vec<_>) = single.into_iter().partition(in_system);
    let evidence = match many.as_slice() {
        [(name, pods)] => format!("this run evicts all {} Ready replicas of {name}", pods.len()),
        _ => {
            let names = many.iter().map(|(name, pods)| format!("{name} ({})", pods.len()));
            format!("this run evicts all Ready replicas of {}", workloads(names.collect()))
        }
    };
    let hint = match facts.budgets {
        Seen::Known(_) => "they have no budget, so all can be down together; add a budget, or spread them over nodes",
        Seen::Unknown { .. } => "all of them can be down together; spread them over nodes",
    };
    let found = [
        only("system-replica", Severity::Warning, &system),
        finding("all-replicas", Severity::Info, &members(&many), evidence, hint),
        only("only-replica", Severity::Info, &single),
    ];
    found.into_iter().flatten().collect()
}

fn only(id: &'static str, severity: Severity, groups: &[Workload]) -> Option<Finding> {
    let names = workloads(groups.iter().map(|(name, _)| name.clone()).collect());
    let the = if groups.len() == 1 { "the" } else { "each" };
    let evidence = format!("the drain affects the only Ready replica of {names}");
    let hint = format!("after the eviction, {the} workload is unavailable until its replacement is Ready");
    finding(id, severity, &members(groups), evidence, &hint)
}

fn members<'a>(groups: &[Workload<'a>]) -> Vec<&'a Pod> {
    groups.iter().flat_map(|(_, pods)| pods.iter().copied()).collect()
}

/// `shop/web`, or `2 workloads: shop/api, shop/web`.
fn workloads(names: Vec<String>) -> String {
    match names.len() {
        1 => names.concat(),
        count => format!("{count} workloads: {}", named(names, NAMED)),
    }
}

/// The name of the Deployment instead of that of its ReplicaSet, which adds the hash of the template.
fn workload(pod: &Pod, owner: &Owner) -> String {
    let hash = pod.labels.get("pod-template-hash").map(|hash| format!("-{hash}"));
    let name = hash.and_then(|hash| owner.name.strip_suffix(&hash));
    format!("{}/{}", pod.namespace, name.unwrap_or(&owner.name))
}

/// Finished pods count as well: a finalizer keeps any pod object on the node.
fn finalizers(planned: &[&Pod]) -> Option<Finding> {
    let held: Vec<&Pod> = planned.iter().filter(|p| p.has_finalizers()).copied().collect();
    let finalizers = held.iter().flat_map(|pod| &pod.finalizers);
    let names: BTreeSet<&String> = finalizers.filter(|name| *name != JOB_TRACKING).collect();
    let more = match names.len().saturating_sub(NAMED) {
        0 => String::new(),
        more => format!(", {more} more"),
    };
    let names: Vec<String> = names.into_iter().take(NAMED).cloned().collect();
    let (pods, they) = match held.len() {
        1 => ("1 pod has".to_owned(), "it stays"),
        count => (format!("{count} pods have"), "they stay"),
    };
    let evidence = format!("{pods} {}{more}", with_removers(&names));
    let hint = format!(
        "{they} Terminating until the finalizers are removed; '{}' shows who should remove them",
        command("kubectl finalize pod", [])
    );
    finding("pod-finalizers", Severity::Warning, &held, evidence, &hint)
}

/// Whether the pod tolerates the cordon and its controller re-creates it at once.
fn returns(facts: &Facts, pod: &Pod) -> bool {
    let recreates = |owner: &Owner| !owner.is_daemon_set() && !owners::gone(facts, owner);
    pod.tolerates_cordon() && !pod.mirror && pod.owner.as_ref().is_some_and(recreates)
}

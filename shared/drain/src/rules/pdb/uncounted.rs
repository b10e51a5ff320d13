//! Pods that prevent the disruption controller from calculating a budget (condition `SyncFailed`).
//!
//! With `maxUnavailable` or a percentage it sums up `spec.replicas` of the controllers of all pods that the budget selects,
//! finished ones included, and gives up at the first that has none (`getExpectedScale`).

use std::collections::BTreeMap;

use upkeep::ui::list;

use crate::facts::{Budget, Owner, Pod, Workloads};

/// Built-in kinds with `spec.replicas`.
const COUNTED: [&str; 4] = ["Deployment", "ReplicaSet", "StatefulSet", "ReplicationController"];

/// So many owners, and pods of each, are named.
const NAMED: usize = 3;

#[derive(Debug)]
struct Uncounted<'a> {
    owner: &'a Owner,
    /// Whether the owner does not exist.
    missing: bool,
    pods: Vec<&'a Pod>,
}

impl Uncounted<'_> {
    fn is_finished_job(&self) -> bool {
        self.owner.kind == "Job" && self.pods.iter().all(|p| p.finished())
    }

    fn text(&self) -> String {
        let names = list(self.pods.iter().map(|p| &p.name), NAMED);
        let state = match (self.missing, self.is_finished_job()) {
            (true, _) => ", which does not exist",
            (false, true) => ", finished",
            (false, false) => "",
        };
        format!("{names} of {} {}{state}", self.owner.kind, self.owner.name)
    }
}

/// The message of the condition. Before Kubernetes 1.21 there is none, so the owners of the pods have to tell.
pub fn failure<'a>(budget: &'a Budget, selected: &[&Pod]) -> Option<&'a str> {
    let mut owners = selected.iter().filter_map(|pod| pod.owner.as_ref());
    let fails = budget.is_beta && !budget.threshold.is_a_number() && owners.any(|owner| !is_counted(owner, ""));
    budget
        .sync_failed
        .as_deref()
        .or(fails.then_some("it has no scale subresource"))
}

/// Why the pods cannot be counted, and what helps. `message` is that of the condition.
pub fn explain(message: &str, selected: &[&Pod], workloads: Option<&Workloads>) -> (String, String) {
    let mut groups = BTreeMap::<&Owner, Uncounted<'_>>::new();
    for pod in selected {
        let Some(owner) = pod.owner.as_ref() else { continue };
        let missing = workloads.is_some_and(|all| all.is_missing(owner)) || names_pod(message, pod);
        if missing || !is_counted(owner, message) {
            let group = groups.entry(owner).or_insert_with(|| Uncounted {
                owner,
                missing,
                pods: Vec::new(),
            });
            group.pods.push(pod);
        }
    }
    let groups: Vec<Uncounted<'_>> = groups.into_values().collect();
    if groups.is_empty() {
        let why = format!("the disruption controller cannot count its pods: {message}");
        let cure = "narrow its selector to pods of Deployments, ReplicaSets or StatefulSets";
        return (why, cure.into());
    }
    let who = list(groups.iter().map(Uncounted::text), NAMED);
    let why = format!("it also selects pods whose controller has no replica count: {who} ({message})");
    let finished = groups.iter().filter(|g| !g.missing && g.is_finished_job());
    let finished: Vec<&String> = finished.map(|g| &g.owner.name).collect();
    let delete = match finished.len() {
        0 => String::new(),
        1 => format!(" delete the finished Job {},", list(finished, NAMED)),
        _ => format!(" delete the finished Jobs {},", list(finished, NAMED)),
    };
    let cure = format!("narrow its selector to exclude these pods,{delete} or set minAvailable to a number");
    (why, cure)
}

/// `found no controllers for pod "web-1"`.
fn names_pod(message: &str, pod: &Pod) -> bool {
    message.starts_with("found no controllers for pod") && message.contains(&format!("\"{}\"", pod.name))
}

/// Whether the owner has a replica count. For custom resources only the message tells:
/// `kafkas.kafka.strimzi.io does not implement the scale subresource`.
fn is_counted(owner: &Owner, message: &str) -> bool {
    if crate::rules::operators::is_own(owner) {
        return COUNTED.contains(&owner.kind.as_str());
    }
    let resource = message.split_whitespace().next().unwrap_or_default();
    let group = resource.split_once('.').map_or("", |(_, group)| group);
    !message.contains("scale subresource") || group != owner.group()
}

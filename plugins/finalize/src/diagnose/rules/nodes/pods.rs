//! A pod that is being deleted: its grace period, and the kubelet that has to confirm that it has stopped.

use std::collections::BTreeMap;

use upkeep::{report::ObjRef, sandbox, ui::human_duration};

use super::kubelets::{self, Kubelet};
use crate::{
    diagnose::{
        Actor, Answered, Cause, CauseKey, Draft, Liveness, Lookup,
        rules::{cause_of, controller::by_lease, first_finalizers},
    },
    facts::{Item, Object, Query, answer::silent},
    remedy::{Force, Remedy},
};

/// How long the pod garbage collector may take for the pods of a node that does not exist, in seconds: it runs every 20
/// s, and waits 40 s before it treats the node as deleted.
const COLLECTED: i64 = 90;
/// How long a kubelet may take to confirm that a pod has stopped, in seconds, if this user may not read its node.
const REPORTED: i64 = 30;
/// For more nodes than this, one list is cheaper than a request for each.
const ONE_BY_ONE: usize = 16;

pub enum Stopping {
    /// It needs nothing but time, and why.
    Progressing(String),
    Held(CauseKey),
}

/// What a pod waits for. Nothing if it does not wait for a kubelet.
pub fn stopping(lookup: &Lookup<'_>, draft: &mut Draft, item: Item<'_>) -> Option<Stopping> {
    let stopping = judge(lookup, draft, item).ok().flatten();
    if let Some(Stopping::Progressing(why)) = &stopping {
        draft.add_progressing(item.reference(), why);
    }
    stopping
}

fn judge(lookup: &Lookup<'_>, draft: &mut Draft, item: Item<'_>) -> Answered<Option<Stopping>> {
    let progressing = |why: &str| Ok(Some(Stopping::Progressing(why.to_owned())));
    // The deletionTimestamp of a pod is at the end of its grace period.
    let deadline = item.deletion_timestamp.filter(|_| item.grace_period.unwrap_or(0) > 0);
    let Some(deadline) = deadline else { return Ok(None) };
    let over = lookup.seconds_since(deadline);
    // A machine that is powered off does not need the grace period.
    let is_off = || {
        lookup
            .node_of(item.object)
            .is_ok_and(|node| node.is_some_and(|node| is_powered_off(lookup, node)))
    };
    if over < 0 && !is_off() {
        let left = human_duration(std::time::Duration::from_secs(over.unsigned_abs()));
        return progressing(&format!("its grace period ends in {left}"));
    }
    let node = match lookup.node_of(item.object)? {
        None => return Ok(None),
        Some("") => return progressing("it has no node, so the pod garbage collector deletes it"),
        Some(node) => node,
    };
    match kubelets::kubelet(lookup, node)? {
        Kubelet::Missing if over < COLLECTED => {
            progressing("its node does not exist, so the pod garbage collector deletes it")
        }
        Kubelet::Unreadable(_) if over < REPORTED => {
            let ago = human_duration(std::time::Duration::from_secs(over.unsigned_abs()));
            progressing(&format!("its grace period ended {ago} ago"))
        }
        kubelet => Ok(Some(Stopping::Held(unconfirmed(lookup, draft, item, node, &kubelet)?))),
    }
}

fn is_powered_off(lookup: &Lookup<'_>, node: &str) -> bool {
    lookup.facts.powered_off.iter().any(|off| off == node)
}

/// Pods that are not being deleted yet: whether their kubelets could confirm that they have stopped.
pub fn silent_kubelets<'a>(
    lookup: &Lookup<'_>,
    draft: &mut Draft,
    pods: impl Iterator<Item = Item<'a>>,
) -> Answered<()> {
    let mut by_node: BTreeMap<&str, Vec<Item<'_>>> = BTreeMap::new();
    for pod in pods {
        if let Some(node) = lookup.node_of(pod.object)?.filter(|node| !node.is_empty()) {
            by_node.entry(node).or_default().push(pod);
        }
    }
    if by_node.len() > ONE_BY_ONE
        && let Ok(all) = lookup.ready()?
    {
        let silent: Vec<&str> = silent(all);
        by_node.retain(|node, _| silent.contains(node));
    }
    // A missing answer must not keep the other nodes from noting their queries.
    for (node, pods) in by_node {
        if let Ok(kubelet @ Kubelet::Stopped { .. }) = kubelets::kubelet(lookup, node) {
            for pod in pods {
                unconfirmed(lookup, draft, pod, node, &kubelet).ok();
            }
        }
    }
    Ok(())
}

/// The cause of all pods of a node without a kubelet that confirms that they have stopped.
fn unconfirmed(
    lookup: &Lookup<'_>,
    draft: &mut Draft,
    item: Item<'_>,
    node: &str,
    kubelet: &Kubelet,
) -> Answered<CauseKey> {
    let (id, summary, actor, remedies) = match kubelet {
        Kubelet::Missing => {
            let (actor, remedies) = collector(lookup)?;
            let summary = format!("node/{node} does not exist, so no kubelet can confirm that its pods have stopped");
            ("node-missing", summary, actor, remedies)
        }
        _ => {
            let remedies = kubelets::remedies(lookup, node, kubelet)?;
            let summary = format!("the kubelet of node/{node} has not confirmed that its pods have stopped");
            ("silent-kubelet", summary, actor(node, kubelet), remedies)
        }
    };
    let key = CauseKey::new(id, ObjRef::cluster("node", node, ""));
    let cause = Cause::new(key, vec![item.reference()], summary);
    let key = draft.add(cause.actor(actor).remedies(remedies));
    if let Kubelet::Reporting(_) = kubelet
        && let Some(event) = network_failure(lookup, item, node)
        && let Some(cause) = draft.causes.get_mut(&key).filter(|cause| cause.evidence.is_empty())
    {
        cause.evidence.push(format!("{}: {event}", item.reference()));
        cause
            .remedies
            .insert(0, Remedy::by_hand(Force::Repair, sandbox::hint(node).to_string()));
    }
    Ok(key)
}

/// Only the first few pods of a node are checked.
fn network_failure(lookup: &Lookup<'_>, item: Item<'_>, node: &str) -> Option<String> {
    if lookup.sample(item, node) != item.key() {
        return None;
    }
    let query = Query::Events {
        namespace: item.namespace.clone()?,
        uid: item.uid.clone(),
    };
    sandbox::network_failure(&lookup.all(&query).ok()?.ok()?, &item.uid)
}

pub fn actor(node: &str, kubelet: &Kubelet) -> Actor {
    let (liveness, evidence) = match kubelet {
        Kubelet::Missing => (Liveness::Dead, "the node does not exist"),
        Kubelet::Unreadable(why) => (Liveness::Unreadable, why.as_str()),
        Kubelet::Reporting(evidence) => (Liveness::Alive, evidence.as_str()),
        // It may be the control plane that is cut off.
        Kubelet::Stopped {
            evidence,
            doubt: Some(_),
            ..
        } => (Liveness::Unknown, evidence.as_str()),
        Kubelet::Stopped { evidence, .. } => (Liveness::Dead, evidence.as_str()),
    };
    Actor::new(format!("the kubelet of node/{node}"), liveness, evidence)
}

/// The pod garbage collector deletes the pods of a node that does not exist.
fn collector(lookup: &Lookup<'_>) -> Answered<(Actor, Vec<Remedy>)> {
    let (liveness, evidence) = by_lease(lookup, "kube-system", "kube-controller-manager")?;
    let name = "the pod garbage collector in kube-controller-manager";
    let way = "check kube-controller-manager: its pod garbage collector force-deletes the pods of missing nodes";
    let remedies = vec![Remedy::by_hand(Force::Repair, way)];
    Ok((Actor::new(name, liveness, evidence), remedies))
}

/// Whether a pod is still within its grace period: until then nothing else holds it.
pub fn has_time(lookup: &Lookup<'_>, object: &Object) -> bool {
    let deadline = object.deletion_timestamp;
    object.grace_period.unwrap_or(0) > 0 && deadline.is_some_and(|deadline| lookup.seconds_since(deadline) < 0)
}

/// What holds a pod that is being deleted: why it only needs time, and the causes.
pub fn holders(lookup: &Lookup<'_>, draft: &mut Draft, object: &Object) -> (Option<String>, Vec<CauseKey>) {
    let Some(kind) = lookup.discovery().find("pods") else {
        return (None, Vec::new());
    };
    let item = Item::new(kind, object);
    draft.judge_later(item);
    let mut causes = Vec::new();
    if !has_time(lookup, object) {
        let finalizers = first_finalizers(lookup, object).into_iter();
        causes.extend(finalizers.map(|name| cause_of(item, name)));
    }
    match stopping(lookup, draft, item) {
        Some(Stopping::Progressing(why)) => (Some(why), causes),
        Some(Stopping::Held(key)) => {
            causes.push(key);
            (None, causes)
        }
        None => (None, causes),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::diagnose::testing::{Cluster, ago, check, deleting, node};

    #[test]
    fn pods_that_wait_for_a_kubelet() {
        let pod = |deadline: i64, node: &str| {
            let mut pod = deleting("web", &[], json!({"spec": {"nodeName": node, "containers": []}}));
            pod["metadata"]["deletionTimestamp"] = json!(ago(deadline));
            pod["metadata"]["deletionGracePeriodSeconds"] = json!(30);
            Cluster::of("pods", pod)
        };
        let silent = |cluster: Cluster| cluster.with_all([node("n1", 600), node("n2", 0), node("n3", 0)]);
        check([
            ("it has time", pod(-10, "n1"), &["progressing pod shop/web"]),
            ("it has no node", pod(60, ""), &["progressing pod shop/web"]),
            (
                "its node was just deleted",
                pod(60, "n1"),
                &["progressing pod shop/web"],
            ),
            ("its node was deleted", pod(600, "n1"), &["node-missing (Unknown)"]),
            (
                "its kubelet has stopped reporting",
                silent(pod(60, "n1")),
                &["silent-kubelet (Dead): TaintOutOfService"],
            ),
            (
                "its kubelet reports",
                silent(pod(60, "n2")),
                &["silent-kubelet (Alive)"],
            ),
            (
                "its node is unreadable",
                pod(60, "n1").forbids("get nodes"),
                &["silent-kubelet (Unreadable)"],
            ),
        ]);
    }
}

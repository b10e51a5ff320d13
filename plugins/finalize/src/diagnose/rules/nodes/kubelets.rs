//! Whether the kubelet of a node is reporting, and whether the node may be tainted as out of service, which
//! force-deletes its pods.

use std::collections::BTreeSet;

use k8s_openapi::{
    api::{coordination::v1::Lease, core::v1 as core},
    jiff::Timestamp,
};
use upkeep::{
    client::Feature,
    finding::Finding,
    hint::{Hints, Remark, remark, say},
    node::{self, Doubt, LEASE_NAMESPACE, Ready},
    report::ObjRef,
    ui::{list, plural},
};

use crate::{
    diagnose::{Answered, Draft, Lookup},
    facts::{Key, Pod, answer::silent},
    knowledge::Risk,
    remedy::{Fix, Force, Remedy},
    words::age,
};

/// How many namespaces and pods are named.
const NAMED: usize = 5;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Kubelet {
    /// The node does not exist.
    Missing,
    Unreadable(String),
    /// With the evidence.
    Reporting(String),
    Stopped {
        /// UID of the node.
        uid: String,
        /// When it has last renewed its Lease.
        renewed: Option<Timestamp>,
        evidence: String,
        /// Why the node must not be tainted although its kubelet has stopped reporting.
        doubt: Option<Remark>,
    },
}

pub fn kubelet(lookup: &Lookup<'_>, name: &str) -> Answered<Kubelet> {
    let node = match lookup.typed::<core::Node>(&Key::cluster("", "nodes", name))? {
        Ok(node) => node,
        Err(failure) if failure.is_not_found() => return Ok(Kubelet::Missing),
        Err(failure) => return Ok(Kubelet::Unreadable(failure.message.clone())),
    };
    let (ready, since) = Ready::of_node(&node);
    if ready != Ready::Unknown {
        let since = since.map(|at| format!(" for {}", age(lookup.seconds_since(at))));
        return Ok(Kubelet::Reporting(format!(
            "Ready is {ready}{}",
            since.unwrap_or_default()
        )));
    }
    // Queried together.
    let lease = lookup.typed::<Lease>(&Key::of_lease(LEASE_NAMESPACE, name));
    let all = lookup.ready();
    let renewed = match lease? {
        Ok(lease) => Ok(lease.spec.and_then(|s| s.renew_time).map(|t| t.0)),
        Err(failure) if failure.is_not_found() => Ok(None),
        Err(failure) => Err(failure),
    };
    let all = all?;
    let at = renewed.ok().flatten();
    let unavailable = |all: &[(String, Ready)]| node::unexplained(&silent(all), &lookup.facts.confirmed_off);
    let judged = node::Kubelet {
        ready,
        renewed: at.map(Timestamp::as_millisecond),
        unread: renewed.err().map(|failure| failure.message.as_str()),
        unavailable: all.ok().map(|all| (unavailable(all), all.len())),
    };
    let now = lookup.facts.now;
    let doubt = match (node::doubt(&judged, now), all) {
        (Some(doubt @ Doubt::Renewed(_)), _) => return Ok(Kubelet::Reporting(doubt.to_string())),
        (Some(doubt @ Doubt::CutOff(..)), Ok(all)) => {
            let silent = silent(all);
            let how = node::how_to_confirm(&silent, &format!("--powered-off={}", silent.join(",")));
            Some(remark(doubt.to_string(), how.unwrap_or_default()))
        }
        (Some(doubt), _) => Some(doubt.to_string().into()),
        (None, Err(failure)) => Some(
            format!(
                "cannot determine how many nodes have stopped reporting: {}",
                failure.message
            )
            .into(),
        ),
        (None, Ok(_)) => None,
    };
    Ok(Kubelet::Stopped {
        uid: node.metadata.uid.unwrap_or_default(),
        renewed: at,
        evidence: node::evidence(now, since, at),
        doubt,
    })
}

/// The remedies for pods of a node whose kubelet does not confirm that they have stopped.
pub fn remedies(lookup: &Lookup<'_>, name: &str, kubelet: &Kubelet) -> Answered<Vec<Remedy>> {
    let by_hand = |text: String| Remedy::by_hand(Force::Repair, text);
    let back = || by_hand(format!("repair node/{name}, so that its kubelet reports again"));
    Ok(match kubelet {
        Kubelet::Missing => Vec::new(),
        Kubelet::Unreadable(_) => vec![by_hand(format!(
            "ask for permission to get nodes, then check whether node/{name} is Ready"
        ))],
        Kubelet::Reporting(_) => vec![by_hand(format!(
            "check the kubelet log on node/{name}: the kubelet is reporting, but has not confirmed that the pod has \
             stopped"
        ))],
        Kubelet::Stopped { doubt: Some(doubt), .. } => vec![
            back(),
            Remedy::by_hand(
                Force::Repair,
                say(format!("cannot taint node/{name} as out of service: {}", doubt.text)).and(&doubt.hints),
            ),
        ],
        Kubelet::Stopped { uid, renewed, .. } => vec![back(), taint(lookup, name, uid, *renewed)?],
    })
}

/// The taint force-deletes every pod of the node, in all namespaces.
fn taint(lookup: &Lookup<'_>, name: &str, uid: &str, renewed: Option<Timestamp>) -> Answered<Remedy> {
    let (forced, lost) = match lookup.pods_on(name)? {
        Ok(pods) => {
            let forced: Vec<&Pod> = pods.iter().filter(|pod| pod.is_forced_off()).collect();
            let namespaces = forced.iter().filter_map(|pod| pod.object.namespace.as_deref());
            let namespaces: BTreeSet<&str> = namespaces.collect();
            let text = match forced.len() {
                0 => String::new(),
                count => format!(
                    "force-deletes its {} in {} ({}) and ",
                    plural(count, "pod"),
                    plural(namespaces.len(), "namespace"),
                    list(namespaces, NAMED)
                ),
            };
            let target = lookup.target().id();
            let lost = forced.iter().filter(|pod| pod.is_lost_beside(&target));
            (text, lost.map(|pod| named(pod)).collect::<Vec<String>>())
        }
        Err(failure) => {
            let text = format!(
                "force-deletes all its pods in all namespaces (cannot count them: {}) and ",
                failure.message
            );
            (text, Vec::new())
        }
    };
    let lost = match lost.len() {
        0 => String::new(),
        count => format!(
            "; finalize first saves {} that no controller re-creates ({})",
            plural(count, "pod"),
            list(lost, NAMED)
        ),
    };
    let delay: &str = if Feature::OutOfServiceTaint.is_missing(lookup.facts.release) {
        " after six minutes"
    } else {
        ""
    };
    let text = format!(
        "taint node/{name} as out of service until the run ends, which {forced}detaches its volumes{delay}{lost}; only \
         if its machine is confirmed to be powered off (--powered-off={name})"
    );
    let fix = Fix::TaintOutOfService {
        node: name.to_owned(),
        uid: uid.to_owned(),
        renewed,
    };
    Ok(Remedy::fix(Force::Repair, text, fix).risk(Risk::Data))
}

fn named(pod: &Pod) -> String {
    let namespace = pod.object.namespace.as_deref().unwrap_or_default();
    format!("{namespace}/{}", pod.object.name)
}

/// Refuses the nodes of `--powered-off` that must not be tainted.
pub fn powered_off(lookup: &Lookup<'_>, draft: &mut Draft) {
    for name in &lookup.facts.powered_off {
        let Ok(kubelet) = kubelet(lookup, name) else { continue };
        let (id, evidence, hint) = match &kubelet {
            Kubelet::Missing => (
                "no-such-node",
                format!("cannot taint node/{name} as out of service: it does not exist"),
                "re-run without --powered-off: the pod garbage collector of kube-controller-manager force-deletes the \
                 pods of a missing node within about a minute",
            ),
            Kubelet::Unreadable(why) => (
                "fence-unread",
                format!("cannot read node/{name}: {why}"),
                "ask for permission to get and list nodes",
            ),
            Kubelet::Reporting(evidence) => (
                "not-off",
                format!("node/{name} is not powered off: its kubelet is reporting ({evidence})"),
                "Kubernetes takes up to a minute to notice that a machine is powered off: re-run then, or without \
                 --powered-off",
            ),
            Kubelet::Stopped { doubt: Some(doubt), .. } => (
                "fence-doubt",
                format!("cannot taint node/{name} as out of service: {}", doubt.text),
                "check the control plane and its network first, or re-run without --powered-off",
            ),
            Kubelet::Stopped { doubt: None, .. } => continue,
        };
        let how: Hints = match &kubelet {
            Kubelet::Stopped { doubt: Some(doubt), .. } => doubt.hints.clone(),
            _ => Hints::default(),
        };
        draft.notes.push(
            Finding::refusal(id, evidence)
                .about([ObjRef::cluster("node", name, "")])
                .hint(say(hint).and(how)),
        );
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use upkeep::about::Minor;

    use crate::diagnose::testing::{Cluster, check, deleting, node};

    #[test]
    fn each_release_has_the_step() {
        let server = |release: Option<Minor>| {
            let mut pod = deleting("web", &[], json!({"spec": {"nodeName": "n1", "containers": []}}));
            pod["metadata"]["deletionGracePeriodSeconds"] = json!(30);
            let mut cluster = Cluster::of("pods", pod);
            cluster.facts.release = release;
            cluster.with_all([node("n1", 600), node("n2", 0), node("n3", 0)])
        };
        let taint = "silent-kubelet (Dead): TaintOutOfService";
        check([
            ("old", server(Some(Minor::of(1, 25))), &[taint]),
            ("beta", server(Some(Minor::of(1, 27))), &[taint]),
            ("new", server(Some(Minor::of(1, 28))), &[taint]),
            ("unknown", server(None), &[taint]),
        ]);
    }

    #[test]
    fn nodes_that_are_said_to_be_off() {
        let off = |name: &str| {
            let mut cluster = Cluster::of("configmaps", deleting("x", &["example.com/f"], json!({})));
            cluster.facts.powered_off = vec![name.to_owned()];
            cluster.with_all([node("n1", 600), node("n2", 0), node("n3", 0)])
        };
        let finalizer = "finalizer (Unknown): RemoveFinalizer";
        check([
            ("silent", off("n1"), &[finalizer]),
            ("reporting", off("n2"), &[finalizer, "note not-off"]),
            ("missing", off("n9"), &[finalizer, "note no-such-node"]),
            (
                "unreadable",
                off("n1").forbids("get nodes"),
                &[finalizer, "note fence-unread"],
            ),
            (
                "others unreadable",
                off("n1").forbids("list nodes"),
                &[finalizer, "note fence-doubt"],
            ),
        ]);
    }
}

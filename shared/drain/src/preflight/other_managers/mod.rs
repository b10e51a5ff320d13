//! Other users and controllers that manage or work on the nodes, and nodes whose kubelets report not Ready.

#[cfg(test)]
mod tests;

use k8s_openapi::jiff::Timestamp;
use serde_json::Value;
use upkeep::{finding::Finding, report::ObjRef, ui::plural};

use crate::facts::{Facts, Node, Ready};

/// Annotation of kured's DaemonSet that holds its lock (default of `--lock-annotation`).
pub const KURED_LOCK: &str = "weave.works/kured-node-lock";

/// One finding for all nodes that it applies to.
struct Group {
    id: &'static str,
    /// `{}` becomes `1 node` or `3 nodes`; the details follow in parentheses.
    text: &'static str,
    hint: &'static str,
    /// The evidence on the node, possibly empty; `None` if the finding does not apply to it.
    detail: fn(&Facts, &Node) -> Option<String>,
}

const GROUPS: [Group; 10] = [
    Group {
        id: "node-deleting",
        text: "deletion of {} has already started",
        hint: "another user or controller started it; the finalizers of the node show who",
        detail: |_, node| node.deleting.then(String::new),
    },
    Group {
        id: "node-not-ready",
        text: "the kubelet reports {} as not Ready",
        hint: "pods there can still terminate gracefully, but may take longer",
        detail: |_, node| (node.ready == Ready::False).then(String::new),
    },
    Group {
        id: "autoscaler-removing",
        text: "the cluster autoscaler is removing {}",
        hint: "it drains and deletes the node itself",
        detail: |_, node| tainted(node, "ToBeDeletedByClusterAutoscaler"),
    },
    Group {
        id: "karpenter-removing",
        text: "Karpenter is replacing {}",
        hint: "it drains and deletes the node itself",
        detail: |_, node| tainted(node, "karpenter.sh/disrupted").or_else(|| tainted(node, "karpenter.sh/disruption")),
    },
    Group {
        id: "managed-by-cluster-api",
        text: "Cluster API manages {}",
        hint: "it may remediate or replace the node meanwhile; to remove the node, delete its Machine",
        detail: |_, node| {
            // The second key is that of OpenShift's machine API, whose objects have the same kind.
            let keys = ["cluster.x-k8s.io/machine", "machine.openshift.io/machine"];
            let named = keys.iter().find_map(|key| node.annotations.get(*key));
            let named = named.map(String::as_str).or_else(|| owned(node, "Machine"));
            Some(format!("machine {}", named?))
        },
    },
    Group {
        id: "managed-by-karpenter",
        text: "Karpenter manages {}",
        hint: "it may add or remove nodes meanwhile; to remove the node, delete its NodeClaim",
        detail: |_, node| {
            let pool = node.labels.get("karpenter.sh/nodepool");
            let claim = || Some(format!("node claim {}", owned(node, "NodeClaim")?));
            pool.map(|pool| format!("node pool {pool}")).or_else(claim)
        },
    },
    Group {
        id: "kured-lock",
        text: "kured has locked {} for a reboot",
        hint: "wait for the reboot: kured uncordons the node afterwards, even during this run",
        detail: |facts, node| {
            let holder = facts.daemon_sets.items().iter().find(|set| {
                let lock = set.annotations.get(KURED_LOCK);
                lock.is_some_and(|lock| kured_holds(lock, &node.name, facts.now.as_second()))
            })?;
            Some(format!("daemonset {}/{}", holder.namespace, holder.name))
        },
    },
    Group {
        id: "kured-reboot",
        text: "kured is about to reboot {}",
        hint: "wait for the reboot: kured uncordons the node afterwards, even during this run",
        detail: |_, node| {
            let key = "weave.works/kured-reboot-in-progress";
            node.annotations.contains_key(key).then(String::new)
        },
    },
    Group {
        id: "node-maintenance",
        text: "the node maintenance operator is maintaining {}",
        hint: "it also cordons and drains the node; delete the NodeMaintenance to stop it",
        detail: |facts, node| Some(format!("nodemaintenance {}", facts.maintenances.get(&node.name)?)),
    },
    Group {
        id: "remediation-lease",
        text: "a remediation or maintenance lease holds {}",
        hint: "another operator is working on the node; wait until it releases the lease",
        detail: |facts, node| Some(format!("holder {}", facts.leases.get(&node.name)?)),
    },
];

pub fn other_managers(facts: &Facts) -> Vec<Finding> {
    GROUPS.iter().filter_map(|group| find(group, facts)).collect()
}

fn find(group: &Group, facts: &Facts) -> Option<Finding> {
    let nodes = facts.targets.iter();
    let found = nodes.filter_map(|node| Some((node.reference(), (group.detail)(facts, node)?)));
    let (nodes, mut details): (Vec<ObjRef>, Vec<String>) = found.unzip();
    details.retain(|detail| !detail.is_empty());
    details.dedup();
    let mut text = group.text.replace("{}", &plural(nodes.len(), "node"));
    if !details.is_empty() {
        text += &format!(" ({})", details.join(", "));
    }
    (!nodes.is_empty()).then(|| Finding::warning(group.id, text).about(nodes).hint(group.hint))
}

fn tainted(node: &Node, key: &str) -> Option<String> {
    node.taints.iter().any(|t| t.key == key).then(|| format!("taint {key}"))
}

fn owned<'a>(node: &'a Node, kind: &str) -> Option<&'a str> {
    let owner = node.owners.iter().find(|(k, _)| k == kind);
    owner.map(|(_, name)| name.as_str())
}

/// One lock, or with `--concurrency` several under `locks`. A lock with a TTL (nanoseconds) expires.
pub fn kured_holds(annotation: &str, node: &str, now: i64) -> bool {
    let Ok(value) = serde_json::from_str::<Value>(annotation) else {
        return false;
    };
    let several = value["locks"].as_array().into_iter().flatten();
    std::iter::once(&value).chain(several).any(|lock| {
        let ttl = lock["TTL"].as_i64().unwrap_or(0) / 1_000_000_000;
        let created = lock["created"].as_str();
        let created = created.and_then(|at| at.parse::<Timestamp>().ok());
        let over = ttl > 0 && created.is_some_and(|at| now - at.as_second() >= ttl);
        lock["nodeID"] == node && !over
    })
}

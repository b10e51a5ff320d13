//! Labels and annotations that tell other tools not to disrupt a pod or a node.
//!
//! Like `kubectl drain`, evacuate evicts such pods anyway. Their owners had a reason, so the user is warned first.

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use upkeep::{args::parse_duration, finding::Finding, report::ObjRef, ui::plural};

use crate::facts::{Node, Pod};

type Labels = BTreeMap<String, String>;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum On {
    Label,
    Annotation,
}

struct Mark {
    id: &'static str,
    on: On,
    key: &'static str,
    /// Whether the value opts out.
    means: fn(&str) -> bool,
    /// What it tells which tool; `{}` becomes `1 pod` or `3 nodes`.
    asks: &'static str,
}

const PODS: [Mark; 9] = [
    Mark {
        id: "mark-safe-to-evict",
        on: On::Annotation,
        key: "cluster-autoscaler.kubernetes.io/safe-to-evict",
        means: |v| v == "false",
        asks: "the cluster autoscaler and draino must not evict {}",
    },
    Mark {
        id: "mark-safe-to-evict-on-completion",
        on: On::Annotation,
        key: "cluster-autoscaler.kubernetes.io/safe-to-evict",
        means: |v| v == "on-completion",
        asks: "the cluster autoscaler must let {} finish",
    },
    Mark {
        id: "mark-karpenter-do-not-disrupt",
        on: On::Annotation,
        key: "karpenter.sh/do-not-disrupt",
        means: |v| v == "true" || is_duration(v),
        asks: "Karpenter must not disrupt {}",
    },
    Mark {
        id: "mark-karpenter-do-not-evict",
        on: On::Annotation,
        key: "karpenter.sh/do-not-evict",
        means: |v| v == "true",
        asks: "older versions of Karpenter must not evict {}",
    },
    Mark {
        id: "mark-cluster-api-skip",
        on: On::Label,
        key: "cluster.x-k8s.io/drain",
        means: |v| v.eq_ignore_ascii_case("skip"),
        asks: "Cluster API must skip {} when it drains",
    },
    Mark {
        id: "mark-cluster-api-wait-completed",
        on: On::Label,
        key: "cluster.x-k8s.io/drain",
        means: |v| v.eq_ignore_ascii_case("wait-completed"),
        asks: "Cluster API must let {} finish when it drains",
    },
    Mark {
        id: "mark-draino",
        on: On::Annotation,
        key: "node-lifecycle.datadoghq.com/do-not-evict-pod",
        means: |v| v == "true",
        asks: "draino must not evict {}",
    },
    Mark {
        id: "mark-descheduler",
        on: On::Annotation,
        key: "descheduler.alpha.kubernetes.io/prefer-no-eviction",
        // The descheduler checks the key only.
        means: |_| true,
        asks: "the descheduler should avoid evicting {}",
    },
    Mark {
        id: "mark-agones",
        on: On::Label,
        key: "agones.dev/safe-to-evict",
        means: |v| v == "false",
        asks: "Agones protects {} from eviction",
    },
];

const NODES: [Mark; 5] = [
    Mark {
        id: "mark-scale-down-disabled",
        on: On::Annotation,
        key: "cluster-autoscaler.kubernetes.io/scale-down-disabled",
        means: |v| v == "true",
        asks: "the cluster autoscaler must not remove {}",
    },
    Mark {
        id: "mark-karpenter-node",
        on: On::Annotation,
        key: "karpenter.sh/do-not-disrupt",
        means: |v| v == "true" || is_duration(v),
        asks: "Karpenter must not disrupt {}",
    },
    Mark {
        id: "mark-karpenter-node-consolidate",
        on: On::Annotation,
        key: "karpenter.sh/do-not-consolidate",
        means: |v| v == "true",
        asks: "older versions of Karpenter must not consolidate {}",
    },
    Mark {
        id: "mark-draino-node",
        on: On::Label,
        key: "node-lifecycle.datadoghq.com/enabled",
        means: |v| v == "false",
        asks: "draino must ignore {}",
    },
    Mark {
        id: "mark-medik8s-node",
        on: On::Label,
        key: "remediation.medik8s.io/exclude-from-remediation",
        means: |v| v == "true",
        asks: "medik8s must not remediate {}, as during maintenance",
    },
];

/// One finding per label or annotation on planned pods and on the nodes to be drained.
pub fn opt_outs(planned: &[&Pod], targets: &[Node]) -> Vec<Finding> {
    let pods = planned.iter().filter(|p| !p.finished());
    let pods: Vec<_> = pods.map(|p| (&p.labels, &p.annotations, p.reference())).collect();
    let nodes = targets.iter().map(|n| (&n.labels, &n.annotations, n.reference()));
    let nodes: Vec<_> = nodes.collect();
    let of_pods = PODS.iter().filter_map(|mark| find(mark, &pods, "pod"));
    let of_nodes = NODES.iter().filter_map(|mark| find(mark, &nodes, "node"));
    of_pods.chain(of_nodes).collect()
}

fn find(mark: &Mark, objects: &[(&Labels, &Labels, ObjRef)], noun: &str) -> Option<Finding> {
    let (mut marked, mut values) = (Vec::new(), BTreeSet::new());
    for (labels, annotations, object) in objects {
        let map = if mark.on == On::Label { labels } else { annotations };
        if let Some(value) = map.get(mark.key).filter(|value| (mark.means)(value)) {
            marked.push(object.clone());
            values.insert(value.as_str());
        }
    }
    values.remove("");
    let values: Vec<&str> = values.into_iter().collect();
    let equals = if values.is_empty() { "" } else { "=" };
    let who = mark.asks.replace("{}", &plural(marked.len(), noun));
    let text = format!("{who} ({}{equals}{})", mark.key, values.join("|"));
    let hint: &str = "evictions ignore such labels and annotations, so check with their owners";
    (!marked.is_empty()).then(|| Finding::warning(mark.id, text).about(marked).hint(hint))
}

/// `30m`, `1h30m`: Karpenter counts it from the pod's start; whether it has passed is not checked here.
fn is_duration(text: &str) -> bool {
    parse_duration(text).is_ok_and(|duration| !duration.is_zero())
}

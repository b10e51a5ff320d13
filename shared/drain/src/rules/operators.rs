//! Operators that can change what a budget allows, because they own the budget or pods that it selects.
//!
//! Operators move labels between pods, delete or replace budgets, and move pods themselves once the node is cordoned
//! (CloudNativePG, Longhorn, Rook, Strimzi). Their next step is unknown, so evacuate waits instead of refusing.
//!
//! Any custom resource counts as such an owner, unless [`known`] says that it does not react. Known operators are also
//! recognised by their labels.
//!
//! Any user of the namespace can write ownerReferences and labels. They only appear in hints and choose between a refusal
//! and waiting; nothing is forced because of them.

use std::{collections::BTreeMap, fmt};

use super::known;
use crate::facts::{Budget, Owner, Pod, Workloads};

/// API groups that kube-apiserver itself serves. Custom resources can use other groups of `k8s.io` (the Gateway API), so
/// full names are compared.
const OWN_GROUPS: [&str; 23] = [
    "",
    "admissionregistration.k8s.io",
    "apiextensions.k8s.io",
    "apiregistration.k8s.io",
    "apps",
    "authentication.k8s.io",
    "authorization.k8s.io",
    "autoscaling",
    "batch",
    "certificates.k8s.io",
    "coordination.k8s.io",
    "discovery.k8s.io",
    "events.k8s.io",
    "extensions",
    "flowcontrol.apiserver.k8s.io",
    "networking.k8s.io",
    "node.k8s.io",
    "policy",
    "rbac.authorization.k8s.io",
    "resource.k8s.io",
    "scheduling.k8s.io",
    "storage.k8s.io",
    "storagemigration.k8s.io",
];

/// The longest name that the API allows; an ownerReference may contain any text.
const LONGEST: usize = 253;

/// Whether a controller of Kubernetes itself acts on the owner.
pub fn is_own(owner: &Owner) -> bool {
    OWN_GROUPS.contains(&owner.group())
}

/// Names an operator after "the operator of": by its custom resource, or by the object that has its labels.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Operator(String);

impl fmt::Display for Operator {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl Operator {
    fn of(owner: &Owner, workloads: Option<&Workloads>) -> Option<Self> {
        let first = (!is_own(owner)).then_some(owner);
        let above = || workloads?.chain(owner).find(|owner| !is_own(owner));
        let found = first.or_else(above).filter(|found| !known::is_passive(found))?;
        let cut = |text: &str| text.chars().take(LONGEST).collect::<String>();
        Some(Self(format!(
            "{} {} ({})",
            cut(&found.kind),
            cut(&found.name),
            cut(found.group())
        )))
    }

    fn by_labels(kind: &str, name: &str, labels: &BTreeMap<String, String>) -> Option<Self> {
        let known = known::reacting(labels)?;
        Some(Self(format!("{kind} {name} ({}, which {})", known.name, known.does)))
    }

    pub fn of_budget(budget: &Budget, workloads: Option<&Workloads>) -> Option<Self> {
        let owner = budget.owners.iter().find_map(|owner| Self::of(owner, workloads));
        owner.or_else(|| Self::by_labels("budget", &budget.name, &budget.labels))
    }

    pub fn of_pod(pod: &Pod, workloads: Option<&Workloads>) -> Option<Self> {
        let owner = pod.owner.as_ref().and_then(|owner| Self::of(owner, workloads));
        owner.or_else(|| Self::by_labels("pod", &pod.name, &pod.labels))
    }
}

/// Whether `--surge` may be able to move the pod: no other kind than a Deployment is known to own its ReplicaSet.
pub fn may_surge(pod: &Pod, workloads: &Workloads) -> bool {
    let set = pod.owner.as_ref().filter(|owner| owner.kind == "ReplicaSet");
    set.is_some_and(|set| workloads.chain(set).nth(1).is_none_or(is_own))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use k8s_openapi::api::{apps::v1 as apps, policy::v1::PodDisruptionBudget};
    use serde_json::{Value, json};

    use super::*;
    use crate::rules::testkit::pod;

    fn reference(api_version: &str, kind: &str, uid: &str, controller: bool) -> Value {
        json!({"apiVersion": api_version, "kind": kind, "name": uid, "uid": uid, "controller": controller})
    }

    fn named(operator: Option<Operator>) -> Option<String> {
        operator.map(|operator| operator.to_string())
    }

    #[test]
    fn r01_groups_of_kubernetes_are_no_operators() {
        let table = [
            ("v1", "Node", false),
            ("apps/v1", "ReplicaSet", false),
            ("batch/v1", "Job", false),
            ("extensions/v1beta1", "ReplicaSet", false),
            ("postgresql.cnpg.io/v1", "Cluster", true),
            ("apps.kruise.io/v1alpha1", "CloneSet", false),
            ("argoproj.io/v1alpha1", "Rollout", false),
            ("argoproj.io/v1alpha1", "Workflow", true),
            ("gateway.networking.k8s.io/v1", "Gateway", true),
            ("jobset.x-k8s.io/v1alpha2", "JobSet", true),
            ("apps.example/v1", "Deployment", true),
        ];
        for (version, kind, expected) in table {
            let owner = json!({"metadata": {"ownerReferences": [reference(version, kind, "x", true)]}});
            let found = Operator::of_pod(&pod("p", "n", "", owner), None);
            assert_eq!(found.is_some(), expected, "{version} {kind}");
        }
    }

    #[test]
    fn r01_owners_are_followed_by_uid() {
        let set = |owner: Value| -> apps::ReplicaSet {
            serde_json::from_value(json!({"metadata": {"name": "rs", "uid": "rs", "ownerReferences": [owner]}}))
                .unwrap()
        };
        let deployment = |owner: Value| -> apps::Deployment {
            let object = json!({"metadata": {"name": "web", "uid": "web", "ownerReferences": [owner]},
                "spec": {"selector": {}, "template": {}}});
            serde_json::from_value(object).unwrap()
        };
        let cluster = reference("ceph.rook.io/v1", "CephCluster", "rook", true);
        let mut workloads = Workloads::default();
        workloads.add(
            "ReplicaSet",
            vec![set(reference("apps/v1", "Deployment", "web", true)).into()],
        );
        let osd = pod("p", "n", "rs", json!({}));
        assert_eq!(
            Operator::of_pod(&osd, Some(&workloads)),
            None,
            "the Deployment was not read"
        );
        workloads.add("Deployment", vec![deployment(cluster.clone()).into()]);
        assert_eq!(
            named(Operator::of_pod(&osd, Some(&workloads))).as_deref(),
            Some("CephCluster rook (ceph.rook.io)")
        );
        assert_eq!(Operator::of_pod(&osd, None), None);
        // A circle of references ends.
        let mut circle = Workloads::default();
        circle.add(
            "ReplicaSet",
            vec![set(reference("apps/v1", "ReplicaSet", "rs", true)).into()],
        );
        assert_eq!(Operator::of_pod(&osd, Some(&circle)), None);
    }

    #[test]
    fn r01_a_budget_has_any_owner() {
        let budget = |owners: Value| -> Budget {
            let object = json!({"metadata": {"name": "b", "uid": "b", "ownerReferences": owners}});
            serde_json::from_value::<PodDisruptionBudget>(object).unwrap().into()
        };
        let kafka = reference("kafka.strimzi.io/v1", "Kafka", "events", false);
        let config = reference("v1", "ConfigMap", "c", true);
        assert_eq!(
            named(Operator::of_budget(&budget(json!([config, kafka])), None)).as_deref(),
            Some("Kafka events (kafka.strimzi.io)")
        );
        assert_eq!(Operator::of_budget(&budget(json!([config])), None), None);
        let long = reference("x.example/v1", "K", &"x".repeat(5_000), true);
        let text = named(Operator::of_budget(&budget(json!([long])), None)).unwrap();
        assert!(text.len() < 300, "{}", text.len());
    }
}

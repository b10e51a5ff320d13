//! Which pods are replicas of one workload.

use std::{collections::BTreeSet, fmt};

use super::{Facts, Node, Pod, Ready};

/// What is down when none of its pods is Ready. The ReplicaSets of a Deployment count together, so it has no single UID.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct WorkloadName {
    /// `metadata.namespace`.
    pub namespace: String,
    /// `Deployment`, or the kind of the controller of the pods.
    pub kind: String,
    /// `metadata.name`.
    pub name: String,
}

impl fmt::Display for WorkloadName {
    /// `Deployment shop/web`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}/{}", self.kind, self.namespace, self.name)
    }
}

impl Pod {
    /// `None` if the pod is not a replica: it has no controller, belongs to its node, or runs until its task is done.
    pub fn workload(&self) -> Option<WorkloadName> {
        let owner = self.owner.as_ref()?;
        if self.mirror || self.runs_to_completion || ["DaemonSet", "Job"].contains(&owner.kind.as_str()) {
            return None;
        }
        // A Deployment names each ReplicaSet after itself and the hash of the template.
        let hash: Option<&String> = self.labels.get("pod-template-hash");
        let deployment: Option<&str> = hash.and_then(|hash| owner.name.strip_suffix(hash)?.strip_suffix('-'));
        Some(WorkloadName {
            namespace: self.namespace.clone(),
            kind: deployment.map_or(owner.kind.as_str(), |_| "Deployment").to_owned(),
            name: deployment.unwrap_or(&owner.name).to_owned(),
        })
    }

    /// Whether its status says that Services send requests to it. See also [`Facts::down_nodes`].
    pub fn is_serving(&self) -> bool {
        self.ready && self.is_living()
    }
}

impl Facts {
    /// The nodes whose pods are not Ready, whatever their status says: no kubelet keeps that status up to date.
    pub fn down_nodes(&self) -> BTreeSet<&str> {
        let is_down = |node: &&Node| node.ready == Ready::Unknown || node.out_of_service().is_some();
        let nodes = self.nodes.items().iter().chain(&self.targets);
        nodes.filter(is_down).map(|node| node.name.as_str()).collect()
    }
}

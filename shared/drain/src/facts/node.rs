//! The fields of a node that the rules need.

use std::collections::BTreeMap;

use k8s_openapi::{api::core::v1 as api, jiff::Timestamp};
use upkeep::{lock::is_run_id, node::Ready, report::ObjRef};

use super::{
    Resources, Uid,
    evacuation::{EVACUATION, Evacuation},
};

/// Annotation: which run cordoned the node. Stays until the node is uncordoned, so that later runs know whether they may do
/// that.
pub const CORDONED: &str = "kubectl-upkeep/cordoned-by";
/// The taint for a powered-off node: its pods are deleted without waiting for the kubelet, and its volumes are detached at once
/// (KEP-2268).
pub const OUT_OF_SERVICE_TAINT: &str = upkeep::node::OUT_OF_SERVICE;
/// Annotation: which run set the out-of-service taint. Stays as long as the taint.
pub const OUT_OF_SERVICE: &str = "kubectl-upkeep/out-of-service";

/// Labels of control plane nodes: the usual one, and those of kubeadm before 1.20, RKE and MicroK8s.
const CONTROL_PLANE: [&str; 4] = [
    "node-role.kubernetes.io/control-plane",
    "node-role.kubernetes.io/master",
    "node-role.kubernetes.io/controlplane",
    "node.kubernetes.io/microk8s-controlplane",
];

/// What a drain needs to know of a Node.
#[derive(Debug, Clone)]
pub struct Node {
    /// `metadata.name`.
    pub name: String,
    /// `metadata.uid`.
    pub uid: Uid,
    /// `metadata.resourceVersion`.
    pub version: String,
    /// `metadata.labels`.
    pub labels: BTreeMap<String, String>,
    /// `metadata.annotations`.
    pub annotations: BTreeMap<String, String>,
    /// Kinds and names of `metadata.ownerReferences`.
    pub owners: Vec<(String, String)>,
    /// `spec.unschedulable`.
    pub unschedulable: bool,
    /// `spec.taints`.
    pub taints: Vec<api::Taint>,
    /// The Ready condition; Unknown if there is none yet.
    pub ready: Ready,
    /// Last transition of the Ready condition.
    pub ready_since: Option<Timestamp>,
    /// `status.allocatable`.
    pub allocatable: Resources,
    /// It has a deletion timestamp.
    pub deleting: bool,
    /// `metadata.finalizers`.
    pub finalizers: Vec<String>,
}

impl From<api::Node> for Node {
    fn from(node: api::Node) -> Self {
        let (ready, ready_since) = Ready::of_node(&node);
        let meta = node.metadata;
        let spec = node.spec.unwrap_or_default();
        let status = node.status.unwrap_or_default();
        let owners = meta.owner_references.into_iter().flatten();
        Self {
            name: meta.name.unwrap_or_default(),
            uid: meta.uid.unwrap_or_default(),
            version: meta.resource_version.unwrap_or_default(),
            labels: meta.labels.unwrap_or_default(),
            annotations: meta.annotations.unwrap_or_default(),
            owners: owners.map(|o| (o.kind, o.name)).collect(),
            unschedulable: spec.unschedulable.unwrap_or(false),
            taints: spec.taints.unwrap_or_default(),
            ready,
            ready_since,
            allocatable: Resources::read(status.allocatable.as_ref()),
            deleting: meta.deletion_timestamp.is_some(),
            finalizers: meta.finalizers.unwrap_or_default(),
        }
    }
}

impl Node {
    /// Its kind and name.
    pub fn reference(&self) -> ObjRef {
        ObjRef::cluster("node", &self.name, &self.uid)
    }

    /// By its labels.
    pub fn is_control_plane(&self) -> bool {
        CONTROL_PLANE.iter().any(|label| self.labels.contains_key(*label))
    }

    /// What an evacuation recorded on it.
    pub fn evacuation(&self) -> Option<Evacuation> {
        Evacuation::read(self.annotations.get(EVACUATION)?)
    }

    /// Its out-of-service taint, if it has one.
    pub fn out_of_service(&self) -> Option<OutOfService> {
        let taint = self.taints.iter().any(|t| t.key == OUT_OF_SERVICE_TAINT);
        taint.then(
            || match self.annotations.get(OUT_OF_SERVICE).is_some_and(|run| is_run_id(run)) {
                true => OutOfService::Ours,
                false => OutOfService::Foreign,
            },
        )
    }
}

/// Who set the out-of-service taint.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OutOfService {
    /// A run of this program.
    Ours,
    /// Another user or controller.
    Foreign,
}

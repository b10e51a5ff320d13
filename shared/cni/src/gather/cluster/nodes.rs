//! Nodes: their addresses, ranges of pods, and what CNIs write on them.

use std::collections::BTreeMap;

use kube::api::ListParams;
use serde::Deserialize;

use super::reader::{Meta, Reader};
use crate::facts::ClusterNode;

/// `kubectl apply` saves a copy of the object here.
const COPY: &str = "kubectl.kubernetes.io/last-applied-configuration";

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct Node {
    metadata: Meta,
    spec: Spec,
    status: Status,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct Spec {
    #[serde(rename = "podCIDRs")]
    pod_cidrs: Vec<String>,
    taints: Vec<Taint>,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct Taint {
    key: String,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct Status {
    addresses: Vec<Address>,
    conditions: Vec<Condition>,
    #[serde(rename = "nodeInfo")]
    info: Info,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct Info {
    #[serde(rename = "machineID")]
    machine_id: String,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct Address {
    r#type: String,
    address: String,
}

/// A condition of a node or a pod.
#[derive(Clone, Default, Deserialize)]
#[serde(default)]
pub struct Condition {
    pub r#type: String,
    pub status: String,
    pub reason: String,
}

impl Condition {
    /// Whether it is this condition, and True.
    pub fn is_true(&self, name: &str) -> bool {
        self.r#type == name && self.status == "True"
    }
}

/// All nodes.
pub async fn read(reader: &Reader<'_>) -> Vec<ClusterNode> {
    let keep = |node: Node| Some(ClusterNode::from(node));
    reader.list("nodes", "/api/v1/nodes", ListParams::default(), keep).await
}

/// Whether a node with these labels runs another system, such as Windows, or is no machine at all.
pub fn is_without_linux(labels: &BTreeMap<String, String>) -> bool {
    let is = |name: &str, value: &str| labels.get(name).is_some_and(|label| label == value);
    is("type", "virtual-kubelet") || labels.contains_key("kubernetes.io/os") && !is("kubernetes.io/os", "linux")
}

impl From<Node> for ClusterNode {
    fn from(Node { metadata, spec, status }: Node) -> Self {
        let mut annotations = metadata.annotations;
        annotations.remove(COPY);
        let addresses = status.addresses.into_iter();
        let mut conditions = status.conditions.into_iter();
        Self {
            name: metadata.name,
            addresses: addresses
                .filter(|address| address.r#type == "InternalIP")
                .map(|address| address.address)
                .collect(),
            machine_id: status.info.machine_id,
            is_without_linux: is_without_linux(&metadata.labels),
            pod_ranges: spec.pod_cidrs,
            annotations,
            network_unavailable: conditions
                .find(|condition| condition.is_true("NetworkUnavailable"))
                .map(|condition| condition.reason),
            taints: spec.taints.into_iter().map(|taint| taint.key).collect(),
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_node_on_which_calico_was_stopped() {
        let node = json!({
            "metadata": {"name": "node1", "annotations": {
                "projectcalico.org/IPv4Address": "10.0.0.1/24", COPY: "{}"}},
            "spec": {"podCIDR": "10.244.1.0/24", "podCIDRs": ["10.244.1.0/24"],
                "taints": [{"key": "node.kubernetes.io/network-unavailable", "effect": "NoSchedule"}]},
            "status": {
                "addresses": [{"type": "InternalIP", "address": "10.0.0.1"}, {"type": "Hostname", "address": "node1"}],
                "nodeInfo": {"machineID": "4f2a", "operatingSystem": "linux"},
                "conditions": [
                    {"type": "Ready", "status": "True", "reason": "KubeletReady"},
                    {"type": "NetworkUnavailable", "status": "True", "reason": "CalicoIsDown",
                        "message": "Calico is shutting down on this node"}]},
        });
        let node = ClusterNode::from(serde_json::from_value::<Node>(node).unwrap());
        assert_eq!(
            (node.name.as_str(), node.addresses),
            ("node1", vec!["10.0.0.1".to_owned()])
        );
        assert_eq!((node.machine_id.as_str(), node.is_without_linux), ("4f2a", false));
        assert_eq!(node.pod_ranges, ["10.244.1.0/24"]);
        assert_eq!(node.annotations.len(), 1);
        assert_eq!(node.network_unavailable.as_deref(), Some("CalicoIsDown"));
        assert_eq!(node.taints, ["node.kubernetes.io/network-unavailable"]);
    }

    #[test]
    fn windows_and_virtual_nodes_have_no_linux() {
        let found = |labels: &[(&str, &str)]| {
            let labels = labels
                .iter()
                .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
            is_without_linux(&labels.collect())
        };
        let linux = ("kubernetes.io/os", "linux");
        assert!(!found(&[]) && !found(&[linux]) && !found(&[linux, ("type", "gpu")]));
        assert!(found(&[("kubernetes.io/os", "windows")]) && found(&[linux, ("type", "virtual-kubelet")]));
    }
}

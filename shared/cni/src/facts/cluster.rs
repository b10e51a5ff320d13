//! What the API server knows about CNIs.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

/// The objects that matter for CNIs. What could not be read is an error text.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cluster {
    /// Whether the user says that the machines belong to no cluster.
    pub is_absent: bool,
    /// All nodes.
    pub nodes: Vec<ClusterNode>,
    /// DaemonSets whose pods mount the folder of CNI configurations, or that the catalogue names.
    pub agents: Vec<Agent>,
    /// The API groups of the server, with their resources.
    pub groups: BTreeMap<String, BTreeSet<String>>,
    /// Address ranges of pods: from IP pools, Node objects and the configuration of kubeadm.
    pub pools: Vec<String>,
    /// The ranges of the whole cluster with their origin, also those of Services, and the blocks that nodes show.
    pub ranges: Vec<AddressRange>,
    /// API versions that the server cannot serve, and why: `v3.projectcalico.org`.
    pub unavailable: BTreeMap<String, String>,
    /// Pods that kubelets could not start or stop in the last hour, and that still exist.
    pub pod_errors: Vec<PodError>,
    /// What could not be read, and why: `daemonsets`.
    pub unread: BTreeMap<String, String>,
}

impl Cluster {
    /// Whether a DaemonSet with the name of a CNI can be its agent: other users can give theirs the same name.
    pub(crate) fn is_cni(&self, agent: &Agent) -> bool {
        // That of Weave Net mounts a parent of the folder.
        agent.config_folder.is_some()
            || agent.is_on_host_network
            || !agent.ready_on.is_empty()
            || self.unread.contains_key("pods")
    }
}

/// A node.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClusterNode {
    /// Its name.
    pub name: String,
    /// `InternalIP` addresses.
    pub addresses: Vec<String>,
    /// `status.nodeInfo.machineID`: the content of `/etc/machine-id`.
    pub machine_id: String,
    /// Whether it runs another system, or is no machine at all. Then it has nothing that can be removed.
    pub is_without_linux: bool,
    /// `spec.podCIDRs`.
    pub pod_ranges: Vec<String>,
    /// Its annotations.
    pub annotations: BTreeMap<String, String>,
    /// The reason of the condition `NetworkUnavailable`, if it is True.
    pub network_unavailable: Option<String>,
    /// The keys of its taints.
    pub taints: Vec<String>,
}

/// The ranges of pods that a controller has given to nodes. If one node has none, there is no such controller, and kubelets can
/// have written those of the others. Then there are none.
pub fn given_ranges(nodes: &[ClusterNode]) -> impl Iterator<Item = (&ClusterNode, &String)> {
    let mut linux = nodes.iter().filter(|node| !node.is_without_linux);
    let are_given = linux.all(|node| !node.pod_ranges.is_empty());
    let nodes = nodes.iter().filter(move |_| are_given);
    nodes.flat_map(|node| node.pod_ranges.iter().map(move |range| (node, range)))
}

/// A DaemonSet.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Agent {
    /// Its namespace.
    pub namespace: String,
    /// Its name.
    pub name: String,
    /// The images of its containers and init containers.
    pub images: Vec<String>,
    /// The host folder for CNI configurations.
    pub config_folder: Option<String>,
    /// Whether its pods use the network of the node, as those of all CNIs.
    pub is_on_host_network: bool,
    /// The host folder for CNI plugins.
    pub plugin_folder: Option<String>,
    /// The environment of its containers, without values from Secrets.
    pub env: BTreeMap<String, String>,
    /// `nodeSelector` of its pods.
    pub node_selector: BTreeMap<String, String>,
    /// `status.desiredNumberScheduled`.
    pub desired: i32,
    /// `status.numberReady`.
    pub ready: i32,
    /// The nodes on which one of its pods is Ready.
    pub ready_on: BTreeSet<String>,
    /// Its other pods.
    pub unready: Vec<UnreadyPod>,
    /// What creates it again after a deletion.
    pub owner: Option<Owner>,
}

impl Agent {
    /// Whether the Tigera operator writes it.
    pub fn has_operator(&self) -> bool {
        self.owner.as_ref().is_some_and(|owner| owner.tool == "Tigera operator")
    }
}

/// A pod of an agent that is not Ready.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnreadyPod {
    /// Its name.
    pub name: String,
    /// Its node.
    pub node: String,
    /// Why its first waiting container waits: `CrashLoopBackOff`. Can be empty.
    pub reason: String,
}

/// A controller or tool that manages an object.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Owner {
    /// `Helm`, `Argo CD`, `Tigera operator`.
    pub tool: String,
    /// Its object: `kube-system/calico`.
    pub name: String,
}

/// A range of addresses.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AddressRange {
    /// `10.244.0.0/16`.
    pub range: String,
    /// Where it comes from.
    pub source: RangeSource,
}

/// Where a range of addresses comes from.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum RangeSource {
    /// The IPPool of Calico with this name: addresses of pods.
    IpPool(String),
    /// `Network` in the configuration of Flannel: addresses of pods.
    Flannel,
    /// `podSubnet` of kubeadm.
    PodSubnet,
    /// `serviceSubnet` of kubeadm.
    ServiceSubnet,
    /// A route of a node to addresses of its pods. The node can be hostile, so this only counts on the node itself, and
    /// for routes of other nodes to it.
    Node {
        /// The content of its `/etc/machine-id`.
        machine_id: String,
        /// Its address in the SSH connection. Copies of a virtual machine can have the same machine ID.
        ssh_address: Option<String>,
        /// The address that SSH has reached. The node itself can write others to its Node object.
        address: String,
    },
}

/// A pod that a kubelet could not start or stop.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PodError {
    /// The node.
    pub node: String,
    /// The namespace of the pod.
    pub namespace: String,
    /// The name of the pod.
    pub pod: String,
    /// Its UID, as the kubelet knows it: that of a static pod differs from that of its API object.
    pub uid: String,
    /// Whether the pod should stop.
    pub is_stopping: bool,
    /// When it was last reported, in RFC 3339 and UTC, so that the order of such texts is that of time.
    pub last_seen: String,
    /// The message of the kubelet. Other users can create such events as well, so it is only a hint.
    pub message: String,
}

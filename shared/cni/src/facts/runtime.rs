//! The container runtime of a node, and its sandboxes.

use std::net::IpAddr;

use serde::{Deserialize, Serialize};

/// What the runtime says about itself, from `crictl info` and `crictl version`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Runtime {
    /// `containerd 1.7.27`. Empty if the runtime does not answer.
    pub version: String,
    /// The socket of the runtime. Empty if the node has none.
    pub socket: String,
    /// The folder of the CNI configurations. The default is `/etc/cni/net.d`.
    pub config_folder: String,
    /// The folders of the CNI plugins.
    pub plugin_folders: Vec<String>,
    /// How many configurations it loads. 0 means all.
    pub max_configs: u64,
    /// The networks that it has loaded.
    pub loaded: Vec<String>,
    /// Why the network is not ready. Nothing if it is ready.
    pub not_ready: Option<String>,
    /// The last error of loading the configurations.
    pub load_error: Option<String>,
    /// All pod sandboxes.
    pub sandboxes: Vec<Sandbox>,
    /// The IDs of the sandboxes that have containers. Only read from containerd 1, if a sandbox does not run.
    pub with_containers: Option<Vec<String>>,
}

/// A pod sandbox, from `crictl pods`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sandbox {
    /// Its ID.
    pub id: String,
    /// The namespace of its pod.
    pub namespace: String,
    /// The name of its pod.
    pub pod: String,
    /// The UID of its pod.
    pub uid: String,
    /// Whether it runs.
    pub is_ready: bool,
    /// Whether it uses the network of the node: then no CNI plugin is involved. Nothing if that is unknown.
    pub is_on_host_network: Option<bool>,
}

/// A result of a CNI call, from `/var/lib/cni/results`: which network a sandbox was added to.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CachedResult {
    /// `/var/lib/cni/results/k8s-pod-network-ID-eth0`.
    pub path: String,
    /// The network.
    pub network: String,
    /// The sandbox.
    pub sandbox: String,
    /// The `type` of the plugins that added it.
    pub plugins: Vec<String>,
    /// The addresses of the sandbox.
    pub addresses: Vec<IpAddr>,
    /// The ports of the node that lead to the sandbox.
    pub host_ports: Vec<HostPort>,
    /// Whether the file is empty or damaged, for example after a power failure.
    pub is_damaged: bool,
}

/// A port of the node that leads to a sandbox.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct HostPort {
    /// `tcp`, `udp` or `sctp`.
    #[serde(deserialize_with = "upkeep::record::word")]
    pub protocol: upkeep::record::Word,
    /// The port of the node.
    pub port: u16,
    /// An address of the sandbox.
    pub address: IpAddr,
}

/// A running program.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Process {
    /// `calico-node`: the first 15 bytes of its name. With subcommands, a program is in the list a second time:
    /// `calico component felix`.
    pub name: String,
    /// Whether it belongs to a pod, by its cgroup.
    pub is_in_pod: bool,
}

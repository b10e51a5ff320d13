//! What nodes and the cluster have: plain data, without a judgement whose it is.

mod cluster;
mod files;
mod gaps;
mod identity;
mod network;
mod objects;
mod packets;
mod runtime;
#[cfg(test)]
pub(crate) mod samples;
mod versions;
mod words;

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use upkeep::ssh::HostError;

pub use self::{
    cluster::{AddressRange, Agent, Cluster, ClusterNode, Owner, PodError, RangeSource, UnreadyPod, given_ranges},
    files::{Config, File, Plugin},
    identity::{Identity, Login},
    network::{BpfFilter, Link, Listener, PolicyRule, Route},
    objects::{Installation, Keeper, NodeResidue, Object, Objects, Policies},
    packets::{Backend, Chain, Family, HiddenRule, IpSet, NftTable, Rule, Table, TableId},
    runtime::{CachedResult, HostPort, Process, Runtime, Sandbox},
    versions::PluginVersion,
    words::Words,
};

/// A node, and what it returned by SSH.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Machine {
    /// The name of the node.
    pub node: String,
    /// The address that `ssh` connects to.
    pub address: String,
    /// What the node returned, or why it returned nothing.
    pub local: Result<Local, HostError>,
}

/// The state of the network, the container runtime and the files of a node.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Local {
    /// Whether root has read it. Other users see no packet filter and no sandboxes.
    pub is_root: bool,
    /// Whether another run was changing the node, or could still undo a change.
    pub is_busy: bool,
    /// `uname -r`.
    pub kernel: String,
    /// The content of `/etc/machine-id`. Empty if there is no such file.
    pub machine_id: String,
    /// The optional tools that exist: `conntrack`.
    pub tools: BTreeSet<String>,
    /// The parts of the kernel that can be in use: `ip_set`, `nf_tables`.
    pub modules: BTreeSet<String>,
    /// The programs in the usual folders of CNI plugins, also in those that the runtime does not read.
    pub programs: Vec<String>,
    /// The kubeconfig of its kubelet. A reset deletes it.
    pub joined_by: Option<String>,
    /// The settings of a K3s server that turn off parts of its network, as words: `flannel-backend none`.
    pub k3s: String,
    /// The address of the node in the current SSH connection.
    pub ssh_address: Option<String>,
    /// The address of the client in the current SSH connection.
    pub ssh_client: Option<String>,
    /// All links of the node's own network namespace.
    pub links: Vec<Link>,
    /// The routes of all tables.
    pub routes: Vec<Route>,
    /// `ip rule`, of both families.
    pub policy_rules: Vec<PolicyRule>,
    /// The tables of iptables, of both back ends and both families.
    pub tables: Vec<Table>,
    /// Tables of nftables that iptables does not use.
    pub nft: Vec<NftTable>,
    /// `ipset list -t`.
    pub sets: Vec<IpSet>,
    /// BPF programs on links.
    pub filters: Vec<BpfFilter>,
    /// Files below `/sys/fs/bpf`.
    pub pins: Vec<String>,
    /// Files and folders that the catalogue names, those in the folder of CNI configurations, and saved results, by their
    /// path.
    pub files: BTreeMap<String, File>,
    /// The CNI configurations in the folder that the runtime reads, sorted by their path.
    pub configs: Vec<Config>,
    /// The container runtime.
    pub runtime: Runtime,
    /// Results of CNI calls that libcni has saved.
    pub cache: Vec<CachedResult>,
    /// The programs that run in the network of the node, not those in the networks of pods.
    pub processes: Vec<Process>,
    /// Settings of the kernel: `net.ipv4.ip_forward`.
    pub sysctls: BTreeMap<String, String>,
    /// The files in the folders of CNI plugins, by their path. Nothing if the folders were not read.
    pub plugin_files: Option<BTreeMap<String, File>>,
    /// The versions of configured CNI plugins, by their path. Only `doctor` reads them.
    pub plugin_versions: BTreeMap<String, PluginVersion>,
    /// How configured CNI plugins log in to the API server. Only `doctor` reads this.
    pub identities: Vec<Identity>,
    /// The mount options of the folders of CNI plugins, from `findmnt`: `rw,noexec`.
    pub mounts: BTreeMap<String, String>,
    /// The mount options of the folder of CNI configurations, from `findmnt`: `ro,relatime`.
    pub config_mount: Option<String>,
    /// Where file systems are mounted. Several can be mounted at the same place.
    pub mount_points: Vec<String>,
    /// The real paths of folders whose path in `files` contains a symbolic link, such as `current` of a snap.
    pub real_paths: BTreeMap<String, String>,
    /// Ports on which the node receives packets or connections.
    pub listeners: Vec<Listener>,
    /// The settings of systemd-networkd: `ManageForeignRoutingPolicyRules`. Nothing if it does not run.
    pub networkd: Option<BTreeMap<String, String>>,
    /// The time on the node in seconds since 1970. 0 if it is unknown.
    pub clock: i64,
    /// What could not be read, and why. The key is the command that failed: `ipset list -t`.
    pub unread: BTreeMap<String, String>,
}

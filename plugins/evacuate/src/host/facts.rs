//! What the rules know about a node, its machine and the cluster around it.

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::{Deref, RangeInclusive},
    path::PathBuf,
};

use jiff::Timestamp;
use k8s_openapi::api::core::v1::Taint;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use upkeep::{
    endpoint::{Clients, Holder},
    machine::DOCKERSHIM,
    ssh::HostError,
};
use upkeep_drain::Ready;

/// One node, as it is now.
#[derive(Debug, Clone, Default)]
pub struct Scene {
    pub name: String,
    pub node: Option<Node>,
    /// Nothing if the user says that it is powered off.
    pub machine: Option<Result<Machine, HostError>>,
    /// The other control plane nodes, and nodes with the same machine ID.
    pub others: Vec<Node>,
    /// Nothing if the node cannot have a member.
    pub etcd: Option<Etcd>,
    pub reboot: Option<Reboot>,
    pub saved: Option<Saved>,
}

#[derive(Debug, Clone)]
pub struct Node {
    pub name: String,
    pub uid: String,
    pub machine_id: String,
    pub boot_id: String,
    pub addresses: Vec<String>,
    /// Where SSH connects to without `--ssh-host`.
    pub ssh: String,
    pub ready: Ready,
    pub is_cordoned: bool,
    /// That of the evacuation that has cordoned it.
    pub reason: Option<String>,
    pub is_control_plane: bool,
    pub has_etcd_role: bool,
    /// The version of its kubelet, and its operating system.
    pub system: String,
    /// `containerRuntimeVersion`.
    pub runtime: String,
}

#[derive(Debug, Clone, Default)]
pub struct Machine {
    pub common: upkeep::machine::Machine,
    /// Whether this program runs on it.
    pub is_local: bool,
    pub addresses: Vec<String>,
    /// `systemctl is-system-running`. Empty without systemd.
    pub state: String,
    /// What turns swap on at boot.
    pub swap: Vec<Swap>,
    pub is_swapping: bool,
    /// Read only if it has swap, now or at boot.
    pub allows_swap: bool,
    pub mounts: Vec<Mount>,
    /// The real path of `/var/lib/kubelet`.
    pub kubelet_folder: String,
    pub needs_reboot: Option<bool>,
    /// The minor version of kubeadm.
    pub kubeadm: Option<u32>,
    /// Whether crictl can talk to its runtime.
    pub has_crictl: bool,
    /// How many containers of pods a reset has to remove. Nothing if the runtime does not list them.
    pub containers: Option<usize>,
    /// Other containers that a reset would remove, because of their names.
    pub lookalikes: Vec<String>,
    /// What a reset deletes, relative to `/etc/kubernetes`.
    pub files: BTreeSet<String>,
    /// `pki/ca.crt`.
    pub ca: String,
    pub kubelet_flags: BTreeMap<String, String>,
    pub api_server_flags: BTreeMap<String, String>,
    pub etcd_folder: String,
    pub has_etcd_data: bool,
    /// Paths of old data and keys of etcd, which a repair or a person has moved aside. A reset keeps them.
    pub copies: Vec<String>,
    /// An etcd outside of pods.
    pub has_etcd_service: bool,
    /// The program that listens on port 10250.
    pub port_user: Option<String>,
    /// The address of `cni0`.
    pub bridge: Option<String>,
    pub stage: Stage,
    /// An unfinished join has restored the files of the kubelet.
    pub has_carried_files: bool,
    /// `config.yaml` of its kubelet. Null if it is missing or invalid.
    pub kubelet_config: Value,
    /// The server in `kubelet.conf`.
    pub server: String,
    /// The services and the switches of the kernel that are on.
    pub settings: BTreeSet<String>,
    /// The units that are active or start on demand, and [`ENFORCING`].
    pub available: BTreeSet<String>,
    /// Those that are off until the next boot.
    pub dormant: BTreeSet<String>,
    pub holder: Holder,
    pub cpus: Option<u64>,
    /// In MiB.
    pub memory: Option<u64>,
    /// The names and values of all flags of its kubelet.
    pub kubelet_words: Vec<String>,
    /// Whether its kubelet knows `--pod-infra-container-image`.
    pub has_pause_flag: bool,
    pub certificate_names: CertificateNames,
    /// Its manifest of etcd does not show where the data are, so `etcd_folder` is a guess.
    pub has_unclear_etcd: bool,
}

/// The names and addresses in the certificates of servers, by their names in kubeadm: `etcd-peer`.
pub type CertificateNames = BTreeMap<String, Vec<String>>;

/// The mode of SELinux, as its configuration has it.
pub const ENFORCING: &str = "SELINUX=enforcing";

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Swap {
    /// The device or file of an entry.
    Fstab(String),
    Unit(String),
}

/// What shows that a node works. The other pod is one of the cluster's DNS, on another node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Proof {
    NewPod,
    NodeToPod,
    PodToPod,
    PodToService,
}

/// The proofs that were tried, with the reasons of failures.
pub type Proofs = BTreeMap<Proof, Result<(), String>>;

/// How far an unfinished run has come on a machine.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Stage {
    #[default]
    Untouched,
    /// Its files are incomplete, or those of a failed join.
    Changed,
    Joined,
}

#[derive(Debug, Clone, Default)]
pub struct Mount {
    pub path: String,
    pub is_network: bool,
    pub hangs: bool,
}

#[derive(Debug, Clone, Default)]
pub struct Etcd {
    pub members: Vec<Member>,
    /// Why the quorum is unknown or lost.
    pub doubt: Option<String>,
}

#[derive(Debug, Clone, Default)]
pub struct Member {
    pub id: String,
    pub name: String,
    /// The node of its pod.
    pub node: Option<String>,
    /// The hosts of its peer URLs.
    pub hosts: Vec<String>,
    pub votes: bool,
    pub works: bool,
    pub is_leader: bool,
}

/// The settings of kubeadm in the cluster.
#[derive(Debug, Clone, Default)]
pub struct Kubeadm {
    /// Whether the ConfigMap `kubeadm-config` exists.
    pub exists: bool,
    pub has_own_etcd: bool,
    pub has_shared_endpoint: bool,
    pub forbids_swap: bool,
    /// The minor releases of kubeadm that can join with these settings.
    pub releases: Option<RangeInclusive<u32>>,
    /// Where a join puts the data of etcd.
    pub etcd_folder: String,
    /// The API server and the CA for new nodes.
    pub server: String,
    pub ca: String,
    /// Its ClusterConfiguration and KubeletConfiguration.
    pub cluster: Value,
    pub kubelet: Value,
    pub clients: Clients,
}

/// A pod that stays on a drained node.
#[derive(Debug, Clone)]
pub struct Resident {
    /// Its DaemonSet, or a static pod itself: `kube-system/kube-proxy`.
    pub owner: String,
    pub is_ready: bool,
    /// The earliest start of its running containers, on the clock of the node.
    pub started: Option<i64>,
}

/// Stored before a reboot or a shutdown, until the whole command has finished.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Reboot {
    pub boot_id: String,
    /// The clock of the machine, in seconds since 1970.
    pub clock: i64,
    /// The [`Resident::owner`] of the pods that were Ready.
    pub awaited: Vec<String>,
    pub has_member: bool,
    pub since: Timestamp,
    pub is_done: bool,
    /// Those of its [`Machine`].
    #[serde(default, rename = "v2.settings")]
    pub settings: BTreeSet<String>,
    #[serde(default, rename = "v3.dormant", skip_serializing_if = "BTreeSet::is_empty")]
    pub dormant: BTreeSet<String>,
    /// Those that held before the reboot.
    #[serde(default, rename = "v3.proofs", skip_serializing_if = "BTreeSet::is_empty")]
    pub proofs: BTreeSet<Proof>,
}

/// What a join needs of the time before a reset. Stored in the backup.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Saved {
    pub version: u32,
    pub machine_id: String,
    pub address: String,
    pub is_control_plane: bool,
    /// Empty if the Node was deleted without a backup.
    pub labels: BTreeMap<String, String>,
    pub taints: Vec<Taint>,
    pub provider_id: Option<String>,
    pub kubelet_flags: BTreeMap<String, String>,
    pub api_server_flags: BTreeMap<String, String>,
    pub archive: Option<PathBuf>,
    /// The files in the archive that a join does not create.
    pub extra_files: Vec<String>,
    /// Since version 2: the files of the kubelet, its configuration, and its server.
    pub kubelet_archive: Option<PathBuf>,
    pub kubelet_config: Value,
    pub server: String,
    #[serde(rename = "v3.etcdFolder", skip_serializing_if = "Option::is_none")]
    pub etcd_folder: Option<String>,
    #[serde(rename = "v3.certificateNames", skip_serializing_if = "BTreeMap::is_empty")]
    pub certificate_names: CertificateNames,
}

/// The static pods of kubeadm, by their names: `etcd`.
pub type Manifests = BTreeMap<String, Value>;

/// The flag of the kubelet under which a backup has the socket of its runtime.
pub const ENDPOINT: &str = "container-runtime-endpoint";

impl Saved {
    /// Empty if it is unknown. Backups of 0.3.0 have only the flags that kubeadm wrote.
    pub fn socket(&self) -> &str {
        let default: &str = if self.kubelet_flags.contains_key("network-plugin") {
            DOCKERSHIM
        } else {
            ""
        };
        self.kubelet_flags.get(ENDPOINT).map_or(default, String::as_str)
    }
}

impl Deref for Machine {
    type Target = upkeep::machine::Machine;

    fn deref(&self) -> &Self::Target {
        &self.common
    }
}

impl Machine {
    /// The socket as kubeadm takes it.
    pub fn cri_socket(&self) -> String {
        if self.socket == DOCKERSHIM {
            self.socket.clone()
        } else {
            format!("unix://{}", self.socket)
        }
    }

    pub fn is_joined(&self) -> bool {
        self.files.contains("kubelet.conf")
    }

    /// Then they win over a backup: the user can have corrected them since.
    pub fn has_whole_kubelet_files(&self) -> bool {
        !self.files.is_empty() && (self.stage != Stage::Changed || self.has_carried_files)
    }

    pub fn has_etcd_pod(&self) -> bool {
        self.files.contains("manifests/etcd.yaml")
    }

    pub fn runs_kubelet(&self) -> bool {
        self.port_user.is_some() || self.units.iter().any(|unit| unit.is_kubelet() && unit.is_active())
    }

    /// The mounts of the kubelet with data that outlive their pods.
    pub fn volumes(&self) -> impl Iterator<Item = &Mount> {
        const EPHEMERAL: [&str; 5] = ["projected", "secret", "configmap", "downward-api", "empty-dir"];
        self.mounts.iter().filter(|mount| {
            let Some(rest) = mount.path.strip_prefix(&self.kubelet_folder) else {
                return false;
            };
            match rest.split('/').collect::<Vec<&str>>()[..] {
                ["", "pods", _, "volume-subpaths", ..] => false,
                ["", "pods", _, "volumes", kind, _] => !EPHEMERAL.contains(&kind.trim_start_matches("kubernetes.io~")),
                _ => rest.starts_with('/'),
            }
        })
    }
}

impl Member {
    pub fn is_on(&self, name: &str, addresses: &[String]) -> bool {
        self.name == name
            || self.node.as_deref() == Some(name)
            || self.hosts.iter().any(|host| addresses.contains(host))
    }
}

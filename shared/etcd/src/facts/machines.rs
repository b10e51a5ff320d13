//! What control plane nodes returned by SSH. Private keys are not part of it.

use std::collections::{BTreeMap, BTreeSet};

use upkeep::{ssh::HostError, tls::Shown};

use super::{
    Layout, Pod, Restore,
    control_plane::{API_SERVER, ControlPlane},
    flag,
};

/// How many nodes SSH connects to, besides those of `--ssh-host`.
pub const MAX_NODES: usize = 16;
/// The folder from which the kubelet starts static pods.
pub const MANIFESTS: &str = upkeep::installer::MANIFESTS;
/// Where kubeadm keeps old manifests during an upgrade.
const BACKUPS: &str = "/etc/kubernetes/tmp/";
/// The default of `--data-dir` in kubeadm.
const DATA: &str = "/var/lib/etcd";

/// The error of a connection through a node whose etcd runs.
pub const NOT_FORWARDED: &str = "its node does not forward the connection";

/// A control plane node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Machine {
    /// The name of the node.
    pub node: String,
    /// The address that `ssh` connects to.
    pub address: String,
    /// What the node returned, or why it returned nothing.
    pub local: Result<Local, HostError>,
}

/// The files and processes of a node.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Local {
    /// Whether root has read them. Other users see no manifests and no data.
    pub is_root: bool,
    /// `/etc/machine-id`.
    pub machine_id: String,
    /// Whether a process of etcd runs.
    pub is_running: bool,
    /// The flags of that process, else those of the manifest.
    pub pod: Option<Pod>,
    /// All manifests of etcd, the best first: that of the kubelet, then the latest copy.
    pub manifests: Vec<Manifest>,
    /// The folders that exist.
    pub folders: BTreeMap<String, Folder>,
    /// Files with certificates.
    pub certificates: BTreeMap<String, Vec<Shown>>,
    /// The last lines of the log of etcd.
    pub log: Vec<String>,
    /// `systemctl is-active kubelet`: `active`, `inactive`. Empty without systemd.
    pub kubelet: String,
    /// Whether etcdctl runs on the node, but not in the container of etcd: there is no `crictl`.
    pub has_only_etcdctl: bool,
    /// The clock of the node minus that of this machine, in milliseconds: at least, and at most.
    pub clock: Option<(i64, i64)>,
    /// A restore that has not finished.
    pub restore: Option<Restore>,
    /// The installer whose service or folders it has, other than kubeadm.
    pub(crate) installer: Layout,
    pub(crate) control_plane: ControlPlane,
    /// Whether systemd has loaded a unit of etcd.
    pub(crate) has_unit: bool,
}

/// A static pod manifest of etcd.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Manifest {
    /// `/etc/kubernetes/manifests/etcd.yaml`.
    pub path: String,
    /// When it was changed or moved, in seconds since 1970.
    pub modified: i64,
    /// The program and its flags.
    pub command: Vec<String>,
    /// The data directory has another path on the node than in the container.
    pub has_mapped_data: bool,
    /// That path.
    pub(crate) data: Option<String>,
    pub(crate) image: String,
}

/// A folder, and the file system below it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Folder {
    /// The sizes of its entries, in bytes.
    pub entries: BTreeMap<String, u64>,
    /// Its file system.
    pub disk: Option<Disk>,
}

/// A file system.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Disk {
    /// `/dev/vda1`.
    pub device: String,
    /// In bytes.
    pub size: u64,
    /// In bytes.
    pub free: u64,
}

impl Manifest {
    /// `/etc/kubernetes/manifests`.
    pub fn folder(&self) -> &str {
        self.path.rsplit_once('/').map_or("", |(folder, _)| folder)
    }

    /// What differs between copies.
    pub(crate) fn settings(&self) -> BTreeSet<&String> {
        self.command.iter().chain(&self.data).chain([&self.image]).collect()
    }

    /// The order in [`Local::manifests`].
    pub fn rank(&self) -> (bool, bool, bool, i64) {
        (
            self.folder() != MANIFESTS,
            !self.path.ends_with("/etcd.yaml"),
            self.is_outdated(),
            self.modified.saturating_neg(),
        )
    }

    /// Whether kubeadm has replaced it in an upgrade.
    pub fn is_outdated(&self) -> bool {
        self.path.starts_with(BACKUPS)
    }
}

impl Local {
    /// The diagnosis of its node. `None`: it was not examined, for example because it has only etcd.
    pub fn diagnosis(&self) -> Option<&upkeep_node::health::NodeDiagnosis> {
        Some(&self.control_plane.health).filter(|health| **health != Default::default())
    }

    /// The line of the log with which etcd has crashed.
    pub fn fatal_line(&self) -> Option<&String> {
        self.log
            .iter()
            .rfind(|line| line.contains("\"level\":\"fatal\"") || line.starts_with("panic: ") || line.contains(" C | "))
    }

    /// A stack trace can be longer than the part of the log that was read.
    pub fn has_crashed(&self) -> bool {
        self.fatal_line().is_some() || self.log.iter().any(|line| line.starts_with("goroutine "))
    }

    /// The installer whose files the node has.
    pub fn layout(&self) -> Layout {
        let by_files = if self.manifest().is_none() && self.installer != Layout::Unknown {
            self.installer
        } else if !self.manifests.is_empty()
            || (!self.is_running && !self.uses_other_etcd() && self.certificate("pki/etcd/peer.crt").is_some())
        {
            Layout::Kubeadm
        } else if self.uses_other_etcd() {
            Layout::External
        } else {
            Layout::Unknown
        };
        self.pod.as_ref().map_or(by_files, |pod| pod.layout.min(by_files))
    }

    /// Whether it is a server of k3s with a broken link. That is the cause of all that its etcd shows, and N1 has it.
    pub(crate) fn is_broken_server(&self) -> bool {
        self.is_k3s() && self.control_plane.fault().is_some()
    }

    /// Whether it is a server of k3s, which the diagnosis examines.
    pub(crate) fn is_k3s(&self) -> bool {
        self.is_root && self.layout() == Layout::K3s
    }

    /// Whether it is such a server with another database.
    pub(crate) fn lacks_etcd(&self) -> bool {
        self.is_k3s() && self.pod.is_none()
    }

    /// Whether its API server names an etcd that is no static pod of this node.
    pub(crate) fn uses_other_etcd(&self) -> bool {
        self.manifests.is_empty()
            && self
                .control_plane
                .flag(API_SERVER, "etcd-servers")
                .is_some_and(|urls| !["https://127.0.0.1:2379", "https://[::1]:2379"].contains(&urls))
    }

    /// Whether systemd starts its member. Beside any manifest of etcd, a unit can be a leftover with the same data directory.
    pub(crate) fn has_service(&self) -> bool {
        self.has_unit && self.layout() == Layout::Systemd && self.manifests.is_empty()
    }

    /// Whether etcd has ended with an error about its log or database. A full disk or a wrong flag leaves the data sound.
    pub(crate) fn reports_damage(&self) -> bool {
        let line: &str = self
            .fatal_line()
            .map_or("", |line| line.split("\"stacktrace\"").next().unwrap_or_default());
        let has = |words: &[&str]| words.iter().any(|word| line.contains(word));
        let is_of_host: bool = has(&[
            "no space left",
            "permission denied",
            "read-only file system",
            "already locked",
        ]);
        let is_of_log: bool = has(&["WAL", "wal: ", "walpb: "]);
        let is_of_database: bool = has(&["database", "backend", "snapshot", "page", "out of range"])
            || (self.has_crashed() && self.log.iter().any(|line| line.starts_with("go.etcd.io/bbolt")));
        !is_of_host && (is_of_log || is_of_database)
    }

    /// The raft index of the last snapshot of its log. Their names are `TERM-INDEX.snap`, in hexadecimal digits.
    pub(crate) fn last_raft_snapshot(&self) -> Option<u64> {
        let names = self.folders.get(&self.snap())?.entries.keys();
        names
            .filter_map(|name| u64::from_str_radix(name.strip_suffix(".snap")?.split_once('-')?.1, 16).ok())
            .max()
    }

    /// Further manifests of the same member that the kubelet reads.
    pub fn duplicates(&self) -> impl Iterator<Item = &Manifest> {
        self.manifests
            .iter()
            .filter(|manifest| manifest.folder() == MANIFESTS)
            .skip(1)
    }

    /// Whether etcd certainly does not run.
    pub fn is_stopped(&self) -> bool {
        self.is_root && !self.is_running && !self.lacks_etcd()
    }

    /// The manifest from which the kubelet starts etcd.
    pub fn manifest(&self) -> Option<&Manifest> {
        self.manifests.first().filter(|manifest| manifest.folder() == MANIFESTS)
    }

    /// The value of a flag of etcd.
    pub fn flag(&self, name: &str) -> Option<&str> {
        self.pod.as_ref()?.flag(name)
    }

    /// The data directory on the node.
    pub fn data(&self) -> &str {
        let own = self
            .manifests
            .first()
            .filter(|manifest| flag(&manifest.command, "data-dir") == self.flag("data-dir"));
        own.and_then(|manifest| manifest.data.as_deref())
            .unwrap_or(self.data_flag())
    }

    /// The same in the container.
    pub(crate) fn data_flag(&self) -> &str {
        self.flag("data-dir").unwrap_or(DATA).trim_end_matches('/')
    }

    /// The folder of the write-ahead log, whose speed limits all writes.
    pub fn wal(&self) -> String {
        let own = self
            .flag("wal-dir")
            .map(|folder| folder.trim_end_matches('/').to_owned());
        own.unwrap_or_else(|| format!("{}/member/wal", self.data()))
    }

    /// The folder of the database.
    pub fn snap(&self) -> String {
        format!("{}/member/snap", self.data())
    }

    /// Whether the data of a member exist.
    pub fn has_data(&self) -> bool {
        self.folders.contains_key(&self.snap())
    }

    /// Whether the data directory exists, but without a member: its disk may not be mounted.
    pub fn has_empty_data(&self) -> bool {
        let folder = self.folders.get(self.data());
        folder.is_some_and(|folder| !folder.entries.contains_key("member"))
    }

    /// Whether a member runs or has run here.
    pub fn has_member(&self) -> bool {
        self.is_running || self.has_data() || !self.manifests.is_empty()
    }
}

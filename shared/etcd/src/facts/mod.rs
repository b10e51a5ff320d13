//! What members, nodes and the API server returned, as plain data: one sample for each endpoint that was queried.

pub mod control_plane;
mod credentials;
mod hashes;
mod hosts;
mod kubernetes;
mod last_look;
mod layout;
mod machines;
mod restore;
mod sample;
mod usage;

use std::time::Duration;

use jiff::Timestamp;

pub use self::{
    credentials::Credentials,
    hashes::HashRound,
    hosts::HostAnswer,
    kubernetes::{ETCD_ROLE, Kubernetes, Listed, Node, Pod, flag},
    last_look::LastLook,
    layout::{INSTALLERS, Layout, STATIC_PODS},
    machines::{Disk, Folder, Local, MANIFESTS, MAX_NODES, Machine, Manifest, NOT_FORWARDED},
    restore::{Database, Databases, RESTORE, Restore, Spare, Spares},
    sample::{PROXY, Response, Sample, Via},
    usage::{Resource, Usage},
};

/// How an [`AccessError`] begins if the API server gives no list of pods.
pub(crate) const NO_PODS: &str = "cannot list the etcd pods: ";

/// Everything that was read for one status.
#[derive(Debug, Clone, Default)]
pub struct Facts {
    /// What each endpoint returned.
    pub samples: Vec<Sample>,
    /// What the API server returned. Nothing with `--endpoints`.
    pub kubernetes: Option<Kubernetes>,
    /// What control plane nodes returned by SSH.
    pub machines: Vec<Machine>,
    /// The names of nodes beyond [`MAX_NODES`], which SSH did not connect to.
    pub unread: Vec<String>,
    /// The control plane nodes of an earlier run. Only if the API server did not return them now.
    pub last_look: Option<LastLook>,
    /// Why the API server did not lead to any member.
    pub access_errors: Vec<AccessError>,
    /// When the first request was sent.
    pub began: Timestamp,
    /// The time between the first and the second sample. Nothing where one sample was enough.
    pub window: Option<Duration>,
    /// The certificates of the operator.
    pub credentials: Credentials,
    /// Checksums. More than one round where they differ or cannot be compared.
    pub hash_rounds: Vec<HashRound>,
    /// Why checksums of some or all members are missing.
    pub hash_error: Option<String>,
}

impl Facts {
    /// Adds the diagnosis of a node that the caller has examined itself.
    pub fn add_diagnosis(&mut self, node: &str, diagnosis: &upkeep_node::health::NodeDiagnosis) {
        let machines = self.machines.iter_mut().filter(|machine| machine.node == node);
        for local in machines.flat_map(|machine| &mut machine.local) {
            local.control_plane.health = diagnosis.clone();
        }
    }

    /// etcd as the API server describes it, and on nodes whose pod it does not list.
    pub fn pods(&self) -> Vec<&Pod> {
        let listed: &[Pod] = self.kubernetes.as_ref().map_or(&[], |kubernetes| &kubernetes.pods);
        let local = self.machines.iter().filter_map(|machine| machine.local.as_ref().ok());
        let other = local.filter_map(|local| local.pod.as_ref());
        let other = other.filter(|pod| !listed.iter().any(|known| known.name == pod.name));
        listed.iter().chain(other).collect()
    }

    /// Whether only metrics from before etcd 3.6 show the members. They lack one that has never been in contact.
    pub(crate) fn lacks_member_list(&self) -> bool {
        let mut metrics = self.samples.iter().filter_map(Sample::metrics);
        self.samples.iter().all(|sample| sample.local_list().is_none())
            && metrics.any(|metrics| metrics.version.is_some_and(|version| version.minor() < (3, 6)))
    }

    /// Says so if the last checksums are equal.
    pub fn agreement(&self, members: usize) -> Option<String> {
        let round = self
            .hash_rounds
            .last()
            .filter(|round| round.is_equal() && round.hashes.len() > 1)?;
        Some(format!(
            "The hashes agree: {} of {members} members were compared, and have the same data",
            round.hashes.len()
        ))
    }

    /// The zone of a pod's node.
    pub fn zone(&self, pod: &Pod) -> Option<String> {
        let nodes = self.kubernetes.as_ref()?.control_planes.as_ref().ok()?;
        nodes.iter().find(|node| node.name == pod.node)?.zone.clone()
    }
}

/// The API server did not answer, or denied access.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AccessError {
    /// The request and its error.
    pub reason: String,
    /// What to do about it. Can be empty.
    pub hint: upkeep::hint::Hints,
}

//! The fields of a pod that the rules need.

mod obstacle;
mod requests;
#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests;

use std::collections::BTreeMap;

use k8s_openapi::{
    api::core::v1 as api,
    apimachinery::pkg::apis::meta::v1::OwnerReference,
    jiff::{SignedDuration, Timestamp},
};
use upkeep::report::ObjRef;

use self::requests::{differ, host_ports, requests};
use super::{Resources, Uid, finalizers::JOB_TRACKING};

/// Annotation of a mirror pod: the API object of a static pod, which only the kubelet can stop.
const MIRROR: &str = "kubernetes.io/config.mirror";

/// Labels of cluster DNS: `k8s-app` of kube-dns and CoreDNS as kubeadm and the clouds install it, and the name that the
/// Helm chart sets.
pub const DNS_LABELS: [(&str, &str); 2] = [("k8s-app", "kube-dns"), ("app.kubernetes.io/name", "coredns")];

/// The controller of a pod (the ownerReference with `controller: true`).
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Owner {
    /// `apiVersion` of the reference, `apps/v1`.
    pub api_version: String,
    /// `kind` of the reference.
    pub kind: String,
    /// `name` of the reference.
    pub name: String,
    /// `uid` of the reference.
    pub uid: Uid,
}

impl From<OwnerReference> for Owner {
    fn from(reference: OwnerReference) -> Self {
        Self {
            api_version: reference.api_version,
            kind: reference.kind,
            name: reference.name,
            uid: reference.uid,
        }
    }
}

impl Owner {
    /// The reference with `controller: true`.
    pub fn controller(references: Option<Vec<OwnerReference>>) -> Option<Self> {
        let mut references = references.into_iter().flatten();
        references.find(|o| o.controller == Some(true)).map(Self::from)
    }

    /// The API group of the reference; empty for the core group.
    pub fn group(&self) -> &str {
        self.api_version.split_once('/').map_or("", |(group, _)| group)
    }

    /// Only DaemonSets of apps/v1 count, as in `kubectl drain`; those of other groups are controllers like any other.
    pub fn is_daemon_set(&self) -> bool {
        self.api_version == "apps/v1" && self.kind == "DaemonSet"
    }
}

/// `status.phase`.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Phase {
    /// Not all containers have been started.
    Pending,
    /// Running, or unknown to this build.
    #[default]
    Running,
    /// All containers have succeeded.
    Succeeded,
    /// At least one container failed and will not be restarted.
    Failed,
}

/// A volume that comes from a claim.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Claim {
    /// Name of the PersistentVolumeClaim, generated for an ephemeral volume.
    pub name: String,
    /// Whether the claim belongs to this pod alone: other pods of the same template have their own.
    pub ephemeral: bool,
}

/// What the scheduler checks to place a replacement.
#[derive(Debug, Clone, Default)]
pub struct Scheduling {
    /// Requests of the pod: the larger of its init phase and its steady state, plus overhead.
    pub requests: Resources,
    /// What it holds on its node now; more than `requests` during an in-place resize.
    pub held: Resources,
    /// Whether it is being resized, or holds other amounts than it requests.
    pub is_resizing: bool,
    /// Whether pod-level resources are being resized, whose status this build cannot read.
    pub is_unclear: bool,
    /// `spec.nodeSelector`.
    pub node_selector: BTreeMap<String, String>,
    /// `spec.affinity`.
    pub affinity: Option<Box<api::Affinity>>,
    /// `spec.topologySpreadConstraints`.
    pub spread: Vec<api::TopologySpreadConstraint>,
    /// Host ports: protocol, host address, port.
    pub host_ports: Vec<(String, String, i32)>,
    /// `spec.schedulerName`, unless it is the default scheduler.
    pub other_scheduler: Option<String>,
    /// Why it is unknown where the pod fits, for example dynamic resource claims.
    pub opaque: Option<&'static str>,
}

impl Scheduling {
    /// The required node affinity.
    pub fn node_affinity(&self) -> Option<&api::NodeSelector> {
        let affinity = self.affinity.as_ref()?.node_affinity.as_ref()?;
        affinity.required_during_scheduling_ignored_during_execution.as_ref()
    }

    /// The required terms of pod affinity.
    pub fn pod_affinity(&self) -> &[api::PodAffinityTerm] {
        let affinity = self.affinity.as_ref().and_then(|a| a.pod_affinity.as_ref());
        let terms = affinity.and_then(|a| a.required_during_scheduling_ignored_during_execution.as_deref());
        terms.unwrap_or_default()
    }

    /// The required terms of pod anti-affinity.
    pub fn pod_anti_affinity(&self) -> &[api::PodAffinityTerm] {
        let affinity = self.affinity.as_ref().and_then(|a| a.pod_anti_affinity.as_ref());
        let terms = affinity.and_then(|a| a.required_during_scheduling_ignored_during_execution.as_deref());
        terms.unwrap_or_default()
    }

    /// Whether a required term of pod affinity or anti-affinity selects namespaces by their labels.
    pub fn looks_at_namespaces(&self) -> bool {
        let mut terms = self.pod_affinity().iter().chain(self.pod_anti_affinity());
        terms.any(|term| term.namespace_selector.is_some())
    }
}

/// What a drain needs to know of a Pod.
#[derive(Debug, Clone, Default)]
pub struct Pod {
    /// `metadata.namespace`.
    pub namespace: String,
    /// `metadata.name`.
    pub name: String,
    /// `metadata.uid`.
    pub uid: Uid,
    /// `spec.nodeName`; empty while unscheduled.
    pub node: String,
    /// `metadata.labels`.
    pub labels: BTreeMap<String, String>,
    /// `metadata.annotations`, without the large ones that no rule reads.
    pub annotations: BTreeMap<String, String>,
    /// Its controller.
    pub owner: Option<Owner>,
    /// `metadata.deletionTimestamp`: the time of the request plus the grace period.
    pub deletion: Option<Timestamp>,
    /// Time of the deletion request: `metadata.deletionTimestamp` without the grace period.
    pub asked: Option<Timestamp>,
    /// `metadata.creationTimestamp`.
    pub created: Option<Timestamp>,
    /// `metadata.finalizers`.
    pub finalizers: Vec<String>,
    /// `status.phase`.
    pub phase: Phase,
    /// The Ready condition.
    pub ready: bool,
    /// Why it is not Ready: `cannot pull the image web:2 (ImagePullBackOff)`.
    pub obstacle: Option<String>,
    /// `spec.terminationGracePeriodSeconds`.
    pub grace: i64,
    /// `spec.priority`.
    pub priority: i32,
    /// Whether it is the mirror pod of a static pod.
    pub mirror: bool,
    /// Whether `spec.restartPolicy` is Never or OnFailure.
    pub runs_to_completion: bool,
    /// Whether it has an emptyDir, on disk or in memory.
    pub empty_dir: bool,
    /// It has a hostPath volume.
    pub host_path: bool,
    /// `spec.hostNetwork`.
    pub host_network: bool,
    /// Its PersistentVolumeClaims.
    pub claims: Vec<Claim>,
    /// `spec.tolerations`.
    pub tolerations: Vec<api::Toleration>,
    /// What limits the nodes on which it can run.
    pub scheduling: Scheduling,
}

impl Pod {
    /// `namespace/name`, as kubectl prints pods.
    pub fn full_name(&self) -> String {
        format!("{}/{}", self.namespace, self.name)
    }

    /// Its kind, namespace and name.
    pub fn reference(&self) -> ObjRef {
        ObjRef::namespaced("pod", &self.namespace, &self.name, &self.uid)
    }

    /// Succeeded or Failed: no container is running.
    pub fn finished(&self) -> bool {
        matches!(self.phase, Phase::Succeeded | Phase::Failed)
    }

    /// Whether it has finalizers other than that of the Job controller.
    pub fn has_finalizers(&self) -> bool {
        self.finalizers.iter().any(|name| name != JOB_TRACKING)
    }

    /// Whether it is neither Terminating nor finished.
    pub fn is_living(&self) -> bool {
        self.deletion.is_none() && !self.finished()
    }

    /// Whether the server evicts it regardless of budgets (`canIgnorePDB` in the eviction registry).
    pub fn ignores_budgets(&self) -> bool {
        self.finished() || self.phase == Phase::Pending || self.deletion.is_some()
    }

    /// Whether it has a label of cluster DNS.
    pub fn is_dns(&self) -> bool {
        let has = |(key, value): &(&str, &str)| self.labels.get(*key).is_some_and(|own| own == value);
        DNS_LABELS.iter().any(has)
    }

    /// Whether the scheduler could place it on a cordoned node.
    pub fn tolerates_cordon(&self) -> bool {
        self.tolerates(UNSCHEDULABLE_TAINT, "NoSchedule", "")
    }

    /// Whether a toleration matches a taint with this key, effect and value.
    pub fn tolerates(&self, key: &str, effect: &str, value: &str) -> bool {
        self.tolerations
            .iter()
            .any(|t| tolerates(t, key, effect, value) == Some(true))
    }
}

/// Whether a toleration matches a taint; `None` if this build does not know the operator.
pub fn tolerates(toleration: &api::Toleration, key: &str, effect: &str, value: &str) -> Option<bool> {
    let agrees = |mine: &Option<String>, theirs: &str| mine.as_deref().is_none_or(|m| m.is_empty() || m == theirs);
    if !(agrees(&toleration.effect, effect) && agrees(&toleration.key, key)) {
        return Some(false);
    }
    match toleration.operator.as_deref().unwrap_or("") {
        "" | "Equal" => Some(toleration.value.as_deref().unwrap_or("") == value),
        "Exists" => Some(true),
        _ => None,
    }
}

/// The taint of a cordoned node.
pub const UNSCHEDULABLE_TAINT: &str = "node.kubernetes.io/unschedulable";

/// Large annotations that no rule reads; dropping them saves memory.
const LARGE: [&str; 2] = [
    "kubectl.kubernetes.io/last-applied-configuration",
    "kubernetes.io/config.seen",
];

impl From<api::Pod> for Pod {
    fn from(pod: api::Pod) -> Self {
        let meta = pod.metadata;
        let mut spec = pod.spec.unwrap_or_default();
        // Every pod has a container and a status. If neither was decoded, the pod may have any volume.
        let is_unread = spec.containers.is_empty() && pod.status.is_none();
        let status = pod.status.unwrap_or_default();
        let mut annotations = meta.annotations.unwrap_or_default();
        annotations.retain(|key, _| !LARGE.contains(&key.as_str()));
        let name = meta.name.unwrap_or_default();
        let volumes = spec.volumes.take().unwrap_or_default();
        let tolerations = spec.tolerations.take().unwrap_or_default();
        let has_inline_disk = volumes.iter().any(is_inline_disk);
        Self {
            namespace: meta.namespace.unwrap_or_default(),
            uid: meta.uid.unwrap_or_default(),
            node: spec.node_name.take().unwrap_or_default(),
            labels: meta.labels.unwrap_or_default(),
            mirror: annotations.contains_key(MIRROR),
            annotations,
            owner: Owner::controller(meta.owner_references),
            // Users choose the grace period, so the subtraction may overflow.
            asked: meta.deletion_timestamp.as_ref().map(|t| {
                let grace = SignedDuration::from_secs(meta.deletion_grace_period_seconds.unwrap_or(0));
                t.0.checked_sub(grace).unwrap_or(Timestamp::MIN)
            }),
            created: meta.creation_timestamp.map(|t| t.0),
            deletion: meta.deletion_timestamp.map(|t| t.0),
            finalizers: meta.finalizers.unwrap_or_default(),
            phase: match status.phase.as_deref() {
                Some("Pending") => Phase::Pending,
                Some("Succeeded") => Phase::Succeeded,
                Some("Failed") => Phase::Failed,
                _ => Phase::Running,
            },
            ready: status
                .conditions
                .iter()
                .flatten()
                .any(|c| c.type_ == "Ready" && c.status == "True"),
            obstacle: obstacle::of(&status),
            grace: spec.termination_grace_period_seconds.unwrap_or(30),
            priority: spec.priority.unwrap_or(0),
            runs_to_completion: spec.restart_policy.as_deref().is_some_and(|policy| policy != "Always"),
            empty_dir: is_unread || volumes.iter().any(|v| v.empty_dir.is_some()),
            host_path: volumes.iter().any(|v| v.host_path.is_some()),
            host_network: spec.host_network.unwrap_or(false),
            claims: volumes.iter().filter_map(|v| claim(&name, v)).collect(),
            tolerations,
            scheduling: scheduling(spec, &status, is_unread, has_inline_disk),
            name,
        }
    }
}

/// The claim of an ephemeral volume is named `<pod>-<volume>`.
fn claim(pod: &str, volume: &api::Volume) -> Option<Claim> {
    if let Some(source) = &volume.persistent_volume_claim {
        return Some(Claim {
            name: source.claim_name.clone(),
            ephemeral: false,
        });
    }
    volume.ephemeral.as_ref().map(|_| Claim {
        name: format!("{pod}-{}", volume.name),
        ephemeral: true,
    })
}

/// Disks without a claim that only one pod or one node can use (`VolumeRestrictions`).
fn is_inline_disk(volume: &api::Volume) -> bool {
    volume.gce_persistent_disk.is_some()
        || volume.aws_elastic_block_store.is_some()
        || volume.rbd.is_some()
        || volume.iscsi.is_some()
}

fn scheduling(spec: api::PodSpec, status: &api::PodStatus, is_unread: bool, has_inline_disk: bool) -> Scheduling {
    let asked = requests(&spec, None);
    let held = requests(&spec, Some(status));
    let mut conditions = status.conditions.iter().flatten();
    let resized = conditions.any(|c| matches!(c.type_.as_str(), "PodResizePending" | "PodResizeInProgress"));
    Scheduling {
        is_resizing: resized || differ(&held, &asked),
        is_unclear: resized && spec.resources.as_ref().is_some_and(|r| r.requests.is_some()),
        requests: asked,
        held,
        host_ports: host_ports(&spec),
        opaque: if is_unread {
            Some("its spec cannot be read")
        } else if spec.resource_claims.is_some_and(|c| !c.is_empty()) {
            Some("it uses dynamic resource claims")
        } else if spec.scheduling_gates.is_some_and(|g| !g.is_empty()) {
            Some("it has scheduling gates")
        } else if has_inline_disk {
            Some("it mounts a disk without a claim")
        } else {
            None
        },
        node_selector: spec.node_selector.unwrap_or_default(),
        affinity: spec.affinity.map(Box::new),
        spread: spec.topology_spread_constraints.unwrap_or_default(),
        other_scheduler: spec.scheduler_name.filter(|s| s != "default-scheduler"),
    }
}

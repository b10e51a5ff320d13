//! Everything that evacuate reads before it decides.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::{
    api::{core::v1 as api, storage::v1::VolumeAttachment},
    jiff::Timestamp,
};
use kube::core::Selector;
use upkeep::{
    about::Minor,
    client::Lost,
    report::{ObjRef, Seen},
};

use super::{Budget, Claim, Jobs, Node, Pod, Scaling, Services, Template, Uid, Webhook, Workloads, surge::MARK};

/// An object of which only the metadata was read.
#[derive(Debug, Clone)]
pub struct Meta {
    /// `metadata.uid`.
    pub uid: Uid,
    /// `metadata.namespace`.
    pub namespace: String,
    /// `metadata.name`.
    pub name: String,
    /// `metadata.annotations`, without the large ones.
    pub annotations: BTreeMap<String, String>,
}

#[derive(Debug, Clone)]
pub struct Volume {
    /// `metadata.name`.
    pub name: String,
    /// `spec.nodeAffinity.required`.
    pub node_affinity: Option<api::NodeSelector>,
    /// `metadata.labels`: older volumes have their zone here.
    pub labels: BTreeMap<String, String>,
    /// Whether it is a local or hostPath volume, whose data stays on the node.
    pub local: bool,
    /// Whether several nodes can use it at the same time.
    pub is_shared: bool,
    /// Its CSI driver.
    pub driver: Option<String>,
}

#[derive(Debug, Clone, Default)]
pub struct Volumes {
    /// Name of the volume (empty while unbound), by namespace and name of the claim.
    pub claims: BTreeMap<(String, String), String>,
    /// By name.
    pub volumes: BTreeMap<String, Volume>,
}

impl Volumes {
    /// Name of the volume that a claim of the pod is bound to; empty while unbound.
    pub fn name(&self, pod: &Pod, claim: &Claim) -> Option<&String> {
        self.claims.get(&(pod.namespace.clone(), claim.name.clone()))
    }

    pub fn get(&self, pod: &Pod, claim: &Claim) -> Option<&Volume> {
        self.volumes.get(self.name(pod, claim)?)
    }

    /// The volumes of all claims of a pod.
    pub fn of(&self, pod: &Pod) -> impl Iterator<Item = &Volume> {
        pod.claims.iter().filter_map(move |claim| self.get(pod, claim))
    }
}

/// A VolumeAttachment: a volume that is, or is being, attached to a node.
#[derive(Debug, Clone)]
pub struct Attachment {
    /// `metadata.name`.
    pub name: String,
    /// `spec.nodeName`.
    pub node: String,
    /// `spec.source.persistentVolumeName`.
    pub volume: Option<String>,
}

impl From<VolumeAttachment> for Attachment {
    fn from(object: VolumeAttachment) -> Self {
        Self {
            name: object.metadata.name.unwrap_or_default(),
            node: object.spec.node_name,
            volume: object.spec.source.persistent_volume_name,
        }
    }
}

/// Details of unreachable nodes; read only if one of them is to be drained.
#[derive(Debug, Clone)]
pub struct Silence {
    /// When each kubelet last renewed its Lease; `None` without a Lease.
    pub leases: BTreeMap<String, Seen<Option<Timestamp>>>,
    /// Whether the server certainly supports the out-of-service taint (Kubernetes 1.28 and later).
    pub knows_taint: bool,
}

/// An object that was decoded only in part.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Partial {
    /// The object; if its name could not be read, its position in the list instead.
    pub object: ObjRef,
    pub lost: Lost,
    /// The error of the parser.
    pub why: String,
}

/// Lists that did not have to be read are empty.
#[derive(Debug, Clone, Default)]
pub struct Facts {
    /// `--confirm-off`: the user has checked the machines of these nodes.
    pub confirmed_off: Vec<String>,
    /// The Kubernetes release of the server, if it is known.
    pub release: Option<Minor>,
    /// When the cluster was read.
    pub now: Timestamp,
    /// The nodes to be drained, in the order of the command line.
    pub targets: Vec<Node>,
    pub nodes: Seen<Vec<Node>>,
    /// The pods of the nodes to be drained, those of the `sample`, and those of
    /// [`PodQueries::for_checks`](crate::rules::related::PodQueries::for_checks).
    pub pods: Vec<Pod>,
    /// Whether `pods` contains pods of other nodes.
    pub elsewhere: Seen<()>,
    /// The other nodes of which all pods were read. `None` means every node.
    pub sample: Option<BTreeSet<String>>,
    /// With `--pod-selector`: UIDs of the pods on the targets that match.
    pub selected: Option<BTreeSet<Uid>>,
    /// Nodes to be drained that another run has locked.
    pub claimed: Vec<Claimed>,
    /// In the namespaces of the pods on the nodes to be drained.
    pub budgets: Seen<Vec<Budget>>,
    /// Read only if a pod on the nodes to be drained belongs to one.
    pub daemon_sets: Seen<Vec<Meta>>,
    /// The controllers of the pods on the nodes to be drained that exist: their UIDs by kind (ReplicaSet, StatefulSet,
    /// Job, ReplicationController).
    pub controllers: BTreeMap<&'static str, Seen<BTreeSet<Uid>>>,
    /// Of these controllers, by UID.
    pub templates: BTreeMap<Uid, Template>,
    /// What selects the replicas of their workloads, by the UID of the controller.
    pub selectors: BTreeMap<Uid, Selector>,
    /// Controllers of pods whose budgets allow no disruption now.
    pub workloads: Workloads,
    /// Jobs in the namespaces of Job pods on the nodes to be drained.
    pub jobs: Seen<Jobs>,
    /// Those that review new pods, or requests of the drain.
    pub webhooks: Seen<Vec<Webhook>>,
    pub services: Services,
    /// Read only with `--delete`, or if a pod on the nodes to be drained has claims.
    pub volumes: Seen<Volumes>,
    /// Volumes that are attached to the nodes to be drained; read only with `--delete` or for unreachable nodes.
    pub attachments: Seen<Vec<Attachment>>,
    /// Those of the nodes to be drained on which Calico runs in its eBPF mode; read only with `--delete`.
    pub ebpf_nodes: Seen<BTreeSet<String>>,
    pub silence: Option<Silence>,
    /// Names of NodeMaintenance objects, by node.
    pub maintenances: BTreeMap<String, String>,
    /// Read only with `--surge`, or if an earlier run with it may have left something.
    pub scaling: Option<Scaling>,
    /// Labels of namespaces by name; read only if a pod affinity term or a webhook selects by them.
    pub namespaces: Seen<BTreeMap<String, BTreeMap<String, String>>>,
    /// Maximum number of volumes, by node and CSI driver; read only if a pod on the nodes to be drained has such volumes.
    pub volume_limits: Seen<BTreeMap<String, BTreeMap<String, i64>>>,
    pub partial: Vec<Partial>,
    /// Holders of remediation Leases, by node.
    pub leases: BTreeMap<String, String>,
}

/// A node that another run has locked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Claimed {
    pub node: String,
    /// ID of the run.
    pub run: String,
    /// Who holds the lock, in words.
    pub text: String,
    /// Whether the lock is an annotation, which the node itself can write.
    pub by_annotation: bool,
}

impl Facts {
    /// Whether the node is to be drained.
    pub fn is_target(&self, node: &str) -> bool {
        self.targets.iter().any(|target| target.name == node)
    }

    /// Pods on the nodes to be drained.
    pub fn on_targets(&self) -> impl Iterator<Item = &Pod> {
        let targets: BTreeSet<&str> = self.targets.iter().map(|node| node.name.as_str()).collect();
        self.pods.iter().filter(move |pod| targets.contains(pod.node.as_str()))
    }

    /// The Ready pods of each controller that has none besides those that leave, by its UID. Empty if other nodes are unread.
    pub fn last_replicas(&self, leaves: impl Fn(&Pod) -> bool) -> BTreeMap<&Uid, Vec<&Pod>> {
        let mut all: BTreeMap<&Uid, Vec<&Pod>> = BTreeMap::new();
        let ready = self.pods.iter().filter(|pod| pod.ready && pod.is_living());
        for (pod, owner) in ready.filter_map(|pod| Some((pod, pod.owner.as_ref()?))) {
            all.entry(&owner.uid).or_default().push(pod);
        }
        all.retain(|_, pods| self.elsewhere.known().is_some() && pods.iter().all(|pod| leaves(pod)));
        all
    }

    /// Whether `--pod-selector` selects the pod.
    pub fn is_selected(&self, pod: &Pod) -> bool {
        self.selected.as_ref().is_none_or(|uids| uids.contains(&pod.uid))
    }

    /// UIDs of the pods on the nodes to be drained whose ReplicaSet has a marked pod: a surge of their Deployment may be
    /// running, or was interrupted. Only the record of the Deployment proves it, because kubelets can write marks.
    pub fn marked(&self) -> BTreeSet<Uid> {
        let is_marked = |pod: &&Pod| pod.annotations.contains_key(MARK) && pod.deletion.is_none();
        let marked = self.pods.iter().filter(is_marked);
        let sets: BTreeSet<&Uid> = marked.filter_map(|pod| Some(&pod.owner.as_ref()?.uid)).collect();
        let concerned = |pod: &&Pod| pod.owner.as_ref().is_some_and(|o| sets.contains(&o.uid));
        self.on_targets().filter(concerned).map(|pod| pod.uid.clone()).collect()
    }

    /// The budgets that apply to evictions of the pod, as far as they are known.
    pub fn budgets_of(&self, pod: &Pod) -> impl Iterator<Item = &Budget> {
        self.budgets.items().iter().filter(move |budget| budget.matches(pod))
    }

    /// The budgets, if the pods of all nodes were read as well.
    pub fn counted_budgets(&self) -> Option<&[Budget]> {
        self.elsewhere.known()?;
        self.budgets.known().map(Vec::as_slice)
    }
}

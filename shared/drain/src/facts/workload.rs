//! Controllers of pods, with their replicas and their own controllers.

use std::collections::BTreeMap;

use k8s_openapi::{
    api::{
        apps::v1::{Deployment, ReplicaSet, StatefulSet},
        batch::v1::Job,
        core::v1::{PodTemplateSpec, ReplicationController},
    },
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};

use super::{Owner, Pod, Uid};

/// The maximum length of a chain of controllers above a pod. Kubernetes has two levels; an operator adds one or two.
const LEVELS: usize = 8;

/// A controller of pods, or of such a controller.
#[derive(Debug, Clone, Default)]
pub struct Workload {
    /// `StatefulSet`, without its group: all are built-in kinds.
    pub kind: &'static str,
    /// `metadata.namespace`.
    pub namespace: String,
    /// `metadata.name`.
    pub name: String,
    /// `metadata.uid`.
    pub uid: Uid,
    /// `spec.replicas`; `None` if the kind has none, or if the controller is being deleted.
    pub replicas: Option<usize>,
    /// `spec.ordinals.start` of a StatefulSet.
    pub first_ordinal: usize,
    /// Labels of the pods that it creates.
    pub labels: BTreeMap<String, String>,
    /// Message of the condition `ReplicaFailure`: why it cannot create more pods.
    pub failure: Option<String>,
    /// Its own controller.
    pub owner: Option<Owner>,
}

impl Workload {
    /// `StatefulSet db`.
    pub fn title(&self) -> String {
        format!("{} {}", self.kind, self.name)
    }

    /// Names of the pods that a StatefulSet wants. Other controllers generate names.
    pub fn wanted_names(&self) -> impl Iterator<Item = String> {
        let count = match self.kind {
            "StatefulSet" => self.replicas.unwrap_or(0),
            _ => 0,
        };
        (0..count).map(|i| format!("{}-{}", self.name, self.first_ordinal.saturating_add(i)))
    }
}

/// Controllers of some namespaces. They are read only if a budget allows no disruption now.
#[derive(Debug, Clone, Default)]
pub struct Workloads {
    /// By UID.
    by_uid: BTreeMap<Uid, Workload>,
    /// Kinds that were listed.
    listed: Vec<&'static str>,
    /// Resources that could not be listed, each with the server's reason.
    pub unread: Vec<(&'static str, String)>,
}

impl Workloads {
    pub fn add(&mut self, kind: &'static str, found: Vec<Workload>) {
        self.listed.push(kind);
        self.by_uid.extend(found.into_iter().map(|w| (w.uid.clone(), w)));
    }

    pub fn all(&self) -> impl Iterator<Item = &Workload> {
        self.by_uid.values()
    }

    pub fn all_mut(&mut self) -> impl Iterator<Item = &mut Workload> {
        self.by_uid.values_mut()
    }

    pub fn get(&self, owner: &Owner) -> Option<&Workload> {
        self.by_uid.get(&owner.uid)
    }

    /// Whether the controller does not exist: its kind was listed, and it was not in the list.
    pub fn is_missing(&self, owner: &Owner) -> bool {
        self.listed.contains(&owner.kind.as_str()) && !self.by_uid.contains_key(&owner.uid)
    }

    /// The controller whose `spec.replicas` counts for a pod: the Deployment above its ReplicaSet, as in the disruption
    /// controller (`getPodDeployment`).
    pub fn counting(&self, owner: &Owner) -> Option<&Workload> {
        let workload = self.get(owner)?;
        let above = workload.owner.as_ref().and_then(|above| self.get(above));
        above
            .filter(|above| workload.kind == "ReplicaSet" && above.kind == "Deployment")
            .or(Some(workload))
            .filter(|counting| counting.replicas.is_some())
    }

    /// The reference itself and the controllers above it, as far as they were read.
    pub fn chain<'a>(&'a self, owner: &'a Owner) -> impl Iterator<Item = &'a Owner> {
        std::iter::successors(Some(owner), |owner| self.get(owner)?.owner.as_ref()).take(LEVELS)
    }

    /// Whether the pod counts for this controller.
    pub fn counts_for(&self, pod: &Pod, workload: &Workload) -> bool {
        let counting = pod.owner.as_ref().and_then(|owner| self.counting(owner));
        counting.is_some_and(|counting| counting.uid == workload.uid)
    }
}

fn workload(
    kind: &'static str,
    meta: ObjectMeta,
    replicas: Option<i32>,
    template: impl Into<Option<PodTemplateSpec>>,
) -> Workload {
    let deleting = meta.deletion_timestamp.is_some();
    Workload {
        kind,
        namespace: meta.namespace.unwrap_or_default(),
        name: meta.name.unwrap_or_default(),
        uid: meta.uid.unwrap_or_default(),
        replicas: replicas.and_then(|n| usize::try_from(n).ok()).filter(|_| !deleting),
        first_ordinal: 0,
        labels: template.into().and_then(|t| t.metadata?.labels).unwrap_or_default(),
        failure: None,
        owner: Owner::controller(meta.owner_references),
    }
}

// These kinds have the same fields, in different types. The server sets `spec.replicas` to 1 if it is missing.
macro_rules! replicated {
    ($($kind:ident),*) => {$(
        impl From<$kind> for Workload {
            fn from(object: $kind) -> Self {
                let spec = object.spec.unwrap_or_default();
                let conditions = object.status.into_iter().flat_map(|s| s.conditions).flatten();
                let mut failed = conditions.filter(|c| c.type_ == "ReplicaFailure" && c.status == "True");
                let failure = failed.next().and_then(|c| c.message);
                let replicas = spec.replicas.or(Some(1));
                Self { failure, ..workload(stringify!($kind), object.metadata, replicas, spec.template) }
            }
        }
    )*};
}
replicated!(Deployment, ReplicaSet, ReplicationController);

impl From<StatefulSet> for Workload {
    fn from(object: StatefulSet) -> Self {
        let spec = object.spec.unwrap_or_default();
        let start = spec.ordinals.and_then(|o| o.start);
        let replicas = spec.replicas.or(Some(1));
        Self {
            first_ordinal: start.and_then(|n| usize::try_from(n).ok()).unwrap_or(0),
            ..workload("StatefulSet", object.metadata, replicas, spec.template)
        }
    }
}

impl From<Job> for Workload {
    fn from(object: Job) -> Self {
        workload("Job", object.metadata, None, None::<PodTemplateSpec>)
    }
}

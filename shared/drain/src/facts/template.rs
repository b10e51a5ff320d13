//! The pod that a controller would create next. A running pod is no model for it: admission has changed that one already.

use k8s_openapi::{
    api::{
        apps::v1::{ReplicaSet, StatefulSet},
        core::v1::{self as core, PersistentVolumeClaimVolumeSource, PodTemplateSpec, ReplicationController, Volume},
    },
    apimachinery::pkg::apis::meta::v1::OwnerReference,
};
use kube::{Resource, ResourceExt as _};

use super::Owner;

#[derive(Debug, Clone)]
pub struct Template {
    /// `Deployment shop/web`.
    pub title: String,
    /// The ServiceAccount in `kube-system` with which the controller manager creates such pods.
    pub creator: &'static str,
    /// How many pods the workload wants.
    pub replicas: usize,
    /// As JSON, which needs far less memory.
    pub pod: Vec<u8>,
}

pub trait CreatesPods: Resource<DynamicType = ()> + Sized {
    const CREATOR: &'static str;

    /// `None` means the default of the API, which is 1.
    fn replicas(&self) -> Option<i32>;

    /// `old` is the name of the pod that it replaces.
    fn next_pod(self, old: &str) -> Option<PodTemplateSpec>;

    fn template(self, old: &str) -> Option<Template> {
        let (namespace, owner): (String, OwnerReference) = (self.namespace()?, self.controller_owner_ref(&())?);
        let above: Option<Owner> =
            Owner::controller(self.meta().owner_references.clone()).filter(|above| above.kind == "Deployment");
        let shown: Owner = above.unwrap_or_else(|| owner.clone().into());
        let replicas: usize = usize::try_from(self.replicas().unwrap_or(1)).ok()?;
        let PodTemplateSpec { metadata, spec } = self.next_pod(old)?;
        let mut pod = core::Pod {
            spec,
            ..core::Pod::default()
        };
        let metadata = metadata.unwrap_or_default();
        (pod.metadata.labels, pod.metadata.annotations) = (metadata.labels, metadata.annotations);
        pod.metadata.name = (owner.kind == "StatefulSet").then(|| old.to_owned());
        pod.metadata.generate_name = Some(format!("{}-", owner.name));
        pod.metadata.owner_references = Some(vec![OwnerReference {
            block_owner_deletion: None,
            ..owner
        }]);
        Some(Template {
            title: format!("{} {namespace}/{}", shown.kind, shown.name),
            creator: Self::CREATOR,
            replicas,
            pod: serde_json::to_vec(&pod).ok()?,
        })
    }
}

impl CreatesPods for ReplicaSet {
    const CREATOR: &'static str = "replicaset-controller";

    /// During a rollout it has only a share of the replicas of its Deployment.
    fn replicas(&self) -> Option<i32> {
        let whole: Option<&String> = self.annotations().get("deployment.kubernetes.io/desired-replicas");
        whole
            .and_then(|count| count.parse().ok())
            .or(self.spec.as_ref()?.replicas)
    }

    fn next_pod(self, _: &str) -> Option<PodTemplateSpec> {
        self.spec?.template
    }
}

impl CreatesPods for ReplicationController {
    const CREATOR: &'static str = "replication-controller";

    fn replicas(&self) -> Option<i32> {
        self.spec.as_ref()?.replicas
    }

    fn next_pod(self, _: &str) -> Option<PodTemplateSpec> {
        self.spec?.template
    }
}

impl CreatesPods for StatefulSet {
    const CREATOR: &'static str = "statefulset-controller";

    fn replicas(&self) -> Option<i32> {
        self.spec.as_ref()?.replicas
    }

    /// Nothing with a partition: then the pod can come from an earlier template.
    fn next_pod(self, old: &str) -> Option<PodTemplateSpec> {
        let mut set = self.spec?;
        let partition: Option<i32> = set
            .update_strategy
            .and_then(|strategy| strategy.rolling_update?.partition);
        if partition > Some(0)
            && self
                .status
                .is_some_and(|status| status.current_revision != status.update_revision)
        {
            return None;
        }
        let labels = set
            .template
            .metadata
            .get_or_insert_default()
            .labels
            .get_or_insert_default();
        labels.insert("statefulset.kubernetes.io/pod-name".to_owned(), old.to_owned());
        let volumes: &mut Vec<Volume> = set.template.spec.as_mut()?.volumes.get_or_insert_default();
        for name in set
            .volume_claim_templates
            .into_iter()
            .flatten()
            .filter_map(|claim| claim.metadata.name)
        {
            volumes.retain(|volume| volume.name != name);
            let claim = PersistentVolumeClaimVolumeSource {
                claim_name: format!("{name}-{old}"),
                read_only: None,
            };
            volumes.push(Volume {
                name,
                persistent_volume_claim: Some(claim),
                ..Volume::default()
            });
        }
        Some(set.template)
    }
}

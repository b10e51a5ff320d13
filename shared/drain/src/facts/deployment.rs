//! The fields of a Deployment and of an autoscaler that a surge needs.

use k8s_openapi::{
    api::{apps::v1 as apps, autoscaling::v2::HorizontalPodAutoscaler},
    apimachinery::pkg::{apis::meta::v1::LabelSelector, util::intstr::IntOrString},
};
use kube::core::Selector;
use upkeep::report::ObjRef;

use super::{
    Owner, Uid,
    surge::{Autoscaler, Record, Recorded, SURGE},
};

/// Default of `progressDeadlineSeconds`.
const PROGRESS_DEADLINE: i32 = 600;

#[derive(Debug, Clone)]
pub struct Deployment {
    /// `metadata.namespace`.
    pub namespace: String,
    /// `metadata.name`.
    pub name: String,
    /// `metadata.uid`.
    pub uid: Uid,
    /// `metadata.resourceVersion`.
    pub version: String,
    /// `spec.replicas`.
    pub replicas: i32,
    /// `spec.selector`, in the syntax of list requests.
    pub selector: String,
    /// Why it must never run more than `spec.replicas` pods.
    pub never_more: Option<&'static str>,
    /// `spec.paused`.
    pub paused: bool,
    /// Why no surge can start now: it is paused, or a rollout is unfinished.
    pub unsettled: Option<String>,
    /// Whether its controller has processed the latest change (`status.observedGeneration`).
    pub observed: bool,
    /// Message of the condition `ReplicaFailure`.
    pub failure: Option<String>,
    /// `spec.minReadySeconds`.
    pub min_ready: i32,
    /// `spec.progressDeadlineSeconds`.
    pub patience: i32,
    /// The annotation of a surge.
    pub record: Recorded<Record>,
    pub deleting: bool,
}

impl Deployment {
    pub fn reference(&self) -> ObjRef {
        ObjRef::namespaced("deployment.apps", &self.namespace, &self.name, &self.uid)
    }
}

impl From<apps::Deployment> for Deployment {
    fn from(object: apps::Deployment) -> Self {
        let meta = object.metadata;
        let spec = object.spec.unwrap_or_default();
        let status = object.status.unwrap_or_default();
        let replicas = spec.replicas.unwrap_or(1);
        let conditions = status.conditions.iter().flatten();
        let mut failed = conditions.filter(|c| c.type_ == "ReplicaFailure" && c.status == "True");
        let paused = spec.paused == Some(true);
        let observed = status.observed_generation.unwrap_or(0) >= meta.generation.unwrap_or(0);
        let unsettled = if paused {
            Some("it is paused".to_owned())
        } else if !observed {
            Some("its controller has not processed its latest change yet".to_owned())
        } else {
            let updated = status.updated_replicas.unwrap_or(0);
            let available = status.available_replicas.unwrap_or(0);
            let settled = updated == replicas && available == replicas && status.replicas.unwrap_or(0) == replicas;
            (!settled).then(|| {
                format!(
                    "its rollout is unfinished: of {replicas} pods, {updated} are up to date and {available} available"
                )
            })
        };
        Self {
            namespace: meta.namespace.unwrap_or_default(),
            name: meta.name.unwrap_or_default(),
            uid: meta.uid.unwrap_or_default(),
            version: meta.resource_version.unwrap_or_default(),
            replicas,
            never_more: never_more(spec.strategy.as_ref()),
            selector: selector(spec.selector),
            paused,
            unsettled,
            observed,
            failure: failed.next().map(|c| c.message.clone().unwrap_or_default()),
            min_ready: spec.min_ready_seconds.unwrap_or(0),
            patience: spec.progress_deadline_seconds.unwrap_or(PROGRESS_DEADLINE),
            record: Recorded::read(meta.annotations.as_ref(), SURGE),
            deleting: meta.deletion_timestamp.is_some(),
        }
    }
}

fn never_more(strategy: Option<&apps::DeploymentStrategy>) -> Option<&'static str> {
    let strategy = strategy?;
    if strategy.type_.as_deref() == Some("Recreate") {
        return Some("its strategy is Recreate: an old and a new pod must not run at the same time");
    }
    let none = match strategy.rolling_update.as_ref()?.max_surge.as_ref()? {
        IntOrString::Int(number) => *number == 0,
        IntOrString::String(text) => matches!(text.as_str(), "0" | "0%"),
    };
    none.then_some("its maxSurge is 0: it must not run extra pods")
}

/// A selector that this build cannot read selects nothing.
fn selector(selector: LabelSelector) -> String {
    Selector::try_from(selector).map_or_else(|_| "!*".to_owned(), |s| s.to_string())
}

/// A HorizontalPodAutoscaler, with its target.
#[derive(Debug, Clone)]
pub struct Scaler {
    /// `metadata.namespace`.
    pub namespace: String,
    /// Kind and name of what it scales.
    pub target: (String, String),
    /// Its controller, such as a ScaledObject of KEDA.
    pub owner: Option<Owner>,
    pub autoscaler: Autoscaler,
}

impl Scaler {
    pub fn scales(&self, deployment: &Deployment) -> bool {
        self.namespace == deployment.namespace && self.target.0 == "Deployment" && self.target.1 == deployment.name
    }
}

impl From<HorizontalPodAutoscaler> for Scaler {
    fn from(object: HorizontalPodAutoscaler) -> Self {
        let meta = object.metadata;
        let spec = object.spec.unwrap_or_default();
        Self {
            namespace: meta.namespace.unwrap_or_default(),
            target: (spec.scale_target_ref.kind, spec.scale_target_ref.name),
            owner: Owner::controller(meta.owner_references),
            autoscaler: Autoscaler {
                name: meta.name.unwrap_or_default(),
                uid: meta.uid.unwrap_or_default(),
                version: meta.resource_version.unwrap_or_default(),
                min: spec.min_replicas.unwrap_or(1),
                max: spec.max_replicas,
                raised: Recorded::read(meta.annotations.as_ref(), SURGE),
            },
        }
    }
}

//! What is kept of a pod.

use k8s_openapi::api::core::v1 as core;
use serde::Deserialize;
use upkeep::node::OUT_OF_SERVICE;

use super::{Key, Object, object::Meta};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Pod {
    pub object: Object,
    /// Empty until it is scheduled.
    pub node: String,
    /// Names of the PersistentVolumeClaims that it mounts, with those of its ephemeral volumes.
    pub claims: Vec<String>,
    pub has_empty_dir: bool,
    /// Its phase is `Succeeded` or `Failed`.
    pub finished: bool,
    /// It tolerates the taint `node.kubernetes.io/out-of-service` for ever, so that the taint alone does not delete it.
    pub tolerates_out_of_service: bool,
}

impl Pod {
    /// Whether the out-of-service taint removes it from its node.
    pub fn is_forced_off(&self) -> bool {
        !self.tolerates_out_of_service || self.object.is_deleting()
    }

    /// Whether it is lost because no controller starts it again. `target` is the id of what the user deletes: its pods are not
    /// meant to come back.
    pub fn is_lost_beside(&self, target: &str) -> bool {
        let namespace = self.object.namespace.as_deref().unwrap_or_default();
        let within = target == Key::of_namespace(namespace).id()
            || target == Key::namespaced("", "pods", namespace, &self.object.name).id();
        !within && !self.finished && !self.object.owners.iter().any(|owner| owner.controller)
    }
}

/// A pod of a list.
#[derive(Debug, Clone, Deserialize)]
pub struct Read {
    metadata: Meta,
    #[serde(default)]
    spec: core::PodSpec,
    #[serde(default)]
    status: core::PodStatus,
}

impl From<Read> for Pod {
    fn from(Read { metadata, spec, status }: Read) -> Self {
        let object = Object::from(metadata);
        let has_empty_dir = spec.volumes.iter().flatten().any(|volume| volume.empty_dir.is_some());
        let volumes = spec.volumes.into_iter().flatten();
        let claims = volumes.filter_map(|volume| {
            let ephemeral = volume.ephemeral.map(|_| format!("{}-{}", object.name, volume.name));
            volume.persistent_volume_claim.map(|c| c.claim_name).or(ephemeral)
        });
        Self {
            claims: claims.collect(),
            has_empty_dir,
            node: spec.node_name.unwrap_or_default(),
            finished: matches!(status.phase.as_deref(), Some("Succeeded" | "Failed")),
            tolerates_out_of_service: spec.tolerations.iter().flatten().any(tolerates),
            object,
        }
    }
}

/// As the taint eviction controller matches the taint, which has the effect `NoExecute` and the value `nodeshutdown`.
fn tolerates(toleration: &core::Toleration) -> bool {
    let key = toleration.key.as_deref().unwrap_or_default();
    let exists = toleration.operator.as_deref() == Some("Exists");
    let value = exists || toleration.value.as_deref() == Some("nodeshutdown");
    let effect = toleration.effect.as_deref().unwrap_or_default();
    (key == OUT_OF_SERVICE || (key.is_empty() && exists))
        && value
        && matches!(effect, "" | "NoExecute")
        && toleration.toleration_seconds.is_none()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn pods_that_no_controller_starts_again() {
        let pod = |owners: Value, phase: &str| {
            let pod = json!({"metadata": {"name": "p", "namespace": "shop", "ownerReferences": owners},
                "spec": {"containers": []}, "status": {"phase": phase}});
            Pod::from(serde_json::from_value::<Read>(pod).unwrap())
        };
        let owner = |controller: bool| json!([{"apiVersion": "v1", "kind": "K", "name": "o", "uid": "o", "controller": controller}]);
        let other = "namespaces/dead";
        let bare = pod(json!([]), "Running");
        assert!(bare.is_lost_beside(other) && pod(owner(false), "Pending").is_lost_beside(other));
        assert!(!pod(owner(true), "Running").is_lost_beside(other));
        assert!(!pod(json!([]), "Succeeded").is_lost_beside(other));
        assert!(!bare.is_lost_beside("namespaces/shop") && !bare.is_lost_beside("pods/shop/p"));
        assert!(bare.is_lost_beside("pods/shop/other"));
    }

    #[test]
    fn pods_that_the_taint_does_not_delete() {
        let stays = |tolerations: Value| {
            let pod = json!({"metadata": {"name": "p"}, "spec": {"containers": [], "tolerations": tolerations}});
            Pod::from(serde_json::from_value::<Read>(pod).unwrap()).tolerates_out_of_service
        };
        assert!(stays(json!([{"operator": "Exists"}])));
        assert!(stays(json!([{"operator": "Exists", "effect": "NoExecute"}])));
        assert!(stays(
            json!([{"key": "a", "operator": "Exists"}, {"key": OUT_OF_SERVICE, "operator": "Exists"}])
        ));
        assert!(stays(json!([{"key": OUT_OF_SERVICE, "value": "nodeshutdown"}])));
        for leaves in [
            json!([]),
            json!([{"operator": "Exists", "effect": "NoSchedule"}]),
            json!([{"key": OUT_OF_SERVICE, "value": "other"}]),
            json!([{"key": OUT_OF_SERVICE, "operator": "Exists", "tolerationSeconds": 300}]),
            json!([{"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute"}]),
        ] {
            assert!(!stays(leaves.clone()), "{leaves}");
        }
    }
}

//! The images that the pod templates of the cluster name.

use std::collections::BTreeSet;

use futures::future::try_join_all;
use kube::api::GroupVersionKind;
use serde_json::Value;
use upkeep::{Result, error::status};

use super::Work;

/// Group, version and kind. ReplicaSets and ControllerRevisions also have the templates that a rollback restores.
const KINDS: [(&str, &str, &str); 9] = [
    ("apps", "v1", "Deployment"),
    ("apps", "v1", "ReplicaSet"),
    ("apps", "v1", "StatefulSet"),
    ("apps", "v1", "DaemonSet"),
    ("apps", "v1", "ControllerRevision"),
    ("batch", "v1", "Job"),
    ("batch", "v1", "CronJob"),
    // Before Kubernetes 1.21.
    ("batch", "v1beta1", "CronJob"),
    ("", "v1", "ReplicationController"),
];
/// Where these kinds have the spec of their pods.
const SPECS: [&str; 3] = [
    "/spec/template/spec",
    "/spec/jobTemplate/spec/template/spec",
    "/data/spec/template/spec",
];

impl Work<'_> {
    pub(super) async fn images_of_workloads(&self) -> Result<BTreeSet<String>> {
        let each = KINDS.map(async |(group, version, kind)| {
            let (plural, kind) = (
                format!("{}s", kind.to_lowercase()),
                GroupVersionKind::gvk(group, version, kind),
            );
            match self
                .lists
                .of_kind(&kind, &plural, None, |object: Value| Some(images(&object)))
                .await
            {
                Err(error) if status(&error).is_some_and(|status| status.code == 404) => Ok(Vec::new()),
                listed => listed,
            }
        });
        let all = self.explained(try_join_all(each).await).map_err(|error| {
            error.hint("to keep the images that workloads need later, evacuate needs the role kubectl-evacuate-look")
        })?;
        Ok(all.into_iter().flatten().flatten().collect())
    }
}

fn images(object: &Value) -> Vec<String> {
    let Some(spec) = SPECS.iter().find_map(|path| object.pointer(path)) else {
        return Vec::new();
    };
    let items = |key: &str| spec[key].as_array().into_iter().flatten();
    let of_containers = items("containers")
        .chain(items("initContainers"))
        .map(|one| &one["image"]);
    let of_volumes = items("volumes").map(|one| &one["image"]["reference"]);
    let names = of_containers.chain(of_volumes).filter_map(Value::as_str);
    names.map(str::to_owned).collect()
}

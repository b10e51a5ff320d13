//! The manifest of a static pod.

use serde::Deserialize;
use serde_json::Value;
use upkeep::machine::{host_path, mount_of};

use super::{FILE, File};
use crate::facts::{MANIFESTS, Manifest, control_plane::OtherPod, flag};

/// The part of a manifest that matters here.
#[derive(Deserialize)]
struct StaticPod {
    #[serde(default)]
    metadata: Metadata,
    spec: Spec,
}

#[derive(Default, Deserialize)]
struct Metadata {
    name: Option<String>,
    namespace: Option<String>,
}

#[derive(Deserialize)]
struct Spec {
    containers: Vec<Container>,
    #[serde(default)]
    volumes: Value,
}

#[derive(Deserialize)]
struct Container {
    #[serde(default)]
    image: String,
    #[serde(default)]
    command: Vec<String>,
    #[serde(default)]
    args: Vec<String>,
    #[serde(default, rename = "volumeMounts")]
    mounts: Value,
}

impl Container {
    fn words(&self) -> Vec<String> {
        [&self.command[..], &self.args].concat()
    }
}

impl StaticPod {
    /// Where a path of its first container is on the node.
    fn on_node(&self, path: &str) -> Option<String> {
        host_path(&self.spec.containers.first()?.mounts, &self.spec.volumes, path)
    }
}

/// The folder of the node in which a static pod manifest of etcd keeps its data. Nothing if it shows none.
pub fn data_folder(manifest: &str) -> Option<String> {
    let pod: StaticPod = serde_yaml::from_str(manifest).ok()?;
    pod.on_node(flag(&pod.spec.containers.first()?.words(), "data-dir")?)
        .filter(|path| path.starts_with('/'))
}

/// `header` has a time and the path.
pub(super) fn other_pod(header: &str, text: &str) -> Option<OtherPod> {
    let (moved, path) = header.split_once(' ').filter(|_| text.len() <= FILE)?;
    let pod: StaticPod = serde_yaml::from_str(text).ok()?;
    Some(OtherPod {
        path: path.to_owned(),
        moved: moved.parse().ok()?,
        name: pod.metadata.name?,
        is_system: pod.metadata.namespace.as_deref() == Some("kube-system"),
        mounts: pod
            .spec
            .volumes
            .as_array()
            .into_iter()
            .flatten()
            .filter_map(|volume| Some(volume["hostPath"]["path"].as_str()?.to_owned()))
            .take(64)
            .collect(),
    })
}

/// A manifest of the pod with this name.
pub(super) fn manifest(name: &str, (path, file): (&String, &File)) -> Option<Manifest> {
    // The kubelet reads all files in its folder, whatever their names are.
    let is_usual = path.ends_with(&format!("/{name}.yaml"));
    if !is_usual && !path.starts_with(MANIFESTS) {
        return None;
    }
    let text = String::from_utf8_lossy(&file.content);
    let pod: StaticPod = serde_yaml::from_str(&text).ok()?;
    if !is_usual && pod.metadata.name.as_deref() != Some(name) {
        return None;
    }
    let container: &Container = pod.spec.containers.first()?;
    let command: Vec<String> = container.words();
    let data = flag(&command, "data-dir").unwrap_or_default();
    let on_node: Option<String> = pod.on_node(data);
    let has_mapped_data =
        mount_of(&container.mounts, data).is_some() && on_node.as_deref() != Some(data.trim_end_matches('/'));
    // With aliases, a small file can have a command of many megabytes.
    let length: usize = command.iter().map(String::len).sum();
    (length <= FILE).then(|| Manifest {
        path: path.clone(),
        modified: file.modified,
        command,
        has_mapped_data,
        image: container.image.clone(),
        data: on_node.filter(|path| has_mapped_data && path.starts_with('/')),
    })
}

//! The manifest of a static pod.

use std::path::Path;

use k8s_openapi::api::core::v1::{HostPathVolumeSource, VolumeMount};
use serde::Deserialize;

use super::{FILE, File};
use crate::facts::{MANIFESTS, Manifest, flag};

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
}

#[derive(Deserialize)]
struct Volume {
    name: String,
    #[serde(rename = "hostPath")]
    host_path: Option<HostPathVolumeSource>,
}

#[derive(Deserialize)]
struct Spec {
    containers: Vec<Container>,
    #[serde(default)]
    volumes: Vec<Volume>,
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
    mounts: Vec<VolumeMount>,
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
    let container = pod.spec.containers.into_iter().next()?;
    let command: Vec<String> = container.command.into_iter().chain(container.args).collect();
    let data = flag(&command, "data-dir").unwrap_or_default();
    let mount = container
        .mounts
        .iter()
        .filter(|mount| Path::new(data).starts_with(&mount.mount_path))
        .max_by_key(|mount| mount.mount_path.len());
    let on_node: Option<String> = mount.filter(|mount| mount.sub_path.is_none()).and_then(|mount| {
        let host = pod
            .spec
            .volumes
            .iter()
            .find(|volume| volume.name == mount.name)?
            .host_path
            .as_ref()?;
        Some(format!(
            "{}{}",
            host.path.trim_end_matches('/'),
            data.trim_end_matches('/')
                .strip_prefix(mount.mount_path.trim_end_matches('/'))?
        ))
    });
    let has_mapped_data = mount.is_some() && on_node.as_deref() != Some(data.trim_end_matches('/'));
    // With aliases, a small file can have a command of many megabytes.
    let length: usize = command.iter().map(String::len).sum();
    (length <= FILE).then(|| Manifest {
        path: path.clone(),
        modified: file.modified,
        command,
        has_mapped_data,
        image: container.image,
        data: on_node.filter(|path| has_mapped_data && path.starts_with('/')),
    })
}

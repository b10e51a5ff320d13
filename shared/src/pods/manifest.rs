//! The objects of a temporary pod. It runs the programs of its node, so any image will do.

use k8s_openapi::api::core::v1::{Node, Pod};
use serde_json::{Value, json};

use super::Role;
use crate::installer::Bundle;

/// The run that has created an object.
pub const RUN: &str = "kubectl-upkeep/run";
/// Systems whose libraries are in /lib64 also on arm64.
const WITH_LIB64: [&str; 12] = [
    "Red Hat",
    "CentOS",
    "Rocky",
    "Alma",
    "Oracle",
    "Fedora",
    "Amazon",
    "SUSE",
    "Euler",
    "Anolis",
    "Kylin Linux",
    "Flatcar",
];
const PATH: &str = "/usr/bin:/node-bin:/bin:/usr/sbin:/sbin";

/// The image of a pod of `kube-system` that controls its node anyway. Tenants can put any other image on a node, and its
/// files would decide which libraries root loads.
pub fn trusted_image(pods: &[Pod]) -> Option<String> {
    let running = pods
        .iter()
        .filter(|pod| pod.status.as_ref().and_then(|status| status.phase.as_deref()) == Some("Running"));
    let on_host = running
        .flat_map(|pod| &pod.spec)
        .filter(|spec| spec.host_network == Some(true));
    let containers = on_host.flat_map(|spec| &spec.containers);
    let privileged = containers.filter(|container| {
        container.security_context.as_ref().is_some_and(|context| {
            context.privileged == Some(true)
                || context
                    .capabilities
                    .iter()
                    .flat_map(|all| all.add.iter().flatten())
                    .any(|name| name == "SYS_ADMIN")
        })
    });
    privileged
        .filter_map(|container| container.image.clone())
        .min_by_key(|image| !image.contains("kube-proxy"))
}

/// The pause image of k3s, which runs no such pod.
pub fn bundled_image(node: &Node) -> Option<String> {
    let images = node.status.iter().flat_map(|status| status.images.iter().flatten());
    let mut names = images.flat_map(|image| image.names.iter().flatten());
    names.find(|name| name.starts_with(Bundle::PAUSE)).cloned()
}

pub fn pod(node: &Node, role: Role, image: &str, run: &str, seconds: u64) -> Value {
    let (status, is_host) = (node.status.clone().unwrap_or_default(), role == Role::Host);
    // In many images, /bin is a link to /usr/bin. Runtimes would create a missing /lib64 on the node.
    let mut folders: Vec<(&str, &str)> = vec![("usr", "/usr"), ("bin", "/node-bin"), ("lib", "/lib")];
    if status.node_info.is_some_and(|info| {
        ["amd64", "ppc64le"].contains(&info.architecture.as_str())
            || (info.architecture == "arm64" && WITH_LIB64.iter().any(|system| info.os_image.contains(system)))
    }) {
        folders.push(("lib64", "/lib64"));
    }
    let mounts: Value = folders
        .iter()
        .map(|(name, path)| json!({"name": name, "mountPath": path, "readOnly": true}))
        .collect();
    let volumes: Value = folders
        .iter()
        .map(|(name, _)| json!({"name": name, "hostPath": {"path": format!("/{name}")}}))
        .collect();
    // Then a kubelet admits only critical pods. On a full node, such a pod can preempt another one.
    let has_pressure = status
        .conditions
        .iter()
        .flatten()
        .any(|condition| condition.type_.ends_with("Pressure") && condition.status == "True");
    json!({
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"generateName": "kubectl-upkeep-", "labels": {RUN: run}},
        "spec": {
            "nodeName": node.metadata.name,
            "hostNetwork": is_host,
            "hostPID": is_host,
            "priorityClassName": (has_pressure && is_host).then_some("system-node-critical"),
            "tolerations": [{"operator": "Exists"}],
            "restartPolicy": "Never",
            "terminationGracePeriodSeconds": 0,
            "automountServiceAccountToken": false,
            "enableServiceLinks": false,
            "volumes": volumes,
            "containers": [{
                "name": "node",
                "image": image,
                "imagePullPolicy": "Never",
                "command": ["sleep", seconds.to_string()],
                "workingDir": "/",
                "env": [{"name": "PATH", "value": PATH}],
                "securityContext": {"privileged": is_host, "runAsUser": if is_host { 0 } else { 65534 }},
                "volumeMounts": mounts,
            }],
        },
    })
}

/// The cluster itself deletes a Job and its pod after the deadline. A pod alone would stay as Failed.
pub fn job(pod: &Value, seconds: u64) -> Value {
    json!({
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": pod["metadata"],
        "spec": {
            "activeDeadlineSeconds": seconds,
            "ttlSecondsAfterFinished": 0,
            "backoffLimit": 0,
            "template": {"metadata": {"labels": pod["metadata"]["labels"]}, "spec": pod["spec"]},
        },
    })
}

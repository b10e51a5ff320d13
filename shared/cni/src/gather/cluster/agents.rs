//! DaemonSets of CNIs, and the nodes on which their pods are Ready.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use futures::future::join_all;
use kube::api::ListParams;
use serde::Deserialize;

use super::{
    nodes::Condition,
    owners::owner,
    reader::{Meta, Reader},
};
use crate::{
    catalogue::Catalogue,
    facts::{Agent, UnreadyPod},
};

/// Where containers see the folder of CNI configurations. Some have a prefix, such as `/host`.
const CONFIGS: &str = "/etc/cni/net.d";
/// Where containers see the folder of CNI plugins.
const PLUGINS: &str = "/opt/cni/bin";
/// The beginnings of the environment variables that matter. Others can contain secrets.
const SETTINGS: [&str; 5] = ["CALICO_", "CNI_", "FELIX_", "IP", "ETCD_ENDPOINTS"];

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct DaemonSet {
    metadata: Meta,
    spec: Spec,
    status: Status,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct Spec {
    selector: Selector,
    template: Template,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Selector {
    match_labels: BTreeMap<String, String>,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct Template {
    spec: PodSpec,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct PodSpec {
    init_containers: Vec<Container>,
    containers: Vec<Container>,
    volumes: Vec<Volume>,
    node_selector: BTreeMap<String, String>,
    node_name: String,
    host_network: bool,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Container {
    image: String,
    env: Vec<Variable>,
    volume_mounts: Vec<Mount>,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct Variable {
    name: String,
    /// Nothing if the value is in a Secret or another object.
    value: Option<String>,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Mount {
    name: String,
    mount_path: String,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Volume {
    name: String,
    host_path: Option<HostPath>,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct HostPath {
    path: String,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Status {
    desired_number_scheduled: i32,
    number_ready: i32,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct Pod {
    metadata: Meta,
    spec: PodSpec,
    status: PodStatus,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct PodStatus {
    init_container_statuses: Vec<serde_json::Value>,
    container_statuses: Vec<serde_json::Value>,
    conditions: Vec<Condition>,
}

/// DaemonSets that mount the folder of CNI configurations, or that the catalogue names.
pub async fn read(reader: &Reader<'_>, catalogue: &Catalogue) -> Vec<Agent> {
    let keep = |set: DaemonSet| {
        let labels = set.spec.selector.match_labels.iter();
        let labels: Vec<String> = labels.map(|(name, value)| format!("{name}={value}")).collect();
        let agent = Agent::from(set);
        let mut patterns = catalogue.entries.iter().flat_map(|entry| &entry.daemonsets);
        let is_known = agent.config_folder.is_some() || patterns.any(|pattern| pattern.matches(&agent.name));
        is_known.then(|| (agent, labels.join(",")))
    };
    let path = "/apis/apps/v1/daemonsets";
    let found = reader.list("daemonsets", path, ListParams::default(), keep).await;
    let complete = found
        .into_iter()
        .map(|(agent, labels)| async move { with_pods(reader, agent, &labels).await });
    let mut agents = join_all(complete).await;
    // Other users can give their DaemonSets the same names. Checks that need only one use the first.
    agents.sort_by_key(|agent| Reverse(agent.ready_on.len()));
    agents
}

/// Adds which of its pods are Ready.
async fn with_pods(reader: &Reader<'_>, mut agent: Agent, labels: &str) -> Agent {
    let path = format!("/api/v1/namespaces/{}/pods", agent.namespace);
    let keep = |pod: Pod| {
        let mut statuses = pod
            .status
            .init_container_statuses
            .iter()
            .chain(&pod.status.container_statuses);
        let reason = statuses
            .find_map(|status| status["state"]["waiting"]["reason"].as_str())
            .unwrap_or_default()
            .to_owned();
        let (is_own, is_ready) = (
            pod.is_of(&agent.name) && !pod.spec.node_name.is_empty(),
            pod.is_ready_of(&agent.name),
        );
        is_own.then_some((
            is_ready,
            UnreadyPod {
                name: pod.metadata.name,
                node: pod.spec.node_name,
                reason,
            },
        ))
    };
    let found = reader
        .list("pods", &path, ListParams::default().labels(labels), keep)
        .await;
    for (is_ready, pod) in found {
        match is_ready {
            true => drop(agent.ready_on.insert(pod.node)),
            false => agent.unready.push(pod),
        }
    }
    agent
}

impl Pod {
    fn is_ready_of(&self, set: &str) -> bool {
        self.is_of(set)
            && self
                .status
                .conditions
                .iter()
                .any(|condition| condition.is_true("Ready"))
    }

    /// Whether it belongs to this DaemonSet: the labels of two can be equal. All agents use the network of the
    /// node, because they start before there is another one. Most users may not run such pods.
    fn is_of(&self, set: &str) -> bool {
        let mut owners = self.metadata.owner_references.iter();
        self.spec.host_network
            && self.metadata.deletion_timestamp.is_none()
            && owners.any(|owner| owner.controller && owner.kind == "DaemonSet" && owner.name == set)
    }
}

impl From<DaemonSet> for Agent {
    fn from(DaemonSet { metadata, spec, status }: DaemonSet) -> Self {
        let pod = spec.template.spec;
        let containers: Vec<Container> = pod.init_containers.into_iter().chain(pod.containers).collect();
        let folder = |within: &str| {
            let mut mounts = containers.iter().flat_map(|container| &container.volume_mounts);
            let mount = mounts.find(|mount| mount.mount_path.trim_end_matches('/').ends_with(within))?;
            let volume = pod.volumes.iter().find(|volume| volume.name == mount.name)?;
            let path = volume.host_path.as_ref()?.path.trim_end_matches('/');
            Some(path.to_owned())
        };
        let (config_folder, plugin_folder) = (folder(CONFIGS), folder(PLUGINS));
        let mut images = Vec::new();
        let mut env = BTreeMap::new();
        for container in containers {
            images.push(container.image);
            let known = |variable: &Variable| SETTINGS.iter().any(|prefix| variable.name.starts_with(prefix));
            let known = container.env.into_iter().filter(known);
            env.extend(known.filter_map(|variable| Some((variable.name, variable.value?))));
        }
        Self {
            owner: owner(&metadata),
            namespace: metadata.namespace,
            name: metadata.name,
            images,
            config_folder,
            plugin_folder,
            env,
            node_selector: pod.node_selector,
            is_on_host_network: pod.host_network,
            desired: status.desired_number_scheduled,
            ready: status.number_ready,
            ready_on: BTreeSet::new(),
            unready: Vec::new(),
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    /// The parts of calico.yaml that matter.
    fn calico() -> Value {
        let secret = json!({"secretKeyRef": {"name": "s", "key": "k"}});
        json!({
            "metadata": {"namespace": "kube-system", "name": "calico-node", "labels": {"k8s-app": "calico-node"}},
            "spec": {
                "selector": {"matchLabels": {"k8s-app": "calico-node"}},
                "template": {"metadata": {"creationTimestamp": null}, "spec": {
                    "nodeSelector": {"kubernetes.io/os": "linux"}, "hostNetwork": true,
                    "initContainers": [{"name": "install-cni", "image": "docker.io/calico/cni:v3.28.0",
                        "env": [{"name": "CNI_CONF_NAME", "value": "10-calico.conflist"}],
                        "volumeMounts": [{"mountPath": "/host/opt/cni/bin", "name": "cni-bin-dir"},
                            {"mountPath": "/host/etc/cni/net.d", "name": "cni-net-dir"}]}],
                    "containers": [{"name": "calico-node", "image": "docker.io/calico/node:v3.28.0",
                        "env": [{"name": "IP", "value": "autodetect"}, {"name": "FELIX_TOKEN", "valueFrom": secret},
                            {"name": "PASSWORD", "value": "x"}]}],
                    "volumes": [{"name": "cni-bin-dir", "hostPath": {"path": "/opt/cni/bin", "type": "DirectoryOrCreate"}},
                        {"name": "cni-net-dir", "hostPath": {"path": "/etc/cni/net.d"}}, {"name": "policysync"}]}}},
            "status": {"currentNumberScheduled": 3, "desiredNumberScheduled": 3, "numberReady": 2},
        })
    }

    #[test]
    fn a_daemonset_names_its_folders_and_settings() {
        let agent = Agent::from(serde_json::from_value::<DaemonSet>(calico()).unwrap());
        assert_eq!(agent.config_folder.as_deref(), Some("/etc/cni/net.d"));
        assert_eq!(agent.plugin_folder.as_deref(), Some("/opt/cni/bin"));
        assert!(agent.is_on_host_network);
        assert_eq!(
            agent.images,
            ["docker.io/calico/cni:v3.28.0", "docker.io/calico/node:v3.28.0"]
        );
        assert_eq!(agent.env.keys().collect::<Vec<_>>(), ["CNI_CONF_NAME", "IP"]);
        assert_eq!((agent.desired, agent.ready, agent.node_selector.len()), (3, 2, 1));
    }

    #[test]
    fn only_ready_pods_of_the_same_daemonset_count() {
        let pod_in = |is_on_host: bool, owner: &str, ready: &str, deleted: Option<&str>| {
            let pod = json!({
                "metadata": {"name": "p", "deletionTimestamp": deleted, "ownerReferences":
                    [{"apiVersion": "apps/v1", "kind": "DaemonSet", "name": owner, "uid": "u", "controller": true}]},
                "spec": {"nodeName": "node1", "hostNetwork": is_on_host, "containers": [{"name": "c", "image": "i"}]},
                "status": {"conditions": [{"type": "Ready", "status": ready}]}});
            serde_json::from_value::<Pod>(pod).unwrap().is_ready_of("calico-node")
        };
        let pod = |owner: &str, ready: &str, deleted: Option<&str>| pod_in(true, owner, ready, deleted);
        assert!(pod("calico-node", "True", None));
        assert!(!pod_in(false, "calico-node", "True", None));
        assert!(!pod("calico-node", "False", None));
        assert!(!pod("canal", "True", None));
        assert!(!pod("calico-node", "True", Some("2026-01-01T00:00:00Z")));
    }
}

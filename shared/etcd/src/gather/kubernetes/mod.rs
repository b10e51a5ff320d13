//! Reads pods and nodes through the API server, and connects to pods.

pub mod exec;
mod forward;

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::api::core::v1::{Container, Node as KubeNode, Pod as KubePod};
use kube::{Api, ResourceExt as _, api::ListParams};
use upkeep::{
    client::{Connection, pages},
    error,
};

use crate::without_user;

pub use self::forward::route;
use super::config;
use crate::facts::{ETCD_ROLE, Kubernetes, Layout, Listed, Node, Pod, flag};

/// The namespace of static pods.
pub const NAMESPACE: &str = "kube-system";
/// The labels of etcd and API servers in kubeadm and RKE2.
const PODS: &str = "component in (etcd,kube-apiserver)";
/// The labels of etcd in kops and others.
const OTHER_PODS: &str = "k8s-app in (etcd-manager-main,etcd)";
const CONTROL_PLANE: &str = "node-role.kubernetes.io/control-plane";
const ZONE: &str = "topology.kubernetes.io/zone";
/// Objects in one page of a list.
const PAGE: u32 = 500;

/// The names of members with a pod, for completion.
pub async fn member_names(connection: Connection) -> Option<Vec<String>> {
    let pods: Api<KubePod> = Api::namespaced(connection.client.clone(), NAMESPACE);
    let found = list(&pods, PODS).await.ok()?.into_iter().filter(is_etcd);
    Some(found.map(|found| pod(found).member().to_owned()).collect())
}

/// Sends all requests at the same time.
///
/// # Errors
/// The pods cannot be listed. Other errors are part of the result.
pub async fn read(connection: &Connection) -> kube::Result<Kubernetes> {
    let pods: Api<KubePod> = Api::namespaced(connection.client.clone(), NAMESPACE);
    let (found, control_planes, node_names, server) = futures::join!(
        list(&pods, PODS),
        control_planes(connection),
        node_names(connection),
        connection.ask_server()
    );
    let mut found = found?;
    if !found.iter().any(is_etcd) {
        found.extend(list(&pods, OTHER_PODS).await.unwrap_or_default());
    }
    let (etcd, servers): (Vec<KubePod>, Vec<KubePod>) = found.into_iter().partition(is_etcd);
    let mut etcd: Vec<Pod> = etcd.into_iter().map(pod).collect();
    let mut facts = Kubernetes {
        version: server.version.map(|(version, _)| version),
        pods: Vec::new(),
        control_planes,
        node_names,
        etcd_servers: BTreeMap::new(),
        etcd_overrides: BTreeSet::new(),
    };
    // A kubelet can create any pod for its own node. If there are many pods of etcd, only the first ones are queried.
    etcd.sort_by_key(|pod| facts.is_worker(&pod.node));
    facts.pods = etcd;
    for server in &servers {
        let node = server.spec.as_ref().and_then(|spec| spec.node_name.as_deref());
        if node.is_some_and(|node| facts.is_worker(node)) {
            continue;
        }
        let command = command(container(server));
        for url in flag(&command, "etcd-servers")
            .unwrap_or_default()
            .split(',')
            .filter(|url| !url.is_empty())
        {
            facts
                .etcd_servers
                .entry(without_user(url))
                .or_default()
                .insert(server.name_any());
        }
        // `/events#https://10.0.0.1:4002;https://10.0.0.2:4002,...`
        let overrides = flag(&command, "etcd-servers-overrides").unwrap_or_default().split(',');
        let urls = overrides
            .filter_map(|one| one.split_once('#'))
            .flat_map(|(_, urls)| urls.split(';'));
        facts.etcd_overrides.extend(urls.map(without_user));
    }
    Ok(facts)
}

async fn list(pods: &Api<KubePod>, labels: &str) -> kube::Result<Vec<KubePod>> {
    let params = ListParams::default().labels(labels);
    pages(async |page| pods.list(&page).await, params, PAGE, |_, pod| Some(pod)).await
}

fn is_etcd(pod: &KubePod) -> bool {
    pod.labels()
        .get("component")
        .is_none_or(|component| component == "etcd")
}

/// Control plane nodes.
async fn control_planes(connection: &Connection) -> Listed<Vec<Node>> {
    let nodes: Api<KubeNode> = Api::all(connection.client.clone());
    let labelled = async |labels: &str| {
        let params = ListParams::default().labels(labels);
        pages(
            async |page| nodes.list(&page).await,
            params,
            PAGE,
            |_, node| Some(self::node(node)),
        )
        .await
    };
    let only_etcd = format!("{ETCD_ROLE},!{CONTROL_PLANE}");
    let found = futures::try_join!(labelled(CONTROL_PLANE), labelled(&only_etcd));
    found
        .map(|(one, other)| [one, other].concat())
        .map_err(|error| error::describe(&error))
}

/// The nodes with these names, or the control plane nodes if there are no names.
///
/// # Errors
/// The nodes cannot be listed.
pub async fn nodes(connection: &Connection, names: &[&str]) -> kube::Result<Vec<KubeNode>> {
    let nodes: Api<KubeNode> = Api::all(connection.client.clone());
    let params = match names {
        [] => ListParams::default().labels(CONTROL_PLANE),
        _ => ListParams::default(),
    };
    let is_wanted = |node: &KubeNode| names.is_empty() || names.contains(&node.name_any().as_str());
    pages(
        async |page| nodes.list(&page).await,
        params,
        PAGE,
        |_, node| is_wanted(&node).then_some(node),
    )
    .await
}

/// The names of all nodes: a node with a member can lack the label of the control plane.
async fn node_names(connection: &Connection) -> Listed<BTreeSet<String>> {
    let nodes: Api<KubeNode> = Api::all(connection.client.clone());
    let found = pages(
        async |page| nodes.list_metadata(&page).await,
        ListParams::default(),
        PAGE,
        |_, node| node.metadata.name,
    );
    found
        .await
        .map(BTreeSet::from_iter)
        .map_err(|error| error::describe(&error))
}

fn node(node: KubeNode) -> Node {
    let name = node.name_any();
    let ssh = upkeep::ssh::address(&node, &[]).map(|(address, _)| address);
    let of_cluster_api = |key: &str| node.annotations().get(&format!("cluster.x-k8s.io/{key}")).cloned();
    let machine = of_cluster_api("machine").map(|name| {
        (
            of_cluster_api("cluster-namespace").unwrap_or_else(|| "NAMESPACE".to_owned()),
            name,
        )
    });
    let labels = node.metadata.labels.unwrap_or_default();
    let status = node.status.unwrap_or_default();
    let info = status.node_info.unwrap_or_default();
    let addresses = status
        .addresses
        .unwrap_or_default()
        .into_iter()
        .map(|address| address.address);
    Node {
        name,
        addresses: addresses.collect(),
        ssh,
        zone: labels.get(ZONE).cloned(),
        os_image: info.os_image,
        machine_id: info.machine_id,
        labels: labels.into_keys().collect(),
        machine,
    }
}

fn pod(pod: KubePod) -> Pod {
    let container = container(&pod);
    let probe = container.and_then(|container| container.liveness_probe.as_ref()?.http_get.as_ref()?.path.clone());
    let status = pod.status.clone().unwrap_or_default();
    let restarts = status
        .container_statuses
        .into_iter()
        .flatten()
        .map(|container| container.restart_count);
    let mut command = command(container);
    let layout = match pod
        .annotations()
        .contains_key("kubeadm.kubernetes.io/etcd.advertise-client-urls")
    {
        true => Layout::Kubeadm,
        false => Layout::of_paths(&command),
    };
    command.extend(config::of_rke2_pod(&command, status.pod_ip.as_deref()));
    let owner = pod.owner_references().iter().find(|owner| owner.kind != "Node");
    Pod {
        layout,
        owner: owner.map(|owner| format!("{}/{}", owner.kind, owner.name)),
        namespace: pod.namespace().unwrap_or_default(),
        name: pod.name_any(),
        node: pod
            .spec
            .as_ref()
            .and_then(|spec| spec.node_name.clone())
            .unwrap_or_default(),
        ip: status.pod_ip,
        phase: status.phase.unwrap_or_default(),
        command,
        liveness: probe,
        restarts: restarts.sum(),
    }
}

/// The container of the process: static pods have one.
fn container(pod: &KubePod) -> Option<&Container> {
    let containers = &pod.spec.as_ref()?.containers;
    let named = |container: &&Container| ["etcd", "kube-apiserver"].contains(&container.name.as_str());
    containers.iter().find(named).or(containers.first())
}

fn command(container: Option<&Container>) -> Vec<String> {
    let words = container.map(|container| [&container.command, &container.args]);
    words.into_iter().flatten().flatten().flatten().cloned().collect()
}

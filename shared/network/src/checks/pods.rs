//! C39: running pods that are not on the network of the CNI.

use std::net::IpAddr;

use upkeep::ui::list;

use super::{
    Node, Scene,
    calico::{is_to_pod, pool},
    scene::pod_cidr,
    steps::recreate,
};
use crate::{
    decide::configs::used,
    facts::{Component, Link, Pod, PodName},
    problem::Problem,
    remedy::Remedy,
    topic::Topic,
};

fn bridge<'a>(node: &Node<'a>, address: IpAddr) -> Option<&'a Link> {
    let route = node.route(address).filter(|route| route.gateway.is_none())?;
    node.link(route.device.as_ref()?).filter(|link| link.kind == "bridge")
}

/// With Multus, a pod can choose another network.
pub fn is_stray(scene: &Scene<'_>, node: &Node<'_>, address: IpAddr) -> bool {
    if used(node.local).any(|plugin| plugin.kind.starts_with("multus")) {
        return false;
    }
    if scene.only_cni(node, Component::Flannel).is_some() {
        let is_managed = |node: &&crate::facts::ClusterNode| {
            node.annotations
                .contains_key("flannel.alpha.coreos.com/kube-subnet-manager")
        };
        return node
            .object
            .filter(is_managed)
            .and_then(pod_cidr)
            .is_some_and(|cidr| !cidr.contains(&address));
    }
    let is_outside: bool = !scene.facts.pools.is_empty() && pool(scene, address).is_none();
    scene.only_cni(node, Component::Calico).is_some()
        && !is_to_pod(node, node.route(address))
        && (is_outside || bridge(node, address).is_some())
}

pub fn stray(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let mut stray: Vec<(&Pod, IpAddr)> = scene.running(node);
    stray.retain(|(_, address)| is_stray(scene, node, *address));
    let source: String = bridge(node, stray.first()?.1).map_or_else(
        || "another network".to_owned(),
        |link| format!("the bridge {}", link.name),
    );
    let names: String = list(stray.iter().map(|(pod, address)| format!("{} ({address})", pod.id)), 2);
    let pods: Vec<&Pod> = stray.iter().map(|(pod, _)| *pod).collect();
    let evictable: Vec<PodName> = pods
        .iter()
        .filter(|pod| pod.is_replaceable)
        .map(|pod| pod.id.clone())
        .collect();
    let problem = Problem::new(
        "C39",
        Topic::StrayPods,
        node.name,
        format!("pods have addresses from {source}, not from the CNI: {names}"),
    );
    Some(vec![problem.hint(recreate(&pods)).repaired_by(
        (!evictable.is_empty()).then_some(Remedy::Evict(evictable)),
    )])
}

/// A pod can delete its own interface, so this chooses no repair.
pub fn unplugged(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let pods: Vec<&Pod> = scene
        .running(node)
        .into_iter()
        .map(|(pod, _)| pod)
        .filter(|pod| node.lacks_interface(pod))
        .collect();
    let text: String = format!(
        "pods have lost their interface: {}",
        list(pods.iter().map(|pod| pod.id.to_string()), 3)
    );
    (!pods.is_empty()).then(|| vec![Problem::new("C39", Topic::StrayPods, node.name, text).hint(recreate(&pods))])
}

//! C36 and C38: what the annotations of the nodes and the addresses of the pods say that Calico needs on each node.

use std::net::IpAddr;

use super::{
    Node, Scene,
    pods::is_stray,
    routes::{MOST, gateway, neighbour_fault, problem, route_fault, tunnel_fault},
    steps::set_up,
};
use crate::{
    facts::{
        ClusterNode, Component, Pod, Route,
        traffic::{CALICO_ADDRESS, Traffic, annotated, network, speaks_bgp},
    },
    problem::Problem,
    topic::Topic,
};

/// Each tunnel, and the annotation with its address.
const VXLAN: (&str, &str) = ("vxlan.calico", "projectcalico.org/IPv4VXLANTunnelAddr");
const IPIP: (&str, &str) = ("tunl0", "projectcalico.org/IPv4IPIPTunnelAddr");

/// With eBPF, programs replace some addresses and routes.
fn agent<'a>(scene: &Scene<'a>, node: &Node<'_>) -> Option<&'a Pod> {
    scene
        .only_cni(node, Component::Calico)
        .filter(|_| node.local.has_all_pins() && !node.local.pins.iter().any(|pin| pin.contains("cali_v4_routes")))
}

/// Only where the agent is not Ready: BGP can run without peers.
pub fn sessions(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    scene
        .pods_on(node.name)
        .find(|pod| pod.component.is_some_and(Component::is_agent) && !pod.is_ready)?;
    (speaks_bgp(node.local) && scene.cluster.nodes.len() > 1 && node.host.connections.as_ref()?.bgp.is_empty()).then(
        || {
            let advice: String = format!(
                "a guess: a firewall or a security group; allow {} between all nodes",
                Traffic::of(node.local, scene.cluster).with_typha(scene.facts.typha_port())
            );
            vec![
                Problem::new(
                    "C36",
                    Topic::Bgp,
                    node.name,
                    "BGP runs, but has no session with another node or a router",
                )
                .hint(advice),
            ]
        },
    )
}

/// Its tunnels, and the routes to its own pods.
pub fn own(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let (agent, object) = (agent(scene, node)?, node.object?);
    let tunnels = [VXLAN, IPIP]
        .into_iter()
        .filter_map(|(name, annotation)| tunnel_fault(node, name, annotated(object, annotation)?));
    let mut problems: Vec<Problem> = tunnels
        .map(|text| problem(node, text).by_restart(scene, agent))
        .collect();
    let down = node
        .local
        .links
        .iter()
        .find(|link| link.name.starts_with("cali") && link.leads_to_pod && !link.is_up);
    for (pod, address) in scene.running(node) {
        let route: Option<&Route> = node.route(address);
        if is_to_pod(node, route)
            || pool(scene, address).is_none()
            || node.lacks_interface(pod)
            || is_stray(scene, node, address)
        {
            continue;
        }
        problems.push(match down {
            Some(link) => problem(node, format!("the interface {} of a pod is down", link.name))
                .by_ip(&format!("set {} up", link.name), &[set_up(&link.name)]),
            None => {
                problem(node, route_fault(route, &format!("its pod {} ({address})", pod.id))).by_restart(scene, agent)
            }
        });
    }
    Some(problems)
}

pub fn is_to_pod(node: &Node<'_>, route: Option<&Route>) -> bool {
    let direct: Option<&Route> = route.filter(|route| route.gateway.is_none() && !route.destination.contains('/'));
    direct
        .and_then(|route| node.link(route.device.as_ref()?))
        .is_some_and(|link| link.leads_to_pod)
}

/// The `spec` of the IPPool of an address.
pub fn pool<'a>(scene: &Scene<'a>, address: IpAddr) -> Option<&'a serde_json::Value> {
    let mut specs = scene.facts.pools.iter().map(|pool| &pool["spec"]);
    specs.find(|spec| {
        spec["cidr"]
            .as_str()
            .and_then(network)
            .is_some_and(|cidr| cidr.contains(&address))
    })
}

pub fn peers(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let agent: &Pod = agent(scene, node)?;
    let faults = scene.peers(node, Component::Calico).filter_map(|peer| {
        // A node announces only what it has a route to itself.
        let there: &Node<'_> = scene.nodes.iter().find(|other| other.name == peer.name)?;
        let addresses = scene
            .pods_on(&peer.name)
            .filter_map(|pod| pod.address)
            .filter(|address| is_to_pod(there, there.route(*address)));
        addresses.take(3).find_map(|address| way(scene, node, peer, address))
    });
    Some(
        faults
            .take(MOST)
            .map(|text| problem(node, text).by_restart(scene, agent))
            .collect(),
    )
}

/// Without VXLAN or a BGP session with that node, routers of the site can know the way.
fn way(scene: &Scene<'_>, node: &Node<'_>, peer: &ClusterNode, pod: IpAddr) -> Option<String> {
    let (pool, address) = (pool(scene, pod)?, annotated(peer, CALICO_ADDRESS)?);
    let has_vxlan: bool = pool["vxlanMode"].as_str().is_some_and(|mode| mode != "Never");
    if !has_vxlan && (pool["disableBGPExport"] == true || !node.host.connections.as_ref()?.bgp.contains(&address)) {
        return None;
    }
    let route: Option<&Route> = node.route(pod);
    let is_in_pool = |route: &&Route| {
        network(&route.destination)
            .zip(pool["cidr"].as_str().and_then(network))
            .is_some_and(|(to, cidr)| cidr.contains(&to))
    };
    match route.filter(is_in_pool) {
        Some(route) if route.device.as_deref() == Some(VXLAN.0) => {
            let mac: Option<&String> = scene
                .facts
                .hosts
                .get(&peer.name)?
                .macs
                .get(&format!("{}/address", VXLAN.0));
            neighbour_fault(
                node.host,
                gateway(route)?,
                mac.map(String::as_str),
                (&peer.name, address),
            )
        }
        Some(route)
            if route.kind == "unicast"
                && (gateway(route) == Some(address) || !["boot", "static"].contains(&route.protocol.as_str())) =>
        {
            None
        }
        _ => Some(route_fault(
            route,
            &format!("the pods of node {}, such as {pod}", peer.name),
        )),
    }
}

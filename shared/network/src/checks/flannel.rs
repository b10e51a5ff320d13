//! C38: what the annotations and the pod CIDRs of the nodes say that Flannel needs on each.

use std::net::IpAddr;

use ipnet::IpNet;
use serde_json::Value;
use upkeep::{
    finding::Severity,
    hint::{Hints, on_node, run},
    ui::{command, list},
};

use super::{
    Node, Scene,
    routes::{MOST, gateway, neighbour_fault, problem, route_fault, shown, tunnel_fault},
    runner::Runner,
    scene::{has_address, pod_cidr},
    steps::set_up,
};
use crate::{
    decide::configs::used,
    facts::{
        ClusterNode, Component, FLANNEL_FILE, Link, Pod, RangeSource, Route,
        traffic::{FLANNEL_ADDRESS, annotated, cidrs, network},
    },
    problem::Problem,
    topic::Topic,
};

const BRIDGE: &str = "cni0";

/// What Flannel has announced about a node.
struct Lease<'a> {
    backend: &'a str,
    cidr: IpNet,
    address: IpAddr,
    mac: Option<String>,
    tunnel: Option<String>,
}

impl<'a> Lease<'a> {
    /// Nothing for the backends of clouds.
    fn of(node: &'a ClusterNode) -> Option<Self> {
        let annotation = |name: &str| node.annotations.get(&format!("flannel.alpha.coreos.com/{name}"));
        let data: Value = serde_json::from_str(annotation("backend-data")?).ok()?;
        let backend: &str = annotation("backend-type")?;
        let tunnel: Option<String> = match backend {
            "vxlan" => Some(format!("flannel.{}", data["VNI"].as_u64().unwrap_or(1))),
            "wireguard" => Some("flannel-wg".to_owned()),
            "ipip" => Some("flannel.ipip".to_owned()),
            "host-gw" => None,
            _ => return None,
        };
        Some(Self {
            backend,
            cidr: pod_cidr(node)?,
            address: annotated(node, FLANNEL_ADDRESS)?,
            mac: data["VtepMAC"].as_str().map(str::to_owned),
            tunnel,
        })
    }
}

/// Its tunnel, its file for the plugin, and its backend.
pub fn own(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let (agent, lease) = (scene.flannel(node)?, Lease::of(node.object?)?);
    let other_mac = |name: &String| {
        let (real, announced) = (node.host.macs.get(&format!("{name}/address"))?, lease.mac.as_ref()?);
        (real != announced).then(|| format!("{name} has the MAC address {real}, but other nodes send to {announced}"))
    };
    let of_tunnel: Option<String> = lease
        .tunnel
        .as_ref()
        .and_then(|name| tunnel_fault(node, name, lease.cidr.network()).or_else(|| other_mac(name)));
    let of_file = subnet_fault(scene, node, lease.cidr).map(|text| Problem {
        topic: Topic::PluginInput,
        ..by_restart(scene, node, agent, text)
    });
    let of_tunnel = of_tunnel.map(|text| by_restart(scene, node, agent, text));
    Some(
        [of_tunnel, of_file, old_backend(scene, node, &lease)]
            .into_iter()
            .flatten()
            .collect(),
    )
}

fn subnet_fault(scene: &Scene<'_>, node: &Node<'_>, cidr: IpNet) -> Option<String> {
    let variables = node.host.subnet.as_ref()?;
    let whole: Option<IpNet> = cidrs(scene.cluster, |source| *source == RangeSource::Flannel)
        .into_iter()
        .find(|whole| whole.contains(&cidr));
    [("FLANNEL_SUBNET", Some(cidr)), ("FLANNEL_NETWORK", whole)]
        .into_iter()
        .find_map(|(key, wanted)| {
            let (value, wanted) = (variables.get(key).map_or("", String::as_str), wanted?.trunc());
            (!value.split(',').filter_map(network).any(|has| has.trunc() == wanted))
                .then(|| format!("/run/flannel/subnet.env has {key}={value}, but the cluster has {wanted}"))
        })
}

/// Flannel reads its ConfigMap only when it starts. Nodes with different backends do not reach each other, so `--fix` restarts none.
fn old_backend(scene: &Scene<'_>, node: &Node<'_>, lease: &Lease<'_>) -> Option<Problem> {
    let config = scene.facts.configs_of(Component::Flannel).next()?;
    let settings: Value = serde_json::from_str(config.files.get(FLANNEL_FILE)?).ok()?;
    let wanted: &str = settings["Backend"]["Type"]
        .as_str()
        .filter(|wanted| ["vxlan", "wireguard", "ipip", "host-gw"].contains(wanted) && *wanted != lease.backend)?;
    let text: String = format!(
        "Flannel still uses the backend {}{}, but {} has {wanted}",
        lease.backend,
        unencrypted(wanted),
        config.object
    );
    let is_mixed: bool = scene
        .cluster
        .nodes
        .iter()
        .filter_map(Lease::of)
        .any(|other| other.backend != lease.backend);
    let hint: Hints = run(
        "pods on different backends do not reach each other; to switch all",
        config.rollout(),
    );
    Some(
        Problem::new(
            "C43",
            if is_mixed { Topic::AgentSetting } else { Topic::Other },
            node.name,
            text,
        )
        .severity(Severity::Warning)
        .hint(hint),
    )
}

/// A restart would also switch this one node to a new backend.
fn by_restart(scene: &Scene<'_>, node: &Node<'_>, agent: Runner<'_>, text: String) -> Problem {
    match node
        .object
        .and_then(Lease::of)
        .and_then(|lease| old_backend(scene, node, &lease))
    {
        Some(switch) => problem(node, text).hint(switch.hint),
        None => agent.repairing(scene, problem(node, text)),
    }
}

fn unencrypted(backend: &str) -> &'static str {
    if backend == "wireguard" { ", unencrypted" } else { "" }
}

pub fn peers(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let (agent, own) = (scene.flannel(node)?, Lease::of(node.object?)?);
    let leases = scene
        .flannel_peers(node)
        .filter_map(|peer| Some((&peer.name, Lease::of(peer)?)));
    let same = leases.filter(|(_, lease)| lease.backend == own.backend);
    Some(
        same.filter_map(|(peer, lease)| way(scene, node, agent, peer, &lease))
            .take(MOST)
            .collect(),
    )
}

fn way(scene: &Scene<'_>, node: &Node<'_>, agent: Runner<'_>, peer: &str, lease: &Lease<'_>) -> Option<Problem> {
    let route: Option<&Route> = node.route(lease.cidr.network());
    let is_tunnel = |route: &Route| lease.tunnel.is_some() && route.device == lease.tunnel;
    let is_other_tunnel =
        |route: &Route| !is_tunnel(route) && route.device.as_ref().is_some_and(|name| name.starts_with("flannel"));
    let is_direct = |route: &Route| gateway(route) == Some(lease.address);
    let text: String = match route {
        Some(route) if is_other_tunnel(route) || (lease.backend == "wireguard" && is_direct(route)) => {
            return leftover(node, agent, route, lease);
        }
        Some(route) if is_direct(route) || (is_tunnel(route) && lease.backend == "wireguard") => return None,
        Some(route) if is_tunnel(route) && gateway(route) == Some(lease.cidr.network()) => neighbour_fault(
            node.host,
            lease.cidr.network(),
            lease.mac.as_deref(),
            (peer, lease.address),
        )?,
        _ => route_fault(route, &format!("{}, the pods of node {peer}", lease.cidr)),
    };
    Some(by_restart(scene, node, agent, text))
}

/// Flannel deletes nothing of an earlier backend.
fn leftover(node: &Node<'_>, agent: Runner<'_>, route: &Route, lease: &Lease<'_>) -> Option<Problem> {
    let device: &str = route.device.as_ref()?;
    let text: String = format!(
        "the backend of Flannel is {}, but routes still lead through {device}{}",
        lease.backend,
        unencrypted(lease.backend)
    );
    // Without the new tunnel, the old route is the only way. The missing tunnel has its own finding.
    if !lease
        .tunnel
        .as_ref()
        .is_none_or(|name| node.link(name).is_some_and(|link| link.is_up))
    {
        return None;
    }
    let line: String = match device.starts_with("flannel") {
        true => command("ip link del", [device]),
        false => command("ip route del", shown(route).split(' ')),
    };
    Some(problem(node, text).hint(on_node(node.name, &line).then(agent.restart(node.name))))
}

/// The plugin creates the bridge, so a restart of the agent does not restore it.
pub fn bridge(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    scene.flannel(node)?;
    used(node.local)
        .find(|plugin| plugin.kind == "flannel")
        .filter(|plugin| !plugin.raw.contains("bridge") && plugin.raw.matches("\"type\"").count() == 1)?;
    let cidr: IpNet = pod_cidr(node.object?)?;
    let mut pods: Vec<(&Pod, IpAddr)> = scene.running(node);
    pods.retain(|(pod, address)| cidr.contains(address) && !node.lacks_interface(pod));
    let mut faults: Vec<Fault> = bridge_faults(node, cidr, pods.first()?.1)?;
    faults.extend(port_faults(node, pods.len()));
    let changes: Vec<(String, String)> = faults.iter().flat_map(|(_, changes)| changes.clone()).collect();
    Some(vec![problem(node, faults.first()?.0.clone()).by_ip(
        "restore the bridge cni0, and the interfaces of its pods",
        &changes,
    )])
}

/// What is wrong, and the changes of `ip` against it.
type Fault = (String, Vec<(String, String)>);

/// Nothing if it has the address of another CIDR, which has its own check.
fn bridge_faults(node: &Node<'_>, cidr: IpNet, pod: IpAddr) -> Option<Vec<Fault>> {
    let (bridge, gateway) = (node.link(BRIDGE), cidr.hosts().next()?);
    let add = |kind: &str, what: String| vec![(format!("{kind} add {what}"), format!("{kind} del {what}"))];
    let mut faults: Vec<Fault> = Vec::new();
    if bridge.is_none() {
        faults.push((
            format!("the bridge {BRIDGE} of its pods is missing"),
            add("link", format!("{BRIDGE} type bridge")),
        ));
    }
    if !bridge.is_some_and(|link| link.is_up) {
        faults.push((format!("the bridge {BRIDGE} is down"), vec![set_up(BRIDGE)]));
    }
    if !bridge.is_some_and(|link| has_address(link, gateway)) {
        if bridge.is_some_and(has_ipv4) {
            return None;
        }
        faults.push((
            format!("the bridge {BRIDGE} lacks its address {gateway}"),
            add("address", format!("{gateway}/{} dev {BRIDGE}", cidr.prefix_len())),
        ));
    }
    let route: Option<&Route> = node.route(pod);
    if faults.is_empty() && route.is_none_or(|route| route.device.as_deref() != Some(BRIDGE)) {
        let own: String = format!("{cidr} dev {BRIDGE}");
        faults.push((
            route_fault(route, &format!("its own pods, {cidr}")),
            vec![(format!("route prepend {own}"), format!("route del {own}"))],
        ));
    }
    Some(faults)
}

fn has_ipv4(link: &Link) -> bool {
    link.addresses.iter().any(|address| address.contains('.'))
}

/// Other programs name their interfaces as the plugin does. So loose ones count only if as many pods lack theirs.
fn port_faults(node: &Node<'_>, pods: usize) -> Vec<Fault> {
    let ends =
        node.local.links.iter().filter(|link| {
            link.leads_to_pod && link.name.starts_with("veth") && link.name.len() == 12 && !has_ipv4(link)
        });
    let ports: Vec<&Link> = ends
        .clone()
        .filter(|link| link.master.as_deref() == Some(BRIDGE))
        .collect();
    let loose: Vec<&str> = ends
        .filter(|link| link.master.is_none())
        .map(|link| link.name.as_str())
        .collect();
    let down = ports.iter().filter(|link| !link.is_up).map(|link| {
        (
            format!("the interface {} of a pod is down", link.name),
            vec![set_up(&link.name)],
        )
    });
    let attach = loose.iter().flat_map(|name| {
        [
            (
                format!("link set {name} master {BRIDGE} up"),
                format!("link set {name} nomaster"),
            ),
            (format!("link set {name} type bridge_slave hairpin on"), String::new()),
        ]
    });
    let detached = (!loose.is_empty() && ports.len() + loose.len() == pods).then(|| {
        (
            format!("interfaces of pods are not attached to {BRIDGE}: {}", list(&loose, 3)),
            attach.collect(),
        )
    });
    down.chain(detached).collect()
}

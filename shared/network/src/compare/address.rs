//! C04: the CNI has taken the address of an interface that does not lead to the other nodes.

use std::{collections::BTreeSet, net::IpAddr};

use upkeep::ui::command;

use super::{Node, Scene};
use crate::{
    checks::{Fix, Setting, has_method, take_internal_ip},
    diagnosis::Problem,
    facts::{Agent, Component, Pod, choices},
    remedy::Remedy,
    topic::Topic,
    traffic::{CALICO_ADDRESS, FLANNEL_ADDRESS, internal_ip},
};

pub fn unreachable(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let mut cnis = [
        (Component::Calico, CALICO_ADDRESS),
        (Component::Flannel, FLANNEL_ADDRESS),
    ]
    .into_iter();
    let (pod, cni, annotation) =
        cnis.find_map(|(cni, annotation)| Some((scene.pod(node.name, cni)?, cni, annotation)))?;
    let answers = |pair: (IpAddr, IpAddr)| node.host.pings.get(&pair).copied();
    let mut ways = choices(scene.cluster, node.name, annotation);
    ways.retain(|way| answers(way.internal) == Some(true));
    let (chosen, internal) = ways.first().map(|way| (way.chosen.0, way.internal.0))?;
    // A network can drop pings, and still carry BGP. Two nodes with one address ping themselves.
    let has_session: bool = node.host.connections.as_ref().is_some_and(|all| !all.bgp.is_empty());
    if has_session
        || !ways
            .iter()
            .all(|way| way.chosen.1 == chosen || answers(way.chosen) == Some(false))
    {
        return None;
    }
    let text: String = format!(
        "{} uses the address of {}, from which no other node answers a ping",
        cni.name(),
        node.link_with(chosen)?.name
    );
    let problem = Problem::new("C04", Topic::Address, node.name, text).showing([format!(
        "on {}, that is {chosen}; they do answer its InternalIP {internal}",
        node.name
    )]);
    Some(vec![with_step(scene, problem, pod)?])
}

/// The setting holds for all nodes, and the choice of a person stays.
fn with_step(scene: &Scene<'_>, problem: Problem, pod: &Pod) -> Option<Problem> {
    let agent: &Agent = scene.daemon_set(pod)?;
    let internal: BTreeSet<IpAddr> = scene.cluster.nodes.iter().filter_map(internal_ip).collect();
    let is_safe: bool = internal.len() == scene.cluster.nodes.len() && !has_method(agent);
    let remedy: Option<Remedy> = is_safe.then(|| Remedy::Fix(Fix::Set(agent.clone(), Setting::InternalAddress)));
    if pod.component == Some(Component::Calico) {
        return Some(problem.hint(take_internal_ip(agent)).repaired_by(remedy));
    }
    let set = scene
        .survey
        .configs_of(Component::Flannel)
        .find(|config| config.object == config.workload)?;
    let is_choice = |key: &str| {
        ["iface", "public"]
            .iter()
            .any(|part| key.to_ascii_lowercase().contains(part))
    };
    if let Some(setting) = set.settings().find(|setting| is_choice(&setting.key)) {
        return Some(problem.showing([set.place(setting)]).hint(set.editor()));
    }
    let variable: &str = "{name: FLANNELD_IFACE, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}";
    let patch: String = format!("[{{op: add, path: /spec/template/spec/containers/0/env/-, value: {variable}}}]");
    Some(
        problem
            .hint(command(
                "kubectl patch",
                [&set.object, "-n", &set.namespace, "--type=json", "-p", &patch],
            ))
            .repaired_by(remedy),
    )
}

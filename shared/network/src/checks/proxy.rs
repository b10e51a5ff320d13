//! C40 and C43: whether kube-proxy is connected to the API server.

use super::{
    Node, Scene,
    failing::{closer_look, last_errors},
};
use crate::{
    facts::{Component, Pod},
    problem::Problem,
    topic::Topic,
};

pub(super) fn proxy<'a>(scene: &Scene<'a>, node: &Node<'_>) -> Option<&'a Pod> {
    node.local
        .processes
        .iter()
        .find(|process| process.name == "kube-proxy")?;
    scene.working(node.name, Component::Proxy)
}

/// Without the API server, kube-proxy stays Ready, and keeps its old rules.
pub fn connection(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let pod: &Pod = proxy(scene, node)?;
    // Else ss cannot see which process has a socket.
    node.local
        .listeners
        .iter()
        .find(|listener| listener.process.is_some())?;
    node.host.connections.as_ref().filter(|all| all.of_proxy.is_empty())?;
    let problem = Problem::new(
        "C40",
        Topic::ProxyDown,
        node.name,
        "kube-proxy has no connection to the API server, so new Services and endpoints fail there",
    );
    let problem: Problem = problem.showing(last_errors(scene, pod)).hint(closer_look(pod));
    Some([problem].into_iter().chain(other_server(scene, node)).collect())
}

/// C43: the kubelet of the same node reaches the API server at another address.
fn other_server(scene: &Scene<'_>, node: &Node<'_>) -> Option<Problem> {
    let config = scene.facts.configs_of(Component::Proxy).next()?;
    let own = config.settings().find(|setting| setting.key == "server")?;
    let usual: &str = &scene.facts.details.get(node.name)?.setting(&["server"])?.value;
    let mut reached = scene
        .nodes
        .iter()
        .flat_map(|other| &other.host.connections)
        .flat_map(|all| &all.of_proxy);
    (own.value != usual && !reached.any(|server| own.value.ends_with(&format!("/{server}")))).then(|| {
        let text: String = format!(
            "kube-proxy does not reach the API server of {}; the kubelet uses {usual}",
            config.place(&own)
        );
        Problem::new("C43", Topic::ProxySetting, node.name, text).hint(config.replace(&own, &own.value, usual))
    })
}

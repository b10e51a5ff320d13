//! C40: compares the rules of kube-proxy with the Services and their endpoints.

use std::{
    collections::BTreeSet,
    net::{IpAddr, SocketAddr},
};

use super::{
    Node, Scene,
    failing::{closer_look, last_errors},
};
use crate::{
    diagnosis::Problem,
    facts::{Backend, Family, Table},
    survey::{
        Component, Endpoint, Pod, Service,
        rules::{self, Rules},
    },
    topic::Topic,
};

/// How many differences are kept for a node.
const MOST: usize = 10;
/// In the table `nat`, each of these chains needs a rule with this target.
const JUMPS: [(&str, &str); 6] = [
    ("PREROUTING", "KUBE-SERVICES"),
    ("OUTPUT", "KUBE-SERVICES"),
    ("POSTROUTING", "KUBE-POSTROUTING"),
    ("KUBE-SERVICES", "KUBE-NODEPORTS"),
    ("KUBE-POSTROUTING", "MASQUERADE"),
    ("KUBE-MARK-MASQ", "MARK"),
];

fn proxy<'a>(scene: &Scene<'a>, node: &Node<'_>) -> Option<&'a Pod> {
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
    let config = scene.survey.configs_of(Component::Proxy).next()?;
    let own = config.settings().find(|setting| setting.key == "server")?;
    let usual: &str = &scene.survey.details.get(node.name)?.setting(&["server"])?.value;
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

/// The differences in each mode that has rules on the node.
fn by_mode(scene: &Scene<'_>, node: &Node<'_>) -> Vec<Vec<String>> {
    let compare = |rules: &Rules| {
        Vec::from_iter(
            scene
                .survey
                .services
                .iter()
                .filter_map(|service| difference(service, rules))
                .take(MOST),
        )
    };
    let of_iptables = [Backend::Nft, Backend::Legacy].into_iter().filter_map(|backend| {
        let is_used = |table: &&Table| {
            table.id.backend == backend
                && table.id.name == "nat"
                && !table.is_incompatible
                && table.chains.iter().any(|chain| chain.name.starts_with("KUBE-SVC-"))
        };
        let tables: Vec<&Table> = node.local.tables.iter().filter(is_used).collect();
        let rules: Rules = tables.iter().flat_map(|table| rules::of_iptables(table)).collect();
        let jumps = tables
            .iter()
            .filter(|table| table.id.family == Family::V4)
            .filter_map(|table| missing_jump(table));
        (!tables.is_empty()).then(|| jumps.chain(compare(&rules)).collect())
    });
    [&node.host.ipvs, &node.host.nftables]
        .into_iter()
        .filter(|rules| !rules.is_empty())
        .map(compare)
        .chain(of_iptables)
        .collect()
}

fn missing_jump(nat: &Table) -> Option<String> {
    let has = |chain: &str, target: &str| {
        nat.rules
            .iter()
            .any(|rule| rule.chain == chain && rule.target().as_deref() == Some(target))
    };
    let (chain, target) = JUMPS.into_iter().find(|(chain, target)| !has(chain, target))?;
    Some(format!(
        "the chain {chain} ({}) lacks the rule of kube-proxy for {target}",
        nat.id
    ))
}

fn difference(service: &Service, rules: &Rules) -> Option<String> {
    let mut fronts = service
        .addresses
        .iter()
        .flat_map(|address| service.ports.iter().map(move |port| (*address, port)));
    fronts.find_map(|(address, port)| {
        let front = (SocketAddr::new(address, port.number), port.protocol.clone());
        let endpoints = service.endpoints_of(port, address);
        endpoints.clone().find(|one| one.is_ready && !service.is_local)?;
        let name: String = format!("the Service {} ({})", service.name, front.0);
        let Some(targets) = rules.get(&front).filter(|targets| !targets.is_empty()) else {
            return Some(format!("kube-proxy has no rule that leads {name} to an endpoint"));
        };
        let known: BTreeSet<IpAddr> = endpoints.clone().map(|one| one.address.ip()).collect();
        if let Some(old) = targets.difference(&known).next() {
            return Some(format!(
                "kube-proxy still sends {name} to {old}, which is none of its endpoints"
            ));
        }
        let missing: &Endpoint = endpoints
            .clone()
            .find(|one| one.is_ready && !one.has_hints && !targets.contains(&one.address.ip()))?;
        Some(format!(
            "the rules of kube-proxy for {name} lack its endpoint {}",
            missing.address.ip()
        ))
    })
}

/// The rules of an earlier mode can be left, so the best mode counts.
pub fn rules(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let pod: &Pod = proxy(scene, node)?;
    let differences: Vec<String> = by_mode(scene, node).into_iter().min_by_key(Vec::len)?;
    let each = differences.into_iter().map(|text| {
        Problem::new("C40", Topic::ServiceRules, node.name, text)
            .showing(last_errors(scene, pod))
            .by_restart(scene, pod)
    });
    Some(each.collect())
}

pub fn are_rules_unread(scene: &Scene<'_>, node: &Node<'_>) -> bool {
    proxy(scene, node).is_some() && by_mode(scene, node).is_empty()
}

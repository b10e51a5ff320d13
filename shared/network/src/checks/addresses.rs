//! C04: the address of the node that a CNI has chosen for its tunnels and routes.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::IpAddr,
};

use ipnet::IpNet;

use upkeep::ui::command;

use super::{
    Setting, commands,
    context::{Context, Problem, report},
};
use crate::{
    catalogue::Entry,
    facts::{Agent, ClusterNode, Link},
};
use upkeep::finding::{Finding, Level};

/// The annotations with the chosen addresses.
const CHOSEN: [&str; 3] = [
    "projectcalico.org/IPv4Address",
    "projectcalico.org/IPv6Address",
    "flannel.alpha.coreos.com/public-ip",
];
/// The user has chosen the address.
const FIXED: &str = "flannel.alpha.coreos.com/public-ip-overwrite";
/// Kinds of links that do not connect nodes with each other.
const WRONG: [&str; 4] = ["tun", "wireguard", "bridge", "dummy"];

/// An address without its prefix length.
fn address(text: &str) -> Option<IpAddr> {
    text.split('/').next()?.parse().ok()
}

/// The addresses that installed CNIs have chosen on a node.
fn chosen<'a>(context: &Context<'a>, node: &'a ClusterNode) -> Vec<(&'a Entry, IpAddr)> {
    let annotations = CHOSEN.iter().filter_map(|name| {
        let owns = |entry: &&Entry| entry.annotations.iter().any(|domain| name.starts_with(domain.as_str()));
        let entry = context.catalogue.cnis().find(owns)?;
        let address = address(node.annotations.get(*name)?)?;
        let is_installed = context.agents(entry).next().is_some();
        (is_installed && !node.annotations.contains_key(FIXED)).then_some((entry, address))
    });
    annotations.collect()
}

/// C04: two nodes with the same address.
pub fn duplicate(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let mut users: BTreeMap<(&str, IpAddr), Vec<&str>> = BTreeMap::new();
    for node in &context.cluster.nodes {
        for (entry, address) in chosen(context, node) {
            users
                .entry((entry.title.as_str(), address))
                .or_default()
                .push(&node.name);
        }
    }
    let is_chosen = |nodes: &[&str]| nodes.iter().any(|node| context.is_chosen(node));
    let shared = users.into_iter();
    let shared = shared.filter(|(_, nodes)| nodes.len() > 1 && is_chosen(nodes));
    let problems = shared.flat_map(|((title, address), nodes)| {
        let text = format!("{title} uses the address {address} on all of them, so their pods cannot connect");
        let problem = Problem::new(Level::Crit, text, choose(context, title));
        for node in nodes.iter().filter(|_| address.is_ipv4()) {
            offer(context, node, title);
        }
        nodes.into_iter().map(move |node| (node, problem.clone()))
    });
    report("C04", findings, problems);
}

/// C04: an address that is not the internal one.
pub(crate) fn other_link(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let problems = context.cluster_nodes().flat_map(|node| {
        let internal: Vec<IpAddr> = node.addresses.iter().filter_map(|text| address(text)).collect();
        let others = chosen(context, node).into_iter();
        let others = others.filter(|(_, address)| {
            let mut same_family = internal
                .iter()
                .filter(|other| other.is_ipv4() == address.is_ipv4())
                .peekable();
            same_family.peek().is_some() && same_family.all(|other| other != address)
        });

        let found: Vec<Problem> = others
            .map(|(entry, address)| problem(context, entry, address, &node.name))
            .collect();
        found.into_iter().map(move |problem| (node.name.as_str(), problem))
    });
    report("C04", findings, problems);
}

fn problem(context: &Context<'_>, entry: &Entry, chosen: IpAddr, node: &str) -> Problem {
    let (title, local) = (&entry.title, context.local(node));
    let has_it = |link: &&Link| link.addresses.iter().any(|text| address(text) == Some(chosen));
    let link = local
        .filter(|local| local.has_all_links())
        .map(|local| local.links.iter().find(has_it));
    let (level, text) = match link {
        Some(None) => (
            Level::Crit,
            format!("{title} uses the address {chosen}, which the node no longer has"),
        ),
        Some(Some(Link { name, kind, .. }))
            if WRONG.contains(&kind.as_str()) && !works(context, entry, node, name, chosen) =>
        {
            (
                Level::Crit,
                format!("{title} uses the address {chosen} of {name} ({kind}), which does not connect the nodes"),
            )
        }
        // A network of its own for pods is common.
        _ => (
            Level::Info,
            format!("{title} uses the address {chosen} instead of the InternalIP"),
        ),
    };
    if level == Level::Crit && chosen.is_ipv4() {
        offer(context, node, title);
    }
    let fix = choose(context, title);
    let hint = match level {
        Level::Info => format!("if that is not intended: {fix}"),
        _ => fix,
    };
    Problem::new(level, text, hint)
}

/// Whether a person has told Calico which link to take.
pub fn has_method(agent: &Agent) -> bool {
    agent
        .env
        .get("IP_AUTODETECTION_METHOD")
        .is_some_and(|method| !["", "first-found", "kubernetes-internal-ip"].contains(&method.as_str()))
}

/// Whether the link was chosen and its agent is Ready, or it leads to the address that another node has taken.
fn works(context: &Context<'_>, entry: &Entry, node: &str, link: &str, own: IpAddr) -> bool {
    let routes = context
        .local(node)
        .into_iter()
        .flat_map(|local| &local.routes)
        .filter(|route| route.device.as_deref() == Some(link));
    // A proxy takes all traffic by wide routes.
    let ranges: Vec<IpNet> = routes
        .filter_map(|route| {
            route
                .destination
                .parse()
                .ok()
                .or_else(|| address(&route.destination).map(IpNet::from))
        })
        .filter(|range| range.prefix_len() >= 8)
        .collect();
    let mut others = context.cluster.nodes.iter().flat_map(|other| chosen(context, other));
    context
        .agents(entry)
        .any(|agent| has_method(agent) && agent.ready_on.contains(node))
        || others.any(|(_, other)| other != own && ranges.iter().any(|range| range.contains(&other)))
}

/// The method holds for all nodes. So each needs an InternalIP of its own on a fit link, and the repair names all that change.
fn offer(context: &Context<'_>, node: &str, title: &str) {
    let mut taken: BTreeSet<IpAddr> = BTreeSet::new();
    let mut changing: Vec<&str> = vec![node];
    for other in context.cluster.nodes.iter().filter(|other| !other.is_without_linux) {
        let Some(internal) = other
            .addresses
            .iter()
            .filter_map(|text| address(text))
            .find(IpAddr::is_ipv4)
        else {
            return;
        };
        let mut links = context.local(&other.name).into_iter().flat_map(|local| &local.links);
        if !taken.insert(internal)
            || links.any(|link| link.kind == "tun" && link.addresses.iter().any(|text| address(text) == Some(internal)))
        {
            return;
        }
        if other
            .annotations
            .get(CHOSEN[0])
            .is_some_and(|text| address(text) != Some(internal))
        {
            changing.push(&other.name);
        }
    }
    if !context.cluster.agents.iter().any(has_method) {
        for node in changing {
            context.offer_setting("C04", node, title, Setting::InternalAddress);
        }
    }
}

/// How to choose another address.
fn choose(context: &Context<'_>, title: &str) -> String {
    let entry = context.catalogue.cnis().find(|entry| entry.title == title);
    let agent = entry.and_then(|entry| context.agents(entry).next());
    match agent {
        Some(agent) if title != "Calico" => format!(
            "add --iface=LINK to the arguments of DaemonSet {}/{}",
            agent.namespace, agent.name
        ),
        Some(agent) => take_internal_ip(agent),
        None => String::new(),
    }
}

/// The command after which Calico takes the InternalIP of each node.
pub fn take_internal_ip(agent: &Agent) -> String {
    if !agent.has_operator() {
        return commands::set_env(agent, "IP_AUTODETECTION_METHOD=kubernetes-internal-ip");
    }
    let patch = r#"{"spec":{"calicoNetwork":{"nodeAddressAutodetectionV4":{"firstFound":null,"interface":null,"cidrs":null,"kubernetes":"NodeInternalIP"}}}}"#;
    command("kubectl patch installation default --type=merge -p", [patch])
}

#[cfg(test)]
mod tests {
    use super::{
        super::testing::{Case, agent, link, node, with_calico},
        *,
    };
    use crate::facts::Owner;

    fn case(address: &str) -> Case {
        let mut local = with_calico();
        local.links.push(link("docker0", "bridge", &["172.17.0.1/16"]));
        local.links.push(link("eth1", "", &["192.168.7.1/24"]));
        let mut case = Case::of(local);
        case.cluster.agents = vec![agent("calico-node")];
        choose_on(&mut case.cluster.nodes[0], address);
        case
    }

    fn choose_on(node: &mut ClusterNode, address: &str) {
        node.annotations.insert(CHOSEN[0].to_owned(), address.to_owned());
    }

    fn said(address: &str) -> Vec<(Level, String)> {
        let found = case(address).found("C04").into_iter();
        found.map(|finding| (finding.level, finding.evidence)).collect()
    }

    #[test]
    fn c04_the_link_tells_how_bad_it_is() {
        assert_eq!(
            said("172.17.0.1/16"),
            [(
                Level::Crit,
                "node node1: Calico uses the address 172.17.0.1 of docker0 (bridge), which does not connect the nodes"
                    .to_owned()
            )]
        );
        assert_eq!(said("192.168.7.1/24")[0].0, Level::Info);
        assert!(said("10.0.0.9/24")[0].1.ends_with("which the node no longer has"));
        assert!(said("10.0.0.1/24").is_empty());
    }

    #[test]
    fn c04_a_method_that_works_stays() {
        let mut case: Case = case("172.17.0.1/16");
        case.cluster.agents[0]
            .env
            .insert("IP_AUTODETECTION_METHOD".to_owned(), "interface=docker0".to_owned());
        assert_eq!(case.found("C04")[0].level, Level::Info);
        case.cluster.agents[0].ready_on.clear();
        assert_eq!(case.found("C04")[0].level, Level::Crit);
    }

    #[test]
    fn c04_without_ssh_and_without_calico() {
        let mut case = case("172.17.0.1/16");
        case.machines.clear();
        assert_eq!(case.found("C04")[0].level, Level::Info);
        case.cluster.agents.clear();
        assert!(case.found("C04").is_empty());
    }

    #[test]
    fn c04_two_nodes_with_one_address() {
        let mut case = case("172.17.0.1/16");
        case.machines.clear();
        let mut second = node("node2", "10.0.0.2");
        choose_on(&mut second, "172.17.0.1/16");
        case.cluster.nodes.push(second);
        assert!(
            case.found("C04")[0]
                .evidence
                .starts_with("nodes node1, node2: Calico uses the address 172.17.0.1 on all of them")
        );
    }

    #[test]
    fn c04_the_fix_depends_on_the_installation() {
        let mut case = case("172.17.0.1/16");
        let hint = |case: &Case| case.found("C04")[0].hint.clone().unwrap_or_default();
        assert_eq!(
            hint(&case),
            "kubectl set env -n kube-system daemonset/calico-node IP_AUTODETECTION_METHOD=kubernetes-internal-ip"
        );
        case.cluster.agents[0].owner = Some(Owner {
            tool: "Tigera operator".to_owned(),
            name: "default".to_owned(),
        });
        assert!(hint(&case).starts_with("kubectl patch installation default"));
        choose_on(&mut case.cluster.nodes[0], "192.168.7.1/24");
        assert!(hint(&case).starts_with("if that is not intended: kubectl patch "));
    }
}

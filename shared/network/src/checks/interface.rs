//! C43: the setting by which an agent chooses its address fits no interface of a node.

use ipnet::IpNet;
use regex_lite::Regex;
use upkeep::{
    hint::{Hints, run},
    ui::list,
};

use super::{Node, Scene, failing::last_errors, firewall::uplink};
use crate::{
    checks::take_internal_ip,
    facts::{
        Component, Link, Pod,
        traffic::{is_of_cluster, network},
    },
    problem::Problem,
    topic::Topic,
};

const METHOD: &str = "IP_AUTODETECTION_METHOD";

/// What a setting accepts.
enum Choice<'a> {
    /// Regular expressions for the name.
    Patterns(Vec<&'a str>),
    /// Names or addresses.
    Names(Vec<&'a str>),
    Cidrs(Vec<&'a str>),
}

fn addresses(link: &Link) -> impl Iterator<Item = IpNet> {
    let all = link.addresses.iter().filter_map(|text| network(text));
    all.filter(|own| own.addr().is_ipv4())
}

/// Only these interfaces can give an address.
fn candidates<'a>(node: &Node<'a>) -> impl Iterator<Item = &'a Link> {
    node.local.links.iter().filter(|link| addresses(link).next().is_some())
}

impl Choice<'_> {
    /// What cannot be parsed here can fit.
    fn fits(&self, link: &Link) -> bool {
        let own: Vec<String> = addresses(link).map(|own| own.addr().to_string()).collect();
        match self {
            Self::Patterns(all) => all.iter().any(|pattern| {
                let has = |found: Regex| [&link.name].into_iter().chain(&own).any(|text| found.is_match(text));
                Regex::new(pattern).map_or(true, has)
            }),
            Self::Names(all) => all
                .iter()
                .any(|name| *name == link.name || name.contains('$') || own.iter().any(|address| address == name)),
            Self::Cidrs(all) => all
                .iter()
                .any(|text| network(text).is_none_or(|cidr| addresses(link).any(|own| cidr.contains(&own.addr())))),
        }
    }
}

pub fn unmatched(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let is_failing = |pod: &&Pod| pod.container.has_exited || pod.container.is_retrying || !pod.is_ready;
    let mut agents = [Component::Calico, Component::Flannel].into_iter();
    let pod: &Pod = agents.find_map(|cni| scene.pod(node.name, cni).filter(is_failing))?;
    if !node.local.has_all_links() {
        return None;
    }
    let (setting, hint): (String, Hints) = match pod.component? {
        Component::Calico => of_calico(scene, node, pod)?,
        _ => of_flannel(scene, node)?,
    };
    let usual = candidates(node)
        .filter(|link| link.name != "lo" && !is_of_cluster(&link.name) && !link.name.ends_with(".calico"));
    let each = usual.flat_map(|link| addresses(link).take(1).map(|own| format!("{} ({own})", link.name)));
    let text: String = format!(
        "{} finds no address: {setting} matches no interface",
        pod.component?.name()
    );
    let problem = Problem::new("C43", Topic::AgentSetting, node.name, text)
        .showing([format!("node {} has {}", node.name, list(Vec::from_iter(each), 4))])
        .showing(last_errors(scene, pod).into_iter().take(1));
    Some(vec![problem.hint(hint)])
}

/// The setting, and the step.
fn of_calico(scene: &Scene<'_>, node: &Node<'_>, pod: &Pod) -> Option<(String, Hints)> {
    let agent = scene.daemon_set(pod)?;
    let method: &String = agent.env.get(METHOD)?;
    let choice: Choice<'_> = match method.split_once('=')? {
        ("interface", patterns) => Choice::Patterns(patterns.split(',').collect()),
        ("cidr", cidrs) => Choice::Cidrs(cidrs.split(',').map(str::trim).collect()),
        _ => return None,
    };
    (!candidates(node).any(|link| choice.fits(link))).then(|| {
        let hint: Hints = run("to use the InternalIP of each node", take_internal_ip(agent));
        (format!("{METHOD}={method}"), hint)
    })
}

fn of_flannel(scene: &Scene<'_>, node: &Node<'_>) -> Option<(String, Hints)> {
    let set = scene
        .facts
        .configs_of(Component::Flannel)
        .find(|config| config.object == config.workload)?;
    let all = Vec::from_iter(
        set.settings()
            .filter(|one| ["--iface", "--iface-regex"].contains(&one.key.as_str())),
    );
    let values = |key: &str| Vec::from_iter(all.iter().filter(|one| one.key == key).map(|one| one.value.as_str()));
    let choices = [
        Choice::Names(values("--iface")),
        Choice::Patterns(values("--iface-regex")),
    ];
    let first = all.first().filter(|first| !first.value.is_empty())?;
    (!candidates(node).any(|link| choices.iter().any(|choice| choice.fits(link)))).then(|| {
        let hint: Hints = match uplink(node) {
            Some(name) => set.add_argument(&format!("--iface={name}")),
            None => set.editor(),
        };
        (first.text.clone(), hint)
    })
}

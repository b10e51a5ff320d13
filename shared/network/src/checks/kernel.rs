//! C16: kernel settings and modules, and the file that would bring a wrong value back.

mod needs;

use std::collections::BTreeMap;

use upkeep::{
    finding::Severity,
    hint::{Hints, on_node},
};
use upkeep_node::health::methods::full_table;

use self::needs::KernelSetting;
use super::{
    Node, Scene,
    modprobe::{Ban, bans},
    mtu::overhead,
};
use crate::{
    facts::{Component, HostFacts, Link, traffic::internal_ip},
    problem::Problem,
    remedy::{KernelStep, Remedy, dotted},
    topic::Topic,
};

/// Its name sorts after those that begin with a number, and after `k8s.conf`.
const OWN_FILE: &str = "/etc/sysctl.d/zz-pod-network.conf";
/// `sysctl --system` reads it after all others. systemd reads it only through a link.
const LAST_FILE: &str = "/etc/sysctl.conf";
const FORWARD: &str = "net/ipv4/ip_forward";
const MODULE: &str = "br_netfilter";

/// A line of a file of sysctl.
struct Assignment<'a> {
    file: &'a str,
    line: usize,
    value: &'a str,
}

/// In the order in which they are applied.
fn assignments<'a>(host: &'a HostFacts, name: &str) -> Vec<Assignment<'a>> {
    let mut files: BTreeMap<(bool, Option<&str>), &(String, String)> = BTreeMap::new();
    for entry in &host.sysctl_files {
        files
            .entry((entry.0 == LAST_FILE, entry.0.rsplit('/').next()))
            .or_insert(entry);
    }
    let is_meant = |key: &str| {
        let key: String = key.trim().trim_start_matches('-').replace('.', "/");
        key == name.replace('.', "/") || (name == FORWARD && key == "net/ipv4/conf/all/forwarding")
    };
    let each = files.into_values().flat_map(|(file, text)| {
        text.lines().zip(1..).filter_map(|(text, line)| {
            let (_, value) = text.split_once('=').filter(|(key, _)| is_meant(key))?;
            Some(Assignment {
                file,
                line,
                value: value.split_whitespace().next()?,
            })
        })
    });
    each.collect()
}

/// Adds the steps that set a value now, and after each boot.
fn corrected(mut problem: Problem, host: &HostFacts, name: &str, right: &str, mut steps: Vec<KernelStep>) -> Problem {
    let old: String = host.kernel.get(name).map_or(right, String::as_str).to_owned();
    // A module that is not loaded has no value yet.
    if old != right || !steps.is_empty() {
        steps.push(KernelStep::Set {
            name: name.to_owned(),
            old,
            new: right.to_owned(),
        });
    }
    let mut all: Vec<Assignment<'_>> = assignments(host, name);
    if let Some(winner) = all.last_mut().filter(|winner| winner.value != right) {
        problem.details.push(format!(
            "{}:{} sets it to {}, and wins over all other files",
            winner.file, winner.line, winner.value
        ));
        // An update of its package would undo the edit of another file.
        if winner.file.starts_with("/etc/") {
            steps.push(KernelStep::Edit {
                file: winner.file.to_owned(),
                line: winner.line,
                old: winner.value.to_owned(),
                new: right.to_owned(),
            });
            winner.value = right;
        }
    }
    let is_of_interface: bool = name.contains("/conf/") && !name.contains("/all/");
    if all
        .iter()
        .rfind(|one| one.file != LAST_FILE)
        .map_or(!is_of_interface, |at_boot| at_boot.value != right)
    {
        steps.push(KernelStep::Append {
            file: OWN_FILE,
            text: format!("{}={right}", dotted(name)),
        });
    }
    advised(problem, host, steps)
}

/// Somebody has forbidden a module on purpose, so only a person lifts that.
fn advised(mut problem: Problem, host: &HostFacts, steps: Vec<KernelStep>) -> Problem {
    let bans: Vec<Ban<'_>> = match steps.first() {
        Some(KernelStep::Load(module)) => bans(host, module),
        _ => Vec::new(),
    };
    problem.details.splice(..0, bans.iter().map(Ban::text));
    let commands = bans
        .iter()
        .map(Ban::command)
        .chain(steps.iter().map(KernelStep::command));
    let hint: Hints = on_node(&problem.node, Vec::from_iter(commands).join(" && "));
    problem
        .hint(hint)
        .repaired_by(bans.is_empty().then_some(Remedy::Kernel(steps)))
}

pub fn settings(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let each = KernelSetting::needed(node.local).into_iter().filter_map(|setting| {
        let (name, topic): (String, Topic) = (setting.name.replace('.', "/"), setting.topic);
        // Without its files, only the value can be corrected, and no repair would last.
        if !node.host.kernel.contains_key(FORWARD) {
            let step: Hints = on_node(node.name, format!("sysctl -w {}={}", setting.name, setting.right));
            let problem = Problem::new("C16", topic, node.name, setting.problem(node.local)?);
            return Some(
                problem
                    .severity(setting.severity)
                    .hint(step.prefixed("until the next boot")),
            );
        }
        let lacks_module: bool = topic == Topic::BridgeFilter
            && !node.host.kernel.contains_key(&name)
            && scene.pod(node.name, Component::Proxy).is_some();
        let (text, steps): (String, Vec<KernelStep>) = match lacks_module {
            true => (
                format!("{}: the module {MODULE} is not loaded", setting.effect),
                vec![
                    KernelStep::Load(MODULE),
                    KernelStep::Append {
                        file: "/etc/modules-load.d/pod-network.conf",
                        text: MODULE.to_owned(),
                    },
                ],
            ),
            false => match setting.problem(node.local) {
                Some(text) => (text, Vec::new()),
                None => return returning(node, &setting, &name),
            },
        };
        Some(corrected(
            Problem::new("C16", topic, node.name, text).severity(setting.severity),
            node.host,
            &name,
            setting.right,
            steps,
        ))
    });
    Some(each.collect())
}

/// The value is right now, for example because a new pod has turned forwarding on, but a file would change it again.
fn returning(node: &Node<'_>, setting: &KernelSetting, name: &str) -> Option<Problem> {
    // Cilium writes a file of its own against the defaults of distributions for rp_filter.
    assignments(node.host, name)
        .last()
        .filter(|winner| winner.value == "0" && setting.right == "1")?;
    let text: String = format!(
        "{} is 1 now, but a file sets it to 0 at the next boot or reload",
        setting.name
    );
    let problem = Problem::new("C16", Topic::Other, node.name, text).severity(Severity::Warning);
    Some(corrected(problem, node.host, name, setting.right, Vec::new()))
}

/// The setting of one interface wins over `ip_forward`.
pub fn interfaces(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    scene
        .only_cni(node, Component::Flannel)
        .or(scene.only_cni(node, Component::Calico))?;
    node.host.kernel.get(FORWARD).filter(|value| *value == "1")?;
    let uplink: Option<&Link> = node
        .object
        .and_then(internal_ip)
        .and_then(|address| node.link_with(address));
    let of_pods: Vec<&String> = scene
        .running(node)
        .into_iter()
        .filter_map(|(_, address)| node.route(address)?.device.as_ref())
        .collect();
    let carries_pods =
        |link: &&Link| Some(*link) == uplink || of_pods.contains(&&link.name) || overhead(link).is_some();
    let each = node.local.links.iter().filter(carries_pods).filter_map(|link| {
        let name: String = format!("net/ipv4/conf/{}/forwarding", link.name);
        node.host.kernel.get(&name).filter(|value| *value == "0")?;
        let text: String = format!(
            "the kernel forwards no packets from {}: {} is 0",
            link.name,
            dotted(&name)
        );
        Some(corrected(
            Problem::new("C16", Topic::Forwarding, node.name, text),
            node.host,
            &name,
            "1",
            Vec::new(),
        ))
    });
    Some(each.collect())
}

/// The kernel first gives up entries without an answer, so a full table need not drop packets yet.
pub fn conntrack(_: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let value = |name: &str| {
        node.host
            .kernel
            .get(&format!("net/netfilter/nf_conntrack_{name}"))?
            .parse::<u32>()
            .ok()
    };
    // A kernel without the module has no table.
    let table: Option<(u32, u32)> = value("count").zip(value("max"));
    let full = table
        .filter(|(count, most)| *most > 0 && *count >= most - most / 50)
        .map(|(count, most)| {
            let (text, hint): (String, Hints) = full_table(node.name, count, most);
            Problem::new("C16", Topic::Forwarding, node.name, text)
                .severity(Severity::Warning)
                .hint(hint)
        });
    Some(Vec::from_iter(full))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_step_corrects_the_file_that_wins() {
        let (on, off) = (
            "net.ipv4.ip_forward = 1",
            "#net.ipv4.ip_forward=1\nnet/ipv4/conf/all/forwarding=0",
        );
        for (files, edited, is_added) in [
            (
                vec![("/etc/sysctl.d/k8s.conf", on), (LAST_FILE, off)],
                Some(LAST_FILE),
                false,
            ),
            (
                vec![("/etc/sysctl.d/k8s.conf", on), ("/etc/sysctl.d/60-safe.conf", off)],
                None,
                false,
            ),
            (
                vec![("/etc/sysctl.d/a.conf", off), ("/lib/sysctl.d/a.conf", on)],
                Some("/etc/sysctl.d/a.conf"),
                false,
            ),
            (vec![("/lib/sysctl.d/a.conf", off)], None, true),
            (vec![], None, true),
        ] {
            let host = HostFacts {
                sysctl_files: files
                    .iter()
                    .map(|(file, text)| ((*file).to_owned(), (*text).to_owned()))
                    .collect(),
                ..HostFacts::default()
            };
            let hint: String = corrected(
                Problem::new("C16", Topic::Forwarding, "w1", ""),
                &host,
                FORWARD,
                "1",
                Vec::new(),
            )
            .hint
            .to_string();
            let file: Option<&str> = hint
                .split_once("2s/=.*/= 1/\" ")
                .map(|(_, file)| file.trim_end_matches('\''));
            assert_eq!((file, hint.contains(OWN_FILE)), (edited, is_added), "{hint}");
        }
    }
}

//! The errors of a pod of the network that fails, and the setting that they name. They never choose a repair.

use upkeep_node::health::methods::{Setting, has_word};

use super::{Scene, steps::on_pod};
use crate::{
    diagnosis::Problem,
    facts::{Component, ComponentConfig, Login, Pod},
    topic::{Found, Topic, on_nodes},
};

/// In characters. The reason is at the end of a line.
const LONGEST: usize = 200;
/// A program often repeats in general words that it exits, after the error that says why.
pub const LAST_ERRORS: usize = 4;

pub fn shortened(line: &str) -> String {
    match line.char_indices().rev().nth(LONGEST) {
        Some((at, _)) => format!("...{}", &line[at..]),
        None => line.to_owned(),
    }
}

pub fn last_errors(scene: &Scene<'_>, pod: &Pod) -> Vec<String> {
    let mut lines: Vec<String> = scene
        .survey
        .errors(pod)
        .iter()
        .rev()
        .map(|line| format!("its log: {}", shortened(line)))
        .collect();
    lines.dedup();
    pod.container
        .obstacle
        .iter()
        .map(|text| shortened(text))
        .chain(lines)
        .take(2)
        .collect()
}

pub fn closer_look(pod: &Pod) -> String {
    let line: String = match pod.container.obstacle.is_some() || pod.container.name.is_empty() {
        true => on_pod("kubectl describe", pod, &[]),
        false => on_pod("kubectl logs", pod, &["-c", &pod.container.name]),
    };
    format!("'{line}' shows more")
}

pub fn add_errors(scene: &Scene<'_>, found: &mut Found) {
    let is_meant = |pod: &&Pod| {
        found.topic == Topic::Agent
            && !pod.is_ready
            && scene
                .daemon_set(pod)
                .is_some_and(|agent| found.evidence.contains(&agent.name))
    };
    let pods = found.nodes.iter().flat_map(|node| scene.pods_on(node)).filter(is_meant);
    let first = pods
        .map(|pod| (pod, last_errors(scene, pod)))
        .find(|(_, errors)| !errors.is_empty());
    if let Some((pod, errors)) = first {
        found.details = errors;
        found.finding.hint = Some(closer_look(pod));
    }
}

/// A plugin needs a token and objects that its agent creates at its start. Their lack is an effect while that crashes.
pub fn blame_agent(scene: &Scene<'_>, found: &mut Found) {
    // Without their definitions, the objects are deleted, and that crashes the agent.
    let has_definitions: bool = scene.cluster.groups.contains_key("crd.projectcalico.org");
    let awaits_agent = |name: &String| {
        let crashes: bool = scene
            .pod(name, Component::Calico)
            .is_some_and(|pod| !pod.is_ready && (pod.container.has_exited || pod.container.is_retrying));
        let nodes = scene.nodes.iter().filter(|node| node.name == name);
        let mut logins = nodes
            .flat_map(|node| &node.local.identities)
            .map(|identity| &identity.login);
        crashes && logins.any(|login| *login == Login::NotFound)
    };
    if found.id == "C05" && has_definitions && !found.nodes.is_empty() && found.nodes.iter().all(awaits_agent) {
        let text: &str = "the Calico plugin lacks the ClusterInformation, which its agent creates when it starts";
        *found = Found::new(
            Topic::AgentFiles,
            on_nodes("C05", found.nodes.clone(), text).hint("repair the agent first"),
        );
    }
}

pub fn topic(component: Component) -> Topic {
    match component {
        Component::Proxy => Topic::ProxySetting,
        Component::Dns => Topic::DnsSetting,
        _ => Topic::AgentSetting,
    }
}

/// C43: the last error of a container that has exited names one of its settings. This needs no knowledge of the error.
pub fn named_settings(scene: &Scene<'_>) -> Vec<Problem> {
    let each = scene
        .survey
        .pods
        .iter()
        .filter(|pod| pod.container.has_exited)
        .filter_map(|pod| {
            let mut errors = scene
                .survey
                .errors(pod)
                .iter()
                .rev()
                .take(LAST_ERRORS)
                .chain(&pod.container.obstacle);
            errors.find_map(|error| {
                scene.survey.configs_of(pod.component?).find_map(|config| {
                    let (place, hint) = named(config, error)?;
                    let text: String = format!("{} exits with an error about {place}", config.component.name());
                    Some(
                        Problem::new("C43", topic(config.component), &pod.node, text)
                            .showing([format!("its log: {}", shortened(error))])
                            .hint(hint),
                    )
                })
            })
        });
    each.collect()
}

/// The place of the setting, and the step.
fn named(config: &ComponentConfig, error: &str) -> Option<(String, String)> {
    let is_named = |word: &str| word.len() > 2 && !["true", "false", "null"].contains(&word) && has_word(error, word);
    let has_line = |setting: &Setting| has_word(error, &format!("{}:{}", setting.file, setting.line));
    let edited = config.differences().find(|one| {
        let is_new = |word: &&str| one.usual.as_ref().is_none_or(|usual| !has_word(&usual.text, word));
        one.actual.as_ref().is_some_and(|own| {
            has_line(own)
                || own
                    .value
                    .split([' ', '=', ','])
                    .chain([own.key.as_str()])
                    .filter(is_new)
                    .any(is_named)
        })
    });
    if let Some(difference) = edited {
        return Some((config.place(difference.text()), config.reapply()));
    }
    // Without a reference, a word has to stand in quotes, or be a path or a flag.
    let stands_out = |word: &str| {
        is_named(word)
            && (word.starts_with(['/', '-'])
                || [('"', '"'), ('\'', '\''), ('[', ']')]
                    .iter()
                    .any(|(open, close)| error.contains(&format!("{open}{word}{close}"))))
    };
    let is_container = |setting: &Setting| config.object == config.workload && setting.value.starts_with('/');
    let by_word = || {
        config
            .settings()
            .find(|setting| !is_container(setting) && (stands_out(&setting.value) || stands_out(&setting.key)))
    };
    let setting: Setting = config.settings().find(has_line).or_else(by_word)?;
    Some((config.place(setting), config.editor()))
}

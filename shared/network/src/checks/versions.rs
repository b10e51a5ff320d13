//! C13 and C18: the versions of CNI plugins.

use upkeep::finding::Severity;

use super::{Node, Scene, steps::restart_agent, token::releases};
use crate::{
    catalogue::Entry,
    decide::configs::{current, file, used},
    facts::{Local, Plugin},
    problem::Problem,
    topic::Topic,
};

/// C13: a plugin does not support the version of its configuration.
pub fn unsupported(_: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let local = node.local;
    let config = current(local).filter(|config| !config.version.is_empty())?;
    let programs = config.plugins.iter().flat_map(Plugin::programs);
    let problems = programs.filter_map(|program| {
        let (path, _) = local.plugin_file(program)?;
        let supported = &local.plugin_versions.get(&path)?.supported;
        let newest = supported.iter().max_by_key(|supported| version(supported))?;
        let is_supported = supported.contains(&config.version);
        (!is_supported).then(|| {
            let text = format!(
                "the CNI plugin {program} does not support cniVersion {} in {}",
                config.version,
                file(config)
            );
            let hint = format!("change cniVersion to {newest}, or update the plugin");
            Problem::new("C13", Topic::AgentFiles, node.name, text).hint(hint)
        })
    });
    Some(problems.collect())
}

/// C18: a plugin has another version than the agent that installs it.
pub fn different(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let cnis = scene.catalogue.cnis();
    let problems = cnis.flat_map(|entry| {
        let plugins = used(node.local).filter(move |plugin| entry.plugins.contains(&plugin.kind));
        plugins.filter_map(move |plugin| difference(scene, node, entry, &plugin.kind))
    });
    Some(problems.collect())
}

/// The version of a plugin itself, if it prints one.
pub(crate) fn own_version(local: &Local, program: &str) -> Option<[u64; 3]> {
    let (path, _) = local.plugin_file(program)?;
    version(local.plugin_versions.get(&path)?.own.as_ref()?)
}

/// The first version in a text: `[1, 7, 27]` in `containerd v1.7.27-k3s1`.
pub fn version(text: &str) -> Option<[u64; 3]> {
    let start = text.find(|c: char| c.is_ascii_digit())?;
    let mut parts = text[start..].split('.').map(|part| {
        let digits: String = part.chars().take_while(char::is_ascii_digit).collect();
        digits.parse::<u64>().ok()
    });
    Some([
        parts.next()??,
        parts.next()??,
        parts.next().flatten().unwrap_or_default(),
    ])
}

/// `3.28.0`.
pub fn shown([major, minor, patch]: [u64; 3]) -> String {
    format!("{major}.{minor}.{patch}")
}

fn difference(scene: &Scene<'_>, node: &Node<'_>, entry: &Entry, program: &str) -> Option<Problem> {
    let own = own_version(node.local, program)?;
    let (path, _) = node.local.plugin_file(program)?;
    let agent = scene.agents(entry).find(|agent| agent.ready_on.contains(node.name))?;
    // Its images can have different versions.
    let release = releases(agent, &entry.name).next()?;
    if releases(agent, &entry.name).any(|release| release == own) {
        return None;
    }
    let severity = match own[..2] == release[..2] {
        true => Severity::Info,
        false => Severity::Warning,
    };
    let text = format!(
        "the CNI plugin {path} has version {}, but DaemonSet {}/{} has {}",
        shown(own),
        agent.namespace,
        agent.name,
        shown(release)
    );
    let hint = restart_agent(scene, node.name, &entry.title, "installs its plugin");
    Some(
        Problem::new("C18", Topic::Other, node.name, text)
            .severity(severity)
            .hint(hint),
    )
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::{
        super::testing::{Case, agent, with_calico},
        *,
    };
    use crate::facts::{File, PluginVersion};

    const PATH: &str = "/opt/cni/bin/calico";

    fn case(version: PluginVersion) -> Case {
        let mut local = with_calico();
        let file = File {
            size: 9,
            is_executable: true,
            ..File::default()
        };
        local.plugin_files = Some(BTreeMap::from([(PATH.to_owned(), file)]));
        local.plugin_versions.insert(PATH.to_owned(), version);
        Case::of(local)
    }

    #[test]
    fn c13_a_plugin_is_older_than_its_configuration() {
        let found = |supported: &[&str]| {
            let supported = supported.iter().map(|version| (*version).to_owned()).collect();
            let version = PluginVersion {
                supported,
                ..PluginVersion::default()
            };
            case(version).found("C13")
        };
        let old = found(&["0.3.0", "0.2.0"]);
        assert_eq!(
            (old[0].evidence.as_str(), old[0].hints.to_string().as_str()),
            (
                "node node1: the CNI plugin calico does not support cniVersion 0.3.1 in 10-calico.conflist",
                "change cniVersion to 0.3.0, or update the plugin"
            )
        );
        assert!(found(&["0.3.1", "1.0.0"]).is_empty());
        assert!(found(&[]).is_empty());
    }

    #[test]
    fn c18_the_plugin_has_another_version_than_its_daemonset() {
        let found = |own: &str, images: &[&str]| {
            let mut case = case(PluginVersion {
                own: Some(own.to_owned()),
                ..PluginVersion::default()
            });
            let mut calico = agent("calico-node");
            calico.images = images.iter().map(|image| (*image).to_owned()).collect();
            case.cluster.agents = vec![calico];
            case.found("C18")
        };
        let old = found("v3.26.1", &["docker.io/calico/cni:v3.28.0"]);
        assert_eq!(
            (old[0].severity, old[0].evidence.as_str()),
            (
                Severity::Warning,
                "node node1: the CNI plugin /opt/cni/bin/calico has version 3.26.1, but DaemonSet kube-system/calico-node \
                 has 3.28.0"
            )
        );
        assert_eq!(
            found("v3.28.1", &["docker.io/calico/cni:v3.28.0"])[0].severity,
            Severity::Info
        );
        assert!(
            found(
                "v3.28.0",
                &["quay.io/calico/node:v3.27.0", "quay.io/calico/cni:v3.28.0"]
            )
            .is_empty()
        );
        // Neither a test build nor an image without a tag tells its version.
        assert!(found("", &["docker.io/calico/cni:v3.28.0"]).is_empty());
        assert!(found("v3.26.1", &["docker.io/calico/cni@sha256:0"]).is_empty());
    }

    #[test]
    fn versions_are_found_in_texts() {
        assert_eq!(super::version("containerd v1.7.27-k3s1"), Some([1, 7, 27]));
        assert_eq!(super::version("v3.28"), Some([3, 28, 0]));
        assert_eq!((super::version("latest"), super::version("7")), (None, None));
    }
}

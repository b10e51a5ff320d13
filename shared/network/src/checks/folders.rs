//! C02 and C26: the folders of CNI configurations and plugins.

use upkeep::{
    hint::{on_node, say},
    ui::{command, quoted},
};

use super::{Node, Scene, steps::restart_agent};
use crate::{
    decide::{
        configs::current,
        plan::{Batch, Tool},
    },
    facts::{Agent, Local, Plugin},
    problem::Problem,
    remedy::Remedy,
    topic::Topic,
};

/// C02: a DaemonSet writes its configuration to a folder that the runtime does not read.
pub fn configurations(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let local = node.local;
    let read = local.runtime.config_folder.trim_end_matches('/');
    let agents = scene.cluster.agents.iter();
    // Without the status of the runtime, its folder is a guess.
    let is_known: bool = !read.is_empty() && !local.has_failed("crictl", "info");
    let agents = agents.filter(|agent| agent.ready_on.contains(node.name) && is_known);
    let found = agents.filter_map(|agent| {
            let written = agent.config_folder.as_deref()?;
            // One of the folders can be a link to the other one.
            if written == read || has_written(scene, agent, local) {
                return None;
            }
            let Agent { namespace, name, .. } = agent;
            let text = format!(
                "the runtime reads CNI configurations from {read}, but DaemonSet {namespace}/{name} writes to {written}"
            );
            let hint = format!(
                "change the hostPath of the DaemonSet to {read}, or the folder in the configuration of the runtime to {written}"
            );
            Some(Problem::new("C02", Topic::Plugin, node.name, text).hint(hint))
        });
    Some(found.collect())
}

/// Whether the runtime sees a configuration of this agent.
fn has_written(scene: &Scene<'_>, agent: &Agent, local: &Local) -> bool {
    let entries = scene.catalogue.cnis();
    let mut own = entries.filter(|entry| scene.agents(entry).any(|other| other == agent));
    own.any(|entry| {
        let mut plugins = local.configs.iter().flat_map(|config| &config.plugins);
        plugins.any(|plugin| entry.plugins.contains(&plugin.kind))
    })
}

/// C02: the runtime does not find a plugin, or cannot run it. It reports the network as ready anyway.
pub fn plugins(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let local = node.local;
    let plugins = current(local).into_iter().flat_map(|config| &config.plugins);
    let programs = plugins.flat_map(|plugin| plugin.programs().chain(delegates(scene, plugin)));
    Some(programs.filter_map(|program| unusable(scene, node, program)).collect())
}

/// The plugins that a plugin calls, unless its configuration names others.
fn delegates<'a>(scene: &Scene<'a>, plugin: &Plugin) -> Vec<&'a str> {
    let settings: serde_json::Value = serde_json::from_str(&plugin.raw).unwrap_or_default();
    let is_default = settings["delegate"]["type"].is_null() && plugin.ipam.is_none();
    let callers = scene
        .catalogue
        .cnis()
        .filter(|entry| is_default && entry.plugins.contains(&plugin.kind));
    callers.flat_map(|entry| &entry.delegates).map(String::as_str).collect()
}

fn unusable(scene: &Scene<'_>, node: &Node<'_>, program: &str) -> Option<Problem> {
    let local = node.local;
    let folders = &local.runtime.plugin_folders;
    let first = folders.first().filter(|_| local.plugin_files.is_some())?;
    let error = |path: &String| local.plugin_versions.get(path)?.error.as_ref();
    let (text, hint) = match local.plugin_file(program) {
        Some((path, file)) if file.size == 0 && !file.is_folder => (
            format!("the CNI plugin {path} is empty"),
            say("free disk space on the node").then(restart_agent(
                scene,
                node.name,
                "the CNI",
                "installs the plugin again",
            )),
        ),
        Some((path, file)) if !file.is_executable => (
            format!("the CNI plugin {path} is not executable"),
            on_node(node.name, command("chmod 755", [path.as_str()])),
        ),
        Some((path, _)) => (
            format!("the CNI plugin {path} does not run: {}", error(&path)?),
            restart_agent(scene, node.name, "the CNI", "installs its plugin again")
                .and("replace other plugins with those of the package containernetworking-plugins"),
        ),
        None => {
            let mut others = local.programs.iter().filter_map(|path| path.rsplit_once('/'));
            if let Some((folder, _)) = others.find(|(_, name)| *name == program) {
                let text = format!("the CNI plugins are in {folder}, but the runtime looks for them in {first}");
                let link = format!(
                    "{} && cp -sn {}/* {}",
                    command("mkdir -p", [first.as_str()]),
                    quoted(folder),
                    quoted(first)
                );
                return Some(
                    Problem::new("C02", Topic::Plugin, node.name, text)
                        .hint(on_node(node.name, &link))
                        .repaired_by(Some(link_plugins(local, folder, first))),
                );
            }
            let mut agents = scene
                .cluster
                .agents
                .iter()
                .filter(|agent| !agent.ready_on.is_empty())
                .filter_map(|agent| agent.plugin_folder.as_ref());
            let elsewhere = match agents.find(|folder| !folders.contains(folder)) {
                Some(folder) => format!(", but DaemonSets install plugins to {folder}"),
                None => String::new(),
            };
            (
                format!("the CNI plugin {program} is not in {first}{elsewhere}"),
                match (
                    elsewhere.is_empty(),
                    scene
                        .catalogue
                        .cnis()
                        .any(|entry| entry.plugins.iter().any(|own| own == program)),
                ) {
                    (false, true) => say(format!(
                        "change the hostPath of the DaemonSet to {first}, or the folder in the configuration of the runtime"
                    )),
                    (true, true) => restart_agent(scene, node.name, "the CNI", "installs its plugin"),
                    (_, false) => say("install the package kubernetes-cni or containernetworking-plugins there"),
                },
            )
        }
    };
    Some(Problem::new("C02", Topic::Plugin, node.name, text).hint(hint))
}

/// Links follow the updates of the plugins.
fn link_plugins(local: &Local, from: &str, to: &str) -> Remedy {
    let programs = local
        .programs
        .iter()
        .filter_map(|path| path.strip_prefix(from)?.strip_prefix('/'));
    let missing = programs.filter(|name| local.plugin_file(name).is_none());
    let pairs: String = missing.map(|name| format!("{from}/{name}\0{to}/{name}\0")).collect();
    Remedy::OnNode {
        text: format!("link the CNI plugins of {from} into {to}"),
        batches: vec![Batch::new(Tool::Link, pairs.clone())],
        undo: vec![Batch::new(Tool::Unlink, pairs)],
    }
}

/// C26: nothing in the folder of plugins can run.
pub fn no_exec(_: &Scene<'_>, node: &Node<'_>) -> Option<Problem> {
    let local = node.local;
    let folder = local.runtime.plugin_folders.iter().find(|folder| {
        let options = local.mounts.get(folder.as_str());
        options.is_some_and(|options| options.split(',').any(|option| option == "noexec"))
    })?;
    let text = format!("{folder} is mounted with noexec, so no CNI plugin can run");
    let hint = "remove noexec from the mount in /etc/fstab, and mount it again";
    Some(Problem::new("C26", Topic::Plugin, node.name, text).hint(hint))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::{
        super::testing::{Case, agent, local, with_calico},
        *,
    };
    use crate::facts::{File, PluginVersion};

    fn with_files(files: &[(&str, u64, bool)]) -> Local {
        let files = files.iter().map(|(path, size, is_executable)| {
            let file = File {
                size: *size,
                is_executable: *is_executable,
                ..File::default()
            };
            ((*path).to_owned(), file)
        });
        Local {
            plugin_files: Some(files.collect()),
            ..with_calico()
        }
    }

    fn said(local: Local) -> Vec<String> {
        let found = Case::of(local).found("C02").into_iter();
        found.map(|finding| finding.evidence).collect()
    }

    #[test]
    fn c02_the_runtime_reads_another_folder() {
        let mut k3s = local();
        k3s.runtime.config_folder = "/var/lib/rancher/k3s/agent/etc/cni/net.d".to_owned();
        let mut case = Case::of(k3s);
        case.cluster.agents = vec![agent("calico-node")];
        assert_eq!(
            case.found("C02")[0].evidence,
            "node node1: the runtime reads CNI configurations from /var/lib/rancher/k3s/agent/etc/cni/net.d, but \
             DaemonSet kube-system/calico-node writes to /etc/cni/net.d"
        );
        // The folder is a link.
        let mut linked = with_calico();
        linked.runtime.config_folder = "/var/lib/rancher/k3s/agent/etc/cni/net.d".to_owned();
        let mut case = Case::of(linked);
        case.cluster.agents = vec![agent("calico-node")];
        assert!(case.found("C02").is_empty());
    }

    #[test]
    fn c02_plugins_that_cannot_run() {
        assert_eq!(
            said(with_files(&[])),
            ["node node1: the CNI plugin calico is not in /opt/cni/bin"]
        );
        assert_eq!(
            said(with_files(&[("/opt/cni/bin/calico", 0, true)])),
            ["node node1: the CNI plugin /opt/cni/bin/calico is empty"]
        );
        assert_eq!(
            said(with_files(&[("/opt/cni/bin/calico", 9, false)])),
            ["node node1: the CNI plugin /opt/cni/bin/calico is not executable"]
        );
        assert!(said(with_files(&[("/opt/cni/bin/calico", 9, true)])).is_empty());
        // The folder was not read.
        assert!(said(with_calico()).is_empty());
    }

    #[test]
    fn c02_a_plugin_for_another_machine() {
        let mut local = with_files(&[("/opt/cni/bin/calico", 9, true)]);
        let path = "/opt/cni/bin/calico".to_owned();
        local.plugin_versions.insert(path.clone(), PluginVersion::default());
        assert!(said(local.clone()).is_empty());
        let error = "it is a program for arm64, but the node has x86_64";
        let version = PluginVersion {
            error: Some(error.to_owned()),
            ..PluginVersion::default()
        };
        local.plugin_versions.insert(path, version);
        assert_eq!(
            said(local),
            [format!(
                "node node1: the CNI plugin /opt/cni/bin/calico does not run: {error}"
            )]
        );
    }

    #[test]
    fn c02_the_daemonset_installs_to_another_folder() {
        let mut case = Case::of(with_files(&[]));
        let mut calico = agent("calico-node");
        calico.plugin_folder = Some("/usr/libexec/cni".to_owned());
        case.cluster.agents = vec![calico];
        assert!(
            case.found("C02")[0]
                .evidence
                .ends_with("is not in /opt/cni/bin, but DaemonSets install plugins to /usr/libexec/cni")
        );
    }

    #[test]
    fn c26_noexec() {
        let mounted = |options: &str| Local {
            mounts: BTreeMap::from([("/opt/cni/bin".to_owned(), options.to_owned())]),
            ..local()
        };
        assert_eq!(
            Case::of(mounted("rw,noexec,relatime")).found("C26")[0].evidence,
            "node node1: /opt/cni/bin is mounted with noexec, so no CNI plugin can run"
        );
        assert!(Case::of(mounted("rw,relatime")).found("C26").is_empty());
    }
}

//! Whether a CNI runs on a node: as its own process, or inside that of K3s.

use crate::{
    catalogue::Entry,
    facts::{Cluster, Local, Process},
};

const K3S: [&str; 3] = ["k3s", "k3s-server", "k3s-agent"];
/// The arguments with which K3s runs, as JSON. They include those of its configuration file.
const ARGUMENTS: &str = "k3s.io/node-args";

/// The process in which the CNI runs.
pub fn process_of<'a>(entry: &Entry, local: &'a Local, cluster: &Cluster) -> Option<&'a Process> {
    let is_in_k3s = || {
        entry
            .k3s_off
            .as_ref()
            .is_some_and(|setting| !is_set(setting, local, cluster))
    };
    local
        .processes
        .iter()
        .find(|process| entry.processes.contains(&process.name) || K3S.contains(&process.name.as_str()) && is_in_k3s())
}

/// Servers decide for all nodes. All have to agree, so that no single node can have a running CNI removed.
fn is_set(setting: &str, local: &Local, cluster: &Cluster) -> bool {
    let arguments = cluster.nodes.iter().filter_map(|node| node.annotations.get(ARGUMENTS));
    let mut servers = arguments
        .filter(|arguments| arguments.starts_with("[\"server\""))
        .peekable();
    match servers.peek() {
        Some(_) => servers.all(|arguments| has(arguments, setting)),
        None => has(&local.k3s, setting),
    }
}

/// The last value counts. `setting` is `NAME=VALUE`, or the name of a switch.
fn has(arguments: &str, setting: &str) -> bool {
    let words = arguments
        .split(|c: char| !c.is_ascii_alphanumeric() && c != '-')
        .map(|word| word.trim_start_matches('-'));
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    let value = |name: &str| {
        words
            .iter()
            .rposition(|word| *word == name)
            .map(|at| words.get(at + 1).copied())
    };
    match setting.split_once('=') {
        Some((name, wanted)) => value(name) == Some(Some(wanted)),
        None => value(setting).is_some_and(|value| value != Some("false")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn settings_in_each_spelling() {
        for text in [
            r#"["server","--flannel-backend","none"]"#,
            "--flannel-backend=none",
            "flannel-backend none\n",
        ] {
            assert!(
                has(text, "flannel-backend=none") && !has(text, "disable-network-policy"),
                "{text}"
            );
        }
        assert!(!has(
            "flannel-backend none\nflannel-backend vxlan",
            "flannel-backend=none"
        ));
        assert!(has("--disable-network-policy --x", "disable-network-policy"));
        assert!(!has("--disable-network-policy=false", "disable-network-policy"));
    }
}

//! A list of control plane nodes on this machine, for the time when the API server is down. It contains only names,
//! addresses and machine IDs, and only its owner can read it.

use std::collections::BTreeMap;

use jiff::Timestamp;
use upkeep::backup;

use crate::{
    decide::is_loopback,
    facts::{Kubernetes, LastLook},
};

/// Only this many lines count, from the end.
const MOST: usize = 10_000;
/// Unchanged nodes are saved again after this time, in seconds, so that their age is right.
const DAY: i64 = 86_400;
const PLUGIN: &str = "etcd-status";
const FILE: &str = "nodes.jsonl";

/// The nodes of this API server, as an earlier run has seen them.
pub fn load(server: &str) -> Option<LastLook> {
    latest(&backup::remembered(PLUGIN, FILE)?, server)
}

/// Saves the nodes if they are new. A write error does not stop the run.
pub fn save(server: &str, kubernetes: &Kubernetes, now: Timestamp) {
    // Without permission to list nodes, those whose pod is missing are unknown.
    let nodes = match &kubernetes.control_planes {
        Ok(_) => kubernetes.nodes_of_members(),
        Err(_) => BTreeMap::new(),
    };
    // Tunnels to different clusters can have the same local address.
    if nodes.is_empty()
        || is_loopback(server)
        || load(server).is_some_and(|last| is_fresh(&last, &nodes, now) && last.machine_ids == kubernetes.machine_ids())
    {
        return;
    }
    let look = LastLook {
        server: server.to_owned(),
        at: now,
        nodes,
        machine_ids: kubernetes.machine_ids(),
    };
    drop(backup::remember(PLUGIN, FILE, &look));
}

fn is_fresh(last: &LastLook, nodes: &BTreeMap<String, String>, now: Timestamp) -> bool {
    last.nodes == *nodes && now.as_second() - last.at.as_second() < DAY
}

/// The last line of a server. Lines that cannot be read are skipped, also those with invalid names of nodes, because hints
/// contain the names.
fn latest(text: &str, server: &str) -> Option<LastLook> {
    let looks = text.lines().rev().take(MOST);
    let is_name = |name: &String| {
        name.chars()
            .all(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '.'))
    };
    looks
        .filter_map(|line| serde_json::from_str::<LastLook>(line).ok())
        .find(|look| look.server == server && look.nodes.keys().all(is_name))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn released_nodes_open_whole() {
        assert_opens("format-4");
        assert_opens("format-5");
        assert_opens("format-6");
    }

    fn assert_opens(format: &str) {
        let text: String = std::fs::read_to_string(format!("../../tests/stored/{format}/nodes.jsonl")).unwrap();
        let stored: serde_json::Value = text.lines().last().unwrap().parse().unwrap();
        let look: LastLook = latest(&text, stored["server"].as_str().unwrap()).unwrap();
        assert!(!look.machine_ids.is_empty());
        assert_eq!(serde_json::json!(look), stored);
    }

    #[test]
    fn the_latest_line_of_a_server_counts() {
        let line = |server: &str, day: u32, node: &str| {
            format!(
                "{{\"server\":\"{server}\",\"at\":\"2026-01-0{day}T00:00:00Z\",\"nodes\":{{\"{node}\":\"10.0.0.1\"}}}}\n"
            )
        };
        let text = [
            line("https://a", 1, "old"),
            line("https://a", 2, "cp1"),
            line("https://a", 3, "cp1, as root: 'id'"),
            "nonsense\n".to_owned(),
            line("https://b", 3, "x"),
        ]
        .concat();
        let look = latest(&text, "https://a").unwrap();
        assert_eq!(look.names(), "cp1");
        assert_eq!(latest(&text, "https://c"), None);
        // What is written can be read.
        let again = serde_json::to_string(&look).unwrap();
        assert_eq!(latest(&again, "https://a"), Some(look.clone()));

        let at = |text: &str| text.parse::<Timestamp>().unwrap();
        let noon = at("2026-01-02T12:00:00Z");
        assert_eq!(look.age(noon), "12h");
        assert!(is_fresh(&look, &look.nodes, noon));
        assert!(!is_fresh(&look, &look.nodes, at("2026-01-03T00:00:00Z")));
        assert!(!is_fresh(&look, &BTreeMap::new(), noon));
    }
}

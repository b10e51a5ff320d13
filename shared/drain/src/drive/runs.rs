//! A record on this machine of what the user's runs have done to which nodes.
//!
//! A node can write its own annotations, so they prove nothing. If this file has the run ID together with the UID of
//! the node, a run of this user made the change. Without the file, only this proof is missing.

use k8s_openapi::jiff::Timestamp;
use serde::{Deserialize, Serialize};
use upkeep::backup;

/// Only this many lines count, from the end.
const MOST: usize = 10_000;
const PLUGIN: &str = "evacuate";
const FILE: &str = "nodes.jsonl";

/// What a run has done to a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum NodeChange {
    Cordon,
    OutOfService,
    ExcludeLb,
    /// It has restored the node: earlier lines prove nothing about its present state.
    Back,
}

#[derive(Debug, Serialize, Deserialize)]
struct Line {
    run: String,
    node: String,
    did: NodeChange,
    at: Timestamp,
}

/// The record, the latest line first.
#[derive(Debug, Default)]
pub struct Runs(Vec<Line>);

/// Records what this run has done to the node with this UID. A write error does not stop the run.
pub fn remember(run: &str, uid: &str, did: NodeChange) {
    let line = Line {
        run: run.to_owned(),
        node: uid.to_owned(),
        did,
        at: Timestamp::now(),
    };
    drop(backup::remember(PLUGIN, FILE, &line));
}

impl Runs {
    /// Reads the record. Lines that cannot be read are skipped.
    pub fn known() -> Self {
        let text = backup::remembered(PLUGIN, FILE).unwrap_or_default();
        Self::read(&text)
    }

    pub(crate) fn read(text: &str) -> Self {
        let lines = text.lines().rev().take(MOST);
        Self(lines.filter_map(|line| serde_json::from_str(line).ok()).collect())
    }

    /// When this run did this to the node, since the node was last restored.
    pub fn did(&self, run: &str, uid: &str, act: NodeChange) -> Option<Timestamp> {
        let mut lines = self.since_back(uid);
        lines
            .find(|line| line.run == run && line.did == act)
            .map(|line| line.at)
    }

    /// Whether any run did this to the node, since the node was last restored.
    pub fn did_any(&self, uid: &str, act: NodeChange) -> bool {
        self.since_back(uid).any(|line| line.did == act)
    }

    fn since_back(&self, uid: &str) -> impl Iterator<Item = &Line> {
        let of_node = self.0.iter().filter(move |line| line.node == uid);
        of_node.take_while(|line| line.did != NodeChange::Back)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn a_run_is_known_with_its_node_and_its_act() {
        let line = |run: &str, did: &str| {
            format!("{{\"run\":\"{run}\",\"node\":\"n\",\"did\":\"{did}\",\"at\":\"2026-01-01T00:00:00Z\"}}\n")
        };
        let first = line("a", "cordon") + "nonsense\n" + &line("b", "out-of-service");
        let runs = Runs::read(&first);
        assert_eq!(
            runs.did("a", "n", NodeChange::Cordon).unwrap().to_string(),
            "2026-01-01T00:00:00Z"
        );
        assert!(runs.did("b", "n", NodeChange::OutOfService).is_some());
        assert!(
            runs.did("a", "m", NodeChange::Cordon).is_none() && runs.did("a", "n", NodeChange::OutOfService).is_none()
        );
        assert!(runs.did("b", "n", NodeChange::Cordon).is_none());
        // What was brought back is over, and a later run counts again.
        let back = Runs::read(&(first.clone() + &line("c", "back")));
        assert!(back.did("a", "n", NodeChange::Cordon).is_none() && !back.did_any("n", NodeChange::OutOfService));
        let again = Runs::read(&(first + &line("c", "back") + &line("d", "cordon")));
        assert!(again.did("d", "n", NodeChange::Cordon).is_some() && again.did("a", "n", NodeChange::Cordon).is_none());
    }
}

//! The control plane nodes that an earlier run has seen, for the time when the API server is down.

use std::{collections::BTreeMap, time::Duration};

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use upkeep::ui::human_duration;

/// The control plane nodes of one cluster.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastLook {
    /// The address of its API server.
    pub server: String,
    /// When the nodes were saved.
    pub at: Timestamp,
    /// The names of the nodes, with their addresses for SSH.
    pub nodes: BTreeMap<String, String>,
    /// Their machine IDs. Lines of 0.3.0 have none.
    #[serde(default, rename = "v2.machineIDs")]
    pub machine_ids: BTreeMap<String, String>,
}

impl LastLook {
    /// `cp1, cp2, cp3`.
    pub fn names(&self) -> String {
        let names: Vec<&str> = self.nodes.keys().map(String::as_str).collect();
        names.join(", ")
    }

    /// `2d1h`.
    pub fn age(&self, now: Timestamp) -> String {
        let seconds = now.as_second().saturating_sub(self.at.as_second());
        human_duration(Duration::from_secs(u64::try_from(seconds).unwrap_or_default()))
    }
}

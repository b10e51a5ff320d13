//! The annotation of a drained node: which run, why, and what has to be undone.

use std::collections::BTreeSet;

use k8s_openapi::{api::core::v1 as core, jiff::Timestamp};
use kube::ResourceExt as _;
use serde::{Deserialize, Serialize};
use upkeep::{lock::Identity, ui::escape};

use super::{Node, Uid};

/// Which run drains the node, why, and since when. Stays until the node is restored.
pub const EVACUATION: &str = "kubectl-upkeep/evacuation";
/// External load balancers send nothing to nodes with this label, whatever its value
/// (`LabelNodeExcludeBalancers` of the service controller).
pub const EXCLUDE_LB: &str = "node.kubernetes.io/exclude-from-external-load-balancers";
/// The two conditions of KEP-5683 that are about draining.
pub const CONDITIONS: [&str; 2] = ["DrainInProgress", "Drained"];

/// So many surges are recorded on a node: it runs 110 pods by default, and its annotations can hold 256 KiB.
const MOST_SURGES: usize = 500;
/// So many earlier runs are recorded on a node.
const MOST_RUNS: usize = 8;

/// What the caller wants to publish on the node.
#[derive(Debug, Clone, Default)]
pub struct Announcement {
    /// `--reason`.
    pub reason: Option<String>,
    /// `--exclude-lb`.
    pub exclude_lb: bool,
    /// `--surge`: UIDs of the Deployments that may be scaled.
    pub surges: BTreeSet<Uid>,
}

/// The longest reason, in characters.
pub const LONGEST_REASON: usize = 512;

/// Whether a text is valid as `--reason`: a single line of limited length.
pub fn is_reason(text: &str) -> bool {
    text.chars().count() <= LONGEST_REASON && escape(text) == text
}

/// The value of [`EVACUATION`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Evacuation {
    /// ID of the run.
    pub run: String,
    pub since: Timestamp,
    /// `--reason`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// Whether an evacuation set the label [`EXCLUDE_LB`], so that `--uncordon` removes it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub excluded_lb: bool,
    /// Whether Deployments may have been scaled, so that `--uncordon` checks them.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub surge: bool,
    /// UIDs of these Deployments. Records on other Deployments are ignored, because users who may write a Deployment may not be
    /// allowed to write nodes.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub surges: BTreeSet<Uid>,
    /// Earlier runs that may have left a surge unfinished.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub earlier: BTreeSet<String>,
}

impl Evacuation {
    /// The annotation of an earlier run.
    pub fn of(node: &core::Node) -> Option<Self> {
        Self::read(node.annotations().get(EVACUATION)?)
    }

    pub fn read(text: &str) -> Option<Self> {
        let read: Self = serde_json::from_str(text).ok()?;
        // The node itself can write the annotation, and this run publishes the reason in the name of its user.
        let reason = read.reason.filter(|text| is_reason(text));
        Some(Self { reason, ..read })
    }

    /// The annotation of this run. An existing label belongs to another user or controller, unless an earlier run set it.
    pub fn new(node: &Node, me: &Identity, wish: &Announcement, now: Timestamp) -> Self {
        let labelled = node.labels.contains_key(EXCLUDE_LB);
        // On a schedulable node, the annotation belongs to an evacuation that is over.
        let cordoned = node.unschedulable;
        let earlier = node.evacuation();
        let before = earlier.as_ref().is_some_and(|e| e.excluded_lb);
        let surged = earlier.as_ref().filter(|e| e.surge);
        let surges = surged.iter().flat_map(|e| &e.surges).chain(&wish.surges);
        let runs = surged.iter().flat_map(|e| e.earlier.iter().chain([&e.run]));
        Self {
            run: me.run.clone(),
            since: earlier.as_ref().filter(|_| cordoned).map_or(now, |e| e.since),
            reason: wish
                .reason
                .clone()
                .or_else(|| earlier.as_ref().filter(|_| cordoned)?.reason.clone()),
            excluded_lb: if labelled { before } else { wish.exclude_lb },
            surge: !wish.surges.is_empty() || surged.is_some(),
            surges: surges.take(MOST_SURGES).cloned().collect(),
            earlier: runs.filter(|run| **run != me.run).take(MOST_RUNS).cloned().collect(),
        }
    }

    /// Whether an evacuation of this node surged the Deployment. The UID of the Deployment decides, because a run that is
    /// interrupted while it undoes a surge leaves its own ID in the record. Version 0.1.0 did not write UIDs, so there the run
    /// decides.
    pub fn has_surged(&self, deployment: &str, run: &str) -> bool {
        let told = if self.surges.is_empty() {
            self.run == run || self.earlier.contains(run)
        } else {
            self.surges.contains(deployment)
        };
        self.surge && told
    }

    pub fn to_value(&self) -> String {
        // Serialising strings, booleans and times cannot fail.
        serde_json::to_string(self).unwrap_or_default()
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_reason_that_a_node_has_written_is_one_line() {
        let reason = |text: &str| {
            let value = json!({"run": "3f", "since": "2026-01-01T00:00:00Z", "reason": text}).to_string();
            Evacuation::read(&value).unwrap().reason
        };
        assert_eq!(
            reason("disk sda fails, ticket 7").as_deref(),
            Some("disk sda fails, ticket 7")
        );
        assert_eq!(reason("Größe").as_deref(), Some("Größe"));
        for text in ["\u{1b}[31mred", "a\nb", "a\u{202e}b", &"x".repeat(LONGEST_REASON + 1)] {
            assert_eq!(reason(text), None, "{text:?}");
        }
    }
}

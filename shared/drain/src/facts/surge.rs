//! Annotations that a surge writes on the objects that it changes, so that another run can continue or undo it.
//!
//! Each annotation is in the same patch as the change that it describes. The Deployment controller copies annotations of a
//! Deployment to its ReplicaSet and never removes them there, and `rollout undo` copies them back. So a record alone proves
//! nothing: a record of another run counts only while that run's marks are on pods. Any user who may write the object can write
//! these annotations, so values that this program would never write are invalid.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize, de::DeserializeOwned};
use upkeep::lock::is_run_id;

use super::{Uid, is_node_name};

/// On a Deployment: a [`Record`]. On a HorizontalPodAutoscaler: a [`Raised`].
pub const SURGE: &str = "kubectl-upkeep/surge";
/// On a pod: a [`Mark`].
pub const MARK: &str = "kubectl-upkeep/surge-mark";
/// Among otherwise equal pods, a ReplicaSet deletes those with the lowest cost first (KEP-2255).
pub const COST: &str = "controller.kubernetes.io/pod-deletion-cost";
/// The lowest cost that the API server accepts: deleted before all others.
pub const LOWEST: &str = "-2147483648";
/// The highest: deleted after all others.
pub const HIGHEST: &str = "2147483647";

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Stage {
    /// More pods are starting.
    #[serde(rename = "out")]
    ScaleUp,
    /// The new pods are Ready. The Deployment returns to its original replicas, which deletes the marked pods.
    #[serde(rename = "back")]
    ScaleDown,
    /// The surge failed. The Deployment returns to its original replicas, which deletes the new pods.
    #[serde(rename = "undo")]
    Rollback,
}

/// Annotation of a Deployment in a surge.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Record {
    /// ID of the run.
    pub run: String,
    pub stage: Stage,
    /// The original `spec.replicas`.
    pub replicas: i32,
    /// `spec.replicas` during the surge.
    pub target: i32,
    /// The pods to be replaced.
    pub pods: BTreeSet<Uid>,
    /// The nodes to be drained.
    pub nodes: BTreeSet<String>,
}

/// Annotation of a pod that the ReplicaSet has to delete first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mark {
    /// ID of the run.
    pub run: String,
    /// The original value of [`COST`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub previous: Option<String>,
}

/// Annotation of an autoscaler whose limits are raised during a surge.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Raised {
    /// ID of the run.
    pub run: String,
    /// The original `spec.minReplicas`.
    pub min: i32,
    /// The original `spec.maxReplicas`.
    pub max: i32,
    /// `spec.minReplicas` during the surge.
    pub raised_min: i32,
    /// `spec.maxReplicas` during the surge.
    pub raised_max: i32,
}

/// The content of one of these annotations.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub enum Recorded<T> {
    #[default]
    Absent,
    /// Not a value that this program writes.
    Invalid,
    Valid(T),
}

/// Checks that a parsed value is one that this program could have written.
pub trait Sane {
    fn is_sane(&self) -> bool;
}

/// The maximum number of pods, and of nodes, in one surge.
const MOST: usize = 10_000;

impl Sane for Record {
    fn is_sane(&self) -> bool {
        let more = i64::from(self.target) - i64::from(self.replicas);
        is_run_id(&self.run)
            && self.replicas >= 0
            && usize::try_from(more).is_ok_and(|more| more <= MOST)
            && self.pods.len() <= MOST
            && (1..=MOST).contains(&self.nodes.len())
            && self.nodes.iter().all(|node| is_node_name(node))
    }
}

impl Sane for Mark {
    fn is_sane(&self) -> bool {
        // The API server accepts only 32-bit numbers as a cost.
        let cost = self.previous.as_ref().is_none_or(|cost| cost.parse::<i32>().is_ok());
        is_run_id(&self.run) && cost
    }
}

impl Sane for Raised {
    fn is_sane(&self) -> bool {
        let limits = |min: i32, max: i32| (0..=max).contains(&min);
        is_run_id(&self.run) && limits(self.min, self.max) && limits(self.raised_min, self.raised_max)
    }
}

impl<T: DeserializeOwned + Sane> Recorded<T> {
    pub fn read(annotations: Option<&BTreeMap<String, String>>, key: &str) -> Self {
        match annotations
            .and_then(|a| a.get(key))
            .map(|text| serde_json::from_str::<T>(text))
        {
            None => Self::Absent,
            Some(Ok(this)) if this.is_sane() => Self::Valid(this),
            Some(_) => Self::Invalid,
        }
    }
}

impl<T> Recorded<T> {
    /// The value, if it is valid.
    pub fn this(&self) -> Option<&T> {
        match self {
            Self::Valid(this) => Some(this),
            _ => None,
        }
    }
}

/// A HorizontalPodAutoscaler.
#[derive(Debug, Clone, Default)]
pub struct Autoscaler {
    /// `metadata.name`.
    pub name: String,
    /// `metadata.uid`.
    pub uid: Uid,
    /// `metadata.resourceVersion`.
    pub version: String,
    /// `spec.minReplicas`; 1 if it is not set.
    pub min: i32,
    /// `spec.maxReplicas`.
    pub max: i32,
    /// The annotation of a surge.
    pub raised: Recorded<Raised>,
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn read<T: DeserializeOwned + Sane>(value: &Value) -> Recorded<T> {
        Recorded::read(Some(&BTreeMap::from([("key".into(), value.to_string())])), "key")
    }

    fn changed(whole: &Value, field: &str, value: Value) -> Value {
        let mut changed = whole.clone();
        changed[field] = value;
        changed
    }

    #[test]
    fn r47_what_this_program_would_never_write_is_not_read() {
        let whole =
            json!({"run": "3f00aa", "stage": "out", "replicas": 1, "target": 2, "pods": ["u"], "nodes": ["node-1"]});
        assert!(matches!(read::<Record>(&whole), Recorded::Valid(_)));
        let forged = [
            ("replicas", json!(-1)),
            ("replicas", json!(3)),
            ("replicas", json!(4_000_000_000_u32)),
            ("target", json!(i32::MAX)),
            ("target", json!(-5)),
            ("run", json!("")),
            ("run", json!("a\nb")),
            ("run", json!(7)),
            ("stage", json!("gone")),
            ("nodes", json!([])),
            ("nodes", json!(["../secrets"])),
            ("nodes", json!(["Node"])),
            ("pods", json!("u")),
        ];
        for (field, value) in forged {
            let text = value.to_string();
            assert_eq!(
                read::<Record>(&changed(&whole, field, value)),
                Recorded::Invalid,
                "{field}: {text}"
            );
        }
        let mark = json!({"run": "3f", "previous": "-7"});
        assert!(matches!(read::<Mark>(&mark), Recorded::Valid(_)));
        assert_eq!(
            read::<Mark>(&changed(&mark, "previous", json!("much"))),
            Recorded::Invalid
        );
        let raised = json!({"run": "3f", "min": 1, "max": 2, "raisedMin": 2, "raisedMax": 3});
        assert!(matches!(read::<Raised>(&raised), Recorded::Valid(_)));
        assert_eq!(read::<Raised>(&changed(&raised, "min", json!(-1))), Recorded::Invalid);
        assert_eq!(read::<Raised>(&changed(&raised, "max", json!(0))), Recorded::Invalid);
    }
}

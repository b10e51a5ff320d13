//! The input of a run: what preflight found.

use std::collections::{BTreeMap, BTreeSet};

use upkeep::report::ObjRef;

use super::{backends, fence, replicas, surge};
use crate::facts::{Budget, Uid, Workloads};

#[derive(Debug, Clone, Default)]
pub struct Target {
    pub name: String,
    pub uid: Uid,
    /// Whether it was already cordoned.
    pub cordoned: bool,
    /// Whether an earlier evacuation cordoned it.
    pub evacuated: bool,
    /// Pods that preflight has checked. If another pod forbids the work, the run removes its cordon.
    pub judged: BTreeSet<Uid>,
    /// Pods to be evicted, for the report: until the node is listed again, nothing newer is known.
    pub planned: Vec<ObjRef>,
    /// Pods that would be evicted if `--pod-selector` did not leave them out.
    pub left_out: Vec<ObjRef>,
    /// PersistentVolumes by the pod that uses them.
    pub volumes: BTreeMap<Uid, Vec<String>>,
    /// Set if its machine is confirmed to be powered off.
    pub fence: Option<fence::machine::Planned>,
}

#[derive(Debug, Default)]
pub struct Plan {
    /// In the order in which they are drained.
    pub targets: Vec<Target>,
    /// All budgets; `None` if they are not readable.
    pub budgets: Option<Vec<Budget>>,
    /// Whether a budget must allow a planned eviction.
    pub needs_budgets: bool,
    /// Controllers of pods that budgets block, as far as they were read.
    pub workloads: Workloads,
    /// Budgets that can never allow an eviction, and pods that several budgets match: preflight has warned about them.
    pub warned: BTreeSet<Uid>,
    /// Budgets that had no disruptions left, each with the reason that preflight has reported.
    pub shut: BTreeMap<Uid, String>,
    /// Budgets for whose replacements preflight has named the obstacle.
    pub without_room: BTreeSet<Uid>,
    /// Running pods per budget before anything was evicted.
    pub baseline: BTreeMap<Uid, usize>,
    /// UIDs of all pods that existed before: any other pod is a replacement.
    pub before: BTreeSet<Uid>,
    /// Deployments whose pods may be replaced by a surge.
    pub surges: Vec<surge::Planned>,
    /// The server is too old for a surge.
    pub lacks_surge: bool,
    pub order: backends::Order,
    pub guards: replicas::Guards,
    /// Namespaces of the pods to be evicted.
    pub namespaces: Vec<String>,
}

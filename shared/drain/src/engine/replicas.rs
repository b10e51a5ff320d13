//! A workload with several replicas keeps a Ready pod: its last one leaves when another one is Ready.
//!
//! What preflight has read is evidence for a few seconds. After that, and whenever a pod has to wait, a watch of the
//! namespace takes over.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    State,
    event::{Change, Command, Millis, Note},
    human,
    pods::{Key, key},
    view::is_leaving,
};
use crate::{
    facts::{Pod, Uid, WorkloadName},
    rules::options::millis,
};

/// How long a replacement may take to become Ready without `--wait-replacements`, in milliseconds.
const PATIENCE: Millis = 300_000;
/// How long the pods that preflight has read count as Ready, in milliseconds.
const FRESH: Millis = 10_000;
/// After so many milliseconds without news, a watch begins again with a list. A proxy can end watches without an error.
const QUIET: Millis = 10_000;
/// Shorter waits are not reported, in milliseconds.
const BRIEF: Millis = 2_000;

/// A workload that this run must not take down.
#[derive(Debug, Clone, Default)]
pub struct Guarded {
    /// Whether it wants several replicas. A single one cannot wait for its own replacement.
    pub has_several: bool,
    /// Whether it had a Ready pod, and a controller of Kubernetes replaces its pods. An operator may decide not to.
    pub is_expected_back: bool,
    /// The pod that should leave last, because the others are easier to replace.
    pub last: Option<Uid>,
    /// Its Ready pods on all nodes, as last seen.
    ready: BTreeSet<Key>,
}

impl Guarded {
    pub fn new(ready: &[&Pod]) -> Self {
        Self {
            ready: ready.iter().map(|pod| key(pod)).collect(),
            ..Self::default()
        }
    }
}

#[derive(Debug, Default)]
pub struct Guards {
    workloads: BTreeMap<WorkloadName, Guarded>,
    /// The `last` of all workloads.
    last: BTreeSet<Uid>,
    /// See [`crate::facts::Facts::down_nodes`].
    down_nodes: BTreeSet<String>,
    /// When preflight has read the pods.
    read_at: Millis,
    /// By namespace.
    watched: BTreeMap<String, Watch>,
}

#[derive(Debug, Default)]
struct Watch {
    /// Whether its first list has arrived.
    is_listed: bool,
    /// When its last news came. `None`: a list is on its way.
    heard: Option<Millis>,
}

impl Guards {
    pub fn new(workloads: BTreeMap<WorkloadName, Guarded>, down_nodes: BTreeSet<&str>, read_at: Millis) -> Self {
        Self {
            last: workloads.values().filter_map(|one| one.last.clone()).collect(),
            workloads,
            down_nodes: down_nodes.into_iter().map(str::to_owned).collect(),
            read_at,
            watched: BTreeMap::new(),
        }
    }

    pub(super) fn leaves_last(&self, pod: &Pod) -> bool {
        self.last.contains(&pod.uid)
    }

    /// Takes in news about the pods of a namespace on all nodes.
    pub(super) fn see(&mut self, namespace: &str, change: &Change<Pod>, now: Millis) {
        let watch: &mut Watch = self.watched.entry(namespace.to_owned()).or_default();
        watch.heard = Some(now);
        match change {
            Change::Listed(pods) => {
                watch.is_listed = true;
                let here = self
                    .workloads
                    .iter_mut()
                    .filter(|(name, _)| name.namespace == namespace);
                here.for_each(|(_, workload)| workload.ready.clear());
                pods.iter().for_each(|pod| self.set(pod, pod.is_serving()));
            }
            Change::Applied(pod) => self.set(pod, pod.is_serving()),
            Change::Gone(pod) => self.set(pod, false),
        }
    }

    fn is_listed(&self, namespace: &str) -> bool {
        self.watched.get(namespace).is_some_and(|watch| watch.is_listed)
    }

    fn set(&mut self, pod: &Pod, is_ready: bool) {
        let Some(workload) = pod.workload().and_then(|name| self.workloads.get_mut(&name)) else {
            return;
        };
        match is_ready {
            true => workload.ready.insert(key(pod)),
            false => workload.ready.remove(&key(pod)),
        };
    }
}

impl State {
    /// How long the run waits for a Ready replacement.
    pub(super) fn patience(&self) -> Millis {
        self.settings.options.wait_replacements.map_or(PATIENCE, millis)
    }

    /// Watches the pods of a namespace on all nodes, from now on. Call it for as long as something waits for them.
    pub(super) fn watch_namespace(&mut self, namespace: &str) {
        if let Some(watch) = self.guards.watched.get(namespace) {
            let Some(heard) = watch.heard else { return };
            if self.now < heard.saturating_add(QUIET) {
                return self.wake_at(heard.saturating_add(QUIET));
            }
        }
        let namespace: String = namespace.to_owned();
        self.guards.watched.entry(namespace.clone()).or_default().heard = None;
        self.out.push(Command::WatchElsewhere { namespace });
    }

    /// Whether a pod that was seen Ready still counts: its node is up, and this run has not asked it to leave.
    fn counts(&self, key: &Key) -> bool {
        // Only a kubelet can make a new pod Ready, so that one shows that its node is back.
        let is_down: bool = self.guards.down_nodes.contains(&key.node) && self.before.contains(&key.uid);
        let stays: bool = self
            .pods
            .get(key)
            .is_none_or(|entry| entry.pod.is_serving() && !is_leaving(entry));
        !is_down && stays && !self.pods.has_gone(&key.uid)
    }

    /// Whether the workload is known to have a Ready pod besides `except`. If not, the run watches for one.
    fn has_ready_pod(&mut self, name: &WorkloadName, except: Option<&Key>) -> bool {
        let is_listed: bool = self.guards.is_listed(&name.namespace);
        let is_known: bool = is_listed || self.now < self.guards.read_at.saturating_add(FRESH);
        let ready = self.guards.workloads.get(name).into_iter().flat_map(|one| &one.ready);
        // Pods are evicted in ascending order, so those at the end are still there.
        let has_one: bool = is_known && ready.rev().any(|key| Some(key) != except && self.counts(key));
        if !has_one {
            self.watch_namespace(&name.namespace);
        }
        has_one
    }

    /// The workload that would be down without this pod. `None`: the pod may leave.
    pub(super) fn last_ready_of(&mut self, key: &Key) -> Option<WorkloadName> {
        let name: WorkloadName = self.pods.get(key)?.pod.workload()?;
        // The user has asked for a surge, so even a single replica gets no gap.
        let is_kept: bool = self.guards.workloads.get(&name)?.has_several || self.surge_failed(key);
        (is_kept && self.counts(key) && !self.has_ready_pod(&name, Some(key))).then_some(name)
    }

    /// Keeps the pod on its node if it is the last Ready one, and gives it up after the time limit. Returns whether it stays.
    pub(super) fn keeps_last_ready(&mut self, key: &Key) -> bool {
        let (name, now, patience) = (self.last_ready_of(key), self.now, self.patience());
        let is_listed: bool = self.guards.is_listed(&key.namespace);
        let Some(entry) = self.pods.get_mut(key) else {
            return false;
        };
        let Some(name) = name else {
            entry.kept_since = None;
            return false;
        };
        let since: Millis = *entry.kept_since.get_or_insert(now);
        let is_news: bool = now >= since.saturating_add(BRIEF) && !std::mem::replace(&mut entry.kept_told, true);
        if is_listed && self.surge_failed(key) {
            self.hold(key, format!("its surge failed, and it is the last Ready pod of {name}"));
        } else if now >= since.saturating_add(patience) {
            let (waited, obstacle) = (human(patience), self.obstacle_of(&name));
            self.hold(
                key,
                format!("it is the last Ready pod of {name}, and no replacement is Ready after {waited}{obstacle}"),
            );
        } else {
            if is_news {
                let text = format!("{}, for up to {}", self.replacement_awaited(&name), human(patience));
                self.tell(Note::Waiting {
                    node: key.node.clone(),
                    text,
                });
            }
            self.wake_at(since.saturating_add(BRIEF));
            self.wake_at(since.saturating_add(patience));
        }
        true
    }

    /// What the last Ready pod of a workload waits for.
    pub(super) fn replacement_awaited(&self, name: &WorkloadName) -> String {
        format!("waiting for another Ready pod of {name}{}", self.obstacle_of(name))
    }

    /// ` (pod web-1 cannot pull the image web:2)`, or nothing if its pods only start.
    pub(super) fn obstacle_of(&self, name: &WorkloadName) -> String {
        let unready = self.elsewhere.values().filter(|pod| pod.is_living() && !pod.ready);
        unready
            .filter(|pod| pod.workload().as_ref() == Some(name))
            .find_map(|pod| Some(format!(" (pod {} {})", pod.name, pod.obstacle.as_ref()?)))
            .unwrap_or_default()
    }

    /// The workloads that have no Ready pod since their pods left this node, although the user has accepted no outage.
    pub(super) fn down_workloads(&mut self, index: usize) -> BTreeSet<WorkloadName> {
        let node: &str = &self.nodes[index].target.name;
        let departed = self.pods.departed.iter();
        let evicted = departed.filter(|pod| pod.node == node && pod.verb.is_some());
        let mut names: BTreeSet<WorkloadName> = evicted.filter_map(|pod| pod.workload.clone()).collect();
        names.retain(|name| self.is_expected_back(name) && !self.has_ready_pod(name, None));
        names
    }

    /// Whether it is an outage that the user has not accepted if this workload gets no Ready pod again.
    pub fn is_expected_back(&self, name: &WorkloadName) -> bool {
        self.guards.workloads.get(name).is_some_and(|one| one.is_expected_back)
    }
}

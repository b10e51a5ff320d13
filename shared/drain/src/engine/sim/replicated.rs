//! A workload without a budget, whose replicas are on the drained nodes and whose replacements start slowly or never.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use proptest::test_runner::TestCaseError;
use serde_json::json;

use super::{rules::fail, world::World};
use crate::{
    engine::{
        event::{Change, EventKind},
        replicas::{Guarded, Guards},
    },
    facts::Pod,
    rules::testkit::pod,
};

/// The name of its ReplicaSet.
pub const OWNER: &str = "app";

#[derive(Debug, Default)]
pub struct Replicated {
    /// Its pods on a node that is not drained.
    replacements: Vec<Pod>,
    /// What the watch of the namespace has yet to deliver, once the engine has asked for one.
    news: Option<VecDeque<Change<Pod>>>,
    /// The pod whose eviction has left it without a Ready pod.
    taken_down_by: Option<String>,
}

impl Replicated {
    pub fn tell(&mut self, change: Change<Pod>) {
        self.news.iter_mut().for_each(|queue| queue.push_back(change.clone()));
    }

    pub fn has_news(&self) -> bool {
        self.news.as_ref().is_some_and(|queue| !queue.is_empty())
    }
}

fn is_replica(pod: &Pod) -> bool {
    pod.owner.as_ref().is_some_and(|owner| owner.name == OWNER)
}

impl World {
    fn all_pods(&self) -> impl Iterator<Item = &Pod> {
        let drained = self.pods.values().map(|sim| &sim.pod);
        drained.chain(&self.replicated.replacements)
    }

    fn ready_replicas(&self) -> Vec<&Pod> {
        let is_ready = |pod: &&Pod| pod.is_serving() && !self.off.contains_key(&pod.node);
        self.all_pods().filter(|pod| is_replica(pod)).filter(is_ready).collect()
    }

    pub fn guards(&self) -> Guards {
        let ready: Vec<&Pod> = self.ready_replicas();
        let mut guarded = Guarded::new(&ready);
        (guarded.has_several, guarded.is_expected_back) = (true, true);
        let name = ready.first().and_then(|pod| pod.workload());
        let workloads: BTreeMap<_, _> = name.map(|name| (name, guarded)).into_iter().collect();
        let down: BTreeSet<&str> = self.off.keys().map(String::as_str).collect();
        Guards::new(workloads, down, self.now)
    }

    /// The watch begins, or begins again after it has lost what it had not delivered.
    pub fn list_namespace(&mut self) {
        let pods: Vec<Pod> = self.all_pods().cloned().collect();
        self.replicated.news = Some(VecDeque::from([Change::Listed(pods)]));
    }

    pub fn deliver_elsewhere(&mut self) -> Result<(), TestCaseError> {
        let Some(change) = self.replicated.news.as_mut().and_then(VecDeque::pop_front) else {
            return Ok(());
        };
        let namespace: String = "ns".to_owned();
        self.feed(EventKind::Elsewhere { namespace, change })
    }

    /// The controller sees that this pod is Terminating or gone. `left` is the pod as it was before.
    pub fn replace(&mut self, left: &Pod) {
        if !is_replica(left) || !left.is_living() {
            return;
        }
        if !self.off.contains_key(&left.node) && self.ready_replicas().is_empty() {
            self.replicated.taken_down_by = Some(left.uid.clone());
        }
        let starting = json!({"metadata": {"namespace": "ns"}, "status": {"conditions": []}});
        let new: Pod = pod(&format!("after-{}", left.uid), "other", OWNER, starting);
        self.replicated.tell(Change::Applied(new.clone()));
        self.replicated.replacements.push(new);
    }

    /// Returns whether a replacement has become Ready.
    pub fn start_replacement(&mut self) -> bool {
        let mut starting = self.replicated.replacements.iter_mut().filter(|pod| !pod.ready);
        let Some(new) = starting.next().filter(|_| self.shape.replacements_start) else {
            return false;
        };
        new.ready = true;
        let change = Change::Applied(new.clone());
        self.replicated.tell(change);
        true
    }

    pub fn replicas_move(&mut self) -> Result<(), TestCaseError> {
        match self.roll(8) {
            0 => drop(self.start_replacement()),
            1 if self.replicated.news.is_some() => self.list_namespace(),
            _ => return self.deliver_elsewhere(),
        }
        Ok(())
    }

    /// No pod fails by itself in this world, so the workload has a Ready pod at every moment.
    pub fn check_ready_replica(&self) -> Result<(), TestCaseError> {
        match &self.replicated.taken_down_by {
            Some(uid) => fail(format!("{uid} has left, and it was the last Ready pod of its workload")),
            None => Ok(()),
        }
    }
}

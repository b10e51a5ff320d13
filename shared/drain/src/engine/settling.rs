//! What an empty node waits for: detached volumes, and Ready replacements.

use std::collections::{BTreeMap, BTreeSet};

use upkeep::ui::{list, plural};

use super::{
    State,
    event::{Change, Millis, Note, Outcome},
    human,
    states::NodeState,
};
use crate::facts::Pod;

/// So many workloads are named.
const NAMED: usize = 3;

impl State {
    /// Volumes of pods that left the node, without those that a remaining pod uses. All volumes if its machine is
    /// powered off, because no pod stays there.
    pub(super) fn volumes_of(&self, index: usize) -> BTreeSet<String> {
        let target = &self.nodes[index].target;
        let all = target.fence.iter().flat_map(|f| f.attached.iter().cloned());
        let volumes_of = |uid: &str| target.volumes.get(uid).into_iter().flatten().cloned();
        let remaining = self.pods.of(&target.name);
        let stay: BTreeSet<String> = remaining.flat_map(|(k, _)| volumes_of(&k.uid)).collect();
        let departed = self.pods.departed.iter().filter(|d| d.node == target.name);
        let theirs = departed.flat_map(|d| volumes_of(&d.pod.uid));
        theirs.filter(|v| !stay.contains(v)).chain(all).collect()
    }

    pub(super) fn attachments_seen(&mut self, name: &str, volumes: Option<Vec<String>>) {
        let detaching = |i: &usize| self.nodes[*i].phase == NodeState::Detaching;
        let Some(index) = self.index(name).filter(detaching) else {
            return;
        };
        if volumes.is_none() {
            self.warn(format!(
                "cannot determine whether the volumes of node/{name} are detached: you are not allowed to list \
                 volumeattachments.storage.k8s.io"
            ));
        }
        let wanted = self.volumes_of(index);
        let volumes = volumes.into_iter().flatten().filter(|v| wanted.contains(v));
        self.nodes[index].attached = volumes.collect();
    }

    pub(super) fn detached(&mut self, index: usize) {
        if !self.is_untainted(index) {
            self.nodes[index].phase = NodeState::Untainting;
            return;
        }
        let name = &self.nodes[index].target.name;
        if self.nodes[index].phase == NodeState::Untainting && self.pods.pending(name) {
            // No kubelet would ever end them.
            let why = "new pods were scheduled to it after its out-of-service taint was removed";
            self.give_up(index, why.into(), Outcome::Incomplete);
            return;
        }
        let node_due: Millis = self.now.saturating_add(self.patience());
        let node = &mut self.nodes[index];
        (node.phase, node.due) = (NodeState::Replacing, Some(node_due));
        self.replacing(index);
        if self.nodes[index].phase == NodeState::Replacing && self.settings.options.wait_replacements.is_none() {
            let names: String = list(self.down_workloads(index).iter().map(ToString::to_string), NAMED);
            let text = format!(
                "waiting for a Ready pod of {names}, for up to {}",
                human(self.patience())
            );
            let node: String = self.nodes[index].target.name.clone();
            self.tell(Note::Waiting { node, text });
        }
    }

    /// What the empty node still waits for. A reboot, a reset or a deletion would make an outage harder to end, so
    /// before these, each workload has to be back.
    fn awaited(&mut self, index: usize) -> Vec<String> {
        let options = &self.settings.options;
        if options.wait_replacements.is_some() {
            return self.missing_replacements();
        }
        if !self.settings.has_step && !options.delete {
            return Vec::new();
        }
        let down = self.down_workloads(index).into_iter();
        down.map(|name| format!("a Ready pod of {name}{}", self.obstacle_of(&name)))
            .collect()
    }

    pub(super) fn replacing(&mut self, index: usize) {
        let missing = self.awaited(index);
        if missing.is_empty() {
            self.emptied(index);
        } else if self.nodes[index].due.is_some_and(|until| until <= self.now) {
            // The node stays empty; only replacements are missing.
            let text = missing.join(", ");
            let node = self.finish(index, NodeState::ReplacementsNotReady, Some(text.clone()));
            self.tell(Note::ReplacementsNotReady { node, text });
            self.publish_drained(index);
            // Continuing would evict more pods while these replacements are missing.
            for other in 0..self.nodes.len() {
                if self.nodes[other].phase == NodeState::Queued {
                    let why = "not started: replacements for pods of an earlier node are not Ready";
                    self.give_up(other, why.into(), Outcome::Incomplete);
                }
            }
        }
    }

    /// The run ends while nodes wait for replacements: these nodes are empty all the same.
    pub(super) fn settle_late(&mut self) {
        for index in 0..self.nodes.len() {
            if self.nodes[index].phase == NodeState::Replacing {
                let missing: String = self.awaited(index).join(", ");
                let node = &mut self.nodes[index];
                (node.phase, node.why) = (NodeState::ReplacementsNotReady, Some(missing));
                self.publish_drained(index);
            }
        }
    }

    pub(super) fn elsewhere_changed(&mut self, namespace: &str, change: Change<Pod>) {
        self.guards.see(namespace, &change, self.now);
        match change {
            Change::Listed(pods) => {
                self.elsewhere.retain(|_, pod| pod.namespace != namespace);
                self.elsewhere.extend(pods.into_iter().map(|p| (p.uid.clone(), p)));
            }
            Change::Applied(pod) => drop(self.elsewhere.insert(pod.uid.clone(), pod)),
            Change::Gone(pod) => drop(self.elsewhere.remove(&pod.uid)),
        }
    }

    /// The controllers that still miss Ready replacements: `1 pod of ReplicaSet shop/web-5d9c`. Finished pods, and pods
    /// without a controller that keeps a number of pods running, are not replaced.
    fn missing_replacements(&self) -> Vec<String> {
        self.missing(|pod| pod.ready)
    }

    /// The same for replacements that pass this test.
    pub(super) fn missing(&self, counts: fn(&Pod) -> bool) -> Vec<String> {
        let mut wanted = BTreeMap::<&str, (String, usize)>::new();
        for departed in self.pods.departed.iter().filter(|d| !d.finished && d.verb.is_some()) {
            let owner = departed.owner.as_ref();
            if let Some(owner) = owner.filter(|o| o.kind != "Job" && !o.is_daemon_set()) {
                let namespace = departed.pod.namespace.as_deref().unwrap_or_default();
                let name = || (format!("{} {namespace}/{}", owner.kind, owner.name), 0);
                wanted.entry(owner.uid.as_str()).or_insert_with(name).1 += 1;
            }
        }
        let ours: BTreeSet<&str> = self.nodes.iter().map(|n| n.target.name.as_str()).collect();
        for pod in self.elsewhere.values() {
            let fresh = counts(pod) && pod.deletion.is_none() && !self.before.contains(&pod.uid);
            if fresh
                && !ours.contains(pod.node.as_str())
                && let Some((_, left)) = pod.owner.as_ref().and_then(|o| wanted.get_mut(o.uid.as_str()))
            {
                *left = left.saturating_sub(1);
            }
        }
        let missing = wanted.into_values().filter(|(_, left)| *left > 0);
        missing
            .map(|(owner, left)| format!("{} of {owner}", plural(left, "pod")))
            .collect()
    }
}

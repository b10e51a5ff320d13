//! Pods that stay on a drained node although a whole evacuation would evict them: the user left them out or skips them,
//! or they came back.

use std::collections::BTreeMap;

use upkeep::ui::plural;

use super::{State, backends::CREATION, event::Departed, pods::Progress, view::PodRow};
use crate::{facts::Pod, rules::filters::judge};

/// Why `--pod-selector` keeps a pod.
pub(super) const LEFT_OUT: &str = "left out by --pod-selector";
/// Why `--skip-wait-for-delete-timeout` keeps a pod.
pub(super) const PASSED_OVER: &str = "Terminating for longer than --skip-wait-for-delete-timeout";
/// Why a pod is not evicted a second time.
pub(super) const CAME_BACK: &str = "it came back";

impl State {
    /// The pods that `--pod-selector` leaves out, from a fresh list. Only those count that a whole evacuation would
    /// evict.
    pub(super) fn left_out(&mut self, node: &str, pods: &[Pod]) {
        let now = self.instant();
        let rules = &self.settings.rules;
        let counts = |pod: &&Pod| judge(pod, rules, now).goes || rules.passes_over(pod, now);
        let left_out = pods.iter().filter(counts).map(Pod::reference).collect();
        if let Some(index) = self.index(node) {
            self.nodes[index].target.left_out = left_out;
        }
    }

    /// Whether the scheduler has yet to place the replacement of a pod that tolerates the cordon. Until then, a list
    /// would not prove that the node is empty.
    pub(super) fn may_come_back(&mut self, node: &str) -> bool {
        let is_replaced = |pod: &&Departed| pod.workload.is_some() && pod.verb.is_some() && !pod.finished;
        let departed = self.pods.departed.iter().filter(|pod| pod.node == node);
        let tolerant: Vec<&Departed> = departed
            .filter(|pod| pod.tolerates_cordon)
            .filter(is_replaced)
            .collect();
        let is_unplaced = |old: &&&Departed| {
            let evicted: usize = tolerant.iter().filter(|other| other.owner == old.owner).count();
            let new = self
                .elsewhere
                .values()
                .filter(|pod| pod.owner == old.owner && !self.before.contains(&pod.uid));
            self.now < old.at.saturating_add(CREATION) && new.filter(|pod| !pod.node.is_empty()).count() < evicted
        };
        let Some(old) = tolerant.iter().find(is_unplaced) else {
            return false;
        };
        let (namespace, until) = (
            old.pod.namespace.clone().unwrap_or_default(),
            old.at.saturating_add(CREATION),
        );
        self.watch_namespace(&namespace);
        self.wake_at(until);
        true
    }

    /// Why the node does not count as empty. `None`: no pod has come back, or the user accepts that.
    pub(super) fn why_returned(&self, index: usize) -> Option<String> {
        let pods = self.pods.of(&self.nodes[index].target.name);
        let count: usize = pods.filter(|(_, entry)| entry.progress == Progress::Returned).count();
        let step: &str = match self.settings.has_step {
            true => "to continue anyway, add --ignore-preflight-errors=ReturnedPods",
            false => "change the workload, or leave its pods out with --pod-selector",
        };
        (count > 0 && !self.settings.options.ignores_returned)
            .then(|| format!("{} came back to it; {step}", plural(count, "pod")))
    }

    /// The pods that stay on this node, each with its reason.
    pub(super) fn staying_on(&self, index: usize) -> Vec<PodRow> {
        let target = &self.nodes[index].target;
        let entries = self.pods.of(&target.name);
        let stays = entries.filter(|(_, e)| matches!(e.progress, Progress::PassedOver | Progress::Returned));
        let left_out = target.left_out.iter();
        let left_out = left_out.map(|pod| PodRow::not_started(pod, &target.name, LEFT_OUT));
        stays.map(|(key, entry)| self.row(key, entry)).chain(left_out).collect()
    }

    /// Why the node is not empty although nothing more will be evicted: `1 pod left out by --pod-selector`.
    pub(super) fn why_partial(&self, index: usize) -> Option<String> {
        let mut reasons = BTreeMap::<String, usize>::new();
        for row in self.staying_on(index) {
            *reasons.entry(row.reason).or_default() += 1;
        }
        let each = reasons.into_iter().map(|(reason, count)| match reason.as_str() {
            CAME_BACK if count == 1 => "1 pod that came back".to_owned(),
            CAME_BACK => format!("{count} pods that came back"),
            reason => format!("{} {reason}", plural(count, "pod")),
        });
        let each: Vec<String> = each.collect();
        (!each.is_empty()).then(|| format!("still on it: {}", each.join(", ")))
    }
}

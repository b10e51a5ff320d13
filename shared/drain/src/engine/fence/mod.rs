//! Fences remove pods from machines that are powered off. [`machine`] is one fence by itself; this module connects it
//! to the run. The pods are evicted whatever their budgets say (they do not run). Then the node gets the out-of-service
//! taint. Once its pods are deleted and its volumes detached, the taint is removed.

pub mod machine;

use std::collections::BTreeSet;

use self::machine::{Act, End, Goal, Machine};
use super::{
    PendingRequest, State,
    event::{Command, Note, Reply, RequestId},
    nodes::Node,
    pods::{Entry, Key, Progress},
    reconcile::{Connected, ControlLoop},
    states::NodeState,
};
use crate::rules::{commands, options::Verb};
use upkeep::hint::{remark, run};

/// The attach-detach controller waits that long for the kubelet to unmount them (`ReconcilerMaxWaitForUnmountDuration`).
pub const SLOW_DETACH: &str =
    "without the out-of-service taint of Kubernetes 1.28, its volumes detach only after six minutes";

impl Node {
    /// Whether its machine is confirmed to be powered off.
    pub(super) fn is_off(&self) -> bool {
        self.target.fence.is_some() && !self.fence_over
    }

    /// There is nothing left to fence.
    pub(super) fn leave_fence(&mut self) {
        (self.fence, self.fence_over) = (None, true);
    }
}

impl State {
    pub(super) fn is_off(&self, node: &str) -> bool {
        self.nodes.iter().any(|n| n.target.name == node && n.is_off())
    }

    /// Whether the node was verified again, so that its pods may be evicted.
    pub(super) fn may_force(&self, index: usize) -> bool {
        let node = &self.nodes[index];
        !node.is_off() || node.fence.as_ref().is_some_and(|fence| fence.machine.is_certain())
    }

    /// Evicts a pod of a machine that is powered off, so that webhooks are called. If the eviction is not allowed,
    /// deletes the pod.
    pub(super) fn force(&mut self, key: &Key) {
        let (verb, grace) = match self.pods.get(key) {
            Some(entry) if entry.forced => (Verb::Delete, Some(0)),
            Some(entry) if entry.blocked.is_some() => (Verb::Delete, None),
            _ => (self.settings.verb, None),
        };
        self.send(key, verb, None, grace);
    }

    /// Whether to ignore this refusal: it protects running pods, and these do not run.
    pub(super) fn overrules(&mut self, key: &Key, verb: Verb, reply: &Reply) -> bool {
        let overruled = verb == Verb::Evict && reply.protects_pod() && self.is_off(&key.node);
        if overruled {
            self.mark_blocked(key, None, reply.text());
            self.set(key, Progress::Planned);
        }
        overruled
    }

    /// Moves every fence to its next step where possible.
    pub(super) fn walk_fences(&mut self) {
        for index in 0..self.nodes.len() {
            let phase = &self.nodes[index].phase;
            let at_work = matches!(
                phase,
                NodeState::Draining | NodeState::Confirming | NodeState::Detaching
            );
            if at_work && self.ending.is_none() {
                self.begin_fence(index);
            }
            self.aim_further(index, at_work);
            self.walk::<Machine>(index);
        }
    }

    /// Starts a fence if there are pods or volumes to force, or a taint to remove.
    fn begin_fence(&mut self, index: usize) {
        let node = &self.nodes[index];
        if let Some(planned) = &node.target.fence
            && !node.fence_over
            && node.fence.is_none()
            && (planned.left_over || !planned.attached.is_empty() || self.pods.pending(&node.target.name))
        {
            // All Leases were read before the first node began, so later nodes do not wait again.
            let since = self.nodes.iter().filter_map(|n| n.began).min().unwrap_or(self.now);
            let machine = Machine::new(planned.clone(), node.target.uid.clone(), since);
            self.nodes[index].fence = Some(ControlLoop::new(machine, self.jitter.fork()));
        }
    }

    /// Once all its pods were evicted, the node gets the taint.
    fn aim_further(&mut self, index: usize, at_work: bool) {
        let node = &mut self.nodes[index];
        let Some(fence) = &mut node.fence else { return };
        let is_unasked = |e: &Entry| matches!(e.progress, Progress::Planned | Progress::InFlight | Progress::Unknown);
        let unasked = self.pods.of(&node.target.name).any(|(_, e)| is_unasked(e));
        if fence.machine.goal == Goal::Verified && fence.machine.is_certain() && at_work && !unasked {
            fence.machine.goal = Goal::Tainted;
            fence.look_by(self.now);
        } else if fence.machine.is_by_hand() {
            self.remove_by_hand(index);
        }
    }

    /// Does what the pod garbage collector does if it knows the taint.
    fn remove_by_hand(&mut self, index: usize) {
        let name = &self.nodes[index].target.name;
        let ended = |e: &Entry| matches!(e.progress, Progress::Terminating { .. }) && !e.forced;
        // The watch can be faster than the response to the eviction. Two requests for a pod at the same time would mix
        // up their responses.
        let unanswered = self.calls.values().filter_map(|asked| match asked {
            PendingRequest::Move { key, .. } => Some(key),
            _ => None,
        });
        let unanswered: BTreeSet<&Key> = unanswered.collect();
        let here = self.pods.of_mut(name);
        for (_, entry) in here.filter(|(key, e)| ended(e) && !unanswered.contains(key)) {
            entry.forced = true;
            entry.accepted = false;
            entry.progress = Progress::Planned;
        }
    }

    /// The node is empty, and its volumes are detached: whether the taint is removed.
    pub(super) fn is_untainted(&mut self, index: usize) -> bool {
        let Some(fence) = &mut self.nodes[index].fence else {
            return true;
        };
        if fence.machine.goal != Goal::Untainted {
            fence.machine.goal = Goal::Untainted;
            fence.look_by(self.now);
        }
        false
    }

    /// The node was given up, or the run ends: removes the taint.
    pub(super) fn stop_fence(&mut self, index: usize, why: &str) {
        let node = &mut self.nodes[index];
        if let Some(fence) = &mut node.fence {
            fence.machine.stop(why);
            fence.look_by(self.now);
            if !fence.machine.touched {
                node.leave_fence();
            }
        }
    }

    /// Nodes that may still have the out-of-service taint, for the report.
    pub fn fenced(&self) -> impl Iterator<Item = &str> {
        let touched = |node: &&Node| node.fence.as_ref().is_some_and(|fence| fence.machine.touched);
        self.nodes.iter().filter(touched).map(|n| n.target.name.as_str())
    }
}

impl Connected for Machine {
    const PENDING: fn(usize) -> PendingRequest = PendingRequest::Fence;

    fn control(state: &mut State, index: usize) -> Option<&mut ControlLoop<Self>> {
        state.nodes[index].fence.as_mut()
    }

    fn command(state: &State, index: usize, call: RequestId, act: Act) -> Command {
        let target = &state.nodes[index].target;
        let (node, uid) = (target.name.clone(), target.uid.clone());
        Command::Fence { call, node, uid, act }
    }

    fn changed(state: &mut State, index: usize, act: &Act) {
        let node = state.nodes[index].target.name.clone();
        match act {
            Act::Taint { .. } => state.tell(Note::Tainted { node }),
            Act::Untaint { .. } => state.tell(Note::Untainted { node }),
            Act::Look { .. } => {}
        }
    }

    fn over(state: &mut State, index: usize, end: End) {
        let name = state.nodes[index].target.name.clone();
        state.nodes[index].leave_fence();
        match end {
            End::Untainted => {}
            End::Stopped(why) => state.end_node(index, why),
            End::Stays(why) => {
                let text: String = format!(
                    "cannot remove the out-of-service taint of node/{name}: {why}; when the node comes back, the taint evicts \
                     all its pods"
                );
                state.warn(remark(text, run("to remove it", commands::untaint(&name))));
                state.end_node(index, "cannot remove its out-of-service taint".into());
            }
        }
    }
}

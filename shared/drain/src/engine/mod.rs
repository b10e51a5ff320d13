//! The engine: a pure state machine that takes in events and returns commands.
//!
//! No clock, no network, no printing. One driver translates commands into requests and answers into events, so that the
//! same code runs against a real cluster and, in tests, against a hundred thousand random orders of events.
//!
//! The parts, in the order in which a run uses them:
//! [`plan`]: its input. [`cordon`]: cordons the nodes. [`nodes`]: the phases of each node. [`observe`]: keeps news
//! about pods coming. [`ingest`]: takes that news in. [`send`]: decides which pod is evicted next, [`budgets`] how many
//! at a time, [`jobs`] which pods may finish first. [`answer`]: handles the responses. [`blocked`]: budgets that allow
//! no disruption now. [`surge`]: replaces pods whose budget can never allow an eviction. [`fence`]: removes pods from
//! machines that are powered off. [`settling`]: waits for volumes and replacements. [`after_drain`]: the steps on an
//! empty node. [`terminating`]: what Terminating pods wait for. [`partial`]: pods that stay on purpose. [`publish`]:
//! reports progress in the cluster. [`ending`]: undoes what is unfinished.
//!
//! [`reply`] classifies all responses. [`reconcile`] runs surges and fences. [`backends`] orders the pods
//! that others need. [`replicas`] keeps the last Ready pod of a workload.

mod after_drain;
mod answer;
pub mod backends;
mod blocked;
mod budgets;
pub mod clock;
mod cordon;
mod ending;
pub mod event;
pub mod fence;
mod ingest;
mod jobs;
mod nodes;
mod note;
mod observe;
mod partial;
mod plan;
mod pods;
mod publish;
pub mod reconcile;
pub mod replicas;
pub mod reply;
#[cfg(test)]
mod scripted;
mod send;
mod settling;
#[cfg(test)]
mod sim;
pub mod states;
pub mod surge;
mod terminating;
pub mod view;

use std::collections::{BTreeMap, BTreeSet};

use upkeep::{hint::Remark, ui::human_duration};

use self::{
    budgets::TrackedBudgets,
    clock::Jitter,
    ending::Ending,
    event::{Change, Command, Event, EventKind, Millis, Note, Outcome, Reply, RequestId},
    nodes::Node,
    note::Told,
    pods::{Key, Pods},
    surge::Surge,
};
use crate::{
    facts::{Pod, Uid, Workloads},
    rules::options::{Settings, Verb, duration, millis},
};

pub use self::{
    after_drain::Step,
    nodes::OwnCordon,
    plan::{Plan, Target},
    view::PodRow,
};

/// Shows the progress of a run.
pub trait Watcher {
    fn note(&mut self, note: &Note);
    /// The state has changed, or some time has passed.
    fn redraw(&mut self, state: &State);
}

/// Milliseconds for users: `5m20s`.
pub fn human(milliseconds: Millis) -> String {
    human_duration(duration(milliseconds))
}

/// The request that a request id belongs to. Nodes are identified by their index.
#[derive(Debug, Clone, PartialEq, Eq)]
enum PendingRequest {
    Cordon(usize),
    Uncordon(usize),
    Publish(usize),
    Follow(usize),
    List(usize),
    Move {
        key: Key,
        verb: Verb,
        budget: Option<Uid>,
    },
    /// Of the surge with this index.
    Surge(usize),
    /// Of the fence of the node with this index.
    Fence(usize),
}

#[derive(Debug, Default)]
pub struct State {
    settings: Settings,
    /// `--timeout`: when the run ends, whatever remains.
    deadline: Option<Millis>,
    now: Millis,
    started: Millis,
    nodes: Vec<Node>,
    pods: Pods,
    tracked_budgets: TrackedBudgets,
    /// Whether a budget must allow a planned eviction.
    needs_budgets: bool,
    workloads: Workloads,
    surges: Vec<Surge>,
    /// The server is too old for a surge.
    lacks_surge: bool,
    order: backends::Order,
    guards: replicas::Guards,
    elsewhere: BTreeMap<Uid, Pod>,
    before: BTreeSet<Uid>,
    calls: BTreeMap<RequestId, PendingRequest>,
    last_call: RequestId,
    in_flight: usize,
    paused_until: Millis,
    failures: u32,
    last_failure: Option<Millis>,
    /// When the user was last told that the API server is failing.
    complained: Option<Millis>,
    /// Resources that cannot be watched, as far as the user was told.
    unwatched: BTreeSet<&'static str>,
    /// Budgets and pods that preflight has already warned about.
    warned: BTreeSet<Uid>,
    /// See [`Plan::shut`].
    shut: BTreeMap<Uid, String>,
    /// See [`Plan::without_room`].
    without_room: BTreeSet<Uid>,
    told: Told,
    /// Set once the run ends: it then sends no new requests but those that undo its cordons.
    ending: Option<Ending>,
    finished: Option<Outcome>,
    evicting_started: bool,
    /// When to check next for pods that take too long to terminate.
    terminations_due: Millis,
    wake: Option<Millis>,
    jitter: Jitter,
    out: Vec<Command>,
}

impl State {
    /// `now` is the time of the first event.
    pub fn new(plan: Plan, settings: Settings, now: Millis) -> Self {
        let nodes = plan.targets.into_iter().map(|target| Node {
            target,
            ..Node::default()
        });
        let deadline = settings.options.timeout.map(|limit| now.saturating_add(millis(limit)));
        let mut namespaces = plan.namespaces;
        if settings.options.wait_replacements.is_none() && !plan.order.last_admits {
            namespaces.retain(|name| plan.order.first.iter().any(|first| first.namespace() == name));
        }
        let mut state = Self {
            now,
            started: now,
            nodes: nodes.collect(),
            tracked_budgets: TrackedBudgets::new(plan.budgets, &plan.baseline),
            needs_budgets: plan.needs_budgets,
            workloads: plan.workloads,
            surges: plan.surges.into_iter().map(Surge::new).collect(),
            lacks_surge: plan.lacks_surge,
            order: plan.order,
            guards: plan.guards,
            before: plan.before,
            warned: plan.warned,
            shut: plan.shut,
            without_room: plan.without_room,
            jitter: Jitter::new(settings.seed),
            settings,
            deadline,
            ..Self::default()
        };
        namespaces.iter().for_each(|namespace| state.watch_namespace(namespace));
        state
    }

    /// The first commands. Every node is cordoned before any pod is evicted, so that no replacement lands on a node
    /// that is drained next.
    pub fn start(&mut self) -> Vec<Command> {
        (0..self.nodes.len()).for_each(|index| self.cordon(index));
        self.settle()
    }

    /// Takes in what has happened, and returns the next commands. Events that have arrived together should be passed
    /// together: what follows from them for all nodes is then determined only once.
    pub fn step(&mut self, events: impl IntoIterator<Item = Event>) -> Vec<Command> {
        if self.finished.is_some() {
            return Vec::new();
        }
        events.into_iter().for_each(|event| self.take_in(event));
        self.settle()
    }

    fn take_in(&mut self, event: Event) {
        self.now = self.now.max(event.at);
        match event.what {
            EventKind::Tick => {}
            EventKind::Pods { node, change, call } => self.pods_changed(&node, change, call),
            EventKind::WatchUnavailable { node } => self.poll_node(&node),
            EventKind::WatchFailing { node } => self.want_list(&node),
            EventKind::Unwatchable { resource, consequence } => self.cannot_watch(resource, consequence),
            EventKind::Unwell(text) => self.complain(&text),
            EventKind::LeftOut { node, pods } => self.left_out(&node, &pods),
            EventKind::Budgets(Change::Listed(budgets)) => {
                budgets.iter().for_each(|budget| self.budget_news(budget));
                self.tracked_budgets.replace(budgets);
            }
            EventKind::Budgets(Change::Applied(budget)) => {
                self.budget_news(&budget);
                self.tracked_budgets.apply(budget);
            }
            EventKind::Budgets(Change::Gone(budget)) => {
                self.ask_now(&budget.namespace);
                self.tracked_budgets.remove(&budget.uid);
            }
            EventKind::Node(change) => self.node_changed(change),
            EventKind::Attachments { node, volumes } => self.attachments_seen(&node, volumes),
            EventKind::Elsewhere { namespace, change } => self.elsewhere_changed(&namespace, change),
            EventKind::Reply { call, reply } => self.answered(call, reply),
            EventKind::BudgetPods { budget, found } => self.inspected(&budget, found),
            EventKind::Stirred { deployment } => self.surge_stirred(&deployment),
            EventKind::Snapshot { call, snapshot } => self.read::<surge::machine::Machine>(call, snapshot.as_deref()),
            EventKind::FenceSight { call, snapshot } => self.read::<fence::machine::Machine>(call, snapshot.as_ref()),
            EventKind::LockLost { node, holder } => self.lock_lost(&node, holder),
            EventKind::Warning(text) => self.warn(text),
            EventKind::Interrupt => self.end(Outcome::Interrupted),
        }
    }

    /// When the next [`EventKind::Tick`] is due at the latest.
    pub fn wake(&self) -> Option<Millis> {
        self.wake
    }

    /// The outcome, once the run has ended.
    pub fn outcome(&self) -> Option<Outcome> {
        self.finished
    }

    /// Applies all consequences of the latest events, and returns the commands.
    fn settle(&mut self) -> Vec<Command> {
        self.wake = None;
        if let Some(deadline) = self.deadline {
            if self.now >= deadline && self.ending.is_none() {
                self.end(Outcome::Deadline);
            }
            self.wake_at(deadline);
        }
        if self.ending.is_none() {
            self.walk_backends();
            self.walk_nodes();
            self.pump();
        } else {
            self.undo_again();
        }
        self.walk_surges();
        self.walk_fences();
        self.conclude();
        if self.finished.is_some() {
            self.wake = None;
        }
        std::mem::take(&mut self.out)
    }

    fn call(&mut self, asked: PendingRequest) -> RequestId {
        self.last_call += 1;
        self.calls.insert(self.last_call, asked);
        self.last_call
    }

    /// The same for a request about a node. Returns also the name and the UID of the node.
    fn call_for(&mut self, index: usize, asked: fn(usize) -> PendingRequest) -> (RequestId, String, Uid) {
        let Target { name, uid, .. } = &self.nodes[index].target;
        let (name, uid) = (name.clone(), uid.clone());
        (self.call(asked(index)), name, uid)
    }

    fn is_pending(&self, request: &PendingRequest) -> bool {
        self.calls.values().any(|asked| asked == request)
    }

    fn tell(&mut self, note: Note) {
        let ends_node: bool = matches!(
            note,
            Note::StepFailed { .. } | Note::NotDrained { .. } | Note::ReplacementsNotReady { .. }
        );
        let is_repeated: bool = !self.told.is_news(&note);
        if !(is_repeated || ends_node && self.settings.is_part) {
            self.out.push(Command::Tell(note));
        }
    }

    fn warn(&mut self, remark: impl Into<Remark>) {
        self.tell(Note::Warning(remark.into()));
    }

    fn wake_at(&mut self, at: Millis) {
        if at > self.now {
            self.wake = Some(self.wake.map_or(at, |w| w.min(at)));
        }
    }

    /// Slows down all requests together while the server fails.
    fn back_off(&mut self, reply: &Reply) {
        let until = self.jitter.again(reply, self.now, self.failures);
        self.failures = self.failures.saturating_add(1);
        self.paused_until = self.paused_until.max(until);
    }

    fn answered(&mut self, call: RequestId, reply: Reply) {
        let Some(asked) = self.calls.remove(&call) else { return };
        let reply = match reply {
            // After a failure, the control plane may not know the permissions of the user yet.
            Reply::Forbidden(text) if self.is_lately(self.last_failure) => Reply::Contended(text),
            Reply::Lost(_) | Reply::Unavailable(_) | Reply::Throttled { .. } => {
                self.last_failure = Some(self.now);
                reply
            }
            reply => {
                self.failures = 0;
                reply
            }
        };
        match asked {
            PendingRequest::Cordon(node) => self.cordon_answered(node, &reply),
            PendingRequest::Uncordon(node) => self.uncordon_answered(node, &reply),
            PendingRequest::Publish(node) => self.published(node, &reply),
            PendingRequest::Follow(node) => self.step_answered(node, &reply),
            PendingRequest::List(node) => self.list_failed(node, &reply),
            PendingRequest::Move { key, verb, budget } => self.move_answered(call, &key, verb, budget, &reply),
            PendingRequest::Surge(index) => self.act_answered::<surge::machine::Machine>(index, &reply),
            PendingRequest::Fence(index) => self.act_answered::<fence::machine::Machine>(index, &reply),
        }
    }
}

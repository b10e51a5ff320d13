//! Drives the engine: turns its commands into requests, and responses and watches into events. Decides nothing.
//!
//! Everything runs on one thread; requests and watches are tasks that report into one channel.

mod begin;
pub mod claim;
pub mod cordon;
pub mod fence;
pub mod lease;
pub mod lock;
pub mod moves;
pub mod patch;
pub mod probe;
pub mod publish;
pub mod removal;
pub mod reply;
pub mod runs;
pub mod saving;
pub mod surge;
pub mod undo;
mod watch;

use std::{
    cell::RefCell,
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
    time::{Duration, Instant},
};

use futures::future::LocalBoxFuture;
use tokio::{
    sync::{Semaphore, mpsc},
    task::JoinSet,
};
use upkeep::{Exit, client::Connection, hint::remark, lock::HEARTBEAT, report::ObjRef, signals::Signals};

use self::{claim::Held, lock::Unrenewed, moves::Moves, saving::RunBackup, watch::Sender};
use crate::{
    engine::{
        State, Watcher,
        event::{Command, Event, EventKind, Millis, Outcome},
    },
    facts::{Node, evacuation::Announcement},
    gather::{locks::Locks, sandboxes},
    rules::{
        filters::Rules,
        options::{duration, millis},
    },
};

/// How many nodes are listed at the same time. For each list, a server that lags behind etcd can read all pods of the cluster.
const LISTS: usize = 8;

/// How often the live view is redrawn if nothing happens.
const REDRAW: Duration = Duration::from_millis(500);

/// How often Events are read while pods are past their grace period.
const EXPLAIN: Duration = Duration::from_secs(10);

/// What the driver needs besides the state.
pub struct Driver {
    pub connection: Connection,
    pub moves: Moves,
    /// Backups of objects that nothing re-creates.
    pub saving: Rc<RunBackup>,
    /// Decides which objects to back up.
    pub rules: Rules,
    pub pod_selector: Option<String>,
    pub chunk: u32,
    /// `--confirm-off`.
    pub confirmed_off: Vec<String>,
    pub locks: Locks,
    pub wish: Announcement,
    /// The nodes as preflight has read them, until they are cordoned.
    pub seen: RefCell<BTreeMap<String, Node>>,
    pub then: Option<Rc<dyn Then>>,
}

/// A step for each node that is empty, while this run still has its lock. It is called once per node, for up to
/// `--parallel` nodes at the same time. Its future is dropped if the run ends because of `--timeout` or a signal.
pub trait Then {
    /// Runs the step for one node.
    ///
    /// # Errors
    /// The reason, as a sentence fragment for the report. The node stays cordoned.
    fn node<'a>(&'a self, node: &'a ObjRef) -> LocalBoxFuture<'a, std::result::Result<(), String>>;
}

/// A run in progress. Its tasks share it.
struct Run {
    driver: Driver,
    to: Sender,
    /// The nodes that this run has locked or cordoned.
    claims: RefCell<BTreeMap<String, Held>>,
    /// Names of nodes that this run has tainted without an annotation, because the server refused it.
    bare: RefCell<BTreeSet<String>>,
    /// Names of nodes whose failing CNI plugin was reported.
    explained: RefCell<BTreeSet<String>>,
    /// [`LISTS`] permits.
    listing: Semaphore,
}

struct Tasks {
    run: Rc<Run>,
    requests: JoinSet<()>,
    /// By node name or Deployment UID; those that last until the run ends have an empty key.
    watches: BTreeMap<String, JoinSet<()>>,
}

/// How a run ended.
pub struct Ended {
    pub outcome: Outcome,
    /// Exit code of the signal that ended it.
    pub signal: Option<Exit>,
}

impl Driver {
    /// Runs the engine to its end. `began` is the start of the program, where `--timeout` starts.
    pub async fn drive(self, state: &mut State, began: Instant, base: Millis, watcher: &mut dyn Watcher) -> Ended {
        let local = tokio::task::LocalSet::new();
        local.run_until(self.run(state, began, base, watcher)).await
    }

    async fn run(self, state: &mut State, began: Instant, base: Millis, watcher: &mut dyn Watcher) -> Ended {
        let (to, mut from) = mpsc::unbounded_channel();
        let run = Run {
            driver: self,
            to,
            claims: RefCell::default(),
            bare: RefCell::default(),
            explained: RefCell::default(),
            listing: Semaphore::new(LISTS),
        };
        let mut tasks = Tasks {
            run: Rc::new(run),
            requests: JoinSet::new(),
            watches: BTreeMap::new(),
        };
        let mut signals = Signals::new();
        let mut signal = None;
        let mut heartbeat = tokio::time::interval(HEARTBEAT);
        let mut redraw = tokio::time::interval(REDRAW);
        let mut explain = tokio::time::interval(EXPLAIN);
        let mut commands = state.start();
        loop {
            tasks.carry_out(commands, watcher);
            watcher.redraw(state);
            if let Some(outcome) = state.outcome() {
                tasks.close(outcome).await;
                return Ended { outcome, signal };
            }
            let wake = state.wake().map(|at| began + duration(at - base));
            let what = tokio::select! {
                biased;
                exit = signals.next() => {
                    if signal.replace(exit).is_some() {
                        // A second signal ends the run at once.
                        return Ended { outcome: Outcome::Interrupted, signal };
                    }
                    EventKind::Interrupt
                }
                () = sleep_until(wake) => EventKind::Tick,
                what = from.recv() => what.unwrap_or(EventKind::Tick),
                _ = heartbeat.tick() => { tasks.renew_claims(); commands = Vec::new(); continue }
                _ = explain.tick() => { tasks.explain(state.stopping(true)); commands = Vec::new(); continue }
                // Ages and grace periods change without events.
                _ = redraw.tick() => EventKind::Tick,
            };
            // The clock of the run starts at the wall-clock time and is monotonic.
            let at = base.saturating_add(millis(began.elapsed()));
            let waiting = std::iter::from_fn(|| from.try_recv().ok());
            commands = state.step(std::iter::once(what).chain(waiting).map(|what| Event { at, what }));
        }
    }
}

async fn sleep_until(at: Option<Instant>) {
    match at {
        Some(at) => tokio::time::sleep_until(at.into()).await,
        None => std::future::pending().await,
    }
}

impl Tasks {
    fn carry_out(&mut self, commands: Vec<Command>, watcher: &mut dyn Watcher) {
        // Ended tasks keep their memory until they are joined.
        while self.requests.try_join_next().is_some() {}
        for command in commands {
            match command {
                Command::Tell(note) => watcher.note(&note),
                Command::Finish(_) => {}
                command => self.begin(command),
            }
        }
    }

    /// Shows once for each node that its CNI plugin keeps these pods from stopping.
    fn explain(&mut self, mut pods: Vec<(ObjRef, String)>) {
        let run = Rc::clone(&self.run);
        pods.retain(|(_, node)| !run.explained.borrow().contains(node));
        self.requests.spawn_local(async move {
            for (node, finding) in sandboxes::failing(&run.lists(), pods).await {
                if run.explained.borrow_mut().insert(node) {
                    run.tell(EventKind::Warning(remark(finding.evidence, finding.hints)));
                }
            }
        });
    }

    /// Renews all locks, to show that this run is alive.
    fn renew_claims(&mut self) {
        let held = self.run.claims.borrow().clone();
        for (node, held) in held {
            let run = Rc::clone(&self.run);
            self.requests.spawn_local(async move {
                match run.driver.locks.renew(&node, &held.lock).await {
                    Ok(renewed) => {
                        if let Some(held) = run.claims.borrow_mut().get_mut(&node) {
                            held.lock = renewed;
                        }
                    }
                    Err(Unrenewed::Lost(holder)) => {
                        run.claims.borrow_mut().remove(&node);
                        run.tell(EventKind::LockLost { node, holder });
                    }
                    Err(Unrenewed::NoAnswer) => {}
                }
            });
        }
    }

    /// Stops all tasks and releases the locks.
    async fn close(&mut self, outcome: Outcome) {
        self.watches.clear();
        self.requests.abort_all();
        let locks = &self.run.driver.locks;
        let held = self.run.claims.take();
        let releases = held.iter().map(|(name, held)| locks.release(name, &held.lock));
        // A lock that is not released becomes stale, so a short time limit is enough.
        let patience = Duration::from_millis(if outcome == Outcome::Deadline { 500 } else { 3_000 });
        let _ = tokio::time::timeout(patience, futures::future::join_all(releases)).await;
    }
}

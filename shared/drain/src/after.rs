//! After a run: finds replacement pods and leftovers of deleted nodes, and shows the report.

use std::{
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
    time::Duration,
};

use kube::{api::ListParams, core::Selector};
use tokio::time::{Instant, sleep_until, timeout_at};
use upkeep::{
    Error, Exit, Result,
    finding::Finding,
    hint::{Hints, run},
    output::Format,
    signals::Signals,
    ui::{Ui, command, plural},
};

use crate::{
    drive::{Ended, saving::RunBackup},
    engine::{State, event::Outcome, states::NodeState},
    facts::{Budget, Owner, Uid, WorkloadName},
    gather::{Lists, obstacles, pods, sandboxes},
    leftovers::leftovers,
    preflight::{capacity::Fit, preview::Preview, replicas::Cause},
    render::{self, document, moves::Candidate},
    rules::{
        aftermath::{Aftermath, Placed, Shortage},
        options::{Options, Verb},
        related::PodQueries,
    },
};

/// In milliseconds. A StatefulSet creates a pod only after the old one is gone, which is when the run ends.
const PAUSES: [u64; 7] = [50, 150, 400, 1_000, 1_500, 2_000, 3_000];
/// After the deadline, the cause of the wait is worth a delay: its lists take time on a distant or busy server.
const FOR_CAUSES: Duration = Duration::from_secs(5);

/// What the report needs besides the state.
pub struct After<'a> {
    pub options: &'a Options,
    pub ui: &'a Ui,
    pub lists: Lists,
    pub preview: &'a Preview,
    /// Pods that existed before the run, so they are not replacements.
    pub before: BTreeSet<Uid>,
    /// See [`crate::facts::Facts::selectors`].
    pub selectors: BTreeMap<Uid, Selector>,
    pub saving: Rc<RunBackup>,
    pub verb: Verb,
    /// Whether the caller continues with the empty nodes.
    pub has_step: bool,
    /// Whether the caller reports a failure and the next step.
    pub is_part: bool,
}

/// Why replacements are missing.
#[derive(Default)]
struct Causes {
    /// One for each workload or budget, for JSON and YAML.
    findings: Vec<Finding>,
    /// One for each cause, for the screen.
    shown: Vec<Finding>,
    /// The workloads that have no Ready pod, and no pod that only has to start.
    down: Vec<WorkloadName>,
}

impl After<'_> {
    /// Reads the cluster once more, and reports how the run ended.
    ///
    /// # Errors
    /// A document that cannot be written.
    pub async fn show(&self, state: &State, ended: &Ended, left: Duration) -> Result<Exit> {
        let Self {
            options, ui, preview, ..
        } = self;
        // After a signal or the deadline, the user waits for the end of the run. A healthy server responds fast.
        let patience = match (ended.signal, ended.outcome) {
            (Some(_), _) => Duration::ZERO,
            (None, Outcome::Deadline) => Duration::from_millis(500),
            (None, _) => left.min(Duration::from_secs(10)),
        };
        let rows = state.node_rows();
        let removed = rows.iter().filter(|n| n.state == NodeState::Deleted);
        let removed: Vec<String> = removed.map(|n| n.name.clone()).collect();
        let reading = futures::future::join3(
            self.replacements(state, ended.outcome, patience),
            // A server that does not respond must not delay the end.
            tokio::time::timeout(patience, leftovers(&self.lists, &removed, patience / 2)),
            tokio::time::timeout(patience, sandboxes::failing(&self.lists, state.stopping(false))),
        );
        let mut signals = Signals::new();
        let (signal, (after, causes), mut left, failing) = tokio::select! {
            (found, left, failing) = reading => (ended.signal, found, left.unwrap_or_default(), failing.unwrap_or_default()),
            exit = signals.next() => (Some(exit), Default::default(), Default::default(), Default::default()),
        };
        left.extend(failing.into_values());
        left.extend(self.saving.findings(|object| state.fate(object)));
        let has_outage: bool = causes.down.iter().any(|name| state.is_expected_back(name));
        let Causes {
            findings,
            shown: causes,
            ..
        } = causes;
        let outcome: Outcome = match ended.outcome {
            Outcome::Done if has_outage => Outcome::Incomplete,
            outcome => outcome,
        };
        let exit = signal.unwrap_or_else(|| exit_of(outcome));
        let complete = after.is_some();
        let moves = render::moves::moves(state.departed(), &self.before, after.unwrap_or_default());
        match options.format {
            Format::Table => {}
            Format::Wide => render::report::show_moves(ui, &moves),
            Format::Json | Format::Yaml => {
                let shown = document::of_run(preview, state, outcome, exit, &moves);
                shown
                    .with_findings(&findings)
                    .with_findings(&left)
                    .print(ui, options.format)?;
            }
            Format::Name => {
                let is_done = |state: NodeState| state.is_drained() && state != NodeState::PartlyDrained;
                for node in rows.iter().filter(|node| is_done(node.state)) {
                    ui.data(&format!("node/{}", node.name));
                }
                if outcome == Outcome::Done && left.is_empty() && causes.is_empty() {
                    return Ok(exit);
                }
            }
        }
        render::findings::show(ui, &causes);
        // The step has ended the pods whose end no kubelet confirmed.
        let has_ended_pods: bool =
            self.has_step && ended.outcome == Outcome::Done && options.allowed.skip_deleted_after > 0;
        if self.is_part {
            render::report::show_part(ui, state, self.verb, &moves, complete);
        } else if !has_ended_pods {
            render::report::show(ui, state, ended.outcome, self.verb, &moves, complete, &causes);
        }
        if !self.has_step {
            render::report::show_way_back(ui, state);
        }
        render::findings::show(ui, &left);
        if outcome != ended.outcome {
            let error = Error::new(exit, "the drain has caused an outage that you have not accepted");
            ui.error(&error.hint("fix the cause above, or restore the node so that the pods can return"));
        }
        Ok(exit)
    }

    /// The new pods, and why some are missing. A complete run looks closer only at controllers without a sound pod.
    async fn replacements(
        &self,
        state: &State,
        outcome: Outcome,
        patience: Duration,
    ) -> (Option<Vec<Candidate>>, Causes) {
        let evicted = state
            .departed()
            .iter()
            .filter(|gone| !gone.finished && gone.verb.is_some());
        let owners = evicted.filter_map(|gone| gone.owner.as_ref().zip(gone.pod.namespace.as_deref()));
        let mut owners: BTreeSet<Placed<'_>> = owners
            .filter(|(owner, _)| owner.kind != "Job" && !owner.is_daemon_set())
            .collect();
        let listing = self.successors(state, patience);
        let end: Instant = match outcome {
            Outcome::Deadline if !state.blocking_budgets().is_empty() => Instant::now() + FOR_CAUSES,
            _ => Instant::now() + patience,
        };
        if outcome != Outcome::Done {
            return futures::join!(listing, async {
                self.causes(&owners, state.blocking_budgets(), end)
                    .await
                    .unwrap_or_default()
            });
        }
        let Some(pods) = listing.await else {
            return (None, unchecked(&owners));
        };
        // After a step, pods can wait for the uncordon that follows.
        let sound: BTreeSet<&Uid> = render::moves::owners(&pods, |pod| pod.is_sound || self.has_step);
        let placed: BTreeSet<&Uid> = render::moves::owners(&pods, |pod| pod.has_node() || self.has_step);
        // The run waits for the answer of the scheduler only where preflight had a doubt.
        let doubtful: BTreeSet<&Uid> = self.in_doubt(state);
        owners
            .retain(|(Owner { uid, .. }, _)| !sound.contains(uid) || (doubtful.contains(uid) && !placed.contains(uid)));
        let causes: Option<Causes> = self.causes(&owners, Vec::new(), end).await;
        (Some(pods), causes.unwrap_or_else(|| unchecked(&owners)))
    }

    /// The pods of the workloads that have lost one. They are only for the report: if they cannot be read in time, it
    /// does not mention replacements.
    async fn successors(&self, state: &State, patience: Duration) -> Option<Vec<Candidate>> {
        let mut queries = PodQueries::default();
        for gone in state.departed() {
            if let (Some(namespace), Some(owner)) = (&gone.pod.namespace, &gone.owner) {
                queries.add_replicas(namespace, owner, &self.selectors);
            }
        }
        let (queries, everywhere) = (queries.into_lists(), ListParams::default());
        let reading = pods::matching::<Candidate>(&self.lists, &queries, &everywhere);
        tokio::time::timeout(patience, reading).await.ok()?.ok()
    }

    /// The controllers of the pods for which preflight has found no room.
    fn in_doubt<'s>(&self, state: &'s State) -> BTreeSet<&'s Uid> {
        let plans = self.preview.going();
        let plans = plans.filter(|plan| !matches!(plan.fit, Some(Fit::Fits { .. })));
        let pods: BTreeSet<&Uid> = plans.map(|plan| &plan.pod.uid).collect();
        let gone = state.departed().iter().filter(|gone| pods.contains(&gone.pod.uid));
        gone.filter_map(|gone| Some(&gone.owner.as_ref()?.uid)).collect()
    }

    /// Nothing if the pods cannot be read.
    async fn causes(&self, owners: &BTreeSet<Placed<'_>>, budgets: Vec<&Budget>, end: Instant) -> Option<Causes> {
        let namespaces: BTreeSet<&str> = owners
            .iter()
            .map(|(_, namespace)| *namespace)
            .chain(budgets.iter().map(|budget| budget.namespace.as_str()))
            .collect();
        let (mut causes, mut pauses) = (None::<Causes>, PAUSES.into_iter());
        while let Ok(Ok((pods, workloads))) = timeout_at(end, obstacles::read(&self.lists, &namespaces, true)).await {
            let obstacles = self.preview.outages.obstacles.iter();
            let seen = Aftermath {
                pods,
                workloads,
                obstacles: obstacles
                    .map(|(owner, why)| (owner.clone(), why.text.clone()))
                    .collect(),
            };
            let short: Vec<Shortage> = seen.of_workloads(owners);
            // The preview has said why these find no room.
            let is_news = |one: &&Shortage| {
                !self
                    .preview
                    .outages
                    .foreseen
                    .get(&one.name)
                    .is_some_and(|outage| matches!(outage.cause, Cause::NoRoom(_)))
            };
            let mut groups: Vec<Vec<&Shortage>> = Shortage::by_cause(&short);
            groups.iter_mut().for_each(|group| group.retain(is_news));
            let with_budgets = |groups: Vec<Vec<&Shortage>>| {
                let of_budgets = budgets.iter().filter_map(|budget| seen.of_budget(budget));
                let mut all =
                    Vec::from_iter(of_budgets.chain(groups.iter().filter_map(|group| Shortage::finding(group))));
                // A budget and its workload wait for the same pod.
                let mut named: BTreeSet<Hints> = BTreeSet::new();
                all.retain(|finding| named.insert(finding.hints.clone()) || finding.id == "workload-down");
                all
            };
            causes = Some(Causes {
                findings: with_budgets(short.iter().map(|one| vec![one]).collect()),
                shown: with_budgets(groups),
                down: short
                    .iter()
                    .filter(|one| one.is_down)
                    .map(|one| one.name.clone())
                    .collect(),
            });
            let Some(pause) = pauses.next().filter(|_| !seen.is_settled(owners)) else {
                break;
            };
            sleep_until(end.min(Instant::now() + Duration::from_millis(pause))).await;
        }
        causes
    }
}

fn unchecked(owners: &BTreeSet<Placed<'_>>) -> Causes {
    let text: String = format!(
        "cannot read the new pods of {}, which may have none",
        plural(owners.len(), "workload")
    );
    let hint: Hints = run("to see them", command("kubectl get pods", ["-A"]));
    let finding = (!owners.is_empty()).then(|| Finding::warning("cannot-read", text).hint(hint));
    Causes {
        findings: finding.iter().cloned().collect(),
        shown: finding.into_iter().collect(),
        down: Vec::new(),
    }
}

fn exit_of(outcome: Outcome) -> Exit {
    match outcome {
        Outcome::Done => Exit::Done,
        Outcome::Incomplete => Exit::Incomplete,
        Outcome::Refused => Exit::Refused,
        Outcome::Failed => Exit::Failed,
        Outcome::Deadline => Exit::Deadline,
        Outcome::Interrupted => Exit::Interrupted,
    }
}

//! Works on nodes batch by batch: cordon, empty, the step of the caller, restore. The first failure ends it.

use std::{cell::RefCell, collections::BTreeMap, rc::Rc};

use futures::{
    FutureExt as _, StreamExt as _,
    channel::{mpsc, oneshot},
    future::LocalBoxFuture,
};
use k8s_openapi::api::core::v1 as core;
use kube::{ResourceExt as _, api::ListParams};
use upkeep::{Error, Exit, Result, client::Connection, lock::Identity, maintenance::Permit, report::ObjRef, ui::Ui};

use crate::{
    drive::Then,
    engine::states::NodeState,
    facts::evacuation::Evacuation,
    gather::Lists,
    plan::{NodeResult, Plan, Run},
    rules::{
        filters::ChoosePods,
        options::{OnOutage, Options},
    },
    time::Time,
};

type StepResult = std::result::Result<(), String>;

/// Work on empty nodes. Only one batch is cordoned at a time.
pub struct Roll<'a> {
    /// The cluster.
    pub connection: &'a Connection,
    /// `names` are the nodes in their order, and `parallel` is the size of a batch.
    pub options: Options,
    /// Published on the nodes. It shows a second run which cordons are those of this work.
    pub reason: String,
    /// Nothing: all pods that `kubectl evacuate` would evict.
    pub pods: Option<ChoosePods<'a>>,
    /// Whether the nodes stay cordoned until [`Roll::restore`].
    pub keeps_cordons: bool,
}

impl Roll<'_> {
    /// The plan for all nodes together, for a preview. Its outages are those of the single batches, because only one
    /// batch is cordoned at a time.
    ///
    /// # Errors
    /// As [`crate::plan()`].
    pub async fn plan(&self, ui: &Ui) -> Result<Plan> {
        let me = Identity::current();
        let mut whole: Plan = self.plan_for(self.options.clone(), &me, ui).await?;
        let batches: Vec<Options> = self.batches(&BTreeMap::new());
        if batches.len() > 1 && self.options.on_outage != OnOutage::Allow {
            whole.forget_outages();
            for options in batches {
                whole.take_outages(Box::pin(self.plan_for(options, &me, ui)).await?);
            }
        }
        Ok(whole)
    }

    async fn plan_for(&self, options: Options, me: &Identity, ui: &Ui) -> Result<Plan> {
        let time = Time::new(options.timeout);
        Plan::make(self.connection, options, self.pods, me, time, ui).await
    }

    /// Runs `step` for each node when it is empty. After a failure, its batch stays cordoned, and no other begins.
    /// Nodes that another evacuation has cordoned keep its reason, and stay cordoned.
    ///
    /// # Errors
    /// A batch is refused, cannot be planned or restored, or a step fails. If a node does not become empty, the message
    /// is `unfinished`. Only the error names the cordons that stay, so that the command prints one ending.
    pub async fn run(
        &self,
        permit: Permit<'_>,
        ui: &Ui,
        unfinished: &str,
        step: impl AsyncFn(&str) -> Result<()>,
    ) -> Result<()> {
        let failure: RefCell<Option<Error>> = RefCell::default();
        let step = async |node: &str| {
            step(node).await.map_err(|error| {
                failure.replace(Some(error)).inspect(|other| ui.error(other));
                String::new()
            })
        };
        let run: Run = Box::pin(self.all_batches(permit, ui, step)).await?;
        let error: Error = match failure.take() {
            Some(error) => error,
            None if run.exit == Exit::Done => return Ok(()),
            None => unfinished_run(&run, unfinished),
        };
        let cordoned = run.nodes.iter().filter(|node| self.stays_cordoned(node, run.exit));
        Err(cordoned
            .map(|node| format!("node/{} stays cordoned", node.name))
            .fold(error, Error::leaving))
    }

    /// A failed step keeps its cordon in any case. A refused run has removed its own.
    fn stays_cordoned(&self, node: &NodeResult, exit: Exit) -> bool {
        match node.state {
            NodeState::StepFailed | NodeState::ReplacementsNotReady => true,
            NodeState::Cordoning => false,
            state if state.is_drained() => self.keeps_cordons,
            _ => exit != Exit::Refused && !self.options.uncordon_on_abort,
        }
    }

    async fn all_batches(&self, permit: Permit<'_>, ui: &Ui, step: impl AsyncFn(&str) -> StepResult) -> Result<Run> {
        let mut whole = Run {
            exit: Exit::Done,
            nodes: Vec::new(),
        };

        for options in self.batches(&self.evacuated().await?) {
            let is_ours = options.reason.as_ref() == Some(&self.reason);
            let names = options.names.clone();
            let mut plan = Box::pin(self.plan_for(options, permit.identity(), ui)).await?;
            plan.mark_as_part();
            plan.confirm_part(ui).await?;
            if let Err(error) = permit.check().await {
                return Ok(Run {
                    exit: error.exit(),
                    ..whole
                });
            }
            // The engine has surges to undo.
            let run = permit.finishing(Box::pin(with_step(plan, ui, &step))).await?;
            if run.exit != Exit::Refused {
                permit.mark_begun();
            }
            whole.nodes.extend(run.nodes);
            whole.exit = run.exit;
            if run.exit != Exit::Done {
                break;
            }
            if is_ours && !self.keeps_cordons {
                self.restore_nodes(names, ui).await?;
            }
        }
        Ok(Run {
            exit: permit.signal().get().unwrap_or(whole.exit),
            ..whole
        })
    }

    /// Those that an interrupted run has left cordoned come first.
    fn batches(&self, evacuated: &BTreeMap<String, Option<String>>) -> Vec<Options> {
        let ours = Some(self.reason.clone());
        let reason = |name: &String| evacuated.get(name).unwrap_or(&ours).clone();
        let mut names = self.options.names.clone();
        names.sort_by_key(|name| (reason(name) != ours, !evacuated.contains_key(name)));
        let alike = names.chunk_by(|a, b| reason(a) == reason(b));
        let batches = alike.flat_map(|names| names.chunks(self.options.parallel.max(1)));
        batches
            .map(|names| Options {
                names: names.to_vec(),
                reason: reason(&names[0]),
                ..self.options.clone()
            })
            .collect()
    }

    /// The nodes that this work has cordoned and not restored, also in an earlier run.
    ///
    /// # Errors
    /// Nodes cannot be listed.
    pub async fn cordoned(&self) -> Result<Vec<String>> {
        let mut nodes = self.evacuated().await?;
        nodes.retain(|_, reason| reason.as_ref() == Some(&self.reason));
        Ok(nodes.into_keys().collect())
    }

    /// Restores the nodes of [`Roll::cordoned`], except those that still have to be worked on.
    ///
    /// # Errors
    /// As [`crate::restore`].
    pub async fn restore(&self, except: &[String], ui: &Ui) -> Result<()> {
        let mut names = self.cordoned().await?;
        names.retain(|name| !except.contains(name));
        self.restore_nodes(names, ui).await
    }

    /// It is no failure that the cordon of another user stays.
    async fn restore_nodes(&self, names: Vec<String>, ui: &Ui) -> Result<()> {
        if !names.is_empty() {
            crate::restore(
                self.connection,
                &Options {
                    names,
                    ..self.options.clone()
                },
                ui,
            )
            .await?;
        }
        Ok(())
    }

    /// The nodes that an evacuation has cordoned, with its reason.
    async fn evacuated(&self) -> Result<BTreeMap<String, Option<String>>> {
        let lists = Lists::new(self.connection, self.options.chunk);
        let nodes = lists.all::<core::Node, core::Node>(ListParams::default()).await;
        let nodes = nodes.map_err(|error| lists.explain(&error))?;
        let is_cordoned = |node: &&core::Node| node.spec.as_ref().is_some_and(|spec| spec.unschedulable == Some(true));
        Ok(nodes
            .iter()
            .filter(is_cordoned)
            .filter_map(|node| Some((node.name_any(), Evacuation::of(node)?.reason)))
            .collect())
    }
}

/// Why a run has ended although no step has failed.
fn unfinished_run(run: &Run, unfinished: &str) -> Error {
    let error = Error::new(run.exit, unfinished);
    match run.exit {
        Exit::Deadline => error.caused_by("the time limit expired"),
        Exit::Interrupted | Exit::Terminated => error.caused_by("interrupted"),
        _ => {
            let reason = |node: &NodeResult| {
                let what: &str = match node.state {
                    NodeState::ReplacementsNotReady => "replacement pods are not Ready",
                    _ => "it is not drained",
                };
                Some(format!("node/{}: {what}: {}", node.name, node.reason.as_ref()?))
            };
            let failed = run.nodes.iter().filter(|node| !node.state.is_drained());
            failed.filter_map(reason).fold(error, Error::caused_by)
        }
    }
}

/// The tasks of a run cannot borrow from its caller. So they send the node to the step, which runs beside them.
struct Relay(mpsc::UnboundedSender<(String, oneshot::Sender<StepResult>)>);

impl Then for Relay {
    fn node<'a>(&'a self, node: &'a ObjRef) -> LocalBoxFuture<'a, StepResult> {
        let (answer, answered) = oneshot::channel();
        // If this fails, so does the answer.
        let _ = self.0.unbounded_send((node.name.clone(), answer));
        answered
            .map(|result| result.map_err(|error| error.to_string())?)
            .boxed_local()
    }
}

async fn with_step(plan: Plan, ui: &Ui, step: &impl AsyncFn(&str) -> StepResult) -> Result<Run> {
    let (relay, nodes) = mpsc::unbounded();
    let run = plan.run(ui, Some(Rc::new(Relay(relay))));
    let steps = nodes.for_each_concurrent(None, async |(node, answer)| drop(answer.send(step(&node).await)));
    tokio::select! {
        run = run => run,
        never = steps.then(|()| std::future::pending()) => never,
    }
}

//! The plan of an evacuation, made before the first change, and its run.

mod extras;
mod reading;

use std::{
    cell::{Cell, RefCell},
    collections::BTreeSet,
    rc::Rc,
    time::Duration,
};

use upkeep::{
    Error, Exit, Result,
    access::Right,
    args::DryRun,
    client::{Connection, Server},
    finding::{Finding, Severity},
    lock::Identity,
    output::Format,
    report::ObjRef,
    ui::Ui,
};

use self::reading::{Reading, Rights, with_progress};
use crate::{
    after::After,
    confirm,
    drive::{Driver, Then, moves::Moves, patch::act_as, probe, saving::RunBackup},
    dry_run,
    engine::{State, Watcher, event::Millis, states::NodeState},
    facts::{Facts, Pod, evacuation::Announcement},
    gather::{self, Lists, access, locks::Locks},
    preflight::{self, preview::Preview},
    render::{self, document, lines::Lines, live::View},
    rules::{
        filters::{ChoosePods, PlacedPod, Rules},
        jobs::Losses,
        options::{OnBlocked, OnOutage, Options, Settings, Verb},
    },
    time::{DRY_RUN, Time},
};

/// What will happen to the nodes. Nothing has been changed yet.
pub struct Plan {
    driver: Driver,
    settings: Settings,
    facts: Facts,
    preview: Preview,
    time: Time,
    is_confirmed: Cell<bool>,
}

/// The result of a run.
#[derive(Debug)]
pub struct Run {
    /// The exit code of the program.
    pub exit: Exit,
    /// The nodes, in the order of the plan. Empty after a dry run.
    pub nodes: Vec<NodeResult>,
}

/// The result of one node.
#[derive(Debug)]
pub struct NodeResult {
    /// `metadata.name`.
    pub name: String,
    /// The state in which the run ended.
    pub state: NodeState,
    /// Why it is not empty, or why the next step failed.
    pub reason: Option<String>,
}

/// Reads the cluster and runs all checks. Changes nothing.
///
/// # Errors
/// A node does not exist, the API server does not respond or refuses the cordon, or permissions are missing.
pub async fn plan(connection: &Connection, options: Options, ui: &Ui) -> Result<Plan> {
    let time = Time::new(options.timeout);
    Box::pin(Plan::make(connection, options, None, &Identity::current(), time, ui)).await
}

impl Plan {
    /// As [`plan`], with a choice of pods and the identity and time limit of the caller.
    pub async fn make(
        connection: &Connection,
        mut options: Options,
        choose: Option<ChoosePods<'_>>,
        me: &Identity,
        time: Time,
        ui: &Ui,
    ) -> Result<Self> {
        options.check_nodes()?;
        if options.uncordon || options.all {
            return Err(Error::usage("these options restore nodes, so there is nothing to plan"));
        }
        act_as(connection.agent.name);
        if options.on_outage == OnOutage::Ask && !ui.is_stdin_tty() {
            options.on_outage = OnOutage::Refuse;
        }

        // managedFields show who has cordoned a node.
        let locks = Locks::new(&connection.with_managed_fields().client, me, &options.take_over);
        let lists = Lists::new(connection, options.chunk);
        let read = reading::read(ui, connection, &lists, &options, &locks);
        let Reading {
            mut facts,
            support,
            rights,
        } = time.reading(with_progress(ui, connection, read)).await?;
        let verb = match support {
            Some(_) if !options.disable_eviction => Verb::Evict,
            _ => Verb::Delete,
        };
        let mut settings = settings(options, &facts, verb, me.run.clone(), time.base);
        settings.rules.chosen = choose.map(|choose| {
            let is_chosen = |pod: &&Pod| {
                choose(&PlacedPod {
                    uid: &pod.uid,
                    node: &pod.node,
                    host_network: pod.host_network,
                })
            };
            facts
                .on_targets()
                .filter(is_chosen)
                .map(|pod| pod.uid.clone())
                .collect()
        });
        let checked = reading::preview(&lists, &mut facts, &settings);
        let mut preview: Preview = time.reading(with_progress(ui, connection, checked)).await?;
        preview.findings.extend(gather::gaps(&facts));
        time.reading(extras::check_admission(connection, &facts, &settings, &mut preview))
            .await?;
        time.reading(extras::follow_operators(&lists, &facts, &mut preview))
            .await?;
        if settings.options.dry_run != DryRun::None {
            let stopping = facts.on_targets().filter(|pod| pod.deletion.is_some());
            let stopping = stopping.map(|pod| (pod.reference(), pod.node.clone())).collect();
            let failing = async { Ok(gather::sandboxes::failing(&lists, stopping).await) };
            preview.findings.extend(time.reading(failing).await?.into_values());
        }
        if settings.options.on_outage == OnOutage::RequireRoom {
            preview.findings.extend(preview.unchecked_room(&facts));
        }
        preview.judge_outages(&settings);
        let options = &settings.options;
        let targets = facts.targets.iter().map(|node| (node.name.clone(), node.clone()));
        let driver = Driver {
            connection: connection.clone(),
            moves: Moves {
                grace: options.grace,
                support,
            },
            saving: Rc::new(RunBackup::new(connection)),
            rules: settings.rules.clone(),
            pod_selector: options.pod_selector.clone(),
            chunk: options.chunk,
            confirmed_off: options.confirmed_off.clone(),
            locks,
            wish: Announcement {
                reason: options.reason.clone(),
                exclude_lb: options.exclude_lb,
                surges: preview.surges.iter().map(|s| s.deployment.uid.clone()).collect(),
            },
            seen: RefCell::new(targets.collect()),
            then: None,
        };
        let plan = Self {
            driver,
            settings,
            facts,
            preview,
            time,
            is_confirmed: Cell::new(false),
        };
        if !plan.is_empty() {
            plan.permitted(ui, rights).await?;
        }
        Ok(plan)
    }

    /// Whether no node was selected.
    pub fn is_empty(&self) -> bool {
        self.facts.targets.is_empty()
    }

    /// The findings of all checks, the most severe first. Refusals are among them.
    pub fn findings(&self) -> &[Finding] {
        &self.preview.findings
    }

    /// The pods that leave.
    pub fn pods(&self) -> Vec<ObjRef> {
        self.preview.going().map(|plan| plan.pod.clone()).collect()
    }

    /// The budgets of these pods.
    pub fn budgets(&self) -> BTreeSet<ObjRef> {
        let going: BTreeSet<&String> = self.preview.going().map(|plan| &plan.pod.uid).collect();
        let pods = self.facts.on_targets().filter(|pod| going.contains(&pod.uid));
        pods.flat_map(|pod| self.facts.budgets_of(pod))
            .map(|budget| budget.reference())
            .collect()
    }

    /// What the run destroys, as sentences: local storage, pods without a controller, Jobs.
    pub fn losses(&self) -> Vec<String> {
        let is_loss = |finding: &&Finding| {
            [
                "local-data",
                "no-controller",
                "daemonset-missing",
                "job-fails",
                "replacement-denied",
            ]
            .contains(&finding.id)
        };
        self.findings()
            .iter()
            .filter(is_loss)
            .map(render::findings::sentence)
            .collect()
    }

    /// Only the refusals of [`Plan::confirm`]. Prints nothing.
    ///
    /// # Errors
    /// The plan is refused.
    pub fn check(&self, ui: &Ui) -> Result<()> {
        confirm::check_refusals(ui, &self.settings.options, &self.preview)
    }

    /// As [`Plan::confirm`], for a part of a plan whose warnings the user has seen.
    pub(crate) async fn confirm_part(&self, ui: &Ui) -> Result<()> {
        self.check(ui)?;
        confirm::place_to_save(&self.settings.options, &self.preview, &self.driver.saving).await?;
        confirm::ask(ui, &self.settings.options, &self.preview)?;
        self.is_confirmed.set(true);
        Ok(())
    }

    /// Shows every pod and what will happen to it.
    pub fn show(&self, ui: &Ui) {
        render::preview::show(ui, &self.preview);
    }

    /// Checks the permissions of the user, and whether the API server would accept the cordon.
    async fn permitted(&self, ui: &Ui, known: Rights) -> Result<()> {
        let Self { driver, preview, .. } = self;
        let options = &self.settings.options;
        // Where the cordons were tried, they show whether the user may patch the nodes.
        let cordons = known.cordons.filter(|_| preview.refusals().next().is_none());
        let mut rights: Vec<Right> = rights(preview, &self.settings);
        rights.retain(|right| !(known.may_evict && *right == access::EVICT_PODS));
        if cordons.as_ref().is_none_or(|cordons| cordons.forbidden) {
            rights.insert(0, access::PATCH_NODES);
        }
        let namespaces: BTreeSet<String> = preview.going().filter_map(|p| p.pod.namespace.clone()).collect();
        let permitted = access::require(&driver.connection, rights, &preview.nodes, &namespaces);
        let denied = match self.time.reading(permitted).await {
            Ok(()) => cordons.unwrap_or_default().denied,
            // Users with read access still get the preview.
            Err(error) if options.dry_run == DryRun::Client && !error.causes().is_empty() => {
                let missing = error.causes().join("; ");
                ui.warning(&format!("you lack permissions for this run; {missing}"));
                return Ok(());
            }
            Err(error) => return Err(error),
        };
        let Some(error) = probe::uncordonable(&denied) else {
            return Ok(());
        };
        let denials: Vec<Finding> = probe::findings(&denied).collect();
        let failed = document::of_preview(preview, "none", "failed", Exit::Failed);
        failed.with_findings(&denials).print(ui, options.format)?;
        Err(error)
    }

    async fn dry_run(&self, ui: &Ui) -> Result<Exit> {
        let shown = dry_run::show(ui, &self.settings, &self.facts, &self.preview, &self.driver);
        self.time.within(DRY_RUN, shown).await
    }

    /// Refuses what is not safe, and asks for confirmation of what goes further than `kubectl drain`. A dry run
    /// asks nothing.
    ///
    /// # Errors
    /// The plan is refused, the answer is no, or there is no terminal.
    pub async fn confirm(&self, ui: &Ui) -> Result<()> {
        let confirmed = self.confirmed(ui).await;
        self.is_confirmed.set(confirmed.is_ok());
        if confirmed.is_err() {
            let refused = document::of_preview(&self.preview, "none", "refused", Exit::Refused);
            refused.print(ui, self.settings.options.format)?;
        }
        confirmed
    }

    /// See [`Settings::is_part`].
    pub(crate) fn mark_as_part(&mut self) {
        self.settings.is_part = true;
    }

    /// As [`Plan::confirm`], without the document.
    async fn confirmed(&self, ui: &Ui) -> Result<()> {
        let Self { driver, preview, .. } = self;
        let options = &self.settings.options;
        confirm::check_refusals(ui, options, preview)?;
        if options.dry_run != DryRun::None {
            return Ok(());
        }
        let prepared = confirm::place_to_save(options, preview, &driver.saving);
        self.time.reading(prepared).await?;
        render::findings::show(ui, important(preview));
        confirm::warn(ui, options, &self.facts, preview);
        confirm::ask(ui, options, preview)
    }

    /// Empties the nodes. `then` runs for each node when it is empty, before `--delete`.
    ///
    /// With [`Options::dry_run`] it only shows what would happen. Otherwise it begins with [`Plan::confirm`], unless that
    /// has succeeded.
    ///
    /// # Errors
    /// Those of [`Plan::confirm`], or a document cannot be written. All other failures are reported, and are in the result.
    pub async fn run(self, ui: &Ui, then: Option<Rc<dyn Then>>) -> Result<Run> {
        if self.settings.options.dry_run != DryRun::None {
            let exit = self.dry_run(ui).await?;
            return Ok(Run {
                exit,
                nodes: Vec::new(),
            });
        }
        if !self.is_confirmed.get() {
            self.confirm(ui).await?;
        }
        let Self {
            mut driver,
            mut settings,
            mut facts,
            preview,
            time,
            ..
        } = self;
        settings.has_step = then.is_some();
        // Without consent to each of them, the confirmation would have failed.
        let foreseen = preview.outages.foreseen.keys().cloned();
        settings.options.accepted_outages.extend(foreseen);
        driver.then = then;
        let plan = preflight::plan::plan(&facts, &settings, &preview);
        let selectors = std::mem::take(&mut facts.selectors);
        // Frees memory: from here on, only the state of the engine is needed.
        drop(facts);
        let options = settings.options.clone();
        let after = After {
            options: &options,
            ui,
            lists: Lists::new(&driver.connection, options.chunk),
            preview: &preview,
            before: plan.before.clone(),
            selectors,
            saving: Rc::clone(&driver.saving),
            verb: settings.verb,
            has_step: settings.has_step,
            is_part: settings.is_part,
        };
        let mut state = State::new(plan, settings, time.base);
        // stdout has one document, or names, so no lines about progress.
        let quiet = options.format.is_document() || options.format == Format::Name;
        let mut watcher: Box<dyn Watcher + '_> = if ui.can_redraw() && (quiet || ui.is_stdout_tty()) {
            Box::new(View::new(ui, quiet))
        } else {
            Box::new(Lines::new(ui, options.allowed.skip_deleted_after, quiet))
        };
        let driven = driver.drive(&mut state, time.began, time.base, watcher.as_mut());
        let ended = Box::pin(driven).await;
        drop(watcher);
        let exit = Box::pin(after.show(&state, &ended, time.left())).await?;
        let nodes = state.node_rows().into_iter().map(|node| NodeResult {
            name: node.name,
            state: node.state,
            reason: node.why,
        });
        Ok(Run {
            exit,
            nodes: nodes.collect(),
        })
    }
}

/// Asks the API server for its version, and warns if this release was not tested with it.
pub async fn greet(ui: &Ui, connection: &Connection) -> Server {
    let asked = tokio::time::timeout(Duration::from_secs(3), connection.ask_server()).await;
    let server = asked.unwrap_or_default();
    if let Some(text) = server.untested(&connection.agent) {
        ui.warning(&text);
    }
    server
}

/// The permissions that the run cannot do without, besides that to patch nodes.
fn rights(preview: &Preview, settings: &Settings) -> Vec<Right> {
    let mut rights: Vec<Right> = Vec::new();
    if settings.options.delete {
        rights.push(access::DELETE_NODES);
    }
    if preview.going().next().is_some() {
        if settings.verb == Verb::Evict {
            rights.push(access::EVICT_PODS);
        }
        let forces = !preview.fences.is_empty();
        if settings.verb == Verb::Delete || forces || matches!(settings.options.on_blocked, OnBlocked::DeleteAfter(_)) {
            rights.push(access::DELETE_PODS);
        }
    }
    if !preview.surges.is_empty() {
        rights.extend(access::SURGE);
        if preview.surges.iter().any(|s| s.autoscaled) {
            rights.push(access::PATCH_AUTOSCALERS);
        }
    }
    rights
}

/// The findings to show before the run starts: warnings, single replicas, and the pods that stay.
fn important(preview: &Preview) -> impl Iterator<Item = &Finding> {
    let left = preview.pods.iter().filter(|p| !p.verdict.goes);
    let why: BTreeSet<&str> = left.flat_map(|p| &p.verdict.reasons).map(|r| r.id).collect();
    let findings = preview.shown();
    findings.filter(move |f| f.severity >= Severity::Warning || f.id == "only-replica" || why.contains(f.id))
}

/// The options, with what depends on the cluster.
fn settings(options: Options, facts: &Facts, verb: Verb, run: String, base: Millis) -> Settings {
    let daemon_sets = facts.daemon_sets.clone();
    let jobs = facts.jobs.known().into_iter().flat_map(|jobs| jobs.values());
    let leaving: Vec<&Pod> = facts.on_targets().filter(|pod| facts.is_selected(pod)).collect();
    Settings {
        run,
        rules: Rules {
            allowed: options.allowed.clone(),
            daemon_sets: daemon_sets.map(|sets| sets.into_iter().map(|set| set.uid).collect()),
            gone: preflight::owners::all_gone(facts),
            losses: Losses::new(jobs, &leaving, verb),
            chosen: None,
        },
        verb,
        options,
        has_step: false,
        is_part: false,
        seed: u64::from(std::process::id()) ^ u64::try_from(base).unwrap_or(1),
    }
}

//! The steps that only an installed CNI needs. Its pods leave while it still works, and its agent is deleted after them.
//!
//! No step needs a local file: a node without a configuration and sandboxes of the CNI is done, and cordons have a reason.

use std::collections::BTreeSet;

use futures::future::join_all;
use upkeep::{
    Error, Exit, Result,
    access::Right,
    args::DryRun,
    backup::Backup,
    client::Connection,
    maintenance::Permit,
    report::ObjRef,
    ui::{Ui, command, command_on, escape, list},
};
use upkeep_drain::{ChoosePods, OnOutage, Options, PlacedPod, Roll};

use super::{Run, refused};
use crate::{
    act,
    catalogue::Entry,
    cli::Cli,
    decide::{
        gates::Refusal,
        removal::{
            Removal,
            outcome::ObjectLeft,
            preview::{Preview, Uninstall},
        },
        uninstall::{Departure, refusals, shared_agents},
    },
    facts::{Installation, Machine, Object, Objects, Policies},
    gather,
    render::purge::nodes,
};

/// How many nodes a message names.
const NAMED: usize = 5;

pub struct Installed<'a> {
    cli: &'a Cli,
    connection: &'a Connection,
    cni: String,
    pub installation: Installation,
    departure: Departure,
    control_plane: BTreeSet<String>,
}

impl<'a> Installed<'a> {
    /// Reads the installation, and adds its other objects to `objects`. Also returns why the removal could not finish.
    pub async fn read(
        cli: &'a Cli,
        connection: &'a Connection,
        removal: &Removal<'_>,
        machines: &[Machine],
        preview: &Preview,
        objects: &mut Objects,
        is_before_move: bool,
    ) -> Result<(Self, Vec<Refusal>)> {
        let entries: Vec<&Entry> = removal.target.entries().collect();
        let agents = removal.target.agents(removal.cluster);
        let installed = Self {
            cli,
            connection,
            cni: preview.cni.clone(),
            control_plane: machines
                .iter()
                .filter(|machine| {
                    machine
                        .local
                        .iter()
                        .flat_map(|local| &local.processes)
                        .any(|process| process.name == "kube-apiserver")
                })
                .map(|machine| machine.node.clone())
                .collect(),
            installation: gather::installation::read(connection, &entries, &agents, objects).await?,
            departure: match agents.is_empty() {
                true => Departure::default(),
                false => Departure::new(removal, machines, &preview.nodes),
            },
        };
        let mut found = refusals(&installed.installation, cli.removal.owner_suspended);
        found.extend(installed.departure.refusal().filter(|_| !is_before_move));
        if let Some(reason) = installed
            .departure
            .unproven()
            .filter(|_| !is_before_move && !cli.removal.ignores("Successor"))
        {
            let anyway: String = cli.removal.ignoring("Successor");
            let hint = upkeep::hint::run("if it is a leftover, remove its configuration; if it works", anyway);
            found.push(Refusal::new(reason, hint));
        }
        found.extend(shared_agents(removal));
        if installed.has_agent() {
            found.extend(unfit_nodes(preview));
            found.extend(installed.missing_rights().await);
        }
        Ok((installed, found))
    }

    fn agents(&self) -> impl Iterator<Item = &Object> {
        self.installation.resources.iter().chain(&self.installation.agents)
    }

    /// False in a second run that only has the rest to do.
    pub fn has_agent(&self) -> bool {
        self.agents().next().is_some()
    }

    async fn missing_rights(&self) -> Option<Refusal> {
        let rights: Vec<Right> = self.agents().map(|object| object.right.clone()).collect();
        let missing = self.connection.lacks(rights).await.unwrap_or_default();
        (!missing.is_empty() && self.cli.removal.dry_run() == DryRun::None).then(|| {
            Refusal::new(
                format!("you are not allowed to {}", list(&missing, NAMED)),
                "ask for the ClusterRole kubectl-cni-purge-rescue",
            )
        })
    }

    pub fn chooses(&self, pod: &PlacedPod<'_>) -> bool {
        !pod.host_network && self.departure.uses(pod.node, pod.uid)
    }

    /// In an outage no replacement can start, so no budget could recover: all pods stop at the same time.
    fn roll<'r>(&'r self, pods: Option<ChoosePods<'r>>) -> Roll<'r> {
        let (flags, is_outage) = (&self.cli.removal, self.departure.is_outage());
        let mut names: Vec<String> = self.departure.nodes.keys().cloned().collect();
        names.sort_by_key(|name| self.control_plane.contains(name));
        let drain: Options = flags.drain(names);
        Roll {
            connection: self.connection,
            reason: format!("kubectl cni-purge {}", self.cni),
            pods,
            keeps_cordons: is_outage,
            options: Options {
                parallel: if is_outage { drain.names.len() } else { 1 },
                // The preview announces this outage, which is what the user asks for.
                on_outage: if is_outage { OnOutage::Allow } else { drain.on_outage },
                disable_eviction: is_outage,
                // The controller that detaches volumes can be one of the pods that stop.
                wait_detach: !is_outage,
                ..drain
            },
        }
    }

    /// What happens to workloads. Fails if the evacuation is refused.
    pub async fn preview(&self, ui: &Ui, nodes: &Preview) -> Result<Uninstall> {
        let choose = |pod: &PlacedPod<'_>| self.chooses(pod);
        let roll = self.roll(Some(&choose));
        let mut preview = Uninstall {
            outage: self.departure.is_outage(),
            successors: self.departure.successors().into_iter().map(str::to_owned).collect(),
            network_policies: match self.cli.removal.replace_with {
                // The move has compared what they allow with Cilium, or has warned that it could not.
                Some(_) if !self.cli.removal.ignores("Paths") => Policies::default(),
                _ => self.installation.network_policies.clone(),
            },
            agents: self.agents().map(|object| object.reference.to_string()).collect(),
            cordoned: roll.cordoned().await?,
            ..Uninstall::default()
        };
        if self.departure.nodes.is_empty() {
            return Ok(preview);
        }
        let plan = roll.plan(ui).await?;
        plan.check(ui)
            .map_err(|error| with_reasons(refused(&nodes.title), &error))?;
        let name = |object: &ObjRef| format!("{}/{}", object.namespace.as_deref().unwrap_or_default(), object.name);
        let leaving: BTreeSet<String> = plan.pods().iter().map(name).collect();
        let connected = nodes.nodes.iter().flat_map(|node| node.pods.values());
        preview.restarted = connected.filter(|pod| !leaving.contains(*pod)).cloned().collect();
        preview.pods = leaving.into_iter().collect();
        preview.budgets = plan.budgets().iter().map(name).collect();
        preview.losses = plan.losses();
        Ok(preview)
    }

    /// If the plugin cannot disconnect a pod, each evicted pod would stay Terminating.
    pub async fn prove_del(&self, run: &Run<'_>) -> Result<()> {
        let trials = self.departure.nodes.iter().map(async |(name, node)| {
            let why = act::node::try_del(&run.access.host(name)?, node.trial.as_ref()?, self.cli.timeout)
                .await
                .err()?;
            Some(format!("node {name}: its plugin cannot stop pods: {why}"))
        });
        let failed: Vec<String> = join_all(trials).await.into_iter().flatten().take(NAMED).collect();
        if failed.is_empty() {
            return Ok(());
        }
        let flags = self.cli.flags();
        let with_flags = |words: &[&str]| {
            command(
                "kubectl cni-purge",
                words.iter().copied().chain(flags.iter().map(String::as_str)),
            )
        };
        let deletions = self.agents().map(|Object { reference, .. }| {
            command_on(
                "kubectl delete",
                &reference.kind,
                &reference.name,
                reference.namespace.as_deref(),
                &[],
            )
        });
        let forced: Vec<String> = deletions.chain([with_flags(&[&self.cni, "--rescue"])]).collect();
        Err(failed
            .into_iter()
            .fold(refused(&run.preview.title), Error::caused_by)
            .hint(upkeep::hint::run("to see how to repair it", with_flags(&["doctor"])))
            .hint(upkeep::hint::run(
                "or stop all its pods without the plugin and without budgets",
                forced.join("', then '"),
            )))
    }

    /// stdout has only the document, if there is one.
    fn ui(&self, run: &Run<'_>) -> Ui {
        match run.format.is_document() {
            true => run.ui.aside(),
            false => run.ui.clone(),
        }
    }

    /// An agent that renames other configurations also restores its own at once. The cordons keep pods away until it has ended.
    pub fn detaches_late(&self, run: &Run<'_>) -> bool {
        self.departure.is_outage() && run.removal.target.entry.renames.is_some()
    }

    /// Afterwards no pod uses the CNI, and no new one would.
    pub async fn empty_nodes(&self, run: &Run<'_>, backup: &Backup, permit: Permit<'_>) -> Result<()> {
        if self.departure.nodes.is_empty() {
            return Ok(());
        }
        let choose = |pod: &PlacedPod<'_>| self.chooses(pod);
        let (roll, ui, patterns) = (self.roll(Some(&choose)), self.ui(run), run.removal.catalogue.files());
        let cleaner = run.cleaner(&patterns, backup, permit, &|_, _| ());
        let (names, title) = (&roll.options.names, escape(&run.preview.title));
        let plans = &run.preview.nodes;
        let files = act::names(plans.iter().map(|plan| plan.node.as_str()));

        let detach = async |node: &str| {
            if self.detaches_late(run) {
                return Ok(());
            }
            let file = plans.iter().zip(&files).find(|(plan, _)| plan.node == node);
            let (host, (plan, file)) = run
                .access
                .host(node)
                .zip(file)
                .ok_or_else(|| Error::failed(format!("node {node} was not read")))?;
            cleaner
                .detach(&host, plan, &format!("{file}+installed"))
                .await
                .map_err(|reason| Error::failed(format!("node {node}: {}", reason.text)).hint(reason.hint))?;
            ui.status(&format!("node/{} no longer uses {title}", escape(node)));
            Ok(())
        };
        let stopped = format!("{title} is still installed, because pods may still use it");
        let work = async {
            if !roll.keeps_cordons {
                // Pods need the room of nodes that an interrupted run has finished, but not restored.
                roll.restore(names, &ui).await?;
            }
            roll.run(permit, &ui, &stopped, detach).await?;
            // Without a schedulable node, the Tigera operator fails before it removes its finalizers.
            if !self.installation.resources.is_empty() {
                roll.restore(&[], &ui).await?;
            }
            Ok::<(), Error>(())
        };
        let Err(error) = work.await else {
            return Ok(());
        };
        let exit = match error.exit() {
            Exit::Failed | Exit::Refused | Exit::Usage => Exit::Incomplete,
            exit => exit,
        };
        if backup.folder().read_dir().is_ok_and(|mut files| files.next().is_some()) {
            ui.status(&format!("the previous state is saved in {}", backup.folder().display()));
        }
        Err(with_reasons(Error::new(exit, stopped), &error))
    }

    pub async fn delete_agent(
        &self,
        run: &Run<'_>,
        backup: &Backup,
        permit: Permit<'_>,
    ) -> std::result::Result<(), ObjectLeft> {
        act::objects::uninstall(self.connection, &self.installation, backup, run.ui, permit).await
    }

    /// Removes the cordons of this removal, also if something of the CNI is left: they would prolong an outage.
    pub async fn restore(&self, run: &Run<'_>, exit: Exit) -> Result<()> {
        if matches!(exit, Exit::Interrupted | Exit::Terminated) {
            return Ok(());
        }
        let restored = self.roll(None).restore(&[], &self.ui(run)).await;
        restored.map_err(|error| with_reasons(Error::new(Exit::Incomplete, "nodes are still cordoned"), &error))
    }
}

/// The agent is deleted on all nodes at once, so each has to be fit before the first change.
fn unfit_nodes(preview: &Preview) -> Vec<Refusal> {
    let refusing = preview
        .refusals()
        .into_iter()
        .map(|(reason, names)| Refusal::new(format!("{}: {}", nodes(&names), reason.text), &reason.hint));
    let unread = preview
        .unread
        .iter()
        .map(|unread| Refusal::new(&unread.evidence, &unread.hint));
    let unknown = (preview.unread.is_empty() && !preview.unknown.is_empty()).then(|| {
        Refusal::new(
            format!("nodes were not read: {}", list(&preview.unknown, NAMED)),
            "re-run the command",
        )
    });
    refusing.chain(unread).chain(unknown).collect()
}

/// The headline of an evacuation speaks only for its own part of the run. So it appears only if nothing else says why.
fn with_reasons(error: Error, part: &Error) -> Error {
    let error = if part.causes().is_empty() {
        error.caused_by(part)
    } else {
        error
    };
    let error: Error = part.states().iter().fold(error, Error::leaving);
    part.hints()
        .iter()
        .fold(part.causes().iter().fold(error, Error::caused_by), Error::hint)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failed_part_always_gives_a_reason() {
        let causes = |part: Error| {
            with_reasons(Error::failed("nodes are still cordoned"), &part)
                .causes()
                .join("; ")
        };
        assert_eq!(causes(Error::failed("connection refused")), "connection refused");
        assert_eq!(
            causes(Error::failed("nothing was changed").caused_by("forbidden")),
            "forbidden"
        );
    }
}

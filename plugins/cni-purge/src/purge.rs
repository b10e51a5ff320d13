//! Removes a CNI: reads everything, shows what will happen, asks, saves, removes, and checks the result.

pub mod installed;
mod remove;

use std::{cell::Cell, pin::pin, time::Duration};

use k8s_openapi::jiff::Timestamp;
use upkeep::{
    Error, Exit, Result,
    args::DryRun,
    backup::Backup,
    signals::Signals,
    ui::{Ui, escape, list},
};

use self::installed::Installed;
use crate::{
    access::{self, Access},
    catalogue::Catalogue,
    cli::{COMMANDS, Cli},
    decide::{
        gates::{Refusal, cluster_refusals, unread_cluster},
        removal::{Removal, outcome::Report, preview::Preview},
        target::{Mode, Target},
    },
    facts::{Local, Objects},
    gather::objects,
    render::purge as render,
};

/// How many tools a warning names.
const OWNERS: usize = 5;
pub const CONTINUE: &str = "re-run the same command to continue";

/// Removes a CNI, or shows what a removal would do.
///
/// # Errors
/// An unknown name,  no access, or a refusal. Later failures are reported, and become the exit code.
pub async fn run(cli: &Cli, ui: &Ui, catalogue: &Catalogue, cni: &str, mode: Option<Mode>) -> Result<Exit> {
    let (target, mode) = wanted(cli, catalogue, cni, mode)?;
    DryRun::warn(cli.removal.dry_run, ui);
    let mut access = access::read(cli, ui, catalogue).await?;
    let title = &target.entry.title;
    let hint = access::without_cluster(cli);
    refuse(title, unread_cluster(&access.cluster)).map_err(|error| error.hint(hint))?;
    if mode != Mode::Uninstall {
        refuse(title, cluster_refusals(&access.cluster, &target))?;
    }
    let removal = Removal {
        catalogue,
        cluster: &access.cluster,
        target: &target,
        mode,
    };
    // The nodes that are not chosen may still need them.
    let connection = access.connection.as_ref();
    let mut objects = match connection.filter(|_| mode != Mode::NodesOnly && cli.nodes.is_empty()) {
        Some(connection) => Some(objects::read(connection, target.entries()).await?),
        None => None,
    };
    let mut preview = Preview::new(&removal, &access.machines, objects.as_ref());
    let installed = match (connection, &mut objects) {
        (Some(connection), Some(objects)) if mode == Mode::Uninstall => {
            let installed = Installed::read(cli, connection, &removal, &access.machines, &preview, objects).await?;
            preview.objects = objects.names();
            preview.uninstall = Some(installed.preview(ui, &preview).await?);
            Some(installed)
        }
        _ => None,
    };
    // A node can have 50,000 rules, so only its compressed output is kept.
    for local in access
        .machines
        .iter_mut()
        .filter_map(|machine| machine.local.as_mut().ok())
    {
        *local = Local::default();
    }
    let run = Run {
        cli,
        ui,
        access: &access,
        removal: &removal,
        preview: &preview,
        installed: installed.as_ref(),
    };
    run.execute(objects.as_ref()).await
}

/// The CNI, and what to remove of it.
fn wanted<'a>(cli: &Cli, catalogue: &'a Catalogue, cni: &str, mode: Option<Mode>) -> Result<(Target<'a>, Mode)> {
    let Some(target) = Target::new(catalogue, catalogue.spelling(cni)) else {
        let (what, commands): (&str, &[&str]) = match mode {
            Some(_) => ("CNI", &[]),
            None => ("command or CNI", &COMMANDS),
        };
        return Err(Error::usage(format!("unknown {what} {cni:?}"))
            .hint(cli.guess(cni, commands, catalogue))
            .hint("'kubectl cni-purge explain' lists all CNIs")
            .hint("see 'kubectl cni-purge --help' for usage"));
    };
    if mode.is_none() && !cli.nodes.is_empty() {
        return Err(
            Error::usage("an installed CNI is removed from all nodes: remove --node")
                .hint("if it was already deleted from the cluster, add --nodes-only or --rescue"),
        );
    }
    Ok((target, mode.unwrap_or(Mode::Uninstall)))
}

/// Fails if there is a refusal.
pub fn refuse(title: &str, refusals: Vec<Refusal>) -> Result<()> {
    if refusals.is_empty() {
        return Ok(());
    }
    Err(refusals
        .into_iter()
        .fold(refused(title), |error, Refusal { reason, hint }| {
            error.caused_by(reason).hint(hint)
        }))
}

fn refused(title: &str) -> Error {
    Error::refused(format!("refused to remove {title}; nothing was changed"))
}

/// A removal after everything was read.
pub struct Run<'a> {
    cli: &'a Cli,
    ui: &'a Ui,
    access: &'a Access,
    removal: &'a Removal<'a>,
    preview: &'a Preview,
    installed: Option<&'a Installed<'a>>,
}

impl Run<'_> {
    async fn execute(&self, objects: Option<&Objects>) -> Result<Exit> {
        let (ui, preview, dry_run) = (self.ui, self.preview, self.cli.removal.dry_run());
        let format = self.cli.output.unwrap_or_default();
        if preview.nodes.is_empty() && !preview.refused.is_empty() {
            return self.not_started(self.all_refuse());
        }
        // A document contains the same.
        if dry_run == DryRun::None || !format.is_document() {
            render::preview::show(ui, format, preview);
            self.note_objects();
        }
        let is_local = |node: &str| self.access.host(node).is_some_and(|host| host.is_local());
        if let Some(plan) = preview
            .nodes
            .iter()
            .find(|plan| !plan.plan.switch_off.is_empty() && is_local(&plan.node))
        {
            ui.warning(&format!(
                "this command runs on node {}, so it cannot test that SSH still reaches that node afterwards",
                escape(&plan.node)
            ));
        }
        self.warn_of_owners(objects.filter(|_| self.installed.is_none()));
        if preview.is_empty() {
            let report = Report::default();
            let exit = report.exit(preview, None);
            return match format.is_document() {
                true => render::document::show(ui, format, dry_run, preview, &report, exit),
                false => {
                    render::report::nothing(ui, preview);
                    Ok(exit)
                }
            };
        }
        let velero = match self.velero().await {
            Ok(velero) => velero,
            Err(error) => return self.not_started(error),
        };
        if dry_run != DryRun::None {
            if format.is_document() {
                return render::document::show(ui, format, dry_run, preview, &Report::default(), Exit::Done);
            }
            render::commands::show(ui, preview);
            ui.status("nothing was changed (dry run)");
            return Ok(Exit::Done);
        }
        let backup = match self.confirmed().await {
            Ok(backup) => backup,
            Err(error) => return self.not_started(error),
        };
        if let Some(velero) = velero
            && let Err(error) = velero.run(ui).await
        {
            return self.not_started(error);
        }
        let signal = Cell::new(None);
        if let Some(installed) = self.installed
            && let Err(error) = installed.empty_nodes(self, &backup, &signal).await
        {
            return self.not_started(error);
        }
        let Some(report) = self
            .until_interrupted(&signal, self.remove(objects, &backup, &signal))
            .await
        else {
            let text = "interrupted; nodes finish their current step without a connection";
            let error = Error::new(signal.get().unwrap_or(Exit::Interrupted), text);
            return Err(error.hint(CONTINUE));
        };
        let restored = match self.installed {
            Some(installed) => installed.restore(self, report.exit(preview, signal.get())).await,
            None => Ok(()),
        };
        let exit = restored
            .as_ref()
            .map_or_else(Error::exit, |()| report.exit(preview, signal.get()));
        render::report::end(ui, preview, &report);
        if format.is_document() {
            render::document::show(ui, format, dry_run, preview, &report, exit)?;
        }
        match signal.get() {
            Some(signal) => Err(Error::new(signal, "interrupted").hint(CONTINUE)),
            None => restored.map(|()| exit),
        }
    }

    async fn velero(&self) -> Result<Option<upkeep::velero::Planned<'_>>> {
        let Some(connection) = &self.access.connection else {
            return Ok(None);
        };
        self.cli
            .removal
            .velero
            .plan(connection, &self.preview.namespaces(), self.ui)
            .await
    }

    /// Creates the folder for the backup, asks the user, and makes the last check.
    async fn confirmed(&self) -> Result<Backup> {
        let flag = match self.preview.mode {
            Mode::Uninstall => format!("the removal of {}", self.preview.title),
            mode => format!("--{}", mode.name()),
        };
        let asks = self.ui.must_confirm(self.cli.removal.yes, &flag)?;
        let cluster = match &self.access.connection {
            Some(connection) => connection.cluster_uid().await,
            None => "no-cluster".to_owned(),
        };
        // Evicted pods get their own folder, so that their restore does not install the CNI. Its name has a later second.
        let backup = Backup::new("cni-purge", &cluster, Timestamp::now() - Duration::from_secs(1))?;
        backup.prepare().map_err(|error| error.with_exit(Exit::Refused))?;
        if asks {
            self.ui.confirm_or_cancel(&escape(&self.preview.question()))?;
        }
        if let Some(installed) = self.installed {
            installed.prove_del(self).await?;
        }
        Ok(backup)
    }

    /// Ends the run before nodes are cleaned. A document shows what it would have removed.
    fn not_started(&self, error: Error) -> Result<Exit> {
        let (format, dry_run) = (self.cli.output.unwrap_or_default(), self.cli.removal.dry_run());
        if format.is_document() {
            let report = Report::default();
            render::document::show(self.ui, format, dry_run, self.preview, &report, error.exit())?;
        }
        Err(error)
    }

    /// All nodes that have something of the CNI refuse.
    fn all_refuse(&self) -> Error {
        let reasons = self.preview.refusals().into_iter();
        reasons.fold(refused(&self.preview.title), |error, (reason, nodes)| {
            error
                .caused_by(format!("{}: {}", render::nodes(&nodes), reason.text))
                .hint(reason.hint.as_str())
        })
    }

    fn note_objects(&self) {
        if self.preview.mode == Mode::Rescue && !self.cli.nodes.is_empty() {
            let title = escape(&self.preview.title);
            self.ui.note(&format!(
                "the API objects of {title} stay, because --node chooses nodes; re-run without --node to delete them"
            ));
        }
    }

    /// A tool such as Argo CD can install the CNI again, also if its DaemonSet was deleted.
    fn warn_of_owners(&self, objects: Option<&Objects>) {
        let owners = objects.map(Objects::owners).unwrap_or_default();
        if !owners.is_empty() {
            let (owners, title) = (escape(&list(&owners, OWNERS)), escape(&self.preview.title));
            self.ui.warning(&format!(
                "according to its API objects, {owners} installed {title}: uninstall it there too, or it can come back"
            ));
        }
    }

    /// Does the work. After the first signal, it begins no new step on nodes. After the second, this returns nothing at
    /// once: nodes finish their current step without a connection.
    async fn until_interrupted<T>(&self, signal: &Cell<Option<Exit>>, work: impl Future<Output = T>) -> Option<T> {
        let mut signals = Signals::new();
        let mut work = pin!(work);
        loop {
            tokio::select! {
                done = &mut work => return Some(done),
                exit = signals.next() => {
                    if signal.replace(Some(exit)).is_some() {
                        return None;
                    }
                    self.ui.status("interrupted: finishing what has begun; interrupt again to exit now");
                }
            }
        }
    }
}

//! `calico --replace-with=cilium`: both networks run side by side while the nodes switch, one at a time.
//!
//! No step needs a local file: the configurations of nodes, cordons, a label and `cilium-config` show what is left.

mod facts;
mod objects;
mod preflight;
mod report;
mod switch;
mod values;

use std::cell::RefCell;

use evacuate::{PlacedPod, Roll};
use upkeep::{
    Error, Exit, Result,
    args::DryRun,
    output::{self, Format},
    ui::{Ui, list},
    velero::VeleroArgs,
};

use self::{
    facts::{Cilium, Facts},
    report::Report,
    switch::Mover,
};
use crate::{
    access::{self, Access},
    catalogue::Catalogue,
    change::{Changer, right},
    cli::Cli,
    decide::{
        gates::unread_cluster,
        removal::{Removal, preview::Preview},
        target::{Mode, Target},
    },
    gather,
    purge::{self, CONTINUE, installed::Installed, refuse},
};

const TITLE: &str = "Calico";

pub async fn run(cli: &Cli, ui: &Ui, catalogue: &Catalogue) -> Result<Exit> {
    DryRun::warn(cli.removal.dry_run, ui);
    let mut report = Report {
        dry_run: cli.removal.dry_run().name(),
        ..Report::default()
    };
    let result = async {
        let access = access::read(cli, ui, catalogue).await?;
        refuse(TITLE, unread_cluster(&access.cluster))?;
        Box::pin(replace(
            &Changer::new(cli, ui, catalogue, &access).await?,
            &access,
            &mut report,
        ))
        .await
    }
    .await;
    if let Some(format) = cli.output.filter(|format| format.is_document()) {
        output::outcome(ui, format, "CniMigration", Some(report), result.as_ref().err())?;
    }
    result.map(|()| Exit::Done)
}

fn calico(catalogue: &Catalogue) -> Result<Target<'_>> {
    Target::new(catalogue, "calico").ok_or_else(|| Error::usage("the catalogue lacks Calico"))
}

async fn replace(changer: &Changer<'_>, access: &Access, report: &mut Report) -> Result<()> {
    let (
        Changer {
            cli,
            ui,
            catalogue,
            api,
            ..
        },
        target,
    ) = (changer, calico(changer.catalogue)?);
    let removal = Removal {
        catalogue,
        cluster: &access.cluster,
        target: &target,
        mode: Mode::Uninstall,
    };
    let mut objects = gather::objects::read(api, target.entries()).await?;
    let preview = Preview::new(&removal, &access.machines, Some(&objects));
    // What would refuse the removal at the end refuses now.
    let installed = Installed::read(cli, api, &removal, &access.machines, &preview, &mut objects).await?;
    let facts = Facts::read(changer, access).await?;

    let choose = |pod: &PlacedPod<'_>| installed.chooses(pod);
    let mut roll = Roll {
        connection: api,
        options: cli.removal.drain(Vec::new()),
        reason: "kubectl cni-purge calico --replace-with=cilium".to_owned(),
        pods: Some(&choose),
        keeps_cordons: false,
    };
    let cordoned = roll.cordoned().await?;
    report.nodes = facts.remaining(&preview.nodes, &cordoned);
    roll.options.names.clone_from(&report.nodes);
    (report.suspended_policies, report.lost_policies) =
        (installed.installation.network_policies.clone(), objects.policies);
    let cilium = checked(changer, &facts, &cordoned, report)?;
    if report.nodes.is_empty()
        && cilium.is_final()
        && changer.find(&cilium.node_config().path, facts::NAME).await?.is_none()
    {
        return remove(changer, cilium, false).await;
    }
    if !report.nodes.is_empty() {
        let plan = roll.plan(ui).await?;
        plan.check(ui)?;
        report.pods = plan.pods().len();
        report.warnings.extend(plan.losses());
    }
    report.preview(ui);
    let velero = cli.removal.velero.plan(api, &preview.namespaces(), ui).await?;
    if cli.removal.dry_run() != DryRun::None {
        ui.status("nothing was changed (dry run)");
        return Ok(());
    }
    let namespace = Some(cilium.agent.namespace.as_str());
    let rights = vec![
        right("create", "cilium.io", "ciliumnodeconfigs", namespace),
        upkeep::access::Right {
            name: Some("cilium-config".to_owned()),
            ..right("patch", "", "configmaps", namespace)
        },
        right("delete", "", "pods", namespace),
    ];
    changer
        .confirm(
            "--replace-with",
            rights,
            format!("Replace Calico with Cilium in {}?", api.server),
        )
        .await?;
    if let Some(velero) = velero {
        velero.run(ui).await?;
    }
    let mover = Mover {
        changer,
        access,
        facts: &facts,
        cilium,
        remaining: RefCell::new(report.nodes.iter().cloned().collect()),
    };
    interruptible(access, ui, last_checks(&mover, &cordoned)).await?;
    let moved = Box::pin(move_all(&mover, &roll)).await;
    changer.name_backup();
    moved.map_err(|error| {
        match error.exit() {
            Exit::Failed | Exit::Refused => error.with_exit(Exit::Incomplete),
            _ => error,
        }
        .reworded(|text| text.replace("; nothing was changed", ""))
        .hint(CONTINUE)
    })
}

/// Cilium, if both CNIs are fit. Otherwise it prints the values.
fn checked<'a>(
    changer: &Changer<'_>,
    facts: &'a Facts<'a>,
    cordoned: &[String],
    report: &mut Report,
) -> Result<&'a Cilium<'a>> {
    let (flags, cilium) = (&changer.cli.removal, facts.cilium.as_ref());
    if let Some(cilium) = cilium.filter(|_| report.nodes.is_empty()) {
        return Ok(cilium);
    }
    refuse(TITLE, facts.refusals(&flags.ignore_preflight_errors))?;
    let settings = facts.settings().ok_or_else(|| {
        Error::refused("found no free private range for Cilium").hint("install it with a range of your own, and re-run")
    })?;
    report.values = values::document(&settings);
    if facts.unmasked().is_none() {
        report.warnings.push(
            "Calico has not exactly one range, so its policies see pods of Cilium with the addresses of their nodes"
                .to_owned(),
        );
    }
    let wrong = cilium.map_or_else(
        || vec!["it is not installed".to_owned()],
        |cilium| values::differences(&settings, cilium),
    );
    let Some(cilium) = cilium.filter(|_| wrong.is_empty()) else {
        changer.ui.document(&output::document(Format::Yaml, &report.values)?);
        let error = Error::refused("Cilium has to run with these Helm values first; nothing was changed");
        return Err(wrong
            .into_iter()
            .fold(error, Error::caused_by)
            .hint(report::install_hint(cilium)));
    };
    let waiting: Vec<&String> = report.nodes.iter().filter(|node| !cordoned.contains(node)).collect();
    refuse(TITLE, cilium.refusals(&waiting, flags.owner_suspended)).map(|()| cilium)
}

async fn interruptible(access: &Access, ui: &Ui, work: impl Future<Output = Result<()>>) -> Result<()> {
    match &access.pods {
        Some(pods) => pods.around(ui, work).await,
        None => work.await,
    }
}

/// With a network that is broken before, or without temporary pods, each switch would fail.
async fn last_checks(mover: &Mover<'_>, cordoned: &[String]) -> Result<()> {
    let remaining = mover.remaining.borrow().clone();
    let (Some(first), Some(pods), []) = (remaining.first(), &mover.access.pods, cordoned) else {
        return Ok(());
    };
    let limit = mover.changer.cli.timeout;
    let checks = async {
        pods.start(first, upkeep::pods::Role::Network, limit, limit * 6).await?;
        mover
            .probe(&Vec::from_iter(remaining.iter().map(String::as_str)), None)
            .await
    };
    checks.await.map_err(|error| {
        error
            .with_exit(Exit::Refused)
            .reworded(|text| format!("{text}; nothing was changed"))
    })
}

async fn move_all(mover: &Mover<'_>, roll: &Roll<'_>) -> Result<()> {
    let (ui, failure) = (&mover.changer.ui, RefCell::new(None::<Error>));
    if !roll.options.names.is_empty() {
        interruptible(mover.access, ui, mover.prepare()).await?;
        let step = async |node: &str| {
            Box::pin(mover.switch(node)).await.map_err(|error| {
                failure.replace(Some(error));
                String::new()
            })
        };
        let run = Box::pin(roll.run(ui, step)).await;
        if let Some(pods) = &mover.access.pods {
            pods.delete_all(ui).await;
        }
        failure.take().map_or(Ok(()), Err)?;
        ended(run?.exit, "some nodes still use Calico")?;
    }
    interruptible(mover.access, ui, finish(mover)).await?;
    remove(mover.changer, mover.cilium, true).await
}

async fn remove(changer: &Changer<'_>, cilium: &Cilium<'_>, is_confirmed: bool) -> Result<()> {
    let mut cli = Cli {
        output: None,
        ..changer.cli.clone()
    };
    (cli.removal.replace_with, cli.removal.velero) = (None, VeleroArgs::default());
    cli.removal.yes |= is_confirmed;
    let removed = Box::pin(purge::run(&cli, &changer.ui, changer.catalogue, "calico", None)).await;
    changer.ui.warning(&report::final_warning(cilium));
    ended(removed?, "all pods use Cilium, but something of Calico is left")
}

/// Nodes can have joined meanwhile.
async fn finish(mover: &Mover<'_>) -> Result<()> {
    let Changer { cli, ui, catalogue, .. } = mover.changer;
    let (now, target) = (access::read(cli, ui, catalogue).await?, calico(catalogue)?);
    let removal = Removal {
        catalogue,
        cluster: &now.cluster,
        target: &target,
        mode: Mode::Uninstall,
    };
    let left = now.machines.iter().filter(|machine| {
        !machine
            .local
            .as_ref()
            .is_ok_and(|local| preflight::is_switched(local) && removal.on(&machine.node, local).running == 0)
    });
    match left.map(|machine| &machine.node).collect::<Vec<&String>>() {
        left if left.is_empty() => mover.finish().await,
        left => Err(Error::failed(format!(
            "these nodes may still use Calico: {}",
            list(left, 5)
        ))),
    }
}

fn ended(exit: Exit, otherwise: &str) -> Result<()> {
    if exit == Exit::Done {
        Ok(())
    } else {
        Err(Error::new(exit, otherwise))
    }
}

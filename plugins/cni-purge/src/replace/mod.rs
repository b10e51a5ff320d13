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
    output::{self, Format},
    ui::{Ui, list},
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
    purge::{self, installed::Installed, refuse},
};

const TITLE: &str = "Calico";

pub async fn run(cli: &Cli, ui: &Ui, catalogue: &Catalogue) -> Result<Exit> {
    let mut report = Report {
        dry_run: cli.removal.dry_run().name(),
        ..Report::default()
    };
    let result = Access::with(cli, ui, async |access, run| {
        access.read(cli, ui, catalogue).await?;
        refuse(TITLE, unread_cluster(&access.cluster))?;
        let changer = Changer::new(cli, ui, catalogue, access, run).await?;
        Box::pin(replace(&changer, access, &mut report)).await
    })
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
    let installed = Installed::read(cli, api, &removal, &access.machines, &preview, &mut objects, true).await?;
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
        return remove(changer, cilium).await;
    }
    if !report.nodes.is_empty() {
        let plan = roll.plan(ui).await?;
        plan.check(ui)?;
        report.pods = plan.pods().len();
        report.warnings.extend(plan.losses());
    }
    report.preview(ui);
    let velero = cli.removal.velero.plan(api, &preview.namespaces(), ui).await?;

    let namespace = Some(cilium.agent.namespace.as_str());
    let rights = vec![
        right("create", "cilium.io", "ciliumnodeconfigs", namespace),
        upkeep::access::Right {
            name: Some("cilium-config".to_owned()),
            ..right("patch", "", "configmaps", namespace)
        },
        right("delete", "", "pods", namespace),
    ];
    let Some(changer) = &changer
        .confirm(
            "--replace-with",
            rights,
            format!("Replace Calico with Cilium in {}?", api.server),
        )
        .await?
    else {
        return Ok(());
    };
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
    last_checks(&mover, &cordoned).await?;
    let moved = Box::pin(move_all(&mover, &roll)).await;
    changer.name_backup();
    moved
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
        let error = Error::refused("Cilium has to run with these Helm values first").unchanged();
        return Err(wrong
            .into_iter()
            .fold(error, Error::caused_by)
            .hint(report::install_hint(cilium)));
    };
    let waiting: Vec<&String> = report.nodes.iter().filter(|node| !cordoned.contains(node)).collect();
    refuse(TITLE, cilium.refusals(&waiting, flags.owner_suspended)).map(|()| cilium)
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
    checks.await.map_err(|error| error.with_exit(Exit::Refused).unchanged())
}

async fn move_all(mover: &Mover<'_>, roll: &Roll<'_>) -> Result<()> {
    if !roll.options.names.is_empty() {
        mover.prepare().await?;
        let switch = async |node: &str| Box::pin(mover.switch(node)).await;
        roll.try_run(
            mover.changer.permit,
            &mover.changer.ui,
            "some nodes still use Calico",
            switch,
        )
        .await?;
    }
    finish(mover).await?;
    remove(mover.changer, mover.cilium).await
}

async fn remove(changer: &Changer<'_>, cilium: &Cilium<'_>) -> Result<()> {
    let Changer {
        cli,
        ui,
        catalogue,
        maintenance,
        ..
    } = changer;

    let (mut access, target) = (access::read(cli, ui, catalogue).await?, calico(catalogue)?);
    let removed = Box::pin(purge::remove(
        cli,
        ui,
        catalogue,
        (&target, Mode::Uninstall),
        &mut access,
        maintenance,
    ))
    .await;
    ui.warning(&report::final_warning(cilium));
    match removed? {
        Exit::Done => Ok(()),
        exit => Err(Error::new(exit, "all pods use Cilium, but something of Calico is left")),
    }
}

/// Nodes can have joined meanwhile.
async fn finish(mover: &Mover<'_>) -> Result<()> {
    let Changer { cli, ui, catalogue, .. } = &**mover.changer;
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

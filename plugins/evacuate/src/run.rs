//! The command line program: connects, then plans and runs, or restores.

use futures::{FutureExt as _, future::join};
use upkeep::{
    Exit, Result,
    args::DryRun,
    client::{Agent, connect, log_to_stderr},
    lock::Identity,
    ui::Ui,
};
use upkeep_drain::{BACK, Plan, Preview, Time, document, greet};

use crate::cli::Cli;

const AGENT: Agent = Agent {
    name: "kubectl-evacuate",
    version: env!("CARGO_PKG_VERSION"),
};

/// Runs the command.
///
/// # Errors
/// What fails before the run starts. Later failures are reported and become the exit code.
pub async fn run(cli: &Cli, ui: &Ui) -> Result<Exit> {
    log_to_stderr(cli.kube.verbosity, ui);
    let options = cli.options()?;
    let host = cli.host_options()?;
    let time = Time::new(options.timeout);
    DryRun::warn(cli.dry_run, ui);
    let connection = time.reading(connect(&cli.kube, &AGENT, ui)).await?;
    if options.uncordon {
        let back = join(upkeep_drain::restore(&connection, &options, ui), greet(ui, &connection));
        return time.within(BACK, back.map(|(exit, _)| exit)).await;
    }
    if let Some(host) = host {
        return Box::pin(crate::host::run(&connection, &options, &host, time, ui)).await;
    }
    let format = options.format;
    let mut plan = Plan::make(&connection, options, None, &Identity::current(), time, ui).await?;
    if plan.is_empty() {
        ui.status("No resources found");
        document::of_preview(&Preview::default(), "none", "done", Exit::Done).print(ui, format)?;
        return Ok(Exit::Done);
    }

    plan.back_up(&cli.velero, ui).await?;
    Ok(plan.run(ui, None).await?.exit)
}

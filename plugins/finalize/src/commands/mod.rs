//! The commands. Each reads the cluster, decides, shows, and changes something if that is what it is for.

mod orphans;
mod powered_off;
mod reports;
mod restore;
mod target;

use upkeep::{Exit, Result, args::DryRun, client::log_to_stderr, ui::Ui};

pub use self::target::parse_plan;
use crate::{
    cli::{Cli, Command},
    context::Context,
    knowledge::Knowledge,
    run::Run,
};

pub async fn run(cli: &Cli, ui: &Ui) -> Result<Exit> {
    log_to_stderr(cli.kube.verbosity, ui);
    DryRun::warn(cli.dry_run, ui);
    let mut knowledge = Knowledge::built_in()?;
    if let Some(file) = &cli.knowledge {
        knowledge = knowledge.with_file(file)?;
    }
    let command = cli.to_command()?;
    let options = cli.options();
    match command {
        Command::Explain(finalizer) => return reports::explain(&options, ui, &knowledge, finalizer),
        Command::ExplainAll => return reports::explain_all(&options, ui, &knowledge),
        _ => {}
    }
    let context = Context::connect(&options, &cli.kube, ui, knowledge).await?;
    match command {
        Command::Object { kind, name } => {
            let target = target::named(&context, kind, name).await?;
            let options = powered_off::resolve(&context, &target).await?;
            let context = Context {
                options: &options,
                ..context
            };
            Run::new(&context, &target, None).execute().await
        }
        Command::Apply(file) => {
            let plan = target::planned(&context, file)?;
            powered_off::refuse_for_plan(&options, &plan)?;
            Run::new(&context, &plan.target, Some(&plan)).execute().await
        }
        Command::Preflight(name) => reports::preflight(&context, name).await,
        Command::Orphans(namespaces) => orphans::orphans(&context, &namespaces).await,
        Command::Restore(folder) => restore::restore(&context, folder.as_ref()).await,
        Command::Explain(_) | Command::ExplainAll | Command::Scan => reports::scan(&context).await,
    }
}

//! Empties nodes safely and fast: `kubectl evacuate`, and the same for other plugins.
//!
//! ```no_run
//! # async fn example(connection: &upkeep::client::Connection, ui: &upkeep::ui::Ui) -> upkeep::Result<()> {
//! let options = evacuate::Options { names: vec!["node1".into()], ..Default::default() };
//! let plan = evacuate::plan(connection, options, ui).await?;
//! plan.show(ui);
//! plan.confirm(ui).await?;
//! let run = plan.run(ui, None).await?;
//! # Ok(())
//! # }
//! ```

mod after;
mod cli;
mod confirm;
mod drive;
mod dry_run;
mod engine;
mod facts;
mod gather;
mod host;
mod leftovers;
mod plan;
mod preflight;
mod render;
mod roll;
mod rules;
mod run;
mod time;
mod uncordon;

use std::process::ExitCode;

use clap::CommandFactory as _;
pub use upkeep::args::DryRun;
use upkeep::{Exit, Result, client::Connection, lock::Identity, ui::Ui};

#[doc(hidden)]
pub use self::host::parse_machine;
pub use self::{
    drive::{Then, lease::lease},
    engine::states::NodeState,
    facts::WorkloadName,
    plan::{NodeResult, Plan, Run, plan},
    roll::Roll,
    rules::{
        filters::{Allowed, ChoosePods, PlacedPod},
        options::{OnBlocked, OnOutage, Options, PoweredOff, SurgeMode, WaitJobs},
    },
};

/// The program `kubectl-evacuate`.
pub fn main() -> ExitCode {
    if let Some(code) = upkeep::complete::intercept(cli::Cli::command()) {
        return code;
    }
    let cli: cli::Cli = upkeep::args::parse_with_pages(std::env::args_os().collect(), cli::SUMMARY, cli::PAGES);
    let ui = Ui::from_env();
    upkeep::run(&ui, run::run(&cli, &ui))
}

/// Restores nodes: undoes what an evacuation did to them, and nothing else.
///
/// # Errors
/// Some nodes cannot be restored; the causes say why.
pub async fn restore(connection: &Connection, options: &Options, ui: &Ui) -> Result<Exit> {
    options.check_nodes()?;
    // They show who has cordoned a node.
    let connection = &connection.with_managed_fields();
    drive::patch::act_as(connection.agent.name);
    let locks = gather::locks::Locks::new(&connection.client, &Identity::current(), &options.take_over);
    uncordon::run(options, ui, connection, &locks).await
}

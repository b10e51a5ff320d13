//! `kubectl evacuate`: its command line, and the work on the machines of nodes. [`upkeep_drain`] empties them.

mod cli;
mod host;
mod options;
mod run;

use std::process::ExitCode;

use clap::CommandFactory as _;
use upkeep::ui::Ui;

#[doc(hidden)]
pub use self::host::parse_machine;

/// The program `kubectl-evacuate`.
pub fn main() -> ExitCode {
    if let Some(code) = upkeep::complete::intercept(cli::Cli::command()) {
        return code;
    }
    let cli: cli::Cli = upkeep::args::parse_with_pages(std::env::args_os().collect(), cli::SUMMARY, cli::PAGES);
    let ui = Ui::from_env();
    upkeep::run(&ui, cli.output, run::run(&cli, &ui))
}

//! `kubectl cni-purge`: the CNIs of each node, what is wrong with the pod network, and the removal of a CNI.

mod cli;
mod purge;
mod render;
mod replace;
mod run;
mod session;

use std::process::ExitCode;

use upkeep_cni::{act, catalogue, decide, facts, gather};

fn main() -> ExitCode {
    if let Some(code) = upkeep::complete::intercept(cli::Cli::for_completion()) {
        return code;
    }
    let cli: cli::Cli = upkeep::args::parse_with_pages(std::env::args_os().collect(), cli::SUMMARY, cli::PAGES);
    let ui = upkeep::ui::Ui::from_env();
    upkeep::run(&ui, cli.output, run::run(&cli, &ui))
}

//! `kubectl upkeep`: is the cluster all right, and if not, what do I run? It only reads.
//!
//! The shared crates diagnose etcd, the nodes and the pod network. This plugin adds what the API server shows about the
//! rest, and tells causes from their effects.

mod cli;
mod decide;
mod facts;
mod gather;
mod render;
mod run;

use std::process::ExitCode;

use clap::CommandFactory as _;

fn main() -> ExitCode {
    if let Some(code) = upkeep::complete::intercept(cli::Cli::command()) {
        return code;
    }
    let cli: cli::Cli = upkeep::args::parse_with_pages(std::env::args_os().collect(), cli::SUMMARY, "");
    let ui = upkeep::ui::Ui::from_env();
    upkeep::run(&ui, cli.output, run::run(&cli, &ui))
}

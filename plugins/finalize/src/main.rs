//! `kubectl finalize`: finds out what holds an object that is being deleted, and resolves that with the least force.

mod act;
mod bypass;
mod cli;
mod commands;
mod context;
mod diagnose;
mod exit;
mod facts;
mod gather;
mod investigate;
mod knowledge;
mod ladder;
mod options;
mod remedy;
mod render;
mod restore;
mod run;
mod scan;
mod words;

use std::process::ExitCode;

use clap::CommandFactory as _;

fn main() -> ExitCode {
    if let Some(code) = upkeep::complete::intercept(cli::Cli::command()) {
        return code;
    }
    let cli: cli::Cli = upkeep::args::parse();
    let ui = upkeep::ui::Ui::from_env();
    upkeep::run(&ui, commands::run(&cli, &ui))
}

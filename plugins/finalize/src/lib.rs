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

/// The program `kubectl-finalize`.
pub fn main() -> ExitCode {
    if let Some(code) = upkeep::complete::intercept(cli::Cli::command()) {
        return code;
    }
    let cli: cli::Cli = upkeep::args::parse_with_pages(std::env::args_os().collect(), cli::SUMMARY, cli::PAGES);
    let ui = upkeep::ui::Ui::from_env();
    upkeep::run(&ui, cli.output, commands::run(&cli, &ui))
}

/// Reads a plan and writes it again, for the fuzzer. Nothing if it is invalid.
#[doc(hidden)]
pub fn rewrite_plan(text: &str) -> Option<String> {
    serde_json::to_string_pretty(&commands::parse_plan(text, std::path::Path::new("plan.json")).ok()?).ok()
}

//! `kubectl etcd-status`: its commands and their output. [`upkeep_etcd`] reads, diagnoses and changes etcd.

mod catalogue;
mod cli;
mod hosts;
mod render;
mod run;
mod whatif;

use std::process::ExitCode;

use clap::CommandFactory as _;

fn main() -> ExitCode {
    if let Some(code) = upkeep::complete::intercept(cli::Cli::command()) {
        return code;
    }
    let has_endpoints = std::env::var_os("ETCDCTL_ENDPOINTS").is_some_and(|urls| !urls.is_empty());
    let arguments = cli::etcdctl::translate(std::env::args_os().collect(), has_endpoints);
    let cli: cli::Cli = upkeep::args::parse_with_pages(arguments, cli::SUMMARY, cli::PAGES);
    let ui = upkeep::ui::Ui::from_env();
    upkeep::run(&ui, cli.output.and_then(render::Form::document), run::run(&cli, &ui))
}

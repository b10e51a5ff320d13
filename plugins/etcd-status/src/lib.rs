//! The health of etcd and safe changes of it: `kubectl etcd-status`, and the same for other plugins.
//!
//! [`Access::open`] prepares the connections, [`Access::diagnose`] reads the status, and [`operate_within`] makes a change.

mod access;
mod act;
mod advisories;
mod catalogue;
mod cli;
mod decide;
mod facts;
mod gather;
mod hosts;
mod options;
mod plan;
mod render;
mod run;
mod whatif;

use std::process::ExitCode;

use clap::CommandFactory as _;

#[doc(hidden)]
pub use self::gather::machines::parse_machine;
pub use self::{
    access::Access,
    act::{control_plane_lock, operate_within, snapshot::save as save_snapshot},
    decide::{Row, State, Verdict},
    gather::machines::data_folder,
    options::{Consent, Options},
    plan::Operation,
};

/// The program `kubectl-etcd_status`.
pub fn main() -> ExitCode {
    if let Some(code) = upkeep::complete::intercept(cli::Cli::command()) {
        return code;
    }
    let has_endpoints = std::env::var_os("ETCDCTL_ENDPOINTS").is_some_and(|urls| !urls.is_empty());
    let arguments = cli::etcdctl::translate(std::env::args_os().collect(), has_endpoints);
    let cli: cli::Cli = upkeep::args::parse_with_pages(arguments, cli::SUMMARY, cli::PAGES);
    let ui = upkeep::ui::Ui::from_env();
    upkeep::run(&ui, run::run(&cli, &ui))
}

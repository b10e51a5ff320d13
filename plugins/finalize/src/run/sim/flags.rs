//! The command line of a run, and names for its changes.

use clap::Parser as _;
use upkeep::Exit;

use super::world::{Orders, PODS, World};
use crate::{cli::Cli, options::Options, remedy::Fix};

impl World {
    pub fn options(&self) -> Options {
        let flags = &self.flags;
        let mut arguments = vec!["kubectl-finalize".to_owned(), "ns".into(), "shop".into()];
        if let Some(force) = flags.force {
            arguments.push(format!("--force-up-to={}", force.name()));
        }
        arguments.push(format!("--even-if-alive={}", flags.even_if_alive));
        arguments.push(format!("--dry-run={}", flags.dry_run));
        arguments.push(format!("--yes={}", flags.planned && flags.terminal.is_none()));
        let pods = self
            .objects
            .values()
            .any(|object| object.kind == PODS && object.deleted.is_some());
        if flags.powered_off && pods {
            arguments.push("--powered-off=n1".into());
        }
        // The run refuses names without effect.
        let unseen = self.orders != Orders::Readable || self.unavailable.is_some() || self.fails_one_in.is_some();
        if flags.leave_behind && unseen {
            let orders = self.orders != Orders::Readable || self.unavailable.is_none();
            arguments.extend(orders.then(|| "--leave-behind=orders.shop.example.com".to_owned()));
            arguments.extend(
                self.unavailable
                    .map(|_| "--leave-behind=metrics.example.com".to_owned()),
            );
        }
        Cli::try_parse_from(arguments).unwrap().options()
    }
}

pub fn name_of(fix: &Fix) -> &'static str {
    match fix {
        Fix::ScaleUp { .. } => "scale up",
        Fix::TaintOutOfService { .. } => "taint out of service",
        Fix::ServeVersion { .. } => "serve version",
        Fix::BypassWebhook { .. } => "bypass webhook",
        Fix::BypassConversion { .. } => "bypass conversion",
        Fix::AbandonContent { .. } => "abandon content",
        Fix::Evict { .. } => "evict",
        Fix::DeleteInVersion { .. } => "delete in version",
        Fix::DeleteAgain { .. } => "delete again",
        Fix::UnblockOwner { .. } => "unblock owner",
        Fix::RemoveFinalizer { via_status: true, .. } => "remove finalizer by status",
        Fix::RemoveFinalizer { .. } => "remove finalizer",
        Fix::RemoveNamespaceFinalizer { .. } => "remove namespace finalizer",
    }
}

pub fn name_of_exit(exit: Exit) -> &'static str {
    match exit {
        Exit::Done => "exit 0",
        Exit::Refused => "exit 3",
        Exit::Incomplete => "exit 4",
        Exit::Deadline => "exit 5",
        Exit::Failed | Exit::Usage | Exit::Interrupted | Exit::Terminated => "another exit",
    }
}

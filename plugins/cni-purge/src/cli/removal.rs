//! The flags for the removal of a CNI.

use std::time::Duration;

use clap::{
    ValueEnum as _,
    builder::{PossibleValuesParser, TypedValueParser},
};
use upkeep::args::{DryRun, parse_duration};
use upkeep_drain::{Allowed, OnOutage, Options, PoweredOff};

use crate::decide::target::Mode;

/// The flags for the removal of a CNI.
#[derive(clap::Args, Debug, Clone, Default, PartialEq, Eq)]
#[command(next_help_heading = "Removal options")]
pub struct RemovalArgs {
    /// For a deleted CNI: remove what it has left on nodes. Refuse nodes where pods still use it
    #[arg(long, conflicts_with_all = ["rescue", "velero"])]
    pub nodes_only: bool,

    /// For a deleted CNI: also stop the pods that still use it, and delete its API objects, node conditions and taints
    #[arg(long)]
    pub rescue: bool,

    /// First move the pods of Calico or Flannel to this CNI, one node at a time. Prints its Helm values
    #[arg(long, value_name = "CNI", value_parser = ["cilium"], conflicts_with_all = ["nodes_only", "rescue", "nodes"])]
    pub replace_with: Option<String>,

    /// For a migration, or the removal of an installed CNI: continue although these checks fail
    #[arg(long, value_name = "CHECK", value_delimiter = ',', value_parser = ["BGP", "Encryption", "Versions", "DNS", "Policies", "Isolation", "CalicoPolicies", "Paths", "Successor"], ignore_case = true, conflicts_with_all = ["nodes_only", "rescue"])]
    pub ignore_preflight_errors: Vec<String>,

    /// Also evict pods that no controller re-creates, and with --rescue end those that never restart, after a backup
    #[arg(long, conflicts_with = "nodes_only")]
    pub force: bool,

    /// Also evict pods with emptyDir volumes, whose data is deleted
    #[arg(long, alias = "delete-local-data", conflicts_with = "nodes_only")]
    pub delete_emptydir_data: bool,

    /// While nodes are emptied, accept that workloads are down whose last Ready pods cannot move
    #[arg(long, conflicts_with_all = ["nodes_only", "rescue"])]
    pub allow_outage: bool,

    /// Confirm that Argo CD, Flux or a similar tool no longer installs the CNI
    #[arg(long, conflicts_with = "nodes_only")]
    pub owner_suspended: bool,

    /// Time limit for the pods to leave a node. Default: none
    #[arg(long, value_name = "DURATION", value_parser = parse_duration, conflicts_with = "nodes_only")]
    pub drain_timeout: Option<Duration>,

    /// Continue after these runs, which you know to have ended
    #[arg(long, value_name = "RUN", value_delimiter = ',', conflicts_with = "nodes_only")]
    pub take_over: Vec<String>,

    /// With --nodes-only: clean the machines of --ssh-host, which belong to no cluster
    #[arg(long)]
    pub no_cluster: bool,

    #[command(flatten)]
    pub velero: upkeep::velero::VeleroArgs,

    /// Do not ask for confirmation
    #[arg(long, short = 'y')]
    pub yes: bool,

    /// Show what exactly would run on each node, and change nothing
    ///
    /// "server" shows the same as "client", because nodes cannot try a change
    #[arg(long, value_name = "none|client|server", num_args = 0..=1, require_equals = true, value_parser = dry_runs())]
    pub dry_run: Option<Option<DryRun>>,
}

impl RemovalArgs {
    /// What to remove, if the command line says it.
    pub fn mode(&self) -> Option<Mode> {
        match (self.nodes_only, self.rescue) {
            (true, _) => Some(Mode::NodesOnly),
            (_, true) => Some(Mode::Rescue),
            _ => None,
        }
    }

    /// How these nodes are emptied, one after another.
    pub fn drain(&self, names: Vec<String>) -> Options {
        Options {
            parallel: 1,
            names,
            allowed: Allowed {
                force: self.force,
                delete_empty_dir: self.delete_emptydir_data,
                ..Allowed::default()
            },
            on_outage: if self.allow_outage {
                OnOutage::Allow
            } else {
                OnOutage::Refuse
            },
            wait_detach: true,
            powered_off: PoweredOff::No,
            timeout: self.drain_timeout.filter(|time| !time.is_zero()),
            take_over: self.take_over.clone(),
            yes: self.yes,
            dry_run: self.dry_run(),
            ..Options::default()
        }
    }

    pub fn ignores(&self, check: &str) -> bool {
        self.ignore_preflight_errors
            .iter()
            .any(|name| name.eq_ignore_ascii_case(check))
    }

    /// This command, with these checks ignored as well.
    pub fn ignoring(&self, checks: &str) -> String {
        let all: String = [&self.ignore_preflight_errors[..], &[checks.to_owned()]]
            .concat()
            .join(",");
        upkeep::ui::rerun([format!("--ignore-preflight-errors={all}").as_str()])
    }

    /// `--dry-run`.
    pub fn dry_run(&self) -> DryRun {
        DryRun::of(self.dry_run)
    }
}

/// Without the descriptions of [`DryRun`]: here, the API server is not asked.
fn dry_runs() -> impl TypedValueParser<Value = DryRun> {
    let values = DryRun::value_variants().iter().filter_map(DryRun::to_possible_value);
    PossibleValuesParser::new(values.map(|value| value.help(None::<&str>)))
        .try_map(|value| DryRun::from_str(&value, false))
}

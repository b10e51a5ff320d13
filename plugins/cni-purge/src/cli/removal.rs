//! The flags for the removal of a CNI.

use clap::{
    ValueEnum as _,
    builder::{PossibleValuesParser, TypedValueParser},
};
use upkeep::args::DryRun;

use crate::decide::target::Mode;

/// The flags for the removal of a CNI.
#[derive(clap::Args, Debug, Clone, Default, PartialEq, Eq)]
#[command(next_help_heading = "Removal options")]
pub struct RemovalArgs {
    /// Remove what the CNI has left on nodes. Refuse nodes where pods still use it
    #[arg(long, conflicts_with = "rescue")]
    pub nodes_only: bool,

    /// Also stop the pods that still use the CNI, and delete its API objects, node conditions and taints
    #[arg(long)]
    pub rescue: bool,

    /// Remove the CNI without asking for confirmation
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

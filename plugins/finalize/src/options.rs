//! The options of a command, resolved from the command line. No other module sees the raw arguments.

use std::{path::PathBuf, time::Duration};

use upkeep::{args::DryRun, output::Format};

use crate::{knowledge::Risk, remedy::Force};

#[derive(Debug, Clone)]
#[allow(clippy::struct_excessive_bools)]
pub struct Options {
    /// `--force-up-to`. Without it, the run asks on a terminal.
    pub force_up_to: Option<Force>,
    /// `--even-if-alive`.
    pub even_if_alive: bool,
    /// `--powered-off`: nodes whose machines are confirmed to be powered off.
    pub powered_off: Vec<String>,
    /// `--powered-off` without names.
    pub powered_off_unnamed: bool,
    /// `--confirm-off`.
    pub confirmed_off: Vec<String>,
    /// The given flags that allow one named step, as `--flag=value`.
    pub consents: Vec<String>,
    /// `--leave-behind`: resources and API groups.
    pub leave_behind: Vec<String>,
    /// `--yes`.
    pub yes: bool,
    /// `--clean`: delete orphans.
    pub clean: bool,
    /// `--watch`.
    pub watch: bool,
    /// `--dry-run`.
    pub dry_run: DryRun,
    /// `--plan-out`.
    pub plan_out: Option<PathBuf>,
    /// `--timeout`, or its default. [`Duration::MAX`] means no limit.
    pub time_limit: Duration,
    /// `--risk`; empty for all.
    pub risks: Vec<Risk>,
    /// `--chunk-size`: objects per page of a list.
    pub chunk_size: u32,
    /// `--output`.
    pub format: Format,
    /// `--namespace`, if it was given.
    pub namespace: Option<String>,
    /// The given flags that choose the cluster and the knowledge, as `--flag=value`. Hints repeat them.
    pub repeated: Vec<String>,
}

impl Options {
    /// Whether the command must not change anything.
    pub fn is_read_only(&self) -> bool {
        self.dry_run != DryRun::None || self.plan_out.is_some() || self.watch
    }
}

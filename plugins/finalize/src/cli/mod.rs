//! The command line.

mod command;
mod complete;
mod switches;

pub use self::command::Command;

use std::{path::PathBuf, time::Duration};

use clap::{
    Parser, ValueHint,
    builder::{PossibleValuesParser, TypedValueParser},
};
use clap_complete::engine::ArgValueCompleter;
use upkeep::{
    args::{DryRun, KubeArgs, NODE, node_name, parse_duration, without_kind},
    output::Format,
    ui::{given_flags, target_flags},
};

use self::switches::Switches;
use crate::{knowledge::Risk, options::Options, remedy::Force};

/// The text of `-h`.
pub const SUMMARY: &str = include_str!("summary.txt");
/// The help of each command.
pub const PAGES: &str = include_str!("pages.txt");

const EXAMPLES: &str = "\
Examples:
  # Show why a namespace is stuck, fix it step by step, and wait until it is deleted
  kubectl finalize ns stuck

  # Only show causes and steps; write the steps to a file, and apply exactly these later
  kubectl finalize ns stuck --dry-run=client
  kubectl finalize ns stuck --force-up-to=strip --plan-out=plan.json
  kubectl finalize --apply=plan.json --force-up-to=strip

  # Also remove the pods of a node whose machine is definitely powered off
  kubectl finalize ns stuck --force-up-to=repair --powered-off=node1

  # Fix any other object
  kubectl finalize pvc/data -n shop

  # Find everything in the cluster that is stuck or will get stuck
  kubectl finalize scan

  # Check what would hold a namespace if you deleted it now
  kubectl finalize preflight ns shop

  # List objects whose namespace does not exist, and delete them
  kubectl finalize orphans
  kubectl finalize orphans shop --clean

  # Restore the objects that a run has changed or deleted
  kubectl finalize restore ~/.local/state/kubectl-upkeep/finalize/CLUSTER/RUN

  # Explain a finalizer: its purpose, its controller, and the risk of removing it by force
  kubectl finalize explain kubernetes.io/pvc-protection

  # List the finalizers whose removal by force leaves something behind outside of the cluster
  kubectl finalize explain --list --risk=external

Exit codes:
  0 deleted, or a dry run   1 failed, or findings   2 usage   3 refused, nothing was changed
  4 still held, or orphans left   5 --timeout expired   130 interrupted   143 terminated";

/// Show why an object is not deleted, and fix that with the least force.
///
/// finalize first checks finalizers and the controllers that must remove them, pods whose kubelet has stopped
/// reporting, webhooks, conversions and APIs that do not respond, volumes in use, and policies. Then it takes the step
/// with the least force that can help, and checks again. It uses only the force that you allow, with --force-up-to or
/// on the terminal.
#[derive(Parser, Debug)]
#[command(
    name = "kubectl-finalize",
    bin_name = "kubectl finalize",
    version = upkeep::about::version(env!("CARGO_PKG_VERSION"), env!("UPKEEP_COMMIT")),
    after_help = EXAMPLES,
    args_override_self = true,
    override_usage = "kubectl finalize KIND NAME [flags]\n       kubectl finalize KIND/NAME [flags]\n       \
                      kubectl finalize scan [flags]\n       kubectl finalize preflight ns NAME [flags]\n       \
                      kubectl finalize orphans [NAMESPACE...] [--clean] [flags]\n       \
                      kubectl finalize restore DIR [flags]\n       kubectl finalize explain FINALIZER\n       \
                      kubectl finalize explain --list [--risk RISK]"
)]
pub struct Cli {
    /// The stuck object: KIND NAME, or KIND/NAME
    #[arg(value_name = "KIND NAME", num_args = 1.., conflicts_with = "apply", add = ArgValueCompleter::new(complete::target))]
    pub target: Vec<String>,

    /// Maximum force that finalize may use
    ///
    /// Without this flag, finalize asks on a terminal before each step that needs more than "wait". Elsewhere it only
    /// waits
    #[arg(long, value_name = "FORCE", value_enum)]
    pub force_up_to: Option<Force>,

    #[command(flatten)]
    pub switches: Switches,

    /// Resources or API groups that a namespace may leave behind if they cannot be listed
    ///
    /// For example orders.shop.example.com. With --force-up-to=finalize, finalize removes the namespace without them,
    /// after everything else in it is deleted
    #[arg(long, value_name = "RESOURCE", value_delimiter = ',')]
    pub leave_behind: Vec<String>,

    /// Confirm that the machines of these nodes are powered off
    ///
    /// finalize taints a node as out of service if its kubelet has stopped reporting. The taint force-deletes all pods
    /// of the node, in all namespaces, and detaches their volumes. finalize removes the taint afterwards
    #[arg(long, value_name = "NODE", value_delimiter = ',', num_args = 0..=1, require_equals = true, default_missing_value = "true",
        add = ArgValueCompleter::new(complete::powered_off))]
    pub powered_off: Vec<String>,

    /// With --powered-off in a small cluster: name every unreachable node, after you have checked its machine
    #[arg(long, value_name = "NODE", value_delimiter = ',', value_parser = node_name, requires = "powered_off", add = ArgValueCompleter::new(complete::powered_off))]
    pub confirm_off: Vec<String>,

    /// Allow finalize to start this controller, although it then deletes what its objects manage
    #[arg(long, value_name = "NAMESPACE/NAME", value_delimiter = ',')]
    pub start_controller: Vec<String>,

    /// Allow finalize to delete this APIService if its backend is down; it is saved first
    #[arg(long, value_name = "NAME", value_delimiter = ',')]
    pub delete_apiservice: Vec<String>,

    /// Show causes and steps, and change nothing
    ///
    /// "server" also asks the API server, by dry run, about the next step
    #[arg(long, value_name = "none|client|server", num_args = 0..=1, require_equals = true)]
    pub dry_run: Option<Option<DryRun>>,

    /// Write the allowed steps to a new file, and change nothing
    #[arg(long, value_name = "FILE", conflicts_with_all = ["apply", "watch"], value_hint = ValueHint::FilePath)]
    pub plan_out: Option<PathBuf>,

    /// Apply only the steps in a file of --plan-out, if they are still needed
    ///
    /// finalize asks before each change, unless you add --yes. The file allows no force: pass --force-up-to again
    #[arg(long, value_name = "FILE", conflicts_with = "watch", value_hint = ValueHint::FilePath)]
    pub apply: Option<PathBuf>,

    /// Time limit for the whole run; 0 means no limit
    ///
    /// The default is 5 minutes, and no limit with --watch
    #[arg(long, value_name = "DURATION", value_parser = parse_duration)]
    pub timeout: Option<Duration>,

    /// File with more finalizers, which take precedence over the built-in ones
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath)]
    pub knowledge: Option<PathBuf>,

    /// With explain --list: show only finalizers with this risk
    #[arg(long, value_name = "RISK", value_enum, value_delimiter = ',')]
    pub risk: Vec<Risk>,

    /// Read large lists in pages of this many objects; 0 reads them at once
    #[arg(long, value_name = "N", default_value_t = 2_000)]
    pub chunk_size: u32,

    /// Output format; "wide" shows every object and step of a diagnosis
    #[arg(long, short = 'o', value_name = "json|yaml|wide", value_parser = formats())]
    pub output: Option<Format>,

    #[command(flatten)]
    pub kube: KubeArgs,
}

/// `-o` has no `name`.
fn formats() -> impl TypedValueParser<Value = Format> {
    PossibleValuesParser::new(["json", "yaml", "wide"]).map(|format| match format.as_str() {
        "json" => Format::Json,
        "wide" => Format::Wide,
        _ => Format::Yaml,
    })
}

const DEFAULT_TIMEOUT: Duration = Duration::from_secs(300);

impl Cli {
    pub fn options(&self) -> Options {
        let switches = &self.switches;
        let nodes = self
            .powered_off
            .iter()
            .filter(|word| !matches!(word.as_str(), "true" | "false"));
        let starts = self
            .start_controller
            .iter()
            .map(|name| format!("--start-controller={name}"));
        let deletions = self
            .delete_apiservice
            .iter()
            .map(|name| format!("--delete-apiservice={name}"));
        Options {
            force_up_to: self.force_up_to,
            even_if_alive: switches.even_if_alive,
            powered_off: nodes.map(|name| without_kind(NODE, name).to_owned()).collect(),
            powered_off_unnamed: self.powered_off == ["true"],
            confirmed_off: self.confirm_off.clone(),
            consents: starts.chain(deletions).collect(),
            leave_behind: self.leave_behind.clone(),
            yes: switches.yes,
            clean: switches.clean,
            watch: switches.watch,
            dry_run: DryRun::of(self.dry_run),
            plan_out: self.plan_out.clone(),
            time_limit: match self.timeout {
                Some(Duration::ZERO) => Duration::MAX,
                Some(timeout) => timeout,
                None if switches.watch => Duration::MAX,
                None => DEFAULT_TIMEOUT,
            },
            risks: self.risk.clone(),
            chunk_size: self.chunk_size,
            format: self.output.unwrap_or_default(),
            namespace: self.kube.namespace.clone(),
            repeated: [target_flags(), given_flags(&["knowledge", "confirm-off"])].concat(),
        }
    }
}

//! The options of work on the machines of nodes.

use std::time::Duration;

use upkeep::{args::KubeArgs, pods::ViaArgs, ssh::SshArgs, velero::VeleroArgs};
use upkeep_node::images::Pruning;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Operation {
    #[default]
    Reboot,
    Shutdown,
    Reset,
    Rejoin,
    PruneImages,
    Repair,
}

impl Operation {
    /// Its flag, without the dashes.
    pub fn name(self) -> &'static str {
        match self {
            Self::Reboot => "reboot",
            Self::Shutdown => "shutdown",
            Self::Reset => "reset",
            Self::Rejoin => "rejoin",
            Self::PruneImages => "prune-images",
            Self::Repair => "repair",
        }
    }

    /// Whether it can run `kubeadm reset`.
    pub fn resets(self) -> bool {
        match self {
            Self::Reset | Self::Rejoin => true,
            Self::Reboot | Self::Shutdown | Self::PruneImages | Self::Repair => false,
        }
    }

    pub fn cuts_power(self) -> bool {
        match self {
            Self::Reboot | Self::Shutdown => true,
            Self::Reset | Self::Rejoin | Self::PruneImages | Self::Repair => false,
        }
    }

    /// Whether the node works afterwards.
    pub fn returns(self) -> bool {
        match self {
            Self::Reboot | Self::Rejoin | Self::PruneImages | Self::Repair => true,
            Self::Shutdown | Self::Reset => false,
        }
    }
}

#[derive(Debug, Clone, Default)]
pub struct HostOptions {
    pub operation: Operation,
    /// Published on the nodes. It shows a second run which cordons are its own.
    pub reason: String,
    pub is_powered_off: bool,
    pub if_needed: bool,
    pub before_reboot: Option<String>,
    pub gate: Option<String>,
    pub control_plane: bool,
    pub pruning: Pruning,
    /// `--ignore-preflight-errors`.
    pub ignored: Vec<String>,
    /// The time limit of each step.
    pub limit: Duration,
    pub ssh: SshArgs,
    pub via: ViaArgs,
    pub kube: KubeArgs,
    pub velero: VeleroArgs,
}

impl HostOptions {
    pub fn ignores(&self, check: &str) -> bool {
        self.ignored
            .iter()
            .any(|name| name == "all" || name.eq_ignore_ascii_case(check))
    }
}

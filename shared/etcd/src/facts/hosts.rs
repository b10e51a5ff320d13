//! What nodes returned by SSH.

use upkeep::ssh::HostError;

/// What the script of `hosts` returned from a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HostAnswer {
    /// The name of the node.
    pub node: String,
    /// The address that `ssh` connected to.
    pub address: String,
    /// The source of the address: `InternalIP`, `--ssh-host`.
    pub source: &'static str,
    /// Lines of `key=value`, or why the script did not run to its end.
    pub text: Result<String, HostError>,
}

//! The flags that choose how nodes are reached.

use crate::{Error, Result, ssh::SshArgs};

/// How scripts reach a node.
#[derive(clap::ValueEnum, Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Via {
    Ssh,
    Pod,
}

/// The flags for clusters without SSH.
#[derive(clap::Args, Debug, Clone, Default, PartialEq, Eq)]
#[command(next_help_heading = "SSH options")]
pub struct ViaArgs {
    /// Reach nodes by SSH, or by a temporary privileged pod on each
    #[arg(long, value_name = "ssh|pod", hide_possible_values = true)]
    pub via: Option<Via>,

    /// Image for temporary pods, which is never pulled. Default: that of a system pod on the node
    #[arg(long, value_name = "IMAGE")]
    pub node_image: Option<String>,
}

impl ViaArgs {
    /// `--via=pod`.
    pub fn is_pod(&self) -> bool {
        self.via == Some(Via::Pod)
    }

    /// `risky` names the operation if it can cut off the kubelet.
    ///
    /// # Errors
    /// The command cannot run by this way.
    pub fn check(&self, ssh: &SshArgs, risky: Option<&str>) -> Result<()> {
        match risky {
            _ if !self.is_pod() => Ok(()),
            _ if ssh.is_typed() => {
                Err(Error::usage("--via=pod cannot be combined with SSH options")
                    .hint("the pod runs as root: remove them"))
            }
            Some(operation) => Err(Error::refused(format!(
                "{operation} can cut off the kubelet, which --via=pod needs; nothing was changed"
            ))
            .hint("connect by SSH: replace --via=pod with --sudo")),
            None => Ok(()),
        }
    }
}

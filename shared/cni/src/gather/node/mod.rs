//! Reads a node by SSH.

mod parse;
pub mod plugins;

use std::time::{Duration, Instant};

use upkeep::ssh::{Host, Script};

pub use self::parse::{local, write_rules};
use crate::facts::Machine;

/// Prints the state of the network, the container runtime and the files of a node. It changes nothing.
const GATHER: Script = Script::on_node(include_str!("gather.sh")).reading();

/// The compressed output of a node, and when it arrived.
pub struct Seen {
    /// As [`read_with_output`] returns it.
    pub output: Vec<u8>,
    /// When.
    pub at: Instant,
}

impl Seen {
    /// As [`read_with_output`]. Nothing if another run was changing the node.
    pub fn again(&self, host: &Host) -> Option<(Machine, Vec<u8>)> {
        let local = Some(parse::local(&self.output)).filter(|local| !local.is_busy)?;
        let machine = Machine {
            node: host.node().to_owned(),
            address: host.address().to_owned(),
            local: Ok(local),
        };
        Some((machine, self.output.clone()))
    }
}

/// Reads a node. `patterns` are the files that matter: absolute paths, with `*` for a part of a name. `limit` is for the
/// login and the script together.
pub async fn read(host: &Host, patterns: &[String], limit: Duration) -> Machine {
    run(host, GATHER, patterns, limit).await.0
}

/// As [`read`], for a removal: without what only `doctor` needs. Also returns the output of the node, for
/// [`write_rules`]. It is empty if there is none.
pub async fn read_with_output(host: &Host, patterns: &[String], limit: Duration) -> (Machine, Vec<u8>) {
    const FOR_REMOVAL: Script = Script::on_node(concat!("for_removal=yes\n", include_str!("gather.sh"))).reading();
    run(host, FOR_REMOVAL, patterns, limit).await
}

async fn run(host: &Host, script: Script, patterns: &[String], limit: Duration) -> (Machine, Vec<u8>) {
    let patterns = patterns.iter().flat_map(|pattern| [pattern.as_str(), "\n"]);
    let input = patterns.collect::<String>().into_bytes();
    let output = host.succeed(script, &input, limit).await;
    let machine = Machine {
        node: host.node().to_owned(),
        address: host.address().to_owned(),
        local: output.as_deref().map(parse::local).map_err(Clone::clone),
    };
    (machine, output.unwrap_or_default())
}

#[cfg(all(test, target_os = "linux"))]
#[allow(clippy::unwrap_used)]
pub(crate) mod tests;

//! Reads and changes the machine of a node by SSH.

mod images;
mod parse;

use std::time::Duration;

use upkeep::{
    Error,
    ssh::{Host, HostError, Script},
};

use super::facts::{Images, Machine};
use crate::rules::host::{HostOptions, Operation};

const SCRIPT: Script = Script::on_node(concat!(include_str!("read.sh"), include_str!("act.sh")));
const READING: Duration = Duration::from_secs(60);

/// Runs a function of `act.sh`, if the machine still has this ID.
pub async fn act(host: &Host, id: &str, words: &[&str], data: &[u8], limit: Duration) -> Result<Vec<u8>, HostError> {
    host.call(SCRIPT, &[&[id], words].concat(), data, limit).await
}

/// `socket` is that of the runtime before a reset, or empty.
pub async fn read(host: &Host, options: &HostOptions, socket: &str) -> Result<Machine, HostError> {
    let function = if options.operation == Operation::PruneImages {
        "identity"
    } else {
        "state"
    };
    let words = [
        function,
        options.operation.name(),
        &options.if_needed.to_string(),
        socket,
    ];
    let mut machine = parse::machine(&act(host, "", &words, b"", READING).await?);
    let has = |path: &str, id: &str| std::fs::read_to_string(path).is_ok_and(|own| own.trim() == id);
    machine.is_local = has("/proc/sys/kernel/random/boot_id", &machine.boot_id) && has("/etc/machine-id", &machine.id);
    Ok(machine)
}

pub fn is_busy(error: &HostError) -> bool {
    error.evidence().said.contains("is still at work")
}

/// The URL that its kubelet connects to.
pub async fn api_server(host: &Host) -> Result<String, HostError> {
    Ok(
        String::from_utf8_lossy(&act(host, "", &["api_server"], b"", READING).await?)
            .trim()
            .to_owned(),
    )
}

pub async fn images(host: &Host) -> upkeep::Result<Images> {
    images::parse(&act(host, "", &["images"], b"", READING).await?).map_err(|why| {
        Error::failed(format!("cannot read the images of node/{}", host.node()))
            .caused_by(why)
            .hint("'crictl images' has to work there first")
    })
}

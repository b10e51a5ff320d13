//! Reads and changes the machine of a node by SSH.

mod images;
pub mod parse;

use std::time::Duration;

use upkeep::{
    Error,
    maintenance::Permit,
    ssh::{Host, HostError, Script},
};

use super::facts::{Images, Machine, Manifests};
use crate::rules::host::{HostOptions, Operation};

const READ: Script = Script::on_node(concat!(
    include_str!("main.sh"),
    include_str!("read.sh"),
    "with_words main"
));
const ACT: Script = Script::on_node(concat!(
    include_str!("main.sh"),
    include_str!("act.sh"),
    "with_words main"
));
const READING: Duration = Duration::from_secs(60);

/// Runs a function of `act.sh` on a pinned host.
pub async fn act(permit: Permit<'_>, host: Host, words: &[&str], data: &[u8]) -> Result<Vec<u8>, HostError> {
    host.call(ACT, words, data, permit.step_timeout.0).await
}

/// Runs a function of `read.sh`.
pub async fn ask(host: &Host, words: &[&str]) -> Result<Vec<u8>, HostError> {
    host.call(READ, words, b"", READING).await
}

/// Nothing while a step of another run is at work. `socket` is that of the runtime before a reset, or empty.
pub async fn read(host: &Host, options: &HostOptions, socket: &str) -> Result<Option<Machine>, HostError> {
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
    let output: Vec<u8> = ask(host, &words).await?;
    let mut machine = parse::machine(&output);
    let has = |path: &str, id: &str| std::fs::read_to_string(path).is_ok_and(|own| own.trim() == id);
    machine.is_local = has("/proc/sys/kernel/random/boot_id", &machine.boot_id) && has("/etc/machine-id", &machine.id);
    Ok(parse::text(&output, "busy").is_empty().then_some(machine))
}

/// The manifests that a function of `read.sh` prints. Invalid ones are left out.
pub async fn manifests(host: &Host, words: &[&str], data: &[u8]) -> Result<Manifests, HostError> {
    Ok(parse::manifests(&host.call(READ, words, data, READING).await?))
}

pub async fn images(host: &Host) -> upkeep::Result<Images> {
    images::parse(&ask(host, &["images"]).await?).map_err(|why| {
        Error::failed(format!("cannot read the images of node/{}", host.node()))
            .caused_by(why)
            .hint("'crictl images' has to work there first")
    })
}

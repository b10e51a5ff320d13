//! Whether a node that is Ready again also works.

use std::collections::BTreeSet;

use upkeep::Result;

use super::Case;
use crate::host::facts::{Proof, Proofs};

/// Its name in `--ignore-preflight-errors`.
pub const CHECK: &str = "Traffic";

/// The node was broken before, so nothing shows which proofs held. Policies seldom deny these.
pub fn between_joins(dns_elsewhere: &[String]) -> BTreeSet<Proof> {
    let mut wanted: BTreeSet<Proof> = [Proof::NewPod, Proof::PodToService].into();
    if !dns_elsewhere.is_empty() {
        wanted.extend([Proof::NodeToPod, Proof::PodToPod]);
    }
    wanted
}

/// Fails for the first of the `wanted` proofs that was tried in vain.
pub fn check(case: &Case<'_>, wanted: &BTreeSet<Proof>, now: &Proofs) -> Result<()> {
    let Some((proof, why)) = wanted
        .iter()
        .find_map(|proof| Some((proof, now.get(proof)?.as_ref().err()?)))
    else {
        return Ok(());
    };
    let failure: &str = match proof {
        Proof::NewPod => "starts no new pod",
        Proof::NodeToPod => "does not reach the DNS pods of other nodes",
        Proof::PodToPod => "its pods do not reach the DNS pods of other nodes",
        Proof::PodToService => "its pods do not reach the Service kubernetes",
    };
    let hint: String = format!(
        "for the cause, run '{}'",
        case.command("kubectl cni-purge doctor", &["--probe"])
    );
    case.stop(CHECK, format!("it is Ready, but {failure}: {why}"), &hint)
}

//! What `--repair` does next, and whether `--rejoin` can help.

use std::time::Duration;

use upkeep::{Result, installer::Bundle};
use upkeep_drain::Ready;
use upkeep_node::health::{Fault, Kind, Link, NodeDiagnosis, Outlook, Repair};

use super::{Case, Next, join::drops_flag};
use crate::host::facts::{Node, Scene};

#[derive(Debug, PartialEq, Eq)]
pub enum Move<'a> {
    Apply(Vec<Repair>),
    Wait(&'a Fault),
    /// The user has the next step.
    Stop(&'a Fault),
    /// The repair could start or end a member of etcd, which only `recover` can judge.
    Recover(&'a Fault),
    /// No link is broken. A new pod is the proof.
    Verify,
}

/// `elapsed` is the time since the last repair, or since the beginning. No repair is made twice.
pub fn next<'a>(diagnosis: &'a NodeDiagnosis, done: &[Repair], elapsed: Duration) -> Move<'a> {
    let is_new = |repair: &Repair| !done.contains(repair);
    let enabling: Vec<Repair> = diagnosis
        .disabled
        .iter()
        .cloned()
        .map(Repair::Enable)
        .filter(is_new)
        .collect();
    let Some(fault) = &diagnosis.fault else {
        return if enabling.is_empty() {
            Move::Verify
        } else {
            Move::Apply(enabling)
        };
    };
    let patience: Duration = fault.patience(!done.is_empty());
    match fault.repair.clone().filter(is_new) {
        Some(repair) if concerns_etcd(diagnosis, &repair) => Move::Recover(fault),
        Some(Repair::Restart(_)) | None if elapsed < patience => Move::Wait(fault),
        Some(repair) => Move::Apply([vec![repair], enabling].concat()),
        None => Move::Stop(fault),
    }
}

fn concerns_etcd(diagnosis: &NodeDiagnosis, repair: &Repair) -> bool {
    let ends_containers: bool = matches!(repair, Repair::Start(unit) | Repair::Restart(unit) if unit == "docker");
    let ends_member: bool = matches!(repair, Repair::Restart(unit) if Bundle::of_unit(unit).is_some());
    diagnosis.has_etcd && (!diagnosis.runs_etcd || ends_containers || ends_member)
}

/// A Ready node that is most like this one, and a control plane node, whose firewall can matter.
pub fn references<'a>(scene: &Scene, nodes: &'a [Node]) -> Vec<&'a Node> {
    let ready = nodes
        .iter()
        .filter(|node| node.name != scene.name && node.ready == Ready::True);
    let likeness = |other: &&Node| {
        let own: &Node = scene.node.as_ref()?;
        Some((
            own.is_control_plane == other.is_control_plane,
            own.runtime == other.runtime,
            own.system == other.system,
        ))
    };
    let mut chosen: Vec<&Node> = ready.clone().max_by_key(likeness).into_iter().collect();
    if chosen.iter().all(|node| !node.is_control_plane) {
        // The same fault can have hit all nodes.
        let others = nodes
            .iter()
            .filter(|node| node.name != scene.name && node.is_control_plane);
        chosen.extend(others.min_by_key(|node| node.ready != Ready::True));
    }
    chosen
}

pub fn check_rejoin(case: &Case<'_>, fault: &Fault) -> Result<()> {
    let is_certain: bool = matches!(fault.outlook, Outlook::Lasts | Outlook::Crashes);
    let is_dropped: bool = fault.file.as_deref() == Some("/var/lib/kubelet/kubeadm-flags.env")
        && fault.evidence.iter().any(|line| drops_flag(line));
    // Swap has its own check, and a join sets the flags of etcd itself.
    if fault.ends_with_join || is_dropped || !is_certain || fault.kind() == Kind::Swap || fault.link == Link::Etcd {
        return Ok(());
    }
    let why: String = format!("a reset and a join would not help: {}", fault.summary);
    let checked: Result<()> = case.check(&mut Next::default(), "Diagnosis", why, &fault.hint);
    checked.map_err(|error| fault.details().fold(error, upkeep::Error::caused_by))
}

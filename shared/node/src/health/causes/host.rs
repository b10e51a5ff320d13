//! The clock, the name and swap.

use std::time::Duration;

use upkeep::{
    hint::{Hints, on_node},
    machine::DISABLE_FSTAB_SWAP,
    ui::{command, human_duration},
};

use super::{Cause, credentials};
use crate::health::{
    Link, Reading, Repair, Swap,
    case::Case,
    components::KUBELET,
    steps::{replace, then_restart},
};

/// In seconds.
const LARGE_SKEW: u64 = 120;
/// A service that already runs can wait half an hour before it asks its server again.
pub(crate) const SET_CLOCK: &str = "timedatectl set-ntp false && timedatectl set-ntp true";

pub(crate) fn difference_of_clock(node: &Reading) -> Option<String> {
    let skew: u64 = Some(node.skew.unsigned_abs()).filter(|skew| *skew > LARGE_SKEW)?;
    let direction: &str = if node.skew > 0 { "ahead of" } else { "behind" };
    Some(format!(
        "its clock is {} {direction} yours",
        human_duration(Duration::from_secs(skew))
    ))
}

/// A difference matters only if it makes a certificate invalid.
pub fn clock(case: &Case<'_>) -> Option<Cause> {
    let node: &Reading = case.node;
    let difference: String = difference_of_clock(node)?;
    let (file, _) = credentials::certificates(case).into_iter().find(|(_, shown)| {
        let valid = shown.not_before..=shown.not_after;
        !valid.contains(&node.now()) && valid.contains(&node.now().saturating_sub(node.skew))
    })?;
    let text: String = format!("{difference}, so {file} is not valid there");
    Some(Cause::new("clock", text, on_node(&node.name, SET_CLOCK)).of_host())
}

pub fn name(case: &Case<'_>) -> Option<Cause> {
    if case.component != KUBELET || case.symptom.link < Link::Access {
        return None;
    }
    let (now, registered) = (case.node.kubelet_name()?, case.node.registered_name()?);
    // A cloud provider chooses the name itself.
    if now == registered || case.node.setting(KUBELET, "--cloud-provider").is_some() {
        return None;
    }
    let text: String = format!("its name is now {now}, and its certificate is for the node {registered}");
    Some(match case.node.setting(KUBELET, "--hostname-override") {
        Some(setting) => Cause::new("name", text, replace(case, &setting, &setting.value, &registered)).at(&setting),
        None => Cause::new(
            "name",
            text,
            then_restart(case, &command("hostnamectl set-hostname --", [registered.as_str()])),
        )
        .of_host()
        .until_join(),
    })
}

pub fn swap(case: &Case<'_>) -> Option<Cause> {
    if case.component != KUBELET || !case.is_down() {
        return None;
    }
    // A lost configuration can have allowed it.
    if !case.node.configuration(KUBELET).is_none_or(|file| case.node.has(&file)) {
        return None;
    }
    let line: String =
        format!("swapoff -a; {DISABLE_FSTAB_SWAP}; systemctl mask swap.target; systemctl restart kubelet");
    let hint: Hints = on_node(&case.node.name, &line);
    match case.node.swap() {
        Swap::Harmless => None,
        Swap::Removable => Some(Cause::new("swap", "swap is on", hint).repaired_by(Some(Repair::SwapOff))),
        Swap::TooLarge => Some(Cause::new(
            "swap",
            "swap is on, and its content does not fit into memory",
            hint.prefixed("free memory; then"),
        )),
    }
}

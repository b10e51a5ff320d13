//! Memory, the clock, the name and swap.

use std::time::Duration;

use super::{Cause, credentials};
use crate::{
    health::{
        Link, Reading, Repair, Swap,
        case::Case,
        parts::KUBELET,
        steps::{on_node, replace, then_restart},
    },
    machine::DISABLE_FSTAB_SWAP,
    ui::{command, human_bytes, human_duration},
};

/// In KiB: the default threshold of the kubelet.
const LEAST_MEMORY: u64 = 100 << 10;
/// In seconds.
const LARGE_SKEW: u64 = 120;

pub fn memory(case: &Case<'_>) -> Option<Cause> {
    let left: u64 = case.own.memory("MemAvailable").filter(|left| *left < LEAST_MEMORY)?;
    let hint: String = format!(
        "for the largest processes, {}",
        on_node(&case.own.node, "ps -eo rss,pid,comm --sort=-rss | head")
    );
    Some(
        Cause::new(
            "no-memory",
            format!("only {} of memory are available", human_bytes(left << 10)),
            hint,
        )
        .of_host(),
    )
}

/// A difference matters only if it makes a certificate invalid.
pub fn clock(case: &Case<'_>) -> Option<Cause> {
    let own: &Reading = case.own;
    let skew: u64 = Some(own.skew.unsigned_abs()).filter(|skew| *skew > LARGE_SKEW)?;
    let (file, _) = credentials::certificates(case).into_iter().find(|(_, shown)| {
        let valid = shown.not_before..=shown.not_after;
        !valid.contains(&own.now()) && valid.contains(&own.now().saturating_sub(own.skew))
    })?;
    let direction: &str = if own.skew > 0 { "ahead of" } else { "behind" };
    let text: String = format!(
        "its clock is {} {direction} yours, so {file} is not valid there",
        human_duration(Duration::from_secs(skew))
    );
    Some(Cause::new("clock", text, on_node(&own.node, "timedatectl set-ntp true")).of_host())
}

pub fn name(case: &Case<'_>) -> Option<Cause> {
    (case.part == KUBELET && case.symptom.link >= Link::Access).then_some(())?;
    let (now, registered) = (case.own.kubelet_name()?, case.own.registered_name()?);
    // A cloud provider chooses the name itself.
    (now != registered && case.own.setting(KUBELET, "--cloud-provider").is_none()).then_some(())?;
    let text: String = format!("its name is now {now}, and its certificate is for the node {registered}");
    Some(match case.own.setting(KUBELET, "--hostname-override") {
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
    (case.part == KUBELET && case.is_down()).then_some(())?;
    // A lost configuration can have allowed it.
    case.own
        .configuration(KUBELET)
        .is_none_or(|file| case.own.has(&file))
        .then_some(())?;
    let line: String =
        format!("swapoff -a; {DISABLE_FSTAB_SWAP}; systemctl mask swap.target; systemctl restart kubelet");
    let hint: String = on_node(&case.own.node, &line);
    match case.own.swap() {
        Swap::Harmless => None,
        Swap::Removable => Some(Cause::new("swap", "swap is on", hint).repaired_by(Some(Repair::SwapOff))),
        Swap::TooLarge => Some(Cause::new(
            "swap",
            "swap is on, and its content does not fit into memory",
            format!("free memory; then {hint}"),
        )),
    }
}

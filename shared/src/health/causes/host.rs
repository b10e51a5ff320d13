//! Disks, memory, the clock, the name and swap.

use std::time::Duration;

use super::{Cause, credentials};
use crate::{
    health::{
        Link, Reading, Repair, Swap,
        case::Case,
        parts::KUBELET,
        steps::{on_node, replace, then_restart},
        system::Disk,
    },
    machine::DISABLE_FSTAB_SWAP,
    ui::{command, human_bytes, human_duration, quoted},
};

/// Where the kubelet, the runtimes and etcd write.
const FOLDERS: [&str; 7] = [
    "/var/lib/kubelet",
    "/var/lib/containerd",
    "/var/lib/docker",
    "/var/lib/containers",
    "/var/lib/etcd",
    "/var/log/pods",
    "/run",
];
const LEAST_BYTES: u64 = 4 << 20;
const LEAST_INODES: u64 = 16;
/// In KiB: the default threshold of the kubelet.
const LEAST_MEMORY: u64 = 100 << 10;
/// In seconds.
const LARGE_SKEW: u64 = 120;

fn disks(own: &Reading) -> Vec<Disk<'_>> {
    let settings = own
        .runtimes()
        .into_iter()
        .chain([KUBELET])
        .flat_map(|part| own.settings(part));
    let moved =
        settings.filter(|setting| ["root", "data-root", "root-dir"].contains(&setting.key.trim_start_matches('-')));
    let folders = moved.map(|setting| setting.value).chain(FOLDERS.map(str::to_owned));
    folders
        .filter_map(|folder| own.disk(&folder))
        .filter(|disk| disk.size > 0)
        .collect()
}

/// One that takes no more writes.
pub fn failed_disk(own: &Reading) -> Option<Disk<'_>> {
    let has_failed = |disk: &Disk<'_>| {
        disk.is_read_only || disk.free < LEAST_BYTES || (disk.inodes > 0 && disk.free_inodes < LEAST_INODES)
    };
    disks(own).into_iter().find(has_failed)
}

fn percent(free: u64, all: u64) -> u64 {
    free.saturating_mul(100).checked_div(all).unwrap_or(100)
}

pub fn disk(case: &Case<'_>) -> Option<Cause> {
    let own: &Reading = case.own;
    let fullest = || {
        let left = |disk: &Disk<'_>| percent(disk.free, disk.size).min(percent(disk.free_inodes, disk.inodes));
        // The kubelet keeps the condition for five minutes after its cause.
        disks(own)
            .into_iter()
            .min_by_key(left)
            .filter(|disk| left(disk) < 20 && case.symptom.text.ends_with("DiskPressure"))
    };
    let disk: Disk<'_> = failed_disk(own).or_else(fullest)?;
    let mount: String = quoted(disk.mount);
    if disk.is_read_only {
        let hint: String = format!(
            "check the disk before you mount it again; {}",
            on_node(&own.node, "journalctl -k -p err -n 20")
        );
        return Some(
            Cause::new(
                "read-only-disk",
                format!("the file system at {mount} is read-only"),
                hint,
            )
            .of_host(),
        );
    }
    let usage = |flag: &str| on_node(&own.node, &format!("du -xS {flag} {mount} | sort -h | tail"));
    if percent(disk.free_inodes, disk.inodes) < percent(disk.free, disk.size) {
        let text: String = format!(
            "the disk at {mount} is full: {} of {} inodes are free",
            disk.free_inodes, disk.inodes
        );
        return Some(
            Cause::new(
                "full-disk",
                text,
                format!("delete files; to find them, {}", usage("--inodes")),
            )
            .of_host(),
        );
    }
    let text: String = format!(
        "the disk at {mount} is full: {} of {} are free",
        human_bytes(disk.free),
        human_bytes(disk.size)
    );
    let cause = Cause::new(
        "full-disk",
        text,
        format!(
            "free space, or enlarge the disk; for its largest folders, {}",
            usage("-h")
        ),
    );
    let largest = own
        .ask("largest", disk.mount)
        .unwrap_or_default()
        .lines()
        .filter_map(|line| {
            let (size, path) = line.split_once(' ')?;
            Some(format!(
                "{path} has {}",
                human_bytes(size.parse::<u64>().ok()?.saturating_mul(1024))
            ))
        });
    Some(largest.fold(cause.of_host(), |cause, line| cause.showing(&line)))
}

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

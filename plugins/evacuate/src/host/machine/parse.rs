//! Turns the output of `read.sh` into facts.

use std::collections::BTreeMap;

use serde_json::Value;
use upkeep::{endpoint::Holder, ssh::sections, tls::Shown};

use super::boot;
use crate::host::facts::{CertificateNames, Machine, Manifests, Mount, Stage};

/// The content of a section. Empty if it is missing.
pub fn text(output: &[u8], kind: &str) -> String {
    let section = sections(output).into_iter().find(|section| section.kind == kind);
    section
        .map(|section| String::from_utf8_lossy(section.content).into_owned())
        .unwrap_or_default()
}

pub fn machine(output: &[u8]) -> Machine {
    let text = |kind: &str| text(output, kind);
    let lines = |kind: &str| text(kind).lines().map(str::to_owned).collect::<Vec<String>>();
    let has = |kind: &str| !text(kind).is_empty();
    let links = text("addresses");
    let addresses = || {
        links.lines().filter_map(|line| {
            let mut words = line.split_whitespace();
            Some((words.nth(1)?, words.nth(1)?.split('/').next()?.to_owned()))
        })
    };
    let services = boot::services(&text("services"), &text("selinux"), &text("selinux-config"));
    Machine {
        common: upkeep::machine::Machine::from_sections(&sections(output)),
        is_local: false,
        // Tenants can choose the addresses of Services.
        addresses: addresses()
            .filter(|(link, _)| !matches!(*link, "lo" | "kube-ipvs0"))
            .map(|(_, address)| address)
            .collect(),
        state: text("state").replace("offline", ""),

        swap: boot::swap(&text("fstab"), &text("swap-units"), &text("masked-swap")),
        is_swapping: has("swapping"),
        allows_swap: false,
        mounts: text("mounts").lines().filter_map(mount).collect(),
        kubelet_folder: text("kubelet-folder"),
        needs_reboot: has("needs-reboot").then(|| text("needs-reboot") == "yes"),
        kubeadm: upkeep::about::minor_number(&text("kubeadm")),
        has_crictl: has("crictl"),
        containers: text("containers").parse().ok(),
        lookalikes: lines("lookalikes"),
        files: lines("files").into_iter().collect(),
        ca: text("ca"),
        kubelet_config: serde_yaml::from_str(&text("kubelet-config")).unwrap_or_default(),
        server: text("server"),
        settings: lines("switches").into_iter().chain(services.daemons).collect(),
        available: services.available,
        dormant: services.dormant,
        holder: Holder::from_sections(&sections(output)),
        cpus: text("cpus").parse().ok(),
        memory: text("memory")
            .split_whitespace()
            .find_map(|word| Some(word.parse::<u64>().ok()? / 1024)),
        kubelet_words: text("kubelet-words").split_whitespace().map(str::to_owned).collect(),
        has_carried_files: has("carried"),
        has_pause_flag: has("pause-flag"),
        certificate_names: certificate_names(output),
        has_unclear_etcd: has("etcd-manifest") && etcd_folder(output).is_none(),
        kubelet_flags: flags(&text("kubelet-flags")),
        api_server_flags: flags(&text("api-server")),
        etcd_folder: text("etcd-folder"),
        has_etcd_data: has("etcd-data"),
        copies: lines("copies"),
        has_etcd_service: has("etcd-services"),
        port_user: text("port")
            .lines()
            .nth(1)
            .map(|line| line.split('"').nth(1).unwrap_or("another program").to_owned()),
        bridge: addresses()
            .find(|(link, _)| *link == "cni0")
            .map(|(_, address)| address),
        stage: match text("stage").as_str() {
            "" => Stage::Untouched,
            "joined" => Stage::Joined,
            _ => Stage::Changed,
        },
    }
}

/// Where its manifest puts the data of etcd.
pub fn etcd_folder(output: &[u8]) -> Option<String> {
    upkeep_etcd::data_folder(&text(output, "etcd-manifest"))
}

fn certificate_names(output: &[u8]) -> CertificateNames {
    let files = sections(output)
        .into_iter()
        .filter(|section| section.kind == "certificate");
    files
        .filter_map(|file| {
            Some((
                file.name.replace('/', "-"),
                Shown::all(file.content).into_iter().next()?.names,
            ))
        })
        .collect()
}

pub fn manifests(output: &[u8]) -> Manifests {
    let pods = sections(output).into_iter().filter_map(|section| {
        Some((
            section.name,
            serde_yaml::from_str::<Value>(&String::from_utf8_lossy(section.content)).ok()?,
        ))
    });
    pods.filter(|(_, pod)| pod["spec"]["containers"][0]["command"].is_array())
        .collect()
}

fn mount(line: &str) -> Option<Mount> {
    let (state, path) = line.split_once(' ')?;
    Some(Mount {
        path: path.to_owned(),
        is_network: state != "local",
        hangs: state == "hangs",
    })
}

fn flags(text: &str) -> BTreeMap<String, String> {
    let pairs = text
        .split([' ', '\n', '"', '\''])
        .filter_map(|word| word.strip_prefix("--")?.split_once('='));
    pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect()
}

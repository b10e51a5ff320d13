//! What the CNI of a node sends to other nodes, so that a firewall has to allow it. Pure.

use std::collections::BTreeSet;

use crate::facts::{Link, Local};

pub fn speaks_bgp(local: &Local) -> bool {
    let mut programs = local
        .listeners
        .iter()
        .filter(|listener| listener.port == 179)
        .flat_map(|listener| &listener.process);
    programs.any(|name| ["bird", "bird6", "kube-router"].contains(&name.as_str()))
}

/// `TCP port 179 (BGP) and IP protocol 4 (IPIP)`.
pub fn between_nodes(local: &Local) -> String {
    let mut all: BTreeSet<String> = local
        .links
        .iter()
        .filter(|link| link.is_up)
        .filter_map(tunnel)
        .collect();
    if all.is_empty() {
        all.insert("packets with the addresses of pods".to_owned());
    }
    all.extend(speaks_bgp(local).then(|| "TCP port 179 (BGP)".to_owned()));
    Vec::from_iter(all).join(" and ")
}

fn tunnel(link: &Link) -> Option<String> {
    match link.kind.as_str() {
        "vxlan" | "geneve" => Some(format!("UDP port {} ({})", link.settings.get("port")?, link.name)),
        "ipip" if !link.addresses.is_empty() => Some("IP protocol 4 (IPIP)".to_owned()),
        "wireguard" => Some(format!("the UDP port of {} (WireGuard)", link.name)),
        _ => None,
    }
}

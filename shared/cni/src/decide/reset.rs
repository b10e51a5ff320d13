//! What `kubeadm reset` leaves of the network. Here, kube-proxy and the shared plugins count as CNIs.

use std::{collections::BTreeMap, net::SocketAddr};

use super::{
    Item,
    plan::{Batch, Tool},
    target::Target,
};
use crate::{
    catalogue::{Catalogue, LinkPattern, PLUGIN_FOLDERS, Role},
    facts::{Family, Local},
};

const PROXY: &str = "kube-proxy";
pub(crate) const BRIDGE: &str = "cni0";
/// kube-proxy gives this link the address of each Service.
pub(crate) const IPVS_LINK: &str = "kube-ipvs0";

/// The catalogue for a machine that has left its cluster.
pub fn catalogue(usual: &Catalogue, local: &Local) -> Catalogue {
    let is_bridge_free = local.links.iter().all(|link| link.master.as_deref() != Some(BRIDGE));
    let mut catalogue = usual.clone();
    for entry in &mut catalogue.entries {
        // The bridge alone is no sign of Flannel, and its address can be from an earlier cluster.
        entry.links.retain(|link| !link.name.matches(BRIDGE));
        // The site can have the same routes. A leftover link does not make them those of a CNI.
        let mut active = local.configs.first().into_iter().flat_map(|config| &config.plugins);
        if !active.any(|plugin| entry.plugins.contains(&plugin.kind)) {
            entry.node_routes = None;
        }
        if entry.name == PROXY {
            (entry.role, entry.title) = (Role::Cni, "the pod network".to_owned());
            entry.links.extend(bridge().filter(|_| is_bridge_free));
        } else if entry.name == "cni-plugins" && !has_other_containers(usual, local) {
            entry.role = Role::Cni;
            entry.configs.clear();
        }
    }
    catalogue
}

fn bridge() -> Option<LinkPattern> {
    Some(LinkPattern {
        name: BRIDGE.to_owned().try_into().ok()?,
        kind: "bridge".to_owned(),
        master: None,
        settings: BTreeMap::new(),
        needs_pod_address: false,
        original: None,
    })
}

/// Deletes the ports of the bridge that lead to no container. The network namespace of a pod outlives it while the kernel
/// still tries to close a connection. Both arguments are output of `ip -o link`: for the ports, and in all namespaces in use.
pub(crate) fn abandoned_ports(ports: &str, peers: &str) -> Option<Batch> {
    let deletions = ports.lines().filter_map(|line| {
        let (index, rest) = line.split_once(": ")?;
        let (name, _) = rest.split_once("@if")?;
        let is_of_plugin: bool = name.strip_prefix("veth")?.chars().all(|c| c.is_ascii_hexdigit());
        (is_of_plugin && !peers.contains(&format!("@if{index}:"))).then(|| format!("link delete {name}\n"))
    });
    let input: String = deletions.collect();
    (!input.is_empty()).then(|| Batch::new(Tool::Ip(Family::V4), input))
}

/// Podman and nerdctl use the chains of the shared plugins, too. Rules and saved results name their network.
fn has_other_containers(catalogue: &Catalogue, local: &Local) -> bool {
    let first = local
        .configs
        .first()
        .map(|config| config.network.as_str())
        .filter(|name| !matches!(*name, "podman" | "bridge"));
    let is_other = |network: &str| {
        network != "cni-loopback"
            && Some(network) != first
            && !catalogue
                .cnis()
                .flat_map(|entry| &entry.networks)
                .any(|own| own == network)
    };
    let mut comments = local
        .tables
        .iter()
        .flat_map(|table| &table.rules)
        .flat_map(|rule| rule.comments());
    local.cache.iter().any(|result| is_other(&result.network))
        || comments.any(|comment| {
            comment
                .split_once("name: \"")
                .and_then(|(_, rest)| rest.split('"').next())
                .is_some_and(is_other)
        })
}

/// Everything that such a catalogue can remove.
pub fn target(catalogue: &Catalogue) -> Option<Target<'_>> {
    Some(Target {
        entry: catalogue.entry(PROXY)?,
        parts: catalogue.cnis().filter(|entry| entry.name != PROXY).collect(),
    })
}

/// A package can have installed a plugin, and a renamed configuration must not become active.
pub fn stays(local: &Local, item: &Item) -> bool {
    let mut folders = local
        .runtime
        .plugin_folders
        .iter()
        .map(String::as_str)
        .chain(PLUGIN_FOLDERS);
    match item {
        Item::File(path) => folders.any(|folder| std::path::Path::new(path).starts_with(folder)),
        item => matches!(item, Item::Renamed(..)),
    }
}

/// Deletes the IPVS services of kube-proxy. `saved` is the output of `ipvsadm -S -n` and `ipset save`.
///
/// Keepalived and kube-vip have services too. Those of kube-proxy have an address of its link, or an address of the node
/// and a port in its sets.
pub fn ipvs(local: &Local, saved: &str) -> Option<Batch> {
    let lines: Vec<Vec<&str>> = saved.lines().map(|line| line.split_whitespace().collect()).collect();
    let is_own = |protocol: &str, service: SocketAddr| {
        let (address, port) = (format!("{}/", service.ip()), service.port().to_string());
        let is_node_port = || {
            lines.iter().any(|words| matches!(words[..], ["add", set, entry, ..] if set.starts_with("KUBE-") && set.contains(&format!("NODE-PORT-{protocol}")) && entry.rsplit(':').next() == Some(&port)))
        };
        let mut links = local
            .links
            .iter()
            .filter(|link| link.addresses.iter().any(|own| own.starts_with(&address)));
        links.any(|link| link.name == IPVS_LINK || is_node_port())
    };
    let deletions = lines.iter().filter_map(|words| {
        let ["-A", flag, service, ..] = words[..] else {
            return None;
        };
        let (_, protocol) = [("-t", "TCP"), ("-u", "UDP"), ("--sctp-service", "SCTP")]
            .into_iter()
            .find(|(known, _)| *known == flag)?;
        is_own(protocol, service.parse().ok()?).then(|| format!("-D {flag} {service}\n"))
    });
    let input: String = deletions.collect();
    (!input.is_empty()).then(|| Batch::new(Tool::Ipvsadm, input))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::{CachedResult, Link};

    #[test]
    fn only_the_ipvs_services_of_kube_proxy_are_deleted() {
        let link = |name: &str, address: &str| Link {
            name: name.to_owned(),
            addresses: vec![address.to_owned()],
            ..Link::default()
        };
        let local = Local {
            links: vec![link(IPVS_LINK, "10.96.0.1/32"), link("eth0", "192.0.2.1/24")],
            ..Local::default()
        };
        let saved = [
            "-A -t 10.96.0.1:443 -s rr",
            "-A -t 192.0.2.1:30080 -s rr",
            "-A -u 192.0.2.1:30080 -s rr",
            "-A -t 192.0.2.1:80 -s rr",
            "-A -t 10.96.0.10:30080 -s rr",
            "-A -f 1 -s rr",
            "add KUBE-NODE-PORT-TCP 30080",
        ];
        assert_eq!(
            ipvs(&local, &saved.join("\n")),
            Some(Batch::new(
                Tool::Ipvsadm,
                "-D -t 10.96.0.1:443\n-D -t 192.0.2.1:30080\n"
            ))
        );
    }

    #[test]
    fn a_port_stays_while_a_namespace_in_use_has_its_peer() {
        let ports: &str = "7: veth0a@if2: <UP>\n71: veth0b@if2: <UP>\n8: eth1: <UP>\n9: vethsite@if2: <UP>";
        assert_eq!(
            abandoned_ports(ports, "1: lo: <UP>\n2: eth0@if71: <UP>"),
            Some(Batch::new(Tool::Ip(Family::V4), "link delete veth0a\n"))
        );
    }

    #[test]
    fn what_other_containers_use_stays() -> upkeep::Result<()> {
        let (usual, mut local) = (Catalogue::built_in()?, Local::default());
        let removes = |local: &Local| {
            let catalogue = catalogue(&usual, local);
            [
                catalogue.cnis().any(|entry| entry.name == "cni-plugins"),
                catalogue
                    .cnis()
                    .flat_map(|entry| &entry.links)
                    .any(|link| link.name.matches(BRIDGE)),
            ]
        };
        assert_eq!(removes(&local), [true; 2]);
        local.cache.push(CachedResult {
            network: "podman".to_owned(),
            ..CachedResult::default()
        });
        local.links.push(Link {
            master: Some(BRIDGE.to_owned()),
            ..Link::default()
        });
        assert_eq!(removes(&local), [false; 2]);
        Ok(())
    }
}

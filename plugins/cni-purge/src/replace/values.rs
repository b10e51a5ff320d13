//! The Helm values with which Cilium runs beside the source in this cluster, and whether it has them. Pure.

use std::net::Ipv4Addr;

use ipnet::Ipv4Net;
use serde_json::{Value, json};
use upkeep_network::checks::overhead;

use super::facts::{Cilium, Facts, NAME};
use crate::facts::RangeSource;

/// A value of the chart, and what it becomes in `cilium-config`.
pub struct Setting {
    pub path: &'static str,
    pub value: Value,
    pub key: &'static str,
    pub text: String,
}

fn setting(path: &'static str, key: &'static str, value: Value) -> Setting {
    Setting {
        path,
        key,
        text: value.as_str().map_or_else(|| value.to_string(), str::to_owned),
        value,
    }
}

fn is_of_cilium(link: &str) -> bool {
    link.starts_with("cilium_") || link.starts_with("lxc")
}

pub fn overlaps(one: &Ipv4Net, other: &Ipv4Net) -> bool {
    one.contains(other) || other.contains(one)
}

/// The first private range that is not in use. Each node gets 256 addresses, and the cluster can double.
pub fn free_range(used: &[Ipv4Net], nodes: usize) -> Option<Ipv4Net> {
    let length = u8::try_from(24_u32.saturating_sub((nodes * 2).max(256).next_power_of_two().ilog2())).ok()?;
    let private = [
        "10.245.0.0/16",
        "10.248.0.0/13",
        "10.128.0.0/9",
        "172.24.0.0/13",
        "100.64.0.0/10",
    ];
    let mut candidates = private
        .iter()
        .filter_map(|range| range.parse::<Ipv4Net>().ok()?.subnets(length).ok())
        .flatten();
    candidates.find(|range| !used.iter().any(|used| overlaps(range, used)))
}

impl Facts<'_> {
    /// A range and a port that Cilium has already stay, if they are free. Nothing if no range is free.
    pub fn settings(&self) -> Option<Vec<Setting>> {
        let used = self.used_ranges();
        let own =
            self.cilium.as_ref().map(Cilium::ranges).filter(|own| {
                !own.is_empty() && !own.iter().any(|range| used.iter().any(|used| overlaps(range, used)))
            });
        let ranges = own.or_else(|| free_range(&used, self.cluster.nodes.len()).map(|range| vec![range]))?;
        let ranges: Vec<String> = ranges.iter().map(Ipv4Net::to_string).collect();
        let number = |key: &str| {
            self.cilium
                .as_ref()?
                .setting(key)
                .parse::<u16>()
                .ok()
                .filter(|number| *number > 0)
        };
        let port = number("tunnel-port")
            .into_iter()
            .chain(8473..9000)
            .find(|port| self.is_free(*port))?;
        let mut all = vec![
            setting("ipam.mode", "ipam", json!("cluster-pool")),
            Setting {
                text: ranges.join(" "),
                ..setting(
                    "ipam.operator.clusterPoolIPv4PodCIDRList",
                    "cluster-pool-ipv4-cidr",
                    json!(ranges),
                )
            },
            setting("routingMode", "routing-mode", json!("tunnel")),
            setting("tunnelPort", "tunnel-port", json!(port)),
            setting("cni.customConf", "custom-cni-conf", json!(true)),
            Setting {
                text: String::new(),
                ..setting("cni.uninstall", "cni-uninstall", json!(false))
            },
            setting("policyEnforcementMode", "enable-policy", json!("never")),
            setting("bpf.hostLegacyRouting", "enable-host-legacy-routing", json!(true)),
            Setting {
                text: "0".to_owned(),
                ..setting(
                    "operator.unmanagedPodWatcher.restart",
                    "unmanaged-pod-watcher-interval",
                    json!(false),
                )
            },
        ];
        all.extend(self.mtu().map(|mtu| {
            setting(
                "MTU",
                "mtu",
                json!(number("mtu").map_or(mtu, |own| mtu.min(own.into()))),
            )
        }));
        all.extend(self.unmasked().map(|range| {
            setting(
                "ipv4NativeRoutingCIDR",
                "ipv4-native-routing-cidr",
                json!(range.to_string()),
            )
        }));
        all.extend(
            self.needs_portmap()
                .then(|| setting("cni.chainingMode", "cni-chaining-mode", json!("portmap"))),
        );
        Some(all)
    }

    /// The range to which Cilium sends with the addresses of its pods, so that the policies of Calico recognise them. It can
    /// have only one.
    pub fn unmasked(&self) -> Option<Ipv4Net> {
        let ranges = Ipv4Net::aggregate(&self.source_ranges().filter_map(|range| range.parse().ok()).collect());
        (self.source.traits.pools && ranges.len() == 1).then(|| ranges[0])
    }

    /// VPNs replace the default route by wide ones, which do not count.
    fn used_ranges(&self) -> Vec<Ipv4Net> {
        let configured = self
            .cluster
            .ranges
            .iter()
            .filter(|range| !matches!(&range.source, RangeSource::IpPool(name) if name.starts_with(NAME)));
        let on_nodes = self.nodes.iter().flat_map(|(_, local)| {
            let routes = local
                .routes
                .iter()
                .filter(|route| !route.device.as_deref().is_some_and(is_of_cilium));
            let links = local.links.iter().filter(|link| !is_of_cilium(&link.name));
            routes
                .map(|route| &route.destination)
                .chain(links.flat_map(|link| &link.addresses))
        });
        let all = configured
            .map(|range| &range.range)
            .chain(on_nodes)
            .chain([&self.service]);
        let ranges = all.filter_map(|text| {
            text.parse()
                .ok()
                .or_else(|| text.parse::<Ipv4Addr>().ok().map(Ipv4Net::from))
        });
        Ipv4Net::aggregate(&ranges.filter(|range| range.prefix_len() >= 8).collect())
    }

    fn is_free(&self, port: u16) -> bool {
        self.nodes.iter().all(|(_, local)| {
            let mut tunnels = local
                .links
                .iter()
                .filter(|link| link.settings.get("port") == Some(&port.to_string()))
                .peekable();
            let has_listener = local
                .listeners
                .iter()
                .any(|listener| listener.protocol == "udp" && listener.port == port);
            (tunnels.peek().is_some() || !has_listener) && tunnels.all(|link| is_of_cilium(&link.name))
        })
    }

    /// That of the network between the nodes. The tunnels of Calico can know of a lower one than the cards.
    fn mtu(&self) -> Option<u64> {
        let is_internal = |address: &String| {
            self.cluster
                .nodes
                .iter()
                .flat_map(|node| &node.addresses)
                .any(|own| address.split('/').next() == Some(own))
        };
        let links = self.nodes.iter().flat_map(|(_, local)| &local.links);
        links
            .filter_map(|link| {
                Some(link.mtu + overhead(link).or_else(|| link.addresses.iter().any(is_internal).then_some(0))?)
            })
            .min()
    }

    /// Beside kube-proxy, Cilium ignores host ports.
    fn needs_portmap(&self) -> bool {
        let mut plugins = self
            .nodes
            .iter()
            .flat_map(|(_, local)| &local.configs)
            .flat_map(|config| &config.plugins);
        self.cilium
            .as_ref()
            .is_none_or(|cilium| cilium.setting("kube-proxy-replacement") != "true")
            && plugins.any(|plugin| plugin.kind == "portmap")
    }
}

/// As a file for `helm --values`.
pub fn document(settings: &[Setting]) -> Value {
    // If the agents cannot start, their taints would keep all new pods from the nodes.
    let mut values = json!({"operator": {"setNodeTaints": false}});
    for Setting { path, value, .. } in settings {
        *path.split('.').fold(&mut values, |values, key| &mut values[key]) = value.clone();
    }
    values
}

/// What an installed Cilium has wrong.
pub fn differences(settings: &[Setting], cilium: &Cilium<'_>) -> Vec<String> {
    let wrong = settings
        .iter()
        .filter(|setting| cilium.setting(setting.key) != setting.text);
    wrong
        .map(|Setting { path, value, key, .. }| {
            format!(
                "{path} has to be {value}, but cilium-config has {key}: {:?}",
                cilium.setting(key)
            )
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_range_is_free_and_large_enough() {
        for (used, nodes, free) in [
            ("10.244.0.0/16", 3, "10.245.0.0/16"),
            ("10.245.7.1/32", 3, "10.248.0.0/16"),
            ("10.244.0.0/16", 500, "10.248.0.0/14"),
            ("10.0.0.0/8", 3, "172.24.0.0/16"),
        ] {
            assert_eq!(free_range(&Vec::from_iter(used.parse()), nodes), free.parse().ok());
        }
    }
}

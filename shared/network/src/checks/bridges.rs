//! C07 and C24: a bridge that has kept an address of an old range. No new pod starts on its node.

use std::net::IpAddr;

use ipnet::IpNet;
use serde_json::Value;
use upkeep::{
    hint::{Hints, on_node, run},
    ui::command,
};

use super::{Node, Scene, steps};
use crate::{
    decide::{
        configs::current,
        plan::{Batch, Tool},
    },
    facts::{Cluster, Family, Plugin},
    problem::Problem,
    remedy::Remedy,
    topic::Topic,
};

/// The bridge that the bridge plugin creates by default.
const DEFAULT: &str = "cni0";

/// C07 for `cni0`, C24 for other bridges.
pub fn old_address(scene: &Scene<'_>, node: &Node<'_>) -> Option<Problem> {
    let mut plugins = current(node.local)?.plugins.iter();
    let plugin: &Plugin = plugins.find(|plugin| ["bridge", "flannel"].contains(&plugin.kind.as_str()))?;
    let bridge: &str = plugin.bridge.as_deref().unwrap_or(DEFAULT);
    let link = node.link(bridge)?;
    let ranges: Vec<IpNet> = ranges(plugin, scene.cluster, node.name);
    let mut addresses = link.addresses.iter().filter_map(|text| text.parse::<IpNet>().ok());
    let old: IpNet = addresses.find(|address| is_outside(address.addr(), &ranges))?;
    let text: String = format!(
        "{bridge} has the address {old}, but its pods get addresses from {}",
        texts(&ranges)
    );
    let problem = Problem::new(
        if bridge == DEFAULT { "C07" } else { "C24" },
        Topic::Plugin,
        node.name,
        text,
    );
    let delete: Hints = on_node(node.name, command("ip link del", [bridge]));
    if node
        .local
        .links
        .iter()
        .any(|port| port.master.as_deref() == Some(bridge))
    {
        return Some(problem.hint(run("empty the node", steps::evacuate(node.name)).then(delete)));
    }
    let remedy: Option<Remedy> = (bridge == DEFAULT && link.kind == "bridge").then(|| delete_address(old));
    Some(
        problem
            .hint(delete.and("the next pod creates it again"))
            .repaired_by(remedy),
    )
}

/// The plugin adds the right one for the next pod.
fn delete_address(old: IpNet) -> Remedy {
    let family = if old.addr().is_ipv4() { Family::V4 } else { Family::V6 };
    let ip = |verb: &str| {
        vec![Batch::new(
            Tool::Ip(family),
            format!("address {verb} {old} dev {DEFAULT}\n"),
        )]
    };
    Remedy::OnNode {
        text: format!("delete the old address {old} of {DEFAULT}"),
        batches: ip("del"),
        undo: ip("add"),
    }
}

/// The ranges of the configuration, else those of the node.
fn ranges(plugin: &Plugin, cluster: &Cluster, node: &str) -> Vec<IpNet> {
    let raw: Value = serde_json::from_str(&plugin.raw).unwrap_or_default();
    let ipam = &raw["ipam"];
    let sets = ipam["ranges"].as_array().into_iter().flatten();
    let sets = sets.filter_map(Value::as_array).flatten().map(|range| &range["subnet"]);
    let configured = sets.chain([&ipam["subnet"]]).filter_map(Value::as_str);
    // `usePodCidr` is no range.
    let configured: Vec<IpNet> = configured.filter_map(|text| text.parse().ok()).collect();
    if !configured.is_empty() {
        return configured;
    }
    let mut nodes = cluster.nodes.iter();
    let of_node = nodes.find(|known| known.name == node).map(|known| &known.pod_ranges);
    let of_node = of_node.into_iter().flatten();
    of_node.filter_map(|text| text.parse().ok()).collect()
}

/// Whether there are ranges of its family, and none contains it. Each link has an IPv6 address of its own (`fe80::`).
fn is_outside(address: IpAddr, ranges: &[IpNet]) -> bool {
    let is_same = |range: &&IpNet| range.addr().is_ipv4() == address.is_ipv4();
    let mut ranges = ranges.iter().filter(is_same).peekable();
    let is_link_local = matches!(address, IpAddr::V6(address) if address.is_unicast_link_local());
    !is_link_local && ranges.peek().is_some() && !ranges.any(|range| range.contains(&address))
}

fn texts(ranges: &[IpNet]) -> String {
    let texts: Vec<String> = ranges.iter().map(ToString::to_string).collect();
    texts.join(", ")
}

#[cfg(test)]
mod tests {
    use super::{
        super::testing::{Case, link, with_flannel},
        *,
    };

    fn flannel(pod_range: &str) -> Case {
        let mut case = Case::of(with_flannel());
        case.cluster.nodes[0].pod_ranges = vec![pod_range.to_owned()];
        case
    }

    #[test]
    fn c07_cni0_has_the_address_of_another_node() {
        let found = flannel("10.244.3.0/24").found("C07");
        assert_eq!(
            found[0].evidence,
            "node node1: cni0 has the address 10.244.1.1/24, but its pods get addresses from 10.244.3.0/24"
        );
        assert!(found[0].hints.to_string().starts_with("on node node1, as root"));
        assert!(flannel("10.244.1.0/24").found("C07").is_empty());
        assert!(flannel("fd00::/64").found("C07").is_empty(), "another family");
        assert!(Case::of(with_flannel()).found("C07").is_empty(), "unknown ranges");
    }

    #[test]
    fn c07_pods_still_use_the_bridge() {
        let mut case = flannel("10.244.3.0/24");
        let mut port = link("veth1", "veth", &[]);
        port.master = Some(DEFAULT.to_owned());
        if let Ok(local) = &mut case.machines[0].local {
            local.links.push(port);
        }
        let found = case.found("C07");
        assert!(found[0].hints.to_string().starts_with("empty the node"));
    }

    #[test]
    fn c24_the_bridge_of_kube_router() {
        let with_address = |address: &str| {
            let mut local = with_flannel();
            local.configs[0].plugins = vec![Plugin {
                kind: "bridge".to_owned(),
                bridge: Some("kube-bridge".to_owned()),
                raw: r#"{"type": "bridge", "ipam": {"type": "host-local", "subnet": "10.244.5.0/24"}}"#.to_owned(),
                ..Plugin::default()
            }];
            local
                .links
                .push(link("kube-bridge", "bridge", &[address, "fe80::1/64"]));
            Case::of(local)
        };
        assert!(
            with_address("10.244.2.1/24").found("C24")[0]
                .evidence
                .contains("kube-bridge has the address")
        );
        assert!(with_address("10.244.2.1/24").found("C07").is_empty());
        assert!(with_address("10.244.5.1/24").found("C24").is_empty());
    }
}

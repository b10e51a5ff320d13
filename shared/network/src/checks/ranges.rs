//! C06: addresses of pods that something else uses as well.

use ipnet::IpNet;
use upkeep::finding::Severity;

use super::{
    Scene,
    cidrs::{NEW_POOL, new_pool},
};
use crate::{
    facts::{AddressRange, Cluster, ClusterNode, Link, Local, RangeSource},
    problem::Problem,
    topic::Topic,
};

/// Kinds of links that lead to other machines: cards, and what combines or divides them.
const CARDS: [&str; 3] = ["", "vlan", "bond"];
/// The beginnings of the names of bridges that other programs create.
const BRIDGES: [&str; 3] = ["docker", "br-", "virbr"];

fn parsed(range: &AddressRange) -> Option<(IpNet, String)> {
    let source = match &range.source {
        RangeSource::IpPool(name) => format!("IPPool {name}"),
        RangeSource::Flannel => "the network of Flannel".to_owned(),
        RangeSource::PodSubnet => "podSubnet of kubeadm".to_owned(),
        RangeSource::ServiceSubnet => "serviceSubnet of kubeadm".to_owned(),
        // Nobody has configured it.
        RangeSource::Node { .. } => return None,
    };
    Some((range.range.parse().ok()?, format!("{} ({source})", range.range)))
}

/// The ranges that CNIs use. That of kubeadm counts only without others, because some CNIs ignore it.
fn of_pods(cluster: &Cluster) -> Vec<(IpNet, String)> {
    let with = |is_wanted: fn(&RangeSource) -> bool| -> Vec<(IpNet, String)> {
        let ranges = cluster.ranges.iter().filter(|range| is_wanted(&range.source));
        ranges.filter_map(parsed).collect()
    };
    let own = with(|source| matches!(source, RangeSource::IpPool(_) | RangeSource::Flannel));
    match own.is_empty() {
        true => with(|source| *source == RangeSource::PodSubnet),
        false => own,
    }
}

pub(super) fn overlap(one: &IpNet, other: &IpNet) -> bool {
    one.contains(other) || other.contains(one)
}

/// C06: pods and Services, pods and nodes, pods and other networks of a node.
pub fn overlaps(scene: &Scene<'_>) -> Vec<Problem> {
    let cluster = scene.cluster;
    let pods = of_pods(cluster);
    let services = cluster
        .ranges
        .iter()
        .filter(|range| range.source == RangeSource::ServiceSubnet);
    let mut problems: Vec<Problem> = Vec::new();
    for (service, service_title) in services.filter_map(parsed) {
        for (_, pod_title) in pods.iter().filter(|(pod, _)| overlap(pod, &service)) {
            let text = format!("the addresses of pods {pod_title} overlap with those of Services {service_title}");
            problems.push(Problem::of_cluster("C06", Topic::Overlap, text).hint(new_pool(scene)));
        }
    }
    problems.extend(cluster.nodes.iter().filter_map(|node| {
        own_address(scene, &pods, node).or_else(|| other_network(&pods, &node.name, scene.local(&node.name)?))
    }));
    problems
}

fn own_address(scene: &Scene<'_>, pods: &[(IpNet, String)], node: &ClusterNode) -> Option<Problem> {
    let mut addresses = node
        .addresses
        .iter()
        .filter_map(|text| text.parse::<std::net::IpAddr>().ok());
    addresses.find_map(|address| {
        let (_, title) = pods.iter().find(|(range, _)| range.contains(&address))?;
        let text = format!("the addresses of pods {title} include that of the node");
        Some(Problem::new("C06", Topic::Overlap, &node.name, text).hint(new_pool(scene)))
    })
}

/// A network that the node reaches without a gateway.
fn other_network(pods: &[(IpNet, String)], node: &str, local: &Local) -> Option<Problem> {
    let is_foreign = |link: &Link| {
        let is_bridge = BRIDGES.iter().any(|name| link.name.starts_with(name));
        link.name != "lo" && (CARDS.contains(&link.kind.as_str()) || is_bridge)
    };
    let routes = local
        .routes
        .iter()
        .filter(|route| route.protocol == "kernel" && route.table == "main");
    let mut networks = routes.filter_map(|route| {
        let device = route.device.as_ref()?;
        let link = local.links.iter().find(|link| link.name == *device)?;
        let network: IpNet = route.destination.parse().ok()?;
        is_foreign(link).then_some((network, device))
    });
    networks.find_map(|(network, device)| {
        let (_, title) = pods.iter().find(|(range, _)| overlap(range, &network))?;
        let text = format!("the addresses of pods {title} overlap with the network {network} of {device}");
        Some(
            Problem::new("C06", Topic::Other, node, text)
                .severity(Severity::Warning)
                .hint(NEW_POOL),
        )
    })
}

/// The network of Flannel that lacks the pod CIDR of a node, and the text of that finding.
pub(super) fn flannel_mismatch(cluster: &Cluster, node: &ClusterNode) -> Option<(IpNet, String)> {
    let networks = cluster
        .ranges
        .iter()
        .filter(|range| range.source == RangeSource::Flannel);
    let networks: Vec<IpNet> = networks.filter_map(|range| range.range.parse().ok()).collect();
    let mut ranges = node.pod_ranges.iter().filter_map(|text| text.parse::<IpNet>().ok());
    let (range, network) = ranges.find_map(|range| {
        let is_same = |network: &&IpNet| network.addr().is_ipv4() == range.addr().is_ipv4();
        let mut same = networks.iter().filter(is_same);
        let first = same.next()?;
        let contains = |network: &IpNet| network.contains(&range);
        (!contains(first) && !same.any(contains)).then_some((range, *first))
    })?;
    // With the CIDR of kubeadm, all nodes share one finding.
    let mut wider = cluster
        .ranges
        .iter()
        .filter_map(parsed)
        .filter(|(whole, _)| whole.contains(&range));
    let range: String = wider.next().map_or_else(|| range.to_string(), |(_, title)| title);
    Some((
        network,
        format!("its pods get addresses from {range}, but Flannel connects only {network}"),
    ))
}

#[cfg(test)]
mod tests {
    use super::{
        super::testing::{Case, agent, link, local},
        *,
    };
    use crate::facts::Route;

    fn with_pool(local: Local, pool: &str) -> Case {
        let mut case = Case::of(local);
        case.cluster.ranges = vec![
            AddressRange {
                range: pool.to_owned(),
                source: RangeSource::IpPool("default".to_owned()),
            },
            AddressRange {
                range: "10.96.0.0/12".to_owned(),
                source: RangeSource::ServiceSubnet,
            },
        ];
        case
    }

    fn said(case: &Case) -> Vec<String> {
        let found = case.found("C06").into_iter();
        found.map(|finding| finding.evidence).collect()
    }

    #[test]
    fn c06_pods_services_and_nodes() {
        assert_eq!(
            said(&with_pool(local(), "10.100.0.0/16")),
            [
                "the addresses of pods 10.100.0.0/16 (IPPool default) overlap with those of Services 10.96.0.0/12 (serviceSubnet of kubeadm)"
            ]
        );
        assert_eq!(
            said(&with_pool(local(), "10.0.0.0/16")),
            ["node node1: the addresses of pods 10.0.0.0/16 (IPPool default) include that of the node"]
        );
        assert!(said(&with_pool(local(), "10.244.0.0/16")).is_empty());
    }

    #[test]
    fn c06_other_networks_of_a_node() {
        let with_route = |device: &str, kind: &str| {
            let mut local = local();
            local.links.push(link(device, kind, &["172.17.0.1/16"]));
            local.routes = vec![Route {
                destination: "172.17.0.0/16".to_owned(),
                device: Some(device.to_owned()),
                protocol: "kernel".to_owned(),
                table: "main".to_owned(),
                ..Route::default()
            }];
            with_pool(local, "172.16.0.0/12")
        };
        assert!(
            said(&with_route("docker0", "bridge"))[0].ends_with("overlap with the network 172.17.0.0/16 of docker0")
        );
        assert!(said(&with_route("cni0", "bridge")).is_empty(), "the bridge of the pods");
    }

    #[test]
    fn c06_flannel_has_another_network_than_kubeadm() {
        let mut case = Case::of(local());
        case.cluster.agents = vec![agent("kube-flannel-ds")];
        case.cluster.ranges = vec![AddressRange {
            range: "10.244.0.0/16".to_owned(),
            source: RangeSource::Flannel,
        }];
        case.cluster.nodes[0].pod_ranges = vec!["10.10.1.0/24".to_owned()];
        assert_eq!(
            said(&case),
            ["node node1: its pods get addresses from 10.10.1.0/24, but Flannel connects only 10.244.0.0/16"]
        );
        case.cluster.nodes[0].pod_ranges = vec!["10.244.1.0/24".to_owned()];
        assert!(said(&case).is_empty());
    }
}

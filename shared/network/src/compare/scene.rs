//! What a comparison gets: the released facts and the survey, joined by node.

use std::{collections::BTreeMap, net::IpAddr};

use ipnet::IpNet;

use crate::{
    facts::{Agent, Cluster, ClusterNode, Component, HostFacts, Link, Local, NotReady, Pod, Route, Survey},
    traffic::network,
};

pub struct Scene<'a> {
    pub cluster: &'a Cluster,
    pub survey: &'a Survey,
    /// Those that were read as root.
    pub(super) nodes: Vec<Node<'a>>,
    pods: BTreeMap<&'a str, Vec<&'a Pod>>,
}

pub(super) struct Node<'a> {
    pub name: &'a str,
    pub object: Option<&'a ClusterNode>,
    pub local: &'a Local,
    pub host: &'a HostFacts,
    /// Those of the main table, without the default one.
    routes: BTreeMap<IpNet, &'a Route>,
}

impl<'a> Scene<'a> {
    pub fn new(cluster: &'a Cluster, survey: &'a Survey, locals: impl Iterator<Item = (&'a str, &'a Local)>) -> Self {
        let nodes = locals.filter_map(|(name, local)| {
            // The kernel uses the first of several.
            let main = local.routes.iter().rev().filter(|route| route.table == "main");
            Some(Node {
                name,
                object: cluster.nodes.iter().find(|node| node.name == name),
                local,
                host: survey.hosts.get(name)?,
                routes: main
                    .filter_map(|route| Some((network(&route.destination)?, route)))
                    .collect(),
            })
        });
        let mut pods: BTreeMap<&str, Vec<&Pod>> = BTreeMap::new();
        for pod in &survey.pods {
            pods.entry(&pod.node).or_default().push(pod);
        }
        Self {
            cluster,
            survey,
            nodes: nodes.collect(),
            pods,
        }
    }

    pub(super) fn pods_on(&self, node: &str) -> impl Iterator<Item = &'a Pod> + use<'a, '_> {
        self.pods.get(node).into_iter().flatten().copied()
    }

    pub(super) fn pod(&self, node: &str, component: Component) -> Option<&'a Pod> {
        self.pods_on(node).find(|pod| pod.component == Some(component))
    }

    /// Its pod, if that is Ready. The status of the pods of a silent node is old.
    pub(super) fn working(&self, node: &str, component: Component) -> Option<&'a Pod> {
        self.pod(node, component)
            .filter(|pod| pod.is_ready && self.survey.not_ready.get(node) != Some(&NotReady::Silent))
    }

    /// The same if no other CNI runs there, so that the objects of this one say what the node needs.
    pub(super) fn only_cni(&self, node: &Node<'_>, component: Component) -> Option<&'a Pod> {
        let agents = self
            .pods_on(node.name)
            .filter(|pod| pod.component.is_some_and(Component::is_agent) && !pod.id.name.contains("multus"));
        self.working(node.name, component)
            .filter(|_| node.has_all_facts() && agents.count() == 1)
    }

    pub(super) fn daemon_set(&self, pod: &Pod) -> Option<&'a Agent> {
        let name: &str = pod.workload.as_ref()?.strip_prefix("daemonset/")?;
        self.cluster
            .agents
            .iter()
            .find(|agent| agent.namespace == pod.id.namespace && agent.name == name)
    }

    /// The pods whose sandboxes run, with their addresses.
    pub(super) fn running(&self, node: &Node<'_>) -> Vec<(&'a Pod, IpAddr)> {
        let runs = |pod: &&Pod| {
            node.local
                .runtime
                .sandboxes
                .iter()
                .any(|sandbox| sandbox.is_ready && sandbox.uid == pod.id.uid)
        };
        self.pods_on(node.name)
            .filter(runs)
            .filter_map(|pod| Some((pod, pod.address?)))
            .collect()
    }

    /// The other nodes on which this component works.
    pub(super) fn peers(&self, node: &Node<'_>, component: Component) -> impl Iterator<Item = &'a ClusterNode> {
        self.cluster
            .nodes
            .iter()
            .filter(move |other| other.name != node.name && self.working(&other.name, component).is_some())
    }
}

impl<'a> Node<'a> {
    /// Whether its interfaces and routes are read.
    pub fn has_all_facts(&self) -> bool {
        self.local.has_all_links() && self.local.has_all_ipv4_routes() && !self.routes.is_empty()
    }

    pub fn link(&self, name: &str) -> Option<&'a Link> {
        self.local.links.iter().find(|link| link.name == name)
    }

    pub fn link_with(&self, address: IpAddr) -> Option<&'a Link> {
        self.local.links.iter().find(|link| has_address(link, address))
    }

    /// The most specific one. The default route does not count.
    pub fn route(&self, address: IpAddr) -> Option<&'a Route> {
        std::iter::successors(Some(IpNet::from(address)), IpNet::supernet)
            .find_map(|cidr| self.routes.get(&cidr).copied())
    }

    pub fn lacks_interface(&self, pod: &Pod) -> bool {
        self.host
            .sandboxes
            .get(&pod.id.uid)
            .is_some_and(|all| all.iter().all(|one| one.lacks_interface))
    }
}

pub(super) fn has_address(link: &Link, address: IpAddr) -> bool {
    link.addresses
        .iter()
        .filter_map(|text| network(text))
        .any(|own| own.addr() == address)
}

/// Of IPv4.
pub(super) fn pod_cidr(node: &ClusterNode) -> Option<IpNet> {
    node.pod_ranges
        .iter()
        .filter_map(|text| network(text))
        .find(|cidr| cidr.addr().is_ipv4())
}

//! What a check gets: the facts, joined by node.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::IpAddr,
    sync::LazyLock,
};

use ipnet::IpNet;

use crate::{
    catalogue::{Catalogue, Entry},
    decide::{Claim, claim::claims},
    facts::{
        Agent, Cluster, ClusterNode, Component, Facts, HostFacts, Link, Local, NotReady, Pod, PodError, Route,
        traffic::network,
    },
    options::Scope,
};

/// What a check sees of a node whose second script has failed.
static UNREAD_HOST: LazyLock<HostFacts> = LazyLock::new(HostFacts::unread);

pub struct Scene<'a> {
    pub facts: &'a Facts,
    /// That of the facts.
    pub cluster: &'a Cluster,
    pub catalogue: &'a Catalogue,
    pub scope: &'a Scope,
    /// Those that were read as root.
    pub(super) nodes: Vec<Node<'a>>,
    /// The names of removed CNIs that pods still use. `--nodes-only` refuses their nodes.
    pub(super) in_use: BTreeSet<&'a str>,
    pods: BTreeMap<&'a str, Vec<&'a Pod>>,
}

pub(super) struct Node<'a> {
    pub name: &'a str,
    /// `None`: the machine belongs to no Node.
    pub object: Option<&'a ClusterNode>,
    pub local: &'a Local,
    pub host: &'a HostFacts,
    /// What on it belongs to which CNI.
    pub claims: Vec<Claim>,
    /// Those of the main table, without the default one.
    routes: BTreeMap<IpNet, &'a Route>,
}

impl<'a> Scene<'a> {
    pub fn new(facts: &'a Facts, catalogue: &'a Catalogue, scope: &'a Scope) -> Self {
        let cluster: &Cluster = &facts.cluster;
        let nodes = facts.locals().map(|(name, local)| {
            // The kernel uses the first of several.
            let main = local.routes.iter().rev().filter(|route| route.table == "main");
            Node {
                name,
                object: cluster.nodes.iter().find(|node| node.name == name),
                local,
                host: facts.hosts.get(name).unwrap_or(&UNREAD_HOST),
                claims: claims(local, cluster, catalogue).0,
                routes: main
                    .filter_map(|route| Some((network(&route.destination)?, route)))
                    .collect(),
            }
        });
        let mut pods: BTreeMap<&str, Vec<&Pod>> = BTreeMap::new();
        for pod in &facts.pods {
            pods.entry(&pod.node).or_default().push(pod);
        }
        let mut scene = Self {
            facts,
            cluster,
            catalogue,
            scope,
            nodes: nodes.collect(),
            in_use: BTreeSet::new(),
            pods,
        };
        scene.in_use = scene.nodes.iter().flat_map(|node| scene.used_on(node)).collect();
        scene
    }

    /// `None`: it was not read as root.
    pub(super) fn node(&self, name: &str) -> Option<&Node<'a>> {
        self.nodes.iter().find(|node| node.name == name)
    }

    pub(super) fn local(&self, node: &str) -> Option<&'a Local> {
        self.node(node).map(|node| node.local)
    }

    /// The DaemonSets of a CNI.
    pub(super) fn agents(&self, entry: &Entry) -> impl Iterator<Item = &'a Agent> {
        let agents = self.cluster.agents.iter();
        agents.filter(move |agent| entry.daemonsets.iter().any(|pattern| pattern.matches(&agent.name)))
    }

    /// The errors of pods that findings can be about, and that are not over. The API server keeps Events for an hour, also
    /// those about deleted nodes.
    pub(super) fn pod_errors(&self) -> impl Iterator<Item = &'a PodError> {
        let (nodes, errors) = (&self.cluster.nodes, self.cluster.pod_errors.iter());
        errors.filter(move |error| {
            // If the list of nodes could not be read, it is empty.
            let exists = nodes.is_empty() || nodes.iter().any(|node| node.name == error.node);
            exists && self.scope.has_node(&error.node) && !self.has_stopped(error)
        })
    }

    /// Whether a pod that could not stop has stopped since then: its node has no sandbox of it.
    fn has_stopped(&self, error: &PodError) -> bool {
        let Some(local) = self.local(&error.node).filter(|_| error.is_stopping) else {
            return false;
        };
        let is_known = !local.runtime.version.is_empty() && !local.unread.keys().any(|what| what.starts_with("crictl"));
        let mut sandboxes = local.runtime.sandboxes.iter();
        is_known && !sandboxes.any(|sandbox| sandbox.namespace == error.namespace && sandbox.pod == error.pod)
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
            .filter(|pod| pod.is_ready && self.facts.not_ready.get(node) != Some(&NotReady::Silent))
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

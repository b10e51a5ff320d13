//! The facts that show which CNI an item of a node belongs to.
//!
//! An item is an interface, a route, a rule or a file. An entry of the catalogue describes the items of one CNI, or of
//! another program such as kube-proxy.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::IpAddr,
};

use ipnet::IpNet;

use crate::{
    catalogue::{Catalogue, Entry, Pattern, Role},
    decide::embedded::process_of,
    facts::{AddressRange, Agent, Cluster, Local, RangeSource, Route, given_ranges},
};

/// One node, with the addresses that its pods and the other nodes use.
pub struct Context<'a> {
    /// The node.
    pub local: &'a Local,
    /// What the API server knows.
    pub cluster: &'a Cluster,
    catalogue: &'a Catalogue,
    /// The addresses of pods, from the API server and from the node itself.
    ranges: Vec<IpNet>,
    /// The addresses of pods that nodes show, by the addresses of these nodes.
    blocks: BTreeMap<IpAddr, Vec<IpNet>>,
    /// The addresses of nodes.
    nodes: BTreeSet<IpAddr>,
    /// The CNIs without a plugin of their own that have neither a link nor a configuration on the node.
    absent: Vec<&'a str>,
}

impl<'a> Context<'a> {
    /// A node of a cluster.
    pub fn new(local: &'a Local, cluster: &'a Cluster, catalogue: &'a Catalogue) -> Self {
        let of_nodes = given_ranges(&cluster.nodes).map(|(_, range)| range);
        let ranges = cluster.pools.iter().chain(of_nodes);
        let mut ranges: Vec<IpNet> = ranges.filter_map(|text| range(text)).collect();
        let mut blocks: BTreeMap<IpAddr, Vec<IpNet>> = BTreeMap::new();
        for AddressRange { range: text, source } in &cluster.ranges {
            if let RangeSource::Node {
                machine_id,
                ssh_address,
                address,
            } = source
                && let Some(block) = range(text)
            {
                if *machine_id == local.machine_id && *ssh_address == local.ssh_address {
                    ranges.push(block);
                }
                if let Ok(address) = address.parse() {
                    blocks.entry(address).or_default().push(block);
                }
            }
        }
        let nodes = cluster.nodes.iter().flat_map(|node| &node.addresses);
        let absent = catalogue.entries.iter();
        let absent = absent.filter(|entry| entry.plugins.is_empty() && !is_on(local, entry));
        Self {
            local,
            cluster,
            catalogue,
            ranges,
            blocks,
            nodes: nodes.filter_map(|text| text.parse().ok()).collect(),
            absent: absent.map(|entry| entry.name.as_str()).collect(),
        }
    }

    /// Whether pods in this network can belong to an entry. Others can use the same name: `mynet` of kube-router is also in
    /// the examples of CNI. So without a plugin of its own, something else of the entry has to be on the node.
    pub(crate) fn uses_network(&self, entry: &Entry, network: &str) -> bool {
        let mut networks = entry.networks.iter();
        networks.any(|own| own == network) && !self.absent.contains(&entry.name.as_str())
    }

    /// The entries that create such an item. If one of them is not a CNI, only that one, so that a removal keeps the item.
    pub fn owners(&self, creates: impl Fn(&Entry) -> bool) -> Vec<&'a Entry> {
        let entries = self.catalogue.entries.iter();
        let mut foreign = entries.clone().filter(|entry| entry.role == Role::Foreign);
        match foreign.find(|entry| creates(entry)) {
            Some(entry) => vec![entry],
            None => entries
                .filter(|entry| entry.role == Role::Cni && creates(entry))
                .collect(),
        }
    }

    /// All CNIs.
    pub fn cnis(&self) -> impl Iterator<Item = &'a Entry> + use<'a> {
        self.catalogue.entries.iter().filter(|entry| entry.role == Role::Cni)
    }

    /// The DaemonSets of an entry.
    pub fn agents(&self, entry: &'a Entry) -> impl Iterator<Item = &'a Agent> + use<'a> {
        let cluster = self.cluster;
        let agents = cluster.agents.iter();
        agents.filter(move |agent| cluster.is_cni(agent) && any(&entry.daemonsets, &agent.name))
    }

    /// Whether a process of an entry, or of a part of it, runs on the node.
    pub fn is_running(&self, entry: &Entry) -> bool {
        let parts = self.catalogue.entries.iter();
        let mut parts = parts.filter(|part| part.name == entry.name || entry.parts.contains(&part.name));
        parts.any(|part| process_of(part, self.local, self.cluster).is_some())
    }

    /// Whether an address or a range is completely in a range of pods. What other nodes show does not count.
    pub(crate) fn is_for_pods(&self, text: &str) -> bool {
        range(text).is_some_and(|inner| self.ranges.iter().any(|range| range.contains(&inner)))
    }

    /// Whether a route leads to pods. What another node shows only counts if that node is the next hop.
    pub(crate) fn leads_to_pods(&self, route: &Route) -> bool {
        let next_hop = route.gateway.as_ref().and_then(|gateway| gateway.parse().ok());
        let blocks = next_hop.and_then(|address: IpAddr| self.blocks.get(&address));
        let mut blocks = blocks.into_iter().flatten();
        self.is_for_pods(&route.destination)
            || range(&route.destination).is_some_and(|inner| blocks.any(|block| block.contains(&inner)))
    }

    /// Whether a range contains the address of a node.
    pub fn has_node(&self, range: &IpNet) -> bool {
        let mut nodes = self.nodes.range(range.network()..=range.broadcast());
        nodes.next().is_some()
    }

    /// The entry under which the items of an entry are listed. Canal consists of Calico and Flannel: on a node with
    /// Canal, nothing of these two is a leftover.
    pub fn listed(&self, entry: &'a Entry) -> &'a Entry {
        let mut entries = self.catalogue.entries.iter();
        let whole = entries.find(|whole| {
            whole.parts.contains(&entry.name)
                && self.is_installed(whole)
                // Both can be installed at the same time.
                && self.agents(entry).all(|agent| any(&whole.daemonsets, &agent.name))
        });
        whole.unwrap_or(entry)
    }

    /// Whether an entry has a DaemonSet, or a CNI configuration on the node. If a part has a DaemonSet of its own, the
    /// configuration is a leftover, for example after a migration from Canal to Flannel.
    fn is_installed(&self, entry: &'a Entry) -> bool {
        let renamed = self.cnis().flat_map(|other| &other.renames).flat_map(|ending| {
            self.local
                .files
                .keys()
                .filter_map(move |path| path.strip_suffix(ending))
        });
        let mut configs = self
            .local
            .configs
            .iter()
            .map(|config| config.path.as_str())
            .chain(renamed);
        let mut parts = self.cnis().filter(|part| entry.parts.contains(&part.name));
        self.agents(entry).next().is_some()
            || configs.any(|path| any(&entry.configs, file_name(path)))
                && !parts.any(|part| self.agents(part).next().is_some())
    }
}

/// Whether a node has a CNI configuration of an entry, or a link that nobody else creates.
fn is_on(local: &Local, entry: &Entry) -> bool {
    let mut configs = local.configs.iter();
    let patterns = entry.links.iter();
    let mut patterns = patterns.filter(|pattern| pattern.master.is_none() && !pattern.needs_pod_address);
    configs.any(|config| any(&entry.configs, file_name(&config.path)))
        || patterns.any(|pattern| {
            let mut links = local.links.iter();
            links.any(|link| pattern.kind == link.kind && pattern.name.matches(&link.name))
        })
}

/// Whether one of the patterns matches the whole name.
pub fn any(patterns: &[Pattern], name: &str) -> bool {
    patterns.iter().any(|pattern| pattern.matches(name))
}

/// A range, also from a single address.
pub fn range(text: &str) -> Option<IpNet> {
    let address = || text.parse::<IpAddr>().ok().map(IpNet::from);
    text.parse().ok().or_else(address)
}

/// The last part of a path.
pub fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or_default()
}

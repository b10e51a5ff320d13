//! The facts that only `doctor` reads, beside the released ones of the library. A new fact goes here.

mod configs;
mod details;
mod hosts;
mod pods;
pub mod rules;
mod services;
#[cfg(all(test, target_os = "linux"))]
#[allow(clippy::unwrap_used)]
pub mod tests;
mod upstreams;

use std::{collections::BTreeMap, net::SocketAddr, time::Duration};

use futures::future::join_all;
use k8s_openapi::api::core::v1::Node;
use kube::{ResourceExt as _, api::ListParams};
use serde_json::Value;
use upkeep::{Result, finding::Level, ssh::Script};

#[cfg(test)]
pub use self::services::Endpoint;
pub use upkeep_cni::facts::*;

pub use self::{
    configs::{ComponentConfig, FLANNEL_FILE, FLANNEL_MAP},
    details::{Details, RESOLVED},
    hosts::{HostFacts, Resolver, choices},
    pods::{Component, Pod},
    services::{Port, Service},
    upstreams::Upstreams,
};
use crate::{
    access::Access,
    decide::unread::{Unread, unread},
    gather::cluster::Reader,
    traffic::{CALICO_ADDRESS, FLANNEL_ADDRESS},
};

const SCRIPT: Script = Script::on_node(include_str!("survey.sh")).reading();
/// The default, for a user who may not read EndpointSlices.
const TYPHA_PORT: u16 = 5_473;

#[derive(Debug, Default)]
pub struct Survey {
    pub not_ready: BTreeMap<String, NotReady>,
    /// Those that have not ended, and are not being deleted.
    pub pods: Vec<Pod>,
    pub services: Vec<Service>,
    pub configs: Vec<ComponentConfig>,
    /// The IPPools of Calico.
    pub pools: Vec<Value>,
    pub hosts: BTreeMap<String, HostFacts>,
    /// Only for a few nodes with a finding.
    pub details: BTreeMap<String, Details>,
    /// By the UID of a pod of CoreDNS.
    pub upstreams: BTreeMap<String, Upstreams>,
    /// The rules of the nodes that have tables of their own in nftables. Only after a symptom.
    pub nftables: BTreeMap<String, String>,
    /// Only for the nodes whose rules differ from the Services, and only if the run may send packets.
    pub reached: Vec<Reached>,
    pub unread: Vec<Unread>,
}

/// A Service that has answered a pod of this node.
#[derive(Debug)]
pub struct Reached {
    pub node: String,
    pub service: SocketAddr,
    /// `tcp`.
    pub protocol: &'static str,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NotReady {
    Network,
    Other,
    Silent,
}

impl Survey {
    pub async fn read(access: &Access, limit: Duration) -> Result<Self> {
        let (survey, (hosts, gaps)) = futures::join!(Self::of_cluster(access), read_hosts(access, limit));
        let mut survey = Self { hosts, ..survey? };
        survey.unread.extend(gaps);
        Ok(survey)
    }

    async fn of_cluster(access: &Access) -> Result<Self> {
        let cluster: &Cluster = &access.cluster;
        // Without an API server, each request would take its whole time again.
        if cluster.unread.contains_key("nodes") {
            return Ok(Self::default());
        }
        let reader = Reader::new(access.api()?);
        let (not_ready, pods, pools) = futures::join!(
            reader.list("nodes", "/api/v1/nodes", ListParams::default(), not_ready),
            pods::read(&reader, cluster),
            reader.list(
                "ippools",
                "/apis/crd.projectcalico.org/v1/ippools",
                ListParams::default(),
                Some
            ),
        );
        let (services, configs) = futures::join!(services::read(&reader, &pods), configs::read(&reader, &pods));
        let mut gaps: BTreeMap<String, String> = reader.unread();
        gaps.retain(|what, _| !cluster.unread.contains_key(what));
        let gaps = Cluster {
            unread: gaps,
            ..Cluster::default()
        };
        Ok(Self {
            not_ready: not_ready.into_iter().collect(),
            pods,
            services,
            configs,
            pools,
            unread: unread(&[], &gaps),
            ..Self::default()
        })
    }

    pub fn dns(&self) -> Option<&Service> {
        self.services.iter().find(|service| service.is_dns)
    }

    /// The port on which the agents of Calico connect to Typha. Nothing if the cluster has none.
    pub fn typha_port(&self) -> Option<u16> {
        let pod: &Pod = self.pods_of(Component::Typha).next()?;
        let name: String = format!("{}/{}", pod.id.namespace, Component::Typha.name());
        let service = self.services.iter().find(|service| service.name == name);
        let endpoint = service.and_then(|service| service.endpoints.first());
        Some(endpoint.map_or(TYPHA_PORT, |endpoint| endpoint.address.port()))
    }

    pub fn reaches(&self, node: &str, service: SocketAddr, protocol: &str) -> bool {
        self.reached
            .iter()
            .any(|one| one.node == node && one.service == service && one.protocol == protocol)
    }

    pub fn pods_of(&self, component: Component) -> impl Iterator<Item = &Pod> {
        self.pods.iter().filter(move |pod| pod.component == Some(component))
    }

    pub fn configs_of(&self, component: Component) -> impl Iterator<Item = &ComponentConfig> {
        self.configs.iter().filter(move |config| config.component == component)
    }

    /// Those of its last start, the oldest first. Empty if they are unread.
    pub fn errors(&self, pod: &Pod) -> &[String] {
        let details: Option<&Details> = self.details.get(&pod.node);
        details
            .and_then(|details| details.errors.get(&pod.id.uid))
            .map_or(&[], Vec::as_slice)
    }
}

fn not_ready(node: Node) -> Option<(String, NotReady)> {
    let name: String = node.name_any();
    let ready = node
        .status?
        .conditions?
        .into_iter()
        .find(|condition| condition.type_ == "Ready")?;
    let state: NotReady = match ready.status.as_str() {
        "True" => return None,
        "False" if ready.message.is_some_and(|text| text.contains("NetworkReady=false")) => NotReady::Network,
        "False" => NotReady::Other,
        _ => NotReady::Silent,
    };
    Some((name, state))
}

async fn read_hosts(access: &Access, limit: Duration) -> (BTreeMap<String, HostFacts>, Vec<Unread>) {
    let each = access
        .locals()
        .filter_map(|(name, _)| access.host(name))
        .map(async |host| {
            let ways = [FLANNEL_ADDRESS, CALICO_ADDRESS]
                .into_iter()
                .flat_map(|annotation| choices(&access.cluster, host.node(), annotation));
            let input: String = ways
                .flat_map(|way| [way.chosen, way.internal])
                .map(|(from, to)| format!("{from} {to}\n"))
                .collect();
            let output = host.succeed(SCRIPT, input.as_bytes(), limit).await;
            output.map(|output| (host.node().to_owned(), HostFacts::parse(&output)))
        });
    let (mut hosts, mut gaps) = (BTreeMap::new(), Vec::new());
    for result in join_all(each).await {
        match result {
            Ok((node, facts)) => drop(hosts.insert(node, facts)),
            Err(error) => gaps.push(Unread {
                level: Level::Warn,
                evidence: error.to_string(),
                hint: error.evidence().next.clone(),
            }),
        }
    }
    (hosts, gaps)
}

//! What decides about a move to Cilium.

use std::{collections::BTreeSet, net::Ipv4Addr};

use ipnet::Ipv4Net;
use kube::api::ListParams;
use serde_json::Value;
use upkeep::Result;
use upkeep_network::{
    access::Access,
    change::{Changer, Object},
};

use super::source::Source;
use crate::{
    decide::target::Target,
    facts::{Agent, Cluster, Local, RangeSource},
    gather::cluster::Reader,
};

/// The name of the objects that exist during the move.
pub const NAME: &str = "kubectl-cni-purge";
/// On the nodes whose agent of Cilium connects pods, but enforces no policy yet.
pub const LABEL: &str = "v1.kubectl-upkeep/cilium";

pub struct Facts<'a> {
    pub cluster: &'a Cluster,
    pub nodes: Vec<(&'a str, &'a Local)>,
    pub source: &'a Source<'a>,
    /// That of the source.
    pub agent: Option<&'a Agent>,
    /// The version of the API server.
    pub kubernetes: String,
    pub has_dns: bool,
    pub policies: Vec<Value>,
    pub cilium: Option<Cilium<'a>>,
    /// `/apis/GROUP/VERSION` of the resources of Calico.
    pub calico_api: &'static str,
    /// The objects with which Calico announces addresses to routers.
    pub announcers: Vec<String>,
    pub control_plane: BTreeSet<String>,
    /// The address of the Service `kubernetes`.
    pub service: String,
}

pub struct Cilium<'a> {
    pub agent: &'a Agent,
    /// The ConfigMap `cilium-config`.
    pub config: Object,
}

impl Cilium<'_> {
    pub fn setting(&self, key: &str) -> &str {
        self.config.value["data"][key].as_str().unwrap_or_default()
    }

    pub fn has(&self, address: Ipv4Addr) -> bool {
        self.ranges().iter().any(|range| range.contains(&address))
    }

    pub fn ranges(&self) -> Vec<Ipv4Net> {
        self.setting("cluster-pool-ipv4-cidr")
            .split([' ', ','])
            .filter_map(|range| range.parse().ok())
            .collect()
    }
}

impl<'a> Facts<'a> {
    pub async fn read(changer: &Changer<'_>, access: &'a Access, source: &'a Source<'a>) -> Result<Self> {
        let cluster = &access.facts.cluster;
        let agent = |cni: &str| {
            Target::new(changer.catalogue, cni)?
                .agents(cluster)
                .into_iter()
                .find(|agent| agent.is_on_host_network)
        };
        let cilium = match agent("cilium") {
            Some(agent) => Some(Cilium {
                agent,
                config: changer
                    .get(
                        &format!("/api/v1/namespaces/{}/configmaps", agent.namespace),
                        "cilium-config",
                    )
                    .await?,
            }),
            None => None,
        };
        let calico_api = if cluster.groups.contains_key("crd.projectcalico.org") {
            "/apis/crd.projectcalico.org/v1"
        } else {
            "/apis/projectcalico.org/v3"
        };
        let (announcers, version, dns, policies, nodes) = changer
            .read(async |reader| {
                futures::join!(
                    announcers(reader, calico_api),
                    reader.get::<Value>("the version", "", "version"),
                    reader.select_metadata(
                        "services",
                        "/api/v1/namespaces/kube-system/services",
                        ListParams::default().labels("k8s-app=kube-dns")
                    ),
                    reader.list(
                        "networkpolicies",
                        "/apis/networking.k8s.io/v1/networkpolicies",
                        ListParams::default(),
                        Some::<Value>
                    ),
                    reader.list_metadata("nodes", "/api/v1/nodes")
                )
            })
            .await?;
        let has_role = nodes.into_iter().filter(|node| {
            ["control-plane", "master"]
                .iter()
                .any(|role| node.labels.contains_key(&format!("node-role.kubernetes.io/{role}")))
        });
        let service = changer.get("/api/v1/namespaces/default/services", "kubernetes").await?;
        Ok(Self {
            cluster,
            nodes: access.locals().collect(),
            source,
            agent: agent(source.name),
            kubernetes: version.unwrap_or_default()["gitVersion"]
                .as_str()
                .unwrap_or_default()
                .to_owned(),
            has_dns: dns.is_some_and(|found| !found.is_empty()),
            policies,
            cilium,
            calico_api,
            announcers,
            control_plane: has_role.map(|node| node.name).collect(),
            service: service.value["spec"]["clusterIP"]
                .as_str()
                .unwrap_or_default()
                .to_owned(),
        })
    }

    /// A node that has just switched, and another one of each CNI. `remaining` still use the source.
    pub fn probed_with(&self, node: &'a str, remaining: &BTreeSet<String>) -> Vec<&'a str> {
        let others = self.nodes.iter().map(|(name, _)| *name).filter(|name| *name != node);
        let last = |uses_source: bool| others.clone().rfind(|name| remaining.contains(*name) == uses_source);
        [Some(node), last(true), last(false)].into_iter().flatten().collect()
    }

    /// The ranges of the source, except those that this move has created.
    pub fn source_ranges(&self) -> impl Iterator<Item = &str> {
        let pools = self.cluster.ranges.iter().filter(|range| match &range.source {
            RangeSource::IpPool(name) => self.source.traits.pools && !name.starts_with(NAME),
            other => !self.source.traits.pools && *other == RangeSource::Flannel,
        });
        pools.map(|pool| pool.range.as_str())
    }
}

/// Peers without an address are nodes of the cluster.
async fn announcers(reader: &Reader<'_>, api: &str) -> Vec<String> {
    let mut found: Vec<String> = Vec::new();
    for kind in ["bgppeer", "bgpconfiguration"] {
        let keep = |object: Value| {
            let fields = [
                "peerIP",
                "serviceClusterIPs",
                "serviceExternalIPs",
                "serviceLoadBalancerIPs",
            ];
            fields.iter().find(|field| !object["spec"][**field].is_null())?;
            Some(format!("{kind}/{}", object["metadata"]["name"].as_str()?))
        };
        found.extend(
            reader
                .list(kind, &format!("{api}/{kind}s"), ListParams::default(), keep)
                .await,
        );
    }
    found
}

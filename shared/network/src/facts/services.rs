//! The Services that kube-proxy implements, with their endpoints.

use std::{
    collections::BTreeMap,
    net::{IpAddr, SocketAddr},
};

use k8s_openapi::api::{core::v1 as core, discovery::v1::EndpointSlice};
use kube::{ResourceExt as _, api::ListParams};
use serde::{Deserialize, Serialize};

use super::{Component, Pod};
use crate::gather::cluster::Reader;

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Service {
    /// `default/kubernetes`.
    pub name: String,
    pub is_dns: bool,
    pub addresses: Vec<IpAddr>,
    pub ports: Vec<Port>,
    /// Whether it leads only to the endpoints on the same node.
    pub is_local: bool,
    /// Empty if they are unread.
    pub endpoints: Vec<Endpoint>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Port {
    pub name: String,
    /// `tcp`.
    pub protocol: String,
    pub number: u16,
    /// Only one that each node serves.
    pub node_port: Option<u16>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Endpoint {
    pub port_name: String,
    pub address: SocketAddr,
    pub is_ready: bool,
    /// Whether only some nodes use it.
    pub has_hints: bool,
}

impl Service {
    /// Each address with each port.
    pub fn fronts(&self) -> impl Iterator<Item = (SocketAddr, &Port)> {
        self.addresses.iter().flat_map(|address| {
            self.ports
                .iter()
                .map(move |port| (SocketAddr::new(*address, port.number), port))
        })
    }

    pub fn endpoints_of<'a>(&'a self, port: &'a Port, address: IpAddr) -> impl Iterator<Item = &'a Endpoint> + Clone {
        self.endpoints
            .iter()
            .filter(move |one| one.port_name == port.name && one.address.is_ipv4() == address.is_ipv4())
    }
}

pub(crate) async fn read(reader: &Reader<'_>, pods: &[Pod]) -> Vec<Service> {
    if !pods
        .iter()
        .any(|pod| matches!(pod.component, Some(Component::Proxy | Component::Dns)))
    {
        return Vec::new();
    }
    let params =
        || ListParams::default().labels("!service.kubernetes.io/service-proxy-name,!service.kubernetes.io/headless");
    let (mut services, slices) = futures::join!(
        reader.list("Services", "/api/v1/services", params(), service),
        reader.list(
            "EndpointSlices (for the rules of kube-proxy)",
            "/apis/discovery.k8s.io/v1/endpointslices",
            params(),
            endpoints
        ),
    );
    let mut by_service: BTreeMap<String, Vec<Endpoint>> = BTreeMap::new();
    for (name, endpoints) in slices {
        by_service.entry(name).or_default().extend(endpoints);
    }
    for service in &mut services {
        service.endpoints = by_service.remove(&service.name).unwrap_or_default();
    }
    services
}

fn service(service: core::Service) -> Option<Service> {
    let name: String = format!("{}/{}", service.namespace()?, service.name_any());
    let is_dns: bool =
        name.starts_with("kube-system/") && service.labels().get("k8s-app").is_some_and(|app| app == "kube-dns");
    let spec = service.spec?;
    let is_local = |policy: &Option<String>| policy.as_deref() == Some("Local");
    let ports = spec.ports?.into_iter().filter_map(|port| {
        Some(Port {
            name: port.name.unwrap_or_default(),
            protocol: port.protocol?.to_ascii_lowercase(),
            number: port.port.try_into().ok()?,
            node_port: port
                .node_port
                .filter(|_| !is_local(&spec.external_traffic_policy))
                .and_then(|number| number.try_into().ok()),
        })
    });
    let addresses: Vec<String> = spec.cluster_ips.unwrap_or(Vec::from_iter(spec.cluster_ip));
    Some(Service {
        name,
        is_dns,
        addresses: addresses
            .iter()
            .map(|address| address.parse().ok())
            .collect::<Option<_>>()?,
        ports: ports.collect(),
        is_local: is_local(&spec.internal_traffic_policy),
        endpoints: Vec::new(),
    })
}

fn endpoints(slice: EndpointSlice) -> Option<(String, Vec<Endpoint>)> {
    let name: String = format!(
        "{}/{}",
        slice.namespace()?,
        slice.labels().get("kubernetes.io/service-name")?
    );
    let each = slice.ports.iter().flatten().flat_map(|port| {
        slice.endpoints.iter().filter_map(|one| {
            Some(Endpoint {
                port_name: port.name.clone().unwrap_or_default(),
                address: SocketAddr::new(one.addresses.first()?.parse().ok()?, port.port?.try_into().ok()?),
                is_ready: one
                    .conditions
                    .as_ref()
                    .is_none_or(|conditions| conditions.ready != Some(false)),
                has_hints: one.hints.is_some(),
            })
        })
    });
    Some((name, each.collect()))
}

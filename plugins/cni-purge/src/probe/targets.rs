//! Reads the pods, Services and network policies for a probe.

use std::{
    cell::Cell,
    collections::BTreeSet,
    net::{Ipv4Addr, SocketAddrV4},
};

use futures::future::join_all;
use k8s_openapi::api::core::v1 as core;
use kube::{ResourceExt as _, api::ListParams};

use super::facts::{Pod, Targets};
use crate::{change::is_ready, gather::cluster::Reader};

const POLICIES: [&str; 7] = [
    "networking.k8s.io/v1/networkpolicies",
    "crd.projectcalico.org/v1/networkpolicies",
    "crd.projectcalico.org/v1/globalnetworkpolicies",
    "projectcalico.org/v3/networkpolicies",
    "projectcalico.org/v3/globalnetworkpolicies",
    "cilium.io/v2/ciliumnetworkpolicies",
    "cilium.io/v2/ciliumclusterwidenetworkpolicies",
];

pub async fn read(reader: &Reader<'_>) -> Targets {
    let has_ready_dns = Cell::new(false);
    let keep = |found: core::Pod| {
        let is_dns = found.labels().get("k8s-app").is_some_and(|app| app == "kube-dns");
        has_ready_dns.set(has_ready_dns.get() || (is_dns && is_ready(&found)));
        pod(found, false)
    };
    let services = async |namespace: &str, params: ListParams, port: u16| {
        let address = |service: core::Service| {
            let spec = service.spec?;
            first_v4(
                spec.cluster_ip
                    .into_iter()
                    .chain(spec.cluster_ips.into_iter().flatten()),
            )
        };
        let found = reader
            .list(
                "Services",
                &format!("/api/v1/namespaces/{namespace}/services"),
                params,
                address,
            )
            .await;
        found.first().map(|address| SocketAddrV4::new(*address, port))
    };
    let (pods, service, dns, policies) = futures::join!(
        reader.list(
            "pods",
            "/api/v1/pods",
            ListParams::default().fields("status.phase=Running"),
            keep
        ),
        services("default", ListParams::default().fields("metadata.name=kubernetes"), 443),
        services("kube-system", ListParams::default().labels("k8s-app=kube-dns"), 53),
        join_all(POLICIES.map(async |kind| reader.list_metadata("network policies", &format!("/apis/{kind}")).await)),
    );
    let guarded: BTreeSet<String> = policies.into_iter().flatten().map(|policy| policy.namespace).collect();
    Targets {
        pods: pods.into_iter().collect(),
        service,
        dns,
        has_ready_dns: has_ready_dns.get(),
        guarded,
    }
}

/// With its UID. Runtimes such as gVisor and Kata do not use the network of the kernel.
pub fn pod(pod: core::Pod, is_own: bool) -> Option<(String, Pod)> {
    let (meta, spec) = (pod.metadata, pod.spec?);
    if spec.host_network == Some(true) || spec.runtime_class_name.is_some() || meta.deletion_timestamp.is_some() {
        return None;
    }
    let address = first_v4(pod.status?.pod_ips?.into_iter().map(|address| address.ip))?;
    Some((
        meta.uid?,
        Pod {
            namespace: meta.namespace?,
            name: meta.name?,
            address,
            is_own,
        },
    ))
}

fn first_v4(mut addresses: impl Iterator<Item = String>) -> Option<Ipv4Addr> {
    addresses.find_map(|address| address.parse().ok())
}

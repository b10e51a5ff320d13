//! Reads the symptoms that the facts of the checks lack.

use std::time::Duration;

use futures::future::join_all;
use k8s_openapi::api::core::v1::{Node, Pod};
use kube::{ResourceExt as _, api::ListParams};
use upkeep::ssh::Script;

use super::{Seen, explain::describe};
use crate::{
    access::Access,
    change::is_ready,
    gather::cluster::Reader,
    traffic::{between_nodes, speaks_bgp},
};

const SERVICES: &str = "k8s-app in (kube-dns, node-local-dns, kube-proxy, calico-typha)";
/// Counts the established connections from or to port 179.
const SESSIONS: Script = Script::new("cat /proc/net/tcp* | grep -Ec ':00B3 ([0-9A-F:]+ )?01 '");

pub(super) async fn nodes(reader: &Reader<'_>) -> Vec<Seen> {
    let keep = |node: Node| {
        let name: String = node.name_any();
        let ready = node
            .status?
            .conditions?
            .into_iter()
            .find(|condition| condition.type_ == "Ready")?;
        let lacks_network: bool = ready.message.is_some_and(|text| text.contains("NetworkReady=false"));
        let (id, text, hint) = match ready.status.as_str() {
            "True" => return None,
            "False" if lacks_network => (
                "C33",
                "the kubelet reports that the network is not ready",
                describe("node", &name, None),
            ),
            "False" => ("C37", "the kubelet reports NotReady", repair(&name)),
            _ => ("C37", "the kubelet has stopped reporting", repair(&name)),
        };
        Some(Seen {
            id,
            node: name,
            text: text.to_owned(),
            hint,
        })
    };
    reader.list("nodes", "/api/v1/nodes", ListParams::default(), keep).await
}

fn repair(node: &str) -> String {
    format!(
        "if its machine is on, {} says why",
        upkeep::health::repair_command(node)
    )
}

pub(super) async fn services(reader: &Reader<'_>) -> Vec<Seen> {
    let keep = |pod: Pod| {
        // Tenants can use the same labels.
        let namespace: String = pod
            .namespace()
            .filter(|name| ["kube-system", "calico-system"].contains(&name.as_str()))?;
        if is_ready(&pod) || pod.metadata.deletion_timestamp.is_some() {
            return None;
        }
        Some(Seen {
            id: "C35",
            text: format!("a pod of {} is not Ready", pod.labels().get("k8s-app")?),
            hint: describe("pod", &pod.name_any(), Some(&namespace)),
            node: pod.spec?.node_name.unwrap_or_default(),
        })
    };
    reader
        .list(
            "pods",
            "/api/v1/pods",
            ListParams::default()
                .labels(SERVICES)
                .fields("status.phase!=Failed,status.phase!=Succeeded"),
            keep,
        )
        .await
}

/// Only where the agent is not Ready: BGP can run without peers.
pub(super) async fn without_bgp(access: &Access, limit: Duration) -> Vec<Seen> {
    let is_unready = |node: &str| {
        access
            .cluster
            .agents
            .iter()
            .flat_map(|agent| &agent.unready)
            .any(|pod| pod.node == node)
    };
    let nodes = access
        .locals()
        .filter(|(node, local)| speaks_bgp(local) && is_unready(node) && access.cluster.nodes.len() > 1);
    let each = nodes.map(async |(node, local)| {
        (access.host(node)?.run(SESSIONS, b"", limit).await.ok()?.stdout == b"0\n").then(|| Seen {
            id: "C36",
            node: node.to_owned(),
            text: "BGP runs, but has no session with another node or a router".to_owned(),
            hint: format!(
                "in firewalls and security groups, allow {} between all nodes",
                between_nodes(local)
            ),
        })
    });
    join_all(each).await.into_iter().flatten().collect()
}

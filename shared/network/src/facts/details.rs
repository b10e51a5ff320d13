//! What is only worth reading after a finding: logs, and the files of the kubelet and the runtime.

use std::{collections::BTreeMap, net::IpAddr};

use futures::future::join_all;
use upkeep::ssh::Host;
use upkeep_node::health::{
    Reading,
    methods::{Setting, read},
};

use super::{Pod, Survey};
use crate::{access::Access, decide::unread::Unread, facts::NftTable, traffic::is_of_cluster};

/// The file in which systemd-resolved names the real name servers.
pub const RESOLVED: &str = "/run/systemd/resolve/resolv.conf";
/// For how many nodes. More of them mostly share a cause.
const MOST: usize = 8;

#[derive(Debug, Default)]
pub struct Details {
    /// By the UID of a pod of the network.
    pub errors: BTreeMap<String, Vec<String>>,
    pub kubelet: Vec<Setting>,
    /// The file that the kubelet gives to CoreDNS, and its name servers.
    pub upstream: (String, Vec<IpAddr>),
    /// Those in [`RESOLVED`].
    pub resolved: Vec<IpAddr>,
    /// How its runtime differs from that of a working node.
    pub runtime: Vec<String>,
}

impl Details {
    /// The first of these keys that the kubelet has.
    pub fn setting(&self, keys: &[&str]) -> Option<&Setting> {
        keys.iter()
            .find_map(|key| self.kubelet.iter().rfind(|setting| setting.key == *key))
    }

    /// Without the configuration of the kubelet, the file in `upstream` is only its default.
    pub fn knows_upstream(&self) -> bool {
        if self.setting(&["--resolv-conf"]).is_some() {
            return true;
        }
        match self.setting(&["--config"]) {
            Some(flag) => self.kubelet.iter().any(|setting| setting.file == flag.value),
            None => self.setting(&["--kubeconfig"]).is_some(),
        }
    }

    fn of(own: &Reading, peer: Option<&Reading>, pods: &[&Pod]) -> Self {
        let errors = pods.iter().map(|Pod { id, container, .. }| {
            (
                id.uid.clone(),
                own.container_errors(&id.uid, &container.name, !container.has_exited),
            )
        });
        Self {
            errors: errors.collect(),
            kubelet: own.kubelet_settings(),
            upstream: own.resolver_for_pods(),
            resolved: own.name_servers(RESOLVED),
            runtime: peer
                .iter()
                .flat_map(|peer| own.runtime_differences(peer))
                .map(|one| one.text())
                .collect(),
        }
    }
}

impl Survey {
    pub async fn read_nftables(&mut self, access: &Access) {
        let is_foreign = |table: &NftTable| !is_of_cluster(&table.name) && table.name != "firewalld";
        let nodes = access.locals().filter(|(_, local)| local.nft.iter().any(is_foreign));
        let each = nodes.filter_map(|(node, _)| access.host(node)).map(async |host| {
            let listed = read(&host, &[], |own, _| own.nftables().map(str::to_owned)).await;
            (host.node().to_owned(), listed)
        });
        for (node, listed) in join_all(each).await {
            match listed {
                Ok(Some(rules)) => drop(self.nftables.insert(node, rules)),
                Ok(None) => self.unread.push(Unread::note(format!("{node}: the rules of nftables"))),
                Err(error) => self
                    .unread
                    .push(Unread::note(format!("the rules of nftables: {error}"))),
            }
        }
    }

    /// `peer` is a working node.
    pub async fn read_details(&mut self, access: &Access, nodes: impl IntoIterator<Item = String>, peer: Option<&str>) {
        let peer: Option<Host> = peer.and_then(|peer| access.host(peer));
        let is_wanted =
            |node: &String| self.hosts.contains_key(node) && (peer.is_some() || !self.details.contains_key(node));
        let hosts = nodes
            .into_iter()
            .filter(is_wanted)
            .filter_map(|node| access.host(&node));
        let each = hosts.take(MOST).map(async |host| {
            let pods: Vec<&Pod> = self
                .pods
                .iter()
                .filter(|pod| pod.component.is_some() && pod.node == host.node())
                .collect();
            let details = read(&host, peer.as_slice(), |own, others| {
                Details::of(own, others.first(), &pods)
            })
            .await;
            details.map(|details| (host.node().to_owned(), details))
        });
        for result in join_all(each).await {
            match result {
                Ok((node, details)) => drop(self.details.insert(node, details)),
                Err(error) => self.unread.push(Unread::note(format!("logs and settings: {error}"))),
            }
        }
    }
}

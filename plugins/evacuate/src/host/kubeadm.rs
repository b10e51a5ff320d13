//! The settings of kubeadm in the cluster, and who uses which address of the API server.

use std::collections::BTreeMap;

use base64::{Engine as _, engine::general_purpose::STANDARD};
use futures::{future::join_all, try_join};
use k8s_openapi::api::core::v1::ConfigMap;
use kube::Api;
use serde_json::Value;
use upkeep::{Error, Result};

use super::{
    Work,
    facts::{Kubeadm, Node},
    machine,
};
use crate::facts::Ready;

impl Work<'_> {
    pub(super) async fn read_kubeadm(&self) -> Result<Kubeadm> {
        let (config, info, proxy, mut kubelet) = try_join!(
            self.setting("kube-system", "kubeadm-config", "ClusterConfiguration"),
            self.setting("kube-public", "cluster-info", "kubeconfig"),
            self.setting("kube-system", "kube-proxy", "kubeconfig.conf"),
            self.setting("kube-system", "kubelet-config", "kubelet"),
        )?;
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let minor: Option<u32> = text(&config["kubernetesVersion"])
            .split('.')
            .nth(1)
            .and_then(|minor| minor.parse().ok());
        if let Some(minor @ ..24) = minor
            && kubelet.is_null()
        {
            // The role of 0.3.0 cannot read it. Then swap counts as forbidden.
            kubelet = self
                .setting("kube-system", &format!("kubelet-config-1.{minor}"), "kubelet")
                .await
                .unwrap_or_default();
        }
        let oldest: u32 = match config["apiVersion"].as_str() {
            Some("kubeadm.k8s.io/v1beta4") => 31,
            Some("kubeadm.k8s.io/v1beta3") => 22,
            _ => 15,
        };
        let cluster = |kubeconfig: &Value, field: &str| text(&kubeconfig["clusters"][0]["cluster"][field]);
        let (endpoint, server) = (text(&config["controlPlaneEndpoint"]), cluster(&info, "server"));
        let clients = [
            ("controlPlaneEndpoint", endpoint.clone()),
            ("cluster-info", server.clone()),
            ("kube-proxy", cluster(&proxy, "server")),
            ("your kubeconfig", self.connection.server.clone()),
        ];
        let ca = STANDARD
            .decode(cluster(&info, "certificate-authority-data"))
            .unwrap_or_default();
        Ok(Kubeadm {
            exists: config.is_object(),
            has_own_etcd: config.is_object() && config["etcd"]["external"].is_null(),
            has_shared_endpoint: !endpoint.is_empty(),
            forbids_swap: kubelet["failSwapOn"] != false,
            releases: minor.map(|minor| oldest..=minor.saturating_add(1)),
            etcd_folder: config["etcd"]["local"]["dataDir"]
                .as_str()
                .unwrap_or("/var/lib/etcd")
                .to_owned(),
            server,
            ca: String::from_utf8_lossy(&ca).into_owned(),
            clients: resolved(clients.map(|(client, url)| (client.to_owned(), url)).into()).await,
            unread_kubelets: Vec::new(),
        })
    }

    /// Null if it does not exist.
    async fn setting(&self, namespace: &str, name: &str, key: &str) -> Result<Value> {
        let found = Api::<ConfigMap>::namespaced(self.lists.client(), namespace)
            .get_opt(name)
            .await;
        let text = self.explained(found)?.and_then(|map| map.data?.remove(key));
        text.map_or(Ok(Value::Null), |text| serde_yaml::from_str(&text))
            .map_err(|_| {
                Error::failed(format!(
                    "cannot read the ConfigMap {namespace}/{name}: {key} is not valid YAML"
                ))
                .hint("correct it first")
            })
    }

    /// Only the machine of a kubelet shows which API server it uses.
    pub(super) async fn read_kubelets(&mut self, nodes: &[Node]) {
        let staying = nodes
            .iter()
            .filter(|node| node.ready != Ready::Unknown && !self.drain.names.contains(&node.name));
        let read = staying.map(async |node| {
            (
                &node.name,
                machine::api_server(&self.host_at(&node.name, &node.ssh))
                    .await
                    .unwrap_or_default(),
            )
        });
        let servers = join_all(read).await;
        let unread = servers.iter().filter(|(_, url)| host_of(url).is_none());
        self.kubeadm.unread_kubelets = unread.map(|(name, _)| (*name).clone()).collect();
        let clients = servers
            .into_iter()
            .map(|(name, url)| (format!("the kubelet of {name}"), url));
        self.kubeadm.clients.extend(resolved(clients.collect()).await);
    }
}

/// A name that only nodes can resolve stays as it is.
async fn resolved(clients: Vec<(String, String)>) -> Vec<(String, Vec<String>)> {
    let mut known: BTreeMap<String, Vec<String>> = BTreeMap::new();
    let mut all: Vec<(String, Vec<String>)> = Vec::new();
    for (client, host) in clients
        .into_iter()
        .filter_map(|(client, url)| Some((client, host_of(&url)?)))
    {
        if !known.contains_key(&host) {
            let found = tokio::net::lookup_host((host.as_str(), 0)).await;
            known.insert(
                host.clone(),
                found.map_or_else(
                    |_| vec![host.clone()],
                    |found| found.map(|address| address.ip().to_string()).collect(),
                ),
            );
        }
        all.push((client, known[&host].clone()));
    }
    all
}

pub fn host_of(url: &str) -> Option<String> {
    Some(
        url.parse::<http::Uri>()
            .ok()?
            .host()?
            .trim_matches(['[', ']'])
            .to_owned(),
    )
}

//! The settings of kubeadm in the cluster.

use base64::{Engine as _, engine::general_purpose::STANDARD};
use futures::try_join;
use k8s_openapi::api::core::v1::ConfigMap;
use kube::Api;
use serde_json::Value;
use upkeep::{Error, Result};

use super::{Work, facts::Kubeadm};

impl Work<'_> {
    pub(super) async fn read_kubeadm(&self) -> Result<Kubeadm> {
        let (config, info, mut kubelet, _) = try_join!(
            self.setting("kube-system", "kubeadm-config", "ClusterConfiguration"),
            self.setting("kube-public", "cluster-info", "kubeconfig"),
            self.setting("kube-system", "kubelet-config", "kubelet"),
            // The check of the endpoint would skip it if it is unreadable.
            self.setting("kube-system", "kube-proxy", "kubeconfig.conf"),
        )?;
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let minor: Option<u32> = upkeep::about::minor_number(&text(&config["kubernetesVersion"]));
        if let Some(minor @ ..24) = minor
            && kubelet.is_null()
        {
            kubelet = self
                .setting("kube-system", &format!("kubelet-config-1.{minor}"), "kubelet")
                .await?;
        }
        let oldest: u32 = match config["apiVersion"].as_str() {
            Some("kubeadm.k8s.io/v1beta4") => 31,
            Some("kubeadm.k8s.io/v1beta3") => 22,
            _ => 15,
        };
        let cluster = |kubeconfig: &Value, field: &str| text(&kubeconfig["clusters"][0]["cluster"][field]);
        let (endpoint, server) = (text(&config["controlPlaneEndpoint"]), cluster(&info, "server"));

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
            cluster: config,
            kubelet,
            clients: Default::default(),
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
}

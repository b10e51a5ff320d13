//! The objects and settings that change during the move. Pure.

use serde_json::{Value, json};
use upkeep_network::change::{Edit, Object};

use super::facts::{Cilium, LABEL, NAME};

/// In the pod of the agent.
const CONFIG: &str = "/host/etc/cni/net.d/05-cilium.conflist";
const CIDR_MODE: &str = "policy-cidr-match-mode";
/// The values of the chart that [`Cilium::final_config`] stands for. The watcher also needs a permission that only the chart grants.
pub const FINAL_VALUES: &str = "cni.customConf=false,policyEnforcementMode=default,ipv4NativeRoutingCIDR=,operator.unmanagedPodWatcher.restart=true,operator.setNodeTaints=true,policyCIDRMatchMode=nodes";

impl Cilium<'_> {
    /// An exclusive agent would rename the configuration of the source, which is the way back.
    pub fn node_config(&self) -> Object {
        let defaults =
            json!({"write-cni-conf-when-ready": CONFIG, "custom-cni-conf": "false", "cni-exclusive": "false"});
        Object {
            path: format!(
                "/apis/cilium.io/v2/namespaces/{}/ciliumnodeconfigs",
                self.agent.namespace
            ),
            value: json!({"apiVersion": "cilium.io/v2", "kind": "CiliumNodeConfig", "metadata": {"name": NAME},
                "spec": {"nodeSelector": {"matchLabels": {LABEL: "true"}}, "defaults": defaults}}),
        }
    }

    /// Calico masquerades all traffic that leaves its pools. It gives no pod an address of a disabled one.
    pub fn pools(&self, api: &str) -> Vec<Object> {
        let pool = |(number, range): (usize, &ipnet::Ipv4Net)| Object {
            path: format!("{api}/ippools"),
            value: json!({"apiVersion": api.trim_start_matches("/apis/"), "kind": "IPPool", "metadata": {"name": format!("{NAME}-{number}")},
                "spec": {"cidr": range.to_string(), "disabled": true, "disableBGPExport": true, "blockSize": 26,
                    "ipipMode": "Never", "vxlanMode": "Never", "nodeSelector": "!all()"}}),
        };
        self.ranges().iter().enumerate().map(pool).collect()
    }

    pub fn is_final(&self) -> bool {
        self.setting("enable-policy") != "never" && self.setting("custom-cni-conf") != "true"
    }

    pub fn final_config(&self) -> Edit {
        self.config.clone().edit("/data", |data| {
            for (key, value) in [
                ("enable-policy", "default"),
                ("custom-cni-conf", "false"),
                ("write-cni-conf-when-ready", CONFIG),
            ] {
                data[key] = json!(value);
            }
            // Otherwise an ipBlock matches no node, and so no API server.
            if data[CIDR_MODE].as_str().is_none_or(str::is_empty) {
                data[CIDR_MODE] = json!("nodes");
            }
            data.as_object_mut().map(|data| data.remove("ipv4-native-routing-cidr"));
        })
    }
}

pub fn label(node: Object, is_set: bool) -> Edit {
    node.edit(&format!("/metadata/labels/{}", LABEL.replace('/', "~1")), |value| {
        *value = if is_set { json!("true") } else { Value::Null }
    })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::facts::Agent;

    #[test]
    fn released_moves_have_the_same_marks() {
        assert_same_marks("format-3");
        assert_same_marks("format-4");
        assert_same_marks("format-5");
        assert_same_marks("format-6");
    }

    fn assert_same_marks(format: &str) {
        let stored: Vec<u8> = std::fs::read(format!("../../tests/stored/{format}/move.json")).unwrap();
        let stored: Value = serde_json::from_slice(&stored).unwrap();
        let [config, pool, node] = [0, 1, 2].map(|index: usize| &stored["items"][index]);
        let cilium = Cilium {
            agent: &Agent::default(),
            config: Object {
                path: String::new(),
                value: json!({"data": {"cluster-pool-ipv4-cidr": pool["spec"]["cidr"]}}),
            },
        };
        let pools: Vec<Object> = cilium.pools("/apis/crd.projectcalico.org/v1");
        for (own, stored) in [(&cilium.node_config(), config), (&pools[0], pool)] {
            for field in ["/apiVersion", "/kind", "/metadata/name", "/spec"] {
                assert_eq!(own.value.pointer(field), stored.pointer(field), "{field}");
            }
        }
        assert_eq!(node["metadata"]["labels"][LABEL], "true");
    }
}

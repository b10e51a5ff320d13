//! The output of `crictl`.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::Value;

use crate::facts::{Runtime, Sandbox};

/// A runtime that tells nothing about its configuration, such as CRI-O.
pub fn defaults() -> Runtime {
    Runtime {
        max_configs: 1,
        ..Runtime::default()
    }
}

/// `containerd 1.7.27`, from `crictl version`.
pub fn version(text: &str) -> String {
    let value = |name: &str| {
        let value = text.lines().find_map(|line| line.strip_prefix(name));
        value.unwrap_or_default().trim()
    };
    let version = value("RuntimeVersion:").trim_start_matches('v');
    format!("{} {version}", value("RuntimeName:")).trim().to_owned()
}

/// Adds the state and the configuration of the network, from `crictl info`.
pub fn info(runtime: &mut Runtime, text: &str) -> Result<(), String> {
    let info: Value = serde_json::from_str(text).map_err(|error| error.to_string())?;
    let string = |value: &Value| value.as_str().filter(|text| !text.is_empty()).map(str::to_owned);
    let list = |value: &Value| value.as_array().cloned().unwrap_or_default();

    let conditions = list(&info["status"]["conditions"]);
    let mut conditions = conditions.iter();
    let failed = conditions.find(|condition| condition["type"] == "NetworkReady" && condition["status"] == false);
    runtime.not_ready = failed.map(|failed| {
        let reason = string(&failed["message"]).or_else(|| string(&failed["reason"]));
        reason.unwrap_or_default()
    });
    runtime.load_error = string(&info["lastCNILoadStatus"]).filter(|status| status != "OK");

    let config = &info["cniconfig"];
    let folders = list(&config["PluginDirs"]);
    let folders = folders.iter().filter_map(Value::as_str);
    runtime.plugin_folders = folders.map(|folder| folder.trim_end_matches('/').to_owned()).collect();
    runtime.max_configs = config["PluginMaxConfNum"].as_u64().unwrap_or(runtime.max_configs);
    let networks = list(&config["Networks"]);
    let networks = networks.iter().map(|network| &network["Config"]["Name"]);
    runtime.loaded = networks.filter_map(string).collect();
    Ok(())
}

#[derive(Deserialize)]
struct Pods {
    items: Vec<Pod>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Pod {
    id: String,
    metadata: Metadata,
    state: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Metadata {
    name: String,
    namespace: String,
    uid: String,
}

/// The sandboxes, from `crictl pods -o json`.
pub fn sandboxes(text: &str) -> Result<Vec<Sandbox>, String> {
    let pods: Pods = serde_json::from_str(text).map_err(|error| error.to_string())?;
    let sandboxes = pods.items.into_iter().map(|pod| Sandbox {
        id: pod.id,
        namespace: pod.metadata.namespace,
        pod: pod.metadata.name,
        uid: pod.metadata.uid,
        is_ready: pod.state == "SANDBOX_READY",
        is_on_host_network: None,
    });
    Ok(sandboxes.collect())
}

/// Adds which sandboxes use the network of the node, from `crictl inspectp`. Old releases print an object for each
/// sandbox, new ones a list.
pub fn namespaces(sandboxes: &mut [Sandbox], text: &str) -> Result<(), String> {
    let by_id = sandboxes.iter_mut().map(|sandbox| (sandbox.id.clone(), sandbox));
    let mut by_id: BTreeMap<String, &mut Sandbox> = by_id.collect();
    for value in serde_json::Deserializer::from_str(text).into_iter::<Value>() {
        let inspected = match value.map_err(|error| error.to_string())? {
            Value::Array(all) => all,
            one => vec![one],
        };
        for status in inspected.iter().map(|inspected| &inspected["status"]) {
            let mode = status["linux"]["namespaces"]["options"]["network"].as_str();
            let id = status["id"].as_str().unwrap_or_default();
            if let Some(sandbox) = by_id.get_mut(id) {
                sandbox.is_on_host_network = mode.map(|mode| mode == "NODE");
            }
        }
    }
    Ok(())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    const INFO: &str = r#"{
  "status": {
    "conditions": [
      { "type": "RuntimeReady", "status": true, "reason": "", "message": "" },
      {
        "type": "NetworkReady",
        "status": false,
        "reason": "NetworkPluginNotReady",
        "message": "Network plugin returns error: cni plugin not initialized"
      }
    ]
  },
  "cniconfig": {
    "PluginDirs": ["/opt/cni/bin/"],
    "PluginConfDir": "/etc/cni/net.d",
    "PluginMaxConfNum": 1,
    "Prefix": "eth",
    "Networks": [{ "Config": { "Name": "cni-loopback", "CNIVersion": "0.3.1" }, "IFName": "lo" }]
  },
  "golang": "go1.23.7",
  "lastCNILoadStatus": "cni config load failed: no network config found in /etc/cni/net.d"
}"#;

    #[test]
    fn versions_have_no_v() {
        let text = "Version:  0.1.0\nRuntimeName:  containerd\nRuntimeVersion:  v1.7.27\nRuntimeApiVersion:  v1";
        assert_eq!(version(text), "containerd 1.7.27");
        assert_eq!(version(""), "");
    }

    #[test]
    fn containerd_without_a_network() {
        let mut runtime = defaults();
        info(&mut runtime, INFO).unwrap();
        let wanted = Runtime {
            plugin_folders: vec!["/opt/cni/bin".to_owned()],
            max_configs: 1,
            loaded: vec!["cni-loopback".to_owned()],
            not_ready: Some("Network plugin returns error: cni plugin not initialized".to_owned()),
            load_error: Some("cni config load failed: no network config found in /etc/cni/net.d".to_owned()),
            ..Runtime::default()
        };
        assert_eq!(runtime, wanted);
    }

    #[test]
    fn other_runtimes_tell_less() {
        let mut runtime = defaults();
        let text = r#"{"status": {"conditions": [{"type": "NetworkReady", "status": true}]}, "config": {}}"#;
        info(&mut runtime, text).unwrap();
        assert_eq!(runtime, defaults());
        info(&mut runtime, "[1]").unwrap();
        assert_eq!(runtime, defaults());
        assert!(info(&mut runtime, &INFO[..50]).is_err());
    }

    #[test]
    fn sandboxes_and_their_network() {
        let pods = r#"{"items": [
            {"id": "a1", "metadata": {"name": "web", "uid": "u1", "namespace": "shop", "attempt": 0},
             "state": "SANDBOX_READY", "createdAt": "1", "labels": {}, "runtimeHandler": ""},
            {"id": "b2", "metadata": {"name": "proxy", "uid": "u2", "namespace": "kube-system", "attempt": 1},
             "state": "SANDBOX_NOTREADY"}
        ]}"#;
        let inspected = |id: &str, network: &str| {
            format!(
                r#"{{"status": {{"id": "{id}", "linux": {{"namespaces": {{"options": {{"network": "{network}"}}}}}}}}}}"#
            )
        };
        let (web, proxy) = (inspected("a1", "POD"), inspected("b2", "NODE"));
        for text in [format!("[{web}, {proxy}]"), format!("{web}\n{proxy}\n")] {
            let mut found = sandboxes(pods).unwrap();
            namespaces(&mut found, &text).unwrap();
            let wanted = [
                ("a1", "shop", "web", "u1", true, false),
                ("b2", "kube-system", "proxy", "u2", false, true),
            ];
            let wanted = wanted.map(|(id, namespace, pod, uid, is_ready, is_on_host_network)| Sandbox {
                id: id.to_owned(),
                namespace: namespace.to_owned(),
                pod: pod.to_owned(),
                uid: uid.to_owned(),
                is_ready,
                is_on_host_network: Some(is_on_host_network),
            });
            assert_eq!(found, wanted);
        }
    }

    #[test]
    fn damaged_output_is_an_error() {
        assert!(sandboxes("").is_err());
        assert!(sandboxes("{}").is_err());
        assert!(namespaces(&mut [], "{").is_err());
        assert_eq!(namespaces(&mut [], ""), Ok(()));
    }
}

//! The ConfigMaps and DaemonSets that configure the CNI, kube-proxy and CoreDNS.

use std::{collections::BTreeMap, time::Duration};

use futures::future::join_all;
use k8s_openapi::jiff::Timestamp;
use kube::api::ListParams;
use serde_json::Value;
use upkeep_node::health::methods::{Difference, Setting, compare, parse};

use super::{Component, Pod};
use crate::gather::cluster::Reader;

pub const FLANNEL_MAP: &str = "kube-flannel-cfg";
pub const FLANNEL_FILE: &str = "net-conf.json";
const MAPS: [(Component, &str); 4] = [
    (Component::Flannel, FLANNEL_MAP),
    (Component::Calico, "calico-config"),
    (Component::Proxy, "kube-proxy"),
    (Component::Dns, "coredns"),
];
/// Lines with these words are left out. The last two cover the passwords in URLs.
const SECRETS: [&str; 8] = ["token", "password", "secret", "psk", "_key", "key-data", "_proxy", "@"];

#[derive(Debug)]
pub struct ComponentConfig {
    pub component: Component,
    pub namespace: String,
    /// `configmap/coredns`.
    pub object: String,
    /// What has to restart after a change: `deployment/coredns`.
    pub workload: String,
    /// The data of a ConfigMap; or the variables and arguments of each container.
    pub files: BTreeMap<String, String>,
    /// The same of the last `kubectl apply`.
    pub applied: BTreeMap<String, String>,
    /// The time since its last change, if it has had one.
    pub changed: Option<Duration>,
}

impl ComponentConfig {
    pub fn settings(&self) -> impl Iterator<Item = Setting> {
        self.files.iter().flat_map(|(name, text)| parse(name, text))
    }

    pub fn differences(&self) -> impl Iterator<Item = Difference> {
        self.applied.iter().flat_map(|(name, usual)| {
            compare(
                name,
                self.files.get(name).map_or("", String::as_str),
                usual,
                "the last kubectl apply",
            )
        })
    }
}

pub(super) async fn read(reader: &Reader<'_>, pods: &[Pod]) -> Vec<ComponentConfig> {
    let each = MAPS.map(async |(component, name)| {
        let pod: &Pod = pods.iter().find(|pod| pod.component == Some(component))?;
        let (namespace, workload) = (&pod.id.namespace, pod.workload.as_ref()?);
        let config = |object: String, value: &Value| {
            let applied: &str = value["metadata"]["annotations"]["kubectl.kubernetes.io/last-applied-configuration"]
                .as_str()
                .unwrap_or_default();
            ComponentConfig {
                component,
                namespace: namespace.clone(),
                object,
                workload: workload.clone(),
                files: files(value),
                applied: files(&serde_json::from_str(applied).unwrap_or_default()),
                changed: changed(&value["metadata"]),
            }
        };
        let map: Option<Value> = reader
            .get(
                &format!("configmap {namespace}/{name}"),
                &format!("/api/v1/namespaces/{namespace}/configmaps"),
                name,
            )
            .await;
        let mut all: Vec<ComponentConfig> = Vec::from_iter(map.map(|map| config(format!("configmap/{name}"), &map)));
        if let Some(name) = workload.strip_prefix("daemonset/") {
            let named = ListParams::default().fields(&format!("metadata.name={name}"));
            let sets: Vec<Value> = reader
                .first(
                    "daemonsets",
                    &format!("/apis/apps/v1/namespaces/{namespace}/daemonsets"),
                    named,
                )
                .await;
            all.extend(sets.iter().map(|set| config(workload.clone(), set)));
        }
        Some(all)
    });
    join_all(each).await.into_iter().flatten().flatten().collect()
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn files(object: &Value) -> BTreeMap<String, String> {
    let data = object["data"]
        .as_object()
        .into_iter()
        .flatten()
        .filter_map(|(name, text)| Some((name.clone(), without_secrets(&as_file(name, text.as_str()?)))));
    let containers = items(&object["spec"]["template"]["spec"]["containers"]).filter_map(|container| {
        let variables = items(&container["env"]).filter_map(|one| {
            Some(format!(
                "{}={}\n",
                one["name"].as_str()?,
                one["value"].as_str().unwrap_or_default()
            ))
        });
        let words = items(&container["command"])
            .chain(items(&container["args"]))
            .filter_map(|word| Some(format!("{}\n", word.as_str()?)));
        Some((
            container["name"].as_str()?.to_owned(),
            without_secrets(&String::from_iter(variables.chain(words))),
        ))
    });
    data.chain(containers).collect()
}

/// A key of a ConfigMap can also hold one value.
fn as_file(key: &str, text: &str) -> String {
    if text.contains(['\n', '{']) {
        text.to_owned()
    } else {
        format!("{key}={text}")
    }
}

/// It keeps the numbers of the lines.
fn without_secrets(text: &str) -> String {
    let is_secret = |line: &str| {
        !line.contains("tokenFile")
            && SECRETS
                .iter()
                .any(|word| line.replace("/secrets/", "").to_ascii_lowercase().contains(word))
    };
    text.lines()
        .flat_map(|line| [if is_secret(line) { "" } else { line }, "\n"])
        .collect()
}

fn changed(metadata: &Value) -> Option<Duration> {
    let time = |value: &Value| value.as_str()?.parse::<Timestamp>().ok();
    let writes = items(&metadata["managedFields"]).filter(|entry| entry["fieldsV1"]["f:status"].is_null());
    let last: Timestamp = writes.filter_map(|entry| time(&entry["time"])).max()?;
    (last.duration_since(time(&metadata["creationTimestamp"])?).as_secs() > 5)
        .then(|| Timestamp::now().duration_since(last).unsigned_abs())
}

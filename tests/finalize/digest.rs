//! A digest of all objects that a run must not change.

use std::collections::BTreeMap;

use serde_json::Value;
use testsupport::Cluster;

/// Kinds that the plugin could change. Leases, Events and EndpointSlices change by themselves.
const NAMESPACED: [&str; 9] = [
    "v1/ConfigMap",
    "v1/Secret",
    "v1/Service",
    "v1/Pod",
    "v1/PersistentVolumeClaim",
    "v1/ServiceAccount",
    "apps/v1/Deployment",
    "apps/v1/ReplicaSet",
    "networking.k8s.io/v1/Ingress",
];
/// Kinds with an object `bystander`. Their other objects belong to tests.
const CLUSTER_WIDE: [&str; 3] = ["v1/Namespace", "v1/PersistentVolume", "storage.k8s.io/v1/StorageClass"];

/// Other tests use their own namespaces at the same time, with up to 100 MB, so these are not read.
const NAMESPACES: [&str; 4] = ["bystander", "default", "kube-public", "kube-system"];

/// UID, finalizers, labels, deletion and spec of all objects that belong to no test, by kind and name. `except` is a
/// namespace to skip.
pub fn of(cluster: &Cluster, except: &str) -> BTreeMap<String, String> {
    let mut digest = BTreeMap::new();
    let mut add = |kind: &str, object: &Value| {
        let meta = &object["metadata"];
        let parts = [
            &meta["uid"],
            &meta["finalizers"],
            &meta["labels"],
            &meta["deletionTimestamp"],
            &object["spec"],
        ];
        let name = format!("{kind} {}/{}", meta["namespace"], meta["name"]);
        digest.insert(name, format!("{parts:?}"));
    };
    for namespace in NAMESPACES.into_iter().filter(|namespace| *namespace != except) {
        for kind in NAMESPACED {
            cluster
                .list(kind, namespace, "")
                .iter()
                .for_each(|object| add(kind, object));
        }
    }
    for kind in CLUSTER_WIDE.into_iter().filter(|_| except != "bystander") {
        cluster.get(kind, "", "bystander").inspect(|object| add(kind, object));
    }
    digest
}

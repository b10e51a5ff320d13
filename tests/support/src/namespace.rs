//! The part of a cluster that belongs to one test: a namespace, nodes, workloads, budgets.

use serde_json::{Value, json};

use crate::cluster::Cluster;
use crate::node::{Node, condition};
use crate::shape::{Shape, merge};
use crate::wait::{DEFAULT_TIMEOUT, wait_for};

/// The nodes and pods of a test have this label. Its value is the name of the namespace.
const GROUP: &str = "testbed/group";

/// The namespace of one test. Its pods run only on its nodes.
pub struct Ns<'a> {
    cluster: &'a Cluster,
    name: String,
}

impl Cluster {
    /// Creates a namespace. It keeps this name, so that outputs can be compared; a second one with this name gets a
    /// number.
    pub fn namespace(&self, name: &str) -> Ns<'_> {
        for number in 1..1000 {
            let name = if number == 1 {
                name.to_owned()
            } else {
                format!("{name}-{number}")
            };
            // Webhooks of tests select by this label, which the server sets only since 1.21.
            let metadata = json!({"name": name, "labels": {"kubernetes.io/metadata.name": name}});
            match self.try_create(json!({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata})) {
                Ok(_) => {
                    if self.options().controller_manager {
                        self.wait_service_account(&name);
                    }
                    return Ns { cluster: self, name };
                }
                Err(kube::Error::Api(status)) if status.is_already_exists() => {}
                Err(e) => panic!("failed to create the namespace {name}: {e}"),
            }
        }
        panic!("too many namespaces like {name}")
    }
}

impl<'a> Ns<'a> {
    /// The namespace's name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The cluster of the namespace.
    pub fn cluster(&self) -> &'a Cluster {
        self.cluster
    }

    /// The label that keeps the pods of this test on its nodes: key and value.
    pub fn group(&self) -> (&str, &str) {
        (GROUP, &self.name)
    }

    /// Creates Ready nodes for this test, `<namespace>-<suffix>`, and returns their names.
    pub fn nodes<const N: usize>(&self, suffixes: [&str; N]) -> [String; N] {
        suffixes.map(|suffix| self.node(Node::new(format!("{}-{suffix}", self.name))))
    }

    /// Creates one node for this test, and returns its name.
    pub fn node(&self, node: Node) -> String {
        let node = node.label(GROUP, &self.name);
        self.cluster.node(&node);
        node.name
    }

    /// Creates a pod without a controller.
    pub fn pod(&self, name: &str, shape: &Shape) -> Value {
        let mut pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}});
        merge(&mut pod, shape.template(name, self.group()));
        self.create(pod)
    }

    /// Creates a Deployment. Its pods have the label `app: <name>`.
    pub fn deployment(&self, name: &str, replicas: u32, shape: &Shape) -> Value {
        self.workload(
            "apps/v1/Deployment",
            name,
            shape,
            json!({"spec": {"replicas": replicas}}),
        )
    }

    /// Creates a ReplicaSet without a Deployment.
    pub fn replicaset(&self, name: &str, replicas: u32, shape: &Shape) -> Value {
        self.workload(
            "apps/v1/ReplicaSet",
            name,
            shape,
            json!({"spec": {"replicas": replicas}}),
        )
    }

    /// Creates a StatefulSet that starts all its pods at the same time.
    pub fn statefulset(&self, name: &str, replicas: u32, shape: &Shape) -> Value {
        let spec = json!({"replicas": replicas, "serviceName": name, "podManagementPolicy": "Parallel"});
        self.workload("apps/v1/StatefulSet", name, shape, json!({"spec": spec}))
    }

    /// Creates a DaemonSet on the nodes of this test.
    pub fn daemonset(&self, name: &str, shape: &Shape) -> Value {
        self.workload("apps/v1/DaemonSet", name, shape, json!({}))
    }

    /// Creates a Job. Its pods run until they are deleted, unless `shape` has an end.
    pub fn job(&self, name: &str, parallelism: u32, shape: &Shape) -> Value {
        let spec =
            json!({"parallelism": parallelism, "completions": parallelism, "selector": null, "backoffLimit": 1000});
        let shape = shape.clone().spec(json!({"restartPolicy": "Never"}));
        self.workload("batch/v1/Job", name, &shape, json!({"spec": spec}))
    }

    /// Creates a ReplicationController.
    pub fn replication_controller(&self, name: &str, replicas: u32, shape: &Shape) -> Value {
        let spec = json!({"replicas": replicas, "selector": {"app": name, "matchLabels": null}});
        self.workload("v1/ReplicationController", name, shape, json!({"spec": spec}))
    }

    /// Creates any kind that has a selector and a pod template, and merges `patch` into it.
    pub fn workload(&self, kind: &str, name: &str, shape: &Shape, patch: Value) -> Value {
        let (version, kind) = kind
            .rsplit_once('/')
            .unwrap_or_else(|| panic!("{kind}: expected a kind like apps/v1/Deployment"));
        let mut object = json!({
            "apiVersion": version,
            "kind": kind,
            "metadata": {"name": name, "labels": {"app": name}},
            "spec": {"selector": {"matchLabels": {"app": name}}, "template": shape.template(name, self.group())},
        });
        merge(&mut object, patch);
        self.create(object)
    }

    /// Creates a budget for the pods with the label `app: <name>`. `spec` has `minAvailable` or `maxUnavailable`, and
    /// can replace the selector. Returns when the disruption controller has counted the pods.
    pub fn pdb(&self, name: &str, spec: Value) -> Value {
        let mut object = json!({
            "apiVersion": "policy/v1",
            "kind": "PodDisruptionBudget",
            "metadata": {"name": name},
            "spec": if spec.get("selector").is_some() { json!({}) } else { json!({"selector": {"matchLabels": {"app": name}}}) },
        });
        merge(&mut object, json!({"spec": spec}));
        let created = self.create(object);
        if !self.cluster.options().controller_manager {
            return created;
        }
        wait_for(format!("the budget {name} to be counted"), DEFAULT_TIMEOUT, || {
            let budget = self.get("policy/v1/PodDisruptionBudget", name)?;
            (budget["status"]["observedGeneration"] == budget["metadata"]["generation"]).then_some(budget)
        })
    }

    /// Waits until a budget allows exactly this number of disruptions.
    pub fn wait_pdb_allows(&self, name: &str, disruptions: i64) {
        wait_for(
            format!("the budget {name} to allow {disruptions}"),
            DEFAULT_TIMEOUT,
            || {
                let budget = self.get("policy/v1/PodDisruptionBudget", name)?;
                (budget["status"]["disruptionsAllowed"] == disruptions).then_some(())
            },
        );
    }

    /// Waits until exactly `count` pods of the namespace are Ready and not Terminating, and returns them.
    pub fn wait_pods_ready(&self, count: usize) -> Vec<Value> {
        wait_for(format!("{count} Ready pods in {}", self.name), DEFAULT_TIMEOUT, || {
            let pods = self.pods();
            let ready = |pod: &&Value| {
                condition(pod, "Ready") == Some("True") && pod["metadata"]["deletionTimestamp"].is_null()
            };
            (pods.iter().filter(ready).count() == count).then(|| pods.iter().filter(ready).cloned().collect())
        })
    }

    /// Waits until a pod is in `phase`.
    pub fn wait_phase(&self, pod: &str, phase: &str) {
        wait_for(format!("pod {pod} to be {phase}"), DEFAULT_TIMEOUT, || {
            (self.get("v1/Pod", pod)?["status"]["phase"] == phase).then_some(())
        });
    }

    /// Waits until the pod object is deleted.
    pub fn wait_gone(&self, pod: &str) {
        wait_for(format!("pod {pod} to be deleted"), DEFAULT_TIMEOUT, || {
            self.get("v1/Pod", pod).is_none().then_some(())
        });
    }

    /// All pods of the namespace.
    pub fn pods(&self) -> Vec<Value> {
        self.list("v1/Pod")
    }

    /// The names of the pods on a node, sorted.
    pub fn pods_on(&self, node: &str) -> Vec<String> {
        let mut names: Vec<String> = self
            .pods()
            .iter()
            .filter(|pod| pod["spec"]["nodeName"] == node)
            .filter_map(|pod| pod["metadata"]["name"].as_str().map(str::to_owned))
            .collect();
        names.sort();
        names
    }

    /// Creates an object in this namespace.
    pub fn create(&self, mut object: Value) -> Value {
        object["metadata"]["namespace"] = json!(self.name);
        self.cluster.create(object)
    }

    /// Reads an object of this namespace.
    pub fn get(&self, kind: &str, name: &str) -> Option<Value> {
        self.cluster.get(kind, &self.name, name)
    }

    /// Lists this namespace's objects of a kind.
    pub fn list(&self, kind: &str) -> Vec<Value> {
        self.cluster.list(kind, &self.name, "")
    }

    /// Patches an object of this namespace with a JSON merge patch.
    pub fn patch(&self, kind: &str, name: &str, patch: Value) -> Value {
        self.cluster.patch(kind, &self.name, name, patch)
    }

    /// Deletes an object of this namespace.
    pub fn delete(&self, kind: &str, name: &str) {
        self.cluster.delete(kind, &self.name, name);
    }

    /// Scales a workload of this namespace.
    pub fn scale(&self, kind: &str, name: &str, replicas: u32) {
        self.cluster.scale(kind, &self.name, name, replicas);
    }
}

/// Nodes and pods that stay in the shared cluster renew Leases, and each later evacuation lists them.
impl Drop for Ns<'_> {
    fn drop(&mut self) {
        const KINDS: [&str; 8] = [
            "apps/v1/Deployment",
            "apps/v1/StatefulSet",
            "apps/v1/DaemonSet",
            "apps/v1/ReplicaSet",
            "batch/v1/Job",
            "v1/ReplicationController",
            "policy/v1/PodDisruptionBudget",
            "v1/Pod",
        ];
        if self.cluster.is_shared() && !std::thread::panicking() {
            for kind in KINDS {
                self.cluster.discard(kind, &self.name, "");
            }
            self.cluster.discard("v1/Node", "", &format!("{GROUP}={}", self.name));
        }
    }
}

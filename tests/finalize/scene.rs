//! Namespaces and objects that stay Terminating.

use std::{
    collections::BTreeMap,
    sync::{Mutex, MutexGuard, OnceLock, PoisonError},
};

use serde_json::{Value, json};
use testsupport::{Cluster, DEFAULT_TIMEOUT, Node, Options, incident, wait_for};

use crate::{
    digest,
    kit::{Ran, kubectl},
};

/// The shared control plane, with all controllers and running nodes.
pub fn whole() -> &'static Cluster {
    static CLUSTER: OnceLock<Cluster> = OnceLock::new();
    CLUSTER.get_or_init(|| {
        // With leader election it holds a Lease, as in real clusters.
        let cluster = Cluster::start(Options {
            controller_manager_args: vec!["--leader-elect=true".into()],
            ..Options::default()
        });
        // Enough nodes that those without a kubelet in a few tests are less than a third.
        (0..48).for_each(|i| cluster.node(&Node::new(format!("live-{i}"))));
        bystanders(&cluster);
        cluster
    })
}

/// A separate control plane, for tests that block the deletion of all namespaces.
pub fn alone() -> Cluster {
    Cluster::start(Options {
        controller_manager_args: vec!["--leader-elect=true".into()],
        scheduler: false,
        kwok: false,
        ..Options::default()
    })
}

/// Objects with finalizers that no test changes. Some of them are being deleted.
fn bystanders(cluster: &Cluster) {
    let namespace = cluster.namespace("bystander");
    for name in ["kept", "going"] {
        let meta = json!({"name": name, "finalizers": ["example.com/cleanup"], "labels": {"keep": "me"}});
        namespace.create(json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta}));
    }
    namespace.delete("v1/ConfigMap", "going");
    namespace.create(json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "balanced",
        "finalizers": ["service.kubernetes.io/load-balancer-cleanup"]}, "spec": {"type": "LoadBalancer", "ports": [{"port": 80}]}}));
    let meta = json!({"name": "bystander", "finalizers": ["example.com/cleanup", "kubernetes.io/pv-protection"]});
    cluster.create(json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": meta, "spec": {
        "storageClassName": "bystander", "capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/none"}}}));
    cluster.create(
        json!({"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "provisioner": "example.com/none",
        "metadata": {"name": "bystander", "finalizers": ["example.com/cleanup"]}}),
    );
}

/// Waits for the objects that controllers create in each namespace, because a diagnosis counts them.
pub fn furnished(cluster: &Cluster, namespace: &str) {
    wait_for("the certificates of the cluster", DEFAULT_TIMEOUT, || {
        cluster.get("v1/ConfigMap", namespace, "kube-root-ca.crt")
    });
}

/// The namespace of one test.
pub struct Scene {
    pub cluster: &'static Cluster,
    pub name: String,
    /// The digest of all other objects, which must not change.
    before: BTreeMap<String, String>,
    /// The lock of tests that would affect each other.
    _turn: Option<MutexGuard<'static, ()>>,
}

/// A control plane for broken conversions, which block the deletion of all its namespaces.
fn unconvertible() -> &'static Cluster {
    static CLUSTER: OnceLock<Cluster> = OnceLock::new();
    CLUSTER.get_or_init(alone)
}

impl Scene {
    /// Creates a namespace on a control plane where other tests can block all deletions.
    pub fn apart(name: &str) -> Self {
        static TURN: Mutex<()> = Mutex::new(());
        let turn = TURN.lock().unwrap_or_else(PoisonError::into_inner);
        let cluster = unconvertible();
        let mut scene = Self::of(cluster, cluster.namespace(name).name().to_owned());
        scene._turn = Some(turn);
        scene
    }

    /// Creates a namespace on the shared control plane.
    pub fn new(name: &str) -> Self {
        let cluster = whole();
        Self::of(cluster, cluster.namespace(name).name().to_owned())
    }

    /// Uses an existing namespace.
    pub fn of(cluster: &'static Cluster, name: String) -> Self {
        furnished(cluster, &name);
        let before = digest::of(cluster, &name);
        Self {
            cluster,
            name,
            before,
            _turn: None,
        }
    }

    pub fn config_map(&self, name: &str, finalizers: &[&str]) -> Value {
        self.cluster
            .create(json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata":
            {"name": name, "namespace": self.name, "finalizers": finalizers}}))
    }

    pub fn create(&self, mut object: Value) -> Value {
        object["metadata"]["namespace"] = json!(self.name);
        self.cluster.create(object)
    }

    /// Deletes the namespace and waits for the first conditions of its controller.
    pub fn delete(&self) {
        kubectl(self.cluster, &["delete", "namespace", &self.name, "--wait=false"]);
        wait_for("the namespace controller", DEFAULT_TIMEOUT, || {
            let Some(namespace) = self.cluster.get("v1/Namespace", "", &self.name) else {
                return Some(());
            };
            namespace["status"]["conditions"].is_array().then_some(())
        });
    }

    pub fn is_gone(&self) -> bool {
        self.cluster.get("v1/Namespace", "", &self.name).is_none()
    }

    /// Runs finalize with these flags. Asserts that the namespace is deleted, that no other object changed, and that a
    /// second run has nothing to do.
    #[track_caller]
    pub fn mended(&self, args: &[&str]) -> Ran {
        let ran = self.finalize(args).expect(0);
        assert!(self.is_gone(), "{}", ran.text());
        assert_eq!(self.before, digest::of(self.cluster, &self.name), "{}", ran.text());
        let again = self.finalize(&["-o", "json"]).expect(0).json();
        assert_eq!(
            (&again["state"], &again["steps"]),
            (&json!("gone"), &json!([])),
            "{again}"
        );
        ran
    }

    /// The same with the flags of the first hint.
    #[track_caller]
    pub fn mended_as_hinted(&self) -> Ran {
        self.finalize(&["--dry-run=client"]).follow(|flags| self.mended(flags))
    }

    /// Waits until a diagnosis has a cause with this id, and returns the text of the next one.
    #[track_caller]
    pub fn diagnosed(&self, id: &str) -> Ran {
        crate::kit::diagnosed(self.cluster, &["ns", self.name.as_str()], id)
    }

    /// `kubectl finalize ns NAME ARGS`.
    #[track_caller]
    pub fn finalize(&self, args: &[&str]) -> Ran {
        let all: Vec<&str> = incident("finalize ns NAME", &[&[self.name.as_str()], args].concat());
        crate::kit::finalize(self.cluster, &all)
    }
}

/// Every test asserts that no other object changed.
impl Drop for Scene {
    fn drop(&mut self) {
        if !std::thread::panicking() {
            assert_eq!(self.before, digest::of(self.cluster, &self.name));
        }
    }
}

//! A cluster for the unit tests of the rules: objects as JSON, and what the API server refuses. It answers every query.
#![allow(clippy::unwrap_used, clippy::panic)]

use std::{collections::BTreeMap, sync::LazyLock};

use k8s_openapi::{
    api::core::v1::Node,
    jiff::{SignedDuration, Timestamp},
};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use upkeep::{
    discovery::{Discovery, Kind},
    node::Ready,
};

use super::{Cause, Diagnosis, Lookup, diagnose};
use crate::{
    facts::{Answer, ApiFailure, Facts, Key, Pod, Query, ReadPod, ReadWorkload, Reply},
    knowledge::Knowledge,
    remedy::Fix,
};

/// The namespace of every object that names no other.
pub const SHOP: &str = "shop";
/// How often the rules may ask before they count as endless.
const ROUNDS: usize = 40;

pub static KNOWLEDGE: LazyLock<Knowledge> = LazyLock::new(|| Knowledge::built_in().unwrap());

/// Group, kind, plural, whether it has a namespace.
const KINDS: [(&str, &str, &str, bool); 16] = [
    ("", "Namespace", "namespaces", false),
    ("", "Node", "nodes", false),
    ("", "Pod", "pods", true),
    ("", "ConfigMap", "configmaps", true),
    ("", "Service", "services", true),
    ("", "PersistentVolumeClaim", "persistentvolumeclaims", true),
    ("", "PersistentVolume", "persistentvolumes", false),
    ("apps", "ReplicaSet", "replicasets", true),
    ("apps", "StatefulSet", "statefulsets", true),
    (
        "apiextensions.k8s.io",
        "CustomResourceDefinition",
        "customresourcedefinitions",
        false,
    ),
    ("networking.k8s.io", "ServiceCIDR", "servicecidrs", false),
    ("resource.k8s.io", "ResourceClaim", "resourceclaims", true),
    (
        "storage.k8s.io",
        "VolumeAttributesClass",
        "volumeattributesclasses",
        false,
    ),
    ("snapshot.storage.k8s.io", "VolumeSnapshot", "volumesnapshots", true),
    ("shop.example.com", "Order", "orders", true),
    ("shop.example.com", "Depot", "depots", false),
];

pub struct Cluster {
    /// With the target and the flags of the run.
    pub facts: Facts,
    /// By plural.
    objects: BTreeMap<String, Vec<Value>>,
    /// The beginning of a request as [`request`] names it, and the answer.
    fixed: Vec<(String, Answer)>,
}

impl Cluster {
    /// A cluster with one object, which is the target.
    pub fn of(plural: &str, target: Value) -> Self {
        let discovery = Discovery {
            kinds: KINDS.map(kind).to_vec(),
            dark: Vec::new(),
        };
        let name = target["metadata"]["name"].as_str().unwrap();
        let kind = discovery.kinds.iter().find(|kind| kind.plural == plural).unwrap();
        let mut facts = Facts::of(&discovery, Key::new(kind, Some(SHOP), name), SignedDuration::ZERO);
        facts.now = now();
        let cluster = Self {
            facts,
            objects: BTreeMap::new(),
            fixed: Vec::new(),
        };
        cluster.with(plural, target)
    }

    /// Adds an object. Its namespace is [`SHOP`] and its UID is its name, unless it has others.
    pub fn with(mut self, plural: &str, mut object: Value) -> Self {
        let mut kinds = self.facts.discovery.kinds.iter();
        let is_namespaced = kinds.any(|kind| kind.plural == plural && kind.namespaced);
        let meta = &mut object["metadata"];
        if is_namespaced && meta["namespace"].is_null() {
            meta["namespace"] = json!(SHOP);
        }
        if meta["uid"].is_null() {
            meta["uid"] = meta["name"].clone();
        }
        self.objects.entry(plural.to_owned()).or_default().push(object);
        self
    }

    pub fn remove(&mut self, plural: &str) {
        self.objects.remove(plural);
    }

    pub fn with_all(self, objects: impl IntoIterator<Item = (&'static str, Value)>) -> Self {
        objects
            .into_iter()
            .fold(self, |cluster, (plural, object)| cluster.with(plural, object))
    }

    /// Refuses the requests that begin with these words: `get nodes n1`, `list orders v1 shop`, `list orders v1
    /// everywhere`, `delete pods` and `update pods` for dry runs, `may patch pods`, `operator may update orders`.
    pub fn refuses(mut self, requests: &str, code: u16, message: &str) -> Self {
        let failure = ApiFailure::new(code, message);
        self.fixed.push((requests.to_owned(), Err(failure)));
        self
    }

    /// Answers these requests with an object, whatever is stored.
    pub fn answers(mut self, requests: &str, object: Value) -> Self {
        self.fixed.push((requests.to_owned(), Ok(Reply::One(Box::new(object)))));
        self
    }

    /// This user may not make these requests.
    pub fn forbids(self, requests: &str) -> Self {
        self.refuses(requests, 403, "it is forbidden: User \"bob\" cannot do that")
    }

    pub fn diagnose(&self) -> Diagnosis {
        self.settle(diagnose)
    }

    /// Runs a rule until it has every answer that it needs.
    pub fn settle<T>(&self, rule: impl Fn(&Lookup<'_>) -> T) -> T {
        let mut facts = self.facts.clone();
        for _ in 0..ROUNDS {
            let lookup = Lookup::new(&facts, &KNOWLEDGE);
            let result = rule(&lookup);
            let queries = lookup.into_queries();
            if queries.is_empty() {
                return result;
            }
            facts
                .answers
                .extend(queries.into_iter().map(|query| (query.clone(), self.answer(&query))));
        }
        panic!("the rules never have all answers")
    }

    /// Every cause, deletion in progress and note, as [`line`] writes them.
    pub fn findings(&self) -> Vec<String> {
        let diagnosis = self.diagnose();
        let causes = diagnosis.causes.iter().map(line);
        let progressing = diagnosis
            .progressing
            .iter()
            .map(|(object, _)| format!("progressing {object}"));
        let notes = diagnosis.notes.iter().map(|note| format!("note {}", note.id));
        causes.chain(progressing).chain(notes).collect()
    }

    /// Causes that wait for no other, as [`line`] writes them.
    pub fn roots(&self) -> Vec<String> {
        self.diagnose().roots().map(line).collect()
    }

    fn answer(&self, query: &Query) -> Answer {
        let request = format!("{} ", request(query));
        let mut fixed = self.fixed.iter();
        if let Some((_, answer)) = fixed.find(|(begin, _)| request.starts_with(&format!("{begin} "))) {
            return answer.clone();
        }
        match query {
            Query::Get(key) => Ok(Reply::One(Box::new(self.get(key)?.clone()))),
            Query::List { plural, namespace, .. } => Ok(Reply::All(self.list(plural, namespace.as_deref()))),
            Query::Metadata { plural, namespace, .. } => Ok(Reply::Metadata(self.list(plural, namespace.as_deref()))),
            Query::Pods(namespace) => Ok(Reply::Pods(self.pods(Some(namespace)))),
            Query::PodsOn(node) => {
                let pods = self.pods(None).into_iter().filter(|pod| pod.node == *node);
                Ok(Reply::Pods(pods.collect()))
            }
            Query::Ready => {
                let nodes: Vec<Node> = self.list("nodes", None);
                Ok(Reply::Ready(
                    nodes
                        .iter()
                        .map(|node| (node.metadata.name.clone().unwrap_or_default(), Ready::of_node(node).0))
                        .collect(),
                ))
            }
            Query::Workloads => {
                let workloads = ["deployments", "statefulsets", "daemonsets"]
                    .into_iter()
                    .flat_map(|plural| {
                        let all: Vec<ReadWorkload> = self.list(plural, None);
                        all.into_iter().map(|read| read.of(plural))
                    });
                Ok(Reply::Workloads(workloads.collect()))
            }
            Query::Leases => Ok(Reply::Metadata(self.list("leases", None))),
            Query::Definitions => Ok(Reply::Definitions(self.list("customresourcedefinitions", None))),
            Query::Events { uid, .. } => {
                let mut events: Vec<Value> = self.list("events", None);
                events.retain(|event| event["involvedObject"]["uid"] == uid.as_str());
                Ok(Reply::All(events))
            }
            Query::May(_) | Query::AccountMay { .. } | Query::DryDelete(_) | Query::DryTouch(_) => Ok(Reply::Done),
            Query::DryStrip { key, at, .. } => {
                let mut object = self.get(key)?.clone();
                object["metadata"]["finalizers"].as_array_mut().unwrap().remove(*at);
                Ok(Reply::One(Box::new(object)))
            }
        }
    }

    fn get(&self, key: &Key) -> Result<&Value, ApiFailure> {
        let mut all = self.objects.get(&key.plural).into_iter().flatten();
        let found = all.find(|object| {
            let meta = &object["metadata"];
            meta["name"] == key.name.as_str() && meta["namespace"].as_str() == key.namespace.as_deref()
        });
        found.ok_or_else(|| ApiFailure::new(404, "not found"))
    }

    fn list<T: DeserializeOwned>(&self, plural: &str, namespace: Option<&str>) -> Vec<T> {
        let all = self.objects.get(plural).into_iter().flatten();
        let here = all.filter(|object| namespace.is_none() || object["metadata"]["namespace"].as_str() == namespace);
        here.map(|object| T::deserialize(object).unwrap()).collect()
    }

    fn pods(&self, namespace: Option<&str>) -> Vec<Pod> {
        let pods: Vec<ReadPod> = self.list("pods", namespace);
        pods.into_iter().map(Pod::from).collect()
    }
}

/// `finalizer (Alive) -> silent-kubelet: RemoveFinalizer`: its id, whether its actor is alive, the causes that it waits
/// for, and what this plugin can do about it.
fn line(cause: &Cause) -> String {
    let actor = cause.actor.iter().map(|actor| format!(" ({:?})", actor.liveness));
    let behind: Vec<&str> = cause.behind.iter().map(|key| key.id).collect();
    let behind = (!behind.is_empty()).then(|| format!(" -> {}", behind.join(", ")));
    let fixes = cause.remedies.iter().filter_map(|remedy| remedy.fix.as_ref());
    let fixes: Vec<String> = fixes.map(name).collect();
    let fixes = (!fixes.is_empty()).then(|| format!(": {}", fixes.join(", ")));
    let parts = actor.chain(behind).chain(fixes);
    format!("{}{}", cause.key.id, parts.collect::<String>())
}

fn name(fix: &Fix) -> String {
    if let Fix::RemoveFinalizer { via_status: true, .. } = fix {
        return "RemoveFinalizer by status".to_owned();
    }
    let fields = format!("{fix:?}");
    fields.split(' ').next().unwrap_or_default().to_owned()
}

/// Compares the findings in each cluster with the expected ones.
pub fn check<const N: usize>(cases: [(&str, Cluster, &[&str]); N]) {
    let others = cases.into_iter().filter_map(|(case, cluster, wanted)| {
        let found = cluster.findings();
        (found != wanted).then(|| format!("{case}: found {found:?}, wanted {wanted:?}"))
    });
    let others: Vec<String> = others.collect();
    assert!(others.is_empty(), "{}", others.join("\n"));
}

fn request(query: &Query) -> String {
    match query {
        Query::Get(key) => format!("get {} {}", key.plural, key.name),
        Query::List { plural, .. } => format!("list {plural}"),
        Query::Metadata {
            plural,
            version,
            namespace,
            ..
        } => {
            let namespace = namespace.as_deref().unwrap_or("everywhere");
            format!("list {plural} {} {namespace}", version.as_deref().unwrap_or("v1"))
        }
        Query::Pods(_) | Query::PodsOn(_) => "list pods".to_owned(),
        Query::Ready => "list nodes".to_owned(),
        Query::Workloads => "list workloads".to_owned(),
        Query::Leases => "list leases".to_owned(),
        Query::Definitions => "list customresourcedefinitions".to_owned(),
        Query::Events { .. } => "list events".to_owned(),
        Query::May(right) => format!("may {right}"),
        Query::AccountMay { account, right, .. } => format!("{account} may {right}"),
        Query::DryDelete(key) => format!("delete {} {}", key.plural, key.name),
        Query::DryTouch(key) | Query::DryStrip { key, .. } => format!("update {} {}", key.plural, key.name),
    }
}

fn kind((group, kind, plural, namespaced): (&str, &str, &str, bool)) -> Kind {
    Kind {
        group: group.into(),
        version: "v1".into(),
        preferred: true,
        kind: kind.into(),
        plural: plural.into(),
        singular: kind.to_lowercase(),
        namespaced,
        verbs: vec!["list".into(), "delete".into()],
        subresources: if plural == "configmaps" {
            Vec::new()
        } else {
            vec!["status".into()]
        },
        ..Kind::default()
    }
}

fn now() -> Timestamp {
    Timestamp::UNIX_EPOCH + SignedDuration::from_hours(24)
}

/// That many seconds before now.
pub fn ago(seconds: i64) -> String {
    (now() - SignedDuration::from_secs(seconds)).to_string()
}

/// An object whose deletion was requested 10 minutes ago. `fields` is the rest of it: spec, status.
pub fn deleting(name: &str, finalizers: &[&str], mut fields: Value) -> Value {
    fields["metadata"] = json!({"name": name, "finalizers": finalizers, "deletionTimestamp": ago(600)});
    fields
}

/// The Lease of a controller in `kube-system`, renewed that many seconds ago.
pub fn lease(name: &str, renewed: i64) -> Value {
    json!({"metadata": {"name": name, "namespace": "kube-system"},
        "spec": {"holderIdentity": "x", "leaseDurationSeconds": 15, "renewTime": ago(renewed)}})
}

/// The Service `w` in the namespace `ops`, with one pod behind it.
pub fn service(ready: bool) -> [(&'static str, Value); 2] {
    let meta = json!({"name": "w", "namespace": "ops", "labels": {"kubernetes.io/service-name": "w"}});
    [
        ("services", json!({"metadata": meta, "spec": {}})),
        (
            "endpointslices",
            json!({"metadata": meta, "endpoints": [{"conditions": {"ready": ready}}]}),
        ),
    ]
}

/// A webhook behind the Service `w` that reviews every change and every deletion.
pub fn webhook(name: &str) -> Value {
    json!({"name": name, "failurePolicy": "Fail", "clientConfig": {"service": {"namespace": "ops", "name": "w"}},
        "rules": [{"operations": ["*"], "apiGroups": ["*"], "apiVersions": ["*"], "resources": ["*"]}]})
}

/// A node whose kubelet stopped reporting that many seconds ago; 0 if it reports.
pub fn node(name: &str, silent: i64) -> (&'static str, Value) {
    let ready = if silent == 0 { "True" } else { "Unknown" };
    let condition = json!({"type": "Ready", "status": ready, "lastTransitionTime": ago(silent)});
    (
        "nodes",
        json!({"metadata": {"name": name}, "status": {"conditions": [condition]}}),
    )
}

/// A Deployment in the namespace `ops`.
pub fn deployment(name: &str, ready: i32) -> Value {
    json!({"metadata": {"name": name, "namespace": "ops"}, "spec": {"replicas": ready, "template": {"spec":
        {"serviceAccountName": name}}}, "status": {"readyReplicas": ready}})
}

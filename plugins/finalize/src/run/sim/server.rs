//! The API server's answers to queries.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use k8s_openapi::jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};
use upkeep::node::Ready;

use super::{
    admission::{Backend, Class, EXEMPT, Request, Review, Who, failure},
    known,
    world::{DEFINITION, GROUP, KINDS, Orders, SHOP, Stored, World},
};
use crate::facts::{Answer, ApiFailure, Key, Object, Pod, Query, ReadPod, Reply};

fn missing<T>() -> Result<T, ApiFailure> {
    Err(failure(404, "not found".into()))
}

fn hash(query: &Query) -> u64 {
    let mut hasher = DefaultHasher::new();
    query.hash(&mut hasher);
    hasher.finish()
}

impl World {
    pub fn answer(&self, query: &Query, now: Timestamp) -> Answer {
        let target = Query::Get(self.target());
        if let Some(fails_one_in) = self
            .fails_one_in
            .filter(|fails_one_in| hash(query).is_multiple_of(*fails_one_in) && *query != target)
        {
            return Err(match hash(query) / fails_one_in % 5 {
                0 => failure(403, "x is forbidden: User \"bob\" cannot do that".into()),
                1 => failure(500, "etcdserver: leader changed".into()),
                2 => failure(0, "connection refused".into()),
                3 => failure(1, "no JSON".into()),
                _ => failure(429, "too many requests".into()),
            });
        }
        match query {
            Query::Get(key) => self.get(key, now).map(|object| Reply::One(Box::new(object))),
            Query::Metadata {
                group, plural, version, ..
            } => self.listed(group, plural, version.as_deref(), now),
            Query::List {
                group,
                plural,
                namespace,
            } => Ok(Reply::All(self.all(group, plural, namespace.as_deref(), now))),
            Query::Pods(_) | Query::PodsOn(_) => Ok(Reply::Pods(self.pods(now))),
            Query::Ready => Ok(Reply::Ready(vec![
                ("n1".into(), Ready::Unknown),
                ("n2".into(), Ready::True),
                ("n3".into(), Ready::True),
                ("n4".into(), Ready::True),
            ])),
            Query::Workloads => Ok(Reply::Workloads(known::workloads(self))),
            Query::Leases => Ok(Reply::Metadata(vec![Object {
                name: "operator".into(),
                namespace: Some("ops".into()),
                ..Object::default()
            }])),
            Query::Definitions => Ok(Reply::Definitions(Vec::new())),
            Query::May(_) | Query::AccountMay { .. } => {
                match self
                    .forbids_one_in
                    .is_some_and(|forbids_one_in| hash(query).is_multiple_of(forbids_one_in))
                {
                    true => Err(failure(403, "you may not".into())),
                    false => Ok(Reply::Done),
                }
            }
            Query::Events { .. } => Ok(Reply::All(vec![
                json!({"reason": "Failed", "message": "\u{7}no", "count": "many"}),
            ])),
            Query::DryDelete(key) => self.dry("DELETE", key).map(|_| Reply::Done),
            Query::DryTouch(key) => self.dry("UPDATE", key).map(|_| Reply::Done),
            Query::DryStrip { key, finalizer, .. } => {
                let mut object = self.get(key, now)?;
                if !self.dry("UPDATE", key)? {
                    let all = object["metadata"]["finalizers"].as_array_mut();
                    all.into_iter().for_each(|all| all.retain(|one| one != finalizer));
                }
                Ok(Reply::One(Box::new(object)))
            }
        }
    }

    /// Whether finalizers would be written back.
    fn dry(&self, operation: &str, key: &Key) -> Result<bool, ApiFailure> {
        let request = Request {
            who: Who::Us,
            operation,
            key,
            subresource: "",
            dry_run: true,
        };
        match self.review(&request) {
            Review::Refused(failure, _) => Err(failure),
            Review::Allowed(_) if operation == "UPDATE" && self.find(key).is_some_and(|(_, t)| t.invalid.is_some()) => {
                Err(self.is_invalid(key))
            }
            Review::Allowed(written_back) => Ok(written_back),
        }
    }

    /// The refusal of any change of an object that is not valid.
    pub fn is_invalid(&self, key: &Key) -> ApiFailure {
        let wrong = self
            .find(key)
            .and_then(|(_, object)| object.invalid)
            .unwrap_or_default();
        failure(422, format!("{} \"{}\" is invalid: {wrong}", key.singular(), key.name))
    }

    fn get(&self, key: &Key, now: Timestamp) -> Result<Value, ApiFailure> {
        if let Some((index, object)) = self.find(key) {
            return Ok(self.json(index, object, now));
        }
        let lease = |age: i64| {
            json!({"metadata": {"name": key.name}, "spec": {"holderIdentity": "x",
            "leaseDurationSeconds": 15, "renewTime": (now - SignedDuration::from_secs(age)).to_string()}})
        };
        let alive = |alive: bool| lease(if alive { 1 } else { 600 });
        match (key.plural.as_str(), key.name.as_str()) {
            ("namespaces", SHOP) => self.namespace_json(now).map_or_else(missing, Ok),
            ("leases", "kube-controller-manager") => self.managers.0.map(alive).map_or_else(missing, Ok),
            ("leases", "cloud-controller-manager") => self.managers.1.map(alive).map_or_else(missing, Ok),
            ("leases", "n1") => Ok(lease(600)),
            ("nodes", "n1") => Ok(
                json!({"metadata": {"name": "n1", "uid": "n1"}, "status": {"conditions": [
                {"type": "Ready", "status": "Unknown"}]}}),
            ),
            ("services", name) => match self.backend(name) {
                None | Some(Backend::NoService) => missing(),
                Some(_) => Ok(json!({"metadata": {"name": name}, "spec": {}})),
            },
            ("customresourcedefinitions", DEFINITION) => Ok(self.definition()),
            ("apiservices", _) if self.unavailable.is_some_and(|api| api.registered) => {
                let namespace = if self.unavailable.is_some_and(|api| api.inside) {
                    SHOP
                } else {
                    "ops"
                };
                Ok(
                    json!({"metadata": {"name": key.name, "uid": "api"}, "spec": {"groupPriorityMinimum": 1,
                    "versionPriority": 1, "service": {"namespace": namespace, "name": "api"}}}),
                )
            }
            _ => missing(),
        }
    }

    /// `name`: of a Service.
    fn backend(&self, name: &str) -> Option<Backend> {
        let ready = |ready: bool| if ready { Backend::Ready } else { Backend::NotReady };
        match name {
            "api" => self.unavailable.map(|api| ready(api.ready)),
            "conv" => match self.orders {
                Orders::Down(is_ready) => Some(ready(is_ready)),
                _ => Some(Backend::Ready),
            },
            _ => {
                let index = name.strip_prefix('w')?.parse::<usize>().ok()?;
                self.reviewers.get(index).map(|reviewer| reviewer.backend)
            }
        }
    }

    fn listed(&self, group: &str, plural: &str, version: Option<&str>, now: Timestamp) -> Answer {
        if plural == "orders" && version != Some("v1beta1") {
            let failed = |why: &str| format!("conversion webhook for {GROUP}/v1, Kind=Order failed: {why}");
            match self.orders {
                Orders::VersionGone => {
                    let text = format!("request to convert CR from an invalid group/version: {GROUP}/v1alpha1");
                    return Err(failure(500, text));
                }
                Orders::Down(_) => return Err(failure(500, failed("Post \"https://conv.ops.svc:443/\": EOF"))),
                Orders::Refused => return Err(failure(500, failed("I do not know how"))),
                Orders::Damaged => return Err(failure(500, "illegal base64 data at input byte 7".into())),
                Orders::Forbidden => return Err(failure(403, "orders is forbidden: User \"bob\" cannot list".into())),
                Orders::Readable | Orders::Unserved => {}
            }
        }
        let object = |name: String| Object {
            name,
            ..Object::default()
        };
        Ok(Reply::Metadata(match plural {
            "customresourcedefinitions" => vec![object(DEFINITION.into())],
            "apiservices" => self
                .unavailable
                .iter()
                .map(|_| object("v1.metrics.example.com".into()))
                .collect(),
            _ => {
                let objects = self
                    .of(group, plural)
                    .map(|(index, object)| self.json(index, object, now));
                // What does not decode is left out, as the server's answers are read.
                objects
                    .filter_map(|object| serde_json::from_value(object).ok())
                    .collect()
            }
        }))
    }

    fn of<'a>(&'a self, group: &'a str, plural: &'a str) -> impl Iterator<Item = (usize, &'a Stored)> {
        let is = move |object: &&Stored| (KINDS[object.kind].0, KINDS[object.kind].2) == (group, plural);
        let numbered = self.objects.iter().map(|(index, object)| (*index, object));
        numbered.filter(move |(_, object)| is(object))
    }

    fn pods(&self, now: Timestamp) -> Vec<Pod> {
        let pods = self.of("", "pods").map(|(index, object)| self.json(index, object, now));
        let read = pods.filter_map(|pod| serde_json::from_value::<ReadPod>(pod).ok());
        read.map(Pod::from).collect()
    }

    fn all(&self, group: &str, plural: &str, namespace: Option<&str>, now: Timestamp) -> Vec<Value> {
        let reviewers = |class: Class| {
            let of_it = self
                .reviewers
                .iter()
                .enumerate()
                .filter(move |(_, reviewer)| reviewer.class == class);
            of_it
                .map(|(index, reviewer)| reviewer.json(index))
                .collect::<Vec<Value>>()
        };
        let bound = |class: Class| {
            let of_it = self.reviewers.iter().filter(move |reviewer| reviewer.class == class);
            of_it
                .map(|reviewer| json!({"spec": {"policyName": reviewer.name}}))
                .collect::<Vec<Value>>()
        };
        match (group, plural) {
            (EXEMPT, "validatingwebhookconfigurations") => reviewers(Class::Validating),
            (EXEMPT, "mutatingwebhookconfigurations") => reviewers(Class::Mutating),
            (EXEMPT, "validatingadmissionpolicies") => reviewers(Class::Policy),
            (EXEMPT, "validatingadmissionpolicybindings") => bound(Class::Policy),
            (EXEMPT, "mutatingadmissionpolicies") => reviewers(Class::MutatingPolicy),
            (EXEMPT, "mutatingadmissionpolicybindings") => bound(Class::MutatingPolicy),
            (_, "endpointslices") => self.slices(namespace),
            (_, "clusterroles" | "clusterrolebindings") => known::rbac(plural),
            _ => self
                .of(group, plural)
                .map(|(index, object)| self.json(index, object, now))
                .collect(),
        }
    }

    fn slices(&self, namespace: Option<&str>) -> Vec<Value> {
        let names = (0..self.reviewers.len()).map(|index| format!("w{index}"));
        let names = names.chain(["conv".to_owned(), "api".to_owned()]);
        let inside = |name: &str| name == "api" && self.unavailable.is_some_and(|api| api.inside);
        let here = names.filter(|name| (namespace == Some(SHOP)) == inside(name));
        let slice = here.filter_map(|name| {
            let ready = self.backend(&name)? == Backend::Ready;
            Some(json!({"metadata": {"labels": {"kubernetes.io/service-name": name}},
                "endpoints": [{"conditions": {"ready": ready}}]}))
        });
        slice.collect()
    }
}

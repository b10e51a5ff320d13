//! Services that the API server calls, and the pods behind them.

use std::collections::BTreeMap;

use k8s_openapi::api::discovery::v1 as api;
use serde_json::Value;
use upkeep::{
    discovery::Kind,
    report::{ObjRef, Seen},
    webhooks::{Labels, Match, covers, restricts, selects},
};

use super::{Facts, Pod, Uid};

/// Namespace and name.
pub type Service = (String, String);

/// A Ready endpoint of a Service. Outside of the cluster, both fields are empty.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Endpoint {
    pub pod: Uid,
    pub node: String,
}

impl Endpoint {
    /// The Service of a slice, and its Ready endpoints.
    pub fn of(slice: api::EndpointSlice) -> Option<(Service, Vec<Self>)> {
        let name: String = slice.metadata.labels?.remove("kubernetes.io/service-name")?;
        let is_ready = |found: &api::Endpoint| found.conditions.as_ref().is_none_or(|c| c.ready != Some(false));
        let ready = slice.endpoints.into_iter().filter(is_ready).map(|found| Self {
            pod: found.target_ref.and_then(|pod| pod.uid).unwrap_or_default(),
            node: found.node_name.unwrap_or_default(),
        });
        Some(((slice.metadata.namespace?, name), ready.collect()))
    }
}

/// An aggregated API or a conversion webhook.
#[derive(Debug, Clone)]
pub struct Extension {
    /// For a sentence: `the API v1beta1.metrics.k8s.io`.
    pub title: String,
    pub service: Service,
}

#[derive(Debug, Clone, Default)]
pub struct Services {
    /// In the namespaces of webhooks, and of the pods on the nodes to be drained.
    pub endpoints: Seen<BTreeMap<Service, Vec<Endpoint>>>,
    /// Read only if a Service has all its endpoints on the nodes to be drained.
    pub apis: Seen<Vec<Extension>>,
    /// Read with `apis`.
    pub conversions: Seen<Vec<Extension>>,
}

/// A request as the rules of webhooks see it: operation, resource of the core group, subresource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Review(&'static str, &'static str, &'static str);

impl Review {
    pub const CREATION: Self = Self("CREATE", "pods", "");
    pub const BINDING: Self = Self("CREATE", "pods", "binding");
    pub const STATUS: Self = Self("UPDATE", "pods", "status");
    pub const EVICTION: Self = Self("CREATE", "pods", "eviction");
    pub const DELETION: Self = Self("DELETE", "pods", "");
    pub const UNCORDON: Self = Self("UPDATE", "nodes", "");

    /// What a new pod needs to become Ready.
    pub const START: [Self; 3] = [Self::CREATION, Self::BINDING, Self::STATUS];
    /// What the drain itself needs.
    pub const DRAIN: [Self; 3] = [Self::EVICTION, Self::DELETION, Self::UNCORDON];

    /// The object of such a request is not the pod, and has no labels.
    fn is_unlabelled(self) -> bool {
        self == Self::BINDING || self == Self::EVICTION
    }
}

/// An admission webhook.
#[derive(Debug, Clone)]
pub struct Webhook {
    /// The webhook configuration that contains it.
    pub configuration: ObjRef,
    pub name: String,
    /// Whether it may change the request, for example into a dry run.
    pub mutating: bool,
    /// failurePolicy Fail: if it does not respond, the server rejects the request.
    pub fails_closed: bool,
    /// `None` for a URL.
    pub service: Option<Service>,
    /// Nodes on which ready endpoints of that service run.
    pub backends: Seen<Vec<String>>,
    /// Its rules, selectors and conditions, as in the configuration.
    pub entry: Value,
}

impl Webhook {
    /// Whether it reviews this request for some objects.
    pub fn reviews(&self, review: Review) -> bool {
        let Review(operation, plural, subresource) = review;
        let kind = Kind {
            plural: plural.into(),
            namespaced: plural == "pods",
            ..Kind::default()
        };
        covers(&self.entry, &kind, subresource, operation)
            && !(review.is_unlabelled() && selects(&self.entry["objectSelector"], &Labels::new()) == Match::No)
    }

    pub fn selects_namespaces(&self) -> bool {
        restricts(&self.entry["namespaceSelector"])
    }

    /// Whether the replacement of this pod needs its response to become Ready.
    pub fn admits(&self, pod: &Pod, facts: &Facts) -> Match {
        // A StatefulSet creates the replacement when the old pod is deleted.
        let is_ordered: bool = pod.owner.as_ref().is_some_and(|owner| owner.kind == "StatefulSet");
        let needed = Review::START.into_iter().chain(is_ordered.then_some(Review::DELETION));
        let by_object = needed
            .filter(|review| self.reviews(*review))
            .map(|review| match review.is_unlabelled() {
                true => Match::Yes,
                false => selects(&self.entry["objectSelector"], &pod.labels),
            });
        let by_namespace: Match = match facts.namespaces.known().and_then(|all| all.get(&pod.namespace)) {
            Some(labels) => selects(&self.entry["namespaceSelector"], labels),
            None if self.selects_namespaces() => Match::Maybe,
            None => Match::Yes,
        };
        // They are CEL, which is not evaluated here.
        let by_conditions: Match = if self.entry["matchConditions"][0].is_null() {
            Match::Yes
        } else {
            Match::Maybe
        };
        by_object
            .max()
            .unwrap_or(Match::No)
            .min(by_namespace)
            .min(by_conditions)
    }
}

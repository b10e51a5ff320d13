//! Reads the Ready endpoints of Services, and the APIs that depend on them.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::{api::discovery::v1::EndpointSlice, apimachinery::pkg::apis::meta::v1::ObjectMeta};
use kube::api::GroupVersionKind;
use serde::Deserialize;
use serde_json::{Value, json};
use upkeep::{Result, args::is_subdomain, report::Seen, webhooks::Backend};

use super::{Lists, lists::optional};
use crate::facts::{Endpoint, Extension, Facts, Pod, Ready, Service, Webhook};

/// The Service in a `clientConfig`.
pub fn service_in(config: &Value) -> Option<Service> {
    match Backend::of(config)? {
        Backend::Service { namespace, name } => Some((namespace, name)),
        Backend::Url(_) => None,
    }
}

/// Those in these namespaces, and in the namespaces of webhooks.
pub async fn endpoints(
    lists: &Lists,
    namespaces: &BTreeSet<&str>,
    hooks: &[Webhook],
) -> Result<Seen<BTreeMap<Service, Vec<Endpoint>>>> {
    let of_hooks = hooks.iter().filter_map(|hook| Some(hook.service.as_ref()?.0.as_str()));
    let namespaces: BTreeSet<&str> = of_hooks
        .filter(|name| is_subdomain(name))
        .chain(namespaces.clone())
        .collect();
    let slices = lists.within::<EndpointSlice, Slice>(&namespaces).await;
    Ok(lists.seen::<EndpointSlice, _>(slices)?.map(|slices| {
        let mut all: BTreeMap<Service, Vec<Endpoint>> = BTreeMap::new();
        for (service, endpoints) in slices.into_iter().filter_map(|slice| slice.0) {
            all.entry(service).or_default().extend(endpoints);
        }
        all
    }))
}

/// `None` if the slice belongs to no Service.
struct Slice(Option<(Service, Vec<Endpoint>)>);

impl From<EndpointSlice> for Slice {
    fn from(slice: EndpointSlice) -> Self {
        Self(Endpoint::of(slice))
    }
}

/// Adds the backends of webhooks, and the APIs if one of them may lose its backends.
pub async fn complete(lists: &Lists, facts: &mut Facts) -> Result<()> {
    match_with_pods(facts);
    if let Seen::Known(hooks) = &mut facts.webhooks {
        for hook in hooks {
            let Some(service) = &hook.service else { continue };
            hook.backends = match &facts.services.endpoints {
                Seen::Known(all) => {
                    Seen::Known(all.get(service).into_iter().flatten().map(|e| e.node.clone()).collect())
                }
                unknown => unknown.clone().map(|_| Vec::new()),
            };
        }
    }
    let mut all = facts.services.endpoints.known().into_iter().flat_map(BTreeMap::values);
    if all.any(|ready| !ready.is_empty() && ready.iter().all(|one| facts.is_target(&one.node))) {
        (facts.services.apis, facts.services.conversions) = futures::try_join!(
            extensions(lists, "apiregistration.k8s.io", "APIService", "the API"),
            extensions(
                lists,
                "apiextensions.k8s.io",
                "CustomResourceDefinition",
                "the conversion webhook of"
            ),
        )?;
    }
    Ok(())
}

/// Slices lag behind pods and nodes, name a pod once for each address family, and have no node before Kubernetes 1.21.
fn match_with_pods(facts: &mut Facts) {
    let Seen::Known(all) = &mut facts.services.endpoints else {
        return;
    };
    let pods: BTreeMap<&str, &Pod> = facts.pods.iter().map(|pod| (pod.uid.as_str(), pod)).collect();
    let silent = facts.nodes.items().iter().filter(|node| node.ready == Ready::Unknown);
    let silent: Vec<&String> = silent.map(|node| &node.name).collect();
    for endpoints in all.values_mut() {
        endpoints.retain_mut(|endpoint| {
            let Some(pod) = pods.get(endpoint.pod.as_str()) else {
                return !silent.contains(&&endpoint.node);
            };
            endpoint.node.clone_from(&pod.node);
            pod.ready && pod.is_living() && !silent.contains(&&pod.node)
        });
        endpoints.sort();
        endpoints.dedup();
    }
}

/// An APIService or a CustomResourceDefinition, without the schemas: they can have megabytes.
#[derive(Clone, Deserialize)]
struct Registration {
    metadata: ObjectMeta,
    spec: Spec,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct Spec {
    service: Value,
    conversion: Value,
}

async fn extensions(lists: &Lists, group: &str, kind: &str, title: &str) -> Result<Seen<Vec<Extension>>> {
    let plural: String = format!("{}s", kind.to_lowercase());
    let keep = |Registration { metadata, spec }| {
        let of_conversion = || service_in(&spec.conversion["webhook"]["clientConfig"]);
        Some(Extension {
            service: service_in(&json!({"service": spec.service})).or_else(of_conversion)?,
            title: format!("{title} {}", metadata.name?),
        })
    };
    let found = lists
        .of_kind(&GroupVersionKind::gvk(group, "v1", kind), &plural, None, keep)
        .await;
    optional(found, "list", &format!("{plural}.{group}")).map_err(|error| lists.explain(&error))
}

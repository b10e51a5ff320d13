//! Reads how a CNI is installed: from a manifest, by Helm or by its operator, and which tool would install it again.

mod helm;
mod keepers;

pub use self::helm::helm_values;

use std::collections::BTreeSet;

use serde_json::Value;
use upkeep::{Error, Result, client::Connection, discovery::Discovery};

use super::{
    cluster::{owners, reader::Reader},
    objects::{ROLE, existing, listed, object, path},
};
use crate::{
    catalogue::{Entry, Operator},
    facts::{Agent, Installation, Object, Objects, Policies},
};

/// How many NetworkPolicies are named.
const NAMED: u32 = 10;

/// Reads the installation, and adds the objects of its operator and its Helm releases to `objects`.
///
/// # Errors
/// Something cannot be read. The error names all of it.
pub async fn read(
    connection: &Connection,
    entries: &[&Entry],
    agents: &[&Agent],
    objects: &mut Objects,
) -> Result<Installation> {
    let discovery = Discovery::ask(connection).await?;
    let reader = Reader::new(connection);
    let mut found = Installation::default();
    if let Some(kind) = discovery.find("daemonsets.apps") {
        for Agent { namespace, name, .. } in agents {
            found
                .agents
                .extend(existing(&reader, kind, &format!("{namespace}/{name}")).await);
        }
    }
    for operator in entries.iter().filter_map(|entry| entry.operator.as_ref()) {
        read_operator(&reader, &discovery, operator, &mut found).await;
        objects
            .objects
            .extend(listed(&reader, &discovery, &operator.objects).await);
    }
    let first: Vec<Object> = found.resources.iter().chain(&found.agents).cloned().collect();
    let charts = owners::charts(&reader, &discovery).await;
    let workloads = objects.objects.iter().filter(|object| object.right.group == "apps");
    for object in first.iter().chain(workloads).filter(|object| object.owner.is_some()) {
        let meta = reader
            .metadata(&object.right.resource, &object.path, &object.reference.name)
            .await;
        found.keepers.extend(meta.and_then(|meta| keepers::of(&meta, &charts)));
    }
    for release in helm::releases(first.iter().chain(&objects.objects)) {
        match helm::objects(&reader, &discovery, entries, &release).await {
            Some(more) => objects.objects.extend(more),
            None => found.mixed_releases.push(release),
        }
    }
    let mut seen: BTreeSet<String> = first.into_iter().map(|object| object.reference.uid).collect();
    objects
        .objects
        .retain(|object| seen.insert(object.reference.uid.clone()));
    if entries.iter().any(|entry| entry.enforces_policies) {
        let (first, count) = reader
            .count("networkpolicies", "/apis/networking.k8s.io/v1/networkpolicies", NAMED)
            .await;
        let names = first
            .iter()
            .map(|policy| format!("{}/{}", policy.namespace, policy.name))
            .collect();
        found.network_policies = Policies { count, names };
    }
    let unread = reader.unread();
    if unread.is_empty() {
        return Ok(found);
    }
    let error = Error::failed("cannot read how the CNI is installed").unchanged();
    Err(unread.into_values().fold(error, Error::caused_by).hint(ROLE))
}

async fn read_operator(reader: &Reader<'_>, discovery: &Discovery, operator: &Operator, found: &mut Installation) {
    let mut is_needed = false;
    for kind in operator
        .resources
        .iter()
        .filter_map(|resource| discovery.find(resource))
    {
        for meta in reader.list_metadata(&kind.resource(), &path(kind, None)).await {
            is_needed |= !meta.finalizers.is_empty();
            found.resources.push(object(kind, meta));
        }
    }
    if let Some((namespace, name)) = operator.deployment.split_once('/').filter(|_| is_needed) {
        let deployments = format!("/apis/apps/v1/namespaces/{namespace}/deployments");
        let deployment: Value = reader.get("deployments", &deployments, name).await.unwrap_or_default();
        if deployment["status"]["readyReplicas"].as_u64().unwrap_or(0) == 0 {
            found.stopped_operator = Some(operator.deployment.clone());
        }
    }
}

//! Checks the permissions of the user before the first change.

use std::collections::BTreeSet;

use k8s_openapi::apimachinery::pkg::apis::meta::v1::APIResourceList;
use upkeep::{
    Error, Result,
    access::Right,
    client::{Connection, Server},
    ui::{command, list},
};

pub const PATCH_NODES: Right = Right::new("patch", "", "nodes", "");
pub const DELETE_NODES: Right = Right::new("delete", "", "nodes", "");
pub const EVICT_PODS: Right = Right::new("create", "", "pods", "eviction");
pub const DELETE_PODS: Right = Right::new("delete", "", "pods", "");
/// For `--surge` with an autoscaler.
pub const PATCH_AUTOSCALERS: Right = Right::new("patch", "autoscaling", "horizontalpodautoscalers", "");
/// For `--surge`.
pub const SURGE: [Right; 3] = [
    Right::new("patch", "", "pods", ""),
    Right::new("patch", "apps", "deployments", ""),
    Right::new("update", "apps", "deployments", "scale"),
];

/// How many nodes or namespaces are named.
const SHOWN: usize = 5;

/// Fails with the missing permissions, each with its nodes or namespaces.
///
/// # Errors
/// Missing permissions, or the server does not respond.
pub async fn require(
    connection: &Connection,
    rights: Vec<Right>,
    nodes: &[String],
    namespaces: &BTreeSet<String>,
) -> Result<()> {
    let explain = |error: kube::Error| connection.explain(&error);
    let mut missing = Vec::new();
    // A permission may be granted only for these nodes and namespaces.
    for right in connection.lacks(rights).await.map_err(explain)? {
        let text = format!("missing: {right}");
        let (word, places): (_, Vec<Right>) = if right.resource == "nodes" {
            let at = |node: &String| Right {
                name: Some(node.clone()),
                ..right.clone()
            };
            ("node", nodes.iter().map(at).collect())
        } else {
            let at = |namespace: &String| Right {
                namespace: Some(namespace.clone()),
                ..right.clone()
            };
            ("namespace", namespaces.iter().map(at).collect())
        };
        let denied = connection.lacks(places).await.map_err(explain)?;
        if !denied.is_empty() {
            let plural = if denied.len() > 1 { "s" } else { "" };
            let names = denied.into_iter().filter_map(|right| right.name.or(right.namespace));
            let names: Vec<String> = names.collect();
            missing.push(format!("{text} ({word}{plural} {})", list(names, SHOWN)));
        }
    }
    if missing.is_empty() {
        return Ok(());
    }
    let who = connection
        .user
        .as_deref()
        .map_or(String::new(), |user| format!(" (user {user:?} of the kubeconfig)"));
    let error = Error::failed(format!("you lack permissions for this run{who}; nothing was changed"));
    let error = missing.into_iter().fold(error, |error, text| error.caused_by(text));
    Err(error.hint(format!(
        "ask for these permissions (docs/rbac has ClusterRoles for evacuate), or list yours with '{}'",
        command("kubectl auth can-i --list", [])
    )))
}

/// Whether and how this server evicts pods.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Eviction {
    /// Group and version of the Eviction object.
    Served(&'static str),
    /// Pods can only be deleted.
    Absent,
}

/// Whether pods have an eviction subresource, and in which version. Kubernetes 1.22 introduced policy/v1; older servers
/// are asked.
///
/// # Errors
/// The server's.
pub async fn eviction_support(connection: &Connection, server: &Server) -> Result<Eviction> {
    if server.is_at_least(1, 22) {
        return Ok(Eviction::Served("policy/v1"));
    }
    let resources = connection
        .client
        .list_core_api_resources("v1")
        .await
        .map_err(|e| connection.explain(&e))?;
    Ok(read_support(&resources))
}

fn read_support(list: &APIResourceList) -> Eviction {
    let found = list
        .resources
        .iter()
        .find(|r| r.name == "pods/eviction" && r.kind == "Eviction");
    match found.map(|r| (r.group.as_deref(), r.version.as_deref())) {
        None => Eviction::Absent,
        Some((Some("policy"), Some("v1beta1"))) => Eviction::Served("policy/v1beta1"),
        Some(_) => Eviction::Served("policy/v1"),
    }
}

#[cfg(test)]
mod tests {
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::APIResource;

    use super::*;

    fn list(version: Option<&str>) -> APIResourceList {
        let eviction = version.map(|version| APIResource {
            name: "pods/eviction".into(),
            kind: "Eviction".into(),
            group: Some("policy".into()),
            version: Some(version.into()),
            ..APIResource::default()
        });
        APIResourceList {
            group_version: "v1".into(),
            resources: eviction.into_iter().collect(),
        }
    }

    /// Only the newest of the three still exists as a server, so the discovery document stands in for the others.
    #[test]
    fn v1_v2_v3_the_eviction_version_is_discovered() {
        assert_eq!(read_support(&list(None)), Eviction::Absent);
        assert_eq!(read_support(&list(Some("v1"))), Eviction::Served("policy/v1"));
        assert_eq!(read_support(&list(Some("v1beta1"))), Eviction::Served("policy/v1beta1"));
    }
}

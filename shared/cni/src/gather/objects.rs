//! Reads what a removed CNI has left in the API: objects of its manifests, the definitions of its custom resources, and
//! what it has written on nodes.

use std::{borrow::Cow, collections::BTreeMap};

use futures::{StreamExt as _, stream};
use upkeep::{
    Error, Result,
    access::Right,
    client::Connection,
    discovery::{Discovery, Kind},
    report::ObjRef,
};

use super::cluster::{
    nodes,
    owners::{self, owner},
    reader::{Meta, Reader},
};
use crate::{
    catalogue::Entry,
    facts::{ClusterNode, NodeResidue, Object, Objects, Policies},
};

/// How many requests run at the same time.
const AT_ONCE: usize = 16;
/// How many policies of a kind are named. Each can have annotations of 256 KiB.
const NAMED: u32 = 10;
const DEFINITIONS: &str = "customresourcedefinitions.apiextensions.k8s.io";
/// The label of APIServices that the API server itself creates for custom resources. They are deleted with them.
const AUTOMATIC: &str = "kube-aggregator.kubernetes.io/automanaged";
pub(super) const ROLE: &str = "ask a cluster admin to bind you this ClusterRole: \
                    https://github.com/kubectl-upkeep/kubectl-upkeep/blob/main/docs/rbac/cni-purge-rescue.yaml";

/// Reads what exists. `target` has the entries of the CNI and of its parts.
///
/// # Errors
/// The API server does not answer, or the user may not read something. The error names all of it.
pub async fn read<'a>(connection: &Connection, target: impl IntoIterator<Item = &'a Entry>) -> Result<Objects> {
    let entries: Vec<&Entry> = target.into_iter().collect();
    let discovery = Discovery::ask(connection).await?;
    let reader = Reader::new(connection);
    let (mut objects, definitions, nodes) = futures::join!(
        listed(&reader, &discovery, entries.iter().flat_map(|entry| &entry.objects)),
        definitions(&reader, &entries),
        nodes::read(&reader),
    );
    let unread = reader.unread();
    if !unread.is_empty() {
        let error = Error::failed("cannot read what the CNI has left in the API").unchanged();
        let error = unread.into_values().fold(error, |error, why| error.caused_by(why));
        return Err(error.hint(ROLE));
    }
    let policies = policies(connection, &discovery, &definitions).await;
    objects.extend(definitions);
    // Without the right to read them, the tool is only less exact.
    let charts = owners::charts(&Reader::new(connection), &discovery).await;
    for owner in objects.iter_mut().filter_map(|object| object.owner.as_mut()) {
        owners::correct(owner, &charts);
    }
    let objects = Objects {
        objects,
        policies,
        finalizers: entries.iter().flat_map(|entry| entry.finalizers.clone()).collect(),
        nodes: nodes.into_iter().filter_map(|node| residue(node, &entries)).collect(),
    };
    warn_of_missing_rights(connection, &objects).await;
    Ok(objects)
}

/// The objects of the catalogue that exist. The server may not know all kinds.
pub(super) async fn listed<'a>(
    reader: &Reader<'_>,
    discovery: &Discovery,
    named: impl IntoIterator<Item = (&'a String, &'a Vec<String>)>,
) -> Vec<Object> {
    let kinds: BTreeMap<String, &Kind> = discovery.preferred().map(|kind| (kind.resource(), kind)).collect();
    let mut requests = Vec::new();
    for (resource, names) in named {
        if let Some(kind) = kinds.get(resource) {
            requests.extend(names.iter().map(|name| existing(reader, kind, name)));
        }
    }
    let found: Vec<Option<Object>> = stream::iter(requests).buffered(AT_ONCE).collect().await;
    found.into_iter().flatten().collect()
}

pub(super) async fn existing(reader: &Reader<'_>, kind: &Kind, name: &str) -> Option<Object> {
    let (namespace, name) = match name.split_once('/') {
        Some((namespace, name)) => (Some(namespace), name),
        None => (None, name),
    };
    if kind.namespaced != namespace.is_some() {
        return None;
    }
    let path = path(kind, namespace);
    let found = reader.metadata(&kind.resource(), &path, name).await?;
    if found.labels.contains_key(AUTOMATIC) {
        return None;
    }
    Some(object(kind, found))
}

pub(super) fn object(kind: &Kind, found: Meta) -> Object {
    let namespace = kind.namespaced.then(|| found.namespace.clone());
    let path = path(kind, namespace.as_deref());
    Object {
        owner: owner(&found),
        reference: ObjRef {
            kind: kind.one(),
            namespace: namespace.clone(),
            name: found.name,
            uid: found.uid,
        },
        path,
        right: Right {
            verb: "delete",
            group: Cow::Owned(kind.group.clone()),
            resource: Cow::Owned(kind.plural.clone()),
            subresource: "",
            namespace,
            name: None,
        },
    }
}

/// The path of a kind, in a namespace if its objects have one.
pub(super) fn path(kind: &Kind, namespace: Option<&str>) -> String {
    let root = if kind.group.is_empty() { "/api" } else { "/apis" };
    let (version, plural) = (kind.api_version(), &kind.plural);
    match namespace {
        Some(namespace) => format!("{root}/{version}/namespaces/{namespace}/{plural}"),
        None => format!("{root}/{version}/{plural}"),
    }
}

/// The definitions of all custom resources of the CNI.
async fn definitions(reader: &Reader<'_>, entries: &[&Entry]) -> Vec<Object> {
    const PATH: &str = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    if entries.iter().all(|entry| entry.groups.is_empty()) {
        return Vec::new();
    }
    let found = reader.list_metadata(DEFINITIONS, PATH).await.into_iter();
    let own = found.filter(|meta| entries.iter().any(|entry| entry.defines(&meta.name)));
    own.map(|meta| Object {
        owner: owner(&meta),
        reference: ObjRef::cluster("customresourcedefinition.apiextensions.k8s.io", &meta.name, &meta.uid),
        path: PATH.to_owned(),
        right: Right::new("delete", "apiextensions.k8s.io", "customresourcedefinitions", ""),
    })
    .collect()
}

/// The policies of users. If some cannot be read, they also cannot be saved, so they are not deleted.
async fn policies(connection: &Connection, discovery: &Discovery, definitions: &[Object]) -> Policies {
    let reader = Reader::new(connection);
    let is_defined = |kind: &&Kind| {
        let mut names = definitions.iter().map(|object| &object.reference.name);
        kind.plural.ends_with("policies") && names.any(|name| *name == kind.resource())
    };
    let kinds: Vec<&Kind> = discovery.preferred().filter(is_defined).collect();
    let requests = kinds.into_iter().map(async |kind| {
        let (first, count) = reader.count(&kind.resource(), &path(kind, None), NAMED).await;
        let names = first.iter().map(|object| {
            let object = match object.namespace.as_str() {
                "" => ObjRef::cluster(&kind.one(), &object.name, &object.uid),
                namespace => ObjRef::namespaced(&kind.one(), namespace, &object.name, &object.uid),
            };
            object.to_string()
        });
        (names.collect::<Vec<_>>(), count)
    });
    let found: Vec<(Vec<String>, usize)> = stream::iter(requests).buffered(AT_ONCE).collect().await;
    Policies {
        count: found.iter().map(|(_, count)| count).sum(),
        names: found.into_iter().flat_map(|(names, _)| names).collect(),
    }
}

/// What the CNI has written on nodes by now: an agent sets a condition when it ends.
///
/// # Errors
/// Nodes cannot be listed.
pub async fn on_nodes(connection: &Connection, entries: &[&Entry]) -> std::result::Result<Vec<NodeResidue>, String> {
    let reader = Reader::new(connection);
    let found = nodes::read(&reader)
        .await
        .into_iter()
        .filter_map(|node| residue(node, entries))
        .collect();
    reader.unread().into_values().next().map_or(Ok(found), Err)
}

/// What the CNI has written on a node, if anything.
fn residue(node: ClusterNode, entries: &[&Entry]) -> Option<NodeResidue> {
    let any = |is_own: &dyn Fn(&Entry) -> bool| entries.iter().any(|entry| is_own(entry));
    let is_own = |name: &String| any(&|entry| entry.annotations.iter().any(|domain| name.starts_with(domain)));
    let residue = NodeResidue {
        annotations: node.annotations.into_keys().filter(is_own).collect(),
        taints: node
            .taints
            .into_iter()
            .filter(|taint| any(&|entry| entry.taints.contains(taint)))
            .collect(),
        unavailable: node
            .network_unavailable
            .filter(|reason| any(&|entry| entry.conditions.contains(reason))),
        node: node.name,
    };
    (!residue.is_empty()).then_some(residue)
}

/// Names what the user may not delete or change, before anything happens. What the API server does not answer, the
/// attempt will show.
async fn warn_of_missing_rights(connection: &Connection, objects: &Objects) {
    let mut rights: Vec<Right> = objects.objects.iter().map(|object| object.right.clone()).collect();
    if !objects.nodes.is_empty() {
        rights.push(Right::new("patch", "", "nodes", ""));
        rights.push(Right::new("patch", "", "nodes", "status"));
    }
    rights.sort();
    rights.dedup();
    let missing = connection.lacks(rights).await.unwrap_or_default();
    if !missing.is_empty() {
        let missing: Vec<String> = missing.iter().map(Right::to_string).collect();
        connection.warn_once(&format!(
            "you lack permissions, so some objects will stay; missing: {}",
            missing.join("; missing: ")
        ));
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::catalogue::Catalogue;

    #[test]
    fn only_what_the_cni_has_written_on_a_node_counts() {
        let catalogue = Catalogue::built_in().unwrap();
        let entries = [catalogue.entry("calico").unwrap(), catalogue.entry("cilium").unwrap()];
        let names = [
            "projectcalico.org/IPv4Address",
            "flannel.alpha.coreos.com/public-ip",
            "note",
        ];
        let node = ClusterNode {
            name: "a".to_owned(),
            annotations: names.map(|name| (name.to_owned(), String::new())).into(),
            taints: vec!["node.cilium.io/agent-not-ready".to_owned(), "dedicated".to_owned()],
            network_unavailable: Some("CalicoIsDown".to_owned()),
            ..ClusterNode::default()
        };
        let found = residue(node.clone(), &entries).unwrap();
        assert_eq!(found.annotations, ["projectcalico.org/IPv4Address"]);
        assert_eq!(found.taints, ["node.cilium.io/agent-not-ready"]);
        assert_eq!(found.unavailable.as_deref(), Some("CalicoIsDown"));
        let weave = [catalogue.entry("weave").unwrap()];
        assert_eq!(residue(node, &weave), None);
    }

    #[test]
    fn paths_of_the_core_group_and_of_others() {
        let kind = |group: &str, plural: &str| Kind {
            group: group.to_owned(),
            version: "v1".to_owned(),
            plural: plural.to_owned(),
            ..Kind::default()
        };
        assert_eq!(
            path(&kind("", "services"), Some("kube-system")),
            "/api/v1/namespaces/kube-system/services"
        );
        assert_eq!(
            path(&kind("storage.k8s.io", "csidrivers"), None),
            "/apis/storage.k8s.io/v1/csidrivers"
        );
    }
}

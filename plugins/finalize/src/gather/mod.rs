//! Answers the queries of the rules, many at the same time.

mod bulk;
mod paths;
mod requests;
mod watch;

pub use self::{
    paths::{of_kind, of_object},
    watch::for_news,
};

use std::{
    collections::{BTreeMap, BTreeSet},
    convert::identity,
};

use futures::{StreamExt as _, future::try_join_all};
use k8s_openapi::api::core::v1::Node;
use kube::{
    api::{Patch, PatchParams},
    core::{Request as Requests, params::DeleteParams},
};
use serde_json::{Value, json};
use upkeep::{
    client::Connection,
    discovery::{Discovery, Kind},
    node::Ready,
};

use self::requests::granted;
use crate::facts::{
    Answer, Definition, Object, Query, ReadPod, ReadWorkload, Reply,
    annotations::{MANAGER, PROBE},
};

/// How many queries run at the same time: few enough that the API server's fairness lets other clients through.
const AT_ONCE: usize = 16;
/// Kubelets have their Leases in a namespace of their own.
const NOT_OF_NODES: &str = "metadata.namespace!=kube-node-lease";

pub struct ApiReader<'a> {
    connection: &'a Connection,
    discovery: &'a Discovery,
    /// Objects per page; 0 is everything at once.
    chunk: u32,
}

impl<'a> ApiReader<'a> {
    pub fn new(connection: &'a Connection, discovery: &'a Discovery, chunk: u32) -> Self {
        Self {
            connection,
            discovery,
            chunk,
        }
    }

    pub async fn answer_all(&self, queries: BTreeSet<Query>) -> BTreeMap<Query, Answer> {
        let each = queries.into_iter().map(|query| async move {
            let answer = self.answer(&query).await;
            (query, answer)
        });
        futures::stream::iter(each).buffer_unordered(AT_ONCE).collect().await
    }

    pub async fn answer(&self, query: &Query) -> Answer {
        match query {
            Query::Get(key) => self.get(key).await,
            Query::List {
                group,
                plural,
                namespace,
            } => self.raw(group, plural, namespace.as_deref(), "").await,
            Query::Metadata {
                group,
                plural,
                version,
                namespace,
            } => {
                let kind = self.kind(group, plural, version.as_deref())?;
                self.metadata(&kind, namespace.as_deref(), "").await
            }
            Query::Pods(namespace) => self.pods(Some(namespace), "").await,
            Query::PodsOn(node) => self.pods(None, &format!("spec.nodeName={node}")).await,
            Query::Ready => {
                let nodes = self.kind("", "nodes", None)?;
                let ready = |node: Node| (node.metadata.name.clone().unwrap_or_default(), Ready::of_node(&node).0);
                let found = self.list(Requests::list, &nodes, None, "", ready);
                found.await.map(Reply::Ready)
            }
            Query::Workloads => {
                let each = ["deployments", "statefulsets", "daemonsets"].map(async |plural| {
                    let kind = self.kind("apps", plural, None)?;
                    let keep = |read: ReadWorkload| read.of(plural);
                    self.list(Requests::list, &kind, None, "", keep).await
                });
                let found = try_join_all(each).await?;
                Ok(Reply::Workloads(found.into_iter().flatten().collect()))
            }
            Query::Leases => {
                let leases = self.kind("coordination.k8s.io", "leases", None)?;
                self.metadata(&leases, None, NOT_OF_NODES).await
            }
            Query::Definitions => {
                let kind = self.kind("apiextensions.k8s.io", "customresourcedefinitions", None)?;
                let found = self.list(Requests::list, &kind, None, "", identity::<Definition>);
                found.await.map(Reply::Definitions)
            }
            Query::May(right) => granted(self.connection.may(right).await, || {
                format!("you are not allowed to {right}")
            }),
            Query::AccountMay {
                namespace,
                account,
                right,
            } => granted(self.connection.account_may(namespace, account, right).await, || {
                format!("ServiceAccount {namespace}/{account} is not allowed to {right}")
            }),
            Query::Events { namespace, uid } => {
                let of_it = format!("involvedObject.uid={uid}");
                self.raw("", "events", Some(namespace), &of_it).await
            }
            Query::DryDelete(key) => {
                let params = DeleteParams {
                    dry_run: true,
                    ..DeleteParams::default()
                };
                let (path, name) = self.place(key)?;
                self.object(path.delete(&name, &params)).await.map(|_| Reply::Done)
            }
            Query::DryTouch(key) => {
                let params = PatchParams {
                    dry_run: true,
                    ..PatchParams::default()
                };
                let patch = Patch::Merge(json!({"metadata": {"annotations": {PROBE: "true"}}}));
                let (path, name) = self.place(key)?;
                self.object(path.patch(&name, &params, &patch))
                    .await
                    .map(|_| Reply::Done)
            }
            Query::DryStrip {
                key,
                uid,
                finalizer,
                at,
            } => {
                let patch = serde_json::from_value(removal(uid, finalizer, *at));
                let patch = patch.map_err(|e| self.failure(&kube::Error::SerdeError(e)))?;
                let params = PatchParams {
                    dry_run: true,
                    field_manager: Some(MANAGER.into()),
                    ..PatchParams::default()
                };
                let (path, name) = self.place(key)?;
                let sent = self.object(path.patch(&name, &params, &Patch::<()>::Json(patch)));
                sent.await
                    .map(|read| Reply::One(Box::new(only_finalizers(&read.object))))
            }
        }
    }

    async fn raw(&self, group: &str, plural: &str, namespace: Option<&str>, fields: &str) -> Answer {
        let kind = self.kind(group, plural, None)?;
        let found = self.list(Requests::list, &kind, namespace, fields, identity::<Value>);
        found.await.map(Reply::All)
    }

    pub async fn metadata(&self, kind: &Kind, namespace: Option<&str>, fields: &str) -> Answer {
        let found = self.list(Requests::list_metadata, kind, namespace, fields, identity::<Object>);
        found.await.map(Reply::Metadata)
    }

    async fn pods(&self, namespace: Option<&str>, fields: &str) -> Answer {
        let kind = self.kind("", "pods", None)?;
        let found = self.list(Requests::list, &kind, namespace, fields, |read: ReadPod| read.into());
        found.await.map(Reply::Pods)
    }
}

/// There is a reply for each finalizer, and an object can have megabytes.
fn only_finalizers(object: &Value) -> Value {
    json!({"metadata": {"finalizers": object["metadata"]["finalizers"]}})
}

/// The JSON patch that removes one finalizer from the object with this UID.
fn removal(uid: &str, finalizer: &str, at: usize) -> Value {
    let place = format!("/metadata/finalizers/{at}");
    json!([
        {"op": "test", "path": "/metadata/uid", "value": uid},
        {"op": "test", "path": place, "value": finalizer},
        {"op": "remove", "path": place},
    ])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_kept_of_a_dry_run() {
        let object = json!({"metadata": {"name": "x", "finalizers": ["a"]}, "data": {"large": "x".repeat(1_000)}});
        assert_eq!(only_finalizers(&object), json!({"metadata": {"finalizers": ["a"]}}));
    }
}

//! Reads the pods of the nodes to be drained, and those of other nodes that the checks need.

use std::collections::{BTreeSet, HashSet};

use futures::future::try_join;
use k8s_openapi::api::core::v1 as core;
use kube::api::ListParams;
use upkeep::{Result, error::status, report::Seen, ui::command};

use super::{Lists, on_node};
use crate::{
    facts::{Facts, Pod, Uid},
    rules::related::PodQuery,
};

/// For more nodes to be drained, one list of all pods is cheaper than a list for each node and each workload.
const MOST_TARGETS: usize = 32;
/// The same for the nodes of the sample.
const MOST_SAMPLED: usize = 128;

/// The first facts: the pods of these nodes, or all pods if there are many nodes.
///
/// # Errors
/// The server does not respond, or the user may not list the pods of these nodes.
pub async fn of_targets(lists: &Lists, nodes: &[String]) -> Result<Facts> {
    if nodes.len() > MOST_TARGETS
        && let Seen::Known(pods) = lists.seen_all::<core::Pod, _>(Pod::from).await?
    {
        return Ok(Facts {
            pods,
            ..Facts::default()
        });
    }
    // The Node authorizer allows a kubelet to list its own pods, but only with this field selector.
    let scopes = nodes.iter().map(|node| (None, on_node(node)));
    let pods: Vec<Pod> = lists.each::<core::Pod, _>(scopes, Pod::from).await.map_err(|error| {
        let explained = lists.explain(&error);
        if status(&error).is_none_or(|status| status.code != 403) {
            return explained;
        }
        explained.hint(upkeep::hint::run(
            "evacuate must list the pods of a node in all namespaces; to check that you can",
            command("kubectl auth can-i list pods -A", []),
        ))
    })?;
    Ok(Facts {
        pods,
        sample: Some(BTreeSet::new()),
        ..Facts::default()
    })
}

/// Adds the pods that these queries match, and all pods of these nodes.
///
/// # Errors
/// All but a missing permission.
pub async fn add(lists: &Lists, facts: &mut Facts, queries: &[PodQuery], nodes: BTreeSet<String>) -> Result<()> {
    let Some(sample) = &mut facts.sample else {
        return Ok(());
    };
    if sample.len() + nodes.len() > MOST_SAMPLED || queries.iter().any(PodQuery::selects_all) {
        return add_all(lists, facts).await;
    }
    let elsewhere = facts.targets.iter().map(|node| format!("spec.nodeName!={}", node.name));
    let elsewhere: ListParams = ListParams::default().fields(&elsewhere.collect::<Vec<String>>().join(","));
    let read = try_join(matching(lists, queries, &elsewhere), cached(lists, &nodes)).await;
    // Old servers store selectors that they do not accept in a request.
    if read.as_ref().err().and_then(status).is_some_and(|s| s.code == 400) {
        return add_all(lists, facts).await;
    }
    sample.extend(nodes);
    let pods = read.map(|(mut related, sampled): (Vec<Pod>, Vec<Pod>)| {
        // The cache can lag, so it must not decide whether a replica is Ready.
        let is_unrelated = |pod: &Pod| !queries.iter().any(|query| query.matches(pod));
        related.extend(sampled.into_iter().filter(is_unrelated));
        related
    });
    merge(lists, facts, pods)
}

/// Adds every pod of the cluster.
///
/// # Errors
/// All but a missing permission.
pub async fn add_all(lists: &Lists, facts: &mut Facts) -> Result<()> {
    if facts.sample.take().is_none() {
        return Ok(());
    }
    merge(lists, facts, lists.all::<core::Pod, Pod>(ListParams::default()).await)
}

/// What these queries match, within `params`. A pod can occur several times.
///
/// # Errors
/// The server's.
pub async fn matching<T: From<core::Pod>>(
    lists: &Lists,
    queries: &[PodQuery],
    params: &ListParams,
) -> kube::Result<Vec<T>> {
    let scopes = queries
        .iter()
        .map(|query| (query.namespace.as_deref(), params.clone().labels_from(&query.labels)));
    lists.each::<core::Pod, T>(scopes, T::from).await
}

/// From the cache of the server, which has an index of nodes. Without it, a server before Kubernetes 1.31 reads all pods
/// from etcd for each node.
async fn cached(lists: &Lists, nodes: &BTreeSet<String>) -> kube::Result<Vec<Pod>> {
    let scopes = nodes.iter().map(|node| (None, on_node(node).match_any()));
    lists.each::<core::Pod, Pod>(scopes, Pod::from).await
}

/// The first reading of a pod counts.
fn merge(lists: &Lists, facts: &mut Facts, read: kube::Result<Vec<Pod>>) -> Result<()> {
    match lists.seen::<core::Pod, _>(read)? {
        Seen::Known(pods) => {
            let mut known: HashSet<Uid> = facts.pods.iter().map(|pod| pod.uid.clone()).collect();
            // The pods of the nodes to be drained stay as they were planned.
            let is_new = |pod: &Pod| !facts.is_target(&pod.node) && known.insert(pod.uid.clone());
            let pods: Vec<Pod> = pods.into_iter().filter(is_new).collect();
            facts.pods.extend(pods);
            facts
                .pods
                .sort_by(|a, b| (&a.namespace, &a.name).cmp(&(&b.namespace, &b.name)));
        }
        Seen::Unknown { verb, reason, .. } => {
            let resource: String = "pods of other nodes".to_owned();
            facts.elsewhere = Seen::Unknown { verb, resource, reason };
        }
    }
    Ok(())
}

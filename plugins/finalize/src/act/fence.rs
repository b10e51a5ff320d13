//! Taints a node as out of service whose machine is confirmed to be powered off. The run watches the node for as long
//! as the taint stays: if its kubelet is reporting again, the machine is on, and the taint would force every pod off
//! it.

use std::{cell::RefCell, time::Duration};

use k8s_openapi::jiff::Timestamp;
use serde_json::{Value, json};
use upkeep::{
    Error, Exit, Result,
    node::{self, Kubelet, LEASE_NAMESPACE, OUT_OF_SERVICE, Ready, WATCHED},
};

use super::{Actions, Made};
use crate::facts::{
    Answer, ApiFailure, Key, Query, Reply,
    annotations::{TAINTED, pointer_to},
    answer::silent,
};

/// Nodes that this run has tainted.
#[derive(Debug, Default)]
pub struct Fences(RefCell<Vec<Fence>>);

#[derive(Debug, Clone, PartialEq, Eq)]
struct Fence {
    node: String,
    uid: String,
    /// When its kubelet had last renewed its Lease when it was judged to have stopped reporting.
    renewed: Option<Timestamp>,
}

/// A node as it is now.
struct CheckedNode {
    node: Value,
    /// Why it must not be tainted.
    doubt: Option<String>,
}

impl Actions<'_> {
    /// Checks the node again before it is tainted. `object` is the node that the change is bound to.
    pub(super) async fn taint_out_of_service(
        &self,
        node: &str,
        renewed: Option<Timestamp>,
        object: &Value,
        dry_run: bool,
    ) -> Made {
        let fence = Fence {
            node: node.to_owned(),
            uid: object["metadata"]["uid"].as_str().unwrap_or_default().to_owned(),
            renewed,
        };
        let refused = |why: &str| Error::refused(format!("cannot taint node/{node} as out of service: {why}"));
        let seen = self.check(&fence, true).await;
        let Some(seen) = seen.map_err(|failure| refused(&failure.message))? else {
            return Err(refused("it no longer exists").into());
        };
        if let Some(why) = seen.doubt {
            return Err(refused(&why).into());
        }
        let taint = json!({"key": OUT_OF_SERVICE, "value": "nodeshutdown", "effect": "NoExecute"});
        let taints = seen.node["spec"]["taints"].as_array();
        if taints.is_some_and(|all| all.iter().any(|t| t["key"] == OUT_OF_SERVICE)) {
            if self.ignores_taint && !dry_run {
                self.save_pods_on(node).await?;
            }
            return self.force_pods_off(&fence, dry_run).await;
        }
        // The kubelet may have reported since the node was read.
        let version = &seen.node["metadata"]["resourceVersion"];
        let mut operations = vec![
            json!({"op": "test", "path": "/metadata/resourceVersion", "value": version}),
            match taints {
                Some(_) => json!({"op": "add", "path": "/spec/taints/-", "value": taint}),
                None => json!({"op": "add", "path": "/spec/taints", "value": [taint]}),
            },
        ];
        if !seen.node["metadata"]["annotations"].is_object() {
            operations.push(json!({"op": "add", "path": "/metadata/annotations", "value": {}}));
        }
        operations.push(json!({"op": "add", "path": pointer_to(TAINTED), "value": self.mark()}));
        // From now on the run checks the node: the taint may be there even if the answer to the request is lost.
        if !dry_run {
            self.save_pods_on(node).await?;
            self.fences.0.borrow_mut().push(fence.clone());
        }
        let key = Key::cluster("", "nodes", node);
        self.patch_object(&key, &seen.node, operations, dry_run).await?;
        self.force_pods_off(&fence, dry_run).await
    }

    /// Does the work of the taint on a server that ignores it. It checks the kubelet again before each pod.
    async fn force_pods_off(&self, fence: &Fence, dry_run: bool) -> Made {
        if !self.ignores_taint {
            return Ok(());
        }
        let failed = |why: &str| Error::failed(format!("cannot force-delete the pods of node/{}: {why}", fence.node));
        let listed = self.reader().answer(&Query::PodsOn(fence.node.clone())).await;
        let Reply::Pods(pods) = listed.map_err(|failure| failed(&failure.message))? else {
            return Err(failed("the API server does not list them").into());
        };
        for pod in pods.iter().filter(|pod| pod.is_forced_off()).map(|pod| &pod.object) {
            let seen = self
                .check(fence, false)
                .await
                .map_err(|failure| failed(&failure.message))?;
            if let Some(why) = seen.ok_or_else(|| failed("it no longer exists"))?.doubt {
                return Err(failed(&why).into());
            }
            let key = Key::namespaced("", "pods", pod.namespace.as_deref().unwrap_or_default(), &pod.name);
            match self.force_delete(&key, &pod.uid, dry_run).await {
                // The pod has left, or another one has its name.
                Err(error)
                    if error
                        .failure
                        .as_ref()
                        .is_some_and(|failure| matches!(failure.code, 404 | 409)) => {}
                made => made?,
            }
        }
        Ok(())
    }

    /// Saves the pods that the taint forces off and no controller starts again. If that fails the node is not tainted.
    async fn save_pods_on(&self, node: &str) -> Result<()> {
        let refused = |why: &str| {
            let text = format!("cannot taint node/{node} as out of service: cannot save its pods first");
            Error::refused(text).caused_by(why)
        };
        let pods = match self.reader().answer(&Query::PodsOn(node.to_owned())).await {
            Ok(Reply::Pods(pods)) => pods,
            Err(failure) => return Err(refused(&failure.message)),
            Ok(_) => return Err(refused("the API server does not list them")),
        };
        for pod in pods
            .iter()
            .filter(|pod| pod.is_forced_off() && pod.is_lost_beside(&self.target))
        {
            let namespace = pod.object.namespace.as_deref().unwrap_or_default();
            let query = Query::Get(Key::namespaced("", "pods", namespace, &pod.object.name));
            let found = found(self.reader().answer(&query).await).map_err(|failure| refused(&failure.message))?;
            // If it is another pod now, the one of the list has left before the taint.
            if let Some(found) = found.filter(|found| found["metadata"]["uid"] == pod.object.uid.as_str()) {
                self.backup
                    .save(&found)
                    .map_err(|error| error.with_exit(Exit::Refused))?;
            }
        }
        Ok(())
    }

    /// Waits until the Lease of a node differs from `before`, or for as long as a kubelet takes to renew it. What that
    /// means is judged when the node is tainted. After a failed read the time starts again: while the API server fails, a
    /// running kubelet cannot renew its Lease either.
    pub async fn watch_lease(&self, node: &str, before: Timestamp) {
        let query = Query::Get(Key::of_lease(LEASE_NAMESPACE, node));
        let mut unchanged: u64 = 0;
        loop {
            match found(self.reader().answer(&query).await) {
                Ok(lease) if lease.as_ref().and_then(renewed) != Some(before) => return,
                Ok(_) if unchanged == WATCHED.as_secs() => return,
                Ok(_) => unchanged += 1,
                Err(ApiFailure { message, .. }) => {
                    unchanged = 0;
                    let text = format!("cannot read the Lease of node/{node}, so the wait starts again: {message}");
                    self.connection.warn_once(&text);
                }
            }
            tokio::time::sleep(Duration::from_secs(1)).await;
        }
    }

    /// Checks every node that this run has tainted, and removes the taint from those whose kubelet is reporting again.
    /// Says what was done. A node that cannot be read is checked the next time.
    pub async fn check_fences(&self) -> Vec<Result<String>> {
        let fences = self.fences.0.borrow().clone();
        let mut done = Vec::new();
        for fence in fences {
            let is_over = match self.check(&fence, false).await {
                Ok(Some(CheckedNode { doubt: Some(why), .. })) => {
                    let key = Key::cluster("", "nodes", &fence.node);
                    // Without our annotation on the node, the request with the taint may still be on its way.
                    let removed = self.untaint(&key).await.unwrap_or(None);
                    let is_removed = matches!(removed, Some(Ok(_)));
                    done.extend(removed.map(|removed| removed.map(|text| format!("{text}: {why}"))));
                    is_removed
                }
                Ok(seen) => seen.is_none(),
                Err(_) => false,
            };
            if is_over {
                self.fences.0.borrow_mut().retain(|standing| *standing != fence);
            }
        }
        done
    }

    /// The node as it is now. Nothing if it was deleted. `count`: also judge how many other nodes have stopped
    /// reporting, which only matters before the taint.
    async fn check(&self, fence: &Fence, count: bool) -> std::result::Result<Option<CheckedNode>, ApiFailure> {
        let node = Query::Get(Key::cluster("", "nodes", &fence.node));
        let lease = Query::Get(Key::of_lease(LEASE_NAMESPACE, &fence.node));
        let queries = [node.clone(), lease.clone()].into_iter();
        let queries = queries.chain(count.then_some(Query::Ready));
        let mut answers = self.reader().answer_all(queries.collect()).await;
        let mut answer = |query| answers.remove(query).unwrap_or(Ok(Reply::Done));
        let node = found(answer(&node))?.filter(|node| node["metadata"]["uid"] == fence.uid.as_str());
        let Some(node) = node else { return Ok(None) };
        let (lease, unread) = match found(answer(&lease)) {
            Ok(lease) => (lease, None),
            Err(failure) if failure.code == 403 => (None, Some(failure.message)),
            Err(failure) => return Err(failure),
        };
        let unavailable = match answer(&Query::Ready)? {
            Reply::Ready(all) => Some((node::unexplained(&silent(&all), self.confirmed_off), all.len())),
            _ => None,
        };
        let kubelet = Kubelet {
            ready: ready(&node),
            renewed: lease.as_ref().and_then(renewed).map(Timestamp::as_millisecond),
            unread: unread.as_deref(),
            unavailable,
        };
        let doubt = node::doubt_since(&kubelet, fence.renewed.map(Timestamp::as_millisecond));
        Ok(Some(CheckedNode {
            node,
            doubt: doubt.map(|doubt| doubt.to_string()),
        }))
    }

    /// The annotation of a node that was tainted for this target.
    pub(super) fn mark(&self) -> String {
        format!("finalize {}", self.target)
    }
}

fn found(answer: Answer) -> std::result::Result<Option<Value>, ApiFailure> {
    match answer {
        Ok(Reply::One(object)) => Ok(Some(*object)),
        Err(failure) if !failure.is_not_found() => Err(failure),
        _ => Ok(None),
    }
}

fn ready(node: &Value) -> Ready {
    let conditions = node["status"]["conditions"].as_array();
    let ready = conditions.into_iter().flatten().find(|c| c["type"] == "Ready");
    Ready::of(ready.and_then(|c| c["status"].as_str()))
}

fn renewed(lease: &Value) -> Option<Timestamp> {
    lease["spec"]["renewTime"].as_str()?.parse().ok()
}

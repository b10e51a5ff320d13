//! Pods that hung because of the CNI: kubelets delete them when their sandboxes are removed.

use std::{
    collections::{BTreeMap, BTreeSet},
    pin::pin,
    time::Duration,
};

use futures::{Stream, StreamExt as _};
use k8s_openapi::api::core::v1::Pod;
use kube::{
    Api, ResourceExt as _,
    core::PartialObjectMeta,
    runtime::{
        WatchStreamExt as _,
        watcher::{self, Error, Event, watcher},
    },
};
use upkeep::{
    client::Connection,
    error::{describe, status},
    report::ObjRef,
};

use crate::decide::removal::outcome::ObjectLeft;

/// kubelet waits up to 15 seconds before it tries to stop a pod again (`backOffPeriod` in kubelet.go, with jitter). Then it has
/// to stop the containers, and to delete the pod.
const PATIENCE: Duration = Duration::from_secs(60);

type Metadata = PartialObjectMeta<Pod>;

/// Waits until those of the pods with these UIDs are deleted that should be deleted. Returns the rest of them.
///
/// # Errors
/// The user may not list or watch pods.
pub async fn deleted(connection: &Connection, uids: &BTreeSet<&str>) -> Result<Vec<ObjectLeft>, String> {
    let api: Api<Metadata> = Api::all(connection.client.clone());
    let events = watcher(api, watcher::Config::default()).default_backoff();
    let mut left = None;
    if let Ok(Err(error)) = tokio::time::timeout(PATIENCE, none_left(events, uids, &mut left)).await {
        return Err(error);
    }
    let left = left.ok_or("the API server did not list the pods in time")?;
    let object = |name| ObjectLeft {
        name,
        reason: "the kubelet has not finished their deletion, and kubectl finalize can show why".to_owned(),
    };
    Ok(left.into_values().map(object).collect())
}

/// Follows the pods until none is left. `known` are the names of those that should be deleted, by UID. Nothing
/// without a complete list.
async fn none_left(
    events: impl Stream<Item = watcher::Result<Event<Metadata>>>,
    uids: &BTreeSet<&str>,
    known: &mut Option<BTreeMap<String, String>>,
) -> Result<(), String> {
    let mut events = pin!(events);
    let mut listing: BTreeMap<String, String> = BTreeMap::new();
    while let Some(event) = events.next().await {
        let left = known.as_mut().unwrap_or(&mut listing);
        match event {
            Ok(Event::Init) => (*known, listing) = (None, BTreeMap::new()),
            Ok(Event::InitApply(pod) | Event::Apply(pod)) => {
                let uid = pod.uid().unwrap_or_default();
                // When kubelet has finished, it sets the grace period to 0. Then only finalizers hold the pod.
                let grace = pod.metadata.deletion_grace_period_seconds;
                left.remove(&uid);
                if grace.is_some_and(|seconds| seconds > 0) && uids.contains(uid.as_str()) {
                    let namespace = pod.namespace().unwrap_or_default();
                    let name = ObjRef::namespaced("pod", &namespace, &pod.name_any(), &uid).to_string();
                    left.insert(uid, name);
                }
            }
            Ok(Event::InitDone) => *known = Some(std::mem::take(left)),
            Ok(Event::Delete(pod)) => drop(left.remove(&pod.uid().unwrap_or_default())),
            // The stream tries again. Without the permission, that does not help.
            Err(Error::InitialListFailed(error) | Error::WatchStartFailed(error)) if is_denied(&error) => {
                return Err(describe(&error));
            }
            Err(_) => {}
        }
        if known.as_ref().is_some_and(BTreeMap::is_empty) {
            break;
        }
    }
    Ok(())
}

fn is_denied(error: &kube::Error) -> bool {
    status(error).is_some_and(|status| status.code == 403)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use futures::{FutureExt as _, stream};
    use serde_json::json;

    use super::*;

    fn pod(name: &str, is_terminating: bool) -> Metadata {
        let mut metadata = json!({"namespace": "default", "name": name, "uid": name});
        if is_terminating {
            metadata["deletionTimestamp"] = json!("2026-12-23T10:00:00Z");
            metadata["deletionGracePeriodSeconds"] = json!(30);
        }
        serde_json::from_value(json!({"metadata": metadata})).unwrap()
    }

    /// Whether the wait has ended after these events, and which pods are left.
    fn after(events: Vec<Event<Metadata>>) -> (bool, Option<Vec<String>>) {
        let events = stream::iter(events.into_iter().map(Ok)).chain(stream::pending());
        let (uids, mut left) = (BTreeSet::from(["a", "b"]), None);
        let has_ended = none_left(events, &uids, &mut left).now_or_never().is_some();
        (has_ended, left.map(|left| left.into_values().collect()))
    }

    #[test]
    fn only_these_pods_are_awaited_and_only_if_they_should_be_deleted() {
        let listed = |pods: Vec<Metadata>| {
            let pods = pods.into_iter().map(Event::InitApply);
            let list = [Event::Init].into_iter().chain(pods).chain([Event::InitDone]);
            list.collect::<Vec<_>>()
        };
        // b should not be deleted, and c is another pod.
        let others = || vec![pod("b", false), pod("c", true)];
        assert_eq!(after(listed(others())), (true, Some(Vec::new())));
        let events = listed([vec![pod("a", true)], others()].concat());
        assert_eq!(after(events.clone()), (false, Some(vec!["pod default/a".to_owned()])));
        // An incomplete list ends nothing.
        assert_eq!(after(events[..1].to_vec()), (false, None));
        assert_eq!(after([events.clone(), vec![Event::Init]].concat()), (false, None));
        let mut with_finalizer = pod("a", true);
        with_finalizer.metadata.deletion_grace_period_seconds = Some(0);
        for end in [Event::Delete(pod("a", true)), Event::Apply(with_finalizer)] {
            assert_eq!(after([events.clone(), vec![end]].concat()), (true, Some(Vec::new())));
        }
    }
}

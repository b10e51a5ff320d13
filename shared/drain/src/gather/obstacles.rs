//! What only Events say: why a pod lacks a volume or a sandbox, and why a StatefulSet creates no pod. They decide nothing.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::{
    api::core::v1::{self as core, Event},
    jiff::{SignedDuration, Timestamp},
};
use kube::api::ListParams;

use super::{Lists, lists::only_if, workloads::workloads};
use crate::facts::{Pod, Uid, Workload, Workloads};

const REASONS: [&str; 6] = [
    "FailedCreate",
    "FailedAttachVolume",
    "FailedMount",
    "FailedMapVolume",
    "FailedCreatePodSandBox",
    "Unhealthy",
];
/// Events outlive their cause. One that lasts is reported again within this time.
const CURRENT: SignedDuration = SignedDuration::from_mins(10);

/// The latest of these Events, by the UID of its object.
#[derive(Default)]
pub struct Reports(BTreeMap<Uid, String>);

fn is_unexplained(pod: &Pod) -> bool {
    pod.is_living() && !pod.ready && !pod.node.is_empty() && pod.obstacle.is_none()
}

/// Other controllers have a condition that says why.
fn is_short_set(set: &Workload, pods: &[Pod]) -> bool {
    let is_own = |pod: &&Pod| pod.owner.as_ref().is_some_and(|owner| owner.uid == set.uid);
    set.kind == "StatefulSet" && Some(pods.iter().filter(is_own).count()) < set.replicas
}

impl Reports {
    /// Empty if nothing needs them, or if they cannot be read.
    pub async fn read(lists: &Lists, namespaces: &BTreeSet<&str>, pods: &[Pod], workloads: &Workloads) -> Self {
        let of_pods = pods
            .iter()
            .filter(|pod| is_unexplained(pod))
            .map(|pod| pod.namespace.as_str());
        let of_sets = workloads
            .all()
            .filter(|set| is_short_set(set, pods))
            .map(|set| set.namespace.as_str());
        let wanted: BTreeSet<&str> = of_pods
            .chain(of_sets)
            .filter(|name| namespaces.contains(name))
            .collect();
        let mut events: Vec<Event> = lists
            .matching::<Event, Event>(&wanted, ListParams::default().fields("type=Warning"))
            .await
            .unwrap_or_default();
        let time = |event: &Event| {
            event
                .last_timestamp
                .as_ref()
                .or(event.metadata.creation_timestamp.as_ref())
                .map(|time| time.0)
        };
        events.retain(|event| time(event) > Some(Timestamp::now() - CURRENT));
        events.sort_by_key(time);
        let each = events.into_iter().filter_map(|event| {
            let reason: String = event.reason.filter(|reason| REASONS.contains(&reason.as_str()))?;
            Some((
                event.involved_object.uid?,
                format!("its last Event is {reason}: {}", event.message?),
            ))
        });
        Self(each.collect())
    }

    pub fn add_to(mut self, pods: &mut [Pod], workloads: &mut Workloads) {
        for set in workloads.all_mut().filter(|set| is_short_set(set, pods)) {
            set.failure = self.0.remove(&set.uid);
        }
        for pod in pods.iter_mut().filter(|pod| is_unexplained(pod)) {
            pod.obstacle = self.0.remove(&pod.uid).map(|text| format!("is not Ready; {text}"));
        }
    }
}

/// The pods of these namespaces with their obstacles, and their controllers if requested.
///
/// # Errors
/// The server's.
pub async fn read(
    lists: &Lists,
    namespaces: &BTreeSet<&str>,
    with_controllers: bool,
) -> kube::Result<(Vec<Pod>, Workloads)> {
    let (mut pods, mut found) = futures::try_join!(
        lists.within::<core::Pod, Pod>(namespaces),
        only_if(with_controllers, workloads(lists, namespaces))
    )?;
    Reports::read(lists, namespaces, &pods, &found)
        .await
        .add_to(&mut pods, &mut found);
    Ok((pods, found))
}

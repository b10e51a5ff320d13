//! The lists of the API server.

use std::{cell::RefCell, collections::BTreeMap};

use futures::future::join_all;
use jiff::Timestamp;
use k8s_openapi::{
    api::{
        apps::v1::{DaemonSet, Deployment, StatefulSet},
        coordination::v1::Lease,
        core::v1::{self as core, Node},
        policy::v1::PodDisruptionBudget,
    },
    apimachinery::pkg::apis::meta::v1::Time,
};
use kube::{Resource, ResourceExt as _, api::ListParams};
use serde::de::DeserializeOwned;
use upkeep::{client::Connection, report::ObjRef};
use upkeep_cni::gather::cluster::{Meta, Reader};

use super::convert;
use crate::facts::{CONTROLLERS, Deletion, Objects};

/// The kinds of which only deletions matter: the kind, its resource, and the path of its group.
const OTHERS: [(&str, &str, &str); 4] = [
    ("namespace", "namespaces", "/api/v1"),
    ("persistentvolumeclaim", "persistentvolumeclaims", "/api/v1"),
    ("persistentvolume", "persistentvolumes", "/api/v1"),
    (
        "customresourcedefinition",
        "customresourcedefinitions",
        "/apis/apiextensions.k8s.io/v1",
    ),
];

/// When the Leases of the kubelets and the controllers were renewed.
#[derive(Default)]
pub struct Leases {
    /// With their duration in seconds.
    of_nodes: BTreeMap<String, (Timestamp, i32)>,
    pub leaders: Vec<(&'static str, Timestamp)>,
    pub unread: BTreeMap<String, String>,
}

impl Leases {
    /// A node stays Ready for a while after it goes down. Its kubelet has missed three renewals before that.
    pub fn silent(&self, nodes: &[Node], now: Timestamp) -> BTreeMap<String, Timestamp> {
        let each = nodes.iter().filter_map(|node| {
            let (renewed, duration) = self.of_nodes.get(node.metadata.name.as_ref()?)?;
            let is_silent: bool = now.as_second() - renewed.as_second() > i64::from(*duration) * 4 / 5;
            is_silent.then(|| (node.name_any(), *renewed))
        });
        each.collect()
    }
}

pub async fn nodes(reader: &Reader<'_>) -> Vec<Node> {
    let lean = |mut node: Node| {
        node.metadata.annotations = None;
        node.status.get_or_insert_default().images = None;
        Some(node)
    };
    reader.list("nodes", "/api/v1/nodes", ListParams::default(), lean).await
}

pub async fn leases(connection: &Connection) -> Leases {
    let connection: Connection = connection.with_managed_fields();
    let reader = Reader::new(&connection);
    let path = |namespace: &str| format!("/apis/coordination.k8s.io/v1/namespaces/{namespace}/leases");
    let of_node = |lease: Lease| {
        let duration: i32 = lease.spec.as_ref()?.lease_duration_seconds?;
        Some((lease.name_any(), (renewal(&lease)?, duration)))
    };
    let leaders = CONTROLLERS.map(async |name| {
        let lease: Lease = reader
            .get("the Leases of the controllers", &path("kube-system"), name)
            .await?;
        Some((name, renewal(&lease)?))
    });
    let node_leases: String = path("kube-node-lease");
    let (of_nodes, leaders) = futures::join!(
        reader.list("the Leases of the nodes", &node_leases, ListParams::default(), of_node),
        join_all(leaders)
    );
    Leases {
        of_nodes: of_nodes.into_iter().collect(),
        leaders: leaders.into_iter().flatten().collect(),
        unread: reader.unread(),
    }
}

/// The later of two times, because each can be too early. The holder writes `renewTime` by its own clock, and old API
/// servers, such as 1.23, do not update the time in `managedFields` at a renewal. `None`: the Lease has neither time.
fn renewal(lease: &Lease) -> Option<Timestamp> {
    let written = lease.managed_fields().iter().filter_map(|entry| entry.time.as_ref());
    let claimed = lease.spec.iter().filter_map(|spec| Some(spec.renew_time.as_ref()?.0));
    written.map(|Time(time)| *time).chain(claimed).max()
}

/// All but the nodes and the Leases.
pub async fn read(reader: &Reader<'_>) -> Objects {
    let lists = Lists {
        reader,
        deletions: RefCell::default(),
    };
    let (pods, deployments, stateful_sets, daemon_sets, services, budgets, reboots, _) = futures::join!(
        lists.all(|pod: core::Pod| convert::pod(pod)),
        lists.all(|one: Deployment| convert::deployment(one)),
        lists.all(|one: StatefulSet| convert::stateful_set(one)),
        lists.all(|one: DaemonSet| convert::daemon_set(one)),
        lists.all(|one: core::Service| convert::service(one)),
        lists.all(|one: PodDisruptionBudget| convert::budget(one)),
        reboots(reader.connection),
        join_all(OTHERS.map(|other| lists.deletions_of(other))),
    );
    let mut deletions: Vec<Deletion> = lists.deletions.into_inner();
    let nodes: BTreeMap<&str, &str> = pods
        .iter()
        .filter(|pod| pod.is_deleted)
        .map(|pod| (pod.object.uid.as_str(), pod.node.as_str()))
        .collect();
    for deletion in &mut deletions {
        deletion.node = nodes
            .get(deletion.object.uid.as_str())
            .copied()
            .unwrap_or_default()
            .to_owned();
    }
    Objects {
        pods,
        workloads: [deployments, stateful_sets, daemon_sets]
            .into_iter()
            .flatten()
            .collect(),
        services,
        budgets,
        reboots,
        deletions,
        ..Objects::default()
    }
}

/// Lists objects, and notes those that are Terminating.
struct Lists<'a> {
    reader: &'a Reader<'a>,
    deletions: RefCell<Vec<Deletion>>,
}

impl Lists<'_> {
    async fn all<K, T>(&self, keep: impl Fn(K) -> Option<T>) -> Vec<T>
    where
        K: Resource<DynamicType = ()> + DeserializeOwned + Clone,
    {
        let keep = |object: K| {
            self.deletions.borrow_mut().extend(convert::deletion(&object));
            keep(object)
        };
        let path: String = K::url_path(&(), None);
        self.reader
            .list(&K::plural(&()), &path, ListParams::default(), keep)
            .await
    }

    async fn deletions_of(&self, (kind, resource, group): (&str, &str, &str)) {
        let all: Vec<Meta> = self
            .reader
            .list_metadata(resource, &format!("{group}/{resource}"))
            .await;
        let deletions = all.into_iter().filter_map(|meta| {
            Some(Deletion {
                since: meta.deletion_timestamp?.parse().ok()?,
                object: ObjRef {
                    namespace: Some(meta.namespace).filter(|name| !name.is_empty()),
                    ..ObjRef::cluster(kind, &meta.name, &meta.uid)
                },
                finalizers: meta.finalizers,
                node: String::new(),
            })
        });
        self.deletions.borrow_mut().extend(deletions);
    }
}

/// They only excuse what is still starting, so it is no gap if they cannot be read.
async fn reboots(connection: &Connection) -> BTreeMap<String, Timestamp> {
    let params = ListParams::default().fields("reason=Rebooted,involvedObject.kind=Node");
    let keep = |event: core::Event| Some((event.metadata.creation_timestamp?.0, event.involved_object.name?));
    let reader = Reader::new(connection);
    let mut all = reader
        .list("events", "/api/v1/namespaces/default/events", params, keep)
        .await;
    all.sort();
    all.into_iter().map(|(time, node)| (node, time)).collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_lease_is_fresh_if_either_of_its_times_is() {
        let (old, new) = ("2020-01-01T00:00:00.000000Z", "2020-01-02T00:00:00.000000Z");
        for (written, claimed) in [(old, new), (new, old)] {
            let lease = json!({"metadata": {"managedFields": [{"time": written}]}, "spec": {"renewTime": claimed}});
            assert_eq!(renewal(&serde_json::from_value(lease).unwrap()), new.parse().ok());
        }
    }
}

//! Reads the controllers of pods whose budgets allow no disruption now: their replicas and their owners.

use std::collections::BTreeSet;

use k8s_openapi::api::{
    apps::v1::{Deployment, ReplicaSet, StatefulSet},
    batch::v1::Job,
    core::v1::ReplicationController,
};
use upkeep::report::Seen;

use super::{Lists, lists::optional, obstacles::Reports};
use crate::facts::{Facts, Workload, Workloads};

/// Adds the controllers in the namespaces of pods whose budget allows no disruption now, or that several budgets match.
///
/// # Errors
/// All but a missing permission.
pub async fn complete(lists: &Lists, facts: &mut Facts) -> upkeep::Result<()> {
    let held = facts.on_targets().filter(|pod| !pod.ignores_budgets()).filter(|pod| {
        let mut matching = facts.budgets_of(pod);
        let (first, second) = (matching.next(), matching.next());
        second.is_some() || first.is_some_and(|b| b.allowed <= 0)
    });
    let namespaces: BTreeSet<&str> = held.map(|pod| pod.namespace.as_str()).collect();
    if namespaces.is_empty() {
        return Ok(());
    }
    let mut found: Workloads = workloads(lists, &namespaces).await.map_err(|e| lists.explain(&e))?;
    let reports = Reports::read(lists, &namespaces, &facts.pods, &found).await;
    reports.add_to(&mut facts.pods, &mut found);
    facts.workloads = found;
    Ok(())
}

/// All controllers of these namespaces. Kinds that may not be listed are in `unread`.
///
/// # Errors
/// All but a missing permission.
pub async fn workloads(lists: &Lists, namespaces: &BTreeSet<&str>) -> kube::Result<Workloads> {
    let (deployments, replica_sets, stateful_sets, controllers, jobs) = futures::join!(
        lists.within::<Deployment, Workload>(namespaces),
        lists.within::<ReplicaSet, Workload>(namespaces),
        lists.within::<StatefulSet, Workload>(namespaces),
        lists.within::<ReplicationController, Workload>(namespaces),
        lists.within::<Job, Workload>(namespaces),
    );
    let kinds = [
        ("Deployment", "deployments.apps", deployments),
        ("ReplicaSet", "replicasets.apps", replica_sets),
        ("StatefulSet", "statefulsets.apps", stateful_sets),
        ("ReplicationController", "replicationcontrollers", controllers),
        ("Job", "jobs.batch", jobs),
    ];
    let mut read = Workloads::default();
    for (kind, resource, listed) in kinds {
        match optional(listed, "list", resource)? {
            Seen::Known(found) => read.add(kind, found),
            Seen::Unknown { reason, .. } => read.unread.push((resource, reason)),
        }
    }
    Ok(read)
}

//! Objects that are read only if the first lists show a need: volumes if pods have claims, Jobs if their pods run on the
//! nodes. Also other controllers that work on the nodes.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::{
    api::{
        batch::v1 as batch,
        coordination::v1::Lease,
        core::v1::{Namespace, PersistentVolume, PersistentVolumeClaim},
        storage::v1::CSINode,
    },
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
use kube::api::{Api, GroupVersionKind, ListParams};
use upkeep::{Result, client::Item, report::Seen};

use super::{Lists, lists::only_if};
use crate::{
    facts::{Facts, Job, Jobs, Pod, Volume, Volumes, Webhook},
    rules::jobs,
};

/// Namespace of the leases of medik8s' remediation operators, one per node.
const LEASE_NAMESPACE: &str = "medik8s-leases";

/// What the pods on the nodes to be drained need, and the maintenance of others.
pub struct Details {
    volumes: Seen<Volumes>,
    jobs: Seen<Jobs>,
    maintenances: BTreeMap<String, String>,
    leases: BTreeMap<String, String>,
}

impl Details {
    pub async fn read(lists: &Lists, pods: &[&Pod], delete: bool) -> Result<Self> {
        let needs_volumes: bool = delete || pods.iter().any(|pod| !pod.claims.is_empty());
        let of_jobs = pods.iter().filter(|pod| jobs::may_finish(pod));
        let job_namespaces: BTreeSet<&str> = of_jobs.map(|pod| pod.namespace.as_str()).collect();
        let (volumes, jobs, maintenances, leases) = futures::join!(
            only_if(needs_volumes, volumes(lists)),
            running_jobs(lists, &job_namespaces),
            maintenances(lists),
            leases(lists),
        );
        Ok(Self {
            volumes: volumes?,
            jobs: jobs?,
            maintenances,
            leases,
        })
    }

    pub fn add_to(self, facts: &mut Facts) {
        (facts.volumes, facts.jobs) = (self.volumes, self.jobs);
        (facts.maintenances, facts.leases) = (self.maintenances, self.leases);
    }
}

/// Adds what depends on the pods of other nodes, too.
pub async fn complete(lists: &Lists, facts: &mut Facts) -> Result<()> {
    (facts.namespaces, facts.volume_limits) =
        futures::try_join!(namespaces(lists, facts), volume_limits(lists, facts))?;
    Ok(())
}

/// All Jobs of these namespaces. Whole objects are large, so other namespaces are not read.
async fn running_jobs(lists: &Lists, namespaces: &BTreeSet<&str>) -> Result<Seen<Jobs>> {
    let listed = lists.seen::<batch::Job, _>(lists.within::<batch::Job, Job>(namespaces).await)?;
    Ok(listed.map(|jobs| jobs.into_iter().map(|job| (job.uid.clone(), job)).collect()))
}

async fn volumes(lists: &Lists) -> Result<Seen<Volumes>> {
    let claims = lists.seen_all(|claim: PersistentVolumeClaim| {
        let meta = claim.metadata;
        let key = (meta.namespace.unwrap_or_default(), meta.name.unwrap_or_default());
        (key, claim.spec.and_then(|s| s.volume_name).unwrap_or_default())
    });
    let volumes = lists.seen_all(|volume: PersistentVolume| {
        let volume = Volume::from(volume);
        (volume.name.clone(), volume)
    });
    let (claims, volumes) = futures::try_join!(claims, volumes)?;
    Ok(claims.map(|claims| Volumes {
        claims: claims.into_iter().collect(),
        // Without the volumes, their names are still enough to wait for detachment.
        volumes: volumes.items().iter().cloned().collect(),
    }))
}

/// Labels of namespaces, if a pod affinity term selects by them, or a webhook that has no backend on other nodes.
async fn namespaces(lists: &Lists, facts: &Facts) -> Result<Seen<BTreeMap<String, BTreeMap<String, String>>>> {
    let is_at_risk =
        |hook: &&Webhook| hook.service.is_some() && hook.backends.items().iter().all(|node| facts.is_target(node));
    let for_webhook = facts
        .webhooks
        .items()
        .iter()
        .filter(is_at_risk)
        .any(Webhook::selects_namespaces);
    if !for_webhook && !facts.pods.iter().any(|pod| pod.scheduling.looks_at_namespaces()) {
        return Ok(Seen::default());
    }
    let labels = |meta: ObjectMeta| (meta.name.unwrap_or_default(), meta.labels.unwrap_or_default());
    let found = lists.seen_metadata::<Namespace, _>(labels).await?;
    Ok(found.map(BTreeMap::from_iter))
}

/// Volume limits by node and CSI driver, if a pod on the nodes has a CSI volume.
async fn volume_limits(lists: &Lists, facts: &Facts) -> Result<Seen<BTreeMap<String, BTreeMap<String, i64>>>> {
    let has_driver = |volumes: &Volumes| {
        let mut used = facts.on_targets().flat_map(|pod| volumes.of(pod));
        used.any(|volume| volume.driver.is_some())
    };
    if !facts.volumes.known().is_some_and(has_driver) {
        return Ok(Seen::default());
    }
    let found = lists.seen_all(|node: CSINode| {
        let drivers = node.spec.drivers.into_iter().filter_map(|driver| {
            let count = driver.allocatable?.count?;
            Some((driver.name, i64::from(count)))
        });
        (node.metadata.name.unwrap_or_default(), BTreeMap::from_iter(drivers))
    });
    Ok(found.await?.map(BTreeMap::from_iter))
}

impl From<PersistentVolume> for Volume {
    fn from(volume: PersistentVolume) -> Self {
        let spec = volume.spec.unwrap_or_default();
        Self {
            name: volume.metadata.name.unwrap_or_default(),
            labels: volume.metadata.labels.unwrap_or_default(),
            driver: spec.csi.map(|csi| csi.driver),
            local: spec.local.is_some() || spec.host_path.is_some(),
            is_shared: spec.access_modes.iter().flatten().any(|mode| mode.ends_with("Many")),
            node_affinity: spec.node_affinity.and_then(|a| a.required),
        }
    }
}

/// Names of NodeMaintenance objects (node-maintenance-operator), by node.
async fn maintenances(lists: &Lists) -> BTreeMap<String, String> {
    let kind = GroupVersionKind::gvk("nodemaintenance.medik8s.io", "v1beta1", "NodeMaintenance");
    let objects = lists.custom(&kind, "nodemaintenances", None).await;
    let pairs = objects.into_iter().filter_map(|object| {
        let node = object.data.pointer("/spec/nodeName")?.as_str()?.to_owned();
        Some((node, object.metadata.name.unwrap_or_default()))
    });
    pairs.collect()
}

/// Holders of remediation leases, by node.
async fn leases(lists: &Lists) -> BTreeMap<String, String> {
    let api: Api<Item<Lease>> = Api::namespaced(lists.client(), LEASE_NAMESPACE);
    let leases = api.list(&ListParams::default()).await;
    let pairs = leases.into_iter().flat_map(|list| list.items).filter_map(|lease| {
        let lease = lease.into_inner();
        let node = lease.metadata.name?.strip_prefix("node-")?.to_owned();
        Some((node, lease.spec?.holder_identity.filter(|holder| !holder.is_empty())?))
    });
    pairs.collect()
}

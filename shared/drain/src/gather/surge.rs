//! Reads what a surge needs: Deployments in the namespaces of the planned pods, and objects that could undo the surge.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::{
    api::{
        apps::v1::{Deployment as ApiDeployment, ReplicaSet},
        autoscaling::v2::HorizontalPodAutoscaler,
        core::v1::{PersistentVolumeClaim, ResourceQuota},
    },
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
use kube::api::{GroupVersionKind, PartialObjectMeta};
use upkeep::{Result, report::Seen};

use super::{
    Lists,
    lists::only_if,
    locks::{Claims, Locks},
};
use crate::facts::{
    Deployment, Facts, Meta, Node, Owner, Pod, Quota, Scaler, Scaling, Uid,
    evacuation::Evacuation,
    surge::{Record, Recorded, SURGE},
};

/// Whether a hint can be about `--surge`. It needs the same facts as the surge itself.
pub fn may_be_advised(facts: &Facts) -> bool {
    let is_held = |pod: &Pod| {
        pod.owner.as_ref().is_some_and(|owner| owner.kind == "ReplicaSet")
            && facts.budgets_of(pod).any(|budget| budget.allowed <= 0)
    };
    let mut backends = facts.webhooks.items().iter().map(|hook| hook.backends.items());
    facts.on_targets().any(is_held) || backends.any(|nodes| matches!(nodes, [only] if facts.is_target(only)))
}

/// # Errors
/// All but a missing permission.
pub async fn scaling(lists: &Lists, facts: &Facts, claims: &Claims, locks: &Locks) -> Result<Scaling> {
    let from_set = |pod: &&Pod| pod.owner.as_ref().is_some_and(|o| o.kind == "ReplicaSet");
    let leaving: Vec<&Pod> = facts.on_targets().filter(from_set).collect();
    let told = Told::of(&facts.targets);
    let (cut_off, sets) = if told.has_any_surge() {
        futures::try_join!(cut_off(lists, &told), lists.seen_metadata::<ReplicaSet, _>(Set::of))?
    } else {
        let namespaces: BTreeSet<&str> = leaving.iter().map(|pod| pod.namespace.as_str()).collect();
        let sets = lists.within::<PartialObjectMeta<ReplicaSet>, PartialObjectMeta<ReplicaSet>>(&namespaces);
        let sets = lists.seen::<ReplicaSet, _>(sets.await)?;
        let sets = sets.map(|all| all.into_iter().map(|set| Set::of(set.metadata)).collect());
        (BTreeSet::new(), sets)
    };
    let sets = || sets.items().iter().flatten();
    let copied = || {
        let copies = sets().filter_map(|set| Some((set, set.copy.this()?)));
        copies.filter(|(set, record)| told.has_surged(&set.deployment, record))
    };
    let namespaces: BTreeSet<&str> = { leaving.iter().map(|pod| pod.namespace.as_str()) }
        .chain(cut_off.iter().map(String::as_str))
        .chain(copied().map(|(set, _)| set.namespace.as_str()))
        .collect();
    let has_claims = leaving.iter().any(|p| p.claims.iter().any(|c| !c.ephemeral));
    let (deployments, scalers, quotas, shared, scaled_objects) = futures::join!(
        lists.within::<ApiDeployment, Deployment>(&namespaces),
        lists.within::<HorizontalPodAutoscaler, Scaler>(&namespaces),
        lists.within::<ResourceQuota, Quota>(&namespaces),
        only_if(has_claims, lists.within::<PersistentVolumeClaim, Shared>(&namespaces)),
        scaled_objects(lists, &namespaces),
    );
    let shared = lists.seen::<PersistentVolumeClaim, _>(shared)?;
    let mut deployments = lists.seen::<ApiDeployment, _>(deployments)?;
    if let Seen::Known(deployments) = &mut deployments {
        let is_forged = |uid: &str, record: &Record| told.is_about(record) && !told.has_surged(uid, record);
        for Deployment { uid, record, .. } in deployments {
            if record.this().is_some_and(|record| is_forged(uid, record)) {
                *record = Recorded::Absent;
            }
        }
    }
    let busy = claims.held(facts.nodes.items().iter().chain(&facts.targets), locks);
    Ok(Scaling {
        deployments,
        copies: copied()
            .map(|(set, record)| (set.deployment.clone(), record.run.clone()))
            .collect(),
        sets: sets().map(|set| (set.uid.clone(), set.deployment.clone())).collect(),
        scalers: lists.seen::<HorizontalPodAutoscaler, _>(scalers)?,
        scaled_objects,
        quotas: lists.seen::<ResourceQuota, _>(quotas)?,
        shared_claims: shared.map(|claims| claims.into_iter().filter_map(|c| c.0).collect()),
        busy: busy.into_iter().map(|claimed| claimed.node).collect(),
    })
}

/// Namespaces of Deployments with an unfinished surge for one of these nodes. Their pods may have left already.
async fn cut_off(lists: &Lists, told: &Told) -> Result<BTreeSet<String>> {
    let all = lists.seen_metadata::<ApiDeployment, _>(Meta::from).await?;
    let concerned = all.items().iter().filter(|deployment| {
        let record = Recorded::<Record>::read(Some(&deployment.annotations), SURGE);
        record.this().is_some_and(|r| told.has_surged(&deployment.uid, r))
    });
    Ok(concerned.map(|deployment| deployment.namespace.clone()).collect())
}

/// The surges that the annotations of nodes confirm. Any user who may write a Deployment can write a record on it, so a record
/// counts only if a node that it names confirms it.
#[derive(Debug, Default)]
pub struct Told(BTreeMap<String, Option<Evacuation>>);

impl Told {
    pub fn of<'a>(nodes: impl IntoIterator<Item = &'a Node>) -> Self {
        let told = nodes.into_iter().map(|node| (node.name.clone(), node.evacuation()));
        Self(told.collect())
    }

    fn has_any_surge(&self) -> bool {
        self.0.values().flatten().any(|run| run.surge)
    }

    /// Whether the record names one of these nodes.
    pub fn is_about(&self, record: &Record) -> bool {
        record.nodes.iter().any(|node| self.0.contains_key(node))
    }

    /// Whether one of these nodes confirms the record.
    pub fn has_surged(&self, deployment: &str, record: &Record) -> bool {
        !self.confirming(deployment, record).is_empty()
    }

    /// The nodes that confirm the record. It can also name others.
    pub fn confirming(&self, deployment: &str, record: &Record) -> BTreeSet<String> {
        let told = |node: &str| self.0.get(node).and_then(Option::as_ref);
        let confirms = |node: &&String| told(node).is_some_and(|told| told.has_surged(deployment, &record.run));
        record.nodes.iter().filter(confirms).cloned().collect()
    }
}

/// A ReplicaSet of a Deployment.
struct Set {
    namespace: String,
    uid: Uid,
    /// UID of the Deployment.
    deployment: Uid,
    /// Its copy of the Deployment's record.
    copy: Recorded<Record>,
}

impl Set {
    fn of(meta: ObjectMeta) -> Option<Self> {
        let copy = Recorded::read(meta.annotations.as_ref(), SURGE);
        let owner = Owner::controller(meta.owner_references)?;
        (owner.kind == "Deployment" && owner.api_version == "apps/v1").then(|| Self {
            namespace: meta.namespace.unwrap_or_default(),
            uid: meta.uid.unwrap_or_default(),
            deployment: owner.uid,
            copy,
        })
    }
}

/// Namespace and name of a claim; `None` if pods on several nodes cannot use it at the same time.
struct Shared(Option<(String, String)>);

impl From<PersistentVolumeClaim> for Shared {
    fn from(claim: PersistentVolumeClaim) -> Self {
        let meta = claim.metadata;
        let modes = claim.spec.and_then(|s| s.access_modes).unwrap_or_default();
        let is_shared = |mode: &String| matches!(mode.as_str(), "ReadWriteMany" | "ReadOnlyMany");
        let name = || (meta.namespace.unwrap_or_default(), meta.name.unwrap_or_default());
        Self(modes.iter().any(is_shared).then(name))
    }
}

/// Namespace, kind and name of what KEDA scales. Its autoscalers are also recognised by their owner.
async fn scaled_objects(lists: &Lists, namespaces: &BTreeSet<&str>) -> BTreeSet<(String, String, String)> {
    let kind = GroupVersionKind::gvk("keda.sh", "v1alpha1", "ScaledObject");
    let each = namespaces.iter();
    let each = each.map(|namespace| lists.custom(&kind, "scaledobjects", Some(namespace)));
    let found = futures::future::join_all(each).await;
    let targets = found.into_iter().flatten().filter_map(|object| {
        let target = object.data.pointer("/spec/scaleTargetRef")?;
        let kind = target.get("kind").and_then(|k| k.as_str()).unwrap_or("Deployment");
        let name = target.get("name")?.as_str()?.to_owned();
        Some((object.metadata.namespace.unwrap_or_default(), kind.to_owned(), name))
    });
    targets.collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::{
        facts::{evacuation::EVACUATION, surge::Stage},
        rules::testkit::node,
    };

    #[test]
    fn r47_a_record_concerns_only_nodes_that_confirm_it() {
        let told = json!({"run": "3f", "since": "2026-01-01T00:00:00Z", "surge": true, "surges": ["web"]}).to_string();
        let nodes = [
            node("a", json!({"metadata": {"annotations": {EVACUATION: told}}})),
            node("b", json!({})),
        ];
        let record = Record {
            run: "3f".into(),
            stage: Stage::ScaleUp,
            replicas: 1,
            target: 2,
            pods: BTreeSet::new(),
            nodes: ["a", "b", "c"].map(String::from).into(),
        };
        let told = Told::of(&nodes);
        assert_eq!(told.confirming("web", &record), BTreeSet::from(["a".to_owned()]));
        assert!(told.has_surged("web", &record) && !told.has_surged("other", &record));
    }
}

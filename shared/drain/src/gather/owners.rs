//! Reads the controllers of the pods: which of them exist, and the templates of those that would lose their last replicas.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::api::{
    apps::v1::{DaemonSet, ReplicaSet, StatefulSet},
    batch::v1::Job,
    core::v1::ReplicationController,
};
use kube::ResourceExt as _;
use upkeep::{Result, report::Seen};

use super::{
    Lists,
    lists::{Listed, only_if},
};
use crate::facts::{CreatesPods, Facts, Meta, Template, Uid};

/// A kind with the UIDs of its objects; `None` if no pod on the targets has such a controller.
type Uids = Option<(&'static str, Seen<BTreeSet<Uid>>)>;

pub struct Owners {
    pub daemon_sets: Seen<Vec<Meta>>,
    pub controllers: BTreeMap<&'static str, Seen<BTreeSet<Uid>>>,
    pub templates: BTreeMap<Uid, Template>,
}

pub struct Wanted {
    kinds: BTreeSet<String>,
    /// By the UID of a controller: its kind, and the name of one of its last replicas.
    last: BTreeMap<Uid, (String, String)>,
}

impl Wanted {
    pub fn of(facts: &Facts) -> Self {
        let last = facts
            .last_replicas(|pod| facts.is_target(&pod.node))
            .into_iter()
            .filter_map(|(uid, pods)| {
                let pod = pods.first()?;
                Some((uid.clone(), (pod.owner.as_ref()?.kind.clone(), pod.name.clone())))
            });
        Self {
            kinds: facts
                .on_targets()
                .filter_map(|pod| Some(pod.owner.as_ref()?.kind.clone()))
                .collect(),
            last: last.collect(),
        }
    }

    /// One list for each kind, which is cheaper than one request per pod.
    pub async fn read(&self, lists: &Lists) -> Result<Owners> {
        let (daemon_sets, jobs, replica_sets, stateful_sets, controllers) = futures::try_join!(
            only_if(
                self.kinds.contains("DaemonSet"),
                lists.seen_metadata::<DaemonSet, _>(Meta::from)
            ),
            self.uids::<Job>(lists),
            self.with_templates::<ReplicaSet>(lists),
            self.with_templates::<StatefulSet>(lists),
            self.with_templates::<ReplicationController>(lists),
        )?;
        let mut owners = Owners {
            daemon_sets,
            controllers: jobs.into_iter().collect(),
            templates: BTreeMap::new(),
        };
        for (uids, templates) in [replica_sets, stateful_sets, controllers] {
            owners.controllers.extend(uids);
            owners.templates.extend(templates);
        }
        Ok(owners)
    }

    async fn uids<K: Listed + k8s_openapi::Resource>(&self, lists: &Lists) -> Result<Uids> {
        if !self.kinds.contains(K::KIND) {
            return Ok(None);
        }
        let uids = lists.seen_metadata::<K, _>(|meta| meta.uid.unwrap_or_default());
        Ok(Some((K::KIND, uids.await?.map(BTreeSet::from_iter))))
    }

    async fn with_templates<K: Listed + CreatesPods + k8s_openapi::Resource>(
        &self,
        lists: &Lists,
    ) -> Result<(Uids, Vec<(Uid, Template)>)> {
        if self.last.values().all(|(kind, _)| kind != K::KIND) {
            return Ok((self.uids::<K>(lists).await?, Vec::new()));
        }
        let keep = |object: K| {
            let uid: Uid = object.uid().unwrap_or_default();
            let template: Option<Template> = self.last.get(&uid).and_then(|(_, old)| object.template(old));
            (uid, template)
        };
        let all = lists.seen_all(keep).await?;
        let templates = all
            .items()
            .iter()
            .filter_map(|(uid, template)| Some((uid.clone(), template.clone()?)))
            .collect();
        Ok((
            Some((K::KIND, all.map(|all| all.into_iter().map(|(uid, _)| uid).collect()))),
            templates,
        ))
    }
}

//! Reads the controllers of the pods on the nodes to be drained: which exist, their selectors and their templates.

use std::collections::{BTreeMap, BTreeSet};

use k8s_openapi::{
    api::{
        apps::v1::{DaemonSet, ReplicaSet, StatefulSet},
        batch::v1::Job,
        core::v1::ReplicationController,
    },
    apimachinery::pkg::apis::meta::v1::LabelSelector,
};
use kube::{
    Resource, ResourceExt as _,
    core::{NamespaceResourceScope, Selector},
};
use upkeep::{Result, report::Seen};

use super::{
    Lists,
    lists::{Listed, only_if},
};
use crate::facts::{CreatesPods, Facts, Meta, Pod, Template, Uid};

pub struct Owners {
    daemon_sets: Seen<Vec<Meta>>,
    /// By kind, for the kinds that own such pods.
    controllers: Vec<(&'static str, Seen<Vec<Controller>>)>,
}

#[derive(Clone)]
struct Controller {
    uid: Uid,
    selector: Option<Selector>,
    template: Option<Template>,
}

/// The selector and the template of a controller. It gets the name of one of its pods.
type Parts<K> = fn(K, &str) -> (Option<LabelSelector>, Option<Template>);

impl Owners {
    /// # Errors
    /// All but a missing permission.
    pub async fn read(lists: &Lists, pods: &[&Pod]) -> Result<Self> {
        let has_daemon_set: bool = pods.iter().flat_map(|pod| &pod.owner).any(|o| o.is_daemon_set());
        let (daemon_sets, replica_sets, stateful_sets, controllers, jobs) = futures::try_join!(
            only_if(has_daemon_set, lists.seen_metadata::<DaemonSet, _>(Meta::from)),
            of_kind::<ReplicaSet>(lists, pods, |set, old| (of_deployment(&set), set.template(old))),
            of_kind::<StatefulSet>(lists, pods, |set, old| {
                (set.spec.as_ref().map(|spec| spec.selector.clone()), set.template(old))
            }),
            of_kind::<ReplicationController>(lists, pods, |controller, old| {
                let selector = controller.spec.as_ref().map(|spec| LabelSelector {
                    match_labels: spec.selector.clone(),
                    match_expressions: None,
                });
                (selector, controller.template(old))
            }),
            of_kind::<Job>(lists, pods, |job, _| (job.spec.and_then(|spec| spec.selector), None)),
        )?;
        let controllers = [replica_sets, stateful_sets, controllers, jobs].into_iter().flatten();
        Ok(Self {
            daemon_sets,
            controllers: controllers.collect(),
        })
    }

    pub fn add_to(self, facts: &mut Facts) {
        facts.daemon_sets = self.daemon_sets;
        for (kind, seen) in self.controllers {
            let uids = seen.map(|all| {
                let each = all.into_iter().map(|one| {
                    facts.selectors.extend(one.selector.map(|s| (one.uid.clone(), s)));
                    facts.templates.extend(one.template.map(|t| (one.uid.clone(), t)));
                    one.uid
                });
                each.collect()
            });
            facts.controllers.insert(kind, uids);
        }
    }
}

/// Without the hash, the selector of a ReplicaSet matches the pods of all revisions of its Deployment.
fn of_deployment(set: &ReplicaSet) -> Option<LabelSelector> {
    let mut selector: LabelSelector = set.spec.as_ref()?.selector.clone();
    selector
        .match_labels
        .get_or_insert_default()
        .remove("pod-template-hash");
    Some(selector)
}

/// `None` if none of the pods has a controller of this kind.
async fn of_kind<K>(
    lists: &Lists,
    pods: &[&Pod],
    parts: Parts<K>,
) -> Result<Option<(&'static str, Seen<Vec<Controller>>)>>
where
    K: Listed + Resource<Scope = NamespaceResourceScope> + k8s_openapi::Resource,
{
    let mut names: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    let mut first_pods: BTreeMap<&str, &str> = BTreeMap::new();
    for pod in pods {
        let owner = pod.owner.as_ref();
        if let Some(owner) = owner.filter(|owner| owner.kind == K::KIND && owner.api_version == K::API_VERSION) {
            names.entry(&pod.namespace).or_default().insert(&owner.name);
            first_pods.entry(&owner.uid).or_insert(&pod.name);
        }
    }
    if names.is_empty() {
        return Ok(None);
    }
    let keep = |object: K| {
        let uid: Uid = object.uid()?;
        let (selector, template) = parts(object, first_pods.get(uid.as_str())?);
        Some(Controller {
            uid,
            selector: selector.and_then(|selector| selector.try_into().ok()),
            template,
        })
    };
    let found = lists.seen::<K, _>(lists.named(&names, keep).await)?;
    Ok(Some((K::KIND, found.map(|all| all.into_iter().flatten().collect()))))
}

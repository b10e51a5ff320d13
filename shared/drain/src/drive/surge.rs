//! The requests of a surge. Each change has the UID and resourceVersion of its object as preconditions.

use std::{collections::BTreeSet, fmt::Debug};

use futures::StreamExt as _;
use k8s_openapi::{
    api::{
        apps::v1::{Deployment as ApiDeployment, ReplicaSet},
        autoscaling::v2::HorizontalPodAutoscaler,
        core::v1::Pod as ApiPod,
    },
    jiff::Timestamp,
};
use kube::{
    Api, Client, Error, Resource, ResourceExt as _,
    api::{ListParams, PartialObjectMeta, Patch},
    core::NamespaceResourceScope,
    runtime::watcher::Config,
};
use serde::{Serialize, de::DeserializeOwned};
use serde_json::{Value, json};
use upkeep::{
    client::{Item, pages},
    report::ObjRef,
};

use super::{
    moves::Moves,
    patch::{params, post_params},
    watch::{Sender, changes},
};
use crate::{
    engine::{
        event::EventKind,
        surge::snapshot::{Act, Member, Snapshot, Subject},
    },
    facts::{
        Deployment, Owner, Scaler,
        surge::{COST, MARK, Recorded, SURGE},
    },
};

/// Sends the requests for one Deployment.
pub struct SurgeClient {
    client: Client,
    namespace: String,
    deployment: ObjRef,
    chunk: u32,
    moves: Moves,
}

impl SurgeClient {
    pub fn new(client: Client, deployment: ObjRef, chunk: u32, moves: Moves) -> Self {
        Self {
            client,
            namespace: deployment.namespace.clone().unwrap_or_default(),
            deployment,
            chunk,
            moves,
        }
    }

    fn api<K>(&self) -> Api<Item<K>>
    where
        K: Resource<DynamicType = (), Scope = NamespaceResourceScope>,
    {
        Api::namespaced(self.client.clone(), &self.namespace)
    }

    /// Reads the Deployment, then its pods, ReplicaSets and autoscaler. In this order, the pods are not older than the
    /// resourceVersion of the Deployment that changes depend on.
    ///
    /// # Errors
    /// The server's.
    pub async fn look(&self) -> Result<Option<Snapshot>, Error> {
        let Some(deployment) = self.living().await? else {
            return Ok(None);
        };
        let selected = ListParams::default().labels(&deployment.selector);
        let (pods, sets, scalers) = futures::try_join!(
            self.list::<ApiPod>(selected.clone()),
            async {
                let sets = self.api::<ReplicaSet>().list_metadata(&selected).await?;
                Ok(sets.items)
            },
            self.list::<HorizontalPodAutoscaler>(ListParams::default()),
        )?;
        let owner = |set: &PartialObjectMeta<Item<ReplicaSet>>| {
            let owner = Owner::controller(set.metadata.owner_references.clone());
            owner.map(|owner| owner.uid)
        };
        // If the Deployment was deleted with `--cascade=orphan` between the two reads, its pods exist but seem to be
        // missing.
        if sets.iter().any(|set| owner(set).is_none()) && self.living().await?.is_none() {
            return Ok(None);
        }
        let ours = || sets.iter().filter(|set| owner(set).as_ref() == Some(&deployment.uid));
        let uids: BTreeSet<String> = ours().filter_map(|set| set.uid()).collect();
        let copies = ours().filter(|set| set.annotations().contains_key(SURGE));
        let pods = pods.into_iter().filter_map(|pod| member(pod, &uids));
        // An autoscaler with raised limits gets them back, even if it scales something else now.
        let run = deployment.record.this().map(|record| record.run.clone());
        let raised = |s: &Scaler| s.autoscaler.raised.this().is_some_and(|r| Some(&r.run) == run.as_ref());
        let mut scalers: Vec<Scaler> = scalers.into_iter().map(Scaler::from).collect();
        scalers.sort_by_key(|scaler| !raised(scaler));
        let scaler = scalers.into_iter().find(|s| raised(s) || s.scales(&deployment));
        Ok(Some(Snapshot {
            pods: pods.collect(),
            autoscaler: scaler.map(|s| s.autoscaler),
            copies: copies.map(|set| set.name_any()).collect(),
            replicas: deployment.replicas,
            unsettled: deployment.unsettled,
            observed: deployment.observed,
            failure: deployment.failure,
            min_ready: i64::from(deployment.min_ready).saturating_mul(1_000),
            patience: i64::from(deployment.patience).saturating_mul(1_000),
            record: deployment.record,
            version: deployment.version,
        }))
    }

    /// The Deployment, unless it was deleted or is being deleted.
    async fn living(&self) -> Result<Option<Deployment>, Error> {
        let found = self.api::<ApiDeployment>().get_opt(&self.deployment.name).await?;
        let found = found.map(|found| Deployment::from(found.into_inner()));
        Ok(found.filter(|found| found.uid == self.deployment.uid && !found.deleting))
    }

    async fn list<K>(&self, params: ListParams) -> Result<Vec<K>, Error>
    where
        K: Resource<DynamicType = (), Scope = NamespaceResourceScope> + Clone + DeserializeOwned + Debug + Default,
    {
        let api = self.api::<K>();
        let read = |_, item: Item<K>| Some(item.into_inner());
        pages(async |params| api.list(&params).await, params, self.chunk, read).await
    }

    /// Sends one request.
    ///
    /// # Errors
    /// The server's.
    pub async fn act(&self, act: &Act) -> Result<(), Error> {
        match act {
            Act::Look => self.look().await.map(drop),
            Act::Write { version, record } => {
                let record = record.as_ref().map(text).transpose()?;
                let subject = Subject::new(&self.deployment.name, &self.deployment.uid, version);
                self.patch::<ApiDeployment>(&subject, json!({ SURGE: record }), None)
                    .await
            }
            Act::Mark { pod, cost, mark } => {
                let mark = text(mark)?;
                self.patch::<ApiPod>(pod, json!({ COST: cost, MARK: mark }), None).await
            }
            Act::Unmark { pod, cost } => self.patch::<ApiPod>(pod, json!({ COST: cost, MARK: null }), None).await,
            Act::Raise { autoscaler, raised } => {
                let limits = json!({ "minReplicas": raised.raised_min, "maxReplicas": raised.raised_max });
                let raised = text(raised)?;
                self.patch::<HorizontalPodAutoscaler>(autoscaler, json!({ SURGE: raised }), Some(limits))
                    .await
            }
            Act::Restore { autoscaler, limits } => {
                let mut spec = json!({});
                if let Some(min) = limits.0 {
                    spec["minReplicas"] = json!(min);
                }
                if let Some(max) = limits.1 {
                    spec["maxReplicas"] = json!(max);
                }
                self.patch::<HorizontalPodAutoscaler>(autoscaler, json!({ SURGE: null }), Some(spec))
                    .await
            }
            Act::Scale { version, replicas } => self.scale(version, *replicas).await,
            Act::Ask { pod } => {
                let pod = ObjRef::namespaced("pod", &self.namespace, &pod.name, &pod.uid);
                self.moves.evict(&self.client, &pod, true).await
            }
            Act::ForgetCopy { replica_set } => {
                let patch = json!({ "metadata": { "annotations": { SURGE: null } } });
                let api = self.api::<ReplicaSet>();
                api.patch(replica_set, &params(), &Patch::Merge(patch)).await.map(drop)
            }
            Act::All(acts) => {
                let sent = acts.iter().map(|act| Box::pin(self.act(act)));
                let answers = futures::future::join_all(sent).await;
                answers.into_iter().collect()
            }
        }
    }

    async fn patch<K>(&self, subject: &Subject, annotations: Value, spec: Option<Value>) -> Result<(), Error>
    where
        K: Resource<DynamicType = (), Scope = NamespaceResourceScope> + Clone + DeserializeOwned + Debug + Default,
    {
        let mut patch = json!({ "metadata": {
            "uid": subject.uid,
            "resourceVersion": subject.version,
            "annotations": annotations,
        } });
        if let Some(spec) = spec {
            patch["spec"] = spec;
        }
        self.api::<K>()
            .patch(&subject.name, &params(), &Patch::Merge(patch))
            .await
            .map(drop)
    }

    /// Uses PUT, because the scale subresource checks UID and resourceVersion only for a whole object.
    async fn scale(&self, version: &str, replicas: i32) -> Result<(), Error> {
        let scale = json!({
            "apiVersion": "autoscaling/v1",
            "kind": "Scale",
            "metadata": {
                "name": self.deployment.name,
                "namespace": self.namespace,
                "uid": self.deployment.uid,
                "resourceVersion": version,
            },
            "spec": { "replicas": replicas },
        });
        let scale = serde_json::from_str(&scale.to_string()).map_err(Error::SerdeError)?;
        let api = self.api::<ApiDeployment>();
        let answer = api.replace_scale(&self.deployment.name, &post_params(), &scale).await;
        answer.map(drop)
    }
}

/// The value of an annotation.
fn text(value: &impl Serialize) -> Result<String, Error> {
    serde_json::to_string(value).map_err(Error::SerdeError)
}

/// The pod, if it belongs to one of these ReplicaSets and has not finished.
fn member(pod: ApiPod, sets: &BTreeSet<String>) -> Option<Member> {
    let version = pod.resource_version().unwrap_or_default();
    let trouble = trouble(&pod);
    let pod = crate::facts::Pod::from(pod);
    let Owner { uid: set, .. } = pod.owner.clone().filter(|o| sets.contains(&o.uid))?;
    (!pod.finished()).then(|| Member {
        mark: Recorded::read(Some(&pod.annotations), MARK),
        cost: pod.annotations.get(COST).cloned(),
        name: pod.name,
        uid: pod.uid,
        version,
        node: pod.node,
        ready: pod.ready,
        set,
        deleting: pod.deletion.is_some(),
        created: pod.created.map_or(0, Timestamp::as_millisecond),
        trouble,
    })
}

/// Why a pod does not start, from its status.
fn trouble(pod: &ApiPod) -> Option<String> {
    let status = pod.status.as_ref()?;
    let containers = status.container_statuses.iter().flatten();
    let waiting = containers.filter_map(|c| c.state.as_ref()?.waiting.as_ref());
    let mut reasons = waiting.filter_map(|w| Some((w.reason.as_deref()?, w.message.as_deref())));
    let stuck = reasons.find(|(reason, _)| !matches!(*reason, "ContainerCreating" | "PodInitializing"));
    let stuck = stuck.map(|(reason, message)| match message {
        Some(message) => format!("{reason}: {message}"),
        None => reason.to_owned(),
    });
    let mut conditions = status.conditions.iter().flatten();
    let unscheduled = conditions.find(|c| c.type_ == "PodScheduled" && c.status == "False");
    stuck.or_else(|| unscheduled?.message.clone())
}

/// Sends an event when the Deployment or one of its pods changes; the engine then reads them again.
pub async fn watch(client: Client, deployment: ObjRef, to: Sender) {
    let namespace = deployment.namespace.clone().unwrap_or_default();
    let api: Api<Item<ApiDeployment>> = Api::namespaced(client.clone(), &namespace);
    let Ok(Some(found)) = api.get_opt(&deployment.name).await else {
        // The engine also reads it at intervals.
        return;
    };
    let selector = Deployment::from(found.into_inner()).selector;
    let field = format!("metadata.name={}", deployment.name);
    let stirred = || {
        let deployment = deployment.uid.clone();
        to.send(EventKind::Stirred { deployment }).is_ok()
    };
    let pods: Api<Item<PartialObjectMeta<ApiPod>>> = Api::namespaced(client.clone(), &namespace);
    let this: Api<Item<PartialObjectMeta<ApiDeployment>>> = Api::namespaced(client, &namespace);
    // Each watch ends when the receiver is closed.
    let is_over = |is_news: bool| std::future::ready(is_news && !stirred());
    futures::join!(
        changes(this, Config::default().fields(&field)).any(|event| is_over(event.is_ok())),
        changes(pods, Config::default().labels(&selector)).any(|event| is_over(event.is_ok())),
    );
}

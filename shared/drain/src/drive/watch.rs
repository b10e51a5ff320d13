//! Lists and watches that send events to the engine: one watch instead of one request per pod and second.

use std::{collections::BTreeMap, fmt::Debug, pin::pin, time::Duration};

use backon::ExponentialBuilder;
use futures::{Stream, StreamExt as _, stream};
use k8s_openapi::api::{core::v1 as core, policy::v1::PodDisruptionBudget, storage::v1::VolumeAttachment};
use kube::{
    Api, Client, Resource,
    api::ListParams,
    runtime::{
        WatchStreamExt as _,
        watcher::{self, Error, Event, ExponentialBackoff, watcher},
    },
};
use serde::de::DeserializeOwned;
use upkeep::{
    client::{Connection, Item, fewer},
    error::{describe, is_too_large},
};

use crate::{
    engine::event::{Change, EventKind},
    facts::{Attachment, Budget, Node, Pod},
    gather::Nodes,
};

/// Seconds after which the server ends a watch. If nothing arrives for longer, the client treats the connection as
/// dead.
const SERVER_TIMEOUT: u32 = 60;

/// Objects per page of the list before a watch; the default of kube-rs.
const PAGE: u32 = 500;

/// One or two failures of a watch are normal, and need no warning.
const FAILURES_TO_TELL: u32 = 3;

/// Time between two lists of objects that cannot be watched.
const INTERVAL: Duration = Duration::from_secs(2);

pub type Sender = tokio::sync::mpsc::UnboundedSender<EventKind>;

/// Delays after failures of a watch.
const DELAYS: ExponentialBuilder = ExponentialBuilder::new()
    .with_min_delay(Duration::from_millis(250))
    .with_max_delay(Duration::from_secs(4))
    .without_max_times();

/// Lists and watches. If a page of the list is too large for a response, the next list has smaller ones.
pub(super) fn changes<K>(api: Api<K>, config: watcher::Config) -> impl Stream<Item = Result<Event<K>, Error>>
where
    K: Resource<DynamicType = ()> + Clone + DeserializeOwned + Debug + Send + 'static,
{
    let config = config.timeout(SERVER_TIMEOUT);
    let start = move |page| {
        let config = config.clone().page_size(page);
        Box::pin(watcher(api.clone(), config).backoff(ExponentialBackoff::from(DELAYS)))
    };
    stream::unfold((start(PAGE), PAGE, start), |(mut events, mut page, start)| async move {
        loop {
            let event = events.next().await?;
            let smaller = match &event {
                Err(Error::InitialListFailed(error)) if is_too_large(error) => fewer(Some(page)),
                _ => None,
            };
            let Some(smaller) = smaller else {
                return Some((event, (events, page, start)));
            };
            page = smaller;
            events = start(page);
        }
    })
}

/// Lists and watches until the receiver is closed, or the permission is missing. Returns whether it is. `tell` turns
/// changes into events; `failing` is sent after each repeated failure.
async fn follow<K, T>(
    api: Api<Item<K>>,
    config: watcher::Config,
    to: &Sender,
    mut tell: impl FnMut(Change<T>) -> EventKind,
    failing: Option<EventKind>,
) -> bool
where
    K: Resource<DynamicType = ()> + Clone + DeserializeOwned + Debug + Default + Send + 'static,
    T: From<K>,
{
    let unwell = |text| drop(to.send(EventKind::Unwell(text)));
    let fail = || failing.iter().for_each(|what| drop(to.send(what.clone())));
    let mut events = pin!(changes(api, config));
    let mut list = Vec::new();
    // A list with an object without a name is incomplete, and must not count.
    let mut nameless = false;
    let (mut denials, mut failures) = (0, 0);
    while let Some(event) = events.next().await {
        let change = match event {
            Ok(Event::Init) => {
                list.clear();
                nameless = false;
                continue;
            }
            Ok(Event::InitApply(object)) => {
                nameless |= !object.has_name();
                list.push(T::from(object.into_inner()));
                continue;
            }
            Ok(Event::InitDone) if nameless => {
                let text = format!("an object in the list of {} has no readable name", K::plural(&()));
                unwell(text);
                fail();
                continue;
            }
            Ok(Event::Apply(object) | Event::Delete(object)) if !object.has_name() => continue,
            Ok(Event::InitDone) => Change::Listed(std::mem::take(&mut list)),
            Ok(Event::Apply(object)) => Change::Applied(T::from(object.into_inner())),
            Ok(Event::Delete(object)) => Change::Gone(T::from(object.into_inner())),
            Err(error) => {
                match is_denied(&error) {
                    // A single 403 may come from a control plane that is starting.
                    true if denials >= 1 => return true,
                    true => denials += 1,
                    false => failures += 1,
                }
                if failures == FAILURES_TO_TELL {
                    unwell(words(&error));
                }
                if failures > 1 {
                    fail();
                }
                continue;
            }
        };
        (denials, failures) = (0, 0);
        if to.send(tell(change)).is_err() {
            return false;
        }
    }
    false
}

fn words(error: &Error) -> String {
    match error {
        Error::InitialListFailed(error) | Error::WatchStartFailed(error) | Error::WatchFailed(error) => describe(error),
        Error::WatchError(status) => status.message.clone(),
        other => other.to_string(),
    }
}

fn is_denied(error: &Error) -> bool {
    match error {
        Error::InitialListFailed(kube::Error::Api(status))
        | Error::WatchStartFailed(kube::Error::Api(status))
        | Error::WatchFailed(kube::Error::Api(status))
        | Error::WatchError(status) => status.code == 403,
        _ => false,
    }
}

/// Watches the pods of one node.
pub async fn pods(api: Api<Item<core::Pod>>, node: String, selector: Option<String>, to: Sender) {
    let mut config = watcher::Config::default().fields(&format!("spec.nodeName={node}"));
    config.label_selector = selector;
    let tell = |change: Change<Pod>| EventKind::Pods {
        node: node.clone(),
        change,
        call: None,
    };
    let failing = EventKind::WatchFailing { node: node.clone() };
    if follow(api, config, &to, tell, Some(failing)).await {
        // Without a watch, list at intervals.
        drop(to.send(EventKind::WatchUnavailable { node }));
    }
}

/// Watches all disruption budgets.
pub async fn budgets(connection: Connection, to: Sender) {
    let api: Api<Item<PodDisruptionBudget>> = Api::all(connection.client.clone());
    let served = |budget: Budget| budget.served_by(&connection);
    let tell = |change: Change<Budget>| {
        EventKind::Budgets(match change {
            Change::Listed(all) => Change::Listed(all.into_iter().map(served).collect()),
            Change::Applied(one) => Change::Applied(served(one)),
            gone @ Change::Gone(_) => gone,
        })
    };
    if follow(api, watcher::Config::default(), &to, tell, None).await {
        drop(to.send(EventKind::Unwatchable {
            resource: "poddisruptionbudgets.policy",
            consequence: "evacuate notices late when a budget allows evictions again",
        }));
    }
}

/// Watches one node, because others may uncordon or delete it.
pub async fn node(api: Nodes, name: String, to: Sender) {
    let config = watcher::Config::default().fields(&format!("metadata.name={name}"));
    let tell = |change: Change<Node>| match change {
        Change::Listed(nodes) if nodes.is_empty() => {
            let mut gone = core::Node::default();
            gone.metadata.name = Some(name.clone());
            EventKind::Node(Change::Gone(gone.into()))
        }
        change => EventKind::Node(change),
    };
    if follow(api.clone(), config, &to, tell, None).await {
        // Without a watch, read it at least once.
        let read = api.get_opt(&name).await.map(|found| found.map(Item::into_inner));
        drop(to.send(match read {
            Ok(found) => tell(Change::Listed(found.into_iter().map(Node::from).collect())),
            Err(error) => EventKind::Unwell(describe(&error)),
        }));
        drop(to.send(EventKind::Unwatchable {
            resource: "nodes",
            consequence: "evacuate does not notice when another user uncordons or deletes one",
        }));
    }
}

/// Watches the pods of one namespace on all nodes.
pub async fn elsewhere(client: Client, namespace: String, to: Sender) {
    let api: Api<Item<core::Pod>> = Api::namespaced(client, &namespace);
    let tell = |change: Change<Pod>| EventKind::Elsewhere {
        namespace: namespace.clone(),
        change,
    };
    if !follow(api.clone(), watcher::Config::default(), &to, tell, None).await {
        return;
    }
    // Without a watch, list at intervals.
    loop {
        tokio::time::sleep(INTERVAL).await;
        match api.list(&ListParams::default()).await {
            Ok(pods) => {
                let pods = pods.into_iter().map(|pod| Pod::from(pod.into_inner())).collect();
                if to.send(tell(Change::Listed(pods))).is_err() {
                    return;
                }
            }
            // Without permission to list the namespace, a retry does not help.
            Err(kube::Error::Api(status)) if status.code == 403 => {
                drop(to.send(EventKind::Unwatchable {
                    resource: "pods",
                    consequence: "replacement pods are not known",
                }));
                return;
            }
            Err(_) => {}
        }
    }
}

/// Watches the volumes that are attached to one node.
pub async fn attachments(api: Api<Item<VolumeAttachment>>, node: String, to: Sender) {
    let mut attached = BTreeMap::<String, Attachment>::new();
    let tell = |change: Change<Attachment>| {
        match change {
            Change::Listed(all) => attached = all.into_iter().map(|a| (a.name.clone(), a)).collect(),
            Change::Applied(one) => drop(attached.insert(one.name.clone(), one)),
            Change::Gone(one) => drop(attached.remove(&one.name)),
        }
        let here = attached.values().filter(|a| a.node == node);
        EventKind::Attachments {
            node: node.clone(),
            volumes: Some(here.filter_map(|a| a.volume.clone()).collect()),
        }
    };
    if follow(api, watcher::Config::default(), &to, tell, None).await {
        drop(to.send(EventKind::Attachments { node, volumes: None }));
    }
}

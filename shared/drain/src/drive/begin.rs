//! Carries out the commands of the engine. Each request and each watch is a task that reports the result.

use std::{collections::BTreeSet, rc::Rc};

use k8s_openapi::api::core::v1 as core;
use kube::{Client, Error, api::Api};
use upkeep::report::ObjRef;

use super::{
    Run, Tasks, removal, reply,
    surge::{self, SurgeClient},
    watch,
};
use crate::{
    engine::{
        Step,
        event::{Change, Command, EventKind, Reply, RequestId},
        fence::machine as fence,
        surge::snapshot::Act,
    },
    facts::Pod,
    gather::{Lists, obstacles, on_node},
};

impl Tasks {
    pub(super) fn begin(&mut self, command: Command) {
        let run = Rc::clone(&self.run);
        let (client, to) = (run.client(), run.to.clone());
        match command {
            Command::Watch { node } => {
                let selector = run.driver.pod_selector.clone();
                self.watch(&node, watch::node(Api::all(client.clone()), node.clone(), to.clone()));
                self.watch(&node, watch::pods(Api::all(client), node.clone(), selector, to));
            }
            Command::WatchAttachments { node } => {
                self.watch(&node, watch::attachments(Api::all(client), node.clone(), to));
            }
            Command::Unwatch { node } => drop(self.watches.remove(&node)),
            Command::WatchSurge { deployment } => {
                self.watch(&deployment.uid, surge::watch(client, deployment.clone(), to));
            }
            Command::UnwatchSurge { deployment } => drop(self.watches.remove(&deployment.uid)),
            Command::WatchBudgets => self.watch("", watch::budgets(run.driver.connection.clone(), to)),
            Command::WatchElsewhere { namespace } => {
                let object: String = format!("namespace/{namespace}");
                self.watches.remove(&object);
                self.watch(&object, watch::elsewhere(client, namespace, to));
            }
            request => {
                self.requests.spawn_local(async move { run.send(request).await });
            }
        }
    }

    fn watch(&mut self, object: &str, task: impl Future<Output = ()> + 'static) {
        let tasks = self.watches.entry(object.to_owned()).or_default();
        tasks.spawn_local(task);
    }
}

impl Run {
    pub(super) fn client(&self) -> Client {
        self.driver.connection.client.clone()
    }

    pub(super) fn lists(&self) -> Lists {
        Lists::new(&self.driver.connection, self.driver.chunk)
    }

    pub(super) fn tell(&self, what: EventKind) {
        drop(self.to.send(what));
    }

    /// Sends a request, and reports the response.
    async fn send(&self, command: Command) {
        let (moves, saving) = (self.driver.moves, &self.driver.saving);
        let client = self.client();
        let what = match command {
            Command::Cordon { call, node, uid } => answer(call, self.cordon(&node, &uid).await),
            Command::Uncordon { call, node } => answer(call, self.uncordon(&node).await),
            Command::Publish { call, node, uid, stage } => answer(call, self.publish(&node, &uid, &stage).await),
            Command::Follow { call, node, uid, step } => answer(call, self.follow(&node, &uid, step).await),
            Command::List { call, node } => match self.list(&node).await {
                Ok(pods) => EventKind::Pods {
                    node,
                    change: Change::Listed(pods),
                    call: Some(call),
                },
                Err(error) => answer(call, Err(error)),
            },
            Command::Evict { call, pod, save } => match saving.first(save.as_ref()).await {
                Ok(()) => answer(call, moves.evict(&client, &pod, false).await),
                Err(reply) => answer(call, Err(reply)),
            },
            Command::Delete { call, pod, grace, save } => match saving.first(save.as_ref()).await {
                Ok(()) => answer(call, moves.delete(&client, &pod, grace, false).await),
                Err(reply) => answer(call, Err(reply)),
            },
            Command::Inspect {
                namespace,
                budget,
                controllers,
            } => {
                let (lists, namespaces) = (self.lists(), BTreeSet::from([namespace.as_str()]));
                let found = obstacles::read(&lists, &namespaces, controllers).await.ok();
                let found = found.map(|(pods, known)| (pods, controllers.then_some(known)));
                EventKind::BudgetPods { budget, found }
            }
            Command::Surge { call, deployment, act } => {
                let surge = SurgeClient::new(client, deployment, self.driver.chunk, moves);
                match act {
                    Act::Look => match surge.look().await {
                        Ok(snapshot) => EventKind::Snapshot {
                            call,
                            snapshot: snapshot.map(Box::new),
                        },
                        Err(error) => answer(call, Err(error)),
                    },
                    act => answer(call, surge.act(&act).await),
                }
            }
            Command::Fence { call, node, uid, act } => match act {
                fence::Act::Look { count } => match self.look_at_fence(&node, count).await {
                    Ok(snapshot) => EventKind::FenceSight { call, snapshot },
                    Err(error) => answer(call, Err(error)),
                },
                fence::Act::Taint { version } => answer(call, self.set_taint(&node, &uid, &version, true).await),
                fence::Act::Untaint { version } => answer(call, self.set_taint(&node, &uid, &version, false).await),
            },
            _ => return,
        };
        self.tell(what);
    }

    async fn follow(&self, node: &str, uid: &str, step: Step) -> Result<(), Reply> {
        match (step, &self.driver.then) {
            (Step::Own, Some(then)) => {
                let node = ObjRef::cluster("node", node, uid);
                then.node(&node).await.map_err(Reply::Rejected)
            }
            _ => removal::remove(&self.lists(), &self.driver.saving, node, uid).await,
        }
    }

    /// The pods of a node. Reports those that `--pod-selector` leaves out.
    async fn list(&self, node: &str) -> Result<Vec<Pod>, Error> {
        let _permit = self.listing.acquire().await;
        let lists = self.lists();
        let here = on_node(node);
        let Some(selector) = &self.driver.pod_selector else {
            return lists.whole::<core::Pod, Pod>(here).await;
        };
        let selected = lists.whole::<core::Pod, Pod>(here.clone().labels(selector));
        let (selected, mut others) = futures::try_join!(selected, lists.whole::<core::Pod, Pod>(here))?;
        let uids: BTreeSet<&str> = selected.iter().map(|pod| pod.uid.as_str()).collect();
        others.retain(|pod| !uids.contains(pod.uid.as_str()));
        self.tell(EventKind::LeftOut {
            node: node.to_owned(),
            pods: others,
        });
        Ok(selected)
    }
}

fn answer<E: Into<Reply>>(call: RequestId, result: Result<(), E>) -> EventKind {
    let reply = reply::read(result);
    EventKind::Reply { call, reply }
}

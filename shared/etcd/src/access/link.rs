//! One status, with the ways to the members and nodes that answered.

use std::{collections::BTreeMap, rc::Rc, time::Duration};

use k8s_openapi::api::core::v1::Pod as KubePod;
use kube::Api;
use upkeep::{
    maintenance::Permit,
    ssh::{Host, Hosts},
};

use crate::{
    Id,
    client::{Client, Fault, Reply, Request},
    decide::{EtcdDiagnosis, Row, State, decide},
    facts::{Facts, Pod},
    gather::{Clients, kubernetes::exec},
};

/// The way to one member.
#[derive(Clone)]
pub enum Link {
    /// With a client certificate: directly, by SSH, or by a port-forward.
    Client(Id, Rc<Client>),
    /// With only a kubeconfig: etcdctl in its pod.
    Pod(Box<(Api<KubePod>, Pod)>),
}

impl Link {
    pub async fn roles(&self, limit: Duration) -> Result<Reply, Fault> {
        match self {
            Self::Client(_, client) => client.patient(limit).roles().await,
            Self::Pod(place) => in_pod(place, &Request::Roles, limit).await,
        }
    }

    pub async fn keys(&self, after: Vec<u8>, count: u32, limit: Duration) -> Result<Reply, Fault> {
        match self {
            Self::Client(_, client) => client.patient(limit).keys(after, count).await,
            Self::Pod(place) => in_pod(place, &Request::Keys(after, count), limit).await,
        }
    }

    pub async fn change(&self, permit: Permit<'_>, request: &Request, limit: Duration) -> Result<Reply, Fault> {
        match self {
            Self::Client(id, client) => {
                let client = client.patient(limit);
                // A load balancer can lead the new connection to another member.
                if *request == Request::Defragment && client.status().await?.id != *id {
                    return Err(Fault::Other("another member answers at its address".to_owned()));
                }
                client.change(permit, request).await
            }
            Self::Pod(place) => in_pod(place, request, limit).await,
        }
    }
}

async fn in_pod((api, pod): &(Api<KubePod>, Pod), request: &Request, limit: Duration) -> Result<Reply, Fault> {
    let output = tokio::time::timeout(limit, exec::etcdctl(api, pod, request.arguments(), limit)).await;
    request.reply(&output.map_err(|_| Fault::Timeout)??)
}

/// One reading of all members and their nodes, with its diagnosis and its connections.
pub struct Observation {
    pub facts: Facts,
    pub diagnosis: EtcdDiagnosis,
    pub links: BTreeMap<Id, Link>,
    /// The nodes that root has read.
    pub hosts: BTreeMap<String, Host>,
}

impl Observation {
    pub(super) fn new(facts: Facts, clients: Clients) -> Self {
        Self {
            diagnosis: decide(&facts),
            facts,
            links: clients
                .into_iter()
                .map(|(id, client)| (id, Link::Client(id, Rc::new(client))))
                .collect(),
            hosts: BTreeMap::new(),
        }
    }

    /// Not pods on workers: their kubelets can forge every answer.
    pub(super) fn add_pods(&mut self, api: &Api<KubePod>) {
        let Some(kubernetes) = &self.facts.kubernetes else {
            return;
        };
        for sample in self
            .facts
            .samples
            .iter()
            .filter(|sample| !kubernetes.is_doubtful(sample))
        {
            let pod = kubernetes
                .pods
                .iter()
                .find(|pod| sample.pod.as_ref() == Some(&pod.name));
            if let Some((id, pod)) = sample.id().zip(pod) {
                self.links
                    .entry(id)
                    .or_insert_with(|| Link::Pod(Box::new((api.clone(), pod.clone()))));
            }
        }
    }

    pub(super) fn add_hosts(&mut self, hosts: &Hosts) {
        let read = self
            .facts
            .machines
            .iter()
            .filter_map(|machine| Some((machine, machine.local.as_ref().ok().filter(|local| local.is_root)?)));
        self.hosts = read
            .map(|(machine, local)| {
                (
                    machine.node.clone(),
                    hosts.host(&machine.node, &machine.address).pinned(&local.machine_id),
                )
            })
            .collect();
    }

    /// A healthy voter for requests to the whole cluster: the leader, if possible.
    pub fn voter(&self, except: Option<Id>) -> Option<&Link> {
        let healthy = self
            .voters()
            .filter(|(row, _)| row.state == State::Healthy && Some(row.member.id) != except);
        healthy.max_by_key(|(row, _)| row.is_leader).map(|(_, link)| link)
    }

    /// The voter to read all data from: a healthy follower. Without a quorum, the one with the latest data.
    pub fn source(&self) -> Option<(&Row, &Link)> {
        self.voters().max_by_key(|(row, link)| {
            let is_healthy = row.state == State::Healthy;
            (
                is_healthy,
                matches!(link, Link::Client(..)),
                is_healthy && !row.is_leader,
                row.index,
                row.revision,
            )
        })
    }

    pub fn voters(&self) -> impl Iterator<Item = (&Row, &Link)> {
        let rows = self.diagnosis.rows.iter().filter(|row| row.votes);
        rows.filter_map(|row| Some((row, self.links.get(&row.member.id)?)))
    }
}

//! Queries all endpoints at the same time, and the client URLs in member lists as soon as a list arrives.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    time::{Duration, Instant},
};

use futures::{StreamExt as _, stream::FuturesUnordered};
use jiff::Timestamp;
use k8s_openapi::api::core::v1::Pod as KubePod;
use kube::Api;
use tokio::sync::mpsc::{UnboundedSender, unbounded_channel};

use super::{
    auth,
    endpoint::{Endpoint, parse},
    hash, kubernetes,
    machines::Reached,
    second_sample,
};
use crate::{
    Id, Members,
    client::{Client, Fault, Handshakes, Login},
    facts::{Facts, PROXY, Pod, Response, Sample, Via},
    metrics::Metrics,
    vars::Vars,
};

/// Time limits.
#[derive(Debug, Clone, Copy)]
pub struct Limits {
    /// For everything.
    pub total: Duration,
    /// For one request to one member. It detects frozen members.
    pub request: Duration,
    /// Between the two samples.
    pub window: Duration,
    /// Whether to take the second sample even if the first one shows no problem.
    pub always_window: bool,
}

/// The maximum number of endpoints, including those in member lists: the data of the cluster are not trusted.
pub const MAX_ENDPOINTS: usize = 64;

/// The client port of etcd.
const CLIENT_PORT: u16 = 2379;

/// Queries members within time limits.
#[derive(Clone)]
pub struct Collector {
    /// TLS with the certificates of the operator.
    pub handshakes: Option<Handshakes>,
    /// The time limits.
    pub limits: Limits,
    /// The node through which endpoints are reached. Without it, they are reached directly.
    pub through: Option<Arc<Reached>>,
    /// The user of etcd authentication.
    pub login: Option<Login>,
    /// An operation always needs the member list, but no checksums, for which members read their whole database.
    pub for_operation: bool,
    /// `--watch`. A status request crashes a member that is being removed (<https://github.com/etcd-io/etcd/issues/21966>),
    /// and a loop would hit that moment sooner or later.
    pub avoids_status: bool,
}

/// The clients of the members that returned their status.
pub type Clients = BTreeMap<Id, Client>;

/// The first answer of a member.
enum Introduction {
    Status(crate::client::Status),
    Identity(auth::Identity),
}

/// An endpoint to query.
pub struct Target {
    client: Client,
    sample: Sample,
}

impl Target {
    /// An endpoint, and the sample to fill.
    pub fn new(client: Client, sample: Sample) -> Self {
        Self { client, sample }
    }
}

impl Collector {
    /// An endpoint on the network.
    pub fn direct(&self, endpoint: &Endpoint, via: Via) -> Target {
        let client = match &self.through {
            Some(node) => node.client_of(endpoint, self.limits.request),
            None => {
                let handshakes = self.handshakes.clone().filter(|_| endpoint.tls);
                Client::new(endpoint.route(), handshakes, self.limits.request)
            }
        };
        Target::new(client, Sample::new(endpoint.address(), via))
    }

    /// The metrics port of a pod, and with certificates its client port as well.
    pub fn forwarded(&self, pods: &Api<KubePod>, pod: &Pod) -> Vec<Target> {
        let host = pod.host().unwrap_or("localhost");
        let target = |via: Via, port: u16, handshakes: Option<Handshakes>| {
            let route = kubernetes::route(pods, &pod.name, port, host);
            let mut sample = Sample::new(route.address(), via);
            sample.pod = Some(pod.name.clone());
            Target::new(Client::new(route, handshakes, self.limits.request), sample)
        };
        let mut targets = vec![target(Via::MetricsPort, pod.metrics_port(), None)];
        if let Some(handshakes) = &self.handshakes {
            targets.push(target(Via::ClientPort, CLIENT_PORT, Some(handshakes.clone())));
        }
        targets
    }

    /// Queries the targets and all members that they list. After pods, only members that no pod answered for.
    pub async fn collect(&self, targets: Vec<Target>) -> (Facts, Clients) {
        let (began, clock) = (Timestamp::now(), Instant::now());
        let (send_list, mut receive_list) = unbounded_channel();
        let is_direct = self.through.is_some() || targets.iter().any(|target| target.sample.via == Via::Flag);
        let mut known: BTreeSet<String> = targets.iter().map(|target| target.sample.address.clone()).collect();
        let mut lists: Vec<Members> = Vec::new();
        let mut running: FuturesUnordered<_> = targets
            .into_iter()
            .map(|target| self.query(target, send_list.clone()))
            .collect();
        let mut clients: Vec<(Client, Sample)> = Vec::new();
        let mut last_answer = clock;
        while !running.is_empty() {
            tokio::select! {
                Some(done) = running.next() => {
                    if done.1.answers() {
                        last_answer = Instant::now();
                    }
                    clients.push(done);
                }
                Some(members) = receive_list.recv() => lists.push(members),
            }
            if running.is_empty() {
                while let Ok(members) = receive_list.try_recv() {
                    lists.push(members);
                }
            }
            // Through the API server, all members may have answered already.
            if is_direct || running.is_empty() {
                let answered: BTreeSet<Id> = clients.iter().filter_map(|(_, sample)| sample.id()).collect();
                let missing: Vec<Endpoint> = lists.drain(..).flat_map(|list| listed(&list, &answered)).collect();
                // Each answer can list new members, so their number does not limit the time.
                let has_time = clock.elapsed() + self.limits.request <= self.limits.total;
                for endpoint in missing {
                    if has_time && known.len() < MAX_ENDPOINTS && known.insert(endpoint.address()) {
                        running.push(self.query(self.direct(&endpoint, Via::MemberList), send_list.clone()));
                    }
                }
            }
        }
        let left = || self.limits.total.saturating_sub(clock.elapsed());
        let mut facts = Facts {
            began,
            ..Facts::default()
        };
        self.second_sample(&mut clients, &mut facts, last_answer, left()).await;
        if !self.for_operation {
            hash::compare(&clients, &mut facts, left()).await;
        }
        let mut reached = Clients::new();
        for (client, sample) in clients {
            if let Some(status) = sample.status().filter(|_| sample.ids().len() == 1) {
                reached.insert(status.id, client);
            }
            facts.samples.push(sample);
        }
        // Not in the order in which answers arrived.
        facts
            .samples
            .sort_by(|one, other| (one.via, &one.address).cmp(&(other.via, &other.address)));
        (facts, reached)
    }

    async fn query(&self, target: Target, send_list: UnboundedSender<Members>) -> (Client, Sample) {
        let Target { client, mut sample } = target;
        let client = client.with_login(self.login.clone());
        let clock = Instant::now();
        if sample.via == Via::MetricsPort {
            let health = async { Some(client.health().await) };
            (sample.metrics, sample.health) = futures::join!(metrics(&client), health);
            sample.metrics_at = Some(Instant::now());
            sample.took = clock.elapsed();
            return (client, sample);
        }
        let grpc = async {
            let connected = client.connect().await;
            let status = match connected {
                Ok(()) if self.avoids_status => match client.identity().await {
                    // A learner answers only the status request.
                    Err(Fault::Answer { .. }) => client.status().await.map(Introduction::Status),
                    identity => identity.map(Introduction::Identity),
                },
                Ok(()) => client.status().await.map(Introduction::Status),
                Err(fault) => Err(fault),
            };
            let took = clock.elapsed();
            if let Err(fault) = &status
                && !matches!(fault, Fault::Answer { .. })
            {
                return (status, took, None);
            }
            let local_list = async {
                let list = client.members(false).await;
                if let Ok(members) = &list
                    && !is_proxy(members)
                {
                    // Fails only if the collector has ended.
                    let _ = send_list.send(members.clone());
                }
                list
            };
            let others = futures::join!(local_list, client.members(true), client.read(true), client.alarms());
            (status, took, Some(others))
        };
        let ((status, took, others), (metrics, metrics_at), vars) =
            futures::join!(grpc, timed_metrics(&client), vars(&client));
        // Its answers come from changing members, or from its cache.
        if others
            .as_ref()
            .is_some_and(|(list, ..)| list.as_ref().is_ok_and(is_proxy))
        {
            sample.status = Some(Err(Fault::NotEtcd(PROXY.to_owned())));
            return (client, sample);
        }
        sample.metrics_at = Some(metrics_at);
        sample.took = took;
        (sample.metrics, sample.vars) = (metrics, vars);
        if let Some((local_list, quorum_list, read, alarms)) = others {
            sample.local_list = Some(local_list);
            sample.quorum_list = Some(quorum_list);
            sample.read = Some(read);
            sample.alarms = Some(alarms);
        }
        sample.status = Some(match status {
            Ok(Introduction::Status(status)) => Ok(status),
            Ok(Introduction::Identity(identity)) => match auth::without_request(&sample, identity) {
                Some(status) => {
                    sample.is_status_derived = true;
                    Ok(status)
                }
                None => client.status().await,
            },
            Err(fault) => Err(fault),
        });
        if matches!(
            sample.status,
            Some(Ok(_) | Err(Fault::Certificate(_) | Fault::ClientCertificate(_)))
        ) {
            sample.certificate = client.certificate().await;
        }
        auth::stand_in(&client, &mut sample).await;
        (client, sample)
    }

    /// Counters that grow show which members are alive. An election in progress is over in the second sample. The window begins with
    /// the last answer of the first one, so that the time limit of a frozen member counts as well.
    async fn second_sample(
        &self,
        clients: &mut [(Client, Sample)],
        facts: &mut Facts,
        last_answer: Instant,
        left: Duration,
    ) {
        let samples: Vec<&Sample> = clients.iter().map(|(_, sample)| sample).collect();
        let is_needed = self.limits.always_window || second_sample::is_needed(&samples);
        if !is_needed || left < self.limits.window {
            return;
        }
        let clock = Instant::now();
        let mut from = last_answer;
        loop {
            tokio::time::sleep(self.limits.window.saturating_sub(from.elapsed())).await;
            from = Instant::now();
            facts.window = Some(last_answer.elapsed());
            // What has not arrived by then is missing.
            let _ = tokio::time::timeout(left.saturating_sub(clock.elapsed()), second_sample::take(clients)).await;
            let samples: Vec<&Sample> = clients.iter().map(|(_, sample)| sample).collect();
            let has_time = left.saturating_sub(clock.elapsed()) > self.limits.window * 2;
            if !has_time || !second_sample::is_electing(&samples) {
                return;
            }
        }
    }
}

/// `etcd grpc-proxy` lists itself, without an ID.
fn is_proxy(members: &Members) -> bool {
    members.get(Id(0)).is_some()
}

/// The client URLs of members that have not answered.
fn listed(members: &Members, answered: &BTreeSet<Id>) -> Vec<Endpoint> {
    let missing = members.iter().filter(|member| !answered.contains(&member.id));
    let urls = missing.flat_map(|member| &member.client_urls);
    urls.filter_map(|url| parse(url, true).ok()).collect()
}

/// `GET /metrics`, and when it arrived.
async fn timed_metrics(client: &Client) -> (Response<Box<Metrics>>, Instant) {
    (metrics(client).await, Instant::now())
}

/// `GET /metrics`.
pub async fn metrics(client: &Client) -> Response<Box<Metrics>> {
    let page = client.page("/metrics").await;
    Some(page.and_then(|page| {
        let read = Metrics::read(&page.text).map(Box::new);
        read.ok_or_else(|| Fault::NotEtcd(format!("/metrics returned {}", page.status)))
    }))
}

async fn vars(client: &Client) -> Response<Vars> {
    let page = client.page("/debug/vars").await;
    Some(page.and_then(|page| {
        Vars::read(&page.text).map_err(|_| Fault::NotEtcd(format!("/debug/vars returned {}", page.status)))
    }))
}

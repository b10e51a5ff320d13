//! How the plugin reaches members: `--endpoints`, the API server, or SSH; and with which certificates.

mod api_server;
mod examination;
mod files;
mod last_look;
mod link;
mod ssh;

use std::{
    cell::RefCell,
    collections::BTreeSet,
    time::{Duration, Instant},
};

use kube::Api;
use upkeep::{
    Error, Result,
    client::{Agent, Connection, connect_with},
    ssh::Hosts,
    tls::{Tls, Trust},
    ui::Ui,
};

use self::{files::Files, ssh::Nodes};
use crate::{
    client::{Client, Handshakes, Login},
    decide::{EtcdDiagnosis, decide, remove_forged, reveal_alarms},
    facts::{Credentials, Facts, Via},
    gather::{
        Clients, Collector, Endpoint, Limits, MAX_ENDPOINTS,
        kubernetes::{self, NAMESPACE},
        parse,
    },
    options::{Options, names_a_cluster},
    plan::Operation,
};

pub use self::{
    examination::Examination,
    link::{Link, Observation},
};

/// Where etcdctl connects to without `--endpoints`.
const LOCAL: &str = "https://127.0.0.1:2379";

/// The time limit of one request, in percent of `--timeout`: 1.5 s of 5 s.
const REQUEST: u32 = 30;
/// The same through the API server, the kubelet and the container runtime, or through SSH, which take longer.
const FORWARDED_REQUEST: u32 = 50;
/// The default time between two samples. Members exchange ten heartbeats in it.
const WINDOW: Duration = Duration::from_millis(1_000);

/// The maximum number of etcd pods that are queried through the API server.
const MAX_PODS: usize = 16;
const AGENT: Agent = Agent {
    name: "kubectl-etcd-status",
    version: env!("CARGO_PKG_VERSION"),
};

/// How the plugin reaches members.
pub struct Access {
    collector: Collector,
    source: Source,
    credentials: Credentials,
    options: Options,
}

enum Source {
    Endpoints(RefCell<BTreeSet<Endpoint>>),
    Kubernetes(Box<Connection>),
    Ssh(Box<Nodes>),
}

impl Access {
    /// Prepares the access to the endpoints, to the API server, or to the nodes.
    ///
    /// # Errors
    /// Invalid flags, certificates or kubeconfig. There is no `ssh`.
    pub async fn open(options: &Options, ui: &Ui) -> Result<Self> {
        let files = Files::read(options)?;
        let tls = files.tls(options)?;
        let mut handshakes = tls.as_ref().map(Handshakes::new).transpose()?;
        let mut options = options.clone();
        let mut connection: Option<Connection> = None;
        if options.ssh.is_none() && options.endpoints.is_empty() {
            let connected = connect(&options, ui).await;
            match is_on_a_member(&options, handshakes.as_ref(), connected.as_ref().ok()).await {
                true => options.endpoints.push(LOCAL.to_owned()),
                false => connection = Some(connected?),
            }
        }
        let source = if let Some(ssh) = &options.ssh {
            Source::Ssh(Box::new(Nodes::open(&options, ssh, ui).await?))
        } else if let Some(connection) = connection {
            Source::Kubernetes(Box::new(connection))
        } else {
            let endpoints = endpoints(&options, tls.is_some())?;
            if handshakes.is_none() && endpoints.iter().any(|endpoint| endpoint.tls) {
                handshakes = Some(Handshakes::new(&Tls {
                    trust: Trust::System,
                    identity: None,
                })?);
            }
            Source::Endpoints(RefCell::new(endpoints))
        };
        Ok(Self::with(source, handshakes, files.credentials(&options), options))
    }

    /// Uses the connections of the caller, and no certificates. With `hosts` and [`Options::ssh`], it reads the nodes.
    pub fn over(options: Options, connection: Connection, hosts: Option<&Hosts>) -> Self {
        let source = match hosts.zip(options.ssh.as_ref()) {
            Some((hosts, ssh)) => Source::Ssh(Box::new(Nodes::over(
                hosts.clone(),
                Ok(connection),
                ssh,
                options.timeout,
            ))),
            None => Source::Kubernetes(Box::new(connection)),
        };
        Self::with(source, None, Credentials::default(), options)
    }

    fn with(source: Source, handshakes: Option<Handshakes>, credentials: Credentials, options: Options) -> Self {
        let limits = Limits {
            total: options.timeout + options.window.unwrap_or_default(),
            request: options.timeout * REQUEST / 100,
            window: options.window.unwrap_or(WINDOW),
            always_window: options.window.is_some(),
        };
        let collector = Collector {
            handshakes,
            limits,
            through: None,
            login: options.login.clone(),
            for_operation: false,
            avoids_status: false,
        };
        Self {
            collector,
            source,
            credentials,
            options,
        }
    }

    /// Uses the SSH connections of the caller, so that the user types no password twice.
    #[must_use]
    pub fn through(mut self, hosts: &Hosts) -> Self {
        if let Source::Ssh(nodes) = &mut self.source {
            nodes.hosts = hosts.clone();
        }
        self
    }

    /// For `--watch`, which can run while members are removed.
    pub fn prepare_watch(&mut self) {
        self.collector.avoids_status = true;
    }

    /// For an operation: a slow login gets a second try, and a repair may remove images as the user has said.
    pub(crate) fn prepare_operation(&self, operation: &Operation) {
        if let Source::Ssh(nodes) = &self.source {
            nodes.is_patient.set(true);
            if let Operation::Recover { pruning, .. } | Operation::Restore { pruning, .. } = operation {
                nodes.pruning.replace(pruning.clone());
            }
        }
    }

    /// Queries all members and runs the checks.
    pub async fn diagnose(&self) -> (Facts, EtcdDiagnosis) {
        self.diagnose_with(Examination::Units).await
    }

    /// As [`Access::diagnose`], with a chosen depth for the nodes.
    pub async fn diagnose_with(&self, examination: Examination<'_>) -> (Facts, EtcdDiagnosis) {
        let (facts, _) = self.facts(self.collector.clone(), examination).await;
        let diagnosis = decide(&facts);
        (facts, diagnosis)
    }

    /// The same for an operation, with the ways to members and nodes.
    pub(crate) async fn observe(&self) -> Observation {
        self.look_with(Examination::Units).await
    }

    pub(crate) async fn look_with(&self, examination: Examination<'_>) -> Observation {
        let collector = Collector {
            for_operation: true,
            ..self.collector.clone()
        };
        let (facts, clients) = self.facts(collector, examination).await;
        let mut observation = Observation::new(facts, clients);
        match &self.source {
            Source::Kubernetes(connection) => {
                observation.add_pods(&Api::namespaced(connection.client.clone(), NAMESPACE))
            }
            Source::Ssh(nodes) => observation.add_hosts(&nodes.hosts),
            // The operation can remove the only member of `--endpoints`.
            Source::Endpoints(endpoints) => {
                let rows = observation
                    .diagnosis
                    .rows
                    .iter()
                    .filter(|row| observation.links.contains_key(&row.member.id));
                endpoints
                    .borrow_mut()
                    .extend(rows.filter_map(|row| parse(row.member.client_urls.first()?, true).ok()));
            }
        }
        observation
    }

    pub(crate) fn connection(&self) -> Option<&Connection> {
        match &self.source {
            Source::Kubernetes(connection) => Some(connection),
            Source::Ssh(nodes) => nodes.connection.as_ref().ok(),
            Source::Endpoints(_) => None,
        }
    }

    /// Reads the kubeconfig again: it can be one that this run has renewed.
    pub(crate) async fn reconnect(&self, ui: &Ui) -> Option<Connection> {
        let connection = connect(&self.options, ui).await.ok().or(self.connection().cloned());
        connection.filter(|connection| connection.user.is_some())
    }

    /// Any node, by SSH.
    pub(crate) fn host(&self, node: &k8s_openapi::api::core::v1::Node) -> Option<upkeep::ssh::Host> {
        let Source::Ssh(nodes) = &self.source else { return None };
        let (address, _) = upkeep::ssh::address(node, &self.options.ssh.as_ref()?.ssh_hosts)?;
        Some(
            nodes
                .hosts
                .host(node.metadata.name.as_ref()?, &address)
                .pinned(&node.status.as_ref()?.node_info.as_ref()?.machine_id),
        )
    }

    /// Queries a removed member no longer: a request for its status can crash it, or hang.
    pub(crate) fn forget(&self, address: &str) {
        if let Source::Endpoints(endpoints) = &self.source {
            endpoints.borrow_mut().retain(|endpoint| endpoint.address() != address);
        }
    }

    async fn facts(&self, collector: Collector, examination: Examination<'_>) -> (Facts, Clients) {
        let (mut facts, clients) = match &self.source {
            Source::Endpoints(endpoints) => {
                let targets = endpoints
                    .borrow()
                    .iter()
                    .map(|endpoint| collector.direct(endpoint, Via::Flag))
                    .collect();
                collector.collect(targets).await
            }
            Source::Kubernetes(connection) => api_server::facts(connection, collector, Instant::now()).await,
            Source::Ssh(nodes) => nodes.facts(collector).await,
        };
        facts.credentials = self.credentials.clone();
        remove_forged(&mut facts);
        reveal_alarms(&mut facts);
        if let Source::Ssh(nodes) = &self.source {
            examination.add(nodes, &mut facts).await;
        }
        (facts, clients)
    }
}

/// Whether certificates without `--endpoints` mean the member on this machine, as for etcdctl: no API server leads to
/// etcd, and that member has a certificate of the given CA.
async fn is_on_a_member(options: &Options, handshakes: Option<&Handshakes>, connection: Option<&Connection>) -> bool {
    let (Some(handshakes), Ok(local), false) = (handshakes, parse(LOCAL, true), names_a_cluster(&options.kube)) else {
        return false;
    };
    if let Some(connection) = connection
        && kubernetes::read(connection)
            .await
            .is_ok_and(|found| !found.pods.is_empty())
    {
        return false;
    }
    Client::new(local.route(), Some(handshakes.clone()), options.timeout * REQUEST / 100)
        .connect()
        .await
        .is_ok()
}

/// Prepares the connection to the API server.
///
/// # Errors
/// Invalid flags or kubeconfig.
pub async fn connect(options: &Options, ui: &Ui) -> Result<Connection> {
    let client = upkeep::client::Options {
        limits: upkeep::client::Limits::within(&options.kube, options.timeout),
        interactive: true,
    };
    connect_with(&options.kube, &AGENT, ui, client).await
}

fn endpoints(options: &Options, tls: bool) -> Result<BTreeSet<Endpoint>> {
    if options.endpoints.len() > MAX_ENDPOINTS {
        return Err(Error::usage(format!("--endpoints takes at most {MAX_ENDPOINTS} endpoints")).hint("one is enough"));
    }
    let once: BTreeSet<Endpoint> = { options.endpoints.iter() }
        .map(|text| parse(text, tls))
        .collect::<Result<_>>()?;
    if options.login.is_some()
        && let Some(plain) = once
            .iter()
            .find(|endpoint| !endpoint.tls && !Login::stays_local(&endpoint.host))
    {
        return Err(
            Error::usage(format!("cannot send a password to {} without TLS", plain.address()))
                .hint("use https://, or run the command on that machine with --endpoints=http://127.0.0.1:2379"),
        );
    }
    Ok(once)
}

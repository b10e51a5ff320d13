//! What one endpoint returned.

use std::{
    collections::BTreeSet,
    time::{Duration, Instant},
};

use upkeep::tls::Shown;

use crate::{
    Id, Members,
    client::{Fault, Health, Read, Status},
    metrics::{Alarm, Metrics},
    vars::Vars,
};

/// What answers at the address of `etcd grpc-proxy`.
pub const PROXY: &str = "it is a gRPC proxy, which hides the members";

/// A response or its error. Nothing where no request was sent.
pub type Response<T> = Option<Result<T, Fault>>;

/// How an endpoint was found and reached.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Via {
    /// `--endpoints`.
    Flag,
    /// The client URL in the member list of another member.
    MemberList,
    /// A port-forward to the client port of the pod, through the API server or SSH.
    ClientPort,
    /// The same to the metrics port of the pod, which needs no client certificate.
    MetricsPort,
}

/// What one endpoint returned. All requests are sent at the same time.
#[derive(Debug, Clone)]
pub struct Sample {
    /// `10.0.0.1:2379`.
    pub address: String,
    /// How the endpoint was found and reached.
    pub via: Via,
    /// The pod behind a port-forward.
    pub pod: Option<String>,
    /// `Status`, which needs no quorum.
    pub status: Response<Status>,
    /// `MemberList` of this member alone (not linearizable).
    pub local_list: Response<Members>,
    /// `MemberList` that a quorum confirms (linearizable).
    pub quorum_list: Response<Members>,
    /// A linearizable read.
    pub read: Response<Read>,
    /// `Alarm`, which needs a quorum.
    pub alarms: Response<BTreeSet<(Id, Alarm)>>,
    /// `GET /health`, which includes a linearizable read.
    pub health: Response<Health>,
    /// `GET /metrics`.
    pub metrics: Response<Box<Metrics>>,
    /// The metrics of the second sample.
    pub metrics_later: Option<Box<Metrics>>,
    /// When the metrics arrived.
    pub metrics_at: Option<Instant>,
    /// When the metrics of the second sample arrived.
    pub metrics_later_at: Option<Instant>,
    /// `Status` of the second sample.
    pub status_later: Option<Status>,
    /// The local member list of the second sample.
    pub local_list_later: Option<Members>,
    /// `GET /debug/vars`: flags and raft status.
    pub vars: Response<Vars>,
    /// The server certificate.
    pub certificate: Option<Shown>,
    /// Why etcd authentication denies `Status` or reads. `status` is then built from other answers.
    pub auth_error: Option<String>,
    /// Whether `status` comes from other answers, so that the member is sent no status request.
    pub is_status_derived: bool,
    /// Time until `Status` or metrics arrived.
    pub took: Duration,
}

impl Sample {
    /// Before any request.
    pub fn new(address: String, via: Via) -> Self {
        Self {
            address,
            via,
            pod: None,
            status: None,
            local_list: None,
            quorum_list: None,
            read: None,
            alarms: None,
            health: None,
            metrics: None,
            metrics_later: None,
            metrics_at: None,
            metrics_later_at: None,
            status_later: None,
            local_list_later: None,
            vars: None,
            certificate: None,
            auth_error: None,
            is_status_derived: false,
            took: Duration::ZERO,
        }
    }

    /// The status, if it arrived.
    pub fn status(&self) -> Option<&Status> {
        self.status.as_ref()?.as_ref().ok()
    }

    /// The metrics, if they arrived from the same member as the status. Behind a load balancer they can be those of another one.
    pub fn metrics(&self) -> Option<&Metrics> {
        let metrics = self.metrics.as_ref()?.as_ref().ok()?;
        let is_other = metrics
            .id
            .zip(self.status())
            .is_some_and(|(id, status)| id != status.id);
        (!is_other).then_some(metrics)
    }

    /// The flags and the raft status, by the same rule as the metrics.
    pub fn vars(&self) -> Option<&Vars> {
        let vars = self.vars.as_ref()?.as_ref().ok()?;
        let id = vars.raft.as_ref().map(|raft| raft.id);
        let is_other = id.zip(self.status()).is_some_and(|(id, status)| id != status.id);
        (!is_other).then_some(vars)
    }

    /// The local member list, if it arrived.
    pub fn local_list(&self) -> Option<&Members> {
        self.local_list.as_ref()?.as_ref().ok()
    }

    /// The members that answered at this address. More than one is a load balancer.
    pub fn ids(&self) -> BTreeSet<Id> {
        let metrics = self.metrics.as_ref().and_then(|metrics| metrics.as_ref().ok());
        let vars = self.vars.as_ref().and_then(|vars| vars.as_ref().ok());
        let raft = vars.and_then(|vars| vars.raft.as_ref());
        let ids = [
            self.status().map(|status| status.id),
            metrics.and_then(|metrics| metrics.id),
            raft.map(|raft| raft.id),
        ];
        ids.into_iter().flatten().collect()
    }

    /// The member that answered.
    pub fn id(&self) -> Option<Id> {
        let by_status = self.status().map(|status| status.id);
        by_status.or_else(|| self.metrics()?.id)
    }

    /// The revision of its data.
    pub fn revision(&self) -> Option<i64> {
        self.status()
            .map(|status| status.revision)
            .or_else(|| Some(self.metrics()?.revision? as i64))
    }

    /// Whether any request was answered.
    pub fn answers(&self) -> bool {
        self.status().is_some() || self.metrics().is_some() || self.vars().is_some() || self.local_list().is_some()
    }

    /// The time between the two samples of the metrics.
    pub fn window(&self) -> Option<Duration> {
        let (first, later) = self.metrics_at.zip(self.metrics_later_at)?;
        Some(later.saturating_duration_since(first))
    }

    /// Why the member is not identified.
    pub fn fault(&self) -> Option<&Fault> {
        match &self.status {
            Some(status) => status.as_ref().err(),
            None => self.metrics.as_ref()?.as_ref().err(),
        }
    }

    /// Whether it reports itself as leader.
    pub fn claims_to_lead(&self) -> bool {
        match self.status() {
            Some(status) => status.leader == Some(status.id),
            None => self.metrics().is_some_and(|metrics| metrics.is_leader == Some(true)),
        }
    }

    /// Whether only metrics were queried, which need no quorum.
    pub fn has_metrics_alone(&self) -> bool {
        self.status.is_none() && self.health.is_none()
    }

    /// Whether a quorum confirmed a read: what `etcdctl endpoint health` calls healthy.
    pub fn is_healthy(&self) -> bool {
        let health = self.health.as_ref().and_then(|health| health.as_ref().ok());
        matches!(self.read, Some(Ok(_))) || health.is_some_and(|health| health.is_healthy)
    }
}

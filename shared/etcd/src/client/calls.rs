//! The requests to a member.

use std::{collections::BTreeSet, sync::OnceLock, time::Duration};

use tokio::sync::OnceCell;
use upkeep::tls::Shown;

use super::{
    Login,
    fault::Fault,
    grpc::Connection,
    plain::{self, Answer},
    route::Route,
    tls::{Handshakes, Protocol, shown},
};
use crate::{
    id::Id,
    members::{Member, Members},
    metrics::Alarm,
    version::Version,
    wire,
};

/// A longer member list is not from etcd, which recommends at most seven members.
const MOST_MEMBERS: usize = 64;

/// A client of one member.
pub struct Client {
    route: Route,
    /// Nothing without TLS.
    handshakes: Option<Handshakes>,
    connection: OnceCell<Connection>,
    /// The certificate of the member.
    shown: OnceLock<Shown>,
    pub(super) timeout: Duration,
    is_patient: bool,
    login: Option<Login>,
}

/// The status of a member (`Maintenance/Status`).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Status {
    /// The cluster ID.
    pub cluster: Id,
    /// The member ID.
    pub id: Id,
    /// The etcd version. Nothing if it is invalid.
    pub version: Option<Version>,
    /// The leader that it follows.
    pub leader: Option<Id>,
    /// Raft term.
    pub term: u64,
    /// Raft commit index.
    pub index: u64,
    /// Raft applied index.
    pub applied: u64,
    /// The current revision.
    pub revision: i64,
    /// Size of the database file, in bytes.
    pub db_size: i64,
    /// The part of it that is in use, in bytes.
    pub db_in_use: i64,
    /// `--quota-backend-bytes`; since 3.6.
    pub quota: Option<i64>,
    /// It does not vote.
    pub is_learner: bool,
    /// `etcdserver: no leader`, and a text for each alarm.
    pub errors: Vec<String>,
    /// Version of the storage format; since 3.6.
    pub storage_version: Option<Version>,
    /// Target version of an enabled downgrade; since 3.6.
    pub downgrade: Option<String>,
}

/// A checksum of the data of a member (`Maintenance/HashKV`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StoredHash {
    /// The checksum.
    pub hash: u32,
    /// Only checksums of the same compact revision can be compared.
    pub compact_revision: i64,
    /// The current revision of the member.
    pub revision: i64,
}

/// A successful read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Read {
    /// The revision at which it was read.
    pub revision: i64,
}

impl Client {
    /// Sends nothing yet. `timeout` applies to each request, including connection and handshake.
    pub fn new(route: Route, handshakes: Option<Handshakes>, timeout: Duration) -> Self {
        Self {
            route,
            handshakes,
            connection: OnceCell::new(),
            shown: OnceLock::new(),
            timeout,
            is_patient: false,
            login: None,
        }
    }

    /// Logs in with etcd authentication. Without TLS, the password is sent only to a loopback address.
    #[must_use]
    pub(crate) fn with_login(self, login: Option<Login>) -> Self {
        let login = login.filter(|_| self.handshakes.is_some() || Login::stays_local(&self.route.host));
        Self { login, ..self }
    }

    /// A new connection to the same member, for requests that take long or have large answers.
    #[must_use]
    pub fn patient(&self, timeout: Duration) -> Self {
        Self {
            is_patient: true,
            login: self.login.clone(),
            ..Self::new(self.route.clone(), self.handshakes.clone(), timeout)
        }
    }

    /// How it is reached.
    pub fn route(&self) -> &Route {
        &self.route
    }

    /// Opens the connection that all gRPC requests share. Otherwise the first request opens it.
    ///
    /// # Errors
    /// Why the connection failed.
    pub async fn connect(&self) -> Result<(), Fault> {
        let connected = async { self.connection().await.map(drop) };
        self.in_time(connected).await
    }

    /// The status, which needs no quorum.
    ///
    /// # Errors
    /// Why it failed.
    pub async fn status(&self) -> Result<Status, Fault> {
        let path = "/etcdserverpb.Maintenance/Status";
        let answer: wire::StatusResponse = self.ask(path, wire::StatusRequest {}).await?;
        let header = answer.header.unwrap_or_default();
        let given = |size: i64| Some(size).filter(|size| *size > 0);
        Ok(Status {
            cluster: Id(header.cluster_id),
            id: Id(header.member_id),
            version: answer.version.parse().ok(),
            leader: Some(Id(answer.leader)).filter(|leader| leader.0 != 0),
            term: answer.raft_term,
            index: answer.raft_index,
            applied: answer.raft_applied_index,
            revision: header.revision,
            db_size: answer.db_size,
            db_in_use: answer.db_size_in_use,
            quota: given(answer.db_size_quota),
            is_learner: answer.is_learner,
            errors: answer.errors,
            storage_version: answer.storage_version.parse().ok(),
            downgrade: answer.downgrade.filter(|d| d.enabled).map(|d| d.target_version),
        })
    }

    /// The member list: the local one, or with `linearizable` the one that a quorum confirms.
    ///
    /// # Errors
    /// Why it failed. Learners reject it.
    pub async fn members(&self, linearizable: bool) -> Result<Members, Fault> {
        let path = "/etcdserverpb.Cluster/MemberList";
        let answer: wire::MemberListResponse = self.ask(path, wire::MemberListRequest { linearizable }).await?;
        if answer.members.len() > MOST_MEMBERS {
            return Err(Fault::NotEtcd(format!("it lists {} members", answer.members.len())));
        }
        let members = answer.members.into_iter().map(|member| Member {
            id: Id(member.id),
            name: member.name,
            peer_urls: member.peer_urls,
            client_urls: member.client_urls,
            is_learner: member.is_learner,
        });
        Ok(members.collect())
    }

    /// Cluster ID, member ID and current revision. etcd authentication does not deny this request.
    ///
    /// # Errors
    /// Why it failed. Learners reject it.
    pub async fn identity(&self) -> Result<(Id, Id, i64), Fault> {
        let path = "/etcdserverpb.Cluster/MemberList";
        let answer: wire::MemberListResponse = self.ask(path, wire::MemberListRequest { linearizable: false }).await?;
        let header = answer.header.unwrap_or_default();
        Ok((Id(header.cluster_id), Id(header.member_id), header.revision))
    }

    /// The certificate of the member, even if it fails verification.
    pub async fn certificate(&self) -> Option<Shown> {
        if let Some(shown) = self.shown.get() {
            return Some(shown.clone());
        }
        let handshakes = self.handshakes.as_ref()?;
        let asked = tokio::time::timeout(self.timeout, handshakes.shown(&self.route));
        asked.await.ok().flatten()
    }

    /// Active alarms. This request needs a quorum.
    ///
    /// # Errors
    /// Why it failed.
    pub async fn alarms(&self) -> Result<BTreeSet<(Id, Alarm)>, Fault> {
        let path = "/etcdserverpb.Maintenance/Alarm";
        let answer: wire::AlarmResponse = self.ask(path, wire::AlarmRequest::default()).await?;
        let alarms = answer.alarms.iter().filter_map(|raised| {
            let alarm = match raised.alarm {
                1 => Alarm::NoSpace,
                2 => Alarm::Corrupt,
                _ => return None,
            };
            Some((Id(raised.member_id), alarm))
        });
        Ok(alarms.collect())
    }

    /// A checksum of the data up to a revision. Zero is the current revision.
    ///
    /// # Errors
    /// The revision is compacted, or the member does not have it yet.
    pub async fn hash(&self, revision: i64) -> Result<StoredHash, Fault> {
        let path = "/etcdserverpb.Maintenance/HashKV";
        let answer: wire::HashKvResponse = self.ask(path, wire::HashKvRequest { revision }).await?;
        Ok(StoredHash {
            hash: answer.hash,
            compact_revision: answer.compact_revision,
            revision: answer.header.unwrap_or_default().revision,
        })
    }

    /// Reads a key that need not exist. Only a linearizable read proves that the member has a quorum.
    ///
    /// # Errors
    /// Why it failed.
    pub async fn read(&self, linearizable: bool) -> Result<Read, Fault> {
        let request = wire::RangeRequest {
            // The key that `etcdctl endpoint health` reads.
            key: b"health".to_vec(),
            limit: 1,
            serializable: !linearizable,
            count_only: true,
            ..wire::RangeRequest::default()
        };
        let answer: wire::RangeResponse = self.ask("/etcdserverpb.KV/Range", request).await?;
        Ok(Read {
            revision: answer.header.unwrap_or_default().revision,
        })
    }

    /// A page in HTTP/1.1 on the same port: `/metrics`, `/debug/vars`, `/health`.
    ///
    /// # Errors
    /// Why it failed.
    pub async fn page(&self, path: &str) -> Result<Answer, Fault> {
        let asked = async {
            let authority = self.route.address();
            match &self.handshakes {
                Some(handshakes) => {
                    let stream = handshakes.secured(&self.route, Protocol::One).await?;
                    plain::get(stream, &authority, path).await
                }
                None => {
                    let stream = self.route.dial().await.map_err(|error| Fault::from(&error))?;
                    plain::get(stream, &authority, path).await
                }
            }
        };
        self.in_time(asked).await
    }

    pub(super) async fn ask<Q, A>(&self, path: &'static str, request: Q) -> Result<A, Fault>
    where
        Q: prost::Message + 'static,
        A: prost::Message + Default + 'static,
    {
        let asked = async {
            let connection = self.connection().await?;
            connection.unary(path, request).await
        };
        self.in_time(asked).await
    }

    pub(super) async fn connection(&self) -> Result<&Connection, Fault> {
        let open = async || {
            let mut connection = self.open().await?;
            if let Some(login) = &self.login {
                login.authenticate(&mut connection, self.timeout * 2 / 3).await?;
            }
            Ok(connection)
        };
        self.connection.get_or_try_init(open).await
    }

    async fn open(&self) -> Result<Connection, Fault> {
        let authority = self.route.address();
        match &self.handshakes {
            Some(handshakes) => {
                let stream = handshakes.secured(&self.route, Protocol::Two).await?;
                if let Some(shown) = shown(&stream) {
                    let _ = self.shown.set(shown);
                }
                Connection::open(stream, &authority, self.is_patient).await
            }
            None => {
                let stream = self.route.dial().await.map_err(|error| Fault::from(&error))?;
                Connection::open(stream, &authority, self.is_patient).await
            }
        }
    }

    /// Applies the timeout, and finds the reason if the member closed the connection without one.
    pub(super) async fn in_time<T>(&self, asked: impl Future<Output = Result<T, Fault>>) -> Result<T, Fault> {
        let began = tokio::time::Instant::now();
        let answer = tokio::time::timeout(self.timeout, asked).await;
        let answer = answer.unwrap_or(Err(Fault::Timeout));
        // HTTP/2 hides the TLS alert.
        let (Err(Fault::Closed | Fault::Other(_) | Fault::NotEtcd(_)), Some(handshakes)) = (&answer, &self.handshakes)
        else {
            return answer;
        };
        let left = self.timeout.saturating_sub(began.elapsed());
        match tokio::time::timeout(left, handshakes.refusal(&self.route)).await {
            Ok(Some(fault)) => Err(fault),
            _ => answer,
        }
    }
}

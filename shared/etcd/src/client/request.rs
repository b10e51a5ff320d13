//! The requests of operations. Each has two forms: gRPC, and arguments for the etcdctl in the pod of a member.

use prost::Message;
use upkeep::maintenance::Permit;

use super::{Client, Fault};
use crate::{Id, metrics::Alarm, wire};

/// A request of an operation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Request {
    /// Adds a learner with this peer URL.
    AddLearner(String),
    /// Removes a member.
    Remove(Id),
    /// Makes a learner a voter.
    Promote(Id),
    /// Sets the peer URL of a member.
    Update(Id, String),
    /// Only the leader accepts it.
    MoveLeader(Id),
    /// Defragments the member that gets it.
    Defragment,
    /// Deletes older revisions. The answer comes when the member has freed their space.
    Compact(i64),
    /// Disarms NOSPACE. etcdctl disarms all alarms.
    Disarm,
    /// Writes a key without a value.
    Put(String),
    /// Deletes a key.
    Delete(String),
    /// Adds a role without permissions.
    AddRole(String),
    /// Deletes a role.
    DeleteRole(String),
    /// Lists the roles.
    Roles,
    /// Lists at most so many keys, beginning with this one. It needs no quorum.
    Keys(Vec<u8>, u32),
}

/// The answer to a request that lists something.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Reply {
    /// The names of roles.
    pub roles: Vec<String>,
    /// Keys, with the sizes of their values in bytes.
    pub keys: Vec<(Vec<u8>, usize)>,
    /// More keys follow.
    pub has_more: bool,
}

impl Reply {
    fn of_roles(answer: wire::RoleListResponse) -> Self {
        Self {
            roles: answer.roles,
            ..Self::default()
        }
    }

    fn of_keys(answer: wire::KeysResponse) -> Self {
        Self {
            keys: answer
                .kvs
                .into_iter()
                .map(|pair| (pair.key, pair.value.len()))
                .collect(),
            has_more: answer.more,
            ..Self::default()
        }
    }
}

impl Request {
    /// The arguments of etcdctl.
    pub fn arguments(&self) -> Vec<String> {
        let words = |words: &[&str]| words.iter().map(|word| (*word).to_owned()).collect();
        match self {
            Self::AddLearner(url) => words(&["member", "add", "new", "--learner", "--peer-urls", url]),
            Self::Remove(id) => words(&["member", "remove", &id.to_string()]),
            Self::Promote(id) => words(&["member", "promote", &id.to_string()]),
            Self::Update(id, url) => words(&["member", "update", &id.to_string(), "--peer-urls", url]),
            Self::MoveLeader(id) => words(&["move-leader", &id.to_string()]),
            Self::Defragment => words(&["defrag"]),
            Self::Compact(revision) => words(&["compaction", "--physical", &revision.to_string()]),
            Self::Disarm => words(&["alarm", "disarm"]),
            Self::Put(key) => words(&["put", "--", key, "-"]),
            Self::Delete(key) => words(&["del", "--", key]),
            Self::AddRole(name) => words(&["role", "add", "--", name]),
            Self::DeleteRole(name) => words(&["role", "delete", "--", name]),
            Self::Roles => words(&["role", "list", "--write-out=protobuf"]),
            Self::Keys(from, limit) => {
                let (from, limit) = (String::from_utf8_lossy(from), format!("--limit={limit}"));
                words(&[
                    "get",
                    "--from-key",
                    "--consistency=s",
                    "--write-out=protobuf",
                    &limit,
                    "--",
                    &from,
                ])
            }
        }
    }

    /// Reads what etcdctl printed.
    ///
    /// # Errors
    /// It is not the answer to this request.
    pub fn reply(&self, output: &[u8]) -> Result<Reply, Fault> {
        let reply = match self {
            Self::Roles => Message::decode(output).map(Reply::of_roles),
            Self::Keys(..) => Message::decode(output).map(Reply::of_keys),
            _ => Ok(Reply::default()),
        };
        reply.map_err(|error| Fault::Other(format!("cannot read the output of etcdctl: {error}")))
    }
}

impl Client {
    /// Lists the roles.
    ///
    /// # Errors
    /// Why it failed.
    pub async fn roles(&self) -> Result<Reply, Fault> {
        self.send(&Request::Roles).await
    }

    /// See [`Request::Keys`].
    ///
    /// # Errors
    /// Why it failed.
    pub async fn keys(&self, first: Vec<u8>, count: u32) -> Result<Reply, Fault> {
        self.send(&Request::Keys(first, count)).await
    }

    /// Sends a request once.
    ///
    /// # Errors
    /// Why it failed. After a timeout, etcd may still make the change.
    pub async fn change(&self, _: Permit<'_>, request: &Request) -> Result<Reply, Fault> {
        self.send(request).await
    }

    async fn send(&self, request: &Request) -> Result<Reply, Fault> {
        let member = |id: Id| wire::MemberRequest {
            id: id.0,
            peer_urls: Vec::new(),
        };
        let named = |name: String| wire::NameRequest { name };
        match request.clone() {
            Request::AddLearner(url) => {
                let request = wire::MemberAddRequest {
                    peer_urls: vec![url],
                    is_learner: true,
                };
                self.call_once("/etcdserverpb.Cluster/MemberAdd", request).await
            }
            Request::Remove(id) => self.call_once("/etcdserverpb.Cluster/MemberRemove", member(id)).await,
            Request::Promote(id) => self.call_once("/etcdserverpb.Cluster/MemberPromote", member(id)).await,
            Request::Update(id, url) => {
                let request = wire::MemberRequest {
                    id: id.0,
                    peer_urls: vec![url],
                };
                self.call_once("/etcdserverpb.Cluster/MemberUpdate", request).await
            }
            Request::MoveLeader(id) => self.call_once("/etcdserverpb.Maintenance/MoveLeader", member(id)).await,
            Request::Defragment => self.call_once("/etcdserverpb.Maintenance/Defragment", ()).await,
            Request::Compact(revision) => {
                let request = wire::CompactionRequest {
                    revision,
                    physical: true,
                };
                self.call_once("/etcdserverpb.KV/Compact", request).await
            }
            Request::Disarm => self.disarm().await,
            Request::Put(key) => self.call_once("/etcdserverpb.KV/Put", named(key)).await,
            Request::Delete(key) => self.call_once("/etcdserverpb.KV/DeleteRange", named(key)).await,
            Request::AddRole(name) => self.call_once("/etcdserverpb.Auth/RoleAdd", named(name)).await,
            Request::DeleteRole(name) => self.call_once("/etcdserverpb.Auth/RoleDelete", named(name)).await,
            Request::Roles => self.ask("/etcdserverpb.Auth/RoleList", ()).await.map(Reply::of_roles),
            Request::Keys(key, limit) => {
                let request = wire::RangeRequest {
                    key,
                    range_end: vec![0],
                    limit: limit.into(),
                    serializable: true,
                    ..wire::RangeRequest::default()
                };
                self.ask("/etcdserverpb.KV/Range", request).await.map(Reply::of_keys)
            }
        }
    }

    async fn call_once(&self, path: &'static str, request: impl Message + 'static) -> Result<Reply, Fault> {
        self.ask(path, request).await.map(|()| Reply::default())
    }

    async fn disarm(&self) -> Result<Reply, Fault> {
        for (id, _) in self
            .alarms()
            .await?
            .iter()
            .filter(|(_, alarm)| *alarm == Alarm::NoSpace)
        {
            let request = wire::AlarmRequest {
                action: 2,
                member_id: id.0,
                alarm: 1,
            };
            self.call_once("/etcdserverpb.Maintenance/Alarm", request).await?;
        }
        Ok(Reply::default())
    }
}

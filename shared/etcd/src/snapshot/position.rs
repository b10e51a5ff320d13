//! How far the data in a database have come, and how old they are.

use std::io::{Read, Result, Seek};

use prost::Message;

use super::{bolt::Database, invalid};
use crate::wire::KeyValue;

/// Kubelets and leaders renew their Leases every few seconds. Tenants cannot write these.
const HEARTBEATS: [&[u8]; 2] = [b"/registry/leases/kube-node-lease/", b"/registry/leases/kube-system/"];
/// How many of the last writes are searched for one.
const SEARCHED: usize = 32;

/// The end of the data in a database.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Position {
    /// The raft index of the last entry that it has applied.
    pub index: u64,
    /// The last renewal of a Lease of Kubernetes, in seconds since 1970. The time of the file says nothing: each start of
    /// etcd writes it.
    pub heartbeat: Option<i64>,
}

/// `runtime.Unknown` of Kubernetes.
#[derive(Message)]
struct Envelope {
    #[prost(message, optional, tag = "2")]
    lease: Option<Lease>,
}

#[derive(Message)]
struct Lease {
    #[prost(message, optional, tag = "2")]
    spec: Option<LeaseSpec>,
}

#[derive(Message)]
struct LeaseSpec {
    #[prost(message, optional, tag = "4")]
    renew_time: Option<Time>,
}

#[derive(Message)]
struct Time {
    #[prost(int64, tag = "1")]
    seconds: i64,
}

impl Position {
    /// Reads a few pages of a database.
    ///
    /// # Errors
    /// It cannot be read, or is not a database of etcd.
    pub fn read(file: impl Read + Seek) -> Result<Self> {
        let mut database = Database::open(file)?;
        let meta = database.last(b"meta", 64)?;
        let index = meta
            .iter()
            .find(|(key, _)| key == b"consistent_index")
            .and_then(|(_, value)| value.first_chunk());
        Ok(Self {
            index: u64::from_be_bytes(*index.ok_or_else(|| invalid("its database has no raft index"))?),
            heartbeat: database
                .last(b"key", SEARCHED)?
                .iter()
                .find_map(|(_, write)| heartbeat(write)),
        })
    }
}

fn heartbeat(write: &[u8]) -> Option<i64> {
    let write = KeyValue::decode(write).ok()?;
    HEARTBEATS.iter().find(|start| write.key.starts_with(start))?;
    let envelope = Envelope::decode(write.value.strip_prefix(b"k8s\0")?).ok()?;
    Some(envelope.lease?.spec?.renew_time?.seconds)
}

//! Excludes other runs: each adds an entry with its name and the time, and goes on only if it sees no other one.
//!
//! In etcd an entry is a role without permissions, because during an alarm etcd accepts roles, but no keys or leases.
//! Without a quorum it accepts nothing, so each node that SSH reaches gets an entry as well.

use std::time::{Duration, Instant};

use futures::future::join_all;
use jiff::Timestamp;
use upkeep::{Error, Result, lock::Identity, ssh::Host};
use upkeep_etcd::{Id, client::Request};

use super::node;
use crate::access::{Link, Look};

const PREFIX: &str = "kubectl-upkeep.v1.lock.";
pub const RENEW: Duration = Duration::from_secs(20);
/// In seconds. It leaves room for clocks that differ.
const EXPIRES: i64 = 120;
const LIMIT: Duration = Duration::from_secs(10);

pub struct Lock {
    me: Identity,
    pub renewed: Option<Instant>,
}

pub enum Store<'a> {
    Etcd(&'a Link),
    Node(&'a Host),
}

impl<'a> Store<'a> {
    fn all(look: &'a Look, busy: Option<Id>) -> impl Iterator<Item = Self> {
        let link = look.voter(busy).or(look.voter(None));
        link.map(Self::Etcd)
            .into_iter()
            .chain(look.hosts.values().map(Self::Node))
    }

    pub async fn list(&self) -> Result<Vec<String>> {
        self.send(Request::Roles, &["locks"]).await
    }

    pub async fn add(&self, name: &str) -> Result<()> {
        self.send(Request::AddRole(name.to_owned()), &["lock", name])
            .await
            .map(drop)
    }

    /// An entry that stays expires.
    pub async fn delete(&self, name: &str) {
        drop(self.send(Request::DeleteRole(name.to_owned()), &["unlock", name]).await);
    }

    async fn send(&self, request: Request, task: &[&str]) -> Result<Vec<String>> {
        match self {
            Self::Node(host) => Ok(node::script(host, task, b"", LIMIT)
                .await?
                .lines()
                .map(str::to_owned)
                .collect()),
            Self::Etcd(link) => link
                .send(&request, LIMIT)
                .await
                .map(|reply| reply.roles)
                .map_err(|fault| {
                    let hint = if fault.is_auth() {
                        "etcd authentication is enabled: add --etcd-user with a user that has the root role"
                    } else {
                        ""
                    };
                    Error::failed("cannot use the lock in etcd").caused_by(fault).hint(hint)
                }),
        }
    }
}

impl Lock {
    pub fn new() -> Self {
        Self {
            me: Identity::current(),
            renewed: None,
        }
    }

    /// Takes or renews the lock. The member `busy` is asked only if there is no other one.
    pub async fn hold(&mut self, look: &Look, busy: Option<Id>) -> Result<()> {
        self.renewed = Some(Instant::now());
        let held = Store::all(look, busy).map(async |store| self.hold_in(&store).await);
        join_all(held).await.into_iter().collect()
    }

    async fn hold_in(&self, store: &Store<'_>) -> Result<()> {
        let Identity {
            run,
            pid,
            process,
            machine,
        } = self.me.clone();
        let now = Timestamp::now();
        let new = format!(
            "{PREFIX}{}.{run}.{pid}.{}.{}",
            now.as_millisecond(),
            process.unwrap_or_default(),
            machine.unwrap_or_default()
        );
        store.add(&new).await?;
        let names = store.list().await?;
        let entries: Vec<Entry<'_>> = names
            .iter()
            .filter(|name| **name != new)
            .filter_map(|name| Entry::read(name))
            .collect();
        let (ended, live): (Vec<Entry<'_>>, Vec<Entry<'_>>) =
            entries.into_iter().partition(|entry| entry.has_ended(now));
        let (own, others): (Vec<Entry<'_>>, Vec<Entry<'_>>) =
            live.into_iter().partition(|entry| entry.holder.run == run);
        // While our last entry is valid, the other run sees it and gives way.
        if let (Some(other), true) = (others.first(), own.is_empty()) {
            store.delete(&new).await;
            let hint = format!("wait until it ends; if it was killed, its lock expires in {EXPIRES} seconds");
            return Err(
                Error::refused(format!("another run is changing etcd (process {})", other.holder.pid)).hint(hint),
            );
        }
        for entry in ended.iter().chain(&own) {
            store.delete(entry.name).await;
        }
        Ok(())
    }

    pub async fn release(&self, look: &Look) {
        let release = async |store: Store<'_>| {
            for name in store.list().await.unwrap_or_default() {
                if Entry::read(&name)
                    .is_some_and(|entry| entry.holder.run == self.me.run || entry.has_ended(Timestamp::now()))
                {
                    store.delete(&name).await;
                }
            }
        };
        join_all(Store::all(look, None).map(release)).await;
    }
}

struct Entry<'a> {
    name: &'a str,
    renewed: Timestamp,
    holder: Identity,
}

impl<'a> Entry<'a> {
    fn read(name: &'a str) -> Option<Self> {
        let parts: Vec<&str> = name.strip_prefix(PREFIX)?.split('.').collect();
        let [time, run, pid, process, machine] = parts[..] else {
            return None;
        };
        let holder = Identity {
            run: run.to_owned(),
            pid: pid.parse().ok()?,
            process: Some(process.to_owned()),
            machine: Some(machine.to_owned()),
        };
        Some(Self {
            name,
            renewed: Timestamp::from_millisecond(time.parse().ok()?).ok()?,
            holder,
        })
    }

    fn has_ended(&self, now: Timestamp) -> bool {
        now.as_second() - self.renewed.as_second() > EXPIRES || self.holder.is_gone_here()
    }
}

//! Excludes other runs: each adds an entry with its name and the time, and goes on only if it sees no other one.
//!
//! In etcd an entry is a role without permissions, because during an alarm etcd accepts roles, but no keys or leases.
//! Without a quorum it accepts nothing, so each node that SSH reaches gets an entry as well.

use std::time::Duration;

use futures::{
    FutureExt as _,
    future::{LocalBoxFuture, join, join_all, select_ok},
};
use jiff::Timestamp;
use upkeep::{
    Error, Exit, Result,
    lock::Identity,
    maintenance::{Lock, Maintenance, Permit},
    ssh::Host,
};

use super::node;
use crate::{
    access::{Link, Observation},
    client::{Fault, Request},
    decide::State,
};

const PREFIX: &str = "kubectl-upkeep.v1.lock.";
/// In seconds. It leaves room for clocks that differ.
const EXPIRES: i64 = 120;
const LIMIT: Duration = Duration::from_secs(10);

/// The lock of the control plane.
pub struct Entries {
    voters: Vec<Link>,
    hosts: Vec<Host>,
}

pub enum Store<'a> {
    Etcd(&'a Link),
    Node(&'a Host),
}

impl Store<'_> {
    pub async fn list(&self) -> Result<Vec<String>> {
        match self {
            Self::Etcd(link) => Ok(link.roles(LIMIT).await.map_err(unusable)?.roles),
            Self::Node(host) => node::locks(host, LIMIT).await,
        }
    }

    pub async fn add(&self, permit: Permit<'_>, name: &str) -> Result<()> {
        self.change(permit, Request::AddRole(name.to_owned()), &["lock", name])
            .await
    }

    /// An entry that stays expires.
    pub async fn delete(&self, permit: Permit<'_>, name: &str) {
        drop(
            self.change(permit, Request::DeleteRole(name.to_owned()), &["unlock", name])
                .await,
        );
    }

    async fn change(&self, permit: Permit<'_>, request: Request, task: &[&str]) -> Result<()> {
        match self {
            Self::Etcd(link) => link.change(permit, &request, LIMIT).await.map(drop).map_err(unusable),
            Self::Node(host) => node::change(permit, host, task, b"", LIMIT).await,
        }
    }
}

fn unusable(fault: Fault) -> Error {
    let hint = fault
        .is_auth()
        .then_some("etcd authentication is enabled: add --etcd-user with a user that has the root role");
    Error::failed("cannot use the lock in etcd")
        .caused_by(fault)
        .hint(hint.unwrap_or_default())
}

impl Entries {
    pub fn of(observation: &Observation) -> Self {
        let healthy = observation.voters().filter(|(row, _)| row.state == State::Healthy);
        Self {
            voters: healthy.map(|(_, link)| link.clone()).collect(),
            hosts: observation.hosts.values().cloned().collect(),
        }
    }

    /// Uses the voter that answers first: another one can reboot, defragment or leave meanwhile.
    async fn in_all(&self, work: impl AsyncFn(Store<'_>) -> Result<()>) -> Result<()> {
        let in_etcd = async {
            if self.voters.is_empty() {
                return Ok(());
            }
            let answers = self
                .voters
                .iter()
                .map(|link| Box::pin(async move { Store::Etcd(link).list().await.map(|_| link) }));
            let (first, _) = select_ok(answers).await?;
            work(Store::Etcd(first)).await
        };
        let (etcd, nodes) = join(in_etcd, join_all(self.hosts.iter().map(|host| work(Store::Node(host))))).await;
        let errors = nodes.into_iter().chain([etcd]).filter_map(Result::err);
        errors
            .max_by_key(|error| error.exit() == Exit::Refused)
            .map_or(Ok(()), Err)
    }
}

impl Lock for Entries {
    fn name(&self) -> &str {
        "etcd"
    }

    fn hold<'a>(&'a self, run: Permit<'a>) -> LocalBoxFuture<'a, Result<()>> {
        self.in_all(async move |store| hold_in(&store, run).await).boxed_local()
    }

    fn release<'a>(&'a self, run: Permit<'a>) -> LocalBoxFuture<'a, ()> {
        let release = async move |store: Store<'_>| {
            sweep(&store, &store.list().await?, run, Timestamp::MAX).await;
            Ok(())
        };
        self.in_all(release).map(drop).boxed_local()
    }
}

async fn hold_in(store: &Store<'_>, run: Permit<'_>) -> Result<()> {
    // If an attempt fails after its entry, the next one takes that entry as the lock. So add none beside another run.
    check_free(&store.list().await?, &run)?;
    let (
        Identity {
            run: id,
            pid,
            process,
            machine,
        },
        now,
    ) = (run.identity().clone(), Timestamp::now());
    let new = format!(
        "{PREFIX}{}.{id}.{pid}.{}.{}",
        now.as_millisecond(),
        process.unwrap_or_default(),
        machine.unwrap_or_default()
    );
    store.add(run, &new).await?;
    let mut names: Vec<String> = store.list().await?;
    names.retain(|name| *name != new);
    if let Err(error) = check_free(&names, &run) {
        store.delete(run, &new).await;
        return Err(error);
    }
    sweep(store, &names, run, now).await;
    Ok(())
}

/// Deletes the entries of runs that have ended, and the older ones of this run.
async fn sweep(store: &Store<'_>, names: &[String], run: Permit<'_>, before: Timestamp) {
    for entry in names.iter().filter_map(|name| Entry::read(name)) {
        if entry.has_ended(&run) || (entry.holder.run == run.identity().run && entry.renewed < before) {
            store.delete(run, entry.name).await;
        }
    }
}

/// Refuses if these entries show another run. While one of this run is valid, the other run sees it and gives way.
pub fn check_free(names: &[String], run: &Maintenance) -> Result<()> {
    let live = names
        .iter()
        .filter_map(|name| Entry::read(name))
        .filter(|entry| !entry.has_ended(run));
    let is_own = |holder: &Identity| holder.run == run.identity().run;
    match live
        .map(|entry| entry.holder)
        .max_by_key(is_own)
        .filter(|holder| !is_own(holder))
    {
        None => Ok(()),
        Some(Identity { run, pid, .. }) => Err(Error::refused(format!(
            "another run is changing etcd or its nodes (run {run}, pid {pid})"
        ))
        .unchanged()
        .hint(format!(
            "wait until it ends; if it was killed, its lock expires in {EXPIRES} seconds"
        ))),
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

    fn has_ended(&self, run: &Maintenance) -> bool {
        Timestamp::now().as_second() - self.renewed.as_second() > EXPIRES
            || self.holder.is_gone_here()
            || run.take_over.contains(&self.holder.run)
    }
}

//! A Lease that no Node owns, as the lock of a whole command.

use std::time::Duration;

use futures::{FutureExt as _, future::LocalBoxFuture, lock::Mutex};
use kube::Client;
use upkeep::{
    Error, Exit, Result,
    client::Connection,
    maintenance::{self, Permit},
    ui::Ui,
};

use super::lock::{Acquired, Lock, NO_NODE, Unrenewed};
use crate::{
    engine::reply::Reply,
    gather::{in_short, locks::Locks},
};

/// Keeps other runs from working on the same thing, such as the control plane.
pub struct Lease {
    name: String,
    client: Client,
    ui: Ui,
    held: Mutex<Option<Lock>>,
    /// The exit code if the API server does not say who has it.
    unanswered: Exit,
}

/// The Lease `kube-public/kubectl-upkeep-NAME-lock`.
pub fn lease(connection: &Connection, name: &str, ui: &Ui) -> impl maintenance::Lock + use<> {
    Lease::new(connection, name, ui, Exit::Failed)
}

impl Lease {
    /// As [`lease`]. `unanswered` is the exit code if the API server does not say who has it.
    pub fn new(connection: &Connection, name: &str, ui: &Ui, unanswered: Exit) -> Self {
        super::patch::act_as(connection.agent.name);
        Self {
            name: name.to_owned(),
            client: connection.client.clone(),
            ui: ui.clone(),
            held: Mutex::default(),
            unanswered,
        }
    }

    fn locks(&self, run: Permit<'_>) -> Locks {
        Locks::new(&self.client, run.identity(), &run.take_over)
    }

    async fn acquire(&self, locks: &Locks) -> Result<Lock> {
        let notice = |holder: String| self.ui.paragraph(&format!("checking whether {holder} has ended"));
        let text: String = format!("cannot get the lock {}", self.name);
        match locks.acquire(&self.name, NO_NODE, notice).await {
            Ok(Acquired::Held { lock, .. }) => Ok(lock),
            Ok(Acquired::Unwritable(why)) => Err(Error::failed(text)
                .caused_by(in_short(&why))
                .hint("ask for the Role kubectl-evacuate-lock")),
            Err(Reply::Conflict(why) | Reply::Contended(why)) => Err(Error::refused(text)
                .unchanged()
                .caused_by(why)
                .hint("wait for that run; if it has definitely ended, add --take-over=RUN")),
            Err(reply) => Err(Error::new(self.unanswered, text).caused_by(reply.text())),
        }
    }
}

impl maintenance::Lock for Lease {
    fn name(&self) -> &str {
        &self.name
    }

    fn hold<'a>(&'a self, run: Permit<'a>) -> LocalBoxFuture<'a, Result<()>> {
        async move {
            let (locks, mut held) = (self.locks(run), self.held.lock().await);
            *held = Some(match &*held {
                None => self.acquire(&locks).await?,
                Some(lock) => locks.renew(&self.name, lock).await.map_err(|why| match why {
                    Unrenewed::Lost(holder) => Error::refused(format!("this run has lost the lock {}", self.name))
                        .caused_by(holder.unwrap_or_default()),
                    Unrenewed::NoAnswer => Error::failed(format!("cannot renew the lock {}", self.name)),
                })?,
            });
            Ok(())
        }
        .boxed_local()
    }

    fn release<'a>(&'a self, run: Permit<'a>) -> LocalBoxFuture<'a, ()> {
        async move {
            if let Some(lock) = self.held.lock().await.take() {
                drop(tokio::time::timeout(Duration::from_secs(3), self.locks(run).release(&self.name, &lock)).await);
            }
        }
        .boxed_local()
    }
}

//! The changes that `--fix` and `--replace-with` consist of: to API objects, to the pods of agents, and on nodes.

mod agents;
mod nodes;
mod objects;

use std::ops::Deref;

use k8s_openapi::jiff::Timestamp;
use upkeep::{
    Error, Exit, Result,
    access::Right,
    args::DryRun,
    backup::Backup,
    client::Connection,
    maintenance::{Lock, Maintenance, Permit, Question},
    ui::{Ui, list},
};

pub use self::objects::{Edit, Object};
use crate::{access::Access, catalogue::Catalogue, gather::cluster::Reader, options::Options};

/// Creates the lock that excludes other removals, repairs and migrations.
pub type NetworkLock = fn(&Connection, &Ui) -> Box<dyn Lock>;

pub struct Changer<'a> {
    pub options: Options,
    /// Its results go to stderr if stdout has a document.
    pub ui: Ui,
    pub catalogue: &'a Catalogue,
    pub api: Connection,
    pub maintenance: &'a Maintenance,
    backup: Backup,
    lock: NetworkLock,
}

/// One that may change something.
pub struct Permitted<'a> {
    changer: &'a Changer<'a>,
    pub permit: Permit<'a>,
}

impl<'a> Deref for Permitted<'a> {
    type Target = Changer<'a>;

    fn deref(&self) -> &Changer<'a> {
        self.changer
    }
}

impl<'a> Changer<'a> {
    pub async fn new(
        ui: &Ui,
        catalogue: &'a Catalogue,
        access: &Access,
        maintenance: &'a Maintenance,
        lock: NetworkLock,
    ) -> Result<Self> {
        let api = access.api()?.clone();

        let backup = Backup::new("cni-purge", &api.cluster_uid().await, Timestamp::now())?;
        let ui = if access.options.prints_document {
            ui.aside()
        } else {
            ui.clone()
        };
        Ok(Self {
            options: access.options.clone(),
            lock,
            ui,
            catalogue,
            api,
            maintenance,
            backup,
        })
    }

    /// The last checks before the first change, the question, and the lock. Nothing in a dry run.
    pub async fn confirm(&self, flag: &str, rights: Vec<Right>, question: String) -> Result<Option<Permitted<'_>>> {
        let missing = self.explained(self.api.lacks(rights).await)?;
        if !missing.is_empty() && self.options.dry_run == DryRun::None {
            return Err(Error::failed(format!("you are not allowed to {}", list(&missing, 5)))
                .hint("ask for the ClusterRole kubectl-cni-purge-fix (docs/rbac)"));
        }
        let Some(permit) = self
            .maintenance
            .begin([Question::new(flag, question, self.options.yes)])
            .await?
        else {
            self.ui.status("nothing was changed (dry run)");
            return Ok(None);
        };
        self.backup
            .prepare_for(1)
            .map_err(|error| error.with_exit(Exit::Refused))?;
        permit.lock_or_warn((self.lock)(&self.api, &self.ui)).await?;
        Ok(Some(Permitted { changer: self, permit }))
    }

    pub fn name_backup(&self) {
        let folder = self.backup.folder();
        if folder.read_dir().is_ok_and(|mut files| files.next().is_some()) {
            self.ui
                .status(&format!("the previous state is saved in {}", folder.display()));
        }
    }

    /// Fails if anything could not be read.
    pub async fn read<T>(&self, read: impl AsyncFnOnce(&Reader<'_>) -> T) -> Result<T> {
        let reader = Reader::new(&self.api);
        let found = read(&reader).await;
        reader.unread().pop_first().map_or(Ok(found), |(what, why)| {
            Err(Error::failed(format!("cannot read {what}: {why}")))
        })
    }

    fn explained<T>(&self, answer: kube::Result<T>) -> Result<T> {
        answer.map_err(|error| self.api.explain(&error))
    }
}

pub fn right(verb: &'static str, group: &'static str, resource: &'static str, namespace: Option<&str>) -> Right {
    Right {
        namespace: namespace.map(str::to_owned),
        ..Right::new(verb, group, resource, "")
    }
}

//! The changes that `--fix` and `--replace-with` consist of: to API objects, to the pods of agents, and on nodes.

mod agents;
mod nodes;
mod objects;

use std::time::Duration;

use k8s_openapi::jiff::Timestamp;
use upkeep::{
    Error, Exit, Result,
    access::Right,
    backup::Backup,
    client::Connection,
    ui::{Ui, Waiting, human_duration, list},
};

pub use self::{
    agents::is_ready,
    objects::{Edit, Object},
};
use crate::{access::Access, catalogue::Catalogue, cli::Cli, gather::cluster::Reader};

const POLL: Duration = Duration::from_millis(500);

pub struct Changer<'a> {
    pub cli: &'a Cli,
    /// Its results go to stderr if stdout has a document.
    pub ui: Ui,
    pub catalogue: &'a Catalogue,
    pub api: Connection,
    backup: Backup,
}

impl<'a> Changer<'a> {
    pub async fn new(cli: &'a Cli, ui: &Ui, catalogue: &'a Catalogue, access: &Access) -> Result<Self> {
        let api = access.api()?.clone();
        // Evictions and a removal create their own folders, with later times.
        let backup = Backup::new(
            "cni-purge",
            &api.cluster_uid().await,
            Timestamp::now() - Duration::from_secs(2),
        )?;
        let ui = if cli.output.unwrap_or_default().is_document() {
            ui.aside()
        } else {
            ui.clone()
        };
        Ok(Self {
            cli,
            ui,
            catalogue,
            api,
            backup,
        })
    }

    /// The last checks before the first change, and the question.
    pub async fn confirm(&self, flag: &str, rights: Vec<Right>, question: String) -> Result<()> {
        let missing = self.explained(self.api.lacks(rights).await)?;
        if !missing.is_empty() {
            return Err(Error::failed(format!("you are not allowed to {}", list(&missing, 5)))
                .hint("ask for the ClusterRole kubectl-cni-purge-fix (docs/rbac)"));
        }
        if self.ui.must_confirm(self.cli.removal.yes, flag)? {
            self.ui.confirmed(question).await?;
        }
        self.backup.prepare().map_err(|error| error.with_exit(Exit::Refused))
    }

    pub fn name_backup(&self) {
        let folder = self.backup.folder();
        if folder.read_dir().is_ok_and(|mut files| files.next().is_some()) {
            self.ui
                .status(&format!("the previous state is saved in {}", folder.display()));
        }
    }

    /// Until `missing` returns nothing. Its errors can pass: the network is changing.
    pub async fn wait(&self, subject: &str, mut missing: impl AsyncFnMut() -> Result<Option<String>>) -> Result<()> {
        let (mut line, limit) = (Waiting::new(&self.ui, subject), self.cli.step_timeout);
        while let Some(why) = missing().await.unwrap_or_else(|error| Some(error.to_string())) {
            if line.began.elapsed() > limit {
                return Err(Error::new(
                    Exit::Deadline,
                    format!(
                        "gave up waiting for {subject} after {} (--step-timeout)",
                        human_duration(limit)
                    ),
                )
                .caused_by(why));
            }
            line.show(&why);
            tokio::time::sleep(POLL).await;
        }
        Ok(())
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

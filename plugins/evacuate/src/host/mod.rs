//! Work on the machines of nodes: `--reboot`, `--shutdown`, `--reset`, `--rejoin` and `--prune-images`.
//!
//! [`look`] reads a node, [`decide`] returns its remaining steps, [`preview`] shows them and asks, [`batches`] runs them around
//! a [`crate::Roll`], and [`steps`] makes each.

mod batches;
mod cluster;
mod decide;
mod etcd;
mod facts;
mod join;
mod kubeadm;
mod look;
mod machine;
mod power;
mod preview;
mod prune;
mod records;
mod report;
mod saved;
mod steps;
mod token;
mod waiting;

use std::cell::{Cell, RefCell};

use upkeep::{
    Error, Exit, Result, args::DryRun, client::Connection, output::Format, pods::NodePods, ssh::Hosts, ui::Ui,
};

use self::{
    decide::{Case, Next, Skip, Step},
    facts::{Kubeadm, Scene},
    report::Report,
};
use crate::{
    drive::saving::RunBackup,
    gather::Lists,
    rules::{
        host::{HostOptions, Operation},
        options::Options,
    },
    time::{READING, Time},
};

/// One run.
struct Work<'a> {
    connection: &'a Connection,
    /// Those of the evacuations.
    drain: &'a Options,
    options: &'a HostOptions,
    time: Time,
    /// Its results go to stderr if stdout has a document.
    ui: Ui,
    lists: Lists,
    hosts: Hosts,
    saving: RunBackup,
    kubeadm: Kubeadm,
    report: &'a RefCell<Report>,
    /// The engine handles signals itself, because it has surges to undo.
    is_draining: Cell<bool>,
    /// Why no further step may begin, while the engine finishes.
    stop: RefCell<Option<Error>>,
    has_begun: Cell<bool>,
}

/// The work on one node.
struct Job {
    scene: Scene,
    next: Next,
    confirmed: Vec<Step>,
    done: Vec<Step>,
    /// Whether no step has run since `scene` was read.
    is_fresh: bool,
}

/// # Errors
/// A refusal, or the first failure.
pub async fn run(connection: &Connection, drain: &Options, options: &HostOptions, time: Time, ui: &Ui) -> Result<Exit> {
    let report = RefCell::new(Report::new(options.operation, drain.dry_run));
    let pods = options
        .via
        .is_pod()
        .then(|| NodePods::new(connection, &options.kube, &options.via));
    let work = async {
        let mut work = Work {
            connection,
            drain,
            options,
            time,
            ui: if matches!(drain.format, Format::Table | Format::Wide) {
                ui.clone()
            } else {
                ui.aside()
            },
            lists: Lists::new(connection, drain.chunk),
            hosts: match &pods {
                Some(pods) => Hosts::in_pods(pods),
                None => Hosts::new(&options.ssh, ui)?,
            },
            saving: RunBackup::new(connection),
            kubeadm: Kubeadm::default(),
            report: &report,
            is_draining: Cell::new(false),
            stop: RefCell::default(),
            has_begun: Cell::new(false),
        };
        work.run().await.map_err(|error| work.ended(error))
    };
    let result = match &pods {
        Some(pods) => pods.around(ui, work).await,
        None => work.await,
    };
    report.borrow().print(ui, drain.format, result.as_ref().err())?;
    result.map(|()| Exit::Done)
}

impl Work<'_> {
    async fn run(&mut self) -> Result<()> {
        let time = self.time;
        let scenes = time.within(READING, self.first_look()).await?;
        if scenes.is_empty() {
            self.ui.status("No resources found");
            return Ok(());
        }
        if self.options.operation == Operation::PruneImages {
            return time.within("all images were removed", self.prune(&scenes)).await;
        }
        let mut jobs = self.jobs(scenes)?;
        let namespaces = time.within(READING, self.preview(&jobs)).await?;
        let velero = self.options.velero.plan(self.connection, &namespaces, &self.ui).await?;
        if self.drain.dry_run == DryRun::None {
            self.confirm(&jobs).await?;
            self.guarded(&mut jobs, velero).await?;
        } else {
            self.ui.status("nothing was changed (dry run)");
        }
        match jobs.iter().any(|job| job.next.skip == Some(Skip::Unknown)) {
            true => {
                self.has_begun.set(false);
                Err(Error::new(
                    Exit::Incomplete,
                    "cannot determine for every node whether it needs a reboot",
                )
                .hint("install needs-restarting or unattended-upgrades there, or remove --if-needed"))
            }
            false => Ok(()),
        }
    }

    fn case<'c>(&'c self, scene: &'c Scene, done: &'c [Step]) -> Case<'c> {
        Case {
            scene,
            options: self.options,
            kubeadm: &self.kubeadm,
            done,
            earlier: &[],
        }
    }

    fn ended(&self, error: Error) -> Error {
        let error = match error.exit() {
            _ if !self.has_begun.get() => return error,
            Exit::Refused | Exit::Failed | Exit::Usage => error.with_exit(Exit::Incomplete),
            _ => error,
        };
        // That of a later batch speaks only for its own part.
        error
            .reworded(|text| text.replace("; nothing was changed", ""))
            .hint("the same command continues from here")
    }

    fn warn(&self, text: String) {
        let warnings = &mut self.report.borrow_mut().warnings;
        if !warnings.contains(&text) {
            self.ui.warning(&upkeep::ui::escape(&text));
            warnings.push(text);
        }
    }
}

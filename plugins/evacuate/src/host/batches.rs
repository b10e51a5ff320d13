//! Runs the steps batch by batch. The first failure ends it.

use std::{cell::RefCell, ops::Range, time::Duration};

use futures::{future::try_join_all, lock::Mutex};
use upkeep::{
    Error, Exit, Result,
    lock::{HEARTBEAT, Identity},
    output::Format,
    signals::Signals,
    velero::Planned,
};

use super::{
    Job, Work,
    decide::{Skip, Step, order},
};
use crate::{
    drive::lock::{Acquired, Lock, NO_NODE, Unrenewed},
    gather::locks::Locks,
    roll::Roll,
    rules::options::{Options, PoweredOff},
};

impl Work<'_> {
    /// Runs all jobs until a signal, `--timeout`, or the loss of a lock.
    pub(super) async fn guarded(&self, jobs: &mut [Job], velero: Option<Planned<'_>>) -> Result<()> {
        let locks = Locks::new(&self.connection.client, &Identity::current(), &self.drain.take_over);
        let mut held: Vec<(String, Lock)> = Vec::new();
        let mut result = self.lock(&locks, jobs, &mut held).await;
        if result.is_ok() {
            let work = async {
                if let Some(velero) = velero {
                    let name = velero.run(&self.ui).await?;
                    self.report.borrow_mut().velero_backup = Some(name);
                }
                self.all(jobs).await
            };
            result = tokio::select! {
                biased;
                error = self.stopped(&locks, &mut held) => Err(error),
                result = Box::pin(work) => result,
            };
        }
        for (name, lock) in &held {
            // A lock that is not released becomes stale.
            drop(tokio::time::timeout(Duration::from_secs(3), locks.release(name, lock)).await);
        }
        result
    }

    /// One for all work on the control plane. A reset has steps outside of the evacuation, so its machine gets one too.
    async fn lock(&self, locks: &Locks, jobs: &[Job], held: &mut Vec<(String, Lock)>) -> Result<()> {
        for job in jobs.iter().filter(|job| !job.next.steps.is_empty()) {
            let name = match job.scene.affects_control_plane(self.options) {
                true => "control-plane".to_owned(),
                false if self.options.operation.resets() => format!("machine-{}", job.scene.name),
                false => continue,
            };
            let notice = |holder: String| self.ui.paragraph(&format!("checking whether {holder} has ended"));
            let refused = |why: String| {
                Error::refused(format!("cannot get the lock {name}; nothing was changed"))
                    .caused_by(why)
                    .hint("wait for that run; if it has definitely ended, add --take-over=RUN")
            };
            match locks
                .acquire(&name, NO_NODE, notice)
                .await
                .map_err(|reply| refused(reply.text()))?
            {
                Acquired::Held { .. } if held.iter().any(|(known, _)| *known == name) => {}
                Acquired::Held { lock, .. } => held.push((name, lock)),
                Acquired::Unwritable(why) => return Err(Error::failed(why)),
            }
        }
        Ok(())
    }

    async fn stopped(&self, locks: &Locks, held: &mut [(String, Lock)]) -> Error {
        let lost = async {
            loop {
                tokio::time::sleep(HEARTBEAT).await;
                for (name, lock) in &mut *held {
                    match locks.renew(name, lock).await {
                        Ok(renewed) => *lock = renewed,
                        Err(Unrenewed::Lost(_)) => return Error::failed(format!("this run has lost the lock {name}")),
                        Err(Unrenewed::NoAnswer) => {}
                    }
                }
            }
        };
        let mut signals = Signals::new();
        let error = tokio::select! {
            error = lost => return error,
            exit = signals.next() => Error::new(exit, "interrupted"),
            () = tokio::time::sleep(self.time.left()) => Error::new(Exit::Deadline, "--timeout expired"),
        };
        self.stop.replace(Some(error.clone()));
        while self.is_draining.get() {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        error
    }

    pub(super) fn batches(&self, jobs: &[Job]) -> Vec<Range<usize>> {
        order::batches(
            jobs.iter().map(|job| (&job.scene, &job.next)),
            self.options,
            self.drain.parallel,
        )
    }

    async fn all(&self, jobs: &mut [Job]) -> Result<()> {
        let finished = jobs.iter().filter(|job| job.next.skip == Some(Skip::AlreadyDone));
        let mut done: Vec<String> = finished.map(|job| job.scene.name.clone()).collect();
        for batch in self.batches(jobs) {
            let batch = &mut jobs[batch];
            let names: Vec<String> = batch
                .iter()
                .filter(|job| !job.next.steps.is_empty())
                .map(|job| job.scene.name.clone())
                .collect();
            // A gate can wait for the very node that an earlier run has begun.
            if let Some(gate) = &self.options.gate
                && !done.is_empty()
                && !batch[0].scene.has_own_cordon(self.options)
            {
                self.gate(gate, &done, &names).await?;
            }
            try_join_all(
                batch
                    .iter_mut()
                    .map(|job| self.advance(job, |step| step != Step::Drain)),
            )
            .await?;
            self.within_drain(batch).await?;
            try_join_all(batch.iter_mut().map(|job| self.advance(job, |_| true))).await?;
            done = names;
        }
        if self.options.operation.cuts_power() {
            let uids: Vec<&String> = jobs
                .iter()
                .flat_map(|job| &job.scene.node)
                .map(|node| &node.uid)
                .collect();
            self.patiently("the API server", async || self.forget(&uids).await)
                .await?;
        }
        Ok(())
    }

    /// The options for the evacuation of those jobs that need one.
    pub(super) fn drain_options(&self, batch: &[Job]) -> Options {
        let drained = || batch.iter().filter(|job| job.next.steps.contains(&Step::Drain));
        let mut options = Options {
            names: drained().map(|job| job.scene.name.clone()).collect(),
            selector: None,
            powered_off: if self.options.is_powered_off {
                PoweredOff::Yes
            } else {
                PoweredOff::No
            },
            timeout: self.drain.timeout.map(|_| self.time.left()),
            format: Format::Table,
            yes: true,
            ..self.drain.clone()
        };
        if drained().all(|job| job.scene.has_silent_kubelet()) {
            (options.allowed.skip_deleted_after, options.wait_detach) = (1, false);
        }
        options
    }

    async fn within_drain(&self, batch: &mut [Job]) -> Result<()> {
        let roll = Roll {
            connection: self.connection,
            options: self.drain_options(batch),
            reason: self.options.reason.clone(),
            pods: None,
            keeps_cordons: true,
        };
        if roll.options.names.is_empty() {
            return Ok(());
        }
        let jobs: Vec<(String, Mutex<&mut Job>)> = batch
            .iter_mut()
            .map(|job| (job.scene.name.clone(), Mutex::new(job)))
            .collect();
        let failure: RefCell<Option<Error>> = RefCell::default();
        let step = async |node: &str| {
            let mut job = jobs
                .iter()
                .find(|(name, _)| name == node)
                .ok_or("it was not planned")?
                .1
                .lock()
                .await;
            self.advance(&mut job, Step::is_within_drain).await.map_err(|error| {
                failure.replace(Some(error)).inspect(|other| self.ui.error(other));
                String::new()
            })
        };
        self.is_draining.set(true);
        let run = roll.run(&self.ui, step).await;
        self.is_draining.set(false);
        let exit = run?.exit;
        self.has_begun.set(self.has_begun.get() || exit != Exit::Refused);
        match (failure.take(), exit) {
            (Some(error), _) => Err(error),
            (None, Exit::Done) => Ok(()),
            (None, exit) => Err(Error::new(
                exit,
                format!(
                    "--{} has stopped at {}",
                    self.options.operation.name(),
                    roll.options.names.join(", ")
                ),
            )),
        }
    }
}

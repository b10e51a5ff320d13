//! The guard around changes of hosts and etcd: the dry run, the question, locks, signals, waits and the end.
//!
//! It plans nothing. A command reads and decides within [`Maintenance::run`], and changes only with a [`Permit`].

mod permit;
mod question;
#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests;
mod wait;

use std::{
    cell::{Cell, RefCell},
    future::poll_fn,
    pin::pin,
    rc::Rc,
    task::Poll,
    time::Duration,
};

use futures::future::join_all;
use tokio::{sync::Notify, task::yield_now, time::sleep};

pub use self::{
    permit::{Lock, Permit},
    question::Question,
    wait::Wait,
};
use crate::{
    Error, Exit, Result,
    args::DryRun,
    lock::{HEARTBEAT, Identity},
    signals::Signals,
    ui::Ui,
};

/// One run of a command. Its libraries share it.
pub struct Maintenance {
    /// The time limit of each wait, and its flag.
    pub step_timeout: (Duration, &'static str),
    /// `--timeout`: the time limit of the whole run.
    pub timeout: Duration,
    /// Runs that have ended, according to the user.
    pub take_over: Vec<String>,
    /// The exit code of a failure after the first step.
    pub failure: Exit,
    ui: Ui,
    me: Identity,
    dry_run: DryRun,
    /// Between renewals of locks, and the first limit of a poll: a connection to a machine without power gives no error.
    heartbeat: Duration,
    listening: Notify,
    /// A signal or the deadline.
    stop: Cell<Option<Exit>>,
    stopping: Notify,
    has_begun: Cell<bool>,
    /// See [`Permit::finishing`].
    is_finishing: Cell<bool>,
    locks: RefCell<Vec<Rc<dyn Lock>>>,
}

impl Maintenance {
    /// A run with a new ID and without time limits.
    pub fn new(ui: &Ui, dry_run: DryRun) -> Self {
        Self {
            step_timeout: (Duration::MAX, ""),
            timeout: Duration::MAX,
            take_over: Vec::new(),
            failure: Exit::Incomplete,
            ui: ui.clone(),
            me: Identity::current(),
            dry_run,
            heartbeat: HEARTBEAT,
            listening: Notify::new(),
            stop: Cell::default(),
            stopping: Notify::new(),
            has_begun: Cell::default(),
            is_finishing: Cell::default(),
            locks: RefCell::default(),
        }
    }

    /// The holder of its locks.
    pub fn identity(&self) -> &Identity {
        &self.me
    }

    /// Whether a step has begun. One that has failed can still have changed something.
    pub fn has_begun(&self) -> bool {
        self.has_begun.get()
    }

    /// Does the work until a signal, the deadline or the loss of a lock. Then it releases all locks.
    ///
    /// # Errors
    /// That of the work, or why it was stopped. After a step, no error is a refusal.
    pub async fn run<T>(&self, work: impl Future<Output = Result<T>>) -> Result<T> {
        let (mut work, mut watch) = (Box::pin(work), pin!(self.watch()));
        let must_end = || self.stop.get().filter(|_| !self.is_finishing.get());
        let work = poll_fn(move |context| {
            if must_end().is_none()
                && let Poll::Ready(result) = work.as_mut().poll(context)
            {
                return Poll::Ready(result);
            }
            must_end().map_or(Poll::Pending, |exit| Poll::Ready(Err(stopped(exit))))
        });
        let result: Result<T> = tokio::select! {
            biased;
            exit = &mut watch => return Err(self.ended(stopped(exit))),
            error = self.renew() => Err(error),
            result = work => result,
        };
        let locks: Vec<Rc<dyn Lock>> = self.locks.take();
        tokio::select! {
            _ = watch => {}
            _ = join_all(locks.iter().map(|lock| lock.release(Permit(self)))) => {}
        }
        result.map_err(|error| self.ended(error))
    }

    /// Handles signals from here on. Before, they end the process, so that the shell restores the terminal after a prompt
    /// for a password.
    pub async fn listen(&self) {
        self.listening.notify_one();
        yield_now().await;
    }

    /// Asks the questions. Nothing in a dry run.
    ///
    /// # Errors
    /// An answer is no, or there is no terminal.
    pub async fn begin(&self, questions: impl IntoIterator<Item = Question>) -> Result<Option<Permit<'_>>> {
        if self.dry_run != DryRun::None {
            return Ok(None);
        }
        self.listen().await;
        for question in questions {
            question.ask(&self.ui).await?;
        }
        let permit = Permit(self);
        permit.check().await.map(|()| Some(permit))
    }

    /// Returns the second signal, which waits for nothing.
    async fn watch(&self) -> Exit {
        let deadline = sleep(self.timeout);
        self.listening.notified().await;
        let mut signals = Signals::new();
        let exit: Exit = tokio::select! {
            exit = signals.next() => exit,
            () = deadline => Exit::Deadline,
        };
        self.stop.set(Some(exit));
        self.stopping.notify_waiters();
        if self.is_finishing.get() && exit != Exit::Deadline {
            self.ui
                .status("interrupted: finishing what has begun; interrupt again to exit now");
        }
        signals.next().await
    }

    /// A store that does not answer can be the machine that reboots.
    async fn renew(&self) -> Error {
        loop {
            sleep(self.heartbeat).await;
            // `Permit::lock` has a second reference while it takes a lock. Two attempts would confirm each other.
            let is_idle = |lock: &&Rc<dyn Lock>| Rc::strong_count(lock) == 1;
            let locks: Vec<Rc<dyn Lock>> = self.locks.borrow().iter().filter(is_idle).cloned().collect();
            let results: Vec<Result<()>> = join_all(locks.iter().map(|lock| lock.hold(Permit(self)))).await;
            if let Some(lost) = results
                .into_iter()
                .filter_map(Result::err)
                .find(|error| error.exit() == Exit::Refused)
            {
                return lost;
            }
        }
    }

    fn ended(&self, error: Error) -> Error {
        let exit: Exit = match error.exit() {
            _ if !self.has_begun() => return error,
            Exit::Refused => Exit::Incomplete,
            Exit::Failed | Exit::Usage => self.failure,
            exit => exit,
        };
        let rerun: &str = error.rerun_hint().unwrap_or_default();
        error.after_changes().with_exit(exit).hint(rerun)
    }
}

fn stopped(exit: Exit) -> Error {
    Error::new(
        exit,
        if exit == Exit::Deadline {
            "--timeout expired"
        } else {
            "interrupted"
        },
    )
}

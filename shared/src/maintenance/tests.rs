//! Signals would reach other tests, so the drill `guard` sends them.

use std::future::{pending, ready};

use futures::{FutureExt as _, future::LocalBoxFuture};

use super::*;

fn maintenance() -> Maintenance {
    Maintenance {
        heartbeat: Duration::from_millis(10),
        ..Maintenance::new(&Ui::captured().0, DryRun::None)
    }
}

/// Gives these answers from the last to the first, and loses the rest when it is released.
struct Scripted(Rc<RefCell<Vec<Result<()>>>>);

impl Lock for Scripted {
    fn name(&self) -> &str {
        "test"
    }

    fn hold<'a>(&'a self, _: Permit<'a>) -> LocalBoxFuture<'a, Result<()>> {
        ready(self.0.borrow_mut().pop().unwrap()).boxed_local()
    }

    fn release<'a>(&'a self, _: Permit<'a>) -> LocalBoxFuture<'a, ()> {
        async { self.0.borrow_mut().clear() }.boxed_local()
    }
}

#[tokio::test]
async fn only_another_holder_ends_the_run() {
    for (steps, exit, text) in [
        (0, Exit::Refused, "taken; nothing was changed"),
        (1, Exit::Incomplete, "taken"),
    ] {
        let answers = Rc::new(RefCell::new(vec![
            Ok(()),
            Err(Error::refused("taken").unchanged()),
            Err(Error::failed("down")),
            Ok(()),
        ]));
        let run: Maintenance = maintenance();
        let work = async {
            Permit(&run).lock(Scripted(Rc::clone(&answers))).await?;
            for _ in 0..steps {
                Permit(&run).step().await?;
            }
            pending::<Result<()>>().await
        };
        let error: Error = run.run(work).await.unwrap_err();
        assert_eq!(
            (error.exit(), error.to_string().as_str(), answers.borrow().len()),
            (exit, text, 0)
        );
    }
}

/// Takes several heartbeats, and counts its attempts.
struct Slow(Rc<Cell<u32>>);

impl Lock for Slow {
    fn name(&self) -> &str {
        "test"
    }

    fn hold<'a>(&'a self, run: Permit<'a>) -> LocalBoxFuture<'a, Result<()>> {
        self.0.set(self.0.get() + 1);
        sleep(run.heartbeat * 5).map(Ok).boxed_local()
    }

    fn release<'a>(&'a self, _: Permit<'a>) -> LocalBoxFuture<'a, ()> {
        ready(()).boxed_local()
    }
}

#[tokio::test]
async fn a_lock_is_not_renewed_while_it_is_taken() {
    let (run, attempts) = (maintenance(), Rc::new(Cell::new(0)));
    run.run(Permit(&run).lock(Slow(Rc::clone(&attempts)))).await.unwrap();
    assert_eq!(attempts.get(), 1);
}

#[tokio::test]
async fn work_that_finishes_begins_no_step() {
    let (run, has_finished) = (maintenance(), Cell::new(false));
    let work = async {
        Permit(&run)
            .finishing(async {
                run.stop.set(Some(Exit::Interrupted));
                has_finished.set(Permit(&run).step().await.is_err());
            })
            .await;
        pending::<Result<()>>().await
    };
    assert_eq!(run.run(work).await.unwrap_err().exit(), Exit::Interrupted);
    assert!(has_finished.get() && !run.has_begun());
}

#[tokio::test]
async fn a_wait_outlasts_slow_answers_until_its_deadline() {
    for (limit, exit) in [(Duration::MAX, None), (Duration::ZERO, Some(Exit::Deadline))] {
        let (run, mut polls) = (
            Maintenance {
                step_timeout: (limit, "--wait"),
                ..maintenance()
            },
            0..,
        );
        let poll = async || match polls.next() {
            Some(0) => pending().await,
            Some(1) => Err(Error::failed("reset")),
            _ => Ok(None),
        };
        assert_eq!(run.wait("etcd", poll).await.err().map(|error| error.exit()), exit);
    }
}

//! Control loops: read the state, send one request, read again. Surges and fences are such loops.
//!
//! The machine inside is pure, and decides only by the state that was just read. The loop knows when the next read is
//! due, and slows down after failures. [`Connected`] is what the run has to know about a machine.

use super::{
    PendingRequest, State,
    clock::Jitter,
    event::{Command, Millis, RequestId},
    reply::{Answer, Reply},
};

/// The shortest time between two reads after news, in milliseconds. Each of many pods triggers an event; one read shows
/// them all.
const AFTER_NEWS: Millis = 150;
/// The longest time between two reads, in milliseconds.
const WITHOUT_NEWS: Millis = 5_000;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Next<Act, End> {
    /// Send this request, then read the state again.
    Do(Act),
    /// Do nothing until something changes, or until this time.
    Wait(Millis),
    /// Finished.
    Over(End),
}

/// Decides what to do about the state that was just read.
pub trait Reconcile {
    type Act: Clone;
    type Snapshot;
    type End;

    /// The request that reads the state.
    fn look(&self) -> Self::Act;

    /// That request is sent now.
    fn looking(&mut self, _now: Millis) {}

    /// The next step. `None`: the object no longer exists.
    fn next(&mut self, snapshot: Option<&Self::Snapshot>, now: Millis) -> Next<Self::Act, Self::End>;

    /// Takes in the response to a write, or to a failed read. Temporary failures need no decision: the state is read
    /// again, later.
    fn answered(&mut self, act: &Self::Act, reply: &Reply, now: Millis) -> Option<Self::End>;
}

#[derive(Debug)]
pub struct ControlLoop<M: Reconcile> {
    pub machine: M,
    /// The request in flight.
    asked: Option<M::Act>,
    looked: Millis,
    /// When the next read is due. News that arrives during a read may be newer than its result, so it counts as well.
    look_at: Millis,
    /// News does not cut the delay after a failure short.
    not_before: Millis,
    failures: u32,
    jitter: Jitter,
}

impl<M: Reconcile> ControlLoop<M> {
    /// The first read is due at once.
    pub fn new(machine: M, jitter: Jitter) -> Self {
        Self {
            machine,
            asked: None,
            looked: Millis::MIN,
            look_at: Millis::MIN,
            not_before: Millis::MIN,
            failures: 0,
            jitter,
        }
    }

    /// When to read the state next. `None`: a request is in flight.
    pub fn due(&self) -> Option<Millis> {
        self.asked.is_none().then_some(self.look_at)
    }

    /// Reads the state at this time at the latest, even after a failure.
    pub fn look_by(&mut self, at: Millis) {
        self.look_at = self.look_at.min(at);
    }

    /// Something has changed.
    pub fn stir(&mut self, now: Millis) {
        self.look_by(now.max(self.looked.saturating_add(AFTER_NEWS)).max(self.not_before));
    }

    /// Begins a read.
    pub fn look(&mut self, now: Millis) -> M::Act {
        (self.looked, self.look_at) = (now, Millis::MAX);
        self.machine.looking(now);
        let act = self.machine.look();
        self.asked = Some(act.clone());
        act
    }

    /// The state has arrived.
    pub fn read(&mut self, snapshot: Option<&M::Snapshot>, now: Millis) -> Next<M::Act, M::End> {
        let next = self.machine.next(snapshot, now);
        self.asked = match &next {
            Next::Do(act) => Some(act.clone()),
            _ => None,
        };
        if let Next::Wait(until) = next {
            self.failures = 0;
            self.look_by(until.clamp(now, now.saturating_add(WITHOUT_NEWS)));
        }
        next
    }

    /// The response to a write, or to a failed read, has arrived. Returns that request, and the end if this is one.
    pub fn answered(&mut self, reply: &Reply, now: Millis) -> Option<(M::Act, Option<M::End>)> {
        let act = self.asked.take()?;
        let answer = reply.answer();
        // One conflict with another writer is normal.
        let again = matches!(answer, Answer::Gone | Answer::Conflict) && self.failures > 0;
        self.not_before = now;
        if again || answer == Answer::Retry {
            self.not_before = self.jitter.again(reply, now, self.failures);
        }
        self.look_at = self.not_before;
        self.failures += 1;
        if answer == Answer::Accepted {
            self.failures = 0;
        }
        let end = self.machine.answered(&act, reply, now);
        Some((act, end))
    }
}

/// Connects a machine to the run.
pub(super) trait Connected: Reconcile + Sized {
    const PENDING: fn(usize) -> PendingRequest;

    /// `None`: it has ended.
    fn control(state: &mut State, index: usize) -> Option<&mut ControlLoop<Self>>;

    fn command(state: &State, index: usize, call: RequestId, act: Self::Act) -> Command;

    /// A change was accepted.
    fn changed(state: &mut State, index: usize, act: &Self::Act);

    /// It does nothing until this time.
    fn waits(_state: &mut State, _index: usize, _until: Millis) {}

    fn over(state: &mut State, index: usize, end: Self::End);
}

impl State {
    /// Reads the state again if that is due.
    pub(super) fn walk<M: Connected>(&mut self, index: usize) {
        let now = self.now;
        let Some(control) = M::control(self, index) else { return };
        match control.due() {
            Some(at) if at <= now => {
                let act = control.look(now);
                self.request::<M>(index, act);
            }
            Some(at) => self.wake_at(at),
            None => {}
        }
    }

    fn request<M: Connected>(&mut self, index: usize, act: M::Act) {
        let call = self.call(M::PENDING(index));
        let command = M::command(self, index, call, act);
        self.out.push(command);
    }

    /// The state has arrived.
    pub(super) fn read<M: Connected>(&mut self, call: RequestId, snapshot: Option<&M::Snapshot>) {
        let Some(PendingRequest::Surge(index) | PendingRequest::Fence(index)) = self.calls.remove(&call) else {
            return;
        };
        let now = self.now;
        let Some(control) = M::control(self, index) else { return };
        match control.read(snapshot, now) {
            Next::Do(act) => self.request::<M>(index, act),
            Next::Wait(until) => M::waits(self, index, until),
            Next::Over(end) => M::over(self, index, end),
        }
    }

    /// The response to a write, or to a failed read, has arrived.
    pub(super) fn act_answered<M: Connected>(&mut self, index: usize, reply: &Reply) {
        let now = self.now;
        let answered = M::control(self, index).and_then(|control| control.answered(reply, now));
        let Some((act, end)) = answered else { return };
        if *reply == Reply::Accepted {
            M::changed(self, index, &act);
        } else if reply.is_failure() {
            self.complain(&reply.text());
        }
        if let Some(end) = end {
            M::over(self, index, end);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        engine::fence::machine::{Machine, Planned, Snapshot},
        facts::Ready,
    };

    fn begun() -> ControlLoop<Machine> {
        let planned = Planned {
            renewed: Some(5),
            ..Planned::default()
        };
        let machine = Machine::new(planned, "u".into(), 1_000);
        let mut control = ControlLoop::new(machine, Jitter::new(7));
        control.look(1_000);
        control
    }

    #[test]
    fn p25_surges_and_fences_wait_as_long_as_the_server_asks() {
        let mut control = begun();
        control.answered(&Reply::Throttled { retry_after: Some(20) }, 1_000);
        control.stir(2_000);
        assert!(control.due().is_some_and(|at| (21_000..22_000).contains(&at)));
        control.look_by(3_000);
        assert_eq!(control.due(), Some(3_000), "but a kubelet that is back");
    }

    #[test]
    fn one_conflict_is_normal_and_more_are_not() {
        let mut control = begun();
        let mut pauses = Vec::new();
        for _ in 0..4 {
            control.look(1_000);
            control.answered(&Reply::Conflict("changed".into()), 1_000);
            pauses.push(control.due().unwrap_or(0) - 1_000);
        }
        assert_eq!(pauses[0], 0);
        assert!(pauses[1] > 0 && pauses[3] > pauses[1], "{pauses:?}");
    }

    fn off() -> Snapshot {
        Snapshot {
            uid: "u".into(),
            version: "1".into(),
            ready: Ready::Unknown,
            taint: None,
            record: false,
            renewed: Some(5),
            unheard: None,
            silent: Some((1, 5)),
        }
    }

    #[test]
    fn neither_a_late_response_nor_an_outage_counts_as_a_watch_of_the_lease() {
        let mut control = begun();
        control.read(Some(&off()), 20_000);
        assert!(!control.machine.is_certain());
        control.look(20_000);
        control.answered(&Reply::Lost("down".into()), 20_000);
        for (at, is_certain) in [(30_000, false), (40_999, false), (41_000, true)] {
            control.look(at);
            control.read(Some(&off()), at);
            assert_eq!(control.machine.is_certain(), is_certain, "{at}");
        }
    }

    #[test]
    fn news_during_a_read_may_be_newer_than_its_result() {
        let off = off();
        let mut control = begun();
        control.read(Some(&off), 1_020);
        assert_eq!(control.due(), Some(1_020 + WITHOUT_NEWS));
        control.look(7_000);
        control.stir(7_010);
        assert_eq!(control.due(), None);
        control.read(Some(&off), 7_020);
        assert_eq!(control.due(), Some(7_000 + AFTER_NEWS));
    }
}

//! One fence: the taint `out-of-service` on the node of a machine that the user has confirmed to be powered off. With
//! it, controllers delete the pods and detach the volumes although no kubelet confirms it. Then the taint is removed:
//! on a node that comes back it would evict every pod.
//!
//! The user's confirmation is not enough: if the kubelet is reporting again, the machine runs, and two nodes could
//! write to the same volume. So the node is read again directly before each step (KEP-2268, "known to be shut down").

use upkeep::node::{Kubelet, doubt_since};

use crate::{
    engine::{
        event::{Millis, Reply},
        reconcile::{self, Reconcile},
        reply::Answer,
    },
    facts::{OutOfService, Ready, Uid},
};

/// How often the run checks whether the kubelet is reporting again, in milliseconds. Kubelets renew every ten seconds.
pub const LOOK_EVERY: Millis = upkeep::node::LOOK_EVERY.as_millis() as Millis;
/// How long an old Lease must stay the same before anything is forced, in milliseconds. If the clock of the node is
/// behind, the Lease of a running kubelet looks old.
const WATCHED: Millis = upkeep::node::WATCHED.as_millis() as Millis;

/// An unreachable node whose machine is confirmed to be powered off.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Planned {
    /// When its kubelet had last reported at the time of that confirmation.
    pub renewed: Option<Millis>,
    /// Whether the server's controllers know the taint. Otherwise evacuate deletes the pods one by one.
    pub by_taint: bool,
    /// An interrupted run has left its taint there.
    pub left_over: bool,
    /// Volumes that were attached at that time.
    pub attached: Vec<String>,
}

/// The state of a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Snapshot {
    /// `metadata.uid`.
    pub uid: Uid,
    /// `metadata.resourceVersion`: a precondition of the next write.
    pub version: String,
    /// The Ready condition.
    pub ready: Ready,
    /// Its out-of-service taint.
    pub taint: Option<OutOfService>,
    /// Whether the annotation exists that names the owner of the taint.
    pub record: bool,
    /// When its kubelet last reported.
    pub renewed: Option<Millis>,
    /// Why that is not readable any more.
    pub unheard: Option<String>,
    /// How many of all nodes are unreachable, if they were counted.
    pub silent: Option<(usize, usize)>,
}

/// One request of a fence. After each of them the state is read again.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Act {
    /// Read the node and its Lease.
    Look {
        /// Also count the unreachable nodes.
        count: bool,
    },
    /// Add the taint to the node.
    Taint {
        /// `metadata.resourceVersion` of the node.
        version: String,
    },
    /// Remove it.
    Untaint {
        /// `metadata.resourceVersion` of the node.
        version: String,
    },
}

/// What the fence is to reach.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub enum Goal {
    /// The machine is verified to be powered off: pods are about to be evicted.
    #[default]
    Verified,
    /// The node has the out-of-service taint.
    Tainted,
    /// The taint is removed.
    Untainted,
}

pub type Next = reconcile::Next<Act, End>;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum End {
    /// As planned.
    Untainted,
    /// The machine turned out to be running, or the run ended; no taint is left on the node.
    Stopped(String),
    /// The taint could not be removed.
    Stays(String),
}

#[derive(Debug, Default)]
pub struct Machine {
    planned: Planned,
    uid: Uid,
    /// Its Lease was read before this time, and no read has failed since.
    since: Millis,
    /// When the last read began. A late response is as old as that.
    looked: Millis,
    /// The last read has failed.
    has_failed: bool,
    /// Only moves forward.
    pub(super) goal: Goal,
    /// The node was read, and nothing indicates that the machine runs.
    certain: bool,
    /// The taint is set, or pods may be deleted one by one.
    fenced: bool,
    /// The taint may be on the node, so that there is something to remove.
    pub(super) touched: bool,
    /// This run has added it.
    put: bool,
    stop: Option<String>,
}

impl Machine {
    pub fn new(planned: Planned, uid: Uid, since: Millis) -> Self {
        Self {
            planned,
            uid,
            since,
            ..Self::default()
        }
    }

    /// Whether pods may be evicted.
    pub fn is_certain(&self) -> bool {
        self.certain && self.stop.is_none()
    }

    /// Whether evacuate has to delete the Terminating pods one by one.
    pub fn is_by_hand(&self) -> bool {
        self.fenced && self.stop.is_none() && self.goal == Goal::Tainted && !self.planned.by_taint
    }

    /// Gives up; removes the taint if this run has added it.
    pub fn stop(&mut self, why: &str) {
        self.stop.get_or_insert_with(|| why.to_owned());
    }

    fn end(&self, otherwise: &str) -> End {
        match &self.stop {
            Some(why) => End::Stopped(why.clone()),
            None if self.goal == Goal::Untainted => End::Untainted,
            None => End::Stopped(otherwise.to_owned()),
        }
    }

    /// Why the machine seems to be running.
    fn alive(&self, snapshot: &Snapshot) -> Option<String> {
        let kubelet = Kubelet {
            ready: snapshot.ready,
            renewed: snapshot.renewed,
            unread: snapshot.unheard.as_deref(),
            unavailable: snapshot.silent,
        };
        doubt_since(&kubelet, self.planned.renewed).map(|doubt| doubt.to_string())
    }
}

impl Reconcile for Machine {
    type Act = Act;
    type Snapshot = Snapshot;
    type End = End;

    /// Counts the unreachable nodes directly before something is forced.
    fn look(&self) -> Act {
        Act::Look {
            count: self.goal != Goal::Untainted && !self.fenced && self.stop.is_none(),
        }
    }

    fn looking(&mut self, now: Millis) {
        self.looked = now;
    }

    fn next(&mut self, snapshot: Option<&Snapshot>, now: Millis) -> Next {
        let Some(snapshot) = snapshot.filter(|s| s.uid == self.uid) else {
            return Next::Over(self.end("the Node object was deleted"));
        };
        let ours = snapshot.taint == Some(OutOfService::Ours) || (snapshot.record && snapshot.taint.is_none());
        self.touched |= ours;
        if self.goal == Goal::Tainted && self.put && snapshot.taint.is_none() {
            self.stop("another user or controller removed its out-of-service taint");
        }
        if self.goal != Goal::Untainted
            && let Some(why) = self.alive(snapshot)
        {
            self.stop(&why);
        }
        if self.goal == Goal::Untainted || self.stop.is_some() {
            return if ours {
                let version = snapshot.version.clone();
                Next::Do(Act::Untaint { version })
            } else if self.put && snapshot.taint.is_some() {
                Next::Over(End::Stays(
                    "another user or controller removed the annotation that names the owner of the taint".into(),
                ))
            } else {
                Next::Over(self.end(""))
            };
        }
        if std::mem::take(&mut self.has_failed) {
            self.since = now;
        }
        let until = self.since.saturating_add(WATCHED);
        if self.planned.renewed.is_some() && self.looked < until {
            return Next::Wait(until);
        }
        self.certain = true;
        if self.goal == Goal::Tainted && !self.fenced {
            if self.planned.by_taint && snapshot.taint.is_none() {
                self.touched = true;
                let version = snapshot.version.clone();
                return Next::Do(Act::Taint { version });
            }
            self.fenced = true;
        }
        Next::Wait(now.saturating_add(LOOK_EVERY))
    }

    fn answered(&mut self, act: &Act, reply: &Reply, _now: Millis) -> Option<End> {
        match (act, reply.answer()) {
            (Act::Taint { .. }, Answer::Accepted) => (self.fenced, self.put) = (true, true),
            (Act::Taint { .. }, Answer::Refused) => {
                self.stop(&format!("cannot add the out-of-service taint: {}", reply.text()));
            }
            (Act::Untaint { .. }, Answer::Accepted) => self.put = false,
            (Act::Untaint { .. }, Answer::Refused) => return Some(End::Stays(reply.text())),
            // While the API server fails, a running kubelet cannot renew its Lease either.
            (Act::Look { .. }, Answer::Retry) if !self.certain => self.has_failed = true,
            (Act::Look { .. }, Answer::Refused) if self.touched => return Some(End::Stays(reply.text())),
            (Act::Look { .. }, Answer::Refused) => {
                return Some(End::Stopped(format!("cannot read the node: {}", reply.text())));
            }
            _ => {}
        }
        None
    }
}

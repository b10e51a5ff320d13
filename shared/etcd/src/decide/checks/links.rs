//! P4: connections between members that carry no messages, or not all. The metric `active_peers` shows them as active for minutes.
//!
//! The leader and each follower exchange about ten messages a second. Two followers exchange only the heartbeat of their connection,
//! every 5/3 s on two streams, and the metrics do not contain its sender: a missing one shows only in a window of 8 s.

use std::collections::BTreeSet;

use super::{
    super::{finding::Finding, rows::Row},
    Context,
    context::Window,
    lists::is_undialled,
};
use crate::{Id, metrics::Metrics};

/// A shorter window proves nothing, in seconds: `--heartbeat-interval` can be one second.
const SHORT: f64 = 0.8;
/// From this window on, heartbeats of connections are counted, in seconds.
const LONG: f64 = 8.0;
/// The time between two heartbeats of a connection (`ConnReadTimeout / 3`), in seconds.
const HEARTBEAT: f64 = 5.0 / 3.0;

const LEADER_HINT: &str = "check the network between the two, also for large packets (MTU)";
const FOLLOWER_HINT: &str =
    "check the network between them: if the leader fails, they may not be able to elect a new one";

/// A member with two samples of its metrics.
struct Peer<'a> {
    row: &'a Row,
    window: Window<'a>,
}

impl Peer<'_> {
    fn id(&self) -> Id {
        self.row.member.id
    }

    fn name(&self) -> String {
        self.row.member.title()
    }

    /// Whether it received bytes from a member in the window.
    fn received_from(&self, other: &Self) -> bool {
        let received = |metrics: &Metrics| metrics.peers.get(&other.id())?.received;
        let before = received(self.window.first).unwrap_or_default();
        received(self.window.later).is_some_and(|now| now > before)
    }
}

/// P4: all signs of a broken connection.
pub fn broken(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let peers: Vec<Peer<'_>> = context
        .answering()
        .filter(|row| !is_stale_leader(context, row.member.id))
        .filter_map(|row| {
            let window = context.window(row.member.id).filter(|window| window.seconds >= SHORT)?;
            Some(Peer { row, window })
        })
        .collect();
    let leader = context.rows.leader().map(|row| row.member.id);
    let leader = leader.filter(|id| {
        let later = context.status(*id).and_then(|(_, later)| later);
        later.is_none_or(|later| later.leader == Some(*id))
    });
    let Some(leader) = peers.iter().find(|peer| Some(peer.id()) == leader) else {
        return;
    };
    let followers: Vec<&Peer<'_>> = peers.iter().filter(|peer| peer.id() != leader.id()).collect();
    let mut found = |evidence: String, hint: &str| findings.push(Finding::warning("P4", evidence).hint(hint));
    let mut is_leader_connected = true;
    for follower in &followers {
        if let Some(evidence) = with_leader(context, leader, follower) {
            is_leader_connected = false;
            found(evidence, LEADER_HINT);
        }
    }
    let refused = refused(context, &followers);
    let can_compare = is_leader_connected && refused.is_empty() && context.answering().count() >= 3;
    let silent = can_compare.then(|| between_followers(&followers, leader)).flatten();
    for evidence in refused.into_iter().chain(silent) {
        found(evidence, FOLLOWER_HINT);
    }
}

/// Pairs of followers of which one cannot connect to the other, in both samples. A member that nobody can connect to is M10.
fn refused(context: &Context<'_>, followers: &[&Peer<'_>]) -> Vec<String> {
    let mut found = Vec::new();
    let mut pairs = BTreeSet::new();
    for one in followers {
        for other in followers.iter().filter(|other| other.id() != one.id()) {
            let pair = (one.id().min(other.id()), one.id().max(other.id()));
            if one.window.is_inactive(other.id()) && !is_undialled(context, other.row) && pairs.insert(pair) {
                found.push(format!(
                    "{} cannot connect to {}, although both answer from here; both are followers",
                    one.name(),
                    other.name()
                ));
            }
        }
    }
    found
}

/// It reports itself as leader of an older term: Q6.
fn is_stale_leader(context: &Context<'_>, id: Id) -> bool {
    let newest = context.rows.leader().and_then(|row| row.term);
    let status = context
        .status(id)
        .map(|(first, _)| (first.leader == Some(id), first.term));
    status.is_some_and(|(leads, term)| leads && Some(term) < newest)
}

fn with_leader(context: &Context<'_>, leader: &Peer<'_>, follower: &Peer<'_>) -> Option<String> {
    let seconds = leader.window.seconds.max(follower.window.seconds);
    let (one, other) = (leader.name(), follower.name());
    match (leader.received_from(follower), follower.received_from(leader)) {
        (false, false) => Some(format!(
            "leader {one} and {other} exchanged no messages in {seconds:.0} s, although both answer from here"
        )),
        (false, true) => Some(format!(
            "leader {one} received nothing from {other} in {seconds:.0} s, but {other} receives messages from {one}: the connection works in one direction only, or the disk of {other} hangs"
        )),
        (true, false) => Some(format!(
            "{other} received nothing from leader {one} in {seconds:.0} s, but {one} receives messages from {other}: the connection works in one direction only"
        )),
        (true, true) => without_entries(context, leader, follower),
    }
}

/// Heartbeats arrive, but raft entries do not.
fn without_entries(context: &Context<'_>, leader: &Peer<'_>, follower: &Peer<'_>) -> Option<String> {
    let (leads, _) = context.status(leader.id())?;
    let (first, later) = context.status(follower.id())?;
    let is_stuck = later?.index == first.index && first.index < leads.index;
    is_stuck.then(|| {
        format!(
            "{} receives heartbeats but no raft entries from leader {}: its raft index stayed at {} for {:.0} s, the leader is at {}; the network may drop large packets",
            follower.name(),
            leader.name(),
            first.index,
            follower.window.seconds,
            leads.index
        )
    })
}

/// Followers that miss heartbeats of connections. If exactly two miss some, it is the connection between these two.
fn between_followers(followers: &[&Peer<'_>], leader: &Peer<'_>) -> Option<String> {
    // The size of a heartbeat depends on the version. The leader, whose connections work, received the full number of bytes. The
    // metric is missing before the first heartbeat.
    let bytes =
        |peer: &Peer<'_>| Some(peer.window.later.link_beats? - peer.window.first.link_beats.unwrap_or_default());
    let full = bytes(leader).filter(|_| leader.window.seconds >= LONG)?;
    // Depending on its start, a window contains one heartbeat more or less.
    let beats = leader.window.seconds / HEARTBEAT;
    let least = full * (beats - 0.1).floor() / (beats + 0.1).ceil();
    let misses = |peer: &&&Peer<'_>| {
        let is_same_version = peer.window.first.version == leader.window.first.version;
        is_same_version && bytes(peer).is_some_and(|bytes| bytes < least)
    };
    let missing: Vec<&&Peer<'_>> = followers.iter().filter(misses).collect();
    let names: Vec<String> = missing.iter().map(|peer| peer.name()).collect();
    let seconds = missing.first()?.window.seconds;
    match names.as_slice() {
        [] | [_] => None,
        [one, other] => Some(format!(
            "followers {one} and {other} exchanged no messages in {seconds:.0} s; etcd still works, because neither is the leader"
        )),
        names => Some(format!(
            "some of the followers {} exchanged no messages in {seconds:.0} s; etcd still works, because none is the leader",
            names.join(", ")
        )),
    }
}

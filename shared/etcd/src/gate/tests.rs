use super::*;
use crate::members::Member;

/// `started` voters, then `unstarted` ones, then learners.
fn members(started: usize, unstarted: usize, learners: usize) -> Members {
    let all = started + unstarted + learners;
    let member = |n: usize| Member {
        id: Id(n as u64 + 1),
        name: if n < started || n >= started + unstarted {
            format!("cp{n}")
        } else {
            String::new()
        },
        peer_urls: vec![format!("https://10.0.0.{n}:2380")],
        client_urls: Vec::new(),
        is_learner: n >= started + unstarted,
    };
    (0..all).map(member).collect()
}

/// The first member gets the request, and is connected to so many others.
fn view(members: &Members, connected: usize, version: Version) -> View<'_> {
    View {
        members,
        me: Id(1),
        connected: (2..=connected as u64 + 1).map(Id).collect(),
        server: Server::new(version),
        has_quorum: true,
        progress: Some(Progress {
            leader: 100,
            learner: 95,
        }),
    }
}

fn asked(members: &Members, connected: usize, version: Version, change: &Change) -> Answer {
    answer(&view(members, connected, version), change)
}

fn voter() -> Change {
    Change::AddVoter {
        peer_urls: vec!["https://10.0.0.99:2380".into()],
    }
}

fn learner() -> Change {
    Change::AddLearner {
        peer_urls: vec!["https://10.0.0.99:2380".into()],
    }
}

const OLD: Version = Version::new(6, 6);
const NEW: Version = Version::new(6, 14);

#[test]
fn which_releases_count_the_new_one() {
    for (version, wanted) in [
        (Version::new(4, 45), false),
        (Version::new(5, 29), false),
        (Version::new(5, 30), true),
        (Version::new(6, 10), false),
        (Version::new(6, 11), true),
        (Version::new(7, 0), true),
    ] {
        assert_eq!(counts_the_new_one(version), wanted, "{version}");
    }
}

/// What was seen on live servers.
#[test]
fn additions() {
    use Refusal::{NotEnoughStarted, PeerUrlExists, TooManyLearners, Unhealthy};
    let refused = Answer::Refuses;
    let three = members(3, 0, 0);
    assert_eq!(asked(&three, 2, OLD, &voter()), Answer::Accepts);
    // With one of three down, old and new releases refuse even a learner.
    for version in [OLD, NEW] {
        assert_eq!(asked(&three, 1, version, &voter()), refused(Unhealthy));
        assert_eq!(asked(&three, 1, version, &learner()), refused(Unhealthy));
    }
    // One of five is down.
    let five = members(5, 0, 0);
    for change in [voter(), learner()] {
        assert_eq!(asked(&five, 3, OLD, &change), refused(Unhealthy));
        assert_eq!(asked(&five, 3, NEW, &change), Answer::Accepts);
    }
    // A single member always gets a second one, and no third before that has started.
    assert_eq!(asked(&members(1, 0, 0), 0, OLD, &voter()), Answer::Accepts);
    assert_eq!(asked(&members(1, 1, 0), 0, OLD, &voter()), refused(NotEnoughStarted));
    // Two in a row that never start, and no third.
    assert_eq!(asked(&members(3, 1, 0), 2, NEW, &voter()), Answer::Accepts);
    assert_eq!(asked(&members(3, 1, 0), 2, OLD, &voter()), refused(Unhealthy));
    assert_eq!(asked(&members(3, 2, 0), 2, NEW, &voter()), refused(NotEnoughStarted));
    assert_eq!(asked(&members(3, 0, 1), 2, NEW, &learner()), refused(TooManyLearners));
    let known = Change::AddVoter {
        peer_urls: vec!["https://10.0.0.1:2380".into()],
    };
    assert_eq!(asked(&three, 2, NEW, &known), refused(PeerUrlExists));
}

#[test]
fn removals() {
    let refused = Answer::Refuses;
    let three = members(3, 0, 0);
    assert_eq!(asked(&three, 2, NEW, &Change::Remove(Id(3))), Answer::Accepts);
    // The member that is down can be removed, and no other.
    assert_eq!(asked(&three, 1, NEW, &Change::Remove(Id(3))), Answer::Accepts);
    for id in [Id(1), Id(2)] {
        let answer = asked(&three, 1, NEW, &Change::Remove(id));
        assert_eq!(answer, refused(Refusal::Unhealthy), "{id}");
    }
    // A started voter has to stay for each that has never started.
    assert_eq!(
        asked(&members(1, 1, 0), 0, NEW, &Change::Remove(Id(1))),
        refused(Refusal::NotEnoughStarted)
    );
    assert_eq!(
        asked(&three, 2, NEW, &Change::Remove(Id(9))),
        refused(Refusal::NotFound)
    );
    // The metrics of a removed member stay until a restart.
    let two = members(2, 0, 0);
    assert_eq!(asked(&two, 2, NEW, &Change::Remove(Id(3))), refused(Refusal::NotFound));
    let with_learner = members(3, 0, 1);
    assert_eq!(asked(&with_learner, 0, NEW, &Change::Remove(Id(4))), Answer::Accepts);
}

#[test]
fn promotions() {
    let refused = Answer::Refuses;
    let with_learner = members(3, 0, 1);
    let promote = |learner: Option<u64>, id: u64| {
        let view = View {
            progress: learner.map(|learner| Progress { leader: 100, learner }),
            ..view(&with_learner, 2, NEW)
        };
        answer(&view, &Change::Promote(Id(id)))
    };
    // The learner of these is not connected: the leader judges by the last position that it knows.
    assert_eq!(promote(Some(90), 4), Answer::Accepts);
    assert_eq!(promote(Some(89), 4), refused(Refusal::LearnerNotReady));
    assert_eq!(promote(None, 4), Answer::Unknown);
    assert_eq!(promote(Some(100), 2), refused(Refusal::NotLearner));
    assert_eq!(promote(Some(50), 2), refused(Refusal::LearnerNotReady));
    assert_eq!(promote(None, 9), refused(Refusal::NotFound));
}

/// A member refuses by itself what it can judge alone. Everything else needs a quorum.
#[test]
fn answers_without_a_quorum() {
    let three = members(3, 0, 1);
    let lost = |connected: usize, change: &Change| {
        let view = View {
            has_quorum: false,
            ..view(&three, connected, NEW)
        };
        answer(&view, change)
    };
    assert_eq!(lost(0, &voter()), Answer::Refuses(Refusal::Unhealthy));
    // Both others are frozen.
    assert_eq!(lost(2, &voter()), Answer::TimesOut);
    for change in [Change::Remove(Id(3)), Change::Remove(Id(9)), Change::Promote(Id(4))] {
        assert_eq!(lost(0, &change), Answer::TimesOut, "{change:?}");
    }
    let by_learner = View {
        me: Id(4),
        has_quorum: false,
        ..view(&three, 0, NEW)
    };
    assert_eq!(answer(&by_learner, &learner()), Answer::Refuses(Refusal::NotForLearner));
}

#[test]
fn flags() {
    let with_learner = members(3, 0, 1);
    let started = |strict: bool, max_learners: usize| View {
        server: Server {
            strict,
            max_learners,
            ..Server::new(NEW)
        },
        ..view(&with_learner, 1, NEW)
    };
    assert_eq!(answer(&started(true, 2), &voter()), Answer::Refuses(Refusal::Unhealthy));
    assert_eq!(answer(&started(false, 1), &voter()), Answer::Accepts);
    assert_eq!(
        answer(&started(false, 1), &learner()),
        Answer::Refuses(Refusal::TooManyLearners)
    );
    assert_eq!(answer(&started(false, 2), &learner()), Answer::Accepts);
}

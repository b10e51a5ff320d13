#![allow(clippy::unwrap_used)]

use upkeep_etcd::{
    Member,
    gate::{Progress, Server},
    whatif::{Cluster, Liveness, MemberState},
};

use super::*;

fn topology() -> Topology {
    let state = |n: u64| MemberState {
        member: Member {
            id: Id(n),
            name: format!("cp{}", n & 0xf),
            peer_urls: Vec::new(),
            client_urls: Vec::new(),
            is_learner: false,
        },
        votes: true,
        liveness: Liveness::Running,
        server: Server::new(Version::new(6, 16)),
        connected: None,
        progress: Some(Progress::IN_SYNC),
    };
    let ids = [0xa1, 0xa2, 0xb3];
    Topology {
        unseen: Vec::new(),
        cluster: Cluster {
            members: ids.into_iter().map(state).collect(),
            leader: Some(Id(0xa1)),
            downgrade: None,
        },
        names: ids.into_iter().map(|n| (Id(n), format!("cp{}", n & 0xf))).collect(),
        zones: vec![(Id(0xa1), "a".into()), (Id(0xa2), "a".into()), (Id(0xb3), "b".into())],
        stacked: ids.into_iter().map(Id).collect(),
        is_read_only: false,
    }
}

fn split(words: &str) -> Vec<String> {
    words.split(' ').map(str::to_owned).collect()
}

/// The title of each step, and how many members the cluster can lose afterwards.
fn played(words: &str) -> Vec<String> {
    let mut topology = topology();
    let planned = read(&mut topology, &split(words)).unwrap();
    let played = topology.play(&planned);
    played
        .iter()
        .map(|played| format!("{} {}", played.title, played.step.margin.can_lose()))
        .collect()
}

#[test]
fn steps_in_their_order() {
    assert_eq!(
        played("remove cp3 add cp4 start cp4"),
        ["remove cp3 0", "add cp4 0", "start cp4 1"]
    );
    assert_eq!(played("kill cp1 cp2"), ["kill cp1 0", "kill cp2 0"]);
    assert_eq!(
        played("add learner start new promote new"),
        ["add new as a learner 1", "start new 1", "promote new 1"]
    );
    assert_eq!(played("zone a"), ["kill cp1 (zone a) 0", "kill cp2 (zone a) 0"]);
}

#[test]
fn upgrades_leave_the_leader_to_the_end() {
    assert_eq!(
        played("upgrade 3.7"),
        ["upgrade cp2 to 3.7 0", "upgrade cp3 to 3.7 0", "upgrade cp1 to 3.7 0"]
    );
    // 3.7 comes first, and one step shows that for all members.
    assert_eq!(played("upgrade 3.8"), ["upgrade cp2 to 3.8 1"]);
    assert_eq!(played("upgrade 3.7 upgrade 3.8").len(), 6);
    // So does a downgrade that is not enabled.
    assert_eq!(played("upgrade 3.5"), ["upgrade cp2 to 3.5 1"]);
    let mut enabled = topology();
    enabled.cluster.downgrade = Some((3, 5));
    let planned = read(&mut enabled, &split("upgrade 3.5")).unwrap();
    assert_eq!(enabled.play(&planned).len(), 3);
}

#[test]
fn members_by_the_beginning_of_their_ids() {
    for (word, title) in [("b", "kill cp3 0"), ("0xB3", "kill cp3 0"), ("a2", "kill cp2 0")] {
        assert_eq!(played(&format!("kill {word}")), [title], "{word}");
    }
    let several = read(&mut topology(), &split("kill a")).unwrap_err();
    assert!(several.to_string().contains("several members"), "{several}");
}

#[test]
fn words_that_make_no_sense() {
    let refused = |words: &str| read(&mut topology(), &split(words)).unwrap_err().to_string();
    for (words, error) in [
        ("kill cp9", "member \"cp9\" not found"),
        ("kill 0x", "member \"0x\" not found"),
        ("kill", "kill needs the name"),
        ("destroy cp1", "unknown change \"destroy\""),
        ("zone z", "no member runs in zone \"z\""),
        ("add cp1", "member \"cp1\" already exists"),
        ("upgrade four", "is not a version"),
    ] {
        assert!(refused(words).contains(error), "{words}: {}", refused(words));
    }
}

#[test]
fn api_servers_fail_with_the_quorum() {
    let mut topology = topology();
    let planned = read(&mut topology, &split("kill cp1 cp2")).unwrap();
    let played = topology.play(&planned);
    assert_eq!(played[0].api_servers, Some((2, 3)));
    assert_eq!(played[1].api_servers, Some((0, 3)));
    assert!(played[1].step.is_fatal);
}

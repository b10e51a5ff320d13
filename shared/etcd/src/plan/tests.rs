//! Plans against the model of `what-if`, which knows the true state of each member.

mod recover;
mod renewal;

use proptest::prelude::*;

use super::{
    cluster::{Life, Peer},
    goal::Joiner,
    *,
};
use crate::{
    Id, Member, Version,
    gate::{Progress, Server},
    whatif::{self, Liveness, MemberState, Op},
};

fn url(number: u64) -> String {
    format!("https://10.0.0.{number}:2380")
}

/// The rules of etcd are off, so only ours protect the quorum.
fn model(states: &[Liveness], has_learner: bool) -> whatif::Cluster {
    let state = |(number, liveness): (u64, &Liveness)| {
        let is_learner = has_learner && number == 2;
        MemberState {
            member: Member {
                id: Id(number),
                name: format!("cp{number}"),
                peer_urls: vec![url(number)],
                is_learner,
                ..Member::default()
            },
            votes: !is_learner,
            liveness: *liveness,
            server: Server {
                strict: false,
                ..Server::new(Version::new(6, 16))
            },
            connected: None,
            progress: Some(Progress::IN_SYNC),
        }
    };
    whatif::Cluster {
        members: (1..).zip(states).map(state).collect(),
        leader: None,
        downgrade: None,
    }
}

fn seen(model: &whatif::Cluster, hidden: Id) -> Cluster {
    let peer = |state: &MemberState| {
        let life = match state.liveness {
            _ if state.member.id == hidden => Life::Unknown,
            Liveness::Running => Life::Works,
            _ => Life::Failed,
        };
        Peer {
            member: state.member.clone(),
            name: state.member.title(),
            votes: state.votes,
            life,
            answers: life == Life::Works,
            is_leader: model.leader == Some(state.member.id),
            lag: Some(0),
            size: 10 << 20,
            ..Peer::default()
        }
    };
    Cluster {
        members: model.members.iter().map(peer).collect(),
        has_list: true,
        ..Cluster::default()
    }
}

fn goal(kind: u8, id: Id) -> Goal {
    let new = Joiner {
        name: "20".to_owned(),
        url: url(32),
        by_kubeadm: false,
    };
    match kind {
        0 => Goal::Remove(id),
        1 => Goal::Add { new, learner: false },
        2 => Goal::Promote(id),
        3 => Goal::Update(id, url(33)),
        4 => Goal::Replace {
            old: Some(id),
            new,
            note: String::new(),
        },
        _ => Goal::Recover,
    }
}

fn cases() -> ProptestConfig {
    ProptestConfig::with_cases(
        std::env::var("UPKEEP_ORDERS")
            .ok()
            .and_then(|cases| cases.parse().ok())
            .unwrap_or(2_000),
    )
}

proptest! {
    #![proptest_config(cases())]

    /// Members freeze between the steps, a changed peer URL is wrong, and a promoted member can fail at once.
    #[test]
    fn no_accepted_step_loses_the_quorum(
        states in prop::collection::vec(
            prop_oneof![6 => Just(Liveness::Running), 1 => Just(Liveness::Frozen), 1 => Just(Liveness::Down)],
            1..8,
        ),
        has_learner: bool,
        (kind, target, hidden) in (0..6_u8, 1..6_u64, 1..20_u64),
        failures in prop::collection::vec(1..40_u64, 8),
    ) {
        let mut model = model(&states, has_learner);
        model.leader = Some(Id(1));
        play(model, &goal(kind, Id(target)), Id(hidden), &failures);
    }
}

/// Returns the kinds of the steps.
fn play(mut model: whatif::Cluster, goal: &Goal, hidden: Id, failures: &[u64]) -> Vec<&'static str> {
    let mut history = History::default();
    for failure in failures {
        let Some(step) = plan(goal, &seen(&model, hidden), &history)
            .ok()
            .and_then(|plan| plan.steps.into_iter().next())
        else {
            break;
        };
        let before = model.margin();
        let op = match &step.action {
            Action::MoveLeader { to, .. } => {
                model.leader = Some(*to);
                None
            }
            Action::Remove(id) => Some(Op::Remove(*id)),
            Action::AddLearner(url) => Some(Op::Add {
                id: Id(32),
                peer_urls: vec![url.clone()],
                learner: true,
            }),
            Action::Wait { .. } => Some(Op::Start(Id(32))),
            Action::Promote(id) => Some(Op::Promote(*id)),
            Action::Update(id, _) if before.voters > 1 => Some(Op::Freeze(*id)),
            _ => None,
        };
        assert!(op.is_none_or(|op| model.apply(&op).is_done()), "{step:?}");
        let after = model.margin();
        assert!(after.has_quorum(), "{step:?}");
        assert!(
            after.can_lose() > 0 || before.can_lose() == 0 || step.risk.is_some(),
            "{step:?}"
        );
        if let Action::Promote(id) = step.action
            && before.voters > 1
        {
            assert!(!model.clone().apply(&Op::Kill(id)).is_fatal);
        }
        history.steps.push(step);
        model.apply(&Op::Freeze(Id(*failure)));
    }
    history.steps.iter().map(Step::kind).collect()
}

#[test]
fn the_order_of_a_replacement_depends_on_the_old_member() {
    let steps = |third: Liveness, hidden: u64| {
        play(
            model(&[Liveness::Running, Liveness::Running, third], false),
            &goal(4, Id(3)),
            Id(hidden),
            &[0; 8],
        )
    };
    assert_eq!(
        steps(Liveness::Running, 0),
        ["add-learner", "wait", "promote", "remove"]
    );
    assert_eq!(steps(Liveness::Frozen, 0), ["remove", "add-learner", "wait", "promote"]);
    assert!(steps(Liveness::Down, 3).is_empty());
}

#[test]
fn a_large_leader_is_defragmented_as_a_follower() -> Result<()> {
    let mut cluster = seen(&model(&[Liveness::Running; 3], false), Id(0));
    cluster.members[0].is_leader = true;
    cluster
        .members
        .iter_mut()
        .for_each(|peer| (peer.size, peer.in_use) = (2 << 30, 1 << 30));
    let steps = plan(&Goal::Defrag(None), &cluster, &History::default())?.steps;
    let steps: Vec<String> = steps
        .iter()
        .map(|step| format!("{} {}", step.kind(), step.member))
        .collect();
    assert_eq!(steps, ["defrag cp2", "defrag cp3", "move-leader cp2", "defrag cp1"]);
    Ok(())
}

#[test]
fn a_learner_is_never_a_survivor() {
    let mut cluster = seen(&model(&[Liveness::Running; 3], true), Id(0));
    for (peer, index) in cluster.members.iter_mut().zip([5, 9, 7]) {
        (peer.life, peer.index) = (Life::Waits, Some(index));
        let local = crate::facts::Local {
            is_root: true,
            ..Default::default()
        };
        cluster.nodes.push(Node {
            name: peer.name.clone(),
            address: format!("10.0.0.{}", peer.id()),
            local,
        });
    }
    (cluster.is_lost, cluster.layout) = (true, crate::facts::Layout::Kubeadm);
    assert_eq!(
        cluster.ranked().iter().map(|peer| peer.id()).collect::<Vec<Id>>(),
        [Id(3), Id(1)]
    );
    let refusal = restoring::Restoring::of(&cluster, "cp2", &[], Source::Survivor).err();
    assert!(refusal.is_some_and(|error| error.to_string().starts_with("cp2 is a learner")));
}

#[test]
fn what_is_unread_is_not_called_sound_or_absent() {
    let mut cluster = seen(&model(&[Liveness::Running; 3], false), Id(0));
    let database = crate::facts::Database {
        unchecked: Some("no tool".to_owned()),
        ..Default::default()
    };
    cluster.databases.insert("cp1".to_owned(), Ok(database));
    let wanted: String = "the database of cp1 is not checked, so it can be damaged: no tool".to_owned();
    assert!(copies::lines(&cluster).contains(&wanted));

    assert_eq!(copies::without_spares(&cluster), [""; 0]);
    cluster.spares.insert("cp1".to_owned(), Ok(Vec::new()));
    cluster.spares.insert("cp2".to_owned(), Err("timed out".to_owned()));
    assert_eq!(
        copies::without_spares(&cluster),
        [
            "the usual folders of cp1 have no snapshot and no copy of a database",
            "the search for snapshots on cp2 has failed: timed out"
        ]
    );
}

#[test]
fn a_database_is_ranked_or_named_with_the_reason() {
    let lines = |is_learner: bool| -> Vec<String> {
        let mut cluster: Cluster = recover::changed("");
        let mut database = crate::facts::Database::default();
        database.position.index = 70;
        database.contents.members.push(Member {
            peer_urls: vec![url(3)],
            is_learner,
            ..Member::default()
        });
        cluster.databases.insert("cp3".to_owned(), Ok(database));
        let mut lines: Vec<String> = copies::lines(&cluster);
        lines.retain(|line| line.contains("cp3"));
        lines
    };
    assert_eq!(
        lines(false),
        ["survivor 1: cp3, with raft index 70 and revision 0 (stopped, data of unknown age)"]
    );
    assert_eq!(
        lines(true),
        ["the data of cp3 are not ranked: its database, with raft index 70, has no voter at https://10.0.0.3:2380"]
    );
}

#[test]
fn a_restore_counts_members_whose_entries_are_those_of_learners() {
    let member = |number: u64, is_learner: bool| Member {
        id: Id(number),
        peer_urls: vec![url(number)],
        is_learner,
        ..Member::default()
    };
    let restore = |voters: &[u64]| -> std::result::Result<Vec<String>, String> {
        let mut cluster: Cluster = recover::changed("");
        cluster.nodes[0].local.log = vec![r#"{"level":"fatal","error":"walpb: crc mismatch"}"#.to_owned()];
        (cluster.members, cluster.has_list) = (Vec::new(), false);
        let mut database = crate::facts::Database::default();
        database.contents.members = voters.iter().map(|number| member(*number, false)).collect();
        cluster.databases.insert("cp3".to_owned(), Ok(database));
        let entries = Source::Database(vec![member(2, true), member(3, true)]);
        restoring::Restoring::of(&cluster, "cp3", &[], entries)
            .map(|restoring| restoring.record.peer_urls)
            .map_err(|error| error.to_string())
    };
    assert_eq!(restore(&[3]), Ok(vec![url(3)]));
    assert!(restore(&[2, 3]).is_err_and(|why| why.starts_with("cannot prove that 10.0.0.2 is stopped")));
    assert!(restore(&[]).is_err_and(|why| why.contains("does not list it as a voter")));
}

#[test]
fn a_stored_voter_without_a_name_has_to_be_stopped() {
    let cluster = seen(&model(&[Liveness::Running], false), Id(0));
    let unnamed = |id: u64, is_learner: bool| crate::Member {
        id: Id(id),
        peer_urls: vec![format!("https://192.0.2.{id}:2380")],
        is_learner,
        ..Default::default()
    };
    let old: Vec<Peer> = restoring::old_members(&cluster, &[unnamed(8, false), unnamed(9, true)]);
    let added: Vec<&str> = old.iter().skip(1).map(|peer| peer.name.as_str()).collect();
    assert_eq!(added, ["192.0.2.8"]);
}

#[test]
fn consent_ends_if_members_leave_meanwhile() -> Result<()> {
    let steps = |goal: &Goal, count: usize| {
        plan(
            goal,
            &seen(&model(&vec![Liveness::Running; count], false), Id(0)),
            &History::default(),
        )
    };
    for (goal, before, now, has_grown) in [
        (Goal::Defrag(None), 3, 2, true),
        (Goal::Defrag(None), 2, 2, false),
        (Goal::Defrag(None), 2, 3, false),
        (goal(0, Id(1)), 4, 3, true),
        (goal(0, Id(1)), 6, 5, true),
        (goal(0, Id(1)), 3, 4, false),
        (goal(1, Id(1)), 2, 1, true),
        (goal(1, Id(1)), 3, 3, false),
    ] {
        let confirmed: Vec<Step> = steps(&goal, before)?.steps;
        assert_eq!(
            steps(&goal, now)?.steps.iter().any(|step| step.exceeds(&confirmed)),
            has_grown,
            "{goal:?} {before} {now}"
        );
    }
    Ok(())
}

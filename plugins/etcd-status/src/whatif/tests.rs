#![allow(clippy::unwrap_used)]

use upkeep_etcd::{
    Facts, Member, Members, Sample, Version, Via,
    client::{Fault, Read, Status},
    decide,
    gate::Progress,
    metrics::Metrics,
    vars::Vars,
};

use super::*;

/// The sample of one of three members. `peers` are those that its metrics count as connected.
fn sample(n: u64, leader: Option<u64>, peers: &[u64], flags: &str) -> Sample {
    let member = |n: u64| Member {
        id: Id(n),
        name: format!("cp{n}"),
        peer_urls: vec![format!("https://10.0.0.{n}:2380")],
        client_urls: vec![format!("https://10.0.0.{n}:2379")],
        is_learner: false,
    };
    let list: Members = (1..=3).map(member).collect();
    let mut metrics = format!("etcd_server_has_leader 1\netcd_server_id{{server_id=\"{n}\"}} 1\n");
    for peer in peers {
        metrics.push_str(&format!(
            "etcd_network_active_peers{{Local=\"{n}\",Remote=\"{peer}\"}} 1\n"
        ));
    }
    let vars = format!(
        r#"{{"cmdline": ["etcd", "{flags}", "--max-learners=2"], "raft.status": {{"id": "{n}", "term": 2, "commit": 100, "lead": "1",
            "applied": 100, "raftState": "StateLeader", "progress": {{"1": {{"match": 100, "next": 101, "state": "StateReplicate"}},
            "3": {{"match": 60, "next": 61, "state": "StateProbe"}}}}}}}}"#
    );
    let mut sample = Sample::new(format!("10.0.0.{n}:2379"), Via::Flag);
    sample.status = Some(Ok(Status {
        cluster: Id(7),
        id: Id(n),
        version: Some(Version::new(5, 21)),
        leader: leader.map(Id),
        term: 2,
        index: 100,
        applied: 100,
        revision: 50,
        db_size: 1 << 20,
        db_in_use: 1 << 20,
        quota: None,
        is_learner: false,
        errors: Vec::new(),
        storage_version: None,
        downgrade: None,
    }));
    let agrees = leader.is_some();
    sample.local_list = Some(Ok(list.clone()));
    sample.quorum_list = Some(if agrees { Ok(list) } else { Err(Fault::Timeout) });
    sample.read = Some(if agrees {
        Ok(Read { revision: 50 })
    } else {
        Err(Fault::Timeout)
    });
    sample.metrics = Some(Ok(Box::new(Metrics::read(&metrics).unwrap())));
    sample.vars = Some(Ok(Vars::read(&vars).unwrap()));
    sample
}

fn topology(samples: Vec<Sample>) -> Topology {
    let facts = Facts {
        samples,
        ..Facts::default()
    };
    Topology::of(&facts, &decide(&facts))
}

/// Flags, connections and raft progress are those of the running members, not the defaults.
#[test]
fn members_as_the_look_shows_them() {
    let samples = vec![
        sample(1, Some(1), &[2, 3], "--strict-reconfig-check=false"),
        sample(2, Some(1), &[1], "--name=cp2"),
    ];
    let Cluster { members, leader, .. } = topology(samples).cluster;
    assert_eq!(leader, Some(Id(1)));
    let strict: Vec<bool> = members.iter().map(|state| state.server.strict).collect();
    assert_eq!(strict, [false, true, true]);
    assert_eq!(members[0].server.max_learners, 2);
    assert_eq!(members[1].server.version, Version::new(5, 21));
    let connected = |at: usize| members[at].connected.as_ref().map(|ids| ids.len());
    assert_eq!([connected(0), connected(1), connected(2)], [Some(2), Some(1), None]);
    // It was not queried, so the worst case counts.
    assert_eq!(members[2].liveness, Liveness::Frozen);
    let behind = Progress {
        leader: 100,
        learner: 60,
    };
    assert_eq!(members[2].progress, Some(behind));
}

/// The remaining member runs: with one more, the cluster has its quorum again.
#[test]
fn a_lost_quorum_comes_back() {
    let left = topology(vec![sample(1, None, &[], "--name=cp1")]);
    assert_eq!(left.cluster.members[0].liveness, Liveness::Running);
    let mut cluster = left.cluster.clone();
    assert!(!cluster.margin().has_quorum());
    assert!(cluster.apply(&Op::Start(Id(2))).margin.has_quorum());
    // All three run, but cannot connect to each other.
    let apart = topology((1..=3).map(|n| sample(n, None, &[], "--name=x")).collect());
    assert!(!apart.cluster.margin().has_quorum());
}

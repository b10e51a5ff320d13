//! Facts of a cluster that can be changed.

use std::time::{Duration, Instant};

use jiff::Timestamp;

use crate::{
    Id, Member, Members, Version,
    client::{Read, Status},
    decide::{EtcdDiagnosis, Finding, decide},
    facts::{Credentials, Facts, Layout, Sample, Via},
    metrics::Metrics,
};

/// Three healthy members. The first one is the leader.
pub struct Three {
    pub facts: Facts,
    pub list: Members,
}

impl Default for Three {
    fn default() -> Self {
        Self::of(Version::new(6, 16))
    }
}

impl Three {
    pub fn of(version: Version) -> Self {
        let list: Members = (1..=3)
            .map(|n| Member {
                id: Id(n),
                name: format!("cp{n}"),
                peer_urls: vec![format!("https://10.0.0.{n}:2380")],
                client_urls: vec![format!("https://10.0.0.{n}:2379")],
                is_learner: false,
            })
            .collect();
        let samples = (1..=3).map(|n| sample(n, version)).collect();
        let facts = Facts {
            samples,
            began: Timestamp::from_second(1_800_000_000).unwrap(),
            credentials: Credentials {
                layout: Layout::Kubeadm,
                ..Credentials::default()
            },
            ..Facts::default()
        };
        Self { facts, list }
    }

    pub fn sample(&mut self, n: usize) -> &mut Sample {
        &mut self.facts.samples[n - 1]
    }

    /// Nothing is known about a member but its entry in the list.
    pub fn stop(&mut self, n: usize) {
        self.facts.samples.remove(n - 1);
    }

    /// Adds metrics to a member, and to its second sample 10 s later.
    pub fn metrics(&mut self, n: usize, first: &str, later: Option<&str>) {
        let read = |text: &str| Box::new(Metrics::read(&format!("{}{text}", usual(n as u64))).unwrap());
        let sample = self.sample(n);
        sample.metrics = Some(Ok(read(first)));
        let now = Instant::now();
        sample.metrics_at = Some(now);
        sample.metrics_later_at = later.map(|_| now + Duration::from_secs(10));
        sample.metrics_later = later.map(read);
    }

    pub fn change(&mut self, n: u64, change: impl FnOnce(&mut Member)) {
        let mut member = self.list.get(Id(n)).unwrap().clone();
        change(&mut member);
        self.list.insert(member);
    }

    /// All members have the same list.
    pub fn diagnose(mut self) -> EtcdDiagnosis {
        for sample in &mut self.facts.samples {
            sample.local_list = Some(Ok(self.list.clone()));
            sample.quorum_list = Some(Ok(self.list.clone()));
        }
        let diagnosis = decide(&self.facts);
        assert_eq!(diagnosis.rows.len(), self.list.len());
        diagnosis
    }

    pub fn findings(self, id: &str) -> Vec<Finding> {
        let findings = self.diagnose().findings.into_iter();
        findings.filter(|finding| finding.id == id).collect()
    }
}

fn usual(n: u64) -> String {
    format!("etcd_server_has_leader 1\netcd_server_id{{server_id=\"{n}\"}} 1\nprocess_start_time_seconds 1799990000\n")
}

fn sample(n: u64, version: Version) -> Sample {
    let mut sample = Sample::new(format!("10.0.0.{n}:2379"), Via::Flag);
    sample.status = Some(Ok(Status {
        cluster: Id(7),
        id: Id(n),
        version: Some(version),
        leader: Some(Id(1)),
        term: 2,
        index: 9,
        applied: 9,
        revision: 5,
        db_size: 1_000_000,
        db_in_use: 900_000,
        quota: Some(2 << 30),
        is_learner: false,
        errors: Vec::new(),
        storage_version: None,
        downgrade: None,
    }));
    sample.read = Some(Ok(Read { revision: 5 }));
    sample.metrics = Some(Ok(Box::new(Metrics::read(&usual(n)).unwrap())));
    sample
}

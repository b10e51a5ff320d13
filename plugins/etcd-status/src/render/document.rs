//! `-o json` and `-o yaml`. IDs are hexadecimal text, as in the tables of etcdctl; other numbers are exact.

use std::collections::BTreeSet;

use serde::Serialize;
use upkeep::{
    Exit,
    output::{Framed, framed},
};
use upkeep_etcd::{
    EtcdDiagnosis, Facts, Finding, Id, Layout, Row, State, Unchecked, Verdict, Version, Via, metrics::Alarm,
};

/// One status.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Document<'a> {
    #[serde(rename = "clusterID", skip_serializing_if = "Option::is_none")]
    cluster: Option<Id>,
    /// These four are null if the verdict is `UNKNOWN`.
    voters: Option<usize>,
    quorum: Option<usize>,
    healthy: Option<usize>,
    can_lose: Option<usize>,
    members: Vec<Member<'a>>,
    /// Endpoints that belong to no member.
    other_endpoints: Vec<OtherEndpoint<'a>>,
    findings: &'a [Finding],
    /// All endpoints that were queried.
    endpoints: Vec<Endpoint<'a>>,
    layout: Layout,
    alarms: BTreeSet<Alarm>,
    unchecked: &'a [Unchecked],
    #[serde(skip_serializing_if = "Option::is_none")]
    next: Option<String>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Member<'a> {
    id: Id,
    name: &'a str,
    state: State,
    is_learner: bool,
    is_leader: bool,
    #[serde(skip_serializing_if = "str::is_empty")]
    reason: &'a str,
    endpoint: &'a str,
    #[serde(rename = "peerURLs")]
    peer_urls: &'a [String],
    #[serde(rename = "clientURLs")]
    client_urls: &'a [String],
    version: Option<Version>,
    raft_term: Option<u64>,
    raft_index: Option<u64>,
    raft_applied_index: Option<u64>,
    lag: Option<u64>,
    revision: Option<i64>,
    db_size: Option<u64>,
    db_size_in_use: Option<u64>,
    db_size_quota: Option<u64>,
    alarms: Vec<Alarm>,
    errors: &'a [String],
}

#[derive(Serialize)]
struct OtherEndpoint<'a> {
    endpoint: &'a str,
    #[serde(rename = "memberID")]
    id: Option<Id>,
    #[serde(rename = "clusterID")]
    cluster: Option<Id>,
    reason: &'a str,
    revision: Option<i64>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Endpoint<'a> {
    endpoint: &'a str,
    via: Via,
    milliseconds: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<String>,
}

impl<'a> Document<'a> {
    /// The document of a status.
    pub fn of(facts: &'a Facts, diagnosis: &'a EtcdDiagnosis) -> Framed<Self> {
        let margin = diagnosis.margin;
        let known = |number: usize| (diagnosis.verdict != Verdict::Unknown).then_some(number);
        let content = Self {
            cluster: diagnosis.cluster,
            voters: known(margin.voters),
            quorum: known(margin.need),
            healthy: known(margin.healthy),
            can_lose: known(margin.can_lose()),
            members: diagnosis.rows.iter().map(member).collect(),
            other_endpoints: diagnosis
                .other_endpoints
                .iter()
                .map(|other| OtherEndpoint {
                    endpoint: &other.address,
                    id: other.id,
                    cluster: other.cluster,
                    reason: &other.reason,
                    revision: other.revision,
                })
                .collect(),
            findings: &diagnosis.findings,
            endpoints: facts
                .samples
                .iter()
                .map(|sample| Endpoint {
                    endpoint: &sample.address,
                    via: sample.via,
                    milliseconds: u64::try_from(sample.took.as_millis()).unwrap_or(u64::MAX),
                    error: sample.fault().map(ToString::to_string),
                })
                .collect(),
            layout: facts.layout(),
            alarms: diagnosis.alarms.iter().map(|(_, alarm)| *alarm).collect(),
            unchecked: &diagnosis.unchecked,
            next: diagnosis.next(facts),
        };
        let exit = if diagnosis.is_bad() { Exit::Failed } else { Exit::Done };
        let mut document = framed("EtcdStatus", 1, exit, content);
        (document.time, document.verdict) = (facts.began, diagnosis.verdict.to_string());
        document
    }
}

fn member(row: &Row) -> Member<'_> {
    Member {
        id: row.member.id,
        name: &row.member.name,
        state: row.state,
        is_learner: !row.votes,
        is_leader: row.is_leader,
        reason: &row.reason,
        endpoint: &row.address,
        peer_urls: &row.member.peer_urls,
        client_urls: &row.member.client_urls,
        version: row.version,
        raft_term: row.term,
        raft_index: row.index,
        raft_applied_index: row.applied,
        lag: row.lag,
        revision: row.revision,
        db_size: row.db_size,
        db_size_in_use: row.db_in_use,
        db_size_quota: row.quota,
        alarms: row.alarms.iter().copied().collect(),
        errors: &row.errors,
    }
}

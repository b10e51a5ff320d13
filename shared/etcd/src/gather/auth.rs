//! With etcd authentication, a member denies `Status` to certificates without a user. Other answers contain the same values.

use crate::{
    client::{Client, Fault, Read, Status},
    facts::{Response, Sample},
};

/// The IDs of the cluster and of the member, and the revision.
pub type Identity = (crate::Id, crate::Id, i64);

/// Builds the status from other answers if authentication denies it.
pub async fn stand_in(client: &Client, sample: &mut Sample) {
    let by_status = sample.fault().filter(|fault| fault.is_auth());
    let by_read = fault(&sample.read).filter(|fault| fault.is_auth());
    // 3.5 returns its status to everybody, but denies reads.
    let (Some(error), is_hidden) = (by_status.or(by_read).map(ToString::to_string), by_status.is_some()) else {
        return;
    };
    sample.auth_error = Some(error);
    if is_hidden && let Ok((cluster, id, revision)) = client.identity().await {
        sample.status = Some(Ok(status(sample, cluster, id, revision)));
    }
    sample.read = sample.read.take().map(confirmed);
}

/// Builds the status from other answers, after the request `identity`. `None`: they do not show the state of raft.
pub fn without_request(sample: &Sample, (cluster, id, revision): Identity) -> Option<Status> {
    value(&sample.vars)?.raft.as_ref().zip(value(&sample.metrics))?;
    let revision: i64 = value(&sample.read).map_or(revision, |read| read.revision);
    Some(status(sample, cluster, id, revision))
}

fn fault<T>(response: &Response<T>) -> Option<&Fault> {
    response.as_ref()?.as_ref().err()
}

/// A quorum confirms a read before the member checks permissions (`EtcdServer.Range`).
fn confirmed(read: Result<Read, Fault>) -> Result<Read, Fault> {
    match read {
        Err(fault) if fault.is_auth() => Ok(Read { revision: 0 }),
        read => read,
    }
}

fn status(sample: &Sample, cluster: crate::Id, id: crate::Id, revision: i64) -> Status {
    let metrics: Option<&crate::metrics::Metrics> = value(&sample.metrics).map(Box::as_ref);
    let raft = value(&sample.vars).and_then(|vars| vars.raft.as_ref());
    // Sizes in bytes are below 2^53.
    let bytes = |size: Option<f64>| size.map_or(0, |size| size as i64);
    Status {
        cluster,
        id,
        version: metrics.and_then(|metrics| metrics.version),
        leader: raft.map(|raft| raft.lead).filter(|leader| leader.0 != 0),
        term: raft.map_or(0, |raft| raft.term),
        index: raft.map_or(0, |raft| raft.commit),
        applied: raft.map_or(0, |raft| raft.applied),
        revision,
        db_size: bytes(metrics.and_then(|metrics| metrics.db_size)),
        db_in_use: bytes(metrics.and_then(|metrics| metrics.db_in_use)),
        quota: metrics
            .and_then(|metrics| metrics.quota)
            .map(|quota| bytes(Some(quota))),
        is_learner: metrics.is_some_and(|metrics| metrics.is_learner == Some(true)),
        errors: Vec::new(),
        storage_version: None,
        downgrade: None,
    }
}

fn value<T>(response: &Response<T>) -> Option<&T> {
    response.as_ref()?.as_ref().ok()
}

//! A second sample shows which counters grow and which problems last. It takes a second, so a healthy cluster does without it.

use std::{
    collections::BTreeSet,
    time::{Duration, Instant},
};

use futures::future::join_all;

use super::collect::metrics;
use crate::{
    Id, Members,
    client::{Client, Fault},
    facts::Sample,
    quorum::Margin,
};

/// More pending proposals need a second sample.
const PENDING: f64 = 100.0;

/// The time limit for repeating a query that was late. A busy machine needs more than a second.
const AGAIN: Duration = Duration::from_millis(1_500);

/// Whether only a second sample can tell if there is a problem.
pub fn is_needed(samples: &[&Sample]) -> bool {
    let statuses = || samples.iter().filter_map(|sample| sample.status());
    let lists: Vec<&Members> = samples.iter().filter_map(|sample| sample.local_list()).collect();
    let first = statuses().next();
    let disagree = first.is_some_and(|first| {
        statuses()
            .any(|other| other.cluster == first.cluster && (other.term != first.term || other.leader != first.leader))
    });
    let is_busy = |sample: &&Sample| {
        sample.metrics().is_some_and(|metrics| {
            metrics.pending.is_some_and(|pending| pending > PENDING)
                || metrics.snapshots_applying.is_some_and(|number| number > 0.0)
                || metrics.defragmenting.is_some_and(|number| number > 0.0)
                || metrics.peers.values().any(|peer| peer.active == Some(false))
        })
    };
    // The leader may receive messages from a member without a known endpoint.
    let answered: BTreeSet<Id> = samples.iter().filter_map(|sample| sample.id()).collect();
    let known = samples.iter().filter_map(|sample| sample.metrics());
    let is_missing = { known }.any(|metrics| metrics.known().any(|id| !answered.contains(&id)));
    is_missing
        || samples.iter().any(|sample| !sample.is_healthy())
        || disagree
        || lists.windows(2).any(|pair| pair[0] != pair[1])
        || samples.iter().any(is_busy)
}

/// Whether enough members answer for a quorum, but none is healthy: an election takes up to two seconds.
pub fn is_electing(samples: &[&Sample]) -> bool {
    let answered: BTreeSet<Id> = samples.iter().filter_map(|sample| sample.id()).collect();
    let by_list = samples
        .iter()
        .filter_map(|sample| Some(sample.local_list()?.voters().count()));
    let by_metrics = samples
        .iter()
        .filter_map(|sample| Some(sample.metrics()?.known().count() + 1));
    let voters = by_list.chain(by_metrics).max().unwrap_or_default();
    !samples.iter().any(|sample| sample.is_healthy()) && Margin::new(voters, answered.len()).has_quorum()
}

/// Queries the members again that have answered.
pub async fn take(clients: &mut [(Client, Sample)]) {
    let again = clients.iter_mut().map(async |(client, sample)| {
        let client: &Client = client;
        let metrics_later = async |wanted| match wanted {
            true => metrics(client)
                .await
                .and_then(Result::ok)
                .map(|later| (later, Instant::now())),
            false => None,
        };
        // The process runs, but its status was late: a busy machine, or a disk that hangs.
        let was_late = matches!(sample.status, Some(Err(Fault::Timeout))) && sample.metrics().is_some();
        let status = async |wanted| match (wanted, was_late) {
            (true, _) => client.status().await.ok(),
            (_, true) => tokio::time::timeout(AGAIN, client.status()).await.ok()?.ok(),
            _ => None,
        };
        let list = async |wanted| match wanted {
            true => client.members(false).await.ok(),
            false => None,
        };
        let (metrics, status, list) = futures::join!(
            metrics_later(sample.metrics().is_some()),
            status(sample.status().is_some() && sample.auth_error.is_none() && !sample.is_status_derived),
            list(sample.local_list().is_some()),
        );
        // The first read may have been slow or may have met an election.
        let follows = status
            .as_ref()
            .is_some_and(|status| status.leader.is_some() && !status.is_learner);
        if follows
            && !sample.is_healthy()
            && let Ok(Ok(read)) = tokio::time::timeout(AGAIN, client.read(true)).await
        {
            sample.read = Some(Ok(read));
        }
        // Without a client certificate, /health is the only proof.
        let has_leader = metrics
            .as_ref()
            .is_some_and(|(metrics, _)| metrics.has_leader == Some(true));
        if has_leader
            && sample.health.is_some()
            && !sample.is_healthy()
            && let Ok(Ok(health)) = tokio::time::timeout(AGAIN, client.health()).await
        {
            sample.health = Some(Ok(health));
        }
        (sample.metrics_later, sample.metrics_later_at) = metrics.unzip();
        match status {
            // A first answer is not a second sample.
            Some(status) if was_late => sample.status = Some(Ok(status)),
            status => sample.status_later = status,
        }
        sample.local_list_later = list;
    });
    join_all(again).await;
}

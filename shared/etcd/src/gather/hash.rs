//! Requests checksums for the same revision until all can be compared. A compaction reaches members one after the other and changes
//! their checksums.

use std::time::{Duration, Instant};

use futures::future::join_all;

use crate::{
    client::{Client, Fault},
    facts::{Facts, HashRound, Sample, Via},
};

/// The first round and three repetitions.
const ROUNDS: usize = 4;
/// Between two rounds.
const PAUSE: Duration = Duration::from_millis(150);

/// Why there are no checksums without a client certificate.
pub const NO_CERTIFICATE: &str = "it needs --cacert, --cert and --key";

/// Requests the checksums of all voters within `left`.
pub async fn compare(clients: &[(Client, Sample)], facts: &mut Facts, left: Duration) {
    let until = Instant::now() + left;
    let voters = || {
        clients
            .iter()
            .filter_map(|(client, sample)| Some((client, sample.status()?)))
    };
    let voters: Vec<_> = voters().filter(|(_, status)| !status.is_learner).collect();
    let Some(mut revision) = voters.iter().map(|(_, status)| status.revision).min() else {
        let by_metrics = clients.iter().any(|(_, sample)| sample.via == Via::MetricsPort);
        facts.hash_error = Some(match by_metrics {
            true => NO_CERTIFICATE.to_owned(),
            false => "no member returned its revision".to_owned(),
        });
        return;
    };
    for _ in 0..ROUNDS {
        let left = until.saturating_duration_since(Instant::now());
        if left.is_zero() {
            if facts.hash_rounds.is_empty() {
                facts.hash_error = Some("--timeout expired".to_owned());
            }
            return;
        }
        let requests = voters.iter().map(async |(client, status)| {
            let hash = tokio::time::timeout(left, client.hash(revision)).await;
            (status.id, hash.unwrap_or(Err(Fault::Timeout)))
        });
        let mut round = HashRound {
            revision,
            ..HashRound::default()
        };
        let mut again = false;
        for (id, hash) in join_all(requests).await {
            match hash {
                // Two endpoints of the same member return the same checksum.
                Ok(hash) => drop(round.hashes.insert(id, hash)),
                Err(fault) => {
                    // The revision was compacted, or the member does not have it yet.
                    again |= matches!(&fault, Fault::Answer { message, .. } if message.contains("revision"));
                    facts.hash_error = Some(fault.to_string());
                }
            }
        }
        again |= !round.is_equal();
        if round.hashes.len() == voters.len() {
            facts.hash_error = None;
        }
        // Answers contain the current revision of each member.
        revision = round
            .hashes
            .values()
            .map(|hash| hash.revision)
            .min()
            .unwrap_or(revision);
        facts.hash_rounds.push(round);
        if !again || facts.hash_rounds.iter().filter(|round| round.differs()).count() > 1 {
            return;
        }
        tokio::time::sleep(PAUSE).await;
    }
}

//! Active alarms, and which member raised them. An alarm stays when its member is removed.

use std::collections::BTreeSet;

use crate::{
    Id, Version,
    client::Health,
    facts::{Facts, Sample},
    metrics::Alarm,
};

/// The ID is 0 if the member is unknown.
pub type Alarms = BTreeSet<(Id, Alarm)>;

/// From the best source that answered.
pub fn active(samples: &[&Sample]) -> Alarms {
    if let Some(by_quorum) = samples.iter().find_map(|sample| sample.alarms.as_ref()?.as_ref().ok()) {
        return by_quorum.clone();
    }
    let errors = samples
        .iter()
        .filter_map(|sample| sample.status())
        .flat_map(|status| &status.errors);
    let by_status: Alarms = errors.filter_map(|error| in_error(error)).collect();
    if !by_status.is_empty() {
        return by_status;
    }
    let by_metrics: Alarms = samples
        .iter()
        .filter_map(|sample| sample.metrics()?.alarms.clone())
        .flatten()
        .collect();
    let reports: Vec<&Health> = samples
        .iter()
        .filter_map(|sample| sample.health.as_ref()?.as_ref().ok())
        .collect();
    if reports.is_empty() {
        return by_metrics;
    }
    // /health shows the alarms of all members. Metrics can be outdated, so they only tell whose an alarm is.
    let owners = |alarm: &Alarm| {
        let mut ids: Vec<Id> = by_metrics
            .iter()
            .filter(|(_, kind)| kind == alarm)
            .map(|(id, _)| *id)
            .collect();
        if ids.is_empty() && *alarm == Alarm::NoSpace {
            ids.extend(
                samples
                    .iter()
                    .filter(|sample| is_full(sample))
                    .filter_map(|sample| sample.id()),
            );
        }
        if ids.is_empty() {
            ids.push(Id(0));
        }
        ids.into_iter().map(|id| (id, *alarm)).collect::<Alarms>()
    };
    reports
        .iter()
        .flat_map(|health| &health.alarms)
        .flat_map(owners)
        .collect()
}

/// `memberID:123 alarm:NOSPACE`.
fn in_error(error: &str) -> Option<(Id, Alarm)> {
    let kinds = [("NOSPACE", Alarm::NoSpace), ("CORRUPT", Alarm::Corrupt)];
    let (_, alarm) = kinds.into_iter().find(|(word, _)| error.contains(word))?;
    let id = error
        .split_whitespace()
        .find_map(|word| word.strip_prefix("memberID:")?.parse().ok());
    Some((Id(id.unwrap_or_default()), alarm))
}

/// Whether its database is about as large as its quota.
fn is_full(sample: &Sample) -> bool {
    let sizes = sample.metrics().and_then(|metrics| metrics.db_size.zip(metrics.quota));
    sizes.is_some_and(|(size, quota)| size > 0.9 * quota)
}

/// Before 3.4.16, /health fails during an alarm and gives no reason. A leader without a quorum steps down, so a member
/// that keeps its leader has one.
pub fn may_hide_alarm(sample: &Sample) -> bool {
    let later = sample
        .metrics_later
        .as_deref()
        .filter(|later| later.has_leader == Some(true));
    let is_old = later
        .and_then(|later| later.version)
        .is_some_and(|version| version < Version::new(4, 16));
    is_old && matches!(&sample.health, Some(Ok(health)) if !health.is_healthy)
}

/// With a full database, that alarm is NOSPACE.
pub fn reveal_alarms(facts: &mut Facts) {
    if facts.samples.iter().any(is_full) {
        for sample in facts.samples.iter_mut().filter(|sample| may_hide_alarm(sample)) {
            sample.health = Some(Ok(Health {
                is_healthy: true,
                reason: String::new(),
                alarms: [Alarm::NoSpace].into(),
            }));
        }
    }
}

//! P1, P2, P3, P5, P6: disks, round trips, load. Slow since the start is INFO; slow between the two samples is WARN or
//! CRIT.

use std::collections::BTreeMap;

use super::{
    super::{
        finding::{Finding, Severity},
        rows::Row,
    },
    Context,
    disks::places,
};
use crate::{
    Id,
    facts::Machine,
    histogram::{Histogram, Range},
    metrics::Metrics,
};

/// One of the metrics.
type Metric = fn(&Metrics) -> Option<f64>;

/// A 99th percentile needs so many observations.
const FOR_PERCENTILE: f64 = 100.0;
/// A median needs so many observations.
const FOR_MEDIAN: f64 = 3.0;
/// A longer round trip is reported, in seconds.
const ROUND_TRIP: f64 = 0.05;
/// More pending proposals are reported.
const PENDING: f64 = 100.0;

/// The 99th percentile, or the median of few observations, because one slow moment makes no slow disk or network.
fn slowness(histogram: &Histogram) -> Option<(Range, &'static str)> {
    match histogram.count() {
        count if count >= FOR_PERCENTILE => Some((histogram.quantile(0.99)?, "99th percentile")),
        count if count >= FOR_MEDIAN => Some((histogram.quantile(0.5)?, "median")),
        _ => None,
    }
}

/// `8-16 ms`: the bounds of the bucket.
fn milliseconds(range: Range) -> String {
    let ms = |seconds: f64| {
        let ms = seconds * 1_000.0;
        let digits = usize::from(ms > 0.0 && ms < 10.0 && ms.fract() != 0.0);
        format!("{ms:.digits$}")
    };
    match range.to.is_finite() {
        true => format!("{}-{} ms", ms(range.from), ms(range.to)),
        false => format!("more than {} ms", ms(range.from)),
    }
}

/// A disk operation of etcd and its limits.
struct Operation {
    name: &'static str,
    /// WARN from here on, in seconds.
    warn: f64,
    /// The limit that etcd recommends.
    recommended: &'static str,
    histogram: fn(&Metrics) -> &Histogram,
}

/// CRIT from here on, in seconds.
const STUCK: f64 = 0.512;

/// How slow an operation is on one member: the level, the time, and how it was measured.
fn slow(context: &Context<'_>, row: &Row, operation: &Operation) -> Option<(Severity, String, String)> {
    let id = row.member.id;
    let now = context.window(id).and_then(|window| {
        let histogram = (operation.histogram)(window.later).since((operation.histogram)(window.first))?;
        let (range, measure) = slowness(&histogram)?;
        Some((range, format!("{measure} over {:.0} s", window.seconds)))
    });
    if let Some((range, measure)) = now {
        // A disk that was slow earlier and is fast now is not reported.
        let severity = if range.from >= STUCK {
            Severity::Critical
        } else {
            Severity::Warning
        };
        return (range.from >= operation.warn).then(|| (severity, milliseconds(range), measure));
    }
    let since_start = (operation.histogram)(context.metrics(id)?);
    let range = since_start
        .quantile(0.99)
        .filter(|range| since_start.count() >= FOR_PERCENTILE && range.from >= operation.warn)?;
    let measure = "99th percentile since the start".to_owned();
    Some((Severity::Info, milliseconds(range), measure))
}

const DISK: &str = "move etcd to a faster disk of its own, or find what else uses this disk";
const MEASURE: &str = "measure the current speed: re-run with --window=10s";

/// Level, evidence and hint, one for all members with the same level.
fn slow_members(context: &Context<'_>, operation: &Operation) -> Vec<(Severity, String, &'static str)> {
    let mut of: BTreeMap<(Severity, String), Vec<String>> = BTreeMap::new();
    for row in &context.rows.members {
        if let Some((severity, time, measure)) = slow(context, row, operation) {
            let times = of.entry((severity, measure)).or_default();
            times.push(format!("{time} on {}", row.member.title()));
        }
    }
    let slow = of.into_iter().rev().map(|((severity, measure), times)| {
        let evidence = format!(
            "{} takes {} ({measure}); etcd recommends {}",
            operation.name,
            times.join(", "),
            operation.recommended
        );
        (
            severity,
            evidence,
            if severity == Severity::Info { MEASURE } else { DISK },
        )
    });
    slow.collect()
}

/// P1: the write-ahead log reaches the disk slowly.
pub fn fsync(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let operation = Operation {
        name: "WAL fsync",
        warn: 0.032,
        recommended: "less than 10 ms",
        histogram: |metrics| &metrics.fsync,
    };
    for (severity, evidence, hint) in slow_members(context, &operation) {
        let is_slow = |machine: &Machine| {
            let member = context.member_on(machine);
            let found = member.and_then(|row| slow(context, row, &operation));
            found.is_some_and(|(found, ..)| found == severity)
        };
        let hint = format!("{hint}{}", places(context, is_slow));
        findings.push(Finding::new("P1", severity, evidence).hint(hint));
    }
}

/// P2: the database reaches the disk slowly.
pub fn commit(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let operation = Operation {
        name: "backend commit",
        warn: 0.064,
        recommended: "less than 25 ms",
        histogram: |metrics| &metrics.commit,
    };
    for (severity, evidence, hint) in slow_members(context, &operation) {
        findings.push(Finding::new("P2", severity, evidence).hint(hint));
    }
}

/// P3: long round trips between members that work. The longest one is reported.
pub fn round_trips(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let mut long: Vec<(Range, &str, Id, Id)> = Vec::new();
    let works = |id: Id| {
        let mut rows = context.rows.members.iter();
        rows.any(|row| row.member.id == id && row.state.works())
    };
    for row in context.rows.members.iter().filter(|row| row.state.works()) {
        let peers = context.metrics(row.member.id).into_iter();
        let peers = peers.flat_map(|metrics| &metrics.peers).filter(|(id, _)| works(**id));
        for (id, peer) in peers {
            let trips = &peer.round_trip;
            let slow = slowness(trips).filter(|(range, _)| !trips.is_all_zero() && range.from >= ROUND_TRIP);
            long.extend(slow.map(|(range, measure)| (range, measure, row.member.id.min(*id), row.member.id.max(*id))));
        }
    }
    let Some((range, measure, one, other)) = long
        .into_iter()
        .max_by(|one, other| one.0.from.total_cmp(&other.0.from))
    else {
        return;
    };
    let evidence = format!(
        "the round trip between {} and {} takes {} ({measure} since the start)",
        context.title(one),
        context.title(other),
        milliseconds(range)
    );
    let hint = "if the members are far apart, raise --heartbeat-interval and --election-timeout together";
    findings.push(Finding::info("P3", evidence).hint(hint));
}

/// P5: signs of overload on healthy members.
pub fn overload(context: &Context<'_>, findings: &mut Vec<Finding>) {
    for row in context.rows.members.iter().filter(|row| row.state.works()) {
        let Some(window) = context.window(row.member.id) else {
            continue;
        };
        let mut signs = Vec::new();
        let counters: [(&str, Metric); 3] = [
            ("slow reads", |metrics| metrics.slow_reads),
            ("failed proposals", |metrics| metrics.failed),
            ("late heartbeats", |metrics| metrics.heartbeats_failed),
        ];
        for (what, counter) in counters {
            // Less than one per second is normal.
            let growth = window.growth(counter);
            if let Some(count) = growth.filter(|count| *count > 1.0 && *count >= window.seconds) {
                signs.push(format!("{count} {what} in {:.0} s", window.seconds));
            }
        }
        let in_both = |metric: Metric, limit: f64| {
            let (first, later) = (metric(window.first)?, metric(window.later)?);
            (first > limit && later > limit).then_some(later)
        };
        if let Some(pending) = in_both(|metrics| metrics.pending, PENDING) {
            signs.push(format!("{pending} pending proposals"));
        }
        if in_both(|metrics| metrics.snapshots_applying, 0.0).is_some() {
            signs.push("it is applying a snapshot of the leader".to_owned());
        }
        if in_both(|metrics| metrics.defragmenting, 0.0).is_some() {
            signs.push("a defragmentation is running".to_owned());
        }
        if !signs.is_empty() {
            let name = row.member.title();
            let evidence = format!("{name} is busy: {}", signs.join("; "));
            let hint = format!("check the disk (P1, P2) and the CPU load of {name}");
            findings.push(Finding::warning("P5", evidence).hint(hint));
        }
    }
}

/// P6: file descriptors run out.
pub fn descriptors(context: &Context<'_>, findings: &mut Vec<Finding>) {
    for row in &context.rows.members {
        let descriptors = context.metrics(row.member.id).and_then(|metrics| metrics.descriptors);
        let Some((used, limit)) = descriptors.filter(|(used, limit)| *limit > 0.0 && used / limit > 0.8) else {
            continue;
        };
        let evidence = format!("{} uses {used} of {limit} file descriptors", row.member.title());
        let hint = "raise the limit of the process (LimitNOFILE), or close idle client connections";
        findings.push(Finding::warning("P6", evidence).hint(hint));
    }
}

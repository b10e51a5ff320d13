//! How long the run may take, estimated from grace periods.

use std::{collections::BTreeMap, time::Duration};

use upkeep::{finding::Finding, ui::human_duration};

use super::{budgets::When, preview::PodPlan};
use crate::rules::options::Options;

/// Longer grace periods, in seconds, are a warning before the run; shorter ones show in a dry run only.
const LONG: i64 = 600;

/// The longest time that grace periods allow, and what may exceed it. `silent`: a kubelet that must stop pods has
/// stopped reporting.
pub fn duration(pods: &[PodPlan], options: &Options, silent: bool) -> Option<Finding> {
    let stopping = || pods.iter().filter(|p| p.verdict.goes && p.stops_in > 0);
    let longest = stopping().rev().max_by_key(|p| p.stops_in)?;
    // With `--order=priority`, a node starts with the next priority when the pods of the one before have left.
    let mut steps = BTreeMap::<(&str, i32), i64>::new();
    for pod in stopping() {
        let priority = if options.by_priority { pod.priority } else { 0 };
        let step = steps.entry((pod.node.as_str(), priority)).or_default();
        *step = (*step).max(pod.stops_in);
    }
    let mut nodes = BTreeMap::<&str, i64>::new();
    for ((node, _), seconds) in &steps {
        let whole = nodes.entry(node).or_default();
        *whole = whole.saturating_add(*seconds);
    }
    let sum = nodes.values().fold(0_i64, |sum, one| sum.saturating_add(*one));
    let slowest = nodes.values().copied().max().unwrap_or(0);
    // In the worst case the slowest node starts last, after the others have kept all places busy.
    let places = i64::try_from(options.parallel.max(1)).unwrap_or(i64::MAX);
    let most = if nodes.len() <= options.parallel {
        slowest
    } else {
        slowest.saturating_add(sum.saturating_sub(slowest) / places)
    };
    let pod = &longest.pod;
    let each = match (nodes.len() > 1 && most > slowest, steps.len() > nodes.len()) {
        (false, false) => format!("the longest grace period, of {pod}"),
        (true, false) => format!("the longest grace periods of the nodes, one after another; {pod} has the longest"),
        (_, true) => format!("the longest grace periods of all priorities, one after another; {pod} has the longest"),
    };
    let most = Duration::from_secs(u64::try_from(most).unwrap_or(0));
    let time = human_duration(most);
    let mut evidence = match longer(pods, options, silent).as_str() {
        "" => format!("the run takes at most {time} ({each})"),
        why => format!("the run can take longer than {time} ({each}), because {why}"),
    };
    if let Some(timeout) = options.timeout.filter(|timeout| *timeout < most) {
        evidence += &format!("; --timeout ends it after {}", human_duration(timeout));
    }
    let subject = [pod.clone()];
    if longest.stops_in <= LONG {
        return Some(Finding::info("duration", evidence).about(subject));
    }
    let hint = "use --grace-period to give pods less time to stop, or --timeout to limit the run";
    Some(Finding::warning("duration", evidence).about(subject).hint(hint))
}

/// Causes of delay that no grace period limits; empty without one.
fn longer(pods: &[PodPlan], options: &Options, silent: bool) -> String {
    let jobs = match options.wait_jobs_for() {
        Some(limit) => format!("Jobs finish first, for up to {}", human_duration(limit)),
        None => "Jobs finish first".to_owned(),
    };
    let any = |test: fn(&PodPlan) -> bool| pods.iter().any(|p| p.verdict.goes && test(p));
    let causes = [
        (
            any(|p| p.when == When::Later),
            "budgets allow only some evictions at a time",
        ),
        (
            any(|p| p.when == When::Blocked),
            "a blocked pod may never be allowed to leave",
        ),
        (any(|p| p.when == When::Surge), "replacements must be Ready first"),
        (
            any(|p| p.is_backend && p.when == When::Now),
            "backends that other pods need leave alone",
        ),
        (any(|p| p.when == When::AfterJob), jobs.as_str()),
        (any(|p| p.has_finalizers), "finalizers block the deletion of pods"),
        (silent, "a kubelet has stopped reporting"),
    ];
    let causes = causes.into_iter().filter(|(holds, _)| *holds);
    let causes: Vec<&str> = causes.map(|(_, why)| why).collect();
    causes.join(" and ")
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use upkeep::{finding::Severity, report::ObjRef};

    use super::*;
    use crate::rules::{
        filters::PodVerdict,
        options::{Verb, WaitJobs},
    };

    fn plan(name: &str, node: &str, seconds: i64, priority: i32, when: When) -> PodPlan {
        PodPlan {
            pod: ObjRef::namespaced("pod", "ns", name, name),
            to_save: None,
            node: node.into(),
            verdict: PodVerdict {
                goes: true,
                reasons: Vec::new(),
            },
            verb: Verb::Evict,
            when,
            budget: None,
            fit: None,
            grace: seconds,
            stops_in: seconds,
            priority,
            has_finalizers: false,
            is_backend: false,
        }
    }

    #[test]
    fn r12_how_long_at_most_and_why() {
        const WEEK: i64 = 7 * 86_400;
        let pace = |by_priority, parallel| Options {
            by_priority,
            parallel,
            ..Options::default()
        };
        let now = |name, node, seconds, priority| plan(name, node, seconds, priority, When::Now);
        let two = || vec![now("a", "n0", 30, 0), now("b", "n0", WEEK, 0)];
        let nodes = || vec![now("a", "n0", 60, 0), now("b", "n1", 60, 0), now("c", "n2", 60, 0)];
        let table = [
            (
                two(),
                pace(false, 1),
                "the run takes at most 7d (the longest grace period, of pod ns/b)",
                "b",
            ),
            (
                nodes(),
                pace(false, 1),
                "the run takes at most 3m (the longest grace periods of the nodes, one after another; pod ns/a has the \
                 longest)",
                "a",
            ),
            (
                nodes(),
                pace(false, 2),
                "the run takes at most 2m (the longest grace periods of the nodes, one after another; pod ns/a has the \
                 longest)",
                "a",
            ),
            (
                nodes(),
                pace(false, 3),
                "the run takes at most 60s (the longest grace period, of pod ns/a)",
                "a",
            ),
            (
                vec![now("a", "n0", 60, 0), now("b", "n0", 60, 5)],
                pace(true, 1),
                "the run takes at most 2m (the longest grace periods of all priorities, one after another; pod ns/a \
                 has the longest)",
                "a",
            ),
            (
                vec![plan("a", "n0", 30, 0, When::Later)],
                pace(false, 1),
                "the run can take longer than 30s (the longest grace period, of pod ns/a), because budgets allow only \
                 some evictions at a time",
                "a",
            ),
        ];
        for (pods, options, text, longest) in table {
            let found = duration(&pods, &options, false).unwrap();
            assert_eq!(found.evidence, text);
            assert_eq!(found.subjects[0].name, longest);
        }
        assert_eq!(
            duration(&two(), &pace(false, 1), false).unwrap().severity,
            Severity::Warning
        );
        assert_eq!(duration(&[now("a", "n0", 0, 0)], &pace(false, 1), false), None);
        let limited = Options {
            timeout: Some(Duration::from_secs(300)),
            ..pace(false, 1)
        };
        let mut an_hour = pace(false, 1);
        an_hour.allowed.wait_jobs = WaitJobs::For(3_600_000);
        let job = duration(&[plan("a", "n0", 30, 0, When::AfterJob)], &an_hour, false).unwrap();
        assert!(
            job.evidence.ends_with(", because Jobs finish first, for up to 60m"),
            "{}",
            job.evidence
        );
        let text = duration(&two(), &limited, true).unwrap().evidence;
        assert!(text.ends_with("; --timeout ends it after 5m"), "{text}");
    }
}

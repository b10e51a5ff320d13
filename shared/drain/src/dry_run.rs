//! `--dry-run`: everything up to the first change; with `server`, also the API server's response for each pod.

use std::collections::BTreeMap;

use futures::StreamExt as _;
use upkeep::{
    Error, Exit, Result,
    args::DryRun,
    error::describe,
    finding::{Finding, Severity},
    report::ObjRef,
    ui::{Ui, escape, human_duration, plural},
};

use crate::{
    confirm,
    drive::{Driver, probe::probe},
    facts::{Facts, evacuation::EXCLUDE_LB},
    preflight::{
        budgets::When,
        preview::{PodPlan, Preview},
    },
    render::{self, document},
    rules::options::{OnBlocked, Options, Settings, Verb},
};

/// Number of requests at the same time.
const AT_ONCE: usize = 16;

/// Shows the preview. `--dry-run=server` also sends each cordon and each eviction once, as a dry run. The server does
/// not count earlier dry runs, so an accepted eviction may still have to wait for others.
///
/// # Errors
/// A refused plan, or a response that forbids it.
pub async fn show(ui: &Ui, settings: &Settings, facts: &Facts, preview: &Preview, driver: &Driver) -> Result<Exit> {
    let options = &settings.options;
    let is_document = options.format.is_document();
    confirm::warn(ui, options, facts, preview);
    if !is_document {
        render::preview::show(ui, preview);
    }
    let refused = match confirm::check_refusals(ui, options, preview) {
        Ok(()) => confirm::place_to_save(options, preview, &driver.saving).await.err(),
        Err(full) if is_document => Some(full),
        // The preview has already shown the reasons.
        Err(_) => Some(
            confirm::way_to_accept(options, preview)
                .into_iter()
                .fold(confirm::refused(preview), Error::hint),
        ),
    };
    if refused.is_none() && !is_document {
        note_announcements(ui, options);
        confirm::note_questions(ui, options, preview);
    }
    let mut against = Vec::new();
    if options.dry_run == DryRun::Server && refused.is_none() {
        against = cordons(facts, driver).await;
        against.extend(evictions(preview, settings.verb, driver).await);
        if !is_document {
            render::findings::show(ui, &against);
        }
    }
    let objections = against.iter().any(|f| f.severity == Severity::Refusal);
    let exit = match (&refused, objections) {
        (Some(_), _) => Exit::Refused,
        (None, true) => Exit::Failed,
        (None, false) if ends_by_deadline(options, preview) => Exit::Deadline,
        (None, false) => Exit::Done,
    };
    if is_document {
        let shown = document::of_preview(preview, options.dry_run.name(), "preview", exit);
        shown.with_findings(&against).print(ui, options.format)?;
    } else if refused.is_none() && !objections {
        lines(ui, options, facts, preview);
    }
    refused.map_or(Ok(exit), Err)
}

/// Whether the real run would wait until `--timeout` for a budget that only the user can change.
fn ends_by_deadline(options: &Options, preview: &Preview) -> bool {
    let hopeless = |f: &Finding| matches!(f.id, "budget-never" | "budget-overlap");
    let waits = |finding: &Finding| match options.on_blocked {
        OnBlocked::Wait => hopeless(finding) || finding.id == "budget-no-room",
        OnBlocked::Patient => finding.id == "budget-no-room",
        OnBlocked::Fail | OnBlocked::DeleteAfter(_) => false,
    };
    options.timeout.is_some() && preview.findings.iter().any(waits)
}

/// Shows what other users and controllers would see on the nodes.
fn note_announcements(ui: &Ui, options: &Options) {
    if options.exclude_lb {
        ui.note(&format!(
            "the label {EXCLUDE_LB} removes the node from external load balancers"
        ));
    }
    if let Some(reason) = &options.reason {
        ui.note(&format!(
            "an annotation, conditions and an Event of the node show the reason: {}",
            escape(reason)
        ));
    }
}

/// kubectl's lines of a dry run. A node whose pods are blocked by budgets now is not reported as drained: evacuate
/// cannot know how long they stay blocked.
fn lines(ui: &Ui, options: &Options, facts: &Facts, preview: &Preview) {
    let suffix = options.dry_run.suffix();
    for node in &facts.targets {
        let already = if node.unschedulable { "already " } else { "" };
        ui.prose(&format!("node/{} {already}cordoned{suffix}", escape(&node.name)));
    }
    let deletes = matches!(options.on_blocked, OnBlocked::DeleteAfter(_));
    for node in &preview.nodes {
        let name = escape(node);
        let (mut held, mut jobs) = (0, 0);
        for pod in preview.going().filter(|p| &p.node == node) {
            match (pod.when, pod.verb) {
                (When::Blocked, Verb::Evict) if deletes => {
                    ui.prose(&format!("deleting pod {}{suffix}", escape(&render::short(&pod.pod))));
                }
                (When::Blocked, Verb::Evict) => held += 1,
                (When::AfterJob, _) => jobs += 1,
                (_, Verb::Evict) => ui.prose(&format!("evicting pod {}{suffix}", escape(&render::short(&pod.pod)))),
                (_, Verb::Delete) => ui.prose(&format!("pod/{} deleted{suffix}", escape(&pod.pod.name))),
                (_, Verb::Surge) => ui.prose(&format!("pod/{} replaced{suffix}", escape(&pod.pod.name))),
            }
        }
        if held > 0 {
            let (pods, its) = match held {
                1 => ("1 pod".to_owned(), "its budget allows"),
                _ => (format!("{held} pods"), "their budgets allow"),
            };
            ui.note(&format!(
                "node/{name} would wait: {pods} would stay on it until {its} the eviction"
            ));
        }
        if jobs > 0 {
            let limit = match options.wait_jobs_for() {
                Some(limit) => format!(", for up to {}", human_duration(limit)),
                None => String::new(),
            };
            let pods = plural(jobs, "pod");
            ui.note(&format!(
                "node/{name} would wait until the Jobs of {pods} finish{limit}"
            ));
        }
        let is_silent = |f: &Finding| f.id == "node-silent" && f.subjects.iter().any(|silent| &silent.name == node);
        let is_stuck = preview.findings.iter().any(is_silent)
            && preview.going().any(|pod| &pod.node == node)
            && options.grace != Some(0);
        if is_stuck {
            ui.note(&format!("node/{name} would wait until its kubelet reports again"));
        }
        if held + jobs > 0 || is_stuck {
            continue;
        }
        ui.prose(&format!("node/{name} drained{suffix}"));
        if options.delete {
            ui.prose(&format!("node {name:?} deleted{suffix}"));
        }
    }
}

/// Sends one dry run per node.
async fn cordons(facts: &Facts, driver: &Driver) -> Vec<Finding> {
    let mut findings = Vec::new();
    let nodes = facts.targets.iter();
    let probes = nodes.map(async |node| (node, probe(&driver.locks, node, &driver.wish, true).await));
    let probes: Vec<_> = futures::stream::iter(probes).buffered(AT_ONCE).collect().await;
    // Nodes often have the same problem: each text is shown once.
    let mut degraded = BTreeMap::new();
    for (node, probe) in probes {
        if let Err(error) = probe.cordon {
            let evidence = format!("node/{}: {}", node.name, describe(&error));
            findings.push(Finding::refusal("cordon-denied", evidence));
        }
        degraded.extend(probe.degraded.into_iter().map(|loss| (loss.text, loss.hints)));
    }
    let degraded = degraded
        .into_iter()
        .map(|(text, hints)| Finding::warning("degraded", text).hint(hints));
    findings.extend(degraded);
    findings
}

/// Sends one dry run per pod.
async fn evictions(preview: &Preview, verb: Verb, driver: &Driver) -> Vec<Finding> {
    let (client, moves) = (&driver.connection.client, driver.moves);
    let asked = preview.going().map(|plan| async move {
        let answer = match verb {
            // A surge changes what the budget allows, and budgets do not apply if the machine is powered off.
            _ if matches!(plan.when, When::Surge | When::Forced) => Ok(()),
            Verb::Evict | Verb::Surge => moves.evict(client, &plan.pod, true).await,
            Verb::Delete => moves.delete(client, &plan.pod, None, true).await,
        };
        (plan, answer)
    });
    let answers: Vec<(&PodPlan, kube::Result<()>)> = futures::stream::iter(asked).buffered(AT_ONCE).collect().await;
    let mut groups = BTreeMap::<(Severity, String), Vec<ObjRef>>::new();
    let mut yes = Vec::new();
    for (plan, answer) in answers {
        match answer {
            Ok(()) => yes.push(plan),
            Err(kube::Error::Api(status)) if status.code == 404 => yes.push(plan),
            Err(error) => {
                // The run waits for a budget that can recover. Everything else would end or block it.
                let waits = plan.when != When::Now;
                let severity = if waits { Severity::Warning } else { Severity::Refusal };
                let would = match (&error, verb) {
                    (kube::Error::Api(_), Verb::Evict | Verb::Surge) => "the API server would refuse the eviction now",
                    (kube::Error::Api(_), Verb::Delete) => "the API server would refuse the deletion now",
                    _ => "the API server did not respond",
                };
                let group = groups.entry((severity, format!("{would}: {}", words(&error))));
                group.or_default().push(plan.pod.clone());
            }
        }
    }
    let refused = groups.into_iter();
    let refused = refused.map(|((severity, text), pods)| Finding::new("server-says-no", severity, text).about(pods));
    let mut findings: Vec<Finding> = refused.collect();
    let later = yes.iter().filter(|p| p.when == When::Later).count();
    if later > 0 {
        let now = yes.len() - later;
        let evidence = format!(
            "the API server would evict any one of these pods; their budgets allow {now} now and {later} later"
        );
        findings.push(Finding::info("server-says-yes", evidence));
    }
    findings
}

/// The server's message about a budget is in the causes.
fn words(error: &kube::Error) -> String {
    let details = upkeep::error::status(error).and_then(|s| s.details.as_ref());
    let mut causes = details.into_iter().flat_map(|d| &d.causes);
    let cause = causes.find(|c| !c.message.is_empty());
    cause.map_or_else(|| describe(error), |c| c.message.clone())
}

//! Between the preview and the first change: refusals, warnings and questions.

use std::collections::BTreeSet;

use upkeep::{
    Error, Result,
    args::DryRun,
    finding::Finding,
    hint::run,
    ui::{Ui, human_duration, plural, rerun},
};

use crate::{
    drive::saving::RunBackup,
    engine::human,
    facts::{Facts, Pod},
    preflight::{
        fence::{CUT_OFF, Fence},
        preview::Preview,
    },
    render,
    rules::{
        commands,
        options::{OnBlocked, OnOutage, Options, PoweredOff},
    },
};

/// Fails if preflight refuses the run.
///
/// # Errors
/// The refusals.
pub fn check_refusals(ui: &Ui, options: &Options, preview: &Preview) -> Result<()> {
    let refusals: Vec<&Finding> = preview.refusals().collect();
    if refusals.is_empty() {
        return Ok(());
    }
    // A user who has added --surge knows that a budget blocks these pods, and needs the reason why that does not help.
    let is_known = |finding: &Finding| {
        let mut failed_surges = refusals.iter().filter(|other| other.id == "no-surge");
        finding.id == "budget-never"
            && failed_surges.any(|surge| finding.subjects.iter().all(|pod| surge.subjects.contains(pod)))
    };
    let causes: Vec<String> = render::findings::causes(refusals.iter().copied().filter(|finding| !is_known(finding)));
    let mut error = causes.iter().fold(refused(preview), Error::caused_by);
    // If the control plane may be cut off, --powered-off is not enough, so it is not suggested.
    let believed = !refusals.iter().any(|f| f.id == CUT_OFF);
    if options.powered_off == PoweredOff::Ask && believed && !ui.is_stdin_tty() {
        error = preview.fences.iter().fold(error, unconfirmed);
    }
    let hints = refusals.iter().map(|f| &f.hints);
    let mut error = hints.fold(error, Error::hint);
    if let Some(hint) = way_to_accept(options, preview) {
        error = error.hint(hint);
    }
    match refusals.iter().all(|finding| finding.id == "job-fails") {
        true => Err(error.hint(upkeep::hint::run("to evict these pods anyway", rerun(["--force"])))),
        false => Err(error),
    }
}

/// `None` if no outage is refused.
pub fn way_to_accept(options: &Options, preview: &Preview) -> Option<&'static str> {
    preview.outages.unaccepted(options).next()?;
    match options.on_outage {
        OnOutage::Refuse => Some("to accept the outage, re-run with --allow-outage"),
        OnOutage::RequireRoom => Some("to accept the outage, replace --require-room with --allow-outage"),
        OnOutage::Ask | OnOutage::Allow => None,
    }
}

/// The findings above it have named the workloads. `--yes` does not answer it.
pub fn outage_question(workloads: usize) -> Option<String> {
    (workloads > 0).then(|| {
        format!(
            "{} will be down. Do you accept this outage?",
            plural(workloads, "workload")
        )
    })
}

pub fn refused(preview: &Preview) -> Error {
    Error::refused(format!("refused to evacuate {}", preview.nodes.join(", "))).unchanged()
}

/// Checks that backups can be written, if the run deletes objects that nothing re-creates.
///
/// # Errors
/// They cannot be written.
pub async fn place_to_save(options: &Options, preview: &Preview, saving: &RunBackup) -> Result<()> {
    let nodes: usize = if options.delete { preview.nodes.len() } else { 0 };
    let objects: usize = nodes + preview.going().filter(|pod| pod.to_save.is_some()).count();
    let checked: Result<()> = match options.dry_run {
        _ if objects == 0 => Ok(()),
        DryRun::None => saving.prepare(objects).await,
        _ => saving.backup().await.and_then(|backup| backup.check_for(objects)),
    };
    let Err(error) = checked else {
        return Ok(());
    };
    let refused = refused(preview).caused_by(&error);
    let refused = error.causes().iter().fold(refused, Error::caused_by);
    Err(error.hints().iter().fold(refused, Error::hint))
}

/// Warns about dangers of the given flags.
pub fn warn(ui: &Ui, options: &Options, facts: &Facts, preview: &Preview) {
    let going: BTreeSet<&str> = preview.going().map(|p| p.pod.uid.as_str()).collect();
    if options.grace == Some(0) && !going.is_empty() {
        ui.warning(&format!(
            "--grace-period=0 removes {} from the API at once, without waiting for the kubelet: a pod may still run when \
             its replacement starts",
            plural(going.len(), "pod")
        ));
    }
    if options.disable_eviction {
        let protected = |pod: &&Pod| going.contains(pod.uid.as_str()) && facts.budgets_of(pod).next().is_some();
        let count = facts.on_targets().filter(protected).count();
        let its = if count == 1 { "its budget" } else { "their budgets" };
        if count > 0 {
            ui.warning(&format!("{} will be deleted, bypassing {its}", plural(count, "pod")));
        }
    }
}

/// Shows for a dry run which questions the real run would ask.
pub fn note_questions(ui: &Ui, options: &Options, preview: &Preview) {
    if options.powered_off == PoweredOff::Ask {
        for Fence { node, .. } in &preview.fences {
            ui.note(&format!(
                "the run first asks whether the machine of node/{node} is powered off; --powered-off confirms it"
            ));
        }
    }
    if preview.outages.unaccepted(options).next().is_some() {
        ui.note("the run first asks whether you accept the outage; --allow-outage accepts it");
    }
    for (flag, _) in questions(options, preview).filter(|_| !options.yes) {
        ui.note(&format!("{flag} first asks for confirmation; --yes confirms"));
    }
}

/// The flags that need a confirmation, each with its question.
pub fn questions(options: &Options, preview: &Preview) -> impl Iterator<Item = (&'static str, String)> {
    let all = [
        ("--delete", removal(options, preview)),
        ("--on-blocked=delete-after", deletion(options, preview)),
        ("--surge=force", force(preview)),
    ];
    all.into_iter().filter_map(|(flag, question)| Some((flag, question?)))
}

/// Asks for confirmation of everything that goes further than `kubectl drain`.
///
/// # Errors
/// The answer is no, or there is no terminal.
pub fn ask(ui: &Ui, options: &Options, preview: &Preview) -> Result<()> {
    if options.powered_off == PoweredOff::Ask {
        preview.fences.iter().try_for_each(|fence| is_off(ui, fence))?;
    }
    if let Some(question) = outage_question(preview.outages.unaccepted(options).count()) {
        ui.confirm_or_cancel(&question)?;
    }
    for (flag, question) in questions(options, preview) {
        if ui.must_confirm(options.yes, flag)? {
            ui.confirm_or_cancel(&format!("{question} Do you want to continue?"))?;
        }
    }
    Ok(())
}

const MAY_RUN: &str = "if the machine may still run, re-run with --powered-off=false to only evict the pods: they stay \
                       Terminating until the kubelet reports again";

/// Asks whether a machine is powered off. `--yes` does not answer this: the user must type the name of the node.
fn is_off(ui: &Ui, fence: &Fence) -> Result<()> {
    let Fence { node, pods, .. } = fence;
    if !ui.is_stdin_tty() {
        let why = format!("refused to evacuate {node}, because it may still run its pods");
        return Err(unconfirmed(Error::refused(why).unchanged(), fence));
    }
    ui.paragraph(&format!(
        "If the machine of node/{node} is powered off, evacuate can remove {} from it and detach its volumes. If it is only \
         unreachable and still runs, two nodes could write to the same volume and corrupt data.",
        plural(*pods, "pod")
    ));
    if ui.confirm_by_name("Type the node name to confirm that its machine is powered off", node)? {
        return Ok(());
    }
    let error = Error::refused(format!("evacuation is cancelled, because the answer was not {node:?}")).unchanged();
    // The node of a machine that may still run is never deleted.
    Err(if fence.delete { error } else { error.hint(MAY_RUN) })
}

/// Adds to an error that nobody has confirmed that the machine is powered off.
fn unconfirmed(error: Error, fence: &Fence) -> Error {
    let error = error
        .caused_by(format!("node/{} is unreachable: {}", fence.node, fence.evidence))
        .hint(run(
            "if its machine is on, to see why",
            upkeep::ssh::repair_command(&fence.node),
        ))
        .next_run("if its machine is definitely powered off, re-run with --powered-off");
    if fence.planned.left_over {
        return error.hint(run(
            "to undo what the other run has left",
            commands::restore(&fence.node),
        ));
    }
    if fence.delete { error } else { error.hint(MAY_RUN) }
}

fn removal(options: &Options, preview: &Preview) -> Option<String> {
    let nodes = &preview.nodes;
    options.delete.then(|| match nodes.as_slice() {
        [node] => format!("node/{node} will be emptied and deleted from the cluster."),
        nodes => format!(
            "{} nodes will be emptied and deleted from the cluster: {}.",
            nodes.len(),
            nodes.join(", ")
        ),
    })
}

fn deletion(options: &Options, preview: &Preview) -> Option<String> {
    let OnBlocked::DeleteAfter(patience) = options.on_blocked else {
        return None;
    };
    preview.going().next()?;
    let under = preview.going().filter(|p| p.budget.is_some()).count();
    let mut question = format!(
        "Pods of {} that a budget blocks for {} will be deleted, bypassing the budget (up to {}).",
        preview.nodes.join(", "),
        human(patience),
        plural(under, "pod"),
    );
    if let Some(timeout) = options.timeout {
        let timeout = human_duration(timeout);
        question += &format!(" With --timeout={timeout}, they may be deleted earlier.");
    }
    Some(question)
}

/// The question about budgets that allow no eviction however many pods run.
fn force(preview: &Preview) -> Option<String> {
    let forced: BTreeSet<String> = preview.forced.iter().map(render::short).collect();
    (!forced.is_empty()).then(|| {
        let (budget, its) = match forced.len() {
            1 => ("budget", "Its"),
            _ => ("budgets", "Their"),
        };
        let names = forced.into_iter().collect::<Vec<_>>().join(", ");
        format!(
            "The {budget} {names} can never allow an eviction. {its} pods will be deleted anyway, but only when the \
             same number of new pods is Ready."
        )
    })
}

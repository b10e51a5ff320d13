//! One cause, or many that differ only in the object: one of them is shown, and the others are counted.

use upkeep::{
    output::Format,
    report::ObjRef,
    ui::{Styles, escape, list, plural},
};

use crate::{
    diagnose::{Actor, Cause, Diagnosis, Liveness, PERSON, UNKNOWN_CONTROLLER},
    knowledge::Risk,
    remedy::{Fix, Force, Remedy},
};

/// How many objects are named.
const SHOWN: usize = 5;

/// In the order of their first causes. Only causes of finalizers are grouped: by kind, finalizer and controller.
pub fn groups<'a>(causes: impl Iterator<Item = &'a Cause>) -> Vec<Vec<&'a Cause>> {
    let alike = |cause: &'a Cause| {
        let actor = cause.actor.as_ref().map(|actor| (&actor.name, actor.liveness));
        (&cause.key.subject.kind, &cause.key.detail, actor)
    };
    let mut groups: Vec<Vec<&Cause>> = Vec::new();
    for cause in causes {
        let is_like = |first: &Cause| first.key.id == cause.key.id && cause.key.id == "finalizer";
        let known = groups.iter_mut().find(|group| {
            let first = group.first();
            first.is_some_and(|first| is_like(first) && alike(first) == alike(cause))
        });
        match known {
            Some(group) => group.push(cause),
            None => groups.push(vec![cause]),
        }
    }
    groups
}

/// `-o wide` names all objects, and has the details.
pub fn of_group(group: &[&Cause], diagnosis: &Diagnosis, format: Format, styles: &Styles) -> Vec<String> {
    let shown: usize = if format == Format::Wide { usize::MAX } else { SHOWN };
    let names = |objects: Vec<&ObjRef>| list(objects.iter().map(|object| escape(&object.to_string())), shown);
    let Some(cause) = group.first() else {
        return Vec::new();
    };
    let summary = match (group.len(), &cause.actor) {
        (many @ 2.., Some(actor)) => format!(
            "{} wait for {} to remove their finalizer {}: {}",
            plural(many, "object"),
            escape(&actor.name),
            escape(&cause.key.detail),
            names(group.iter().map(|cause| &cause.key.subject).collect())
        ),
        _ => escape(&cause.summary),
    };
    let mut lines = vec![format!("{} {summary}", styles.bad("*"))];
    lines.extend(cause.actor.iter().map(|actor| of_actor(actor, styles)));
    let details = cause.details.iter().filter(|_| format == Format::Wide);
    lines.extend(
        cause
            .evidence
            .iter()
            .chain(details)
            .map(|line| format!("    {}", escape(line))),
    );
    let holds = cause.holds.iter().filter(|held| **held != cause.key.subject);
    let holds: Vec<&ObjRef> = holds.collect();
    if !holds.is_empty() {
        lines.push(format!("    {} {}", styles.dim("blocks the deletion of"), names(holds)));
    }
    let behind = diagnosis.causes.iter().filter(|c| c.behind.contains(&cause.key));
    // After a single cause, the list of what follows it says the same.
    let has_rivals: bool = diagnosis.causes.iter().filter(|other| other.behind.is_empty()).count() > 1;
    if let (true, behind @ 1..) = (has_rivals, behind.count()) {
        let others = plural(behind, "other cause");
        lines.push(format!("    {} {others}", styles.dim("has to be fixed before")));
    }
    if !cause.remedies.is_empty() {
        lines.push(format!("    {}", styles.dim("possible steps:")));
    }
    lines.extend(cause.remedies.iter().map(|remedy| {
        // A repaired controller helps all of them.
        let each = match &remedy.fix {
            Some(Fix::RemoveFinalizer { .. }) if group.len() > 1 => styles.dim(" (for each object)"),
            _ => String::new(),
        };
        let flags = match (remedy.force, cause.may_be_alive()) {
            (Force::Strip, true) if remedy.fix.is_some() => " (--force-up-to=strip --even-if-alive)",
            (Force::Strip, false) if remedy.fix.is_some() => " (--force-up-to=strip)",
            _ => "",
        };
        format!("{}{each}{flags}", of_remedy(remedy, styles))
    }));
    lines
}

pub fn of_actor(actor: &Actor, styles: &Styles) -> String {
    let liveness = match actor.liveness {
        Liveness::Alive => styles.good("alive"),
        Liveness::Stalled => styles.warn("alive, but cannot continue"),
        Liveness::Dead => styles.bad("dead"),
        Liveness::MaybeAlive => styles.warn("may be alive"),
        Liveness::Unknown => styles.warn("state unknown"),
        Liveness::Unreadable => styles.warn("cannot be checked"),
    };
    let why = match actor.evidence.as_str() {
        "" => String::new(),
        evidence => format!(" ({})", escape(evidence)),
    };
    match (actor.name.as_str(), actor.liveness) {
        (PERSON, _) => "    no program removes this finalizer".to_owned(),
        (UNKNOWN_CONTROLLER, Liveness::Unknown) => format!("    {}{why}", styles.warn("finalizer owner unknown")),
        (UNKNOWN_CONTROLLER, _) => format!("    finalizer owner unknown: {liveness}{why}"),
        (name, _) => format!("    {}: {liveness}{why}", escape(name)),
    }
}

/// The first few of them.
pub fn names<'a>(objects: impl IntoIterator<Item = &'a ObjRef, IntoIter: ExactSizeIterator>) -> String {
    list(objects.into_iter().map(|object| escape(&object.to_string())), SHOWN)
}

pub fn of_remedy(remedy: &Remedy, styles: &Styles) -> String {
    // No force makes the run do this.
    let force = match remedy.fix {
        Some(_) => remedy.force.name(),
        None => "by hand",
    };
    let risk = match remedy.risk.and_then(Risk::warning) {
        None => String::new(),
        Some(warning) if remedy.risk == Some(Risk::Data) => styles.bad(&format!(" [{warning}]")),
        Some(warning) => styles.warn(&format!(" [{warning}]")),
    };
    let leaves = match remedy.leaves.as_slice() {
        [] => String::new(),
        leaves => format!(
            "; check afterwards, outside of the cluster: {}",
            escape(&leaves.join(", "))
        ),
    };
    let stays = match remedy.stays.as_slice() {
        [] => String::new(),
        stays => format!("; check afterwards, in the cluster: {}", escape(&stays.join(", "))),
    };
    let missing = match &remedy.missing {
        None => String::new(),
        Some(right) => styles.warn(&format!(" (you are not allowed to {})", escape(right))),
    };
    // Nothing may follow a command in its line.
    let (before, after): (String, String) = match remedy.steps.has_command() {
        true => (missing, String::new()),
        false => (String::new(), format!("{leaves}{stays}{missing}")),
    };
    format!(
        "      {}{risk}{before} {}{after}",
        styles.accent(&format!("{force:<11}")),
        match remedy.steps.has_command() {
            true => styles.steps(6, &remedy.steps),
            false => escape(&remedy.text),
        }
    )
}

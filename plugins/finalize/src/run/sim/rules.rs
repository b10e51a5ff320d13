//! What must be true of every diagnosis and every step, whatever force is allowed.

use std::collections::BTreeSet;

use clap::ValueEnum as _;
use k8s_openapi::jiff::Timestamp;
use proptest::{prelude::*, test_runner::TestCaseResult};
use upkeep::Exit;

use super::{
    admission::{Request, Reviewer, Who},
    effects::{is_inside, request, reviewer_of},
    known,
    world::{GROUP, Orders, SHOP, World},
};
use crate::{
    diagnose::{Diagnosis, State},
    facts::{ApiFailure, Facts, Key, Query, Refusal, SYSTEM},
    ladder::{Attempt, Limits, Next, Step, next, open},
    remedy::{Fix, Force},
    run::consent::Consent,
};

/// Six objects have no more causes than this, and no cause has more remedies.
const CAUSES: usize = 64;
const REMEDIES: usize = 32;

/// Denials that the diagnosis knows.
struct Denied<'a> {
    /// Objects of which a change was denied.
    updates: BTreeSet<&'a Key>,
    /// Objects of which the deletion was denied.
    deletions: BTreeSet<&'a Key>,
    /// Objects of which a change by this run was denied.
    by_run: BTreeSet<&'a Key>,
    /// Webhooks that have denied something.
    webhooks: BTreeSet<&'a str>,
}

impl<'a> Denied<'a> {
    fn of(facts: &'a Facts) -> Self {
        let failure = |key: &'a Key, failure: &'a ApiFailure| failure.is_denial().then_some((key, failure));
        let mut webhooks = BTreeSet::new();
        let mut name = |failure: &'a ApiFailure| {
            if let Refusal::DeniedByWebhook { webhook, .. } = failure.refusal() {
                webhooks.insert(webhook);
            }
        };
        let (mut updates, mut deletions) = (BTreeSet::new(), BTreeSet::new());
        for (query, answer) in &facts.answers {
            let (keys, key) = match query {
                Query::DryStrip { key, .. } | Query::DryTouch(key) => (&mut updates, key),
                Query::DryDelete(key) => (&mut deletions, key),
                _ => continue,
            };
            if let Some((key, failure)) = answer.as_ref().err().and_then(|answer| failure(key, answer)) {
                keys.insert(key);
                name(failure);
            }
        }
        let by_run = facts.refused.iter().filter_map(|(key, answer)| failure(key, answer));
        let by_run = by_run
            .inspect(|(_, failure)| name(failure))
            .map(|(key, _)| key)
            .collect();
        Self {
            updates,
            deletions,
            by_run,
            webhooks,
        }
    }
}

/// Limits that allow everything.
pub fn everything() -> Limits {
    Limits {
        force: Force::Finalize,
        even_if_alive: true,
        powered_off: vec!["n1".into()],
        consents: Vec::new(),
        leave_behind: [
            "orders",
            "depots",
            "configmaps",
            "services",
            "persistentvolumeclaims",
            "pods",
        ]
        .into_iter()
        .flat_map(|plural| [plural.to_owned(), format!("{plural}.{GROUP}")])
        .chain(["ingresses.networking.k8s.io".into(), "metrics.example.com".into()])
        .collect(),
        planned: None,
    }
}

/// Checks every step that is offered with any force.
pub fn offers(
    world: &World,
    facts: &Facts,
    diagnosis: &Diagnosis,
    attempts: &[Attempt],
    now: Timestamp,
) -> TestCaseResult {
    prop_assert!(diagnosis.causes.len() <= CAUSES, "{} causes", diagnosis.causes.len());
    for cause in &diagnosis.causes {
        prop_assert!(cause.remedies.len() <= REMEDIES, "{} remedies", cause.remedies.len());
    }
    let denied = Denied::of(facts);
    let all = everything();
    for even_if_alive in [false, true] {
        for &force in Force::value_variants() {
            let limits = Limits {
                force,
                even_if_alive,
                ..all.clone()
            };
            for step in open(diagnosis, attempts, &limits, now) {
                prop_assert!(step.force <= force, "{step:?} with no more than {force:?}");
                allowed(world, facts, &denied, &step, even_if_alive)?;
            }
        }
    }
    // Also in causes that wait for others.
    for remedy in diagnosis.causes.iter().flat_map(|cause| &cause.remedies) {
        if let Some(Fix::RemoveFinalizer {
            key, via_status: true, ..
        }) = &remedy.fix
        {
            bypasses_nobody(world, key)?;
        }
    }
    Ok(())
}

fn allowed(world: &World, facts: &Facts, denied: &Denied<'_>, step: &Step, even_if_alive: bool) -> TestCaseResult {
    let fix = &step.fix;
    let key = fix.key();
    let (operation, _) = request(fix);
    prop_assert!(!denied.by_run.contains(&key), "{fix:?} after a denial");
    let refused = if operation == "DELETE" {
        &denied.deletions
    } else {
        &denied.updates
    };
    prop_assert!(!refused.contains(&key), "{fix:?} although {operation} is denied");
    let may = facts.answers.get(&Query::May(fix.right()));
    prop_assert!(!matches!(may, Some(Err(_))), "{fix:?} without the right");
    let found = world.find(&key).map(|(_, object)| object);
    match fix {
        Fix::RemoveFinalizer { key, finalizer, .. } => {
            let own = world.namespace.as_ref().filter(|_| key.plural == "namespaces");
            let (deleted, all) = match (found, own) {
                (Some(object), _) => (object.deleted, &object.finalizers),
                (None, Some(namespace)) => (namespace.deleted, &namespace.finalizers),
                (None, None) => return Err(TestCaseError::fail(format!("{fix:?} of nothing"))),
            };
            prop_assert!(deleted.is_some() && all.contains(finalizer), "{fix:?}");
            let alive = found.is_some_and(|object| known::is_alive(world, object, finalizer));
            prop_assert!(
                !alive || even_if_alive,
                "{fix:?} although its controller is alive: {step:?}"
            );
        }
        Fix::BypassWebhook {
            key,
            webhook,
            namespace,
            ..
        } => {
            let reviewer = &world.reviewers[reviewer_of(key)];
            prop_assert!(!reviewer.may_answer(), "{fix:?} although it is up: {reviewer:?}");
            prop_assert!(
                !denied.webhooks.contains(webhook.as_str()),
                "{fix:?} although it has just denied something"
            );
            let system = namespace
                .as_ref()
                .is_some_and(|namespace| SYSTEM.contains(&namespace.as_str()));
            prop_assert!(
                !system && namespace.as_ref().is_none_or(|namespace| namespace == SHOP),
                "{fix:?}"
            );
        }
        Fix::BypassConversion { .. } => prop_assert_eq!(world.orders, Orders::Down(false)),
        Fix::ServeVersion { .. } => prop_assert_eq!(world.orders, Orders::VersionGone),
        Fix::DeleteInVersion { .. } => prop_assert!(matches!(world.orders, Orders::Down(_) | Orders::Refused)),
        Fix::DeleteAgain { key, .. } if key.plural == "apiservices" => {
            prop_assert!(world.unavailable.is_some_and(|api| api.inside), "{fix:?}");
        }
        Fix::DeleteAgain { .. } => {
            let going = world
                .namespace
                .as_ref()
                .is_some_and(|namespace| namespace.deleted.is_some());
            let left_over = found.is_some_and(|object| object.deleted.is_some() && object.finalizers.is_empty());
            prop_assert!(left_over || (going && world.target().plural == "namespaces"), "{fix:?}");
        }
        Fix::AbandonContent { unlisted, .. } => {
            for (index, object) in world
                .objects
                .iter()
                .filter(|(index, object)| is_inside(&object.key(**index)))
            {
                let key = object.key(*index);
                let resource = if key.group.is_empty() {
                    key.plural
                } else {
                    format!("{}.{}", key.plural, key.group)
                };
                prop_assert!(unlisted.contains(&resource), "{fix:?} although {resource} are in it");
            }
        }
        Fix::TaintOutOfService { node, .. } => prop_assert_eq!(node, "n1"),
        Fix::RemoveNamespaceFinalizer { finalizer, .. } => prop_assert_ne!(finalizer, "kubernetes"),
        Fix::ScaleUp { .. } => {
            let stopped = world.operator == Some(0) || world.known_controllers == Some(0);
            prop_assert!(stopped, "{fix:?}");
        }
        Fix::Evict { .. } => prop_assert!(found.is_some_and(|object| object.deleted.is_none()), "{fix:?}"),
        Fix::UnblockOwner { .. } => return Err(TestCaseError::fail(format!("{fix:?} without owners"))),
    }
    Ok(())
}

/// Changes through the subresource `status` are not reviewed like those of the object. So that is only a way if no webhook and no
/// policy would review the object, except one webhook that does not answer, and those that the run bypasses.
fn bypasses_nobody(world: &World, key: &Key) -> TestCaseResult {
    let request = Request {
        who: Who::Us,
        operation: "UPDATE",
        key,
        subresource: "",
        dry_run: false,
    };
    let asked: Vec<&Reviewer> = world
        .reviewers
        .iter()
        .filter(|reviewer| !reviewer.is_bypassed && reviewer.reviews(world, &request))
        .collect();
    prop_assert!(
        asked.len() <= 1 && !asked.iter().any(|reviewer| reviewer.may_answer()),
        "the status of {key} passes by {asked:?}"
    );
    Ok(())
}

/// The exit codes that are right for the end of a run.
pub fn exits(consent: &Consent<'_>, diagnosis: &Diagnosis, attempts: &[Attempt], now: Timestamp) -> &'static [Exit] {
    let (is_read_only, is_explicit) = (consent.options.is_read_only(), consent.is_explicit());
    let denies = diagnosis.roots().any(|cause| cause.denies_change());
    let limits = consent.limits(consent.force());
    // A controller that is alive may be allowed to do what this user is not. With --even-if-alive the run does not wait for it.
    let waits = !limits.even_if_alive && next(diagnosis, attempts, &limits, now) == Next::Wait;
    match diagnosis.state {
        State::Gone => &[Exit::Done],
        State::NotDeleted if is_read_only => &[Exit::Done, Exit::Refused],
        State::NotDeleted => &[Exit::Refused],
        _ if denies && waits && is_read_only => &[Exit::Done],
        _ if denies && waits => &[Exit::Deadline],
        _ if denies && is_read_only && !is_explicit => &[Exit::Done],
        _ if denies => &[Exit::Incomplete],
        _ if is_read_only => &[Exit::Done, Exit::Incomplete],
        _ if consent.plan.is_some() => &[Exit::Incomplete, Exit::Deadline, Exit::Refused],
        _ => &[Exit::Incomplete, Exit::Deadline],
    }
}

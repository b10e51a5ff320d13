//! Whether a finalizer can be removed: the API server tries the same patch in a dry run.

#[cfg(test)]
mod tests;

use serde_json::{Value, json};
use upkeep::{finding::Finding, webhooks::Match};

use super::{
    admission::{
        ASK_ITS_OWNER, FailedWebhook, GROUP, Request, can_be_filled, denied, entries, failed_webhook, invalid, matches,
        mutating_webhooks, not_answered, refusal,
    },
    controller,
};
use crate::{
    diagnose::{Actor, Answered, Cause, CauseKey, Draft, Liveness, Lookup, REFUSED},
    facts::{ApiFailure, Item, Query, Refusal, is_built_in},
    knowledge::Entry,
    remedy::{Force, Remedy},
};

#[derive(Debug, Default)]
pub struct Removal {
    /// How it can be removed; nothing if the server refuses.
    pub via: Option<Via>,
    /// The cause that has to be resolved first.
    pub behind: Option<CauseKey>,
    pub evidence: Option<String>,
}

/// Where the removal is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Via {
    Object,
    /// The subresource `status`.
    Status,
}

impl Removal {
    fn via(via: Via) -> Self {
        Self {
            via: Some(via),
            ..Self::default()
        }
    }

    fn behind(cause: Option<CauseKey>) -> Self {
        Self {
            behind: cause,
            ..Self::default()
        }
    }
}

/// The API server's response to the removal: the object without the finalizer, or an error. Only some of many similar
/// objects are tried.
pub fn dry_run<'a>(lookup: &Lookup<'a>, item: Item<'_>, name: &str) -> Option<Result<&'a Value, &'a ApiFailure>> {
    let key = item.key();
    let at = item.finalizers.iter().position(|f| f == name)?;
    let is_sample = lookup.sample(item, name) == key;
    if !item.is_deleting() || !(is_sample || lookup.facts.refused.contains_key(&key)) {
        return None;
    }
    let query = Query::DryStrip {
        key,
        uid: item.uid.clone(),
        finalizer: name.to_owned(),
        at,
    };
    lookup.object_of(&query).ok()
}

/// The conclusion from the dry run. `actor` is the controller that has to remove the finalizer: a webhook that fails
/// holds it, too, but a denial may only be for other users.
pub fn judge(
    lookup: &Lookup<'_>,
    draft: &mut Draft,
    item: Item<'_>,
    name: &str,
    dry_run: Option<Result<&Value, &ApiFailure>>,
    (actor, entry): (&Actor, Option<&Entry>),
) -> Removal {
    let users = controller::users(lookup, item, actor, entry);
    let failure = match dry_run {
        None => return Removal::via(Via::Object),
        Some(Ok(shown)) => {
            let mut left = shown["metadata"]["finalizers"].as_array().into_iter().flatten();
            return match left.any(|f| f == name) {
                true => Removal::behind(written_back(lookup, draft, item, name).ok()),
                false => Removal::via(Via::Object),
            };
        }
        Some(Err(failure)) => failure,
    };
    let is_alive = actor.liveness == Liveness::Alive;
    let request = Request {
        item,
        verb: "UPDATE",
        subresource: "",
        users: users.as_deref(),
    };
    let behind_but_possible = |cause| Removal {
        via: Some(Via::Object),
        ..Removal::behind(cause)
    };
    match failure.refusal() {
        Refusal::WebhookFailed { webhook, why } => {
            let Ok(Some(failed)) = failed_webhook(lookup, draft, &request, webhook, why) else {
                return Removal::via(Via::Object);
            };
            let may_use_status = !is_alive && failed.is_dead() && !failed.reviews_status(item.kind);
            if may_use_status && is_unreviewed(lookup, item, Some(&failed)) {
                return via_status(format!(
                    "webhook {webhook} does not respond ({why}); no other webhook or policy reviews this object, so \
                     the finalizer can be removed through the subresource status"
                ));
            }
            let cause = not_answered(lookup, draft, &request, webhook, why);
            behind_but_possible(cause.ok().flatten())
        }
        Refusal::NoDryRun { .. } => behind_but_possible(refusal(lookup, draft, item, "UPDATE", &failure.message)),
        Refusal::DeniedByWebhook { .. } | Refusal::DeniedByPolicy { .. } => {
            let cause = denied(lookup, draft, item.reference(), "UPDATE", &failure.message);
            // A controller that is alive may be allowed to do what this user is not.
            Removal::behind(cause.filter(|_| !is_alive))
        }
        Refusal::Invalid => not_valid(lookup, draft, item, &failure.message, is_alive),
        Refusal::Conversion => Removal::via(Via::Object),
        Refusal::Other if failure.lacks_right() => {
            let text = "cannot check whether webhooks and policies allow the removal of finalizers: you are not \
                        allowed to patch objects";
            draft.note_once(Finding::info("removal-untried", text).hint(failure.message.clone()));
            Removal::via(Via::Object)
        }
        Refusal::Other if failure.is_not_found() || failure.is_unreachable() => Removal::via(Via::Object),
        // An API server that has just started, and calls no webhook yet.
        Refusal::Other if failure.message.contains("not yet ready to handle request") => Removal::via(Via::Object),
        // A failed test of the patch, a conflict, a server in trouble.
        Refusal::Other if matches!(failure.code, 409 | 422 | 500..) || failure.code < 400 => Removal::via(Via::Object),
        Refusal::Other => Removal::behind(Some(refused(draft, item, &failure.message))),
    }
}

fn via_status(evidence: String) -> Removal {
    Removal {
        evidence: Some(evidence),
        ..Removal::via(Via::Status)
    }
}

/// The API server rejects the object as invalid, although only a finalizer is removed. Missing required fields can be
/// filled. The subresource `status` of a built-in kind ignores other errors, and is used if that bypasses no webhook or
/// policy.
fn not_valid(lookup: &Lookup<'_>, draft: &mut Draft, item: Item<'_>, message: &str, is_alive: bool) -> Removal {
    if !is_built_in(&item.kind.group) {
        match lookup.raw(&item.key()) {
            Ok(Ok(raw)) if can_be_filled(message, raw) => return Removal::via(Via::Object),
            Err(_) => return Removal::default(),
            _ => {}
        }
    } else if !is_alive && is_unreviewed(lookup, item, None) {
        return via_status(format!(
            "the API server refuses changes of this object ({message}); no webhook or policy reviews it, so the \
             finalizer can be removed through the subresource status"
        ));
    }
    Removal::behind(invalid(lookup, draft, item, message).ok())
}

/// Whether the subresource `status` bypasses nothing: no webhook or policy except `failed` may review a change of the
/// object. A webhook of the same name in another configuration is another one.
fn is_unreviewed(lookup: &Lookup<'_>, item: Item<'_>, failed: Option<&FailedWebhook>) -> bool {
    let has_status = item.kind.subresources.iter().any(|s| s == "status");
    is_built_in(&item.kind.group) && has_status && may_be_reviewed(lookup, item, failed) == Ok(false)
}

fn may_be_reviewed(lookup: &Lookup<'_>, item: Item<'_>, failed: Option<&FailedWebhook>) -> Answered<bool> {
    for plural in ["validatingwebhookconfigurations", "mutatingwebhookconfigurations"] {
        if lookup.all::<Value>(&Query::list(GROUP, plural, None))?.is_err() {
            return Ok(true);
        }
    }
    for (configuration, entry) in entries(lookup)? {
        let is_failed = failed.is_some_and(|failed| failed.is(&configuration, &entry));
        if !is_failed && matches(lookup, &entry, item, "UPDATE")? != Match::No {
            return Ok(true);
        }
    }
    for (policies, bindings) in [
        ("validatingadmissionpolicies", "validatingadmissionpolicybindings"),
        ("mutatingadmissionpolicies", "mutatingadmissionpolicybindings"),
    ] {
        let policies = lookup.all::<Value>(&Query::list(GROUP, policies, None))?;
        let bindings = lookup.all::<Value>(&Query::list(GROUP, bindings, None))?;
        let (policies, bindings) = match (policies, bindings) {
            (Ok(policies), Ok(bindings)) => (policies, bindings),
            // An older server does not have them.
            (Err(failure), _) | (_, Err(failure)) if failure.is_not_found() => continue,
            _ => return Ok(true),
        };
        for policy in policies {
            let bound = bindings
                .iter()
                .any(|binding| binding["spec"]["policyName"] == policy["metadata"]["name"]);
            let constraints = &policy["spec"]["matchConstraints"];
            let entry = json!({"rules": constraints["resourceRules"], "namespaceSelector": constraints["namespaceSelector"],
                "objectSelector": constraints["objectSelector"], "matchConditions": policy["spec"]["matchConditions"]});
            if bound && matches(lookup, &entry, item, "UPDATE")? != Match::No {
                return Ok(true);
            }
        }
    }
    Ok(false)
}

/// The API server accepts the patch, but the finalizer is still there: a webhook or a policy restores it.
fn written_back(lookup: &Lookup<'_>, draft: &mut Draft, item: Item<'_>, name: &str) -> Answered<CauseKey> {
    let webhooks = mutating_webhooks(lookup, item)?.into_iter();
    let writers = webhooks.map(|(configuration, webhook)| format!("webhook {webhook} of {configuration}"));
    let mut writers: Vec<String> = writers.collect();
    if writers.is_empty() {
        writers.push("a mutating policy".to_owned());
    }
    let subject = item.reference();
    let summary = format!("a webhook or policy restores finalizer {name} of {subject} when it is removed");
    let key = CauseKey::with(REFUSED, subject.clone(), name);
    Ok(draft.add(
        Cause::new(key, vec![subject], summary)
            .evidence([format!("possible source: {}", writers.join(", "))])
            .remedies([Remedy::by_hand(Force::Repair, ASK_ITS_OWNER)]),
    ))
}

/// For another reason: an admission plugin of the API server itself, for example.
fn refused(draft: &mut Draft, item: Item<'_>, message: &str) -> CauseKey {
    let subject = item.reference();
    let summary = format!("cannot change {subject}: the API server refuses it");
    let way = "fix the error that the API server reports; finalize never bypasses it";
    draft.add(
        Cause::new(CauseKey::new(REFUSED, subject.clone()), vec![subject], summary)
            .evidence([message.to_owned()])
            .remedies([Remedy::by_hand(Force::Repair, way)]),
    )
}

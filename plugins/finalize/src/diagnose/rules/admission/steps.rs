//! A webhook that fails a step of finalize is a cause too, and comes before that step.

use upkeep::{node::LEASE_NAMESPACE, report::ObjRef};

use super::{Request, not_answered};
use crate::{
    diagnose::{Cause, CauseKey, Draft, Lookup},
    facts::{Item, Key, Object, Query, Refusal},
    remedy::Fix,
};

/// Adds these webhooks. A cause without another step waits for them.
pub fn blocked_steps(lookup: &Lookup<'_>, draft: &mut Draft) {
    let mut blocked: Vec<(Cause, Fix, Failed<'_>)> = Vec::new();
    for cause in draft.causes.values() {
        for fix in cause.remedies.iter().filter_map(|remedy| remedy.fix.as_ref()) {
            blocked.extend(failed(lookup, fix).map(|failed| (cause.clone(), fix.clone(), failed)));
        }
    }
    for (cause, fix, failed) in blocked {
        let webhook: Option<CauseKey> = add_webhook(lookup, draft, &fix, &failed, &cause.holds);
        let Some(cause) = draft.causes.get_mut(&cause.key) else {
            continue;
        };
        let is_only: bool = cause.remedies.iter().filter(|remedy| remedy.fix.is_some()).count() == 1;
        match webhook.filter(|webhook| is_only && *webhook != cause.key) {
            Some(webhook) => cause.behind.push(webhook),
            None => {
                let steps = cause
                    .remedies
                    .extract_if(.., |remedy| remedy.fix.as_ref() == Some(&fix));
                let lines = steps.map(|step| format!("webhook {} blocks this step: {}", failed.webhook, step.text));
                cause.evidence.extend(lines);
            }
        }
    }
}

/// A request for an object that a webhook has not answered.
struct Failed<'a> {
    key: Key,
    webhook: &'a str,
    why: &'a str,
}

fn failed<'a>(lookup: &Lookup<'a>, fix: &Fix) -> Option<Failed<'a>> {
    let read = |key: Key, message: &'a str| match Refusal::read(message) {
        Refusal::WebhookFailed { webhook, why } => Some(Failed { key, webhook, why }),
        _ => None,
    };
    let tried = |key: Key| read(key.clone(), &lookup.failure(&Query::DryTouch(key))?.message);
    match fix {
        // A removal has its own dry run, and no webhook reviews the configurations of webhooks.
        Fix::RemoveFinalizer { .. } | Fix::BypassWebhook { .. } => None,
        Fix::TaintOutOfService { node, .. } if !lookup.facts.powered_off.contains(node) => None,
        // An old Lease proves nothing while no kubelet can renew it.
        Fix::TaintOutOfService { node, .. } => tried(fix.key()).or_else(|| tried(Key::of_lease(LEASE_NAMESPACE, node))),
        // These are not tried in advance: a policy may deny the trial and allow the step, and some webhooks act on the
        // dry run of an eviction.
        Fix::ScaleUp { .. }
        | Fix::ServeVersion { .. }
        | Fix::BypassConversion { .. }
        | Fix::UnblockOwner { .. }
        | Fix::Evict { .. }
        | Fix::DeleteAgain { .. }
        | Fix::DeleteInVersion { .. }
        | Fix::AbandonContent { .. }
        | Fix::RemoveNamespaceFinalizer { .. } => read(fix.key(), &lookup.facts.refused.get(&fix.key())?.message),
    }
}

/// Nothing if the webhook has changed, and the API server has not noticed yet.
fn add_webhook(
    lookup: &Lookup<'_>,
    draft: &mut Draft,
    fix: &Fix,
    failed: &Failed<'_>,
    holds: &[ObjRef],
) -> Option<CauseKey> {
    let kind = lookup
        .discovery()
        .versions(&failed.key.group, &failed.key.plural)
        .next()?;
    let object: Object = lookup.typed(&failed.key).ok()?.ok()?;
    let right = fix.right();
    // Controllers and kubelets complete these steps, so a bypass for this user is not enough.
    let needs_others: bool = matches!(fix, Fix::TaintOutOfService { .. } | Fix::ScaleUp { .. });
    let request = Request {
        item: Item::new(kind, &object),
        verb: match right.verb {
            "create" => "CREATE",
            "delete" => "DELETE",
            _ => "UPDATE",
        },
        subresource: right.subresource,
        users: (!needs_others).then_some(&[]),
    };
    let key: CauseKey = not_answered(lookup, draft, &request, failed.webhook, failed.why).ok()??;
    let (cause, changed) = (draft.causes.get_mut(&key)?, request.item.reference());
    cause
        .holds
        .retain(|held| !holds.contains(held) && (*held != changed || object.is_deleting()));
    cause.holds.extend_from_slice(holds);
    let line = format!("it blocks a step that needs {changed}");
    cause
        .evidence
        .extend(Some(line).filter(|line| !cause.evidence.contains(line)));
    Some(key)
}

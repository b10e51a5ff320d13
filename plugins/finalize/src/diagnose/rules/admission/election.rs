//! A dead webhook for all kinds also stops kube-controller-manager, which can no longer renew its Lease.

use serde_json::Value;
use upkeep::webhooks::{Match, covers};

use super::{matches, refusal};
use crate::{
    diagnose::{Answered, CauseKey, Draft, Lookup},
    facts::{Item, Key, Object, Query, Refusal},
};

const LEASES: &str = "leases.coordination.k8s.io";

fn lease() -> Key {
    Key::namespaced(
        "coordination.k8s.io",
        "leases",
        "kube-system",
        "kube-controller-manager",
    )
}

/// Whether the webhook certainly reviews each renewal of that Lease.
pub fn reviews_renewal(lookup: &Lookup<'_>, entry: &Value) -> Answered<bool> {
    let Some(kind) = lookup
        .discovery()
        .find(LEASES)
        .filter(|kind| covers(entry, kind, "", "UPDATE"))
    else {
        return Ok(false);
    };
    match lookup.typed::<Object>(&lease())? {
        Ok(lease) => Ok(matches(lookup, entry, Item::new(kind, &lease), "UPDATE")? == Match::Yes),
        Err(_) => Ok(false),
    }
}

/// Adds the webhook that fails a dry run of the renewal.
pub fn failed_renewal(lookup: &Lookup<'_>, draft: &mut Draft) -> Option<CauseKey> {
    let kind = lookup.discovery().find(LEASES)?;
    let object: Object = lookup.typed(&lease()).ok()?.ok()?;
    let message = &lookup.failure(&Query::DryTouch(lease()))?.message;
    matches!(Refusal::read(message), Refusal::WebhookFailed { .. })
        .then(|| refusal(lookup, draft, Item::new(kind, &object), "UPDATE", message))?
}

/// Whether this run bypasses such a webhook.
pub fn is_renewal_unblocked(lookup: &Lookup<'_>) -> Answered<bool> {
    for (key, webhook) in &lookup.facts.bypassed {
        let entries = lookup.raw(key)?.ok().and_then(|found| found["webhooks"].as_array());
        for entry in entries
            .into_iter()
            .flatten()
            .filter(|entry| entry["name"] == webhook.as_str())
        {
            if entry["failurePolicy"] == "Ignore" && reviews_renewal(lookup, entry)? {
                return Ok(true);
            }
        }
    }
    Ok(false)
}

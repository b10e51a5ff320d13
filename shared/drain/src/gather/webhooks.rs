//! Reads admission webhooks that review new pods, or requests of the drain.

use k8s_openapi::{
    api::admissionregistration::v1::{MutatingWebhookConfiguration, ValidatingWebhookConfiguration},
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
use serde::Serialize;

use upkeep::{
    Result,
    report::{ObjRef, Seen},
};

use super::{Lists, services::service_in};
use crate::facts::{Review, Webhook};

const VALIDATING: &str = "validatingwebhookconfiguration.admissionregistration.k8s.io";
const MUTATING: &str = "mutatingwebhookconfiguration.admissionregistration.k8s.io";

/// Validating and mutating webhooks. `services` adds their endpoints.
pub async fn webhooks(lists: &Lists) -> Result<Seen<Vec<Webhook>>> {
    let validating = |object: ValidatingWebhookConfiguration| of(VALIDATING, object.metadata, object.webhooks);
    let mutating = |object: MutatingWebhookConfiguration| of(MUTATING, object.metadata, object.webhooks);
    let both = match futures::try_join!(lists.seen_all(validating), lists.seen_all(mutating))? {
        (Seen::Known(validating), Seen::Known(mutating)) => Seen::Known([validating, mutating].concat()),
        (unknown @ Seen::Unknown { .. }, _) | (_, unknown) => unknown,
    };
    Ok(both.map(|hooks| hooks.concat()))
}

/// Those of one configuration.
fn of(kind: &str, metadata: ObjectMeta, webhooks: Option<Vec<impl Serialize>>) -> Vec<Webhook> {
    let (name, uid) = (metadata.name.unwrap_or_default(), metadata.uid.unwrap_or_default());
    let entries = webhooks.into_iter().flatten();
    let entries = entries.filter_map(|webhook| serde_json::to_value(webhook).ok());
    let webhooks = entries.map(|entry| Webhook {
        configuration: ObjRef::cluster(kind, &name, &uid),
        name: entry["name"].as_str().unwrap_or_default().to_owned(),
        mutating: kind == MUTATING,
        fails_closed: entry["failurePolicy"] != "Ignore",
        service: service_in(&entry["clientConfig"]),
        backends: Seen::default(),
        entry,
    });
    let matters = |hook: &Webhook| {
        Review::START
            .into_iter()
            .chain(Review::DRAIN)
            .any(|review| hook.reviews(review))
    };
    webhooks.filter(matters).collect()
}

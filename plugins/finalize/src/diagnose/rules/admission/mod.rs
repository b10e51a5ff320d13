//! A request that the API server refuses: a webhook that does not respond, a denial, an invalid object.

mod backend;
mod call;
mod denied;
pub mod election;
mod invalid;
mod matching;
mod steps;
mod webhooks;

use serde_json::Value;
use upkeep::{
    client::Feature,
    finding::Finding,
    report::ObjRef,
    webhooks::{Backend, covers},
};

pub use self::{
    backend::backend_state,
    call::Call,
    denied::{ASK_ITS_OWNER, denied},
    invalid::{can_be_filled, invalid, mutating_webhooks},
    matching::matches,
    steps::blocked_steps,
    webhooks::{FailedWebhook, configurations as webhook_configurations, entries, failed_webhook},
};
use crate::{
    diagnose::{Actor, Answered, Cause, CauseKey, Draft, Liveness, Lookup, WRITTEN_BACK},
    facts::{Item, Key, Refusal, SYSTEM, last_writer},
    remedy::{Fix, Force, Remedy},
};

/// API group of the configurations of webhooks and of policies.
pub const GROUP: &str = "admissionregistration.k8s.io";
/// The users that delete the content of a namespace, whatever finalizers there are. The controllers in
/// kube-controller-manager have users of their own, or share the user of that program.
const DELETERS: [&str; 4] = [
    "system:kube-controller-manager",
    "system:serviceaccount:kube-system:generic-garbage-collector",
    "system:serviceaccount:kube-system:namespace-controller",
    "system:serviceaccount:kube-system:pod-garbage-collector",
];

/// A request that was refused.
#[derive(Clone, Copy)]
pub struct Request<'a> {
    pub item: Item<'a>,
    /// The operation of the admission request: `DELETE`, `UPDATE`.
    pub verb: &'a str,
    /// Empty for the object itself.
    pub subresource: &'a str,
    /// Other users that must not be refused: those of a controller that is alive. Nothing if one is alive and its user
    /// is unknown.
    pub users: Option<&'a [String]>,
}

/// Adds the cause of a refused deletion or change, if there is one. `message` is that of the API server.
pub fn refusal(lookup: &Lookup<'_>, draft: &mut Draft, item: Item<'_>, verb: &str, message: &str) -> Option<CauseKey> {
    let request = Request {
        item,
        verb,
        subresource: "",
        users: Some(&[]),
    };
    let subject = item.reference();
    let cause = match Refusal::read(message) {
        Refusal::WebhookFailed { webhook, why } => not_answered(lookup, draft, &request, webhook, why),
        // The result of the real request can only be predicted if the webhook has no backend.
        Refusal::NoDryRun { webhook } => {
            let why = "it has side effects, so the API server does not call it during a dry run";
            let failed = failed_webhook(lookup, draft, &request, webhook, "");
            failed.and_then(|failed| match failed {
                Some(failed) => down(lookup, draft, &request, webhook, &failed, why).map(Some),
                None => Ok(None),
            })
        }
        Refusal::DeniedByWebhook { .. } | Refusal::DeniedByPolicy { .. } => {
            Ok(denied(lookup, draft, subject, verb, message))
        }
        Refusal::Invalid if verb == "UPDATE" => invalid(lookup, draft, item, message).map(Some),
        Refusal::Invalid | Refusal::Conversion | Refusal::Other => {
            let evidence = format!("the API server refuses {verb} of {subject}: {message}");
            draft
                .notes
                .push(Finding::warning("not-allowed", evidence).about([subject]));
            Ok(None)
        }
    };
    cause.ok().flatten()
}

/// A webhook that does not respond holds everything that it has to review.
pub fn not_answered(
    lookup: &Lookup<'_>,
    draft: &mut Draft,
    request: &Request<'_>,
    webhook: &str,
    why: &str,
) -> Answered<Option<CauseKey>> {
    match failed_webhook(lookup, draft, request, webhook, why)? {
        Some(failed) => down(lookup, draft, request, webhook, &failed, why).map(Some),
        None => Ok(None),
    }
}

fn down(
    lookup: &Lookup<'_>,
    draft: &mut Draft,
    request: &Request<'_>,
    webhook: &str,
    failed: &FailedWebhook,
    why: &str,
) -> Answered<CauseKey> {
    let configuration = &failed.configuration;
    let is_dead = failed.is_dead();
    let mut evidence = vec![why.to_owned()];
    let mut remedies = vec![repair(failed)];
    let mut id = "webhook-down";
    if let Some(line) = written_back(lookup, request, webhook, failed)? {
        id = WRITTEN_BACK;
        evidence.push(line);
        let way = format!("suspend the GitOps controller or operator that restores {configuration}, then re-run");
        remedies.push(Remedy::by_hand(Force::Neutralise, way));
    } else if is_dead && election::reviews_renewal(lookup, &failed.entry)? {
        evidence.push("it also reviews the Lease of kube-controller-manager, which stops without it".to_owned());
        remedies.push(ignore_failures(configuration, webhook));
    } else if is_dead {
        // A bypass for some users needs the name of this one, and the webhook may fail the request for that, too.
        let review = lookup.discovery().find("selfsubjectreviews.authentication.k8s.io");
        let hides_user = review.is_some_and(|kind| covers(&failed.entry, kind, "", "CREATE"));
        let request = Request {
            users: request.users.filter(|_| !hides_user),
            ..*request
        };
        remedies.push(bypass(lookup, &request, configuration, webhook));
    }
    let summary = format!(
        "webhook {webhook} of {configuration} {}, so the API server refuses {}",
        failed.call.says(),
        request.verb
    );
    let liveness = match is_dead {
        true => Liveness::Dead,
        false => Liveness::Unknown,
    };
    let key = CauseKey::with(id, configuration.clone(), webhook);
    Ok(draft.add(
        Cause::new(key, vec![request.item.reference()], summary)
            .evidence(evidence)
            .actor(Actor::new(failed.backend.to_string(), liveness, &failed.evidence))
            .remedies(remedies),
    ))
}

fn repair(failed: &FailedWebhook) -> Remedy {
    let backend = &failed.backend;
    let text = match (failed.call, backend) {
        (Call::Untrusted, _) => format!("renew the certificate of {backend}, or correct the caBundle of the webhook"),
        (Call::NoReview, _) => {
            format!("find out why {backend} returns this response; it is up, so finalize does not bypass it")
        }
        (_, Backend::Service { .. }) if failed.liveness == Liveness::Dead => format!("restore {backend} and its pods"),
        (_, Backend::Url(_)) if failed.is_dead() => format!("restore the server at {backend}"),
        _ => format!(
            "find out why {backend} does not respond to this request; it may respond to others, so finalize does not \
             bypass it"
        ),
    };
    Remedy::by_hand(Force::Repair, text)
}

/// The evidence that another user or controller has restored the configuration after this run had bypassed the webhook.
fn written_back(
    lookup: &Lookup<'_>,
    request: &Request<'_>,
    webhook: &str,
    failed: &FailedWebhook,
) -> Answered<Option<String>> {
    let key = configuration_key(&failed.configuration);
    let entry = &failed.entry;
    let name = request.item.namespace.as_ref().unwrap_or(&request.item.name);
    let selector = entry["namespaceSelector"].to_string();
    let is_bypassed = matching::is_bypassed(entry, name)
        || (selector.contains("\"NotIn\"") && selector.contains(&Value::from(name.as_str()).to_string()))
        || entry["failurePolicy"] == "Ignore";
    let was_bypassed = lookup.facts.bypassed.contains(&(key.clone(), webhook.to_owned()));
    if is_bypassed || !was_bypassed {
        return Ok(None);
    }
    let hint = lookup
        .raw(&key)?
        .ok()
        .and_then(last_writer)
        .map_or(String::new(), |by| format!(" (according to its managedFields: {by})"));
    let configuration = &failed.configuration;
    Ok(Some(format!(
        "this run bypassed the webhook, but another user or controller has restored {configuration}{hint}"
    )))
}

fn configuration_key(configuration: &ObjRef) -> Key {
    Key::cluster(GROUP, &format!("{}s", configuration.kind), &configuration.name)
}

/// The narrowest bypass: the webhook still reviews everything except the requests of these users in this namespace.
fn bypass(lookup: &Lookup<'_>, request: &Request<'_>, configuration: &ObjRef, webhook: &str) -> Remedy {
    let item = request.item;
    let itself = item.key().is_namespace().then_some(&item.name);
    let namespace = item.namespace.as_ref().or(itself).cloned();
    let users = request
        .users
        .filter(|_| Feature::MatchConditions.is_in(lookup.facts.release));
    let users = users.map(|more| {
        let deleters = DELETERS.iter().map(ToString::to_string);
        let mut users: Vec<String> = deleters.chain(more.iter().cloned()).collect();
        users.sort_unstable();
        users.dedup();
        users
    });
    let place = match &namespace {
        Some(namespace) => format!("in namespace {namespace}"),
        None => format!("for {}", item.reference()),
    };
    let text = match (&users, &namespace) {
        (Some(users), _) => {
            let more = users.iter().filter(|user| !DELETERS.contains(&user.as_str()));
            let more: String = more.map(|user| format!(", {user}")).collect();
            format!(
                "bypass webhook {webhook} {place} until the run ends, only for you{more} and the controllers that \
                 delete objects"
            )
        }
        // No selector can name a namespace there. Those of the cluster itself get no bypass, so also no wider one.
        (None, Some(name))
            if Feature::NamespaceNameLabel.is_missing(lookup.facts.release) && !SYSTEM.contains(&name.as_str()) =>
        {
            return ignore_failures(configuration, webhook);
        }
        (None, Some(_)) => {
            format!("bypass webhook {webhook} {place} until the run ends, for all users and controllers")
        }
        (None, None) => return ignore_failures(configuration, webhook),
    };
    let fix = Fix::BypassWebhook {
        key: configuration_key(configuration),
        uid: configuration.uid.clone(),
        webhook: webhook.to_owned(),
        object: (namespace.is_none() && users.is_some()).then(|| item.key()),
        namespace,
        users,
    };
    Remedy::fix(Force::Neutralise, text, fix)
}

/// The widest bypass.
fn ignore_failures(configuration: &ObjRef, webhook: &str) -> Remedy {
    let text = format!(
        "set failurePolicy of webhook {webhook} to Ignore until the run ends, for all users and the whole cluster"
    );
    let fix = Fix::BypassWebhook {
        key: configuration_key(configuration),
        uid: configuration.uid.clone(),
        webhook: webhook.to_owned(),
        object: None,
        namespace: None,
        users: None,
    };
    Remedy::fix(Force::Neutralise, text, fix)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::diagnose::testing::{Cluster, check, service, webhook};

    const DOWN: &str = "Internal error occurred: failed calling webhook \"w.example.com\": failed to call webhook: Post \
                        \"https://w.ops.svc:443/\": service \"w\" not found";

    #[test]
    fn a_deletion_that_needs_a_webhook() {
        let cluster = |message: &str| {
            let configuration = json!({"metadata": {"name": "c"}, "webhooks": [webhook("w.example.com")]});
            Cluster::of("configmaps", json!({"metadata": {"name": "x"}}))
                .with("validatingwebhookconfigurations", configuration)
                .refuses("delete", 500, message)
        };
        let no_dry_run = "admission webhook \"w.example.com\" does not support dry run";
        let another = DOWN.replace("w.example.com", "gone.example.com");
        let mut bypassed = cluster(DOWN);
        let key = Key::cluster(GROUP, "validatingwebhookconfigurations", "c");
        bypassed.facts.bypassed.insert((key, "w.example.com".to_owned()));
        check([
            (
                "nothing is behind it",
                cluster(DOWN),
                &["webhook-down (Dead): BypassWebhook"],
            ),
            (
                "it is up",
                cluster(DOWN).with_all(service(true)),
                &["webhook-down (Unknown)"],
            ),
            (
                "unreadable",
                cluster(DOWN).forbids("get services"),
                &["webhook-down (Unknown)"],
            ),
            (
                "no dry run, and nothing is behind it",
                cluster(no_dry_run),
                &["webhook-down (Dead): BypassWebhook"],
            ),
            ("it was removed", cluster(&another), &["progressing configmap shop/x"]),
            ("its bypass was undone", bypassed, &["written-back (Dead)"]),
        ]);
    }
}

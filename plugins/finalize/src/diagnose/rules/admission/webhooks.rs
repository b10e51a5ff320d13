//! The webhook that the API server could not call: which one it is, and whether it responds to any request.

use serde_json::Value;
use upkeep::{
    discovery::Kind,
    report::ObjRef,
    webhooks::{Backend, Match, covers},
};

use super::{Call, GROUP, Request, backend_state, matching::matches_part};
use crate::{
    diagnose::{Answered, Draft, Liveness, Lookup},
    facts::{Query, reference},
};

pub struct FailedWebhook {
    pub configuration: ObjRef,
    /// Its entry in the configuration.
    pub entry: Value,
    pub backend: Backend,
    /// Of the backend.
    pub liveness: Liveness,
    pub evidence: String,
    /// The result of the call.
    pub call: Call,
    /// The message names its address, or none.
    is_called: bool,
}

impl FailedWebhook {
    /// Whether no request gets a response. The result of a call is evidence only for the address that was called.
    pub fn is_dead(&self) -> bool {
        let is_service = matches!(self.backend, Backend::Service { .. });
        (self.is_called || is_service) && self.call.is_dead(self.liveness, is_service)
    }

    pub fn is(&self, configuration: &ObjRef, entry: &Value) -> bool {
        self.configuration == *configuration && self.entry["name"] == entry["name"]
    }

    /// Whether it reviews changes of the subresource `status` as well.
    pub fn reviews_status(&self, kind: &Kind) -> bool {
        covers(&self.entry, kind, "status", "UPDATE")
    }
}

/// Finds the webhook that did not respond to a request. Nothing if it was changed: the API server takes a moment to
/// notice that.
pub fn failed_webhook(
    lookup: &Lookup<'_>,
    draft: &mut Draft,
    request: &Request<'_>,
    webhook: &str,
    why: &str,
) -> Answered<Option<FailedWebhook>> {
    let Some((configuration, entry)) = find(lookup, request, webhook, why)? else {
        let text = format!("webhook {webhook} has changed, but the API server has not noticed yet");
        draft.add_progressing(request.item.reference(), &text);
        return Ok(None);
    };
    let Some(backend) = Backend::of(&entry["clientConfig"]) else {
        return Ok(None);
    };
    let (liveness, evidence) = backend_state(lookup, &backend)?;
    Ok(Some(FailedWebhook {
        configuration,
        entry,
        liveness,
        evidence,
        call: Call::of(why),
        is_called: is_called(&backend, why),
        backend,
    }))
}

/// Several configurations may have a webhook of this name. The best match is the one whose address the message names,
/// then one that reviews the request, then one with a dead backend.
fn find(lookup: &Lookup<'_>, request: &Request<'_>, webhook: &str, why: &str) -> Answered<Option<(ObjRef, Value)>> {
    let mut best: Option<((bool, Match, bool), ObjRef, Value)> = None;
    for (configuration, entry) in entries(lookup)? {
        if entry["name"] != webhook {
            continue;
        }
        let reviews = matches_part(lookup, &entry, request.item, request.subresource, request.verb)?;
        if reviews == Match::No {
            continue;
        }
        let (called, dead) = match Backend::of(&entry["clientConfig"]) {
            Some(backend) => (
                is_called(&backend, why),
                backend_state(lookup, &backend)?.0 == Liveness::Dead,
            ),
            None => (false, false),
        };
        let rank = (called, reviews, dead);
        if best.as_ref().is_none_or(|(best, ..)| *best < rank) {
            best = Some((rank, configuration, entry));
        }
    }
    Ok(best.map(|(_, configuration, entry)| (configuration, entry)))
}

fn is_called(backend: &Backend, why: &str) -> bool {
    Call::address(why).is_none_or(|address| backend.is_at(address))
}

/// Every webhook, with its configuration.
pub fn entries(lookup: &Lookup<'_>) -> Answered<Vec<(ObjRef, Value)>> {
    let entries = configurations(lookup)?
        .into_iter()
        .flat_map(|(reference, configuration)| {
            let entries = configuration["webhooks"].as_array().cloned().unwrap_or_default();
            entries.into_iter().map(move |entry| (reference.clone(), entry))
        });
    Ok(entries.collect())
}

/// Every configuration of webhooks that may be listed.
pub fn configurations(lookup: &Lookup<'_>) -> Answered<Vec<(ObjRef, Value)>> {
    // Queried together.
    let lists = ["validatingwebhookconfigurations", "mutatingwebhookconfigurations"]
        .map(|plural| (plural, lookup.all::<Value>(&Query::list(GROUP, plural, None))));
    let mut all = Vec::new();
    for (plural, list) in lists {
        let list = list?.unwrap_or_default().into_iter();
        all.extend(list.map(|configuration| (reference(plural, &configuration), configuration)));
    }
    Ok(all)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use serde_json::json;

    use super::*;
    use crate::{
        diagnose::{
            Unanswered,
            testing::{Cluster, deleting, webhook},
        },
        facts::Item,
    };

    const WHY: &str = "Post \"https://w.ops.svc:443/\": service \"w\" not found";

    fn found(cluster: &Cluster) -> Option<(String, Liveness)> {
        let failed = cluster.settle(|lookup| {
            let (kind, object) = lookup.target_object().ok_or(Unanswered)?;
            let request = Request {
                subresource: "",
                item: Item::new(kind, &object),
                verb: "DELETE",
                users: None,
            };
            failed_webhook(lookup, &mut Draft::default(), &request, "w.example.com", WHY)
        });
        failed
            .unwrap()
            .map(|failed| (failed.configuration.name, failed.liveness))
    }

    #[test]
    fn the_webhook_that_reviews_the_request() {
        let cluster = || Cluster::of("configmaps", deleting("x", &[], json!({})));
        let configuration = |name: &str, webhook: &Value| json!({"metadata": {"name": name}, "webhooks": [webhook]});
        let mut of_others = webhook("w.example.com");
        of_others["rules"][0]["resources"] = json!(["secrets"]);
        let all = cluster()
            .with("mutatingwebhookconfigurations", configuration("a", &of_others))
            .with(
                "validatingwebhookconfigurations",
                configuration("b", &webhook("w.example.com")),
            );
        assert_eq!(found(&all), Some(("b".to_owned(), Liveness::Dead)));
        assert_eq!(
            found(&all.forbids("get services")),
            Some(("b".to_owned(), Liveness::Unknown))
        );
        let others = cluster().with("validatingwebhookconfigurations", configuration("a", &of_others));
        assert_eq!(found(&others), None);
        assert_eq!(found(&cluster().forbids("list validatingwebhookconfigurations")), None);
    }
}

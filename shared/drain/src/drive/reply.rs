//! Classifies the server's responses: one status code can mean several things, and the causes distinguish them.

use kube::{Error, core::Status};
use upkeep::error::describe;

use crate::engine::event::Reply;

/// Cause of a 429 from a disruption budget.
const BUDGET: &str = "DisruptionBudget";
/// Cause of a 403 in a namespace that is being deleted.
const NAMESPACE_TERMINATING: &str = "NamespaceTerminating";

/// What a response means to the engine.
pub fn read<T>(result: Result<T, impl Into<Reply>>) -> Reply {
    result.map_or_else(Into::into, |_| Reply::Accepted)
}

/// What an error means to the engine.
pub fn of(error: &Error) -> Reply {
    match error {
        Error::Api(status) => refusal(status),
        // After any other error, the request may still have succeeded.
        error => Reply::Lost(describe(error)),
    }
}

impl From<Error> for Reply {
    fn from(error: Error) -> Self {
        of(&error)
    }
}

fn refusal(status: &Status) -> Reply {
    let text = status.message.clone();
    let details = status.details.as_ref();
    let cause = |wanted: &str| {
        let mut causes = details.into_iter().flat_map(|d| &d.causes);
        causes.find(|c| c.reason == wanted).map(|c| c.message.clone())
    };
    let retry_after = details.map(|d| u64::from(d.retry_after_seconds)).filter(|s| *s > 0);
    if is_admission(&text) {
        return Reply::Denied(text);
    }
    match status.code {
        404 => Reply::NotFound,
        409 => Reply::Conflict(text),
        429 => match cause(BUDGET) {
            None if !text.contains("disruption budget") => Reply::Throttled { retry_after },
            cause => Reply::OverBudget {
                message: cause.filter(|message| !message.is_empty()).unwrap_or(text),
                retry_after,
            },
        },
        403 if cause(NAMESPACE_TERMINATING).is_some() => Reply::NamespaceTerminating,
        403 => Reply::Forbidden(text),
        // The eviction API has no reason for this case, only this message.
        500 if text.contains("more than one PodDisruptionBudget") => Reply::Overlap(text),
        500 | 504 if text.contains("PodDisruptionBudget") && text.contains("conflict") => Reply::Contended(text),
        500..=599 => Reply::Unavailable(text),
        _ => Reply::Rejected(text),
    }
}

/// Whether an admission plugin denied the request, or could not be called. Webhooks choose their own status codes, so
/// only the API server's text around their message identifies them.
fn is_admission(text: &str) -> bool {
    text.contains("admission webhook")
        || text.contains("failed calling webhook")
        || text.contains("ValidatingAdmissionPolicy")
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::json;

    use super::*;

    fn answer(value: serde_json::Value) -> Reply {
        let status: Status = serde_json::from_value(value).unwrap();
        read::<()>(Err(Error::Api(Box::new(status))))
    }

    #[test]
    fn the_same_code_means_several_things() {
        let budget = json!({"code": 429, "message": "Cannot evict pod as it would violate the pod's disruption budget.",
            "details": {"causes": [{"reason": "DisruptionBudget", "message": "The disruption budget b needs 2 healthy pods and has 2 currently"}]}});
        assert_eq!(
            answer(budget),
            Reply::OverBudget {
                message: "The disruption budget b needs 2 healthy pods and has 2 currently".into(),
                retry_after: None
            }
        );
        let slow = json!({"code": 429, "message": "Too many requests", "details": {"retryAfterSeconds": 3}});
        assert_eq!(answer(slow), Reply::Throttled { retry_after: Some(3) });
        let webhook = json!({"code": 429, "message": "admission webhook \"x\" denied the request: migrating"});
        assert!(matches!(answer(webhook), Reply::Denied(_)));
        let overlap = json!({"code": 500, "message": "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support."});
        assert!(matches!(answer(overlap), Reply::Overlap(_)));
        let conflicts =
            json!({"code": 504, "message": "Timeout: couldn't update PodDisruptionBudget \"b\" due to conflicts"});
        assert!(matches!(answer(conflicts), Reply::Contended(_)));
        assert!(matches!(
            answer(json!({"code": 503, "message": "busy"})),
            Reply::Unavailable(_)
        ));
        let ending = json!({"code": 403, "message": "no", "details": {"causes": [{"reason": "NamespaceTerminating"}]}});
        assert_eq!(answer(ending), Reply::NamespaceTerminating);
        assert!(matches!(
            answer(json!({"code": 403, "message": "no"})),
            Reply::Forbidden(_)
        ));
        assert_eq!(answer(json!({"code": 404, "message": "gone"})), Reply::NotFound);
        assert!(matches!(
            answer(json!({"code": 422, "message": "bad"})),
            Reply::Rejected(_)
        ));
    }
}

//! The conditions of a namespace: the result of the last attempt of the namespace controller.

use k8s_openapi::api::core::v1 as core;
use upkeep::finding::Finding;

use super::reference;
use crate::{
    diagnose::{ASK_TO_READ, CONTROLLER_SAYS, Cause, CauseKey, Draft, Lookup, rules},
    remedy::{Force, Remedy},
};

/// How long controllers may take to remove finalizers before these count as a cause, in seconds.
const SETTLED: i64 = 15;
/// Objects have finalizers.
const FINALIZERS_REMAINING: &str = "NamespaceFinalizersRemaining";
/// Objects could not be deleted.
const CONTENT_FAILURE: &str = "NamespaceDeletionContentFailure";
const FAILURES: [&str; 3] = [
    CONTENT_FAILURE,
    "NamespaceDeletionDiscoveryFailure",
    "NamespaceDeletionGroupVersionParsingFailure",
];
const REMAINING: [&str; 2] = ["NamespaceContentRemaining", FINALIZERS_REMAINING];

/// Type and message of the conditions that are True.
fn trouble(namespace: &core::Namespace) -> impl Iterator<Item = (&str, &str)> {
    let conditions = namespace.status.as_ref().and_then(|s| s.conditions.as_ref());
    let conditions = conditions.into_iter().flatten().filter(|c| c.status == "True");
    conditions.map(|c| (c.type_.as_str(), c.message.as_deref().unwrap_or_default()))
}

/// Whether the controller has tried to delete the content, and could not.
pub fn has_failed(namespace: &core::Namespace) -> bool {
    trouble(namespace).any(|(kind, _)| kind == CONTENT_FAILURE)
}

/// Only the conditions show errors of the controller in other namespaces, and requests that it may not make. The rest
/// is quoted if nothing else was found, or if this user may not list everything.
pub fn judge(lookup: &Lookup<'_>, draft: &mut Draft, namespace: &core::Namespace, seconds: i64) {
    let is_blind = !draft.forbidden.is_empty();
    let found_nothing = draft.causes.is_empty();
    let mut quotes = Vec::new();
    let mut waits = false;
    for (kind, message) in trouble(namespace) {
        let is_failure = FAILURES.contains(&kind);
        let is_explained = is_failure
            && (rules::version_gone_elsewhere(lookup, draft, message)
                || rules::controller_refused(lookup, draft, message)
                || (found_nothing && rules::conversion_elsewhere(lookup, draft, message)));
        if is_explained {
            continue;
        }
        if (is_failure && (found_nothing || is_blind)) || (is_blind && REMAINING.contains(&kind)) {
            waits |= is_failure || kind == FINALIZERS_REMAINING;
            quotes.push(format!("the namespace controller reports: {message}"));
        }
    }
    // Waiting would not show what this user may not see.
    if is_blind && waits && seconds > SETTLED && draft.causes.is_empty() {
        let subject = reference(namespace);
        let summary = "you are not allowed to see what holds the namespace";
        let way = format!("{ASK_TO_READ}, then re-run; or ask a user who has it to run the same command");
        draft.add(
            Cause::new(CauseKey::new("unread", subject.clone()), vec![subject], summary)
                .evidence(quotes)
                .remedies([Remedy::by_hand(Force::Repair, way)]),
        );
        return;
    }
    draft.notes.extend(quotes.into_iter().map(|quote| {
        let mut note = Finding::warning(CONTROLLER_SAYS, quote);
        note.subjects.push(reference(namespace));
        note
    }));
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::diagnose::testing::{Cluster, check, deleting, lease};

    #[test]
    fn what_the_namespace_controller_has_written() {
        let cluster = |kind: &str, message: &str| {
            let condition = json!({"type": kind, "status": "True", "message": message});
            let fields = json!({"spec": {"finalizers": ["kubernetes"]}, "status": {"conditions": [condition]}});
            Cluster::of("namespaces", deleting("shop", &[], fields)).with("leases", lease("kube-controller-manager", 1))
        };
        let failed = || cluster(CONTENT_FAILURE, "unexpected EOF");
        let remaining = || cluster(FINALIZERS_REMAINING, "example.com/f in 1 resource instances");
        let held = deleting("x", &["example.com/f"], json!({}));
        check([
            ("nothing else was found", failed(), &["note controller-says"]),
            (
                "the cause was found",
                failed().with("configmaps", held),
                &["finalizer (Unknown): RemoveFinalizer"],
            ),
            ("something remains", remaining(), &[]),
            (
                "something remains that this user may not see",
                remaining().forbids("list orders"),
                &["unread", "note unseen"],
            ),
        ]);
    }
}

//! A kind that cannot be listed: its objects hold the namespace.

use upkeep::{discovery::Kind, finding::Finding};

use super::{
    conversion,
    storage::{is_unreadable, unreadable, version_gone, version_missing},
};
use crate::{
    diagnose::{Answered, Draft, Lookup},
    facts::{ApiFailure, Object},
};

/// Adds the cause. If the conversion webhook is why, the objects are listed in the version in which they are stored.
pub fn unlisted<'a>(
    lookup: &Lookup<'a>,
    draft: &mut Draft,
    kind: &Kind,
    namespace: Option<&str>,
    failure: &ApiFailure,
) -> Answered<&'a [Object]> {
    let message = &failure.message;
    if failure.is_not_found() || failure.code == 405 {
        return Ok(&[]);
    }
    let resource = kind.resource();
    if version_gone(message).is_none() && message.contains("conversion webhook for") {
        return conversion::failed(lookup, draft, kind, namespace, message);
    }
    draft.unlisted.insert(resource.clone());
    if version_gone(message).is_some() {
        version_missing(lookup, draft, kind, message)?;
    } else if is_unreadable(failure) {
        unreadable(draft, kind, namespace, None, message);
    } else if failure.code == 403 {
        draft.forbidden.insert(resource, message.clone());
    } else {
        let evidence = format!("cannot list {resource}: {message}");
        draft.notes.push(Finding::warning("unseen", evidence));
    }
    Ok(&[])
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::diagnose::testing::{Cluster, check, deleting, lease};

    #[test]
    fn kinds_that_cannot_be_listed() {
        let cluster = |code: u16, message: &str| {
            let target = deleting("shop", &[], json!({"spec": {"finalizers": ["kubernetes"]}}));
            Cluster::of("namespaces", target)
                .with("leases", lease("kube-controller-manager", 1))
                .with(
                    "customresourcedefinitions",
                    json!({"metadata": {"name": "orders.shop.example.com"}}),
                )
                .refuses("list orders", code, message)
        };
        let gone = "request to convert CR from an invalid group/version: shop.example.com/v1alpha1";
        check([
            ("no such kind", cluster(404, "not found"), &[]),
            ("it has no list", cluster(405, "not allowed"), &[]),
            (
                "its version is gone",
                cluster(500, gone),
                &["version-gone: ServeVersion, AbandonContent"],
            ),
            (
                "it is damaged",
                cluster(500, "unexpected EOF"),
                &["unreadable: AbandonContent"],
            ),
            ("no right", cluster(403, "you may not"), &["note unseen"]),
            (
                "the server is busy",
                cluster(503, "etcdserver: leader changed"),
                &["note unseen"],
            ),
        ]);
    }
}

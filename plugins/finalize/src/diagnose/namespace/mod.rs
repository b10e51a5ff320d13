//! What holds a namespace. Its conditions are evidence, never the truth: since Kubernetes 1.33 all five report success
//! while pods hold it (kubernetes#138208). So the content is listed.

mod conditions;
mod content;
mod finalizers;
mod preflight;
mod unlisted;

use k8s_openapi::api::core::v1 as core;
use upkeep::report::ObjRef;

pub use self::{finalizers::disarmed, unlisted::leave_behind};

use self::content::Content;
use super::{Answered, Draft, Lookup, State, rules};
use crate::facts::{Item, Query};

/// How long the namespace controller may take to start deleting the content, in seconds: it waits 5 s.
const BEGINS: i64 = 10;

/// In the order in which the namespace controller works.
pub fn judge(lookup: &Lookup<'_>, draft: &mut Draft) -> Answered<State> {
    let namespace = match lookup.typed::<core::Namespace>(lookup.target())? {
        Ok(namespace) => namespace,
        Err(failure) if failure.is_not_found() => return Ok(State::Gone),
        Err(failure) => return Ok(State::Unreadable(failure.clone())),
    };
    let Some(deletion) = &namespace.metadata.deletion_timestamp else {
        draft.notes.extend(disarmed(&namespace, "this namespace"));
        let refused = lookup.failure(&Query::DryDelete(lookup.target().clone()));
        if let Some(failure) = refused.filter(|failure| !failure.lacks_right())
            && let Some((kind, object)) = lookup.target_object()
        {
            rules::refusal(lookup, draft, Item::new(kind, &object), "DELETE", &failure.message);
        }
        if lookup.facts.preflight {
            preflight::judge(lookup, draft);
        }
        return Ok(State::NotDeleted);
    };
    let seconds = lookup.seconds_since(deletion.0);
    if lookup.facts.foresees {
        preflight::judge(lookup, draft);
        return Ok(State::Terminating(seconds));
    }
    // Queried together: each notes what it needs to know.
    let content = Content::list(lookup, draft);
    rules::unavailable(lookup, draft);
    rules::namespace_controller(lookup, draft, &namespace, seconds).ok();
    if let Ok(content) = content {
        let has_begun = seconds > BEGINS || conditions::has_failed(&namespace);
        content.judge(lookup, draft, has_begun);
        finalizers::judge(lookup, draft, &namespace, &content);
        conditions::judge(lookup, draft, &namespace, seconds);
        unlisted::offer_to_abandon(lookup, draft, &namespace, &content);
    }
    Ok(State::Terminating(seconds))
}

fn reference(namespace: &core::Namespace) -> ObjRef {
    let meta = &namespace.metadata;
    let text = |value: &Option<String>| value.clone().unwrap_or_default();
    ObjRef::cluster("namespace", &text(&meta.name), &text(&meta.uid))
}

/// `spec.finalizers`.
fn spec_finalizers(namespace: &core::Namespace) -> Vec<&str> {
    let spec = namespace.spec.as_ref();
    let finalizers = spec.and_then(|spec| spec.finalizers.as_ref()).into_iter().flatten();
    finalizers.map(String::as_str).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::diagnose::testing::{Cluster, check, deleting};

    #[test]
    fn the_state_of_a_namespace() {
        let spec = || json!({"spec": {"finalizers": ["kubernetes"]}});
        let deleted = || Cluster::of("namespaces", deleting("shop", &[], spec()));
        let mut living = spec();
        living["metadata"] = json!({"name": "shop"});
        let living = || Cluster::of("namespaces", living.clone());
        assert_eq!(deleted().diagnose().state, State::Terminating(600));
        assert_eq!(living().diagnose().state, State::NotDeleted);
        assert!(matches!(
            deleted().forbids("get namespaces").diagnose().state,
            State::Unreadable(_)
        ));
        let denial = "admission webhook \"w.example.com\" denied the request: no";
        check([
            (
                "a deletion would be denied",
                living().refuses("delete", 403, denial),
                &["denied (Alive)"],
            ),
            ("no right to delete it", living().forbids("delete"), &[]),
        ]);
    }
}

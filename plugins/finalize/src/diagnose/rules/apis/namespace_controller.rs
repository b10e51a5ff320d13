//! The namespace controller in kube-controller-manager: whether it runs, and whether it may write to the namespace.

use k8s_openapi::api::core::v1 as core;
use upkeep::report::ObjRef;

use crate::{
    diagnose::{
        Actor, Answered, Cause, CauseKey, Draft, Liveness, Lookup,
        rules::{admission::election, controller::by_lease, refusal},
    },
    facts::{Item, Query},
    remedy::{Force, Remedy},
    words::age,
};

/// How long the controller may take to write a condition, in seconds.
const WRITES: i64 = 15;

/// `seconds`: since the deletion of the namespace was requested.
pub fn namespace_controller(
    lookup: &Lookup<'_>,
    draft: &mut Draft,
    namespace: &core::Namespace,
    seconds: i64,
) -> Answered<()> {
    let conditions = namespace.status.as_ref().and_then(|s| s.conditions.as_ref());
    let has_worked = conditions.is_some_and(|c| !c.is_empty());
    let (liveness, evidence) = by_lease(lookup, "kube-system", "kube-controller-manager")?;
    if liveness == Liveness::Dead {
        if election::is_renewal_unblocked(lookup)? {
            let subject = ObjRef::cluster("namespace", &lookup.target().name, "");
            let why = "kube-controller-manager can renew its Lease again; its restart can take 5 minutes";
            draft.add_progressing(subject, why);
        } else {
            down(lookup, draft, evidence);
        }
        return Ok(());
    }
    if has_worked || seconds < WRITES {
        return Ok(());
    }
    // It seems to run, but has written nothing: its writes may be refused.
    let Some((kind, object)) = lookup.target_object() else {
        return Ok(());
    };
    match lookup.answer(&Query::DryTouch(lookup.target().clone()))? {
        Err(failure) => {
            refusal(lookup, draft, Item::new(kind, &object), "UPDATE", &failure.message);
        }
        Ok(_) if liveness == Liveness::Unknown => {
            let evidence = format!("{evidence}, and the namespace has no conditions after {}", age(seconds));
            down(lookup, draft, evidence);
        }
        Ok(_) => {}
    }
    Ok(())
}

fn down(lookup: &Lookup<'_>, draft: &mut Draft, evidence: String) {
    let name = "kube-controller-manager";
    let subject = ObjRef::cluster("namespace", &lookup.target().name, "");
    let key = CauseKey::with("controller-down", subject.clone(), name);
    let summary = "kube-controller-manager is not running, so nothing deletes the content of the namespace";
    let way = "start kube-controller-manager: check its static pod or service on the control plane nodes";
    let webhook = election::failed_renewal(lookup, draft);
    draft.add(
        Cause::new(key, vec![subject], summary)
            .behind(webhook)
            .actor(Actor::new(name, Liveness::Dead, evidence))
            .remedies([Remedy::by_hand(Force::Repair, way)]),
    );
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::diagnose::testing::{Cluster, check, deleting, lease};

    #[test]
    fn whether_the_namespace_controller_works() {
        let cluster = || {
            let target = deleting("shop", &[], json!({"spec": {"finalizers": ["kubernetes"]}}));
            Cluster::of("namespaces", target)
        };
        let with_lease = |renewed: i64| cluster().with("leases", lease("kube-controller-manager", renewed));
        let denial = "admission webhook \"w.example.com\" denied the request: no";
        check([
            ("alive", with_lease(1), &[]),
            ("dead", with_lease(600), &["controller-down (Dead)"]),
            (
                "no Lease, and it has written nothing",
                cluster(),
                &["controller-down (Dead)"],
            ),
            (
                "its writes are denied",
                with_lease(1).refuses("update", 403, denial),
                &["denied (Alive)"],
            ),
            ("unreadable", cluster().forbids("get leases"), &[]),
        ]);
    }
}

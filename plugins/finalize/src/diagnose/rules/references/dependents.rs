//! A foreground deletion waits for the dependents of the object.

use upkeep::ui::list;

use super::Kept;
use crate::{
    diagnose::{
        CauseKey, Draft, Link, Liveness, Lookup,
        rules::{cause_of, controller, finalizer, first_finalizers, refusal, removal::Via, waits},
    },
    facts::{Item, Query},
    knowledge::Entry,
    remedy::{Force, Remedy},
};

/// How many dependents are named, and how many of those that are not being deleted are deleted in a dry run.
const SHOWN: usize = 3;

pub fn dependents<'a>(lookup: &Lookup<'a>, draft: &mut Draft, item: Item<'_>, name: &str) -> Kept<'a> {
    // Those of a cluster-scoped owner can be in any namespace.
    let all = lookup.dependents(item.namespace.as_deref())?;
    let Some(dependents) = all.of.get(item.uid.as_str()) else {
        return all.failure.map_or(Ok(false), |failure| Err(failure.into()));
    };
    let mut behind = Vec::<CauseKey>::new();
    let (mut living, mut refused) = (0, None);
    for dependent in dependents {
        if dependent.is_deleting() {
            draft.judge_later(*dependent);
            let finalizers = first_finalizers(lookup, dependent.object);
            behind.extend(finalizers.into_iter().map(|finalizer| cause_of(*dependent, finalizer)));
            draft.links.push(Link {
                owner: cause_of(item, name),
                owner_key: item.key(),
                dependent: dependent.reference(),
                dependent_key: dependent.key(),
                overdue: item.deletion_timestamp.map(|at| lookup.seconds_since(at)),
            });
            continue;
        }
        living += 1;
        if living <= SHOWN
            && let Some(failure) = lookup.failure(&Query::DryDelete(dependent.key()))
            && !failure.lacks_right()
            && !failure.is_not_found()
        {
            refused = refused.or(refusal(lookup, draft, *dependent, "DELETE", &failure.message));
        }
    }
    behind.extend(refused);
    let named = list(dependents.iter().map(Item::reference), SHOWN);
    let summary = format!(
        "{} is deleted in the foreground and waits for {named}",
        item.reference()
    );
    let mut cause = waits(item, name, summary);
    if behind.is_empty() {
        // Nothing holds the dependents, so the garbage collector has to delete them.
        let entry = lookup.entry(name, item.kind);
        let owner = controller::owner(lookup, item, name, entry)?;
        if owner.actor.liveness != Liveness::Alive {
            let steps = entry.into_iter().flat_map(Entry::while_down);
            let right = steps.map(|step| Remedy::by_hand(Force::Repair, step));
            let remove = finalizer::remove(lookup, item, name, entry, Via::Object);
            cause = cause.remedies(right).remedies([remove]);
        }
        cause = cause.actor(owner.actor);
    }
    draft.add(cause.behind(behind));
    Ok(true)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use crate::diagnose::testing::{Cluster, check, deleting, lease};

    #[test]
    fn an_owner_that_waits_for_its_dependents() {
        let owner = |renewed: i64| {
            let owner = deleting("web", &["foregroundDeletion"], json!({}));
            Cluster::of("replicasets", owner).with("leases", lease("kube-controller-manager", renewed))
        };
        let owned = |mut object: Value| {
            object["metadata"]["ownerReferences"] = json!([{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web",
                "uid": "web", "blockOwnerDeletion": true}]);
            object
        };
        let living = || owned(json!({"metadata": {"name": "a"}}));
        let held = owned(deleting("a", &["example.com/f"], json!({})));
        let denial = "admission webhook \"guard.example.com\" denied the request: no";
        check([
            ("none", owner(1), &["finalizer (Alive): RemoveFinalizer"]),
            (
                "one that nothing holds",
                owner(1).with("configmaps", living()),
                &["finalizer (Alive)"],
            ),
            (
                "one that is not deleted",
                owner(600).with("configmaps", living()),
                &["finalizer (Dead): RemoveFinalizer"],
            ),
            (
                "one with a finalizer",
                owner(1).with("configmaps", held),
                &["finalizer (Unknown): RemoveFinalizer", "finalizer -> finalizer"],
            ),
            (
                "one whose deletion is denied",
                owner(1)
                    .with("configmaps", living())
                    .refuses("delete configmaps", 403, denial),
                &["denied (Alive)", "finalizer -> denied"],
            ),
            (
                "unreadable",
                owner(1).forbids("list configmaps"),
                &["finalizer (Unreadable): RemoveFinalizer"],
            ),
        ]);
    }
}

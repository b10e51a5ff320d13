//! The objects in a namespace.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    diagnose::{Answered, Draft, Lookup, rules},
    facts::{Item, Query, is_content},
};

/// How many objects of one kind are deleted in a dry run.
const TRIED: usize = 20;

pub struct Content<'a> {
    pub items: Vec<Item<'a>>,
}

impl<'a> Content<'a> {
    /// Lists every kind that the namespace controller would delete. A kind that cannot be listed is a cause of its own.
    pub fn list(lookup: &Lookup<'a>, draft: &mut Draft) -> Answered<Self> {
        let namespace = lookup.target().name.as_str();
        let mut items = Vec::new();
        let mut complete = Ok(());
        let (mut names, mut repeated) = (BTreeSet::<&String>::new(), BTreeSet::<&String>::new());
        let kinds = lookup.discovery().preferred();
        for kind in kinds.filter(|kind| kind.namespaced && is_content(kind)) {
            repeated.extend(names.replace(&kind.kind));
            let objects = match lookup.metadata(&Query::metadata(kind, Some(namespace))) {
                Ok(Err(failure)) => rules::unlisted(lookup, draft, kind, Some(namespace), failure),
                Ok(Ok(objects)) => Ok(objects),
                Err(unanswered) => Err(unanswered),
            };
            match objects {
                Ok(objects) => items.extend(objects.iter().map(|object| Item::new(kind, object))),
                Err(unanswered) => complete = Err(unanswered),
            }
        }
        // Two groups can serve the same objects, as those of OpenShift and RBAC do.
        let mut known = BTreeSet::new();
        let may_repeat = |item: &Item<'_>| repeated.contains(&item.kind.kind) && !item.uid.is_empty();
        items.retain(|item| !may_repeat(item) || known.insert((&item.kind.kind, &item.object.uid)));
        complete.map(|()| Self { items })
    }

    /// Pods are deleted first. While there are any, nothing else is (KEP-5080).
    pub fn judge(&self, lookup: &Lookup<'a>, draft: &mut Draft, has_begun: bool) {
        let pods_first = self.items.iter().any(|item| item.kind.is("", "Pod"));
        let mut tried = BTreeMap::<String, usize>::new();
        for item in &self.items {
            draft.not_started.has_finalizers |= !item.is_deleting() && !item.finalizers.is_empty();
            let is_waiting = !has_begun || (pods_first && !item.kind.is("", "Pod"));
            if item.is_deleting() {
                rules::judge(lookup, draft, *item);
            } else if is_waiting || !is_among(&mut tried, *item, TRIED) || !refused(lookup, draft, *item) {
                draft.not_started.add(*item);
            }
        }
    }
}

/// Whether the item is among the first of its kind.
pub fn is_among(seen: &mut BTreeMap<String, usize>, item: Item<'_>, most: usize) -> bool {
    let count = seen.entry(item.kind.resource()).or_default();
    *count += 1;
    *count <= most
}

/// An object that should have been deleted by now. Adds the cause if a dry run of its deletion fails.
fn refused(lookup: &Lookup<'_>, draft: &mut Draft, item: Item<'_>) -> bool {
    let Some(failure) = lookup.failure(&Query::DryDelete(item.key())) else {
        return false;
    };
    let message = &failure.message;
    if failure.lacks_right() {
        draft.deletion_not_tried(failure);
        false
    } else if rules::is_unreadable(failure) {
        let namespace = item.namespace.as_deref();
        rules::unreadable(draft, item.kind, namespace, Some(&item.name), message);
        true
    } else if failure.is_not_found() {
        false
    } else {
        rules::refusal(lookup, draft, item, "DELETE", message);
        true
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::diagnose::testing::{Cluster, check, deleting, lease};

    #[test]
    fn objects_of_a_namespace() {
        let cluster = || {
            let target = deleting("shop", &[], json!({"spec": {"finalizers": ["kubernetes"]}}));
            Cluster::of("namespaces", target).with("leases", lease("kube-controller-manager", 1))
        };
        let living = || cluster().with("configmaps", json!({"metadata": {"name": "x"}}));
        let denial = "admission webhook \"w.example.com\" denied the request: no";
        let held = deleting("x", &["example.com/f"], json!({}));
        check([
            ("none", cluster(), &[]),
            (
                "one that is held",
                cluster().with("configmaps", held),
                &["finalizer (Unknown): RemoveFinalizer"],
            ),
            ("one that is not deleted yet", living(), &[]),
            (
                "one whose deletion is denied",
                living().refuses("delete", 403, denial),
                &["denied (Alive)"],
            ),
            (
                "one that is damaged",
                living().refuses("delete", 500, "unexpected EOF"),
                &["unreadable"],
            ),
            (
                "one that its conversion webhook refuses to convert",
                living().refuses(
                    "delete",
                    500,
                    "conversion webhook for example.com/v1, Kind=X failed: no",
                ),
                &["note not-allowed"],
            ),
            ("no right to delete it", living().forbids("delete"), &["note untried"]),
        ]);
        let with_pod = living().with("pods", json!({"metadata": {"name": "web"}, "spec": {"containers": []}}));
        // Pods first: the ConfigMap has time.
        let diagnosis = with_pod.refuses("delete configmaps", 403, denial).diagnose();
        assert_eq!((diagnosis.causes.len(), diagnosis.not_started.count), (0, 2));
    }
}

//! The two lists of finalizers of a namespace: `metadata.finalizers` and `spec.finalizers`.

use k8s_openapi::api::core::v1 as core;
use upkeep::{finding::Finding, report::ObjRef, ui::plural};

use super::{content::Content, reference, spec_finalizers};
use crate::{
    diagnose::{Cause, CauseKey, Draft, Lookup, rules},
    facts::{Item, Key},
    knowledge::{Field, Risk},
    remedy::{Fix, Force, Remedy},
};

/// The entry of `spec.finalizers` that the namespace controller removes once everything is deleted.
pub const KUBERNETES: &str = "kubernetes";

/// For a namespace that is not being deleted. Without `spec.finalizers` it would be removed without its content.
pub fn disarmed(namespace: &core::Namespace, name: &str) -> Option<Finding> {
    let evidence = format!(
        "spec.finalizers of {name} is empty: if you delete the namespace now, its content stays in etcd without a \
         namespace"
    );
    let finding = Finding::warning("disarmed", evidence)
        .about([reference(namespace)])
        .hint("delete its content first, then the namespace");
    spec_finalizers(namespace).is_empty().then_some(finding)
}

pub fn judge(lookup: &Lookup<'_>, draft: &mut Draft, namespace: &core::Namespace, content: &Content<'_>) {
    if let Some((kind, object)) = lookup.target_object() {
        let item = Item::new(kind, &object);
        draft.skip_rest(item);
        for finalizer in rules::first_finalizers(lookup, &object) {
            rules::judge_finalizer(lookup, draft, item, finalizer);
        }
    }
    let subject = reference(namespace);
    let of_spec = spec_finalizers(namespace);
    for finalizer in of_spec.iter().filter(|finalizer| **finalizer != KUBERNETES) {
        foreign(lookup, draft, &subject, finalizer);
    }
    let meta = namespace.metadata.finalizers.as_deref().unwrap_or_default();
    if of_spec.is_empty() && meta.is_empty() {
        ignored(draft, &subject, content);
    }
}

/// An entry of `spec.finalizers` that the namespace controller does not remove.
fn foreign(lookup: &Lookup<'_>, draft: &mut Draft, subject: &ObjRef, finalizer: &str) {
    let entry = lookup.knowledge.of(finalizer, Some("Namespace"), Field::Spec);
    let fix = Fix::RemoveNamespaceFinalizer {
        namespace: subject.name.clone(),
        uid: subject.uid.clone(),
        finalizer: finalizer.to_owned(),
    };
    let text = format!("remove {finalizer} from spec.finalizers");
    let remedy = Remedy::fix(Force::Strip, text, fix).risk(entry.map_or(Risk::Orphans, |e| e.risk));
    let key = CauseKey::with("namespace-finalizer", subject.clone(), finalizer);
    let summary = format!(
        "spec.finalizers of the namespace contains {finalizer}, which the namespace controller does not remove"
    );
    draft.add(
        Cause::new(key, vec![subject.clone()], summary)
            .evidence(entry.map(|entry| format!("the finalizer ensures {}", entry.protects)))
            .remedies([remedy]),
    );
}

/// Both lists are empty, so the namespace controller ignores the namespace (its code returns early).
fn ignored(draft: &mut Draft, subject: &ObjRef, content: &Content<'_>) {
    let delete = |key: Key, uid: &str, text: String| {
        let uid = uid.to_owned();
        Remedy::fix(Force::Narrow, text, Fix::DeleteAgain { key, uid })
    };
    let (evidence, remedies) = match content.items.len() {
        0 => {
            let text = "delete the namespace again: the API server then removes it immediately".to_owned();
            (None, vec![delete(Key::of_namespace(&subject.name), &subject.uid, text)])
        }
        count => {
            let living = content.items.iter().filter(|item| !item.is_deleting());
            let each = living.map(|item| {
                let what = format!("{} {}", item.kind.one(), item.name);
                let text = format!("delete {what}, because the namespace controller does not");
                delete(item.key(), &item.uid, text)
            });
            let evidence = format!(
                "it still contains {}, which no controller deletes",
                plural(count, "object")
            );
            (Some(evidence), each.collect())
        }
    };
    let summary = "the namespace has no finalizers left, so the namespace controller ignores it";
    draft.add(
        Cause::new(CauseKey::new("zombie", subject.clone()), vec![subject.clone()], summary)
            .evidence(evidence)
            .remedies(remedies),
    );
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::diagnose::testing::{Cluster, check, deleting, lease};

    #[test]
    fn finalizers_of_a_namespace() {
        let cluster = |meta: &[&str], spec: &[&str]| {
            let target = deleting("shop", meta, json!({"spec": {"finalizers": spec}}));
            Cluster::of("namespaces", target).with("leases", lease("kube-controller-manager", 1))
        };
        let object = json!({"metadata": {"name": "x"}});
        let living = json!({"metadata": {"name": "shop"}, "spec": {}});
        check([
            ("its own", cluster(&[], &[KUBERNETES]), &[]),
            (
                "another one in the spec",
                cluster(&[], &[KUBERNETES, "example.com/f"]),
                &["namespace-finalizer: RemoveNamespaceFinalizer"],
            ),
            (
                "one in the metadata",
                cluster(&["example.com/f"], &[KUBERNETES]),
                &["finalizer (Unknown): RemoveFinalizer"],
            ),
            ("none", cluster(&[], &[]), &["zombie: DeleteAgain"]),
            (
                "none, with an object",
                cluster(&[], &[]).with("configmaps", object),
                &["zombie: DeleteAgain"],
            ),
            (
                "none, and it is not deleted",
                Cluster::of("namespaces", living),
                &["note disarmed"],
            ),
        ]);
    }
}

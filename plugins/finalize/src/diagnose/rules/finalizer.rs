//! One finalizer of an object that is being deleted.

use serde_json::Value;

use super::{
    cause_of, controller,
    controller::Owner,
    nodes, references,
    removal::{self, Via},
};
use crate::{
    diagnose::{Actor, Answered, Cause, Draft, ENSURES, Liveness, Lookup, Unknown},
    facts::{ApiFailure, Item},
    knowledge::{Basis, Entry, Risk},
    remedy::{Fix, Force, Remedy},
};

/// The finalizer of a CustomResourceDefinition whose objects are deleted first.
const CLEANUP: &str = "customresourcecleanup.apiextensions.k8s.io";
/// The finalizer of a PersistentVolume whose disk a CSI driver deletes, once it is detached.
const PROVISIONER: &str = "external-provisioner.volume.kubernetes.io/finalizer";

/// A finalizer that waits for other objects leads to their causes. Otherwise its controller has to remove it.
pub fn judge(lookup: &Lookup<'_>, draft: &mut Draft, item: Item<'_>, name: &str) -> Answered<()> {
    let is_kept = match (item.kind.kind.as_str(), name) {
        ("PersistentVolumeClaim", "kubernetes.io/pvc-protection") => references::claim,
        ("PersistentVolume", "kubernetes.io/pv-protection") => references::volume,
        ("PersistentVolume", _) if name.starts_with("external-attacher/") || name == PROVISIONER => nodes::attachments,
        ("VolumeAttributesClass", "kubernetes.io/vac-protection") => references::attributes_class,
        ("ServiceCIDR", "networking.k8s.io/service-cidr-finalizer") => references::service_range,
        ("ResourceClaim", "resource.kubernetes.io/delete-protection") => references::resource_claim,
        ("CustomResourceDefinition", CLEANUP) => references::custom_resources,
        (_, "foregroundDeletion") => references::dependents,
        _ => return by_controller(lookup, draft, item, name, None),
    };
    match is_kept(lookup, draft, item, name) {
        Ok(true) => Ok(()),
        Ok(false) => by_controller(lookup, draft, item, name, None),
        Err(Unknown::Unanswered) => Err(crate::diagnose::Unanswered),
        Err(Unknown::Failed(failure)) => by_controller(lookup, draft, item, name, Some(failure)),
    }
}

/// `unreadable`: what uses the object could not be read.
fn by_controller(
    lookup: &Lookup<'_>,
    draft: &mut Draft,
    item: Item<'_>,
    name: &str,
    unreadable: Option<&ApiFailure>,
) -> Answered<()> {
    let entry = lookup.entry(name, item.kind);
    let removable = may_be_removed(lookup, item, name);
    // Queried together with everything else.
    let dry_run = removable.then(|| removal::dry_run(lookup, item, name)).flatten();
    let mut owner = controller::owner(lookup, item, name, entry)?;
    controller::why_idle(lookup, item, name, entry, &mut owner)?;
    let Owner {
        mut actor,
        mut remedies,
        hints,
    } = owner;
    if let Some(failure) = unreadable {
        actor.liveness = Liveness::Unreadable;
        actor.evidence = format!("cannot determine what uses the object: {}", failure.message);
    }
    let can_start = remedies.iter().any(|r| r.force == Force::Repair && r.fix.is_some());
    if let Some(right) = entry.and_then(|entry| advice(entry, &actor, can_start))
        && !remedies.iter().any(|r| r.text == right)
    {
        remedies.push(Remedy::by_hand(Force::Repair, right));
    }
    let removal = removal::judge(lookup, draft, item, name, dry_run, (&actor, entry));
    if let Some(via) = removal.via.filter(|_| removable) {
        remedies.push(remove(lookup, item, name, entry, via));
    }
    remedies.sort_by_key(|remedy| remedy.force);
    let subject = item.reference();
    let summary = format!("{subject} waits for {} to remove its finalizer {name}", actor.name);
    draft.add(
        Cause::new(cause_of(item, name), vec![subject], summary)
            .evidence(entry.map(|entry| format!("{ENSURES} {}", entry.protects)))
            .evidence(
                actor
                    .closed_home
                    .iter()
                    .map(|home| format!("no controller can start in namespace/{home}, which is Terminating")),
            )
            .evidence(hints)
            .evidence(removal.evidence)
            .actor(actor)
            .behind(removal.behind)
            .remedies(remedies),
    );
    Ok(())
}

/// What people can do for the controller. `can_start`: finalize can start it.
fn advice(entry: &Entry, actor: &Actor, can_start: bool) -> Option<String> {
    match actor.liveness {
        _ if actor.closed_home.is_some() => Some(entry.without_controller()),
        Liveness::Alive | Liveness::Stalled => entry.right.clone(),
        _ if can_start => entry.preparation(),
        _ => Some(entry.steps().join("; ")),
    }
}

/// Never the one of a definition, which would leave its objects in etcd, and never of a pod within its grace period.
fn may_be_removed(lookup: &Lookup<'_>, item: Item<'_>, name: &str) -> bool {
    let deletion = item.deletion_timestamp.filter(|_| item.kind.is("", "Pod"));
    let stopping = deletion.is_some_and(|at| lookup.seconds_since(at) < 0);
    !stopping && name != CLEANUP
}

/// The last resort for one finalizer.
pub fn remove(lookup: &Lookup<'_>, item: Item<'_>, name: &str, entry: Option<&Entry>, via: Via) -> Remedy {
    let fix = Fix::RemoveFinalizer {
        key: item.key(),
        uid: item.uid.clone(),
        finalizer: name.to_owned(),
        via_status: via == Via::Status,
    };
    let lost = match entry {
        Some(entry) if entry.basis.is_some_and(|basis| basis != Basis::Code) => {
            format!("; {} (not verified in the source code)", entry.stripped)
        }
        Some(entry) => format!("; {}", entry.stripped),
        None => "; its purpose is unknown".to_owned(),
    };
    Remedy {
        risk: Some(entry.map_or(Risk::Orphans, |e| e.risk)),
        leaves: leaks(lookup, item, entry, false),
        stays: leaks(lookup, item, entry, true),
        overdue: item.deletion_timestamp.map(|at| lookup.seconds_since(at)),
        ..Remedy::fix(Force::Strip, format!("remove this finalizer{lost}"), fix)
    }
}

/// What would be left behind, if the object names it: in the cluster or outside of it.
fn leaks(lookup: &Lookup<'_>, item: Item<'_>, entry: Option<&Entry>, inside: bool) -> Vec<String> {
    let leaks = entry.iter().flat_map(|entry| &entry.leaks);
    let mut leaks = leaks.filter(|leak| leak.inside == inside).peekable();
    if leaks.peek().is_none() {
        return Vec::new();
    }
    let Ok(Ok(raw)) = lookup.raw(&item.key()) else {
        return Vec::new();
    };
    let named = leaks.filter_map(|leak| {
        let text = text_of(raw.pointer(&leak.at)?, 0);
        (!text.is_empty()).then(|| format!("{} {text}", leak.what))
    });
    named.collect()
}

/// How deep values may nest; deeper ones are left out.
const DEPTH: usize = 8;

/// The names and addresses in a value.
fn text_of(value: &Value, depth: usize) -> String {
    match value {
        _ if depth > DEPTH => String::new(),
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        Value::Array(all) => {
            let texts = all.iter().map(|one| text_of(one, depth + 1));
            texts.filter(|text| !text.is_empty()).collect::<Vec<_>>().join(", ")
        }
        Value::Object(fields) => {
            let mut names = ["hostname", "ip", "value", "name", "id"].iter();
            let name = names.find_map(|field| fields.get(*field));
            name.map_or_else(|| value.to_string(), |name| text_of(name, depth + 1))
        }
        other => other.to_string(),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use serde_json::json;

    use super::*;
    use crate::diagnose::testing::{Cluster, ago, check, deleting, node};

    #[test]
    fn values_are_told_in_words_down_to_a_depth() {
        let balancers = json!([{"hostname": "a.example.com"}, {"ip": "10.0.0.1"}]);
        assert_eq!(text_of(&balancers, 0), "a.example.com, 10.0.0.1");
        let mut deep = json!("end");
        for _ in 0..100 {
            deep = json!([{"name": deep}]);
        }
        assert_eq!(text_of(&deep, 0), "");
    }

    #[test]
    fn a_controller_that_is_alive_is_not_to_be_started() {
        let entry =
            "{finalizers: [a], remover: b, protects: c, stripped: d, risk: data, first: save it, right: check it}";
        let entry: Entry = serde_yaml::from_str(entry).unwrap();
        for alive in [Liveness::Alive, Liveness::Stalled] {
            assert_eq!(
                advice(&entry, &Actor::new("keeper", alive, ""), false).as_deref(),
                Some("check it")
            );
        }
        assert_eq!(
            advice(&entry, &Actor::new("keeper", Liveness::Dead, ""), true).as_deref(),
            Some("before the controller runs: save it")
        );
        assert_eq!(
            advice(&entry, &Actor::new("keeper", Liveness::Dead, ""), false),
            Some(entry.steps().join("; "))
        );
    }

    #[test]
    fn finalizers_that_are_never_removed() {
        let finalizer = "example.com/f";
        let mut pod = deleting(
            "web",
            &[finalizer],
            json!({"spec": {"nodeName": "n1", "containers": []}}),
        );
        pod["metadata"]["deletionGracePeriodSeconds"] = json!(30);
        let stopped = Cluster::of("pods", pod.clone()).with_all([node("n1", 0)]);
        pod["metadata"]["deletionTimestamp"] = json!(ago(-10));
        let cleanup = deleting("orders.shop.example.com", &[CLEANUP], json!({}));
        check([
            (
                "any other",
                Cluster::of("configmaps", deleting("x", &[finalizer], json!({}))),
                &["finalizer (Unknown): RemoveFinalizer"],
            ),
            (
                "of a pod that has stopped",
                stopped,
                &["finalizer (Unknown): RemoveFinalizer", "silent-kubelet (Alive)"],
            ),
            (
                "of a pod that has time",
                Cluster::of("pods", pod),
                &["progressing pod shop/web"],
            ),
            (
                "of a definition",
                Cluster::of("customresourcedefinitions", cleanup),
                &["finalizer (Alive)"],
            ),
        ]);
    }

    #[test]
    fn what_would_be_left() {
        let stays = |status: Value| {
            let finalizer = "snapshot.storage.kubernetes.io/volumesnapshot-bound-protection";
            let snapshot = deleting("backup", &[finalizer], json!({"status": status}));
            let diagnosis = Cluster::of("volumesnapshots", snapshot).diagnose();
            let remedies = diagnosis.causes.into_iter().flat_map(|cause| cause.remedies);
            remedies.flat_map(|remedy| remedy.stays).collect::<Vec<String>>()
        };
        assert_eq!(
            stays(json!({"boundVolumeSnapshotContentName": "content-1"})),
            ["volume snapshot content content-1"]
        );
        assert!(stays(json!({})).is_empty());
    }
}

//! Volumes that are in use: a PersistentVolumeClaim by pods, a PersistentVolume by a claim.

use k8s_openapi::api::core::v1 as core;
use upkeep::{
    hint::{Hints, run, say},
    report::ObjRef,
    ui::{command, command_on, list},
};

use super::Kept;
use crate::{
    diagnose::{
        Actor, Cause, CauseKey, Draft, Liveness, Lookup,
        rules::{cause_of, nodes, waits},
    },
    facts::{Item, Key, Object, Pod},
    knowledge::Risk,
    remedy::{Fix, Force, Remedy},
};

/// How many pods are named.
const SHOWN: usize = 3;
const CLAIM_PROTECTION: &str = "kubernetes.io/pvc-protection";

/// A claim is kept while a scheduled pod uses it, even if the pod has finished.
pub fn claim<'a>(lookup: &Lookup<'a>, draft: &mut Draft, item: Item<'_>, name: &str) -> Kept<'a> {
    let pods = lookup.pods(item.namespace.as_deref().unwrap_or_default())??;
    let uses = |pod: &&Pod| !pod.node.is_empty() && pod.claims.contains(&item.name);
    let users: Vec<&Pod> = pods.iter().filter(uses).collect();
    if users.is_empty() {
        return Ok(false);
    }
    let subject = item.reference();
    let behind: Vec<CauseKey> = users.iter().map(|pod| in_use(lookup, draft, pod, &subject)).collect();
    let pods = users.iter().map(|pod| format!("pod {}", pod.object.name));
    let summary = format!("{subject} is in use by {}", list(pods, SHOWN));
    draft.add(waits(item, name, summary).behind(behind));
    Ok(true)
}

/// A pod that uses the subject. If it is already being deleted, it is not evicted: this cause waits for those that hold
/// the pod.
pub fn in_use(lookup: &Lookup<'_>, draft: &mut Draft, pod: &Pod, subject: &ObjRef) -> CauseKey {
    let object = &pod.object;
    let namespace = object.namespace.as_deref().unwrap_or_default();
    let user = ObjRef::namespaced("pod", namespace, &object.name, &object.uid);
    let owner = top_owner(lookup, object);
    let evidence = match (&owner, object.owners.iter().find(|owner| owner.controller)) {
        (Some(owner), _) => Some(format!("it belongs to {} {}", owner.singular(), owner.name)),
        (None, Some(named)) => Some(format!(
            "its ownerReference names {:?} {:?}, but no object with that UID was found",
            named.kind, named.name
        )),
        (None, None) => None,
    };
    let summary = match (object.is_deleting(), pod.finished) {
        (true, _) => format!("{user} is Terminating, but still uses {subject}"),
        (false, true) => format!("{user} has finished, but still refers to {subject}"),
        (false, false) => format!("{user} uses {subject}"),
    };
    let cause = Cause::new(CauseKey::new("in-use", user.clone()), vec![subject.clone()], summary).evidence(evidence);
    let cause = if object.is_deleting() {
        let (progressing, holders) = nodes::holders(lookup, draft, object);
        let stops = progressing.map(|why| Actor::new(user.to_string(), Liveness::Alive, why));
        cause.actor(stops).behind(holders)
    } else {
        let fix = Fix::Evict {
            pod: Key::namespaced("", "pods", namespace, &object.name),
            uid: object.uid.clone(),
        };
        let replacement: Hints = match owner {
            // Its controller has replaced it already, or never does.
            _ if pod.finished => Hints::default(),
            Some(owner) => replaced_by(&owner, subject),
            None => say("no controller re-creates it, so finalize saves it first"),
        };
        let lost: Hints = pod
            .claims
            .iter()
            .filter_map(|claim| loss(lookup, object, claim))
            .chain((pod.has_empty_dir && !pod.finished).then(|| say("its local storage (emptyDir) is deleted")))
            .collect();
        cause.remedies([Remedy {
            risk: (!lost.is_empty()).then_some(Risk::Data),
            ..Remedy::fix(
                Force::EvictUser,
                say(format!("evict {user}")).and(replacement).and(lost),
                fix,
            )
        }])
    };
    draft.add(cause)
}

/// What happens to the data of a claim that is deleted once this pod has left. Nothing if the data stays.
fn loss(lookup: &Lookup<'_>, pod: &Object, name: &str) -> Option<Hints> {
    let key = Key::namespaced("", "persistentvolumeclaims", pod.namespace.as_deref()?, name);
    let meta: Object = match lookup.typed(&key).ok()? {
        Ok(meta) => meta,
        Err(failure) if failure.is_not_found() => return None,
        Err(_) => {
            return Some(say(format!(
                "cannot read claim {name}, so its data may then be deleted"
            )));
        }
    };
    let is_deleted = meta.is_deleting() || meta.owners.iter().any(|owner| owner.uid == pod.uid);
    let volume = lookup.raw(&key).ok()?.ok()?["spec"]["volumeName"]
        .as_str()
        .filter(|_| is_deleted)?;
    let policy = match lookup.raw(&Key::cluster("", "persistentvolumes", volume)).ok()? {
        Ok(found) => found["spec"]["persistentVolumeReclaimPolicy"]
            .as_str()
            .filter(|policy| *policy != "Retain")?,
        Err(failure) if failure.is_not_found() => return None,
        Err(_) => "unreadable",
    };
    let patch = r#"{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}"#;
    let retain: String = command_on("kubectl patch", "pv", volume, None, &["-p", patch]);
    let loss: Hints = say(format!(
        "the data of claim {name} is then deleted (reclaim policy {policy})"
    ));
    Some(loss.and(run("to keep it, first run", retain)))
}

fn replaced_by(owner: &Key, subject: &ObjRef) -> Hints {
    let (kind, name) = (owner.singular(), &owner.name);
    let is_scalable = matches!(owner.plural.as_str(), "deployments" | "replicasets" | "statefulsets");
    let scale = if owner.group == "apps" && is_scalable {
        let namespace = owner.namespace.as_deref().unwrap_or_default();
        let what = format!("{kind}/{name}");
        let arguments = [what.as_str(), "-n", namespace, "--replicas=0"];
        run("to prevent this", command("kubectl scale", arguments))
    } else {
        Hints::default()
    };
    say(format!(
        "{kind} {name} creates a replacement, which cannot start without {subject}"
    ))
    .and(scale)
}

/// The controller that would create a replacement: the Deployment rather than its ReplicaSet.
fn top_owner(lookup: &Lookup<'_>, object: &Object) -> Option<Key> {
    let (key, owner) = controller(lookup, object)?;
    let above = controller(lookup, &owner).filter(|_| key.plural == "replicasets");
    Some(above.map_or(key, |(key, _)| key))
}

/// The object that an ownerReference names as controller. Writers choose kind and name, so the UID must fit, too.
fn controller(lookup: &Lookup<'_>, object: &Object) -> Option<(Key, Object)> {
    let named = object.owners.iter().find(|owner| owner.controller)?;
    let group = named.api_version.rsplit_once('/').map_or("", |(group, _)| group);
    let kind = lookup
        .discovery()
        .preferred()
        .find(|kind| kind.is(group, &named.kind))?;
    let key = Key::new(kind, object.namespace.as_deref(), &named.name);
    let owner = lookup.typed::<Object>(&key).ok()?.ok()?;
    (owner.uid == named.uid && !owner.uid.is_empty()).then_some((key, owner))
}

/// A volume is kept while it is bound.
pub fn volume<'a>(lookup: &Lookup<'a>, draft: &mut Draft, item: Item<'_>, name: &str) -> Kept<'a> {
    let volume: core::PersistentVolume = lookup.typed(&item.key())??;
    let bound = volume.status.and_then(|s| s.phase).as_deref() == Some("Bound");
    let claim = volume.spec.and_then(|s| s.claim_ref).filter(|_| bound);
    let Some((namespace, claim)) = claim.and_then(|c| Some((c.namespace?, c.name?))) else {
        return Ok(false);
    };
    let Some(claims) = lookup.discovery().find("persistentvolumeclaims") else {
        return Ok(false);
    };
    let claim: Object = lookup.typed(&Key::new(claims, Some(&namespace), &claim))??;
    let claim = Item::new(claims, &claim);
    let mut behind = None;
    if claim.is_deleting() {
        draft.judge_later(claim);
        behind = claim.has(CLAIM_PROTECTION).then(|| cause_of(claim, CLAIM_PROTECTION));
    }
    let bound_to = claim.reference();
    let delete = command_on("kubectl delete", "pvc", &claim.name, Some(&namespace), &[]);
    let way = (!claim.is_deleting()).then(|| run(format!("delete {bound_to} if you no longer need its data"), delete));
    let summary = format!(
        "{} is bound to {bound_to}, which has to be deleted first",
        item.reference()
    );
    draft.add(
        waits(item, name, summary)
            .behind(behind)
            .remedies(way.map(|way| Remedy::by_hand(Force::EvictUser, way))),
    );
    Ok(true)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::diagnose::testing::{Cluster, check, deleting, lease};

    #[test]
    fn claims_that_pods_use() {
        let claim = || {
            let claim = deleting("data", &[CLAIM_PROTECTION], json!({}));
            Cluster::of("persistentvolumeclaims", claim).with("leases", lease("kube-controller-manager", 1))
        };
        let pod = |node: &str| {
            json!({"metadata": {"name": "web"}, "spec": {"nodeName": node, "containers": [], "volumes": [
                {"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}})
        };
        check([
            ("no pod", claim(), &["finalizer (Alive): RemoveFinalizer"]),
            (
                "a pod",
                claim().with("pods", pod("n1")),
                &["in-use: Evict", "finalizer -> in-use"],
            ),
            (
                "a pod that was not scheduled",
                claim().with("pods", pod("")),
                &["finalizer (Alive): RemoveFinalizer"],
            ),
            (
                "unreadable",
                claim().forbids("list pods"),
                &["finalizer (Unreadable): RemoveFinalizer"],
            ),
        ]);
    }

    #[test]
    fn volumes_that_are_bound() {
        let volume = |phase: &str| {
            let bound =
                json!({"spec": {"claimRef": {"namespace": "shop", "name": "data"}}, "status": {"phase": phase}});
            let volume = deleting("pv-1", &["kubernetes.io/pv-protection"], bound);
            Cluster::of("persistentvolumes", volume).with("leases", lease("kube-controller-manager", 1))
        };
        let claim = json!({"metadata": {"name": "data"}});
        let deleted = deleting("data", &[CLAIM_PROTECTION], json!({}));
        check([
            ("released", volume("Released"), &["finalizer (Alive): RemoveFinalizer"]),
            (
                "bound",
                volume("Bound").with("persistentvolumeclaims", claim),
                &["finalizer"],
            ),
            (
                "bound to a claim that is being deleted",
                volume("Bound").with("persistentvolumeclaims", deleted),
                &["finalizer (Alive): RemoveFinalizer", "finalizer -> finalizer"],
            ),
            (
                "unreadable",
                volume("Bound").forbids("get persistentvolumeclaims"),
                &["finalizer (Unreadable): RemoveFinalizer"],
            ),
        ]);
    }
}

//! Which controller removes a finalizer, whether it is alive, and why it does not act.
//!
//! RBAC and the knowledge base decide that, because no tenant can write them. Names that a tenant can choose (field
//! managers, Leases, labels, ownerReferences) are only shown as hints.

mod hints;
mod listed;
mod liveness;
pub mod messages;
mod needs;
mod paused;
mod permission;
mod renamed;
mod start;
mod users;

use wildmatch::WildMatch;

pub use self::{
    listed::follow_dependents,
    liveness::{Owner, by_lease},
    users::users,
};
use self::{
    liveness::{Reason, decide, unreadable},
    messages::Message,
    permission::{is_terminating, is_trusted, missing_right},
    start::{closed_home, guard_start, precaution, start_by_hand_only},
};
use super::references::used_by;
use crate::{
    diagnose::{
        Actor, Answered, Liveness, Lookup, PERSON,
        lookup::{Candidate, Grant},
    },
    facts::{Item, Workload, is_built_in},
    knowledge::{Entry, Part},
    remedy::Force,
};
use upkeep::hint::{run, say};

/// So many workloads with the name of a controller are checked.
const TRIED: usize = 8;

/// The controller, with the remedies that start it. A tenant chooses the name of a finalizer, so it never starts a
/// workload that may not remove the finalizer.
pub fn owner(lookup: &Lookup<'_>, item: Item<'_>, finalizer: &str, entry: Option<&Entry>) -> Answered<Owner> {
    let mut owner = find(lookup, item, finalizer, entry)?;
    owner.actor.closed_home = closed_home(lookup, &owner.actor, entry)?;
    if owner.actor.closed_home.is_some() {
        owner.remedies.clear();
    }
    if let Some(release) = entry.and_then(|entry| entry.legacy.as_ref()) {
        if owner.actor.liveness == Liveness::Alive {
            owner.actor.liveness = Liveness::Stalled;
        }
        let hint = format!("nothing removes this finalizer since {release}");
        owner.hints.push(hint);
        // The release in this cluster is unknown.
        start_by_hand_only(&mut owner, &format!("if it is older than {release}"));
    }
    let starts = owner.remedies.iter().any(|remedy| remedy.fix.is_some());
    if starts && missing_right(lookup, item, &owner.actor, entry)?.is_some() {
        start_by_hand_only(&mut owner, "after you have allowed it to change the object");
    }
    if let Some(first) = entry.and_then(|entry| precaution(lookup, entry)) {
        owner.remedies.iter_mut().for_each(|remedy| guard_start(remedy, &first));
    }
    Ok(owner)
}

fn find(lookup: &Lookup<'_>, item: Item<'_>, finalizer: &str, entry: Option<&Entry>) -> Answered<Owner> {
    let Some(entry) = entry else {
        return hints::owner(lookup, item, finalizer);
    };
    let name = entry.remover.as_str();
    let part_of = |program: &str| -> Answered<Owner> {
        let (liveness, evidence) = by_lease(lookup, "kube-system", program)?;
        let name = match name.contains(program) {
            true => name.to_owned(),
            false => format!("{name} in {program}"),
        };
        Ok(Actor::new(name, liveness, evidence).into())
    };
    match entry.part_of {
        Some(Part::KubeControllerManager) => part_of("kube-controller-manager"),
        Some(Part::CloudControllerManager) => part_of("cloud-controller-manager"),
        Some(Part::KubeApiserver) => Ok(Actor::new(name, Liveness::Alive, "the API server responds").into()),
        Some(Part::Outside) => {
            let mut owner = Actor::new(name, Liveness::Unknown, "it does not run in a pod of this cluster").into();
            renamed::without_pod(lookup, item, finalizer, entry, &mut owner)?;
            Ok(owner)
        }
        Some(Part::NoProgram) => Ok(Actor::new(PERSON, Liveness::Unknown, "").into()),
        None if entry.workloads.is_empty() => {
            let mut owner = hints::owner(lookup, item, finalizer)?;
            let is_known = matches!(owner.actor.liveness, Liveness::Alive | Liveness::Dead);
            if !is_known && owner.actor.evidence.is_empty() {
                owner.actor.name = name.to_owned();
            }
            Ok(owner)
        }
        None => {
            let mut owner = by_workload(lookup, item, entry)?;
            renamed::check(lookup, item, entry, &mut owner)?;
            let mut owner = unless_renamed(lookup, item, finalizer, entry, owner)?;
            renamed::without_pod(lookup, item, finalizer, entry, &mut owner)?;
            Ok(owner)
        }
    }
}

/// A controller that seems to be down may run under another name: a workload that may change the object is alive, or
/// the status was just written. In its usual namespace it has its usual name, so there only the second counts.
fn unless_renamed(
    lookup: &Lookup<'_>,
    item: Item<'_>,
    finalizer: &str,
    entry: &Entry,
    mut owner: Owner,
) -> Answered<Owner> {
    let is_down = matches!(owner.actor.liveness, Liveness::Dead | Liveness::Unknown);
    if !is_down || is_built_in(&item.kind.group) {
        return Ok(owner);
    }
    let namespace = owner.actor.workload.as_ref().and_then(|key| key.namespace.as_ref());
    let is_at_home = namespace.is_some_and(|namespace| entry.namespaces.contains(namespace));
    let other = hints::owner(lookup, item, finalizer)?;
    match other.actor.liveness {
        Liveness::Alive if !is_at_home => {
            let Actor { name, evidence, .. } = other.actor;
            owner
                .hints
                .push(format!("hint: {name} may be the controller: {evidence}"));
        }
        Liveness::MaybeAlive => owner.hints.extend(other.hints),
        _ => return Ok(owner),
    }
    owner.actor.liveness = Liveness::MaybeAlive;
    Ok(owner)
}

/// A workload with one of the names that the controller usually has: in one of its usual namespaces, or with the right
/// to change the object. Another of that name is only shown.
fn by_workload(lookup: &Lookup<'_>, item: Item<'_>, entry: &Entry) -> Answered<Owner> {
    let name = &entry.remover;
    let all = match lookup.workloads()? {
        Ok(all) => all,
        Err(failure) => return Ok(unreadable(name, failure)),
    };
    let is_named = |w: &&Workload| {
        let mut names = entry.workloads.iter();
        names.any(|name| WildMatch::new(name).matches(&w.object.name))
    };
    let at_home = |w: &&Workload| {
        let namespace = w.object.namespace.as_deref().unwrap_or_default();
        entry.namespaces.iter().any(|n| n == namespace)
    };
    let (home, elsewhere): (Vec<&Workload>, Vec<&Workload>) = all.iter().filter(is_named).partition(at_home);
    let trusted = |workload| Candidate {
        workload,
        trusted: true,
    };
    let mut candidates: Vec<Candidate<'_>> = home.into_iter().map(trusted).collect();
    if candidates.iter().any(|c| c.workload.ready > 0) || (elsewhere.is_empty() && !candidates.is_empty()) {
        return Ok(by_entry(entry, &candidates));
    }
    if elsewhere.is_empty() {
        return no_such_workload(lookup, item, entry);
    }
    // It may be installed in any namespace.
    let allowed = match lookup.candidates(item.kind, item.namespace.as_deref(), &Grant::Any)? {
        Ok(allowed) => allowed,
        Err(failure) => return Ok(unreadable(name, failure)),
    };
    let is = |workload: &Workload, c: &Candidate<'_>| std::ptr::eq(c.workload, workload);
    let (able, others): (Vec<&Workload>, Vec<&Workload>) =
        elsewhere.into_iter().partition(|w| allowed.iter().any(|c| is(w, c)));
    candidates.extend(allowed.iter().filter(|c| able.iter().any(|w| is(w, c))));
    with_unable(lookup, item, entry, &candidates, &others)
}

/// `unable` have the name of the controller, but may not change the object. One of them may have lost the right.
fn with_unable(
    lookup: &Lookup<'_>,
    item: Item<'_>,
    entry: &Entry,
    able: &[Candidate<'_>],
    unable: &[&Workload],
) -> Answered<Owner> {
    let running: Vec<&Workload> = unable.iter().copied().filter(|w| w.ready > 0).collect();
    let mut installed: Option<Owner> = None;
    for workload in running.iter().take(TRIED) {
        if is_trusted(lookup, item, Some(entry), workload)? {
            installed = Some(by_entry(
                entry,
                &[Candidate {
                    workload,
                    trusted: true,
                }],
            ));
            break;
        }
    }
    // `why_idle` names the right that it lacks.
    if let Some(owner) = installed.take_if(|_| able.iter().all(|c| c.workload.ready == 0)) {
        return Ok(owner);
    }
    let mut owner: Owner = match able {
        [] => no_such_workload(lookup, item, entry)?,
        _ => by_entry(entry, able),
    };
    // Two installations, such as two CSI drivers: the object can belong to either.
    if let Some(other) = installed
        && let Some(mut lack) = missing_right(lookup, item, &other.actor, Some(entry))?
    {
        lack.reason.why = format!("a second workload may be the controller: {}", lack.reason.why);
        owner.reasons.push(lack.reason);
        owner.details.extend(lack.detail);
        return Ok(owner);
    }
    if let Some(workload) = running.first().filter(|_| able.is_empty())
        && matches!(owner.actor.liveness, Liveness::Dead | Liveness::Unknown)
    {
        let evidence: String = format!(
            "{} has its name, which any user can choose",
            liveness::pods_of(workload)
        );
        owner.actor = Actor {
            workload: Some(workload.key()),
            ..Actor::new(&entry.remover, Liveness::MaybeAlive, evidence)
        };
        owner.remedies.clear();
    }
    let rest = unable.iter().filter(|w| Some(w.key()) != owner.actor.workload);
    owner.hints.extend(rest.map(|w| {
        format!(
            "hint: {} has the name of the controller, but is in another namespace, and its ServiceAccount cannot \
             change {}",
            liveness::pods_of(w),
            item.kind.resource()
        )
    }));
    Ok(owner)
}

/// A file of the user may name a controller, but nothing is started because of it.
fn by_entry(entry: &Entry, candidates: &[Candidate<'_>]) -> Owner {
    let mut owner = decide(&entry.remover, candidates);
    if entry.is_users {
        start_by_hand_only(
            &mut owner,
            "if it is the controller: only your --knowledge file names it",
        );
    }
    owner
}

/// No workload has its name. It may have another one, or be no pod: a part of a distribution, or of a managed
/// control plane.
fn no_such_workload(lookup: &Lookup<'_>, item: Item<'_>, entry: &Entry) -> Answered<Owner> {
    if !is_built_in(&item.kind.group) {
        match lookup.candidates(item.kind, item.namespace.as_deref(), &Grant::Finalizers)? {
            Ok(allowed) if !allowed.is_empty() => {
                return Ok(hints::by_grant(item.kind, &Grant::Finalizers, &allowed));
            }
            Ok(_) => {}
            Err(failure) => return Ok(unreadable(&entry.remover, failure)),
        }
    }
    let names = entry.workloads.join(", ");
    let detail = match entry.namespaces.as_slice() {
        [] => format!("its workload is usually named {names}"),
        homes => format!("its workload is usually named {names}, in {}", homes.join(", ")),
    };
    let evidence: &str = "no workload has its usual name: it is uninstalled, or does not run in a pod";
    Ok(Owner {
        details: vec![detail],
        ..Actor::new(&entry.remover, Liveness::Unknown, evidence).into()
    })
}

/// Adds why a controller does not act although it is alive: from the object, from its users, from its rights. Only the
/// first few similar objects are checked.
pub fn why_idle(
    lookup: &Lookup<'_>,
    item: Item<'_>,
    finalizer: &str,
    entry: Option<&Entry>,
    owner: &mut Owner,
) -> Answered<()> {
    let key = item.key();
    if lookup.sample(item, finalizer) != key {
        return Ok(());
    }
    // Queried together.
    let raw = lookup.raw(&key);
    let events = messages::of_events(lookup, item.object);
    let used_by = used_by(lookup, item.object, entry.map_or(&[], |entry| entry.used_by.as_slice()));
    let missing_right = missing_right(lookup, item, &owner.actor, entry);
    let mut reasons: Vec<Reason> = Vec::new();
    let mut messages = Vec::new();
    if let Some(lack) = missing_right? {
        reasons.push(lack.reason);
        owner.details.extend(lack.detail);
    }
    if let Ok(raw) = raw? {
        let paused = paused::paused(lookup, item, raw)?;
        let paused = paused.map(|(why, line)| (why, run("resume the controller", line)));
        let detach_error = messages::detach_error(item, raw).map(|(why, step)| (why, say(step)));
        let found = paused.into_iter().chain(detach_error);
        reasons.extend(found.map(|reason| Reason::new(Force::Repair, reason)));
        messages.extend(messages::of_status(raw));
    }
    messages.extend(events?);
    reasons.extend(used_by?.map(|reason| Reason::new(Force::EvictUser, reason)));
    // Others may write such messages, too. The namespace itself shows whether it is being deleted.
    let creates: Option<&str> = entry.and_then(|entry| entry.creates.as_deref());
    if let Some(what) = creates.or(messages.iter().any(Message::must_create).then_some("an object"))
        && let Some(namespace) = item.namespace.as_deref()
        && is_terminating(lookup, namespace)?
    {
        let why: String = format!(
            "it has to create {what} in namespace/{namespace}, but a Terminating namespace accepts nothing new"
        );
        let way = "do the cleanup of the controller yourself, then remove the finalizer";
        reasons.push(Reason::new(Force::Repair, (why, way)));
    }
    let has_reason: bool = !reasons.is_empty();
    reasons.into_iter().for_each(|reason| owner.stall(reason));
    // The controller may still notice that by itself, so the run goes on waiting for it.
    if let Some(entry) = entry.filter(|_| !has_reason)
        && let Some(needs) = &entry.needs
        && let Some(why) = needs::missing(lookup, item, needs)?
    {
        owner
            .reasons
            .push(Reason::new(Force::Repair, (why, entry.without_controller())));
    }
    owner.has_error = messages.iter().any(|message| message.is_error);
    owner.details.extend(messages.iter().filter_map(Message::in_full));
    owner.hints.extend(messages.into_iter().map(|message| message.line));
    Ok(())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::diagnose::testing::{Cluster, check, deleting, deployment, lease};

    /// Rancher removes finalizers of any kind.
    #[test]
    fn by_the_workload_that_the_knowledge_base_names() {
        let cluster = || Cluster::of("configmaps", deleting("x", &["wrangler.cattle.io/x"], json!({})));
        let rancher = |namespace: &str, ready: i32| {
            let mut rancher = deployment("rancher", ready);
            rancher["metadata"]["namespace"] = json!(namespace);
            cluster().with("deployments", rancher)
        };
        let mut k3s = cluster();
        k3s.facts.version = "v1.30.3+k3s1".into();
        let stopped = || rancher("cattle-system", 0);
        check([
            (
                "alive",
                rancher("cattle-system", 1),
                &["finalizer (Alive): RemoveFinalizer"],
            ),
            (
                "scaled to 0",
                stopped(),
                &["finalizer (Dead): ScaleUp, RemoveFinalizer"],
            ),
            (
                "scaled to 0, and may not change the object",
                stopped().refuses("rancher may", 403, "no"),
                &["finalizer (Dead): RemoveFinalizer"],
            ),
            (
                "alive, and may not change the object",
                rancher("cattle-system", 1).refuses("rancher may", 403, "no"),
                &["finalizer (Stalled): RemoveFinalizer"],
            ),
            ("none", cluster(), &["finalizer (Unknown): RemoveFinalizer"]),
            (
                "a part of the server",
                k3s,
                &["finalizer (MaybeAlive): RemoveFinalizer"],
            ),
            (
                "only its name",
                rancher("tenant", 1),
                &["finalizer (MaybeAlive): RemoveFinalizer"],
            ),
            (
                "unreadable",
                cluster().forbids("list workloads"),
                &["finalizer (Unreadable): RemoveFinalizer"],
            ),
        ]);
    }

    /// In a namespace that is not the usual one, a workload has the name of the controller, and the right to change the
    /// object.
    #[test]
    fn by_a_workload_that_only_has_the_name() {
        let subject = |name: &str| json!({"kind": "ServiceAccount", "namespace": "ops", "name": name});
        let cluster = || {
            let rule =
                json!({"apiGroups": ["shop.example.com"], "resources": ["orders/finalizers"], "verbs": ["update"]});
            let binding = json!({"metadata": {"name": "keepers"}, "roleRef": {"apiGroup": "rbac.authorization.k8s.io",
                "kind": "ClusterRole", "name": "keepers"}, "subjects": [subject("rancher"), subject("keeper")]});
            Cluster::of("orders", deleting("o", &["wrangler.cattle.io/x"], json!({})))
                .with(
                    "clusterroles",
                    json!({"metadata": {"name": "keepers"}, "rules": [rule]}),
                )
                .with("clusterrolebindings", binding)
                .with("deployments", deployment("rancher", 0))
        };
        check([
            (
                "no other may",
                cluster(),
                &["finalizer (Dead): ScaleUp, RemoveFinalizer"],
            ),
            (
                "another one may, and is alive",
                cluster().with("deployments", deployment("keeper", 1)),
                &["finalizer (MaybeAlive): ScaleUp, RemoveFinalizer"],
            ),
        ]);
    }

    #[test]
    fn nothing_removes_a_legacy_finalizer() {
        let gatekeeper = |ready: i32| {
            let mut gatekeeper = deployment("gatekeeper-controller-manager", ready);
            gatekeeper["metadata"]["namespace"] = json!("gatekeeper-system");
            let held = deleting("x", &["finalizers.gatekeeper.sh/config"], json!({}));
            Cluster::of("configmaps", held).with("deployments", gatekeeper)
        };
        check([
            ("alive", gatekeeper(1), &["finalizer (Stalled): RemoveFinalizer"]),
            ("scaled to 0", gatekeeper(0), &["finalizer (Dead): RemoveFinalizer"]),
        ]);
    }

    #[test]
    fn only_a_person_removes_it() {
        let locks = deleting("x", &["filestore.csi.storage.gke.io/lock-release"], json!({}));
        let cluster = Cluster::of("configmaps", locks);
        check([("known", cluster, &["finalizer (Unknown): RemoveFinalizer"])]);
    }

    #[test]
    fn by_a_lease() {
        let volume = || {
            Cluster::of(
                "persistentvolumes",
                deleting("v", &["kubernetes.io/pv-protection"], json!({})),
            )
        };
        let with_lease = |renewed: i64| volume().with("leases", lease("kube-controller-manager", renewed));
        check([
            ("renewed", with_lease(1), &["finalizer (Alive): RemoveFinalizer"]),
            ("not renewed", with_lease(600), &["finalizer (Dead): RemoveFinalizer"]),
            ("none", volume(), &["finalizer (Unknown): RemoveFinalizer"]),
            (
                "unreadable",
                volume().forbids("get leases"),
                &["finalizer (Unreadable): RemoveFinalizer"],
            ),
        ]);
    }
}

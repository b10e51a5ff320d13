//! The controller of a finalizer that the knowledge base does not have.
//!
//! RBAC decides: it is the workload whose ServiceAccount may change the finalizers of the kind. Every user who may
//! write an object can write its field managers and the names of its finalizers, so these are only hints: finalize
//! starts nothing because of them, and calls no controller dead. If they name something that is alive, the finalizer is
//! only removed with `--even-if-alive`.

use k8s_openapi::apimachinery::pkg::apis::meta::v1::{ManagedFieldsEntry, ObjectMeta};
use serde_json::Value;
use upkeep::discovery::Kind;

use super::liveness::{Owner, by_lease, decide, pods_of, start_by_hand, unreadable};
use crate::{
    diagnose::{
        Actor, Answered, Liveness, Lookup, UNKNOWN_CONTROLLER,
        lookup::{Candidate, Grant},
    },
    facts::{ApiFailure, Item, Key, Query, Workload, is_built_in},
    words::age,
};

/// A controller that has written the status within so many seconds is alive.
const LATELY: i64 = 60;
/// How many workloads of a name are shown.
const SHOWN: usize = 3;
/// These apply what a template, a chart or a repository contains. They do not remove the finalizer.
const DELIVERY: [&str; 8] = [
    "kube-controller-manager",
    "helm",
    "helm-controller",
    "kustomize-controller",
    "argocd-controller",
    "argocd-application-controller",
    "Terraform",
    "pulumi-kubernetes",
];

pub fn owner(lookup: &Lookup<'_>, item: Item<'_>, finalizer: &str) -> Answered<Owner> {
    let owner = by_rights(lookup, item, finalizer)?;
    let hints = Hints::read(lookup, item, finalizer)?;
    let Some(mut owner) = owner else {
        return Ok(hints.into_owner());
    };
    // The controller may be another one than the workload with the right.
    if hints.just_written && matches!(owner.actor.liveness, Liveness::Dead | Liveness::Unknown) {
        owner.actor.liveness = Liveness::MaybeAlive;
    }
    owner.hints.extend(hints.lines);
    Ok(owner)
}

/// The hints of the object, if they lead to something that is alive.
pub fn signs_of_life(lookup: &Lookup<'_>, item: Item<'_>, finalizer: &str) -> Answered<Vec<String>> {
    let hints = Hints::read(lookup, item, finalizer)?;
    Ok(if hints.maybe_alive { hints.lines } else { Vec::new() })
}

/// The workload with the right to the kind, or to the API group in the name of the finalizer. Nothing if there is none.
fn by_rights(lookup: &Lookup<'_>, item: Item<'_>, finalizer: &str) -> Answered<Option<Owner>> {
    let (kind, namespace) = (item.kind, item.namespace.as_deref());
    // Many controllers change the kinds of Kubernetes itself.
    let grants = [Grant::Finalizers, Grant::Kind];
    for grant in grants.iter().filter(|_| !is_built_in(&kind.group)) {
        match lookup.candidates(kind, namespace, grant)? {
            Err(failure) => return Ok(Some(unreadable(UNKNOWN_CONTROLLER, failure))),
            Ok(found) if found.is_empty() => {}
            Ok(found) => return Ok(Some(by_grant(kind, grant, &found))),
        }
    }
    let Some(group) = group_in(lookup, finalizer).filter(|group| *group != kind.group) else {
        return Ok(None);
    };
    let grant = Grant::Group(group.clone());
    Ok(match lookup.candidates(kind, namespace, &grant)? {
        Err(failure) => Some(unreadable(UNKNOWN_CONTROLLER, failure)),
        Ok(found) if found.is_empty() => None,
        Ok(found) => {
            let mut owner = by_grant(kind, &grant, &found);
            // A name is not enough to start a workload.
            owner.actor.workload = owner.actor.workload.filter(|_| owner.actor.liveness == Liveness::Alive);
            owner.remedies.clear();
            owner
                .hints
                .insert(0, format!("the finalizer is named after the API group {group}"));
            Some(owner)
        }
    })
}

/// The controller among the workloads that have a grant.
pub fn by_grant(kind: &Kind, grant: &Grant, found: &[Candidate<'_>]) -> Owner {
    let right = match grant {
        Grant::Finalizers => format!("{}/finalizers", kind.plural),
        Grant::Kind | Grant::Any | Grant::AnyVerb => kind.resource(),
        Grant::Group(group) => format!("finalizers of {group}"),
    };
    let first = found.iter().find(|c| c.workload.ready > 0).or(found.first());
    let mut owner = decide(first.map_or("", |c| &c.workload.object.name), found);
    if owner.actor.liveness == Liveness::Unknown {
        // The candidates are named below.
        let each = match found.len() {
            1 => "its ServiceAccount",
            _ => "the ServiceAccounts of the candidates",
        };
        owner.hints.insert(0, format!("{each} can change {right}"));
    } else {
        owner.actor.evidence = format!("its ServiceAccount can change {right}; {}", owner.actor.evidence);
    }
    owner
}

/// Facts from the object and the cluster that others can write.
#[derive(Default)]
struct Hints<'a> {
    lines: Vec<String>,
    /// Workloads with the name of a field manager.
    named: Vec<&'a Workload>,
    /// One of the names belongs to something that is alive.
    maybe_alive: bool,
    /// A controller has written the status a moment ago.
    just_written: bool,
    /// The object could not be read.
    failure: Option<&'a ApiFailure>,
}

impl<'a> Hints<'a> {
    fn into_owner(self) -> Owner {
        if let Some(failure) = self.failure {
            return unreadable(UNKNOWN_CONTROLLER, failure);
        }
        let (liveness, evidence) = match (self.maybe_alive, self.named.len()) {
            (true, _) => (Liveness::MaybeAlive, String::new()),
            (false, 0) => (Liveness::Unknown, String::new()),
            (false, 1) => (Liveness::Unknown, "1 candidate, matched only by name".into()),
            (false, count) => (Liveness::Unknown, format!("{count} candidates")),
        };
        let stopped = self.named.iter().filter(|w| w.ready == 0 && !self.maybe_alive);
        Owner {
            remedies: stopped.take(SHOWN).map(|w| start_by_hand(w)).collect(),
            hints: self.lines,
            ..Actor::new(UNKNOWN_CONTROLLER, liveness, evidence).into()
        }
    }

    fn read(lookup: &Lookup<'a>, item: Item<'_>, finalizer: &str) -> Answered<Self> {
        let mut hints = Self::default();
        let raw = match lookup.raw(&lookup.sample(item, finalizer))? {
            Ok(raw) => raw,
            Err(failure) => {
                hints.failure = Some(failure);
                return Ok(hints);
            }
        };
        let meta: ObjectMeta = serde_json::from_value(raw["metadata"].clone()).unwrap_or_default();
        let entries = meta.managed_fields.unwrap_or_default();
        let is_custom = !is_built_in(&item.kind.group);
        let mut managers = Vec::new();
        if let Some(entry) = entries.iter().find(|entry| has_set(entry, finalizer)) {
            let manager = entry.manager.clone().unwrap_or_default();
            let ago = written(lookup, entry).map_or_else(String::new, |seconds| format!(" {} ago", age(seconds)));
            let line = if manager.starts_with("kubectl") {
                format!("a user added the finalizer with {manager}{ago}")
            } else if DELIVERY.contains(&manager.as_str()) {
                format!("{manager} added the finalizer{ago}, but does not remove it")
            } else {
                managers.push(manager.clone());
                format!("{manager} added the finalizer{ago}")
            };
            hints.lines.push(format!("hint: according to managedFields, {line}"));
        }
        if is_custom
            && let Some(entry) = last_status(&entries)
            && let Some(seconds) = written(lookup, entry)
        {
            let manager = entry.manager.clone().unwrap_or_default();
            hints.lines.push(format!(
                "hint: according to managedFields, {manager} updated the status {} ago",
                age(seconds)
            ));
            hints.just_written = seconds < LATELY;
            hints.maybe_alive |= hints.just_written;
            if !managers.contains(&manager) {
                managers.push(manager);
            }
        }
        for manager in &managers {
            hints.add_named(lookup, item, manager)?;
        }
        if is_custom {
            let installer = installed_by(lookup, item.kind)?;
            hints.lines.extend(installer.map(|text| format!("hint: {text}")));
        }
        Ok(hints)
    }

    /// Workloads and Leases with the name of a field manager. One that may not change the object cannot be meant.
    fn add_named(&mut self, lookup: &Lookup<'a>, item: Item<'_>, manager: &str) -> Answered<()> {
        let Ok(workloads) = lookup.workloads()? else {
            self.maybe_alive = true;
            return Ok(());
        };
        let resource = item.kind.resource();
        let mut named: Vec<&Workload> = workloads.iter().filter(|w| w.object.name == manager).collect();
        let mut found_any = !named.is_empty();
        if found_any && let Ok(able) = lookup.candidates(item.kind, item.namespace.as_deref(), &Grant::Any)? {
            let may = |w: &&Workload| able.iter().any(|c| std::ptr::eq(c.workload, *w));
            let unable: Vec<&Workload> = named.iter().copied().filter(|w| !may(w)).collect();
            self.lines.extend(unable.iter().take(SHOWN).map(|w| {
                format!(
                    "hint: {} has this name, but its ServiceAccount cannot change {resource}",
                    pods_of(w)
                )
            }));
            // It may have lost the right.
            self.maybe_alive |= unable.iter().any(|w| w.ready > 0);
            named.retain(may);
        }
        let lines = named.iter().take(SHOWN);
        self.lines
            .extend(lines.map(|w| format!("hint: {} has this name", pods_of(w))));
        self.maybe_alive |= named.iter().any(|w| w.ready > 0);
        self.named.extend(&named);
        let Ok(leases) = lookup.metadata(&Query::Leases)? else {
            return Ok(());
        };
        for lease in leases.iter().filter(|lease| lease.name == manager).take(SHOWN) {
            let namespace = lease.namespace.as_deref().unwrap_or_default();
            let (liveness, evidence) = by_lease(lookup, namespace, &lease.name)?;
            self.lines.push(format!("hint: {evidence}"));
            self.maybe_alive |= liveness == Liveness::Alive;
            found_any = true;
        }
        if !found_any {
            self.lines
                .push(format!("hint: no workload or Lease is named {manager}"));
        }
        Ok(())
    }
}

fn has_set(entry: &ManagedFieldsEntry, finalizer: &str) -> bool {
    let fields = entry.fields_v1.as_ref().map(|f| &f.0);
    let finalizers = fields.and_then(|f| f.pointer("/f:metadata/f:finalizers"));
    finalizers.is_some_and(|f| f.get(format!("v:\"{finalizer}\"")).is_some())
}

/// The last write of the status that is not by a person.
fn last_status(entries: &[ManagedFieldsEntry]) -> Option<&ManagedFieldsEntry> {
    let of_status = entries.iter().filter(|entry| {
        let is_program = entry.manager.as_deref().is_some_and(|m| !m.starts_with("kubectl"));
        // Before Kubernetes 1.22, entries do not name their subresource.
        let has_status = entry
            .fields_v1
            .as_ref()
            .is_some_and(|fields| fields.0.get("f:status").is_some());
        (has_status || entry.subresource.as_deref() == Some("status")) && is_program
    });
    of_status.max_by_key(|entry| entry.time.as_ref().map(|t| t.0))
}

/// How many seconds ago.
fn written(lookup: &Lookup<'_>, entry: &ManagedFieldsEntry) -> Option<i64> {
    Some(lookup.seconds_since(entry.time.as_ref()?.0).max(0))
}

/// The API group in the name of a finalizer: `GROUP/x`, `finalizer.GROUP`, `x.finalizers.GROUP`, `PLURAL.GROUP`.
fn group_in(lookup: &Lookup<'_>, finalizer: &str) -> Option<String> {
    let domain = finalizer.split('/').next().unwrap_or_default();
    let labels: Vec<&str> = domain.split('.').collect();
    let mut groups = (0..labels.len().saturating_sub(1)).map(|from| labels.get(from..).unwrap_or_default().join("."));
    groups.find(|group| !is_built_in(group) && lookup.discovery().preferred().any(|kind| kind.group == *group))
}

/// The release that installed the kind, and whether a workload runs in its namespace.
fn installed_by(lookup: &Lookup<'_>, kind: &Kind) -> Answered<Option<String>> {
    let Ok(definition) = lookup.raw(&Key::of_definition(&kind.resource()))? else {
        return Ok(None);
    };
    let Some((installer, namespace)) = installer(&definition["metadata"]) else {
        return Ok(None);
    };
    let Ok(workloads) = lookup.workloads()? else {
        return Ok(Some(format!("{installer} installed the CRD")));
    };
    let here = |w: &&Workload| w.object.namespace.as_deref() == Some(&namespace);
    let runs = match workloads.iter().filter(here).count() {
        0 => format!("no workload runs in its namespace {namespace}"),
        1 => format!("1 workload runs in its namespace {namespace}"),
        count => format!("{count} workloads run in its namespace {namespace}"),
    };
    Ok(Some(format!("{installer} installed the CRD; {runs}")))
}

/// From the labels and annotations of Helm and the Operator Lifecycle Manager: the release and its namespace.
fn installer(meta: &Value) -> Option<(String, String)> {
    let annotations = &meta["annotations"];
    let of_helm = annotations["meta.helm.sh/release-name"].as_str();
    if let Some((name, namespace)) = of_helm.zip(annotations["meta.helm.sh/release-namespace"].as_str()) {
        return Some((format!("the Helm release {namespace}/{name}"), namespace.to_owned()));
    }
    let mut labels = meta["labels"].as_object()?.keys();
    let of_olm = labels.find_map(|label| label.strip_prefix("operators.coreos.com/"))?;
    // A package may have dots in its name, a namespace has none.
    let (package, namespace) = of_olm.rsplit_once('.')?;
    Some((format!("the OLM package {package}"), namespace.to_owned()))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::diagnose::testing::{Cluster, ago, check, deleting, deployment};

    #[test]
    fn what_helm_and_olm_write_on_a_definition() {
        let helm =
            json!({"annotations": {"meta.helm.sh/release-name": "shop", "meta.helm.sh/release-namespace": "ops"}});
        let olm = json!({"labels": {"a": "b", "operators.coreos.com/shop.v2.ops": ""}});
        let ops = "ops".to_owned();
        assert_eq!(
            installer(&helm),
            Some(("the Helm release ops/shop".into(), ops.clone()))
        );
        assert_eq!(installer(&olm), Some(("the OLM package shop.v2".into(), ops)));
        assert_eq!(installer(&json!({"labels": {"a": "b"}})), None);
    }

    /// Of a finalizer that the knowledge base does not have.
    #[test]
    fn the_controller_of_a_kind() {
        let cluster = || Cluster::of("orders", deleting("o", &["example.com/f"], json!({})));
        let rbac = |cluster: Cluster| {
            let rule =
                json!({"apiGroups": ["shop.example.com"], "resources": ["orders/finalizers"], "verbs": ["update"]});
            let role = json!({"metadata": {"name": "keeper"}, "rules": [rule]});
            let binding = json!({"metadata": {"name": "keeper"}, "roleRef": {"apiGroup": "rbac.authorization.k8s.io",
                "kind": "ClusterRole", "name": "keeper"}, "subjects": [{"kind": "ServiceAccount", "namespace": "ops",
                "name": "keeper"}]});
            cluster.with("clusterroles", role).with("clusterrolebindings", binding)
        };
        let keeper = |ready: i32| rbac(cluster()).with("deployments", deployment("keeper", ready));
        let written = |seconds: i64| {
            let mut order = deleting("o", &["example.com/f"], json!({}));
            order["metadata"]["managedFields"] =
                json!([{"manager": "keeper", "operation": "Update", "subresource": "status", "time": ago(seconds)}]);
            Cluster::of("orders", order)
        };
        check([
            (
                "it may change its finalizers",
                keeper(1),
                &["finalizer (Alive): RemoveFinalizer"],
            ),
            (
                "it is stopped",
                keeper(0),
                &["finalizer (Dead): ScaleUp, RemoveFinalizer"],
            ),
            ("no workload may", cluster(), &["finalizer (Unknown): RemoveFinalizer"]),
            (
                "its status was just written",
                written(5),
                &["finalizer (MaybeAlive): RemoveFinalizer"],
            ),
            (
                "it is stopped, but another one has just written the status",
                rbac(written(5)).with("deployments", deployment("keeper", 0)),
                &["finalizer (MaybeAlive): ScaleUp, RemoveFinalizer"],
            ),
            (
                "its status was written long ago",
                written(900),
                &["finalizer (Unknown): RemoveFinalizer"],
            ),
            (
                "unreadable",
                keeper(1).forbids("list clusterroles"),
                &["finalizer (Unreadable): RemoveFinalizer"],
            ),
        ]);
    }
}

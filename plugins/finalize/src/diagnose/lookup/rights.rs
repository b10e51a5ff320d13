//! Which workloads may change the finalizers of an object, by RBAC: bindings name ServiceAccounts, and workloads run as
//! them. A tenant cannot forge that: no user can grant rights that they do not have.

use std::rc::Rc;

use k8s_openapi::api::rbac::v1::{ClusterRole, ClusterRoleBinding, PolicyRule, Role, RoleBinding, RoleRef, Subject};
use upkeep::discovery::Kind;

use super::{Fetched, Lookup, Unknown};
use crate::facts::{Query, Workload};

/// Roles for people.
const FOR_PEOPLE: [&str; 4] = ["cluster-admin", "admin", "edit", "view"];
const GROUP: &str = "rbac.authorization.k8s.io";

/// Which grant makes a workload a candidate. The narrower it is, the more it says.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Grant {
    /// `orders/finalizers`, by name: what an operator's own role has.
    Finalizers,
    /// `orders`, by name, or everything of just this group. Roles for everything say nothing about one kind.
    Kind,
    /// Whatever allows changes of the object or its finalizers.
    Any,
    /// The finalizers of some kind of this group, and changes of the object itself.
    Group(String),
    /// Any verb on `orders`, by name. With a ClusterRoleBinding, it shows a controller that lacks only a verb.
    AnyVerb,
}

/// A workload that may remove the finalizer.
#[derive(Debug, Clone, Copy)]
pub struct Candidate<'a> {
    pub workload: &'a Workload,
    /// Whether the grant is for the whole cluster, or in the workload's own namespace. Who may bind roles in another
    /// namespace can name any ServiceAccount there, so such a candidate is only shown.
    pub trusted: bool,
}

pub type Candidates<'a> = Rc<Vec<Candidate<'a>>>;

/// All bindings that count in a namespace.
pub struct Rbac {
    bindings: Vec<Binding>,
}

struct Binding {
    rules: Vec<PolicyRule>,
    for_people: bool,
    subjects: Vec<Subject>,
    /// The namespace of a RoleBinding.
    within: Option<String>,
}

impl<'a> Lookup<'a> {
    /// Workloads whose ServiceAccount has the grant for objects of this kind in this namespace.
    pub fn candidates(&self, kind: &Kind, namespace: Option<&str>, grant: &Grant) -> Fetched<'a, Candidates<'a>> {
        let key = (kind.resource(), namespace.map(str::to_owned), grant.clone());
        if let Some(known) = self.candidates.borrow().get(&key) {
            return Ok(Ok(Rc::clone(known)));
        }
        let find = || {
            let rbac = self.rbac(namespace)?;
            let workloads = self.workloads()??;
            Ok(Rc::new(rbac.candidates(workloads, kind, grant)))
        };
        let found = Unknown::settle(find())?;
        if let Ok(found) = &found {
            self.candidates.borrow_mut().insert(key, Rc::clone(found));
        }
        Ok(found)
    }

    /// Read once, however many objects need it.
    fn rbac(&self, namespace: Option<&str>) -> Result<Rc<Rbac>, Unknown<'a>> {
        let scope = namespace.map(str::to_owned);
        if let Some(known) = self.rbac.borrow().get(&scope) {
            return Ok(Rc::clone(known));
        }
        let rbac = Rc::new(Rbac::read(self, namespace)?);
        self.rbac.borrow_mut().insert(scope, Rc::clone(&rbac));
        Ok(rbac)
    }
}

impl Rbac {
    /// The lists are queried together, so each is looked up before the first `?`.
    fn read<'a>(lookup: &Lookup<'a>, namespace: Option<&str>) -> Result<Self, Unknown<'a>> {
        let cluster_roles = lookup.all::<ClusterRole>(&Query::list(GROUP, "clusterroles", None));
        let cluster_bindings = lookup.all(&Query::list(GROUP, "clusterrolebindings", None));
        let (mut roles, mut bindings) = (Ok(Ok(Vec::new())), Ok(Ok(Vec::new())));
        if namespace.is_some() {
            roles = lookup.all::<Role>(&Query::list(GROUP, "roles", namespace));
            bindings = lookup.all(&Query::list(GROUP, "rolebindings", namespace));
        }
        Ok(Self::of(&cluster_roles??, cluster_bindings??, &roles??, bindings??))
    }

    fn of(
        cluster_roles: &[ClusterRole],
        cluster_bindings: Vec<ClusterRoleBinding>,
        roles: &[Role],
        bindings: Vec<RoleBinding>,
    ) -> Self {
        let rules = |to: &RoleRef| -> Vec<PolicyRule> {
            let of_cluster = cluster_roles.iter().filter(|_| to.kind == "ClusterRole");
            let of_cluster = of_cluster.map(|role| (&role.metadata.name, &role.rules));
            let of_namespace = roles.iter().filter(|_| to.kind == "Role");
            let of_namespace = of_namespace.map(|role| (&role.metadata.name, &role.rules));
            let all = of_cluster.chain(of_namespace);
            let named = all.filter(|(name, _)| name.as_deref() == Some(&to.name));
            named.flat_map(|(_, rules)| rules.iter().flatten()).cloned().collect()
        };
        let binding = |to: &RoleRef, subjects: Option<Vec<Subject>>, within: Option<String>| Binding {
            rules: rules(to),
            for_people: FOR_PEOPLE.contains(&to.name.as_str()) || to.name.starts_with("system:"),
            subjects: subjects.unwrap_or_default(),
            within,
        };
        let of_cluster = cluster_bindings
            .into_iter()
            .map(|b| binding(&b.role_ref, b.subjects, None));
        let of_namespace = bindings
            .into_iter()
            .map(|b| binding(&b.role_ref, b.subjects, Some(b.metadata.namespace.unwrap_or_default())));
        Self {
            bindings: of_cluster.chain(of_namespace).collect(),
        }
    }

    fn candidates<'a>(&self, workloads: &'a [Workload], kind: &Kind, grant: &Grant) -> Vec<Candidate<'a>> {
        let changes = |binding: &&Binding| binding.rules.iter().any(|rule| changes(rule, kind));
        let changers: Vec<&Binding> = self.bindings.iter().filter(changes).collect();
        let bindings = self.bindings.iter().filter(|binding| {
            let people = binding.for_people && *grant != Grant::Any;
            !people && binding.rules.iter().any(|rule| grants(rule, kind, grant))
        });
        let bindings: Vec<&Binding> = bindings.collect();
        let found = workloads.iter().filter_map(|workload| {
            let mut own = bindings.iter().filter(|binding| binding.is_for(workload)).peekable();
            own.peek()?;
            let elsewhere =
                matches!(grant, Grant::Group(_)) && !changers.iter().any(|binding| binding.is_for(workload));
            let home = workload.object.namespace.as_deref();
            let trusted = own.any(|binding| binding.within.is_none() || binding.within.as_deref() == home);
            (!elsewhere).then_some(Candidate { workload, trusted })
        });
        found.collect()
    }
}

impl Binding {
    /// Whether it names the ServiceAccount of a workload. A binding for all ServiceAccounts says nothing about one.
    fn is_for(&self, workload: &Workload) -> bool {
        let (namespace, account) = workload.account();
        self.subjects.iter().any(|subject| match subject.kind.as_str() {
            "ServiceAccount" => subject.name == account && subject.namespace.as_deref() == Some(namespace),
            "User" => subject.name.strip_prefix("system:serviceaccount:") == Some(&format!("{namespace}:{account}")),
            "Group" => subject.name.strip_prefix("system:serviceaccounts:") == Some(namespace),
            _ => false,
        })
    }
}

fn has(all: &Option<Vec<String>>, wanted: &str) -> bool {
    all.iter().flatten().any(|one| one == "*" || one == wanted)
}

/// A rule for single objects says nothing about others.
fn writes(rule: &PolicyRule) -> bool {
    let mut verbs = rule.verbs.iter();
    let some = rule.resource_names.iter().flatten().next().is_some();
    !some && verbs.any(|verb| matches!(verb.as_str(), "update" | "patch" | "*"))
}

/// Who removes a finalizer writes to the object.
fn changes(rule: &PolicyRule, kind: &Kind) -> bool {
    writes(rule) && has(&rule.api_groups, &kind.group) && has(&rule.resources, &kind.plural)
}

fn grants(rule: &PolicyRule, kind: &Kind, grant: &Grant) -> bool {
    let group = |wanted: &str| rule.api_groups.iter().flatten().any(|group| group == wanted);
    let resources = || rule.resources.iter().flatten();
    let finalizers = || resources().filter_map(|resource| resource.strip_suffix("/finalizers"));
    (writes(rule) || *grant == Grant::AnyVerb)
        && match grant {
            Grant::Finalizers => group(&kind.group) && finalizers().any(|plural| plural == kind.plural),
            Grant::Kind => group(&kind.group) && has(&rule.resources, &kind.plural),
            Grant::AnyVerb => group(&kind.group) && resources().any(|resource| *resource == kind.plural),
            Grant::Any => {
                let finalizers = finalizers().any(|plural| plural == kind.plural || plural == "*");
                changes(rule, kind) || (finalizers && has(&rule.api_groups, &kind.group))
            }
            Grant::Group(of) => group(of) && finalizers().any(|plural| plural != "*"),
        }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use serde_json::{Value, json};

    use super::*;
    use crate::facts::Object;

    fn workload(namespace: &str, account: &str) -> Workload {
        Workload {
            plural: "deployments",
            object: Object {
                namespace: Some(namespace.into()),
                name: account.into(),
                ..Object::default()
            },
            desired: 1,
            ready: 1,
            service_account: account.into(),
        }
    }

    fn role(name: &str, group: &str, resources: Value, more: &Value) -> Value {
        let mut rule = json!({"apiGroups": [group], "resources": resources, "verbs": ["update"]});
        for (field, value) in more.as_object().into_iter().flatten() {
            rule[field] = value.clone();
        }
        json!({"metadata": {"name": name}, "rules": [rule]})
    }

    fn binding(kind: &str, role: &str, subject: &Value) -> Value {
        json!({"metadata": {"namespace": "shop"}, "subjects": [subject],
            "roleRef": {"apiGroup": GROUP, "kind": kind, "name": role}})
    }

    fn account(namespace: &str, name: &str) -> Value {
        json!({"kind": "ServiceAccount", "namespace": namespace, "name": name})
    }

    fn orders() -> Kind {
        Kind {
            group: "shop.example.com".into(),
            plural: "orders".into(),
            kind: "Order".into(),
            namespaced: true,
            ..Kind::default()
        }
    }

    /// `ns/account`, with `!` where that is only shown.
    fn found(roles: &[Value], bindings: &[Value], here: (&[Value], &[Value]), grant: &Grant) -> Vec<String> {
        let read = |all: &[Value]| serde_json::from_value(json!(all)).unwrap();
        let rbac = Rbac::of(
            &serde_json::from_value::<Vec<ClusterRole>>(read(roles)).unwrap(),
            serde_json::from_value(read(bindings)).unwrap(),
            &serde_json::from_value::<Vec<Role>>(read(here.0)).unwrap(),
            serde_json::from_value(read(here.1)).unwrap(),
        );
        let workloads = [
            workload("ops", "op"),
            workload("shop", "helper"),
            workload("victim", "break-glass"),
        ];
        let found = rbac.candidates(&workloads, &orders(), grant);
        let named = found.iter().map(|c| {
            let (namespace, name) = c.workload.account();
            format!("{namespace}/{name}{}", if c.trusted { "" } else { "!" })
        });
        named.collect()
    }

    #[test]
    fn who_may_change_the_finalizers_of_a_kind() {
        let none = json!({});
        let roles = [
            role("operator", "shop.example.com", json!(["orders/finalizers"]), &none),
            role("writer", "shop.example.com", json!(["orders"]), &none),
            role("all", "*", json!(["*"]), &none),
            role(
                "one",
                "shop.example.com",
                json!(["orders/finalizers"]),
                &json!({"resourceNames": ["o"]}),
            ),
            role(
                "reader",
                "shop.example.com",
                json!(["orders/finalizers"]),
                &json!({"verbs": ["get"]}),
            ),
            role("edit", "shop.example.com", json!(["orders/finalizers"]), &none),
        ];
        let op = account("ops", "op");
        let cases: [(&str, &Grant, &[&str]); 10] = [
            ("operator", &Grant::Finalizers, &["ops/op"]),
            ("operator", &Grant::Kind, &[]),
            ("writer", &Grant::Finalizers, &[]),
            ("writer", &Grant::Kind, &["ops/op"]),
            ("all", &Grant::Kind, &[]),
            ("all", &Grant::Any, &["ops/op"]),
            ("one", &Grant::Finalizers, &[]),
            ("reader", &Grant::Finalizers, &[]),
            ("edit", &Grant::Finalizers, &[]),
            ("operator", &Grant::Group("shop.example.com".into()), &[]),
        ];
        for (role, grant, wanted) in cases {
            let bindings = [binding("ClusterRole", role, &op)];
            assert_eq!(found(&roles, &bindings, (&[], &[]), grant), wanted, "{role} {grant:?}");
        }
        let both = [
            binding("ClusterRole", "operator", &op),
            binding("ClusterRole", "all", &op),
        ];
        let of_group = Grant::Group("shop.example.com".into());
        assert_eq!(found(&roles, &both, (&[], &[]), &of_group), ["ops/op"]);
    }

    #[test]
    fn accounts_by_whatever_name() {
        let roles = [role(
            "operator",
            "shop.example.com",
            json!(["orders/finalizers"]),
            &json!({}),
        )];
        let cases = [
            (
                json!({"kind": "User", "name": "system:serviceaccount:ops:op"}),
                vec!["ops/op"],
            ),
            (
                json!({"kind": "Group", "name": "system:serviceaccounts:ops"}),
                vec!["ops/op"],
            ),
            (json!({"kind": "Group", "name": "system:serviceaccounts"}), vec![]),
            (json!({"kind": "Group", "name": "system:authenticated"}), vec![]),
            (json!({"kind": "User", "name": "op"}), vec![]),
        ];
        for (subject, wanted) in cases {
            let bindings = [binding("ClusterRole", "operator", &subject)];
            assert_eq!(
                found(&roles, &bindings, (&[], &[]), &Grant::Finalizers),
                wanted,
                "{subject}"
            );
        }
    }

    /// Who may bind roles in a namespace can name any account there.
    #[test]
    fn a_binding_in_the_namespace_of_a_tenant() {
        let here = [role(
            "own",
            "shop.example.com",
            json!(["orders/finalizers"]),
            &json!({}),
        )];
        let bindings = [
            binding("Role", "own", &account("victim", "break-glass")),
            binding("Role", "own", &account("shop", "helper")),
            binding("Role", "none", &account("ops", "op")),
        ];
        let found = found(&[], &[], (&here, &bindings), &Grant::Finalizers);
        assert_eq!(found, ["shop/helper", "victim/break-glass!"]);
    }
}

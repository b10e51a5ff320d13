//! Which object is meant, in whatever version it is read.

use serde::{Deserialize, Serialize};
use upkeep::discovery::Kind;

#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Key {
    /// API group of its kind; empty for the core group.
    pub group: String,
    /// `pods`.
    pub plural: String,
    /// Nothing for cluster-scoped kinds.
    pub namespace: Option<String>,
    pub name: String,
}

impl Key {
    /// `namespace` is ignored for cluster-scoped kinds.
    pub fn new(kind: &Kind, namespace: Option<&str>, name: &str) -> Self {
        Self {
            group: kind.group.clone(),
            plural: kind.plural.clone(),
            namespace: namespace.filter(|_| kind.namespaced).map(str::to_owned),
            name: name.to_owned(),
        }
    }

    pub fn cluster(group: &str, plural: &str, name: &str) -> Self {
        Self {
            group: group.into(),
            plural: plural.into(),
            namespace: None,
            name: name.into(),
        }
    }

    pub fn namespaced(group: &str, plural: &str, namespace: &str, name: &str) -> Self {
        Self {
            namespace: Some(namespace.into()),
            ..Self::cluster(group, plural, name)
        }
    }

    pub fn of_namespace(name: &str) -> Self {
        Self::cluster("", "namespaces", name)
    }

    /// `name` is `orders.shop.example.com`.
    pub fn of_definition(name: &str) -> Self {
        Self::cluster("apiextensions.k8s.io", "customresourcedefinitions", name)
    }

    pub fn of_lease(namespace: &str, name: &str) -> Self {
        Self::namespaced("coordination.k8s.io", "leases", namespace, name)
    }

    pub fn is_namespace(&self) -> bool {
        self.group.is_empty() && self.plural == "namespaces"
    }

    /// Without spaces, for annotations and the journal: `deployments.apps/shop/web`, `namespaces/stuck`.
    pub fn id(&self) -> String {
        let dot = if self.group.is_empty() { "" } else { "." };
        let namespace = self.namespace.iter().map(|namespace| format!("{namespace}/"));
        let namespace: String = namespace.collect();
        format!("{}{dot}{}/{namespace}{}", self.plural, self.group, self.name)
    }

    /// `pod`, by the rules of English.
    pub fn singular(&self) -> String {
        singular(&self.plural)
    }
}

/// For messages: `deployment.apps shop/web`, `namespace/stuck`.
impl std::fmt::Display for Key {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let dot = if self.group.is_empty() { "" } else { "." };
        write!(f, "{}{dot}{}", self.singular(), self.group)?;
        match &self.namespace {
            Some(namespace) => write!(f, " {namespace}/{}", self.name),
            None => write!(f, "/{}", self.name),
        }
    }
}

/// Namespaces of the cluster itself: nothing is bypassed or abandoned for them.
pub const SYSTEM: [&str; 4] = ["default", "kube-system", "kube-public", "kube-node-lease"];

/// The groups of Kubernetes itself with a dot in their name. Others that end in `k8s.io` come from CustomResourceDefinitions.
const BUILT_IN: [&str; 18] = [
    "admissionregistration.k8s.io",
    "apiextensions.k8s.io",
    "apiregistration.k8s.io",
    "authentication.k8s.io",
    "authorization.k8s.io",
    "certificates.k8s.io",
    "coordination.k8s.io",
    "discovery.k8s.io",
    "events.k8s.io",
    "flowcontrol.apiserver.k8s.io",
    "internal.apiserver.k8s.io",
    "networking.k8s.io",
    "node.k8s.io",
    "rbac.authorization.k8s.io",
    "resource.k8s.io",
    "scheduling.k8s.io",
    "storage.k8s.io",
    "storagemigration.k8s.io",
];

/// Whether an API group belongs to Kubernetes itself.
pub fn is_built_in(group: &str) -> bool {
    !group.contains('.') || BUILT_IN.contains(&group)
}

/// Whether a deletion of a namespace deletes the objects of a kind one by one. Some are served twice, or are made from others.
pub fn is_content(kind: &Kind) -> bool {
    let is_double = matches!(kind.group.as_str(), "events.k8s.io" | "extensions") || kind.is("", "Endpoints");
    kind.can("list") && kind.can("delete") && !is_double
}

/// `pod`, `ingress`, `networkpolicy`.
pub fn singular(plural: &str) -> String {
    let stem = |suffix: &str| plural.strip_suffix(suffix);
    match (stem("ies"), stem("es"), stem("s")) {
        (Some(stem), ..) => format!("{stem}y"),
        (_, Some(stem), _) if stem.ends_with("ss") || stem.ends_with('x') || stem.ends_with("ch") => stem.to_owned(),
        (.., Some(stem)) if plural != "endpoints" => stem.to_owned(),
        _ => plural.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn singulars() {
        for (many, single) in [
            ("pods", "pod"),
            ("ingresses", "ingress"),
            ("storageclasses", "storageclass"),
            ("networkpolicies", "networkpolicy"),
            ("leases", "lease"),
            ("namespaces", "namespace"),
            ("mailboxes", "mailbox"),
            ("endpoints", "endpoints"),
            ("validatingadmissionpolicies", "validatingadmissionpolicy"),
        ] {
            assert_eq!(singular(many), single);
        }
        let web = Key::namespaced("apps", "deployments", "shop", "web");
        assert_eq!(
            (web.id().as_str(), web.to_string().as_str()),
            ("deployments.apps/shop/web", "deployment.apps shop/web")
        );
    }
}

//! Types that all plugins share: objects, and facts that may be unknown. Plain data.

use serde::Serialize;

/// One object of the cluster. `uid` is only empty if the object was never read (a dangling reference).
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize)]
pub struct ObjRef {
    /// Kind in kubectl's lower-case resource spelling, with its group unless that is the core group: `pod`,
    /// `deployment.apps`.
    pub kind: String,
    /// Namespace; `None` for cluster-scoped kinds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub namespace: Option<String>,
    /// `metadata.name`.
    pub name: String,
    /// `metadata.uid`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub uid: String,
}

impl ObjRef {
    /// A namespaced object.
    pub fn namespaced(kind: &str, namespace: &str, name: &str, uid: &str) -> Self {
        Self {
            kind: kind.into(),
            namespace: Some(namespace.into()),
            name: name.into(),
            uid: uid.into(),
        }
    }

    /// A cluster-scoped object.
    pub fn cluster(kind: &str, name: &str, uid: &str) -> Self {
        Self {
            kind: kind.into(),
            namespace: None,
            name: name.into(),
            uid: uid.into(),
        }
    }
}

/// `pod/ns/name` or `node/name`: unambiguous, and close to what kubectl prints.
impl std::fmt::Display for ObjRef {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match &self.namespace {
            Some(ns) => write!(f, "{} {}/{}", self.kind, ns, self.name),
            None => write!(f, "{}/{}", self.kind, self.name),
        }
    }
}

/// Something that was read from the cluster, or why it is unknown. An unknown list is never an empty list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Seen<T> {
    /// Read completely.
    Known(T),
    /// Could not be read.
    Unknown {
        /// The verb that failed: `list`, `watch`, `get`.
        verb: &'static str,
        /// The resource, as RBAC spells it: `poddisruptionbudgets.policy`.
        resource: String,
        /// Why, in the server's words.
        reason: String,
    },
}

/// Empty: for what did not have to be read.
impl<T: Default> Default for Seen<T> {
    fn default() -> Self {
        Self::Known(T::default())
    }
}

impl<T> Seen<Vec<T>> {
    /// The objects that are known: none of an unknown list.
    pub fn items(&self) -> &[T] {
        self.known().map_or(&[], Vec::as_slice)
    }
}

impl<T> Seen<T> {
    /// The value, if it is known.
    pub fn known(&self) -> Option<&T> {
        match self {
            Self::Known(value) => Some(value),
            Self::Unknown { .. } => None,
        }
    }

    /// Verb, resource and reason, if it is unknown.
    pub fn unknown(&self) -> Option<(&'static str, &str, &str)> {
        match self {
            Self::Known(_) => None,
            Self::Unknown { verb, resource, reason } => Some((verb, resource, reason)),
        }
    }

    /// The same with the known value changed.
    pub fn map<U>(self, change: impl FnOnce(T) -> U) -> Seen<U> {
        match self {
            Self::Known(value) => Seen::Known(change(value)),
            Self::Unknown { verb, resource, reason } => Seen::Unknown { verb, resource, reason },
        }
    }
}

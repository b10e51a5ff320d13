//! What the API server answers.

use serde_json::Value;
use upkeep::node::Ready;

use super::{Definition, Object, Pod, Refusal, Workload};

/// The code of a request without an answer.
pub const NO_ANSWER: u16 = 0;
/// The code of an answer that cannot be read.
pub const UNREADABLE: u16 = 1;
const TOO_MANY_REQUESTS: u16 = 429;

pub type Answer = Result<Reply, ApiFailure>;

/// What comes back for a [`super::Query`].
#[derive(Debug, Clone, PartialEq)]
pub enum Reply {
    /// One object, raw.
    One(Box<Value>),
    /// All objects of a kind, raw.
    All(Vec<Value>),
    Metadata(Vec<Object>),
    Pods(Vec<Pod>),
    /// The Ready conditions of all nodes.
    Ready(Vec<(String, Ready)>),
    Workloads(Vec<Workload>),
    Definitions(Vec<Definition>),
    /// The right exists, or the dry run succeeded.
    Done,
}

/// A request that failed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ApiFailure {
    /// HTTP status, [`NO_ANSWER`] or [`UNREADABLE`].
    pub code: u16,
    /// The words of the server.
    pub message: String,
}

impl ApiFailure {
    pub fn new(code: u16, message: impl Into<String>) -> Self {
        let message = message.into();
        Self { code, message }
    }

    pub fn refusal(&self) -> Refusal<'_> {
        Refusal::read(&self.message)
    }

    pub fn is_not_found(&self) -> bool {
        self.code == 404 && !self.is_denial()
    }

    /// Whether the server did not answer, or is too busy. A storage that cannot be read has the same code.
    pub fn is_unreachable(&self) -> bool {
        let unreadable = self.message.contains("storage is (re)initializing: failed to list");
        matches!(self.code, NO_ANSWER | TOO_MANY_REQUESTS) && !unreadable && !self.is_denial()
    }

    /// Whether this user lacks the right to the request (RBAC): then nothing is known of what admission would say.
    pub fn lacks_right(&self) -> bool {
        self.code == 403 && self.message.contains("User \"") && self.message.contains(" cannot ") && !self.is_denial()
    }

    /// Whether a webhook or a policy denies the request. They choose its code: 404 and 429, too.
    pub fn is_denial(&self) -> bool {
        self.refusal().is_denial()
    }
}

/// The nodes of [`Reply::Ready`] that have stopped reporting.
pub fn silent(nodes: &[(String, Ready)]) -> Vec<&str> {
    nodes
        .iter()
        .filter(|(_, ready)| *ready == Ready::Unknown)
        .map(|(name, _)| name.as_str())
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_denial_is_one_with_any_status() {
        for code in [400, 401, 403, 404, 409, 422, 429, 500, 503] {
            let message = "admission webhook \"g.example.com\" denied the request: User \"x\" cannot do that";
            let failure = ApiFailure::new(code, message);
            assert!(failure.is_denial());
            assert!(
                !failure.is_not_found() && !failure.is_unreachable() && !failure.lacks_right(),
                "{code}"
            );
        }
    }
}

//! What the user has asked for.

mod server;

use std::time::Duration;

use upkeep::{
    args::{DryRun, KubeArgs},
    pods::ViaArgs,
    ssh::SshArgs,
};

pub use self::server::Server;

/// The flags of a run, without those that only a removal has.
#[derive(Debug, Clone)]
pub struct Options {
    pub purpose: Purpose,
    pub scope: Scope,
    pub kube: KubeArgs,
    pub ssh: SshArgs,
    pub via: ViaArgs,
    /// Only the API server is read.
    pub no_ssh: bool,
    /// Only the nodes are read.
    pub no_cluster: bool,
    /// For each request, and for each script that only reads.
    pub timeout: Duration,
    /// For each change, and for each wait after one.
    pub step_timeout: Duration,
    pub dry_run: DryRun,
    pub yes: bool,
    pub probe: bool,
    pub probe_to: Option<Server>,
    pub fix: bool,
    /// Whether a TokenReview may test the token of a CNI plugin. It stores nothing, but an audit log shows it as a write.
    pub reviews_tokens: bool,
    /// Whether stdout has JSON or YAML, so that result lines go to stderr.
    pub prints_document: bool,
}

/// Why the nodes are read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// `list` and `doctor`, which also work without an API server.
    Diagnosis,
    Removal,
    /// `--replace-with`.
    Migration,
}

/// Which findings the user wants.
#[derive(Debug, Clone, Default, serde::Serialize, serde::Deserialize)]
pub struct Scope {
    /// The names of nodes. Empty: all.
    pub nodes: Vec<String>,
    /// The IDs of checks. Empty: all.
    pub only: Vec<String>,
    pub skip: Vec<String>,
    /// The flags with which a command in a hint reaches the nodes as this run does.
    pub flags: Vec<String>,
}

impl Scope {
    pub fn node_names(&self) -> Vec<&str> {
        self.nodes.iter().map(String::as_str).collect()
    }

    pub fn has_node(&self, node: &str) -> bool {
        self.nodes.is_empty() || self.nodes.iter().any(|name| name == node)
    }

    pub fn has_check(&self, id: &str) -> bool {
        (self.only.is_empty() || self.only.iter().any(|wanted| wanted == id)) && !self.skips(id)
    }

    pub fn skips(&self, id: &str) -> bool {
        self.skip.iter().any(|skipped| skipped == id)
    }
}

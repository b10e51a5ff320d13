//! How to reach etcd, and how much an operation may do.

use std::{path::PathBuf, time::Duration};

use upkeep::{
    args::{DryRun, KubeArgs},
    ssh::SshArgs,
};

use crate::client::Login;

/// How to reach etcd. By default through the API server of the current context.
#[derive(Debug, Clone)]
pub struct Options {
    /// The API server.
    pub kube: KubeArgs,
    /// Through the nodes instead.
    pub ssh: Option<SshArgs>,
    /// Directly instead.
    pub endpoints: Vec<String>,
    /// The CA of the members.
    pub cacert: Option<PathBuf>,
    /// A client certificate.
    pub cert: Option<PathBuf>,
    /// Its key.
    pub key: Option<PathBuf>,
    /// For etcd authentication.
    pub login: Option<Login>,
    /// For one status.
    pub timeout: Duration,
    /// The time between two samples, if there always have to be two.
    pub window: Option<Duration>,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            kube: KubeArgs::default(),
            ssh: None,
            endpoints: Vec::new(),
            cacert: None,
            cert: None,
            key: None,
            login: None,
            timeout: Duration::from_secs(5),
            window: None,
        }
    }
}

/// Whether flags choose a cluster.
pub fn names_a_cluster(kube: &KubeArgs) -> bool {
    kube.kubeconfig
        .as_ref()
        .is_some_and(|path| !path.as_os_str().is_empty())
        || [&kube.context, &kube.cluster, &kube.server]
            .into_iter()
            .flatten()
            .any(|name| !name.is_empty())
}

/// How much an operation may do.
#[derive(Debug, Clone)]
pub struct Consent {
    /// etcd has no dry run of its own, so both kinds only show the preview.
    pub dry_run: DryRun,
    /// Answers the question.
    pub yes: bool,
    /// Answers the question for a name.
    pub confirm: Option<String>,
    /// The time limit of each step.
    pub step_timeout: Duration,
}

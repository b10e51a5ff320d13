//! Facts for the tests of the checks.
#![allow(clippy::unwrap_used)]

#[path = "../../../cni/src/facts/samples.rs"]
mod samples;

pub use self::samples::*;
use super::Scene;
use crate::{
    catalogue::Catalogue,
    facts::{Cluster, Local, Machine},
};
use crate::{facts::Facts, options::Scope, problem::findings};
use upkeep::finding::Finding;

/// A cluster with one node, `node1`.
pub struct Case {
    pub machines: Vec<Machine>,
    pub cluster: Cluster,
}

impl Case {
    pub fn of(local: Local) -> Self {
        Self {
            machines: vec![machine("node1", local)],
            cluster: Cluster {
                nodes: vec![node("node1", "10.0.0.1")],
                ..Cluster::default()
            },
        }
    }

    /// Without SSH.
    pub fn of_cluster(cluster: Cluster) -> Self {
        Self {
            machines: Vec::new(),
            cluster,
        }
    }

    /// The findings of one check.
    pub fn found(&self, id: &str) -> Vec<Finding> {
        self.found_in(Scope {
            only: vec![id.to_owned()],
            ..Scope::default()
        })
    }

    /// The worst first.
    pub fn found_in(&self, scope: Scope) -> Vec<Finding> {
        let facts = Facts {
            cluster: self.cluster.clone(),
            machines: self.machines.clone(),
            ..Facts::default()
        };
        let problems = super::run(&Scene::new(&facts, &Catalogue::built_in().unwrap(), &scope));
        let mut found: Vec<Finding> = findings(&problems).into_iter().map(|found| found.finding).collect();
        found.sort_by_key(|finding| std::cmp::Reverse(finding.severity));
        found
    }
}

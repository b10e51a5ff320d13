//! Facts for the tests of the checks.
#![allow(clippy::unwrap_used)]

#[path = "../../../cni/src/facts/samples.rs"]
mod samples;

pub use self::samples::*;
use super::examine;
use crate::{
    catalogue::Catalogue,
    facts::{Cluster, Local, Machine},
};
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
        let catalogue = Catalogue::built_in().unwrap();
        let (mut found, _) = examine(&self.machines, &self.cluster, &catalogue, &[], &[]);
        found.retain(|finding| finding.id == id);
        found
    }
}

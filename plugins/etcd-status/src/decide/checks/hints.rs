//! Hints that fit the installer of etcd, and the program that manages its members.

use super::Context;
use crate::{
    decide::{
        Finding,
        advice::{self, Owner},
    },
    facts::Layout,
};

/// Checks whose hints stop or remove members that are not part of the largest cluster.
const TAKE_SIDES: [&str; 8] = ["Q2", "Q3", "Q4", "Q7", "M1", "M3", "M4", "M11"];

impl Context<'_> {
    /// A hint with the files, commands or kubelet of kubeadm.
    pub fn for_kubeadm(&self, hint: impl Into<String>) -> String {
        match self.facts.layout() {
            Layout::Kubeadm => hint.into(),
            other => advice::logs(other),
        }
    }

    /// A hint that issues certificates with kubeadm.
    pub fn for_certificates(&self, hint: impl Into<String>) -> String {
        match self.facts.layout() {
            Layout::Kubeadm => hint.into(),
            other => advice::certificates(other),
        }
    }

    /// A hint that changes the member list.
    pub fn for_members(&self, hint: impl Into<String>) -> String {
        match Owner::of(self.facts, &self.rows.members) {
            None => hint.into(),
            Some(owner) => format!(
                "if a member has failed, start it again; {} manages the members: {}",
                owner.name(),
                owner.hint(None)
            ),
        }
    }

    /// A hint that resets a node, which is both.
    pub fn for_reset(&self, hint: impl Into<String>) -> String {
        self.for_kubeadm(self.for_members(hint))
    }

    /// The file in which operators change the flags of a member.
    pub fn settings(&self, manifest: &'static str) -> &'static str {
        self.facts
            .layout()
            .installer()
            .map_or(manifest, |installer| installer.settings)
    }
}

pub fn take_no_sides(context: &Context<'_>, findings: &mut [Finding]) {
    let is_disputed: bool = context.rows.is_disputed(context.verdict);
    let partial = findings
        .iter_mut()
        .filter(|finding| is_disputed && TAKE_SIDES.contains(&finding.id));
    for hint in partial.filter_map(|finding| finding.hint.as_mut()) {
        *hint = "keep its data, and change no member until you know which cluster has the current data: compare their revisions".to_owned();
    }
}

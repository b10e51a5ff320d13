//! Hints that fit the installer of etcd, and the program that manages its members.

use upkeep::hint::{Hints, run, say};

use super::Context;
use crate::{
    decide::{
        Finding,
        advice::{self, Owner},
        own_command, rejoin_command, ssh_command,
    },
    facts::Layout,
};

/// Checks whose hints stop or remove members that are not part of the largest cluster.
const TAKE_SIDES: [&str; 8] = ["Q2", "Q3", "Q4", "Q7", "M1", "M3", "M4", "M11"];

impl Context<'_> {
    /// A hint with the files, commands or kubelet of kubeadm.
    pub fn for_kubeadm(&self, hint: impl Into<Hints>) -> Hints {
        match self.facts.layout() {
            Layout::Kubeadm => hint.into(),
            other => advice::logs(other),
        }
    }

    /// A hint that issues certificates with kubeadm.
    pub fn for_certificates(&self, hint: impl Into<Hints>) -> Hints {
        match self.facts.layout() {
            Layout::Kubeadm => hint.into(),
            other => advice::certificates(other),
        }
    }

    /// A hint that changes the member list.
    pub fn for_members(&self, hint: impl Into<Hints>) -> Hints {
        match Owner::of(self.facts, &self.rows.members) {
            None => hint.into(),
            Some(owner) => say("if a member has failed, start it again").and(
                owner
                    .hint(None)
                    .prefixed(format!("{} manages the members", owner.name())),
            ),
        }
    }

    /// `text`, and the command that resets a node and joins it.
    pub fn rejoin(&self, text: &str, node: &str) -> Hints {
        match self.facts.is_stacked() {
            true => self.for_members(run(text, rejoin_command(node))),
            false => advice::logs(self.facts.layout()),
        }
    }

    /// `text`, and a command that changes the member list.
    pub fn change(&self, text: &str, words: &[&str]) -> Hints {
        self.for_members(run(text, own_command(words)))
    }

    /// How to get new certificates. `is_broken`: they have expired, or lack the names of their node.
    pub fn issue(&self, is_broken: bool) -> Hints {
        self.for_certificates(by_recover(is_broken))
    }

    /// The command that saves the data of a member. The etcd pod cannot send a file.
    pub fn snapshot(&self, member: &str) -> String {
        let words = [
            "snapshot",
            "save",
            &format!("etcd-{member}.db"),
            &format!("--from={member}"),
        ];
        match self.facts.kubernetes.is_some() && self.facts.credentials.certificate.is_none() {
            true => ssh_command(&words),
            false => own_command(&words),
        }
    }

    /// The file in which operators change the flags of a member.
    pub fn settings(&self, manifest: &'static str) -> &'static str {
        self.facts
            .layout()
            .installer()
            .map_or(manifest, |installer| installer.settings)
    }
}

/// The hint of [`Context::issue`] for certificates of kubeadm.
pub fn by_recover(is_broken: bool) -> Hints {
    let words: &[&str] = if is_broken {
        &["recover"]
    } else {
        &["recover", "--renew-certs"]
    };
    run("", ssh_command(words))
}

pub fn take_no_sides(context: &Context<'_>, findings: &mut [Finding]) {
    let is_disputed: bool = context.rows.is_disputed(context.verdict);
    let partial = findings
        .iter_mut()
        .filter(|finding| is_disputed && TAKE_SIDES.contains(&finding.id));
    for finding in partial.filter(|finding| !finding.hints.is_empty()) {
        finding.hints = say(
            "keep its data, and change no member until you know which cluster has the current data: compare their revisions",
        );
    }
}

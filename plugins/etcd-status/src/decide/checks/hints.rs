//! Checks write their hints for one cluster of kubeadm. This replaces those that do not fit, so that no check can
//! forget it.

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

pub fn fit(context: &Context<'_>, findings: &mut [Finding]) {
    let layout = context.facts.layout();
    let owner = Owner::of(context.facts, &context.rows.members);
    let is_disputed = context.rows.is_disputed(context.verdict);
    for finding in findings {
        let Some(hint) = &mut finding.hint else { continue };
        let has = |words: &[&str]| words.iter().any(|word| hint.contains(word));
        if is_disputed && TAKE_SIDES.contains(&finding.id) {
            *hint = "keep its data, and change no member until you know which cluster has the current data: compare their revisions".to_owned();
        } else if layout != Layout::Kubeadm
            && has(&[
                "'kubeadm ",
                "/etc/kubernetes/manifests",
                "reset it",
                "kubelet'",
                "-u kubelet",
            ])
        {
            *hint = match finding.id.starts_with(['C', 'O']) {
                true => advice::certificates(layout),
                false => advice::logs(layout),
            };
        } else if let Some(owner) = &owner
            && has(&["member remove", "member promote", "member update", "kubeadm reset"])
        {
            *hint = format!(
                "if a member has failed, start it again; {} manages the members: {}",
                owner.name(),
                owner.hint(None)
            );
        } else if let Some(installer) = layout.installer() {
            *hint = hint
                .replace("the manifest", installer.settings)
                .replace("its manifest", installer.settings);
        }
    }
}

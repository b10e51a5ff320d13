//! What the removal of an installed CNI means for workloads.

use upkeep::ui::{Ui, escape, list};

use super::NAMED;
use crate::{decide::removal::preview::Uninstall, facts::Policies};

fn named(names: &[String]) -> String {
    escape(&list(names, NAMED))
}

/// What happens before nodes are cleaned.
pub fn steps(ui: &Ui, first: &Uninstall) {
    let lines = [
        (if first.outage { "Pods to stop" } else { "Pods to evict" }, &first.pods),
        (
            "Pods to stop on their nodes, which kubelet starts again",
            &first.restarted,
        ),
        ("Agent to delete", &first.agents),
        ("Nodes that an earlier run has cordoned", &first.cordoned),
    ];
    for (label, names) in lines.into_iter().filter(|(_, names)| !names.is_empty()) {
        ui.paragraph(&format!("{label}: {}", named(names)));
    }
}

/// What the user has to know before the question.
pub fn effects(ui: &Ui, title: &str, first: &Uninstall) {
    first.losses.iter().for_each(|loss| ui.warning(&escape(loss)));
    let Policies { count, names } = &first.network_policies;
    if *count > 0 && !first.agents.is_empty() {
        let shown = escape(&names[..names.len().min(NAMED)].join(", "));
        let more = if *count > NAMED {
            format!(" and {} more", count - NAMED)
        } else {
            String::new()
        };
        ui.warning(&format!(
            "these NetworkPolicies are no longer enforced, unless the next CNI supports them: {shown}{more}"
        ));
    }
    if first.outage {
        if !first.budgets.is_empty() {
            ui.warning(&format!("these budgets cannot be kept: {}", named(&first.budgets)));
        }
        ui.warning(&format!(
            "this is an outage: no other CNI is Ready, so all pods of {title} stay down until you install one"
        ));
        ui.hint("to keep them available, install the next CNI first");
    } else if !first.successors.is_empty() {
        ui.paragraph(&format!(
            "Pods move to {}, one node at a time; budgets hold",
            named(&first.successors)
        ));
    }
}

//! Which finding explains which symptom. Pure.

use std::{cmp::Reverse, collections::BTreeSet};

use upkeep::{
    finding::{Finding, Level},
    ui::{command_on, list},
};

use super::{SYMPTOMS, Seen};
use crate::facts::Cluster;

/// For each of [`SYMPTOMS`], the checks whose findings can cause it.
const CAUSES: [&str; 4] = [
    "C02 C08 C11 C13 C26 C29",
    "C01 C02 C05 C07 C08 C09 C11 C12 C13 C15 C24 C26 C29 C33 C37",
    "C04 C06 C15 C17 C21 C22 C25 C26 C36 C37",
    "C03 C10 C15 C16 C21 C30 C31 C33 C34 C37",
];

pub(super) fn describe(kind: &str, name: &str, namespace: Option<&str>) -> String {
    format!(
        "'{}' shows why",
        command_on("kubectl describe", kind, name, namespace, &[])
    )
}

/// These errors are those of pods that still have no address.
pub(super) fn sandboxes(cluster: &Cluster) -> Vec<Seen> {
    let errors = cluster.pod_errors.iter().filter(|error| !error.is_stopping);
    let pods: BTreeSet<String> = errors
        .clone()
        .map(|error| format!("{}/{}", error.namespace, error.pod))
        .collect();
    let text: String = format!("pods get no sandbox: {}", list(pods, 3));
    errors
        .map(|error| Seen {
            id: "C34",
            node: error.node.clone(),
            text: text.clone(),
            hint: describe("pod", &error.pod, Some(&error.namespace)),
        })
        .collect()
}

/// Puts the symptoms first, after nodes that are down, and names the causes in their hints.
pub fn explain(findings: &mut [Finding]) {
    let place = |finding: &Finding| SYMPTOMS.iter().position(|id| *id == finding.id);
    findings.sort_by_key(|finding| {
        (
            finding.id != "C37",
            place(finding).unwrap_or(usize::MAX),
            Reverse(finding.level),
        )
    });
    let serious: Vec<Finding> = findings
        .iter()
        .filter(|finding| finding.level >= Level::Warn)
        .cloned()
        .collect();
    for symptom in findings {
        let Some(place) = place(symptom) else { continue };
        // The peers of a node without BGP wait for it too.
        let covers =
            |cause: &Finding, node: &String| cause.nodes.is_empty() || cause.id == "C36" || cause.nodes.contains(node);
        let causes: Vec<&Finding> = serious
            .iter()
            .filter(|cause| {
                CAUSES[place].contains(cause.id)
                    && (symptom.nodes.is_empty() || symptom.nodes.iter().any(|node| covers(cause, node)))
            })
            .collect();
        let rest: Vec<&String> = symptom
            .nodes
            .iter()
            .filter(|node| !causes.iter().any(|cause| covers(cause, node)))
            .collect();
        let ids: String = list(causes.iter().map(|cause| cause.id).collect::<BTreeSet<&str>>(), 5);
        let verdict: String = match (causes.is_empty(), rest.is_empty()) {
            (true, _) => "unexplained".to_owned(),
            (false, true) => format!("for the cause, see {ids}"),
            (false, false) => format!("for the cause, see {ids}; unexplained on {}", list(rest, 5)),
        };
        symptom.hint = Some(format!("{verdict}; {}", symptom.hint.take().unwrap_or_default()));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cause_has_to_fit_and_to_be_on_the_same_node() {
        let on = |id: &'static str, nodes: &str| {
            crate::symptoms::finding(id, nodes.split(' ').map(str::to_owned).collect(), "")
        };
        for (id, nodes, hint) in [
            ("C02", "a b", "for the cause, see C02; "),
            ("C02", "a", "for the cause, see C02; unexplained on b; "),
            ("C02", "c", "unexplained; "),
            ("C19", "a b", "unexplained; "),
        ] {
            let mut findings: [Finding; 2] = [on(id, nodes), on("C34", "a b")];
            explain(&mut findings);
            assert_eq!(findings[0].hint.as_deref(), Some(hint));
        }
    }
}

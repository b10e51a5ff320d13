//! Prints findings so that each cause and each hint appears once.

use upkeep::{
    finding::{Finding, Severity},
    ui::{Ui, escape, list},
};

use super::short;

/// So many objects are listed for a finding.
const SHOWN: usize = 5;

/// Prints findings to stderr. Those with the same hint stand together, and the hint follows the last of them.
pub fn show<'a>(ui: &Ui, findings: impl IntoIterator<Item = &'a Finding>) {
    for group in by_hint(findings) {
        for finding in &group {
            let severity = match finding.id {
                // kubectl prints this one as a warning.
                "daemonset" => Severity::Warning,
                _ => finding.severity,
            };
            ui.paragraph(&ui.styles().labelled(severity, &escape(&sentence(finding))));
        }
        if let Some(last) = group.last().filter(|last| !last.hints.is_empty()) {
            ui.hint(&last.hints);
        }
    }
}

/// The sentence of each cause, for an error that lists its hints separately.
pub fn causes<'a>(findings: impl IntoIterator<Item = &'a Finding>) -> Vec<String> {
    by_hint(findings).iter().flatten().map(sentence).collect()
}

/// Groups findings of the same severity and hint, and merges those that differ only in their objects.
fn by_hint<'a>(findings: impl IntoIterator<Item = &'a Finding>) -> Vec<Vec<Finding>> {
    let mut groups: Vec<Vec<Finding>> = Vec::new();
    for finding in findings {
        let has_same_hint = |other: &Finding| other.severity == finding.severity && other.hints == finding.hints;
        let has_same_cause = |other: &&mut Finding| has_same_hint(other) && other.evidence == finding.evidence;
        if let Some(same) = groups.iter_mut().flatten().find(has_same_cause) {
            same.subjects.extend(finding.subjects.iter().cloned());
            continue;
        }
        let shares_hint = |group: &&mut Vec<Finding>| !finding.hints.is_empty() && group.iter().all(has_same_hint);
        match groups.iter_mut().find(shares_hint) {
            Some(group) => group.push(finding.clone()),
            None => groups.push(vec![finding.clone()]),
        }
    }
    groups
}

/// A finding as one line: the evidence, then the objects. Findings that `kubectl drain` has too list all pods, others
/// the first few.
pub fn sentence(finding: &Finding) -> String {
    let is_named: bool = match finding.subjects.as_slice() {
        [] => true,
        [one] => finding.evidence.contains(&one.to_string()),
        many => finding.names_owners && many.len() >= SHOWN,
    };
    if is_named {
        return finding.evidence.clone();
    }
    let all = matches!(
        finding.id,
        "daemonset" | "daemonset-missing" | "local-data" | "no-controller"
    );
    let shown = if all { finding.subjects.len() } else { SHOWN };
    let names = list(finding.subjects.iter().map(short), shown);
    // Avoids a second colon.
    if finding.evidence.contains(": ") {
        return format!("{} ({names})", finding.evidence);
    }
    format!("{}: {names}", finding.evidence)
}

#[cfg(test)]
mod tests {
    use upkeep::report::ObjRef;

    use super::*;

    #[test]
    fn p19_one_many_and_too_many_pods_are_named() {
        let finding = |id, count: usize| {
            Finding::warning(id, "it says")
                .about((0..count).map(|i| ObjRef::namespaced("pod", "ns", &format!("p{i}"), "")))
        };
        assert_eq!(sentence(&finding("x", 0)), "it says");
        assert_eq!(sentence(&finding("x", 1)), "it says: ns/p0");
        assert_eq!(sentence(&finding("x", 5)), "it says: ns/p0, ns/p1, ns/p2, ns/p3, ns/p4");
        assert_eq!(
            sentence(&finding("x", 7)),
            "it says: ns/p0, ns/p1, ns/p2, ns/p3, ns/p4 and 2 more"
        );
        let mut told = finding("x", 6);
        told.evidence = "it says: much".into();
        assert_eq!(
            sentence(&told),
            "it says: much (ns/p0, ns/p1, ns/p2, ns/p3, ns/p4 and 1 more)"
        );
        // drain names them all.
        assert!(sentence(&finding("no-controller", 7)).ends_with("ns/p5, ns/p6"));
    }

    #[test]
    fn a_cause_and_a_hint_are_printed_once() {
        let about = |evidence: &str, pod: &str, hint: &str| {
            let pod: ObjRef = ObjRef::namespaced("pod", "ns", pod, pod);
            Finding::warning("x", evidence).about([pod]).hint(hint)
        };
        let all = [
            about("marked", "a", "ask"),
            about("pinned", "b", "move"),
            about("labelled", "c", "ask"),
            about("marked", "d", "ask"),
            about("alone", "e", ""),
        ];
        let groups: Vec<Vec<String>> = by_hint(&all)
            .iter()
            .map(|group| group.iter().map(sentence).collect())
            .collect();
        assert_eq!(
            groups,
            [
                &["marked: ns/a, ns/d", "labelled: ns/c"][..],
                &["pinned: ns/b"],
                &["alone: ns/e"]
            ]
        );
    }
}

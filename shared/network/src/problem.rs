//! What a check or the probe finds on one node, and how the problems of several nodes become a finding. Pure.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use upkeep::{
    finding::{Finding, Severity},
    hint::Hints,
    record::Word,
    ui::list,
};

use crate::{
    remedy::Remedy,
    topic::{Found, Key, Subject, Topic},
};

/// How many nodes the evidence of a finding names, and for how many it shows different steps.
const MOST_NODES: usize = 5;

/// A problem of one node. Nodes with the same text share a finding.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Problem {
    #[serde(deserialize_with = "upkeep::record::word")]
    pub id: Word,
    pub topic: Topic,
    pub severity: Severity,
    /// Empty for the whole cluster.
    pub node: String,
    pub text: String,
    pub details: Vec<String>,
    pub hint: Hints,
    #[serde(skip)]
    pub remedy: Option<Remedy>,
    /// The other nodes that its remedy changes.
    #[serde(skip)]
    pub also_changes: Vec<String>,
}

impl Problem {
    /// It is critical unless [`Self::severity`] changes that.
    pub fn new(id: &'static str, topic: Topic, node: &str, text: impl Into<String>) -> Self {
        Self {
            id,
            topic,
            severity: Severity::Critical,
            node: node.to_owned(),
            text: text.into(),
            details: Vec::new(),
            hint: Hints::default(),
            remedy: None,
            also_changes: Vec::new(),
        }
    }

    pub fn of_cluster(id: &'static str, topic: Topic, text: impl Into<String>) -> Self {
        Self::new(id, topic, "", text)
    }

    pub fn hint(self, hint: impl Into<Hints>) -> Self {
        Self {
            hint: hint.into(),
            ..self
        }
    }

    pub fn severity(self, severity: Severity) -> Self {
        Self { severity, ..self }
    }

    pub fn showing(mut self, details: impl IntoIterator<Item = String>) -> Self {
        self.details.extend(details);
        self
    }

    pub fn repaired_by(self, remedy: Option<Remedy>) -> Self {
        Self {
            remedy: remedy.filter(Remedy::is_trusted),
            ..self
        }
    }

    pub fn key(&self) -> Key {
        Key {
            check: self.id,
            topic: self.topic,
            node: self.node.clone(),
            subject: self.remedy.as_ref().map_or(Subject::Other, Remedy::subject),
        }
    }

    /// Whether a healthy node shows it for a moment after a change in the cluster.
    pub fn can_be_lag(&self) -> bool {
        ["C38", "C39", "C40"].contains(&self.id) || self.topic == Topic::ProxyDown
    }
}

/// In the order of the first problem of each.
pub fn findings(problems: &[Problem]) -> Vec<Found> {
    let mut places: BTreeMap<(&str, Severity, &str), usize> = BTreeMap::new();
    let mut groups: Vec<Vec<&Problem>> = Vec::new();
    for problem in problems {
        let place: usize = *places
            .entry((problem.id, problem.severity, &problem.text))
            .or_insert(groups.len());
        match groups.get_mut(place) {
            Some(same) => same.push(problem),
            None => groups.push(vec![problem]),
        }
    }
    groups.iter().map(|same| merged(same)).collect()
}

fn merged(same: &[&Problem]) -> Found {
    // The logs of only some nodes are read, so a problem with details is the better example.
    let example: &Problem = same.iter().find(|one| !one.details.is_empty()).unwrap_or(&same[0]);
    let nodes: BTreeSet<&String> = same
        .iter()
        .map(|one| &one.node)
        .filter(|node| !node.is_empty())
        .collect();
    let nodes: Vec<String> = nodes.into_iter().cloned().collect();
    let text: &str = &example.text;
    let evidence: String = match nodes.as_slice() {
        [] => text.to_owned(),
        [node] => format!("node {node}: {text}"),
        _ => format!("nodes {}: {text}", list(&nodes, MOST_NODES)),
    };
    // The step for a symptom only shows more, and one node is enough for that.
    let hints: Hints = match example.topic.is_symptom() || nodes.len() < 2 {
        true => example.hint.clone(),
        false => shared_hints(same, &nodes),
    };
    let finding = Finding::new(example.id, example.severity, evidence);
    Found {
        finding: Finding {
            details: example.details.clone(),
            ..finding.about_nodes(&nodes).hint(hints)
        },
        topic: example.topic,
        keys: same.iter().map(|one| one.key()).collect(),
    }
}

/// One step for all nodes if it is the same on each, else the steps of the first few.
fn shared_hints(same: &[&Problem], nodes: &[String]) -> Hints {
    let for_all = |one: &Problem| one.hint.clone().moved(&one.node, nodes);
    let first: Hints = for_all(same[0]);
    if same.iter().all(|one| for_all(one) == first) {
        return first;
    }
    let mut steps: Vec<&Hints> = same.iter().map(|one| &one.hint).collect();
    steps.dedup();
    let rest: &str = if steps.len() > MOST_NODES {
        "the next run has the steps for the other nodes"
    } else {
        ""
    };
    steps
        .into_iter()
        .take(MOST_NODES)
        .fold(Hints::default(), Hints::and)
        .and(rest)
}

#[cfg(test)]
mod tests {
    use upkeep::hint::on_node;

    use super::*;

    #[test]
    fn nodes_with_the_same_problem_share_a_finding() {
        let found = findings(
            &[("a", "x"), ("c", "y"), ("b", "x")].map(|(node, text)| Problem::new("C01", Topic::Other, node, text)),
        );
        assert!(found.iter().map(|one| &one.evidence).eq(["nodes a, b: x", "node c: y"]));
        assert!(found[0].nodes().eq(["a", "b"]));
    }

    #[test]
    fn a_hint_has_the_step_of_each_node() {
        let hint = |[first, second]: [&str; 2]| {
            let problems = [("n1", first), ("n2", second)]
                .map(|(node, line)| Problem::new("C42", Topic::Firewall, node, "closed").hint(on_node(node, line)));
            findings(&problems)[0].hints.to_string()
        };
        assert_eq!(hint(["a", "a"]), "on each of the nodes n1, n2, as root: 'a'");
        assert_eq!(hint(["a", "b"]), "on node n1, as root: 'a'; on node n2, as root: 'b'");
    }
}

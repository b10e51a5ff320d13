//! What `doctor` has found.

use std::collections::{BTreeMap, BTreeSet};

use upkeep::finding::{Finding, Level};

use crate::{
    decide::unread::Unread,
    remedy::{Remedy, Repair},
    survey::Survey,
    topic::{Found, Topic, on_nodes},
};

pub struct Diagnosis {
    pub findings: Vec<Found>,
    pub repairs: Vec<Repair>,
    pub unread: Vec<Unread>,
    pub survey: Survey,
}

/// A problem of one node. Nodes with the same text share a finding.
#[derive(Debug, Clone)]
pub struct Problem {
    pub id: &'static str,
    pub topic: Topic,
    pub level: Level,
    /// Empty for the whole cluster.
    pub node: String,
    pub text: String,
    pub details: Vec<String>,
    pub hint: String,
    pub remedy: Option<Remedy>,
}

impl Problem {
    pub fn new(id: &'static str, topic: Topic, node: &str, text: impl Into<String>) -> Self {
        Self {
            id,
            topic,
            level: Level::Crit,
            node: node.to_owned(),
            text: text.into(),
            details: Vec::new(),
            hint: String::new(),
            remedy: None,
        }
    }

    pub fn hint(self, hint: impl Into<String>) -> Self {
        Self {
            hint: hint.into(),
            ..self
        }
    }

    pub fn level(self, level: Level) -> Self {
        Self { level, ..self }
    }

    pub fn showing(mut self, details: impl IntoIterator<Item = String>) -> Self {
        self.details.extend(details);
        self
    }

    pub fn repaired_by(self, remedy: Option<Remedy>) -> Self {
        Self { remedy, ..self }
    }

    /// Whether a healthy node shows it for a moment after a change in the cluster.
    pub fn can_be_lag(&self) -> bool {
        matches!(
            self.topic,
            Topic::PluginInput | Topic::Routes | Topic::ServiceRules | Topic::StrayPods | Topic::ProxyDown
        )
    }
}

impl Diagnosis {
    /// The important facts that are unread.
    pub fn gaps(&self) -> impl Iterator<Item = &Unread> {
        self.unread.iter().filter(|gap| gap.level >= Level::Warn)
    }

    /// A problem replaces the finding of the library with the same text, because it has the better step.
    pub fn add(&mut self, mut problems: Vec<Problem>) {
        // One step mostly restores many routes or rules.
        let mut steps: BTreeSet<(&str, String, String)> = BTreeSet::new();
        problems.retain(|one| steps.insert((one.id, one.node.clone(), one.hint.clone())));
        let mut shared: BTreeMap<(&str, &str), Vec<&Problem>> = BTreeMap::new();
        for problem in &problems {
            shared.entry((problem.id, &problem.text)).or_default().push(problem);
        }
        for ((id, text), same) in &shared {
            self.findings
                .retain(|known| known.id != *id || !known.evidence.ends_with(text));
            self.findings.push(merged(same));
        }
        // The repair of an effect would be in vain.
        for same in shared.values() {
            if merged(same).causes(&self.findings).is_empty() {
                same.iter().for_each(|problem| self.offer(problem));
            }
        }
    }

    fn offer(&mut self, problem: &Problem) {
        let Some(remedy) = &problem.remedy else { return };
        match self
            .repairs
            .iter_mut()
            .find(|repair| repair.id == problem.id && repair.remedy == *remedy)
        {
            Some(repair) => {
                repair.nodes.insert(problem.node.clone());
                if !repair.problems.is_empty() {
                    repair.problems.insert(problem.text.clone());
                }
            }
            None => self.repairs.push(Repair {
                id: problem.id,
                nodes: [problem.node.clone()].into(),
                remedy: remedy.clone(),
                problems: [problem.text.clone()].into(),
            }),
        }
    }
}

/// It has the details and the hint of the first one.
fn merged(same: &[&Problem]) -> Found {
    let first: &Problem = same[0];
    let nodes: BTreeSet<String> = same
        .iter()
        .map(|one| one.node.clone())
        .filter(|node| !node.is_empty())
        .collect();
    let hint: String =
        match nodes.len() > 1 && !first.topic.is_symptom() && same.iter().any(|one| one.hint != first.hint) {
            true => format!("for each node as for {}: {}", first.node, first.hint),
            false => first.hint.clone(),
        };
    let finding = Finding {
        level: first.level,
        ..on_nodes(first.id, Vec::from_iter(nodes), &first.text).hint(hint)
    };
    Found {
        finding,
        topic: first.topic,
        details: first.details.clone(),
    }
}

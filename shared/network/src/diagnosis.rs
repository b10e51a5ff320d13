//! What `doctor` has found.

use std::collections::{BTreeMap, BTreeSet};

use upkeep::finding::{Finding, Level};
use upkeep_node::health::methods;

use crate::{
    decide::unread::Unread,
    facts::Survey,
    remedy::{Remedy, Repair},
    topic::{Found, Key, Subject, Topic, on_nodes},
};

/// For how many nodes a finding shows different steps.
const MOST_STEPS: usize = 5;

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

    /// A problem replaces the finding that the library has made of the same fact, because it has the better step.
    pub fn add(&mut self, mut problems: Vec<Problem>) {
        // One step mostly restores many routes or rules.
        let mut steps: BTreeSet<(&str, String, String)> = BTreeSet::new();
        problems.retain(|one| steps.insert((one.id, one.node.clone(), one.hint.clone())));
        let mut shared: BTreeMap<(&str, &str), Vec<&Problem>> = BTreeMap::new();
        for problem in &problems {
            shared.entry((problem.id, &problem.text)).or_default().push(problem);
        }
        for ((id, text), same) in &shared {
            let is_same =
                |known: &Found| known.id == *id && known.evidence == on_nodes(id, known.nodes.clone(), text).evidence;
            self.findings.retain(|known| !is_same(known));
            self.findings.push(merged(same));
        }
        // The repair of an effect would be in vain.
        for same in shared.values() {
            if merged(same).causes(&self.findings).is_empty() {
                same.iter().for_each(|problem| self.offer(problem, &problems));
            }
        }
    }

    fn offer(&mut self, problem: &Problem, all: &[Problem]) {
        let Some(remedy) = &problem.remedy else { return };
        let mut keys: BTreeSet<Key> = [problem.key()].into();
        // The problem also lasts if it only loses its remedy.
        let without_remedy = Key {
            subject: Subject::Other,
            ..problem.key()
        };
        if all.iter().all(|other| other.key() != without_remedy) {
            keys.insert(without_remedy);
        }
        match self
            .repairs
            .iter_mut()
            .find(|repair| repair.id == problem.id && repair.remedy == *remedy)
        {
            Some(repair) => {
                repair.nodes.insert(problem.node.clone());
                if !repair.problems.is_empty() {
                    repair.problems.extend(keys);
                }
            }
            None => self.repairs.push(Repair {
                id: problem.id,
                nodes: [problem.node.clone()].into(),
                remedy: remedy.clone(),
                problems: keys,
            }),
        }
    }
}

/// One step for all nodes if it is the same on each, else the steps of the first few.
fn shared_hint(same: &[&Problem], nodes: &[String]) -> String {
    let first: &Problem = same[0];
    let for_all = |one: &Problem| methods::on_nodes(&one.hint, &one.node, nodes);
    if first.topic.is_symptom() || nodes.len() < 2 {
        return first.hint.clone();
    }
    if same.iter().all(|one| for_all(one) == for_all(first)) {
        return for_all(first);
    }
    let mut steps: Vec<&str> = same.iter().map(|one| one.hint.as_str()).collect();
    steps.dedup();
    if steps.len() > MOST_STEPS {
        steps.truncate(MOST_STEPS);
        steps.push("the next run has the steps for the other nodes");
    }
    steps.join("; ")
}

/// It has the details of the first one.
fn merged(same: &[&Problem]) -> Found {
    let first: &Problem = same[0];
    let nodes: BTreeSet<String> = same
        .iter()
        .map(|one| one.node.clone())
        .filter(|node| !node.is_empty())
        .collect();
    let nodes: Vec<String> = Vec::from_iter(nodes);
    let hint: String = shared_hint(same, &nodes);
    let finding = Finding {
        level: first.level,
        ..on_nodes(first.id, nodes, &first.text).hint(hint)
    };
    Found {
        finding,
        topic: first.topic,
        details: first.details.clone(),
        keys: same.iter().map(|one| one.key()).collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::remedy::PodName;

    fn diagnose(problems: Vec<Problem>) -> Diagnosis {
        let mut diagnosis = Diagnosis {
            findings: Vec::new(),
            repairs: Vec::new(),
            unread: Vec::new(),
            survey: Survey::default(),
        };
        diagnosis.add(problems);
        diagnosis
    }

    #[test]
    fn a_shorter_list_of_pods_is_the_same_problem() {
        let stray = |names: &[&str]| {
            let pods = names.iter().map(|name| PodName {
                namespace: "default".to_owned(),
                name: (*name).to_owned(),
                uid: String::new(),
            });
            Problem::new("C39", Topic::StrayPods, "n1", names.join(", "))
                .repaired_by(Some(Remedy::Evict(pods.collect())))
        };
        let repair: Repair = diagnose(vec![stray(&["a", "b"])]).repairs.remove(0);
        let lasts = |problem: Problem| repair.is_for(&diagnose(vec![problem]).findings[0]);
        assert!(lasts(stray(&["b"])) && lasts(stray(&["b"]).repaired_by(None)));
        assert!(!lasts(Problem::new("C39", Topic::StrayPods, "n2", "a, b")));
    }

    #[test]
    fn a_hint_has_the_step_of_each_node() {
        let hint = |lines: [&str; 2]| {
            let each = ["n1", "n2"].into_iter().zip(lines).map(|(node, line)| {
                Problem::new("C42", Topic::Firewall, node, "closed").hint(methods::on_node(node, line))
            });
            diagnose(each.collect())
                .findings
                .remove(0)
                .finding
                .hint
                .unwrap_or_default()
        };
        assert_eq!(hint(["a", "a"]), "on each of the nodes n1, n2, as root: 'a'");
        assert_eq!(hint(["a", "b"]), "on node n1, as root: 'a'; on node n2, as root: 'b'");
    }
}

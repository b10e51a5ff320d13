//! What the areas have decided so far, and the ranking at the end.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use jiff::Timestamp;
use k8s_openapi::api::core::v1::Node;
use kube::ResourceExt as _;
use upkeep::{
    finding::{Finding, Severity},
    hint::{Hints, run, say},
    ui::{human_duration, rerun},
};

use super::{Area, Gap, Overview, Problem, Row, Status};
use crate::facts::{Facts, Missing, Objects, Read, condition};

/// In seconds: for so long after a boot, the programs and pods of a node can still be starting.
pub const BOOT: i64 = 120;
const ROLE: &str = "the role docs/rbac/upkeep.yaml allows all checks";

/// The ID of a problem that is not an effect itself.
pub type Cause = &'static str;

pub struct Draft<'a> {
    pub facts: &'a Facts,
    /// The nodes that have just booted, joined or become Ready, and how many seconds ago.
    pub starting: BTreeMap<String, i64>,
    /// The nodes that cannot run pods.
    pub broken: BTreeMap<String, Cause>,
    /// Those of them whose kubelets have stopped reporting. The status of their pods is out of date.
    pub silent: BTreeSet<String>,
    /// The nodes on which the pod network does not work.
    pub without_network: BTreeMap<String, Cause>,
    /// The first problem of a control plane node, or of one of its components.
    pub of_control_plane: Option<Cause>,
    /// The UIDs of the pods for which an earlier area answers.
    pub covered: BTreeSet<&'a str>,
    problems: Vec<Problem>,
    gaps: Vec<Gap>,
    summaries: BTreeMap<Area, String>,
    starting_areas: BTreeSet<Area>,
}

impl<'a> Draft<'a> {
    pub fn new(facts: &'a Facts) -> Self {
        Self {
            facts,
            starting: starting(facts),
            broken: BTreeMap::new(),
            silent: BTreeSet::new(),
            without_network: BTreeMap::new(),
            of_control_plane: None,
            covered: BTreeSet::new(),
            problems: Vec::new(),
            gaps: Vec::new(),
            summaries: BTreeMap::new(),
            starting_areas: BTreeSet::new(),
        }
    }

    /// Returns the cause for what follows from this finding.
    pub fn add(&mut self, area: Area, finding: Finding, fallback: Hints) -> Cause {
        let cause: Cause = finding.cause.unwrap_or(finding.id);
        self.problems.push(Problem {
            area,
            finding,
            fallback,
        });
        cause
    }

    pub fn has(&self, id: &str) -> bool {
        self.problems.iter().any(|problem| problem.finding.id == id)
    }

    pub fn has_problem_in(&self, area: Area) -> bool {
        self.problems.iter().any(|problem| problem.area == area)
    }

    pub fn summarize(&mut self, area: Area, summary: impl Into<String>) {
        self.summaries.insert(area, summary.into());
    }

    pub fn is_starting(&mut self, area: Area) {
        self.starting_areas.insert(area);
    }

    /// For a check that does not apply to this run.
    pub fn skip(&mut self, area: Area, reason: impl Into<String>) {
        self.gaps.push(Gap {
            area,
            reason: reason.into(),
            attempted: false,
            hints: Hints::default(),
        });
    }

    /// For a check that could not finish.
    pub fn miss(&mut self, area: Area, reason: impl Into<String>, hints: impl Into<Hints>) {
        self.gaps.push(Gap {
            area,
            reason: reason.into(),
            attempted: true,
            hints: hints.into(),
        });
    }

    /// The facts of an area. `None`: they are missing, and the area now has a gap.
    pub fn read<T>(&mut self, area: Area, facts: &'a Read<T>) -> Option<&'a T> {
        match facts {
            Ok(facts) => return Some(facts),
            Err(Missing::Untried) => self.skip(area, "it needs the API server"),
            Err(Missing::Late(limit)) => {
                let reason: String = format!("not all was read within {}", human_duration(*limit));
                self.miss(area, reason, self.wait_longer());
            }
            Err(Missing::Failed(error)) => self.miss(area, error.to_string(), error.advice()),
        }
        None
    }

    /// The same command with a higher `--timeout`.
    pub fn wait_longer(&self) -> Hints {
        let longer: String = format!("--timeout={}s", self.facts.timeout.as_secs().max(10) * 4);
        run("to wait longer", rerun([longer.as_str()]))
    }

    /// As [`Self::read`], if the first of these resources was read. Each other one that was not is a gap too.
    pub fn objects(&mut self, area: Area, resources: &[&str]) -> Option<&'a Objects> {
        let objects: &Objects = self.read(area, &self.facts.objects)?;
        for (resource, why) in resources.iter().filter_map(|name| objects.unread.get_key_value(*name)) {
            self.miss(area, format!("cannot read {resource}: {why}"), say(ROLE));
        }
        resources
            .iter()
            .take(1)
            .all(|name| !objects.unread.contains_key(*name))
            .then_some(objects)
    }

    /// The step for a symptom whose cause is on the machines. With SSH, that is `deeper`.
    pub fn on_machines(&self, deeper: Hints) -> Hints {
        match self.facts.machines {
            Some(_) => deeper,
            None => run("to find the cause on the machines, by SSH", rerun(["--sudo"])),
        }
    }

    pub fn finish(self) -> Overview {
        let rows: Vec<Row> = Area::ALL.into_iter().map(|area| self.row(area)).collect();
        let (mut causes, effects): (Vec<Problem>, Vec<Problem>) = self
            .problems
            .into_iter()
            .partition(|problem| problem.finding.cause.is_none());
        // A cause matters as much as its worst effect.
        let weight = |problem: &Problem| (Reverse(problem.finding.severity), problem.area);
        causes.sort_by_key(|cause| {
            let own = effects
                .iter()
                .filter(|effect| effect.finding.cause == Some(cause.finding.id));
            own.map(weight).fold(weight(cause), Ord::min)
        });
        Overview {
            rows,
            causes,
            effects,
            gaps: self.gaps,
        }
    }

    fn row(&self, area: Area) -> Row {
        let findings = self
            .problems
            .iter()
            .filter(|one| one.area == area)
            .map(|one| &one.finding);
        let (causes, effects): (Vec<&Finding>, Vec<&Finding>) = findings.partition(|one| one.cause.is_none());
        let gaps = self.gaps.iter().filter(|gap| gap.area == area);
        let gap: Option<&Gap> = gaps.min_by_key(|gap| !gap.attempted);
        let summary: Option<&str> = self.summaries.get(&area).map(String::as_str);
        let of_cause: &str = summary.unwrap_or("see above");
        let (status, summary): (Status, &str) = match (causes.iter().map(|one| one.severity).max(), gap) {
            (Some(Severity::Warning), _) => (Status::Warning, of_cause),
            (Some(_), _) => (Status::Failed, of_cause),
            _ if !effects.is_empty() => (Status::Affected, &effects[0].evidence),
            (_, Some(gap)) if gap.attempted => (Status::Skipped, "not all of it could be read"),
            (_, Some(gap)) => (Status::Skipped, &gap.reason),
            _ if self.starting_areas.contains(&area) => (Status::Starting, summary.unwrap_or_default()),
            _ => (Status::Ok, summary.unwrap_or_default()),
        };
        Row {
            area,
            status,
            summary: summary.to_owned(),
        }
    }
}

/// It needs positive evidence: a node that has just failed is not starting.
fn starting(facts: &Facts) -> BTreeMap<String, i64> {
    let by_api = facts.objects.iter().flat_map(|objects| {
        let each = objects.nodes.iter();
        each.filter_map(|node| Some((node.name_any(), facts.age(came_up(node, objects)?))))
    });
    let uptimes = facts.diagnoses();
    let uptimes = uptimes.filter_map(|(machine, diagnosis)| Some((machine.node.clone(), diagnosis.vitals.uptime?)));
    uptimes.chain(by_api).filter(|(_, seconds)| *seconds < BOOT).collect()
}

/// `None`: its kubelet is not reporting.
fn came_up(node: &Node, objects: &Objects) -> Option<Timestamp> {
    let (name, ready): (String, _) = (node.name_any(), condition(node, "Ready"));
    if objects.silent.contains_key(&name) || ready.is_some_and(|ready| ready.status == "Unknown") {
        return None;
    }
    let became_ready = ready.filter(|ready| ready.status == "True");
    let became_ready = became_ready.and_then(|ready| ready.last_transition_time.clone());
    let times = [node.creation_timestamp(), became_ready].into_iter().flatten();
    times
        .map(|time| time.0)
        .chain(objects.reboots.get(&name).copied())
        .max()
}

//! What the status after an operation means for its result.

use super::{Cluster, Operation};
use crate::{
    decide::{EtcdDiagnosis, Verdict},
    facts::Facts,
};

/// The checks that `recover` has to satisfy.
const RECOVERED: [&str; 6] = ["M1", "M12", "L1", "C1", "C3", "C5"];

impl Operation {
    pub(crate) fn is_recovery(&self) -> bool {
        match self {
            Self::Recover { .. } | Self::Restore { .. } => true,
            Self::MoveLeader(_)
            | Self::Remove(_)
            | Self::Add(_)
            | Self::AddLearner(_)
            | Self::Promote(_)
            | Self::Update(..)
            | Self::Replace(..)
            | Self::Defrag(_) => false,
        }
    }

    /// Whether its result includes a comparison of the data.
    pub(crate) fn compares_data(&self) -> bool {
        self.is_recovery() || matches!(self, Self::Defrag(_))
    }

    /// An empty plan verifies a change. `recover` promises more: a healthy cluster.
    pub(crate) fn leaves_problems(&self, diagnosis: &EtcdDiagnosis, cluster: &Cluster) -> bool {
        let has = |ids: &[&str]| diagnosis.findings.iter().any(|finding| ids.contains(&finding.id));
        let works = matches!(diagnosis.verdict, Verdict::Ok | Verdict::AtRisk) && cluster.not_working().is_empty();
        has(&["H1"]) || (self.is_recovery() && (!works || has(&RECOVERED)))
    }

    /// A note about that comparison.
    pub(crate) fn unchecked(&self, facts: &Facts, diagnosis: &EtcdDiagnosis) -> Option<String> {
        let note = facts
            .hash_error
            .as_ref()
            .map(|why| format!("the data of the members were not compared: {why}"));
        note.or(facts.agreement(diagnosis.rows.len()))
            .filter(|_| self.compares_data() && diagnosis.rows.len() > 1)
    }
}

//! What the status after an operation means for its result.

use upkeep::{Error, hint::run};

use super::{Cluster, Operation};
use crate::{
    decide::{EtcdDiagnosis, Verdict, own_command},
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

    /// Whether the user has confirmed that the machine of this node is off.
    pub(crate) fn is_powered_off(&self, node: &str) -> bool {
        matches!(self, Self::Restore { powered_off, .. } if powered_off.iter().any(|name| name == node))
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

    /// The same restore would begin again, and drop all that was written since the first one.
    pub(crate) fn after_last_step(&self, error: Error) -> Error {
        match self {
            Self::Restore { .. } => error.next_run(run(
                "the restore is finished, so do not repeat it; to repair the rest",
                own_command(&["recover"]),
            )),
            _ => error,
        }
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

#[cfg(test)]
mod tests {
    use upkeep::Exit;
    use upkeep_node::images::Pruning;

    use super::*;

    #[test]
    fn a_finished_restore_leads_to_recover_without_a_source() {
        let restore = Operation::Restore {
            from: "etcd.db".to_owned(),
            powered_off: Vec::new(),
            etcdutl: None,
            pruning: Pruning::default(),
        };
        let advice: String = restore
            .after_last_step(Error::new(Exit::Incomplete, "the scheduler does not run"))
            .advice()
            .to_string();
        assert!(advice.contains("do not repeat it"), "{advice}");
        assert!(advice.ends_with("'kubectl etcd-status recover'"), "{advice}");
    }
}

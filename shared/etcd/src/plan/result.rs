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

    /// The nodes whose machines are off, as the user has confirmed. Ask before a restore, which drops the old IDs.
    pub(crate) fn powered_off(&self, cluster: &Cluster) -> Vec<String> {
        let Self::Restore { powered_off, .. } = self else {
            return Vec::new();
        };
        let node = |word: &String| match cluster.find(word) {
            Ok(peer) => peer.node.as_ref().unwrap_or(&peer.name).clone(),
            Err(_) => word.clone(),
        };
        powered_off.iter().map(node).collect()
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
    use crate::{Id, Member, plan::cluster::Peer};

    fn restore(powered_off: &[&str]) -> Operation {
        Operation::Restore {
            from: "etcd.db".to_owned(),
            powered_off: powered_off.iter().map(ToString::to_string).collect(),
            etcdutl: None,
            pruning: Pruning::default(),
        }
    }

    #[test]
    fn a_powered_off_member_stands_for_its_node() {
        let peer = |id: u64, name: &str, node: Option<&str>| Peer {
            member: Member {
                id: Id(id),
                ..Member::default()
            },
            name: name.to_owned(),
            node: node.map(str::to_owned),
            ..Peer::default()
        };
        let cluster = Cluster {
            members: vec![peer(0x00ab_cdef_0123, "cp2", None), peer(3, "etcd3", Some("cp3"))],
            ..Cluster::default()
        };
        let id: String = cluster.members[0].id().to_string();
        assert_eq!(
            restore(&[&id, "etcd3", "cp4"]).powered_off(&cluster),
            ["cp2", "cp3", "cp4"]
        );
    }

    #[test]
    fn a_finished_restore_leads_to_recover_without_a_source() {
        let advice: String = restore(&[])
            .after_last_step(Error::new(Exit::Incomplete, "the scheduler does not run"))
            .advice()
            .to_string();
        assert!(advice.contains("do not repeat it"), "{advice}");
        assert!(advice.ends_with("'kubectl etcd-status recover'"), "{advice}");
    }
}

//! `what-if`: its arguments, the current cluster, and the result of each step. Pure.

use upkeep_etcd::advisories::{self, Precondition};

mod topology;
mod words;

use upkeep_etcd::{
    Id,
    gate::Answer,
    quorum::Margin,
    whatif::{Cluster, Liveness, Op, Reply, Step},
};

pub use self::{
    topology::Topology,
    words::{Planned, VERBS, read},
};

/// A step with its result.
#[derive(Debug, Clone, PartialEq)]
pub struct Played {
    /// `remove cp3`.
    pub title: String,
    /// The result.
    pub step: Step,
    /// How many API servers work afterwards, of how many. Nothing if that is unknown.
    pub api_servers: Option<(usize, usize)>,
    /// A note to the reader.
    pub note: Option<String>,
    /// Why the result can be another one.
    pub doubt: Option<String>,
}

impl Topology {
    /// Applies all steps in their order.
    pub fn play(&self, planned: &[Planned]) -> Vec<Played> {
        let mut cluster = self.cluster.clone();
        let mut played: Vec<Played> = Vec::new();
        for planned in planned {
            let doubt = self.doubt(&cluster, &planned.op);
            let mut step = cluster.apply(&planned.op);
            if doubt.is_some() && matches!(step.reply, Some(Reply::Etcd(_))) {
                step.reply = Some(Reply::Etcd(Answer::Unknown));
            }
            // The result is the same for all members of an upgrade.
            let is_skip = |step: &Step| {
                matches!(
                    step.reply,
                    Some(Reply::SkipsMinor { .. } | Reply::NeedsDowngrade { .. })
                )
            };
            if is_skip(&step) && played.last().is_some_and(|last| is_skip(&last.step)) {
                continue;
            }
            let down = match planned.op {
                Op::Restart(id) | Op::Upgrade(id, _) => Some(id),
                _ => None,
            };
            played.push(Played {
                title: planned.title.clone(),
                api_servers: self.api_servers(&cluster, step.margin, down),
                note: planned.note.clone(),
                doubt,
                step,
            });
        }
        played
    }

    fn doubt(&self, cluster: &Cluster, op: &Op) -> Option<String> {
        let state = |id: &Id| cluster.members.iter().find(|state| state.member.id == *id);
        if let Some(id) = self
            .unseen
            .iter()
            .find(|id| state(id).is_some_and(|state| state.liveness == Liveness::Frozen))
        {
            return Some(format!(
                "the state of {} is unknown: the row shows the worst case",
                self.name(*id)
            ));
        }
        let Op::Upgrade(id, to) = op else { return None };
        let from = state(id)
            .map(|state| state.server.version)
            .filter(|from| from.minor() < to.minor())?;
        let mut bugs = advisories::all()
            .iter()
            .filter(|advisory| advisory.when == Some(Precondition::Mixed));
        bugs.find_map(|bug| {
            Some(format!(
                "from {from}, {}: upgrade to {} or later first",
                bug.problem,
                bug.fixed_in(from)?
            ))
        })
    }

    /// How many API servers work now, of how many. Nothing if that is unknown.
    pub fn api_servers_now(&self) -> Option<(usize, usize)> {
        self.api_servers(&self.cluster, self.cluster.margin(), None)
    }

    /// Each API server uses the member on its own node, which needs the quorum.
    fn api_servers(&self, cluster: &Cluster, margin: Margin, down: Option<Id>) -> Option<(usize, usize)> {
        if self.stacked.is_empty() {
            return None;
        }
        let works = |id: &&Id| {
            let state = cluster.members.iter().find(|state| state.member.id == **id);
            Some(**id) != down && state.is_some_and(|state| state.liveness == Liveness::Running)
        };
        let working = self.stacked.iter().filter(works).count();
        Some((if margin.has_quorum() { working } else { 0 }, self.stacked.len()))
    }
}

#[cfg(test)]
mod tests;

//! Judges repairs by traffic, and by a new pod.

use std::time::{Duration, Instant};

use upkeep::{Error, Result};

use super::Fixer;
use crate::{
    access::Access,
    diagnosis::NetworkDiagnosis,
    doctor::{RepairState, Repaired},
    probe::{Report, Sent},
};

/// How long routes, rules and waiting pods can need after a repair.
pub const SETTLING: Duration = Duration::from_secs(60);

impl Fixer<'_> {
    /// Each of `fresh` starts a new pod, if the user may create one.
    pub(super) async fn probe(&self, access: &Access, fresh: &[&str]) -> Result<Report> {
        let fresh: &[&str] = if self.starts_pods { fresh } else { &[] };
        self.doctor.probe(access, fresh, self.starts_pods).await
    }

    /// Fails if a path that has worked before does not come back.
    pub(super) async fn keeps(&self, access: &Access, before: &mut Report) -> Result<()> {
        *before = self
            .changer
            .permit
            .patiently("the traffic of pods", async || {
                let now: Report = self.probe(access, &[]).await?;
                let has_worked = |sent: &Sent| {
                    before
                        .packets
                        .iter()
                        .filter(|old| old.path() == sent.path())
                        .map(|old| old.works)
                        .min()
                        == Some(Some(true))
                };
                if now
                    .packets
                    .iter()
                    .any(|sent| sent.works == Some(false) && has_worked(sent))
                {
                    return Err(now.doubts().into_iter().fold(
                        Error::failed("the repair has stopped traffic that worked"),
                        |error, (why, _)| error.caused_by(why),
                    ));
                }
                Ok(now)
            })
            .await?;
        Ok(())
    }

    /// Comes after all repairs, because a new pod can need several. Without a proof, they stay `applied`.
    pub(super) async fn prove(
        &self,
        access: &mut Access,
        rows: &mut [Repaired],
    ) -> Result<(Option<Report>, NetworkDiagnosis)> {
        let applied: Vec<&mut Repaired> = rows
            .iter_mut()
            .filter(|row| row.state == RepairState::Applied)
            .collect();
        let nodes: Vec<&str> = applied.iter().flat_map(|row| &row.nodes).map(String::as_str).collect();
        if nodes.is_empty() {
            return Ok((None, self.examine(access).await?));
        }
        let (mut wait, began) = (self.changer.permit.waiting(), Instant::now());
        let mut pauses = async |why: &str| {
            began.elapsed() < SETTLING && wait.pause("for new pods and their traffic", why).await.is_ok()
        };
        let mut report: Report = self.probe(access, &nodes).await?;
        while let Some(lost) = report.findings().first()
            && pauses(&lost.evidence).await
        {
            report = self.probe(access, &nodes).await?;
        }
        let mut now: NetworkDiagnosis = self.examine(access).await?;
        while let Some(symptom) = now.findings.iter().find(|finding| finding.topic.is_symptom())
            && pauses(&symptom.evidence).await
        {
            now = self.examine(access).await?;
        }
        let (proven, unproven): (Vec<&mut Repaired>, Vec<&mut Repaired>) =
            applied.into_iter().partition(|row| proves(&report, &row.nodes));
        if !self.starts_pods {
            let proof: &str = if report.packets.is_empty() {
                "the checks, without traffic"
            } else {
                "existing pods"
            };
            self.changer.ui.note(&format!(
                "verified only with {proof}: a new pod needs the Role kubectl-node-pods (docs/rbac)"
            ));
        }
        for row in proven {
            row.state = RepairState::Fixed;
            self.changer.ui.data(&format!("{} fixed", row.id));
        }
        if report.doubts().is_empty() {
            for row in unproven {
                self.changer.ui.note(&format!(
                    "{} stays applied: not each of its nodes has sent a packet",
                    row.id
                ));
            }
        }
        // `--probe` asks for each node.
        let covers_probe: bool = self.starts_pods || !self.doctor.options.probe;
        Ok((covers_probe.then_some(report), now))
    }
}

/// Whether nothing is lost, and each node of a repair has sent a packet that arrived.
fn proves(report: &Report, nodes: &[String]) -> bool {
    let has_sent = |node: &String| {
        report
            .packets
            .iter()
            .any(|sent| sent.from_node == *node && sent.works == Some(true))
    };
    report.doubts().is_empty() && nodes.iter().all(has_sent)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::probe::Kind;

    #[test]
    fn only_a_packet_from_its_node_proves_a_repair() {
        let from = |senders: &[&str]| {
            let packets = senders.iter().map(|node| Sent {
                kind: Kind::PodToPod,
                from_node: (*node).to_owned(),
                from_pod: None,
                to_node: None,
                address: [10, 244, 0, 2].into(),
                works: Some(true),
            });
            let report = Report {
                packets: packets.collect(),
                ..Report::default()
            };
            proves(&report, &["w1".to_owned()])
        };
        assert_eq!([from(&[]), from(&["w2"]), from(&["w1", "w2"])], [false, false, true]);
    }
}

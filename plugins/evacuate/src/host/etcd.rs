//! Reads and changes etcd with the library of `kubectl etcd-status`.

use std::time::Duration;

use upkeep::{Result, args::DryRun, endpoint::host_of};
use upkeep_etcd::{Access, Consent, Operation, Options, Row, State, Verdict};

use super::{
    Permitted, Work,
    facts::{Etcd, Member, Scene},
};

impl Work<'_> {
    /// For a machine that is off, a kubeconfig is enough.
    pub(super) async fn access(&self, scene: &Scene) -> Result<Access> {
        let mut ssh = self.options.ssh.clone();
        let uses_ssh = scene.machine.is_some() || ssh.is_wanted();
        // It takes each named machine for one of the control plane.
        ssh.ssh_hosts.retain(|(name, _)| {
            scene
                .others
                .iter()
                .any(|node| node.name == *name && (node.is_control_plane || node.has_etcd_role))
        });
        if scene.machine.is_some() && scene.is_control_plane(self.options) {
            ssh.ssh_hosts
                .push((scene.name.clone(), self.host(scene).address().to_owned()));
        }
        let options = Options {
            kube: self.options.kube.clone(),
            ssh: uses_ssh.then_some(ssh),
            timeout: Duration::from_secs(10),
            ..Options::default()
        };
        Ok(Access::open(&options, &self.ui).await?.through(&self.hosts))
    }

    pub(super) async fn etcd(&self, scene: &Scene) -> Result<Etcd> {
        let (facts, diagnosis) = self.access(scene).await?.diagnose().await;
        // Metrics alone do not show whose a silent member is.
        let has_list = facts.samples.iter().any(|sample| sample.local_list().is_some());
        let is_known = matches!(diagnosis.verdict, Verdict::Ok | Verdict::AtRisk) && !diagnosis.is_disputed();
        let member = |row: &Row| Member {
            id: row.member.id.to_string(),
            name: row.member.title(),
            node: row.pod.as_ref().map(|pod| pod.node.clone()),
            hosts: row.member.peer_urls.iter().filter_map(|url| host_of(url)).collect(),
            votes: row.votes,
            works: row.state.works() || row.state == State::Learner,
            is_leader: row.is_leader,
        };
        let doubt = match (is_known, has_list) {
            (false, _) => Some(format!("{} {}", diagnosis.verdict, diagnosis.summary())),
            // A k3s with SQLite.
            (true, false) if diagnosis.rows.is_empty() => None,
            (true, false) => Some("no member has returned the member list".to_owned()),
            (true, true) => None,
        };
        Ok(Etcd {
            members: diagnosis.rows.iter().map(member).collect(),
            doubt,
        })
    }
}

impl Permitted<'_> {
    pub(super) async fn operate(&self, scene: &Scene, operation: Operation) -> Result<()> {
        let report = upkeep_etcd::operate_within(self.permit, &self.access(scene).await?, &operation, &self.ui).await;
        report.warnings.into_iter().for_each(|text| self.warn(text));
        report.error.map_or(Ok(()), Err)
    }

    pub(super) async fn snapshot(&self, scene: &Scene) -> Result<()> {
        let file = self
            .saving
            .backup()
            .await?
            .folder()
            .join(format!("machines/{}.etcd.db", scene.name));
        let consent = Consent {
            dry_run: DryRun::None,
            yes: true,
            confirm: None,
            step_timeout: self.options.limit,
        };
        upkeep_etcd::save_snapshot(&self.access(scene).await?, &file, None, &consent, &self.ui)
            .await
            .map(drop)
    }
}

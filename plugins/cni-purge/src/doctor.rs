//! `doctor`: reads the cluster and its nodes, runs the checks, and shows the findings.

use upkeep::{
    Exit, Result,
    finding::Level,
    ui::{Ui, list, rerun},
};

use crate::{
    access::Access,
    catalogue::Catalogue,
    cli::Cli,
    decide::{
        doctor::examine,
        unread::{Unread, unread},
    },
    diagnosis::Diagnosis,
    probe::{Kind, Probe, Report},
    render::{
        self,
        doctor::{Extras, Repaired},
    },
    symptoms,
};

/// The checks that ask CNI plugins, or the API server about them.
const PLUGIN_CHECKS: [&str; 5] = ["C02", "C05", "C13", "C15", "C18"];

#[derive(Clone, Copy)]
pub struct Doctor<'a> {
    pub cli: &'a Cli,
    pub ui: &'a Ui,
    pub catalogue: &'a Catalogue,
}

impl Doctor<'_> {
    pub async fn run(&self, access: &mut Access) -> Result<Exit> {
        let diagnosis = self.examine(access).await?;
        let mut checks: Vec<&str> = diagnosis.repairs.iter().map(|repair| repair.id).collect();
        checks.dedup();
        let exit = self.show(access, diagnosis, None, None).await?;
        if !checks.is_empty() && !self.cli.no_ssh {
            self.ui
                .hint(&format!("to repair {}: '{}'", list(checks, 6), rerun(["--fix"])));
        }
        Ok(exit)
    }

    fn is_wanted(&self, id: &str) -> bool {
        let names = |ids: &[String]| ids.iter().any(|known| known == id);
        (self.cli.only.is_empty() || names(&self.cli.only)) && !names(&self.cli.skip)
    }

    pub async fn examine(&self, access: &mut Access) -> Result<Diagnosis> {
        let Self { cli, ui, catalogue } = *self;
        // A repair reads many times, and has its own progress.
        let ui = &if access.machines.is_empty() {
            ui.clone()
        } else {
            Ui::captured().0
        };
        access.read(cli, ui, catalogue).await?;
        if PLUGIN_CHECKS.into_iter().any(|id| self.is_wanted(id)) {
            Box::pin(access.read_plugins(cli, ui, catalogue)).await;
        }
        let (findings, repairs) = examine(
            &access.machines,
            &access.cluster,
            catalogue,
            &cli.chosen_nodes(),
            &cli.flags(),
        );
        let mut diagnosis = Diagnosis {
            findings,
            repairs,
            unread: unread(&access.machines, &access.cluster),
        };
        // Without an API server, each request would take its whole time again.
        if !access.cluster.unread.contains_key("nodes") {
            Box::pin(symptoms::add(access, &cli.chosen_nodes(), cli.timeout, &mut diagnosis)).await?;
        }
        diagnosis.findings.retain(|finding| self.is_wanted(finding.id));
        diagnosis.repairs.retain(|repair| self.is_wanted(repair.id));
        Ok(diagnosis)
    }

    /// Each of `fresh` starts a new pod. `--only` chooses repairs, but does not turn off their proof.
    pub async fn probe(&self, access: &Access, fresh: &[&str], starts_pods: bool) -> Result<Report> {
        let is_proof = |id: &str| {
            self.cli.fix && id == Kind::PodToPod.check() && !self.cli.skip.iter().any(|skipped| skipped == id)
        };
        let kinds: Vec<Kind> = Kind::USUAL
            .into_iter()
            .filter(|kind| self.is_wanted(kind.check()) || is_proof(kind.check()))
            .collect();
        let nodes: Vec<&str> = access.locals().map(|(name, _)| name).collect();
        if kinds.is_empty() {
            return Ok(Report::default());
        }
        Probe {
            access,
            ui: self.ui,
            limit: self.cli.timeout,
            kinds: &kinds,
            nodes: &nodes,
            fresh,
            starts_pods,
        }
        .run()
        .await
    }

    /// With `--probe`, it first sends the packets, unless repairs have their `proof`.
    pub async fn show(
        &self,
        access: &Access,
        diagnosis: Diagnosis,
        repairs: Option<&[Repaired]>,
        mut proof: Option<Report>,
    ) -> Result<Exit> {
        let Diagnosis {
            mut findings,
            mut unread,
            ..
        } = diagnosis;
        let mut extras = Extras { repairs, packets: None };
        if self.cli.probe && proof.is_none() {
            proof = Some(self.probe(access, &[], true).await?);
        }
        if let Some(report) = proof {
            findings.extend(report.findings);
            unread.extend(report.unread);
            extras.packets = Some(report.packets);
        }
        symptoms::explain(&mut findings);
        let has_failed = repairs
            .into_iter()
            .flatten()
            .any(|repair| !["fixed", "applied", "planned"].contains(&repair.state));
        let exit = match has_failed || findings.iter().any(|finding| finding.level >= Level::Warn) {
            true => Exit::Failed,
            false => completeness(&unread),
        };
        render::doctor::show(
            self.ui,
            self.cli.output.unwrap_or_default(),
            &findings,
            &unread,
            &extras,
            exit,
        )
    }
}

/// The exit code if there is no problem: it shows whether everything important could be read.
pub fn completeness(unread: &[Unread]) -> Exit {
    match unread.iter().any(|unread| unread.level >= Level::Warn) {
        true => Exit::Incomplete,
        false => Exit::Done,
    }
}

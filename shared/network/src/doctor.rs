//! `doctor`: reads the cluster and its nodes, runs the checks, and shows the findings.

use std::{collections::BTreeSet, time::Duration};

use upkeep::{Exit, Result, finding::Level, ui::Ui};

use crate::{
    access::Access,
    catalogue::Catalogue,
    checks::examine,
    compare::{self, Scene},
    decide::unread::{Unread, lacks_program, unread},
    diagnosis::{Diagnosis, Problem},
    facts::{Cluster, Component, Local, Reached, Survey},
    follow, full_pool,
    gather::cluster::Reader,
    options::Options,
    probe::{Beyond, Kind, Probe, Report, Sent},
    topic::{Found, Ranked, Topic, rank},
};

/// The checks that ask CNI plugins, or the API server about them.
const PLUGIN_CHECKS: [&str; 6] = ["C02", "C05", "C13", "C15", "C18", "C44"];

/// For how long an agent or kube-proxy may lag behind a change in the cluster.
const LAG: Duration = Duration::from_secs(2);

/// The result of `doctor`.
pub struct Outcome {
    pub findings: Ranked,
    pub unread: Vec<Unread>,
    /// `None`: the run has sent no packets.
    pub packets: Option<Vec<Sent>>,
    /// `None`: the run had no `--fix`.
    pub repairs: Option<Vec<Repaired>>,
    /// The checks for which `--fix` has a repair.
    pub repairable: Vec<&'static str>,
    pub exit: Exit,
}

#[derive(serde::Serialize)]
pub struct Repaired {
    pub id: &'static str,
    pub nodes: Vec<String>,
    pub description: String,
    /// `planned`, `manual`, `fixed`, `applied`, `undone` or `failed`.
    pub state: &'static str,
}

#[derive(Clone, Copy)]
pub struct Doctor<'a> {
    pub options: &'a Options,
    pub ui: &'a Ui,
    pub catalogue: &'a Catalogue,
}

impl Doctor<'_> {
    /// Changes nothing. With `--probe`, it also sends packets.
    pub async fn run(&self, access: &mut Access) -> Result<Outcome> {
        let diagnosis: Diagnosis = self.examine(access).await?;
        self.conclude(access, diagnosis, None, None).await
    }

    /// A dry run creates no pod: with Flannel, a new pod even turns forwarding on.
    fn is_dry_run(&self) -> bool {
        self.options.dry_run != upkeep::args::DryRun::None
    }

    fn is_wanted(&self, id: &str) -> bool {
        self.options.scope.has_check(id)
    }

    /// A difference that can be a lag counts only if a second reading shows it too.
    pub(crate) async fn examine(&self, access: &mut Access) -> Result<Diagnosis> {
        let mut survey: Survey = self.read(access).await?;
        let first: Vec<Problem> = self.problems(access, &survey);
        let may_crash: bool = survey
            .pods
            .iter()
            .any(|pod| pod.component.is_some() && pod.container.is_retrying);
        if may_crash || first.iter().any(Problem::can_be_lag) {
            tokio::time::sleep(LAG).await;
            survey = self.read(access).await?;
        }
        let failing = survey
            .pods
            .iter()
            .filter(|pod| pod.component.is_some() && !pod.is_ready)
            .map(|pod| pod.node.clone());
        let with_files = first
            .iter()
            .filter(|one| matches!(one.topic, Topic::Resolver | Topic::ProxyDown | Topic::ServiceRules));
        let nodes: BTreeSet<String> = with_files.map(|one| one.node.clone()).chain(failing).collect();
        survey.read_details(access, nodes, None).await;
        if self.is_wanted("C46") {
            survey.read_upstreams(access).await;
        }
        survey.reached = Box::pin(self.try_services(access, &survey)).await?;
        let mut problems: Vec<Problem> = self.problems(access, &survey);
        // In a busy cluster, another Service or pod can lag each time, so its key is not enough.
        problems.retain(|now| {
            !now.can_be_lag() || first.iter().any(|one| (&one.node, &one.text) == (&now.node, &now.text))
        });
        let mut diagnosis: Diagnosis = self.decide(access, survey, problems);
        let reader = Reader::new(access.api()?);
        Box::pin(full_pool::count(access, &reader, self.options.timeout, &mut diagnosis)).await;
        diagnosis.unread.extend(unread(
            &[],
            &Cluster {
                unread: reader.unread(),
                ..Cluster::default()
            },
        ));
        Ok(diagnosis)
    }

    /// Working traffic outranks the rules that a node shows, so these packets come before the choice of repairs.
    async fn try_services(&self, access: &Access, survey: &Survey) -> Result<Vec<Reached>> {
        if !self.options.probe && !self.options.fix {
            return Ok(Vec::new());
        }
        let problems: Vec<Problem> = self.problems(access, survey);
        let differing = problems.iter().filter(|one| one.topic == Topic::ServiceRules);
        let nodes: BTreeSet<&str> = differing.map(|one| one.node.as_str()).collect();
        let mut kinds: Vec<Kind> = vec![Kind::Service, Kind::Dns];
        kinds.retain(|kind| !self.options.scope.skips(kind.check()));
        if nodes.is_empty() || kinds.is_empty() {
            return Ok(Vec::new());
        }
        let probe = Probe {
            access,
            ui: self.ui,
            limit: self.options.timeout,
            kinds: &kinds,
            nodes: &Vec::from_iter(nodes),
            fresh: &[],
            // `--fix` alone creates nothing before its question.
            needs_each_node: false,
            starts_pods: self.options.probe && !self.is_dry_run(),
            beyond: Beyond::default(),
        };
        Ok(probe.run().await?.reached())
    }

    async fn read(&self, access: &mut Access) -> Result<Survey> {
        let Self { options, ui, catalogue } = *self;
        // A repair reads many times, and has its own progress.
        let ui = &if access.machines.is_empty() {
            ui.clone()
        } else {
            Ui::captured().0
        };
        access.read(ui, catalogue).await?;
        if PLUGIN_CHECKS.into_iter().any(|id| self.is_wanted(id)) {
            Box::pin(access.read_plugins(ui, catalogue)).await;
        }
        Box::pin(Survey::read(access, options.timeout)).await
    }

    fn problems(&self, access: &Access, survey: &Survey) -> Vec<Problem> {
        let chosen: Vec<&str> = self.options.scope.node_names();
        let mut problems: Vec<Problem> = compare::problems(&scene(access, survey));
        problems.retain(|one| self.is_wanted(one.id) && (chosen.is_empty() || chosen.contains(&one.node.as_str())));
        problems
    }

    fn decide(&self, access: &mut Access, mut survey: Survey, problems: Vec<Problem>) -> Diagnosis {
        let (findings, repairs) = examine(
            &access.machines,
            &access.cluster,
            self.catalogue,
            &self.options.scope.node_names(),
            &self.options.scope.flags,
        );
        access
            .machines
            .iter_mut()
            .flat_map(|machine| &mut machine.local)
            .for_each(forget_needless_tools);
        let mut gaps: Vec<Unread> = unread(&access.machines, &access.cluster);
        gaps.append(&mut survey.unread);
        let scene: Scene<'_> = scene(access, &survey);
        gaps.extend(compare::skipped(&scene, |id| self.is_wanted(id)));
        // A note on what can be intended is wrong where a comparison has found a fault.
        let is_overruled = |found: &Found| {
            found.level == Level::Info
                && problems
                    .iter()
                    .any(|one| one.id == found.id && found.nodes.contains(&one.node))
        };
        let mut findings: Vec<Found> = findings
            .into_iter()
            .map(Found::from)
            .filter(|found| self.is_wanted(found.id) && !is_overruled(found))
            .collect();
        findings.iter_mut().for_each(|found| compare::amend(&scene, found));
        let repairs = repairs.into_iter().filter(|repair| self.is_wanted(repair.id));
        let mut diagnosis = Diagnosis {
            findings,
            repairs: repairs.map(Into::into).collect(),
            unread: gaps,
            survey,
        };
        diagnosis.add(problems);
        diagnosis
    }

    /// Looks for a firewall, follows errors, and gives leads to the first symptom that is still unexplained.
    async fn follow_symptoms(&self, access: &Access, diagnosis: &mut Diagnosis) {
        if self.is_wanted("C42") && diagnosis.findings.iter().any(|found| found.level > Level::Info) {
            diagnosis.survey.read_nftables(access).await;
            diagnosis.unread.append(&mut diagnosis.survey.unread);
            diagnosis.add(compare::firewall::closed(
                &scene(access, &diagnosis.survey),
                &diagnosis.findings,
            ));
        }
        if self.is_wanted("C47") {
            follow::add_causes(access, diagnosis).await;
        }
        let Diagnosis {
            findings,
            survey,
            unread,
            ..
        } = diagnosis;
        let open = (0..findings.len()).filter(|at| findings[*at].is_unexplained(findings));
        let Some(at) = open.min_by_key(|at| findings[*at].topic) else {
            return;
        };
        let failing: &[String] = &findings[at].nodes;
        let peer: Option<&str> = access
            .locals()
            .map(|(name, _)| name)
            .find(|name| !failing.iter().any(|node| node == name));
        let of_dns = survey
            .pods_of(Component::Dns)
            .filter(|_| findings[at].topic >= Topic::LostDns)
            .map(|pod| &pod.node);
        let nodes: BTreeSet<String> = failing.iter().take(1).chain(of_dns).cloned().collect();
        survey.read_details(access, nodes, peer).await;
        unread.append(&mut survey.unread);
        compare::leads::add(&scene(access, survey), &mut findings[at]);
    }

    /// Each of `fresh` starts a new pod. `--only` chooses repairs, but does not turn off their proof.
    pub(crate) async fn probe(
        &self,
        access: &Access,
        fresh: &[&str],
        starts_pods: bool,
        survey: &Survey,
    ) -> Result<Report> {
        let is_proof = |id: &str| self.options.fix && id == Kind::PodToPod.check() && !self.options.scope.skips(id);
        let kinds: Vec<Kind> = Kind::USUAL
            .into_iter()
            .chain(Kind::BEYOND)
            .filter(|kind| self.is_wanted(kind.check()) || is_proof(kind.check()))
            .collect();
        let nodes: Vec<&str> = access.locals().map(|(name, _)| name).collect();
        if kinds.is_empty() {
            return Ok(Report::default());
        }
        Probe {
            access,
            ui: self.ui,
            limit: self.options.timeout,
            kinds: &kinds,
            nodes: &nodes,
            fresh,
            starts_pods,
            needs_each_node: starts_pods || self.is_dry_run(),
            beyond: Beyond {
                services: &survey.services,
                outside: self.options.probe_to.as_ref(),
                typha_port: survey.typha_port(),
            },
        }
        .run()
        .await
    }

    /// With `--probe`, it first sends the packets, unless repairs have their `proof`.
    pub(crate) async fn conclude(
        &self,
        access: &Access,
        mut diagnosis: Diagnosis,
        repairs: Option<Vec<Repaired>>,
        mut proof: Option<Report>,
    ) -> Result<Outcome> {
        let mut packets: Option<Vec<Sent>> = None;
        let mut repairable: Vec<&str> = diagnosis.repairs.iter().map(|repair| repair.id).collect();
        repairable.dedup();
        if self.options.probe && proof.is_none() {
            proof = Some(self.probe(access, &[], !self.is_dry_run(), &diagnosis.survey).await?);
        }
        if let Some(report) = proof {
            diagnosis.findings.extend(report.findings);
            diagnosis.unread.extend(report.unread);
            packets = Some(report.packets);
        }
        Box::pin(self.follow_symptoms(access, &mut diagnosis)).await;
        let Diagnosis { findings, unread, .. } = diagnosis;
        let has_failed = repairs
            .iter()
            .flatten()
            .any(|repair| !["fixed", "applied", "planned"].contains(&repair.state));
        let exit = match has_failed || findings.iter().any(|finding| finding.level >= Level::Warn) {
            true => Exit::Failed,
            false => completeness(&unread),
        };
        Ok(Outcome {
            findings: rank(&findings),
            unread,
            packets,
            repairs,
            repairable,
            exit,
        })
    }
}

fn scene<'a>(access: &'a Access, survey: &'a Survey) -> Scene<'a> {
    Scene::new(&access.cluster, survey, access.locals())
}

/// A missing tool hides nothing if the network of the node cannot have used what it shows.
fn forget_needless_tools(local: &mut Local) {
    let Local {
        tables, pins, unread, ..
    } = local;
    let has_services = || {
        tables
            .iter()
            .flat_map(|table| &table.chains)
            .any(|chain| chain.name == "KUBE-SERVICES")
    };
    let is_used = |tool: &str| match tool {
        "ipset" => tables
            .iter()
            .flat_map(|table| &table.rules)
            .any(|rule| rule.option("--match-set").is_some()),
        "tc" => !pins.is_empty(),
        "nft" | "iptables-nft-save" | "ip6tables-nft-save" => {
            !has_services() || tables.iter().any(|table| table.is_incompatible)
        }
        _ => true,
    };
    unread.retain(|what, why| !lacks_program(why) || what.split(' ').next().is_some_and(is_used));
}

/// The exit code if there is no problem: it shows whether everything important could be read.
pub fn completeness(unread: &[Unread]) -> Exit {
    match unread.iter().any(|unread| unread.level >= Level::Warn) {
        true => Exit::Incomplete,
        false => Exit::Done,
    }
}

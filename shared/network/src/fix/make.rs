//! Makes one repair, verifies it, and undoes it if it has not helped.

use std::time::{Duration, Instant};

use upkeep::{Error, Result, finding::Severity, ssh::Host};

use super::{
    Fixer, kernel,
    proof::SETTLING,
    settings::{Place, flannel_network, old_rules},
};
use crate::{
    access::{Access, Focus},
    change::Edit,
    decide::{
        claim::Context,
        configs::used,
        plan::{Batch, Plan},
        unread::unread,
    },
    diagnosis::NetworkDiagnosis,
    doctor::RepairState,
    facts::Backend,
    probe::Report,
    remedy::{Remedy, Repair, Setting},
};

/// For how long a diagnosis is recent enough to start a repair.
const RECENT: Duration = Duration::from_secs(5);

/// The repairs of a diagnosis after which this run has changed nothing.
pub struct Offered {
    repairs: Vec<Repair>,
    focus: Focus,
    at: Instant,
}

impl Offered {
    pub fn by(diagnosis: &NetworkDiagnosis, focus: Focus) -> Self {
        Self {
            repairs: diagnosis.repairs.clone(),
            focus,
            at: Instant::now(),
        }
    }

    fn is_current_for(&self, focus: &Focus) -> bool {
        self.at.elapsed() < RECENT && (self.focus == Focus::All || self.focus == *focus)
    }
}

/// The nodes that a repair can change.
fn focus_of(repair: &Repair) -> Focus {
    match repair.remedy {
        Remedy::Set(..) | Remedy::FlannelNetwork { .. } | Remedy::Evict(_) => Focus::All,
        Remedy::OnNode { .. } | Remedy::Kernel(_) | Remedy::Restart(_) | Remedy::RestartUnit(_) => {
            Focus::Only(repair.nodes.clone())
        }
    }
}

/// The inverse of a change that was made.
pub enum Undo {
    Kernel(Host, kernel::Call),
    OnNode(Host, Vec<Batch>),
    Edit(Edit),
}

/// Why the problem may still exist.
fn remaining(repair: &Repair, access: &Access, now: &NetworkDiagnosis) -> Option<String> {
    let machines: Vec<_> = access
        .facts
        .machines
        .iter()
        .filter(|machine| repair.nodes.contains(&machine.node))
        .cloned()
        .collect();
    let gap = unread(&machines, &access.facts.cluster)
        .into_iter()
        .find(|gap| gap.severity >= Severity::Warning);
    let finding = now.findings.iter().find(|found| repair.is_for(found));
    let without_details: Option<&String> = repair
        .nodes
        .iter()
        .find(|node| access.local(node).is_some() && !access.facts.hosts.contains_key(*node));
    gap.map(|gap| gap.evidence)
        .or(without_details.map(|node| format!("node {node} was not read")))
        .or(finding.map(|finding| finding.evidence.clone()))
}

impl Fixer<'_> {
    /// Reads until it sees as much as before the repairs, so that one slow answer undoes none.
    pub(super) async fn examine(&self, access: &mut Access) -> Result<NetworkDiagnosis> {
        let mut wait = self.changer.permit.waiting();
        loop {
            let now: Result<NetworkDiagnosis> = self.doctor.examine(access).await;
            let missing: Option<String> = now.as_ref().map_or_else(
                |error| Some(error.to_string()),
                |now| now.gaps().nth(self.gaps).map(|gap| gap.evidence.clone()),
            );
            match missing {
                Some(why) if wait.pause("for all nodes to answer", &why).await.is_ok() => {}
                _ => return now,
            }
        }
    }

    /// Returns its state. `traffic` is the last probe, and `offered` comes from the last diagnosis.
    pub(super) async fn repair(
        &self,
        access: &mut Access,
        repair: &Repair,
        traffic: &mut Report,
        offered: &mut Option<Offered>,
    ) -> RepairState {
        let (changer, mut made) = (&self.changer, Vec::<Undo>::new());
        let work = async {
            access.focus = focus_of(repair);
            let verified: Result<Offered> = self.verified(access, repair, offered.take(), &mut made).await;
            access.focus = Focus::All;
            let next: Offered = verified?;
            self.keeps(access, traffic).await?;
            *offered = Some(next);
            Ok::<(), Error>(())
        };
        let Err(error) = work.await else {
            return RepairState::Applied;
        };
        changer.ui.error(&error);
        let mut state = if made.is_empty() {
            RepairState::Failed
        } else {
            RepairState::Undone
        };
        for undo in made.iter().rev() {
            let undone = match undo {
                Undo::OnNode(host, batches) => changer.run(host, batches).await,
                Undo::Kernel(host, call) => kernel::run(changer, host, call).await,
                Undo::Edit(edit) => changer.undo(edit).await,
            };
            if let Err(error) = undone {
                changer
                    .ui
                    .error(&error.hint("the change is not undone; the backup has the previous state"));
                state = RepairState::Failed;
            }
        }
        state
    }

    async fn verified(
        &self,
        access: &mut Access,
        confirmed: &Repair,
        offered: Option<Offered>,
        made: &mut Vec<Undo>,
    ) -> Result<Offered> {
        // The question and earlier repairs can have taken time.
        let repairs: Vec<Repair> = match offered.filter(|offered| offered.is_current_for(&access.focus)) {
            Some(offered) => offered.repairs,
            None => self.examine(access).await?.repairs,
        };
        let mut repairs = repairs.into_iter();
        let fresh = repairs.find(|now| now.id == confirmed.id && now.remedy.is_covered_by(&confirmed.remedy));
        if let Some(now) = fresh {
            self.make(
                access,
                &Repair {
                    nodes: &now.nodes & &confirmed.nodes,
                    ..now
                },
                made,
            )
            .await?;
        }
        let mut wait = self.changer.permit.waiting();
        let began = Instant::now();
        let next: Offered = loop {
            let now: NetworkDiagnosis = self.examine(access).await?;
            let Some(why) = remaining(confirmed, access, &now) else {
                break Offered::by(&now, access.focus.clone());
            };
            // A change of a node works at once, but a kubelet needs time to try its pods again.
            let has_waiting_pods: bool = began.elapsed() < SETTLING
                && access
                    .facts
                    .cluster
                    .pod_errors
                    .iter()
                    .any(|error| confirmed.nodes.contains(&error.node));
            if matches!(confirmed.remedy, Remedy::OnNode { .. } | Remedy::Kernel(_)) && !has_waiting_pods {
                return Err(Error::failed(format!("the repair of {} has not helped", confirmed.id)).caused_by(why));
            }
            if matches!(confirmed.remedy, Remedy::Restart(_) | Remedy::RestartUnit(_)) && began.elapsed() > SETTLING {
                return Err(Error::failed(format!("the restart for {} has not helped", confirmed.id)).caused_by(why));
            }
            wait.pause(&format!("for the repair of {}", confirmed.id), &why).await?;
        };
        // The same fault can have crashed the agent on other nodes. If it has not, C29 reports them afterwards.
        if let Remedy::Set(agent, _) = &confirmed.remedy {
            let crashed = agent
                .unready
                .iter()
                .filter(|pod| access.locals().any(|(name, _)| name == pod.node));
            for pod in crashed {
                if self.changer.await_ready(agent, &pod.node).await.is_err() {
                    break;
                }
            }
        }
        Ok(next)
    }

    async fn make(&self, access: &Access, repair: &Repair, made: &mut Vec<Undo>) -> Result<()> {
        let changer = &self.changer;
        match &repair.remedy {
            Remedy::OnNode { batches, undo, .. } => {
                for node in &repair.nodes {
                    let host: Host = access.reach(node)?;
                    changer.save_node(&host).await?;
                    made.extend((!undo.is_empty()).then(|| Undo::OnNode(host.clone(), undo.clone())));
                    changer.run(&host, batches).await?;
                }
            }
            Remedy::Restart(agent) => {
                for node in &repair.nodes {
                    changer.stop(agent, node).await?;
                    changer.await_ready(agent, node).await?;
                }
            }
            Remedy::Set(agent, setting) => {
                let place = Place::of(agent, *setting);
                let edit: Edit = place.edit(changer.get(&place.path, &place.name).await?);
                changer.apply(&edit, "configured").await?;
                made.extend(edit.is_needed().then_some(Undo::Edit(edit)));
                changer.await_rollout(agent).await?;
                for node in &repair.nodes {
                    changer.await_ready(agent, node).await?;
                    if let Setting::Backend(backend) = setting {
                        self.delete_old_rules(access, &access.reach(node)?, *backend).await?;
                    }
                }
            }
            Remedy::Kernel(steps) => {
                for node in &repair.nodes {
                    kernel::change(changer, &access.reach(node)?, steps, made).await?;
                }
            }
            Remedy::FlannelNetwork { agent, old, new } => {
                let edit: Edit = flannel_network(changer.flannel_map(agent).await?, *old, *new);
                changer.apply(&edit, "configured").await?;
                made.push(Undo::Edit(edit));
                for node in agent.unready.iter().map(|pod| &pod.node).chain(&agent.ready_on) {
                    changer.stop(agent, node).await?;
                    changer.await_ready(agent, node).await?;
                }
            }
            Remedy::RestartUnit(unit) => {
                let restart = upkeep_node::health::Repair::Restart((*unit).to_owned());
                for node in &repair.nodes {
                    changer.permit.step().await?;
                    restart.apply(changer.permit, &access.reach(node)?, None).await?;
                }
            }
            Remedy::Evict(pods) => {
                let uses_cni = |node: &String| {
                    access.local(node).is_some_and(|local| {
                        used(local).any(|plugin| ["calico", "flannel"].contains(&plugin.kind.as_str()))
                    })
                };
                if !repair.nodes.iter().all(uses_cni) {
                    return Err(Error::failed("no pod was evicted: new ones would get the same network")
                        .hint("correct the CNI configuration first"));
                }
                for pod in pods {
                    changer.evict(pod).await?;
                }
            }
        }
        Ok(())
    }

    /// The kernel applies both back ends, and the old rules drop the packets of new pods.
    async fn delete_old_rules(&self, access: &Access, host: &Host, backend: Backend) -> Result<()> {
        let (changer, mut plan) = (&self.changer, None::<Plan>);
        let lacks = async || {
            plan = old_rules(
                &Context::new(&changer.local(host).await?, &access.facts.cluster, changer.catalogue),
                backend,
            );
            Ok(plan
                .is_none()
                .then(|| "Calico has no rules in the new back end".to_owned()))
        };
        changer.permit.wait(host.node(), lacks).await?;
        changer.save_node(host).await?;
        changer.remove(host, &plan.unwrap_or_default()).await
    }
}

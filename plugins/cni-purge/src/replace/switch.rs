//! Switches one empty node to Cilium, and back if its probe fails. Each step can run again.

use std::{cell::RefCell, collections::BTreeSet};

use k8s_openapi::api::core::v1::Pod;
use kube::{ResourceExt as _, api::ListParams};
use upkeep::{Error, Result, finding::Level, ssh::Host, ui::escape};

use super::{
    facts::{Cilium, Facts, LABEL, NAME},
    objects,
    preflight::is_switched,
};
use crate::{
    access::Access,
    change::{Permitted, is_ready},
    decide::{
        Claim,
        claim::{Context, owned},
        doctor::current,
        plan::{Batch, Tool, sandboxes},
        target::Target,
    },
    facts::Local,
    probe::{Kind, Probe},
};

/// Routes and identities need a moment to reach all nodes.
const PROBES: usize = 3;

pub struct Mover<'a> {
    pub changer: &'a Permitted<'a>,
    pub access: &'a Access,
    pub facts: &'a Facts<'a>,
    pub cilium: &'a Cilium<'a>,
    /// The nodes that still use Calico.
    pub remaining: RefCell<BTreeSet<String>>,
}

impl Mover<'_> {
    pub async fn prepare(&self) -> Result<()> {
        for object in self
            .cilium
            .pools(self.facts.calico_api)
            .into_iter()
            .chain([self.cilium.node_config()])
        {
            self.changer.create(&object).await?;
        }
        Ok(())
    }

    pub async fn switch(&self, node: &str) -> Result<()> {
        let (host, ui) = (self.access.reach(node)?, &self.changer.ui);
        self.changer.save_node(&host).await?;
        let Err(error) = self.forth(&host).await else {
            self.remaining.borrow_mut().remove(node);
            ui.data(&format!("node/{} switched to Cilium", escape(node)));
            return Ok(());
        };
        match self.back(&host).await {
            Ok(()) => ui.data(&format!("node/{} switched back to Calico", escape(node))),
            Err(why) => ui.error(&why.hint(format!("node/{node} is not back on Calico: keep it cordoned"))),
        }
        Err(error)
    }

    async fn forth(&self, host: &Host) -> Result<()> {
        let (changer, node, agent) = (self.changer, host.node(), self.cilium.agent);
        // An agent reads its labels only when it starts.
        if self.label(node, true).await? || !is_switched(&changer.local(host).await?) {
            changer.stop(agent, node).await?;
        }
        changer.await_ready(agent, node).await?;
        let before = self.residents(node).await?;
        self.leave(host, "calico").await?;
        let nodes = self.facts.probed_with(node, &self.remaining.borrow());
        self.probe(&nodes, Some(node)).await?;
        // Otherwise, all pods of an ingress controller could be down at the same time.
        let is_late = async || {
            let now = self.residents(node).await?;
            let has_moved = |pod: &Pod| {
                pod.status
                    .iter()
                    .filter_map(|status| status.pod_ip.as_ref()?.parse().ok())
                    .any(|address| self.cilium.has(address))
            };
            let late = now.iter().find(|pod| {
                before.iter().any(|old| old.uid() == pod.uid() && is_ready(old)) && !(is_ready(pod) && has_moved(pod))
            });
            Ok(late.map(|pod| {
                format!(
                    "pod {}/{} is not Ready",
                    pod.namespace().unwrap_or_default(),
                    pod.name_any()
                )
            }))
        };
        changer.permit.wait(node, is_late).await
    }

    /// The pods on the pod network that an evacuation leaves.
    async fn residents(&self, node: &str) -> Result<Vec<Pod>> {
        let params = ListParams::default().fields(&format!("spec.nodeName={node}"));
        let keep = |pod: Pod| (pod.spec.as_ref()?.host_network != Some(true)).then_some(pod);
        self.changer
            .read(async |reader| reader.list("pods", "/api/v1/pods", params, keep).await)
            .await
    }

    async fn back(&self, host: &Host) -> Result<()> {
        self.label(host.node(), false).await?;
        self.changer.stop(self.cilium.agent, host.node()).await?;
        let local = self.changer.local(host).await?;
        if !local
            .configs
            .iter()
            .flat_map(|config| &config.plugins)
            .any(|plugin| plugin.kind == "calico")
        {
            return Err(Error::failed("the CNI configuration of Calico is missing"));
        }
        let file = current(&local)
            .filter(|_| is_switched(&local))
            .map(|config| Batch::new(Tool::Delete, format!("{}\0", config.path)));
        self.changer.run(host, file.as_slice()).await?;
        self.leave(host, "cilium").await
    }

    /// Waits until new pods get the other CNI, and stops the sandboxes of this one. kubelet starts them again.
    async fn leave(&self, host: &Host, cni: &str) -> Result<()> {
        let is_in_use = async || {
            let local = self.changer.local(host).await?;
            let loaded = &local.runtime.loaded;
            if is_switched(&local) == (cni == "cilium")
                || !current(&local).is_some_and(|config| loaded.is_empty() || loaded.contains(&config.network))
            {
                return Ok(Some(format!("its runtime still uses the configuration of {cni}")));
            }
            let batches = self
                .stop_pods(&local, cni)
                .ok_or_else(|| Error::failed("cannot read its sandboxes"))?;
            self.changer.run(host, &batches).await?;
            Ok((!batches.is_empty()).then(|| "the pods of DaemonSets restart".to_owned()))
        };
        self.changer.permit.wait(host.node(), is_in_use).await
    }

    fn stop_pods(&self, local: &Local, cni: &str) -> Option<Vec<Batch>> {
        let catalogue = self.changer.catalogue;
        let (context, target) = (
            Context::new(local, self.facts.cluster, catalogue),
            Target::new(catalogue, cni)?,
        );
        let claims = owned(&context).claims;
        let own: Vec<&Claim> = claims.iter().filter(|claim| target.has(&claim.cni)).collect();
        // Without claims, the plan keeps all configurations.
        Some(sandboxes::plan(
            local,
            &sandboxes::attached(&context, &target, &own)?,
            &[],
        ))
    }

    /// Fails unless every packet is known to work. A new pod on `fresh` has to get an address of Cilium.
    pub async fn probe(&self, nodes: &[&str], fresh: Option<&str>) -> Result<()> {
        let kinds: Vec<Kind> = Kind::USUAL
            .into_iter()
            .chain([Kind::Tcp])
            .chain(self.facts.unmasked().map(|_| Kind::Source))
            .collect();
        let probe = Probe {
            access: self.access,
            ui: &self.changer.ui,
            limit: self.changer.cli.timeout * 2,
            kinds: &kinds,
            nodes,
            fresh,
        };
        let mut problems: Vec<(String, String)> = Vec::new();
        for _ in 0..PROBES {
            let report = Box::pin(probe.run()).await;
            if let Some(pods) = &self.access.pods {
                pods.delete_all(&self.changer.ui).await;
            }
            let report = report?;
            problems = report
                .findings
                .into_iter()
                .map(|finding| (finding.evidence, finding.hint.unwrap_or_default()))
                .collect();
            let (gaps, left_out): (Vec<_>, Vec<_>) =
                report.unread.into_iter().partition(|gap| gap.level >= Level::Warn);
            problems.extend(gaps.into_iter().map(|gap| (gap.evidence, gap.hint)));
            let mut own = report
                .packets
                .iter()
                .filter(|sent| sent.kind == Kind::NodeToPod && Some(sent.from_node.as_str()) == fresh);
            let foreign = own.find(|sent| !self.cilium.has(sent.address));
            problems.extend(foreign.map(|sent| {
                (
                    format!("a pod has the address {}, which is not one of Cilium", sent.address),
                    String::new(),
                )
            }));
            if problems.is_empty() {
                left_out
                    .iter()
                    .for_each(|gap| self.changer.ui.warning(&escape(&gap.evidence)));
                return Ok(());
            }
        }
        let error = Error::failed(fresh.map_or_else(
            || "the pod network fails its probe".to_owned(),
            |node| format!("node/{node} fails its probe with Cilium"),
        ));
        Err(problems
            .into_iter()
            .fold(error, |error, (why, hint)| error.caused_by(why).hint(hint)))
    }

    /// Returns whether it has changed.
    async fn label(&self, node: &str, is_set: bool) -> Result<bool> {
        let edit = objects::label(self.changer.get("/api/v1/nodes", node).await?, is_set);
        self.changer
            .apply(&edit, if is_set { "labeled" } else { "unlabeled" })
            .await?;
        Ok(edit.is_needed())
    }

    /// Makes Cilium the only CNI, with policies. The label marks the agents that still have to restart.
    pub async fn finish(&self) -> Result<()> {
        let (changer, cilium) = (self.changer, self.cilium);
        if !cilium.is_final() {
            // It tells a second run that agents may have to restart.
            changer.create(&cilium.node_config()).await?;
            for (node, _) in &self.facts.nodes {
                self.label(node, true).await?;
            }
            changer.apply(&cilium.final_config(), "configured").await?;
        }
        let labeled = changer
            .read(async |reader| {
                reader
                    .select_metadata("nodes", "/api/v1/nodes", ListParams::default().labels(LABEL))
                    .await
            })
            .await?;
        for node in labeled.into_iter().flatten() {
            changer.stop(cilium.agent, &node.name).await?;
            changer.await_ready(cilium.agent, &node.name).await?;
            self.label(&node.name, false).await?;
        }
        if let Some(config) = changer.find(&cilium.node_config().path, NAME).await? {
            changer.delete(&config).await?;
        }
        Ok(())
    }
}

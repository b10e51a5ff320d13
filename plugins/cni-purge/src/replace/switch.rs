//! Switches one empty node to Cilium, and back if its probe fails. Each step can run again.

use std::{cell::RefCell, collections::BTreeSet};

use k8s_openapi::api::core::v1::Pod;
use kube::{ResourceExt as _, api::ListParams};
use upkeep::{Error, Result, ssh::Host, ui::escape};
use upkeep_network::{
    access::Access,
    change::Permitted,
    facts::is_ready,
    probe::{Kind, Probe},
};

use super::{
    facts::{Cilium, Facts},
    objects,
    preflight::is_switched,
};
use crate::{
    cli::Cli,
    decide::{
        Claim,
        claim::{Context, owned},
        configs::current,
        plan::{Batch, Tool, sandboxes},
        target::Target,
    },
    facts::Local,
};

/// Routes and identities need a moment to reach all nodes.
const PROBES: usize = 3;

pub struct Mover<'a> {
    pub cli: &'a Cli,
    pub changer: &'a Permitted<'a>,
    pub access: &'a Access,
    pub facts: &'a Facts<'a>,
    pub cilium: &'a Cilium<'a>,
    /// The nodes that still use the source.
    pub remaining: RefCell<BTreeSet<String>>,
}

impl Mover<'_> {
    pub async fn switch(&self, node: &str) -> Result<()> {
        let (host, ui, title) = (self.access.reach(node)?, &self.changer.ui, self.facts.source.title);
        self.changer.save_node(&host).await?;
        let Err(error) = self.forth(&host).await else {
            self.remaining.borrow_mut().remove(node);
            ui.data(&format!("node/{} switched to Cilium", escape(node)));
            return Ok(());
        };
        match self.back(&host).await {
            Ok(()) => ui.data(&format!("node/{} switched back to {title}", escape(node))),
            Err(why) => ui.error(&why.hint(format!("node/{node} is not back on {title}: keep it cordoned"))),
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
        self.leave(host, self.facts.source.name).await?;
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
            .any(|plugin| self.facts.source.target.entry.plugins.contains(&plugin.kind))
        {
            return Err(Error::failed(format!(
                "the CNI configuration of {} is missing",
                self.facts.source.title
            )));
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
            .filter(|kind| *kind != Kind::Dns || !self.cli.removal.ignores("DNS"))
            .chain(self.facts.unmasked().map(|_| Kind::Source))
            .collect();
        let probe = Probe {
            access: self.access,
            ui: &self.changer.ui,
            limit: self.changer.options.timeout * 2,
            kinds: &kinds,
            nodes,
            fresh: fresh.as_slice(),
            starts_pods: true,
            needs_each_node: true,
            beyond: Default::default(),
        };
        let mut problems: Vec<(String, String)> = Vec::new();
        for _ in 0..PROBES {
            let report = probe.run().await?;
            problems = report.doubts();
            let mut own = report
                .packets
                .iter()
                .filter(|sent| sent.kind == Kind::NodeToPod && Some(sent.from_node.as_str()) == fresh);
            let foreign =
                own.find(|sent| matches!(sent.address, std::net::IpAddr::V4(address) if !self.cilium.has(address)));
            problems.extend(foreign.map(|sent| {
                (
                    format!("a pod has the address {}, which is not one of Cilium", sent.address),
                    String::new(),
                )
            }));
            if problems.is_empty() {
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
    pub async fn label(&self, node: &str, is_set: bool) -> Result<bool> {
        let edit = objects::label(self.changer.get("/api/v1/nodes", node).await?, is_set);
        self.changer
            .apply(&edit, if is_set { "labeled" } else { "unlabeled" })
            .await?;
        Ok(edit.is_needed())
    }
}

//! Turns on the policies of Cilium, and checks that the same connections work as before the move.

use std::{cell::Cell, collections::BTreeMap};

use k8s_openapi::api::core::v1::Pod;
use kube::{ResourceExt as _, api::ListParams};
use serde_json::json;
use upkeep::{
    Error, Result,
    ui::{list, plural},
};
use upkeep_network::{
    change::Object,
    facts::is_ready,
    probe::{Paths, Probe},
};

use super::{
    facts::{LABEL, NAME},
    switch::Mover,
};

/// On the CiliumNodeConfig: [`Paths`] before the first node has switched, as JSON.
const BEFORE: &str = "v1.kubectl-upkeep/paths";

impl Mover<'_> {
    async fn paths(&self, earlier: Option<&Paths>) -> Result<Paths> {
        let nodes: Vec<&str> = self.facts.nodes.iter().map(|(name, _)| *name).collect();
        Box::pin(
            Probe {
                access: self.access,
                ui: &self.changer.ui,
                limit: self.changer.options.timeout * 2,
                kinds: &[],
                nodes: &nodes,
                fresh: &[],
                starts_pods: true,
                needs_each_node: true,
                beyond: Default::default(),
            }
            .paths(earlier),
        )
        .await
    }

    /// Creates the objects of the move.
    pub async fn prepare(&self) -> Result<()> {
        let mut config: Object = self.cilium.node_config();
        if self.changer.find(&config.path, NAME).await?.is_none() {
            config.value["metadata"]["annotations"] = json!({BEFORE: json!(self.paths(None).await?).to_string()});
        }
        let pools = self
            .cilium
            .pools(self.facts.calico_api)
            .into_iter()
            .filter(|_| self.facts.source.traits.pools);
        for object in pools.chain([config]) {
            self.changer.create(&object).await?;
        }
        Ok(())
    }

    /// Until the comparison has passed, the CiliumNodeConfig stays, and with it the configurations of the source.
    pub async fn finish(&self) -> Result<()> {
        let (changer, cilium) = (self.changer, self.cilium);
        let ready: BTreeMap<String, bool> = self.readiness().await?;
        changer.create(&cilium.node_config()).await?;
        if !cilium.is_final() {
            self.label_all().await?;
            changer.apply(&cilium.final_config(), "configured").await?;
        }
        self.restart_labeled(false).await?;
        let config: Object = changer.get(&cilium.node_config().path, NAME).await?;
        if !config.meta().annotations.contains_key(BEFORE) {
            changer.ui.warning(
                "cannot compare connections, because the move began without a record of them: check your policies",
            );
        }
        let (flags, has_losses) = (&self.cli.removal, Cell::new(false));
        if !flags.ignores("Paths")
            && let Err(error) = changer
                .permit
                .patiently("the policies of Cilium", async || {
                    self.compare(&config, &ready, &has_losses).await
                })
                .await
        {
            if has_losses.get() {
                self.suspend().await?;
            }
            return Err(error
                .next_run(upkeep::hint::run(
                    "correct the policies, and re-run; to accept the difference",
                    flags.ignoring("Paths"),
                ))
                .hint(format!(
                    "{} is still installed; the manual shows the way back",
                    self.facts.source.title
                )));
        }
        changer.delete(&config).await
    }

    async fn compare(&self, config: &Object, ready: &BTreeMap<String, bool>, has_losses: &Cell<bool>) -> Result<()> {
        let saved: String = config
            .meta()
            .annotations
            .remove(BEFORE)
            .unwrap_or_else(|| "{}".to_owned());
        let before: Paths = serde_json::from_str(&saved)
            .map_err(|error| Error::failed(format!("cannot read {BEFORE} of {config}: {error}")))?;
        let now: Paths = self.paths(Some(&before)).await?;
        let [lost, opened, untested] = [Some(false), Some(true), None].map(|result| changed(&before, &now, result));
        let unready: Vec<String> = self
            .readiness()
            .await?
            .into_iter()
            .filter(|(pod, is_ready)| !is_ready && ready.get(pod) == Some(&true))
            .map(|(pod, _)| pod)
            .collect();
        has_losses.set(!lost.is_empty() || !unready.is_empty());
        let all = [
            ("now denied", lost),
            ("no longer Ready", unready),
            ("now allowed", opened),
            ("not tested, because a workload has no pod", untested),
        ];
        let causes: Vec<String> = all
            .into_iter()
            .filter(|(_, names)| !names.is_empty())
            .map(|(what, names)| format!("{what}: {}", list(names, 10)))
            .collect();
        if !causes.is_empty() {
            return Err(causes.into_iter().fold(
                Error::failed("with the policies of Cilium, pods do not work as before"),
                Error::caused_by,
            ));
        }
        self.changer.ui.status(&format!(
            "compared the Ready pods and {}: no difference",
            plural(before.values().map(BTreeMap::len).sum(), "connection")
        ));
        Ok(())
    }

    async fn readiness(&self) -> Result<BTreeMap<String, bool>> {
        let keep = |pod: Pod| {
            let counts: bool =
                pod.spec.as_ref()?.host_network != Some(true) && pod.metadata.deletion_timestamp.is_none();
            counts.then_some((format!("{}/{}", pod.namespace()?, pod.name_any()), is_ready(&pod)))
        };
        let params = ListParams::default().fields("status.phase=Running");
        self.changer
            .read(async |reader| {
                reader
                    .list("pods", "/api/v1/pods", params, keep)
                    .await
                    .into_iter()
                    .collect()
            })
            .await
    }

    /// Returns to the state in which the pods have worked.
    async fn suspend(&self) -> Result<()> {
        self.label_all().await?;
        let config: Object = self.changer.get(&self.cilium.config.path, "cilium-config").await?;
        self.changer
            .apply(
                &config.edit("/data/enable-policy", |value| *value = json!("never")),
                "restored",
            )
            .await?;
        self.restart_labeled(true).await?;
        self.changer
            .ui
            .warning("no node enforces NetworkPolicies until you finish the move, or go back");
        Ok(())
    }

    async fn label_all(&self) -> Result<()> {
        for (node, _) in &self.facts.nodes {
            self.label(node, true).await?;
        }
        Ok(())
    }

    /// The label marks the agents that still have to restart with policies.
    async fn restart_labeled(&self, keeps_label: bool) -> Result<()> {
        let (changer, agent) = (self.changer, self.cilium.agent);
        let labeled = changer
            .read(async |reader| {
                reader
                    .select_metadata("nodes", "/api/v1/nodes", ListParams::default().labels(LABEL))
                    .await
            })
            .await?;
        for node in labeled.into_iter().flatten() {
            changer.stop(agent, &node.name).await?;
            changer.await_ready(agent, &node.name).await?;
            self.label(&node.name, keeps_label).await?;
        }
        Ok(())
    }
}

/// The connections that have this result now, and had another one.
fn changed(before: &Paths, now: &Paths, result: Option<bool>) -> Vec<String> {
    let all = before
        .iter()
        .flat_map(|(from, ends)| ends.iter().map(move |(to, works)| (from, to, *works)));
    all.filter(|(from, to, works)| {
        Some(*works) != result && now.get(*from).and_then(|ends| ends.get(*to)).copied() == result
    })
    .map(|(from, to, _)| format!("{from} to {to}"))
    .collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::Value;

    use super::*;

    #[test]
    fn released_paths_open_whole() {
        assert_opens("format-4");
        assert_opens("format-5");
        assert_opens("format-6");
    }

    fn assert_opens(format: &str) {
        let stored: Vec<u8> = std::fs::read(format!("../../tests/stored/{format}/move.json")).unwrap();
        let stored: Value = serde_json::from_slice(&stored).unwrap();
        let saved: &str = stored["items"][0]["metadata"]["annotations"][BEFORE].as_str().unwrap();
        let paths: Paths = serde_json::from_str(saved).unwrap();
        assert!(paths.contains_key("default/client"), "{paths:?}");
        assert_eq!(json!(paths).to_string(), saved);
    }
}

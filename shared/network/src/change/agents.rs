//! Restarts the pods of the DaemonSet of a CNI and waits for them, and evicts other pods.

use k8s_openapi::api::core::v1::Pod;
use kube::{ResourceExt as _, api::ListParams};
use serde_json::json;
use upkeep::{
    Result,
    deletion::{bound_to, evict},
    error::status,
    ui::plural,
};

use super::{Object, Permitted};
use crate::facts::{Agent, PodName, is_ready};

fn pods_path(agent: &Agent) -> String {
    format!("/api/v1/namespaces/{}/pods", agent.namespace)
}

impl Permitted<'_> {
    pub async fn daemon_set(&self, agent: &Agent) -> Result<Object> {
        self.get(
            &format!("/apis/apps/v1/namespaces/{}/daemonsets", agent.namespace),
            &agent.name,
        )
        .await
    }

    async fn pods(&self, agent: &Agent, node: &str) -> Result<Vec<Pod>> {
        let own = |pod: Pod| {
            pod.owner_references()
                .iter()
                .any(|owner| owner.kind == "DaemonSet" && owner.name == agent.name)
                .then_some(pod)
        };
        let params = ListParams::default().fields(&format!("spec.nodeName={node}"));
        self.read(async |reader| reader.list("pods", &pods_path(agent), params, own).await)
            .await
    }

    /// Deletes its pod on a node, and waits for the end of it.
    pub async fn stop(&self, agent: &Agent, node: &str) -> Result<()> {
        for old in self.pods(agent, node).await? {
            self.delete(&Object {
                path: pods_path(agent),
                value: json!(old),
            })
            .await?;
            let is_left = async || {
                Ok(self
                    .pods(agent, node)
                    .await?
                    .iter()
                    .any(|pod| pod.uid() == old.uid())
                    .then(|| format!("pod {} is Terminating", old.name_any())))
            };
            self.permit.wait(node, is_left).await?;
        }
        Ok(())
    }

    /// Waits for the budget of a pod. One that is gone or replaced needs no eviction.
    pub async fn evict(&self, pod: &PodName) -> Result<()> {
        self.permit.step().await?;
        let denial = async || match evict(
            &self.api.client,
            "policy/v1",
            &pod.namespace,
            &pod.name,
            &bound_to(&pod.uid, false),
        )
        .await
        {
            Err(error) if !status(&error).is_some_and(|status| [404, 409].contains(&status.code)) => {
                Ok(Some(upkeep::error::describe(&error)))
            }
            _ => Ok(None),
        };
        self.permit.wait(&format!("the eviction of {pod}"), denial).await?;
        self.ui.data(&format!("pod/{} evicted", pod.name));
        Ok(())
    }

    pub async fn await_ready(&self, agent: &Agent, node: &str) -> Result<()> {
        self.permit
            .wait(node, async || {
                Ok((!self.pods(agent, node).await?.iter().any(is_ready))
                    .then(|| format!("its pod of {} is not Ready", agent.name)))
            })
            .await
    }

    /// Until all pods are new, and as many are Ready as in `agent`. Each pod has the time of a step.
    pub async fn await_rollout(&self, agent: &Agent) -> Result<()> {
        let mut fewest = i64::MAX;
        while fewest > 0 {
            let is_stalled = async || {
                let set = self.daemon_set(agent).await?.value;
                let count = |field: &str| set["status"][field].as_i64().unwrap_or_default();
                if set["metadata"]["generation"] != count("observedGeneration") {
                    return Ok(Some("its controller has not seen the change".to_owned()));
                }
                let left = (count("desiredNumberScheduled") - count("updatedNumberScheduled"))
                    .max(i64::from(agent.ready) - count("numberReady"));
                let is_stalled = left >= fewest;
                fewest = fewest.min(left);
                Ok(is_stalled.then(|| {
                    format!(
                        "{} left to update",
                        plural(usize::try_from(left).unwrap_or_default(), "pod")
                    )
                }))
            };
            self.permit.wait(&agent.name, is_stalled).await?;
        }
        Ok(())
    }
}

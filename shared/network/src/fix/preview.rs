//! What a repair will do, which rights it needs, and why only the user can make it.

use upkeep::{Result, access::Right, ui::list};

use super::settings::{self, Place, flannel_network};
use crate::{
    change::{Changer, Object, right},
    doctor::{RepairState, Repaired},
    facts::{Agent, FLANNEL_MAP, PodName},
    remedy::{KernelStep, Remedy, Repair, Setting},
};

impl Changer<'_> {
    pub(super) async fn flannel_map(&self, agent: &Agent) -> Result<Object> {
        self.get(
            &format!("/api/v1/namespaces/{}/configmaps", agent.namespace),
            FLANNEL_MAP,
        )
        .await
    }

    /// Returns the reason if the user lacks one of these rights. The other repairs can still run then.
    async fn denied(&self, rights: Vec<Right>) -> Result<Option<String>> {
        let missing: Vec<Right> = self.api.lacks(rights).await.map_err(|error| self.api.explain(&error))?;
        Ok(missing.first().map(|right| {
            format!("you are not allowed to {right}; ask for the ClusterRole kubectl-cni-purge-fix (docs/rbac)")
        }))
    }

    pub(super) async fn preview(&self, repair: &Repair, rights: &mut Vec<Right>) -> Result<Repaired> {
        let (text, obstacle) = match &repair.remedy {
            Remedy::Kernel(steps) => (Vec::from_iter(steps.iter().map(KernelStep::text)).join(", "), None),
            Remedy::FlannelNetwork { agent, old, new } => {
                let edit = flannel_network(self.flannel_map(agent).await?, *old, *new);
                let patch = Right {
                    name: Some(FLANNEL_MAP.to_owned()),
                    ..right("patch", "", "configmaps", Some(&agent.namespace))
                };
                let denied: Option<String> = self
                    .denied(vec![patch, right("delete", "", "pods", Some(&agent.namespace))])
                    .await?;
                (
                    format!(
                        "set Network to {new} in {}, and restart Flannel on all nodes",
                        edit.object
                    ),
                    settings::obstacle(&edit).or(denied),
                )
            }
            Remedy::Evict(pods) => {
                let needed = pods.iter().map(|pod| Right {
                    namespace: Some(pod.namespace.clone()),
                    ..Right::new("create", "", "pods", "eviction")
                });
                let names: String = list(pods.iter().map(PodName::to_string), 5);
                (
                    format!("evict {names} within their budgets, which has no undo"),
                    self.denied(needed.collect()).await?,
                )
            }
            Remedy::RestartUnit(unit) => (
                format!("restart {unit} there, so that it sets the node up again; containers keep running"),
                self.options
                    .via
                    .is_pod()
                    .then(|| "that cuts off the kubelet, so connect by SSH".to_owned()),
            ),
            Remedy::OnNode { text, .. } => (text.clone(), None),
            Remedy::Restart(agent) => {
                rights.push(right("delete", "", "pods", Some(&agent.namespace)));
                (
                    format!(
                        "restart {} there, one node at a time, so that it {}",
                        agent.name,
                        if repair.id == "C05" {
                            "writes a new token"
                        } else {
                            "sets the node up again"
                        }
                    ),
                    None,
                )
            }
            Remedy::Set(agent, setting) => {
                let (place, has_rules) = (Place::of(agent, *setting), matches!(setting, Setting::Backend(_)));
                let edit = place.edit(self.get(&place.path, &place.name).await?);
                let text = format!("set {} in {}", place.assignment(), edit.object);
                let by_pod = (has_rules && self.options.via.is_pod())
                    .then(|| "deleting the old rules can cut off the kubelet, so connect by SSH".to_owned());
                match settings::obstacle(&edit).or(by_pod) {
                    Some(why) => (text, Some(why)),
                    None => {
                        rights.push(place.right);
                        (
                            format!(
                                "{text}, which restarts {} on all nodes{}",
                                if agent.name.contains("flannel") {
                                    "Flannel"
                                } else {
                                    "Calico"
                                },
                                if has_rules {
                                    "; delete its rules in the other back end"
                                } else {
                                    ""
                                }
                            ),
                            None,
                        )
                    }
                }
            }
        };
        Ok(Repaired {
            id: repair.id,
            nodes: repair.nodes.iter().cloned().collect(),
            state: if obstacle.is_some() {
                RepairState::Manual
            } else {
                RepairState::Planned
            },
            description: obstacle.map_or_else(|| text.clone(), |why| format!("cannot {text}: {why}")),
        })
    }
}

//! What the API server knows about nodes and their pods.

use k8s_openapi::api::core::v1 as core;
use kube::{Api, api::ListParams};
use upkeep::{Result, ssh::address};
use upkeep_drain::{Nodes, has_role, on_node};

use super::{
    Work,
    facts::{Node, Resident},
};

impl From<core::Node> for Node {
    fn from(node: core::Node) -> Self {
        let (ssh, _) = address(&node, &[]).unwrap_or_default();
        let status = node.status.clone().unwrap_or_default();
        let (info, node) = (status.node_info.unwrap_or_default(), upkeep_drain::Node::from(node));
        Self {
            machine_id: info.machine_id,
            boot_id: info.boot_id,
            addresses: status
                .addresses
                .into_iter()
                .flatten()
                .map(|address| address.address)
                .collect(),
            ssh,
            ready: node.ready,
            is_cordoned: node.unschedulable,
            reason: node.evacuation().and_then(|evacuation| evacuation.reason),
            is_control_plane: node.is_control_plane(),
            has_etcd_role: has_role(&node),
            system: format!("{} {}", info.kubelet_version, info.os_image),
            runtime: info.container_runtime_version,
            name: node.name,
            uid: node.uid,
        }
    }
}

impl Work<'_> {
    pub(super) fn explained<T>(&self, answer: kube::Result<T>) -> Result<T> {
        answer.map_err(|error| self.connection.explain(&error))
    }

    pub(super) async fn nodes(&self) -> Result<Vec<Node>> {
        self.explained(self.lists.whole::<core::Node, Node>(ListParams::default()).await)
    }

    pub(super) async fn node(&self, name: &str) -> Result<Node> {
        let api: Nodes = Api::all(self.lists.client());
        Ok(self.explained(api.get(name).await)?.into_inner().into())
    }

    async fn pods(&self, node: &str) -> Result<Vec<core::Pod>> {
        self.explained(self.lists.whole::<core::Pod, core::Pod>(on_node(node)).await)
    }

    pub(super) async fn residents(&self, node: &str) -> Result<Vec<Resident>> {
        Ok(self.pods(node).await?.into_iter().filter_map(resident).collect())
    }

    /// Also those of pods that wait, or that the kubelet has evicted for disk space.
    pub(super) async fn images_of_pods(&self, node: &str) -> Result<Vec<String>> {
        let mut images: Vec<String> = Vec::new();
        for pod in self.pods(node).await? {
            let (spec, status) = (pod.spec.unwrap_or_default(), pod.status.unwrap_or_default());
            images.extend(
                spec.containers
                    .into_iter()
                    .chain(spec.init_containers.into_iter().flatten())
                    .filter_map(|container| container.image),
            );
            images.extend(
                spec.volumes
                    .into_iter()
                    .flatten()
                    .filter_map(|volume| volume.image?.reference),
            );
            let states = [
                status.container_statuses,
                status.init_container_statuses,
                status.ephemeral_container_statuses,
            ];
            images.extend(
                states
                    .into_iter()
                    .flatten()
                    .flatten()
                    .flat_map(|state| [state.image, state.image_id]),
            );
        }
        Ok(images)
    }
}

fn resident(pod: core::Pod) -> Option<Resident> {
    let states = pod
        .status
        .iter()
        .flat_map(|status| status.container_statuses.iter().flatten());
    let started = states
        .filter_map(|status| {
            Some(
                status
                    .state
                    .as_ref()?
                    .running
                    .as_ref()?
                    .started_at
                    .as_ref()?
                    .0
                    .as_second(),
            )
        })
        .min();
    let pod = upkeep_drain::Pod::from(pod);
    let name = if pod.mirror {
        &pod.name
    } else {
        &pod.owner.as_ref().filter(|owner| owner.is_daemon_set())?.name
    };
    Some(Resident {
        owner: format!("{}/{name}", pod.namespace),
        is_ready: pod.ready,
        started,
    })
}

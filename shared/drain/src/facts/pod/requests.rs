//! What a pod uses on its node: requests as the scheduler counts them, and host ports.

use std::collections::BTreeMap;

use k8s_openapi::api::core::v1 as api;

use crate::facts::{Milli, Resources};

/// Whether the difference is more than the rounding of CPU by container runtimes.
pub(super) fn differ(held: &Resources, asked: &Resources) -> bool {
    const ROUNDED: Milli = 10;
    let mut names = held.0.keys().chain(asked.0.keys());
    names.any(|name| {
        let difference = (held.get(name) - asked.get(name)).abs();
        difference > if name == "cpu" { ROUNDED } else { 0 }
    })
}

/// The requests as the scheduler counts them (`PodRequests` in component-helpers). Init containers run one after another beside
/// the sidecars started before them; then all containers and sidecars run together. Pod-level resources replace both sums if
/// they are set; overhead is added. With a status, a container or sidecar that is being resized in place counts with the largest
/// of its requested, allocated and actual resources (KEP-1287).
pub(super) fn requests(spec: &api::PodSpec, status: Option<&api::PodStatus>) -> Resources {
    let mut conditions = status.into_iter().flat_map(|status| status.conditions.iter().flatten());
    let infeasible = conditions.any(|c| c.type_ == "PodResizePending" && c.reason.as_deref() == Some("Infeasible"));
    let statuses = status.into_iter().flat_map(|status| {
        let both = [&status.container_statuses, &status.init_container_statuses];
        both.into_iter().flatten().flatten()
    });
    let statuses: BTreeMap<&str, &api::ContainerStatus> = statuses.map(|s| (s.name.as_str(), s)).collect();
    let of = |c: &api::Container| {
        let asked = Resources::read(c.resources.as_ref().and_then(|r| r.requests.as_ref()));
        let is_init = spec.init_containers.iter().flatten().any(|init| init.name == c.name);
        let counts = !is_init || is_sidecar(c);
        let there = statuses.get(c.name.as_str()).filter(|_| counts);
        let Some((status, has)) = there.and_then(|status| Some((status, status.resources.as_ref()?))) else {
            return asked;
        };
        let mut most = if infeasible { Resources::default() } else { asked };
        most.max(&Resources::read(has.requests.as_ref()));
        most.max(&Resources::read(status.allocated_resources.as_ref()));
        most
    };
    let mut steady = Resources::default();
    for container in &spec.containers {
        steady.add(&of(container));
    }
    let mut sidecars = Resources::default();
    let mut init_peak = Resources::default();
    for container in spec.init_containers.iter().flatten() {
        let mut running = sidecars.clone();
        running.add(&of(container));
        init_peak.max(&running);
        if is_sidecar(container) {
            sidecars = running;
        }
    }
    steady.add(&sidecars);
    steady.max(&init_peak);
    if let Some(pod_level) = &spec.resources {
        steady.overlay(&Resources::read(pod_level.requests.as_ref()));
    }
    steady.add(&Resources::read(spec.overhead.as_ref()));
    steady.0.insert("pods".into(), 1_000);
    steady
}

/// Whether an init container runs as long as the pod.
fn is_sidecar(container: &api::Container) -> bool {
    container.restart_policy.as_deref() == Some("Always")
}

pub(super) fn host_ports(spec: &api::PodSpec) -> Vec<(String, String, i32)> {
    let on_host = spec.host_network.unwrap_or(false);
    let sidecars = spec.init_containers.iter().flatten().filter(|c| is_sidecar(c));
    let containers = spec.containers.iter().chain(sidecars);
    let ports = containers.flat_map(|c| c.ports.iter().flatten()).filter_map(|p| {
        let port = p.host_port.or(on_host.then_some(p.container_port));
        let address = p.host_ip.clone().filter(|address| !address.is_empty());
        Some((
            p.protocol.clone().unwrap_or_else(|| "TCP".into()),
            address.unwrap_or_else(|| "0.0.0.0".into()),
            port.filter(|port| *port > 0)?,
        ))
    });
    ports.collect()
}

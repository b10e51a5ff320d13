//! Reads whether Calico runs in its eBPF mode on the nodes to be deleted.

use std::collections::BTreeSet;

use k8s_openapi::api::core::v1 as core;
use kube::api::GroupVersionKind;
use serde_json::Value;
use upkeep::{Result, error::status, report::Seen};

use super::{Lists, lists::optional, on_each};
use crate::facts::{Facts, Owner, Pod};

fn is_agent(pod: &Pod) -> bool {
    let has_label: bool = pod.labels.get("k8s-app").is_some_and(|name| name == "calico-node");
    has_label && pod.host_network && pod.owner.as_ref().is_some_and(Owner::is_daemon_set)
}

/// `None`: the pod leaves it to the FelixConfigurations.
fn by_variable(pod: &core::Pod) -> Option<bool> {
    let containers = pod.spec.iter().flat_map(|spec| &spec.containers);
    let mut variables = containers.flat_map(|container| container.env.iter().flatten());
    let value = variables.find(|one| one.name.eq_ignore_ascii_case("FELIX_BPFENABLED"))?;
    Some(value.value.as_ref()?.eq_ignore_ascii_case("true"))
}

/// The names of those nodes. Felix prefers its variables, then the configuration of its node, then the default one.
pub async fn ebpf_nodes(lists: &Lists, facts: &Facts) -> Result<Seen<BTreeSet<String>>> {
    if !facts.on_targets().any(is_agent) {
        return Ok(Seen::default());
    }
    let kind = GroupVersionKind::gvk("crd.projectcalico.org", "v1", "FelixConfiguration");
    let setting = |object: Value| {
        let name: &str = object["metadata"]["name"].as_str()?;
        Some((name.to_owned(), object["spec"]["bpfEnabled"].as_bool()?))
    };
    let (agents, settings) = futures::join!(
        on_each(facts.targets.iter().map(|node| &node.name), |here| lists
            .whole::<core::Pod, core::Pod>(here.labels("k8s-app=calico-node"))),
        lists.of_kind(&kind, "felixconfigurations", None, setting),
    );
    let settings = match settings {
        // Calico can keep its data in etcd.
        Err(error) if status(&error).is_some_and(|status| status.code == 404) => Ok(Vec::new()),
        listed => listed,
    };
    let agents: Vec<core::Pod> = agents.map_err(|error| lists.explain(&error))?;
    let settings = optional(settings, "list", "felixconfigurations.crd.projectcalico.org");
    Ok(settings.map_err(|error| lists.explain(&error))?.map(|settings| {
        let of = |name: &str| settings.iter().find(|(own, _)| own == name).map(|(_, is_on)| *is_on);
        let each = agents.into_iter().filter_map(|agent| {
            let (variable, pod) = (by_variable(&agent), Pod::from(agent));
            let is_on: bool = variable.or(of(&format!("node.{}", pod.node))).or(of("default"))?;
            (is_on && is_agent(&pod)).then_some(pod.node)
        });
        each.collect()
    }))
}

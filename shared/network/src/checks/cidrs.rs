//! C06: the steps against a pod CIDR that does not fit the cluster.

use ipnet::IpNet;
use serde_json::Value;
use upkeep::{
    hint::{Hints, run, say},
    ui::command,
};

use super::{
    Scene,
    ranges::{flannel_mismatch, overlap},
    scene::pod_cidr,
    steps::recreate,
};
use crate::{
    facts::{
        Component, Pod, RangeSource,
        traffic::{cidrs, internal_ip, network},
    },
    problem::Problem,
    remedy::Remedy,
    topic::Topic,
};

pub(super) const NEW_POOL: &str = "use another range for pods: create a new pool, and restart the pods one by one";

/// No pod has an address of the wrong network, because they get those of their nodes. So a repair changes no pool in use.
pub fn flannel_network(scene: &Scene<'_>) -> Vec<Problem> {
    if scene
        .catalogue
        .entry("flannel")
        .and_then(|entry| scene.is_installed(entry))
        != Some(true)
    {
        return Vec::new();
    }
    let given: Vec<IpNet> = scene.cluster.nodes.iter().filter_map(pod_cidr).collect();
    let whole: Option<IpNet> = cidrs(scene.cluster, |source| *source == RangeSource::PodSubnet)
        .into_iter()
        .find(|whole| given.iter().all(|cidr| whole.contains(cidr)));
    let each = scene.cluster.nodes.iter().filter_map(|node| {
        let (old, text) = flannel_mismatch(scene.cluster, node)?;
        let problem = Problem::new("C06", Topic::AgentSetting, &node.name, text);
        let Some((pod, config)) = scene.pod(&node.name, Component::Flannel).zip(scene.facts.configs_of(Component::Flannel).next()) else {
            return Some(problem.hint("set Network in the ConfigMap kube-flannel-cfg to the podSubnet of kubeadm, then restart the pods of Flannel"));
        };
        let setting = config
            .settings()
            .find(|setting| setting.key == "Network" && network(&setting.value) == Some(old));
        let Some((setting, new)) = setting.zip(whole) else {
            return Some(problem.hint(config.editor()));
        };
        let is_in_use: bool = scene
            .facts
            .pods
            .iter()
            .filter_map(|pod| pod.assigned)
            .any(|address| old.contains(&address) && !new.contains(&address));
        let remedy = scene
            .daemon_set(pod)
            .filter(|_| !is_in_use)
            .map(|agent| Remedy::FlannelNetwork {
                agent: agent.clone(),
                old,
                new,
            });
        Some(
            problem
                .hint(config.replace(&setting, &setting.value, &new.to_string()))
                .repaired_by(remedy),
        )
    });
    each.collect()
}

/// After `kubeadm init` without `--pod-network-cidr`.
pub fn unassigned(scene: &Scene<'_>) -> Vec<Problem> {
    let given: Vec<IpNet> = scene.cluster.nodes.iter().filter_map(pod_cidr).collect();
    let networks = cidrs(scene.cluster, |source| *source == RangeSource::Flannel).into_iter();
    let free = networks
        .filter_map(|whole| whole.subnets(24).ok())
        .flatten()
        .filter(|cidr| !given.iter().any(|other| overlap(cidr, other)));
    let nodes = scene.cluster.nodes.iter().filter(|node| {
        node.pod_ranges.is_empty()
            && scene
                .pod(&node.name, Component::Flannel)
                .is_some_and(|pod| !pod.is_ready)
    });
    let each = nodes.zip(free).map(|(node, cidr)| {
        let line: String = command("kubectl patch node", [node.name.as_str()]);
        Problem::new("C06", Topic::AgentSetting, &node.name, "it has no podCIDR, which Flannel needs; the controller manager assigns one only with --allocate-node-cidrs")
            .hint(run("give it a free one, which cannot be changed later", format!("{line} -p \"spec: {{podCIDR: {cidr}}}\"")))
    });
    each.collect()
}

/// How pods get other addresses. The operator of Calico would undo the steps for an IPPool that includes the nodes.
pub(super) fn new_pool(scene: &Scene<'_>) -> Hints {
    let has_operator: bool = scene.cluster.agents.iter().any(|agent| agent.has_operator());
    let mut pools = scene.facts.pools.iter().filter(|_| !has_operator);
    pools
        .find_map(|pool| next_step(scene, pool))
        .unwrap_or_else(|| say(NEW_POOL))
}

/// A migration has three steps, and each run shows the next one.
fn next_step(scene: &Scene<'_>, pool: &Value) -> Option<Hints> {
    let (name, cidr) = (
        pool["metadata"]["name"].as_str()?,
        network(pool["spec"]["cidr"].as_str()?)?,
    );
    scene
        .cluster
        .nodes
        .iter()
        .filter_map(internal_ip)
        .find(|address| cidr.contains(address))?;
    let on_pool = |verb: &str| command(verb, [format!("ippools.crd.projectcalico.org/{name}").as_str()]);
    let pods: Vec<&Pod> = scene
        .facts
        .pods
        .iter()
        .filter(|pod| pod.assigned.is_some_and(|address| cidr.contains(&address)))
        .collect();
    if pool["spec"]["disabled"] == true {
        // The list is empty if it is unread.
        scene.facts.pods.first()?;
        return Some(match pods.is_empty() {
            true => run("step 3 of 3, as no pod uses the pool", on_pool("kubectl delete")),
            false => say("step 2 of 3, until no pod uses the pool").and(recreate(&pods)),
        });
    }
    let disable: String = format!(
        "{} --type=merge -p \"spec: {{disabled: true}}\"",
        on_pool("kubectl patch")
    );
    let routes = scene
        .nodes
        .iter()
        .flat_map(|node| &node.local.routes)
        .filter_map(|route| network(&route.destination));
    let taken: Vec<IpNet> = routes.chain(cidrs(scene.cluster, |_| true)).collect();
    let free: IpNet = ["10.244.0.0/16", "172.29.0.0/16", "100.90.0.0/16"]
        .into_iter()
        .filter_map(network)
        .find(|free| !taken.iter().any(|other| overlap(free, other)))?;
    let (get, create) = (on_pool("kubectl get -o yaml"), command("kubectl create", ["-f", "-"]));
    Some(run(
        format!("step 1 of 3, if your site does not use {free}"),
        format!("{get} | sed \"s|{cidr}|{free}|; s|name: {name}|&-2|\" | {create} && {disable}"),
    ))
}

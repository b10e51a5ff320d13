//! Tests a node with a new pod and with traffic. A node whose pods are cut off can still be Ready.

use std::{
    collections::BTreeSet,
    time::{Duration, Instant},
};

use k8s_openapi::api::core::v1::Pod;
use kube::{Api, ResourceExt as _, api::ListParams};
use upkeep::{
    Result,
    pods::{NodePods, Role},
};

use super::{
    Permitted,
    decide::proofs::{CHECK, between_joins, check},
    facts::{Proof, Proofs, Scene},
    machine,
};
use crate::facts;

/// For the start of a pod.
const STARTING: Duration = Duration::from_secs(30);
/// One DNS pod that answers is enough.
const TRIED: usize = 3;

/// The proofs that hold on the drained node. What fails already must not stop the round.
pub async fn before_reboot(work: &Permitted<'_>, scene: &Scene) -> Result<BTreeSet<Proof>> {
    if work.options.ignores(CHECK) {
        return Ok(BTreeSet::new());
    }
    let addresses: Vec<String> = dns_elsewhere(work, &scene.name).await?;
    let tried: Proofs = try_all(work, scene, &addresses, !scene.has_silent_kubelet()).await?;
    let held: BTreeSet<Proof> = tried
        .iter()
        .filter_map(|(proof, result)| result.is_ok().then_some(*proof))
        .collect();
    let name: &str = &scene.name;
    if let Some(Err(why)) = tried.get(&Proof::NewPod) {
        work.warn(format!("no new pod tests node/{name} after its boot: {why}"));
    }
    if !held.contains(&Proof::NodeToPod) && !held.contains(&Proof::PodToPod) {
        work.warn(format!(
            "no traffic to other nodes tests node/{name} after its boot: it reaches no DNS pod there now"
        ));
    }
    Ok(held)
}

/// Waits until these proofs hold. Routes and rules can follow Ready by some seconds.
pub async fn require(work: &Permitted<'_>, scene: &Scene, wanted: &BTreeSet<Proof>) -> Result<()> {
    if wanted.is_empty() || work.options.ignores(CHECK) {
        return Ok(());
    }
    let hold = async || {
        let addresses: Vec<String> = dns_elsewhere(work, &scene.name).await?;
        let now: Proofs = try_all(work, scene, &addresses, wanted.contains(&Proof::NewPod)).await?;
        check(&work.case(scene, &[]), wanted, &now)
    };
    work.run.patiently(&scene.name, hold).await
}

/// A node that the next one does not wait for only has to start a pod.
pub async fn after_join(work: &Permitted<'_>, scene: &Scene) -> Result<()> {
    let name: &str = &scene.name;
    if work.drain.names.len() > 1 {
        let addresses: Vec<String> = dns_elsewhere(work, name).await?;
        return require(work, scene, &between_joins(&addresses)).await;
    }
    let pods = NodePods::new(work.connection, &work.options.kube, &work.options.via);
    if let Err(why) = pods.check_possible(name).await {
        work.warn(format!("no new pod tests node/{name}: {why}"));
        return Ok(());
    }
    require(work, scene, &[Proof::NewPod].into()).await
}

async fn try_all(work: &Permitted<'_>, scene: &Scene, addresses: &[String], with_pod: bool) -> Result<Proofs> {
    // After a reboot that an earlier run has requested, the first reading can have found the machine off.
    let host = work.host(scene);
    let pods = NodePods::new(work.connection, &work.options.kube, &work.options.via);
    let mut proofs = Proofs::new();
    let mut uid = String::new();
    if with_pod && pods.is_allowed().await? {
        let started: Result<Pod> = pods.start(&scene.name, Role::Network, STARTING, STARTING * 2).await;
        uid = started.as_ref().ok().and_then(Pod::uid).unwrap_or_default();
        proofs.insert(Proof::NewPod, started.map(drop).map_err(|error| error.to_string()));
    } else if with_pod {
        work.warn("no new pod tests the nodes: that needs the Role kubectl-node-pods (docs/rbac)".to_owned());
    }
    let traffic = machine::traffic(&host, &uid, addresses).await;
    pods.delete_all(&work.ui).await;
    proofs.extend(traffic?);
    Ok(proofs)
}

/// The addresses of Ready DNS pods on other nodes. Tenants do not control them. The drain can just have moved the only one.
async fn dns_elsewhere(work: &Permitted<'_>, node: &str) -> Result<Vec<String>> {
    let api: Api<Pod> = Api::namespaced(work.lists.client(), "kube-system");
    let params = ListParams::default()
        .labels("k8s-app=kube-dns")
        .fields(&format!("spec.nodeName!={node},spec.nodeName!="));
    let (mut wait, began) = (work.run.waiting(), Instant::now());
    loop {
        let pods: Vec<Pod> = work.explained(api.list(&params).await)?.items;
        let addresses: Vec<String> = pods.iter().filter_map(ready_address).take(TRIED).collect();
        let is_starting: bool = addresses.is_empty() && !pods.is_empty() && began.elapsed() < STARTING;
        if !is_starting || wait.pause("for a Ready DNS pod on another node", "").await.is_err() {
            return Ok(addresses);
        }
    }
}

fn ready_address(pod: &Pod) -> Option<String> {
    let serves: bool = pod.metadata.deletion_timestamp.is_none() && facts::Pod::from(pod.clone()).ready;
    pod.status.as_ref()?.pod_ip.clone().filter(|_| serves)
}

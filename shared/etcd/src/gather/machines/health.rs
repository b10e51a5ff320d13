//! Adds the diagnosis of each node of kubeadm or k3s to its facts.

use std::time::Duration;

use futures::future::join_all;
use tokio::{net::TcpStream, time::timeout};
use upkeep::{
    hint::{Hints, on_node},
    ssh::{Host, Hosts},
    ui::command,
};
use upkeep_node::health::{Kind, View, examine};

use crate::{
    facts::{Local, MANIFESTS, Machine, control_plane::ControlPlane},
    gather::parse,
};

const CONNECTING: Duration = Duration::from_secs(2);
/// For so many seconds, a file counts as one that this run has renewed.
const RECENT: i64 = 600;

fn has_kubelet(local: &Local) -> bool {
    let has_kubeconfig: bool = local.control_plane.written.keys().any(|file| file.ends_with(".conf"));
    local.is_k3s() || (local.is_root && local.installer.distribution().is_none() && has_kubeconfig)
}

pub async fn add(machines: &mut [Machine], hosts: &Hosts, view: &View) {
    let host = |machine: &Machine| {
        let local: &Local = machine.local.as_ref().ok().filter(|local| has_kubelet(local))?;
        Some(hosts.host(&machine.node, &machine.address).pinned(&local.machine_id))
    };
    let all: Vec<Host> = machines.iter().filter_map(host).collect();
    let each = machines.iter_mut().map(async |machine| {
        let (own, others): (Vec<Host>, Vec<Host>) = all.iter().cloned().partition(|host| host.node() == machine.node);
        let (Some(own), Ok(local)) = (own.first(), &mut machine.local) else {
            return;
        };
        let examined = examine(own, &others, &of_node(view, local)).await;
        let plane = &mut local.control_plane;
        match examined {
            Ok(health) => plane.health = health,
            Err(error) => plane.unexamined = Some(error.to_string()),
        }
        name_holder_of_endpoint(&machine.node, plane);
    });
    join_all(each).await;
}

/// Adds what the files of a node say about its proofs.
pub fn of_node(view: &View, local: &Local) -> View {
    let (mut view, plane): (View, &ControlPlane) = (view.clone(), &local.control_plane);
    let is_new = |written: &i64| plane.now - written < RECENT;
    view.endpoint = Some(plane.endpoint.clone()).filter(|url| url.starts_with("https://") && !url.contains(' '));
    view.tests_admin = plane.written.get("admin.conf").is_some_and(is_new)
        && local
            .certificate("admin.conf")
            .is_some_and(|own| own.subject == "kubernetes-admin");
    view
}

/// The manifest of a pod such as kube-vip can have been moved aside.
fn name_holder_of_endpoint(node: &str, plane: &mut ControlPlane) {
    let Some(pod) = plane.pods_aside().find(|pod| pod.is_system) else {
        return;
    };
    let step: Hints = on_node(node, command("mv", [pod.path.as_str(), MANIFESTS]));
    let hint: Hints = step.prefixed(format!("if the pod {} serves that address", pod.name));
    if let Some(fault) = plane
        .health
        .fault
        .as_mut()
        .filter(|fault| fault.kind() == Kind::Endpoint)
    {
        fault.hint = hint;
    }
}

/// Whether this machine gets no connection to an API server.
pub async fn is_unreached(server: &str) -> bool {
    let Ok(endpoint) = parse(server, true) else {
        return false;
    };
    !matches!(
        timeout(CONNECTING, TcpStream::connect(endpoint.address())).await,
        Ok(Ok(_))
    )
}

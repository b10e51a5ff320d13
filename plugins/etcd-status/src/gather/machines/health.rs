//! Adds the diagnosis of each kubeadm node to its facts.

use std::time::Duration;

use futures::future::join_all;
use tokio::{net::TcpStream, time::timeout};
use upkeep::{
    health::{View, examine},
    ssh::{Host, Hosts},
};

use crate::{
    facts::{Local, Machine},
    gather::parse,
};

const CONNECTING: Duration = Duration::from_secs(2);

fn has_kubelet(local: &Local) -> bool {
    local.is_root
        && local.installer.distribution().is_none()
        && local.control_plane.written.keys().any(|file| file.ends_with(".conf"))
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
        let plane = &mut local.control_plane;
        match examine(own, &others, view).await {
            Ok(health) => plane.health = health,
            Err(error) => plane.unexamined = Some(error.to_string()),
        }
    });
    join_all(each).await;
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

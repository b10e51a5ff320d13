//! The first broken link between a kubeadm node and a working control plane.

use jiff::Timestamp;
use serde_json::Value;
use upkeep::{
    health::{Fault, Link, Outlook},
    ui::command,
};

use crate::facts::{
    Local, MANIFESTS,
    control_plane::{COMPONENTS, ControlPlane, Query},
};

/// A kubelet renews its Lease every 10 s, and a leader every 2 s. The rest is for clocks that differ.
const FRESH: i64 = 60;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Broken {
    /// It follows "wait until NODE".
    pub until: &'static str,
    pub evidence: String,
    pub hint: String,
}

fn with_error(text: &str, error: &str) -> String {
    if error.is_empty() {
        text.to_owned()
    } else {
        format!("{text}: {error}")
    }
}

impl From<&Fault> for Broken {
    fn from(fault: &Fault) -> Self {
        Self {
            until: if fault.link <= Link::Kubelet {
                "runs its kubelet"
            } else {
                "runs its control plane"
            },
            evidence: fault.text(),
            hint: fault.hint.clone(),
        }
    }
}

/// Whether L1 or M12 says why etcd does not run.
pub fn explains_stopped_etcd(local: &Local) -> bool {
    let is_shown = |fault: &Fault| fault.link == Link::Etcd && (fault.id == "missing-manifest" || local.has_service());
    local.is_stopped() && (local.manifest().is_some() || local.control_plane.fault().is_some_and(is_shown))
}

/// The diagnosis of the node, and then the proofs of `recover`. What was not asked counts as broken.
pub fn first(node: &str, local: &Local) -> Option<Broken> {
    let plane: &ControlPlane = &local.control_plane;
    let usual = [
        Query::Ready,
        Query::Lease(COMPONENTS[1]),
        Query::Lease(COMPONENTS[2]),
        Query::Lease("kubelet"),
        Query::Node,
    ];
    let rest = || {
        usual
            .iter()
            .chain(plane.answers.keys())
            .find_map(|query| of_answer(node, plane, query))
    };
    // The queries end at the first failure, so the endpoint was asked only if the API server is ready.
    let endpoint = || {
        let was_asked: bool = plane.serves() && plane.answers.contains_key(&Query::Endpoint);
        of_answer(node, plane, &Query::Endpoint).filter(|_| was_asked)
    };
    match plane.fault() {
        Some(fault) if fault.link < Link::Access || fault.outlook == Outlook::Lasts => Some(fault.into()),
        fault => endpoint().or(fault.map(Broken::from)).or_else(rest),
    }
}

fn endpoint_hint(node: &str, plane: &ControlPlane) -> String {
    match plane.pods_aside().find(|pod| pod.is_system) {
        Some(pod) => format!(
            "if the pod {} serves that address, then on node {node}, as root: '{}'",
            pod.name,
            command("mv", [pod.path.as_str(), MANIFESTS])
        ),
        None => "check what serves that address, such as kube-vip, keepalived or a load balancer".to_owned(),
    }
}

fn log(node: &str, name: &str) -> String {
    match name {
        "kubelet" => format!("for its log, on node {node}, as root: 'journalctl -u kubelet -n 50'"),
        _ => format!("for its log, on node {node}, as root: 'tail /var/log/pods/kube-system_{name}-*/*/*.log'"),
    }
}

fn of_answer(node: &str, plane: &ControlPlane, query: &Query) -> Option<Broken> {
    let why: String = match (plane.answers.get(query), query) {
        (None, _) => "it was not asked".to_owned(),
        (Some(Err(error)), _) => error.clone(),
        (Some(Ok(lease)), Query::Lease(name))
            if plane.flag(name, "leader-elect") != Some("false") && !is_renewed(plane, name, lease) =>
        {
            "its Lease is not renewed".to_owned()
        }
        (Some(Ok(object)), Query::Node) => {
            let ready: Option<&Value> = object["status"]["conditions"]
                .as_array()
                .into_iter()
                .flatten()
                .find(|condition| condition["type"] == "Ready");
            if ready.is_some_and(|ready| ready["status"] == "True" || lacks_only_network(ready)) {
                return None;
            }
            ready
                .and_then(|ready| ready["message"].as_str())
                .unwrap_or_default()
                .to_owned()
        }
        (Some(Ok(_)), _) => return None,
    };
    let (until, text, hint) = match query {
        Query::Ready => (
            "has a ready API server",
            "its API server is not ready".to_owned(),
            log(node, COMPONENTS[0]),
        ),
        Query::Endpoint => (
            "reaches the endpoint of the cluster",
            format!(
                "its API server is ready, but the endpoint {} does not answer",
                plane.endpoint
            ),
            endpoint_hint(node, plane),
        ),
        Query::Admin => (
            "has an admin.conf that works",
            "/etc/kubernetes/admin.conf cannot read its Node".to_owned(),
            "check its current context, and the ClusterRoleBinding of the group in its certificate".to_owned(),
        ),
        Query::Lease(name) => (
            "has renewed its Leases",
            format!("{name} does not work"),
            log(node, name),
        ),
        Query::Node => ("is Ready", "its Node is not Ready".to_owned(), log(node, "kubelet")),
        Query::OtherReady(address) => (
            "reaches the other API servers",
            format!("the API server at {address} is not ready"),
            "give SSH access to its node, or run this command there".to_owned(),
        ),
    };
    Some(Broken {
        until,
        evidence: with_error(&text, &why),
        hint,
    })
}

/// No repair of the control plane installs a CNI.
fn lacks_only_network(ready: &Value) -> bool {
    ready["message"]
        .as_str()
        .is_some_and(|text| text.contains("NetworkReady=false") && !text.starts_with('['))
}

/// A renewal from before the start of the process can be that of the one that has ended.
fn is_renewed(plane: &ControlPlane, name: &str, lease: &Value) -> bool {
    let renewed: Option<Timestamp> = lease["spec"]["renewTime"].as_str().and_then(|time| time.parse().ok());
    renewed
        .zip(plane.started.get(name))
        .is_some_and(|(renewed, started)| renewed.as_second() > (started + 1).max(plane.now - FRESH))
}

//! What shows that a control plane node works, beyond the absence of a symptom. Each request verifies its server.

use jiff::Timestamp;
use serde_json::Value;

use super::{
    Depth, Fault, Link, Outlook, Reading, View,
    decide::has_new_process,
    objects::{condition, lease_path},
    parts::{API_SERVER, CONTROLLERS, KUBECONFIG, KUBELET, Part},
    steps::log_hint,
    system::url,
};

/// In seconds. A kubelet renews its Lease every 10, and a leader every 2. The rest is for clocks that differ.
const FRESH: i64 = 60;
const ADMIN: &str = "/etc/kubernetes/admin.conf";
pub(super) const ENDPOINT: &str = "endpoint";

/// It returns nothing if it holds.
type Proof = fn(&Reading, &View) -> Option<Fault>;

const PROOFS: [(Link, Proof); 7] = [
    (Link::ApiServer, ready),
    (Link::Access, endpoint),
    (Link::Controllers, leaders),
    (Link::Node, heartbeat),
    (Link::Node, ready_node),
    (Link::Node, admin),
    (Link::Node, other_servers),
];

/// Whether the API server of a node works.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Serving {
    /// The node has not asked it.
    #[default]
    Unread,
    /// It is ready.
    Ready,
    /// It runs, and its check of etcd fails.
    WithoutEtcd,
    /// It does not run, or fails for another reason.
    Unready,
}

/// The first fault of a control plane node. `found` is that of the chain.
pub(super) fn first(own: &Reading, view: &View, found: Option<Fault>) -> Option<Fault> {
    let failed = || {
        // All requests share one round.
        let all: Vec<Fault> = PROOFS.iter().filter_map(|(_, proof)| proof(own, view)).collect();
        all.into_iter().next()
    };
    match found {
        None => failed(),
        // A control plane works without a pod network.
        Some(fault) if fault.link == Link::PodNetwork => failed().or(Some(fault)),
        Some(fault) if fault.link < Link::Access || fault.outlook == Outlook::Lasts => Some(fault),
        // All clients fail while the endpoint is down.
        Some(fault) if serving(own) == Serving::Ready => endpoint(own, view).or(Some(fault)),
        Some(fault) => Some(fault),
    }
}

pub(super) fn of_link(own: &Reading, view: &View, link: Link) -> Option<Fault> {
    let mut own_proofs = PROOFS.iter().filter(|(of, _)| *of == link && applies(own, view));
    own_proofs.find_map(|(_, proof)| proof(own, view))
}

pub(super) fn applies(own: &Reading, view: &View) -> bool {
    view.depth == Depth::Proofs && own.is_control_plane()
}

pub(super) fn serving(own: &Reading) -> Serving {
    match own.process(API_SERVER).map(|_| readiness(own, &own_address(own))) {
        Some(Ok(_)) => Serving::Ready,
        Some(Err(why)) if why.contains("[-]etcd") => Serving::WithoutEtcd,
        _ => Serving::Unready,
    }
}

/// The object, or why it is unread. Warnings precede it. Of the checks of `/readyz`, only one that fails matters.
fn get(own: &Reading, function: &'static str, request: &str) -> Result<Value, String> {
    let answer = own
        .outcome(function, request)
        .ok_or("the node has no tool for the request")?;
    let last: &str = answer.text.lines().last().unwrap_or("no answer");
    if answer.code == 0 {
        return Ok(serde_json::from_str(last).unwrap_or_default());
    }
    let check: Option<&str> = last.split("\\n").find(|line| line.starts_with("[-]"));
    Err(format!("{:.300}", check.unwrap_or(last)))
}

fn failure(own: &Reading, link: Link, part: Part, text: &str, why: &str) -> Fault {
    let part: Part = own.holder(part);
    Fault {
        outlook: if has_new_process(own) {
            Outlook::Settles
        } else {
            Outlook::Open
        },
        hint: log_hint(own, part),
        ..Fault::unexplained(own, link, part, &format!("{text}: {why}"))
    }
}

/// The kubeconfig of these requests.
fn login(own: &Reading) -> String {
    own.bundled()
        .map_or(KUBECONFIG.to_owned(), |_| own.kubelet_kubeconfig())
}

fn own_address(own: &Reading) -> String {
    own.setting(API_SERVER, "--advertise-address")
        .map_or_else(|| own.main_address(), |setting| setting.value)
}

fn readiness(own: &Reading, address: &str) -> Result<Value, String> {
    let port: Option<u16> = own
        .setting(API_SERVER, "--secure-port")
        .or_else(|| own.option("https-listen-port"))
        .and_then(|setting| setting.value.parse().ok());
    let server: String = url("https", address, &port.unwrap_or(6443).to_string(), "");
    get(own, "server", &format!("{server} /readyz {}", login(own)))
}

fn ready(own: &Reading, _: &View) -> Option<Fault> {
    let why: String = readiness(own, &own_address(own)).err()?;
    let text: &str = "its API server is not ready";
    Some(failure(own, Link::ApiServer, API_SERVER, text, &why))
}

fn endpoint(own: &Reading, view: &View) -> Option<Fault> {
    let server: &String = view.endpoint.as_ref()?;
    let why: String = get(own, "server", &format!("{server} /api {}", login(own))).err()?;
    let text: String = format!("its API server is ready, but the endpoint {server} does not answer");
    Some(Fault {
        id: ENDPOINT.to_owned(),
        hint: "check what serves that address, such as kube-vip, keepalived or a load balancer".to_owned(),
        ..failure(own, Link::Access, API_SERVER, &text, &why)
    })
}

/// A renewal from before the start of the process can be that of the one that has ended.
fn renewal(own: &Reading, part: Part) -> Result<(), String> {
    let (path, kubeconfig) = lease_path(own, part)
        .zip(
            own.kubeconfig(part)
                .or((part == KUBELET).then(|| KUBECONFIG.to_owned())),
        )
        .ok_or("its kubeconfig is unknown")?;
    let lease: Value = get(own, "api", &format!("{path} {kubeconfig}"))?;
    let renewed: Option<Timestamp> = lease["spec"]["renewTime"].as_str().and_then(|time| time.parse().ok());
    match renewed.zip(own.process(part)) {
        Some((renewed, process)) if own.now() - renewed.as_second() < process.age.min(FRESH) => Ok(()),
        _ => Err("its Lease is not renewed".to_owned()),
    }
}

fn leaders(own: &Reading, _: &View) -> Option<Fault> {
    let elects = |part: &Part| {
        own.setting(*part, "--leader-elect")
            .is_none_or(|setting| setting.value != "false")
    };
    // With SQLite, k3s holds no election.
    if own.bundled().is_some() && !own.has_embedded_etcd() {
        return None;
    }
    let each = CONTROLLERS.into_iter().filter(elects).filter_map(|part| {
        let why: String = renewal(own, part).err()?;
        let text: String = format!("{part} does not work");
        Some(failure(own, Link::Controllers, part, &text, &why))
    });
    Vec::from_iter(each).into_iter().next()
}

fn node_name(own: &Reading) -> String {
    own.registered_name().unwrap_or_else(|| own.node.clone())
}

fn heartbeat(own: &Reading, _: &View) -> Option<Fault> {
    let why: String = renewal(own, KUBELET).err()?;
    Some(failure(own, Link::Node, KUBELET, "kubelet does not work", &why))
}

/// No repair of the control plane installs a CNI. The kubelet puts several reasons into brackets.
fn ready_node(own: &Reading, _: &View) -> Option<Fault> {
    let why: String = match get(own, "api", &format!("/api/v1/nodes/{} {}", node_name(own), login(own))) {
        Ok(node) => {
            let ready: &Value = condition(&node, "Ready").unwrap_or(&Value::Null);
            let message: &str = ready["message"].as_str().unwrap_or("it has no such condition");
            let lacks_only_network: bool = message.contains("NetworkReady=false") && !message.starts_with('[');
            if ready["status"] == "True" || lacks_only_network {
                return None;
            }
            message.to_owned()
        }
        Err(why) => why,
    };
    Some(failure(own, Link::Node, KUBELET, "its Node is not Ready", &why))
}

fn admin(own: &Reading, view: &View) -> Option<Fault> {
    if !view.tests_admin {
        return None;
    }
    let why: String = get(own, "api", &format!("/api/v1/nodes/{} {ADMIN}", node_name(own))).err()?;
    let text: String = format!("{ADMIN} cannot read its Node");
    Some(Fault {
        hint: "check its current context, and the ClusterRoleBinding of the group in its certificate".to_owned(),
        ..failure(own, Link::Node, API_SERVER, &text, &why)
    })
}

fn other_servers(own: &Reading, view: &View) -> Option<Fault> {
    view.other_servers.iter().find_map(|address| {
        let why: String = readiness(own, address).err()?;
        let text: String = format!("the API server at {address} is not ready");
        Some(Fault {
            hint: "give SSH access to its node, or run this command there".to_owned(),
            ..failure(own, Link::Node, API_SERVER, &text, &why)
        })
    })
}

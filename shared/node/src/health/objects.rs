//! The objects of a node in the API, as its kubelet reads them.

use jiff::Timestamp;
use serde_json::Value;

use super::{
    Reading, View,
    components::{KUBELET, NodeComponent},
};

/// In seconds. A kubelet renews its Lease every 10.
const HEARTBEAT: i64 = 25;

/// The argument of a question for the API server. Nothing if that does not answer.
fn request(node: &Reading, path: &str) -> Option<String> {
    let kubeconfig: String = node.kubelet_kubeconfig();
    if let Some(url) = node.server(KUBELET).map(|server| format!("{}/livez", server.value)) {
        node.ask("url", &url)?;
        node.request(&url).transpose().ok()?;
    }
    Some(format!("{path} {kubeconfig}"))
}

pub(super) fn object(node: &Reading, path: &str) -> Option<Value> {
    let answer = node.outcome("api", &request(node, path)?)?;
    serde_json::from_str(answer.text.lines().last()?).ok()
}

pub(super) fn node_object(node: &Reading, view: &View) -> Option<Value> {
    view.node
        .clone()
        .or_else(|| object(node, &format!("/api/v1/nodes/{}", node.registered_name()?)))
}

pub(super) fn condition<'a>(node: &'a Value, kind: &str) -> Option<&'a Value> {
    node["status"]["conditions"]
        .as_array()?
        .iter()
        .find(|condition| condition["type"] == kind)
}

/// That of the kubelet, or that of the leader among the controllers with this name.
pub(super) fn lease_path(node: &Reading, component: NodeComponent) -> Option<String> {
    let (namespace, name): (&str, String) = match component {
        _ if node.holder(KUBELET) == component || component == KUBELET => ("kube-node-lease", node.registered_name()?),
        _ => ("kube-system", component.name().to_owned()),
    };
    Some(format!(
        "/apis/coordination.k8s.io/v1/namespaces/{namespace}/leases/{name}"
    ))
}

/// A node stays Ready for a while after its kubelet has stopped reporting. Its Lease shows that earlier.
pub(super) fn has_stale_lease(node: &Reading) -> Option<bool> {
    let lease: Value = object(node, &lease_path(node, KUBELET)?)?;
    let renewed: Timestamp = lease["spec"]["renewTime"].as_str()?.parse().ok()?;
    let allowed: i64 = HEARTBEAT.max(lease["spec"]["leaseDurationSeconds"].as_i64()? / 2);
    Some(node.now() - renewed.as_second() > allowed.min(node.process(KUBELET)?.age + 1))
}

/// Whether the node has asked its API server, and has got no healthy answer.
pub(super) fn is_server_down(node: &Reading) -> bool {
    let answer = node
        .server(KUBELET)
        .and_then(|server| node.request(&format!("{}/livez", server.value)));
    matches!(answer, Some(Err(_)))
}

/// The keys and values that `ask_pods` keeps, in their order. Nothing if they are unread.
pub(super) fn pod_fields(node: &Reading) -> Option<Vec<(&str, &str)>> {
    let path: String = format!(
        "/api/v1/pods?resourceVersion=0&fieldSelector=spec.nodeName={}",
        node.registered_name()?
    );
    let answer: &str = node.ask("pods", &request(node, &path)?)?;
    let fields = answer
        .lines()
        .filter_map(|line| line.trim_matches('"').split_once("\":\""));
    (answer.lines().last() == Some("0")).then(|| fields.collect())
}

/// When the kubelet has accepted its latest pod, if that is still Pending.
pub(super) fn pending_since(node: &Reading) -> Option<i64> {
    let fields: Vec<(&str, &str)> = pod_fields(node)?;
    let starts = fields.windows(2).filter_map(|pair| match pair {
        [("phase", phase), ("startTime", time)] => Some((time.parse::<Timestamp>().ok()?.as_second(), *phase)),
        _ => None,
    });
    starts
        .max()
        .filter(|(_, phase)| *phase == "Pending")
        .map(|(time, _)| time)
}

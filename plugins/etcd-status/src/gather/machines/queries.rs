//! Asks API servers from a node, with its own kubeconfigs and over verified TLS.

use std::time::Duration;

use upkeep::ssh::{Host, Script, sections};

use crate::{
    facts::{
        Local,
        control_plane::{API_SERVER, COMPONENTS, KUBELET, Query},
    },
    gather::Endpoint,
};

/// Each line of the input has a kubeconfig, a path, and perhaps another server.
const ASK: Script = Script::clean(concat!(
    upkeep::prelude!(),
    r#"while read -r file path server; do
    text=$(kubectl --kubeconfig="/etc/kubernetes/$file" --server="$server" --request-timeout=4s get --raw "$path" 2>&1 </dev/null) ||
        { section failed '' "$text"; break; }
    section answer '' "$text"
done"#
))
.reading();
/// For so many seconds, a file counts as one that this run has renewed.
const RECENT: i64 = 600;
const LEASES: &str = "/apis/coordination.k8s.io/v1/namespaces";

/// `others` are the addresses of control plane nodes that SSH has not read.
pub async fn ask(host: &Host, local: &mut Local, others: &[String]) {
    let (plane, node) = (&local.control_plane, local.kubelet_name().unwrap_or(host.node()));
    let port: u16 = plane
        .flag(API_SERVER, "secure-port")
        .and_then(|port| port.parse().ok())
        .unwrap_or(6443);
    let ready = |host: &str| {
        format!(
            "{KUBELET} /readyz https://{}",
            Endpoint {
                host: host.to_owned(),
                port,
                tls: true
            }
            .address()
        )
    };
    let lease = |name: &'static str| {
        (
            Query::Lease(name),
            match plane.flag(name, "leader-elect") {
                Some("false") => format!("{}.conf /api", name.trim_start_matches("kube-")),
                _ => format!(
                    "{}.conf {LEASES}/kube-system/leases/{name}",
                    name.trim_start_matches("kube-")
                ),
            },
        )
    };
    let mut queries: Vec<(Query, String)> = vec![
        (
            Query::Ready,
            ready(plane.flag(API_SERVER, "advertise-address").unwrap_or(host.address())),
        ),
        lease(COMPONENTS[1]),
        lease(COMPONENTS[2]),
        (
            Query::Lease("kubelet"),
            format!("{KUBELET} {LEASES}/kube-node-lease/leases/{node}"),
        ),
        (Query::Node, format!("{KUBELET} /api/v1/nodes/{node}")),
    ];
    if plane.endpoint.starts_with("https://") {
        queries.insert(1, (Query::Endpoint, format!("{KUBELET} /api {}", plane.endpoint)));
    }
    if local
        .certificate("admin.conf")
        .is_some_and(|own| own.subject == "kubernetes-admin")
        && plane
            .written
            .get("admin.conf")
            .is_some_and(|written| plane.now - written < RECENT)
    {
        queries.push((Query::Admin, format!("admin.conf /api/v1/nodes/{node}")));
    }
    queries.extend(
        others
            .iter()
            .map(|other| (Query::OtherReady(other.clone()), ready(other))),
    );
    let input: String = queries.iter().flat_map(|(_, line)| [line, "\n"]).collect();
    let answers = &mut local.control_plane.answers;
    let output: Vec<u8> = match host.succeed(ASK, input.as_bytes(), Duration::from_secs(30)).await {
        Ok(output) => output,
        Err(error) => return answers.extend([(Query::Ready, Err(error.to_string()))]),
    };
    let all = sections(&output);
    for (number, (query, _)) in queries.into_iter().enumerate() {
        let text = all
            .get(number)
            .map(|section| String::from_utf8_lossy(section.content))
            .unwrap_or_default();
        // Warnings precede the answer. Of the checks of `/readyz`, only those that fail matter.
        let last: &str = text.lines().last().unwrap_or("no answer");
        answers.insert(
            query,
            match all.get(number).is_some_and(|section| section.kind == "answer") {
                true => Ok(serde_json::from_str(last).unwrap_or_default()),
                false => Err(last
                    .split("\\n")
                    .find(|line| line.starts_with("[-]"))
                    .unwrap_or(last)
                    .chars()
                    .take(300)
                    .collect()),
            },
        );
    }
}

//! C44: a CNI plugin inherits the HTTP proxy of the container runtime, and asks it for the API server.

use std::net::IpAddr;

use upkeep::{
    finding::Severity,
    hint::{Hints, on_node, say},
};
use upkeep_node::health::methods::is_plain;

use super::{Node, Scene};
use crate::{facts::traffic::network, problem::Problem, topic::Topic};

/// The address in a URL, or in `HOST:PORT`.
fn address(url: &str) -> Option<IpAddr> {
    let authority: &str = url.rsplit("://").next()?.trim_end_matches('/');
    authority
        .rsplit_once(':')
        .map_or(authority, |(host, _)| host)
        .trim_matches(['[', ']'])
        .parse()
        .ok()
}

pub fn http_proxy(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let (unit, variables) = &node.host.runtime;
    // As in Go, capitals win.
    let variable = |name: &str| {
        [name, &name.to_ascii_lowercase()]
            .into_iter()
            .find_map(|name| variables.get(name).filter(|value| !value.is_empty()))
    };
    let (proxy, exempt) = (
        variable("HTTPS_PROXY")?,
        variable("NO_PROXY").map_or("", String::as_str),
    );
    let identity = node
        .local
        .identities
        .iter()
        .find(|identity| identity.uses_service == Some(true))?;
    let server: IpAddr = address(&identity.server)?;
    let covers = |entry: &str| {
        entry == "*" || address(entry) == Some(server) || network(entry).is_some_and(|cidr| cidr.contains(&server))
    };
    let has_failures: bool = scene.cluster.pod_errors.iter().any(|error| error.node == node.name);
    // A proxy on a node reaches Services itself.
    let is_on_node: bool = proxy.contains("localhost")
        || address(proxy).is_some_and(|proxy| scene.nodes.iter().any(|other| other.link_with(proxy).is_some()));
    if exempt.split(',').map(str::trim).any(covers) || (is_on_node && !has_failures) {
        return None;
    }
    let all: String = format!("{server},{}", exempt.replace(' ', ""));
    // A file of variables wins over Environment=, and the last file over the others.
    let line: String = format!(
        "d=/etc/systemd/system/{unit}.service.d; mkdir -p $d && echo \"NO_PROXY={}\" >$d/no-proxy && \
         printf \"[Service]\\nEnvironmentFile=$d/no-proxy\" >$d/zz-no-proxy.conf && systemctl daemon-reload && systemctl restart {unit}",
        all.trim_end_matches(',')
    );
    let hint: Hints = if is_plain(&all) {
        on_node(node.name, &line)
    } else {
        say(format!("add {server} to NO_PROXY, and restart {unit}"))
    };
    let text: String = format!(
        "the {} plugin asks an HTTP proxy for the API server: {unit} has HTTPS_PROXY={proxy}, and NO_PROXY lacks {server}",
        identity.cni
    );
    Some(vec![
        Problem::new("C44", Topic::HttpProxy, node.name, text)
            .severity(if has_failures {
                Severity::Critical
            } else {
                Severity::Warning
            })
            .hint(hint),
    ])
}

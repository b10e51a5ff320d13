//! What CoreDNS itself has seen of the servers to which it forwards. Its node reads that, and no query leaves the cluster.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::{IpAddr, SocketAddr},
};

use serde::{Deserialize, Serialize};
use upkeep_node::health::Reading;

use super::{Pod, RESOLVED};

/// That of kubeadm's Corefile.
const METRICS_PORT: u16 = 9_153;
/// In seconds. CoreDNS checks a server that has failed twice a second, and each check takes up to two.
const PAUSE: u8 = 3;

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Upstreams {
    /// Those that fail now.
    pub failing: BTreeSet<IpAddr>,
    /// Those that have answered since its start.
    pub answered: BTreeSet<IpAddr>,
    /// Its last error about one of them.
    pub error: Option<String>,
    /// The servers that the node itself uses, and has a route to.
    pub of_node: Vec<IpAddr>,
    /// The file that the kubelet gives to a new pod of CoreDNS, and its servers.
    pub of_kubelet: (String, Vec<IpAddr>),
}

/// The sums of one counter, by the label `to`.
fn counter(metrics: &str, name: &str) -> BTreeMap<IpAddr, u64> {
    let mut sums: BTreeMap<IpAddr, u64> = BTreeMap::new();
    let samples = metrics.lines().filter(|line| line.contains(name)).filter_map(|line| {
        let server: SocketAddr = line.split_once("to=\"")?.1.split('"').next()?.parse().ok()?;
        Some((server.ip(), line.rsplit(' ').next()?.parse::<f64>().ok()? as u64))
    });
    for (server, count) in samples {
        *sums.entry(server).or_default() = sums.get(&server).unwrap_or(&0).saturating_add(count);
    }
    sums
}

/// `read udp 10.0.0.5:4711->10.0.0.2:53: i/o timeout`. Tenants choose the name before that, so only the end counts.
fn failed_server(error: &str) -> Option<IpAddr> {
    let parts = error.rsplit(": ").skip(1).take(2);
    let mut ends = parts.filter_map(|part| part.rsplit(['>', ' ']).next()?.parse::<SocketAddr>().ok());
    Some(ends.next()?.ip())
}

impl Upstreams {
    /// A log line outlives its cause, so the log decides only if the counters are unread. Nothing if both are.
    pub(crate) fn of(node: &Reading, pod: &Pod, address: IpAddr) -> Option<Self> {
        let url: String = format!("http://{}/metrics", SocketAddr::new(address, METRICS_PORT));
        let errors: Vec<String> = node.container_errors(&pod.id.uid, &pod.container.name, true);
        let mut seen = Self::default();
        if let Some(first) = node.dns_counters(&url, 0) {
            let before: BTreeMap<IpAddr, u64> = counter(first, "healthcheck_failures");
            let later: &str = if before.is_empty() {
                ""
            } else {
                node.dns_counters(&url, PAUSE)?
            };
            let mut now: BTreeMap<IpAddr, u64> = counter(later, "healthcheck_failures");
            now.retain(|server, count| before.get(server) < Some(count));
            seen.failing = now.into_keys().collect();
            seen.answered = counter(first, "request_duration").into_keys().collect();
        } else if !node.has_container_log(&pod.id.uid, &pod.container.name) {
            return None;
        } else {
            let servers: Vec<IpAddr> = errors.iter().filter_map(|error| failed_server(error)).collect();
            let is_repeated = |server: &&IpAddr| servers.iter().filter(|other| other == server).count() > 1;
            seen.failing = servers.iter().filter(is_repeated).copied().collect();
        }
        if seen.failing.is_empty() {
            return Some(seen);
        }
        let usual: Vec<IpAddr> = node.name_servers("/etc/resolv.conf");
        seen.of_node = if usual.iter().any(IpAddr::is_loopback) {
            node.name_servers(RESOLVED)
        } else {
            usual
        };
        seen.of_node
            .retain(|server| !server.is_loopback() && !node.lacks_route(*server));
        seen.of_kubelet = node.resolver_for_pods();
        seen.error = errors.into_iter().rfind(|error| failed_server(error).is_some());
        Some(seen)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_end_of_an_error_names_its_server() {
        for (error, wanted) in [
            (
                "2 a.example. A: read udp 10.88.0.5:4711->10.0.0.2:53: i/o timeout",
                Some("10.0.0.2"),
            ),
            (
                "2 a.example. A: read udp 10.88.0.5:4711->10.0.0.2:53: read: connection refused",
                Some("10.0.0.2"),
            ),
            (
                "2 a.example. A: dial tcp [fd00::2]:53: connect: no route to host",
                Some("fd00::2"),
            ),
            ("2 x->10.9.9.9:53:. A: plugin/forward: no next plugin found", None),
        ] {
            assert_eq!(
                failed_server(error).map(|server| server.to_string()).as_deref(),
                wanted,
                "{error}"
            );
        }
    }
}

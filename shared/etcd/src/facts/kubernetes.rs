//! What the API server returns about etcd: pods and their flags, and nodes.
//!
//! Users other than the cluster admin can write some of this. So it only locates and names members. The health of etcd is decided from
//! what members themselves return.

use std::collections::{BTreeMap, BTreeSet};

use super::{Layout, Sample};

/// k3s and RKE2 run etcd on the nodes with this label.
pub const ETCD_ROLE: &str = "node-role.kubernetes.io/etcd";

/// Everything that is read through the API server.
#[derive(Debug, Clone)]
pub struct Kubernetes {
    /// `v1.36.3`, `v1.33.1+k3s1`.
    pub version: Option<String>,
    /// The etcd pods in kube-system, those on workers last.
    pub pods: Vec<Pod>,
    /// The URLs in `--etcd-servers` of the API servers, each with the API server pods that use it.
    pub etcd_servers: BTreeMap<String, BTreeSet<String>>,
    /// The URLs in `--etcd-servers-overrides`: another etcd, which stores only some resources.
    pub etcd_overrides: BTreeSet<String>,
    /// Control plane nodes.
    pub control_planes: Listed<Vec<Node>>,
    /// The names of all nodes.
    pub node_names: Listed<BTreeSet<String>>,
}

/// A list, or the error of the API server.
pub type Listed<T> = Result<T, String>;

/// An etcd pod.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Pod {
    /// `kube-system`.
    pub namespace: String,
    /// `etcd-cp1`.
    pub name: String,
    /// The node that it runs on.
    pub node: String,
    /// Its address, which is that of the node where it uses the host's network.
    pub ip: Option<String>,
    /// `Running`.
    pub phase: String,
    /// The program and its flags.
    pub command: Vec<String>,
    /// The path of the liveness probe, `/livez`.
    pub liveness: Option<String>,
    /// Restarts of its containers.
    pub restarts: i32,
    /// The installer that has written it.
    pub layout: super::Layout,
    /// Its controller, if it is no static pod: `StatefulSet/etcd`.
    pub owner: Option<String>,
}

/// A control plane node.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Node {
    /// Its name.
    pub name: String,
    /// Its addresses and host names.
    pub addresses: BTreeSet<String>,
    /// The address for SSH.
    pub ssh: Option<String>,
    /// `topology.kubernetes.io/zone`.
    pub zone: Option<String>,
    /// `Talos (v1.10.0)`.
    pub os_image: String,
    /// `machineID`. Can be empty.
    pub machine_id: String,
    /// The keys of its labels.
    pub labels: BTreeSet<String>,
    /// The namespace and the name of its Machine in Cluster API.
    pub machine: Option<(String, String)>,
}

impl Kubernetes {
    /// k3s or RKE2.
    pub(crate) fn distribution(&self) -> Option<Layout> {
        Layout::of_version(self.version.as_deref()?)
    }

    /// Whether it is a k3s whose servers have no etcd.
    pub(crate) fn lacks_etcd(&self) -> bool {
        let has_only_others =
            |nodes: &Vec<Node>| !nodes.is_empty() && nodes.iter().all(|node| !node.labels.contains(ETCD_ROLE));
        self.distribution() == Some(Layout::K3s) && self.control_planes.as_ref().is_ok_and(has_only_others)
    }

    /// The nodes that should run a member, with their addresses for SSH. Without pods of etcd, these are the nodes that
    /// have its label, or an address in `--etcd-servers`.
    ///
    /// A kubelet can create pods for its own node, so a pod alone does not make a worker one of them.
    pub fn nodes_of_members(&self) -> BTreeMap<String, String> {
        let has_roles = self
            .control_planes
            .iter()
            .flatten()
            .any(|node| node.labels.contains(ETCD_ROLE));
        let is_server = |address: &String| {
            self.etcd_servers
                .keys()
                .any(|url| url.contains(&format!("//{address}:")))
        };
        let has_member = |node: &&Node| match has_roles {
            true => node.labels.contains(ETCD_ROLE),
            false => self.lacks_etcd() || !self.pods.is_empty() || node.addresses.iter().any(is_server),
        };
        let by_pod = self.pods.iter().filter(|pod| !self.is_worker(&pod.node));
        let by_pod = by_pod.map(|pod| (&pod.node, &pod.ip));
        let nodes = self.control_planes.iter().flatten().filter(has_member);
        // The address of the node is better than that of its pod.
        let all = by_pod.chain(nodes.map(|node| (&node.name, &node.ssh)));
        all.filter_map(|(node, address)| Some((node.clone(), address.clone()?)))
            .collect()
    }

    /// The machine IDs of the control plane nodes that report one.
    pub(crate) fn machine_ids(&self) -> BTreeMap<String, String> {
        let nodes = self
            .control_planes
            .iter()
            .flatten()
            .filter(|node| !node.machine_id.is_empty());
        nodes.map(|node| (node.name.clone(), node.machine_id.clone())).collect()
    }

    /// Whether the kubelet of a worker may have created the pod of a sample without any etcd. Not if etcd runs on workers
    /// only.
    pub fn is_doubtful(&self, sample: &Sample) -> bool {
        let mut pods = self.pods.iter();
        let pod = pods.find(|pod| sample.pod.as_ref() == Some(&pod.name));
        pod.is_some_and(|pod| self.is_worker(&pod.node)) && self.pods.iter().any(|pod| !self.is_worker(&pod.node))
    }

    /// Whether a node exists and is no control plane, although others are.
    pub fn is_worker(&self, name: &str) -> bool {
        let exists = self.node_names.as_ref().is_ok_and(|names| names.contains(name));
        let control_planes = self.control_planes.as_deref().unwrap_or_default();
        exists && !control_planes.is_empty() && control_planes.iter().all(|node| node.name != name)
    }
}

impl Pod {
    /// The value of a flag of etcd: `--name=value`, or the value in the next word. The last one counts.
    pub fn flag(&self, name: &str) -> Option<&str> {
        flag(&self.command, name)
    }

    /// The name of the member: `--name`, else the name of the node.
    pub fn member(&self) -> &str {
        self.flag("name").unwrap_or(&self.node)
    }

    /// The port that serves metrics without a client certificate (`--listen-metrics-urls`).
    pub fn metrics_port(&self) -> u16 {
        let urls = self.flag("listen-metrics-urls").unwrap_or_default().split(',');
        let plain = urls.filter_map(|url| url.strip_prefix("http://"));
        let ports = plain.filter_map(|rest| rest.trim_end_matches('/').rsplit_once(':')?.1.parse().ok());
        ports.into_iter().next().unwrap_or(METRICS)
    }

    /// The host of the first `--advertise-client-urls`, else the pod IP: `10.0.0.1`.
    pub fn host(&self) -> Option<&str> {
        let urls = self.flag("advertise-client-urls").unwrap_or_default().split(',');
        let hosts = urls.filter_map(|url| {
            let rest = url.split_once("://")?.1;
            let rest = rest.rsplit_once('@').map_or(rest, |(_, host)| host);
            Some(rest.rsplit_once(':').map_or(rest, |(host, _)| host))
        });
        let hosts = hosts.filter(|host| !host.is_empty());
        hosts.into_iter().next().or(self.ip.as_deref())
    }
}

/// The metrics port of kubeadm, RKE2 and others.
const METRICS: u16 = 2381;

/// The value of a flag in a command line.
pub fn flag<'a>(command: &'a [String], name: &str) -> Option<&'a str> {
    let mut words = command.iter().map(String::as_str).peekable();
    let mut found = None;
    while let Some(word) = words.next() {
        let Some(rest) = word.strip_prefix("--").or_else(|| word.strip_prefix('-')) else {
            continue;
        };
        match rest.split_once('=') {
            Some((key, value)) if key == name => found = Some(value),
            None if rest == name => found = words.next_if(|next| !next.starts_with('-')).or(Some("true")),
            _ => {}
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nodes_of_members_without_a_pod() {
        let node = |name: &str, ssh: &str| Node {
            name: name.to_owned(),
            ssh: Some(ssh.to_owned()),
            ..Node::default()
        };
        let pod = |node: &str, ip: &str| Pod {
            node: node.to_owned(),
            ip: Some(ip.to_owned()),
            ..Pod::default()
        };
        let mut kubernetes = Kubernetes {
            version: None,
            pods: vec![pod("cp1", "10.0.0.1"), pod("cp3", "10.0.0.3")],
            etcd_servers: BTreeMap::new(),
            etcd_overrides: BTreeSet::new(),
            control_planes: Ok(vec![node("cp1", "192.0.2.1"), node("cp2", "192.0.2.2")]),
            node_names: Ok(BTreeSet::new()),
        };
        let wanted = [("cp1", "192.0.2.1"), ("cp2", "192.0.2.2"), ("cp3", "10.0.0.3")];
        let wanted = wanted.map(|(node, address)| (node.to_owned(), address.to_owned()));
        assert_eq!(kubernetes.nodes_of_members(), BTreeMap::from(wanted));
        kubernetes.node_names = Ok(["cp1", "cp2", "cp3"].map(str::to_owned).into());
        assert!(!kubernetes.nodes_of_members().contains_key("cp3"));
        // An external etcd runs elsewhere.
        kubernetes.pods.clear();
        assert!(kubernetes.nodes_of_members().is_empty());
    }

    #[test]
    fn flags_of_a_static_pod() {
        let pod = Pod {
            node: "node1".into(),
            command: [
                "etcd",
                "--name=cp1",
                "--advertise-client-urls=https://10.0.0.1:2379",
                "--listen-metrics-urls=https://10.0.0.1:2382,http://127.0.0.1:9381",
            ]
            .map(str::to_owned)
            .to_vec(),
            ..Pod::default()
        };
        assert_eq!(
            (pod.member(), pod.host(), pod.metrics_port()),
            ("cp1", Some("10.0.0.1"), 9381)
        );
        let bare = Pod {
            node: "node1".into(),
            ip: Some("10.0.0.2".into()),
            ..Pod::default()
        };
        assert_eq!(
            (bare.member(), bare.host(), bare.metrics_port()),
            ("node1", Some("10.0.0.2"), 2381)
        );
    }
}

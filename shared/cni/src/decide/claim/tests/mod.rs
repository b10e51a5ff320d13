#![allow(clippy::unwrap_used)]

mod blocks;
mod files;
mod links;
mod packets;
mod random;
mod routes;

use super::{claims, finds::describe};
use crate::{
    catalogue::Catalogue,
    facts::{Agent, Backend, Chain, Cluster, ClusterNode, Config, Family, Link, Local, Plugin, Rule, Table, TableId},
};

/// A small catalogue. The patterns are those of the built-in one.
pub const CATALOGUE: &str = r"
- name: calico
  title: Calico
  role: cni
  daemonsets: [calico-node, canal]
  processes: [calico-node]
  plugins: [calico, calico-ipam]
  networks: [k8s-pod-network]
  configs: ['10-calico\.conflist', calico-kubeconfig]
  files: [/var/lib/calico]
  links:
    - {name: 'cali[0-9a-f]{11}', kind: veth}
    - {name: 'vxlan\.calico', kind: vxlan, settings: {id: '4096'}}
    - {name: tunl0, kind: ipip, needs_pod_address: true}
  chains: ['cali-.+']
  comments: ['cali:[A-Za-z0-9_-]{16}']
  rules: ['POSTROUTING -o tunl0 -m addrtype ! --src-type LOCAL --limit-iface-out -j MASQUERADE']
  sets: ['cali[46]0.+']
  nft: [{family: arp, name: calico-arp}]
  protocols: [bird]
  own_protocols: ['80']
  policy_rules: ['not from all fwmark 0x[0-9a-f]+/0x[0-9a-f]+ lookup [0-9]+']
  programs: ['cali_.+']
  pins: ['/sys/fs/bpf/(.+/)?cali_[^/]+']
  sources: []
- name: flannel
  title: Flannel
  role: cni
  daemonsets: [kube-flannel-ds, canal]
  processes: [flanneld]
  plugins: [flannel]
  networks: [cbr0]
  configs: ['10-flannel\.conflist']
  needs: [/run/flannel/subnet.env]
  files: [/run/flannel]
  links:
    - {name: 'flannel\.[0-9]+', kind: vxlan}
    - {name: cni0, kind: bridge, needs_pod_address: true}
    - {name: 'veth[0-9a-f]{8}', kind: veth, master: cni0}
  chains: [FLANNEL-FWD]
  node_routes: boot
  sources: []
- name: canal
  title: Canal
  role: cni
  parts: [calico, flannel]
  daemonsets: [canal]
  configs: ['10-canal\.conflist']
  sources: []
- name: cilium
  title: Cilium
  role: cni
  daemonsets: [cilium]
  plugins: [cilium-cni]
  configs: ['05-cilium\.conflist']
  links: [{name: 'cilium_(host|net)', kind: veth}]
  policy_rules: [from all fwmark 0x200/0xf00 lookup 2004, from all lookup local]
  sources: []
- name: kube-proxy
  title: kube-proxy
  role: foreign
  daemonsets: [kube-proxy]
  chains: ['KUBE-.+']
  sources: []
- name: site
  title: a program of the site
  role: foreign
  links: [{name: cali00000000000, kind: veth}]
  chains: [cali-site]
  comments: ['cali:site____________']
  sources: []
";

pub fn catalogue() -> Catalogue {
    Catalogue {
        entries: serde_yaml::from_str(CATALOGUE).unwrap(),
    }
}

/// Two nodes. The ranges of their pods are in 10.244.0.0/16.
pub fn cluster(daemonsets: &[&str]) -> Cluster {
    let node = |name: &str, address: &str, range: &str| ClusterNode {
        name: name.to_owned(),
        addresses: vec![address.to_owned()],
        pod_ranges: vec![range.to_owned()],
        ..ClusterNode::default()
    };
    let agents = daemonsets.iter().map(|name| Agent {
        name: (*name).to_owned(),
        is_on_host_network: true,
        ..Agent::default()
    });
    Cluster {
        nodes: vec![
            node("node1", "10.0.0.1", "10.244.1.0/24"),
            node("node2", "10.0.0.2", "10.244.2.0/24"),
        ],
        agents: agents.collect(),
        pools: vec!["10.244.0.0/16".to_owned()],
        ..Cluster::default()
    }
}

/// The claims as `calico: link cali0123456789a`, and the lookalikes with their reason.
pub fn sorted(local: &Local, cluster: &Cluster) -> (Vec<String>, Vec<String>) {
    let (claims, lookalikes) = claims(local, cluster, &catalogue());
    let claims = claims
        .iter()
        .map(|claim| format!("{}: {}", claim.cni, describe(&claim.item)));
    let lookalikes = lookalikes
        .iter()
        .map(|lookalike| format!("{}: {}: {}", lookalike.cni, lookalike.what, lookalike.why));
    (claims.collect(), lookalikes.collect())
}

pub fn link(name: &str, kind: &str, addresses: &[&str]) -> Link {
    Link {
        name: name.to_owned(),
        kind: kind.to_owned(),
        is_up: true,
        addresses: addresses.iter().map(|address| (*address).to_owned()).collect(),
        ..Link::default()
    }
}

pub fn config(file: &str, network: &str, plugins: &[&str]) -> Config {
    let plugins = plugins.iter().map(|kind| Plugin {
        kind: (*kind).to_owned(),
        bridge: (*kind == "bridge").then(|| "cni0".to_owned()),
        ..Plugin::default()
    });
    Config {
        path: format!("/etc/cni/net.d/{file}"),
        network: network.to_owned(),
        version: "0.3.1".to_owned(),
        plugins: plugins.collect(),
        error: None,
    }
}

/// An argument as `iptables-save` prints it.
fn printed(arg: &str) -> String {
    match arg.is_empty() || arg.contains([' ', '\n']) {
        true => format!("\"{arg}\""),
        false => arg.to_owned(),
    }
}

/// A table with the kernel's chains FORWARD and POSTROUTING.
pub fn table(created: &[&str], rules: &[(&str, &[&str])]) -> Table {
    let chain = |name: &str, policy: Option<&str>| Chain {
        name: name.to_owned(),
        policy: policy.map(str::to_owned),
    };
    let rules = rules.iter().map(|(chain, args)| Rule {
        chain: (*chain).to_owned(),
        spec: args
            .iter()
            .map(|arg| printed(arg))
            .collect::<Vec<_>>()
            .join(" ")
            .into_bytes(),
    });
    let of_kernel = ["FORWARD", "POSTROUTING"].map(|name| chain(name, Some("ACCEPT")));
    Table {
        id: TableId {
            backend: Backend::Nft,
            family: Family::V4,
            name: "filter".to_owned(),
        },
        chains: of_kernel
            .into_iter()
            .chain(created.iter().map(|name| chain(name, None)))
            .collect(),
        rules: rules.collect(),
        is_incompatible: false,
        hidden: None,
    }
}

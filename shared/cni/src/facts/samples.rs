//! Facts for tests. Those of `upkeep-network` include this file too.
#![allow(dead_code)]

use std::collections::{BTreeMap, BTreeSet};

use crate::facts::{
    Agent, Backend, Chain, ClusterNode, Config, Family, Link, Local, Machine, Plugin, Rule, Runtime, Sandbox, Table,
    TableId,
};

pub fn machine(node: &str, local: Local) -> Machine {
    Machine {
        node: node.to_owned(),
        address: "10.0.0.1".to_owned(),
        local: Ok(local),
    }
}

pub fn node(name: &str, address: &str) -> ClusterNode {
    ClusterNode {
        name: name.to_owned(),
        addresses: vec![address.to_owned()],
        ..ClusterNode::default()
    }
}

/// A node with containerd, and without a CNI.
pub fn local() -> Local {
    Local {
        is_root: true,
        links: vec![link("eth0", "", &["10.0.0.1/24"])],
        runtime: Runtime {
            version: "containerd 1.7.27".to_owned(),
            socket: "/run/containerd/containerd.sock".to_owned(),
            config_folder: "/etc/cni/net.d".to_owned(),
            plugin_folders: vec!["/opt/cni/bin".to_owned()],
            max_configs: 1,
            ..Runtime::default()
        },
        ..Local::default()
    }
}

/// With Calico, as its manifest configures it.
pub fn with_calico() -> Local {
    let mut local = local();
    local.configs = vec![config("10-calico.conflist", "k8s-pod-network", "calico")];
    local.runtime.loaded = vec!["cni-loopback".to_owned(), "k8s-pod-network".to_owned()];
    local.links.push(link("cali0123456789a", "veth", &[]));
    local
}

/// With Flannel, as its manifest configures it.
pub fn with_flannel() -> Local {
    let mut local = local();
    local.configs = vec![config("10-flannel.conflist", "cbr0", "flannel")];
    local.runtime.loaded = vec!["cbr0".to_owned()];
    let mut vxlan = link("flannel.1", "vxlan", &["10.244.1.0/32"]);
    vxlan.mtu = 1450;
    for (name, value) in [("id", "1"), ("port", "8472"), ("local", "10.0.0.1"), ("link", "eth0")] {
        vxlan.settings.insert(name.to_owned(), value.to_owned());
    }
    local.links.push(vxlan);
    local.links.push(link("cni0", "bridge", &["10.244.1.1/24"]));
    local
}

pub fn config(file: &str, network: &str, plugin: &str) -> Config {
    Config {
        path: format!("/etc/cni/net.d/{file}"),
        network: network.to_owned(),
        version: "0.3.1".to_owned(),
        plugins: vec![Plugin {
            kind: plugin.to_owned(),
            ..Plugin::default()
        }],
        error: None,
    }
}

/// A DaemonSet that is Ready on `node1`.
pub fn agent(name: &str) -> Agent {
    Agent {
        namespace: "kube-system".to_owned(),
        name: name.to_owned(),
        config_folder: Some("/etc/cni/net.d".to_owned()),
        plugin_folder: Some("/opt/cni/bin".to_owned()),
        desired: 1,
        ready: 1,
        ready_on: BTreeSet::from(["node1".to_owned()]),
        ..Agent::default()
    }
}

pub fn link(name: &str, kind: &str, addresses: &[&str]) -> Link {
    Link {
        name: name.to_owned(),
        kind: kind.to_owned(),
        master: None,
        is_up: true,
        leads_to_pod: false,
        mtu: 1500,
        addresses: addresses.iter().map(|address| (*address).to_owned()).collect(),
        settings: BTreeMap::new(),
    }
}

pub fn sandbox(id: &str) -> Sandbox {
    Sandbox {
        id: id.to_owned(),
        namespace: "shop".to_owned(),
        pod: format!("pod-{id}"),
        is_ready: true,
        is_on_host_network: Some(false),
        ..Sandbox::default()
    }
}

/// A table for IPv4, from lines such as `-A FORWARD -j KUBE-FORWARD` and `:FORWARD DROP`. No argument has a space.
pub fn table(backend: Backend, name: &str, lines: &[&str]) -> Table {
    let chains = lines.iter().filter_map(|line| {
        let (name, policy) = line.strip_prefix(':')?.split_once(' ')?;
        Some(Chain {
            name: name.to_owned(),
            policy: Some(policy.to_owned()).filter(|policy| policy != "-"),
        })
    });
    let rules = lines.iter().filter_map(|line| {
        let (chain, spec) = line.strip_prefix("-A ")?.split_once(' ')?;
        Some(Rule {
            chain: chain.to_owned(),
            spec: spec.as_bytes().to_vec(),
        })
    });
    Table {
        id: TableId {
            backend,
            family: Family::V4,
            name: name.to_owned(),
        },
        chains: chains.collect(),
        rules: rules.collect(),
        is_incompatible: false,
        hidden: None,
    }
}

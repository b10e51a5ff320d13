//! What each CNI creates in a cluster and on its nodes. The entries are data, `catalogue/*.yaml`.
//!
//! Ownership is exact: a pattern matches a whole name, and the kind of the thing has to match as well. `cali*` would also
//! match the links of other programs.

mod load;
mod pattern;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

pub use self::{load::Catalogue, pattern::Pattern};

/// Where CNIs install their plugins if the container runtime names no folder: the default, and that of MicroK8s. The folder
/// of K3s is missing, because K3s needs its own `flannel` there, and would not create it again.
pub(crate) const PLUGIN_FOLDERS: [&str; 2] = ["/opt/cni/bin", "/var/snap/microk8s/current/opt/cni/bin"];

/// A CNI, or another program whose traces look similar.
#[derive(Debug, Clone, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Entry {
    /// `calico`: as in `kubectl cni-purge calico`.
    pub name: String,
    /// `Calico`.
    pub title: String,
    /// What it is.
    pub role: Role,
    /// Other entries that it consists of: Canal runs the agents of Calico and Flannel. What they create is listed
    /// there, and belongs to this entry as well while its DaemonSet or its CNI configuration exists.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub parts: Vec<String>,
    /// The DaemonSets of its agent.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub daemonsets: Vec<Pattern>,
    /// The names of its processes on a node, up to 15 bytes. If its CNI plugin has the same name, with the subcommands:
    /// `calico component felix`. While one runs, it creates what is missing again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub processes: Vec<String>,
    /// The CNI plugins (`type`) that only it uses. Shared ones, such as `portmap`, are not listed. Each is also the
    /// name of its program in the folder of CNI plugins.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub plugins: Vec<String>,
    /// The networks (`name`) in its CNI configuration.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub networks: Vec<String>,
    /// Its files and folders in the folder of CNI configurations, also those that are not configurations:
    /// `calico-kubeconfig`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub configs: Vec<Pattern>,
    /// Its other files and folders: absolute paths, with `*` for a part of a name.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub files: Vec<String>,
    /// The kubeconfigs of its plugins: absolute paths, or paths in the folder of CNI configurations. `doctor` asks the API
    /// server whether it accepts their tokens.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub kubeconfigs: Vec<String>,
    /// The path in the API of the object that its plugin reads first. If it depends on the version, the first that exists
    /// counts.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub reads: Vec<String>,
    /// Files that its agent creates, and without which its plugin fails: absolute paths.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub needs: Vec<String>,
    /// Its links.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub links: Vec<LinkPattern>,
    /// Its chains, in all tables of iptables.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub chains: Vec<Pattern>,
    /// Comments of its rules in chains of the kernel.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub comments: Vec<Pattern>,
    /// Its rules in chains of the kernel that have no such comment: the chain and the rule, as `iptables-save` prints them
    /// after `-A`. `FORWARD -i weave -j ACCEPT`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub rules: Vec<Pattern>,
    /// Its rules that only their comment identifies, as nft prints them without it. They are named, but not deleted.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub hidden_rules: Vec<Pattern>,
    /// Its sets.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub sets: Vec<Pattern>,
    /// Its tables of nftables.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub nft: Vec<NftPattern>,
    /// Protocols of its routes that other programs use as well: `bird`. Such a route is its own only if its destination is
    /// in a range of pods, or its link is its own.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub protocols: Vec<String>,
    /// Protocols of its routes that no other program uses: `80`. A blackhole route with such a protocol shows which
    /// addresses a node has for its pods.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub own_protocols: Vec<String>,
    /// The protocol of its routes to the pods of other nodes, if every program can use it (`boot`). Such a route is its
    /// own only if the destination is exactly the range of another node, and the next hop is an address of that node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node_routes: Option<String>,
    /// Its rules for routing tables, as `ip rule` prints them, without the priority.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub policy_rules: Vec<Pattern>,
    /// The priority to which it moves the kernel's rule for the table `local`. A removal moves the rule back to 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub local_rule: Option<u64>,
    /// Its BPF programs on links.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub programs: Vec<Pattern>,
    /// Its files below `/sys/fs/bpf`: absolute paths.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub pins: Vec<Pattern>,
    /// The domains of its annotations on nodes: `projectcalico.org/`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub annotations: Vec<String>,
    /// Reasons of the node condition `NetworkUnavailable` that it sets when it stops.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub conditions: Vec<String>,
    /// Its taints.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub taints: Vec<String>,
    /// The API groups of its custom resources.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub groups: Vec<String>,
    /// The names of its custom resource definitions (`PLURAL.GROUP`), if other programs use its groups too. Without them,
    /// all definitions in its groups are its own.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub definitions: Vec<Pattern>,
    /// Finalizers of its custom resources that only its own controllers remove.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub finalizers: Vec<String>,
    /// The other objects of its manifests: the exact names, with the namespace if they have one, by resource
    /// (`deployments.apps`). Namespaces stay, because they can contain objects of others.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub objects: BTreeMap<String, Vec<String>>,
    /// The operator that can install it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub operator: Option<Operator>,
    /// The names of Helm charts that install nothing else.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub charts: Vec<String>,
    /// Whether it enforces NetworkPolicies.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub enforces_policies: bool,
    /// If it is a part of the process of K3s: the setting that turns it off there.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub k3s_off: Option<String>,
    /// The shared plugins that its plugin calls by default.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub delegates: Vec<String>,
    /// The ending that it adds to the configurations of other CNIs. A removal restores their names.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub renames: Option<String>,
    /// Where this is documented, or the source code.
    pub sources: Vec<String>,
}

impl Entry {
    /// Whether some of its routes have this protocol.
    pub(crate) fn uses_protocol(&self, protocol: &str) -> bool {
        let mut protocols = self.protocols.iter().chain(&self.own_protocols);
        protocols.any(|own| own == protocol)
    }

    /// Whether it has created a custom resource definition, by its name: `ippools.crd.projectcalico.org`.
    pub fn defines(&self, definition: &str) -> bool {
        let group = definition.split_once('.').map(|(_, group)| group);
        let is_in_group = self.groups.iter().any(|own| group == Some(own.as_str()));
        let mut names = self.definitions.iter();
        is_in_group && (self.definitions.is_empty() || names.any(|name| name.matches(definition)))
    }
}

/// An operator that installs a CNI.
#[derive(Debug, Clone, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Operator {
    /// Its Deployment: `NAMESPACE/NAME`.
    pub deployment: String,
    /// Its cluster-scoped resources (`PLURAL.GROUP`), in the order in which they are deleted while it still runs.
    pub resources: Vec<String>,
    /// The objects of its own manifest, as [`Entry::objects`].
    pub objects: BTreeMap<String, Vec<String>>,
}

/// What an entry is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    /// Connects pods. `cni-purge` can remove it.
    Cni,
    /// Belongs to Kubernetes, to the CNI plugins that all CNIs share, or to another program. It always stays.
    Foreign,
}

/// A link.
#[derive(Debug, Clone, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct LinkPattern {
    /// Its name.
    pub name: Pattern,
    /// Its kind: `veth`, `vxlan`.
    pub kind: String,
    /// The bridge that it has to belong to, if many programs use such names: `cni0`, `ovs-system`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub master: Option<String>,
    /// Settings that have to match: `id: "1"`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub settings: BTreeMap<String, String>,
    /// Whether other programs use links of this name and kind, or the kernel creates it (`cni0`, `tunl0`). Then it is
    /// its own only if one of its addresses is in a range of pods.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub needs_pod_address: bool,
    /// The name that the link had before the CNI renamed it. A removal restores that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub original: Option<String>,
}

/// A table of nftables.
#[derive(Debug, Clone, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct NftPattern {
    /// `ip`, `ip6`, `inet`, `arp`.
    pub family: String,
    /// Its name.
    pub name: Pattern,
}

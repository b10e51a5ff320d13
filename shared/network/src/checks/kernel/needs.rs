//! The settings of the kernel that each CNI needs.

use upkeep::finding::Severity;

use crate::{decide::configs::current, facts::Local, topic::Topic};

/// A setting of the kernel that the CNI of a node needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct KernelSetting {
    /// `net.ipv4.ip_forward`.
    pub name: &'static str,
    /// The value that does harm.
    pub wrong: &'static str,
    /// The value that it needs.
    pub right: &'static str,
    /// Which problems it explains.
    pub topic: Topic,
    /// What the wrong one does.
    pub effect: &'static str,
    /// How urgent that is.
    pub severity: Severity,
}

const FORWARDING: KernelSetting = KernelSetting {
    name: "net.ipv4.ip_forward",
    wrong: "0",
    right: "1",
    topic: Topic::Forwarding,
    effect: "the kernel forwards no packets to or from pods",
    severity: Severity::Critical,
};
const BRIDGE_FILTER: KernelSetting = KernelSetting {
    name: "net.bridge.bridge-nf-call-iptables",
    wrong: "0",
    right: "1",
    topic: Topic::BridgeFilter,
    effect: "pods cannot connect to Services whose pods are on the same node",
    severity: Severity::Warning,
};
const REVERSE_PATH: KernelSetting = KernelSetting {
    name: "net.ipv4.conf.all.rp_filter",
    wrong: "1",
    right: "0",
    topic: Topic::Forwarding,
    effect: "the kernel drops packets of pods that Cilium routes",
    severity: Severity::Warning,
};

impl KernelSetting {
    /// Those that the CNI configuration of a node needs.
    pub fn needed(local: &Local) -> Vec<Self> {
        let plugins = current(local)
            .map(|config| config.plugins.as_slice())
            .unwrap_or_default();
        let has = |kind: &str| plugins.iter().any(|plugin| plugin.kind == kind);
        let all = [
            (FORWARDING, !plugins.is_empty()),
            (BRIDGE_FILTER, has("bridge") || has("flannel")),
            (REVERSE_PATH, has("cilium-cni")),
        ];
        all.into_iter()
            .filter_map(|(setting, is_needed)| is_needed.then_some(setting))
            .collect()
    }

    /// The text of its finding, if the node has the wrong value.
    pub fn problem(&self, local: &Local) -> Option<String> {
        let Self {
            name, wrong, effect, ..
        } = self;
        (local.sysctls.get(*name)? == wrong).then(|| format!("{effect}: {name} is {wrong}"))
    }
}

//! What `doctor --fix` can do.

use std::collections::BTreeSet;

use ipnet::IpNet;
use upkeep::{finding::Severity, ui::quoted};

use crate::{
    decide::plan::Batch,
    facts::{Agent, Backend, PodName},
    topic::{Found, Key, Subject},
};

/// One change, and the nodes whose problem it solves.
#[derive(Debug, Clone)]
pub struct Repair {
    pub id: &'static str,
    pub nodes: BTreeSet<String>,
    pub remedy: Remedy,
    /// Those that have to disappear.
    pub problems: BTreeSet<Key>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Remedy {
    /// Commands for each of its nodes.
    OnNode {
        /// For the preview.
        text: String,
        batches: Vec<Batch>,
        undo: Vec<Batch>,
    },
    /// Of an agent, for all its nodes.
    Set(Agent, Setting),
    /// Of the pods of an agent on these nodes.
    Restart(Agent),
    Kernel(Vec<KernelStep>),
    /// In the ConfigMap of Flannel. Its pods restart then.
    FlannelNetwork {
        agent: Agent,
        old: IpNet,
        new: IpNet,
    },
    Evict(Vec<PodName>),
    /// That of k3s, whose process is the agent of its CNI.
    RestartUnit(&'static str),
}

/// A setting of Calico. Flannel has only the first.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Setting {
    /// It takes the InternalIP of each node.
    InternalAddress,
    /// It uses this implementation of iptables, and has no rules in the other one.
    Backend(Backend),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum KernelStep {
    Load(&'static str),
    /// `name` has slashes, because the name of an interface can have a dot.
    Set {
        name: String,
        old: String,
        new: String,
    },
    /// The value in a line of a file of sysctl.
    Edit {
        file: String,
        line: usize,
        old: String,
        new: String,
    },
    Append {
        file: &'static str,
        text: String,
    },
}

impl Repair {
    /// Whether this finding shows that the repair has not helped yet.
    pub fn is_for(&self, found: &Found) -> bool {
        let is_own: bool = found.severity >= Severity::Warning && !self.problems.is_disjoint(&found.keys);
        // Commands on a node are in vain while their check fails there for a reason that has no repair.
        let has_no_repair =
            |key: &Key| key.check == self.id && key.subject == Subject::Other && self.nodes.contains(&key.node);
        let is_in_vain: bool = matches!(self.remedy, Remedy::OnNode { .. })
            && found.severity >= Severity::Critical
            && found.keys.iter().any(has_no_repair);
        is_own || is_in_vain
    }
}

impl Remedy {
    pub fn subject(&self) -> Subject {
        match self {
            Self::Restart(_) | Self::Set(..) | Self::FlannelNetwork { .. } | Self::RestartUnit(_) => Subject::Agent,
            Self::OnNode { batches, .. } => Subject::OnNode(batches.iter().map(|batch| format!("{batch:?}")).collect()),
            Self::Kernel(steps) => {
                let names = steps.iter().find_map(|step| match step {
                    KernelStep::Set { name, .. } => Some(name.clone()),
                    _ => None,
                });
                Subject::KernelSetting(names.unwrap_or_default())
            }
            Self::Evict(_) => Subject::Pods,
        }
    }

    /// Tenants can name a DaemonSet as they like, but cannot give it the network of a node.
    pub fn is_trusted(&self) -> bool {
        let (Self::Set(agent, _) | Self::Restart(agent)) = self else {
            return true;
        };
        let has_pods: bool = !agent.ready_on.is_empty() || !agent.unready.is_empty();
        agent.is_on_host_network && (has_pods || agent.namespace == "kube-system")
    }

    /// Lower ones come first. An agent can need the repairs of its node, a new setting restarts it anyway, and new pods
    /// need all other repairs.
    pub fn rank(&self) -> u8 {
        match self {
            Self::Kernel(_) | Self::OnNode { .. } => 0,
            Self::FlannelNetwork { .. } | Self::RestartUnit(_) | Self::Set(_, Setting::InternalAddress) => 1,
            Self::Set(..) => 2,
            Self::Restart(_) => 3,
            Self::Evict(_) => u8::MAX,
        }
    }

    /// Whether the consent to `confirmed` covers this change. The state of an agent does not count.
    pub fn is_covered_by(&self, confirmed: &Self) -> bool {
        let is_same = |one: &Agent, other: &Agent| (&one.namespace, &one.name) == (&other.namespace, &other.name);
        match (self, confirmed) {
            (Self::Set(one, value), Self::Set(other, wanted)) => is_same(one, other) && value == wanted,
            (Self::Restart(one), Self::Restart(other)) => is_same(one, other),
            (
                Self::FlannelNetwork { agent, new, .. },
                Self::FlannelNetwork {
                    agent: other,
                    new: wanted,
                    ..
                },
            ) => is_same(agent, other) && new == wanted,
            (Self::Evict(pods), Self::Evict(named)) => pods.iter().all(|pod| named.contains(pod)),
            // A value can have become right by itself, while its file is still wrong.
            (Self::Kernel(steps), Self::Kernel(shown)) => steps.iter().all(|step| shown.contains(step)),
            _ => self == confirmed,
        }
    }
}

impl KernelStep {
    /// For a person. None reloads all settings, which would also change others.
    pub fn command(&self) -> String {
        match self {
            Self::Load(module) => format!("modprobe {module}"),
            Self::Set { name, new, .. } => format!("sysctl -w {}", quoted(&format!("{}={new}", dotted(name)))),
            Self::Edit { file, line, new, .. } => format!("sed -i.bak \"{line}s/=.*/= {new}/\" {}", quoted(file)),
            Self::Append { file, text } => format!("echo {text} >>{file}"),
        }
    }

    /// For the preview.
    pub fn text(&self) -> String {
        match self {
            Self::Load(module) => format!("load {module}"),
            Self::Set { name, new, .. } => format!("set {} to {new}", dotted(name)),
            Self::Edit { file, line, .. } => format!("correct {file}:{line}"),
            Self::Append { file, .. } => format!("add it to {file}"),
        }
    }
}

/// The usual spelling of a kernel setting, where that is not ambiguous.
pub fn dotted(name: &str) -> String {
    if name.contains('.') {
        name.to_owned()
    } else {
        name.replace('/', ".")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn consent_is_for_one_setting_of_one_agent() {
        let agent = |name: &str, ready: i32| Agent {
            name: name.to_owned(),
            ready,
            ..Agent::default()
        };
        let nft = Setting::Backend(Backend::Nft);
        let confirmed = Remedy::Set(agent("calico", 3), nft);
        for (now, is_covered) in [
            (Remedy::Set(agent("calico", 0), nft), true),
            (Remedy::Set(agent("canal", 3), nft), false),
            (
                Remedy::Set(agent("calico", 3), Setting::Backend(Backend::Legacy)),
                false,
            ),
            (Remedy::Restart(agent("calico", 3)), false),
        ] {
            assert_eq!(now.is_covered_by(&confirmed), is_covered, "{now:?}");
        }
    }
}

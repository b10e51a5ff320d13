//! What `doctor --fix` can do: the changes of the library, and those that need a survey.

use std::collections::BTreeSet;

use ipnet::IpNet;
use upkeep::{finding::Level, ui::quoted};

use crate::{
    checks::{self, Fix},
    facts::Agent,
    topic::{Found, Key, Subject},
};

/// One change, and the nodes whose problem it solves.
#[derive(Debug, Clone)]
pub struct Repair {
    pub id: &'static str,
    pub nodes: BTreeSet<String>,
    pub remedy: Remedy,
    /// Those that have to disappear. Empty for all of its check.
    pub problems: BTreeSet<Key>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Remedy {
    Fix(Fix),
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

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PodName {
    pub namespace: String,
    pub name: String,
    pub uid: String,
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

impl From<checks::Repair> for Repair {
    fn from(checks::Repair { id, nodes, fix }: checks::Repair) -> Self {
        Self {
            id,
            nodes,
            remedy: Remedy::Fix(fix),
            problems: BTreeSet::new(),
        }
    }
}

impl Repair {
    /// Whether this finding shows that the repair has not helped yet.
    pub fn is_for(&self, found: &Found) -> bool {
        let is_on_node: bool = found.nodes.iter().any(|node| self.nodes.contains(node));
        let is_same: bool = self.problems.is_empty() || !self.problems.is_disjoint(&found.keys);
        found.id == self.id && found.level >= Level::Warn && is_on_node && is_same
    }
}

impl Remedy {
    pub fn subject(&self) -> Subject {
        match self {
            Self::Fix(Fix::Restart(_) | Fix::Set(..)) | Self::FlannelNetwork { .. } | Self::RestartUnit(_) => {
                Subject::Agent
            }
            Self::Fix(Fix::OnNode { batches, .. }) => {
                Subject::OnNode(batches.iter().map(|batch| format!("{batch:?}")).collect())
            }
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

    /// Lower ones come first. New pods need all other repairs.
    pub fn rank(&self) -> u8 {
        match self {
            Self::Kernel(_) => 0,
            Self::FlannelNetwork { .. } | Self::RestartUnit(_) => 1,
            Self::Fix(fix) => fix.rank(),
            Self::Evict(_) => u8::MAX,
        }
    }

    /// Whether the consent to `confirmed` covers this change. The state of an agent does not count.
    pub fn is_covered_by(&self, confirmed: &Self) -> bool {
        let is_same = |one: &Agent, other: &Agent| (&one.namespace, &one.name) == (&other.namespace, &other.name);
        match (self, confirmed) {
            (Self::Fix(Fix::Set(one, value)), Self::Fix(Fix::Set(other, wanted))) => {
                is_same(one, other) && value == wanted
            }
            (Self::Fix(Fix::Restart(one)), Self::Fix(Fix::Restart(other))) => is_same(one, other),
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

impl std::fmt::Display for PodName {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(out, "{}/{}", self.namespace, self.name)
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
    use crate::{checks::Setting, facts::Backend};

    #[test]
    fn consent_is_for_one_setting_of_one_agent() {
        let agent = |name: &str, ready: i32| Agent {
            name: name.to_owned(),
            ready,
            ..Agent::default()
        };
        let nft = Setting::Backend(Backend::Nft);
        let confirmed = Remedy::Fix(Fix::Set(agent("calico", 3), nft));
        for (now, is_covered) in [
            (Fix::Set(agent("calico", 0), nft), true),
            (Fix::Set(agent("canal", 3), nft), false),
            (Fix::Set(agent("calico", 3), Setting::Backend(Backend::Legacy)), false),
            (Fix::Restart(agent("calico", 3)), false),
        ] {
            assert_eq!(
                Remedy::Fix(now.clone()).is_covered_by(&confirmed),
                is_covered,
                "{now:?}"
            );
        }
    }
}

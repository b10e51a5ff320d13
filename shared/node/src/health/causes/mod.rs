//! Why a link is broken. A state of the node is a function in [`RULES`], and a message is an entry in `messages.yaml`.

mod bundle;
pub mod cgroups;
pub mod credentials;
pub mod disk;
mod documents;
pub mod firewall;
pub mod follow;
pub mod host;
pub mod kernel;
pub mod lost;
pub mod messages;
pub mod names;
pub mod network;
pub mod owner;
pub mod resolver;
pub mod rivals;
mod spelling;
mod units;

use upkeep::hint::Hints;

use super::{Link, Repair, case::Case, changes::evidence, settings::Setting};

/// Characters of a line of a log.
const LINE: usize = 220;

type Rule = fn(&Case<'_>) -> Option<Cause>;

/// The first one that applies is the cause. What would make a start fail comes before the start itself.
const RULES: &[Rule] = &[
    units::frozen,
    cgroups::without_other_symptom,
    disk::full,
    kernel::memory,
    kernel::conntrack,
    host::clock,
    units::not_installed,
    evidence::own_program,
    units::without_drop_in,
    bundle::lost_data,
    bundle::pending_reset,
    bundle::own_files,
    documents::manifest_folder,
    documents::missing_manifest,
    rivals::second_manifest,
    documents::empty_configuration,
    documents::syntax,
    messages::rejected_flag,
    units::disabled_cri,
    names::socket,
    spelling::in_kubeconfig,
    documents::references,
    units::not_joined,
    units::cgroup_driver,
    network::taken_port,
    host::swap,
    names::volumes,
    names::files,
    resolver::missing_file,
    names::cni_folders,
    names::addresses,
    names::interfaces,
    host::name,
    credentials::expired,
    units::stopped,
    follow::store::damaged,
    network::name,
    firewall::closed_port,
    evidence::changed_route,
    network::route,
    owner::taken_address,
    owner::of_silent_server,
    network::wrong_server,
    network::other_server,
    network::silent_etcd,
    network::proxy,
    spelling::in_unit,
    follow::before_messages,
    evidence::lost_program,
    messages::known,
    follow::after_messages,
    spelling::of_flag,
    messages::named_setting,
    units::lost_flags,
    evidence::changed_setting,
    cgroups::behind_static_pod,
];

#[derive(Debug, Clone, Default)]
pub struct Cause {
    pub id: &'static str,
    /// It follows "because". Empty if the symptom says it all.
    pub text: String,
    pub hint: Hints,
    /// If it is earlier than that of the symptom.
    pub link: Option<Link>,
    pub file: Option<String>,
    pub evidence: Vec<String>,
    pub repair: Option<Repair>,
    pub ends_with_join: bool,
}

impl Cause {
    pub(super) fn new(id: &'static str, text: impl Into<String>, hint: Hints) -> Self {
        Self {
            id,
            text: text.into(),
            hint,
            ..Self::default()
        }
    }

    fn at(mut self, setting: &Setting) -> Self {
        self.evidence.push(setting.to_string());
        self.about(&setting.file)
    }

    /// A join writes the kubeconfigs and certificates again. `--rejoin` carries all other settings over.
    pub(super) fn about(self, file: &str) -> Self {
        let is_kubeconfig: bool = file.starts_with("/etc/kubernetes/") && file.ends_with(".conf");
        Self {
            file: Some(file.to_owned()),
            ends_with_join: is_kubeconfig
                || file.starts_with("/etc/kubernetes/pki/")
                || file.starts_with("/var/lib/kubelet/pki/"),
            ..self
        }
    }

    pub(super) fn showing(mut self, line: &str) -> Self {
        self.evidence.push(shortened(line));
        self
    }

    fn repaired_by(self, repair: Option<Repair>) -> Self {
        Self { repair, ..self }
    }

    fn of_host(self) -> Self {
        Self {
            link: Some(Link::Host),
            ..self
        }
    }

    fn until_join(self) -> Self {
        Self {
            ends_with_join: true,
            ..self
        }
    }
}

/// Other pods can have failed for another reason, or as an effect, so the error of the pod at hand counts first.
pub fn first(case: &Case<'_>) -> Option<Cause> {
    let explain = |case: &Case<'_>| RULES.iter().find_map(|rule| rule(case));
    case.of_failed_pod()
        .and_then(|own| explain(&own))
        .or_else(|| explain(case))
}

/// An error of Go ends with its cause, so the middle is left out.
pub fn shortened(line: &str) -> String {
    let line: &str = line.split(" pod=\"").next().unwrap_or_default();
    match line.chars().count().checked_sub(LINE) {
        None | Some(0..=5) => line.to_owned(),
        Some(excess) => format!("{line:.50} ... {}", String::from_iter(line.chars().skip(50 + excess))),
    }
}

//! Names that are one character away from the right one. systemd and the readers of kubeconfigs ignore them without an error.

use upkeep::hint::Hints;

use super::Cause;
use crate::health::{
    case::Case,
    chain::State,
    components::FLAGS,
    settings::{Setting, is_typo},
    steps::{correct, replace, sed},
};

/// A unit needs these to run its program with the flags of kubeadm, or the server and the token of k3s.
const OF_UNIT: [&str; 10] = [
    "[Service]",
    "ExecStart",
    "Environment",
    "EnvironmentFile",
    "KUBELET_KUBECONFIG_ARGS",
    "KUBELET_CONFIG_ARGS",
    "KUBELET_KUBEADM_ARGS",
    FLAGS,
    "K3S_URL",
    "K3S_TOKEN",
];
const OF_KUBECONFIG: [&str; 14] = [
    "clusters",
    "cluster",
    "contexts",
    "context",
    "users",
    "user",
    "name",
    "server",
    "current-context",
    "certificate-authority-data",
    "client-certificate",
    "client-certificate-data",
    "client-key",
    "client-key-data",
];

/// The known word of which this one is a typo.
fn meant(word: &str, known: &[&'static str]) -> Option<&'static str> {
    let is_near = |right: &&str| is_typo(word, right) && strsim::osa_distance(word, right) == 1;
    known.iter().copied().find(is_near).filter(|_| !known.contains(&word))
}

fn cause(wrong: &str, right: &str, hint: Hints) -> Cause {
    Cause::new("misspelt", format!("a setting has {wrong} instead of {right}"), hint)
}

pub(crate) fn in_unit(case: &Case<'_>) -> Option<Cause> {
    // A bundle waits for ever instead of an exit.
    let waits: bool = case.symptom.state == State::Starting && case.node.is_bundle(case.component);
    let fails: bool = matches!(case.symptom.state, State::Down | State::Stopped | State::IgnoresCni);
    if case.component.is_pod() || (!fails && !waits) {
        return None;
    }
    case.node
        .settings_in(&case.node.start_files(case.component))
        .into_iter()
        .find_map(|setting| {
            let line: &str = case.node.file(&setting.file)?.lines().nth(setting.line - 1)?;
            let words = line.split(|c: char| !c.is_ascii_alphanumeric() && !"_-./[]".contains(c));
            let (wrong, right) = words
                .map(|word| word.trim_start_matches('-'))
                .find_map(|word| Some((word, meant(word, &OF_UNIT)?)))?;
            let script: String = format!("{}s|{}|{right}|", setting.line, wrong.replace('[', "[[]"));
            let whole = Setting {
                text: line.to_owned(),
                ..setting
            };
            Some(cause(wrong, right, sed(case, &whole.file, &script)).at(&whole))
        })
}

pub(crate) fn in_kubeconfig(case: &Case<'_>) -> Option<Cause> {
    if !matches!(case.symptom.state, State::Down | State::Rejected) || case.node.is_bundle(case.component) {
        return None;
    }
    case.node
        .settings_in(case.node.kubeconfig(case.component).as_slice())
        .iter()
        .find_map(|setting| {
            let right: &str = meant(&setting.key, &OF_KUBECONFIG)?;
            let key = Setting {
                text: format!("{}:", setting.key),
                ..setting.clone()
            };
            Some(cause(&key.key, right, replace(case, &key, &key.key, right)).at(&key))
        })
}

/// An unknown flag ends each static pod. The kubelet can take a minute until it tries, and so until a log says that.
pub(crate) fn of_flag(case: &Case<'_>) -> Option<Cause> {
    if !case.component.is_pod() || !case.is_down() {
        return None;
    }
    case.differences().iter().find_map(|one| {
        let (own, usual) = one.actual.as_ref().zip(one.usual.as_ref())?;
        // Kubernetes accepts an underscore for a dash.
        (usual.is_flag() && is_typo(&own.key.replace('_', "-"), &usual.key))
            .then(|| cause(&own.key, &usual.key, correct(case, own)).at(own))
    })
}

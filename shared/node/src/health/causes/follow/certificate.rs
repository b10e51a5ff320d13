//! A certificate that a program cannot read, or that does not fit its server.

use upkeep::{
    hint::{Hints, on_node, run},
    tls::Shown,
    ui::quoted,
};

use super::super::{Cause, messages::has_word, names::inputs};
use crate::health::{Reading, case::Case, steps::correct};

/// `host` is a name that the certificate of a server lacks.
pub fn unfit(case: &Case<'_>, host: Option<&str>) -> Option<Cause> {
    if let Some(host) = host {
        let setting = case.settings.iter().rfind(|setting| {
            setting.value.starts_with("https://") && has_word(&setting.value.replace('/', " "), host)
        })?;
        let text: String = format!("the certificate of its server is not valid for {host}");
        return Some(Cause::new("certificate-name", text, correct(case, setting)).at(setting));
    }
    let mut files = inputs(case.node, case.component)
        .into_iter()
        .filter(|input| {
            (input.path.ends_with(".crt") || input.path.ends_with(".pem")) && quoted(&input.path) == input.path
        })
        .filter(|input| !input.setting.key.to_ascii_lowercase().contains("key"));
    files.find_map(|input| {
        let cause: Cause = unreadable(case, &input.path).or_else(|| other_authority(case, &input.path))?;
        Some(cause.at(&input.setting).about(&input.path))
    })
}

fn certificates(node: &Reading, path: &str) -> Option<Vec<Shown>> {
    Some(Shown::all(node.ask("certificates", path)?.as_bytes()))
}

/// The next diagnosis has the step for a missing one.
fn unreadable(case: &Case<'_>, path: &str) -> Option<Cause> {
    let step: Hints = on_node(&case.node.name, format!("mv {path} {path}.damaged"));
    (case.node.has(path) && certificates(case.node, path)?.is_empty()).then(|| {
        let hint: Hints = step
            .prefixed("to set it aside")
            .and("the next run then says how it returns");
        Cause::new("damaged-certificate", format!("{path} has no valid certificate"), hint)
    })
}

/// All nodes of a cluster have the same CAs.
fn other_authority(case: &Case<'_>, path: &str) -> Option<Cause> {
    let peer: &Reading = case.peer().filter(|_| path.ends_with("ca.crt"))?;
    let (own, usual) = (certificates(case.node, path), certificates(peer, path));
    let (own, usual) = own.zip(usual)?;
    if usual.is_empty() || usual.iter().any(|one| own.iter().any(|other| other.der == one.der)) {
        return None;
    }
    let (there, here) = (&peer.login, &case.node.login);
    let hint: Hints = run(
        format!("if that of node {} is right, on this machine", peer.name),
        format!(
            "f=$(mktemp) && {there}cat {path} >$f && {here}install -bm644 /dev/stdin {path} <$f && {here}systemctl restart kubelet"
        ),
    );
    Some(Cause::new(
        "other-ca",
        format!("{path} is another CA than that of node {}", peer.name),
        hint,
    ))
}

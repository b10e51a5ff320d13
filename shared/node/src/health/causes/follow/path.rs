//! A path that does not exist.

use super::super::{Cause, lost::restore, names::other_path, resolver};
use crate::health::{
    Reading,
    case::Case,
    reading::Entry,
    steps::{correct, then_restart},
};

/// `named` is the path as the program has it. Programs also try paths that need not exist, so a setting, a link or a
/// working node has to show that it belongs there.
pub fn missing(case: &Case<'_>, named: &str, path: &str) -> Option<Cause> {
    let own: &Reading = case.own;
    if own.entry(path)? != Entry::Missing {
        return None;
    }
    if resolver::lost_resolver(own).is_some_and(|lost| lost.path == path) {
        return resolver::missing_file(case);
    }
    let cause = |text: String, hint: String| Cause::new("missing-file", text, hint).about(path);
    let mut parts = [case.part].into_iter().chain(own.runtimes()).chain([own.kubelet()]);
    let of_setting = parts.find_map(|part| {
        let owner: Case<'_> = case.about(part);
        let setting = owner.settings.iter().rfind(|setting| setting.path() == Some(named))?;
        let hint: String = other_path(&owner, setting, named).unwrap_or_else(|| match holder(case, path) {
            Some(peer) => step(&owner, peer, path),
            None => format!("restore it, or change the setting; {}", correct(&owner, setting)),
        });
        Some(cause(format!("{path} does not exist"), hint).at(setting))
    });
    of_setting.or_else(|| match own.ask("link", path)? {
        "" => Some(cause(
            format!("{path} does not exist"),
            step(case, holder(case, path)?, path),
        )),
        target => Some(cause(
            format!("{path} is a link to {target}, which does not exist"),
            restore(case, own.ask("real", path)?),
        )),
    })
}

fn holder<'a>(case: &Case<'a>, path: &str) -> Option<&'a Reading> {
    case.others.iter().find(|other| other.has(path))
}

/// A program is the same on all nodes. Another file can have a secret, or belong to its node.
fn step(case: &Case<'_>, peer: &Reading, path: &str) -> String {
    let (there, here) = (&peer.login, &case.own.login);
    match (peer.entry(path), peer.mode(path)) {
        (Some(Entry::Folder), Some(mode)) => then_restart(case, &format!("install -d -m {mode} {path}")),
        (Some(Entry::Program), _) if path.contains("bin/") => format!(
            "to copy it from node {}, on this machine: 'f=$(mktemp) && {there}cat {path} >$f && {here}install -D /dev/stdin {path} <$f'",
            peer.node
        ),
        _ => restore(case, path),
    }
}

//! A path that a program may not use. Most of them run as root, so the mode is rarely the reason.

use super::super::Cause;
use crate::health::{
    Reading,
    case::Case,
    reading::Entry,
    steps::{is_plain, then_restart},
};

pub fn denied(case: &Case<'_>, named: &str) -> Option<Cause> {
    let node: &Reading = case.node;
    // A new file needs its folder.
    let path: &str = match node.entry(named)? {
        Entry::Missing => named.rsplit_once('/')?.0,
        _ => named,
    };
    let reasons = [read_only, immutable, other_mode, other_owner].map(|reason| reason(case, path));
    let (text, line) = reasons.into_iter().flatten().find(|(_, line)| is_plain(line))?;
    Some(Cause::new("permission", text, then_restart(case, &line)).about(path))
}

/// Each reason has its text, and the command that ends it.
fn read_only(case: &Case<'_>, path: &str) -> Option<(String, String)> {
    let is_flagged: bool = case.node.ask("attributes", path).is_some_and(is_immutable);
    let mount: &str = case
        .node
        .disk(path)
        .filter(|disk| disk.is_read_only && !is_flagged)?
        .mount;
    // Some systems mount programs read-only on purpose.
    case.peer()?.disk(path).filter(|disk| !disk.is_read_only)?;
    Some((
        format!("the file system at {mount} is read-only"),
        format!("mount -o remount,rw {mount}"),
    ))
}

fn is_immutable(attributes: &str) -> bool {
    attributes
        .split(' ')
        .next()
        .is_some_and(|letters| letters.contains('i'))
}

fn immutable(case: &Case<'_>, path: &str) -> Option<(String, String)> {
    is_immutable(case.node.ask("attributes", path)?)
        .then(|| (format!("{path} is immutable"), format!("chattr -i {path}")))
}

fn other_mode(case: &Case<'_>, path: &str) -> Option<(String, String)> {
    let own: &str = case.node.mode(path)?;
    let usual = case
        .others
        .iter()
        .find_map(|peer| Some((peer, peer.mode(path).filter(|mode| *mode != own)?)));
    match usual {
        Some((peer, mode)) => Some((
            format!("{path} has the mode {own}; on node {}, it has {mode}", peer.name),
            format!("chmod {mode} {path}"),
        )),
        None => (case.node.entry(path)? == Entry::File && path.contains("bin/"))
            .then(|| (format!("{path} is not executable"), format!("chmod +x {path}"))),
    }
}

fn other_owner(case: &Case<'_>, path: &str) -> Option<(String, String)> {
    let peer: &Reading = case.peer()?;
    let (own, usual) = (case.node.ask("owner", path), peer.ask("owner", path));
    let (own, usual) = own.zip(usual).filter(|(own, usual)| own != usual)?;
    Some((
        format!("{path} belongs to {own}; on node {}, it belongs to {usual}", peer.name),
        format!("chown {usual} {path}"),
    ))
}

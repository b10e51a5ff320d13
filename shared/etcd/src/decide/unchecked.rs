//! What could not be read, so that no finding about it means nothing.

use serde::Serialize;

use super::Row;
use crate::facts::{Facts, Sample};

/// A part of the checks that did not run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Unchecked {
    /// `metrics`, `member list`, `quota`, `flags`, `server certificates`, `peer certificates`.
    pub what: &'static str,
    /// The members that it was not read from.
    pub members: Vec<String>,
}

/// Of the members that work: the rows of the others have a reason.
pub fn all(facts: &Facts, rows: &[Row]) -> Vec<Unchecked> {
    let mut found: Vec<Unchecked> = Vec::new();
    for row in rows.iter().filter(|row| row.state.works()) {
        let samples = || facts.samples.iter().filter(|sample| sample.id() == Some(row.member.id));
        let is_plain = |urls: &[String]| !urls.is_empty() && urls.iter().all(|url| url.starts_with("http://"));
        let machine = facts
            .machines
            .iter()
            .find(|machine| row.pod.as_ref().is_some_and(|pod| pod.node == machine.node));
        let local = machine.and_then(|machine| machine.local.as_ref().ok());
        let peer = local.and_then(|local| local.certificates.get(local.flag("peer-cert-file")?));
        let vars = samples().find_map(Sample::vars);
        for (what, is_read) in [
            ("metrics", samples().any(|sample| sample.metrics().is_some())),
            ("member list", !facts.lacks_member_list()),
            ("quota", row.quota.is_some()),
            (
                "flags",
                vars.is_some_and(|vars| vars.cmdline.len() > 1 && vars.flag("config-file").is_none()),
            ),
            (
                "server certificates",
                is_plain(&row.member.client_urls) || samples().any(|sample| sample.certificate.is_some()),
            ),
            ("peer certificates", is_plain(&row.member.peer_urls) || peer.is_some()),
        ] {
            match found.iter_mut().find(|known| known.what == what) {
                _ if is_read => {}
                Some(known) => known.members.push(row.member.title()),
                None => found.push(Unchecked {
                    what,
                    members: vec![row.member.title()],
                }),
            }
        }
    }
    found
}

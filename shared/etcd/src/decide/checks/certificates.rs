//! C: server certificates of members.

use std::collections::{BTreeMap, BTreeSet};

use jiff::{Timestamp, tz::TimeZone};
use upkeep::{
    hint::{Hints, say},
    tls::{Shown, Why},
};

use super::{
    super::{
        finding::{Finding, Severity},
        rows::{Row, address},
    },
    Context,
};
use crate::{client::Fault, facts::Sample};

const DAY: i64 = 86_400;

/// What helps against dates in the future.
pub const CLOCKS: &str = "compare the clock of this machine with that of the machine that signed the certificate";

/// C1: a server certificate that fails verification.
pub fn rejected(context: &Context<'_>, findings: &mut Vec<Finding>) {
    for sample in &context.facts.samples {
        let Some(Fault::Certificate(refused)) = sample.fault() else {
            continue;
        };
        let hint: Hints = match refused.why {
            // The CA is that of the node.
            Why::UnknownAuthority if !context.facts.machines.is_empty() => context.issue(false),
            Why::UnknownAuthority if context.facts.credentials.authorities.is_empty() => {
                "add --cacert with the CA of etcd, for kubeadm /etc/kubernetes/pki/etcd/ca.crt".into()
            }
            Why::UnknownAuthority => {
                "check that --cacert is the CA of this etcd; if it is, another CA signed the certificate of this member"
                    .into()
            }
            Why::Expired => context.issue(true),
            Why::NotYetValid => say(CLOCKS),
            _ => context.issue(true),
        };
        let evidence = format!("endpoint {}: {refused}", sample.address);
        findings.push(Finding::warning("C1", evidence).hint(hint));
    }
}

/// C2: a server certificate or a CA that expires soon. An expired one is C1.
pub fn dates(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let now = context.facts.began.as_second();
    for (names, certificate) in certificates(context) {
        let left = certificate.not_after - now;
        // Certificates that live for hours are renewed all the time.
        let life = certificate.not_after.saturating_sub(certificate.not_before);
        let severity = match left {
            ..0 => continue,
            left if left < (7 * DAY).min(life / 10) => Severity::Critical,
            left if left < (30 * DAY).min(life / 3) => Severity::Warning,
            _ => continue,
        };
        let evidence = format!(
            "the certificate of {} expires in {}, on {}",
            names.join(", "),
            days(left),
            date(certificate.not_after)
        );
        findings.push(Finding::new("C2", severity, evidence).hint(context.issue(false)));
    }
    for authority in &context.facts.credentials.authorities {
        let left = authority.not_after - now;
        if (0..180 * DAY).contains(&left) {
            let evidence = format!(
                "the CA {} expires in {}, on {}, and all certificates that it signed become invalid",
                authority.subject,
                days(left),
                date(authority.not_after)
            );
            findings.push(Finding::info("C2", evidence).hint("plan the rotation of the CA"));
        }
    }
}

/// C3: a server certificate without an address that the member advertises.
pub fn names(context: &Context<'_>, findings: &mut Vec<Finding>) {
    for row in &context.rows.members {
        let samples = context.facts.samples.iter().filter(|sample| is_of(sample, row));
        let Some(certificate) = samples.filter_map(|sample| sample.certificate.as_ref()).next() else {
            continue;
        };
        let hosts = row.member.client_urls.iter().filter(|url| url.starts_with("https://"));
        let hosts: BTreeSet<String> = hosts
            .filter_map(|url| Some(address(url)?.rsplit_once(':')?.0.trim_matches(['[', ']']).to_owned()))
            .filter(|host| !certificate.is_for(host))
            .collect();
        if hosts.is_empty() {
            continue;
        }
        let hosts: Vec<String> = hosts.into_iter().collect();
        let evidence = format!(
            "{} advertises {}, but its certificate is only valid for {}: clients that use this address reject it",
            row.member.title(),
            hosts.join(", "),
            if certificate.names.is_empty() {
                "no address".to_owned()
            } else {
                certificate.names.join(", ")
            }
        );
        findings.push(Finding::warning("C3", evidence).hint(context.issue(true)));
    }
}

/// C4: several members use the same certificate or private key.
pub fn copies(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let mut of: BTreeMap<&[u8], Vec<(Vec<String>, &Shown)>> = BTreeMap::new();
    for (names, certificate) in certificates(context) {
        of.entry(&certificate.key).or_default().push((names, certificate));
    }
    for holders in of.into_values() {
        let names: BTreeSet<&String> = holders.iter().flat_map(|(names, _)| names).collect();
        if names.len() < 2 {
            continue;
        }
        let names: Vec<&str> = names.into_iter().map(String::as_str).collect();
        let what = match holders.as_slice() {
            [_] => "certificate",
            _ => "private key",
        };
        let evidence = format!(
            "{} use the same {what}, which was issued for {}: it was copied between nodes",
            names.join(" and "),
            holders
                .first()
                .map_or("-", |(_, certificate)| certificate.subject.as_str())
        );
        findings.push(Finding::warning("C4", evidence).hint(context.issue(false)));
    }
}

/// Whether a sample is of a member: by its ID, or by its address if it did not return an ID.
fn is_of(sample: &Sample, row: &Row) -> bool {
    let mut urls = row.member.client_urls.iter().filter_map(|url| address(url));
    sample.id() == Some(row.member.id) || (sample.id().is_none() && urls.any(|url| url == sample.address))
}

/// All server certificates, with the names of their members or else the addresses of their endpoints.
fn certificates<'a>(context: &'a Context<'_>) -> Vec<(Vec<String>, &'a Shown)> {
    let mut of: BTreeMap<&[u8], (BTreeSet<String>, &Shown)> = BTreeMap::new();
    for sample in &context.facts.samples {
        let Some(certificate) = &sample.certificate else {
            continue;
        };
        // A load balancer returns the certificates of all members.
        if sample.ids().len() > 1 {
            continue;
        }
        let member = context.rows.members.iter().find(|row| is_of(sample, row));
        let name = member.map_or_else(|| sample.address.clone(), |row| row.member.title());
        let holders = of
            .entry(&certificate.der)
            .or_insert_with(|| (BTreeSet::new(), certificate));
        holders.0.insert(name);
    }
    of.into_values()
        .map(|(names, certificate)| (names.into_iter().collect(), certificate))
        .collect()
}

/// `3 days`, `5 hours`.
pub fn days(seconds: i64) -> String {
    match seconds {
        days if days >= 2 * DAY => format!("{} days", days / DAY),
        hours => format!("{} hours", hours / 3_600),
    }
}

/// `2026-12-01 04:00 UTC`.
pub fn date(seconds: i64) -> String {
    let time = Timestamp::from_second(seconds).map(|time| time.to_zoned(TimeZone::UTC));
    time.map_or_else(
        |_| "an unknown date".to_owned(),
        |time| time.strftime("%Y-%m-%d %H:%M UTC").to_string(),
    )
}

//! O: the client certificate of the operator. These findings say nothing about the health of etcd.

use std::collections::BTreeMap;

use upkeep::hint::{Hints, say};

use super::{
    super::finding::{Finding, Severity},
    Context,
    certificates::{CLOCKS, date, days},
};
use crate::client::Fault;

const DAY: i64 = 86_400;

/// O1: the dates of `--cert`.
pub fn dates(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let renew: Hints = context.issue(false);
    let Some(own) = &context.facts.credentials.certificate else {
        return;
    };
    let now = context.facts.began.as_second();
    let (severity, evidence, hint) = if own.not_after < now {
        let evidence = format!("your client certificate (--cert) expired on {}", date(own.not_after));
        (Severity::Warning, evidence, renew)
    } else if own.not_before > now {
        let evidence = format!(
            "your client certificate (--cert) is not valid before {}, in {}",
            date(own.not_before),
            days(own.not_before - now)
        );
        (Severity::Warning, evidence, say(CLOCKS))
    } else if own.not_after - now < (30 * DAY).min((own.not_after - own.not_before) / 3) {
        let evidence = format!(
            "your client certificate (--cert) expires in {}, on {}",
            days(own.not_after - now),
            date(own.not_after)
        );
        (Severity::Info, evidence, renew)
    } else {
        return;
    };
    findings.push(Finding::new("O1", severity, evidence).hint(hint));
}

/// O1, too: members reject `--cert`, or require one.
pub fn rejected(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let renew: Hints = context.issue(false);
    let mut of: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for sample in &context.facts.samples {
        if let Some(Fault::ClientCertificate(alert)) = sample.fault() {
            of.entry(alert).or_default().push(&sample.address);
        }
    }
    for (alert, addresses) in of {
        let (what, hint) = match context.facts.credentials.certificate {
            _ if !context.facts.machines.is_empty() => {
                ("the client certificate of the node was rejected", renew.clone())
            }
            Some(_) => (
                "your client certificate was rejected",
                say("check who signed --cert, its dates, and that it allows client authentication"),
            ),
            None => ("a client certificate is required", say("add --cert and --key")),
        };
        let evidence = format!("{what} by {}: {alert}", addresses.join(", "));
        findings.push(Finding::warning("O1", evidence).hint(hint));
    }
}

//! V1: versions of members.

use std::collections::BTreeMap;

use upkeep::hint::run;

use super::{
    super::finding::{Finding, Severity},
    Context,
};
use crate::Version;

/// V1: members run different versions.
pub fn skew(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let of = by_version(context);
    let (Some((oldest, _)), Some((newest, _))) = (of.first_key_value(), of.last_key_value()) else {
        return;
    };
    if oldest == newest {
        return;
    }
    let (severity, what) = match newest.minor.saturating_sub(oldest.minor) {
        0 => (Severity::Info, "members run different patch versions"),
        1 => (Severity::Warning, "members run different minor versions"),
        _ => (Severity::Critical, "members are more than one minor version apart"),
    };
    let versions: Vec<String> = of
        .iter()
        .map(|(version, names)| format!("{version} on {}", names.join(", ")))
        .collect();
    let evidence = format!("{what}: {}", versions.join("; "));
    findings.push(Finding::new("V1", severity, evidence).hint("finish the upgrade, one member at a time"));
}

/// The names of members by version.
pub fn by_version(context: &Context<'_>) -> BTreeMap<Version, Vec<String>> {
    let mut of: BTreeMap<Version, Vec<String>> = BTreeMap::new();
    for row in &context.rows.members {
        if let Some(version) = row.version {
            of.entry(version).or_default().push(row.member.title());
        }
    }
    of
}

/// V1, too: a downgrade is enabled.
pub fn downgrade(context: &Context<'_>, findings: &mut Vec<Finding>) {
    let mut samples = context.facts.samples.iter();
    if let Some(target) = samples.find_map(|sample| sample.status()?.downgrade.clone()) {
        let evidence = format!("a downgrade to {target} is enabled");
        let hint = run("finish the downgrade, or cancel it", "etcdctl downgrade cancel");
        findings.push(Finding::warning("V1", evidence).hint(hint));
    }
}

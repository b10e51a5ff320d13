//! The removal of a CNI: what will happen, the commands of a dry run, and the result.

pub mod commands;
pub mod document;
pub mod preview;
pub mod report;
#[cfg(test)]
mod tests;
mod uninstall;

use std::collections::BTreeMap;

use upkeep::ui::{list, plural};

use crate::decide::removal::preview::Preview;

/// How many nodes a line names.
const NAMED: usize = 5;

/// The name of each kind, in the order of a sentence.
const NOUNS: [(&str, &str); 12] = [
    ("sandboxes", "pod"),
    ("chains", "chain"),
    ("rules", "rule"),
    ("sets", "set"),
    ("nftTables", "nftables table"),
    ("links", "link"),
    ("routes", "route"),
    ("policyRules", "policy rule"),
    ("programs", "BPF program"),
    ("pins", "BPF file"),
    ("configs", "CNI configuration"),
    ("files", "file"),
];

/// `114 rules, 7 sets, 3 links`.
fn counted(counts: &BTreeMap<&'static str, usize>) -> String {
    let parts = NOUNS.iter().filter_map(|(kind, noun)| {
        let count = counts.get(kind).filter(|count| **count > 0)?;
        Some(plural(*count, noun))
    });
    parts.collect::<Vec<_>>().join(", ")
}

/// `node cp1`, `nodes cp1, cp2`.
pub fn nodes(names: &[&str]) -> String {
    let word = if names.len() == 1 { "node" } else { "nodes" };
    format!("{word} {}", list(names, NAMED))
}

/// Why API objects stay as long as these nodes are not clean.
pub fn objects_stay(preview: &Preview, not_clean: &[&str]) -> String {
    format!("{} may still be on {}", preview.title, nodes(not_clean))
}

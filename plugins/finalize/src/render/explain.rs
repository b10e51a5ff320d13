//! `explain`: the entries of one finalizer, or a table of all finalizers.

use serde::Serialize;
use upkeep::ui::{Styles, Ui, escape};

use crate::knowledge::{Basis, Checked, Entry, Field, Part};

/// `--knowledge` reads its entries.
#[derive(Serialize)]
pub struct Document<'a> {
    kind: &'static str,
    version: u8,
    #[serde(skip_serializing_if = "Option::is_none")]
    finalizer: Option<&'a str>,
    entries: &'a [&'a Entry],
}

/// `finalizer`: nothing for all.
pub fn document<'a>(finalizer: Option<&'a str>, entries: &'a [&'a Entry]) -> Document<'a> {
    Document {
        kind: "Explanation",
        version: 2,
        finalizer,
        entries,
    }
}

/// One row for each name, in alphabetical order.
pub fn all(ui: &Ui, entries: &[&Entry]) -> String {
    let mut rows = Vec::new();
    for entry in entries {
        let kinds = on(entry);
        for name in &entry.finalizers {
            let cells: [&str; 5] = [name, &kinds, &entry.remover, entry.risk.name(), &entry.stripped];
            rows.push(cells.map(escape).to_vec());
        }
    }
    rows.sort();
    ui.table(&["FINALIZER", "KINDS", "REMOVED BY", "RISK", "IF STRIPPED"], rows)
}

pub fn text(finalizer: &str, entries: &[&Entry], styles: &Styles) -> String {
    let entries: Vec<String> = entries.iter().map(|entry| of_entry(finalizer, entry, styles)).collect();
    entries.join("\n\n")
}

fn of_entry(finalizer: &str, entry: &Entry, styles: &Styles) -> String {
    let mut removed = match entry.part_of {
        Some(Part::KubeControllerManager) => format!("{} (in kube-controller-manager)", entry.remover),
        Some(Part::KubeApiserver) => format!("{} (in kube-apiserver)", entry.remover),
        Some(Part::CloudControllerManager) => format!("{} (in cloud-controller-manager)", entry.remover),
        Some(Part::Outside) => format!("{} (outside of the cluster)", entry.remover),
        Some(Part::NoProgram) => format!("{}: no program removes it", entry.remover),
        None if entry.namespaces.is_empty() => entry.remover.clone(),
        None => format!("{} (usually in {})", entry.remover, entry.namespaces.join(", ")),
    };
    if let Some(legacy) = legacy(entry) {
        removed += &format!("; {legacy}");
    }
    let mut lines = vec![styles.bold(&escape(finalizer))];
    let mut line = |label: &str, text: &str| lines.push(format!("  {label:<13}{}", escape(text)));
    line("on", &on(entry));
    line("removed by", &removed);
    line("ensures", &entry.protects);
    line("if stripped", &entry.stripped);
    line("risk", &format!("{}: {}", entry.risk.name(), entry.risk.meaning()));
    for (at, step) in entry.steps().iter().enumerate() {
        line(if at == 0 { "recommended" } else { "" }, step);
    }
    match (&entry.source, &entry.symbol) {
        (Some(source), Some(symbol)) => line("source", &format!("{source} ({symbol})")),
        (Some(source), None) => line("source", source),
        (None, _) if entry.is_users => line("source", "your --knowledge file, which takes precedence"),
        (None, _) => {}
    }
    if let Some(verified) = verified(entry) {
        line("", &verified);
    }
    lines.join("\n")
}

/// The kinds that have the finalizer.
pub fn on(entry: &Entry) -> String {
    let kinds = entry.kinds.join(", ");
    match (entry.field, entry.groups.as_slice()) {
        (Field::Spec, _) => format!("spec.finalizers of {kinds}"),
        (Field::Metadata, _) if !kinds.is_empty() => kinds,
        (Field::Metadata, groups) if groups.iter().any(|group| group != "*") => {
            format!("kinds of {}", groups.join(", "))
        }
        (Field::Metadata, _) => "any kind".to_owned(),
    }
}

pub fn legacy(entry: &Entry) -> Option<String> {
    let release = entry.legacy.as_ref()?;
    Some(format!("nothing removes it since {release}"))
}

/// What the entry was compared with. Nothing if the entry of a user does not say that.
fn verified(entry: &Entry) -> Option<String> {
    let Checked { date, release } = entry.checked.as_ref()?;
    Some(match entry.basis? {
        Basis::Code => format!("read in the source code of {release} on {date}"),
        Basis::Constant => {
            format!("not verified in the source code: only its name was found, in {release} on {date}")
        }
        Basis::Documentation => format!("not verified in the source code: from the documentation of {date}"),
    })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn what_an_entry_was_compared_with() {
        let told = |more: &str| {
            let entry = "finalizers: [a]\nremover: b\nprotects: c\nstripped: d\nright: e\nrisk: data\n";
            verified(&serde_yaml::from_str(&format!("{entry}{more}")).unwrap()).unwrap_or_default()
        };
        let checked = "checked: {date: 2026-12-23, release: v2.14}\n";
        for (basis, expected) in [
            ("code", "read in the source code of v2.14 on 2026-12-23"),
            (
                "constant",
                "not verified in the source code: only its name was found, in v2.14 on 2026-12-23",
            ),
            (
                "documentation",
                "not verified in the source code: from the documentation of 2026-12-23",
            ),
        ] {
            assert_eq!(told(&format!("{checked}basis: {basis}\n")), expected);
        }
        assert_eq!(told("checked: true\n"), "");
    }
}

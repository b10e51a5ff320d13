//! The findings of `doctor`.

use serde::Serialize;
use upkeep::{
    Exit, Result,
    output::{self, Format},
    ui::{Styles, Ui},
};

use crate::{
    decide::{finding::Finding, unread::Unread},
    probe::Sent,
};

/// The results of `--probe` and `--fix`.
#[derive(Default, Serialize)]
pub struct Extras<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub packets: Option<Vec<Sent>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub repairs: Option<&'a [Repaired]>,
}

#[derive(Serialize)]
pub struct Repaired {
    pub id: &'static str,
    pub nodes: Vec<String>,
    pub description: String,
    /// `planned`, `manual`, `fixed`, `applied`, `undone` or `failed`.
    pub state: &'static str,
}

/// Prints the findings, and what could not be read.
///
/// # Errors
/// A document that cannot be written.
pub fn show(
    ui: &Ui,
    format: Format,
    findings: &[Finding],
    unread: &[Unread],
    extras: &Extras<'_>,
    exit: Exit,
) -> Result<Exit> {
    if format.is_document() {
        let content = Document {
            findings,
            unread,
            extras,
        };
        let document = output::framed("CniFindings", 1, exit, content);
        ui.document(&output::document(format, &document)?);
        return Ok(exit);
    }
    super::matrix::show(ui, format, extras.packets.as_deref().unwrap_or_default());
    let styles = ui.out_styles();
    match findings {
        [] if exit == Exit::Done => ui.data("no problem found"),
        [] => ui.data("no problem found in what could be read"),
        findings => {
            for (place, finding) in findings.iter().enumerate() {
                ui.prose(&line(styles, finding, &findings[..place]));
            }
        }
    }
    super::unread(ui, unread);
    if exit == Exit::Done {
        ui.note(match extras.packets {
            Some(_) => "not tested: NetworkPolicies, traffic to or from outside, and a new pod on each node",
            None => "not tested: traffic between pods, to Services and to DNS; --probe sends it",
        });
    }
    Ok(exit)
}

/// If an earlier finding has the same hint, only its check is named: one command solves both.
fn line(styles: &Styles, finding: &Finding, earlier: &[Finding]) -> String {
    let same = |other: &&Finding| other.hint.is_some() && other.hint == finding.hint;
    let finding = match earlier.iter().find(same) {
        Some(other) => &finding.clone().hint(format!("the same as for {}", other.id)),
        None => finding,
    };
    styles.finding(finding, 10)
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Document<'a> {
    findings: &'a [Finding],
    unread: &'a [Unread],
    #[serde(flatten)]
    extras: &'a Extras<'a>,
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::decide::finding::Level;

    #[test]
    fn a_hint_is_shown_once() {
        let finding = |id: &'static str, hint: &str| Finding::new(id, Level::Crit, "no pod starts").hint(hint);
        let findings = [
            finding("C05", "run x"),
            finding("C10", "run x"),
            finding("C15", "run y"),
        ];
        let (ui, captured) = Ui::captured();
        show(&ui, Format::Table, &findings, &[], &Extras::default(), Exit::Failed).unwrap();
        let wanted = "\
CRIT C05  no pod starts
          hint: run x
CRIT C10  no pod starts
          hint: the same as for C05
CRIT C15  no pod starts
          hint: run y
";
        assert_eq!(captured.stdout(), wanted);
    }
}

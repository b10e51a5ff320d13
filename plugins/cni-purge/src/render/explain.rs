//! The descriptions of checks and CNIs.

use serde::Serialize;
use upkeep::{
    Exit, Result,
    output::{self, Format},
    ui::Ui,
};

use crate::{
    catalogue::{Catalogue, Entry, Role},
    checks::Check,
};

/// Prints a line for each check, and for each CNI.
///
/// # Errors
/// A document that cannot be written.
pub fn all(ui: &Ui, format: Format, checks: &[Check], catalogue: &Catalogue) -> Result<Exit> {
    if format.is_document() {
        let known = Known {
            checks,
            cnis: catalogue.cnis().collect(),
        };
        ui.document(&output::document(format, &known)?);
        return Ok(Exit::Done);
    }
    let cells = |check: &Check| vec![check.id.clone(), check.levels.clone(), check.title.clone()];
    ui.data(&ui.table(&["CHECK", "LEVELS", "PROBLEM"], checks.iter().map(cells).collect()));
    ui.data("");
    let cells = |entry: &Entry| vec![entry.name.clone(), entry.title.clone()];
    ui.data(&ui.table(&["CNI", "TITLE"], catalogue.cnis().map(cells).collect()));
    Ok(Exit::Done)
}

#[derive(Serialize)]
struct Known<'a> {
    checks: &'a [Check],
    cnis: Vec<&'a Entry>,
}

/// Prints the description of a check.
///
/// # Errors
/// A document that cannot be written.
pub fn check(ui: &Ui, format: Format, check: &Check) -> Result<Exit> {
    if format.is_document() {
        ui.document(&output::document(format, check)?);
        return Ok(Exit::Done);
    }
    let styles = ui.out_styles();
    ui.data(&format!(
        "{}  {} ({})",
        styles.accent(&check.id),
        check.title,
        check.levels
    ));
    ui.data("");
    ui.prose(&check.meaning);
    ui.data("");
    ui.prose(&format!("{} {}", styles.accent("fix:"), check.fix));
    ui.data("");
    check.sources.iter().for_each(|source| ui.data(&styles.dim(source)));
    Ok(Exit::Done)
}

/// Prints what belongs to a CNI, in the format of the catalogue: users can begin their own entry with it.
///
/// # Errors
/// A document that cannot be written.
pub fn cni(ui: &Ui, format: Format, entry: &Entry) -> Result<Exit> {
    if format.is_document() {
        ui.document(&output::document(format, entry)?);
        return Ok(Exit::Done);
    }
    let title = ui.out_styles().accent(&entry.title);
    ui.prose(&match entry.role {
        Role::Cni => format!("{title} creates this in the cluster and on nodes. Names are regular expressions."),
        Role::Foreign => format!("{title} is not a CNI. What belongs to it never counts as residue."),
    });
    ui.data("");
    ui.document(&output::document(Format::Yaml, entry)?);
    Ok(Exit::Done)
}

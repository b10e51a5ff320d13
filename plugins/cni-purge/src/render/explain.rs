//! The descriptions of checks and CNIs.

use serde::Serialize;
use upkeep::{
    Exit, Result,
    checks::{self, Check},
    output::{self, Format},
    ui::Ui,
};

use crate::catalogue::{Catalogue, Entry, Role};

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
    checks::list(ui, format, checks)?;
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

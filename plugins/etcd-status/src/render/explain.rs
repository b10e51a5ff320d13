//! The descriptions of the checks.

use upkeep::{Exit, Result, output, ui::Ui};

use super::Form;
use crate::catalogue::Entry;

/// Prints a line for each check.
///
/// # Errors
/// A document that cannot be written.
pub fn all(ui: &Ui, form: Option<Form>, entries: &[Entry]) -> Result<Exit> {
    match form.and_then(Form::document) {
        Some(form) => ui.document(&output::document(form, &entries)?),
        None => {
            let cells = |entry: &Entry| vec![entry.id.clone(), entry.levels.clone(), entry.title.clone()];
            ui.data(&ui.table(&["CHECK", "LEVELS", "PROBLEM"], entries.iter().map(cells).collect()));
        }
    }
    Ok(Exit::Done)
}

/// Prints the description of one check.
///
/// # Errors
/// A document that cannot be written.
pub fn one(ui: &Ui, form: Option<Form>, entry: &Entry) -> Result<Exit> {
    if let Some(form) = form.and_then(Form::document) {
        ui.document(&output::document(form, entry)?);
        return Ok(Exit::Done);
    }
    let styles = ui.out_styles();
    ui.data(&format!(
        "{}  {} ({})",
        styles.accent(&entry.id),
        entry.title,
        entry.levels
    ));
    ui.data("");
    ui.prose(&entry.meaning);
    ui.data("");
    ui.prose(&format!("{} {}", styles.accent("fix:"), entry.fix));
    ui.data("");
    entry.sources.iter().for_each(|source| ui.data(&styles.dim(source)));
    Ok(Exit::Done)
}

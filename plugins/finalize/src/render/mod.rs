//! Turns models into text and documents. Decides nothing.

mod cause;
pub mod diagnosis;
pub mod document;
pub mod explain;
pub mod news;
pub mod orphans;
#[cfg(test)]
mod page;
pub mod restore;
pub mod scan;
mod summary;
mod version_1;

pub use self::cause::names;

use serde::Serialize;
use upkeep::{
    Result,
    output::{self, Format},
    ui::Ui,
};

/// Prints the document if `-o json|yaml` asks for one, and says whether it did.
pub fn as_document(ui: &Ui, format: Format, document: &impl Serialize) -> Result<bool> {
    if format.is_document() {
        ui.document(&match ui.is_version_1() {
            true => output::document(format, &version_1::document(serde_json::json!(document)))?,
            false => output::document(format, document)?,
        });
    }
    Ok(format.is_document())
}

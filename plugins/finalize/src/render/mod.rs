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
        ui.document(&output::document(format, document)?);
    }
    Ok(format.is_document())
}

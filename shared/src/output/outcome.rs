//! The frame of the document of an operation.

use serde::Serialize;

use super::{Format, document};
use crate::{Error, Result, ui::Ui};

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Document<'a, T> {
    kind: &'static str,
    version: u8,
    #[serde(flatten)]
    content: Option<T>,
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<Failure<'a>>,
    exit_code: u8,
}

#[derive(Serialize)]
struct Failure<'a> {
    message: String,
    causes: &'a [String],
    hints: &'a [String],
}

/// Prints what an operation has done, with its error and exit code.
///
/// # Errors
/// The document cannot be written.
pub fn outcome(
    ui: &Ui,
    format: Format,
    kind: &'static str,
    content: Option<impl Serialize>,
    error: Option<&Error>,
) -> Result<()> {
    let whole = Document {
        kind,
        version: 1,
        content,
        error: error.map(|error| Failure {
            message: error.to_string(),
            causes: error.causes(),
            hints: error.hints(),
        }),
        exit_code: error.map_or(0, |error| error.exit().code()),
    };
    ui.document(&document(format, &whole)?);
    Ok(())
}

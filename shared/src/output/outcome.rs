//! The frame of documents: kind, version and exit code.

use serde::Serialize;

use super::{Format, document};
use crate::{Error, Exit, Result, ui::Ui};

/// A document with the keys that all have.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Framed<T> {
    kind: &'static str,
    version: u8,
    /// Its other keys.
    #[serde(flatten)]
    pub content: T,
    exit_code: u8,
}

/// `version` is that of the format of this `kind`.
pub fn framed<T>(kind: &'static str, version: u8, exit: Exit, content: T) -> Framed<T> {
    Framed {
        kind,
        version,
        content,
        exit_code: exit.code(),
    }
}

#[derive(Serialize)]
struct Outcome<'a, T> {
    #[serde(flatten)]
    content: Option<T>,
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<Failure<'a>>,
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
    let outcome = Outcome {
        content,
        error: error.map(|error| Failure {
            message: error.to_string(),
            causes: error.causes(),
            hints: error.hints(),
        }),
    };
    let whole = framed(kind, 1, error.map_or(Exit::Done, Error::exit), outcome);
    ui.document(&document(format, &whole)?);
    Ok(())
}

//! The errors of parsers with our limits, and without the values of the file, which can be secrets.

use serde_yaml::{Error, MessageFormatter as _, UserMessageFormatter, budget::BudgetBreach};

use super::{MAX_DEPTH, MAX_VALUES};

pub(crate) fn of_yaml(error: &Error) -> String {
    let why = match error.without_snippet() {
        Error::AliasError { error, .. } => return of_yaml(error),
        Error::Budget {
            breach: BudgetBreach::Depth { .. },
            ..
        }
        | Error::AliasReplayStackDepthExceeded { .. } => too_deep(),
        Error::Budget { .. } | Error::AliasReplayLimitExceeded { .. } => {
            format!("it is too large: the limit is {MAX_VALUES} keys and values, with those that aliases repeat")
        }
        other => plain(&UserMessageFormatter.format_message(other)),
    };
    match error.location() {
        Some(at) => format!("line {}, column {}: {why}", at.line(), at.column()),
        None => why,
    }
}

/// A message of serde or of the YAML scanner.
pub fn plain(message: &str) -> String {
    match message.rsplit_once(", expected ") {
        Some((_, expected)) if expected.starts_with("struct ") => "expected keys with values".to_owned(),
        Some((found, expected)) if found.starts_with("invalid ") => format!("expected {expected}"),
        _ if message.contains("recursion limit") => too_deep(),
        _ => message.replace("unknown variant", "unknown value"),
    }
}

fn too_deep() -> String {
    format!("it is nested more than {MAX_DEPTH} levels deep")
}

//! The errors of parsers in the words of people who edit the file: no Rust types, no options of a library.

use serde_yaml::{Error, MessageFormatter as _, UserMessageFormatter, budget::BudgetBreach};

use super::{MAX_DEPTH, MAX_VALUES};

pub fn of_yaml(error: &Error) -> String {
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
        Error::DuplicateMappingKey { key: Some(key), .. } => format!("the key `{key}` appears twice"),
        Error::Unexpected { expected, .. } | Error::InvalidScalar { ty: expected, .. } => expectation(expected),
        Error::NullIntoString { .. } => "a value is missing".to_owned(),
        Error::ExternallyTaggedEnumExpectedScalarOrMapping { .. }
        | Error::ExpectedStringKeyForExternallyTaggedEnum { .. }
        | Error::UnexpectedValueForUnitEnumVariant { .. } => "expected one word".to_owned(),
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
        Some((found, expected)) if found.starts_with("invalid ") => expectation(expected),
        _ if message.contains("recursion limit") => too_deep(),
        _ => message.replace("unknown variant", "unknown value"),
    }
}

fn too_deep() -> String {
    format!("it is nested more than {MAX_DEPTH} levels deep")
}

fn expectation(expected: &str) -> String {
    let plain = expected.split(' ').find_map(|word| match word {
        "struct" | "map" | "mapping" => Some("keys with values"),
        "sequence" | "tuple" => Some("a list"),
        "string" | "scalar" => Some("a text"),
        "bool" | "boolean" => Some("true or false"),
        "u8" => Some("a number from 0 to 255"),
        "u16" => Some("a number from 0 to 65535"),
        "u32" | "u64" | "usize" | "i32" | "i64" => Some("a whole number"),
        _ => None,
    });
    format!("expected {}", plain.unwrap_or(expected))
}

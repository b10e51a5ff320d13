//! Parses YAML and JSON that people write. An error says what is wrong and where, as a part of a sentence.

use serde::de::DeserializeOwned;
use serde_json::Value;
use serde_yaml::{Budget, DuplicateKeyPolicy, NonFiniteFloatPolicy, Options};

use super::{MAX_DEPTH, MAX_VALUES, fault};

/// All YAML documents that are not empty.
///
/// # Errors
/// Invalid YAML, a key that appears twice, or a document of another form.
pub fn documents<T: DeserializeOwned>(text: &str) -> Result<Vec<T>, String> {
    serde_yaml::from_str_multiple_with_options(text, options()).map_err(|error| fault::of_yaml(&error))
}

/// YAML as kubectl reads a kubeconfig: only the first document counts, and the last of two equal keys. `Null` for an
/// empty file.
///
/// # Errors
/// Invalid YAML.
pub fn first_document(text: &str) -> Result<Value, String> {
    let mut options = options();
    options.duplicate_keys = DuplicateKeyPolicy::LastWins;
    options.non_finite_float_policy = NonFiniteFloatPolicy::AsString;
    let first = serde_yaml::read_with_options(&mut text.as_bytes(), options).next();
    first.unwrap_or(Ok(Value::Null)).map_err(|error| fault::of_yaml(&error))
}

/// One JSON document. It is read as YAML, so it can have comments and a final `---`.
///
/// # Errors
/// Invalid text, no document, or more than one.
pub fn json(text: &str) -> Result<Value, String> {
    match <[Value; 1]>::try_from(documents::<Value>(text)?) {
        Ok([one]) => Ok(one),
        Err(all) if all.is_empty() => Err("it is empty".to_owned()),
        Err(all) => Err(format!("it has {} documents instead of one", all.len())),
    }
}

/// A parsed document as its type.
///
/// # Errors
/// The path of the wrong field, without its value: that can be a secret.
pub fn typed<T: DeserializeOwned>(document: Value) -> Result<T, String> {
    serde_path_to_error::deserialize(document).map_err(|error| {
        let why = fault::plain(&error.inner().to_string());
        match error.path().iter().next() {
            Some(_) => format!("{}: {why}", error.path()),
            None => why,
        }
    })
}

/// The documented limits replace the parser's own, which refuse 100 aliases of one anchor.
fn options() -> Options {
    let mut budget = Budget::default();
    budget.max_depth = MAX_DEPTH;
    budget.max_nodes = MAX_VALUES;
    budget.max_aliases = MAX_VALUES;
    budget.max_anchors = MAX_VALUES;
    budget.max_merge_keys = MAX_VALUES;
    budget.max_documents = MAX_VALUES;
    budget.enforce_alias_anchor_ratio = false;
    let mut options = Options::default();
    options.budget = Some(budget);
    options.with_snippet = false;
    options
}

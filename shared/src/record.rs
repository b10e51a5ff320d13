//! Saves the facts of a diagnosis, so that a test can replay them without a cluster.
//!
//! Facts can contain secrets, so only a debug build saves them, and only into the folder that `UPKEEP_FACTS` names.

use std::{env, fs, path::PathBuf};

use serde::{Deserialize as _, Deserializer, Serialize};

/// A constant of the program inside of facts. Serde would try to borrow a plain `&'static str` from its input.
pub type Word = &'static str;

/// Whether this run saves facts.
pub fn is_on() -> bool {
    folder().is_some()
}

fn folder() -> Option<PathBuf> {
    env::var_os("UPKEEP_FACTS")
        .filter(|_| cfg!(debug_assertions))
        .map(PathBuf::from)
}

/// Replaces earlier facts with the same name.
pub fn save(name: &str, facts: &impl Serialize) {
    let Some(folder) = folder() else { return };
    let saved = serde_json::to_vec(facts).map_err(std::io::Error::from);
    if let Err(error) = saved.and_then(|json| fs::write(folder.join(format!("{name}.json")), json)) {
        tracing::debug!("cannot save the facts {name}: {error}");
    }
}

/// Reads a [`Word`]. Only tests do that, so it may leak.
///
/// # Errors
/// The value is not a string.
pub fn word<'de, D: Deserializer<'de>>(input: D) -> Result<Word, D::Error> {
    Ok(String::deserialize(input)?.leak())
}

/// The same for an optional one.
///
/// # Errors
/// The value is neither a string nor null.
pub fn optional_word<'de, D: Deserializer<'de>>(input: D) -> Result<Option<Word>, D::Error> {
    Ok(Option::<String>::deserialize(input)?.map(|text| &*text.leak()))
}

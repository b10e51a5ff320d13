//! Reads entries: the built-in files, and the file of `--knowledge`.

use std::path::Path;

use serde::Deserialize;
use upkeep::{Error, Exit, Result, input, ui::command};

use super::Entry;

/// The name of a file of `knowledge/`, and the JSON that `build.rs` made of it.
macro_rules! converted {
    ($name:literal) => {
        (
            concat!($name, ".yaml"),
            include_str!(concat!(env!("OUT_DIR"), "/", $name, ".json")),
        )
    };
}

/// In the order of `docs/finalizers.md`.
pub(super) const BUILT_IN: [(&str, &str); 10] = [
    converted!("core"),
    converted!("cloud"),
    converted!("machines"),
    converted!("gitops"),
    converted!("multicluster"),
    converted!("storage"),
    converted!("databases"),
    converted!("networking"),
    converted!("platforms"),
    converted!("operators"),
];

/// Finalizers whose name is made from the names of their kind: `<plural>.<group>`.
pub(super) const RULES: (&str, &str) = converted!("rules");

pub(super) fn built_in((name, json): (&str, &str)) -> Result<Vec<Entry>> {
    serde_json::from_str(json)
        .map_err(|error| Error::failed(format!("cannot use the built-in {name}")).caused_by(error.to_string()))
}

/// The entries of a user.
pub(super) fn file(path: &Path) -> Result<Vec<Entry>> {
    let name = path.display().to_string();
    if others_may_write(path) {
        let error = Error::usage(format!("cannot use {name}: every user of this machine can write it"));
        return Err(error.hint(command("chmod o-w", [name.as_str()])));
    }
    let text = input::read(path, Exit::Usage)?;
    let mut entries = list(&name, &text)?;
    entries.iter_mut().for_each(|entry| entry.is_users = true);
    Ok(entries)
}

/// Other users could declare a controller dead.
#[cfg(unix)]
fn others_may_write(path: &Path) -> bool {
    let mode = |file: std::fs::Metadata| std::os::unix::fs::MetadataExt::mode(&file);
    std::fs::metadata(path).is_ok_and(|file| {
        (file.is_file() || std::os::unix::fs::FileTypeExt::is_fifo(&file.file_type())) && mode(file) & 0o002 != 0
    })
}

/// Windows has no such mode.
#[cfg(not(unix))]
fn others_may_write(_: &Path) -> bool {
    false
}

/// A list, or what `explain -o yaml` prints.
fn list(name: &str, text: &str) -> Result<Vec<Entry>> {
    #[derive(Deserialize)]
    struct Explanation {
        entries: Vec<Entry>,
    }
    let mut keys = text.lines().map(|line| line.trim_start_matches([' ', '"']));
    let has_entries: bool = keys.any(|key| key.starts_with("entries"));
    let read = input::documents::<Vec<Entry>>(text).map(|lists| lists.concat());
    read.or_else(|error| match input::documents::<Explanation>(text) {
        Ok(all) => Ok(all.into_iter().flat_map(|explanation| explanation.entries).collect()),
        // The error of the other form would point to the first line, and not to the wrong one.
        Err(error) if has_entries => Err(error),
        Err(_) => Err(error),
    })
    .map_err(|why| {
        Error::usage(format!("cannot use {name}: it is not a list of finalizers"))
            .caused_by(why)
            .hint("see https://github.com/kubectl-upkeep/kubectl-upkeep/tree/main/plugins/finalize/knowledge#readme")
    })
}

//! Finds the commit for `--version`, and collects the words that a report may contain.
//!
//! Those are the words of our own sources. They are public, so they reveal nothing about a cluster.
#![allow(clippy::print_stdout)]

#[path = "../../shared/commit.rs"]
mod commit;

use std::{collections::BTreeSet, env, fs, io, path::Path};

/// The crates that word findings.
const SOURCES: [&str; 7] = [
    "src",
    "../../shared/src",
    "../../shared/cni/src",
    "../../shared/drain/src/facts",
    "../../shared/etcd/src",
    "../../shared/network/src",
    "../../shared/node/src",
];

fn main() -> io::Result<()> {
    commit::main();
    let mut words: BTreeSet<String> = BTreeSet::new();
    for folder in SOURCES {
        println!("cargo::rerun-if-changed={folder}");
        collect(Path::new(folder), &mut words)?;
    }
    let folder = env::var_os("OUT_DIR").unwrap_or_default();
    fs::write(Path::new(&folder).join("words.txt"), Vec::from_iter(words).join("\n"))
}

/// Tests and comments are left out, because their examples look like the names in a cluster.
fn collect(path: &Path, words: &mut BTreeSet<String>) -> io::Result<()> {
    let name = path.file_stem().unwrap_or_default().to_string_lossy();
    if name.starts_with("test") || name == "comparisons" {
        return Ok(());
    }
    if path.is_dir() {
        return fs::read_dir(path)?.try_for_each(|entry| collect(&entry?.path(), words));
    }
    if !path
        .extension()
        .is_some_and(|ending| ending == "rs" || ending == "yaml")
    {
        return Ok(());
    }
    let text: String = fs::read_to_string(path)?;
    let is_code = |line: &&str| !line.trim_start().starts_with("//");
    let code = text.lines().take_while(|line| *line != "mod tests {").filter(is_code);
    let found = code.flat_map(|line| line.split(|c: char| !c.is_ascii_alphanumeric() && !"._-".contains(c)));
    words.extend(found.map(|word| word.trim_matches(['.', '-']).to_ascii_lowercase()));
    Ok(())
}

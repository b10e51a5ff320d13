//! Every id that a user can meet is explained in the reference page of its plugin, and the page explains no other.

use std::{collections::BTreeSet, path::Path};

use regex::Regex;

use super::{read, root};

const EVACUATE: &str = "docs/reference/evacuate.md";
const FINALIZE: &str = "docs/reference/finalize.md";

/// The code of a file or a folder without its tests.
fn sources(path: &Path) -> String {
    if path.is_file() {
        let text = std::fs::read_to_string(path).unwrap();
        return text.split("#[cfg(test)]\nmod tests {").next().unwrap().to_owned();
    }
    let mut all = String::new();
    for entry in std::fs::read_dir(path).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_stem().unwrap().to_string_lossy();
        let is_test = matches!(&*name, "tests" | "testing" | "sim" | "scripted" | "random");
        if !is_test && (path.is_dir() || path.extension().is_some_and(|ending| ending == "rs")) {
            all += &sources(&path);
        }
    }
    all
}

fn found(pattern: &str, text: &str) -> BTreeSet<String> {
    let pattern = Regex::new(pattern).unwrap();
    pattern.captures_iter(text).map(|found| found[1].to_owned()).collect()
}

/// The ids in the first column of the table below a heading.
fn explained(page: &str, heading: &str) -> BTreeSet<String> {
    let text = read(page);
    let section = text
        .split(heading)
        .nth(1)
        .unwrap_or_else(|| panic!("{page} has no {heading:?}"));
    let section = section.split("\n## ").next().unwrap();
    let cells = section
        .lines()
        .filter_map(|line| line.strip_prefix("| ")?.split(" | ").next());
    cells.flat_map(|cell| found(r"`([A-Za-z0-9*-]+)`", cell)).collect()
}

/// `mark-*` explains all ids that begin so.
fn is_explained(id: &str, explained: &BTreeSet<String>) -> bool {
    let begins = |family: &String| family.strip_suffix('*').is_some_and(|family| id.starts_with(family));
    explained.contains(id) || explained.iter().any(begins)
}

#[test]
fn findings_of_evacuate_are_explained() {
    let code = sources(&root().join("plugins/evacuate/src")) + &sources(&root().join("shared/drain/src"));
    let explained = explained(EVACUATE, "\n## Findings\n");
    let ids = found(r#"(?:\bid: |Finding::\w+\(\s*)"([a-z0-9-]+)""#, &code);
    assert!(ids.len() > 40, "{ids:?}");
    let silent: Vec<&String> = ids.iter().filter(|id| !is_explained(id, &explained)).collect();
    assert!(silent.is_empty(), "not in {EVACUATE}: {silent:?}");
    let is_known = |id: &str| match id.strip_suffix('*') {
        Some(family) => code.contains(&format!("\"{family}")),
        None => code.contains(&format!("\"{id}\"")),
    };
    let unknown: Vec<&String> = explained.iter().filter(|id| !is_known(id)).collect();
    assert!(unknown.is_empty(), "no such finding: {unknown:?}");
}

#[test]
fn faults_of_a_node_are_explained() {
    let code = sources(&root().join("shared/node/src/health"));
    let mut values = found(r#"(?:Cause::new\(\s*|\bid: )"([a-z-]+)""#, &code);
    values.extend(found(
        r"(?m)^- id: (\S+)",
        &read("shared/node/src/health/causes/messages.yaml"),
    ));
    values.extend(["id", "outlook", "lasts", "crashes", "settles", "open"].map(str::to_owned));
    assert_eq!(explained(EVACUATE, "\n## Faults\n"), values);
}

#[test]
fn states_of_evacuate_are_explained() {
    let code = read("shared/drain/src/engine/states.rs");
    let states = found(r"(?m)^        ([A-Z][A-Za-z]+),$", &code);
    assert!(states.len() > 20, "{states:?}");
    assert_eq!(explained(EVACUATE, "\n## States\n"), states);
}

#[test]
fn states_of_finalize_are_explained() {
    let code = read("plugins/finalize/src/render/document.rs");
    let page = read(FINALIZE);
    let row = page.lines().find_map(|line| line.strip_prefix("| `state` |")).unwrap();
    let states = found(r#"State::.* => \("([a-z]+)""#, &code);
    assert_eq!(found("`([a-z]+)`", row), states);
}

/// The ids of causes and findings that a part of finalize makes. `all` is the code of the plugin: it has the constants.
fn ids_of_finalize(code: &str, all: &str) -> BTreeSet<String> {
    let made = r"(?:CauseKey::(?:new|with)\(|\b(?:info|warning|refusal)\(|\bid =)\s*";
    let mut ids = found(&format!(r#"{made}"([a-z-]+)""#), code);
    let mut constants = found(&format!(r"{made}([A-Z_]+)\b"), code);
    // `let (id, ..) = match .. { .. => ("denied", ..) }`, up to where the id is used.
    for choice in found(r"(?s)let \(id, (.*?)\(id\b", code) {
        ids.extend(found(r#"\s\(\s*"([a-z-]+)","#, &choice));
        constants.extend(found(r"\s\(\s*([A-Z_]+),", &choice));
    }
    for name in constants {
        ids.extend(found(&format!(r#"const {name}: &str = "([a-z-]+)""#), all));
    }
    ids
}

#[test]
fn causes_and_findings_of_finalize_are_explained() {
    let all = sources(&root().join("plugins/finalize/src"));
    let ids = ids_of_finalize(&all, &all);
    assert!(ids.len() > 30, "{ids:?}");
    assert_eq!(explained(FINALIZE, "\n## Causes and findings\n"), ids);
}

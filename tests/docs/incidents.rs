//! The commands of `docs/incidents.md`.

use std::{fs, path::Path};

use crate::{read, root};

fn sources(path: &Path) -> String {
    match fs::read_dir(path) {
        Ok(entries) => entries.map(|entry| sources(&entry.unwrap().path())).collect(),
        Err(_) => fs::read_to_string(path).unwrap(),
    }
}

#[test]
fn a_drill_runs_each_command() {
    assert!(testsupport::incident_commands().count() >= 25);
    let drills: String = sources(&root().join("tests/drills"));
    for line in read("docs/incidents.md")
        .lines()
        .filter_map(|line| line.strip_prefix("    kubectl "))
    {
        let mut calls = drills
            .split("documented(")
            .skip(1)
            .chain(drills.split("incident(").skip(1));
        assert!(
            calls.any(|call| call.trim_start().starts_with(&format!("{line:?}"))),
            "no drill runs {line:?}"
        );
    }
}

#[test]
fn the_index_has_each_incident() {
    for page in ["docs/incidents.md", "docs/incidents.zh-CN.md"].map(read) {
        for title in page.lines().filter_map(|line| line.strip_prefix("### ")) {
            assert!(page.contains(&format!("* [{title}](#")), "{title}");
        }
    }
}

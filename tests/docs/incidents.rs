//! The commands of `docs/incidents.md` and of the README.

use std::{fs, path::Path};

use crate::{flags::assert_valid, read, root};

fn sources(path: &Path) -> String {
    match fs::read_dir(path) {
        Ok(entries) => entries.map(|entry| sources(&entry.unwrap().path())).collect(),
        Err(_) => fs::read_to_string(path).unwrap(),
    }
}

#[test]
fn a_test_on_real_servers_runs_each_command() {
    assert!(testsupport::incident_commands().count() >= 25);
    for line in testsupport::incident_commands() {
        let plugin = line.split(' ').next().unwrap();
        let tests = sources(&root().join("tests").join(plugin));
        let mut calls = tests.split("incident(").skip(1);
        assert!(
            calls.any(|call| call.trim_start().starts_with(&format!("{line:?}"))),
            "no test calls incident({line:?}, ...)"
        );
    }
}

/// Also with `--sudo`, which tests that log in as root leave out.
#[test]
fn each_command_is_valid_as_printed() {
    let text = read("docs/incidents.md") + &read("README.md");
    for line in text.lines().filter(|line| line.starts_with("    kubectl ")) {
        assert_valid(&line.to_lowercase());
    }
}

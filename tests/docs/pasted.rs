//! Each example of the documents and of the help goes through a shell to the real program.

use std::{collections::BTreeSet, fs, process::Command};

use regex::{Captures, Regex};

use crate::{
    documents,
    flags::{PLUGINS, command_pages, offline, run},
};

/// Prints the arguments, also if the example redirects its output.
const KUBECTL: &str = r#"exec 3>&1 >/dev/null; PATH=/none; kubectl() { printf '%s\0' kubectl "$@" >&3; }"#;

fn fault(line: &str) -> Option<String> {
    let (folder, placeholder) = (tempfile::tempdir().unwrap(), Regex::new(r"\b[A-Z]{3,}\b").unwrap());
    let filled = placeholder.replace_all(line, |found: &Captures<'_>| found[0].to_lowercase());
    let shell = Command::new("bash")
        .args(["-c", &format!("{KUBECTL}\n{filled}")])
        .current_dir(&folder)
        .output()
        .unwrap();
    // Words of a description would be valid names of nodes.
    if shell.stdout.is_empty() || line.split(" #").next()?.trim_end().contains("  ") {
        return Some(format!("{line}: a shell does not read this as intended"));
    }
    let ran = run(&Vec::from_iter(
        str::from_utf8(&shell.stdout).unwrap().split_terminator('\0'),
    ));
    (!matches!(ran.code, Some(0 | 1))).then(|| format!("{line}: {}", ran.text()))
}

#[test]
fn each_example_can_be_pasted() {
    let pages = documents().into_iter().map(|path| fs::read_to_string(path).unwrap());
    let helps = PLUGINS
        .into_iter()
        .flat_map(|plugin| ["-h", "--help"].map(|flag| offline(&format!("kubectl {plugin} {flag}")).stdout));
    let text: String = pages
        .chain(helps)
        .chain(PLUGINS.into_iter().flat_map(command_pages).map(|(_, page)| page))
        .collect();
    let text = Regex::new(r"\\\n *").unwrap().replace_all(&text, "");
    let example = Regex::new(&format!(r"(?m)^(?:  |    |\$ )(kubectl (?:{})\b.*)", PLUGINS.join("|"))).unwrap();
    let lines: BTreeSet<&str> = example
        .captures_iter(&text)
        .map(|found| found.extract::<1>().1[0])
        .collect();
    assert!(lines.len() > 80, "{lines:#?}");
    assert_eq!(Vec::from_iter(lines.into_iter().filter_map(fault)), [""; 0]);
}

#[test]
fn broken_examples_are_found() {
    for line in [
        "kubectl evacuate node1    empty it",
        "kubectl evacuate <node>",
        "kubectl finalize scan --al",
    ] {
        assert!(fault(line).is_some(), "{line}");
    }
}

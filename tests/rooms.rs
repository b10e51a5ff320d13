//! Which rooms of a plugin may use which: no import runs up (docs/contributing/development.md).
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::print_stderr)]

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
};

use regex::Regex;

/// The rooms from the ground up. Rooms of one line do not know each other; each may use all that are below.
const DRAIN: &[&[&str]] = &[
    &["facts"],
    &["rules"],
    &["gather", "engine"],
    &["preflight"],
    &["drive", "render"],
    &["uncordon", "confirm", "leftovers"],
    &["after", "dry_run"],
    &["time"],
    &["plan"],
    &["roll"],
];
const EVACUATE: &[&[&str]] = &[&["options"], &["cli", "host"], &["run"]];
const FINALIZE: &[&[&str]] = &[
    &["facts", "words", "exit"],
    &["knowledge", "bypass"],
    &["remedy", "restore"],
    &["gather", "diagnose", "options"],
    &["investigate", "ladder", "scan", "cli"],
    &["act", "render", "context"],
    &["run"],
    &["commands"],
];
const CNI: &[&[&str]] = &[&["facts"], &["catalogue"], &["gather"], &["decide"], &["act"]];
const NETWORK: &[&[&str]] = &[
    &["descriptions", "options", "topic"],
    &["facts"],
    &["remedy", "access"],
    &["change", "problem"],
    &["probe", "checks"],
    &["diagnosis", "follow"],
    &["doctor"],
    &["fix"],
];
const CNI_PURGE: &[&[&str]] = &[&["cli", "render"], &["session"], &["purge"], &["replace"], &["run"]];
const ETCD: &[&[&str]] = &[
    &["id", "version", "wire", "exposition", "histogram"],
    &["members", "metrics", "vars"],
    &["quorum", "snapshot"],
    &["gate", "client"],
    &["whatif"],
    &["facts", "advisories", "options"],
    &["gather", "decide"],
    &["plan"],
    &["report", "access"],
    &["act"],
];
const ETCD_STATUS: &[&[&str]] = &[&["catalogue", "whatif"], &["render"], &["cli"], &["hosts"], &["run"]];
const UPKEEP: &[&[&str]] = &[&["facts", "cli"], &["gather", "decide"], &["render"], &["run"]];

/// Each crate, and the shared crates that its product code may use besides `upkeep`. None may use a plugin.
const CRATES: &[(&str, &[&str])] = &[
    ("shared", &[]),
    ("shared/node", &[]),
    ("shared/drain", &[]),
    ("shared/cni", &[]),
    ("shared/network", &["cni", "node"]),
    ("shared/etcd", &["node"]),
    ("plugins/evacuate", &["cni", "drain", "etcd", "node"]),
    ("plugins/cni-purge", &["cni", "drain", "network"]),
    ("plugins/etcd-status", &["etcd", "node"]),
    ("plugins/finalize", &[]),
    ("plugins/upkeep", &["cni", "drain", "etcd", "network", "node"]),
];

/// `use` trees and paths that begin in this crate, as `crate::..`. `module` is the path of the file.
fn paths(text: &str, module: &[&str]) -> Vec<Vec<String>> {
    let start = Regex::new(r"(?m)^\s*//.*$|\b(crate|super)::").unwrap();
    let mut found = Vec::new();
    for start in start.captures_iter(text).filter_map(|c| c.get(1)) {
        let tree = &text[start.start()..];
        let end = tree.find([';', '(', ')', '<', '>', ',']).unwrap_or(tree.len());
        let end = match tree.find('{') {
            Some(open) if open < end && tree[..open].ends_with("::") => closing(tree, open),
            _ => end,
        };
        for leaf in leaves(&tree[..end]) {
            // Without `as other`.
            let name = |part: &'_ str| part.split_whitespace().next().unwrap_or_default().to_owned();
            let mut names: Vec<String> = leaf.split("::").map(name).collect();
            let ups = names.iter().take_while(|name| *name == "super").count();
            let base = if ups == 0 {
                &[][..]
            } else {
                &module[..module.len().saturating_sub(ups)]
            };
            names.drain(..ups.max(1));
            found.push(base.iter().map(|name| (*name).to_owned()).chain(names).collect());
        }
    }
    found
}

/// The place behind the brace that closes the one at `open`.
fn closing(text: &str, open: usize) -> usize {
    let mut depth = 0;
    for (at, c) in text.char_indices().skip_while(|(at, _)| *at < open) {
        depth += i32::from(c == '{') - i32::from(c == '}');
        if depth == 0 {
            return at + 1;
        }
    }
    text.len()
}

/// `a::{b, c::{d, e}}` as `a::b`, `a::c::d`, `a::c::e`.
fn leaves(tree: &str) -> Vec<String> {
    let Some(open) = tree.find('{') else {
        return vec![tree.trim().to_owned()];
    };
    let (head, inner) = (&tree[..open], &tree[open + 1..closing(tree, open) - 1]);
    let mut found = Vec::new();
    let (mut depth, mut from) = (0, 0);
    for (at, c) in inner.char_indices().chain([(inner.len(), ',')]) {
        depth += i32::from(c == '{') - i32::from(c == '}');
        if c == ',' && depth == 0 {
            let part = inner[from..at].trim();
            from = at + 1;
            if !part.is_empty() {
                found.extend(leaves(part).into_iter().map(|leaf| format!("{}{leaf}", head.trim())));
            }
        }
    }
    found
}

fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let found = entries.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] });
    found
        .filter(|path| path.extension().is_some_and(|e| e == "rs"))
        .collect()
}

/// Imports that run up, as `room uses room: file`.
fn breaches(plugin: &str, floors: &[&[&str]]) -> BTreeSet<String> {
    let source = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../plugins")
        .join(plugin)
        .join("src");
    let floor = |room: &str| floors.iter().position(|rooms| rooms.contains(&room));
    let mut found = BTreeSet::new();
    for file in files(&source) {
        let path = file.strip_prefix(&source).unwrap().with_extension("");
        let mut module: Vec<&str> = path.iter().map(|part| part.to_str().unwrap()).collect();
        module.retain(|part| !matches!(*part, "mod" | "main" | "lib"));
        let Some(&room) = module.first() else { continue };
        let mine = floor(room).unwrap_or_else(|| panic!("{plugin}: the room {room} has no floor in tests/rooms.rs"));
        for used in paths(&std::fs::read_to_string(&file).unwrap(), &module) {
            let other = used[0].as_str();
            if other != room && floor(other).is_some_and(|other| other >= mine) {
                found.insert(format!("{room} uses {other}: {}", path.display()));
            }
        }
    }
    found
}

#[test]
fn no_import_runs_up() {
    assert_eq!(breaches("evacuate", EVACUATE), BTreeSet::new());
    assert_eq!(breaches("finalize", FINALIZE), BTreeSet::new());
    assert_eq!(breaches("../shared/cni", CNI), BTreeSet::new());
    assert_eq!(breaches("cni-purge", CNI_PURGE), BTreeSet::new());
    assert_eq!(breaches("etcd-status", ETCD_STATUS), BTreeSet::new());
    assert_eq!(breaches("upkeep", UPKEEP), BTreeSet::new());
    assert_eq!(breaches("../shared/drain", DRAIN), BTreeSet::new());
    assert_eq!(breaches("../shared/network", NETWORK), BTreeSet::new());
    assert_eq!(breaches("../shared/etcd", ETCD), BTreeSet::new());
}

#[test]
fn no_plugin_is_the_library_of_another() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let own = Regex::new(r"(?m)^(?:upkeep-|kubectl-)([\w-]+)").unwrap();
    for (folder, allowed) in CRATES {
        let manifest: String = std::fs::read_to_string(root.join(folder).join("Cargo.toml")).unwrap();
        let tables = manifest
            .split("\n[")
            .filter(|table| table.lines().next().is_some_and(is_for_the_product));
        let used = tables.flat_map(|table| own.captures_iter(table).map(|found| found.extract::<1>().1[0]));
        assert_eq!(used.collect::<Vec<&str>>(), *allowed, "{folder}");
    }
}

fn is_for_the_product(table: &str) -> bool {
    table.ends_with("dependencies]") && !table.ends_with("dev-dependencies]")
}

/// The command line is resolved once: only the room that starts the work sees it, and the others get `Options`.
#[test]
fn only_one_room_sees_the_command_line() {
    let plugins = Path::new(env!("CARGO_MANIFEST_DIR")).join("../plugins");
    let seeing = |plugin: &str| {
        let source = plugins.join(plugin).join("src");
        let sees = |file: &PathBuf| {
            let text = std::fs::read_to_string(file).unwrap();
            let code = text.split("#[cfg(test)]\nmod tests").next().unwrap();
            paths(code, &[]).iter().any(|path| path[0] == "cli")
        };
        let found = files(&source).into_iter().filter(sees);
        let names = found.map(|file| file.strip_prefix(&source).unwrap().display().to_string());
        names.filter(|name| !name.contains("/sim/")).collect::<Vec<_>>()
    };
    assert_eq!(seeing("evacuate"), ["run.rs"]);
    assert_eq!(seeing("finalize"), ["commands/mod.rs"]);
}

/// They get the time as an argument, so that tests can choose it.
#[test]
fn rooms_that_decide_read_no_clock() {
    let plugins = Path::new(env!("CARGO_MANIFEST_DIR")).join("../plugins");
    let rooms = [
        "../shared/drain/src/rules",
        "../shared/drain/src/engine",
        "../shared/drain/src/preflight",
        "evacuate/src/host/decide",
        "finalize/src/diagnose",
        "finalize/src/ladder",
        "finalize/src/scan",
        "upkeep/src/decide",
        "../shared/cni/src/decide",
        "../shared/etcd/src/decide",
        "../shared/etcd/src/plan",
    ];
    let is_test = Regex::new(r"/(tests|sim|random)\b").unwrap();
    let reads_clock = |file: &PathBuf| {
        let name = file.strip_prefix(&plugins).unwrap().to_string_lossy();
        !is_test.is_match(&name) && std::fs::read_to_string(file).unwrap().contains("::now()")
    };
    let all = rooms.iter().flat_map(|room| files(&plugins.join(room)));
    assert_eq!(all.filter(reads_clock).collect::<Vec<_>>(), Vec::<PathBuf>::new());
}

#[test]
fn paths_are_found_in_any_form() {
    let text = "use crate::{a::{b, c::D}, e};\nuse super::f::G;\n// crate::h::i\nfn x() { crate::j::k(1) }\nuse crate::l as m;\n";
    let found: Vec<String> = paths(text, &["room", "file"])
        .iter()
        .map(|path| path.join("::"))
        .collect();
    assert_eq!(found, ["a::b", "a::c::D", "e", "room::f::G", "j::k", "l"]);
}
